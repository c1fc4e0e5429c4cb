//! `txn` reads its three parts from the terminal.

use super::{actions, enter, start, store};
use crate::support::tab::Tab;
use figures::gesture::Verb;
use model::state::{
    lab::terminal::scrollback::FIRST,
    msg::{GestureMsg, Msg},
};

const TWO_PUTS: [&str; 5] = ["", "put left 1", "put right 2", "", ""];

fn is_open(tab: &Tab) -> bool {
    tab.state.stage.lab.terminals.is_reading_input(FIRST)
}

fn type_all(tab: &mut Tab, lines: &[&str]) {
    for line in lines {
        enter(tab, line);
    }
}

#[test]
fn txn_asks_for_each_part_once_and_writes_one_revision() {
    let mut tab = start();
    assert_eq!(enter(&mut tab, "etcdctl txn -i"), "etcdctl txn -i\ncompares:\n");
    assert!(enter(&mut tab, "").ends_with("success requests (get, put, del):\n"));
    type_all(&mut tab, &["put left 1", "put right \"it's\\t2\""]);
    assert!(enter(&mut tab, "").ends_with("failure requests (get, put, del):\n"));
    assert!(actions(&tab).is_empty());
    assert!(enter(&mut tab, "").ends_with("SUCCESS\n\nOK\n\nOK\n"));
    assert_eq!(tab.terminal().concat().matches("compares:").count(), 1);

    assert_eq!(enter(&mut tab, ""), "");
    tab.reload();
    assert_eq!(tab.script("get '' --prefix --rev=2"), "left\n1\nright\nit's\t2");
}

#[test]
fn every_way_to_start_txn_reads_the_lines_that_follow() {
    for command in [
        "txn",
        "$ ./etcdctl txn --interactive # two keys",
        "ETCDCTL_API=3 etcdctl --endpoints localhost:22379 \\\n txn -i",
        "docker exec -it etcd2 etcdctl txn -i",
        "txn -w json 2>/dev/null | jq .succeeded",
        "alias e=etcdctl\ne txn -i",
        "get a; txn -i; get left",
        "get a && c2: txn",
    ] {
        for clock in [Msg::Play, Msg::Pause] {
            let mut tab = start();
            tab.send(clock);
            tab.type_line(command);
            for line in TWO_PUTS {
                assert!(is_open(&tab), "{command}: {:?}", tab.terminal());
                tab.type_line(line);
            }
            tab.type_line("run 1s");
            assert_eq!(tab.script("get right --rev=2"), "right\n2", "{command}");
        }

        let mut tab = start();
        let shown = enter(&mut tab, &format!("{command}\n{}", TWO_PUTS.join("\n")));
        assert_eq!(tab.script("get right --rev=2"), "right\n2", "{shown}");
    }
}

#[test]
fn a_printed_transaction_runs_as_its_author_meant_it() {
    let plain = "compares:\nvalue(\"a\") = \"1\"\n\nsuccess requests (get, put, del):\nput a 2\n\n\
        failure requests (get, put, del):\nput b 3";
    for body in [
        plain.to_string(),
        format!("\n{}\n", plain.replace("del)", "delete)")),
        format!("{plain}\n\nSUCCESS\n\nOK\n"),
        format!("{plain}\n$ etcdctl get a\na\n2"),
        format!("{plain}\n\nSUCCESS\n\nOK\n").replace('\n', "\r\n\r\n  "),
        plain.replace("\n\n", "\n"),
        format!("# {}", plain.replace("\n\n", "\n\n// it's next\n# ")),
        "value(\"a\") = \"1\"\n\nput a 2\n\nput b 3\n\nSUCCESS\n\nOK".into(),
    ] {
        let (prompted, bare) = (format!("$ etcdctl txn -i\n{body}"), format!("txn -i\n{body}"));
        for texts in [&[&*prompted][..], &[&bare], &["txn -i", &body]] {
            let mut tab = start();
            tab.script("put a 1");
            for expected in ["a 2", "a 2 b 3"] {
                type_all(&mut tab, texts);
                let shown = tab.terminal().join("\n");
                assert!(!is_open(&tab) && !shown.contains("Error"), "{texts:?}: {shown}");
                assert_eq!(store(&mut tab), expected, "{texts:?}: {shown}");
            }
        }
    }
}

#[test]
fn half_a_pasted_transaction_waits_for_the_rest() {
    let mut tab = start();
    type_all(&mut tab, &["put a 1\ntxn -i\nvalue(\"a\") = \"0\"\n", "", "put a 2", ""]);
    enter(&mut tab, "put b 3\n\nput c 4");
    assert_eq!(store(&mut tab), "a 1 b 3 c 4");
}

#[test]
fn a_wrong_line_ends_the_transaction_and_sends_nothing() {
    for wrong in ["pt b 2", "etcdctl get a", "$ etcdctl get a\n$ etcdctl del a", "SUCCESS"] {
        let mut tab = start();
        type_all(&mut tab, &["txn", "", "put a 1"]);
        assert!(enter(&mut tab, wrong).contains("Error: invalid txn"), "{wrong}");
        assert!(!is_open(&tab) && actions(&tab).is_empty(), "{wrong}");
    }
}

