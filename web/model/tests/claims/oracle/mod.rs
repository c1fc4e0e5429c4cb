//! Judges headlines as claims. It shares no code with the page: it reads the recorded decisions and the disks, and where a
//! headline says who can write, it branches off and writes.

use engine::{
    base::{MachineId, Term, Time},
    etcd::{
        raft::{self, Role, trace::Log, tracker::quorum::Joint},
        server::{self, EtcdServer, PutRequest, Request, trace::Apply},
    },
    lab::{
        insight::member_log::MemberLog,
        script::{TERMINAL, syntax::print},
    },
    sim::{
        Action, Event, MomentId, Peer, RequestId, Trace, What, World,
        check::Property,
        timeline::{Act, Timeline},
    },
};
use model::present::headline::{
    Claim, CutLink, Headline, Loner, SplitVote,
    watcher::{Watcher, WatcherState},
};

use account::steps::{Step, StepKind};

/// Returns early with the condition that doesn't hold.
macro_rules! ensure {
    ($condition:expr) => {
        if !$condition {
            return Err(stringify!($condition));
        }
    };
}

mod outcome;

type Verdict = Result<(), &'static str>;

/// How long a write on a branch may take.
const PATIENCE: Time = Time::from_ms(2500);
/// No run uses this client or a later one.
const PROBE: u64 = 50;

fn server(world: &World, id: MachineId) -> Option<&EtcdServer> {
    world.machine(id)?.server.as_ref()
}

fn leads(world: &World, id: MachineId) -> bool {
    server(world, id).is_some_and(EtcdServer::is_leader)
}

/// Returns the decisions up to the playhead, newest first.
fn traces(timeline: &Timeline) -> impl Iterator<Item = (MomentId, &Trace)> {
    let past = timeline.moments()[..=timeline.cursor() as usize].iter().enumerate().rev();
    past.flat_map(|(id, moment)| moment.traces.iter().map(move |it| (id as MomentId, it)))
}

/// Returns who became the leader of which term, newest first.
pub fn elections(timeline: &Timeline) -> Vec<(MachineId, Term)> {
    traces(timeline).filter_map(elected).collect()
}

fn elected((_, trace): (MomentId, &Trace)) -> Option<(MachineId, Term)> {
    let raft::Trace::Role(raft::trace::Role::BecameLeader { term, .. }) = trace.raft()? else {
        return None;
    };
    Some((trace.member, *term))
}

/// Returns the visitor's requests, newest first.
fn yours(timeline: &Timeline) -> impl Iterator<Item = (&Act, RequestId)> {
    timeline.acts().iter().rev().filter_map(|act| {
        let (client, id) = timeline.moment(act.moment)?.event.request()?;
        (client == TERMINAL).then_some((act, id))
    })
}

/// Writes at each of these members on a branch, and returns those that answer OK. `look` sees every moment.
fn write(timeline: &Timeline, at: &[MachineId], mut look: impl FnMut(&World)) -> Vec<MachineId> {
    let (mut world, now) = (timeline.world().clone(), timeline.now());
    for member in at {
        let request = Request::Put(PutRequest { key: "probe".into(), ..PutRequest::default() });
        let (client, endpoints) = (PROBE + member.0, vec![*member]);
        let write = Action::Request { client, request, endpoints, timeout: Some(PATIENCE) };
        world.act(now, write).expect("a client can always write");
    }
    let outcome = |world: &World, member: &MachineId| {
        world.client(PROBE + member.0)?.last().map(|(_, outcome)| outcome.is_ok())
    };
    while at.iter().any(|it| outcome(&world, it).is_none())
        && world.advance(now + PATIENCE).is_some()
    {
        look(&world);
    }
    at.iter().copied().filter(|member| outcome(&world, member) == Some(true)).collect()
}

fn writers(timeline: &Timeline, at: &[MachineId]) -> Vec<MachineId> {
    write(timeline, at, |_| {})
}

/// Returns what is false about a claim at the playhead.
pub fn judge(timeline: &Timeline, claim: &Claim) -> Verdict {
    if let Some(lease) = claim.uncounted_lease {
        let leases = || {
            timeline.world().machines().filter_map(|it| it.server.as_ref()?.lessor().lookup(lease))
        };
        ensure!(leases().count() > 0 && leases().all(|lease| lease.expiry.is_none()));
    }

    ensure!(claim.only_voter.is_none() || claim.voters == 1);

    let Headline::Clusters { clusters, broken } = &claim.headline else {
        of_one_cluster(timeline, claim)?;
        return claim.outcome.as_ref().map_or(Ok(()), |it| outcome::judge(timeline, claim, it));
    };
    ensure!(broken.is_none_or(|rule| timeline.violations().iter().any(|it| it.property == rule)));
    separate(timeline, clusters)
}

