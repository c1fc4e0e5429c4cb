//! The six close-ups. Each is one picture of a member's part that answers one question, in the marks of the rows.
//!
//! A part has one file, which draws onto a [`Sheet`]: a scene that a test can check without a browser. `view` shows a sheet.

mod bolt_tree;
pub mod canvas;
mod cards;
mod database;
mod details;
mod key_index;
mod leases;
mod raft;
pub mod sheet;
mod tree;
mod view;
mod wal;
mod watchers;

use crate::views::pictures::parts::member::why_down;
pub use details::{Detail, of_raft as raft_details};
use engine::sim::{Machine, timeline::Timeline};
use model::{
    present::pictures::closeup::wal_index::WalIndex,
    state::{
        lab::composer::{Composer, Verb},
        ui::{level::Part, options::Choice},
    },
    text::Words,
};
use sheet::Sheet;
pub use view::{Placement, detail, facts, has_summaries, headline, room, stage};

/// What a close-up is drawn from.
pub struct Source<'a> {
    pub words: Words,
    pub timeline: &'a Timeline,
    pub machine: &'a Machine,
    pub choice: &'a Choice,
}

impl Source<'_> {
    /// Returns the command that fills an empty part.
    fn offer(&self, part: Part) -> Option<String> {
        let server = self.machine.server.as_ref()?;
        let (verb, is_empty) = match part {
            Part::Watchers => {
                (Verb::Watch, server.watches().watchable().watchers().next().is_none())
            }
            Part::Leases => {
                (Verb::Lease, server.lessor().leases().iter().all(|it| it.keys.is_empty()))
            }
            // the usual suggestion is a put, which fills these
            Part::Wal | Part::Database | Part::Raft | Part::KeyIndex => return None,
        };
        let request = Composer::default().with_verb(verb).at_member(Some(self.machine.id));
        is_empty.then(|| request.command(self.timeline))
    }

    /// Draws a part in a room of this size. `index` remembers where the WAL's records begin.
    pub fn draw(&self, part: Part, size: (i32, i32), index: &mut WalIndex) -> Sheet {
        let mut sheet = Sheet::new(self.words, size);
        match (part, self.machine.server.as_ref()) {
            (Part::Wal, _) => wal::draw(&mut sheet, self, index),
            (Part::Database, _) => database::draw(&mut sheet, self),
            (Part::Raft, Some(server)) => raft::draw(&mut sheet, self, server),
            (Part::KeyIndex, Some(server)) => key_index::draw(&mut sheet, self, server.store()),
            (Part::Watchers, Some(server)) => watchers::draw(&mut sheet, self, server),
            (Part::Leases, Some(server)) => leases::draw(&mut sheet, self, server),
            // these parts are in the memory of the process
            (Part::Raft | Part::KeyIndex | Part::Watchers | Part::Leases, None) => {
                let more = why_down(self.words, self.timeline.world(), self.machine.id);
                sheet.set_answer(self.words.story.down(self.machine.id), more);
                sheet.only(self.words.inspect.down);
            }
        }
        sheet.command = self.offer(part).or(sheet.command);
        sheet.shorten_names();
        sheet.outline(self.machine.server.as_ref().map(|server| server.term()));
        sheet
    }
}
