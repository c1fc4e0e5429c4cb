//! `cargo xtask linearize FILE…` starts this. It exits with 1 if a history isn't linearizable, and with 2 if it can't tell.

use engine::sim::history::{Operation, Verdict, brief, by_key, judge, read};
use std::process::ExitCode;

fn main() -> ExitCode {
    let code = |file: String| {
        let text = std::fs::read_to_string(&file).map_err(|error| error.to_string());
        let (code, said) =
            match text.and_then(|text| read::history(&text).map_err(|why| why.to_string())) {
                Ok(operations) => verdict(&operations),
                Err(why) => (2, why),
            };
        println!("{file}: {said}");
        code
    };
    ExitCode::from(std::env::args().skip(1).map(code).max().unwrap_or(0))
}

fn verdict(operations: &[Operation]) -> (u8, String) {
    let mut verdict = (0, "linearizable".to_string());
    for operations in by_key(operations) {
        match judge(&operations, STEPS) {
            Verdict::Linearizable(_) => {}
            Verdict::Unknown => {
                verdict = (2, "too many operations overlap to tell; cut the history shorter".into())
            }
            Verdict::NotLinearizable(part) => {
                let lines: String = part.iter().map(line).collect();
                return (
                    1,
                    format!("not linearizable. No order explains these operations:{lines}"),
                );
            }
        }
    }
    verdict
}

fn line(Operation { client, key, kind, begin, end }: &Operation) -> String {
    let key = if key.is_empty() { String::new() } else { format!(", key {}", brief(key)) };
    format!(
        "\n  {begin:>6} to {:>6}  client {client}{key}: {kind}",
        end.map_or("?".into(), |end| end.to_string())
    )
}

/// Each step may keep a state, so this is about a gigabyte.
const STEPS: u64 = 30_000_000;
