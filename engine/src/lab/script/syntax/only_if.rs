//! `only-if mod stock = 26 then put stock 9 else get stock`: a transaction on one line, without the quoting that `txn` needs in
//! a shell. It's the same request, and a run keeps it as `txn`.

use super::parse::Args;
use crate::{
    base::quote::go,
    etcd::etcdctl::{Call, Invocation},
    lab::script::{Command, ParseError},
    sim::ClientId,
};

impl Args<'_> {
    pub(crate) fn only_if(&mut self, client: ClientId) -> Result<Command, ParseError> {
        self.at += 1;
        let (flags, words): (Vec<_>, Vec<_>) =
            self.rest().into_iter().partition(|word| word.starts_with(b"--endpoints="));
        let example = || text!("write only-if mod stock = 26 then put stock 9 else get stock");
        let Some(input) = input(&words) else {
            self.at -= 1;
            return Err(self.wrong((text!("this isn't a comparison with its requests"), example())));
        };
        let words = [vec![b"txn".to_vec()], flags].concat();
        match Call::read(self.release, &words, Some(input.as_bytes())) {
            Ok(Invocation::Call(call)) => Ok(Command::Call { client, call }),
            Ok(Invocation::Usage(_) | Invocation::About(_)) => Err(self.missing("KEY")),
            Err(error) => Err(self.refuse(error.message, example())),
        }
    }
}

/// Returns the input of `txn`: the comparisons, the requests after `then`, and those after `else`. `and` separates them.
fn input(words: &[Vec<u8>]) -> Option<String> {
    let then = words.iter().position(|word| word == b"then")?;
    let other = words.iter().position(|word| word == b"else").unwrap_or(words.len());
    let parts =
        [&words[..then], words.get(then + 1..other)?, words.get(other + 1..).unwrap_or(&[])];
    let mut input = String::new();
    for (at, part) in parts.into_iter().enumerate() {
        for line in part.split(|word| word == b"and").filter(|line| !line.is_empty()) {
            let plain = |at: usize| String::from_utf8_lossy(&line[at]);
            match line {
                [_, key, _, value] if at == 0 => {
                    input += &format!("{}({}) {} {}", plain(0), go(key), plain(2), go(value));
                }
                _ if at == 0 => return None,
                _ => {
                    input += &plain(0);
                    line[1..].iter().for_each(|word| input += &format!(" {}", go(word)));
                }
            }
            input.push('\n');
        }
        input.push('\n');
    }
    (then > 0).then_some(input)
}

#[cfg(test)]
mod tests {
    use crate::lab::script::{parse, run_line};
    use crate::sim::{Scenario, timeline::Timeline};

    #[test]
    fn only_if_takes_the_same_branch_as_txn() {
        let mut timeline = Timeline::new(Scenario::new(3, 7));
        let mut run = |line: &str| run_line(&mut timeline, line).text;
        run("run until leader; run 1s; put stock 10");
        let line = "only-if mod stock = 2 and value stock = 10 then put stock 'no more' and del a else get stock";
        assert_eq!(run(line), "SUCCESS\n\nOK\n\n0");
        assert_eq!(run(line), "FAILURE\n\nstock\nno more");
        assert_eq!(run("c2: only-if version b = 0 then put b 1 --endpoints=n2"), "SUCCESS\n\nOK");
    }

    #[test]
    fn only_if_is_recorded_as_txn() {
        let command = parse("only-if mod a = 2 then put a 3").expect("it parses").expect("a line");
        assert!(command.to_string().starts_with("txn"), "{command}");
        assert_eq!(parse(&command.to_string()), Ok(Some(command)));
    }

    #[test]
    fn a_mistake_shows_an_example() {
        for words in [
            "",
            "then put a 1",
            "mod a then put a 1",
            "mod a = 1 else get a then",
            "size a = 1 then get a",
        ] {
            let error = parse(&format!("only-if {words}")).expect_err(words);
            assert!(error.remedy.contains("only-if mod stock"), "{words}: {error:?}");
        }
    }
}
