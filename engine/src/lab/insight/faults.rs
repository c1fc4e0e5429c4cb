//! The faults of the network and of clocks, and when they ended. They follow from the actions alone, whatever moment the playhead
//! is at.
//!
//! This module doesn't know what an action does. `Network::act` and `clock_after` know it, and are applied to a network in
//! which no packet ever travels. This module only remembers which action broke what.

pub use crate::sim::Reach;
use crate::{
    base::{MachineId, SmallMap, SmallSet, Time},
    sim::{Action, MomentId, Network, Peer, RIGHT_CLOCK, Scenario, clock_after, timeline::Act},
};

/// One fault of the network or of a clock, or a paused process.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Fault {
    pub reach: Reach,
    pub moment: MomentId,
    pub from: Time,
    /// When all of it was repaired. None if it never was.
    pub to: Option<Time>,
    /// The action that caused the fault.
    pub action: Action,
    /// True if the same was done in the opposite direction at the same time.
    pub both: bool,
    /// The number of its parts that are still broken.
    left: u32,
}

/// A part of the world that can be broken, by one action at a time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Broken {
    Cut(Peer, Peer),
    Held(Peer, Peer),
    Loss,
    LinkLoss(Peer, Peer),
    Copies,
    Order,
    Clock(MachineId),
    Paused(MachineId),
}

/// All faults, ordered by their start. The list grows with every action.
#[derive(Clone, Debug)]
pub struct Faults {
    found: Vec<Fault>,
    scenario: Scenario,
    /// Links and clocks after all actions so far.
    network: Network,
    clocks: SmallMap<MachineId, u32>,
    /// For each broken part, the fault that it belongs to, as an index into `found`.
    owed: SmallMap<Broken, usize>,
    /// The number of actions that have been read.
    acts_read: usize,
}

impl Faults {
    /// Starts with a world in which nothing has been broken yet.
    pub(crate) fn new(scenario: &Scenario) -> Faults {
        Faults {
            found: Vec::new(),
            scenario: scenario.clone(),
            network: Network::new(scenario),
            clocks: scenario.ids().map(|id| (id, RIGHT_CLOCK)).collect(),
            owed: SmallMap::new(),
            acts_read: 0,
        }
    }

    /// Reads the new actions in the list.
    pub(crate) fn update(&mut self, acts: &[Act]) {
        for act in &acts[self.acts_read.min(acts.len())..] {
            self.read_act(act);
        }
        self.acts_read = acts.len();
    }

    /// Forgets everything. All actions are then read again, which is cheap because there are few.
    pub(crate) fn forget(&mut self) {
        *self = Faults::new(&self.scenario);
    }

    /// Returns every fault so far.
    pub fn found(&self) -> &[Fault] {
        &self.found
    }

    fn read_act(&mut self, act: &Act) {
        if let Action::Start { member } = act.action {
            self.clocks.insert(member, RIGHT_CLOCK);
        }
        self.network.act(&act.action, self.clocks.len() as u64);
        for (member, rate) in &mut self.clocks {
            *rate = clock_after(*member, *rate, &act.action);
        }
        let broken = broken(&self.network, self.clocks.iter().map(|(id, rate)| (*id, *rate)));
        let freed = |(what, _): &(&Broken, &usize)| {
            !broken.contains(what) || takes_over(&act.action, **what)
        };
        let freed: Vec<Broken> = self.owed.iter().filter(freed).map(|(what, _)| *what).collect();
        for what in freed {
            self.free(what, act.at);
        }
        let new: Vec<Broken> =
            broken.into_iter().filter(|what| !self.owed.contains_key(what)).collect();
        if !new.is_empty() {
            let fault = self.add_fault(act, new.len() as u32);
            self.owed.extend(new.into_iter().map(|what| (what, fault)));
        }
    }

    fn add_fault(&mut self, act: &Act, broken: u32) -> usize {
        let reach = act.action.reach();
        // breaking both directions at once is one step for the visitor, but two actions
        if let (Some(last), Reach::Two(from, to)) = (self.found.last_mut(), reach)
            && (last.reach, last.from, last.to) == (Reach::Two(to, from), act.at, None)
            && std::mem::discriminant(&last.action) == std::mem::discriminant(&act.action)
        {
            last.left += broken;
            last.both = true;
            return self.found.len() - 1;
        }
        let Act { moment, at: from, action } = act.clone();
        self.found.push(Fault { reach, moment, from, to: None, action, both: false, left: broken });
        self.found.len() - 1
    }

    /// Removes a part from its fault, because the part works again or now belongs to another fault.
    fn free(&mut self, what: Broken, when: Time) {
        let Some(fault) = self.owed.remove(&what).and_then(|at| self.found.get_mut(at)) else {
            return;
        };
        fault.left -= 1;
        if fault.left == 0 {
            fault.to = Some(when);
        }
    }
}

/// Returns everything that's broken now.
fn broken(network: &Network, clocks: impl Iterator<Item = (MachineId, u32)>) -> SmallSet<Broken> {
    let cuts = network.cuts().map(|(from, to)| Broken::Cut(from, to));
    let holds = network.holds().map(|(from, to)| Broken::Held(from, to));
    let losses = network.lossy_pairs().map(|(from, to)| Broken::LinkLoss(from, to));
    let shares = [
        (network.is_lossy_everywhere(), Broken::Loss),
        (network.duplicate_per_mille > 0, Broken::Copies),
        (network.reorder_per_mille > 0, Broken::Order),
    ];
    let shares = shares.into_iter().filter(|(is_on, _)| *is_on).map(|(_, what)| what);
    let clocks = clocks.filter(|(_, rate)| *rate != RIGHT_CLOCK).map(|(id, _)| Broken::Clock(id));
    let paused = network.paused().map(Broken::Paused);
    cuts.chain(holds).chain(losses).chain(shares).chain(clocks).chain(paused).collect()
}

