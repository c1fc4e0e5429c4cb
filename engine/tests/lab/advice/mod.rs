//! Runs the commands that the lessons, the glossary and the messages write as code, in every language.
//!
//! A step's text is typed into that step's cluster. Advice for operators is typed into a healthy cluster of the preferred release,
//! and a flag that stands alone is added to a command that takes it. Other programs' commands are only counted.

mod real_life;

use super::lessons::lessons;
use engine::{
    base::Release,
    etcd::etcdctl::commands::{is_command, spec},
    lab::{
        lesson::{Lesson, Paragraph, Piece, Step, play, read::read},
        script::{self, Command, WhatIf, help, run_line},
    },
    sim::{Scenario, timeline::Timeline},
};
use std::collections::{BTreeMap, BTreeSet};

/// The refusals that a text is about: its lesson, the command, and a part of the error.
const REFUSALS: &[(&str, &str, &str)] = &[
    ("02-one-slow-disk", "put size 9", TIMEOUT),
    ("03-revision-two", "get pet --rev=99", "future revision"),
    ("05-compacted", "get pal --rev=5", "has been compacted"),
    ("05-compacted", "compact 9999", "future revision"),
    ("earlier-tasks", "put color gold", TIMEOUT),
    ("13-a-get", "get pet --rev=9999", "future revision"),
    ("no-majority", "c4: get /registry/pods/default/web", TIMEOUT),
    ("experiments", "get pet --endpoints=n1", TIMEOUT),
    ("experiments", "get pet --endpoints=n2", TIMEOUT),
    ("experiments", "put pet dog --endpoints=n4", TIMEOUT),
    ("messages", "endpoint status -w table", "status of endpoint n2"),
    ("messages", "put pet dog --ignore-value --ignore-lease", "needs only 1 argument"),
    ("messages", "restart n1 --enable-v2", NO_V2),
    ("messages", "restart n1 --enable-v2 --proxy", NO_V2),
    ("messages", "restart n1 --enable-v2 --snapshot-count=1", NO_V2),
];
const TIMEOUT: &str = "context deadline exceeded";
const NO_V2: &str = "not defined: -enable-v2";

/// How commands begin that the simulator can't run, and how many different ones the texts have.
const OTHER_PROGRAMS: &[(&str, usize)] = &[
    ("crictl", 1),
    ("df", 1),
    ("dmesg", 1),
    ("env", 1),
    ("etcd --help", 1),
    ("etcd-dump-logs", 1),
    // only 3.5 has it, and it reads a real folder
    ("etcdutl check v2store", 1),
    ("fuser", 1),
    ("getent", 1),
    ("iostat", 1),
    ("ip", 1),
    ("journalctl", 3),
    ("k3s", 1),
    ("kubeadm", 1),
    ("kubectl", 0),
    ("ls", 3),
    ("openssl", 4),
    ("ps", 1),
    ("ss", 2),
    ("timedatectl", 1),
    ("wc", 1),
];

/// What an operator would fill in. The simulator has no TLS and doesn't ask for passwords.
const PLACEHOLDERS: &[(&str, &str)] = &[
    ("HOST:2379", "127.0.0.1:2379"),
    ("https://PEER:2380", "http://127.0.0.1:23801"),
    ("FILE", "backup.db"),
    ("member/snap/db", "backup.db"),
    ("=ONE", "=n1"),
    ("NAME", "ann"),
    ("COMMAND", "get"),
    ("--user=root", "--user=root:secret"),
    ("user add root", "user add root:secret"),
];

/// Commands and their arguments, for flags that stand alone. The first that takes a flag gets it.
const FLAG_TAKERS: &[(&str, &str)] = &[
    ("get", "pet"),
    ("put", "pet dog"),
    ("watch", "pet"),
    ("endpoint status", ""),
    ("member add", "n6 --peer-urls=http://127.0.0.1:23806"),
    ("user add", "ben"),
    ("etcdutl snapshot restore", "backup.db"),
];

