//! Lets the power fail at every failpoint, in every phase of a busy run, on each kind of member. The member starts again, no
//! promise may be broken, and all members must agree in the end.

use engine::{
    base::{MachineId, Time},
    lab::script::parse,
    sim::{
        Action, Failpoint, Moment, Nemesis, Scenario, What, World,
        check::{Checks, states::fingerprint},
        trace,
    },
};
use std::collections::BTreeMap;

/// The phases, one on each line. In the fourth, `n3` falls so far behind that it gets a snapshot. `fill` writes more rows than a
/// compaction handles in one batch.
const PHASES: [&str; 6] = [
    "put a 1; put b 2; put a 3; del b; put c 4",
    "lease grant 60; fill; put d 6; compact 12; put e 7",
    "defrag --cluster; put a 8; txn <<<$'\\n\\nput f 9\\nput g 10\\n\\n'",
    "crash n3; put a 11; put b 12; put c 13; put d 14; put e 15; put f 16",
    "restart n3; put a 17; put b 18; compact 20",
    "put c 19; defrag --cluster; put a 20",
];

#[test]
fn power_may_fail_at_any_point_in_any_phase() {
    let (mut runs, mut reached) = (0, BTreeMap::new());
    for (name, at) in Failpoint::NAMED {
        for phase in 0..PHASES.len() {
            // n3 gets its turn in the phase in which it receives a snapshot
            for &member in sweep::rotate(&[2, 3, 1].map(MachineId), phase) {
                runs += 1;
                *reached.entry(name).or_insert(0) += u32::from(Run::fails(member, at, phase));
            }
        }
    }
    println!("{runs} runs; power failed in {}: {reached:?}", reached.values().sum::<u32>());
    for (name, _) in Failpoint::NAMED {
        assert!(reached[name] > 0, "nobody ever came to {name}: {reached:?}");
    }
}

fn actions(line: &str) -> Vec<Action> {
    let puts = |from: u64| {
        let puts = (from..from + 128).map(|n| format!("put k{n} {n}\n")).collect::<String>();
        format!("txn <<<$'\\n{}\\n'", puts.replace('\n', "\\n"))
    };
    let lines = match line {
        "fill" => (0..9).map(|n| puts(n * 128)).collect(),
        line => vec![line.to_string()],
    };
    let commands = lines.iter().map(|line| parse(line).expect("a line").expect("a command"));
    commands.flat_map(|command| command.actions()).collect()
}

struct Run {
    world: World,
    checks: Checks,
    moments: u32,
    /// The member whose power should fail, and whether that happened.
    member: MachineId,
    failed: bool,
}

impl Run {
    /// Returns true if the member reached the failpoint.
    fn fails(member: MachineId, at: Failpoint, phase: usize) -> bool {
        let scenario = Scenario {
            snapshot_count: 6,
            catch_up_entries: 1,
            segment_bytes: 1_500,
            ..Scenario::new(3, 7)
        };
        let (world, start) = World::new(&scenario, true);
        let mut run = Run { world, checks: Checks::new(), moments: 0, member, failed: false };
        run.observe(&start);
        run.pass(3_000);
        for (number, lines) in PHASES.iter().enumerate() {
            let mut armed = number != phase;
            for line in lines.split("; ") {
                // if the member is down, its failpoint is set once it's running again
                armed = armed || run.act(Action::Failpoint { member, at: Some(at) });
                for action in actions(line) {
                    run.act(action);
                    armed = armed || run.act(Action::Failpoint { member, at: Some(at) });
                }
                run.pass(150);
            }
        }
        run.pass(1_000);
        for action in Nemesis::mend(&run.world) {
            run.act(action);
        }
        run.pass(4_000);
        let state = |id| {
            let machine = run.world.machine(id).expect("a member");
            let server = machine.server.as_ref();
            let server = server.unwrap_or_else(|| panic!("{member} at {at:?}: {:?}", machine.died));
            (server.applied(), fingerprint(server))
        };
        for id in [2, 3].map(MachineId) {
            assert_eq!(state(MachineId(1)), state(id), "{member} at {at:?} in phase {phase}");
        }
        run.failed
    }

    fn observe(&mut self, moment: &Moment) {
        let broken = self.checks.observe(&self.world, self.moments, moment);
        assert!(broken.is_empty(), "{}", broken[0]);
        self.moments += 1;
        let failed =
            |what: &What| matches!(what, What::Machine(trace::Machine::PowerFailed { .. }));
        self.failed |= moment.traces.iter().any(|trace| failed(&trace.what));
    }

    /// Performs an action if it makes sense. For example, the member to crash may already be down.
    fn act(&mut self, action: Action) -> bool {
        let done = self.world.act(self.world.now(), action);
        if let Ok(moment) = &done {
            self.observe(moment);
        }
        done.is_ok()
    }

    /// Lets this many milliseconds pass, and restarts a member whose power has failed.
    fn pass(&mut self, ms: u64) {
        let until = self.world.now() + Time::from_ms(ms);
        while let Some(moment) = self.world.advance(until) {
            self.observe(&moment);
        }
        let is_down = self.world.machine(self.member).is_some_and(|machine| !machine.is_up());
        if self.failed && is_down && self.member != MachineId(3) {
            self.act(Action::restart(self.member));
        }
    }
}