/// Returns true if the action takes over a part that an earlier action broke. A partition sets all links between members again,
/// and a rate belongs to the action that set it last.
fn takes_over(action: &Action, what: Broken) -> bool {
    match what {
        Broken::Cut(Peer::Member(_), Peer::Member(_)) => matches!(action, Action::Partition { .. }),
        Broken::Cut(..) | Broken::Held(..) | Broken::Paused(_) => false,
        Broken::Loss => matches!(action, Action::Loss { .. }),
        Broken::LinkLoss(from, to) => matches!(action, Action::LinkLoss { ends, .. }
            if [[from, to], [to, from]].contains(&ends.map(Peer::Member))),
        Broken::Copies => matches!(action, Action::Duplicate { .. }),
        Broken::Order => matches!(action, Action::Reorder { .. }),
        Broken::Clock(id) => matches!(action, Action::ClockRate { member, .. } if *member == id),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::Nemesis;
    use crate::sim::timeline::Timeline;

    /// Runs a cluster with these actions, each half a second after the one before.
    fn done(actions: &[Action]) -> (Timeline, Faults) {
        let mut timeline = Timeline::new(Scenario::new(5, 7));
        let mut faults = Faults::new(timeline.scenario());
        for action in actions {
            timeline.advance(timeline.now() + HALF);
            timeline.act(action.clone()).expect("a fault is possible at any time");
            faults.update(timeline.acts());
        }
        (timeline, faults)
    }

    /// Returns when each fault began and ended, in half seconds.
    fn spans(faults: &Faults) -> Vec<(u64, Option<u64>)> {
        let halves = |at: Time| at.us() / HALF.us();
        faults.found().iter().map(|fault| (halves(fault.from), fault.to.map(halves))).collect()
    }

    const HALF: Time = Time::from_ms(500);
    const N1: Peer = Peer::Member(MachineId(1));
    const N2: Peer = Peer::Member(MachineId(2));

    #[test]
    fn the_open_faults_match_the_broken_parts_of_the_world() {
        let mut broken_at = 0;
        for seed in 0..6 {
            let mut timeline = Timeline::new(Scenario::new(5, seed));
            let mut faults = Faults::new(timeline.scenario());
            let mut nemesis = Nemesis::new(seed);
            for _ in 0..150 {
                timeline.advance(timeline.now() + nemesis.pause());
                let action = nemesis.next(timeline.world());
                let _ = timeline.act(action);
                faults.update(timeline.acts());
                let world = timeline.world();
                let clocks = world.machines().map(|machine| (machine.id, machine.clock_per_mille));
                let broken = broken(world.network(), clocks);
                assert!(
                    faults.owed.keys().eq(&broken),
                    "seed {seed}, {:?}",
                    timeline.acts().last()
                );
                // every broken part belongs to an open fault, and every open fault has a broken part
                let owing: SmallSet<usize> = faults.owed.values().copied().collect();
                let going_on = faults.found().iter().enumerate().filter(|(_, f)| f.to.is_none());
                assert!(going_on.map(|(at, _)| at).eq(owing));
                broken_at += usize::from(!broken.is_empty());
            }
        }
        assert!(broken_at > 300, "something was broken most of the time: {broken_at}");
    }

    #[test]
    fn a_fault_ends_when_its_last_part_is_repaired() {
        let (_, faults) = done(&[
            Action::Isolate { member: MachineId(1) },
            Action::Mend { from: N1, to: N2 },
            Action::Cut { from: N2, to: Peer::Member(MachineId(3)) },
            Action::Hold { from: N1, to: N2 },
            Action::Heal,
        ]);
        assert_eq!(spans(&faults), [(1, Some(5)), (3, Some(5)), (4, Some(5))]);
        assert_eq!(faults.found()[0].reach, Reach::One(N1));
    }

    #[test]
    fn a_partition_only_replaces_cuts_between_members() {
        let (_, faults) = done(&[
            Action::Cut { from: N1, to: Peer::Client(1) },
            Action::Cut { from: N1, to: N2 },
            Action::Partition {
                groups: vec![vec![MachineId(1)], vec![MachineId(2), MachineId(3)]],
            },
            Action::Partition { groups: vec![vec![MachineId(1), MachineId(2)]] },
            Action::Mend { from: N1, to: Peer::Client(1) },
        ]);
        assert_eq!(spans(&faults), [(1, Some(5)), (2, Some(3)), (3, Some(4)), (4, None)]);
    }

    #[test]
    fn a_loss_rate_and_a_clock_belong_to_the_last_action_that_set_them() {
        let (_, faults) = done(&[
            Action::Loss { per_mille: 100 },
            Action::Loss { per_mille: 200 },
            Action::ClockRate { member: MachineId(2), per_mille: 500 },
            Action::Loss { per_mille: 0 },
            Action::ClockRate { member: MachineId(2), per_mille: RIGHT_CLOCK },
        ]);
        assert_eq!(spans(&faults), [(1, Some(2)), (2, Some(4)), (3, Some(5))]);
    }

    #[test]
    fn cutting_both_directions_is_one_fault_only_if_done_at_once() {
        let (mut timeline, mut faults) = done(&[
            Action::Cut { from: N1, to: N2 },
            Action::Cut { from: N2, to: N1 },
            Action::Hold { from: N1, to: N2 },
        ]);
        assert_eq!(faults.found().len(), 3);
        timeline.act(Action::Hold { from: N2, to: N1 }).expect("a link can always be held");
        faults.update(timeline.acts());
        let both: Vec<bool> = faults.found().iter().map(|fault| fault.both).collect();
        assert_eq!(both, [false, false, true]);
    }
}