/// Values for the flags that a text only names.
const FLAG_VALUES: &[&str] = &[
    "--auto-compaction-retention=1h",
    "--bump-revision=1000",
    "--cacert=ca.crt",
    "--cert=client.crt",
    "--command-timeout=30s",
    "--data-dir=new",
    "--endpoints=n1",
    "--heartbeat-interval=100",
    "--initial-advertise-peer-urls=http://localhost:2380",
    "--initial-cluster=default=http://localhost:2380",
    "--initial-cluster-token=other",
    "--key=client.key",
    "--lease=0",
    "--limit=1",
    "--listen-client-urls=http://127.0.0.1:23791",
    "--max-learners=2",
    "--max-request-bytes=2000000",
    "--max-txn-ops=256",
    "--max-wals=5",
    "--name=default",
    "--peer-urls=http://127.0.0.1:23806",
    "--rev=2",
    "--snapshot-count=1000",
    "--trusted-ca-file=ca.crt",
    "--user=root:secret",
];

#[derive(PartialEq, Eq, PartialOrd, Ord, Debug)]
struct Failure {
    lesson: String,
    command: String,
    error: String,
}

struct Review {
    healthy: Timeline,
    lesson: String,
    commands_run: usize,
    failures: BTreeSet<Failure>,
    other_programs: BTreeMap<&'static str, BTreeSet<String>>,
}

impl Review {
    fn new() -> Review {
        let mut healthy = Timeline::new(Scenario::new(5, 7));
        let setup = format!(
            "cluster 5 --seed=7 --version={}; run until leader; run 6s; {} user add ann:secret; \
             snapshot save backup.db --endpoints=n1",
            Release::PREFERRED.version,
            "put pet cat; ".repeat(10)
        );
        let output = run_line(&mut healthy, &setup);
        assert!(output.ok, "{}", output.text);
        Review {
            healthy,
            lesson: String::new(),
            commands_run: 0,
            failures: BTreeSet::new(),
            other_programs: BTreeMap::new(),
        }
    }

    /// Checks a lesson in all its languages. They share their clusters, so it's played only once.
    fn check(&mut self, languages: &[&Lesson]) {
        let lesson = languages[0];
        self.lesson = lesson.name.clone();
        let mut timeline = Timeline::new(lesson.cluster.clone());
        for (at, step) in lesson.steps.iter().enumerate() {
            let steps = languages.iter().map(|it| &it.steps[at]);
            let advice: BTreeSet<_> = steps.clone().flat_map(for_operators).map(codes).collect();
            let texts: BTreeSet<_> = steps.flat_map(for_readers).map(codes).collect();
            for codes in advice.union(&texts) {
                self.count_other_programs(codes);
                for command in commands_for_flags(codes) {
                    self.try_flags(&command);
                }
            }
            for codes in &advice {
                let mut copy = self.healthy.clone();
                commands(codes).for_each(|it| self.run(&mut copy, &filled_in(it)));
            }
            let typed: Vec<_> = texts.iter().filter(|it| !is_played(step, it)).collect();
            if lesson.apart {
                if typed.is_empty() {
                    continue;
                }
                timeline = Timeline::new(lesson.cluster.clone());
            }
            let then = step.predict.iter().flat_map(|it| &it.then);
            step.lab.iter().chain(then).for_each(|line| play::run(&mut timeline, line));
            let unsolved = timeline.clone();
            let solution = step.goal.iter().flat_map(|it| &it.solution);
            solution.for_each(|line| play::run(&mut timeline, line));
            let after: Vec<_> = step.goal.iter().flat_map(|it| &it.after).map(codes).collect();
            for codes in typed {
                let mut copy = if after.contains(codes) { &timeline } else { &unsolved }.clone();
                commands(codes).for_each(|it| self.run(&mut copy, it));
            }
        }
    }

    fn count_other_programs(&mut self, codes: &[&str]) {
        for code in codes {
            if let Some(program) = other_program(code) {
                self.other_programs.entry(program).or_default().insert(code.to_string());
            } else if !is_ours(code) && !code.starts_with('-') && has_flag(code) {
                self.fail(code, "this program isn't in OTHER_PROGRAMS");
            }
        }
    }