/// Returns the voters after the change of members with the highest index, if a member lacks that.
fn newest_config<'a>(timeline: &'a Timeline, member: Option<&EtcdServer>) -> Option<&'a Joint> {
    use server::trace::Membership::{AppliedConfChange, AppliedConfChangeV2};

    let changes = traces(timeline).filter_map(|(moment, trace)| match &trace.what {
        What::Server(server::Trace::Membership(
            AppliedConfChange { index, .. } | AppliedConfChangeV2 { index, .. },
        )) => Some((*index, moment)),
        _ => None,
    });
    let (index, moment) = changes.max()?;
    if index <= member?.applied() {
        return None;
    }

    timeline.moment(moment)?.traces.iter().rev().find_map(|trace| match trace.raft()? {
        raft::Trace::Membership(raft::trace::Membership::SwitchedConfig { config, .. }) => {
            Some(&config.voters)
        }
        _ => None,
    })
}

/// Returns the voters that a claim may count: those of the running member that has got furthest.
/// If no member can write, it may also be a newer list that none of them knows.
fn voters<'a>(timeline: &'a Timeline, claim: &Claim) -> Option<&'a Joint> {
    let world = timeline.world();
    let servers = world.machines().filter_map(|it| it.server.as_ref());
    let furthest = servers.filter(|it| it.applied() > 0).max_by_key(|it| it.applied());

    let newest = newest_config(timeline, furthest).filter(|it| it.ids().len() == claim.voters);
    if newest.is_some() && writers(timeline, &Vec::from_iter(world.machine_ids())).is_empty() {
        return newest;
    }
    furthest.map(|it| &it.raft().raft.tracker.config.voters)
}

/// Judges a headline that takes the running members for one cluster.
fn of_one_cluster(timeline: &Timeline, claim: &Claim) -> Verdict {
    let world = timeline.world();
    let config = voters(timeline, claim);
    ensure!(config.is_none_or(|config| config.ids().len() == claim.voters));
    let votes = |id: &MachineId| config.is_none_or(|config| config.contains(world.member_at(*id)));
    let all: Vec<MachineId> = world.machine_ids().collect();
    let runs =
        |id: &&MachineId| world.machine(**id).is_some_and(|it| it.is_up() && !it.is_paused());
    let running = all.iter().filter(runs).filter(|id| votes(id)).count();
    let is_majority =
        |members: &[MachineId]| members.iter().all(votes) && 2 * members.len() > claim.voters;
    match &claim.headline {
        Headline::Past { later } => {
            ensure!(*later > 0 && timeline.cursor() + later == timeline.head())
        }
        Headline::Violated(property) => {
            ensure!(timeline.violations().iter().any(|it| it.property == *property))
        }
        Headline::Full { moments } => {
            ensure!(timeline.room_left() == 0 && *moments == timeline.head())
        }
        Headline::Clusters { .. } => unreachable!("it was judged above"),
        Headline::Joint => ensure!(config.is_some_and(|config| !config.outgoing.is_empty())),
        Headline::TooFew { running: said } => {
            ensure!(*said == running && running < claim.majority());
            ensure!(writers(timeline, &all).is_empty());
        }
        Headline::NoMajority => ensure!(writers(timeline, &all).is_empty()),
        Headline::AsksForVotes { member } => {
            let role = server(world, *member).map(|it| it.raft().raft.role);
            ensure!(matches!(role, Some(Role::Candidate | Role::PreCandidate)));
        }
        Headline::NoLeader { is_first } => {
            ensure!(!all.iter().any(|id| leads(world, *id)));
            ensure!(*is_first == elections(timeline).is_empty());
        }
        Headline::Stranded { leader, is_paused } => return stranded(timeline, *leader, *is_paused),
        Headline::Elected { leader, is_first } => {
            let elections = elections(timeline);
            ensure!(leads(world, *leader) && elections[0].0 == *leader);
            ensure!(!is_first || elections.len() == 1 && running == claim.voters);
        }
        Headline::Leads { leader } => {
            let newest = elections_in_cluster(timeline, *leader).max_by_key(|(_, term)| *term);
            ensure!(leads(world, *leader) && newest.is_some_and(|(member, _)| member == *leader));
        }
        Headline::Dropped { member, command, .. } => {
            return dropped(timeline, *member, None, Some(command));
        }
        Headline::Split { most, rest, has_leader, loner, .. } => {
            loner.map_or(Ok(()), |loner| alone(world, rest, loner))?;
            ensure!(is_majority(most));
            ensure!(most.iter().any(|id| leads(world, *id)) == *has_leader);
            ensure!(writers(timeline, rest).is_empty());
        }
        Headline::Down { members, are_paused, running: said } => {
            let is_absent = |id: &MachineId| match are_paused {
                true => world.machine(*id).is_some_and(|it| it.is_paused()),
                false => server(world, *id).is_none(),
            };
            ensure!(members.iter().all(is_absent));
            ensure!(*said == running && running >= claim.majority());
        }
        Headline::Alarm(_) => ensure!(writers(timeline, &all).is_empty()),
        headline => return of_detail(timeline, headline),
    }
    Ok(())
}

