//! Tests how command lines are parsed, and the error for flags that only a newer etcdctl has.

use super::{Call, Task, spec};
use crate::{base::Release, etcd::etcdctl::Takes};

fn parse(line: &str) -> Result<Call, super::ArgError> {
    Call::parse(&words(line))
}

fn words(line: &str) -> Vec<Vec<u8>> {
    line.split(' ').map(Vec::from).collect()
}

/// `request c2 get …` keeps only the request, so its line in a link is made from that.
#[test]
fn no_flag_gets_lost_in_the_line_of_a_request() {
    for (command, arguments) in [("get", "a"), ("del", "a"), ("put", "a 1"), ("compaction", "1")] {
        for flag in spec(command).expect("etcdctl has it").flags {
            let value = if let Takes::OneOf(words) = flag.takes { words[1] } else { "1" };
            let arguments = if flag.name == "ignore-value" { "a" } else { arguments };
            let newest = |words: &[Vec<u8>]| Call::parse_for(Release::PREFERRED, words, None);
            let call = newest(&words(&format!("{command} {arguments} --{}={value}", flag.name)));
            let request = call.expect(flag.name).request;
            let again = newest(&Call::new(request.clone()).words()).expect(flag.name);
            assert_eq!(again.request, request);
        }
    }
}

#[test]
fn words_after_two_dashes_are_the_command_of_a_watch() {
    let read = |line: &str| match parse(line).map(|call| call.task) {
        Ok(Some(Task::Watch { create, command, .. })) => {
            Ok(([create.key, create.range_end], command.len()))
        }
        Ok(other) => panic!("{line}: {other:?}"),
        Err(error) => Err(error.message),
    };
    assert_eq!(read("watch a -- echo x"), Ok((["a".into(), "".into()], 2)));
    assert_eq!(read("watch a b -- echo"), Ok((["a".into(), "b".into()], 1)));
    for forgotten in ["watch a --", "watch --"] {
        let error = read(forgotten).expect_err("there is no command");
        assert!(error.contains("found separator --, but no commands"), "{error}");
    }
}

#[test]
fn a_flag_of_3_6_is_unknown_to_3_5_and_gets_a_hint() {
    let error_of = |line: &str| {
        let Err(error) = parse(line) else { panic!("3.5.16 has no such flag: {line}") };
        (error.message.to_string(), error.remedy.contains("3.6"))
    };
    let unknown = |flag: &str| format!("unknown flag: --{flag}");
    assert_eq!(error_of("get a --min-mod-rev=2"), (unknown("min-mod-rev"), true));
    assert_eq!(error_of("member list --consistency=s"), (unknown("consistency"), true));
    assert_eq!(error_of("put a 1 --max-recv-bytes=9"), (unknown("max-recv-bytes"), true));
    assert_eq!(error_of("put a 1 --min-mod-rev=2"), (unknown("min-mod-rev"), false));
}
