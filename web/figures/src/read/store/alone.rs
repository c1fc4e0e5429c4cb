//! One member's store as a lesson's whole picture, with the clients that use it.
//!
//! Its columns don't depend on a compaction, so that a ghost is where its value was.

use super::{Change, FIRST_CHANGE, KEYS, Keys, view::StoreView};
use crate::read::{
    Capacity, Contents, Rows, Source,
    clients::{self, Client},
    columns_after, columns_up_to,
    disks::Disks,
    entry::label::Label,
};
use account::survey::recent_acts;
use engine::{
    base::{Bytes, stable_sort::Order},
    etcd::{
        mvcc::{Revision, Store},
        server::{Request, RpcError, WatchSay},
    },
    lab::script::TERMINAL,
    sim::{
        Action, ClientId, MomentId,
        timeline::{Act, Timeline},
    },
};

/// The axis keeps room for at most so many revisions that are still to come.
const MAX_COMING: i64 = 4;
/// A client keeps so many events, and so many of a section's last actions are searched.
const KEPT_EVENTS: usize = 12;
const SEARCHED_ACTS: usize = 30;
/// So many compactions are undone to find the ghosts.
const KEPT_COMPACTIONS: usize = 2;
/// A key with more generations doesn't have them numbered.
const NUMBERED_GENERATIONS: usize = 99;

/// What the figure has besides the store and the clients of its [`Rows`].
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct StoreFigure {
    /// The revisions at which the last key's generations began. It's empty if the first one is unknown.
    pub generations: Vec<i64>,
    /// The revision and the version of each of the last key's puts, if the question is about versions.
    pub versions: Vec<(i64, i64)>,
    /// The revision that the section's last watch has asked for, if it has named one.
    pub watched_from: Option<i64>,
    /// A revision that a client has asked for, and that doesn't exist yet.
    pub unwritten: Option<i64>,
    /// The clients whose last watch has ended because its revisions are compacted.
    pub refused: Vec<ClientId>,
    pub renewers: Vec<ClientId>,
}

impl StoreFigure {
    /// Reads the store that the lesson names, or else the leader's, into at most `room` columns.
    pub fn read(source: &Source, room: usize, disks: &mut Disks) -> (Rows, StoreFigure) {
        let (timeline, cast) = (source.timeline, &source.figure.cast);
        let start = source.section.start.unwrap_or(0);
        let acts = &timeline.acts()[timeline.acts().partition_point(|act| act.moment <= start)..];
        let acts = &acts[acts.len().saturating_sub(SEARCHED_ACTS)..];

        let capacity = Capacity { indexes: 3, revisions: room, fold_step: 1, has_one_key: true };
        let mut rows = Rows::read(source, capacity, disks);
        match &cast.keys {
            Some(keys) => rows.keys = keys.iter().take(KEYS).map(|it| it.as_str().into()).collect(),
            None => rows.keys.truncate(1),
        }

        let mut figure = StoreFigure::default();
        rows.stores = Vec::from_iter(figure.read_store(source, &mut rows, acts, room, disks));
        let ids = cast.clients.clone().unwrap_or_else(|| involved_clients(source, &rows, acts));
        rows.clients = ids.into_iter().map(|id| figure.client(source, &rows, id, start)).collect();

        let is_drawn =
            |act: &&Act| rows.clients.iter().any(|it| act.action.client() == Some(it.id));
        let so_far = acts.iter().filter(|act| act.moment <= timeline.cursor()).filter(is_drawn);
        let is_watch = |act: &&Act| matches!(act.action.request(), Some(Request::Watch(_)));
        figure.watched_from = so_far.clone().rfind(is_watch).and_then(asked_revision);

        let newest = rows.stores.iter().flat_map(|it| &it.keys).map(|it| it.revision).next();
        let asked = so_far.filter_map(asked_revision).next_back();
        figure.unwritten = asked.filter(|it| newest.is_some_and(|newest| *it > newest));
        (rows, figure)
    }

