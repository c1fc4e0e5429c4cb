//! The idea of each challenge, written a second time. These read the members' logs and stores and
//! what the clients hold, while a goal reads clauses and traces.

use account::survey::servers;
use engine::{
    base::{Bytes, Index, MachineId, Term, Time},
    etcd::{
        mvcc::KeyValue,
        raft::Entry,
        server::{EntryData, EtcdServer, Request, Response},
    },
    lab::script::leader,
    sim::{Action, ClientId, Peer, RequestId, World, timeline::Timeline},
};
use std::collections::{BTreeMap, BTreeSet};

/// Sees the run after each moment, and returns true once the idea is carried out.
pub type Idea = Box<dyn FnMut(&Timeline) -> bool>;

pub fn of_challenge(number: usize, start: &Timeline) -> Idea {
    let world = start.world();
    match number {
        1 => log_grows(world),
        2 => writes_again(world),
        3 => avoids_slow_disk(world),
        4 => extends_lease(start),
        5 => replaces_deaf_leader(),
        6 => reads_stale_value(),
        7 => keeps_version(world),
        8 => drops_write(world),
        9 => Box::new(|run| {
            leading(run.world()).is_some_and(|it| it.store().key_index(b"pet").is_none())
        }),
        10 => watches_past(),
        11 => stops_halfway(world),
        12 => saves_figure_8(world),
        _ => panic!("challenge {number} has no idea"),
    }
}

fn server(world: &World, member: u64) -> Option<&EtcdServer> {
    world.machine(MachineId(member))?.server.as_ref()
}

fn leading(world: &World) -> Option<&EtcdServer> {
    server(world, leader(world)?.0)
}

fn stored(server: &EtcdServer, key: &str) -> Option<KeyValue> {
    let index = server.store().key_index(key.as_bytes()).filter(|index| index.is_live())?;
    Some(server.store().row(index.modified())?.kv.clone())
}

fn has(server: &EtcdServer, key: &str, value: &str) -> bool {
    stored(server, key).is_some_and(|kv| &*kv.value == value.as_bytes())
}

fn last_index(world: &World) -> Index {
    servers(world).map(|it| it.raft().raft.raft_log.last_index()).max().unwrap_or(0)
}

fn entries_after(server: &EtcdServer, index: Index) -> impl Iterator<Item = &Entry> {
    let log = &server.raft().raft.raft_log;
    (index + 1..=log.last_index()).filter_map(|index| log.entry(index).ok())
}

fn has_entry(server: &EtcdServer, (index, term): (Index, Term)) -> bool {
    server.raft().raft.raft_log.entry(index).is_ok_and(|entry| entry.term == term)
}

fn request(entry: &Entry) -> Option<Request> {
    let Ok(EntryData::Request(internal)) = EntryData::decode(entry) else { return None };
    Some(internal.request)
}

fn is_write(entry: &Entry) -> bool {
    matches!(request(entry), Some(Request::Put(_) | Request::DeleteRange(_) | Request::Txn(_)))
}

fn is_put(entry: &Entry, key: &str, value: &str) -> bool {
    matches!(request(entry), Some(Request::Put(put))
        if &*put.key == key.as_bytes() && &*put.value == value.as_bytes())
}

/// Notes when each entry first stood in a log, if it's of the wanted kind.
struct Arrivals {
    after: Index,
    seen: BTreeSet<(Index, Term)>,
    times: BTreeMap<(Index, Term), Time>,
}

impl Arrivals {
    fn new(start: &World) -> Arrivals {
        Arrivals { after: last_index(start), seen: BTreeSet::new(), times: BTreeMap::new() }
    }

    fn look(&mut self, run: &Timeline, is_wanted: fn(&Entry) -> bool) {
        for entry in servers(run.world()).flat_map(|it| entries_after(it, self.after)) {
            if self.seen.insert((entry.index, entry.term)) && is_wanted(entry) {
                self.times.insert((entry.index, entry.term), run.now());
            }
        }
    }
}

fn log_grows(start: &World) -> Idea {
    let length = last_index(start);
    let revision = leading(start).expect("a leader").store().revision();
    let mut has_changed = false;
    Box::new(move |run| {
        has_changed |= servers(run.world()).any(|it| it.store().revision() > revision);
        !has_changed && servers(run.world()).any(|it| it.applied() > length)
    })
}

