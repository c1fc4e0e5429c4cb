//! The index of roles, requests and faults that the lanes read.

use crate::support::cluster::led;
use engine::{
    base::Time,
    lab::{
        insight::spans::Spans,
        script::{parse, with_ids},
    },
    sim::{Scenario, timeline::Timeline},
};

fn act(timeline: &mut Timeline, line: &str) {
    let line = &with_ids(timeline.world(), line);
    let command = parse(line).unwrap_or_else(|error| panic!("{line}: {error:?}"));
    for action in command.expect("a command").actions() {
        timeline.act(action).unwrap_or_else(|error| panic!("{line}: {error}"));
    }
}

fn run(timeline: &mut Timeline, ms: u64) {
    timeline.advance(timeline.now() + Time::from_ms(ms));
}

#[test]
fn an_updated_index_equals_a_rebuilt_one_even_after_a_fork() {
    let (mut timeline, leader) = led(Scenario::new(3, 7));
    let mut grown = Spans::new(&timeline);
    let script = ["put a 1", "isolate n1", "put b 2", "crash n2", "heal", "restart n2", "put c 3"];
    let mut fork = 0;
    for line in script {
        act(&mut timeline, line);
        run(&mut timeline, 700);
        grown.update(&timeline);
        if line == "crash n2" {
            fork = timeline.cursor() - 5;
        }
    }
    let same = |a: &Spans, b: &Spans| {
        assert_eq!(a.members(), b.members());
        assert_eq!(a.requests(), b.requests());
        assert_eq!(a.slow(), b.slow());
        assert_eq!(a.faults().found(), b.faults().found());
    };
    same(&grown, &Spans::new(&timeline));
    timeline.seek(fork);
    grown.drop_from(fork + 1);
    act(&mut timeline, &format!("campaign {leader}").replace(&leader.to_string(), "n3"));
    run(&mut timeline, 900);
    grown.update(&timeline);
    same(&grown, &Spans::new(&timeline));
}
