//! All members side by side, as values: their logs on one axis of indexes, and their keys on one axis of revisions.
//!
//! Each row has that member's own state. A member that is down shows its disk. However large a store is, only a bounded part of it
//! is looked at.

pub mod clients;
pub mod closeup;
mod contents;
pub mod disks;
pub mod entry;
pub mod history;
pub mod inside;
pub mod intent;
pub mod lanes;
pub mod log;
pub mod members;
pub mod modules;
pub mod narration;
pub mod network;
pub mod outlook;
mod pins;
pub mod programs;
pub mod reply;
pub mod roles;
pub mod script;
mod source;
pub mod staging;
pub mod store;
pub mod terms;
mod told_request;
pub mod turn;

use crate::{
    omitted::Omitted,
    read::entry::label::Label,
    scene::columns::{Column, columns},
};
use account::{
    answer::Answer,
    cluster::{
        frame::{MemberView, PacketView, Role},
        tally::{Tally, Topic},
    },
    request::{Progress, Request, Wait},
    steps::{StepKind, Turn},
};
use clients::Client;
pub(super) use contents::Contents;
use disks::Disks;
use engine::{
    base::{Bytes, Index, MachineId, Time, stable_sort::Order},
    etcd::raft,
    lab::{
        insight::story::{Focus, Kind},
        script::TERMINAL,
    },
    sim::{ClientId, MomentId, Peer, timeline::Timeline},
};
use inside::{Inside, Reader, watchers::Watchers};
use log::{Agreement, Chosen, Entry, Log, dropped::Dropped, internal};
use narration::{Narration, Remark};
use network::Network;
use outlook::Outlook;
use pins::Pins;
use script::Script;
pub use source::Source;
use staging::MemberPart;
use store::{Keys, view::StoreView};
use turn::Reveal;

/// The cluster at the playhead.
#[derive(Clone, PartialEq, Debug)]
pub struct Rows {
    pub now: Time,
    pub indexes: Vec<Column>,
    pub revisions: Vec<Column>,
    /// How many columns each axis has at the action's last step.
    pub index_count: usize,
    pub revision_count: usize,
    /// The keys that may be shown, the most wanted first.
    pub keys: Vec<Bytes>,
    /// Sorted by name.
    pub rows: Vec<Row>,
    pub network: Network,
    /// The stores that the ring draws large, yours first.
    pub stores: Vec<StoreView>,
    /// The request that is followed.
    pub request: Option<Request>,
    /// The newest other request that is waiting.
    pub second_request: Option<Request>,
    /// Only an article's figure has these.
    pub clients: Vec<Client>,
    /// What the lesson calls its clients.
    pub client_names: Vec<(ClientId, String)>,
    /// The entry, the revision and the keys that are followed.
    pub focus: Focus,
    /// What else the opened member has, and the story that plays there.
    pub inside: Option<Inside>,
    /// The open story of a member, and how far it has come.
    pub script: Option<Script>,
    pub agreement: Agreement,
    /// The different entries at the index that the visitor has chosen.
    pub chosen: Vec<Chosen>,
    pub outlook: Outlook,
    pub narration: Narration,
    pub reveal: Option<Reveal>,
    pub omitted: Omitted,
    /// A lesson points at a term, so each member needs its own label for that.
    pub names_each_term: bool,
    hides_fate: bool,
}

/// One member.
#[derive(Clone, PartialEq, Debug)]
pub struct Row {
    pub member: MemberView,
    pub log: Result<Log, Blank>,
    pub dropped: Option<Dropped>,
    pub remark: Option<Remark>,
    pub store: Result<Keys, Blank>,
    pub tally: Option<Tally>,
    pub watchers: Watchers,
    /// It isn't in the followed request's cluster, so its revisions are unrelated to that.
    pub is_in_other_cluster: bool,
    pub has_slow_disk: bool,
    pub has_wrong_clock: bool,
}

impl Row {
    /// Returns what the member knows of the most wanted key.
    pub fn first_history(&self) -> Option<&store::History> {
        self.store.as_ref().ok()?.histories.first()
    }
}

/// Why a log or a store can't be shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Blank {
    NoFile,
    /// The file is damaged, or too large to be read for a picture.
    Unread,
}

