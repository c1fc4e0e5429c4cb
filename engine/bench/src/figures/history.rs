//! The time that `history` takes after 2,000 and after 20,000 puts on as many keys.

use crate::{
    host,
    report::{Report, median},
};
use engine::{
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};

const ROUNDS: usize = 9;

pub fn measure(report: &mut Report) {
    let [small_ms, large_ms] = [2_000, 20_000].map(|puts| {
        let ms = history_ms(puts);
        report.line(&format!("history_{puts}"), ms, "ms");
        ms
    });
    report.line("history_growth", large_ms / small_ms, "times");
}

fn history_ms(puts: u32) -> f64 {
    let mut timeline = Timeline::new(Scenario::new(3, 1));
    let load = format!("run 4s; load {puts}/s put --keys={puts} --for=1s --clients=50");
    assert!(run_line(&mut timeline, &load).ok);

    let round = |_| {
        let start = host::now_ms();
        let output = run_line(&mut timeline, "history");
        assert!(output.text.starts_with(&format!("linearizable; operations: {puts},")), "{output}");
        host::now_ms() - start
    };
    median((0..ROUNDS).map(round).collect())
}