    fn read_store(
        &mut self,
        source: &Source,
        rows: &mut Rows,
        acts: &[Act],
        room: usize,
        disks: &mut Disks,
    ) -> Option<StoreView> {
        let (timeline, reveal) = (source.timeline, rows.reveal.clone());
        let before = source.world_before(None, reveal.as_ref());
        let members = Contents::all(source, None, reveal.as_ref(), before.as_deref(), disks);
        let named = source.figure.member.or(timeline.world().leader());
        let member = members.iter().find(|it| Some(it.view.id) == named).or(members.first())?;
        let (id, store) = (member.view.id, member.store());

        let is_compaction = |act: &&Act| matches!(act.action.request(), Some(Request::Compact(_)));
        let compacted = store.map_or(0, Store::compact_revision);

        let newest = store.map_or(0, Store::revision);
        let recorded = source
            .playhead
            .iter()
            .flat_map(|playhead| playhead.nearby.steps.all().iter().rev().take(9));
        let asked = acts.iter().filter_map(asked_revision);
        // a revision that doesn't exist yet gets an empty column, where its request can point
        let last = recorded.map(|step| step.revision).chain(asked.clone()).fold(newest, i64::max);
        let last = last.min(newest + MAX_COMING);
        let wanted = Vec::from_iter(super::unfolded(source, room).chain([last]).chain(asked));
        // what an earlier section has compacted only matters if a client asks for it
        let is_about_past = wanted.len() > 1 || acts.iter().any(|act| is_compaction(&act));
        let folded = if is_about_past { 0 } else { compacted - 1 };
        let columns = columns_after(FIRST_CHANGE, folded, last, &wanted, room);
        (rows.revisions, rows.revision_count) = columns_up_to(columns, newest);

        // the member as it was before each of the last compactions, the newest first
        let compactions = recent_acts(timeline).filter(is_compaction).take(if is_about_past {
            KEPT_COMPACTIONS
        } else {
            0
        });
        let worlds = Vec::from_iter(compactions.map(|act| timeline.world_at(act.moment)));
        let pasts = worlds.iter().filter_map(|world| {
            let machine = world.machine(id)?;
            Some((machine, machine.server.as_ref()?.store()))
        });

        let mut view = StoreView::read(rows, rows.row(id)?, source, &members, &rows.keys)?;
        for (machine, store) in pasts.clone() {
            let earlier = Keys::of_machine(machine, store, &rows.keys, &view.columns, rows.now);
            add_ghosts(&mut view, &earlier);
        }
        if let Some(key) = rows.keys.last() {
            self.number_generations(key, pasts.rev().map(|(_, store)| store).chain(store));
            if let Some(store) = store.filter(|_| source.section.has_versions) {
                let revisions = (FIRST_CHANGE..=newest).rev().take(room);
                let rows = revisions.filter_map(|main| store.row(Revision { main, sub: 0 }));
                let puts = rows.filter(|row| row.kv.key == *key && row.kv.version > 0);
                self.versions = puts.map(|row| (row.kv.mod_revision, row.kv.version)).collect();
            }
        }
        Some(view)
    }

