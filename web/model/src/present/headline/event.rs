//! What has happened by itself since your last action.

use super::{
    Headline, NEWS, Situation,
    change::has_ended_as_learner,
    request::Asked,
    watcher::{self, Watcher, WatcherState},
};
use account::{
    steps::{Step, StepKind, rounds::Origin},
    survey::recent_acts,
};
use engine::{
    base::{Index, MachineId, NONE},
    lab::{
        insight::dropped::{asker, dropped},
        script::{TERMINAL, syntax::print},
    },
    sim::MomentId,
};

pub(super) struct Event {
    pub moment: MomentId,
    pub weight: Weight,
    pub headline: Headline,
}

/// If events come close together, the headline names the one with more weight.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Weight {
    /// It happens now and then in any cluster that's in use.
    Routine,
    Election,
    /// It says more than the election or the writes that led to it.
    Rare,
}

impl Weight {
    fn of(step: &Step, headline: &Headline) -> Weight {
        if matches!(step.kind, StepKind::SegmentCut | StepKind::WatchResumed { .. }) {
            Weight::Routine
        } else if matches!(step.kind, StepKind::Elected { .. } | StepKind::SteppedDown)
            || matches!(headline, Headline::Left { .. })
        {
            Weight::Election
        } else {
            Weight::Rare
        }
    }
}

impl Situation<'_> {
    pub(super) fn event(&self, state: &Headline) -> Option<Event> {
        let since = self.last_action().map_or(0, |act| act.moment);
        let steps = &self.steps[self.steps.partition_point(|step| step.moment <= since)..];
        let landmarks = steps.iter().rev().filter(|step| step.kind.is_landmark()).take(STEPS_MAX);
        let mut events = landmarks.filter_map(|step| {
            let headline = self.tell(step, state)?;
            Some(Event { moment: step.moment, weight: Weight::of(step, &headline), headline })
        });

        let mut best = events.next()?;
        let oldest_age = self.age(best.moment) + NEWS;
        // looking at a dropped entry is slow, so this stops as soon as it can
        while best.weight < Weight::Rare
            && let Some(event) = events.next().filter(|it| self.age(it.moment) <= oldest_age)
        {
            if event.weight > best.weight {
                best = event;
            }
        }

        // these states are what an election or many writes have led to
        let is_urgent = matches!(
            state,
            Headline::TwoLeaders { .. } | Headline::SplitVote(_) | Headline::Alarm(_)
        );
        if is_urgent && best.weight < Weight::Rare {
            best.headline = state.clone();
        }
        Some(best)
    }

    /// Returns the headline of a step, if it has one that's still true.
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other step is no news once it's over")]
    pub(super) fn tell(&self, step: &Step, state: &Headline) -> Option<Headline> {
        let server = |id: MachineId| self.world.machine(id)?.server.as_ref();
        let is_leading = |id| {
            !state.is_leaderless() && self.frame.leader().is_some_and(|leader| leader.id == id)
        };
        let member = step.member;
        let repeat_if = |is_true: bool| is_true.then(|| Headline::Happened(step.clone()));
        match step.kind {
            StepKind::Elected { term, .. } => {
                let is_first = self.elections() == 1 && self.running.len() == self.voter_count();
                let is_current = is_leading(member) && server(member)?.term() == term;
                let round = self.lab.steps().rounds.of_term(member, term, false, step.moment);
                is_current.then_some(match round.map(|it| it.origin) {
                    Some(Origin::Handover(from)) => Headline::HandedOver { from, leader: member },
                    _ => Headline::Elected { leader: member, is_first },
                })
            }
            StepKind::SteppedDown => repeat_if(!server(member)?.is_leader()),
            StepKind::Dropped { index } => self.dropped(step, index).or(repeat_if(self.is_sound())),
            StepKind::Crashed => self.ended(member),
            // without a majority it's never revoked, and the next leader gives it its time again
            StepKind::LeaseExpired { lease } => {
                repeat_if(server(member)?.lessor().lookup(lease).is_none())
            }
            StepKind::LeasesRestarted
                if is_leading(member) && self.world.rules().lease_full_ttl =>
            {
                let leases = server(member)?.lessor().leases();
                let has_checkpoint = leases.iter().any(|lease| lease.remaining_ttl > 0);
                Some(Headline::LeaseRestarted {
                    leader: member,
                    lease: leases.first()?.id,
                    has_checkpoint,
                })
            }
            StepKind::WatcherCancelled { client, compact_revision } => {
                let is_earlier = self.ended_at(step.moment).is_some_and(|act| {
                    self.asked_since(act, Asked::Watch).any(|it| it.client() == Some(client))
                });
                let state = WatcherState::Cancelled { compact_revision, is_earlier };
                Some(Headline::Watcher(Watcher { client, member, state }))
            }
            // a cluster without a leader is the bigger news, and without the rule, events are missed
            StepKind::WatchResumed { client, .. }
                if !state.is_leaderless() && self.world.rules().watch_catch_up =>
            {
                let watcher = watcher::of_client(self.world, client)?;
                let is_well = matches!(watcher.state, WatcherState::Synced { .. });
                repeat_if(is_well && watcher.member == member)
            }
            StepKind::Victim => watcher::victim(self.world, member).map(Headline::Watcher),
            StepKind::SegmentCut | StepKind::SnapshotSent { .. } => repeat_if(true),
            _ => None,
        }
    }

    /// Returns the headline for a leader that saw a higher term at a moment, until another leads.
    pub(super) fn deposed(&self, moment: MomentId) -> Option<Headline> {
        self.lab.steps().at(moment).iter().find_map(|step| {
            let StepKind::Deposed { term, by } = step.kind else { return None };
            let has_successor =
                self.running.iter().any(|(_, it)| it.term >= term && it.lead != NONE);
            (!has_successor).then_some(Headline::Deposed { leader: step.member, by, term })
        })
    }

    /// Returns the headline for a process that has ended by itself, while its machine is down.
    fn ended(&self, member: MachineId) -> Option<Headline> {
        let machine = self.world.machine(member).filter(|it| !it.is_up())?;
        if machine.died.as_ref().is_some_and(|error| error.contains(REMOVED)) {
            return Some(Headline::Left { member });
        }
        let is_forced_learner = has_ended_as_learner(self.world, machine);
        Some(Headline::Died { member, error: machine.died.clone(), is_forced_learner })
    }

    /// Returns the headline for your write, if it's among the entries that a member has dropped.
    pub(super) fn dropped(&self, step: &Step, index: Index) -> Option<Headline> {
        let member = step.member;
        let began = self.cache.dropped.get(step.moment, || {
            let (first, _) = dropped(self.timeline, step.moment, member, index, DROPPED_MAX);
            let yours = first.iter().find(|it| it.client == Some(TERMINAL));
            let request = yours.and_then(|it| asker(self.timeline, &it.entry, step.moment));
            request.and_then(|it| self.act_of(it)).map(|act| act.moment)
        });

        // as in Figure 8 of the Raft paper, another member's copy may still be committed
        let act = recent_acts(self.timeline).find(|act| Some(act.moment) == began)?;
        self.write_status(act).is_lost().then(|| Headline::Dropped {
            member,
            command: print::readable(&act.action),
            is_earlier: self.asked_since(act, Asked::Write).next().is_some(),
        })
    }
}

/// A part of etcd's last words after a removal.
const REMOVED: &str = "permanently removed";
/// Every picture asks, so older steps aren't looked at.
const STEPS_MAX: usize = 40;
/// How many dropped entries are searched for yours.
const DROPPED_MAX: usize = 8;
