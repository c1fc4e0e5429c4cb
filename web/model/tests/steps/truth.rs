//! Steps are read from decisions. This checks each one against the members' states instead.

use crate::support::{
    random_run::{at_moments_of_run, runs},
    words::{EN, N1, N2, N4, fill_gap, has_phrase},
};
use account::{
    cluster::frame,
    steps::{
        Discard, Rank, Step, StepKind, Zoom,
        rounds::{Decision, Reason, RoundLog, Vote},
    },
    survey::{is_quorum, recent_acts},
};
use engine::{
    base::{ClientId, Index, MachineId, Term, Time},
    etcd::{
        raft::{MessageType, Raft, Role},
        server::{EtcdServer, Request},
    },
    lab::{
        insight::path::{begun_at, follow},
        script::TERMINAL,
    },
    sim::{
        Body, Client, Event, Loss, Moment, PacketKind, Peer, Scenario, World, timeline::Timeline,
    },
};
use model::{
    present::headline::claim,
    state::lab::{Lab, newest},
    text::Words,
};
use std::collections::BTreeSet;

/// What random visitors seldom do.
const RARE_RUNS: [&str; 11] = [
    "fsync n2 300ms; put a 1; request c2 move-leader n2; run 60ms; put a 2 --endpoints=n1; run 1s",
    "campaign n2; run 500ms; c2: watch a --rev=9; run 300ms",
    "cluster 1 --seed=7; run until leader; put a 1; crash n1; restart n1; run 3s",
    "defrag; c2: lock job; run 4s",
    "shutdown leader; run 1s; member add n6 --learner --peer-urls=http://127.0.0.1:23806; run 1s",
    "put a 1; put a 2; watch a --rev=2; run 300ms; put a 3; run 100ms; crash all; restart all; run 5s",
    "put a 1; put a 2; compaction 3; watch a --rev=2; run 300ms; reads lease; get a; reads log; get a",
    "crash leader; run 50ms; campaign n1; campaign n2; campaign n3; campaign n5; run 4s",
    "cut n4 -> n1; put a 1 --endpoints=n4; request c1 get a --endpoints=n1; run 20ms; heal; run 1s",
    "c2: watch load/0; run 100ms; pause c2; load 500/s put --keys=1 --size=1000 --for=450ms; run 300ms",
    "user add root:pw; user grant-role root root; auth enable; put a 1 --user=root:pw; run 200ms",
];

/// One moment, with the world before and after it.
struct Evidence<'a> {
    before: &'a World,
    timeline: &'a Timeline,
    moment: &'a Moment,
    rounds: &'a RoundLog,
}

fn server(world: &World, member: MachineId) -> Option<&EtcdServer> {
    world.machine(member)?.server.as_ref()
}

fn is_waiting_at(client: &Client, member: MachineId) -> bool {
    client.requests.values().any(|it| it.member == member)
}

fn has_stream(client: &Client) -> bool {
    client.requests.values().any(|it| it.request.is_stream())
}

fn raft(world: &World, member: MachineId) -> Option<&Raft> {
    Some(&server(world, member)?.raft().raft)
}

/// Counts a client's open requests and commands.
fn open(world: &World, client: ClientId) -> usize {
    world.client(client).map_or(0, |it| it.requests.len() + it.commands().count())
}

