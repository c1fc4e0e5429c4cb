//! What looks the same wherever it is: an entry, a member, a generation, a request, a tally, a
//! watcher and a lease. Each is drawn by one function of [`Painter`], into a frame that it's given.

mod axis;
pub mod content;
pub mod details;
mod entry;
mod gauge;
mod generation;
mod hints;
mod lease;
mod log;
pub mod member;
mod narration;
mod request;
mod revision_handle;
pub mod sign;
mod tally;
pub mod watcher;

use engine::base::Bytes;
pub use generation::{KeyLine, Values, origin_of_revision};
pub use hints::{FormFactor, LayoutHints};
pub use log::{FOLD_WIDTH, INTERNAL_WIDTH};
use model::{
    present::pictures::{
        parts::short_names::{ShortNames, stumps},
        rows::{Blank, network::Sheet},
    },
    scene::{Hue, Text, Theme},
    text::Words,
};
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

    pub fn value_wordings(&self, key: &Bytes, value: &Bytes) -> impl Iterator<Item = Text> {
        self.names.value(key, value).iter().map(Text::literal)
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

/// Returns the wordings of a name that has no short form.
fn whole_or_cut(name: &str) -> impl Iterator<Item = Text> {
    [name.to_string()].into_iter().chain(stumps(name)).map(Text::literal)
}

/// Blue is for what you follow.
pub fn blue_if(is_followed: bool) -> Hue {
    if is_followed { Hue::You } else { Hue::Ink }
}
