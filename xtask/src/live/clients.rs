//! `cargo xtask clients`: runs other people's programs, unchanged, against a real etcd and against the live cluster. What passes
//! there has to pass here. The programs are installed into `.tools/clients`.
//!
//! Some of them only know port 2379, so they run in a network of their own if the system allows that.

use super::{
    kubernetes, robustness,
    servers::{self, Servers, Side, VERSION},
};
use crate::{
    releases,
    setup::{self, etcd},
    step::{cargo, root, run, run_lines, succeeds},
};
use anyhow::{Result, bail};
use fs_err as fs;
use std::{
    collections::BTreeMap,
    env,
    path::{Path, PathBuf},
    process::Command,
};

/// The name of each test, and whether it has passed.
pub type Score = BTreeMap<String, bool>;

type Step = fn() -> Result<()>;

/// A group of tests.
struct Suite {
    name: &'static str,
    install: Step,
    score: fn(Side) -> Result<Score>,
}

const SUITES: [Suite; 4] = [
    Suite { name: "aetcd", install: install_aetcd, score: aetcd },
    Suite { name: "etcd-client", install: install_etcd_client, score: etcd_client },
    Suite { name: "kubernetes", install: install_kubernetes, score: api_server },
    Suite { name: "programs", install: install_programs, score: programs },
];

/// A check that isn't a comparison of tests.
struct Check {
    name: &'static str,
    install: Step,
    run: Step,
}

/// `memory` takes twelve minutes, so it only runs if it's named.
const CHECKS: [Check; 4] = [
    Check { name: "robustness", install: robustness::install, run: robustness::check },
    Check { name: "examples", install: install_examples, run: examples },
    Check { name: "speed", install: install_programs, run: speed },
    Check { name: "memory", install: install_programs, run: memory },
];

const AETCD: &str = "aetcd-1.0.0";
const ETCD_CLIENT: &str = "etcd-client-0.21.1";
/// The newest that we found at conda-forge.
const KUBERNETES: &str = "1.34.3";
/// Set for the second run of this program, in which everything is installed.
const INSTALLED: &str = "XTASK_CLIENTS_INSTALLED";

pub fn check(names: &[String]) -> Result<()> {
    let all: Vec<&str> = SUITES.iter().map(|it| it.name).chain(CHECKS.map(|it| it.name)).collect();
    if let Some(unknown) = names.iter().find(|name| !all.contains(&name.as_str())) {
        bail!("there's nothing called '{unknown}'; choose among {}", all.join(", "));
    }
    let is_chosen =
        |name: &str| names.iter().any(|it| it == name) || names.is_empty() && name != "memory";
    let suites = || SUITES.iter().filter(|suite| is_chosen(suite.name));
    let checks = || CHECKS.iter().filter(|check| is_chosen(check.name));
    if env::var_os(INSTALLED).is_none() {
        for folder in [tools(), servers::folder()] {
            fs::create_dir_all(&folder)?;
        }
        etcd::three_five()?;
        super::program()?;
        suites().try_for_each(|suite| (suite.install)())?;
        checks().try_for_each(|check| (check.install)())?;
        return run(
            "the clients",
            in_own_network()?.arg("clients").args(names).env(INSTALLED, "1"),
        );
    }
    let (mut lines, mut failures) = (Vec::new(), Vec::new());
    for Suite { name, score, .. } in suites() {
        let (real, ours) = (score(Side::Real)?, score(Side::Ours)?);
        let passed = |score: &Score| score.values().filter(|passed| **passed).count();
        lines.push(format!(
            "{name}: {} of {} against etcd, {} here",
            passed(&real),
            real.len(),
            passed(&ours)
        ));
        failures
            .extend((passed(&real) == 0).then(|| format!("{name}: nothing passes against etcd")));
        for (test, _) in
            real.iter().filter(|(test, passed)| **passed && ours.get(*test) != Some(&true))
        {
            failures.push(format!("{name}: {test} only passes against etcd"));
        }
    }
    for Check { name, run, .. } in checks() {
        if let Err(error) = run() {
            failures.push(format!("{name}: {error:#}"));
        }
    }
    println!("\n{}", lines.join("\n"));
    if failures.is_empty() { Ok(()) } else { bail!(failures.join("\n")) }
}

