//! Checks that errors point at the mistake, and that a printed command parses back to the same command.

use proptest::prelude::*;

mod any;

use super::{
    commands::logs::Logs,
    complete::{Names, complete},
    *,
};
use crate::{
    base::{MachineId, Time},
    etcd::{
        etcdctl::{Call, Format, parse::kv::prefix_end},
        server::{
            AlarmRequest, AuthRoleListRequest, AuthUserListRequest, DeleteRangeRequest,
            MemberAddRequest, MemberListRequest, MemberPromoteRequest, MemberRemoveRequest,
            MoveLeaderRequest, PutRequest, RangeRequest, Request, StatusRequest, peer_url,
        },
    },
    lab::insight::journal::{Level, form::Form, read::Filter},
    sim::{
        Action, AutoCompaction, Peer, ReadMode, Rule, Rules, Scenario, Timings, Upkeep,
        timeline::Timeline,
    },
};

fn ok(line: &str) -> Command {
    parse(line).unwrap_or_else(|e| panic!("{e}")).unwrap_or_else(|| panic!("{line} is empty"))
}

fn mistake(line: &str) -> (String, String) {
    let error = parse(line).expect_err(line);
    (line[error.span.clone()].to_string(), error.explain().to_string())
}

#[test]
fn every_example_in_help_is_a_command_that_prints_as_it_is_written() {
    for entry in help::entries() {
        let command = super::syntax::parse::parse_for_any(entry.example)
            .expect(entry.example)
            .expect(entry.example);
        // `only-if` is another way to write `txn`, and is kept as that
        assert_eq!(command.to_string() == entry.example, entry.name != "only-if", "{command}");
        assert!(help::details(entry).contains(entry.example));
    }
}

