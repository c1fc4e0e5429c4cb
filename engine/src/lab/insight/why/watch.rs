//! Explains why a watch gets no events.

use super::between::ms_until;
use crate::{
    base::NOWHERE,
    etcd::{
        etcdctl::watching::One,
        mvcc::{Watcher, WatcherId},
        server::{EtcdServer, WatchCreateRequest},
    },
    lab::insight::{Answer, Fact, Missing, Question},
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
pub fn hears(world: &World, client: ClientId, id: RequestId, number: u64) -> Answer {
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
    let machine = world.machine(waiting.member);
    let member = world.name(world.member_at(waiting.member));
    let Some(server) = machine.and_then(|machine| machine.server.as_ref()) else {
        return vec![Fact::MemberDown { member }];
    };
    let network = world.network();
    let link = [
        (network.is_cut(here, there), Missing::CutTo),
        (network.is_cut(there, here), Missing::CutFrom),
        (network.is_held(here, there) || network.is_held(there, here), Missing::Held),
    ];
    if let Some((_, why)) = link.into_iter().find(|(stands_in_the_way, _)| *stands_in_the_way) {
        return vec![Fact::Missing { member, why }];
    }
    let on_its_way = world.packets().find(|packet| packet.to == here && packet.from == there);
    if let Some(packet) = on_its_way {
        return vec![Fact::ReplyOnTheWay { member, ms: ms_until(world, packet.due) }];
    }
    if one.watch_id.is_none() {
        let request = world.packets().find(|packet| packet.from == here && packet.to == there);
        let fact = request.map_or(Fact::NotConnected { client }, |packet| Fact::RequestOnTheWay {
            member,
            ms: ms_until(world, packet.due),
        });
        return vec![fact];
    }
    let revision = server.store().revision();
    let newest = world.machines().filter_map(|machine| machine.server.as_ref());
    let newest = newest.map(|server| server.store().revision()).max().unwrap_or(revision);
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
    let mine = watches
        .streams()
        .find(|(_, stream)| stream.to.caller == caller && waiting.on_wire() == stream.to.request);
    let (stream, _) = mine?;
    let mut all = watches.watchable().watchers();
    all.find(|(_, it)| it.stream == stream && Some(it.watch_id) == one.watch_id)
}

/// Formats the keys of a watch: `a`, or a range such as `[a, b)`.
fn keys(create: &WatchCreateRequest) -> String {
    let text = |key: &[u8]| String::from_utf8_lossy(key).into_owned();
    match &*create.range_end {
        [] => text(&create.key),
        [0] => format!("[{}, ∞)", text(&create.key)),
        end => format!("[{}, {})", text(&create.key), text(end)),
    }
}
