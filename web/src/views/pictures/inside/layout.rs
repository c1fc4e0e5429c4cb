//! Places the cards: first the two halves, which depend on the subject, and then each card at the
//! highest level of detail that fits. Their order never changes.

use super::{database, key_index, leases, plain, raft, wal, watchers};
use crate::views::pictures::parts::{FOLD_WIDTH, FormFactor, LayoutHints};
use engine::base::SmallMap;
use engine::lab::insight::story::Kind;
use model::stable_sort::Order;
use model::{
    present::pictures::{
        parts::staging::{CardId, staging},
        rows::{Capacity, Opened, store::KEYS},
    },
    scene::{Em, Flex, Rect, Theme},
    state::ui::options::Half,
};

/// The gap between the halves, where entries are applied.
const JUNCTION_WIDTH: Em = Em(5.0);
/// The width of a card that has given way to its neighbour.
const SUMMARY_WIDTH: Em = Em(10.5);
/// How the halves share the width if both matter.
const LOG_SHARE: i32 = 5;
const STORE_SHARE: i32 = 6;
/// A card that's alone in the memory is this much wider than each margin.
const PLAIN_CARD_SHARE: i32 = 4;
/// A slide, which is the stage in presentation mode, is lower than this.
const LOW_STAGE: Em = Em(33.0);
/// A narrower stage has no room for larger type.
const ENLARGING_WIDTH: Em = Em(66.0);
/// The least width of a revision in the database.
const MIN_REVISION_WIDTH: Em = Em(4.9);
/// A story may add a key to the one that it has.
const MIN_KEY_LINES: usize = 2;
/// These two share a line.
const PAIR: [CardId; 2] = [CardId::Watchers, CardId::Leases];
/// The order in which cards get room when there's no subject.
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

/// What is decided before the member is read.
pub struct Halves {
    pub form_factor: FormFactor,
    pub capacity: Capacity,
    /// The cards that the picture is about, and the others that get room if there is any.
    pub(super) subjects: &'static [CardId],
    others: Vec<CardId>,
    /// The half that only has summaries, so that the other one is wide.
    pub(super) minor: Option<Half>,
    is_story: bool,
    is_low: bool,
    /// A slide has no room for the minor half, or for cards that the step doesn't need.
    pub(super) is_cropped: bool,
    can_enlarge: bool,
    /// That of the largest card. All cards take their columns from it, so that those line up.
    pub(super) column_theme: Theme,
    /// The WAL is drawn file by file.
    pub(super) shows_segments: bool,
    pub(super) reserves_victim_lane: bool,
    /// Where the words "memory" and "disk" are.
    pub(super) margin: Rect,
    log: Option<Rect>,
    store: Option<Rect>,
}

#[derive(Clone, Copy, PartialEq)]
enum Slot {
    Margin,
    Half(Half),
    Peers,
    Memory,
    Disk,
    Card(CardId),
}

