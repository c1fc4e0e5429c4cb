//! What a member's circle says: its name, its value of your key, a word for an unusual role, and its revision. A small
//! circle leaves out what doesn't fit, because the type never shrinks.

use super::{
    client::shorten,
    geometry::Point,
    member::{body, label, spoken},
    ring::Drawing,
    seating::Detail,
};
use crate::ui::icon::CROWN;
use model::{
    present::cluster::frame::{Held, MemberView, Role},
    scene::{
        Anchor, Caption, Control, Font, Hue, Id, Ring, Scene, Shape, Style, Thing, Tone, What,
    },
};

/// The height of a line of text.
const LINE: f64 = 15.0;

impl Drawing<'_> {
    /// Draws a circle and its inside. `radius` is its own, which is larger for the leader.
    pub(super) fn face(&self, scene: &mut Scene, view: &MemberView, middle: Point, radius: f64) {
        let usual = self.layout.radius;
        let held = view.held.as_ref();
        let is_crowned = view.role == Role::Leader && radius >= 34.0;
        let word =
            label(self.words, view).filter(|_| !is_crowned || self.layout.detail == Detail::Full);
        let size = (usual * 0.36).max(14.0);
        let crown = if is_crowned { (size * 0.55).max(10.0) } else { 0.0 };
        let chip = held.map_or(0.0, |_| (usual * 0.44).clamp(20.0, 32.0));
        let air = if usual >= 56.0 { 3.0 } else { 0.0 };
        let head = crown + size + chip + air * 2.0;
        // the name is narrow, so everything stands a little above the middle
        let top = |lines: usize| -(head + LINE * lines as f64) / 2.0 - lines as f64;
        let fits = |text: &str, before: usize| {
            let base = top(before + 1) + head + LINE * (before + 1) as f64 - 3.0;
            let half = cells(text) as f64 * 3.1;
            half * half + base * base < radius * radius
        };
        let word = word.filter(|word| held.is_none() || fits(word, 0));
        let mut lines = Vec::from_iter(word.map(|word| (What::Role, Font::Word, word.to_string())));
        if let Some(revision) =
            view.revision.filter(|_| !(self.layout.is_narrow() && held.is_some()))
        {
            let both = [
                (What::Revision, Font::Word, self.words.stage.revision(revision)),
                (What::Revision, Font::Number, format!("rev {revision}")),
            ];
            lines.extend(both.into_iter().find(|(.., text)| fits(text, lines.len())));
        }
        let top = top(lines.len());
        let side = radius * if view.learner { 1.84 } else { 2.0 };
        let circle = body(view, middle.square(side), (top + crown + size / 2.0).round() as i32);
        let is_filled = circle.style == Style::Solid;
        scene.add(
            Thing { type_size: size as i32, ..circle }
                .control(Control::Button(spoken(self.words, view))),
        );
        if is_crowned {
            let rect = middle.moved(0.0, top + crown - 8.0).rect(18.0, 12.0);
            let style = if is_filled { Style::Sheet } else { Style::Solid };
            scene.add(
                Thing::new(What::Crown.of(view.id), rect, Shape::Sign(CROWN), style)
                    .hue(Hue::Term(view.term)),
            );
        }
        if let Some(held) = held {
            scene.add(self.chip(
                Ring::Held.of(view.id),
                held,
                middle.moved(0.0, top + head - air - chip / 2.0),
                chip - 2.0,
            ));
        }
        for (n, (what, font, text)) in lines.into_iter().enumerate() {
            // in a small circle, a long role interrupts the outline
            let tone = if is_filled {
                Tone::Inverse
            } else if what == What::Role {
                Tone::Neutral
            } else {
                Tone::Muted
            };
            let at = middle.moved(0.0, top + head + LINE * (n + 1) as f64 - 6.0);
            scene.add(Thing::text(what.of(view.id), at.pixel(), Anchor::Middle, &text, font, tone));
        }
    }

    /// Your key and this member's value of it: solid for the newest value, dashed for an older one or for none.
    fn chip(&self, id: Id, held: &Held, middle: Point, height: f64) -> Thing {
        let radius = self.layout.radius;
        // in a small circle it reaches a little over the rim
        let width = (radius * 1.7).max((radius * 2.0 + 2.0).min(86.0));
        let type_size = match radius as u32 {
            0..56 => 12,
            56..78 => 13,
            _ => 15,
        };
        let letter = f64::from(type_size) * 0.61;
        let (key, value) =
            shortened(held, ((width - 8.0) / letter) as usize, self.layout.is_narrow());
        let font = if value.is_some() { Font::BoldData } else { Font::Word };
        let value = value.unwrap_or_else(|| self.words.stage.no_value.into());
        let style = if held.newest { Style::Solid } else { Style::Dashed };
        let tone = if held.newest { Tone::Inverse } else { Tone::Ink };
        let chip =
            Thing { type_size, ..Thing::new(id, middle.rect(width, height), Shape::Box(7), style) };
        if key.is_empty() {
            return chip.caption(0, &value, font, tone);
        }
        // the widths are those of type of 12 pixels
        let x = (Font::Data.width(&key) - font.width(&value)) * type_size / 12 / 2;
        let key = Caption {
            text: key,
            x: x - letter as i32,
            y: 0,
            anchor: Anchor::End,
            font: Font::Data,
            tone,
        };
        Thing {
            captions: vec![
                key,
                Caption { text: value, x, y: 0, anchor: Anchor::Start, font, tone },
            ],
            ..chip
        }
    }
}

/// Returns the key, followed by a space, and the value, together at most `most` letters wide. The key is left out first.
fn shortened(held: &Held, most: usize, narrow: bool) -> (String, Option<String>) {
    let cut = |text: &str, most: usize| match cells(text) <= most {
        true => text.to_string(),
        false => shorten(text, if text.is_ascii() { most } else { most / 2 }),
    };
    // the words for a missing value are as wide as ten letters
    let wanted = held.value.as_deref().map_or(10, |value| cells(value).min(7));
    let room = (most - 1).saturating_sub(wanted);
    let is_shown = !narrow && most >= 10 && room >= cells(&held.key).min(6);
    let key = if is_shown { cut(&held.key, room) + " " } else { String::new() };
    let value = held.value.as_deref().map(|value| cut(value, most - cells(&key)));
    (key, value)
}

/// The width of a text, in letters. A Chinese character takes two.
fn cells(text: &str) -> usize {
    text.chars().map(|it| if it > '\u{2300}' { 2 } else { 1 }).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(key: &str, value: Option<&str>, most: usize) -> String {
        let held = Held { key: key.into(), value: value.map(Into::into), newest: true };
        let (key, value) = shortened(&held, most, false);
        key + &value.unwrap_or_default()
    }

    #[test]
    fn key_and_value_share_the_chip_and_the_value_stays_longest() {
        assert_eq!(shown("color", Some("blue"), 10), "color blue");
        assert_eq!(shown("color", Some("blue"), 7), "blue");
        assert_eq!(shown("a", Some("a long, long value"), 14), "a a long, lon…");
        assert_eq!(shown("/registry/pods/web", Some("1"), 14), "/registry/p… 1");
        assert_eq!(shown("/registry/pods/web", Some("Terminating"), 14), "/regi… Termin…");
        assert_eq!(shown("/registry/pods/web", Some("Running"), 10), "Running");
        assert_eq!(shown("颜色", Some("很深很深的蓝色"), 14), "颜色 很深很…");
        assert_eq!(shown("color", None, 16), "color ");
        assert_eq!(shown("color", None, 14), "");
        assert_eq!(shown("color", None, 10), "");
    }
}