impl Evidence<'_> {
    fn is_true(&self, step: &Step) -> bool {
        let is_alone = |raft: &Raft| raft.tracker.config.voters.ids().ids() == [raft.id];
        let own = raft(self.timeline.world(), step.member);
        self.supports(step) == Some(true)
            && own.is_none_or(|it| is_alone(it) == step.is_only_voter)
            && (!step.was_leader
                || server(self.before, step.member).is_some_and(EtcdServer::is_leader))
    }

    /// Returns `None` if a member that the sentence needs isn't running.
    #[expect(clippy::too_many_lines, reason = "it names every kind of step")]
    fn supports(&self, step: &Step) -> Option<bool> {
        use StepKind::*;
        let (world, member) = (self.timeline.world(), step.member);

        Some(match step.kind {
            Started { members } => world.members() == members,
            Crashed | Stopped => server(world, member).is_none(),
            Stopping | Reconnected | Restarted | Fault(_) | Request(_) | Command(_) => {
                matches!(self.moment.event, Event::Act { .. })
            }
            Sent { client } => is_waiting_at(world.client(client)?, member),
            Answered { client } | Failed { client } => {
                open(world, client) < open(self.before, client) || step.rank == Rank::Joined
            }
            HeartbeatLost => {
                matches!(self.moment.event, Event::Lost { from, why: Loss::Cut, .. } if from == Peer::Member(member))
            }
            WatchLost { client } => has_stream(self.before.client(client)?),
            Received { client } | WatcherCancelled { client, .. } => {
                self.moment.event.client() == Some(client)
            }
            Violated(rule) => self.timeline.violations().iter().any(|it| it.property == rule),
            Supported | Unelected { .. } => self.supports_try(step)?,
            // its process may end later in the same moment
            _ if server(world, member).is_none() => {
                server(self.before, member).is_some()
                    || matches!(self.moment.event, Event::Act { .. })
            }
            NoLeader
            | Forwarded
            | Discarded(_)
            | Proposed
            | Appended { .. }
            | Synced { .. }
            | Committed { .. }
            | Applied { .. }
            | Flushed { .. }
            | AsksReadIndex
            | Confirming { .. }
            | Confirmed { .. }
            | Trusted { .. }
            | Behind { .. }
            | Served { .. }
            | ServedLocally => self.supports_request(step)?,
            Silence { .. }
            | PreVote
            | Candidate { .. }
            | Refused { .. }
            | Elected { .. }
            | SteppedDown
            | Deposed { .. }
            | HandsOver
            | Follows { .. }
            | Mismatch { .. }
            | Dropped { .. }
            | SnapshotSent { .. }
            | CaughtUp { .. } => self.supports_consensus(step)?,
            Reconfigured { .. }
            | Watching { .. }
            | Unsynced { .. }
            | Notified { .. }
            | WatchResumed { .. }
            | Victim
            | LeaseExpired { .. }
            | DatabaseLoaded { .. }
            | WalRead { .. }
            | Reapplied { .. }
            | LeaseRevoked { .. }
            | LeasesRestarted
            | Compacted { .. }
            | LeaseRenewed
            | PagesCopied
            | MetaSwitched { .. }
            | Defragmenting
            | Defragmented { .. }
            | SegmentCut => self.supports_storage(step)?,
        })
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "`supports` names every kind")]
    fn supports_request(&self, step: &Step) -> Option<bool> {
        use StepKind::*;
        let server = server(self.timeline.world(), step.member)?;
        let raft = &server.raft().raft;
        let act = recent_acts(self.timeline).find(|act| act.action.request().is_some())?;
        // the engine's own path has to name the same entry
        let is_its = |index| {
            let path =
                begun_at(self.timeline, act.moment).map(|begun| follow(self.timeline, begun));
            path.and_then(|path| path.round.entry).is_none_or(|entry| entry == index)
        };
        Some(match step.kind {
            NoLeader => raft.lead == 0,
            Forwarded | AsksReadIndex => raft.role == Role::Follower && raft.lead != 0,
            Discarded(Discard::Handover) => raft.role == Role::Leader && raft.lead_transferee != 0,
            Discarded(Discard::NoLeader) => raft.lead == 0,
            Discarded(Discard::TooLarge) => raft.role == Role::Leader,
            Proposed => raft.lead != 0,
            Appended { index } => {
                raft.role == Role::Leader && raft.raft_log.last_index() == index && is_its(index)
            }
            Synced { index } => server.stable_index() >= index,
            Committed { index } => {
                let has_it = |id| raft.tracker.get(id).is_some_and(|it| it.matched >= index);
                let voters = &self::raft(self.before, step.member)?.tracker.config.voters;
                raft.raft_log.committed >= index
                    && is_its(index)
                    && (is_quorum(voters, has_it) || *voters != raft.tracker.config.voters)
            }
            Applied { index, revision } => {
                server.applied() >= index
                    && is_its(index)
                    && self.timeline.revision_of(index) == revision
            }
            Flushed { index } => {
                server.applied() >= index && matches!(self.moment.event, Event::DatabaseDone { .. })
            }
            Confirming { index } | Trusted { index } => {
                raft.role == Role::Leader && raft.raft_log.committed == index
            }
            Confirmed { index } => raft.role == Role::Leader && raft.raft_log.committed >= index,
            Behind { index } => self::server(self.before, step.member)?.applied() < index,
            Served { index } => server.applied() >= index,
            _ => {
                !matches!(act.action.request()?, self::Request::Range(range) if !range.serializable)
            }
        })
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "`supports` names every kind")]
    fn supports_consensus(&self, step: &Step) -> Option<bool> {
        use StepKind::*;
        let world = self.timeline.world();
        let now = raft(world, step.member)?;
        let old = raft(self.before, step.member).unwrap_or(now);
        let last = |raft: &Raft| {
            (raft.raft_log.term_or_zero(raft.raft_log.last_index()), raft.raft_log.last_index())
        };
        let has_majority = |term, is_pre_vote| {
            let round = self.rounds.of_term(step.member, term, is_pre_vote, step.moment)?;
            let has_said_yes =
                |id| round.counted.iter().any(|it| it.1 == id && it.0 <= step.moment);
            Some(is_quorum(&old.tracker.config.voters, has_said_yes))
        };
        let packet = self.before.packets().find(
            |it| matches!(self.moment.event, Event::Deliver { packet, .. } if packet == it.id),
        );
        let message = packet
            .and_then(|it| if let Body::Raft(message) = &it.body { Some(message) } else { None });

        Some(match step.kind {
            Silence { .. } => {
                let past = self.timeline.moments()[..step.moment as usize].iter().rev();
                // the messages of a removed leader are turned away
                let is_removed = server(world, step.member)?.cluster().is_removed(old.lead);
                let leader =
                    if is_removed { None } else { world.machine_of(old.lead).map(Peer::Member) };
                !past.take_while(|it| step.at.since(it.at) < Time::from_ms(150)).any(|it| {
                    matches!(it.event, Event::Deliver { from, to, kind: PacketKind::Raft(MessageType::Heartbeat), .. }
                        if to == Peer::Member(step.member) && Some(from) == leader)
                })
            }
            PreVote => now.role != Role::Follower && now.config.pre_vote,
            Candidate { term, has_pre_votes } => {
                now.term == term
                    && now.vote == now.id
                    && (!has_pre_votes || has_majority(term, true)?)
            }
            Refused {
                vote: Vote { reason: Reason::Longer | Reason::HigherLastTerm, .. }, ..
            } => message.is_none_or(|it| last(old) > (it.log_term, it.index)),
            Refused { vote: vote @ Vote { reason: Reason::VoteLease, .. }, .. } => {
                old.lead != 0
                    && now.term == old.term
                    && vote.backs_itself() == (old.role == Role::Leader)
            }
            Refused { vote, .. } => has_reason(world, now, vote, message.map(|it| it.term)),
            Elected { term } => {
                now.role == Role::Leader && now.term == term && has_majority(term, false)?
            }
            SteppedDown => {
                old.role == Role::Leader && now.role == Role::Follower && now.term == old.term
            }
            Deposed { term, by } => {
                old.role == Role::Leader
                    && now.role == Role::Follower
                    && now.term == term
                    && message.is_none_or(|it| it.from == world.member_at(by))
            }
            HandsOver | SnapshotSent { .. } => now.role == Role::Leader,
            Follows { .. } => {
                now.role == Role::Follower && message.is_none_or(|it| it.from == now.lead)
            }
            Mismatch { index, is_missing } => (old.raft_log.last_index() < index) == is_missing,
            Dropped { index } => first_replaced(old, now) == Some(index),
            CaughtUp { index, .. } => now.raft_log.last_index() >= index,
            _ => false,
        })
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "`supports` names every kind")]
    fn supports_storage(&self, step: &Step) -> Option<bool> {
        use StepKind::*;
        let now = server(self.timeline.world(), step.member)?;
        let old = server(self.before, step.member);
        let watcher = |client| now.watches().newest_of(Peer::Client(client));
        Some(match step.kind {
            Reconfigured { index } => now.applied() >= index,
            DatabaseLoaded { index } => old.is_none() && now.consistent_index() >= index,
            WalRead { last, commit } => {
                let log = &now.raft().raft.raft_log;
                old.is_none() && log.last_index() >= last && log.committed >= commit
            }
            Reapplied { index } => {
                now.applied() >= index && old.is_none_or(|it| it.applied() < index)
            }
            Unsynced { client, start } => {
                watcher(client).is_some() && start <= now.store().revision()
            }
            Watching { client, start, revision } => {
                let first = watcher(client)?.1.min_revision;
                revision == now.store().revision() && first == start.max(revision + 1)
            }
            Notified { client, .. } | WatchResumed { client, .. } => watcher(client).is_some(),
            Victim => now.watches().watchable().watchers().next().is_some(),
            PagesCopied => now.commits().current().is_some_and(|it| !it.written.pages.is_empty()),
            MetaSwitched { txid } => {
                old?.commits().current().is_some_and(|it| it.written.txid == txid)
            }
            Defragmenting => now.defrag() != old?.defrag(),
            Defragmented { old_size, size } => {
                [old?, now].map(|it| it.store().backend().sizes().0) == [old_size, size]
            }
            LeaseRenewed | LeaseExpired { .. } | LeasesRestarted => {
                now.lessor().is_primary() && !now.lessor().is_empty()
            }
            LeaseRevoked { .. } => old.is_none_or(|old| old.applied() < now.applied()),
            Compacted { revision } => now.store().compact_revision() >= revision,
            SegmentCut => old.is_none_or(|old| old.wal().tail_len() != now.wal().tail_len()),
            _ => false,
        })
    }

    /// Checks a majority against the answers so far, and a verdict against all that its round ever gets.
    fn supports_try(&self, step: &Step) -> Option<bool> {
        let world = self.timeline.world();
        let voters = raft(world, step.member).map(|it| &it.tracker.config.voters);
        let mut rounds = self.rounds.newest(step.moment).filter(|it| it.candidate == step.member);
        if step.kind == StepKind::Supported {
            let round = rounds.find(|it| it.votes.iter().any(|it| it.moment == step.moment))?;
            let yeses = round
                .votes
                .iter()
                .filter(|it| it.moment <= step.moment && it.reason.decision() == Decision::Yes);
            let backers = Vec::from_iter(yeses.map(|it| it.voter).chain([step.member]));
            let has_said_yes = |id| backers.iter().any(|it| world.member_at(*it) == id);
            return Some(voters.is_none_or(|voters| is_quorum(voters, has_said_yes)));
        }

        let round = rounds.next()?;
        let has_said_yes = |id| round.counted.iter().any(|it| it.1 == id);
        Some(voters.is_none_or(|voters| !is_quorum(voters, has_said_yes)))
    }

    /// Returns what has happened in the moment without getting its step.
    fn untold(&self, steps: &[Step]) -> Vec<String> {
        let world = self.timeline.world();
        let mut untold = Vec::new();
        for member in world.machine_ids() {
            let (Some(old), Some(now)) = (raft(self.before, member), raft(world, member)) else {
                continue;
            };
            let mut own = steps.iter().filter(|step| step.member == member).map(|step| &step.kind);
            if now.role == Role::Leader
                && old.role != Role::Leader
                && !own.clone().any(|it| matches!(it, StepKind::Elected { .. }))
            {
                untold.push(format!("{member} leads"));
            }
            if let Some(index) = first_replaced(old, now)
                && !own.any(|it| *it == StepKind::Dropped { index })
            {
                untold.push(format!("{member} has replaced {index}"));
            }
        }

        let commands = |world: &World| world.client(TERMINAL).map_or(0, |it| it.commands().count());
        let answers = steps.iter().filter(|it| {
            matches!(
                it.kind,
                StepKind::Answered { client: TERMINAL } | StepKind::Failed { client: TERMINAL }
            )
        });
        if commands(self.before) > commands(world) + answers.count() {
            untold.push("your command has ended".into());
        }
        untold
    }
}

