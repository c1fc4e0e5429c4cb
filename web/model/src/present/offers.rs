//! The few things to try in each close-up. Each is a few ordinary commands.

use crate::{
    present::prepared::PreparedCommand,
    state::{
        lab::{
            Lab,
            clock::wait::LONGEST,
            composer::{Composer, Condition, LeaseRequest, mod_revision, requests},
            experiment::Shortcut,
        },
        msg::GestureMsg,
    },
};
use account::{
    Part,
    survey::{
        SLOW_FSYNC, has_slow_disk, is_removed, is_running_voter, leader, needs_login, reaches,
        recent_acts, renewer,
    },
};
use engine::{
    etcd::{mvcc::Store, server::EtcdServer},
    lab::script::{TERMINAL, syntax::print},
    sim::{Action, DiskFile, Machine, World},
};
use figures::{
    gesture::{Verb, subject::seconds_left},
    options::Choice,
    read::{
        closeup::{
            key_read::KeyRead,
            lifetime::seconds,
            records::{Record, RecordKind, Segment, SegmentView},
            wal_index::WalIndex,
        },
        inside::watchers::{Cursor, Group},
    },
};
use std::collections::BTreeSet;

/// In seconds: the TTL of an offered lease, and how long it runs down before a keepalive is offered.
const TTL: i64 = 10;
const WAIT_SECONDS: i64 = 4;
/// A watch from the past has this many revisions to catch up on.
const PAST_REVISIONS: i64 = 3;
/// A record ends with less padding than this, so the byte before that is data.
const RECORD_ALIGNMENT: u64 = 8;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OfferKind {
    Write,
    Restart,
    SlowFollower,
    FastFollower,
    HandOver,
    TakeOver,
    CrashLeader,
    FillSegment,
    Snapshot,
    PowerCut,
    FlipBit,
    FlipBack,
    Delete,
    Recreate,
    Compact,
    FillPages,
    Defragment,
    Watch,
    WatchPast,
    StopReading,
    FillQueue,
    ReadAgain,
    Grant,
    Attach,
    LetTimePass,
    KeepAlive,
    Revoke,
    SkipToEnd,
    Race,
    RaceAgain,
}

struct Offers<'a> {
    lab: &'a Lab,
    world: &'a World,
    machine: &'a Machine,
    choice: &'a Choice,
}

pub fn offers(
    lab: &Lab,
    machine: &Machine,
    part: Part,
    choice: &Choice,
    index: &mut WalIndex,
) -> Vec<PreparedCommand> {
    let world = lab.timeline().world();
    // a live cluster's keys and clock belong to its programs
    if lab.is_live() || is_removed(world, machine.id) {
        return Vec::new();
    }

    let offers = Offers { lab, world, machine, choice };
    let can_write =
        leader(world).is_some() && !needs_login(world) && is_running_voter(world, machine.id);
    let found = match (part, &machine.server) {
        (Part::Wal, _) => return offers.of_wal(index).into_iter().flatten().collect(),
        (_, None) => [Some(offers.power()), None, None],
        _ if !can_write => return Vec::new(),
        (Part::Raft, Some(server)) => offers.of_raft(server),
        (Part::KeyIndex, Some(server)) => offers.of_key_index(server.store()),
        (Part::Database, Some(server)) => offers.of_database(server.store()),
        (Part::Watchers, Some(server)) => offers.of_watchers(server),
        (Part::Leases, Some(server)) => offers.of_leases(server),
        (Part::Txn, Some(_)) => [Some(offers.race()), None, None],
    };
    found.into_iter().flatten().collect()
}

fn script(kind: OfferKind, setup: String, line: String) -> PreparedCommand {
    PreparedCommand::in_close_up(kind, GestureMsg::Script { setup, line })
}

fn command(kind: OfferKind, line: String) -> PreparedCommand {
    script(kind, String::new(), line)
}