fn writes_again(start: &World) -> Idea {
    let pet = server(start, 1).and_then(|n1| stored(n1, "pet")).expect("n1 has the pet");
    let mut was_forced = false;
    Box::new(move |run| {
        was_forced |=
            matches!(action(run), Some(Action::Restart { how, .. }) if how.force_new_cluster);

        leading(run.world()).is_some_and(|leader| {
            let is_alone = was_forced && leader.raft().raft.tracker.config.voters.ids().len() == 1;
            // a member that has applied as much mustn't have another pet
            let agree = servers(run.world()).all(|it| {
                it.applied() != leader.applied() || stored(it, "pet") == stored(leader, "pet")
            });
            !is_alone && agree && leader.store().revision() > pet.mod_revision
        })
    })
}

/// Returns the action of the present moment.
fn action(run: &Timeline) -> Option<&Action> {
    let acts = run.acts();
    Some(&acts[acts.binary_search_by_key(&run.cursor(), |act| act.moment).ok()?].action)
}

fn avoids_slow_disk(start: &World) -> Idea {
    let disk = |world: &World| world.machine(MachineId(1)).and_then(|machine| machine.fsync);
    let (slow, mut arrivals) = (disk(start), Arrivals::new(start));
    let (mut was_repaired, mut was_fast) = (false, false);
    Box::new(move |run| {
        was_repaired |= disk(run.world()) != slow;
        arrivals.look(run, |entry| is_put(entry, "size", "7"));
        was_fast |= arrivals.times.iter().any(|(entry, appended)| {
            run.now().since(*appended) <= Time::from_ms(300)
                && servers(run.world()).any(|it| it.applied() >= entry.0 && has_entry(it, *entry))
        });
        was_fast && !was_repaired && leading(run.world()).is_some_and(|it| has(it, "size", "7"))
    })
}

fn extends_lease(start: &Timeline) -> Idea {
    // only a leader has these
    let expiries = |world: &World| {
        let leases = servers(world).flat_map(|server| {
            server.lessor().leases().into_iter().map(move |lease| (server.id(), lease))
        });
        BTreeMap::from_iter(leases.filter_map(|(id, lease)| Some(((id, lease.id), lease.expiry?))))
    };
    let pet = stored(leading(start.world()).expect("a leader"), "pet").expect("a pet");
    let mut before = expiries(start.world());
    let (mut has_cheated, mut is_extended) = (false, false);

    Box::new(move |run| {
        let (world, now) = (run.world(), expiries(run.world()));
        for (counter, _) in now.iter().filter(|(it, expiry)| before.get(it) != Some(expiry)) {
            // a leader counts again after each empty entry, and not only after its first
            let mut requests = world.clients().flat_map(|client| client.requests.values());
            has_cheated |= requests.any(
                |it| matches!(&it.request, Request::LeaseKeepAlive(renew) if renew.id == counter.1),
            );
            is_extended |= counter.1 == pet.lease;
        }
        before = now;

        has_cheated |= matches!(action(run), Some(Action::Crash { .. }));
        // a removed member stops by itself, but that's no crash
        has_cheated |=
            world.machines().any(|it| it.died.as_ref().is_some_and(|why| !why.contains("removed")));
        let network = world.network();
        has_cheated |= network.groups().is_some() || network.cuts().count() > 0;
        has_cheated |= network.is_lossy() || network.holds().count() > 0;
        has_cheated |= servers(world).any(|it| stored(it, "pet").as_ref() != Some(&pet));
        is_extended && !has_cheated && leading(world).is_some()
    })
}

fn replaces_deaf_leader() -> Idea {
    let mut has_heard = false;
    Box::new(move |run| {
        let world = run.world();
        let n1 = Peer::Member(MachineId(1));
        has_heard |=
            [2, 3].iter().any(|id| !world.network().is_cut(Peer::Member(MachineId(*id)), n1));
        !has_heard
            && [2, 3].iter().all(|id| server(world, *id).is_some_and(|it| has(it, "pet", "dog")))
    })
}

