//! Finds the words for what became of an action.

use super::{COMMAND_MAX, ERROR_MAX, Sentences, Speaker, of_step, quotable, say};
use crate::present::headline::{
    Headline, Report,
    campaign::Campaign,
    change::{Bearing, Change, ChangeKind, Detail},
    effect::{Effect, Mismatch, WriteStatus},
    explanation::{Explanation, Found, Freshness, KeyChange},
    failure::{Failure, unwrapped},
    offline::Offline,
    queue::{Blocker, Queued},
    request::{Asked, Program, Waiting},
    watcher::{Watcher, WatcherState},
};
use account::{decisions::command::Grounds, request::obstacle::Obstacle, steps::rounds::Reason};
use engine::{
    base::MachineId,
    etcd::server::RpcError,
    lab::{
        insight::fate::Fate,
        script::{TERMINAL, commands::path},
    },
    sim::ClientError,
};
use figures::{
    read::{entry::label, store::FIRST_CHANGE},
    text::{names, size},
};

impl Speaker<'_> {
    pub(super) fn report(&self, report: &Report) -> Sentences {
        let text = &self.words.outcome;
        match *report {
            Report::Impossible(ref why) => {
                let why = self.words.engine(why);
                say(self.words.change.impossible, why.trim_start_matches("Error: "))
            }
            Report::Change(ref change) => self.change(change),
            Report::Campaign(member, campaign) => self.campaign(member, campaign),
            Report::Waiting(ref waiting) => self.with_other_members(
                self.waiting(waiting),
                waiting.asked,
                waiting.write.refusal(),
            ),
            Report::Answered(ref answer) => self.answer(answer),
            Report::Failed(ref failure) => {
                self.with_other_members(self.failure(failure), failure.asked, failure.refusal())
            }
            Report::Watcher(watcher) => self.watcher(watcher),
            Report::Program(Program { client, state }) => {
                say(text.program(state, client), text.program_more(state))
            }
            Report::Queued(ref queued) => self.queued(queued),
            Report::Offline(Offline::Restored { ref dir }) => {
                say(text.restored, text.restored_more(&quotable(dir, COMMAND_MAX)))
            }
            Report::Offline(Offline::Opened { ref path }) => {
                say(text.opened, text.opened_more(&quotable(path, COMMAND_MAX)))
            }
        }
    }

    fn queued(&self, Queued { client, prefix, is_election, blocker }: &Queued) -> Sentences {
        let text = &self.words.outcome;
        let quoted = |key: &[u8]| quotable(&label::key(key), COMMAND_MAX);
        let (title, reason) = match blocker {
            None if *is_election => (text.was_elected(*client), text.was_oldest(&quoted(prefix))),
            None => (text.got_lock(*client), text.was_oldest(&quoted(prefix))),
            Some(Blocker { key, has_lease }) => {
                let reason = match has_lease {
                    Some(true) => text.leased_blocker,
                    Some(false) => text.plain_blocker,
                    None => text.unheard_blocker,
                };
                (text.waits_for_key(*client, &quoted(key)), reason.into())
            }
        };
        if *is_election { say(title, text.among_clients(&reason)) } else { say(title, reason) }
    }

    /// Adds that one member's refusal of a transaction may not be the last word.
    fn with_other_members(
        &self,
        sentences: Sentences,
        asked: Asked,
        refusal: Option<&RpcError>,
    ) -> Sentences {
        if asked == Asked::Write && refusal.is_some_and(is_failed_read) {
            say(
                sentences.title,
                self.join([&sentences.reason, self.words.outcome.others_may_write]),
            )
        } else {
            sentences
        }
    }

    fn change(&self, change: &Change) -> Sentences {
        let Change { kind, peers, detail } = change;
        let (words, kind) = (self.words, *kind);
        let peer = |at: usize| peers.get(at).map(ToString::to_string).unwrap_or_default();
        let (who, other) = match *detail {
            None => (peer(0), peer(1)),
            Some(Detail::Error(ref error)) => (peer(0), quotable(error, ERROR_MAX)),
            Some(Detail::Rule(rule)) if kind == ChangeKind::RuleOff => {
                (words.safety.rule(rule).0.into(), words.safety.without(rule).into())
            }
            Some(Detail::Rule(rule)) => {
                (words.safety.rule(rule).0.into(), words.safety.rule(rule).1.into())
            }
            Some(Detail::Reads(mode)) => (mode.name().into(), words.safety.how(mode).into()),
        };
        let own = say(words.change.title(kind, &who, &other), words.change.reason(kind, &other));

        // what a fault means, and whether a repair was enough, is the state of the cluster
        let state = self.headline();
        let reason = match change.bearing(&self.claim.headline) {
            Bearing::None => return own,
            Bearing::Same => return self.with_lease(state),
            Bearing::Reason => state.reason,
            Bearing::Whole => self.join([&state.title, &state.reason]),
        };
        self.with_lease(say(own.title, reason))
    }

    fn campaign(&self, member: MachineId, campaign: Campaign) -> Sentences {
        let text = &self.words.outcome;
        let lost = |reason: String| say(text.not_elected(member), reason);
        match campaign {
            Campaign::Asking => say(text.campaigns(member), self.votes()),
            Campaign::Won => of_step(self.words.steps.elected(member)),
            Campaign::Split => self.headline(),
            Campaign::Refused(vote) => {
                let [_, refusal, rule] = self.words.of_refusal(member, vote);
                let reason = self.join([&refusal, &rule]);
                if vote.reason == Reason::VoteLease {
                    say(text.ignored(member), reason)
                } else {
                    lost(reason)
                }
            }
            Campaign::Deposed { leader } => {
                say(text.deposes(member, leader), text.deposes_more(member, leader))
            }
            Campaign::Outrun { leader } => lost(text.outrun(leader)),
            Campaign::Over => lost(text.over.into()),
            Campaign::Unheard => say(text.unheard(member), self.votes()),
            Campaign::Declined(why) => say(text.no_election(member), text.declined(why)),
        }
    }

    fn waiting(&self, waiting: &Waiting) -> Sentences {
        let (text, asked) = (&self.words.outcome, waiting.asked);
        let obstacle = self.obstacle(waiting.obstacle.as_ref(), asked);
        if let Some(effect) = &waiting.write.effect {
            return say(text.no_answer(asked), self.join([&self.effect(effect), &obstacle]));
        }
        let obstacle = self.discarded(&waiting.write).unwrap_or(obstacle);
        match waiting.write.fate {
            Some(ref fate @ (Fate::Doomed { .. } | Fate::Lost { was: Some(_) })) => {
                return say(text.lost(asked), self.join([&self.fate(fate), text.still_waits]));
            }
            Some(ref fate @ Fate::Lost { was: None }) => {
                let cause = if obstacle.is_empty() { self.fate(fate) } else { obstacle };
                return say(text.lost(asked), self.join([&cause, text.still_waits]));
            }
            Some(ref fate @ Fate::Committed { .. }) if !obstacle.is_empty() => {
                return say(text.no_answer(asked), self.join([&obstacle, &self.fate(fate)]));
            }
            Some(Fate::UnderWay | Fate::Open { .. } | Fate::Committed { .. }) | None => {}
        }

        let title = match waiting.obstacle {
            Some(Obstacle::Behind { member, .. }) => text.catches_up(member),
            _ if waiting.has_company => text.both_wait.into(),
            None if !waiting.is_late => text.on_its_way(asked).into(),
            _ => text.no_answer(asked).into(),
        };
        let reason = match asked {
            _ if !obstacle.is_empty() => obstacle,
            Asked::Write if waiting.is_late => text.late_write_more.into(),
            Asked::Write => self.majority(asked),
            Asked::Read if waiting.is_confirmed && self.claim.only_voter.is_none() => {
                text.read_more.into()
            }
            Asked::Read | Asked::Watch | Asked::Other => text.other_more.into(),
        };
        say(title, reason)
    }

    /// Returns an empty text if there's no obstacle.
    fn obstacle(&self, obstacle: Option<&Obstacle>, asked: Asked) -> String {
        let text = &self.words.outcome;
        let Some(obstacle) = obstacle else { return String::new() };
        match *obstacle {
            Obstacle::ClientPaused(client) => text.client_paused(client),
            Obstacle::NoListener => text.no_listener.into(),
            Obstacle::BadCertificate(peer) => text.bad_certificate(&peer.to_string()),
            Obstacle::ClientCut(member) => text.client_cut(member),
            Obstacle::Down(member) => text.down(member),
            Obstacle::Paused(member) => text.paused(member),
            Obstacle::NotReady(member) => text.not_ready(member),
            Obstacle::NoLeader(member) => {
                let is_lasting = matches!(
                    self.claim.headline,
                    Headline::TooFew { .. } | Headline::NoMajority | Headline::Split { .. }
                );
                self.join([
                    &text.no_leader(member),
                    &if is_lasting { self.headline().title } else { String::new() },
                ])
            }
            Obstacle::LeaderDown { member, leader } => text.leader_down(member, leader),
            Obstacle::CutOff { member, leader } => text.cut_off(member, leader),
            Obstacle::Minority { leader, ref reached } => {
                let reach = match reached[..] {
                    [] => text.reaches_none(leader),
                    _ => text.only_reaches(leader, &names(self.words.pictures(), reached)),
                };
                self.join([&self.majority(asked), &reach])
            }
            Obstacle::SlowDisk(member) => text.slow_disk(member),
            Obstacle::Behind { member, index, applied } => text.behind(member, index, applied),
            Obstacle::NewLeader(leader) => text.new_leader(leader),
        }
    }

    /// Says who has dropped a write that is lost, and why.
    fn discarded(&self, write: &WriteStatus) -> Option<String> {
        let step = write.discarded.as_ref()?;
        write.is_lost().then(|| self.words.step_headline(step))
    }

    fn fate(&self, fate: &Fate) -> String {
        let text = &self.words.outcome;
        match *fate {
            Fate::UnderWay => text.under_way.into(),
            Fate::Open { index, .. } => text.open(index),
            Fate::Doomed { index, .. } => text.doomed(index),
            Fate::Committed { index } => text.committed(index),
            Fate::Lost { was: Some(index) } => text.replaced(index),
            Fate::Lost { was: None } => text.never_logged.into(),
        }
    }

    fn effect(&self, effect: &Effect) -> String {
        let text = &self.words.outcome;
        if let Some(error) = &effect.refusal {
            return self.join([&text.refused_entry(effect.index), &self.refusal(error, None)]);
        }
        let applied = match effect.revision {
            Some(revision) => text.made_revision(effect.index, revision),
            None => text.made_no_revision(effect.index),
        };
        self.join([&applied, &self.mismatch(effect.mismatch.as_ref())])
    }

    /// Returns an empty text if no comparison was false.
    fn mismatch(&self, mismatch: Option<&Mismatch>) -> String {
        let text = &self.words.outcome;
        let Some(mismatch) = mismatch else { return String::new() };
        let Mismatch { compare, found, looks_numeric } = mismatch;
        let mismatch = text.mismatch(&quotable(compare, COMMAND_MAX), &self.words.engine(found));
        self.join([&mismatch, if *looks_numeric { text.as_bytes } else { "" }])
    }

    /// Tells of a request that was applied, if that says more than its client's error.
    fn despite_error(&self, failure: &Failure) -> Option<Sentences> {
        let (text, effect) = (&self.words.outcome, failure.write.effect.as_ref()?);
        let is_over_quota = failure.error == ClientError::Rpc(RpcError::NoSpace);
        let was_carried_out =
            effect.revision.is_some() || is_over_quota && effect.refusal.is_none();
        if !failure.has_no_verdict() && !was_carried_out {
            return None;
        }

        let error = if is_over_quota { text.over_quota } else { text.error_undoes_nothing };
        let (title, error) = match (failure.asked, effect.revision) {
            (Asked::Write, None) if effect.refusal.as_ref().is_some_and(is_failed_read) => {
                return None;
            }
            (Asked::Write, None) => (text.unwritten, ""),
            (Asked::Write, Some(_)) if effect.mismatch.is_some() => (text.else_after_all, ""),
            (Asked::Write, Some(_)) => (text.after_all, error),
            _ if is_over_quota => (text.over_quota_title, error),
            (Asked::Read | Asked::Watch | Asked::Other, _) => return None,
        };
        Some(say(title, self.join([&self.effect(effect), error])))
    }

    fn failure(&self, failure: &Failure) -> Sentences {
        let (text, asked) = (&self.words.outcome, failure.asked);
        if let Some(sentences) = self.despite_error(failure) {
            return sentences;
        }

        let Sentences { title, reason } = match failure.error {
            ClientError::Rpc(ref error) if !failure.has_no_verdict() => {
                let member = failure.member.map_or("etcd".into(), |member| member.to_string());
                let refusal = self.refusal(error, failure.grounds);
                if failure.was_repeated && asked == Asked::Other {
                    return say(
                        text.refused_retry(&member),
                        self.join([&refusal, text.earlier_try]),
                    );
                }
                return say(text.refused(asked, &member), refusal);
            }
            ClientError::Rpc(ref error) if *error == RpcError::Stopped => {
                say(text.disconnected(asked), self.refusal(error, None))
            }
            ClientError::Rpc(ref error) => say(text.timed_out(asked), self.refusal(error, None)),
            ClientError::DeadlineExceeded if failure.is_per_endpoint => say(
                failure.member.map_or(text.failed_at_endpoint.into(), |it| text.failed_at(it)),
                text.deadline_more,
            ),
            ClientError::DeadlineExceeded => say(text.timed_out(asked), text.deadline_more),
            ClientError::Canceled => say(text.cancelled(asked), text.cancelled_more),
            ClientError::ConnectionLost | ClientError::Silent => {
                say(text.disconnected(asked), text.disconnected_more)
            }
        };

        // the page knows more than the client's error says
        let write = &failure.write;
        let is_replaced =
            matches!(write.fate, Some(Fate::Doomed { .. } | Fate::Lost { was: Some(_) }));
        let obstacle = match self.discarded(write) {
            Some(cause) => cause,
            None if is_replaced => String::new(),
            None => self.obstacle(failure.obstacle.as_ref(), asked),
        };
        let fate = match (&write.effect, &write.fate) {
            (Some(effect), _) => self.effect(effect),
            (None, Some(fate)) => self.fate(fate),
            (None, None) => String::new(),
        };
        let doubt = write.doubt.map(|it| self.words.engine(&path::doubt(it))).unwrap_or_default();
        let is_unexplained = obstacle.is_empty()
            && write.was_forwarded
            && write.fate == Some(Fate::Lost { was: None });
        let known =
            self.join([&obstacle, &fate, if is_unexplained { text.passed_once } else { "" }]);

        // an obstacle alone would sound as if nothing had happened
        let is_open = fate.is_empty()
            && failure.member.is_some()
            && !failure.is_per_endpoint
            && matches!(asked, Asked::Write | Asked::Other);
        say(
            title,
            if known.is_empty() || is_open { self.join([&known, &reason, &doubt]) } else { known },
        )
    }

    fn refusal(&self, error: &RpcError, grounds: Option<Grounds>) -> String {
        let text = &self.words.refusal;
        let number = |count: u64| self.words.headline.number(count as usize);
        match grounds {
            Some(Grounds::Compacted { asked, compacted }) if asked < compacted => {
                text.compacted(asked, compacted)
            }
            Some(Grounds::Future { asked, current }) => text.future(asked, current),
            Some(Grounds::Unhealthy { active, needed }) => {
                text.unhealthy(&number(needed), &number(active))
            }
            Some(Grounds::Compacted { .. }) | None => text.reason(unwrapped(error)),
        }
    }

    fn answer(&self, answer: &Explanation) -> Sentences {
        let text = &self.words.outcome;
        match *answer {
            Explanation::Put { ref key, revision, change, lease, has_left_lease, ref on_disk } => {
                let key = &quotable(key, usize::MAX);
                // at the very first put, a newcomer doesn't know what a revision is
                let is_first = revision == FIRST_CHANGE;
                let entry = on_disk
                    .as_ref()
                    .filter(|_| is_first)
                    .map(|(index, _)| text.first_entry(*index));
                let change = match change {
                    KeyChange::Created if is_first => text.created_first(key, revision),
                    KeyChange::Created => text.created(key, revision),
                    KeyChange::Recreated => text.recreated(key, revision),
                    KeyChange::Version(version) => text.updated(key, revision, version),
                    KeyChange::SameValue(version) => text.same_value(key, revision, version),
                };
                let more = if has_left_lease {
                    text.left_lease.into()
                } else {
                    self.after_put(lease.is_some(), on_disk.as_ref().map(|(_, it)| &it[..]))
                };
                say(
                    if on_disk.is_some() { text.written } else { text.confirmed },
                    self.join([&change, &entry.unwrap_or_default(), &more]),
                )
            }
            Explanation::Deleted { keys: 0, revision } => {
                say(text.deleted(0), text.nothing_deleted(revision))
            }
            Explanation::Deleted { keys: 1, revision } => {
                say(text.deleted(1), text.tombstone(revision))
            }
            Explanation::Deleted { keys, revision } => {
                say(text.deleted(keys), text.tombstones(revision))
            }
            Explanation::Compacted { revision, changes, generations } => {
                let generations =
                    if changes == 0 { String::new() } else { text.generations_gone(generations) };
                say(
                    text.compacted(revision),
                    self.join([&text.changes_gone(changes), &generations, text.values_stay]),
                )
            }
            Explanation::Read { member, ref found, freshness, names_revision_zero } => {
                let Sentences { title, reason } = self.read(member, found, freshness);
                let zero = if names_revision_zero { text.revision_zero } else { "" };
                say(title, self.join([zero, &reason]))
            }
            Explanation::Stale { member, revision, newest } => {
                say(text.stale(member), text.stale_more(revision, newest))
            }
            Explanation::Txn { has_held, has_compares, ref mismatch, revision } => {
                self.txn(has_held, has_compares, mismatch.as_ref(), revision)
            }

            Explanation::Granted { ttl, .. } => say(text.granted(ttl), text.granted_more),
            Explanation::Revoked { keys } => say(text.revoked, text.revoked_more(keys)),
            Explanation::Renewed { ttl, .. } => say(text.renewed(ttl), text.renewed_more),
            Explanation::TimeLeft { left, ttl, .. } => {
                say(text.time_left(left), text.time_left_more(ttl))
            }
            Explanation::Added { is_learner: true, .. } => say(text.added, text.added_learner),
            Explanation::Added { is_learner: false, .. } => say(text.added, text.added_voter),
            Explanation::Defragmented { member, before, after } => {
                say(text.defragmented, text.defragmented_more(member, &size(before), &size(after)))
            }
            Explanation::Plain(kind) => say(text.plain(kind).0, text.plain(kind).1),
        }
    }

    /// Returns the last sentence about a put. `on_disk` has the voters that make it safe.
    fn after_put(&self, has_lease: bool, on_disk: Option<&[MachineId]>) -> String {
        let text = &self.words.outcome;
        match (self.claim.headline.watcher(), on_disk) {
            // it's why a watcher doesn't show the write
            (Some(watcher), _) => self.watcher(watcher).title,
            _ if has_lease => text.leased.into(),
            // the tally only names the first three, and the others matter once some may lack it
            (_, Some(_)) if matches!(self.claim.headline, Headline::Leads { .. }) => {
                text.on_enough_disks.into()
            }
            (_, Some(members)) => text.on_disks(&names(self.words.pictures(), members)),
            (_, None) => String::new(),
        }
    }

    fn txn(
        &self,
        has_held: bool,
        has_compares: bool,
        mismatch: Option<&Mismatch>,
        revision: Option<i64>,
    ) -> Sentences {
        let text = &self.words.outcome;
        let wrote = revision.map_or(text.txn_wrote_nothing.into(), |it| text.txn_wrote(it));
        if !has_held {
            return say(
                text.txn_failed,
                self.join([&self.mismatch(mismatch), text.else_branch, &wrote]),
            );
        }
        let title = if has_compares { text.txn_held } else { text.txn_unconditional };
        say(title, self.join([text.then_branch, &wrote]))
    }

    fn read(&self, member: MachineId, found: &Found, freshness: Freshness) -> Sentences {
        let text = &self.words.outcome;
        let title = match found {
            Found::Value(value) => text.returned(member, &quotable(value, usize::MAX)),
            Found::Part { returned: 0, .. } => text.none_matched(member),
            Found::Part { returned, count } => text.returned_some(member, *returned, *count),
            Found::Keys(count) => text.found(*count, member),
        };
        let reason = match freshness {
            Freshness::Confirmed { revision } if self.claim.only_voter == Some(member) => {
                text.read_alone(revision)
            }
            Freshness::Confirmed { revision } => text.read_confirmed(revision),
            Freshness::CaughtUp { index, applied } => text.read_caught_up(index, applied),
            Freshness::Serializable { revision } => text.read_serializable(revision),
            Freshness::Past { asked, revision } => text.read_past(asked, revision),
            Freshness::Unchecked { revision } => text.read_unchecked(revision),
        };
        say(title, reason)
    }

    pub(super) fn watcher(&self, Watcher { client, member, state }: Watcher) -> Sentences {
        let text = &self.words.outcome;
        match state {
            WatcherState::Synced { start: None } => {
                say(text.synced(client), text.synced_more(member))
            }
            WatcherState::Synced { start: Some(start) } => {
                say(text.caught_up(client, start), text.caught_up_more(member))
            }
            WatcherState::Early { start } => {
                say(text.synced(client), text.early_more(member, start))
            }
            WatcherState::FromNow { start, oldest } => {
                say(text.synced(client), text.no_past_more(start, oldest))
            }
            WatcherState::Unread(limits) => say(
                text.unread(client),
                text.unread_more(limits.window_bytes, limits.buffer_responses),
            ),
            WatcherState::Stranded { revision, is_frozen: true } => {
                say(text.stranded(client), text.frozen_more(member, revision))
            }
            WatcherState::Stranded { revision, is_frozen: false } => {
                say(text.stranded(client), text.stranded_more(member, revision))
            }
            WatcherState::Unsynced { next, revision } => {
                say(text.unsynced(client), text.unsynced_more(next, revision))
            }
            WatcherState::Unconnected { next } => {
                say(text.unconnected(client), text.unconnected_more(next))
            }
            WatcherState::Victim => say(text.victim(client), text.victim_more(member)),
            WatcherState::Cancelled { compact_revision, is_earlier } => {
                let told = of_step(self.words.steps.watcher_cancelled(client, compact_revision));
                say(
                    if is_earlier {
                        text.earlier_watcher_cancelled(client)
                    } else if client == TERMINAL {
                        self.words.steps.yours_cancelled.into()
                    } else {
                        told.title
                    },
                    told.reason,
                )
            }
        }
    }
}

fn is_failed_read(error: &RpcError) -> bool {
    matches!(unwrapped(error), RpcError::FutureRev | RpcError::Compacted)
}
