//! Judges what a headline says about an action.

use super::{PATIENCE, Verdict, contains, has_decided, leads, server, traces};
use account::{
    decisions::command::Grounds,
    request::obstacle::Obstacle,
    steps::rounds::{Declined, Reason, Vote},
    survey::servers,
};
use engine::{
    base::{Index, MachineId},
    etcd::{
        mvcc::{Revision, Trace::CompactionScheduled},
        server::{PutRequest, RangeResponse, Request, Response, Trace as Decision, trace::Apply},
    },
    lab::insight::{fate::Fate, member_log::MemberLog},
    sim::{
        Action, Certificate, ClientId, MomentId, Peer, RequestId, Trace, What, World,
        timeline::{Act, Timeline},
        trace::Client,
    },
};
use model::present::headline::{
    Claim, Headline, Outcome, Report,
    campaign::Campaign,
    change::{Change, ChangeKind},
    explanation::{Explanation, Found, Freshness, KeyChange},
    failure::Failure,
    offline::Offline,
    queue::Queued,
    request::{Asked, Program, ProgramState, Waiting},
    watcher::{Watcher, WatcherState},
};

pub(super) fn judge(timeline: &Timeline, claim: &Claim, outcome: &Outcome) -> Verdict {
    if let Report::Impossible(_) = outcome.report {
        ensure!(timeline.acts().iter().all(|act| act.moment <= outcome.action));
        return Ok(());
    }

    let act = timeline
        .acts()
        .iter()
        .rfind(|act| act.moment == outcome.action)
        .ok_or("there was no action")?;
    let sent = || Sent::new(timeline, act).ok_or("the action is no request");
    match &outcome.report {
        Report::Impossible(_) => unreachable!("it was judged above"),
        Report::Change(it) => change(timeline, act, it),
        Report::Campaign(member, it) => campaign(timeline, claim, act, *member, *it),
        Report::Waiting(it) => sent()?.waiting(claim, it),
        Report::Answered(it) => sent()?.answered(claim, it),
        Report::Failed(it) => sent()?.failed(claim, it),
        Report::Program(it) => sent()?.program(*it),
        Report::Queued(it) => sent()?.queued(it),
        Report::Offline(it) => {
            let sent = sent()?;
            // only a later action could start a member from the directory
            let is_last = timeline.acts().last().is_some_and(|last| last.moment == act.moment);
            ensure!(is_last || matches!(it, Offline::Opened { .. }));
            ensure!(matches!(&act.action, Action::Call { call, .. } if call.file.is_some()));
            sent.program(Program { client: sent.client, state: ProgramState::Finished })
        }
        Report::Watcher(it) => {
            ensure!(act.action.client() == Some(it.client));
            watcher(timeline, *it)
        }
    }
}

/// Returns true if nothing passes in at least one direction.
fn is_blocked(world: &World, a: Peer, b: Peer) -> bool {
    let network = world.network();
    network.loss(a, b) == 1000
        || [(a, b), (b, a)].iter().any(|&(a, b)| network.is_cut(a, b) || network.is_held(a, b))
}

