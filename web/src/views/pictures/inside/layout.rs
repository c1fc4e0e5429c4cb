//! The floor plan of a member. It depends on the whole story and never on one step, so no card moves
//! while a request goes through. A card that's left out leaves the others on their sides.
//!
//! ```text
//!             leader  ( peers                        )
//!          ╭─────────────────────────────────────────╮
//! you ── (n1)   Requests         Watchers   Leases   │
//!          │    Raft log    →    Key index           │  memory
//!          │                     Batch               │
//!          ├─────────────────────────────────────────┤
//!          │    WAL              Database            │  disk
//!          ╰─────────────────────────────────────────╯
//! ```

use super::{database, hints::FOLD_WIDTH, key_index, leases, raft, wal, watchers};
use crate::views::pictures::inside::Hints;
use engine::{lab::insight::story::Kind, sim::World};
use figures::{
    layouts::FormFactor,
    omitted::Omitted,
    options::{Half, Opened},
    read::{
        Capacity,
        staging::{CardId, staging},
    },
    scene::{Em, Flex, Point, Rect, Theme},
};
use model::stable_sort::Order;

/// The heights of a figure: with all cards, the same on a phone, without the requests, and bare.
const FIGURE_HEIGHT: Em = Em(34.6);
const NARROW_FIGURE_HEIGHT: Em = Em(33.0);
const REDUCED_FIGURE_HEIGHT: Em = Em(26.0);
const BARE_FIGURE_HEIGHT: Em = Em(17.0);
/// Below this width, the member's circle stands above the cards, and the margins are thin.
const NARROW_WIDTH: Em = Em(48.0);
/// The type grows up to this size, as long as the stage keeps this width.
const LARGE_TYPE: (i32, Em) = (16, Em(58.0));
const LARGE_BARE_TYPE: (i32, Em) = (19, Em(46.0));
/// The room for your figure and your answer.
const CLIENT_WIDTH: Em = Em(6.3);
const LONG_CLIENT_WIDTH: Em = Em(10.0);
/// The gap between the halves, where entries are applied.
const JUNCTION_WIDTH: Em = Em(4.4);
/// The width of a half that the story never comes to.
const SUMMARY_WIDTH: Em = Em(12.5);
const NARROW_SUMMARY_WIDTH: Em = Em(6.4);
/// The least width of a revision in the database, and of an entry that's only a face.
const MIN_REVISION_WIDTH: Em = Em(4.9);
const BARE_ENTRY_WIDTH: Em = Em(3.4);
/// A narrower database has no room to spare for the names of keys.
const MIN_ALIGNED_WIDTH: Em = Em(11.0);
/// These two are empty most of the time.
const PAIR: [CardId; 2] = [CardId::Watchers, CardId::Leases];
/// The order in which cards get room, after those that the story visits.
const BY_RANK: [CardId; 8] = [
    CardId::Log,
    CardId::Keys,
    CardId::Database,
    CardId::Wal,
    CardId::Batch,
    CardId::Watchers,
    CardId::Leases,
    CardId::Requests,
];
/// The order in which they get more than the least. A card on the disk only adds a line of text.
const BY_GAIN: [CardId; 8] = [
    CardId::Watchers,
    CardId::Leases,
    CardId::Log,
    CardId::Keys,
    CardId::Requests,
    CardId::Batch,
    CardId::Database,
    CardId::Wal,
];

/// Returns the height of the stage for an article's figure of this width.
pub fn figure_height(theme: &Theme, omitted: Omitted, width: i32) -> i32 {
    theme.px(if omitted.is_bare() {
        BARE_FIGURE_HEIGHT
    } else if omitted.card(CardId::Requests) {
        REDUCED_FIGURE_HEIGHT
    } else if width < theme.px(NARROW_WIDTH) {
        NARROW_FIGURE_HEIGHT
    } else {
        FIGURE_HEIGHT
    })
}

/// A card's level of detail.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Detail {
    /// Its name, and its state in a few words.
    Summary,
    /// The least in which its contents can be drawn.
    Compact,
    Usual,
}

/// What a card's contents need at two levels of detail.
pub(super) struct Heights {
    pub compact: i32,
    pub usual: i32,
}

