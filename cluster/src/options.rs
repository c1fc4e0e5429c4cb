//! The command line.

use clap::{Arg, CommandFactory, FromArgMatches, Parser, error::ErrorKind, value_parser};
use engine::{
    base::Release,
    etcd::etcdctl::{Flag, Takes},
    lab::script::syntax::scenario,
    sim::{MomentId, Scenario, timeline::MOMENTS_MAX},
};
use std::{ffi::OsString, path::PathBuf};

/// Runs a simulated etcd cluster in real time. Real programs can connect to it, and a page shows what
/// happens inside. It's for learning and testing: it keeps nothing on disk, so all keys are gone when
/// it ends, and it only listens on 127.0.0.1.
#[derive(Parser, Debug)]
#[command(name = "etcdscope-cluster", verbatim_doc_comment, args_override_self = true)]
pub struct Options {
    /// How many members there are [default: 3]
    members: Option<String>,
    /// The port of n1, which the others follow. With 0, each member gets a free one
    #[arg(long, value_name = "N", default_value_t = PORT)]
    #[arg(value_parser = value_parser!(u16).range(..=i64::from(PORT_MAX)))]
    pub port: u16,
    /// The port of the page [default: 2378, or a free one with --port=0]
    #[arg(long, value_name = "N", default_value_t = PAGE_PORT, hide_default_value = true)]
    #[arg(default_value_if("port", "0", "0"))]
    pub page_port: u16,
    /// The file etcdscope.html, or a folder such as dist/ [default: the page inside this program, or
    /// else dist/ of the source]
    #[arg(long, value_name = "PATH")]
    pub page: Option<PathBuf>,
    /// How many moments the page can follow. The cluster keeps serving afterwards
    #[arg(long, value_name = "N", default_value_t = RECORD)]
    #[arg(value_parser = value_parser!(MomentId).range(..=i64::from(MOMENTS_MAX)))]
    pub record: MomentId,
    #[arg(skip)]
    pub scenario: Scenario,
}

/// The flags of `cluster` that differ here, because a real program expects a cluster on its own machine.
const LOCAL: [&str; 3] =
    ["--latency=0.05ms..0.1ms", "--client-latency=0.02ms..0.05ms", "--fsync=0.5ms..1ms"];
const PORT: u16 = 2379;
/// Leaves room for the other members.
const PORT_MAX: u16 = u16::MAX - 32;
const PAGE_PORT: u16 = 2378;
/// Half of what a page can hold, which leaves room to try things out in the recording.
const RECORD: MomentId = MOMENTS_MAX / 2;

fn after_help() -> String {
    format!(
        "\
To cause a fault, use the page, or send the lab's commands from a script:

  curl 127.0.0.1:{PAGE_PORT}/run -d 'isolate leader; run 3s; heal'

Unless you say otherwise, the cluster has --version={} {}",
        Release::PREFERRED.version,
        LOCAL.join(" "),
    )
}

/// Declares a flag of the lab's `cluster`. The lab checks its value.
fn lab_flag(flag: &Flag) -> Arg {
    let arg = Arg::new(flag.name).long(flag.name).help_heading("Flags of the lab's `cluster`");
    if matches!(flag.takes, Takes::Bool) {
        arg.value_name("BOOL").num_args(0..=1).require_equals(true).default_missing_value("true")
    } else {
        arg.value_name("VALUE").allow_negative_numbers(true)
    }
}

impl Options {
    /// Reads the command line, which begins with the program's name.
    pub fn read(args: impl IntoIterator<Item = OsString>) -> Result<Options, clap::Error> {
        let mut command =
            Options::command().args(scenario::FLAGS.iter().map(lab_flag)).after_help(after_help());
        let matches = command.try_get_matches_from_mut(args)?;
        let options = Options::from_arg_matches(&matches)?;

        let flags = scenario::FLAGS.iter().filter_map(|Flag { name, .. }| {
            Some(format!("--{name}={}", matches.get_one::<String>(name)?))
        });
        let words: Vec<String> = options.members.iter().cloned().chain(flags).collect();
        let scenario =
            cluster(&words).map_err(|why| command.error(ErrorKind::InvalidValue, why))?;
        Ok(Options { scenario, ..options })
    }
}

/// Reads the words of the lab's `cluster`. If a flag comes twice, the later one counts.
pub fn cluster(args: &[String]) -> Result<Scenario, String> {
    let version = format!("--version={}", Release::PREFERRED.version);
    let usual = LOCAL.into_iter().chain([version.as_str()]);
    let words: Vec<Vec<u8>> = usual.chain(args.iter().map(String::as_str)).map(Vec::from).collect();
    let three = [vec![b"3".to_vec()], words.clone()].concat();
    scenario::parse(&three).or_else(|_| scenario::parse(&words)).map_err(|error| {
        let parts = [error.message.to_string(), error.remedy.to_string()];
        let parts: Vec<String> = parts.into_iter().filter(|part| !part.is_empty()).collect();
        format!("{}; --help lists all flags", parts.join("; "))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use engine::base::Time;

    fn parse(line: &str) -> Result<Options, String> {
        let words = ["etcdscope-cluster"].into_iter().chain(line.split_whitespace());
        Options::read(words.map(OsString::from)).map_err(|error| error.to_string())
    }

    #[test]
    fn the_usual_cluster_is_three_local_members_of_the_preferred_release() {
        let Options { scenario, port, page_port, .. } = parse("").expect("nothing is wrong");
        assert_eq!((scenario.members, scenario.release), (3, Release::PREFERRED));
        assert_eq!(
            (scenario.timings.latency, port, page_port),
            ((Time(50), Time(100)), 2379, 2378)
        );
    }

    #[test]
    fn flags_of_the_lab_and_of_the_program_can_be_mixed() {
        let options =
            parse("--port 0 5 --latency=14ms..22ms --version 3.5.16 --record=9").expect("valid");
        let Options { scenario, port, page_port, record, .. } = options;
        assert_eq!((scenario.members, scenario.release.version), (5, "3.5.16"));
        assert_eq!((scenario.timings.latency.0, port, page_port, record), (Time(14_000), 0, 0, 9));
    }

    #[test]
    fn a_switch_takes_no_word_and_the_later_flag_counts() {
        let options = parse("--pre-vote 5 --check-quorum=false --seed=1 --seed 2").expect("valid");
        let Scenario { members, seed, rules, .. } = options.scenario;
        assert_eq!((members, seed, rules.check_quorum), (5, 2, false));
    }

    #[test]
    fn a_mistake_is_named() {
        for (line, word) in [
            ("--port=x", "'x' for '--port"),
            ("--port=65535", "65503"),
            ("--page", "value"),
            ("--sed=1", "--seed"),
            ("12", "9"),
        ] {
            let error = parse(line).expect_err("it is wrong");
            assert!(error.contains(word), "{line}: {error}");
        }
    }
}