fn change(timeline: &Timeline, act: &Act, Change { kind, peers, .. }: &Change) -> Verdict {
    use ChangeKind::*;
    let (world, network) = (timeline.world(), timeline.world().network());
    ensure!(timeline.acts().last().is_some_and(|last| last.moment == act.moment));
    let member = match peers[..] {
        [Peer::Member(member)] => world.machine(member),
        _ => None,
    };
    let member = || member.ok_or("it names no member");
    let link = || <[Peer; 2]>::try_from(&peers[..]).map_err(|_| "it names no link");
    let is_cut = |[from, to]: [Peer; 2]| [network.is_cut(from, to), network.is_cut(to, from)];

    match kind {
        Crashed => ensure!(!member()?.is_up()),
        LeaderCrashed => {
            ensure!(!member()?.is_up() && leads(&timeline.world_at(act.moment - 1), member()?.id))
        }
        PowerOff => ensure!(world.machines().all(|it| !it.is_up())),
        LinkSlow | LinkUsual => {
            let [Peer::Member(a), Peer::Member(b)] = link()? else {
                return Err("it names a client");
            };
            for latency in [network.latency_between(a, b), network.latency_between(b, a)] {
                ensure!(if *kind == LinkSlow {
                    latency.0 > network.latency.1
                } else {
                    latency == network.latency
                });
            }
        }
        LinkLossy | LinkReliable => {
            let [a, b] = link()?;
            let loses = [network.loss(a, b) > 0, network.loss(b, a) > 0];
            ensure!(loses == [*kind == LinkLossy; 2]);
        }
        NotStarted | LearnerNotStarted => ensure!(member()?.died.is_some()),
        Restarted => ensure!(
            member()?.is_up() && has_decided(timeline, act.moment, member()?.id, "Restarted")
        ),
        Joined | StartedAlone | StartedFromBackup => ensure!(member()?.is_up()),
        Paused => ensure!(member()?.is_paused()),
        Resumed => ensure!(!member()?.is_paused()),
        Cut => ensure!(is_cut(link()?) == [true, true]),
        CutOneWay => ensure!(is_cut(link()?) == [true, false]),
        Mended => ensure!(!is_blocked(world, link()?[0], link()?[1])),
        StillBlocked => ensure!(is_blocked(world, link()?[0], link()?[1])),
        ClientIsolated => ensure!(
            world.machine_ids().all(|id| is_cut([peers[0], Peer::Member(id)]) == [true, true])
        ),
        LeaderStopping => ensure!(leads(&timeline.world_at(act.moment - 1), member()?.id)),
        Isolated => {
            let id = member()?.id;
            let mut others = world.machine_ids().filter(|other| *other != id);
            ensure!(others.all(|other| is_cut([id, other].map(Peer::Member)) == [true, true]));
        }
        Partitioned => ensure!(network.cuts().count() > 0),
        NotPartitioned => ensure!(
            network
                .cuts()
                .all(|link| timeline.world_at(act.moment - 1).network().is_cut(link.0, link.1))
        ),
        Healed => ensure!(network.cuts().count() == 0),
        Held => ensure!(network.is_held(link()?[0], link()?[1])),
        Released => ensure!(!network.is_held(link()?[0], link()?[1])),
        DiskFull => ensure!(member()?.full),
        Wiped => ensure!(!member()?.has_log()),
        // the others only repeat the command
        _ => ensure!(act.action.request().is_none()),
    }
    Ok(())
}

fn campaign(
    timeline: &Timeline,
    claim: &Claim,
    act: &Act,
    member: MachineId,
    campaign: Campaign,
) -> Verdict {
    let world = timeline.world();
    let has = |member, name| has_decided(timeline, act.moment, member, name);
    ensure!(act.action == Action::Campaign { member });
    match campaign {
        Campaign::Won => ensure!(has(member, "BecameLeader")),
        Campaign::Deposed { leader } => ensure!(has(leader, "HigherTerm") && !leads(world, member)),
        Campaign::Split => ensure!(matches!(claim.headline, Headline::SplitVote(_))),
        Campaign::Refused(Vote { voter, reason: Reason::VoteLease, .. }) => {
            ensure!(has(voter, "VoteIgnored"))
        }
        Campaign::Refused(Vote { voter, last: Some(_), .. }) => ensure!(has(voter, "VoteRejected")),
        Campaign::Refused(vote) => return rejected(timeline, act, vote),
        Campaign::Outrun { leader } => {
            ensure!(
                server(world, member).and_then(|it| it.leader()) == Some(world.member_at(leader))
            );
        }
        Campaign::Asking | Campaign::Unheard | Campaign::Over => {
            ensure!(has(member, "ElectionStarted"))
        }
        Campaign::Declined(Declined::AlreadyLeads) => ensure!(has(member, "HupIgnoredByLeader")),
        Campaign::Declined(Declined::NotVoter) => ensure!(has(member, "Unpromotable")),
        Campaign::Declined(Declined::ChangePending) => {
            ensure!(has(member, "CampaignHeldByConfChange"))
        }
    }
    Ok(())
}

/// Looks at a voter as it was at each of its refusals since an action.
fn rejected(timeline: &Timeline, act: &Act, vote: Vote) -> Verdict {
    let voter = vote.voter;
    let since = traces(timeline).take_while(|(id, _)| *id >= act.moment);
    let mut refusals = since.filter(|(_, it)| {
        it.member == voter && matches!(it.what.variant(), "VoteRejected" | "LowerTerm")
    });
    ensure!(refusals.any(|(moment, _)| {
        let then = timeline.world_at(moment);
        server(&then, voter).map(|it| &it.raft().raft).is_some_and(|raft| match vote.reason {
            Reason::HasVoted => {
                raft.vote == vote.backs.id && vote.backs_itself() == (raft.vote == raft.id)
            }
            Reason::HasLeader => raft.lead == vote.backs.id,
            _ => raft.term == vote.term,
        })
    }));
    Ok(())
}