/// Judges a headline that doesn't count voters.
fn of_detail(timeline: &Timeline, headline: &Headline) -> Verdict {
    let world = timeline.world();
    let has = |member, name| has_decided(timeline, 0, member, name);
    match *headline {
        Headline::Happened(ref step) => return happened(timeline, step),
        Headline::Deposed { leader, by, term } => return deposed(timeline, leader, by, term),
        Headline::Died { member, .. } => {
            ensure!(
                server(world, member).is_none()
                    && (has(member, "Died") || has(member, "PowerFailed"))
            );
        }
        Headline::Left { member } => {
            let is_removed = has(member, "RemovedSelf") || has(member, "ToldRemoved");
            // `--force-new-cluster` removes all others
            let is_forced = timeline.acts().iter().any(
                |act| matches!(&act.action, Action::Restart { how, .. } if how.force_new_cluster),
            );
            ensure!(server(world, member).is_none() && (is_forced || is_removed));
        }
        Headline::HandedOver { from, leader } => ensure!(
            has(from, "TransferStarted")
                && has(leader, "TimeoutNowReceived")
                && leads(world, leader)
        ),
        Headline::LeaseRestarted { leader, lease, .. } => {
            let lease = server(world, leader).and_then(|it| it.lessor().lookup(lease));
            ensure!(
                leads(world, leader)
                    && has(leader, "Promoted")
                    && lease.is_some_and(|it| it.expiry.is_some())
            );
        }
        Headline::SplitVote(ref split) => return split_vote(timeline, split),
        Headline::TwoLeaders { leader, term, old } => {
            let term_of = |id| server(world, id).map(EtcdServer::term);
            ensure!(
                leads(world, leader) && term_of(leader) == Some(term) && term_of(old) < Some(term)
            );
            return stranded(timeline, old, false);
        }
        Headline::Cut(link) => return cut(world, link),
        Headline::Watcher(watcher) => return outcome::watcher(timeline, watcher),
        Headline::Awaited { member } => {
            ensure!(world.awaited().is_some_and(|(id, _)| id == member))
        }
        _ => return Err("no check knows this headline"),
    }
    Ok(())
}

/// Judges the sentence of a step that is over.
#[expect(clippy::wildcard_enum_match_arm, reason = "no other step may be repeated")]
fn happened(timeline: &Timeline, step: &Step) -> Verdict {
    let member = step.member;
    let has = |name| has_decided(timeline, step.moment, member, name);
    match step.kind {
        StepKind::SteppedDown => ensure!(has("SteppedDown") && !leads(timeline.world(), member)),
        StepKind::Dropped { index } => return dropped(timeline, member, Some(index), None),
        StepKind::LeaseExpired { .. } => ensure!(has("Expired") && has("Revoked")),
        StepKind::SegmentCut => ensure!(has("Cut")),
        StepKind::SnapshotSent { .. } => ensure!(has("SnapshotSending")),
        StepKind::WatchResumed { client, .. } => {
            return resumed(
                timeline,
                Watcher { client, member, state: WatcherState::Synced { start: None } },
            );
        }
        _ => return Err("no check knows this step"),
    }
    Ok(())
}