/// How many columns each axis has room for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Capacity {
    pub indexes: usize,
    pub revisions: usize,
    /// How many columns fold at once, so that the others seldom have to move.
    pub fold_step: usize,
    /// Each row only has the first key, and the changes of the first keys come before other `revisions`.
    pub has_one_key: bool,
}

impl Rows {
    pub fn read(source: &Source, capacity: Capacity, disks: &mut Disks) -> Rows {
        Rows::read_with_stores(source, capacity, 0, disks)
    }

    /// Reads the rows of an article's figure, which has its clients, and a crown for each new term.
    pub fn read_figure(source: &Source, capacity: Capacity, disks: &mut Disks) -> Rows {
        Rows::read_around(source, capacity, (&[], &[]), disks)
    }

    /// Does the same, and prefers some keys and revisions to all others.
    pub fn read_around(
        source: &Source,
        capacity: Capacity,
        (keys, revisions): (&[Bytes], &[i64]),
        disks: &mut Disks,
    ) -> Rows {
        let mut rows = Rows::read_with(source, capacity, 0, disks, |members, pins| {
            pins.folds_internal = true;
            pins.unfolded.extend(internal::told_in_figure(source, members));
            pins.keys.splice(..0, keys.iter().cloned());
            pins.revisions.splice(..0, revisions.iter().copied());
        });
        rows.clients = clients::read(source, &rows);
        rows
    }

    /// Does the same for a figure that has no logs and no stores.
    pub fn read_members(source: &Source, disks: &mut Disks) -> Rows {
        let capacity = Capacity { indexes: 3, revisions: 3, fold_step: 1, has_one_key: true };
        Rows::read_figure(source, capacity, disks)
    }

    /// Also reads the large stores, each with so many keys.
    pub fn read_with_stores(
        source: &Source,
        capacity: Capacity,
        store_keys: usize,
        disks: &mut Disks,
    ) -> Rows {
        Rows::read_with(source, capacity, store_keys, disks, |_, pins| pins.folds_internal = true)
    }

    /// `pin` says what else is folded, and what isn't.
    fn read_with(
        source: &Source,
        capacity: Capacity,
        store_keys: usize,
        disks: &mut Disks,
        pin: impl FnOnce(&[Contents], &mut Pins),
    ) -> Rows {
        let Source { timeline, frame, choice, opened, .. } = *source;
        let ((script, reveal), now) = (source.turns(), timeline.now());
        let (story, turn) = (script.as_ref(), reveal.as_ref());
        let before = source.world_before(story, turn);
        let members = Contents::all(source, story, turn, before.as_deref(), disks);
        let mut pins = Pins::find(source, &members, capacity.has_one_key);

        let (request, second_request) = requests(source, script.as_ref(), reveal.as_ref(), &pins);
        let focus = focus(script.as_ref(), request.as_ref());
        let (outlook, narration) = (source.outlook(), source.narration());
        pins.add_steps(&outlook, narration.step.as_ref(), script.is_some(), source.omitted);
        pins.add_read(request.as_ref(), store_keys > 0);
        pin(&members, &mut pins);
        internal::hide_housekeeping(source, &members, &mut pins);
        let (agreement, setup_end) = (log::agreement(&members), internal::setup_end(&members));

        let (indexes, index_count) =
            log::axis(&members, choice, &pins, &focus, agreement, setup_end, capacity);
        let (keys, (revisions, revision_count)) =
            store::choose(source, &members, &pins, &focus, capacity, store_keys);
        let read_keys = if capacity.has_one_key { &keys[..keys.len().min(1)] } else { &keys };

        let describe = describer(timeline, [&request, &second_request], script.as_ref());
        let row = |member: &Contents| {
            let log = Log::read(source, member, &members, &indexes, setup_end, &describe);
            let store = Keys::read(source, member, &members, read_keys, &revisions);
            let row = Row::new(source, member, log, store, request.as_ref(), &narration, &focus);
            Row { dropped: Dropped::find(source, member.view.id, disks), ..row }
        };
        let rows: Vec<Row> = source.shown(&members).map(row).collect();

        let network = Network::read(timeline, frame, &rows, request.as_ref(), script.as_ref());
        let open = members.iter().find(|it| Some(it.view.id) == opened.map(|it| it.member));
        let inside = open.map(|member| {
            let compaction = member.compaction(source);
            let (focus, indexes, revisions) = (&focus, &indexes[..], &revisions[..]);
            Reader { member, now, compaction, focus, indexes, revisions, describe: &describe }
                .inside()
        });
        drop(describe);

        let mut read = Rows {
            stores: Vec::new(),
            clients: Vec::new(),
            client_names: source.section.client_names.to_vec(),
            now,
            chosen: log::chosen(&members, choice, timeline, agreement),
            network,
            outlook,
            narration,
            reveal: reveal.clone(),
            omitted: source.omitted,
            names_each_term: pins.has_terms,
            hides_fate: source.section.hides_fate,
            index_count,
            revision_count,
            indexes,
            revisions,
            keys,
            rows,
            second_request,
            request,
            focus,
            inside,
            script: script.clone(),
            agreement,
        };
        read.explain_restart_entry();
        read.stores = store::choice::stores(&read, source, &members, &pins, store_keys);
        read
    }