pub(super) fn watcher(timeline: &Timeline, Watcher { client, member, state }: Watcher) -> Verdict {
    if let WatcherState::Cancelled { .. } = state {
        ensure!(has_decided(timeline, 0, member, "WatcherCompacted"));
        return Ok(());
    }

    if let WatcherState::Unconnected { .. } = state {
        let mut open =
            timeline.world().client(client).into_iter().flat_map(|it| it.requests.values());
        ensure!(
            server(timeline.world(), member).is_none()
                && open.any(|it| matches!(it.request, Request::Watch(_)))
        );
        return Ok(());
    }

    let server = server(timeline.world(), member).ok_or("its member is down")?;
    let (watches, revision) = (server.watches(), server.store().revision());
    let all = watches.watchable();
    let streams = watches.streams().filter(|(_, it)| it.to.caller == Peer::Client(client));
    let streams: Vec<_> = streams.map(|(id, _)| id).collect();
    let mut own = all.watchers().filter(|(_, it)| streams.contains(&it.stream));
    let is_paused = timeline.world().client(client).is_some_and(|it| it.is_paused());
    ensure!(own.any(|(id, watcher)| match state {
        WatcherState::Victim => all.victims().contains_key(&id),
        WatcherState::Unsynced { next, revision: said } => {
            all.unsynced().contains(id) && (next, said) == (watcher.min_revision, revision)
        }
        WatcherState::Unread(_) => all.synced().contains(id) && is_paused,
        WatcherState::Stranded { revision: said, .. } =>
            all.synced().contains(id) && said == revision,
        WatcherState::Early { start } => start == watcher.min_revision && start > revision,
        WatcherState::FromNow { start, .. } =>
            all.synced().contains(id) && start <= watcher.min_revision.max(revision) + 1,
        WatcherState::Synced { .. } => all.synced().contains(id),
        WatcherState::Cancelled { .. } | WatcherState::Unconnected { .. } =>
            unreachable!("it was judged above"),
    }));
    Ok(())
}

/// A request or a command that an action has begun.
struct Sent<'a> {
    timeline: &'a Timeline,
    world: &'a World,
    act: &'a Act,
    client: ClientId,
    id: RequestId,
}