impl Halves {
    pub fn new(hints: &LayoutHints, opened: Opened) -> Halves {
        let (story, done) = opened.story.unzip();
        let kinds: Vec<Kind> =
            story.iter().flat_map(|it| &it.steps).map(|step| step.kind).collect();
        let step = kinds[..done.unwrap_or(0)].last();
        let usual = if hints.omitted.any_card() { &[] } else { hints.subjects };
        let subjects = step.map_or(usual, |kind| staging(*kind).subjects);
        let form_factor =
            hints.form_factor(subjects.first().map_or(Half::Log, |card_id| card_id.half()));

        let minor = if form_factor == FormFactor::Wide {
            minor_half(&kinds, subjects, hints)
        } else {
            None
        };
        let others = BY_RANK.into_iter().filter(|card_id| is_wanted(*card_id, minor, &kinds));

        let is_low = hints.stage.height() < hints.theme.px(LOW_STAGE);
        let is_cropped = is_low && minor.is_some() && step.is_some();
        let shown = if is_cropped { FormFactor::Narrow(subjects[0].half()) } else { form_factor };
        let frames = halves_tree(shown, minor, &hints.theme).place(hints.stage);
        let [log, store] = [Half::Log, Half::Store].map(|half| frames.get(Slot::Half(half)));
        let can_enlarge = hints.is_guided
            && !hints.omitted.any_card()
            && !subjects.is_empty()
            && hints.stage.width() >= hints.theme.px(ENLARGING_WIDTH);
        let theme = if can_enlarge { hints.theme.enlarged() } else { hints.theme };
        let log_width = log.unwrap_or(hints.stage).shrink_x(hints.theme.margin).width();
        let store_body = store.unwrap_or(hints.stage).shrink_x(hints.theme.margin);
        let rows_width = rows_frame(hints, &theme, store_body).width();
        let capacity = Capacity {
            indexes: hints.columns(&theme, log_width - theme.px(FOLD_WIDTH), hints.entry_width()),
            revisions: hints.columns(
                &theme,
                rows_width - theme.px(MIN_REVISION_WIDTH),
                MIN_REVISION_WIDTH,
            ),
            fold_step: hints.fold_step(),
            has_one_key: false,
        };

        Halves {
            form_factor,
            capacity,
            subjects,
            others: others.collect(),
            minor,
            is_story: step.is_some(),
            is_low,
            is_cropped,
            can_enlarge,
            column_theme: theme,
            shows_segments: story.is_some_and(|story| story.focus.segment.is_some()),
            reserves_victim_lane: step.is_none() && !hints.is_guided
                || kinds.contains(&Kind::Victim),
            margin: frames.of(Slot::Margin),
            log,
            store,
        }
    }
}

/// Returns true for a card that gets more than its summary if there's room.
fn is_wanted(card_id: CardId, minor: Option<Half>, story: &[Kind]) -> bool {
    let is_visited = story.iter().any(|kind| staging(*kind).subjects.contains(&card_id));
    match minor {
        // a wide store is about its history
        Some(Half::Log) => card_id == CardId::Database || card_id == CardId::Watchers && is_visited,
        Some(Half::Store) => card_id == CardId::Wal,
        None if story.is_empty() => true,
        // a read may find its row in the batch
        None if card_id == CardId::Batch && story.contains(&Kind::Fetch) => true,
        // the summary of the requests has yours
        None => {
            matches!(card_id, CardId::Log | CardId::Keys)
                || is_visited && card_id != CardId::Requests
        }
    }
}

/// Returns where the rows of the batch and the database are. They stand below their revisions in the
/// key index, unless long keys leave too little room for that.
pub(super) fn rows_frame(hints: &LayoutHints, theme: &Theme, body: Rect) -> Rect {
    if hints.has_long_keys { body } else { hints.beside_keys(theme, body) }
}

/// Returns the half that the story has left behind, or never comes to.
fn minor_half(story: &[Kind], subjects: &[CardId], hints: &LayoutHints) -> Option<Half> {
    let has = |kinds: &[Kind]| story.iter().any(|kind| kinds.contains(kind));
    let is_about_watchers =
        hints.is_guided && story.is_empty() && subjects.contains(&CardId::Watchers);
    // stories about the WAL's files, and those about a compaction or a watcher
    let minor = if has(&[Kind::Filling, Kind::SnapshotDue]) {
        Half::Store
    } else if has(&[Kind::Line, Kind::Watching, Kind::Unsynced]) || is_about_watchers {
        Half::Log
    } else {
        return None;
    };
    subjects.iter().all(|card_id| card_id.half() != minor).then_some(minor)
}

fn halves_tree(form_factor: FormFactor, minor: Option<Half>, theme: &Theme) -> Flex<Slot> {
    let half = |half, share| {
        let leaf = Flex::leaf(Slot::Half(half));
        if minor == Some(half) { leaf.width(theme.px(SUMMARY_WIDTH)) } else { leaf.grow(share) }
    };
    let mut boxes = vec![Flex::leaf(Slot::Margin).width(theme.button_height + theme.padding)];
    match form_factor {
        FormFactor::Wide => boxes.extend([
            half(Half::Log, LOG_SHARE),
            Flex::space().width(theme.px(JUNCTION_WIDTH)),
            half(Half::Store, STORE_SHARE),
        ]),
        FormFactor::Narrow(only) => boxes.push(half(only, 1)),
    }
    boxes.push(Flex::space().width(theme.margin));
    Flex::row(boxes)
}

