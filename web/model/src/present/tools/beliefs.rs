//! What each program has believed over time, with its lease, what etcd has held, and the faults.

use crate::{
    present::pictures::parts::label,
    state::lab::survey::{foremost, servers},
};
use engine::{
    base::{Text, Time},
    etcd::{
        etcdctl::example::{Example, Recipe, Side},
        lease::LeaseId,
    },
    lab::insight::programs,
    sim::{
        Action, ClientId, MomentId, Peer, RequestId, World,
        timeline::{Act, Timeline},
    },
    text,
};
use std::collections::VecDeque;

/// A line of the picture. `None` stands for the program `work`.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Lane {
    Fault,
    Belief(Option<Example>, ClientId),
    Etcd(Option<Example>),
}

/// A lane at one time.
#[derive(Clone, PartialEq, Debug)]
pub struct Entry {
    pub lane: Lane,
    pub text: Text,
    pub is_wrong: bool,
}

/// The lease that a program had last. It may outlive the program.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Lease {
    pub lane: Lane,
    id: LeaseId,
    /// How much of its TTL is left. `None` once it's gone.
    pub percent: Option<u64>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Sample {
    pub at: Time,
    pub entries: Vec<Entry>,
    pub leases: Vec<Lease>,
    pub compacted: i64,
    /// The commands of the programs that have a belief.
    commands: Vec<(ClientId, RequestId)>,
}

/// The samples up to the playhead. They're kept, so that each moment is only replayed once.
#[derive(Clone, Default, Debug)]
pub struct Beliefs {
    replayed: Option<(MomentId, World)>,
    samples: VecDeque<Sample>,
}

impl Beliefs {
    /// Returns the last samples since the programs that ran last have started, and one for the playhead.
    pub fn read(&mut self, timeline: &Timeline) -> Vec<Sample> {
        let cursor = timeline.cursor();
        let from = Time(timeline.now().0.saturating_sub(SPAN.0));
        let first = timeline.moments().partition_point(|moment| moment.at < from) as MomentId;
        let first = first.clamp(cursor.saturating_sub(REPLAYED_MAX), cursor);
        let kept = self.replayed.take().filter(|(at, _)| (first..=cursor).contains(at));
        let (done, mut world) = kept.unwrap_or_else(|| {
            self.samples.clear();
            (first, timeline.world_at(first))
        });
        let acts = timeline.acts();
        for moment in done + 1..=cursor {
            let act = acts.binary_search_by_key(&moment, |act| act.moment).map(|at| &acts[at]);
            match act {
                Ok(act) => _ = world.act(act.at, act.action.clone()),
                Err(_) => _ = world.advance(Time(u64::MAX)),
            }
            let at = timeline.moments()[moment as usize].at;
            if self.samples.back().is_none_or(|last| at.since(last.at) >= PITCH) {
                self.samples.push_back(Sample::new(&world, at, self.samples.back()));
            }
        }
        self.replayed = Some((cursor, world));
        self.samples.retain(|sample| sample.at >= from);
        let now = Sample::new(timeline.world(), timeline.now(), self.samples.back());
        let all = self.samples.iter().cloned().chain([now]);
        let last = all
            .clone()
            .rev()
            .map(|sample| sample.commands)
            .find(|it| !it.is_empty())
            .unwrap_or_default();
        let shown = all.skip_while(|sample| !sample.commands.iter().any(|it| last.contains(it)));
        let mut shown: Vec<Sample> = shown.collect();
        add_kills(&mut shown, acts);
        shown
    }
}

/// Adds a fault while a cancelled program is gone. That leaves nothing in the world to see.
fn add_kills(samples: &mut [Sample], acts: &[Act]) {
    for act in acts {
        let Action::Cancel { client, .. } = act.action else { continue };
        let (before, after) = samples.split_at_mut(samples.partition_point(|it| it.at < act.at));
        if !before.last().is_some_and(|sample| sample.has_program(client)) {
            continue;
        }

        // the program may need a moment to end
        let after =
            after.iter_mut().skip_while(|it| it.at < act.at + PITCH && it.has_program(client));
        for sample in after.take_while(|it| !it.has_program(client)) {
            let fault = text!("{} was killed", Peer::Client(client).to_string());
            sample.add(Lane::Fault, fault, false);
        }
    }
}

impl Sample {
    fn new(world: &World, at: Time, before: Option<&Sample>) -> Sample {
        let mut sample = Sample {
            at,
            entries: Vec::new(),
            commands: Vec::new(),
            leases: before.map_or(Vec::new(), |before| before.leases.clone()),
            compacted: foremost(world).map_or(0, |server| server.store().compact_revision()),
        };
        if let Some(fault) = fault(world) {
            sample.add(Lane::Fault, fault, false);
        }
        for seen in programs::all(world) {
            let Example { recipe, side } = seen.example;
            if side != Side::Caller {
                sample.add(
                    Lane::Belief(Some(seen.example), seen.client),
                    seen.believes,
                    seen.fails,
                );
            }
            // what a lock's program finds in etcd is about itself, and both caches read the same keys
            let side = if recipe == Recipe::Cache { Side::Caller } else { side };
            if recipe != Recipe::Lock {
                sample.add(Lane::Etcd(Some(Example { recipe, side })), seen.holds, false);
            }
        }
        sample.add_leases_and_workers(world);
        for lease in &mut sample.leases {
            lease.percent = percent(world, lease, at);
        }
        sample
    }

    pub fn entry(&self, lane: Lane) -> Option<&Entry> {
        self.entries.iter().find(|entry| entry.lane == lane)
    }