impl Offers<'_> {
    /// Returns a request for your key at the open member.
    fn request(&self, verb: Verb) -> Composer {
        self.lab.composer.with_verb(verb).at_member(Some(self.machine.id))
    }

    fn line(&self, request: &Composer) -> String {
        request.command(self.lab.timeline())
    }

    fn send(&self, kind: OfferKind, request: &Composer) -> PreparedCommand {
        command(kind, self.line(request))
    }

    fn shortcut(&self, kind: OfferKind, shortcut: Shortcut) -> Option<PreparedCommand> {
        let offer = PreparedCommand::in_close_up(kind, GestureMsg::Shortcut(shortcut));
        shortcut.is_possible(self.lab).then_some(offer)
    }

    fn power(&self) -> PreparedCommand {
        let member = self.machine.id;
        if self.machine.is_up() {
            command(OfferKind::PowerCut, format!("crash {member}"))
        } else {
            command(OfferKind::Restart, format!("restart {member}"))
        }
    }

    fn of_raft(&self, server: &EtcdServer) -> [Option<PreparedCommand>; 3] {
        let put = self.request(Verb::Put);
        let write = Some(self.send(OfferKind::Write, &put));
        let Some(leader) = leader(self.world) else { return [write, None, None] };
        let is_voter = |it: &&Machine| {
            server.cluster().members().any(|member| member.id == it.member())
                && !server.cluster().is_learner(it.member())
                && it.id != leader.id
                && reaches(self.world, leader, it)
        };
        let move_to = |kind, to: &Machine| {
            command(kind, format!("move-leader {:x} --endpoints={}", to.member(), leader.id))
        };
        if leader.id != self.machine.id {
            let take_over =
                is_voter(&self.machine).then(|| move_to(OfferKind::TakeOver, self.machine));
            return [
                write,
                take_over,
                self.shortcut(OfferKind::CrashLeader, Shortcut::CrashLeader),
            ];
        }

        let followers: Vec<&Machine> = self.world.machines().filter(is_voter).collect();
        let speed = followers.last().map(|follower| {
            let set =
                |(min, max)| print::readable(&Action::Fsync { member: follower.id, min, max });
            if has_slow_disk(follower) {
                command(OfferKind::FastFollower, set(self.world.scenario().timings.fsync))
            } else {
                script(OfferKind::SlowFollower, set((SLOW_FSYNC, SLOW_FSYNC)), self.line(&put))
            }
        });
        [write, speed, followers.first().map(|it| move_to(OfferKind::HandOver, it))]
    }

    fn of_wal(&self, index: &mut WalIndex) -> [Option<PreparedCommand>; 4] {
        let fill = self.shortcut(OfferKind::FillSegment, Shortcut::FillSegment(self.machine.id));
        let snapshot = self.shortcut(OfferKind::Snapshot, Shortcut::TakeSnapshot(self.machine.id));
        [fill, snapshot, Some(self.power()), self.flip(index)]
    }

    /// Damages the newest entry that is on the disk, or undoes that.
    fn flip(&self, index: &mut WalIndex) -> Option<PreparedCommand> {
        let (member, names) = (self.machine.id, self.world.names());
        let files = SegmentView::all(self.machine);
        // only the newest segment can be damaged
        if self.choice.of.is_some_and(|seq| files.last().is_some_and(|it| it.seq != seq)) {
            return None;
        }

        let segment = Segment::read(self.machine, &files, None, index)?;
        let mut records = (0..segment.total).rev().filter_map(|at| segment.record(at, &names));
        let is_safe = |it: &Record| it.offset + it.len <= segment.view.durable;
        let record = records.find(|it| {
            it.kind() == RecordKind::Damaged || it.kind() == RecordKind::Entry && is_safe(it)
        })?;
        if record.kind() == RecordKind::Damaged {
            // a second flip at the same place has undone the first
            let mut flipped = BTreeSet::new();
            for act in recent_acts(self.lab.timeline()) {
                if let Action::Flip { member: at, file: DiskFile::Wal, offset } = act.action
                    && at == member
                    && !flipped.insert(offset)
                {
                    flipped.remove(&offset);
                }
            }
            let offset = flipped.range(record.offset..).next()?;
            return Some(command(OfferKind::FlipBack, format!("flip {member} wal {offset}")));
        }

        let setup = if self.machine.is_up() { format!("crash {member}") } else { String::new() };
        Some(script(
            OfferKind::FlipBit,
            setup,
            format!("flip {member} wal {}", record.offset + record.len - RECORD_ALIGNMENT),
        ))
    }

    fn compact(&self, store: &Store, revision: i64) -> Option<PreparedCommand> {
        let request = self.request(Verb::Compact).at_revision(Verb::Compact, revision);
        (revision > store.compact_revision().max(1))
            .then(|| self.send(OfferKind::Compact, &request))
    }

    fn of_key_index(&self, store: &Store) -> [Option<PreparedCommand>; 3] {
        let Some(read) = KeyRead::new(store, self.choice, requests(self.lab.timeline()).next())
        else {
            return [Some(self.send(OfferKind::Write, &self.request(Verb::Put))), None, None];
        };
        let send = |kind, verb| {
            self.send(kind, &Composer { key: Some(read.key.clone()), ..self.request(verb) })
        };
        let is_live = read.index.is_live();
        [
            Some(send(if is_live { OfferKind::Write } else { OfferKind::Recreate }, Verb::Put)),
            is_live.then(|| send(OfferKind::Delete, Verb::Delete)),
            self.compact(store, read.at),
        ]
    }

    fn of_database(&self, store: &Store) -> [Option<PreparedCommand>; 3] {
        [
            Some(command(
                OfferKind::FillPages,
                "load 200/s put --keys=1 --size=1000 --for=90ms".into(),
            )),
            self.compact(store, store.revision()),
            Some(command(OfferKind::Defragment, format!("defrag --endpoints={}", self.machine.id))),
        ]
    }

    fn of_watchers(&self, server: &EtcdServer) -> [Option<PreparedCommand>; 3] {
        let (store, put) = (server.store(), self.request(Verb::Put));
        let oldest = store.compact_revision().max(2);
        let last_change =
            store.key_index(&put.key(self.lab.timeline())).map_or(0, |it| it.modified().main);
        let watch = if last_change < oldest {
            self.send(OfferKind::Watch, &self.request(Verb::Watch))
        } else {
            let start = oldest.max(last_change + 1 - PAST_REVISIONS);
            self.send(OfferKind::WatchPast, &put.at_revision(Verb::Watch, start))
        };

        // pausing your own client would take the prompt from you
        let all = server.watches().watchable();
        let ids = all.victims().keys().copied().chain(all.watchers().map(|(id, _)| id).last());
        let watcher = ids.filter_map(|id| Cursor::new(server, id)).find(|it| it.client != TERMINAL);
        let slow = watcher.and_then(|Cursor { client, group, .. }| {
            if group == Group::Victim {
                return self.shortcut(OfferKind::ReadAgain, Shortcut::ReadAgain(client));
            }
            self.shortcut(OfferKind::StopReading, Shortcut::StopReading(client)).or_else(|| {
                self.shortcut(OfferKind::FillQueue, Shortcut::FillBuffer(client, self.machine.id))
            })
        });
        [Some(self.send(OfferKind::Write, &put)), Some(watch), slow]
    }

    fn of_leases(&self, server: &EtcdServer) -> [Option<PreparedCommand>; 3] {
        let (timeline, lessor) = (self.lab.timeline(), server.lessor());
        let chosen = self.choice.at.and_then(|id| lessor.lookup(id));
        let Some(lease) =
            chosen.or_else(|| self.lab.steps().leases.newest_of(lessor).first().copied())
        else {
            return [
                Some(command(
                    OfferKind::Grant,
                    format!("lease grant {TTL} --endpoints={}", self.machine.id),
                )),
                None,
                None,
            ];
        };

        let request = |verb, lease_request| Composer {
            lease: Some(lease.id),
            lease_request,
            ..self.request(verb)
        };
        // in slow motion, a lease hardly runs down, and a keepalive would change nothing that you see
        let is_full = seconds_left(timeline, lease.id)
            .is_some_and(|left| left >= lease.ttl && left > WAIT_SECONDS);
        let keep = if is_full {
            PreparedCommand::in_close_up(
                OfferKind::LetTimePass,
                GestureMsg::Hurry(seconds(WAIT_SECONDS)),
            )
        } else {
            self.send(OfferKind::KeepAlive, &request(Verb::Lease, LeaseRequest::KeepAlive))
        };
        let change = if lease.keys.is_empty() {
            // the lease will delete the key, so it isn't one of yours
            let key = Some(self.lab.composer.new_key(timeline));
            self.send(
                OfferKind::Attach,
                &Composer { key, ..request(Verb::Put, LeaseRequest::default()) },
            )
        } else {
            self.send(OfferKind::Revoke, &request(Verb::Lease, LeaseRequest::Revoke))
        };
        // the leader only looks for ended leases twice a second
        let is_renewed =
            renewer(self.world, lease.id).is_some_and(|(client, _)| !client.is_paused());
        let left = seconds_left(timeline, lease.id)
            .filter(|left| !is_renewed && seconds(*left) <= LONGEST);
        [
            Some(change),
            Some(keep),
            left.map(|it| {
                PreparedCommand::in_close_up(
                    OfferKind::SkipToEnd,
                    GestureMsg::Hurry(seconds(it + 1)),
                )
            }),
        ]
    }

    fn race(&self) -> PreparedCommand {
        let member = self.machine.id;
        let request = Composer { key: Some("lock".into()), ..self.request(Verb::Txn) };
        let race = request.txn_command(self.lab.timeline(), Condition::Missing, true);
        if mod_revision(self.world, &"lock".into()) == 0 {
            return command(OfferKind::Race, race);
        }
        script(OfferKind::RaceAgain, format!("del lock --endpoints={member}"), race)
    }
}
