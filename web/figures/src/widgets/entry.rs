//! An entry is a tile in the colour of its term. It's dotted in memory, dashed on disk, and filled once
//! its member knows of its commit. Yours has a blue outline.

use super::{Painter, whole_or_cut};
use crate::{
    read::{
        entry::label::{self, Label, Purpose},
        log::{Entry, Safety},
    },
    scene::{Element, Em, Glyph, Hue, Id, Rect, Shape, Style, Text, Tone},
};

const COLOURS: &str = "red orange yellow gold lime green teal cyan blue purple violet pink brown \
    grey gray black white";

const MAX_GLYPH: Em = Em(2.4);

/// Returns the style of an entry.
pub fn style_of(safety: Safety) -> Style {
    match safety {
        Safety::Committed | Safety::Cut => Style::Tinted,
        Safety::Stored => Style::Dashed,
        Safety::NotOnDisk => Style::Dotted,
    }
}

impl Painter<'_> {
    /// Returns an entry. It names its key if its frame is high enough.
    pub fn entry(&self, id: Id, entry: &Entry, safety: Safety, frame: Rect) -> Element {
        let lines = self.entry_lines(entry, self.holds_two_lines(frame), frame.width());
        self.entry_with(id, entry, safety, lines, frame)
    }

    /// Returns an entry with these lines. A glyph gets as large as the frame allows.
    pub fn entry_with(
        &self,
        id: Id,
        entry: &Entry,
        safety: Safety,
        lines: Vec<Text>,
        frame: Rect,
    ) -> Element {
        let theme = &self.theme;
        let is_void = safety == Safety::Committed && (entry.is_refused || entry.changed_nothing);
        let style = if is_void { Style::Wash } else { style_of(safety) };
        let hue = if entry.is_followed { Hue::Yours(entry.term) } else { Hue::Term(entry.term) };

        let side = (frame.width().min(frame.height()) * 4 / 5).min(theme.px(MAX_GLYPH));
        let lines = Vec::from_iter(lines.into_iter().map(|line| line.with_glyph_size(side)));
        let radius = (frame.height() / 5).max(theme.radius);
        let tile = theme.tile(id, &lines, style, frame).shape(Shape::Box(radius)).hue(hue);
        let term = self.words.inside.term(entry.term);
        tile.classes("entry").aliases(entry.label.aliases()).aliases([term])
    }

    /// Returns what an entry does, and perhaps above that what it's about.
    pub fn entry_lines(&self, entry: &Entry, names_key: bool, width: i32) -> Vec<Text> {
        let (theme, text, label) = (&self.theme, &self.words.rows, &entry.label);
        let width = width - theme.gap;
        let term = self.words.inside.term(entry.term);
        let [above, mut below] = if label.purpose == Purpose::NewLeader {
            let names = [term.clone(), self.words.rows.term_short(entry.term)].map(Text::words);
            let word = if names_key { text.begins } else { &term };
            [theme.fit(names, width), Text::glyph(Glyph::Crown, theme.glyph, word).tone(Tone::Hue)]
        } else if entry.changed_nothing && names_key {
            let note = theme.fit([text.no_change, "–"].map(Text::words), width);
            [self.label_word(label, width), note]
        } else if names_key {
            self.label_lines(label, width)
        } else {
            [Text::default(), self.label_word(label, width)]
        };

        // its value never reached the store
        if entry.is_refused {
            below = theme.fit([text.refused, "×"].map(Text::words), width);
        }
        if names_key { vec![above, below] } else { vec![below] }
    }

    /// The same, with what the entry does in bold if that fits.
    pub fn tile_lines(&self, entry: &Entry, names_key: bool, width: i32) -> Vec<Text> {
        let (theme, mut lines) = (&self.theme, self.entry_lines(entry, names_key, width));
        if let Some(last) = lines.last_mut() {
            *last = theme.fit([last.clone().bold(), last.clone()], width.max(theme.width(last)));
        }
        lines
    }

    pub fn holds_two_lines(&self, frame: Rect) -> bool {
        frame.height() >= 2 * self.theme.line_height
    }

    /// Returns what a request is about, above what it does.
    pub fn label_lines(&self, label: &Label, width: i32) -> [Text; 2] {
        let theme = &self.theme;
        let Some(key) = &label.key else {
            let detail = label.bottom.as_deref().unwrap_or_default().replace('…', " … ");
            let detail = whole_or_cut(&detail);
            return [
                theme.fit(whole_or_short(&label.top), width),
                theme.fit(detail.map(Text::bold), width),
            ];
        };

        let actions = self.actions(label).map(Text::bold);
        let keys =
            self.names.key(key).iter().map(|key| Text::literal(key.clone() + label.range_mark()));
        [theme.fit(keys, width), theme.fit(actions, width)]
    }

    /// Returns the wordings of a put's value, a delete's cross, or any other request's verb.
    fn actions(&self, label: &Label) -> impl Iterator<Item = Text> {
        let wordings: Vec<Text> = match label.key.as_ref().zip(label.value.as_ref()) {
            Some((key, value)) => {
                // red on a green entry would mislead, so such a word is quoted
                let colour =
                    COLOURS.split(' ').find(|it| it.as_bytes().eq_ignore_ascii_case(value));
                let quoted = colour.map(|_| Text::literal(format!("\"{}\"", label::value(value))));
                quoted.into_iter().chain(self.value_wordings(key, value)).collect()
            }
            None if verb(label) == "del" => {
                vec![Text::glyph(Glyph::Cross, self.theme.glyph, "del")]
            }
            None if label.changes_members() => {
                let line = label.line();
                let lines = [Text::literal(&line), Text::literal(shortened(&line))];
                lines.into_iter().chain(whole_or_short(&label.top)).collect()
            }
            None => whole_or_cut(verb(label)).collect(),
        };
        wordings.into_iter()
    }

    /// Returns the wordings of a request that travels: `pet = cat` or `del pet`, and shorter ones.
    pub fn label_wordings(&self, label: &Label) -> Vec<Text> {
        let Some(key) = &label.key else {
            let line = label.line();
            return [line.clone(), shortened(&line), shortened(&label.top)]
                .map(Text::literal)
                .into();
        };

        // a key that no card shows has no short name
        let whole_key = label::key(key);
        let name = self.names.key(key).first().unwrap_or(&whole_key);
        if let Some(face) = label.value.as_ref().and_then(|value| self.face(value)) {
            return vec![Text::literal(name) + face.clone(), face];
        }
        let wordings = match &label.value {
            Some(value) => {
                let whole_value = label::value(value);
                let value = self.names.value(key, value).first().unwrap_or(&whole_value);
                vec![format!("{name} = {value}"), value.clone()]
            }
            None => vec![format!("{} {name}{}", verb(label), label.range_mark())],
        };
        wordings.into_iter().chain([verb(label).into()]).map(Text::literal).collect()
    }

    /// Returns what a request does, in one word or sign.
    pub fn label_word(&self, label: &Label, width: i32) -> Text {
        self.theme.fit(self.actions(label), width)
    }
}

/// Cut to "add …", a learner's addition would pass for a voter's.
fn shortened(text: &str) -> String {
    text.replace(label::ADD_LEARNER, "learner")
}

fn whole_or_short(text: &str) -> Vec<Text> {
    [Text::literal(text)].into_iter().chain(whole_or_cut(&shortened(text))).collect()
}

pub(super) fn verb(label: &Label) -> &str {
    match label.purpose {
        Purpose::Put if label.value.is_some() => "put",
        // a tombstone is a row without a value
        Purpose::Put => "del",
        Purpose::Request | Purpose::NewLeader | Purpose::Setup => &label.top,
    }
}
