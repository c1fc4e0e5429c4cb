//! Each right program against each fault of the member that holds its stream. `cargo xtask programs` compares the cells that
//! this test prints with those of real servers, from `static/programs/faults_test.go`.

use engine::{
    base::MachineId,
    etcd::{
        etcdctl::example::{Line, Recipe},
        server::Request,
    },
    lab::{
        insight::programs::{self, Seen},
        script::{commands, run_line},
    },
    sim::{Scenario, timeline::Timeline},
};

const FAULTS: [(&str, &str); 3] =
    [("killed", "crash"), ("silent", "pause"), ("cut-off", "isolate")];
/// How many seeds each trial is played with, in each cell.
const RUNS: usize = 2;
/// The seconds that a client may need to notice a fault. Only progress after that counts.
const SETTLING: u32 = 20;
/// The seconds after which a program is stuck.
const PATIENCE: u32 = 90;
/// The seconds for which progress has to last: two TTLs.
const STEADY: u32 = 10;

/// One situation in which the member that serves c2 fails for good.
struct Trial {
    recipe: Recipe,
    set_up: &'static str,
    at_fault: &'static str,
    /// New work, once the clients have settled.
    later: &'static str,
    /// For how many seconds in a row a program may believe something that isn't true.
    grace: u32,
    has_progressed: fn(&[Seen]) -> bool,
}

const TRIALS: [Trial; 8] = [
    Trial {
        recipe: Recipe::Discovery,
        set_up: "c2: program discovery b; run 1s",
        at_fault: "",
        later: "",
        grace: 7,
        has_progressed: |all| all[0].holds == "web/b = c2",
    },
    Trial {
        recipe: Recipe::Cache,
        set_up: "put config/mode slow; c2: program cache a; run 1s",
        at_fault: "",
        later: "put config/mode fast",
        grace: 7,
        has_progressed: |all| all[0].believes == "config/mode = fast",
    },
    Trial {
        recipe: Recipe::Election,
        set_up: "c3: program election b; run 1s; c2: program election b; run 1s",
        at_fault: "cancel c3",
        later: "",
        grace: 7,
        has_progressed: has_one_leader,
    },
    Trial {
        recipe: Recipe::Election,
        set_up: "c2: program election b; run 1s; c3: program election b; run 1s",
        at_fault: "",
        later: "",
        grace: 7,
        has_progressed: has_one_leader,
    },
    Trial {
        recipe: Recipe::Lock,
        set_up: "c3: program lock a; run 300ms; c2: program lock a; run 300ms",
        at_fault: "",
        later: "c4: program lock a",
        grace: 7,
        has_progressed: have_all_returned,
    },
    Trial {
        recipe: Recipe::Lock,
        set_up: "c2: program lock a; run 300ms; c3: program lock a; run 300ms",
        at_fault: "",
        later: "c4: program lock a",
        grace: 7,
        has_progressed: have_all_returned,
    },
    Trial {
        recipe: Recipe::Queue,
        set_up: "put jobs-b/1 x; put jobs-b/2 x; put jobs-b/3 x; c2: program queue b; c3: program queue b; run 500ms",
        at_fault: "",
        later: "put jobs-b/last x",
        grace: 0,
        has_progressed: |all| all.iter().any(|it| it.believes.to_string().ends_with("last")),
    },
    Trial {
        recipe: Recipe::Transfer,
        set_up: "put bank-a/ann 100; c3: program transfer a; c2: program transfer a; run 100ms",
        at_fault: "",
        later: "c4: program transfer a; c5: program transfer a",
        grace: 0,
        has_progressed: have_all_returned,
    },
];

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Verdict {
    Ok,
    Stuck,
    Unsafe,
}

fn has_one_leader(all: &[Seen]) -> bool {
    all.iter().filter(|it| it.line == Line::Lead).count() == 1
}

fn has_returned(program: &Seen) -> bool {
    program.note == "returned without an error"
}

