//! `cargo xtask …`: every task of this project, on any machine that has cargo. Each task first
//! installs the tools it needs.
//!
//! Beside this crate, `xtask/tools/` builds wasm-bindgen, `xtask/sweep/` chooses the size of the
//! tests, `xtask/js/` has the checks from npm, and `xtask/robustness/` drives etcd's own checker.

mod bench;
mod ci;
mod drills;
mod lessons;
mod licenses;
mod linearize;
mod lint;
mod live;
mod mutants;
mod page;
mod programs;
mod releases;
mod report;
mod scripts;
mod setup;
mod size;
mod soak;
mod sources;
mod step;
mod test;
mod timing;

use anyhow::Result;
use clap::{Args, CommandFactory, Parser, Subcommand};
use page::Build;
use std::{path::PathBuf, process::ExitCode};

/// The tasks of etcdscope. They install their tools, except Go, Node.js, Python and conda.
#[derive(Parser)]
#[command(bin_name = "cargo xtask")]
#[command(
    after_help = "Flags after serve, dev, build and dist go to trunk: `cargo xtask serve --port 8081 --open`."
)]
struct CommandLine {
    #[command(subcommand)]
    task: Option<Task>,
}

#[derive(Subcommand, Debug, PartialEq)]
enum Task {
    /// Build the page and serve it at 127.0.0.1:8080
    Serve(Passed),
    /// Serve the page without optimisation, and reload it after every change
    Dev(Passed),
    /// Build the page without optimisation in dist/
    Build(Passed),
    /// Build the page for a web server in dist/, and the single file dist/etcdscope.html. `--site URL` adds previews and a sitemap
    Dist(Passed),
    /// Run a cluster in real time for your own programs, and serve the page that follows it
    Cluster(Passed),
    /// Build that cluster as one program, with the page inside
    Package,
    /// Run other people's programs against that cluster and a real etcd. Needs Python, Go and conda
    Clients {
        /// Only these, such as `aetcd speed`
        names: Vec<String>,
    },
    /// Run the tests with a core of those in browsers, or all of a part: `cargo xtask test page learn`
    Test {
        /// Run each sweep whole, instead of a fixed sample of its seeds, visits and sizes, and
        /// every browser test, on the published build
        #[arg(long)]
        full: bool,
        part: Option<test::Part>,
        /// Parts of the tests' names, and flags for the test runner
        #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
        names: Vec<String>,
    },
    /// Run seeded simulations with faults: `--runs 1000 --seed 5`, or `--rule pre-vote=off`
    Soak(Passed),
    /// Judge whether histories of clients' operations are linearizable
    Linearize(Passed),
    /// Cause the same faults in a real and a simulated cluster. To run some: `drills disk learner`
    Drills(Passed),
    /// Build real servers of the later releases, and start them from our exports. Needs Go
    Releases,
    /// Run the Go programs of the course against a real etcd. Needs Go
    Programs,
    /// Find each function that the page cites in etcd's source, and rewrite the links. Needs Go
    Sources,
    /// Plant bugs in the engine, and list those that no test finds. All of them take a night
    Mutants(mutants::Flags),
    /// Measure the figures of docs/performance.md
    Bench {
        /// Only figures with one of these words in their name
        words: Vec<String>,
    },
    /// Play lessons and list what isn't true: `cargo xtask lesson check FILE…`
    #[command(subcommand)]
    Lesson(LessonTask),
    /// Save the first screen and the pictures of the docs from the page. Needs the typeface Inter
    Picture {
        /// A lesson file to make the GIF of, in place of our own
        lesson: Option<PathBuf>,
    },
    /// Click and type at random in the page
    Monkey {
        #[arg(long, default_value_t = 20)]
        minutes: u32,
        #[arg(long, default_value_t = 2)]
        seed: u32,
    },
    /// Lint the JavaScript, and check its types
    Scripts,
    /// Check the format of the Go, and vet the programs of the course. Needs Go
    Vet,
    /// Collect the licences of the crates that are shipped, after a change of the dependencies
    Licenses,
    /// Print the size of the download after `dist`, and fail if it's above the limit
    Size,
    /// Install the tools that the tests need
    Setup,
    /// .ci/run calls this
    #[command(hide = true)]
    Ci {
        #[arg(long)]
        full: bool,
        job: Option<ci::Job>,
    },
    /// trunk calls this after a build
    #[command(hide = true)]
    Hook,
}

