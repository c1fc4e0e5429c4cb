//! The time that the page takes to find the steps of a run, and of one that's ten times as long.

use crate::{
    host,
    report::{Report, median},
};
use account::steps::Steps;
use engine::{
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};

const ROUNDS: usize = 9;
/// Requests, an election and a repair.
const EPISODE: &str = "put pet cat; get pet; isolate leader; run 3s; heal; run 1s";

pub fn measure(report: &mut Report) {
    let [short_ms, long_ms] = [100, 1000].map(|episodes| {
        let ms = steps_ms(episodes);
        report.line(&format!("steps_{episodes}"), ms, "ms");
        ms
    });
    report.line("steps_growth", long_ms / short_ms, "times");
}

fn steps_ms(episodes: usize) -> f64 {
    let mut timeline = Timeline::new(Scenario::new(5, 1));
    run_line(&mut timeline, "run 4s; c2: watch pet");
    for _ in 0..episodes {
        run_line(&mut timeline, EPISODE);
    }

    let round = |_| {
        let start = host::now_ms();
        let steps = Steps::new(&timeline);
        assert!(steps.elections(timeline.head()).count() >= episodes);
        host::now_ms() - start
    };
    median((0..ROUNDS).map(round).collect())
}