fn cut(world: &World, link: CutLink) -> Verdict {
    let CutLink { from, to, is_both_ways, is_held, isolated, is_pre_vote_ignored, leader } = link;
    let network = world.network();
    let is_blocked = |from, to| {
        if is_held { network.is_held(from, to) } else { network.is_cut(from, to) }
    };
    ensure!(is_blocked(from, to) && is_blocked(to, from) == is_both_ways && leads(world, leader));
    ensure!(isolated.is_none_or(|client| {
        world.machine_ids().all(|id| network.is_cut(client, Peer::Member(id)))
    }));

    let role = |id| server(world, id).map(|it| it.raft().raft.role);
    let asks = matches!(to, Peer::Member(id) if role(id) == Some(Role::PreCandidate));
    ensure!(!is_pre_vote_ignored || asks && world.rules().vote_lease);
    Ok(())
}

fn deposed(timeline: &Timeline, leader: MachineId, by: MachineId, term: Term) -> Verdict {
    let rule = timeline.violations().iter().rfind(|it| it.property == Property::LeaderDisturbed);
    let moment = rule.and_then(|it| timeline.moment(it.moment)).ok_or("no leader was disturbed")?;
    let (from, to) = (Peer::Member(by), Peer::Member(leader));
    ensure!(matches!(moment.event, Event::Deliver { from: a, to: b, .. } if (a, b) == (from, to)));
    ensure!(elections(timeline).iter().any(|(member, led)| *member == leader && *led < term));
    let is_successor =
        |id| server(timeline.world(), id).is_some_and(|it| it.is_leader() && it.term() >= term);
    ensure!(!timeline.world().machines().any(|it| !it.is_paused() && is_successor(it.id)));
    Ok(())
}

fn resumed(timeline: &Timeline, watcher: Watcher) -> Verdict {
    let world = timeline.world();
    let mut open = world.client(watcher.client).into_iter().flat_map(|it| it.requests.values());
    ensure!(open.any(|it| it.attempts > 1 && it.request.is_stream()));
    ensure!(world.rules().watch_catch_up);
    outcome::watcher(timeline, watcher)
}

fn alone(world: &World, rest: &[MachineId], loner: Loner) -> Verdict {
    let [member] = *rest else { return Err("it isn't alone") };
    let raft = &server(world, member).ok_or("it's down")?.raft().raft;
    ensure!(match loner {
        Loner::Waits => raft.role == Role::Follower,
        Loner::PreVotes { term } => (raft.role, raft.term) == (Role::PreCandidate, term),
        Loner::Campaigns { term } =>
            (raft.role, raft.term) == (Role::Candidate, term) && !world.rules().pre_vote,
    });
    Ok(())
}

/// Returns true if a member has made a decision with this name, from a moment on.
fn has_decided(timeline: &Timeline, from: MomentId, member: MachineId, name: &str) -> bool {
    let mut since = traces(timeline).take_while(|(id, _)| *id >= from);
    since.any(|(_, it)| it.member == member && it.what.variant() == name)
}

/// Counts the votes, and lets time pass on a branch. No member may ever lead that term.
fn split_vote(timeline: &Timeline, split: &SplitVote) -> Verdict {
    let (mut world, term, candidates) = (timeline.world().clone(), split.term, split.candidates());
    for &(candidate, votes) in &split.votes {
        let running =
            world.machines().filter(|it| !it.is_paused()).filter_map(|it| it.server.as_ref());
        // a new member may vote before it has applied its own addition, and the candidate counts that
        let counted = server(&world, candidate).map(|it| &it.raft().raft.tracker.config.voters);
        let voters = running.filter(|it| {
            let raft = &it.raft().raft;
            (raft.term, raft.vote) == (term, world.member_at(candidate))
                && counted.is_some_and(|voters| voters.contains(raft.id))
        });
        ensure!(voters.count() == votes);
    }
    ensure!(split.down.iter().all(|id| server(&world, *id).is_none()));
    ensure!(split.paused.iter().all(|id| world.machine(*id).is_some_and(|it| it.is_paused())));

    let is_candidate = |id: &MachineId| {
        server(&world, *id).is_some_and(|it| it.term() == term && it.raft().raft.vote == it.id())
    };
    ensure!(candidates.len() > 1 && candidates.iter().all(is_candidate));

    while world.advance(timeline.now() + PATIENCE).is_some() {
        let wins = |id: &MachineId| {
            server(&world, *id).is_some_and(|it| it.is_leader() && it.term() == term)
        };
        ensure!(!candidates.iter().any(wins));
    }
    Ok(())
}

