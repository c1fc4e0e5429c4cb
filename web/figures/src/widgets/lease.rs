//! A lease. Only the leader counts its time, so only there does it have a number.

use super::Painter;
use crate::{
    handles::CLOCK,
    read::inside::leases::Lease,
    scene::{Anchor, Beat, Element, Id, Rect, Shape, Style, Text, Tone},
};

impl Painter<'_> {
    /// Returns a clock with the time that's left, and takes its room from the start of a frame.
    pub fn lease_clock(&self, id: Id, lease: &Lease, tone: Tone, frame: &mut Rect) -> Element {
        let theme = &self.theme;
        let face = frame.take_left(theme.chip_height);
        let clock = Element::new(id, face, Shape::Sign(CLOCK), Style::Outlined).beat(Beat::Store);

        let seconds = lease.seconds_left().map(|left| Text::words(self.words.inside.seconds(left)));
        let seconds = theme.fit(seconds, frame.width()).tone(tone);
        theme.write(clock, &seconds, frame.take_left(theme.width(&seconds)), Anchor::Start)
    }

    /// Returns the wordings of a lease's time on a card.
    pub fn lease_time(&self, lease: &Lease) -> Vec<Text> {
        let text = &self.words.inside;
        match lease.seconds_left() {
            Some(0) => vec![Text::words(text.expired).tone(Tone::Alarm)],
            // a new leader adds an election timeout
            Some(left) if left > lease.ttl => {
                vec![
                    Text::words(text.extended(lease.ttl, left - lease.ttl)),
                    Text::words(text.seconds(left)),
                ]
            }
            Some(left) => {
                vec![Text::words(text.left_of(left, lease.ttl)), Text::words(text.seconds(left))]
            }
            None => vec![Text::note(text.ttl(lease.ttl))],
        }
    }
}