    fn run(&mut self, timeline: &mut Timeline, code: &str) {
        let (lines, wanted) = code.split_once(" | grep ").unwrap_or((code, ""));
        for line in script::commands(lines) {
            let line = line.unwrap_or(lines);
            let output = run_line(timeline, &runnable(timeline, line));
            self.commands_run += 1;
            // some lessons ask the reader to break a promise, which isn't a refusal
            let is_refused = match &output.printed {
                Some(printed) => printed.code != 0,
                None => !output.ok && output.violations.is_empty(),
            };
            if is_refused {
                self.fail(line, &output.text);
            } else if !output.text.contains(wanted) {
                self.fail(code, "grep finds nothing");
            }
        }
    }

    /// Runs a command on the healthy cluster. A restarted n1 has to answer afterwards, because a server that refuses a flag exits.
    fn try_flags(&mut self, command: &str) {
        let mut timeline = self.healthy.clone();
        let lines = if command.starts_with("restart") {
            format!("crash n1; {command}; run 4s; get pet --endpoints=n1")
        } else {
            command.into()
        };
        let output = run_line(&mut timeline, &lines);
        self.commands_run += 1;
        if output.text.contains("Error: ") {
            self.fail(command, &output.text);
        }
    }

    fn fail(&mut self, command: &str, error: &str) {
        let lesson = self.lesson.clone();
        self.failures.insert(Failure { lesson, command: command.into(), error: error.into() });
    }
}

/// Returns the paragraphs that are about a real cluster. A message without a lab has no others.
fn for_operators(step: &Step) -> Vec<&Paragraph> {
    let real_life = step.real_life.iter().flat_map(|it| [&it.symptom, &it.command, &it.fix]);
    let advice = step.advice.iter().flat_map(|it| it.causes.iter().chain([&it.command]));
    let text = step.text.iter().filter(|_| step.advice.is_some() && step.lab.is_empty());
    real_life.chain(advice).chain(text).collect()
}

/// Returns the paragraphs that are about the step's own cluster.
fn for_readers(step: &Step) -> Vec<&Paragraph> {
    let advice = for_operators(step);
    step.paragraphs().filter(|it| !advice.contains(it)).collect()
}

/// Returns true if the step's question runs all these commands. Its answers then check the outcome.
fn is_played(step: &Step, codes: &[&str]) -> bool {
    let then = step.predict.as_ref().map(|it| it.then.join(" ; ")).unwrap_or_default();
    commands(codes).all(|code| format!(" {then} ").contains(&format!(" {code} ")))
}

fn codes(paragraph: &Paragraph) -> Vec<&str> {
    paragraph.iter().filter(|it| matches!(it, Piece::Code(_))).map(Piece::text).collect()
}

fn commands<'a>(codes: &[&'a str]) -> impl Iterator<Item = &'a str> {
    codes.iter().copied().filter(|code| is_ours(code) && other_program(code).is_none())
}

fn begins_with(code: &str, words: &str) -> bool {
    code.strip_prefix(words).is_some_and(|rest| rest.is_empty() || rest.starts_with(' '))
}

fn has_flag(code: &str) -> bool {
    code.split(' ').any(|word| word.starts_with('-') && word.contains(char::is_alphabetic))
}

fn other_program(code: &str) -> Option<&'static str> {
    OTHER_PROGRAMS.iter().map(|(name, _)| *name).find(|name| begins_with(code, name))
}

/// Returns true if the first word is a command of the terminal, or a prefix such as `c2:`.
fn is_ours(code: &str) -> bool {
    let word = code.split(' ').next().unwrap_or_default();
    matches!(word.as_bytes(), [b'c' | b'n', b'1'..=b'9', b':'])
        || ["etcd", "etcdctl", "etcdutl"].contains(&word) && word != code
        || is_command(word)
        // this log line only begins like the command `slow`
|| help::entry(word).is_some() && code != "slow fdatasync"
}

fn filled_in(code: &str) -> String {
    PLACEHOLDERS.iter().fold(code.into(), |code, (name, value)| code.replace(name, value))
}

