//! Whose store the ring draws large, and which keys and revisions it shows.

use super::{
    KEYS,
    view::{Difference, StoreView},
};
use crate::read::{
    Contents, Pins, Row, Rows, Source,
    entry::label::{Label, Purpose},
    network::Sheet,
};
use account::survey::recent_acts;
use engine::{
    base::{Bytes, MachineId, stable_sort::Order},
    etcd::{
        mvcc::{KeyIndex, Store},
        server::{Request, WatchSay},
    },
    sim::{Action, timeline::Timeline},
};
use std::{cmp::Reverse, ops::Bound};

/// Returns your member's store, and during a cut also that of the largest other side.
pub(crate) fn stores(
    rows: &Rows,
    source: &Source,
    members: &[Contents],
    pins: &Pins,
    key_count: usize,
) -> Vec<StoreView> {
    // the room is made before the first put leaves, so that nothing moves while it travels
    let is_put = rows
        .request
        .as_ref()
        .is_some_and(|it| Label::of_request(&it.asked).purpose == Purpose::Put);
    let has_past = rows.rows.iter().flat_map(|row| &row.store).any(|it| it.count > 0);
    if key_count == 0 || rows.keys.is_empty() || !(is_put || has_past) {
        return Vec::new();
    }

    // below the most wanted key, the order doesn't change with each write
    let mut keys = Vec::from_iter(rows.keys.iter().take(key_count).cloned());
    keys[1..].order();
    let owners = owners(rows, source, pins);
    let read = |(_, row): &(&Sheet, &Row)| StoreView::read(rows, row, source, members, &keys);
    let mut stores = Vec::from_iter(owners.iter().filter_map(read));

    let world = source.timeline.world();
    for (at, store) in stores.iter_mut().enumerate().filter(|(_, it)| it.keys.is_ok()) {
        // the first store also speaks for the sides that have none
        let speaker = |id| owners.iter().position(|(sheet, _)| sheet.members.contains(&id));
        let others = rows.rows.iter().filter(|it| it.member.has_seat());
        let others = others.filter(|it| it.member.id != store.member);
        let others = others.filter(|it| speaker(it.member.id).unwrap_or(0) == at);
        store.others = others.map(|it| (it.member.id, store.difference(world, it))).collect();
        store.is_alone = owners.len() == 1;

        let own = store.keys.as_ref().map_or(0, |keys| keys.revision);
        store.newer = owners.iter().find_map(|(_, row)| match store.difference(world, row)? {
            Difference::Revision(revision) if revision > own => Some((row.member.id, revision)),
            Difference::Revision(_)
            | Difference::Compaction(_)
            | Difference::NotRunning
            | Difference::Starting
            | Difference::OtherCluster => None,
        });
    }
    stores
}

/// Returns one member for each of at most two sides.
fn owners<'a>(rows: &'a Rows, source: &Source, pins: &Pins) -> Vec<(&'a Sheet, &'a Row)> {
    let seated = |id: MachineId| rows.row(id).filter(|row| row.member.has_seat());
    let sheet_of =
        |row: &Row| rows.network.sheets.iter().find(|it| it.members.contains(&row.member.id));

    // the owner stays whatever happens to it, because a change would look like a change of the keys
    let chosen = [source.choice.store, pins.member].into_iter().flatten();
    let last_asked = source.frame.request.map(|(_, member)| member);
    let wanted = chosen.chain(rows.outlook.asked.iter().copied()).chain(last_asked);
    let wanted = wanted.filter_map(seated);
    let running = |row: &&Row| row.member.revision.is_some();

    let mut sheets = Vec::from_iter(&rows.network.sheets);
    sheets.order_by_key(|sheet| Reverse(sheet.members.len()));
    let rest = sheets.into_iter().filter_map(|sheet| {
        // on a cut ring, the last member is nearest to its store
        let mut members = Vec::from_iter(sheet.members.iter().copied().filter_map(seated));
        if rows.network.sheets.len() > 1 {
            members.reverse();
        }
        members.iter().copied().find(running).or(members.first().copied())
    });

    // your side comes first, and then the largest other one, each with its most wanted member
    let first = wanted.clone().chain(rest.clone()).next();
    let second = rest.clone().find(|row| sheet_of(row) != first.and_then(sheet_of));
    let sides = [first, second].into_iter().flatten().filter_map(|row| {
        let sheet = sheet_of(row)?;
        Some((sheet, wanted.clone().find(|it| sheet_of(it) == Some(sheet)).unwrap_or(row)))
    });
    sides.collect()
}

/// Returns the keys of the last request that has any. A load has none.
pub(crate) fn asked_keys(timeline: &Timeline, store: &Store) -> Vec<Bytes> {
    let actions = recent_acts(timeline).map(|act| &act.action);
    let requests = actions.take_while(|it| !matches!(it, Action::Load { .. }));
    let Some((key, end)) = requests.filter_map(Action::request).find_map(range_of) else {
        return Vec::new();
    };
    if end.is_empty() {
        return vec![key.clone()];
    }

    // a zero byte stands for the end of all keys
    let end = if *end == [0] { Bound::Unbounded } else { Bound::Excluded(end) };
    let within = store.tree().range(Bound::Included(&key[..]), end);
    within.take(KEYS).map(|(key, _)| key.clone()).collect()
}

/// Returns a request's first key, and the end of its range. That is empty for a single key.
#[expect(clippy::wildcard_enum_match_arm, reason = "no other request names keys")]
fn range_of(request: &Request) -> Option<(&Bytes, &[u8])> {
    match request {
        Request::Put(put) => Some((&put.key, &[])),
        Request::Range(range) => Some((&range.key, &range.range_end)),
        Request::DeleteRange(delete) => Some((&delete.key, &delete.range_end)),
        Request::Txn(txn) => txn.compare.first().map(|it| (&it.key, &*it.range_end)),
        Request::Watch(watch) => match watch.says.first()? {
            WatchSay::Create(create) => Some((&create.key, &create.range_end)),
            _ => None,
        },
        _ => None,
    }
}

/// Returns the revisions that tell these keys' stories: each one's last change, and then the first key's past.
pub(crate) fn telling_revisions(store: &Store, keys: &[Bytes], most: usize) -> Vec<i64> {
    let indices = keys.iter().filter_map(|key| store.key_index(key));
    let first = keys.first().and_then(|key| store.key_index(key));
    let past = first.into_iter().flat_map(|index| index.generations().rev()).flat_map(|it| {
        let puts = it.versions_up_to(store.revision()).rev().map(|(revision, _)| revision);
        Vec::from_iter(it.tombstone.into_iter().chain(puts).take(most))
    });
    indices.map(KeyIndex::modified).chain(past.take(most)).map(|it| it.main).collect()
}
