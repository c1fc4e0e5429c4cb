//! Fault runs. A small cluster goes through everything that can happen to it, with every check at every moment. Then
//! all faults are repaired, and the members must agree.
//!
//! A run depends only on its seed, so a single number identifies it. `tests/sim/faults.rs` and `cargo xtask soak` run the
//! same runs. If a run fails, you can open its text in the page.
//!
//! Two violations don't fail a run, because a real etcd has them too. Both are counted. 3.5.16 sends a watch events from before a
//! start revision that it has forgotten. And while there are two alarms, members of 3.5 apply different writes, which ends the run.

use crate::{
    base::{NodeId, Release, Rng, Time},
    etcd::server::{EtcdServer, PutRequest, Quota, ReadMode, Request, RpcError},
    lab::script::{
        Command,
        share::{Shared, to_text},
    },
    sim::{
        Action, AutoCompaction, ClientError, ClientId, Moment, MomentId, Nemesis, Replacement,
        RequestId, Scenario, Upkeep, World,
        check::{Checks, Property, states::fingerprint},
        timeline::Act,
    },
};
use std::{fmt, ops::AddAssign};

/// One fault run. The caller keeps it while it's running, so that there is a text to open even after a panic.
pub struct Run {
    scenario: Scenario,
    world: World,
    checks: Checks,
    now: Time,
    /// The last moment.
    moment: MomentId,
    acts: Vec<Act>,
    /// If true, members also lose their disks without being removed from the cluster. Promises may then be broken,
    /// and the violation must name the lost disk.
    wipes: bool,
    /// What has been counted while it ran.
    totals: Totals,
}

/// Totals for one run or for many.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Totals {
    pub runs: u64,
    pub moments: u64,
    pub elections: u64,
    pub entries: u64,
    pub conf_changes: u64,
    /// Runs in which a wiped disk broke a promise.
    pub forgot: u64,
    /// Runs in which an alarm was raised.
    pub alarms: u64,
    /// Runs in which a user was denied a request.
    pub denials: u64,
    /// Runs in which a member changed its release.
    pub upgrades: u64,
    /// Responses in which 3.5.16 sent a watch events from before its start.
    pub excused: u64,
    /// Runs in which the members drifted apart while a member of 3.5 ignored one of two alarms.
    pub ignored_alarms: u64,
    /// Runs in which a member found too many learners in its rows, and only started with a higher `--max-learners`.
    pub raised_limits: u64,
}

impl Run {
    /// Creates the run with this seed. Its cluster has just started.
    pub fn new(seed: u64) -> Run {
        let mut rng = Rng::stream(seed, "soak", 0);
        let mut scenario = Scenario::new(rng.between(3, 7), seed);
        scenario.reads = match rng.below(6) {
            0 => ReadMode::Log,
            1 => ReadMode::Forward,
            _ => ReadMode::ReadIndex,
        };
        if rng.chance(500) {
            // frequent snapshots, and logs so short that a member needs a snapshot after an absence
            (scenario.snapshot_count, scenario.catch_up_entries) =
                (rng.between(2, 20), rng.between(0, 8));
        }
        if rng.chance(400) {
            // segments that are full after a few entries
            scenario.segment_bytes = rng.between(200, 20_000);
        }
        if rng.chance(300) {
            // small messages, and few of them in flight
            (scenario.max_size_per_msg, scenario.max_inflight_msgs) =
                (rng.between(1, LITTLE), rng.between(1, 4) as u32);
        }
        scenario.upkeep = Upkeep {
            auto_compaction: match rng.chance(200) {
                true => AutoCompaction::Periodic(Time::from_ms(4_000)),
                false => AutoCompaction::Off,
            },
            progress_interval: Time::from_ms(1_500),
            lease_checkpoint: rng.chance(500),
            lease_checkpoint_persist: rng.chance(500),
            ..Upkeep::default()
        };
        if is_administered(seed) && rng.chance(500) {
            scenario.upkeep.quota = Quota(rng.between(60_000, 200_000) as i64);
            scenario.upkeep.corrupt_check_time = rng.chance(500).then_some(Time::from_ms(3_000));
        }
        if is_upgraded(seed) {
            scenario.release = Release::ALL[rng.below(Release::ALL.len() as u64) as usize];
        }
        Run::of(scenario)
    }

    fn of(scenario: Scenario) -> Run {
        let (world, start) = World::new(&scenario, false);
        let mut checks = Checks::new();
        checks.observe(&world, 0, &start);
        let (now, acts) = (Time(0), Vec::new());
        let totals = Totals::default();
        Run { scenario, world, checks, now, moment: 0, acts, wipes: false, totals }
    }

