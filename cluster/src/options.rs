//! The command line.

use engine::{
    base::Release,
    lab::script::syntax::scenario,
    sim::{MomentId, Scenario, timeline::MOMENTS_MAX},
};
use std::path::PathBuf;

/// What the program was asked for.
#[derive(Debug)]
pub struct Options {
    pub scenario: Scenario,
    /// The port of n1, which the others follow. With 0, each member gets a free one.
    pub port: u16,
    pub page_port: u16,
    /// The folder or the single file of the page.
    pub page: Option<PathBuf>,
    /// How many moments are recorded.
    pub record: MomentId,
}

/// The flags of `cluster` that differ here, because a real program expects a cluster on its own machine.
const LOCAL: [&str; 3] =
    ["--latency=0.05ms..0.1ms", "--client-latency=0.02ms..0.05ms", "--fsync=0.5ms..1ms"];
const PORT: u16 = 2379;
const PAGE_PORT: u16 = 2378;
/// Half of what a page can hold, which leaves room to try things out in the recording.
const RECORD: MomentId = MOMENTS_MAX / 2;

pub fn help() -> String {
    let flags: Vec<String> = scenario::FLAGS.iter().map(|it| format!("--{}", it.name)).collect();
    let flags: Vec<String> = flags.chunks(3).map(|row| format!("  {}", row.join(", "))).collect();
    format!(
        "\
usage: etcdscope-cluster [MEMBERS] [flags]

Runs a simulated etcd cluster in real time. Real programs can connect to it, and a page shows what
happens inside. It's for learning and testing: it keeps nothing on disk, so all keys are gone when
it ends, and it only listens on 127.0.0.1.

  MEMBERS          how many members there are (3)
  --port=N         the port of n1, which the others follow ({PORT}); 0 takes free ports
  --page-port=N    the port of the page ({PAGE_PORT}, or a free one with --port=0)
  --page=PATH      the page: the file etcdscope.html, or a folder such as dist/ (the one
                   inside this program, or else dist/ of the source)
  --record=N       how many moments the page can follow ({RECORD}); the cluster keeps serving afterwards

To cause a fault, use the page, or send the lab's commands from a script:

  curl 127.0.0.1:{PAGE_PORT}/run -d 'isolate leader; run 3s; heal'

All other flags are those of the lab's `cluster`:

{}

Unless you say otherwise, the cluster has --version={} {}",
        flags.join(",\n"),
        Release::PREFERRED.version,
        LOCAL.join(" "),
    )
}

impl Options {
    /// Reads the words after the program's name. The error is a sentence for the terminal.
    pub fn parse(args: &[String]) -> Result<Options, String> {
        let mut rest = args.to_vec();
        let port = number(&mut rest, "--port", u16::MAX - 32)?.unwrap_or(PORT);
        let page_port = number(&mut rest, "--page-port", u16::MAX)?;
        let record = number(&mut rest, "--record", MOMENTS_MAX)?.unwrap_or(RECORD);
        let page = take(&mut rest, "--page")?.map(PathBuf::from);
        let page_port = page_port.unwrap_or(if port == 0 { 0 } else { PAGE_PORT });
        Ok(Options { scenario: cluster(&rest)?, port, page_port, page, record })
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

/// Removes `--flag=value` or `--flag value` from the words, and returns the value.
fn take(words: &mut Vec<String>, flag: &str) -> Result<Option<String>, String> {
    let Some(at) = words.iter().position(|word| word.split('=').next() == Some(flag)) else {
        return Ok(None);
    };
    match words.remove(at).split_once('=') {
        Some((_, value)) => Ok(Some(value.into())),
        None if at < words.len() => Ok(Some(words.remove(at))),
        None => Err(format!("{flag} needs a value")),
    }
}

fn number<T>(words: &mut Vec<String>, flag: &str, most: T) -> Result<Option<T>, String>
where
    T: std::str::FromStr + std::fmt::Display + PartialOrd,
{
    let Some(text) = take(words, flag)? else { return Ok(None) };
    match text.parse() {
        Ok(number) if number <= most => Ok(Some(number)),
        Ok(_) | Err(_) => {
            Err(format!("{flag}={text} isn't possible; write a number from 0 to {most}"))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use engine::base::Time;

    fn parse(line: &str) -> Result<Options, String> {
        Options::parse(&line.split_whitespace().map(String::from).collect::<Vec<_>>())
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
    fn a_mistake_is_named() {
        for (line, word) in
            [("--port=x", "--port=x"), ("--page", "value"), ("--sed=1", "--seed"), ("12", "9")]
        {
            let error = parse(line).expect_err("it is wrong");
            assert!(error.contains(word), "{line}: {error}");
        }
    }
}
