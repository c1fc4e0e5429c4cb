//! What `.ci/run` does: the linters and the tests, with one summary at the end.

use crate::{
    lint,
    report::Report,
    step::is_ci,
    test::{self, Part},
};
use anyhow::Result;
use clap::ValueEnum;

/// A share of CI that can have a machine of its own.
#[derive(Clone, Copy, PartialEq, Debug, ValueEnum)]
pub enum Job {
    Lint,
    Native,
    Browsers,
}

impl Job {
    fn parts(self) -> &'static [Part] {
        match self {
            Job::Lint => &[],
            Job::Native => &[Part::Native, Part::Etcd, Part::Bash, Part::Wasm],
            Job::Browsers => &[Part::Page],
        }
    }
}

/// Runs one job, or all of them.
pub fn run(job: Option<Job>, is_full: bool) -> Result<()> {
    let mut report = Report::new(is_ci());
    let parts = job.map_or(Part::value_variants(), Job::parts);

    if job.is_none_or(|job| job == Job::Lint) {
        lint::quick()?;
        test::run_parts(report, parts, is_full, lint::slow)
    } else {
        report.leave_out("the linters", ".ci/run lint");
        test::run_parts(report, parts, is_full, Vec::new)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_part_of_the_tests_is_in_one_job() {
        for part in Part::value_variants() {
            let jobs = Job::value_variants().iter().filter(|job| job.parts().contains(part));
            assert_eq!(jobs.count(), 1, "{part:?}");
        }
    }

    #[test]
    fn github_runs_each_job_before_it_publishes() {
        let workflow = include_str!("../../.github/workflows/ci.yml");
        let (_, publish) = workflow.split_once("\n  publish:").unwrap();
        let needs = publish.lines().find(|line| line.contains("needs:")).unwrap();
        for job in Job::value_variants() {
            let name = format!("{job:?}").to_lowercase();
            assert!(workflow.contains(&format!(" .ci/run {name}")), "{name} doesn't run");
            assert!(needs.contains(&name), "publishing doesn't wait for {name}");
        }
    }
}
