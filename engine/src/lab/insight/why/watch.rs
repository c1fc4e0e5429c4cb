//! Explains why a watch gets no events.

use super::between::{blocks_link, ms_until};
use crate::{
    base::{NOWHERE, quote::lossy},
    etcd::{
        etcdctl::watching::One,
        mvcc::{Watcher, WatcherId},
        server::{EtcdServer, WatchCreateRequest},
    },
    lab::insight::{Answer, Fact, Question},
    sim::{ClientId, Outstanding, Peer, RequestId, World},
};

/// Returns a question for each open watch.
pub fn questions(world: &World) -> impl Iterator<Item = Question> {
    world.clients().flat_map(|client| {
        client.requests.values().flat_map(|waiting| {
            let ask = |one: &One| Question::Watch {
                client: client.id,
                id: waiting.id,
                number: one.number,
                keys: keys(&one.create),
            };
            waiting.stream.watches().iter().map(ask)
        })
    })
}

/// Returns what keeps a watch from its next event.
pub(crate) fn hears(world: &World, client: ClientId, id: RequestId, number: u64) -> Answer {
    let waiting = world.client(client).and_then(|client| client.requests.get(&id));
    let Some(waiting) = waiting else { return Answer::default() };
    let one = waiting.stream.watches().iter().find(|one| one.number == number);
    let facts = one.map_or(Vec::new(), |one| facts(world, client, waiting, one));
    Answer { facts, ..Answer::default() }
}

fn facts(world: &World, client: ClientId, waiting: &Outstanding, one: &One) -> Vec<Fact> {
    if waiting.member == NOWHERE {
        return vec![Fact::NotConnected { client }];
    }
    let (here, there) = (Peer::Client(client), Peer::Member(waiting.member));
    let member = world.name(world.member_at(waiting.member));
    let Some(server) = world.server_at(waiting.member) else {
        return vec![Fact::MemberDown { member }];
    };
    if let Some(why) = blocks_link(world, here, there) {
        return vec![Fact::Missing { member, why }];
    }
    let on_its_way = world.packets().find(|packet| packet.to == here && packet.from == there);
    if let Some(packet) = on_its_way {
        return vec![Fact::ReplyOnTheWay { member, ms: ms_until(world, packet.due) }];
    }
    if one.watch_id.is_none() {
        let request = world.packets().find(|packet| packet.from == here && packet.to == there);
        let Some(packet) = request else { return vec![Fact::NotConnected { client }] };
        return vec![Fact::RequestOnTheWay { member, ms: ms_until(world, packet.due) }];
    }
    let revision = server.store().revision();
    let newest = world.most_applied(waiting.member).map_or(revision, |it| it.store().revision());
    let behind = (newest > revision).then_some(Fact::OldStore { member, revision, newest });
    let start = one.create.start_revision;
    let own = match watcher(server, client, waiting, one) {
        Some((_, watcher)) if watcher.is_victim => Fact::TooSlow { client },
        Some((id, watcher)) if !server.watches().watchable().synced().contains(id) => {
            Fact::CatchesUp { member, next: watcher.min_revision, revision }
        }
        _ if start > revision + 1 => Fact::BeginsLater { start, revision },
        _ => Fact::NothingWritten { since: one.heard.unwrap_or(start - 1) },
    };
    behind.into_iter().chain([own]).collect()
}

/// Returns the member's watcher for a client's watch.
fn watcher<'a>(
    server: &'a EtcdServer,
    client: ClientId,
    waiting: &Outstanding,
    one: &One,
) -> Option<(WatcherId, &'a Watcher)> {
    let caller = Peer::Client(client);
    let watches = server.watches();
    let (stream, _) = watches.streams().find(|(_, it)| it.to.is(caller, waiting.on_wire()))?;
    let mut all = watches.watchable().watchers();
    all.find(|(_, it)| it.stream == stream && Some(it.watch_id) == one.watch_id)
}

/// Formats the keys of a watch: `a`, or a range such as `[a, b)`.
fn keys(create: &WatchCreateRequest) -> String {
    match &*create.range_end {
        [] => lossy(&create.key),
        [0] => format!("[{}, ∞)", lossy(&create.key)),
        end => format!("[{}, {})", lossy(&create.key), lossy(end)),
    }
}
