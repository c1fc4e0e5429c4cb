//! The lines between a member's circle and its log. They have what the rest of the row had no room
//! for, the most urgent first.

use super::{Drawing, layout::RowFrames};
use crate::{
    handles::HandleBuilder,
    options::HandleVisibility,
    read::{
        Row,
        reply::{Reply, at_member, replies},
    },
    scene::{Anchor, Element, ElementKind, Em, Inner, Layer, Rect, Scene, Text, Tone},
    widgets::{TallyBox, member::label},
};
use account::cluster::{
    frame::Role,
    tally::{Tally, Topic},
};

/// The most earlier answers at one member.
const REPLIES: usize = 3;

/// With this much room, an earlier answer can name its request.
const LONG_REPLY_WIDTH: Em = Em(7.0);

enum Line<'a> {
    Tally(TallyBox<'a>),
    Note(ElementKind, Vec<Text>),
    Reply(Box<Element>),
    Watchers,
}

impl Drawing<'_> {
    pub(super) fn gutters(&self, scene: &mut Scene, handles: Option<&HandleBuilder>) {
        let handles = handles.filter(|handles| handles.visibility == HandleVisibility::Shown);
        let mut earlier = handles.map(|it| replies(it.timeline, it.since)).unwrap_or_default();
        // an answer is worth keeping if there's another side to compare it with, or if it's bad
        let is_notable = |reply: &Reply| self.layout.sheets.len() > 1 || !reply.has_succeeded();
        earlier.retain(|it| {
            let is_setting_out =
                self.rows.narration.step.as_ref().is_some_and(|step| step.moment == it.began);
            is_notable(it)
                && !is_setting_out
                && scene.find(&ElementKind::Request(it.began).shared()).is_none()
        });

        for (row, frames) in self.placed_rows() {
            let frame = self.gutter_frame(frames);
            let own = at_member(&earlier, frames.member, REPLIES);
            let chips = |frame: Rect| {
                let chips =
                    own.iter().rev().filter_map(|reply| Some(handles?.reply(reply, frame.width())));
                chips.map(|chip| Line::Reply(Box::new(chip))).collect()
            };

            // earlier answers can say what was asked if the line of requests has room for them
            let spare = self
                .beside_requests(scene, frames)
                .filter(|it| it.width() >= self.theme.px(LONG_REPLY_WIDTH));
            if let Some(spare) = spare {
                self.stack(
                    scene,
                    row,
                    chips(spare),
                    spare,
                    self.theme.line_height + self.theme.stroke / 2,
                );
            }
            let lines =
                self.lines(scene, row, if spare.is_some() { Vec::new() } else { chips(frame) });
            self.stack(scene, row, lines, frame, self.theme.line_height + self.theme.gap);
        }
    }

    /// Draws the first lines that fit into a frame.
    fn stack(&self, scene: &mut Scene, row: &Row, mut lines: Vec<Line>, frame: Rect, pitch: i32) {
        lines.truncate((frame.height() / pitch) as usize);
        let mut block = frame.with_height(pitch * lines.len() as i32);
        for line in lines {
            self.line(scene, row, line, block.take_top(pitch));
        }
    }

    /// Returns the end of the line of requests, which is still free.
    fn beside_requests(&self, scene: &Scene, frames: &RowFrames) -> Option<Rect> {
        let above_log =
            frames.captions.map(|_| Rect { bottom: frames.entries.top, ..frames.whole });
        let line = frames
            .requests
            .or(above_log.filter(|it| it.height() > self.theme.line_height))?
            .with_x_of(self.columns.log);
        let boxes = scene.elements.iter().filter(|it| {
            it.id.kind.layer() >= Layer::Frames && it.flight().is_none() && it.rect.intersects(line)
        });
        Some(Rect {
            left: boxes.map(|it| it.rect.right + self.theme.padding).max().unwrap_or(line.left),
            ..line
        })
    }

    fn gutter_frame(&self, frames: &RowFrames) -> Rect {
        let right = self.columns.gutter.right;
        match frames.requests {
            Some(requests) => {
                let bottom = frames.captions.unwrap_or(frames.entries).bottom;
                Rect { left: self.columns.gutter.left, top: requests.bottom, right, bottom }
            }
            None if !frames.detail.is_thin() => {
                Rect { left: self.columns.gutter.left, right, ..frames.whole }
            }
            None => Rect {
                left: frames.circle.right + self.theme.gap + self.theme.stroke,
                right,
                ..frames.whole
            },
        }
    }

    fn lines<'a>(&self, scene: &Scene, row: &'a Row, replies: Vec<Line<'a>>) -> Vec<Line<'a>> {
        let (words, view) = (self.painter.words, &row.member);
        let is_drawn = |kind: ElementKind| scene.find(&kind.of(view.id)).is_some();
        let tally = row.tally.as_ref().filter(|tally| !is_drawn(ElementKind::Tally(tally.topic)));
        // dots without words are only worth it while something is open
        let is_over = |it: &Tally| {
            it.is_full()
                && it.topic != Topic::Votes
                && self.rows.request.as_ref().is_some_and(|it| it.has_ended())
        };
        let mut tally =
            tally.filter(|it| !is_over(it)).map(|tally| TallyBox::new(tally, view.term));
        let has_replies = !replies.is_empty();

        let mut lines = Vec::new();
        // a pre-vote is tried again and again, and says less than the words for it
        lines.extend(tally.take_if(|it| it.tally.topic != Topic::PreVotes).map(Line::Tally));
        lines.extend(replies);

        let alarm = view.alarm.map(|alarm| vec![Text::literal(alarm.name())]);
        let disk = row.has_slow_disk.then(|| vec![Text::words(words.rows.slow_disk)]);
        let clock = row
            .has_wrong_clock
            .then(|| words.rows.wrong_clock.iter().copied().map(Text::words).collect());
        if let Some(wordings) = alarm.or(disk).or(clock) {
            let wordings = wordings.into_iter().map(|it| it.tone(Tone::Alarm));
            lines.push(Line::Note(ElementKind::Note, wordings.collect()));
        }

        let is_crowned = view.role == Role::Leader && !view.paused;
        if let Some(role) = label(words, view)
            && !is_crowned
            && !is_drawn(ElementKind::Role)
        {
            let tone = if view.is_down() { Tone::Alarm } else { Tone::Muted };
            lines.push(Line::Note(ElementKind::Role, vec![Text::words(role).tone(tone)]));
        }

        if !self.hints.is_guided {
            lines.extend(tally.map(Line::Tally));
        }

        let here = || self.rows.requests().filter(|it| it.member == view.id && it.is_waiting());
        let drawn =
            here().filter(|it| scene.find(&ElementKind::Request(it.began).shared()).is_some());
        if let count @ 1.. = self.rows.waiting_at(row).saturating_sub(drawn.count())
            && !has_replies
        {
            let short = Text::literal(format!("+{count}")).tone(Tone::Muted);
            lines.push(Line::Note(
                ElementKind::Waiting,
                vec![short.clone() + Text::note(words.inside.waiting), short],
            ));
        }
        if row
            .watchers
            .cursors
            .first()
            .is_some_and(|it| !is_drawn(ElementKind::Inner(Inner::Watcher(it.id))))
        {
            lines.push(Line::Watchers);
        }
        lines
    }

    fn line(&self, scene: &mut Scene, row: &Row, line: Line, frame: Rect) {
        let (theme, member) = (&self.theme, row.member.id);
        match line {
            Line::Tally(boxed) => _ = self.painter.tally(scene, boxed, frame, Anchor::Start),
            Line::Watchers => self.painter.watchers(scene, row, frame, Anchor::Start),
            Line::Note(kind, wordings) => {
                let text = theme.fit(wordings, frame.width());
                scene.add(theme.label(kind.of(member), &text, frame, Anchor::Start));
            }
            Line::Reply(chip) => {
                scene.add(Element {
                    rect: frame.align(chip.rect.width(), chip.rect.height(), Anchor::Start),
                    ..*chip
                });
            }
        }
    }
}
