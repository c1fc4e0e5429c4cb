//! What all close-ups share. Each is one main picture of a part, with small sheets below it, and
//! its part's module draws it.
//!
//! # Adding a close-up
//!
//! 1. Name it in `web/model/src/state/ui/level.rs`, and for lessons in `View` of
//!    `engine/src/lab/lesson/view.rs`.
//! 2. Write its one-line answer and its picture in its part's module in `views/pictures/inside/`.
//! 3. Add its buttons to `web/model/src/present/pictures/closeup/offers.rs`, and its tests to
//!    `web/tests/closeups/`.

mod builder;
mod view;

use super::{database, key_index, leases, raft, txn, wal, watchers};
use crate::views::pictures::{content::why_down, details::Detail};
use account::{Part, steps::Steps};
use engine::{
    etcd::snap,
    sim::{Machine, timeline::Timeline},
};
use figures::{
    omitted::Omitted,
    options::Choice,
    read::entry::short_names::ShortNames,
    scene::{ElementKind, Em, Id, Scene, Style, Text, Theme},
    text::size,
};
use model::{
    present::pictures::closeup::{focus::Focus, wal::SegmentView, wal_index::WalIndex},
    state::State,
    text::Words,
};
use std::collections::BTreeMap;

pub(super) use builder::CloseUpBuilder;
pub use view::{Placement, room, stage, visible_room};

/// The least room in which every close-up is whole.
pub const LEAST: (i32, i32) = (344, 336);
/// The name of the link to the small sheets, and back.
const LINK: &str = "toggle";

/// What a close-up is drawn from.
#[derive(Clone, Copy)]
pub struct Source<'a> {
    pub words: Words,
    pub theme: Theme,
    pub size: (i32, i32),
    pub timeline: &'a Timeline,
    pub steps: &'a Steps,
    pub machine: &'a Machine,
    pub choice: &'a Choice,
    pub focus: &'a Focus<'a>,
}

/// One close-up at one moment.
#[derive(Clone, Default, PartialEq)]
pub struct CloseUp {
    pub scene: Scene,
    /// The headline, and what it means.
    pub answer: String,
    pub more: String,
    /// The command that asks what the picture shows.
    pub command: Option<String>,
    /// What a click on an element chooses.
    pub choices: BTreeMap<Id, Choice>,
    /// What the left and the right arrow key choose.
    pub neighbours: Option<[Choice; 2]>,
}

impl CloseUp {
    /// Returns the scene without its link, and without the arrows on its handle.
    pub fn without_controls(mut self) -> Scene {
        self.scene
            .elements
            .retain(|it| !matches!(&it.id.kind, ElementKind::Detail { name, .. } if name == LINK));
        for caption in self.scene.elements.iter_mut().flat_map(|it| &mut it.captions) {
            if let Some(name) = caption.text.strip_prefix('‹').and_then(|it| it.strip_suffix('›'))
            {
                caption.text = name.trim().into();
            }
        }
        self.scene
    }
}

/// Returns what a close-up is about. A lesson chooses its own subject, until its reader acts.
pub fn focus(state: &State) -> Focus<'_> {
    let is_directed = state.mode().step.chooses_subject;
    let focus = if is_directed { Focus::default() } else { Focus::new(&state.lab) };
    let only_keys = model::present::stage::keys(state);
    let Omitted { details, revisions, .. } = model::present::stage::omitted(state);
    Focus { omits_details: details, omits_numbers: details && revisions, only_keys, ..focus }
}

impl<'a> Source<'a> {
    /// Returns the source for the open member.
    pub fn new(
        words: Words,
        theme: Theme,
        size: (i32, i32),
        state: &'a State,
        focus: &'a Focus<'a>,
    ) -> Option<Self> {
        let (timeline, steps) = (state.lab.timeline(), state.lab.steps());
        let machine = timeline.world().machine(state.member()?)?;
        Some(Source {
            words,
            theme,
            size,
            timeline,
            steps,
            machine,
            choice: &state.ui.options.choice,
            focus,
        })
    }

    /// Draws a part. `index` remembers where the WAL's records begin.
    pub fn draw(&self, part: Part, index: &mut WalIndex) -> CloseUp {
        match (part, self.machine.server.as_ref()) {
            (Part::Wal, _) => wal::closeup::draw(self, index),
            (Part::Database, _) => database::closeup::draw(self),
            (Part::Raft, Some(server)) => raft::closeup::draw(self, server),
            (Part::KeyIndex, Some(server)) => key_index::closeup::draw(self, server.store()),
            (Part::Watchers, Some(server)) => watchers::closeup::draw(self, server),
            (Part::Leases, Some(server)) => leases::closeup::draw(self, server),
            (Part::Txn, Some(server)) => txn::draw(self, server),
            (_, None) => self.draw_crashed(part),
        }
    }

    /// Returns a part as sentences and tables.
    pub fn details(&self, part: Part, index: &mut WalIndex) -> Vec<Detail> {
        let names = self.timeline.world().names();
        match (part, self.machine.server.as_ref()) {
            (Part::Wal, _) => self.of_wal(&names, index),
            (Part::Database, _) => self.of_database(),
            (Part::Raft, Some(server)) => {
                raft::table::of_raft(self.words, &server.raft().raft, &names)
            }
            (Part::KeyIndex, Some(server)) => self.of_keys(server.store()),
            (Part::Watchers, Some(server)) => self.of_watchers(server),
            (Part::Leases, Some(server)) => self.of_leases(server),
            (Part::Txn, Some(server)) => txn::table(self, server.store()),
            (_, None) => vec![Detail::Line(self.words.inspect.down.into())],
        }
    }

    pub(super) fn is_narrow(&self) -> bool {
        const WIDE: Em = Em(46.0);
        self.size.0 < self.theme.px(WIDE)
    }

    /// Draws the frame of a part that has nothing in it.
    pub(super) fn draw_empty(
        &self,
        part: Part,
        answer: String,
        more: &str,
        purpose: &str,
    ) -> CloseUp {
        let names = ShortNames::default();
        let mut out = CloseUpBuilder::new(self, &names);
        let body = out.main_sheet(out.stage, self.words.inspect.part(part), "", "");
        out.placeholder("empty", purpose, body);
        out.finish(answer, more)
    }

    /// Draws a part that was in the memory of a process, and what the disk has of it.
    fn draw_crashed(&self, part: Part) -> CloseUp {
        let (words, names) = (self.words, ShortNames::default());
        let mut out = CloseUpBuilder::new(self, &names);
        let [memory, _, disk] = out.stage.bands([(0, 1), (self.theme.margin, 0), (0, 1)]);
        let body = out.main_sheet(memory, words.inspect.part(part), "", words.inside.memory);
        out.placeholder("memory", words.closeup.memory_gone, body);

        let mut body = out.sheet("disk", disk, words.closeup.whats_left, "", words.inside.disk);
        let line = body.take_top(self.theme.tile_height);
        let wal = SegmentView::all(self.machine).iter().map(|it| it.written).sum();
        for (at, (part, bytes)) in
            [(Part::Wal, wal), (Part::Database, self.machine.disk.written(snap::DB))]
                .into_iter()
                .enumerate()
        {
            let lines = [Text::words(words.inspect.part(part)).bold(), Text::literal(size(bytes))];
            let style = if bytes > 0 { Style::Band } else { Style::Hollow };
            out.add(out.tile(part.name(), &lines, style, line.column(at, 2)));
        }
        out.paragraph("restart", words.closeup.read_back(part), body);
        out.finish(
            words.story.down(self.machine.id),
            why_down(words, self.timeline.world(), self.machine.id),
        )
    }
}
