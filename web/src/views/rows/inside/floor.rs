//! Shares an opened row's room among its parts. The subject of a step grows, and a part without room keeps its name and its summary.
//! Order and side never change.

use crate::views::rows::{
    geometry::{Geometry, Wish},
    stack::{Band, Stack},
};
use engine::{lab::insight::story::Kind, sim::World};
use model::{
    present::{
        member::staging::{Zone, staging},
        rows::{Opened, Rows, inside::Inside, store::KEYS},
    },
    scene::Rect,
    state::ui::options::Half,
};
use std::collections::BTreeMap;

/// The places in an opened row.
pub struct Floor {
    pub band: Band,
    /// Where the memory ends and the disk begins.
    pub ground: i32,
    /// Each part that is shown, with the line for its name.
    pub zones: BTreeMap<Zone, Rect>,
}

/// The height of each part below its name.
type Heights = BTreeMap<Zone, i32>;

#[derive(Clone, Copy)]
enum Size {
    Least,
    Small,
    Usual,
    Large,
}

impl Floor {
    pub fn new(rows: &Rows, geometry: Geometry, stack: &Stack) -> Option<Floor> {
        let inside = rows.inside.as_ref()?;
        let band = stack.band(inside.member)?;
        let room = band.height - 4 * PADDING;
        let heights = share(rows, inside, geometry, room);
        let spare = room - storey(&heights, false) - storey(&heights, true);
        let ground = band.top + 2 * PADDING + storey(&heights, false) + spare * 2 / 3;
        let mut zones = BTreeMap::new();
        let halves = [
            (Half::Log, geometry.lane.left - 2, geometry.keys.left + 2),
            (Half::Store, geometry.keys.left + 4, geometry.width - 5),
        ];
        for (half, left, right) in halves {
            for (is_on_disk, mut top, bottom) in
                [(false, band.top, ground), (true, ground, band.top + band.height)]
            {
                let parts: Vec<_> = quarter(&heights, half, is_on_disk).collect();
                let used: i32 = parts.iter().map(|(_, height)| height).sum();
                let gap = (bottom - top - 2 * PADDING - used) / parts.len().max(1) as i32;
                top += PADDING;
                for (zone, height) in parts {
                    zones.insert(zone, Rect { left, top, right, bottom: top + height });
                    top += height + gap;
                }
            }
        }
        Some(Floor { band, ground, zones })
    }

    /// Returns the room below a part's name, if it has any.
    pub fn room(&self, zone: Zone) -> Option<Rect> {
        let rect = self.zones.get(&zone).filter(|rect| rect.height() > TITLE)?;
        Some(Rect { top: rect.top + TITLE, ..*rect })
    }

    /// Returns the top of the row, where the member's circle is.
    pub fn head(&self) -> Band {
        Band { height: 80, ..self.band }
    }
}

/// Lets the parts grow size by size for as long as there's room: first the step's, then those that matter, and then the rest.
fn share(rows: &Rows, inside: &Inside, geometry: Geometry, room: i32) -> Heights {
    let is_shown = |zone: &Zone| match zone.half() {
        Half::Log => geometry.log.is_some(),
        Half::Store => geometry.store.is_some(),
    };
    let script = rows.script.as_ref();
    let subjects = script.map_or(&[][..], |script| staging(script.step.kind).subjects);
    let (wanted, mut rest): (Vec<Zone>, Vec<Zone>) =
        BY_RANK.into_iter().partition(|zone| matters(rows, inside, *zone));
    // without a story, an empty part keeps its room, so that nothing resizes when it fills
    rest.retain(|_| script.is_none());
    let least = |zone| (zone, height(rows, inside, zone, Size::Least));
    let mut heights: Heights = BY_RANK.into_iter().filter(is_shown).map(least).collect();
    let rounds = [
        (subjects, Size::Small),
        (&wanted, Size::Small),
        (subjects, Size::Usual),
        (&wanted, Size::Usual),
        (subjects, Size::Large),
        (&rest, Size::Usual),
    ];
    for (zones, size) in rounds {
        for zone in zones.iter().copied().filter(is_shown) {
            let before = heights[&zone];
            heights.insert(zone, height(rows, inside, zone, size).max(before));
            if storey(&heights, false) + storey(&heights, true) > room {
                heights.insert(zone, before);
            }
        }
    }
    heights
}

/// Returns false for a part that the story never reaches, or that is empty if there's no story.
fn matters(rows: &Rows, inside: &Inside, zone: Zone) -> bool {
    match (zone, &rows.script) {
        (Zone::Log | Zone::Keys | Zone::Wal | Zone::Database | Zone::Batch | Zone::Requests, _) => {
            true
        }
        (_, Some(script)) => script.visits(zone),
        (Zone::Watchers, None) => inside.watchers.count() > 0,
        (Zone::Leases, None) => inside.leases.count > 0,
        (Zone::Snapshot, None) => inside.snapshot.is_some(),
        (Zone::Pages, None) => false,
    }
}