    /// A member that starts announces itself through the log. No message with words carries that entry.
    fn explain_restart_entry(&mut self) {
        let is_last = self.indexes.last().is_some_and(|it| it.is_internal && it.from > 1);
        let is_back = self.outlook.restarted.is_some_and(|it| self.narration.has_returned(it));
        if is_last
            && is_back
            && self.omitted.is_empty()
            && let Some(leader) = self.rows.iter_mut().find(|row| row.member.role == Role::Leader)
        {
            leader.remark.get_or_insert(Remark::LogsRestart);
        }
    }

    /// Returns false for a single machine in a lesson that hasn't come to elections.
    pub fn has_roles(&self) -> bool {
        !self.omitted.terms || self.rows.len() > 1
    }

    /// Returns true if a member's term has to be written. Each term is, once on each side, at its leader if it has one.
    /// A term without a leader goes to its first running member in `side`.
    pub fn names_term<'a>(
        &self,
        view: &MemberView,
        side: impl Iterator<Item = &'a MemberView>,
    ) -> bool {
        let peers = side.filter(|it| it.term == view.term && it.role != Role::Crashed);
        self.names_each_term
            || peers.min_by_key(|it| it.role != Role::Leader).is_some_and(|it| it.id == view.id)
    }

    /// Returns true if an entry is in a narrow fold, so that its messages are no news either.
    pub fn is_internal(&self, index: Index) -> bool {
        let setup_end =
            self.rows.iter().flat_map(|row| &row.log).next().map_or(0, |it| it.setup_end);
        index <= setup_end || self.indexes.iter().any(|it| it.is_internal && it.has(index as i64))
    }

    /// Returns true for a column that takes no room, because it only has housekeeping.
    pub fn is_housekeeping(&self, position: usize) -> bool {
        let Some(column) = self.indexes.get(position) else { return false };
        let cells = self.rows.iter().flat_map(|row| &row.log).flat_map(|log| &log.cells);
        let mut entries = cells.filter(|it| it.piece.column == position).flat_map(|it| &it.entry);
        let is_own = if column.is_fold() {
            self.is_internal(column.to as Index)
        } else {
            entries.all(|it| internal::is_housekeeping(self.omitted, &it.label, it.term))
        };
        self.omitted.housekeeping && is_own
    }

    /// Returns the requests that are drawn, the followed one first.
    pub fn requests(&self) -> impl Iterator<Item = &Request> {
        self.request.iter().chain(&self.second_request)
    }

    /// Returns the kind of the story's step that is shown.
    pub fn step(&self) -> Option<Kind> {
        self.script.as_ref().map(|script| script.step.kind)
    }

    /// Returns the same, or else the story's kind for the step in which the opened member recovers.
    #[expect(
        clippy::wildcard_enum_match_arm,
        reason = "no other step moves anything between parts"
    )]
    pub fn staged_step(&self) -> Option<Kind> {
        let (opened, told) = (self.inside.as_ref()?.member, self.narration.step.as_ref());
        self.step().or_else(|| match told.filter(|it| it.member == opened)?.kind {
            StepKind::DatabaseLoaded { .. } => Some(Kind::Restored),
            StepKind::WalRead { .. } => Some(Kind::Replayed),
            StepKind::Reapplied { .. } => Some(Kind::Reapplied),
            _ => None,
        })
    }

    /// Returns true if a message that was sent at this time has yet to appear.
    pub fn holds_back(&self, sent: Time) -> bool {
        self.reveal.as_ref().is_some_and(|it| sent >= it.began)
    }

    /// Returns true if the story has come to a step of this kind.
    pub fn has_passed(&self, kind: Kind) -> bool {
        self.script.as_ref().is_some_and(|script| script.has_passed(kind))
    }

    /// Returns the revision that is written or read, once the story has got to the store.
    pub fn followed_revision(&self) -> Option<i64> {
        let is_reached =
            |it: &Script| it.has_reached(MemberPart::Keys) || it.has_reached(MemberPart::Batch);
        if self.script.as_ref().is_none_or(is_reached) { self.focus.revision } else { None }
    }

    /// Returns the same for one member. A write reaches all of them, but a read only its own.
    pub fn followed_revision_at(&self, member: MachineId) -> Option<i64> {
        let is_elsewhere =
            self.request.as_ref().is_some_and(|it| it.read.is_some() && it.member != member)
                || self.row(member).is_some_and(|row| row.is_in_other_cluster);
        let is_limit = self.has_passed(Kind::Line) || self.has_passed(Kind::TooOld);
        if is_elsewhere || is_limit {
            None
        } else if self.read_back(member).is_some() {
            self.row(member)?.member.revision
        } else {
            self.followed_revision()
        }
    }

    /// Returns the revision of a key's change that the followed request has written at a member, or has read there.
    pub fn lit(&self, member: MachineId, key: &Bytes) -> Option<i64> {
        let followed = self.followed_revision_at(member)?;
        match self.request.as_ref().filter(|request| request.read.is_some()) {
            Some(read) => read
                .returned
                .iter()
                .find(|(returned, _)| returned == key)
                .map(|(_, revision)| *revision),
            None => Some(followed),
        }
    }

    /// Returns true for a message of a request that is drawn.
    pub fn is_followed(&self, packet: &PacketView) -> bool {
        self.requests().any(|request| request.packets.contains(&packet.id))
    }

    pub fn is_yours(&self, packet: &PacketView) -> bool {
        [packet.from, packet.to].contains(&Peer::Client(TERMINAL)) || self.is_followed(packet)
    }

    /// Returns a request as a note tells it, or `None` if the note would be there before the request is.
    pub fn as_told(&self, request: &Request) -> Option<Request> {
        let is_connecting = request.progress == Progress::Waiting(Wait::Connection);
        if is_connecting && self.narration.is_sending() && self.outlook.endpoint.is_some() {
            return None;
        }
        let mut told = request.clone();
        if request.is_doomed && request.is_waiting() && !self.hides_fate {
            told.progress = Progress::Waiting(Wait::InVain);
        }
        Some(told)
    }

    /// Returns the entry that a restart has applied again, in a member with parts left out.
    pub fn read_back(&self, member: MachineId) -> Option<Index> {
        let applied = self.row(member)?.log.as_ref().ok()?.applied?;
        self.outlook.reapplied.filter(|index| *index <= applied && self.omitted.any_part())
    }

    pub fn row(&self, member: MachineId) -> Option<&Row> {
        self.rows.iter().find(|row| row.member.id == member)
    }
}