fn have_all_returned(all: &[Seen]) -> bool {
    all.iter().all(has_returned)
}

/// Runs commands. A put goes to the leader, because the failed member wouldn't answer.
fn run(timeline: &mut Timeline, line: &str) {
    for command in commands(line) {
        let mut command = command.expect("a command").trim().to_string();
        if command.starts_with("put ") {
            command += &format!(" --endpoints={}", timeline.world().leader().expect("a leader"));
        }
        let output = run_line(timeline, &command);
        assert!(output.ok, "{command}: {output}");
    }
}

/// Returns the member that has c2's watch, or else its renewals, or else its last request.
fn victim(timeline: &Timeline) -> MachineId {
    let client = timeline.world().client(2).expect("c2 runs a program");
    let open = client.requests.values().max_by_key(|it| matches!(it.request, Request::Watch(_)));
    open.map(|it| it.member).or(client.last_member()).expect("c2 has sent a request")
}

impl Trial {
    /// Returns runs just before the fault, in which the victim has this role.
    fn starts(&self, is_leader: bool) -> Vec<Timeline> {
        let all = (1..100).map(|seed| {
            let mut timeline = Timeline::new(Scenario::new(3, seed));
            run(&mut timeline, &format!("cluster 3 --version=3.7 --seed={seed}"));
            run(&mut timeline, "run until leader; run 1s");
            run(&mut timeline, self.set_up);
            timeline
        });
        let fits = |it: &Timeline| (it.world().leader() == Some(victim(it))) == is_leader;
        let found: Vec<Timeline> = all.filter(fits).take(RUNS).collect();
        assert_eq!(found.len(), RUNS, "{}", self.set_up);
        found
    }

    fn play(&self, mut timeline: Timeline, verb: &str) -> Verdict {
        let fault = format!("{verb} {}", victim(&timeline));
        run(&mut timeline, &fault);
        run(&mut timeline, self.at_fault);
        let mut mistaken = 0;
        let mut steady = 0;
        for second in 0..SETTLING + PATIENCE {
            if second == SETTLING {
                run(&mut timeline, self.later);
            }
            run(&mut timeline, "run 1s");
            let all = programs::all(timeline.world());
            mistaken = if all.iter().any(|it| it.fails) { mistaken + 1 } else { 0 };
            steady = if second >= SETTLING && (self.has_progressed)(&all) { steady + 1 } else { 0 };
            if mistaken > self.grace {
                return Verdict::Unsafe;
            }
            if steady == STEADY {
                return Verdict::Ok;
            }
            // these two do one piece of work, and leave the next call to their caller
            if matches!(self.recipe, Recipe::Lock | Recipe::Transfer) {
                for it in all.iter().filter(|it| it.line == Line::Ended && !has_returned(it)) {
                    let program = format!("{} {}", self.recipe.name(), it.example.side_name());
                    run(&mut timeline, &format!("cancel c{0}; c{0}: program {program}", it.client));
                }
            }
        }
        Verdict::Stuck
    }
}

#[test]
fn a_right_program_stays_safe_and_makes_progress_when_its_member_fails() {
    let mut failures = Vec::new();
    for recipe in Recipe::ALL {
        for role in ["leader", "follower"] {
            let mut starts = Vec::new();
            for trial in TRIALS.iter().filter(|it| it.recipe == recipe) {
                starts.extend(trial.starts(role == "leader").into_iter().map(|it| (trial, it)));
            }
            for (fault, verb) in FAULTS {
                let verdicts = starts.iter().map(|(trial, start)| trial.play(start.clone(), verb));
                let worst = verdicts.max().expect("each program has a trial");
                let cell = format!("{}, {fault} {role}: {worst:?}", recipe.name()).to_lowercase();
                println!("cell: {cell}");
                failures.extend((worst != Verdict::Ok).then_some(cell));
            }
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}