/// Returns this program, to be run with nothing but loopback.
fn in_own_network() -> Result<Command> {
    let own = env::current_exe()?;
    let inside = |program: &Path| {
        let mut unshare = Command::new("unshare");
        unshare
            .args([
                "--map-root-user",
                "--net",
                "sh",
                "-c",
                r#"ip link set lo up && exec "$@""#,
                "sh",
            ])
            .arg(program);
        unshare
    };
    Ok(if succeeds(&mut inside(Path::new("true"))) { inside(&own) } else { Command::new(own) })
}

fn tools() -> PathBuf {
    root().join(".tools/clients")
}

/// Runs tests, and reads each verdict from a line. Failed tests are no error here.
fn verdicts(side: Side, tests: &mut Command, read: fn(&str) -> Option<(&str, bool)>) -> Score {
    let mut score = Score::new();
    let _ = run_lines(&format!("{side:?}"), tests, |line| {
        // a test may pass, and fail again while it cleans up
        read(line)
            .into_iter()
            .for_each(|(test, passed)| *score.entry(test.into()).or_insert(true) &= passed);
    });
    score
}

fn python() -> Command {
    let mut python = Command::new(tools().join("python/bin/python"));
    python.current_dir(tools());
    python
}

fn install_aetcd() -> Result<()> {
    if tools().join(AETCD).is_dir() {
        return Ok(());
    }
    let (archive, wanted) = (format!("{AETCD}.tar.gz"), AETCD.replace('-', "=="));
    run(
        "make room for Python's packages",
        Command::new("python3").args(["-m", "venv", "python"]).current_dir(tools()),
    )?;
    run(
        "download aetcd",
        python().args([
            "-m",
            "pip",
            "download",
            "-q",
            "--no-deps",
            "--no-binary",
            "aetcd",
            &wanted,
        ]),
    )?;
    run(
        "install aetcd",
        python().args(["-m", "pip", "install", "-q", &wanted.replace("==", "[test]==")]),
    )?;
    run("unpack its tests", python().args(["-m", "tarfile", "-e", &archive, "."]))
}

fn aetcd(side: Side) -> Result<Score> {
    let (servers, [_, etcdctl]) = (Servers::start(side, 1)?, etcd::three_five()?);
    let old = env::var_os("PATH").unwrap_or_default();
    let path = env::join_paths(
        etcdctl.parent().map(PathBuf::from).into_iter().chain(env::split_paths(&old)),
    );
    let mut tests = python();
    tests.args([
        "-m",
        "pytest",
        "-pno:cacheprovider",
        "--no-cov",
        "-q",
        "-rA",
        "--show-capture=no",
        "--tb=short",
        "tests/integration",
    ]);
    tests.current_dir(tools().join(AETCD)).env("PATH", path?);
    Ok(verdicts(side, tests.env("TEST_ETCD_HTTP_URL", &servers.urls[0]), |line| {
        let (verdict, rest) = line.split_once(" tests/integration/")?;
        ["PASSED", "FAILED", "ERROR"]
            .contains(&verdict)
            .then_some((rest.split(" - ").next()?, verdict == "PASSED"))
    }))
}

fn etcd_client_tests() -> Command {
    let mut tests = cargo();
    tests.args(["test", "--locked", "--no-fail-fast", "--test", "client", "--test", "namespace"]);
    tests
        .current_dir(tools().join("rust/vendor").join(ETCD_CLIENT))
        .env("PROTOC", tools().join("libprotobuf/bin/protoc"));
    tests
        .env("CARGO_TARGET_DIR", tools().join("rust/target"))
        .env("CARGO_PROFILE_DEV_DEBUG", "false");
    tests
}

/// `cargo vendor` is the way to get a crate's source with its tests.
fn install_etcd_client() -> Result<()> {
    let folder = tools().join("rust");
    if !folder.join("vendor").join(ETCD_CLIENT).is_dir() {
        setup::conda("libprotobuf", "", &tools().join("libprotobuf"))?;
        let (name, version) = ETCD_CLIENT.rsplit_once('-').unwrap_or_default();
        let manifest = format!(
            "[package]\nname = \"fetch\"\nedition = \"2024\"\n[lib]\npath = \"Cargo.toml\"\n\
             [dependencies]\n{name} = \"={version}\"\n[workspace]\nexclude = [\"vendor\"]\n"
        );
        let write = fs::create_dir_all(&folder)
            .and_then(|()| fs::write(folder.join("Cargo.toml"), manifest));
        write?;
        run(
            "download etcd-client",
            cargo().args(["vendor", "--quiet", "--versioned-dirs"]).current_dir(&folder),
        )?;
    }
    run("compile the tests of etcd-client", etcd_client_tests().args(["--quiet", "--no-run"]))
}