fn reads_stale_value() -> Idea {
    // the newest change of `pet` in any store so far, and whether it has left dog there
    let mut newest = (0, true);
    let mut late_gets: BTreeSet<(ClientId, RequestId)> = BTreeSet::new();
    let mut seen = BTreeSet::new();
    Box::new(move |run| {
        for server in servers(run.world()) {
            let index = server.store().key_index(b"pet");
            let revision = index.map_or(0, |index| index.modified().main);
            if revision > newest.0 {
                newest = (revision, has(server, "pet", "dog"));
            }
        }

        for client in run.world().clients() {
            for open in client.requests.values() {
                let is_get = matches!(&open.request, Request::Range(get) if get.revision == 0);
                if is_get && seen.insert((client.id, open.id)) && !newest.1 {
                    late_gets.insert((client.id, open.id));
                }
            }
        }

        // if dog is back by now, the answer isn't an old one
        if newest.1 {
            late_gets.clear();
        }
        late_gets.iter().any(|(client, get)| {
            matches!(run.outcome(*client, *get), Some(Ok(Response::Range(answer)))
                if answer.kvs.iter().any(|kv| &*kv.key == b"pet" && &*kv.value == b"dog"))
        })
    })
}

fn keeps_version(start: &World) -> Idea {
    let loaded = stored(leading(start).expect("a leader"), "pet").expect("a pet");
    Box::new(move |run| {
        leading(run.world()).and_then(|server| stored(server, "pet")).is_some_and(|pet| {
            pet.version == loaded.version
                && pet.create_revision > loaded.create_revision
                && &*pet.value == b"bee"
        })
    })
}

fn drops_write(start: &World) -> Idea {
    let mut arrivals = Arrivals::new(start);
    let mut held = BTreeSet::new();
    Box::new(move |run| {
        arrivals.look(run, is_write);
        let mut is_dropped = false;
        for machine in run.world().machines() {
            let Some(server) = &machine.server else { continue };
            for entry in arrivals.times.keys() {
                // a crash may lose an entry too, but no leader has replaced it then
                let copy = (machine.id, machine.incarnation, *entry);
                if has_entry(server, *entry) {
                    held.insert(copy);
                } else {
                    is_dropped |= held.contains(&copy);
                }
            }
        }
        is_dropped
    })
}

/// The newest change of each key in any store so far.
#[derive(Clone, Default)]
struct Newest(BTreeMap<Bytes, i64>);

impl Newest {
    fn look(&mut self, world: &World) {
        for (key, index) in servers(world).flat_map(|server| server.store().key_indices()) {
            let newest = self.0.entry(key.clone()).or_default();
            *newest = index.modified().main.max(*newest);
        }
    }

    fn of(&self, key: &Bytes) -> i64 {
        self.0.get(key).copied().unwrap_or(0)
    }
}

fn watches_past() -> Idea {
    let mut newest = Newest::default();
    let mut watches: BTreeMap<(ClientId, RequestId), Newest> = BTreeMap::new();
    Box::new(move |run| {
        newest.look(run.world());
        run.world().clients().any(|client| {
            client.requests.values().any(|open| {
                let known = watches.entry((client.id, open.id)).or_insert_with(|| newest.clone());
                open.stream.arrived().iter().any(|response| {
                    matches!(response, Response::Watch(response) if response.events.iter().any(|event| {
                        (&*event.kv.key, &*event.kv.value) == (b"pet", b"yak")
                            && event.kv.mod_revision <= known.of(&event.kv.key)
                    }))
                })
            })
        })
    })
}

fn stops_halfway(start: &World) -> Idea {
    let mut arrivals = Arrivals::new(start);
    let mut committed = BTreeSet::new();
    Box::new(move |run| {
        arrivals.look(run, is_write);
        arrivals.times.iter().any(|(entry, appended)| {
            let knows = |it: &EtcdServer| it.raft().raft.raft_log.committed >= entry.0;
            if servers(run.world()).any(|it| knows(it) && has_entry(it, *entry)) {
                committed.insert(*entry);
            }
            !committed.contains(entry) && run.now().since(*appended) >= Time::from_ms(1000)
        })
    })
}

fn saves_figure_8(start: &World) -> Idea {
    let old_leader = server(start, 3).expect("n3 is running");
    let dog = entries_after(old_leader, 0).find(|entry| is_put(entry, "pet", "dog"));
    let dog = dog.map(|entry| (entry.index, entry.term)).expect("n3 has the write");
    let mut is_wiped = false;
    Box::new(move |run| {
        is_wiped |= matches!(action(run), Some(Action::Wipe { member: MachineId(5), .. }));
        let has_old_write =
            |n5: &EtcdServer| has_entry(n5, dog) && n5.applied() >= dog.0 && has(n5, "pet", "dog");
        !is_wiped
            && server(run.world(), 3).is_none()
            && server(run.world(), 5).is_some_and(has_old_write)
    })
}