fn height(rows: &Rows, inside: &Inside, zone: Zone, size: Size) -> i32 {
    let keys = if rows.script.is_some() { rows.keys.len().max(1) } else { KEYS } as i32;
    let lines = 1 + lanes(rows, inside) as i32;
    let sizes = match zone {
        Zone::Requests => [24, 24, 42, 48],
        Zone::Log => [34, 62, 72, 94],
        Zone::Leases => [0, 24, 48, 64],
        Zone::Wal if shows_files(rows, inside) => [60, 60, 78, 112],
        Zone::Wal => [26, 42, 46, 68],
        Zone::Snapshot => [0, 24, 28, 48],
        Zone::Watchers => [0, 19 * lines, 24 * lines, 36 * lines],
        Zone::Keys => [24, 24 * keys.min(2), (24 * keys).max(44), 46 * keys + 20],
        Zone::Batch => [0, 22, 38, 56],
        Zone::Database => [22, 36, 38, 56],
        Zone::Pages => [0, 20, 20, 48],
    };
    sizes[size as usize]
}

/// Returns the number of the watchers' lanes. Victims only get one if there are any, or will be.
pub fn lanes(rows: &Rows, inside: &Inside) -> usize {
    let is_foreseen = rows.script.as_ref().is_some_and(|it| it.kinds.contains(&Kind::Victim));
    if is_foreseen || inside.watchers.groups[2].count > 0 { 3 } else { 2 }
}

/// Returns true if the WAL is drawn file by file. Otherwise its records stand below their entries.
pub fn shows_files(rows: &Rows, inside: &Inside) -> bool {
    match &rows.script {
        Some(script) => script.focus.segment.is_some(),
        None => inside.wal.as_ref().is_ok_and(|wal| wal.segments.len() > 1),
    }
}

/// Returns the parts of one half in memory or on disk, each with its whole height.
fn quarter(heights: &Heights, half: Half, is_on_disk: bool) -> impl Iterator<Item = (Zone, i32)> {
    let parts = heights
        .iter()
        .filter(move |(zone, _)| zone.half() == half && zone.is_on_disk() == is_on_disk);
    parts.map(|(zone, height)| (*zone, TITLE + height))
}

/// Returns the height that the memory or the disk needs.
fn storey(heights: &Heights, is_on_disk: bool) -> i32 {
    let sum = |half| quarter(heights, half, is_on_disk).map(|(_, height)| height).sum::<i32>();
    // the memory also has the member's circle
    sum(Half::Log).max(sum(Half::Store)).max(if is_on_disk { 0 } else { 96 })
}

/// Returns what an opened row needs its width for. A story keeps its columns from its first step to its last.
pub fn wish(world: &World, opened: Opened, chosen: Option<Half>, is_about_store: bool) -> Wish {
    let story = opened.story.map(|(story, _)| story);
    let has = |kinds: &[Kind]| {
        story.is_some_and(|story| story.steps.iter().any(|step| kinds.contains(&step.kind)))
    };
    let emphasis = if has(&[Kind::Filling, Kind::SnapshotDue]) {
        Some(Half::Log)
    } else {
        let needs_history = has(&[Kind::Line, Kind::Unsynced, Kind::Victim]);
        (needs_history || is_about_store && story.is_none()).then_some(Half::Store)
    };
    let step = opened.story.and_then(|(story, done)| story.steps[..done].last());
    let half = chosen.or(step.map(|step| staging(step.kind).subjects[0].half())).or(emphasis);
    // the first key seldom changes, so the columns stay in place
    let first =
        || Some(world.machine(opened.member)?.server.as_ref()?.store().key_indices().next()?.0);
    let key = story.and_then(|story| story.focus.keys.first()).or_else(first);
    Wish {
        half: half.unwrap_or_default(),
        emphasis,
        has_long_keys: key.is_some_and(|key| key.len() > SHORT_KEY),
    }
}

/// The order in which parts get room.
const BY_RANK: [Zone; 10] = [
    Zone::Watchers,
    Zone::Leases,
    Zone::Batch,
    Zone::Keys,
    Zone::Database,
    Zone::Log,
    Zone::Wal,
    Zone::Snapshot,
    Zone::Requests,
    Zone::Pages,
];
/// The height of the line with a part's name.
pub const TITLE: i32 = 18;
const PADDING: i32 = 3;
/// The bytes of a key that fit before the store's columns.
const SHORT_KEY: usize = 7;