impl Row {
    fn new(
        source: &Source,
        member: &Contents,
        log: Result<Log, Blank>,
        store: Result<Keys, Blank>,
        request: Option<&Request>,
        narration: &Narration,
        focus: &Focus,
    ) -> Row {
        let (world, id) = (source.timeline.world(), member.view.id);
        // one machine needs no words for agreeing with itself
        let is_alone = source.omitted.terms && source.frame.members.len() == 1;
        let mut view = member.shown_view();
        // a figure that leaves things out hasn't come to the vote lease
        view.vote_lease.take_if(|_| !source.omitted.is_empty());
        Row {
            member: view,
            log,
            dropped: None,
            remark: if is_alone { None } else { narration.remark(member) },
            store,
            watchers: Watchers::read(member, focus),
            tally: if is_alone { None } else { tally_at(source, member, request, narration) },
            is_in_other_cluster: request.is_some_and(|it| !world.is_same_history(it.member, id)),
            has_slow_disk: member.has_slow_disk(),
            has_wrong_clock: member.machine.is_some_and(|it| !it.keeps_time() && !it.is_paused()),
        }
    }
}

/// Returns the request that is followed, and the newest other one that is waiting.
fn requests(
    source: &Source,
    script: Option<&Script>,
    reveal: Option<&Reveal>,
    pins: &Pins,
) -> (Option<Request>, Option<Request>) {
    let timeline = source.timeline;
    if let Some(script) = script {
        return (told_request::of_story(timeline, script), None);
    }
    // a lesson says itself what to look at
    let nearby = source.playhead.filter(|_| !source.section.keeps_answer).map(|it| it.nearby);
    let is_outdated = |request: &Request| {
        // what becomes of the entry of a write that has timed out is still to be seen
        let is_open = request.index.is_some()
            && matches!(request.given_answer(), Some(Answer::Failed { fate: Some(_), .. }));
        let ended = request.ended.filter(|_| !is_open && source.followed.is_none());
        nearby.zip(ended).is_some_and(|(nearby, ended)| nearby.has_news_since(ended))
    };
    let mut followed = Request::followed(timeline, source.followed)
        .filter(|request| !is_outdated(request))
        .filter(|request| !(source.section.prefers_lights && pins.outshine(source, request)))
        .filter(|request| !source.section.start.is_some_and(|start| request.had_ended_by(start)))
        .filter(|request| request.began > source.section.hides_requests_until);
    let second =
        if is_flood(timeline) { None } else { Request::second(timeline, followed.as_ref()) };

    if let Some((request, reveal)) = followed.as_mut().zip(reveal) {
        told_request::hold_back(request, reveal);
    }
    (followed, second)
}

