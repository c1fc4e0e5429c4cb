//! The wordings of keys, values, requests and answers. Each comes in several lengths, and a widget takes the first that fits.

use super::Painter;
use crate::{
    read::{
        Blank,
        entry::{
            label::{self, Label, Purpose},
            short_names::stumps,
        },
        network::Sheet,
    },
    scene::{Glyph, Text},
    text::{Words, measure::count},
};
use account::answer::{Answer, ReadResult};
use engine::{
    base::Bytes,
    sim::{ClientId, Peer},
};

impl Painter<'_> {
    /// Returns the wordings of a key, the best first.
    pub fn key_wordings(&self, key: &Bytes) -> impl Iterator<Item = Text> {
        self.names.key(key).iter().map(Text::literal)
    }

    /// The same for a value. A pet is its face.
    pub fn value_wordings(&self, key: &Bytes, value: &Bytes) -> impl Iterator<Item = Text> {
        self.face(value).into_iter().chain(self.names.value(key, value).iter().map(Text::literal))
    }

    pub fn face(&self, value: &[u8]) -> Option<Text> {
        Text::face(value).map(|face| face.with_glyph_size(self.theme.glyph))
    }

    /// Returns an answer in a word or two, or as the face that it has found.
    pub fn answer(&self, answer: &Answer) -> Text {
        answer_or_face(self.words, answer).with_glyph_size(self.theme.glyph)
    }

    /// Returns what the lesson calls a client, or else its ID.
    pub fn name_or_id(&self, client: ClientId) -> String {
        self.names.client(client).map_or_else(|| Peer::Client(client).to_string(), String::from)
    }

    /// Returns the wordings of what one side of the network can do.
    pub fn verdicts(&self, sheet: &Sheet) -> impl Iterator<Item = Text> {
        let text = &self.words.rows;
        let cluster = sheet.cluster.map(|number| text.cluster(number));
        let side = sheet.verdict.map(|it| text.sides[usize::from(it.is_majority)]);
        let verdict =
            sheet.verdict.zip(side).map(|(it, side)| text.verdict(it.running, it.voters, side));
        let both = cluster
            .as_ref()
            .zip(verdict.as_ref())
            .map(|(cluster, verdict)| format!("{cluster} · {verdict}"));
        [both, cluster, verdict, side.map(String::from)].into_iter().flatten().map(Text::words)
    }

    /// Says why there's no log or no store.
    pub fn why_blank(&self, blank: Blank) -> &'static str {
        match blank {
            Blank::NoFile => self.words.rows.no_file,
            Blank::Unread => self.words.rows.unread,
        }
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

    /// Returns the numbers from one to another, or their count if those don't fit.
    pub fn range(&self, from: i64, to: i64, width: i32) -> Text {
        if from == to {
            return self.theme.fit([Text::literal(to)], width);
        }
        let wordings = [format!("{from}–{to}"), count(to - from + 1), "…".into()];
        self.theme.fit(wordings.map(Text::literal), width)
    }
}

pub fn answer_or_face(words: Words, answer: &Answer) -> Text {
    if let Answer::Found { result: ReadResult::Value(value), .. } = answer
        && let Some(face) = Text::face(value)
    {
        return face;
    }
    Text::literal(words.rows.answer(answer))
}

/// Returns the wordings of a name that has no short form.
pub fn whole_or_cut(name: &str) -> impl Iterator<Item = Text> {
    [name.to_string()].into_iter().chain(stumps(name)).map(Text::literal)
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

const COLOURS: &str = "red orange yellow gold lime green teal cyan blue purple violet pink brown \
    grey gray black white";