/// Returns the line to type. A command that's only named gets its help, and a study gets two runs instead of hundreds.
fn runnable(timeline: &Timeline, line: &str) -> String {
    let name = line.trim_start_matches("etcdctl ");
    match script::parse_in(timeline.world(), line) {
        Ok(Some(Command::WhatIf(WhatIf::Study(_)))) if line.starts_with("odds ") => {
            format!("odds 2 {}", line["odds ".len()..].trim_start_matches(char::is_numeric))
        }
        Err(_) if is_command(name) || spec(name).is_some() => format!("{line} --help"),
        Err(_) if help::entry(name).is_some() => format!("help {name}"),
        _ => line.into(),
    }
}

/// Returns commands with a paragraph's flags. Flags of the same command go together, because some need each other.
fn commands_for_flags(codes: &[&str]) -> Vec<String> {
    let mut commands = BTreeMap::new();
    let is_flag = |code: &&&str| code.starts_with('-') && has_flag(code) && !code.contains('…');
    for code in codes.iter().filter(is_flag) {
        let name = code.trim_start_matches('-').split(['=', ' ']).next().unwrap_or_default();
        let taker = FLAG_TAKERS.iter().find(|(command, _)| {
            let flags = spec(command).expect(command).all_flags(Release::PREFERRED);
            name.len() == 1 || flags.iter().any(|flag| flag.name == name)
        });
        // all other flags have to be the server's
        let (command, arguments) = taker.unwrap_or(&("restart", "n1"));
        let with_value = FLAG_VALUES.iter().find(|it| it.starts_with(&format!("{code}=")));
        let line = commands.entry(command).or_insert_with(|| format!("{command} {arguments}"));
        *line += &format!(" {}", with_value.unwrap_or(code));
    }
    commands.into_values().collect()
}

#[test]
fn every_advised_command_works_or_is_counted() {
    let all = lessons();
    let mut by_name: BTreeMap<&str, Vec<&Lesson>> = BTreeMap::new();
    for lesson in all.values() {
        by_name.entry(&lesson.name).or_default().push(lesson);
    }
    let mut review = Review::new();
    by_name.values().for_each(|languages| review.check(languages));
    println!("{} commands were run", review.commands_run);
    assert!(review.commands_run >= 400);

    let mut faults = Vec::new();
    for (lesson, command, error) in REFUSALS {
        let before = review.failures.len();
        review.failures.retain(|it| {
            !(it.lesson == *lesson && it.command == *command && it.error.contains(error))
        });
        if review.failures.len() == before {
            faults.push(format!("{lesson}: `{command}` is no longer refused with “{error}”"));
        }
    }
    faults.extend(review.failures.iter().map(|it| format!("{it:?}")));
    for (program, count) in OTHER_PROGRAMS {
        let found = review.other_programs.remove(program).unwrap_or_default();
        if found.len() != *count {
            faults.push(format!("{program} should have {count} commands: {found:?}"));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn bad_advice_is_found_wherever_it_is_written() {
    let mut review = Review::new();
    for place in [
        "Try CODE.\nlab: run until leader; run 1s",
        "real life: Slow. :: `get a` :: Try CODE. :: https://etcd.io/docs/",
        "etcd says: slow\nfirst command: CODE",
        "etcd says: slow\nlikely causes: CODE is missing",
    ] {
        for (code, error) in [
            ("`--bump-revision`", Some("--mark-compacted required")),
            ("`--bump-revision` and `--mark-compacted`", None),
            ("`etcdctl get a --newest`", Some("unknown flag")),
            ("`lease revoke 1`", Some("lease not found")),
            ("`--no-such-flag`", Some("no-such-flag")),
            ("`vmstat -w`", Some("OTHER_PROGRAMS")),
        ] {
            let step = place.replace("CODE", code);
            let text = format!("---\ntitle: A\nminutes: 1\ncluster: 3\n---\n## A\n{step}\n");
            review.check(&[&read("a", &text).expect(&step)]);
            let found = std::mem::take(&mut review.failures);
            let is_expected = match error {
                Some(error) => found.iter().any(|it| it.error.contains(error)),
                None => found.is_empty(),
            };
            assert!(is_expected, "{step}: {found:?}");
        }
    }
}
