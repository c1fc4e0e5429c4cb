//! What a tab remembers of a visit, so that Back and a reload return to the same run, moment and
//! view. A visit begins when the page is opened, and its entries in the browser's history carry its
//! ID. So two iframes in one tab don't get in each other's way.

use super::{
    demos::RefusedDemo,
    device::{Device, Entry, Shelf},
    forgotten::Forgotten,
    runs::RefusedRun,
    work::{Bookmark, Work},
};
use crate::state::{
    address::{self, Activity, OWN},
    demo::deck::Deck,
    lab::clock::playback::Playhead,
    ui::{UiState, Why, level::Level},
};
use engine::base::MachineId;
use figures::options::Choice;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A visit.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Visit {
    pub id: u32,
    /// The teacher's own lesson that was opened last.
    #[serde(skip_serializing_if = "is_private")]
    pub own_lesson: Option<OwnLesson>,
    /// If that's a demo, it opens in the editor.
    pub is_editing: bool,
    /// What the last link to a lesson has called it, which may be its name in an earlier release.
    pub linked_lesson: Option<String>,
    /// The rehearsals as the visitor left them, by address.
    pub rehearsals: BTreeMap<String, Bookmark>,
    /// Work that isn't on the lasting shelf, by name: it came in a link, or the browser refused it.
    pub work: BTreeMap<String, Work>,
    pub refused_demos: Vec<RefusedDemo>,
    pub refused_runs: Vec<RefusedRun>,
    pub forgotten: Option<Forgotten>,
    /// The page when the visit was last stored.
    pub last: Option<LastSeen>,
}

/// A lesson from a file or a link.
#[derive(Clone, Serialize, Deserialize)]
pub struct OwnLesson {
    pub name: String,
    pub text: String,
}

/// Returns true for a demo with messages of real programs.
fn is_private(lesson: &Option<OwnLesson>) -> bool {
    let text = lesson.as_ref().map(|own| &own.text).filter(|text| text.contains(" grpc "));
    text.and_then(|text| Deck::parse(text)).is_some_and(|deck| deck.has_real_messages())
}

/// What a reload needs beyond the address.
#[derive(Serialize, Deserialize)]
pub struct LastSeen {
    /// The address, which may be a link, and the place that it stood for.
    pub fragment: String,
    pub place: String,
    /// The visitor's own run.
    pub run: Option<Bookmark>,
    pub is_live: bool,
    /// The page was offering an earlier run.
    pub offers_run: bool,
    /// The text at the prompt.
    pub draft: String,
    /// The open step of a lesson, even if the reader hasn't touched it.
    pub step: Option<Work>,
    pub looked_up_from: Option<(String, usize)>,
    /// The playhead in the open story.
    pub in_story: Option<Playhead>,
    /// That story's run, if the visitor has taken it over, and how many of its steps had happened.
    pub story_detour: Option<(Bookmark, usize)>,
    /// The open example was going from step to step by itself.
    #[serde(default)]
    pub is_example_playing: bool,
    pub details: Details,
}

/// The parts of a view that have no address.
#[derive(Serialize, Deserialize)]
pub struct Details {
    member: Option<u64>,
    panes: StoredPanes,
    shows_why: bool,
    has_typed: bool,
    #[serde(default)]
    shows_options: bool,
    #[serde(default)]
    is_draft_composed: bool,
    as_table: bool,
    tables: bool,
    key: Option<Vec<u8>>,
    at: Option<i64>,
    of: Option<u64>,
}

/// The open panes, the one in front last. Earlier releases also had `Lanes` here.
#[derive(Serialize, Deserialize)]
struct StoredPanes {
    open: Vec<String>,
    covers: bool,
}

const TERMINAL_PANE: &str = "Terminal";

impl Details {
    /// A chosen key is left out if it comes from a private run.
    pub fn new(ui: &UiState, is_private: bool) -> Details {
        let Choice { key, at, of, .. } = &ui.options.choice;
        Details {
            member: ui.member.map(|id| id.0),
            panes: StoredPanes {
                open: Vec::from_iter(ui.terminal.is_open.then(|| TERMINAL_PANE.into())),
                covers: ui.terminal.covers,
            },
            shows_why: ui.why.is_some(),
            has_typed: ui.has_typed,
            shows_options: ui.shows_options,
            is_draft_composed: ui.draft.is_composed(),
            as_table: ui.as_table,
            tables: ui.options.tables,
            key: key.as_ref().filter(|_| !is_private).map(|key| key.to_vec()),
            at: *at,
            of: *of,
        }
    }

    pub fn restore(self, ui: &mut UiState) {
        ui.member = self.member.map(MachineId);
        let StoredPanes { open, covers } = self.panes;
        ui.terminal.is_open = open.iter().any(|it| it == TERMINAL_PANE);
        ui.terminal.covers = covers && open.last().is_some_and(|it| it == TERMINAL_PANE);
        if ui.level == Level::Cluster && open.iter().any(|it| it == "Lanes") {
            ui.level = Level::Lanes;
        }
        ui.why = self.shows_why.then_some(Why::Moment);
        ui.has_typed = self.has_typed;
        ui.shows_options = self.shows_options;
        if self.is_draft_composed {
            ui.draft.compose(ui.draft.text().into());
        }
        ui.as_table = self.as_table;
        ui.options.tables = self.tables;
        ui.options.choice =
            Choice { key: self.key.map(Into::into), at: self.at, of: self.of, ..Choice::default() };
    }
}

impl Visit {
    pub fn load(device: &dyn Device, id: u32) -> Option<Visit> {
        serde_json::from_str(&device.get(Shelf::Tab, &format!("{VISIT}{id}"))?).ok()
    }

    pub fn store(&mut self, device: &dyn Device) {
        let name = format!("{VISIT}{}", self.id);
        let store = |visit: &Visit| {
            device.set(Shelf::Tab, &name, &serde_json::to_string(visit).expect("it's plain data"))
        };
        if store(self).is_ok() {
            return;
        }

        // the open run matters most, and may fit without the others
        self.refused_runs.clear();
        if store(self).is_err() {
            // a reload must not pass off an older state as the newest; without one, the page offers the kept run
            device.remove(Shelf::Tab, &name);
        }
    }

    pub fn entry(&self, fragment: &str) -> Entry {
        Entry { fragment: fragment.into(), visit: Some(self.id) }
    }

    /// Returns the parts of an address that carry a teacher's own lesson, if that's the activity.
    pub fn own_lesson_parts(&self, activity: &Activity) -> String {
        let is_own = matches!(activity, Activity::Lesson { name, .. } if name == OWN);
        let own = self.own_lesson.as_ref().filter(|_| is_own);
        own.map(|own| address::own_lesson_parts(&own.text)).unwrap_or_default()
    }
}

impl OwnLesson {
    /// Takes the lesson that an earlier release had open in this tab, with its step counted from 0.
    pub fn take_left_over(device: &dyn Device) -> Option<(OwnLesson, usize)> {
        let stored = device.get(Shelf::Tab, LEFT_OVER)?;
        device.remove(Shelf::Tab, LEFT_OVER);
        let (step, rest) = stored.split_once('\n')?;
        let (name, text) = rest.split_once('\n')?;
        Some((OwnLesson { name: name.into(), text: text.into() }, step.parse().ok()?))
    }
}

const VISIT: &str = "etcdscope-visit-";
const LEFT_OVER: &str = "etcdscope-own-lesson";