    /// The oldest store comes first.
    fn number_generations<'a>(&mut self, key: &Bytes, stores: impl Iterator<Item = &'a Store>) {
        let stores = stores.enumerate();
        for (_, store) in stores.take_while(|(at, it)| *at > 0 || it.compact_revision() <= 0) {
            let all = store.key_index(key).into_iter().flat_map(|index| index.generations());
            let known = self.generations.last().copied();
            let created = all.take(NUMBERED_GENERATIONS).map(|it| it.created().main);
            self.generations.extend(created.filter(|it| Some(*it) > known));
        }
    }

    fn client(&mut self, source: &Source, rows: &Rows, id: ClientId, start: MomentId) -> Client {
        let timeline = source.timeline;
        let own = recent_acts(timeline).filter(|act| act.action.client() == Some(id));
        let last = own.clone().find(|act| act.action.request().is_some());
        let request = last.and_then(|act| {
            // the followed request keeps its answer until the picture has come to it
            let followed = rows.requests().find(|it| it.began == act.moment).cloned();
            followed.or_else(|| clients::request_since(timeline, act, start))
        });

        // it keeps what its earlier watches have received
        let mut text = String::new();
        for act in own.filter(|act| matches!(act.action.request(), Some(Request::Watch(_)))) {
            let printed = clients::printed(timeline, act);
            if printed.contains(&RpcError::Compacted.to_string())
                && last.is_some_and(|it| it.moment == act.moment)
            {
                self.refused.push(id);
            }
            text = printed + &text;
        }
        if is_renewing(timeline, id) {
            self.renewers.push(id);
        }
        let mut events = clients::events(&text, KEPT_EVENTS);
        events.retain(|event| event.key.as_ref().is_some_and(|key| rows.keys.contains(key)));
        Client {
            id,
            member: None,
            is_paused: timeline.world().client(id).is_some_and(|it| it.is_paused()),
            acts: last.is_some_and(|act| act.moment > start),
            request,
            events: Some(events),
        }
    }
}

/// Returns the clients that act in the section, watch the store, or keep a lease alive. You're the last.
fn involved_clients(source: &Source, rows: &Rows, acts: &[Act]) -> Vec<ClientId> {
    let acting = acts.iter().filter_map(|act| {
        if let Action::PauseClient { client } | Action::Cancel { client, .. } = act.action {
            return Some(client);
        }
        act.action.client()
    });
    let watching = rows.stores.iter().flat_map(|it| &it.watchers).map(|it| it.client);
    let renewing = source.frame.clients.iter().filter(|it| !it.paused).map(|it| it.id);
    let renewing = renewing.filter(|id| is_renewing(source.timeline, *id));

    let mut ids = Vec::from_iter(acting.chain(watching).chain(renewing));
    ids.order_by_key(|id| (*id == TERMINAL, *id));
    ids.dedup();
    ids
}

fn is_renewing(timeline: &Timeline, id: ClientId) -> bool {
    let mut open = timeline.world().client(id).into_iter().flat_map(|it| it.requests.values());
    open.any(|it| matches!(it.request, Request::LeaseKeepAlive(_)))
}

/// Returns the past revision that an action reads, or watches from.
fn asked_revision(act: &Act) -> Option<i64> {
    let request = act.action.request()?;
    let revision = if let Request::Range(range) = request {
        range.revision
    } else if let Request::Watch(watch) = request
        && let Some(WatchSay::Create(create)) = watch.says.first()
    {
        create.start_revision
    } else {
        0
    };
    (revision > 0).then_some(revision)
}

/// Adds the changes that the store had before its compaction, and lets their generations keep their length.
fn add_ghosts(view: &mut StoreView, earlier: &Keys) {
    let Ok(keys) = &mut view.keys else { return };
    for (history, old) in keys.histories.iter_mut().zip(&earlier.histories) {
        for (piece, change) in old.changes.iter().filter(|(piece, _)| !piece.is_folded) {
            let is_drawn = history.changes.iter().any(|(own, _)| own.to == piece.to)
                || view.removed.iter().any(|(revision, _)| *revision == piece.to);
            if piece.to <= keys.compacted && !is_drawn {
                let value = if let Change::Put(value) = change { Some(value) } else { None };
                view.removed.push((piece.to, Label::of_put(&history.key, value)));
            }
        }
        for old in &old.generations {
            match history.generations.iter_mut().find(|it| it.created == old.created) {
                Some(kept) => (kept.start, kept.is_clipped) = (old.start, old.is_clipped),
                None if !old.is_live => history.generations.push(*old),
                None => {}
            }
        }
    }
}
