//! What the visitor has chosen within a close-up or a tool.

use engine::{
    base::{Bytes, MachineId, Time},
    lab::insight::{
        Question,
        journal::{Level, form::Form, read::Filter},
    },
    sim::MomentId,
};
use figures::options::{Choice, Half};

/// What the visitor has chosen in the panels. The owner of the selection keeps these options. By
/// default, the panels follow the newest state.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Options {
    pub choice: Choice,
    /// How many keys Users leaves out before the first one shown.
    pub keys_before: usize,
    /// Which lines of the journal to show.
    pub journal: JournalOptions,
    /// Go from one decision to the next, whichever member made it.
    pub everybody: bool,
    /// The question that the visitor asks; None for the most pressing one.
    pub ask: Option<Question>,
    /// How much time the metrics show.
    pub stretch: Stretch,
    /// The clause that's typed into the Odds panel.
    pub outcome: String,
    /// The key whose history is shown.
    pub history_key: Option<Bytes>,
    /// Show tables instead of pictures.
    pub tables: bool,
    /// Without a choice, a story shows the half that its step is about.
    pub half: Option<Half>,
    /// The last revision of the fold that is open, and the moment of the last action before it was opened.
    pub unfolded: Option<(i64, Option<MomentId>)>,
}

/// Which lines the visitor wants to see, and how.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct JournalOptions {
    /// Show the lines of all members, not only those of the selected one.
    pub everybody: bool,
    pub level: Level,
    pub text: String,
    pub form: Form,
    /// The last moment shown; None for the playhead's.
    pub to: Option<MomentId>,
}

impl JournalOptions {
    /// Returns the filter for the lines when `member` is selected.
    pub fn filter(&self, member: MachineId) -> Filter {
        Filter {
            member: (!self.everybody).then_some(member),
            level: self.level,
            text: self.text.clone(),
        }
    }
}

/// How much of the past is drawn.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum Stretch {
    TenSeconds,
    #[default]
    Minute,
    All,
}

impl Stretch {
    pub const ALL: [Stretch; 3] = [Stretch::TenSeconds, Stretch::Minute, Stretch::All];

    pub fn span(self) -> Option<Time> {
        match self {
            Stretch::TenSeconds => Some(Time::from_ms(10_000)),
            Stretch::Minute => Some(Time::from_ms(60_000)),
            Stretch::All => None,
        }
    }
}