/// Returns true if a voter has this reason to refuse a request for the term `asked`.
fn has_reason(world: &World, voter: &Raft, vote: Vote, asked: Option<Term>) -> bool {
    let is_same_term = asked.is_none_or(|term| term == voter.term);
    if vote.reason == Reason::HasVoted {
        is_same_term && vote.backs == world.name(voter.vote)
    } else if vote.reason == Reason::HasLeader {
        is_same_term && voter.vote == 0 && vote.backs == world.name(voter.lead)
    } else {
        vote.reason == Reason::LaterTerm
            && voter.term == vote.term
            && asked.is_none_or(|it| it < vote.term)
    }
}

fn first_replaced(old: &Raft, now: &Raft) -> Option<Index> {
    (old.raft_log.committed + 1..=old.raft_log.last_index()).find(|index| {
        now.raft_log.entry(*index).is_ok_and(|it| it.term != old.raft_log.term_or_zero(*index))
    })
}

fn random_run(number: u64) -> Lab {
    let mut recording = None;
    at_moments_of_run(number, |lab| recording = Some(lab.timeline().clone()));
    Lab::paused(recording.expect("a moment"))
}

fn scripted_run(lines: &str) -> Lab {
    let mut lab = Lab::paused(Timeline::new(newest(5, 7)));
    lab.run_to_end(&format!("run until leader; run 6s; {lines}"));
    lab
}

