//! `cargo xtask …`: every task of this project, on any machine that has cargo. Each task first installs the tools it needs.

mod bench;
mod drills;
mod etcd;
mod lessons;
mod licenses;
mod linearize;
mod live;
mod mutants;
mod page;
mod programs;
mod releases;
mod report;
mod setup;
mod shell;
mod size;
mod soak;
mod sources;
mod step;
mod test;

use setup::Tools;
use std::process::ExitCode;
use step::Outcome;

const USAGE: &str = "\
usage: cargo xtask <task> [flags]

  serve   build the release page and serve it on http://127.0.0.1:8080/
  dev     serve the page without optimisation, and rebuild and reload it on every change
  build   build the page without optimisation in dist/, with trunk
  dist    build the release page in dist/, and the single file dist/etcdscope.html
  cluster run a cluster in real time that your own programs can connect to, and serve the page that follows it.
          `cargo xtask cluster --help` lists its flags
  clients run other people's programs against that cluster and against a real etcd. Takes minutes, and needs
          Python, Go and a conda client. To run only some: `cargo xtask clients aetcd speed`
  test    run all tests: native, against a real etcd, in WebAssembly, and the whole page in a real browser.
          To run only some: `cargo xtask test page tour`. The parts are native, etcd, wasm and page
  soak    run 10 000 seeded simulations with faults and all checks: `cargo xtask soak --runs 1000 --seed 5`.
          To find the smallest run that a safety rule prevents: `cargo xtask soak --rule pre-vote=off`
  linearize
          judge whether a history of clients' operations is linearizable: `cargo xtask linearize history.jsonl`
  drills  cause the same faults in a real and a simulated cluster, and compare the answers. Takes minutes.
          To run only some: `cargo xtask drills disk learner`
  releases
          build real servers of etcd 3.5.36, 3.6.17 and 3.7.4, and start them from the engine's exports. Needs Go
  programs
          run the Go programs of the course against a real etcd: the wrong ones must fail. Needs Go
  sources find every function that the page cites in the source of each release, and rewrite the links. Needs Go
  mutants plant small bugs in the engine, one at a time, and list the ones that no test finds. All of them take
          a night. To run only some: `cargo xtask mutants --sample 60 --seed 4`, `--in etcd/` for a folder
          of engine/src, or `--in-diff HEAD~1` for the code that has changed since a commit
  bench   measure the figures of docs/performance.md; add a word to pick figures by name
  lesson  play lessons and list what isn't true, with advice: `cargo xtask lesson check static/lessons/en/*.md`
  picture record docs/put.gif, the README's animation, from the page. Needs the typeface Inter
  monkey  click and type at random in the page, on all levels: `cargo xtask monkey --minutes 20 --seed 5`
  licenses
          collect the licences of the page's crates, after a change of its dependencies
  size    print the size of the download
  setup   install the tools that the tasks need

Flags after serve, dev, build and dist are passed to trunk: `cargo xtask serve --port 8081 --open`.";

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let flags = args.get(1..).unwrap_or_default();
    match task(args.first().map_or("", String::as_str), flags) {
        Ok(()) => ExitCode::SUCCESS,
        Err(e) => {
            eprintln!("\nerror: {e}");
            ExitCode::FAILURE
        }
    }
}

fn task(name: &str, flags: &[String]) -> Outcome {
    match name {
        "serve" => page::serve(&["--release", "--no-autoreload"], flags),
        "dev" => page::serve(&[], flags),
        "build" => page::build(&Tools::ready()?, flags),
        "dist" => page::dist(flags).and_then(|()| size::report()),
        "cluster" => live::cluster(flags),
        "clients" => live::clients::check(flags),
        "test" => test::run(flags),
        "bench" => bench::figures(&Tools::ready()?, flags),
        "picture" => bench::picture(),
        "drills" => drills::run_all(flags),
        "releases" => releases::check(),
        "programs" => programs::check(),
        "sources" => sources::check(),
        "soak" => soak::run_many(flags),
        "linearize" => linearize::judge(flags),
        "mutants" => mutants::run(flags),
        "lesson" => lessons::check(flags),
        "licenses" => licenses::collect(),
        "monkey" => test::monkey(flags),
        "size" => size::report(),
        "setup" => setup::everything(),
        // trunk calls this after a build
        "hook" => page::after_build(),
        "" | "help" | "--help" | "-h" => {
            println!("{USAGE}");
            Ok(())
        }
        other => Err(format!("there's no task called '{other}'\n\n{USAGE}")),
    }
}