#[test]
fn lines_parse_to_the_expected_commands() {
    let request = |line: &str| match ok(line) {
        Command::Call { call, .. } => call.request,
        other => panic!("{other:?}"),
    };
    let Request::Range(get) = request("etcdctl get --prefix p/ --limit 2 --order=DESCEND -wjson")
    else {
        panic!()
    };
    assert_eq!((&*get.key, &*get.range_end, get.limit), (&b"p/"[..], &b"p0"[..], 2));
    assert_eq!((get.sort_target, get.sort_order), (0, 2));
    let Request::Put(put) = request(r#"put -- -k "a b""#) else { panic!() };
    assert_eq!((&*put.key, &*put.value), (&b"-k"[..], &b"a b"[..]));
    let group = |line: &str| match ok(line) {
        Command::Act(Action::Partition { groups }) => groups,
        other => panic!("{other:?}"),
    };
    assert_eq!(
        group("partition n1,n2|n3 n4"),
        [[1, 2], [3, 4]].map(|ids| ids.map(MachineId).to_vec())
    );
    let link = Command::Link {
        action: LinkAction::Cut,
        from: Peer::Member(MachineId(1)),
        to: Peer::Client(2),
        both: false,
    };
    assert_eq!(ok("cut n1->c2"), link);
    assert_eq!(ok("cut n1 n2").actions().len(), 2);
    let named = Request::MemberRemove(MemberRemoveRequest { id: 0x1f });
    assert_eq!(request("member remove 1F"), named);
    let add = MemberAddRequest { peer_urls: vec![peer_url(MachineId(6))], is_learner: true };
    assert_eq!(
        request("member add n6 --learner --peer-urls=http://127.0.0.1:23806"),
        Request::MemberAdd(add)
    );
    assert_eq!(ok("step"), Command::Step(1));
    assert_eq!(ok("loss 2.5%"), Command::Act(Action::Loss { per_mille: 25 }));
    assert_eq!(ok("why n2 not-leader"), Command::Why(Why::NotLeader(MachineId(2))));
    let entry = |leader| Command::Why(Why::Entry { index: 5, leader });
    assert_eq!((ok("why entry 5"), ok("why entry 5 n1")), (entry(None), entry(Some(MachineId(1)))));
    assert_eq!(ok("why txn"), Command::Why(Why::Txn));
    assert_eq!((ok("why read c1"), ok("why")), (ok("why read"), Command::Why(Why::Pending)));
    assert_eq!(ok("path 120"), Command::Path(Which::SentAt(120)));
    assert_eq!(ok("path c2").to_string(), "path c2");
    assert!(ok("why").actions().is_empty() && ok("path").actions().is_empty(), "they are looks");
    assert_eq!(parse("   # nothing"), Ok(None));
}

#[test]
fn a_call_of_several_requests_is_one_action_in_a_history() {
    for line in ["endpoint status --endpoints=n2", "move-leader 2 --endpoints=n1", "member list"] {
        let actions = ok(line).actions();
        assert_eq!(actions.iter().map(syntax::print::action).collect::<Vec<_>>(), [line]);
    }
    let line = "endpoint health --cluster -w json";
    assert_eq!(syntax::print::action(&ok(line).actions()[0]), line);
    let request = "request c2 put a 1 --endpoints=n1";
    assert_eq!((ok(request).to_string(), ok(request).actions().len()), (request.into(), 1));
}

#[test]
fn a_call_is_printed_with_the_words_that_were_typed() {
    for (typed, printed) in [
        ("etcdctl -w json mem list", "member list -w json"),
        ("ETCDCTL_ENDPOINTS=n2 n3: etcdctl get --limit 1 a", "n3: get --endpoints=n2 --limit 1 a"),
        ("ETCDCTL_X='a b' ETCDCTL_WATCH_KEY=k c2: watch", "\"ETCDCTL_X=a b\" c2: watch k"),
        ("put $'\\xff' <<END\na\nb\nEND", "put $'\\xff' <<<$'a\\nb'"),
    ] {
        assert_eq!(ok(typed).to_string(), printed);
        assert_eq!(ok(printed), ok(typed));
    }
}

#[test]
fn mistakes_are_pointed_at_with_a_remedy() {
    for (line, place, text) in MISTAKES {
        let (at, explained) = mistake(line);
        assert_eq!(at, *place, "{line}");
        assert!(explained.contains(text), "{line}: {explained}");
    }
}

/// A line, the part of it that is marked, and a part of the error.
const MISTAKES: &[(&str, &str, &str)] = &[
    ("pout a 1", "pout", "unknown command \"pout\" for \"etcdctl\"\ndid you mean put?"),
    // names from other stores, and a key as lessons write it
    ("set a 1", "set", "did you mean put a 1?"),
    ("PUT a 1", "PUT", "did you mean put a 1?"),
    ("size = 7", "size", "did you mean put size 7?"),
    ("ls", "ls", "did you mean get --prefix \"\" --keys-only?"),
    (
        "request c2 watch a",
        "request c2 watch a",
        "watch makes more than one request\nrun it as a command of the client: c2: watch",
    ),
    (
        "check datascale",
        "datascale",
        "check datascale isn't available here yet\nthe etcdctl commands so far are get",
    ),
    ("alarm list now", "now", "alarm list command accepts no arguments"),
    ("role list x", "x", "role list command requires no arguments"),
    ("etcdctl crash n1", "crash", "unknown command \"crash\" for \"etcdctl\""),
    ("get a --rev=x --limit=y", "--rev=x", "invalid argument \"x\" for \"--rev\" flag: strconv"),
    ("get a -hx", "-hx", "unknown shorthand flag: 'x' in -x"),
    ("get a --hex=2", "--hex=2", "invalid argument \"2\" for \"--hex\" flag: strconv.ParseBool"),
    ("get a --rev=9223372036854775808", "--rev=9223372036854775808", "value out of range"),
    ("get a --command-timeout=1d", "--command-timeout=1d", "time: unknown unit \"d\" in duration"),
    ("get a --dial-timeout=soon", "--dial-timeout=soon", "time: invalid duration \"soon\""),
    (
        "put a 1 --prev-kv=yes",
        "--prev-kv=yes",
        "strconv.ParseBool: parsing \"yes\": invalid syntax",
    ),
    ("get a --rev", "--rev", "flag needs an argument: --rev"),
    ("get a ---b", "---b", "bad flag syntax: ---b"),
    (
        "get a --min-mod-rev=4",
        "--min-mod-rev=4",
        "unknown flag: --min-mod-rev\netcdctl only has it from",
    ),
    ("put a 1 --prev-vk", "--prev-vk", "unknown flag: --prev-vk\ndid you mean --prev-kv?"),
    ("get a -x", "-x", "unknown shorthand flag: 'x' in -x"),
    ("put a", "", "put command needs 1 argument and input from stdin or 2 arguments"),
    ("get x --consistency=z", "--consistency=z", "unknown consistency flag \"z\""),
    ("get a --limit many", "many", "invalid argument \"many\" for \"--limit\" flag"),
    ("get a b --prefix", "b", "too many arguments, only accept one argument when"),
    ("put k v --lease=xyz", "--lease=xyz", "bad lease ID (strconv.ParseInt: parsing \"xyz\""),
    ("get a -w yaml", "yaml", "unsupported output format\nwrite one of simple, json"),
    ("get a --endpoints=n1,2", "--endpoints=n1,2", "did you mean n2?"),
    ("crash 1", "1", "there's no member called \"1\"\ndid you mean n1?"),
    ("crash", "", "MEMBER is missing\nusage: crash MEMBER"),
    ("crash n1 n2", "n2", "there's one word too many"),
    ("cut n1 -> n1", "n1", "there's no such link"),
    ("cut c1 c2", "c2", "there's no such link"),
    ("partition n1 n2 | n2", "n2", "n2 appears twice"),
    ("partition n1 |", "partition n1 |", "one group has no members"),
    ("run 5", "5", "time: missing unit in duration \"5\"\nwrite a time such as 500ms"),
    ("run 99h", "99h", "99h is longer than 1h"),
    ("get a —prefix", "—", "write --"),
    ("run until", "", "GOAL is missing"),
    ("run until bcame-leader", "bcame-leader", "did you mean became-leader?"),
    ("run until sleep", "sleep", "write leader, idle, commit, or a decision"),
    ("run until idle n1", "n1", "there's one word too many"),
    ("run until leader king", "king", "there's no member called \"king\""),
    ("latency 20ms 10ms", "10ms", "10ms is shorter than 20ms"),
    ("loss 10", "10", "\"10\" isn't a percentage"),
    ("clock n1 30%", "30%", "a clock can't run at \"30%\"\nwrite 50% to 200%"),
    ("clock n1", "", "RATE is missing"),
    ("cluster 10", "10", "a cluster can't have \"10\" members\nwrite 1 to 9"),
    ("cluster 3 --sed=1", "--sed=1", "did you mean --seed?"),
    ("cluster 3 --election-ticks=1", "--election-ticks=1", "an election timeout can't be 1"),
    ("step 0", "0", "can't step 0 moments"),
    ("seek soon", "soon", "write the number of a moment, or a time such as 1200ms"),
    ("seek 99999999999", "99999999999", "there's no moment 99999999999"),
    ("put \"a 1", "\"", "the quote \" isn't closed"),
    ("member add", "", "member name not provided"),
    ("member add x", "", "member peer urls not provided\nwrite --peer-urls="),
    ("member add n4", "", "provided\nwrite --peer-urls=http://127.0.0.1:23804"),
    ("member add n4 n5", "n5", "too many arguments"),
    ("member add n4 http://a:1", "http://a:1", "did you mean --peer-urls=http://a:1"),
    ("member add n4 --peer-urls=a:1", "--peer-urls=a:1", "URL scheme must be http"),
    ("member add n99999", "", "member peer urls not provided"),
    ("member promote", "", "member ID is not provided\nwrite one ID, as member list"),
    ("member remove n2", "n2", "(strconv.ParseUint: parsing \"n2\": invalid syntax), expecting"),
    ("member remove n1 n2", "n2", "member ID is not provided"),
    ("member remove zz", "zz", "bad member ID arg (strconv.ParseUint: parsing \"zz\": inv"),
    ("member remove 11112222333344445", "11112222333344445", "value out of range), expecting"),
    ("move-leader", "", "move-leader command needs 1 argument"),
    ("move-leader n0", "n0", "strconv.ParseUint: parsing \"n0\": invalid syntax"),
    (
        "member list --consistency=s",
        "--consistency=s",
        "unknown flag: --consistency\netcdctl only has",
    ),
    ("c0: put a 1", "c0:", "there's no client called \"c0\""),
];

#[test]
fn mistakes_in_a_question_are_pointed_at() {
    let cases = [
        ("why not", "not", "`why` can't answer \"not\"\ntry why no-leader, why n1"),
        ("why n1", "", "not-leader is missing\nusage: why [no-leader | MEMBER not-leader"),
        ("why n1 leader", "leader", "you can't ask \"leader\" about a member\nwrite not-leader"),
        ("why entry", "", "INDEX is missing"),
        ("why entry five", "five", "\"five\" isn't a whole number"),
        ("why entry 5 n1 n2", "n2", "there's one word too many"),
        ("why read n1", "n1", "there's no client called \"n1\"\nclients are c1, c2"),
        (
            "path n1",
            "n1",
            "there's no client called \"n1\"\nwrite path, path c1, path events, path lease, or the moment",
        ),
        ("path 99999999999", "99999999999", "there's no moment 99999999999"),
    ];
    for (line, at, expected) in cases {
        let (marked, explained) = mistake(line);
        assert_eq!(marked, at, "{line}");
        assert!(explained.contains(expected), "{line}: {explained}");
    }
}

proptest! {
    #[test]
    fn a_printed_command_parses_back(command in any::command()) {
        let line = command.to_string();
        let read = parse(&line).map_err(|e| TestCaseError::fail(e.to_string()))?;
        prop_assert_eq!(read, Some(command));
    }

    #[test]
    fn a_printed_action_parses_back(action in any::action()) {
        let line = syntax::print::action(&action);
        let command = parse(&line).map_err(|e| TestCaseError::fail(e.to_string()))?;
        prop_assert_eq!(command.map(|command| command.actions()), Some(vec![action]));
    }

    #[test]
    fn no_line_breaks_the_parser(line in "[-a-z0-9|>#'\"= \\\\.%né中]{0,40}") {
        if let Err(error) = parse(&line) {
            prop_assert!(line.get(error.span.clone()).is_some());
            prop_assert!(!error.to_string().is_empty());
        }
        let _ = complete(&line, &Names::default());
    }

    #[test]
    fn no_words_break_a_command(
        verb in prop::sample::select(help::entries().map(|e| e.name).collect::<Vec<_>>()),
        words in "( (n1|n2|c1|->|[|]|until|--[a-z]{1,4}|-w|5|1ms|10%|x|leader)){0,5}",
    ) {
        let line = format!("{verb}{words}");
        if let Ok(Some(command)) = parse(&line) {
            prop_assert_eq!(parse(&command.to_string()).ok().flatten(), Some(command));
        }
    }
}

#[test]
fn a_request_is_called_by_a_word_of_its_command() {
    let lines = [
        "put a 1",
        "get a",
        "del a",
        "member add n4 --peer-urls=http://127.0.0.1:23804",
        "member remove 1",
        "member promote 1",
        "move-leader 2",
        "endpoint status",
    ];
    for line in lines {
        let Command::Call { call, .. } = ok(line) else { panic!("{line}") };
        assert!(line.split(' ').any(|word| word == call.request.verb()), "{line}");
    }
}

#[test]
fn leader_is_accepted_in_place_of_any_member() {
    let mut timeline = crate::sim::timeline::Timeline::new(Scenario::new(3, 7));
    run_line(&mut timeline, "run until leader");
    for line in ["fsync leader 5ms", "clock leader 90%", "disk leader full", "metrics leader"] {
        let output = run_line(&mut timeline, line);
        assert!(output.ok, "{line}: {output}");
    }
}

#[test]
fn time_stops_at_a_broken_promise_once() {
    let mut timeline = Timeline::new(Scenario::new(3, 1));
    let mut run = |line: &str| {
        let output = run_line(&mut timeline, line);
        (timeline.now(), output)
    };
    // a leader whose clock is slow answers from its store, although another leader was elected long ago
    run(
        "cluster 3 --seed=1 --reads=lease; run until leader; put a 1; clock n3 50%; isolate n3; run 1s",
    );
    let (begun, _) =
        run("campaign n1; run until became-leader n1; put a 2 --endpoints=n1; run 1100ms");
    let (stopped, output) = run("request c1 get a --endpoints=n3; run 100ms");
    assert_eq!(output.violations.len(), 1, "{output}");
    assert!(stopped.since(begun) < Time::from_ms(100));
    // the same promise is broken again, but this time the run continues
    let (ended, output) = run("request c1 get a --endpoints=n3; run 100ms");
    assert_eq!(output.violations.len(), 1, "{output}");
    assert_eq!(ended.since(stopped), Time::from_ms(100));
}