fn run_with_a_snapshot() -> Lab {
    let scenario = Scenario { snapshot_count: 5, catch_up_entries: 2, ..newest(5, 7) };
    let mut lab = Lab::paused(Timeline::new(scenario));
    lab.run_to_end("run until leader; run 1s; crash n5; load 50/s put --for=500ms; run 1s");
    lab.run_to_end("restart n5; run 2s");
    lab
}

#[test]
fn every_step_is_true_and_no_leader_conflict_or_answer_goes_untold() {
    let mut wrong = Vec::new();
    let mut kinds = BTreeSet::new();
    let rare_runs = RARE_RUNS.map(scripted_run).into_iter().chain([run_with_a_snapshot()]);
    for (number, lab) in (0..runs()).map(random_run).chain(rare_runs).enumerate() {
        let mut timeline = lab.timeline().clone();
        timeline.seek(0);
        while timeline.in_the_past() {
            let before = timeline.world().clone();
            let moment = timeline.step().clone();
            let evidence = Evidence {
                before: &before,
                timeline: &timeline,
                moment: &moment,
                rounds: &lab.steps().rounds,
            };
            let steps = lab.steps().at(timeline.cursor());

            let lies = steps.iter().filter(|step| !evidence.is_true(step));
            let faults =
                lies.map(|step| Words::EN.step_headline(step)).chain(evidence.untold(steps));
            wrong.extend(
                faults.map(|it| format!("run {number}, moment {}: {it}", timeline.cursor())),
            );
            kinds.extend(steps.iter().map(|it| {
                format!("{:?}", it.kind)
                    .chars()
                    .take_while(char::is_ascii_alphabetic)
                    .collect::<String>()
            }));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    kinds.remove("Violated");
    assert_eq!(kinds.len(), 65, "every kind but `Started` and `Violated` has come up: {kinds:?}");
}

#[test]
fn a_step_in_the_past_has_the_sentence_that_it_had_when_it_happened() {
    let said =
        |lab: &Lab| Words::EN.claim(&claim(lab, &frame(lab.timeline()), &Default::default(), 0));
    let mut wrong = Vec::new();
    for number in 0..runs() / 4 {
        let mut lab = random_run(number);
        let told = lab.steps().all().iter().filter(|step| step.is_told(Zoom::Cluster));
        let acts = lab.timeline().acts().to_vec();
        let mut growing = Timeline::new(lab.timeline().scenario().clone());
        for (moment, at) in Vec::from_iter(told.map(|step| (step.moment, step.at))) {
            // a recovery's step may begin some moments after its own
            lab.go_to_step((moment, at));
            assert!(lab.timeline().now() >= at, "run {number}: moment {moment} is out of reach");
            while growing.head() < lab.timeline().cursor() {
                match acts.iter().find(|act| act.moment == growing.head() + 1) {
                    Some(act) => _ = growing.act_at(act.at, act.action.clone()),
                    None => _ = growing.step(),
                }
            }
            let mut then = Lab::paused(growing.clone());
            then.go_to_step((moment, at));
            if said(&lab) != said(&then) {
                wrong.push(format!(
                    "run {number}, moment {moment}: {:?}, but then {:?}",
                    said(&lab),
                    said(&then)
                ));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn stepping_gets_past_a_restart_that_another_action_follows_at_once() {
    let mut lab = scripted_run("crash n1; run 1s; restart n1; crash n2; run 10ms");
    let restart = &lab.timeline().acts()[lab.timeline().acts().len() - 2];
    let (moment, at) = (restart.moment, restart.at);
    lab.go_to_step((moment, at));

    lab.step_forward();
    assert_eq!(lab.timeline().cursor(), moment + 1);
    lab.step_back();
    assert_eq!((lab.timeline().cursor(), lab.timeline().now()), (moment, at));
}

#[test]
fn what_only_repeats_itself_is_one_step() {
    for (lines, expected) in [
        ("isolate n1; run 30s", "isolate, heartbeats lost, timers run, pre-vote, n1 fails"),
        ("load 50/s put --keys=2 --for=1s; run 1s", "load, answer"),
        ("run 30s", "start, pre-vote, vote, n4 leads"),
    ] {
        let lab = scripted_run(lines);
        let told = lab.nearby_steps().of_action().iter().filter(|step| step.is_told(Zoom::Cluster));
        assert_eq!(
            Vec::from_iter(told.map(|step| Words::EN.step_title(step))).join(", "),
            expected
        );
    }
}

#[test]
fn the_trail_names_the_client_of_an_answer_unless_it_is_yours() {
    for (lines, title) in [("get a", "answer"), ("request c2 get a; run 1s", "c2’s answer")] {
        let lab = scripted_run(lines);
        let mut steps = lab.steps().all().iter();
        let answer = steps.rfind(|step| matches!(step.kind, StepKind::Answered { .. }));
        assert_eq!(Words::EN.step_title(answer.expect("an answer")), title);
    }
}

#[test]
fn a_step_is_told_as_it_is_for_its_member() {
    let lone = "cluster 1 --seed=7; run until leader; put a 1; crash n1; restart n1; run 3s";
    for (lines, expected, false_ones) in [
        (
            lone,
            &[&EN.steps.candidate_alone(N1, 3)[1], &EN.steps.committed_alone(N1, 5)[2]][..],
            &["the others", "ollowers learn", "its followers", "asks for votes"][..],
        ),
        (
            "campaign n2; run 500ms",
            &[&EN.steps.still_leads(N4, N2)[1], &EN.steps.trusts_leader(N1, N2)[1]],
            &[&EN.steps.trusts_leader(N4, N2)[1]],
        ),
        (
            "c2: watch a --rev=9; run 300ms",
            &[&fill_gap(EN.steps.watching_later[2], "start", 9)],
            &["each change"],
        ),
    ] {
        let lab = scripted_run(lines);
        let words = lab.steps().all().iter().map(|step| Words::EN.of_step(step));
        let told =
            String::from_iter(words.map(|[_, headline, text]| format!("{headline} {text}\n")));
        assert!(expected.iter().all(|it| has_phrase(&told, it)), "{told}");
        assert!(!false_ones.iter().any(|it| told.contains(it)), "{told}");
    }
}