fn etcd_client(side: Side) -> Result<Score> {
    let (servers, [_, etcdctl]) = (Servers::start(side, 1)?, etcd::three_five()?);
    // its authors begin with this user
    for line in ["user add root:rootpwd", "user grant-role root root"] {
        run(
            line,
            Command::new(&etcdctl).args(["--endpoints", &servers.urls[0]]).args(line.split(' ')),
        )?;
    }
    Ok(verdicts(side, etcd_client_tests().args(["--offline", "--", "--test-threads=1"]), |line| {
        let (test, verdict) = line.strip_prefix("test ")?.split_once(" ... ")?;
        (!verdict.starts_with("ignored")).then_some((test, verdict == "ok"))
    }))
}

fn install_kubernetes() -> Result<()> {
    setup::conda("kubernetes-server", KUBERNETES, &tools().join("kubernetes"))
}

fn api_server(side: Side) -> Result<Score> {
    kubernetes::score(&tools().join("kubernetes/bin/kube-apiserver"), side)
}

/// Returns `go test` for the programs of the course, which start their own clusters.
fn go_test(side: Side) -> Result<Command> {
    let mut tests = releases::go(&root().join("static/programs"));
    tests.args(["test", "-v", "-count=1", "-timeout=30m"]).env("ETCD_CLIENT_DEBUG", "error");
    match side {
        Side::Real => tests.env("ETCD", &etcd::three_five()?[0]),
        Side::Ours => tests.env("ETCDSCOPE", super::built()).env("ETCDSCOPE_FLAGS", VERSION),
    };
    Ok(tests)
}

fn install_programs() -> Result<()> {
    run("compile the programs of the course", go_test(Side::Ours)?.arg("-run=^$"))
}

fn programs(side: Side) -> Result<Score> {
    // that test sends signals to members, and the live cluster is a single process
    Ok(verdicts(side, go_test(side)?.arg("-skip=TestFaults"), |line| {
        let (verdict, rest) = line.trim().strip_prefix("--- ")?.split_once(": ")?;
        Some((rest.split(' ').next().filter(|test| test.contains('/'))?, verdict == "PASS"))
    }))
}

fn install_examples() -> Result<()> {
    install_aetcd()?;
    install_programs()
}

/// Runs the tests that docs/live.md shows.
fn examples() -> Result<()> {
    let (page, folder) = (root().join("docs/live.md"), servers::folder());
    let text = fs::read_to_string(&page)?;
    let block =
        |language: &str| text.split(&format!("```{language}\n")).nth(1)?.split("```").next();
    let write = || {
        fs::write(folder.join("test_example.py"), block("python").unwrap_or_default())?;
        fs::write(folder.join("example_test.go"), block("go").unwrap_or_default())?;
        ["go.mod", "go.sum"].iter().try_for_each(|it| {
            fs::copy(root().join("static/programs").join(it), folder.join(it)).map(drop)
        })
    };
    write()?;
    let _servers = Servers::start(Side::Ours, 3)?;
    run("the example in Go", releases::go(&folder).args(["test", "-count=1", "."]))?;
    run(
        "the example in Python",
        python()
            .args(["-m", "pytest", "-p", "no:cacheprovider", "-q"])
            .arg(folder.join("test_example.py")),
    )
}

fn speed() -> Result<()> {
    let mut rates = [Vec::new(), Vec::new()];
    for (at, side) in [Side::Real, Side::Ours].into_iter().enumerate().cycle().take(6) {
        run_lines(
            "64 clients put",
            go_test(side)?.args(["-run=^$", "-bench=Puts", "-benchtime=1x"]),
            |line| {
                let rate =
                    line.strip_suffix(" puts/s").and_then(|it| it.split_whitespace().next_back());
                rates[at]
                    .extend(rate.and_then(|rate| rate.parse::<f64>().ok()).map(|rate| rate as u64));
            },
        )?;
    }
    rates.iter_mut().for_each(|rates| rates.sort_unstable());
    println!("puts a second, in three runs: {:?} against etcd, {:?} here", rates[0], rates[1]);
    Ok(())
}

fn memory() -> Result<()> {
    run(
        "64 clients put for twelve minutes",
        go_test(Side::Ours)?.args(["-run=^$", "-bench=Memory", "-benchtime=1x"]),
    )
}