/// Returns the function that describes an entry. Those of the drawn requests are blue.
fn describer(
    timeline: &Timeline,
    [request, second]: [&Option<Request>; 2],
    script: Option<&Script>,
) -> impl Fn(&raft::Entry) -> Entry {
    let names = timeline.world().names();
    log::memoized(move |entry| {
        let is_blue = is_followed(entry, request.as_ref(), script)
            || second.as_ref().is_some_and(|it| it.is_in(entry));
        let described = Entry::new(entry, &names, is_blue);
        // a story tells the result in a step of its own
        if script.is_some() { described } else { described.with_result(timeline, entry) }
    })
}

fn is_followed(entry: &raft::Entry, request: Option<&Request>, script: Option<&Script>) -> bool {
    match (request, script) {
        (Some(request), _) => request.is_in(entry),
        (None, Some(script)) => script.follows_entry() && script.focus.index == Some(entry.index),
        (None, None) => false,
    }
}

/// Returns what must not be folded: what the story is about, or else the followed request.
fn focus(script: Option<&Script>, request: Option<&Request>) -> Focus {
    let mut focus = script.map(|script| script.focus.clone()).unwrap_or_default();
    if let Some(request) = request {
        focus.index = focus.index.or(request.index).or(request.flag.map(|flag| flag.index));
        focus.revision = focus.revision.or(request.written).or(request.read);
        // the start of a range needn't be a key
        if !Label::of_request(&request.asked).is_range || request.read.is_some() {
            focus.keys.extend(request.key.clone());
        }
        focus.keys.extend(request.returned.iter().skip(1).map(|(key, _)| key.clone()));
    }
    focus
}