#[test]
fn ctrl_c_abandons_the_transaction_and_the_rest_of_its_line() {
    for command in ["txn -i; put late 1", "./etcdctl txn -i; put late 1"] {
        let mut tab = start();
        for line in ["watch a", command, "", "put a 1"] {
            tab.type_line(line);
        }
        tab.send(Msg::Cancel(tab.state.stage.lab.owed().last().expect("the transaction").block));
        tab.wait(5000.0);
        assert!(!is_open(&tab) && tab.state.stage.lab.owed().len() == 1, "the watch goes on");
        assert_eq!(store(&mut tab), "");
    }
}

#[test]
fn clicks_scripts_and_other_terminals_leave_a_transaction_open() {
    let mut tab = start();
    type_all(&mut tab, &["txn -i", "", "put a 1"]);
    tab.send(Msg::Gesture(GestureMsg::Send(tab.state.stage.lab.composer.with_verb(Verb::Get))));
    assert_eq!(actions(&tab).len(), 1);
    assert!(tab.script("txn -i").contains("Error: EOF"));
    tab.send(Msg::OpenTerminal);
    tab.send(Msg::Type(1, "txn".into()));
    tab.send(Msg::CloseTerminal(1));
    assert!(!tab.state.stage.lab.terminals.is_reading_input(1));

    type_all(&mut tab, &["put b 2", "", ""]);
    assert_eq!(store(&mut tab), "a 1 b 2");
}

#[test]
fn a_typed_transaction_follows_the_plug_and_the_variables() {
    let mut tab = start();
    let composer = tab.state.stage.lab.composer.at_member(Some(engine::base::MachineId(3)));
    tab.send(Msg::Gesture(GestureMsg::Adjust(composer)));
    type_all(&mut tab, &["export ETCDCTL_WRITE_OUT=json", "txn", "", ""]);
    assert!(enter(&mut tab, "").contains("\"succeeded\":true"));
    assert!(actions(&tab)[0].contains("--endpoints=n3"), "{:?}", actions(&tab));
}

#[test]
fn other_lines_with_the_word_txn_read_nothing() {
    for line in ["txn <<<''", "echo | txn", "txn --help", "help txn", "get txn", "why txn"] {
        let mut tab = start();
        enter(&mut tab, &format!("{line}\n\nput a 1"));
        assert_eq!((is_open(&tab), store(&mut tab)), (false, "a 1".into()), "{line}");
    }
}

#[test]
fn an_empty_line_above_the_comparisons_does_not_end_them() {
    let body = "\n# comparisons\nvalue(\"gate\") = \"open\"\n\n# then\nput gate mine\n\n# else\ndel gate\n\n";
    for texts in [&[&*format!("etcdctl txn --interactive\n{body}")][..], &["txn -i", body]] {
        let mut tab = start();
        tab.script("put gate open");
        type_all(&mut tab, texts);
        assert_eq!(actions(&tab).len(), 2, "{:?}", tab.terminal());
        assert_eq!(store(&mut tab), "gate mine");
    }
}

/// Each body has an empty line too many, so its last lines are left over.
#[test]
fn no_line_of_a_refused_transaction_runs_by_itself() {
    let rest = "\n\nget a\n\n# else\ndel gate\npt b 2\n\nput c 3 # too\n";
    // etcdctl refuses the first two, and the server the others
    let parts =
        ["mod(\"a\") = \"x\"\n\nput a 1", "\npt a 1", "\nput a 1\nput a 2", "\nget a --rev=99"];
    let commands =
        ["txn -i", "docker exec -i etcd2 etcdctl txn", "txn 2>&1 | cat", "txn; echo over"];
    let mut pastes = Vec::new();
    for (command, part) in commands.iter().flat_map(|it| parts.map(|part| (it, part))) {
        pastes.push(vec![format!("{command}\n{part}{rest}")]);
        pastes.push(vec![command.to_string(), format!("{part}{rest}")]);
    }
    for command in [
        "txn --bogus",
        "etcdctl txn now",
        "etcdctl --endpoint n1 txn",
        "etcdclt txn",
        "docker run etcd etcdctl txn",
    ] {
        pastes.push(vec![format!("{command}\n\nput a 1{rest}")]);
    }
    pastes.push(vec!["txn --user=ann".into(), format!("secret\n{}{rest}", parts[2])]);

    let harmful = pastes.iter().filter(|texts| {
        let mut tab = start();
        tab.script("put gate open");
        for text in *texts {
            enter(&mut tab, text);
        }
        is_open(&tab) || store(&mut tab) != "gate open"
    });
    let harmful = Vec::from_iter(harmful);
    assert!(harmful.is_empty(), "{harmful:#?}");
}

#[test]
fn commands_below_a_transaction_still_run() {
    for (body, expected) in [
        ("\nput a 1\n\n\nput b 2 # too\n\nput c 'x\ny'\netcdctl put d 4", "a 1 b 2 c x y d 4"),
        ("\npt a 1\n\n\nput b 2\netcdctl put d 4", "d 4"),
        ("\nput a 1\n\n\nfor key in b c; do\nput $key 2\ndone", "a 1 b 2 c 2"),
    ] {
        for texts in [&[&*format!("txn -i # one key\n{body}")][..], &["txn -i", body]] {
            let mut tab = start();
            type_all(&mut tab, texts);
            assert_eq!(store(&mut tab), expected, "{:?}", tab.terminal());
        }
    }
}
