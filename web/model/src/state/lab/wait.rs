//! The long waits, in which only a timer runs, and the ways to get through them or to see something again.

use super::{
    Lab,
    playback::{Goal, Rush},
    survey::{reaches_majority, recent_acts, renewer},
};
use engine::{
    base::Time,
    etcd::lease::LeaseId,
    lab::{
        insight::path::{begun_at, follow},
        script::TERMINAL,
    },
    sim::{Machine, MomentId, RequestId, World, timeline::Timeline},
};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Wait {
    Election,
    /// A request of yours hangs.
    Timeout(RequestId),
    Expiry(LeaseId),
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
            .or_else(|| next_expiry(timeline).map(Wait::Expiry))
    }

    pub(super) fn is_over(self, world: &World) -> bool {
        match self {
            Wait::Election => !needs_election(world),
            Wait::Timeout(request) => {
                world.client(TERMINAL).is_none_or(|it| !it.requests.contains_key(&request))
            }
            Wait::Expiry(lease) => {
                leader(world).and_then(|it| it.server.as_ref()?.lessor().lookup(lease)).is_none()
            }
        }
    }
}

/// Returns a leader that can commit.
pub fn leader(world: &World) -> Option<&Machine> {
    world.running_clusters().into_iter().find_map(|cluster| {
        let leaders = cluster.into_iter().filter_map(|id| {
            let server = world.machine(id)?.server.as_ref()?;
            server.is_leader().then_some((server.term(), id))
        });
        let (_, newest) = leaders.max()?;
        world.machine(newest).filter(|machine| reaches_majority(world, machine))
    })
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
    /// Runs at full speed until the goal is reached, and then goes on as before.
    pub fn rush(&mut self, goal: Goal) {
        let then_pauses =
            self.playback.rush.map_or(!self.playback.playing, |rush| rush.then_pauses);
        self.play();
        self.playback.is_slowed = false;
        self.playback.rush = Some(Rush { goal, since: self.timeline.now(), then_pauses });
    }

    /// Ends the rush and returns true if its goal is reached.
    pub(super) fn end_rush(&mut self) -> bool {
        let Some(Rush { goal, since, then_pauses }) = self.playback.rush else { return false };
        let is_over = match goal {
            Goal::Answer(block) => !self.pending.waiting.iter().any(|it| it.block == block),
            // with enough loss, an election never ends
            Goal::EndOf(wait) => {
                wait.is_over(self.timeline.world()) || self.timeline.now().since(since) > LONGEST
            }
        };
        if is_over {
            self.playback.rush = None;
            self.playback.jump();
            if then_pauses {
                self.pause();
            }
        }
        is_over
    }

    /// Returns the moment of your last request that can be replayed.
    pub fn last_request(&self) -> Option<MomentId> {
        let mut yours =
            recent_acts(&self.timeline).filter(|act| act.action.client() == Some(TERMINAL));
        yours
            .find(|act| act.action.request().is_some_and(|it| !it.is_stream()))
            .map(|act| act.moment)
    }

    /// Shows your last request again, slowly, and then returns. Of one that hangs, only the beginning is shown.
    pub fn replay_request(&mut self) -> Option<()> {
        self.leave_replay();
        let began = self.last_request()?;
        let path = follow(&self.timeline, begun_at(&self.timeline, began)?);
        let until = path.to.min(path.from + REPLAYED);
        let end =
            self.timeline.moments().partition_point(|moment| moment.at <= until) as MomentId - 1;
        let playhead = self.playhead();
        let end = Some(end.min(playhead.moment)).filter(|end| *end > began)?;
        self.seek(began);
        self.play();
        self.playback.replay = Some((end, self.playback.rate().min(REPLAY_RATE)));
        self.playback.after_replay = Some(playhead);
        Some(())
    }

    /// Returns from the replay of a request, if there is one.
    pub fn leave_replay(&mut self) {
        if let Some(playhead) = self.playback.after_replay {
            self.return_to(playhead);
        }
    }
}

/// A healthy cluster answers sooner.
pub const HANGS_AFTER: Time = Time::from_ms(150);
/// The most time that one skip lets pass.
const LONGEST: Time = Time::from_ms(120_000);
const LEASES_SEARCHED: usize = 20;
const REPLAYED: Time = Time::from_ms(120);
const REPLAY_RATE: f64 = 0.01;
