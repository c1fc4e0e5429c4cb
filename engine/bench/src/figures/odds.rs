//! The time for 500 seeds of five members and ten seconds, on one thread.

use crate::report::{Report, median};
use engine::{
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};

const ROUNDS: usize = 3;

pub fn measure(report: &mut Report) {
    let mut timeline = Timeline::new(Scenario::new(5, 7));
    run_line(&mut timeline, "run until leader; put color red; crash leader");
    let round = |_| {
        let start = crate::host::now_ms();
        assert!(run_line(&mut timeline, "odds 500 --for=10s leader n1").ok);
        crate::host::now_ms() - start
    };
    report.line("odds_500", median((0..ROUNDS).map(round).collect()), "ms");
}
