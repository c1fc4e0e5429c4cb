//! The Path panel of real runs, and the answers to visitors' questions.

use crate::render::{has, header, inspector, preview};
use engine::{
    base::{MachineId, Time},
    script,
    sim::Scenario,
    timeline::Timeline,
};
use web::{
    inspect::{Panel, Tab},
    present::inspect::{Options, Read},
};

/// Runs commands, each for exactly 60 ms.
fn run(timeline: &mut Timeline, lines: &str) {
    for line in lines.lines() {
        let command = script::parse(line).expect(line).expect(line);
        match command.actions().as_slice() {
            [] => drop(script::run::run(timeline, &command)),
            acts => {
                for act in acts {
                    timeline.act(act.clone()).expect(line);
                }
                timeline.advance(timeline.now() + Time::from_ms(60));
            }
        }
    }
}

fn led() -> (Timeline, MachineId) {
    let mut timeline = Timeline::new(Scenario::new(5, 3));
    run(&mut timeline, "run until leader\nrun 1s\nput greeting hello\nrun 300ms");
    let leader = timeline.world().leader().expect("one leads");
    (timeline, leader)
}

fn show(timeline: &Timeline, tab: Tab, name: &str) -> String {
    let options = Options::default();
    let panel =
        Panel::new(timeline, MachineId(1), tab, &options, (None, None), &mut Read::default())
            .expect("n1 is there");
    let html = inspector(header(MachineId(1)), tab, panel, options);
    preview(name, &html);
    html
}

#[test]
fn a_read_is_told_step_by_step_with_what_was_compared() {
    let (mut timeline, leader) = led();
    let follower = leader.next_of(5);
    run(&mut timeline, &format!("get greeting --endpoints={follower}\nrun 500ms"));
    let html = show(&timeline, Tab::Path, "path");
    has(
        &html,
        &[
            "asks whether it still leads",
            "2 of 5",
            "3 of 5",
            "a quorum still follows",
            "MsgReadIndexResp",
            "≥ index",
        ],
    );
    assert_eq!(
        html.matches("class=\"waterfall\"").count(),
        html.matches("class=\"step-no\"").count()
    );
}

#[test]
fn a_read_that_waits_says_why_in_path_and_in_why() {
    let (mut timeline, leader) = led();
    run(&mut timeline, &format!("isolate {leader}\nget greeting --endpoints={leader}"));
    for (tab, name) in [(Tab::Path, "path-waits"), (Tab::Why, "ask")] {
        let html = show(&timeline, tab, name);
        has(&html, &["1 of 5, 3 needed", "can't reach a quorum", "cut off, nothing gets there"]);
    }
}

#[test]
fn a_write_lights_the_map_of_the_member_that_took_it_in() {
    let (mut timeline, leader) = led();
    run(&mut timeline, &format!("watch a --endpoints={leader}\nput a 1 --endpoints={leader}"));
    run(&mut timeline, "run 1s");
    let html = show(&timeline, Tab::Path, "path-write");
    has(
        &html,
        &[
            "put a 1 took",
            "hands it to raft",
            "MsgApp → n",
            "a quorum has it on disk",
            "\"a\" at 3",
            "a watcher of c1 gets events",
            "the answer arrives",
        ],
    );
    // the request has passed every module except the lessor, and the disk has only what a snapshot brought
    let lit = html.matches("class=\"module lit\"").count();
    assert_eq!(lit, 1 + 7 + 4, "client, modules, followers: {html}");
    assert_eq!(html.matches("class=\"stop now\"").count(), 1);
}

#[test]
fn without_a_request_there_is_something_to_try() {
    let timeline = Timeline::new(Scenario::new(5, 3));
    assert!(show(&timeline, Tab::Path, "path-empty").contains("Try: put greeting hello"));
}
