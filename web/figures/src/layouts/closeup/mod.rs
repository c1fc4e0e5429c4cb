//! One part of a member at full size. A close-up is one figure with layers: only one is open at a time,
//! and a click opens the next. Play and a lesson only differ in the layer that they begin with.
//!
//! # Adding a close-up
//!
//! 1. Name it in `web/account/src/part.rs`, and for lessons in `engine/src/lab/lesson/view.rs`.
//! 2. Read its values in `web/figures/src/read/closeup/`, and write its picture and its one-line
//!    answer in this folder.
//! 3. Add its buttons to `web/model/src/present/offers.rs`, its tables to
//!    `web/src/views/pictures/inside/`, and its tests to `web/tests/closeups/`.

mod builder;
mod database;
mod key_index;
mod leases;
mod raft;
mod txn;
mod wal;
mod watchers;

use crate::{
    omitted::Omitted,
    options::{Choice, Options},
    read::{Capacity, Rows, Source, disks::Disks, entry::short_names::ShortNames, staging::Scope},
    scene::{Anchor, Control, Em, Id, Scene, TYPE_SIZE, Theme},
    text::Words,
    widgets::Floors,
};
use account::{Part, steps::Steps};
use builder::CloseUpBuilder;
pub use database::after_a_crash;
use engine::{
    base::Bytes,
    lab::lesson::CloseUpLayer,
    sim::{Machine, timeline::Timeline},
};
pub use leases::time_left;
use std::collections::BTreeMap;
pub use txn::{answer as txn_answer, finding};
pub use wal::chosen_record;

/// The least room in which every close-up is whole.
pub const LEAST: (i32, i32) = (344, 320);
const WIDE_WIDTH: Em = Em(46.0);
/// The type grows while the stage stays this wide, up to a size.
const GROWN_WIDTH: Em = Em(50.0);
const MAX_TYPE_SIZE: i32 = 18;
const PHONE_TYPE_SIZE: i32 = 14;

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

/// What a close-up is drawn from.
#[derive(Clone, Copy)]
struct PartSource<'a> {
    read: &'a Source<'a>,
    options: &'a Options<'a>,
    words: Words,
    theme: Theme,
    size: (i32, i32),
    timeline: &'a Timeline,
    steps: &'a Steps,
    machine: &'a Machine,
    choice: &'a Choice,
}

/// Draws a part of the opened member. Returns `None` if that has no machine.
pub fn draw(
    source: &Source,
    part: Part,
    size: (i32, i32),
    options: &Options,
    disks: &mut Disks,
) -> Option<CloseUp> {
    let source = &PartSource::new(source, size, options)?;
    let mut close_up = match (part, source.machine.server.as_ref()) {
        (Part::Wal, _) => wal::draw(source, disks).1,
        (Part::Database, _) => database::draw(source, disks),
        (Part::Leases, _) => leases::draw(source, disks),
        (Part::Raft, Some(server)) => raft::draw(source, server, disks),
        (Part::KeyIndex, Some(server)) => key_index::draw(source, server.store(), disks),
        (Part::Watchers, Some(server)) => watchers::draw(source, server, disks).1,
        (Part::Txn, Some(server)) => txn::draw(source, server, disks),
        (_, None) => source.draw_crashed(part),
    };
    if source.read.omitted.terms {
        close_up.scene.recolor_terms(|_| Omitted::ANY_TERM);
    }
    Some(close_up)
}

/// Draws the step of a story, if that takes place in a close-up.
pub(crate) fn of_story(
    source: &Source,
    scope: Scope,
    size: (i32, i32),
    options: &Options,
    disks: &mut Disks,
) -> Option<(Rows, Scene)> {
    let choice = &Choice::default();
    let source = &PartSource { choice, ..PartSource::new(source, size, options)? };
    let (rows, CloseUp { mut scene, .. }) = match scope {
        Scope::Segments => wal::draw(source, disks),
        Scope::Lanes => watchers::draw(source, source.machine.server.as_ref()?, disks),
        Scope::Between | Scope::Within | Scope::Either => return None,
    };
    for element in &mut scene.elements {
        element.control = Control::None;
    }
    Some((rows, scene))
}