/// What the picture has to hold from its first step to its last.
pub(super) struct Needs {
    /// The cards that are drawn. Those in `visited` come first.
    cards: Vec<CardId>,
    /// The subjects of all steps, the main ones first.
    pub visited: Vec<CardId>,
    main_count: usize,
    /// The cards that give their room to their neighbours, and keep a summary.
    idle: Vec<CardId>,
    pub is_bare: bool,
    /// The WAL is drawn file by file.
    pub shows_segments: bool,
    pub has_victim_lane: bool,
    /// The half that the story hardly comes to. It's narrow, and only its main subjects open.
    pub minor: Option<Half>,
}

impl Needs {
    fn new(hints: &Hints, opened: Opened, world: &World) -> Needs {
        let story = opened.story.map(|(story, _)| story);
        let kinds = Vec::from_iter(story.iter().flat_map(|it| &it.steps).map(|step| step.kind));
        let is_play = story.is_none() && !hints.options.has_subject && !hints.options.has_client;
        let is_kept = |card_id: &CardId| !hints.omitted.card(*card_id);

        // a lesson's other subjects change with a crash, and that mustn't move the cards
        let asked = hints.options.subjects.iter().filter(|it| story.is_none() && PAIR.contains(it));
        let subjects = kinds.iter().map(|kind| staging(*kind).subjects);
        let mut visited = Vec::new();
        add_new(&mut visited, asked.chain(subjects.clone().map(|it| &it[0])), is_kept);
        // your request is in sight even in a summary
        visited.order_by_key(|card_id| *card_id == CardId::Requests);
        let main_count = visited.len();
        add_new(&mut visited, subjects.flatten(), is_kept);

        let server = world.machine(opened.member).and_then(|machine| machine.server.as_ref());
        let mut idle = Vec::new();
        if server.is_none_or(|it| it.watches().watchable().watchers().next().is_none()) {
            idle.push(CardId::Watchers);
        }
        if server.is_none_or(|it| it.lessor().is_empty()) {
            idle.push(CardId::Leases);
        }
        idle.retain(|card_id| !visited.contains(card_id));

        // a lease that runs out during a story would move the cards, so only the story's own count
        let has_place =
            |it: &CardId| is_play || !PAIR.contains(it) || story.is_none() && !idle.contains(it);
        let mut cards = visited.clone();
        add_new(&mut cards, BY_RANK.iter(), |it| is_kept(it) && has_place(it));

        if story.is_some() {
            // a read may find its row in the batch
            let is_read = |it: &CardId| *it == CardId::Batch && kinds.contains(&Kind::Fetch);
            let passed = [CardId::Requests, CardId::Batch].into_iter();
            idle.extend(passed.filter(|it| !visited.contains(it) && !is_read(it)));
        }

        let shows_segments = story.is_some_and(|story| story.focus.segment.is_some());
        let is_directed = story.is_some() || !is_play && visited.contains(&CardId::Watchers);
        let skips_log = is_directed && visited.iter().all(|it| it.half() == Half::Store);
        Needs {
            is_bare: hints.omitted.is_bare(),
            shows_segments,
            has_victim_lane: is_play || kinds.contains(&Kind::Victim),
            minor: if shows_segments { Some(Half::Store) } else { skips_log.then_some(Half::Log) },
            cards,
            visited,
            main_count,
            idle,
        }
    }

    fn main_subjects(&self) -> &[CardId] {
        &self.visited[..self.main_count]
    }

    /// Returns true for a card that shows its contents if there's room.
    fn may_open(&self, card_id: CardId) -> bool {
        // the pair keeps its room in reserve, so that the first watcher or lease moves no border
        self.cards.contains(&card_id)
            && (PAIR.contains(&card_id) || !self.idle.contains(&card_id))
            && (self.minor != Some(card_id.half()) || self.main_subjects().contains(&card_id))
    }
}