/// Returns what a member is counting. The tally of a request that got no majority says more than a pre-vote that is tried again
/// and again.
fn tally_at(
    source: &Source,
    contents: &Contents,
    request: Option<&Request>,
    narration: &Narration,
) -> Option<Tally> {
    let (member, world) = (contents.view.id, contents.world);
    let raft = &contents.server()?.raft().raft;
    let won = |is_pre_vote| {
        let cursor = source.timeline.cursor();
        let round =
            source.playhead?.nearby.steps.rounds.of_term(member, raft.term, is_pre_vote, cursor)?;
        let full_at = |moment| Tally::of_round(world, round, moment).filter(Tally::is_full);
        // an earlier section has told that election
        if source.section.start.and_then(full_at).is_some() { None } else { full_at(cursor) }
    };

    // Raft forgets a round at once, so you'd never see a full tally
    let shown = contents.reveal.filter(|it| it.turn == Some(Turn::Tally));
    if shown.is_some_and(|it| matches!(it.step.kind, StepKind::Candidate { .. })) {
        return won(true);
    }
    let is_leader = raft.role == raft::Role::Leader;
    let is_new = is_leader && raft.raft_log.term_or_zero(raft.raft_log.committed) < raft.term;
    let votes = if is_new { won(false) } else { Tally::of_candidate(world, member) };
    let votes = votes.filter(|it| it.topic != Topic::PreVotes || !narration.is_bystander(member));

    let own = request.and_then(|request| request.tally.clone()).filter(|it| it.member == member);
    match (votes, own) {
        (Some(votes), Some(own)) if votes.topic == Topic::PreVotes && !own.is_full() => Some(own),
        (None, None) if is_leader && narration.has_elected(member) => won(false),
        (votes, own) => votes.or(own).or_else(|| contents.script?.tally(world)),
    }
}

/// Returns true if so much is happening that no one could follow it.
pub fn is_flood(timeline: &Timeline) -> bool {
    let earlier = timeline.cursor().checked_sub(FLOOD_MOMENTS).and_then(|id| timeline.moment(id));
    earlier.is_some_and(|moment| timeline.now().since(moment.at) < FLOOD_SPAN)
}

/// A column of an axis in one row, or a part of a fold. A fold is split wherever that member's state changes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Piece {
    pub column: usize,
    pub from: i64,
    /// Included.
    pub to: i64,
    pub is_folded: bool,
    /// Which part of its column it is, counted from 0, and how many there are.
    pub part: usize,
    pub parts: usize,
}

/// Returns the pieces up to the number `last`. One ends at each of `ends`.
pub(super) fn pieces(columns: &[Column], ends: &[i64], last: i64) -> Vec<Piece> {
    let mut pieces = Vec::new();
    for (at, column) in columns.iter().enumerate() {
        let within = ends.iter().chain([&last]).filter(|end| column.has(**end) && **end <= last);
        let mut ends: Vec<i64> = within.copied().chain([column.to]).collect();
        ends.order();
        ends.dedup();
        let mut from = column.from;
        for (part, to) in ends.iter().copied().enumerate().filter(|(_, to)| *to <= last) {
            let is_folded = column.is_fold();
            pieces.push(Piece { column: at, from, to, is_folded, part, parts: ends.len() });
            from = to + 1;
        }
    }
    pieces
}

/// Returns the columns from `first` to `last`, with everything up to `folded` in one fold unless it's wanted.
fn columns_after(first: i64, folded: i64, last: i64, wanted: &[i64], room: usize) -> Vec<Column> {
    let is_spare =
        |column: &Column| column.to <= folded && !wanted.iter().any(|it| column.is(Some(*it)));
    let mut merged: Vec<Column> = Vec::new();
    for column in columns(first, last, wanted, room) {
        match merged.last_mut() {
            Some(fold) if is_spare(fold) && is_spare(&column) => fold.to = column.to,
            _ => merged.push(column),
        }
    }
    merged
}

/// Returns the columns that exist so far, and how many there are in all.
fn columns_up_to(mut columns: Vec<Column>, last: i64) -> (Vec<Column>, usize) {
    let count = columns.len();
    columns.retain(|column| column.from <= last);
    if let Some(column) = columns.last_mut() {
        column.to = column.to.min(last);
    }
    (columns, count)
}

/// Returns the last number that is folded if the numbers after `folded` fill `room` columns, and
/// `step` of them fold whenever they don't fit.
fn fold_end(folded: i64, last: i64, room: usize, step: usize) -> i64 {
    // about half of the columns stay
    let step = step.min(room.div_ceil(2));
    let excess = ((last - folded).max(0) as usize).saturating_sub(room);
    folded + excess.next_multiple_of(step) as i64
}

/// This many moments within this time are a flood. At the usual pace, that's about five writes in a real second.
const FLOOD_MOMENTS: MomentId = 300;
const FLOOD_SPAN: Time = Time::from_ms(100);
