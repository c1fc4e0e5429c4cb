//! What a member's circle says: its name, its value of your key, a word for an unusual role, and its revision. A small
//! circle leaves out what doesn't fit, because the type never shrinks.

use super::{drawing::Drawing, seating::Detail};
use crate::{
    ui::icon::CROWN,
    views::pictures::parts::member::{body, label, spoken},
};
use model::{
    present::{
        cluster::frame::{Held, MemberView, Role},
        pictures::parts::{
            Label,
            short_names::{Drawn, ShortNames, WrittenAt},
        },
    },
    scene::{
        Anchor, Caption, Control, Element, ElementKind, Font, Hue, Id, PointF, Ring, Scene, Shape,
        Style, TYPE_SIZE, Tone,
    },
};

/// The height of a line of text.
const LINE: f64 = 15.0;
/// The widths of a value that leaves room for its key, and of the words for a missing one, in letters.
const BRIEF_VALUE_CELLS: usize = 8;
const NO_VALUE_CELLS: usize = 10;

impl Drawing<'_> {
    /// Draws a circle and its inside. `radius` is its own, which is larger for the leader.
    pub(super) fn face(&self, scene: &mut Scene, view: &MemberView, middle: PointF, radius: f64) {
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
            let half = cells(text) as f64 * 3.3;
            half * half + base * base < radius * radius
        };
        let lines = self.lines(view, word, fits);

        let top = top(lines.len());
        let side = radius * if view.learner { 1.84 } else { 2.0 };
        let circle = body(view, middle.square(side), (top + crown + size / 2.0).round() as i32);
        let is_filled = circle.style == Style::Solid;
        scene.add(
            Element { type_size: size as i32, ..circle }
                .control(Control::Button(spoken(self.words, view))),
        );
        if is_crowned {
            let rect = middle.offset(0.0, top + crown - 8.0).rect(18.0, 12.0);
            let style = if is_filled { Style::Sheet } else { Style::Solid };
            scene.add(
                Element::new(ElementKind::Crown.of(view.id), rect, Shape::Sign(CROWN), style)
                    .hue(Hue::Term(view.term)),
            );
        }
        if let Some(held) = held {
            scene.add(self.chip(
                Ring::Held.of(view.id),
                held,
                middle.offset(0.0, top + head - air - chip / 2.0),
                chip - 2.0,
            ));
        }
        for (n, (kind, font, text)) in lines.into_iter().enumerate() {
            // in a small circle, a long role interrupts the outline
            let tone = if is_filled {
                Tone::Inverse
            } else if kind == ElementKind::Role {
                Tone::Neutral
            } else {
                Tone::Muted
            };
            let at = middle.offset(0.0, top + head + LINE * (n + 1) as f64 - 6.0);
            scene.add(Element::text(
                kind.of(view.id),
                at.round(),
                Anchor::Middle,
                &text,
                font,
                tone,
            ));
        }
    }

    /// Returns the lines below the chip. `fits` gets a text and the number of lines above it.
    fn lines(
        &self,
        view: &MemberView,
        word: Option<&str>,
        fits: impl Fn(&str, usize) -> bool,
    ) -> Vec<(ElementKind, Font, String)> {
        let held = view.held.as_ref();
        let word = word.filter(|word| held.is_none() || fits(word, 0));
        let mut lines =
            Vec::from_iter(word.map(|word| (ElementKind::Role, Font::Word, word.to_string())));
        if let Some(revision) =
            view.revision.filter(|_| !(self.layout.is_narrow() && held.is_some()))
        {
            let both = [
                (ElementKind::Revision, Font::Word, self.words.stage.revision(revision)),
                (ElementKind::Revision, Font::Literal, format!("rev {revision}")),
            ];
            lines.extend(both.into_iter().find(|(.., text)| fits(text, lines.len())));
        }

        // the chip has one key, and the others would seem to be gone
        if let Some(count @ 1..) = held.map(|held| held.other_keys) {
            let text = self.words.rows.other_keys(count);

            if fits(&text, lines.len()) {
                lines.push((ElementKind::MoreKeys, Font::Word, text));
            }
        }
        lines
    }

    /// Your key and this member's value of it: solid for the newest value, dashed for an older one or for none.
    fn chip(&self, id: Id, held: &Held, middle: PointF, height: f64) -> Element {
        let radius = self.layout.radius;
        // in a small circle it reaches a little over the rim
        let width = (radius * 1.7).max((radius * 2.0 + 2.0).min(86.0));
        let type_size = match radius as u32 {
            0..78 => TYPE_SIZE,
            _ => 15,
        };
        let letter = f64::from(type_size) * 0.56;
        let mut drawn = Drawn::default();
        for other in self.frame.members.iter().flat_map(|member| &member.held) {
            drawn.add_label(&other.label, WrittenAt::Revision(other.revision));
        }
        let (key, value) = shortened(
            &held.label,
            &ShortNames::new(&drawn),
            ((width - 8.0) / letter) as usize,
            self.layout.is_narrow(),
        );
        let font = if value.is_some() { Font::BoldMono } else { Font::Word };
        let value = value.unwrap_or_else(|| self.words.stage.no_value.into());
        let style = if held.newest { Style::Solid } else { Style::Dashed };
        let tone = if held.newest { Tone::Inverse } else { Tone::Ink };
        let chip = Element {
            type_size,
            aliases: held.label.aliases(),
            ..Element::new(id, middle.rect(width, height), Shape::Box(7), style)
        };
        if key.is_empty() {
            return chip.caption(0, &value, font, tone);
        }
        let x = (Font::Mono.width(&key) - font.width(&value)) * type_size / TYPE_SIZE / 2;
        let key = Caption {
            text: key,
            x: x - letter as i32,
            y: 0,
            anchor: Anchor::End,
            font: Font::Mono,
            tone,
        };
        Element {
            captions: vec![
                key,
                Caption { text: value, x, y: 0, anchor: Anchor::Start, font, tone },
            ],
            ..chip
        }
    }
}

