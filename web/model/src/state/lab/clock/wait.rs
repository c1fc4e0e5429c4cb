//! The long waits, in which only a timer runs, and the ways to get through them.

use super::{pace::LEAD_IN, play::MOMENTS_PER_CHECK};
use crate::state::lab::{Lab, terminal::scrollback::Block};
use account::{
    steps::StepKind,
    survey::{is_removed, leader, reaches_majority, renewer, resumed_watch},
};
use engine::{
    base::{NOWHERE, Time},
    etcd::lease::LeaseId,
    lab::script::TERMINAL,
    sim::{RequestId, World, timeline::Timeline},
};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Wait {
    Election,
    /// A request of yours hangs.
    Timeout(RequestId),
    Expiry(LeaseId),
    /// A watch's member is back, but its client hasn't tried again yet.
    Reconnection,
}

impl Wait {
    /// Returns what the cluster is waiting for, if anything.
    pub fn of(timeline: &Timeline) -> Option<Wait> {
        let world = timeline.world();
        if needs_election(world) {
            return Some(Wait::Election);
        }
        let now = timeline.now();
        let mut open =
            world.client(TERMINAL).into_iter().flat_map(|client| client.requests.values());
        let hanging = open.rfind(|it| {
            !it.request.is_stream()
                && now.since(it.since) >= HANGS_AFTER
                && it.deadline.since(now) < LONGEST
        });
        hanging
            .map(|request| Wait::Timeout(request.id))
            .or_else(|| is_backing_off(world).then_some(Wait::Reconnection))
            .or_else(|| next_expiry(timeline).map(Wait::Expiry))
    }

    /// Returns true for the steps with which the awaited event can begin.
    fn ends_with(self, kind: &StepKind) -> bool {
        match self {
            Wait::Election => matches!(
                kind,
                StepKind::PreVote
                    | StepKind::Candidate { .. }
                    | StepKind::Elected { .. }
                    | StepKind::Follows { .. }
            ),
            Wait::Timeout(_) => matches!(
                kind,
                StepKind::Failed { client: TERMINAL } | StepKind::Answered { client: TERMINAL }
            ),
            Wait::Reconnection => matches!(
                kind,
                StepKind::WatchResumed { .. }
                    | StepKind::Watching { .. }
                    | StepKind::Unsynced { .. }
                    | StepKind::Failed { .. }
            ),
            Wait::Expiry(_) => {
                matches!(kind, StepKind::LeaseExpired { .. } | StepKind::LeaseRevoked { .. })
            }
        }
    }
}

fn is_backing_off(world: &World) -> bool {
    let mut open =
        world.clients().filter(|it| !it.is_paused()).flat_map(|client| client.requests.values());
    let is_well = world.machines().all(|it| it.serves() || is_removed(world, it.id))
        && world.network().cuts().next().is_none();
    is_well && open.any(|it| it.member == NOWHERE && resumed_watch(it).is_some())
}

fn needs_election(world: &World) -> bool {
    leader(world).is_none() && world.machines().any(|machine| reaches_majority(world, machine))
}

/// Returns the lease that ends first, of those that no client renews.
fn next_expiry(timeline: &Timeline) -> Option<LeaseId> {
    let world = timeline.world();
    let machine = leader(world)?;
    let leases = machine.server.as_ref()?.lessor().leases().into_iter().take(LEASES_SEARCHED);
    let left_alone = leases
        .filter(|lease| renewer(world, lease.id).is_none_or(|(client, _)| client.is_paused()));
    let (expiry, lease) = left_alone.filter_map(|lease| Some((lease.expiry?, lease.id))).min()?;
    (expiry.since(machine.clock(timeline.now())) < LONGEST).then_some(lease)
}

impl Lab {
    /// Skips to just before the event that ends a wait, and plays from there.
    pub fn skip_wait(&mut self, wait: Wait) {
        self.play();
        self.clock.skip = Some(Skip::Towards(wait, self.timeline.now() + LONGEST));
    }

    /// Lets time pass until a block of the terminal has its answer. The clock stays as it is.
    pub fn skip_to_answer(&mut self, block: Block) {
        // a live cluster keeps its own time
        if self.is_live() {
            return self.go_live();
        }
        self.clock.skip = Some(Skip::ToAnswer(block));
    }

    /// Goes on with a skip until `busy` returns true. Returns true if there's more to skip.
    pub(crate) fn continue_skip(&mut self, busy: &dyn Fn() -> bool) -> bool {
        while let Some(mut skip) = self.clock.skip {
            self.steps.renew_forecast(&self.timeline);
            if let Skip::Towards(wait, _) = skip
                && let Some(event) =
                    self.nearby_steps().foreseen().iter().find(|it| wait.ends_with(&it.kind))
            {
                skip = Skip::To(event.at.since(LEAD_IN));
                self.clock.skip = Some(skip);
            }

            let is_due = |end| self.timeline.next_at().is_some_and(|due| due <= end);
            let has_more = match skip {
                Skip::To(end) | Skip::Towards(_, end) => is_due(end),
                Skip::ToAnswer(block) => {
                    self.terminals.pending.waiting.iter().any(|it| it.block == block)
                }
            };
            self.clock.playback.jump();
            self.clock.leave_step();

            if !has_more {
                self.clock.skip = None;
                if let Skip::To(end) = skip {
                    self.idle_until(end);
                }
            } else if !self.step_or_stop() {
                self.pause();
            } else if let Skip::Towards(wait, _) = skip
                && self.steps.at(self.timeline.cursor()).iter().any(|it| wait.ends_with(&it.kind))
            {
                // without a forecast, the event can only be found by letting it happen
                self.clock.skip = None;
            } else if self.timeline.cursor().is_multiple_of(MOMENTS_PER_CHECK) && busy() {
                return true;
            }
        }
        false
    }
}

/// Time that passes as fast as the page can compute it.
#[derive(Clone, Copy)]
pub(super) enum Skip {
    To(Time),
    /// Until the wait's end is in sight, but not beyond this time.
    Towards(Wait, Time),
    ToAnswer(Block),
}

/// A healthy cluster answers sooner.
pub const HANGS_AFTER: Time = Time::from_ms(150);
/// The most time that one skip lets pass.
pub const LONGEST: Time = Time::from_ms(120_000);
const LEASES_SEARCHED: usize = 20;