fn add_new<'a>(
    list: &mut Vec<CardId>,
    card_ids: impl Iterator<Item = &'a CardId>,
    is_wanted: impl Fn(&CardId) -> bool,
) {
    for card_id in card_ids {
        if is_wanted(card_id) && !list.contains(card_id) {
            list.push(*card_id);
        }
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Slot {
    Client,
    Margin,
    Half(Half),
    Peers,
    Memory,
    Disk,
    Card(CardId),
}

/// The size of the type, and how much each card shows.
struct Plan<'a> {
    needs: &'a Needs,
    theme: Theme,
    is_narrow: bool,
    has_top_line: bool,
    /// By `CardId`.
    details: [Detail; BY_RANK.len()],
}

impl<'a> Plan<'a> {
    /// Returns the most detailed plan that fits an area.
    fn choose(needs: &'a Needs, hints: &Hints, area: Rect) -> Plan<'a> {
        let is_narrow = area.width() < hints.theme.px(NARROW_WIDTH);
        let uniform = |theme, detail| {
            let mut details = [Detail::Summary; BY_RANK.len()];
            for card_id in BY_RANK.into_iter().filter(|it| needs.may_open(*it)) {
                details[card_id as usize] = detail;
            }
            let has_top_line = is_narrow || !hints.omitted.any_card();
            Plan { needs, theme, is_narrow, has_top_line, details }
        };
        let fits = |plan: &Plan| plan.sections().min_height() <= area.height();

        // the files of the WAL need the width
        let may_grow = hints.options.has_subject && !needs.shows_segments;
        let (largest, width) = if needs.is_bare { LARGE_BARE_TYPE } else { LARGE_TYPE };
        for size in (hints.theme.type_size + 1..=largest).rev() {
            let plan = uniform(hints.theme.with_type_size(size), Detail::Usual);
            if may_grow && plan.theme.px(width) <= area.width() && fits(&plan) {
                return plan;
            }
        }

        // the main subjects matter more than the peers, which matter more than the other cards
        let mut plan = uniform(hints.theme, Detail::Summary);
        let has_peers = std::mem::replace(&mut plan.has_top_line, is_narrow);
        let files: &[CardId] = if needs.shows_segments { &[CardId::Wal] } else { &[] };
        for (card_ids, detail) in [
            (needs.main_subjects(), Detail::Compact),
            (&needs.cards, Detail::Compact),
            (files, Detail::Usual),
            (&BY_GAIN, Detail::Usual),
        ] {
            for &card_id in card_ids.iter().filter(|it| needs.may_open(**it)) {
                let before = plan.details[card_id as usize];
                plan.details[card_id as usize] = detail.max(before);
                if !fits(&plan) {
                    plan.details[card_id as usize] = before;
                }
            }
            plan.has_top_line = has_peers;
            plan.has_top_line = is_narrow || has_peers && fits(&plan);
        }
        plan
    }

    fn title_height(&self) -> i32 {
        self.theme.button_height + self.theme.gap + self.theme.stroke
    }

    /// Returns the room between a card's edge and its contents, at the sides and below.
    fn inset(&self) -> Point {
        let Theme { margin, padding, gap, .. } = self.theme;
        match (self.needs.is_bare, self.is_narrow) {
            (true, _) => Point { x: gap, y: gap },
            (false, true) => Point { x: gap + self.theme.stroke, y: padding },
            (false, false) => Point { x: margin, y: padding },
        }
    }

    fn card(&self, card_id: CardId) -> Flex<Slot> {
        let (theme, needs) = (&self.theme, self.needs);
        let is_visited = needs.visited.contains(&card_id);
        let Heights { compact, usual } = match card_id {
            _ if needs.is_bare => Heights { compact: theme.tile_height, usual: theme.tile_height },
            CardId::Requests => raft::requests_heights(theme),
            CardId::Log => raft::log_heights(theme),
            CardId::Wal => wal::heights(theme, needs.shows_segments),
            CardId::Watchers => watchers::heights(theme, is_visited, needs.has_victim_lane),
            CardId::Leases => leases::heights(theme, is_visited),
            CardId::Keys => key_index::heights(theme),
            CardId::Batch => database::batch_heights(theme),
            CardId::Database => database::heights(theme),
        };
        let body = match self.details[card_id as usize] {
            Detail::Summary => 0,
            Detail::Compact => compact + self.inset().y,
            Detail::Usual => usual + self.inset().y,
        };

        let share = match card_id {
            CardId::Log => 4,
            CardId::Requests | CardId::Wal | CardId::Database => 1,
            _ if body == 0 => 0,
            CardId::Keys => 4,
            CardId::Batch => 1,
            CardId::Watchers | CardId::Leases => i32::from(is_visited),
        };
        Flex::leaf(Slot::Card(card_id)).height(self.title_height() + body).grow(share)
    }

    /// Arranges the cards of one half, in the memory or on the disk.
    fn column(&self, half: Half, section: Slot) -> Flex<Slot> {
        let card_ids: &[CardId] = match (half, section == Slot::Disk) {
            (Half::Log, false) => &[CardId::Requests, CardId::Log],
            (Half::Log, true) => &[CardId::Wal],
            (Half::Store, false) => {
                &[CardId::Watchers, CardId::Leases, CardId::Keys, CardId::Batch]
            }
            (Half::Store, true) => &[CardId::Database],
        };
        let Needs { cards, visited, .. } = self.needs;
        let mut boxes = Vec::from_iter(
            card_ids.iter().filter(|it| cards.contains(it)).map(|card_id| self.card(*card_id)),
        );

        // as a subject, one of the pair needs the whole width, to line up with the revisions below it
        let shares_line =
            |it: &CardId| card_ids.contains(it) && cards.contains(it) && !visited.contains(it);
        if PAIR.iter().all(shares_line) {
            let pair = Flex::row(boxes.drain(..PAIR.len()).map(|it| it.grow(1)).collect());
            boxes.insert(0, pair.gap(self.theme.margin));
        }
        // alone, the batch would be a high and empty card
        if card_ids.contains(&CardId::Keys) && !cards.contains(&CardId::Keys) {
            boxes.insert(0, Flex::space().grow(2));
        }
        Flex::column(boxes).gap(self.theme.margin)
    }

    /// Arranges the line of the peers, the memory and the disk.
    fn sections(&self) -> Flex<Slot> {
        let theme = &self.theme;
        let section = |slot| {
            let columns = [Half::Log, Half::Store].map(|half| self.column(half, slot).min_height());
            Flex::leaf(slot).height(columns[0].max(columns[1]) + 2 * theme.padding)
        };
        let top_line = if self.has_top_line { theme.button_height + theme.padding } else { 0 };
        Flex::column(vec![
            Flex::leaf(Slot::Peers).height(top_line),
            Flex::space().height(top_line.min(theme.stroke)),
            section(Slot::Memory).grow(1),
            section(Slot::Disk).grow(i32::from(self.needs.shows_segments)),
        ])
    }

    /// Arranges you, the margin with the member's circle, and the halves.
    fn strips(&self, hints: &Hints, form_factor: FormFactor) -> Flex<Slot> {
        let (theme, needs) = (&self.theme, self.needs);
        let has_long_wire = hints.omitted.card(CardId::Requests);
        let client = theme.px(if has_long_wire { LONG_CLIENT_WIDTH } else { CLIENT_WIDTH });
        let radius = theme.tile_height / 2;
        let (client, margin, junction, summary) = if self.is_narrow {
            (0, theme.line_height + theme.stroke, theme.margin, NARROW_SUMMARY_WIDTH)
        } else {
            // without you, only the plug lies before the circle
            let client = radius + if hints.options.has_client { client } else { theme.line_height };
            let margin = if needs.is_bare { theme.tile_height } else { radius + theme.padding };
            (client, margin, theme.px(JUNCTION_WIDTH), SUMMARY_WIDTH)
        };

        let (log_share, store_share) = match needs.minor {
            None => (4, 5),
            Some(Half::Log) => (0, 1),
            Some(Half::Store) => (4, i32::from(self.is_narrow)),
        };
        // on a slide, a half without cards leaves its room to the other one
        let half = |half, share| {
            let is_empty =
                hints.options.fills_stage && needs.cards.iter().all(|it| it.half() != half);
            let strip = Flex::leaf(Slot::Half(half));
            if is_empty { strip } else { strip.width(theme.px(summary)).grow(share) }
        };
        let mut boxes =
            vec![Flex::leaf(Slot::Client).width(client), Flex::leaf(Slot::Margin).width(margin)];
        match form_factor {
            FormFactor::Wide => boxes.extend([
                half(Half::Log, log_share),
                Flex::space().width(junction),
                half(Half::Store, store_share),
            ]),
            FormFactor::Narrow(only) => boxes.push(half(only, 1)),
        }
        boxes.push(Flex::space().width(if self.is_narrow { theme.gap } else { theme.padding }));
        Flex::row(boxes)
    }
}

pub struct Layout {
    pub theme: Theme,
    pub form_factor: FormFactor,
    pub capacity: Capacity,
    pub(super) needs: Needs,
    /// The cards that this step is about. They're lit, and nothing else here depends on them.
    pub(super) subjects: &'static [CardId],
    pub(super) is_narrow: bool,
    /// The line above the memory. Without room or need for it, it has no height.
    pub(super) peers: Rect,
    pub(super) memory: Rect,
    pub(super) disk: Rect,
    /// Where the words "memory" and "disk" are.
    pub(super) margin: Rect,
    pub(super) cards: Vec<CardFrames>,
}

pub(super) struct CardFrames {
    pub card_id: CardId,
    pub detail: Detail,
    pub whole: Rect,
    pub title: Rect,
    pub body: Rect,
}

impl Layout {
    pub fn new(hints: &Hints, opened: Opened, world: &World) -> Layout {
        let needs = Needs::new(hints, opened, world);
        let step = opened.story.and_then(|(story, done)| story.steps[..done].last());
        let usual = if hints.omitted.any_card() { &[] } else { hints.options.subjects };
        let subjects = step.map_or(usual, |step| staging(step.kind).subjects);
        let form_factor = if hints.options.has_client || hints.omitted.any_card() {
            FormFactor::Wide
        } else {
            hints.form_factor(subjects.first().map_or(Half::Log, |card_id| card_id.half()))
        };

        // a figure or a bare plan stands in the middle of a stage that's too high for it
        let mut area = hints.stage;
        if hints.options.has_client && !hints.options.fills_stage {
            area = area.at_most(i32::MAX, figure_height(&hints.theme, hints.omitted, area.width()));
        }
        let mut plan = Plan::choose(&needs, hints, area);
        if needs.is_bare {
            area = area.at_most(i32::MAX, plan.sections().min_height());
        }
        let strips = plan.strips(hints, form_factor).place(area);
        let margin = strips.of(Slot::Margin);
        let sections = plan.sections().place(Rect { left: margin.left, ..area });

        for card_id in &needs.idle {
            plan.details[*card_id as usize] = Detail::Summary;
        }
        let mut cards = Vec::new();
        for half in [Half::Log, Half::Store] {
            let Some(strip) = strips.get(Slot::Half(half)) else { continue };
            for section in [Slot::Memory, Slot::Disk] {
                let frame = sections.of(section).expand(-plan.theme.padding).with_x_of(strip);
                let frames = plan.column(half, section).place(frame);
                cards.extend(BY_RANK.into_iter().filter_map(|card_id| {
                    Some(CardFrames::new(&plan, card_id, frames.get(Slot::Card(card_id))?))
                }));
            }
        }

        let Plan { theme, is_narrow, .. } = plan;
        let [log, store] = [Half::Log, Half::Store]
            .map(|half| strips.get(Slot::Half(half)).unwrap_or(area).shrink_x(plan.inset().x));
        Layout {
            theme,
            form_factor,
            capacity: capacity(&plan, hints, log, store),
            subjects,
            is_narrow,
            peers: sections.of(Slot::Peers),
            memory: sections.of(Slot::Memory),
            disk: sections.of(Slot::Disk),
            margin,
            cards,
            needs,
        }
    }

    /// Returns `None` for a card that is left out.
    pub(super) fn card(&self, card_id: CardId) -> Option<&CardFrames> {
        self.cards.iter().find(|card| card.card_id == card_id)
    }
}

impl CardFrames {
    fn new(plan: &Plan, card_id: CardId, whole: Rect) -> CardFrames {
        let mut body = whole.shrink_x(plan.inset().x);
        let title = body.take_top(plan.title_height());
        body.take_bottom(plan.inset().y.min(body.height()));
        CardFrames { card_id, detail: plan.details[card_id as usize], whole, title, body }
    }
}

/// Returns how many columns fit into the bodies of the log's cards and the store's.
fn capacity(plan: &Plan, hints: &Hints, log: Rect, store: Rect) -> Capacity {
    let theme = &plan.theme;
    let entry = if plan.needs.is_bare { BARE_ENTRY_WIDTH } else { hints.entry_width() };
    let rows = rows_frame(hints, theme, store).width() - theme.px(MIN_REVISION_WIDTH);
    Capacity {
        indexes: hints.columns(theme, log.width() - theme.px(FOLD_WIDTH), entry),
        revisions: hints.columns(theme, rows, MIN_REVISION_WIDTH),
        fold_step: hints.fold_step(),
        has_one_key: false,
    }
}

/// Returns where the rows of the batch and the database are. They stand below their revisions in the
/// key index, unless there's none, or too little room for that.
pub(super) fn rows_frame(hints: &Hints, theme: &Theme, body: Rect) -> Rect {
    let has_index = !hints.omitted.card(CardId::Keys) && !hints.omitted.card(CardId::Batch);
    let has_room = !hints.has_long_keys && body.width() >= theme.px(MIN_ALIGNED_WIDTH);
    if has_index && has_room { hints.beside_keys(theme, body) } else { body }
}