impl<'a> Sent<'a> {
    fn new(timeline: &'a Timeline, act: &'a Act) -> Option<Sent<'a>> {
        let (client, id) = timeline.moment(act.moment)?.event.request()?;
        Some(Sent { timeline, world: timeline.world(), act, client, id })
    }

    /// Returns what the clients have decided since.
    fn decisions(&self) -> impl Iterator<Item = &Client> {
        let since = traces(self.timeline).take_while(|(id, _)| *id >= self.act.moment);
        since.filter_map(
            |(_, it)| if let What::Client(decision) = &it.what { Some(decision) } else { None },
        )
    }

    fn is_over(&self) -> bool {
        let is_command = !matches!(self.act.action, Action::Request { .. })
            && self.act.action.relayed().is_none();
        self.decisions().any(|decision| match *decision {
            Client::CommandEnded { client, command: id, .. } => {
                (client, id) == (self.client, self.id)
            }
            Client::RequestEnded { client, request: id, .. } => {
                !is_command && (client, id) == (self.client, self.id)
            }
            _ => false,
        })
    }

    fn is_called(&self, asked: Asked) -> bool {
        match self.act.action.request() {
            Some(Request::Put(_) | Request::DeleteRange(_)) => asked == Asked::Write,
            Some(Request::Watch(_)) => asked == Asked::Watch,
            Some(Request::Range(_) | Request::Txn(_)) => asked != Asked::Watch,
            _ => asked == Asked::Other,
        }
    }

    fn waiting(&self, claim: &Claim, waiting: &Waiting) -> Verdict {
        ensure!(!self.is_over() && self.is_called(waiting.asked));
        if let Some(Fate::Doomed { .. } | Fate::Lost { .. }) = waiting.write.fate {
            let (mut world, now) = (self.world.clone(), self.timeline.now());
            world.act(now, Action::Heal).expect("a network can always heal");
            while world.advance(now + PATIENCE).is_some() {}
            ensure!(
                world
                    .client(self.client)
                    .and_then(|it| it.outcome(self.id))
                    .is_none_or(Result::is_err)
            );
        }
        waiting.obstacle.as_ref().map_or(Ok(()), |it| self.obstacle(claim, it))
    }

    fn failed(&self, claim: &Claim, failure: &Failure) -> Verdict {
        let has_error = self.decisions().any(|decision| {
            matches!(decision, Client::RequestEnded { client, error: Some(error), .. } if *client == self.client && *error == failure.error)
        });
        ensure!(self.is_over() && has_error && self.is_called(failure.asked));
        let has = |name| {
            failure.member.is_some_and(|id| has_decided(self.timeline, self.act.moment, id, name))
        };
        match failure.grounds {
            Some(Grounds::Compacted { asked, compacted }) => {
                ensure!(asked <= compacted && has("CompactedRevision"))
            }
            Some(Grounds::Future { asked, current }) => {
                ensure!(asked > current && has("FutureRevision"))
            }
            Some(Grounds::Unhealthy { active, needed, .. }) => {
                ensure!(active < needed && has("Unhealthy"))
            }
            None => {}
        }
        failure.obstacle.as_ref().map_or(Ok(()), |it| self.obstacle(claim, it))
    }

    fn obstacle(&self, claim: &Claim, obstacle: &Obstacle) -> Verdict {
        let (world, network) = (self.world, self.world.network());
        let machine = |id| world.machine(id).expect("it names a machine");
        let is_blocked = |a, b| is_blocked(world, a, b);
        match *obstacle {
            Obstacle::ClientPaused(client) => {
                ensure!(world.client(client).is_some_and(|it| it.is_paused()))
            }
            Obstacle::ClientCut(member) => {
                ensure!(is_blocked(Peer::Client(self.client), Peer::Member(member)))
            }
            Obstacle::NoListener => {
                let is_connected = self.decisions().any(|it| {
                    let Client::Connected { client, command, .. } = *it else { return false };
                    (client, command) == (self.client, self.id)
                });
                ensure!(!is_connected);
            }
            Obstacle::BadCertificate(peer) => {
                ensure!(network.certificate(peer) != Certificate::Valid)
            }
            Obstacle::Down(member) => ensure!(!machine(member).is_up()),
            Obstacle::Paused(member) => ensure!(machine(member).is_paused()),
            Obstacle::NotReady(member) => {
                ensure!(machine(member).is_up() && !machine(member).serves())
            }
            Obstacle::NoLeader(member) => {
                ensure!(server(world, member).is_some_and(|it| it.leader().is_none()))
            }
            Obstacle::LeaderDown { member, leader } => {
                let known = server(world, member).and_then(|it| it.leader());
                ensure!(!machine(leader).is_up() && known == Some(world.member_at(leader)));
            }
            Obstacle::CutOff { member, leader } => {
                ensure!(is_blocked(Peer::Member(member), Peer::Member(leader)))
            }
            Obstacle::Minority { leader, ref reached } => {
                // a leader that has made itself a learner no longer counts
                let votes = server(world, leader)
                    .is_some_and(|it| it.raft().raft.tracker.config.voters.contains(it.id()));
                ensure!(
                    leads(world, leader)
                        && (reached.len() + usize::from(votes) < claim.majority()
                            || claim.headline == Headline::Joint)
                );
                ensure!(
                    reached.iter().all(|id| !is_blocked(Peer::Member(leader), Peer::Member(*id)))
                );
            }
            Obstacle::SlowDisk(member) => {
                ensure!(server(world, member).is_some_and(|it| it.in_fsync().is_some()))
            }
            Obstacle::Behind { member, index, applied } => {
                ensure!(
                    applied < index
                        && server(world, member).is_some_and(|it| it.applied() == applied)
                );
            }
            Obstacle::NewLeader(leader) => {
                ensure!(has_decided(self.timeline, 0, leader, "ReadHeld"))
            }
        }
        Ok(())
    }

    fn program(&self, Program { client, state }: Program) -> Verdict {
        use ProgramState::*;
        ensure!(client == self.client);
        ensure!(
            self.is_over()
                == matches!(
                    state,
                    LoadEnded
                        | LoadFailed
                        | Renewed
                        | Finished
                        | Exited
                        | WatchRefused
                        | WatchNegative
                )
        );
        let printed = self.world.client(client).and_then(|it| it.printed(self.id));
        let code = printed.map(|it| it.code);
        ensure!(
            state != Renewed
                || printed.is_some_and(|it| it.stdout().contains("keepalived with TTL"))
        );
        ensure!(state != Finished || code == Some(0));
        ensure!(state != Exited || code != Some(0));
        Ok(())
    }

    fn queued(&self, queued: &Queued) -> Verdict {
        ensure!(queued.client == self.client && !self.is_over());
        let client = self.world.client(self.client).ok_or("there's no such client")?;
        let printed =
            client.commands().find(|(id, _)| *id == self.id).and_then(|it| it.1.printed());
        let output = printed.map(|it| it.stdout()).unwrap_or_default();
        let Some(blocker) = &queued.blocker else {
            ensure!(output.as_bytes().starts_with(&queued.prefix));
            return Ok(());
        };

        ensure!(output.is_empty() && blocker.key.starts_with(&queued.prefix));
        let newest = servers(self.world).max_by_key(|it| it.store().revision());
        let is_live =
            newest.and_then(|it| it.store().key_index(&blocker.key)).is_some_and(|it| it.is_live());
        ensure!(is_live == blocker.has_lease.is_some());
        let mut leased = newest.into_iter().flat_map(|it| it.store().leased_keys());
        ensure!(leased.any(|(key, _)| key == blocker.key) == (blocker.has_lease == Some(true)));
        Ok(())
    }

    /// Returns the newest response that the client has from this command on.
    fn response<T>(&self, pick: impl Fn(&'a Response) -> Option<T>) -> Result<T, &'static str> {
        let answers = (self.id..self.id + 8)
            .filter_map(|id| self.timeline.outcome(self.client, id)?.as_ref().ok());
        answers.filter_map(pick).next().ok_or("there's no such response")
    }

    fn answered(&self, claim: &Claim, answer: &Explanation) -> Verdict {
        macro_rules! response {
            ($variant:ident) => {
                self.response(|it| if let Response::$variant(it) = it { Some(it) } else { None })?
            };
        }
        ensure!(self.is_over());
        match *answer {
            Explanation::Put { revision, change, ref on_disk, .. } => {
                ensure!(response!(Put).header.revision == revision);
                self.key_change(revision, change)?;
                if let Some((index, by)) = on_disk {
                    let has_half = |half: &Vec<MachineId>| {
                        2 * half.iter().filter(|id| by.contains(id)).count() > half.len()
                    };
                    ensure!(
                        claim
                            .joint
                            .as_ref()
                            .map_or(by.len() >= claim.majority(), |(old, new)| has_half(old)
                                && has_half(new))
                    );
                    return self::on_disk(self.timeline, self.act, revision, *index, by);
                }
            }
            Explanation::Deleted { keys, revision } => {
                ensure!(
                    (response!(DeleteRange).deleted, response!(DeleteRange).header.revision)
                        == (keys, revision)
                );
            }
            Explanation::Compacted { revision, changes, generations } => {
                return self.compacted(
                    response!(Compact).header.member_id,
                    revision,
                    changes,
                    generations,
                );
            }
            Explanation::Read { member, ref found, freshness, .. } => {
                return self.read(response!(Range), member, found, freshness);
            }
            Explanation::Stale { member, revision, newest } => {
                let header = &response!(Range).header;
                ensure!(
                    (header.revision, header.member_id) == (revision, self.world.member_at(member))
                );
                ensure!(
                    revision < newest
                        && has_applied_before(self.timeline, self.act.moment, member, newest)
                );
            }
            Explanation::Txn { has_held, .. } => ensure!(response!(Txn).succeeded == has_held),
            Explanation::Granted { lease, ttl } => {
                ensure!((response!(LeaseGrant).id, response!(LeaseGrant).ttl) == (lease, ttl))
            }
            Explanation::Revoked { .. } => _ = response!(LeaseRevoke),
            Explanation::Renewed { ttl, .. } => ensure!(response!(LeaseKeepAlive).ttl == ttl),
            Explanation::TimeLeft { left, .. } => ensure!(response!(LeaseTimeToLive).ttl == left),
            Explanation::Added { is_learner, .. } => {
                ensure!(response!(MemberAdd).member.is_learner == is_learner)
            }
            Explanation::Defragmented { member, .. } => {
                ensure!(has_decided(self.timeline, self.act.moment, member, "DefragFinished"));
            }
            Explanation::Plain(_) => self.response(|_| Some(()))?,
        }
        Ok(())
    }

    fn read(
        &self,
        range: &RangeResponse,
        member: MachineId,
        found: &Found,
        freshness: Freshness,
    ) -> Verdict {
        ensure!(range.header.member_id == self.world.member_at(member));
        match found {
            Found::Value(value) => {
                ensure!(range.kvs[0].value.starts_with(value.trim_end_matches('…').as_bytes()))
            }
            Found::Part { returned, count } => {
                ensure!((*returned, *count) == (range.kvs.len(), range.count))
            }
            Found::Keys(count) => ensure!(*count == range.count),
        }
        let is_newest =
            !has_applied_before(self.timeline, self.act.moment, member, range.header.revision + 1);
        ensure!(
            is_newest
                || !matches!(freshness, Freshness::Confirmed { .. } | Freshness::CaughtUp { .. })
        );
        Ok(())
    }

    /// Compares what a put did with its row, in a store that still has that.
    fn key_change(&self, revision: i64, change: KeyChange) -> Verdict {
        let stores = self.world.machines().filter_map(|it| Some(it.server.as_ref()?.store()));
        let rows = stores
            .filter_map(|store| Some((store, store.row(Revision { main: revision, sub: 0 })?)));
        let Some(Request::Put(put)) = self.act.action.request() else { return Err("it's no put") };
        let (version, is_same) = match change {
            KeyChange::Created | KeyChange::Recreated => (1, false),
            KeyChange::Version(version) => (version, false),
            KeyChange::SameValue(version) => (version, true),
        };
        for (store, row) in rows.filter(|(_, it)| it.kv.key == put.key && it.kv.value == put.value)
        {
            ensure!(row.kv.version == version);
            let older =
                store.rows().filter(|it| it.kv.key == put.key && it.revision.main < revision);
            ensure!(!is_same || older.last().is_none_or(|it| it.kv.value == put.value));
        }
        Ok(())
    }

    /// Compares the member's key index before and after.
    fn compacted(&self, member: u64, revision: i64, changes: usize, generations: usize) -> Verdict {
        let is_it = |decision: &Decision| {
            let Decision::Mvcc(CompactionScheduled { revision: at, .. }) = *decision else {
                return false;
            };
            at == revision
        };
        let mut own = traces(self.timeline).take_while(|(id, _)| *id >= self.act.moment);
        // restored machines can share an ID
        let compaction = own.find(|(_, it)| {
            matches!(&it.what, What::Server(decision) if is_it(decision))
                && self.world.member_at(it.member) == member
        });
        let (moment, &Trace { member, .. }) = compaction.ok_or("nothing was compacted")?;

        let [before, after] = [moment - 1, moment].map(|id| {
            let world = self.timeline.world_at(id);
            let store = server(&world, member).expect("it compacts").store();
            let lives = store.key_indices().flat_map(|(_, index)| index.generations());
            let lives = lives.filter(|it| it.created().main <= revision).map(|life| {
                let puts = life.versions().map(|(at, _)| at);
                puts.chain(life.tombstone).filter(|at| at.main <= revision).count()
            });
            lives.fold((0, 0), |(changes, lives), more| (changes + more, lives + 1))
        });
        ensure!((before.0 - after.0, before.1 - after.1) == (changes, generations));
        Ok(())
    }
}

/// Returns true if a member with the same history had made a revision before a moment.
fn has_applied_before(
    timeline: &Timeline,
    moment: MomentId,
    member: MachineId,
    wanted: i64,
) -> bool {
    let then = timeline.world_at(moment);
    let peers = then.machines().filter(|it| then.is_same_history(it.id, member));
    peers.filter_map(|it| it.server.as_ref()).any(|server| server.store().revision() >= wanted)
}

/// Cuts the power of the members that are said to have the write, and reads their disks.
fn on_disk(timeline: &Timeline, act: &Act, made: i64, index: Index, by: &[MachineId]) -> Verdict {
    let applied = |(_, it): (MomentId, &Trace)| match it.what {
        What::Server(server::Trace::Apply(Apply::Applied { index, revision, .. }))
            if by.contains(&it.member) && revision == made =>
        {
            Some(index)
        }
        _ => None,
    };
    // later entries that change no key are applied at the same revision
    let since = traces(timeline).take_while(|(id, _)| *id >= act.moment);
    ensure!(since.filter_map(applied).min() == Some(index));
    let Some(Request::Put(PutRequest { key, .. })) = act.action.request() else {
        return Err("it's no put");
    };
    let mut world = timeline.world().clone();
    for member in by {
        world.act(timeline.now(), Action::Crash { member: *member }).map_err(|_| "it's down")?;
        let log = MemberLog::up_to(world.machine(*member).expect("it crashed"), u64::MAX);
        let is_in_snapshot = index < log.first();
        ensure!(is_in_snapshot || log.entry(index).is_some_and(|it| contains(&it.data, key)));
    }
    Ok(())
}