/// A card's level of detail.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Detail {
    /// Its name, and its state in a few words.
    Summary,
    /// The least in which its contents can be drawn.
    Compact,
    Usual,
    /// The usual contents in larger type.
    Enlarged,
}

impl Detail {
    pub(super) fn theme(self, hints: &LayoutHints) -> Theme {
        if self == Detail::Enlarged { hints.theme.enlarged() } else { hints.theme }
    }
}

/// What a card's contents need at two levels of detail.
pub(super) struct Heights {
    pub compact: i32,
    pub usual: i32,
}

type Plan = SmallMap<CardId, Detail>;

#[derive(PartialEq, Eq, Debug)]
pub struct Layout {
    pub(super) peers: Rect,
    pub(super) memory: Rect,
    pub(super) disk: Rect,
    pub(super) cards: Vec<CardFrames>,
}

#[derive(PartialEq, Eq, Debug)]
pub(super) struct CardFrames {
    pub card_id: CardId,
    pub detail: Detail,
    pub whole: Rect,
    pub title: Rect,
    pub body: Rect,
}

impl Layout {
    pub fn new(halves: &Halves, hints: &LayoutHints) -> Layout {
        let theme = &hints.theme;
        let plan = choose_plan(halves, hints);
        let frames = tree(&plan, halves, hints).place(hints.stage);

        let cards = plan.iter().filter_map(|(&card_id, &detail)| {
            let whole = frames.get(Slot::Card(card_id))?;
            let mut body = whole.shrink_x(theme.margin);
            let title = body.take_top(title_height(theme));
            body.take_bottom(theme.padding.min(body.height()));
            Some(CardFrames { card_id, detail, whole, title, body })
        });
        Layout {
            peers: frames.of(Slot::Peers),
            memory: frames.of(Slot::Memory),
            disk: frames.of(Slot::Disk),
            cards: cards.collect(),
        }
    }

    /// Returns `None` for a card that is left out.
    pub(super) fn card(&self, card_id: CardId) -> Option<&CardFrames> {
        self.cards.iter().find(|card| card.card_id == card_id)
    }
}

/// Returns true if there's room for all cards that aren't left out, with their contents.
pub fn fits(hints: &LayoutHints, opened: Opened) -> bool {
    let plan = BY_RANK.map(|card_id| (card_id, Detail::Usual)).into();
    tree(&plan, &Halves::new(hints, opened), hints).min_height() <= hints.stage.height()
}

/// Lets the cards grow level by level for as long as they fit, the subjects first.
fn choose_plan(halves: &Halves, hints: &LayoutHints) -> Plan {
    let mut plan: Plan = BY_RANK.map(|card_id| (card_id, Detail::Summary)).into();
    // scrolling is better than a picture without its subject
    plan.extend(halves.subjects.first().map(|card_id| (*card_id, Detail::Compact)));

    // a lesson that leaves cards out is about all the others
    let kept = if hints.omitted.any_card() { &BY_RANK[..] } else { &[] };
    let rounds = [
        (kept, Detail::Usual),
        (halves.subjects, Detail::Compact),
        (halves.subjects, Detail::Usual),
        (&halves.others, Detail::Compact),
        (if halves.can_enlarge { halves.subjects } else { &[] }, Detail::Enlarged),
        (if halves.is_story { &[] } else { &halves.others }, Detail::Usual),
        // without a minor half, a story comes from the log, and its half has the room
        (
            if halves.can_enlarge && halves.minor.is_none() { &[CardId::Log] } else { &[] },
            Detail::Enlarged,
        ),
    ];
    for (card_ids, detail) in rounds {
        for &card_id in card_ids.iter().filter(|card_id| !gives_way(**card_id, halves)) {
            let before = plan[&card_id];
            plan.insert(card_id, detail.max(before));
            if tree(&plan, halves, hints).min_height() > hints.stage.height() {
                plan.insert(card_id, before);
            }
        }
    }
    plan
}