    /// Creates the run with this seed, in which members also lose their disks.
    pub fn with_wipes(seed: u64) -> Run {
        Run { wipes: true, ..Run::new(seed) }
    }

    /// Runs until the end.
    ///
    /// # Errors
    /// The promise that was broken, or how the members differ.
    pub fn go(&mut self) -> Result<Totals, String> {
        let outcome = self.faults().and_then(|()| if self.wipes { Ok(()) } else { self.heal() });
        // members that have lost data or ignored an alarm may differ, also when they restart in the repair
        if self.totals.forgot == 0 && self.totals.ignored_alarms == 0 {
            outcome?;
        }
        Ok(Totals {
            runs: 1,
            moments: u64::from(self.moment),
            elections: self.checks.elections(),
            entries: self.checks.committed(),
            conf_changes: self.checks.conf_changes(),

            upgrades: self.world.machines().any(|machine| machine.releases.len() > 1).into(),
            ..self.totals
        })
    }

    /// Lets faults happen.
    fn faults(&mut self) -> Result<(), String> {
        let mut nemesis = Nemesis::new(self.scenario.seed);
        if self.scenario.max_size_per_msg <= LITTLE {
            self.found()?;
        }
        let mut users = Nemesis::create_users();
        while self.now < FAULTS {
            let pause = nemesis.pause();
            self.advance(self.now + pause)?;
            let action = nemesis.next(&self.world);
            self.act(action)?;
            if is_administered(self.scenario.seed) && self.world.leader().is_some() {
                self.note_refusals();
                let action = users.next().unwrap_or_else(|| nemesis.administer(&self.world));
                self.act(action)?;
            }
            if is_upgraded(self.scenario.seed)
                && let Some(action) = nemesis.upgrade(&self.world)
            {
                self.act(action)?;
            }
            if self.wipes
                && let Some(action) = nemesis.lose_disk(&self.world)
            {
                self.act(action)?;
            }
        }
        Ok(())
    }

    /// Notes whether there's an alarm, and whether a client's last request was denied.
    fn note_refusals(&mut self) {
        self.totals.alarms |=
            u64::from(self.world.servers().any(|server| !server.alarms().is_empty()));
        let mut outcomes = self.world.clients().filter_map(|client| client.last());
        self.totals.denials |= u64::from(outcomes.any(|(_, outcome)| {
            matches!(outcome, Err(ClientError::Rpc(RpcError::PermissionDenied)))
        }));
    }

    /// Lets time pass until every disk has the cluster's initial configuration. Raft takes this for granted: a member
    /// that has lost part of the configuration gets it again from the leader. If a message has room for only one
    /// voter and the first voter is this member, the member believes that it's a cluster of its own. etcd's messages
    /// hold 1 MiB.
    fn found(&mut self) -> Result<(), String> {
        let voters = self.scenario.members;
        let is_whole = |server: &EtcdServer| server.stable_index() >= voters;
        while !self.world.machines().all(|m| m.server.as_ref().is_some_and(is_whole)) {
            self.advance(self.now + Time::from_ms(1))?;
        }
        Ok(())
    }

    /// Repairs all faults and checks that the members agree.
    fn heal(&mut self) -> Result<(), String> {
        for action in Nemesis::mend(&self.world) {
            if !self.act(action.clone())? {
                return Err(format!(
                    "{action:?} isn't possible, although everything should be repaired now"
                ));
            }
        }
        self.settle()?;
        self.last_put()
    }

    /// Turns authentication off, frees space and disarms the alarms.
    fn free(&mut self) -> Result<(), String> {
        // the revision to compact at is only known after the delete, so each step is read when it's due
        for step in 0..Nemesis::free_cluster(&self.world).len() {
            self.act(Nemesis::free_cluster(&self.world).swap_remove(step))?;
            self.advance(self.now + Time::from_ms(1_500))?;
        }
        Ok(())
    }

    /// Lets time pass until `until`.
    fn advance(&mut self, until: Time) -> Result<(), String> {
        while let Some(due) = self.world.next_due().filter(|due| *due <= until) {
            let moment = self.world.advance(until).ok_or("a timer was due but didn't fire")?;
            let at = moment.at;
            if at != due {
                return Err(format!("the next event was due at {due}, but it came at {at}"));
            }
            self.observe(&moment)?;
            if self.moment > MOMENTS_MAX {
                return Err(format!("{MOMENTS_MAX} moments have passed, and it's only {at}"));
            }
        }
        self.now = until;
        Ok(())
    }