/// Returns the height of the stage that a figure asks for. It leaves a small laptop room for a question.
pub fn height(theme: &Theme, width: i32) -> i32 {
    if width < theme.px(WIDE_WIDTH) { LEAST.1 + theme.tile_height } else { LEAST.1 }
}

impl<'a> PartSource<'a> {
    fn new(read: &'a Source<'a>, size: (i32, i32), options: &'a Options<'a>) -> Option<Self> {
        Some(PartSource {
            read,
            options,
            words: options.words,
            theme: options.theme,
            size,
            timeline: read.timeline,
            steps: read.playhead?.nearby.steps,
            machine: read.timeline.world().machine(read.opened?.member)?,
            choice: read.choice,
        })
    }

    fn is_narrow(&self) -> bool {
        self.size.0 < self.options.theme.px(WIDE_WIDTH)
    }

    /// Returns true unless a lesson or a story says what there is to see.
    fn has_links(&self) -> bool {
        let is_story = self.read.opened.is_some_and(|it| it.story.is_some());
        !self.read.omitted.details && !is_story && self.options.handles.is_some()
    }

    fn links_height(&self, theme: &Theme) -> i32 {
        if self.has_links() { theme.button_height + theme.gap } else { 0 }
    }

    /// Returns the same with the largest type in which a picture of this height fits.
    fn sized(&self, height: Em) -> PartSource<'a> {
        let most = if self.is_narrow() { PHONE_TYPE_SIZE } else { MAX_TYPE_SIZE };
        let mut themes = (TYPE_SIZE..=most).rev().map(|size| self.theme.with_type_size(size));
        let theme = themes.find(|theme| {
            (self.is_narrow() || theme.px(GROWN_WIDTH) <= self.size.0)
                && theme.px(height) + self.links_height(theme) <= self.size.1
        });
        PartSource { theme: theme.unwrap_or(self.theme.with_type_size(TYPE_SIZE)), ..*self }
    }

    /// Reads the member with so many revisions, among them the wanted ones.
    fn rows(&self, revisions: usize, wanted: (&[Bytes], &[i64]), disks: &mut Disks) -> Rows {
        let capacity =
            Capacity { indexes: 4, revisions: revisions.max(3), fold_step: 1, has_one_key: false };
        // what's chosen here is no index, and may be no key
        let (choice, omitted) = (&Choice::default(), self.read.omitted.with_only(self.machine.id));
        Rows::read_around(
            &Source { choice, omitted, revision: None, ..*self.read },
            capacity,
            wanted,
            disks,
        )
    }

    fn layer(&self, layer: CloseUpLayer) -> Choice {
        Choice { layer, ..self.choice.clone() }
    }

    /// Says what a part is for while it has nothing to show.
    fn draw_empty(&self, answer: String, more: &str, purpose: &str) -> CloseUp {
        let (source, names) = (&self.sized(Em(8.0)), ShortNames::default());
        let mut out = CloseUpBuilder::new(source, &names, Em(8.0));
        out.paragraph("empty", purpose, out.stage);
        out.finish(answer, more)
    }

    /// Draws a part that was in the memory of a process, and says what the disk has of it.
    fn draw_crashed(&self, part: Part) -> CloseUp {
        const HEIGHT: Em = Em(16.0);
        let (source, names, text) =
            (&self.sized(HEIGHT), ShortNames::default(), &self.words.closeup);
        let mut out = CloseUpBuilder::new(source, &names, HEIGHT);
        let [memory, disk] = out.stage.bands([(0, 2), (0, 3)]);
        let floors =
            Floors { memory: Some(memory), disk, is_running: false, corner: Anchor::Start };
        floors.draw(&out.painter, &mut out.result.scene);
        out.paragraph("restart", text.read_back(part), disk.expand(-out.theme.chip_height));
        out.finish(text.is_down(self.machine.id), "")
    }
}