/// Returns true for one of the pair if the other is the subject.
fn gives_way(card_id: CardId, halves: &Halves) -> bool {
    let is_subject = |it: &CardId| halves.subjects.contains(it);
    PAIR.contains(&card_id) && !is_subject(&card_id) && PAIR.iter().any(is_subject)
}

/// Arranges what's left if a lesson leaves cards out. Memory and disk each have a heading and one row.
/// A card on the disk keeps its side, so that the other one can come in a later picture.
fn plain_tree(plan: &Plan, halves: &Halves, hints: &LayoutHints) -> Flex<Slot> {
    let theme = &hints.theme;
    let card = |card_id| {
        let height = title_height(theme) + body_height(card_id, plan[&card_id], halves, hints);
        let leaf = if hints.omitted.card(card_id) {
            Flex::space()
        } else {
            Flex::leaf(Slot::Card(card_id))
        };
        leaf.height(height)
    };
    let section = |slot, row: Flex<Slot>| {
        let heading = Flex::space().height(title_height(theme));
        let lines =
            vec![heading, Flex::space().grow(1), row, Flex::space().height(theme.margin).grow(1)];
        Flex::column(lines).named(slot).grow(1)
    };
    let between_margins = |cards: Vec<Flex<Slot>>, share| {
        let margin = || Flex::space().grow(share);
        Flex::row([margin()].into_iter().chain(cards).chain([margin()]).collect()).gap(theme.margin)
    };

    let mut in_memory = Vec::from_iter(
        BY_RANK.into_iter().filter(|it| !it.is_on_disk() && !hints.omitted.card(*it)),
    );
    in_memory.order();
    let margin_share = i32::from(in_memory.len() == 1 && halves.form_factor == FormFactor::Wide);
    let in_memory = in_memory.into_iter().map(|it| card(it).grow(PLAIN_CARD_SHARE)).collect();
    let on_disk = vec![card(CardId::Wal).grow(1), card(CardId::Database).grow(1)];
    Flex::column(vec![
        Flex::leaf(Slot::Peers).height(0),
        section(Slot::Memory, between_margins(in_memory, margin_share)),
        section(Slot::Disk, between_margins(on_disk, 0)),
    ])
}

fn tree(plan: &Plan, halves: &Halves, hints: &LayoutHints) -> Flex<Slot> {
    if hints.omitted.any_card() {
        return plain_tree(plan, halves, hints);
    }

    let theme = &hints.theme;
    // a card gets one share of the spare height for each reason that it has to grow
    let share = |card_id: CardId| match plan[&card_id] {
        // the cards of a half fill its height
        Detail::Summary => i32::from(
            halves.minor == Some(card_id.half())
                || card_id == CardId::Log
                || card_id == CardId::Requests
                    && halves.minor.is_some()
                    && plan[&CardId::Log] == Detail::Summary,
        ),
        Detail::Compact | Detail::Usual | Detail::Enlarged => {
            let is_large = matches!(card_id, CardId::Log | CardId::Keys);
            i32::from(is_large) + i32::from(halves.subjects.contains(&card_id))
        }
    };
    let card = |card_id| {
        let height = title_height(theme) + body_height(card_id, plan[&card_id], halves, hints);
        Flex::leaf(Slot::Card(card_id)).height(height).grow(share(card_id))
    };

    let pair_has_subject = PAIR.iter().any(|card_id| halves.subjects.contains(card_id));
    let watchers_and_leases =
        pair_tree(card, halves, theme).gap(theme.margin).grow(i32::from(pair_has_subject));

    let padding = if halves.is_low { theme.padding } else { theme.margin };
    let section = |slot, log_cards, store_cards| {
        let (mut boxes, mut right) = (Vec::new(), 0);
        for (half, cards) in [(halves.log, log_cards), (halves.store, store_cards)] {
            let Some(half) = half else { continue };
            boxes.push(Flex::space().width(half.left - right));
            boxes.push(Flex::column(cards).width(half.width()).gap(theme.line_height));
            right = half.right;
        }
        Flex::row(boxes).named(slot).padding_y(padding)
    };
    let is_kept = |card_id: &CardId| {
        !halves.is_cropped || halves.subjects.contains(card_id) || !pair_has_subject
    };
    // a story about files has no watchers and no leases to show
    let has_pair = pair_has_subject || !halves.is_cropped && halves.minor != Some(Half::Store);
    let mut store_cards = Vec::from_iter(has_pair.then_some(watchers_and_leases));
    store_cards.extend([CardId::Keys, CardId::Batch].into_iter().filter(is_kept).map(card));
    let memory =
        section(Slot::Memory, vec![card(CardId::Requests), card(CardId::Log)], store_cards);
    let disk =
        section(Slot::Disk, vec![card(CardId::Wal).grow(1)], vec![card(CardId::Database).grow(1)]);
    Flex::column(vec![
        Flex::leaf(Slot::Peers).height(if halves.is_cropped {
            0
        } else {
            theme.button_height + theme.padding
        }),
        Flex::space().height(padding - theme.gap),
        memory.grow(if halves.minor == Some(Half::Store) {
            0
        } else {
            share(CardId::Log).max(share(CardId::Keys))
        }),
        disk.grow(share(CardId::Wal).max(share(CardId::Database)).max(1)),
    ])
}