    /// Carries out an action. Returns false if the action makes no sense at the moment.
    fn act(&mut self, action: Action) -> Result<bool, String> {
        let Ok(moment) = self.world.act(self.now, action.clone()) else { return Ok(false) };
        self.acts.push(Act { moment: self.moment + 1, at: self.now, action });
        self.observe(&moment)?;
        Ok(true)
    }

    fn observe(&mut self, moment: &Moment) -> Result<(), String> {
        self.moment += 1;
        let violations = self.checks.observe(&self.world, self.moment, moment);
        self.totals.excused += violations.iter().filter(|it| it.is_forgotten_start).count() as u64;
        let Some(violation) = violations.iter().find(|it| !it.is_forgotten_start) else {
            return Ok(());
        };
        let has_drifted = violation.property == Property::StateMachineSafety;
        self.totals.forgot = violation.names_a_wipe.into();
        self.totals.ignored_alarms =
            (has_drifted && self.world.servers().any(EtcdServer::ignores_an_alarm)).into();
        Err(violation.to_string())
    }

    /// Lets time pass until all members agree.
    fn settle(&mut self) -> Result<(), String> {
        let is_throttled = self.scenario.max_size_per_msg <= LITTLE;
        let end = self.now + if is_throttled { SETTLED_SLOWLY } else { SETTLED };
        loop {
            for action in Nemesis::start_missing(&self.world) {
                let action = self.allow_learners(action);
                self.act(action)?;
            }
            self.advance(self.now + Time::from_ms(500))?;
            match self.difference() {
                None => return Ok(()),
                Some(difference) if self.now >= end => return Err(difference),
                Some(_) => {}
            }
        }
    }

    /// Raises `--max-learners` for a restart if the member has refused to start. 3.5.16 leaves promoted learners in its rows.
    fn allow_learners(&mut self, action: Action) -> Action {
        let Action::Restart { member, ref how } = action else { return action };
        let died = self.world.machine(member).and_then(|machine| machine.died.as_deref());
        if how.changes_setup() || !died.is_some_and(|why| why.contains("too many learner members"))
        {
            return action;
        }
        self.totals.raised_limits = 1;
        let flags = vec![format!("max-learners={}", World::MACHINES_MAX)];
        Action::Restart { member, how: Replacement { flags, ..Replacement::default() } }
    }

    /// Returns how the members of the current configuration differ; `None` if one of them is the leader and all have
    /// applied the same entries.
    fn difference(&self) -> Option<String> {
        let members = self.checks.members();
        let mut first: Option<(NodeId, String)> = None;
        for id in members {
            let machine = self.world.machine_of(id).and_then(|at| self.world.machine(at));
            let Some(server) = machine.and_then(|machine| machine.server.as_ref()) else {
                let why = machine.and_then(|machine| machine.died.clone()).unwrap_or_default();
                let name = self.world.name(id);
                return Some(format!(
                    "{name} isn't running, although everything is repaired: {why}"
                ));
            };
            let state = settled_state(server);
            let (one, theirs) = first.get_or_insert_with(|| (id, state.clone()));
            if *theirs != state {
                let [one, name] = [*one, id].map(|id| self.world.name(id));
                return Some(format!("{one} is at {theirs}; {name} is at {state}"));
            }
        }
        let leader = self.world.leader().map(|at| self.world.member_at(at));
        let leads = leader.is_some_and(|leader| self.checks.members().contains(&leader));
        (!leads).then(|| "there's no leader, although everything is repaired".to_string())
    }

    /// Checks that the repaired cluster accepts a write. The first write may fail if the leader is just handing over,
    /// or if a member is leaving.
    fn last_put(&mut self) -> Result<(), String> {
        let mut outcome = Ok(());
        for request in 1..=LAST_PUTS {
            if is_administered(self.scenario.seed) {
                self.free()?;
                // a member may have been added meanwhile, and it has to be started
                self.settle()?;
            }
            outcome = self.put(request);
            self.settle()?;
            if outcome.is_ok() {
                break;
            }
        }
        outcome
    }

    fn put(&mut self, number: RequestId) -> Result<(), String> {
        let put =
            PutRequest { key: "end".into(), value: "of the run".into(), ..Default::default() };
        let request = Request::Put(put);
        let voters = self.world.configuration().map(|config| config.voters.ids());
        let at = |id: &NodeId| self.world.machine_of(*id);
        let endpoints =
            voters.map_or(Vec::new(), |voters| voters.ids().iter().filter_map(at).collect());
        self.act(Action::Request { client: LAST, request, endpoints, timeout: None })?;
        self.advance(self.now + Time::from_ms(6_000))?;
        match self.world.client(LAST).and_then(|client| client.last()) {
            Some((id, Ok(_))) if *id == number => Ok(()),
            outcome => Err(format!("the last put: {outcome:?}")),
        }
    }

