//! An entry: dashed in memory, outlined on disk, and filled once it's committed. It has the colour
//! of its term, or is blue if it's yours.

use super::{Painter, whole_or_cut};
use engine::base::Bytes;
use model::{
    present::pictures::{
        parts::{
            Label,
            label::{self, Purpose},
        },
        rows::log::{Entry, Safety},
    },
    scene::{Element, Hue, Id, Rect, Style, Text, Tone},
};

const COLOURS: &str = "red orange yellow gold lime green teal cyan blue purple violet pink brown \
    grey gray black white";

impl Painter<'_> {
    /// Returns an entry, with two lines of text if its frame is high enough.
    pub fn entry(&self, id: Id, entry: &Entry, safety: Safety, frame: Rect) -> Element {
        let theme = &self.theme;
        let style = match safety {
            Safety::Committed if entry.is_refused || entry.changed_nothing => Style::Wash,
            Safety::Committed if entry.is_followed => Style::Solid,
            Safety::Committed | Safety::Cut => Style::Tinted,
            Safety::Stored => Style::Outlined,
            Safety::NotOnDisk => Style::Dashed,
        };
        let hue = if entry.is_followed { Hue::You } else { Hue::Term(entry.term) };

        let width = frame.width() - theme.gap;
        let term = self.words.inside.term(entry.term);
        let has_two_lines = self.holds_two_lines(frame);
        let mut lines = if entry.label.purpose == Purpose::NewLeader {
            let name = [term.clone(), self.words.raft.term_short(entry.term)].map(Text::words);
            vec![
                theme.fit(name, width),
                theme.fit([Text::words(self.words.rows.begins).bold()], width),
            ]
        } else if has_two_lines {
            self.label_lines(&entry.label, width).into()
        } else {
            vec![self.label_word(&entry.label, width)]
        };

        // its value never reached the store
        if entry.is_refused
            && let Some(value) = lines.last_mut()
        {
            *value = theme.fit([self.words.rows.refused, "×"].map(Text::words), width);
        }
        if entry.changed_nothing && has_two_lines {
            lines = vec![
                self.label_word(&entry.label, width),
                theme.fit([self.words.rows.no_change, "–"].map(Text::words), width),
            ];
        }
        if entry.is_followed {
            lines = lines.into_iter().map(|line| line.tone(Tone::Hue)).collect();
        }

        // a thin entry repeats what a full row says, so it stays quiet
        if !has_two_lines {
            lines.truncate(1);
            if entry.is_followed {
                lines[0] = theme.fit([lines[0].clone().bold(), lines[0].clone()], width);
            }
            if style == Style::Tinted && frame.height() <= theme.button_height {
                lines[0] = lines[0].clone().tone(Tone::Muted);
            }
        }
        theme.tile(id, &lines, style, frame).hue(hue).aliases(entry.label.aliases()).aliases([term])
    }

    pub fn holds_two_lines(&self, frame: Rect) -> bool {
        frame.height() >= 2 * self.theme.line_height
    }

    /// Returns what a request is about, above what it does. Only a put has an equals sign.
    pub fn label_lines(&self, label: &Label, width: i32) -> [Text; 2] {
        let theme = &self.theme;
        let Some(key) = &label.key else {
            let detail = label.bottom.as_deref().unwrap_or_default().replace('…', " … ");
            let detail = whole_or_cut(&detail);
            return [
                theme.fit(whole_or_cut(&label.top), width),
                theme.fit(detail.map(Text::bold), width),
            ];
        };

        let actions: Vec<String> = match &label.value {
            Some(value) => {
                self.value_on_colour(key, value).flat_map(|it| [format!("= {it}"), it]).collect()
            }
            None if verb(label) == "del" => vec!["× del".into()],
            None => vec![verb(label).into()],
        };
        let actions = actions.into_iter().map(|action| Text::literal(action).bold());
        let keys =
            self.names.key(key).iter().map(|key| Text::literal(key.clone() + label.range_mark()));
        [theme.fit(keys, width), theme.fit(actions, width)]
    }

    /// Returns the wordings of a value. Red on a green entry would mislead, so such a word is quoted.
    fn value_on_colour(&self, key: &Bytes, value: &Bytes) -> impl Iterator<Item = String> {
        let wordings = self.names.value(key, value);
        let colour = wordings
            .first()
            .filter(|it| COLOURS.split(' ').any(|colour| colour.eq_ignore_ascii_case(it)));
        colour.map(|name| format!("\"{name}\"")).into_iter().chain(wordings.iter().cloned())
    }

    /// Returns the wordings of a request that travels: `pet = cat` or `del pet`, and shorter ones.
    pub fn label_wordings(&self, label: &Label) -> Vec<Text> {
        let Some(key) = &label.key else {
            return [label.line(), label.top.clone()].map(Text::literal).into();
        };

        // a key that no card shows has no short name
        let whole_key = label::key(key);
        let name = self.names.key(key).first().unwrap_or(&whole_key);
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

    /// Returns a put's value, or the verb of any other request.
    pub fn label_word(&self, label: &Label, width: i32) -> Text {
        match label.key.as_ref().zip(label.value.as_ref()) {
            Some((key, value)) => {
                self.theme.fit(self.value_on_colour(key, value).map(Text::literal), width)
            }
            None => self.theme.fit(whole_or_cut(verb(label)), width),
        }
    }
}

pub(super) fn verb(label: &Label) -> &str {
    match label.purpose {
        Purpose::Put if label.value.is_some() => "put",
        // a tombstone is a row without a value
        Purpose::Put => "del",
        Purpose::Request | Purpose::NewLeader | Purpose::Setup => &label.top,
    }
}