/// Returns the elections in a member's cluster, but not those that a machine won with its earlier data.
fn elections_in_cluster(
    timeline: &Timeline,
    member: MachineId,
) -> impl Iterator<Item = (MachineId, Term)> {
    let is_current = move |(id, trace): &(MomentId, &Trace)| {
        let is_restarted = |act: &Act| match &act.action {
            Action::Restart { member, how } => {
                *member == trace.member && (how.force_new_cluster || how.data_dir.is_some())
            }
            action => matches!(action, Action::Wipe { member, .. } if *member == trace.member),
        };
        timeline.world().is_same_cluster(trace.member, member)
            && !timeline.acts().iter().any(|act| act.moment > *id && is_restarted(act))
    };
    traces(timeline).filter(|it| elected(*it).is_some()).filter(is_current).filter_map(elected)
}

/// Repairs the network on a branch and writes in each cluster. No member of another one may get that.
fn separate(timeline: &Timeline, clusters: &[Vec<MachineId>]) -> Verdict {
    let (mut world, now) = (timeline.world().clone(), timeline.now());
    let mut named = clusters.concat();
    named.sort();
    ensure!(
        clusters.len() > 1 && world.machines().filter(|it| it.is_up()).map(|it| it.id).eq(named)
    );

    let key = |cluster: &[MachineId]| format!("probe of {}", cluster[0]);
    world.act(now, Action::Heal).expect("a network can always heal");
    for cluster in clusters {
        let request =
            Request::Put(PutRequest { key: key(cluster).as_str().into(), ..PutRequest::default() });
        let (client, endpoints) = (PROBE + cluster[0].0, cluster.clone());
        let write = Action::Request { client, request, endpoints, timeout: Some(PATIENCE) };
        world.act(now, write).expect("a client can always write");
    }
    while world.advance(now + PATIENCE).is_some() {}

    for cluster in clusters {
        // a forced member can meet its old cluster again, and the engine has to notice that
        let is_forced = |member| {
            timeline.acts().iter().any(|act| matches!(&act.action, Action::Restart { member: started, how } if *started == member && how.force_new_cluster))
        };
        let is_taken_back =
            |id| world.is_same_cluster(id, cluster[0]) && (is_forced(id) || is_forced(cluster[0]));
        let others = world.machine_ids().filter(|id| !cluster.contains(id) && !is_taken_back(*id));
        let mut stores = others.filter_map(|id| server(&world, id)).map(EtcdServer::store);
        ensure!(stores.all(|store| store.key_index(key(cluster).as_bytes()).is_none()));
    }
    Ok(())
}

fn stranded(timeline: &Timeline, leader: MachineId, is_paused: bool) -> Verdict {
    let world = timeline.world();
    ensure!(
        leads(world, leader) && world.machine(leader).is_some_and(|it| it.is_paused() == is_paused)
    );
    let raft = &server(world, leader).expect("it leads").raft().raft;
    let mut commits = false;
    write(timeline, &[leader], |later| {
        let same =
            server(later, leader).filter(|it| it.is_leader() && it.raft().raft.term == raft.term);
        commits |=
            same.is_some_and(|it| it.raft().raft.raft_log.committed > raft.raft_log.last_index());
    });
    ensure!(!commits);
    Ok(())
}

fn contains(data: &[u8], part: &[u8]) -> bool {
    data.windows(part.len()).any(|window| window == part)
}

fn dropped(
    timeline: &Timeline,
    member: MachineId,
    first: Option<u64>,
    command: Option<&str>,
) -> Verdict {
    let conflict = traces(timeline).find_map(|(id, trace)| match trace.raft()? {
        raft::Trace::Log(Log::ConflictFound { index, existing, term })
            if trace.member == member =>
        {
            Some((id, *index, *existing, *term))
        }
        _ => None,
    });
    let (moment, index, old, _) = conflict.ok_or("there was no conflict")?;
    let was_applied = traces(timeline).any(|(_, it)| {
        matches!(it.what, What::Server(server::Trace::Apply(Apply::Applied { index: at, term, .. })) if (at, term) == (index, old))
    });
    ensure!(!was_applied);
    let before = timeline.world_at(moment - 1);
    ensure!(first.is_none_or(|first| first == index));

    let Some(command) = command else { return Ok(()) };
    let act = yours(timeline).find(|(act, _)| print::action(&act.action) == command);
    let (act, _) = act.ok_or("you never gave that command")?;
    if let Some(Request::Put(put)) =
        act.action.request().filter(|it| matches!(it, Request::Put(put) if !put.value.is_empty()))
    {
        let log = MemberLog::new(before.machine(member).expect("it dropped them"));
        ensure!(
            (index..=log.last())
                .filter_map(|at| log.entry(at))
                .any(|it| contains(&it.data, &put.value))
        );
    }
    Ok(())
}