    fn has_program(&self, client: ClientId) -> bool {
        self.commands.iter().any(|(runner, _)| *runner == client)
    }

    fn add(&mut self, lane: Lane, text: Text, is_wrong: bool) {
        if self.entry(lane).is_none() {
            self.entries.push(Entry { lane, text, is_wrong });
        }
    }

    fn add_leases_and_workers(&mut self, world: &World) {
        for client in world.clients() {
            for (command, program) in
                client.commands().filter_map(|(id, running)| Some((id, running.program()?)))
            {
                if let Some(running) =
                    program.example().filter(|it| it.example.side != Side::Caller)
                {
                    self.commands.push((client.id, command));
                    self.hold(Lane::Belief(Some(running.example), client.id), running.lease);
                }
                let Some((claim, server)) = program.claim().zip(foremost(world)) else { continue };
                let lane = Lane::Belief(None, client.id);
                self.commands.push((client.id, command));
                self.hold(lane, claim.lease);
                let is_lost = server.lessor().lookup(claim.lease).is_none();
                match claim.read {
                    Some(number) => {
                        self.add(lane, text!("My lock: I'll write {}.", number + 1), is_lost)
                    }
                    None => self.add(lane, text!("I'm waiting for my turn."), false),
                }
                let store = server.store();
                let row = store.key_index(&claim.counter).and_then(|it| store.row(it.modified()));
                let count = row.map_or(text!("nothing"), |row| {
                    format!("{} = {}", label::key(&claim.counter), label::value(&row.kv.value))
                        .into()
                });
                self.add(Lane::Etcd(None), count, false);
            }
        }
    }

    fn hold(&mut self, lane: Lane, id: LeaseId) {
        if id != 0 && !self.leases.iter().any(|lease| lease.id == id) {
            self.leases.retain(|lease| lease.lane != lane);
            self.leases.push(Lease { lane, id, percent: Some(100) });
        }
    }
}

/// Only the leader counts, so without one a lease keeps what it had.
fn percent(world: &World, lease: &Lease, now: Time) -> Option<u64> {
    let newest = servers(world).max_by_key(|server| server.applied());
    if let Some(server) = newest {
        server.lessor().lookup(lease.id)?;
    }
    let counted = || {
        let machine = world.machine(world.leader()?)?;
        let held = machine.server.as_ref()?.lessor().lookup(lease.id)?;
        let left = held.expiry?.since(machine.clock(now));
        Some((left.us() / 10_000 / held.ttl.max(1) as u64).min(100))
    };
    counted().or(lease.percent)
}

/// Names the first client or member that is paused, down, or cut off from all members.
fn fault(world: &World) -> Option<Text> {
    let is_cut_off = |peer: Peer| {
        let mut others =
            world.machines().map(|it| Peer::Member(it.id)).filter(|it| *it != peer).peekable();
        others.peek().is_some() && others.all(|other| world.network().is_cut(peer, other))
    };
    let clients = world.clients().map(|it| (Peer::Client(it.id), it.is_paused(), true));
    let members = world.machines().map(|it| (Peer::Member(it.id), it.is_paused(), it.is_up()));
    clients.chain(members).find_map(|(peer, is_paused, is_up)| {
        if !is_up {
            Some(text!("{} is down", peer.to_string()))
        } else if is_paused {
            Some(text!("{} is frozen", peer.to_string()))
        } else {
            is_cut_off(peer).then(|| text!("{} is cut off", peer.to_string()))
        }
    })
}

/// The time that is shown at most, and the time between two samples.
const SPAN: Time = Time::from_ms(30_000);
const PITCH: Time = Time::from_ms(100);
/// A busy cluster gets a shorter axis.
const REPLAYED_MAX: MomentId = 8000;

#[cfg(test)]
mod tests {
    use super::*;
    use engine::{lab::script::run_line, sim::Scenario};

    #[test]
    fn a_belief_turns_wrong_when_its_lease_ends_during_the_fault() {
        let mut timeline = Timeline::new(Scenario::new(3, 7));
        let mut beliefs = Beliefs::default();
        for line in [
            "run until leader; run 1s; c2: program discovery a; run 2s",
            "isolate c2; run 8s",
            "heal; run 1s",
        ] {
            run_line(&mut timeline, line);
            beliefs.read(&timeline);
        }
        let samples = beliefs.read(&timeline);
        assert_eq!(samples, Beliefs::default().read(&timeline), "reading in parts changes nothing");
        let lane = Lane::Belief(Some(Example { recipe: Recipe::Discovery, side: Side::A }), 2);
        let phases = samples.iter().filter_map(|sample| {
            let has_lease = sample.leases.first()?.percent.is_some();
            Some((sample.entry(Lane::Fault).is_some(), has_lease, sample.entry(lane)?.is_wrong))
        });
        let mut phases: Vec<_> = phases.collect();
        phases.dedup();
        assert_eq!(
            phases,
            [(false, true, false), (true, true, false), (true, false, true), (false, false, true)]
        );
    }

    #[test]
    fn a_program_that_was_killed_is_a_fault_until_programs_run_again() {
        for again in ["c2", "c3"] {
            let mut timeline = Timeline::new(Scenario::new(3, 7));
            let mut beliefs = Beliefs::default();
            let faults = [
                "run until leader; run 1s; c2: program discovery a; run 2s",
                "cancel c2; run 1s",
                &format!("{again}: program discovery a; run 1s"),
            ]
            .map(|line| {
                run_line(&mut timeline, line);
                Some(beliefs.read(&timeline).last()?.entry(Lane::Fault)?.text.to_string())
            });

            assert_eq!(faults, [None, Some("c2 was killed".into()), None]);
        }
    }
}