/// Returns the key, followed by a space, and the value, together at most `most` letters wide. The key is left out first.
fn shortened(
    label: &Label,
    names: &ShortNames,
    most: usize,
    narrow: bool,
) -> (String, Option<String>) {
    let Some(key) = &label.key else { return Default::default() };
    let within = |wordings: &[String], most| wordings.iter().find(|it| cells(it) <= most).cloned();
    let value = |most| {
        label.value.as_ref().map(|it| within(names.value(key, it), most).unwrap_or_default())
    };

    // a shorter value makes room for the key, unless that cuts a word
    let is_whole =
        |text: &String| !text.is_empty() && !text.ends_with('…') && !text.starts_with('…');
    let brief = value(BRIEF_VALUE_CELLS).filter(is_whole).or_else(|| value(most));
    let room = (most - 1).saturating_sub(brief.as_deref().map_or(NO_VALUE_CELLS, cells));
    match within(names.key(key), room).filter(is_whole) {
        Some(key) if !narrow => (format!("{key} "), value(most - cells(&key) - 1)),
        _ => (String::new(), value(most)),
    }
}

/// The width of a text, in letters. A Chinese character takes two.
fn cells(text: &str) -> usize {
    text.chars().map(|it| if it > '\u{2300}' { 2 } else { 1 }).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(key: &str, value: Option<&str>, most: usize) -> String {
        let label =
            Label::of_put(&key.as_bytes().into(), value.map(|it| it.as_bytes().into()).as_ref());
        let mut drawn = Drawn::default();
        drawn.add_label(&label, WrittenAt::Unknown);
        let (key, value) = shortened(&label, &ShortNames::new(&drawn), most, false);
        key + &value.unwrap_or_default()
    }

    #[test]
    fn key_and_value_share_the_chip_and_the_value_stays_longest() {
        assert_eq!(shown("color", Some("blue"), 10), "color blue");
        assert_eq!(shown("color", Some("blue"), 7), "blue");
        assert_eq!(shown("a", Some("a long, long value"), 14), "a long, long …");
        assert_eq!(shown("/registry/pods/web", Some("1"), 14), "web 1");
        assert_eq!(shown("/registry/pods/web", Some("Terminating"), 14), "Terminating");
        assert_eq!(shown("/registry/pods/web", Some("Running"), 10), "Running");
        assert_eq!(shown("颜色", Some("很深很深的蓝色"), 14), "很深很深的蓝色");
        assert_eq!(shown("color", None, 16), "color ");
        assert_eq!(shown("color", None, 14), "");
        assert_eq!(shown("color", None, 10), "");
    }
}