/// Arranges the watchers and the leases.
fn pair_tree(card: impl Fn(CardId) -> Flex<Slot>, halves: &Halves, theme: &Theme) -> Flex<Slot> {
    if (halves.minor.is_some() || halves.form_factor != FormFactor::Wide)
        && gives_way(CardId::Leases, halves)
    {
        // the lanes line up with the database below them
        Flex::row(vec![card(CardId::Watchers).grow(1)])
    } else {
        let beside = |card_id| {
            if gives_way(card_id, halves) {
                card(card_id).width(theme.px(SUMMARY_WIDTH)).grow(0)
            } else {
                card(card_id).grow(1)
            }
        };
        Flex::row(PAIR.map(beside).into())
    }
}

fn title_height(theme: &Theme) -> i32 {
    theme.button_height + theme.gap + theme.stroke
}

/// Returns the height that a card needs below its title.
fn body_height(card_id: CardId, detail: Detail, halves: &Halves, hints: &LayoutHints) -> i32 {
    let theme = detail.theme(hints);
    let is_subject = halves.subjects.contains(&card_id);
    let Heights { compact, usual } = match card_id {
        CardId::Keys | CardId::Wal | CardId::Database if hints.omitted.any_card() => {
            plain::heights(&theme, card_id)
        }
        CardId::Requests => raft::requests_heights(&theme),
        CardId::Log => raft::log_heights(&theme),
        CardId::Wal => wal::heights(&theme, is_subject, halves.shows_segments),
        CardId::Watchers => watchers::heights(&theme, is_subject, halves.reserves_victim_lane),
        CardId::Leases => leases::heights(&theme, is_subject),
        // a story knows its keys, and the visitor gets room for more
        CardId::Keys if hints.is_guided => {
            key_index::heights(&theme, hints.key_count.clamp(MIN_KEY_LINES, KEYS))
        }
        CardId::Keys => key_index::heights(&theme, KEYS),
        CardId::Batch => database::batch_heights(&theme, is_subject),
        CardId::Database => database::heights(&theme, hints.is_guided),
    };
    match detail {
        // in a narrow half, these summaries don't fit beside their names
        Detail::Summary
            if halves.minor == Some(Half::Store)
                && matches!(card_id, CardId::Keys | CardId::Batch) =>
        {
            theme.line_height + theme.padding
        }
        Detail::Summary => 0,
        Detail::Compact => compact + hints.theme.padding,
        Detail::Usual | Detail::Enlarged => usual + hints.theme.padding,
    }
}
