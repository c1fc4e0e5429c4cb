//! Puts a member's close-ups on the page. `figures` draws them, and the files here write their tables.

mod database;
mod key_index;
mod leases;
pub mod raft;
mod txn;
pub mod view;
mod wal;
mod watchers;

use super::details::Detail;
use account::{Part, cluster::frame::Frame, steps::Steps};
use engine::sim::{Machine, timeline::Timeline};
use figures::{
    layouts::closeup::{self, CloseUp},
    options::{Choice, Options},
    read::{Source, disks::Disks},
};
use model::{present::stage, state::stage::Stage, text::Words};

/// Draws a part of the open member. Returns `None` if that has no machine.
pub fn close_up(
    stage: &Stage,
    frame: &Frame,
    part: Part,
    size: (i32, i32),
    options: &Options,
    disks: &mut Disks,
) -> Option<CloseUp> {
    let figure = stage::figure(stage);
    let source = Source::new(stage::account(stage, frame), &figure, options);
    closeup::draw(&source, part, size, options, disks.of_record(stage.lab.record_id))
}

/// What a close-up's tables are written from.
pub struct Tables<'a> {
    pub words: Words,
    pub timeline: &'a Timeline,
    pub steps: &'a Steps,
    pub machine: &'a Machine,
    pub choice: &'a Choice,
}

impl Tables<'_> {
    /// Returns a part as sentences and tables.
    pub fn of_part(&self, part: Part, disks: &mut Disks) -> Vec<Detail> {
        let names = self.timeline.world().names();
        match (part, self.machine.server.as_ref()) {
            (Part::Wal, _) => self.of_wal(&names, &mut disks.wal),
            (Part::Database, _) => self.of_database(),
            (Part::Raft, Some(server)) => raft::of_raft(self.words, &server.raft().raft, &names),
            (Part::KeyIndex, Some(server)) => self.of_keys(server.store()),
            (Part::Watchers, Some(server)) => self.of_watchers(server),
            (Part::Leases, Some(server)) => self.of_leases(server),
            (Part::Txn, Some(server)) => self.of_txns(server.store()),
            (_, None) => vec![Detail::Line(self.words.inspect.down.into())],
        }
    }
}
