//! The time for each lease, if few or many expire together. A quadratic cost would make the second ten times the first.

use crate::{host::now_ms, report::Report};
use engine::{
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};

pub fn measure(report: &mut Report) {
    for count in [300, 3000] {
        let mut timeline = Timeline::new(Scenario::new(3, 7));
        run_line(&mut timeline, "run until leader; run 1s");
        for _ in 0..count {
            run_line(&mut timeline, "request c2 lease grant 20");
        }
        run_line(&mut timeline, "run 500ms");

        let start = now_ms();
        run_line(&mut timeline, "run 30s");
        let each_us = (now_ms() - start) * 1000.0 / f64::from(count);
        assert_eq!(run_line(&mut timeline, "lease list").text.trim_end(), "found 0 leases");
        report.line(&format!("leases_expire_{count}"), each_us, "µs");
    }
}