    /// Returns the run's parameters as one line.
    pub fn parameters(&self) -> String {
        let command = Command::Cluster(self.scenario.clone());
        format!("{command}; moment {}, {} actions", self.moment, self.acts.len())
    }

    /// Returns the share text, which the page can open.
    pub fn text(&self) -> String {
        let (scenario, actions) = (self.scenario.clone(), self.acts.clone());
        let (cursor, head) = (self.moment, self.moment);
        to_text(&Shared { scenario, actions, cursor, head, times: None, seen: None })
    }
}

/// Returns true if the run with this seed has users, and an operator who handles alarms.
fn is_administered(seed: u64) -> bool {
    seed % 3 == 2
}

/// Returns true if the run with this seed begins with any release, and upgrades its members.
fn is_upgraded(seed: u64) -> bool {
    seed % 2 == 1
}

/// Describes what all members must have in common once the cluster has settled.
fn settled_state(server: &EtcdServer) -> String {
    let (applied, revision) = (server.applied(), server.store().revision());
    format!("applied {applied}, revision {revision}, store {:016x}", fingerprint(server))
}

impl AddAssign for Totals {
    fn add_assign(&mut self, other: Totals) {
        self.runs += other.runs;
        self.moments += other.moments;
        self.elections += other.elections;
        self.entries += other.entries;
        self.conf_changes += other.conf_changes;
        self.forgot += other.forgot;
        self.alarms += other.alarms;
        self.denials += other.denials;
        self.upgrades += other.upgrades;
        self.excused += other.excused;
        self.ignored_alarms += other.ignored_alarms;
        self.raised_limits += other.raised_limits;
    }
}

impl fmt::Display for Totals {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Totals {
            runs,
            moments,
            elections,
            entries,
            conf_changes,
            forgot,
            alarms,
            denials,
            upgrades,
            excused,
            ignored_alarms,
            raised_limits,
        } = self;
        write!(
            f,
            "{runs} runs, {moments} moments, {elections} elections, {entries} entries, \
             {conf_changes} configuration changes, {alarms} runs with an alarm, {denials} with a denied request, \
             {upgrades} with an upgrade; excused: {excused} early watch responses of 3.5.16, \
             {ignored_alarms} runs in which 3.5 ignored an alarm and the members drifted apart, \
             {raised_limits} repairs with a higher --max-learners, {forgot} runs broken by a wiped disk"
        )
    }
}

/// The most moments in a run. Normal runs have far fewer, so a run with more is stuck in a loop.
const MOMENTS_MAX: MomentId = 1_000_000;
/// The largest size of a raft message that counts as small, in bytes.
const LITTLE: u64 = 100;
/// How long faults happen.
const FAULTS: Time = Time::from_ms(20_000);
/// How long the members may take to agree after the faults.
const SETTLED: Time = Time::from_ms(40_000);
/// The same with small messages, of which each round trip may carry only one entry.
const SETTLED_SLOWLY: Time = Time::from_ms(160_000);
/// The number of attempts to write at the end. One of them must succeed.
const LAST_PUTS: RequestId = 4;
/// The client that writes at the end.
const LAST: ClientId = 9;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{lab::script::run_line, sim::timeline::Timeline};

    /// Hardly any seed leads here, so the faults are written out.
    #[test]
    fn a_member_with_too_many_learners_in_its_rows_is_repaired() {
        let mut timeline = Timeline::new(Scenario::default());
        for line in [
            "cluster 1 --version=3.5.16; run until leader; run 6s",
            "member add n2 --learner --peer-urls=http://127.0.0.1:23802; start n2; run 6s",
            "member promote 6f40aea1f65c7be9; run 6s",
            "member add n3 --learner --peer-urls=http://127.0.0.1:23803; start n3; run 6s",
            "member promote 4f886e8aba3caffd; run 1s; restart n1 --version=3.6.17; run 3s",
        ] {
            assert!(run_line(&mut timeline, line).ok, "{line}");
        }

        let mut run = Run::of(timeline.scenario().clone());
        for act in timeline.acts() {
            run.advance(act.at).unwrap();
            assert_eq!(run.act(act.action.clone()), Ok(true));
        }
        run.advance(timeline.now()).unwrap();
        assert_eq!((run.heal(), run.totals.raised_limits), (Ok(()), 1));
    }
}