#[derive(Subcommand, Debug, PartialEq)]
enum LessonTask {
    /// Play lessons and list what isn't true, with advice
    Check {
        #[arg(required = true)]
        files: Vec<PathBuf>,
    },
}

/// The arguments of another program, which also answers `--help`.
#[derive(Args, Debug, PartialEq)]
#[command(disable_help_flag = true)]
struct Passed {
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    flags: Vec<String>,
}

fn main() -> ExitCode {
    if let Err(error) = run(CommandLine::parse().task) {
        eprintln!("\nerror: {error:#}");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

fn run(task: Option<Task>) -> Result<()> {
    let Some(task) = task else { return Ok(CommandLine::command().print_help()?) };
    match task {
        Task::Serve(Passed { flags }) => page::serve(Build::Local, &flags),
        Task::Dev(Passed { flags }) => page::serve(Build::Debug, &flags),
        Task::Build(Passed { flags }) => page::build(Build::Debug, &flags),
        Task::Dist(Passed { flags }) => page::dist(&flags),
        Task::Cluster(Passed { flags }) => live::cluster(&flags),
        Task::Package => live::package(),
        Task::Clients { names } => live::clients::check(&names),
        Task::Test { full, part, mut names } => {
            // after a name, the flag arrives among those for the test runner
            let is_full = full || names.iter().any(|name| name == "--full") || sweep::is_full();
            names.retain(|name| name != "--full");
            match part {
                Some(part) => test::run_part(part, &names, is_full),
                None => test::run_all(is_full),
            }
        }
        Task::Soak(Passed { flags }) => soak::run_many(&flags),
        Task::Linearize(Passed { flags }) => linearize::judge(&flags),
        Task::Drills(Passed { flags }) => drills::run_all(&flags),
        Task::Releases => releases::check(),
        Task::Programs => programs::check(),
        Task::Sources => sources::check(),
        Task::Mutants(flags) => mutants::run(&flags),
        Task::Bench { words } => bench::figures(&words),
        Task::Lesson(LessonTask::Check { files }) => lessons::check(&files),
        Task::Picture { lesson } => bench::picture(lesson),
        Task::Monkey { minutes, seed } => test::monkey(minutes, seed),
        Task::Scripts => scripts::check(),
        Task::Vet => programs::lint(),
        Task::Licenses => licenses::collect(),
        Task::Size => size::check(),
        Task::Setup => setup::everything(),
        Task::Ci { full, job } => ci::run(job, full || sweep::is_full()),
        Task::Hook => page::hook::run(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(line: &str) -> Vec<String> {
        line.split(' ').map(String::from).collect()
    }

    fn task(line: &str) -> Option<Task> {
        CommandLine::try_parse_from(words(&format!("xtask {line}"))).ok()?.task
    }

    #[test]
    fn flags_of_other_programs_are_passed_on() {
        let passed = |line| Passed { flags: words(line) };
        assert_eq!(task("cluster --help"), Some(Task::Cluster(passed("--help"))));
        assert_eq!(task("serve -p 81 --open"), Some(Task::Serve(passed("-p 81 --open"))));
        let some =
            Task::Test { full: false, part: Some(test::Part::Page), names: words("--skip tour") };
        assert_eq!(task("test page --skip tour"), Some(some));
    }

    #[test]
    fn our_own_flags_are_checked() {
        assert_eq!(task("monkey --seed=5"), Some(Task::Monkey { minutes: 20, seed: 5 }));
        assert_eq!(task("test --full"), Some(Task::Test { full: true, part: None, names: vec![] }));
        let job = Some(ci::Job::Browsers);
        assert_eq!(task("ci browsers --full"), Some(Task::Ci { full: true, job }));
        assert!(task("mutants --sample 60 --seed 4 --in-diff HEAD~1 --in etcd/").is_some());
        for wrong in ["mutants --sample many", "test pages", "test --all", "lesson check"] {
            assert_eq!(task(wrong), None, "{wrong}");
        }
    }
}
