//! What looks the same wherever it is: an entry, a member, a generation, a store, a request, a
//! tally, a watcher and a lease. Each is drawn by one function of [`Painter`], into a rectangle
//! that it's given.

mod axis;
mod client;

mod entry;
mod gauge;
mod generation;

mod lease;
mod log;
mod marks;
pub mod member;
mod narration;
mod request;
mod revision_handle;
pub mod sign;
pub mod store;
mod tally;
pub mod watcher;

use crate::{
    read::{
        Blank,
        entry::short_names::{ShortNames, stumps},
        network::Sheet,
    },
    scene::{ElementKind, Glyph, Hue, Layer, Point, PointF, Polyline, Text, Theme},
    text::Words,
};
use account::answer::{Answer, ReadResult};
pub use client::{ClientFrames, Portrait, client_hue, tall_client};
use engine::{
    base::Bytes,
    sim::{ClientId, Peer},
};
pub use entry::style_of;
pub use generation::{KeyLine, Values, origin_of_revision};

pub use log::{FOLD_WIDTH, INTERNAL_WIDTH};
pub use marks::{MARK_SIZE, Mark};
pub use tally::TallyBox;

/// What every drawing needs.
#[derive(Clone, Copy)]
pub struct Painter<'a> {
    pub theme: Theme,
    pub words: Words,
    pub names: &'a ShortNames,
}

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

    /// Returns a client's figure with its name.
    pub fn client(&self, client: ClientId) -> Text {
        let side = self.theme.line_height + self.theme.stroke;
        Text::glyph(Glyph::Person, side, self.words.ring.client)
            + Text::literal(self.name_or_id(client)).bold()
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

/// Returns the path of the jagged line between two sides of the network.
pub fn tear(theme: &Theme, from: Point, to: Point) -> String {
    let (from, to) = (PointF::from(from), PointF::from(to));
    let teeth = (from.distance(to) as i32 / theme.margin).max(1);
    let corners = (0..teeth).map(|at| {
        let aside = if at % 2 == 0 { theme.gap } else { -theme.gap };
        from.lerp(to, f64::from(at) / f64::from(teeth)).beside(to, aside.into())
    });
    Polyline(corners.chain([to]).collect()).path()
}

/// Returns the kind of an element that only one picture has.
pub fn detail_id(layer: Layer, name: &str, nth: usize) -> ElementKind {
    ElementKind::Detail { layer, name: name.into(), nth }
}

/// Blue is for what you follow.
pub fn blue_if(is_followed: bool) -> Hue {
    if is_followed { Hue::You } else { Hue::Ink }
}
