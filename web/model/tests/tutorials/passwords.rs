//! etcdctl's prompts for passwords read the next line, and keep it off the screen.

use super::{actions, enter, start};
use crate::support::tab::Tab;
use engine::{base::MachineId, lab::script::syntax::print};
use figures::gesture::Verb;
use model::state::{
    lab::terminal::scrollback::{Awaited, FIRST},
    msg::{GestureMsg, Msg},
};

const SECRET: &str = "xyzzy";
const BOTH_PROMPTS: &str = "Password of ann:\nType password of ann again for confirmation:";

fn asks(tab: &Tab) -> bool {
    tab.state.stage.lab.terminals.awaited(FIRST) == Some(Awaited::Password)
}

/// Answers a prompt.
fn answer(tab: &mut Tab, line: &str) -> String {
    assert!(asks(tab), "nothing asks: {:?}", tab.terminal());
    enter(tab, line)
}

/// Opens a cluster with the key `a`, in which root has to log in with [`SECRET`].
fn with_auth() -> Tab {
    let mut tab = start();
    tab.script(&format!("put a 1; user add root:{SECRET}; user grant-role root root; auth enable"));
    tab.send(Msg::Clear(FIRST));
    tab
}

fn can_log_in(tab: &mut Tab, user: &str, password: &str) -> bool {
    let login = format!("--user={user} --password=\"{password}\"");
    tab.script(&format!("user get {user} {login}")).starts_with("User: ")
}

/// Checks the terminal, the steps and the lines of the actions from `first` on.
fn assert_hidden(tab: &Tab, first: usize) {
    let lab = &tab.state.stage.lab;
    let acts = &lab.timeline().acts()[first..];
    let steps = lab.steps().all().iter().filter(|step| step.moment >= acts[0].moment);
    let mut shown = tab.terminal();
    shown.extend(steps.map(|step| model::text::Words::EN.step_headline(step)));
    shown.extend(acts.iter().map(|act| print::readable(&act.action)));
    shown.extend(acts.iter().filter_map(|act| act.action.request()).map(print::request));
    assert!(!shown.concat().contains(SECRET), "{shown:#?}");
}

#[test]
fn user_add_asks_twice_and_a_link_repeats_it() {
    let mut tab = start();
    tab.send(Msg::Clear(FIRST));
    let password = format!("{SECRET} isn't #1; ok");
    assert_eq!(
        enter(&mut tab, "etcdctl user add root"),
        "etcdctl user add root\nPassword of root:\n"
    );
    answer(&mut tab, &password);
    assert!(actions(&tab).is_empty());
    answer(&mut tab, &password);
    let prompts = BOTH_PROMPTS.replace("ann", "root");
    assert_eq!(tab.terminal(), ["etcdctl user add root", &prompts, "User root created"]);
    enter(&mut tab, "user grant-role root root; auth enable; wal n1 --dump; log n1; journal");
    assert_hidden(&tab, 0);

    let link = tab.share();
    assert!(can_log_in(&mut tab, "root", &password) && !can_log_in(&mut tab, "root", SECRET));
    let mut other = tab.beside(&link);
    assert_hidden(&other, 0);
    assert!(
        can_log_in(&mut other, "root", "password-1") && !can_log_in(&mut other, "root", &password)
    );
}

#[test]
fn a_new_password_is_asked_for_before_the_one_to_log_in() {
    let mut tab = with_auth();
    for (command, new) in [("user add ann", "first"), ("./etcdctl user passwd ann", "second")] {
        enter(&mut tab, &format!("{command} --user root"));
        answer(&mut tab, new);
        assert_eq!(answer(&mut tab, new), format!("{BOTH_PROMPTS}\nPassword:\n"));
        answer(&mut tab, SECRET);
        assert!(can_log_in(&mut tab, "ann", new), "{:?}", tab.terminal());
    }

    enter(&mut tab, "user passwd ann --interactive=false --user root");
    assert_eq!(answer(&mut tab, "third word"), "Password:\n");
    answer(&mut tab, SECRET);
    assert!(can_log_in(&mut tab, "ann", "third"));
    assert_hidden(&tab, 4);
}

#[test]
fn an_empty_or_mistyped_password_ends_with_etcdctls_error() {
    for (answers, error) in
        [(&[""][..], "empty password"), (&["one", "two"], "given passwords are different")]
    {
        let mut tab = start();
        enter(&mut tab, "user add ann --user root; echo exit $?");
        let shown: String = answers.iter().map(|line| answer(&mut tab, line)).collect();
        assert!(
            shown.ends_with(&format!("Error: {error}\nexit 128\n")) && !shown.contains("Password:"),
            "{shown}"
        );
        assert!(!asks(&tab) && actions(&tab).is_empty());
    }
}

#[test]
fn every_way_to_name_a_user_asks_for_its_password() {
    for command in [
        "get a --user root",
        "etcdctl --user=root get -- a",
        "c2: get a --user root --password ''",
        "ETCDCTL_USER=root etcdctl get a",
        "docker exec -it etcd2 etcdctl get a \\\n --user root | cat",
    ] {
        for is_pasted in [false, true] {
            let mut tab = with_auth();
            let composer =
                tab.state.stage.lab.composer.at_member(is_pasted.then_some(MachineId(3)));
            tab.send(Msg::Gesture(GestureMsg::Adjust(composer)));
            let shown = if is_pasted {
                enter(&mut tab, &format!("{command}\n{SECRET}"))
            } else {
                enter(&mut tab, command);
                answer(&mut tab, SECRET)
            };
            assert!(
                shown.contains("Password:\n") && shown.ends_with("a\n1\n"),
                "{command}: {shown}"
            );
            assert_hidden(&tab, 4);
        }
    }
}

#[test]
fn a_command_that_asks_follows_the_exported_variables() {
    let mut tab = with_auth();
    for line in ["export ETCDCTL_USER=root", "user add ann", "new", "new", SECRET] {
        enter(&mut tab, line);
    }
    assert_eq!(tab.terminal().last().expect("an answer"), "User ann created");

    for line in ["txn", SECRET, "", "get a", ""] {
        enter(&mut tab, line);
    }
    assert!(enter(&mut tab, "").ends_with("a\n1\n"), "{:?}", tab.terminal());
    assert_hidden(&tab, 4);
}

#[test]
fn a_wrong_or_empty_password_gets_etcds_answer() {
    let mut tab = with_auth();
    for (password, error) in [("wrong", "authentication failed"), ("", "user name is empty")] {
        enter(&mut tab, "get a --user root");
        let shown = answer(&mut tab, password);
        assert!(shown.contains(error) && !shown.contains("do nothing"), "{shown}");
    }
    assert!(!tab.script("get a --user root").contains("do nothing"));

    // the new password mustn't stand in for the missing one
    let shown = enter(&mut tab, &format!("user add ann --user root\n{SECRET}\n{SECRET}"));
    assert!(answer(&mut tab, "").contains("user name is empty"), "{shown}");
}

#[test]
fn a_command_that_has_its_passwords_asks_for_none() {
    let mut tab = with_auth();
    for (line, expected) in [
        ("get a --user root --password xyzzy", "a\n1"),
        ("echo xyzzy | etcdctl get a --user root", "a\n1"),
        ("user add b:pw --user root:xyzzy", "User b created"),
        ("user add c --new-user-password pw --user root:xyzzy", "User c created"),
        ("user add d --no-password --user root:xyzzy", "User d created"),
        ("user add e --user root:xyzzy <<<pw", "User e created"),
        ("echo pw | etcdctl user passwd e --interactive=false --user root:xyzzy", "updated"),
        ("user add", "requires user name"),
    ] {
        let shown = enter(&mut tab, &format!("{line}\nstatus"));
        assert!(!asks(&tab) && shown.contains(expected) && shown.contains("\nstatus\n"), "{shown}");
    }
}

#[test]
fn a_pasted_tutorial_waits_for_the_passwords_that_it_does_not_print() {
    let rest = "etcdctl user grant-role ann root";
    let stars = BOTH_PROMPTS.replace(':', ": *****");
    let filled = BOTH_PROMPTS.replace(':', &format!(": {SECRET}"));
    for (text, missing) in [
        (format!("etcdctl user add ann\n{rest}"), 2),
        ("user add ann\nuser grant-role ann root".into(), 2),
        (format!("$ etcdctl user add ann\n{BOTH_PROMPTS}\nUser ann created\n$ {rest}"), 2),
        (format!("./etcdctl user add ann\n{stars}\nUser ann created\n{rest}"), 2),
        (format!("etcdctl user add ann\n{SECRET}\n{rest}"), 1),
        (format!("etcdctl user add ann\r\n{SECRET}\r\n{SECRET}\r\n{rest}"), 0),
        (format!("$ sudo etcdctl user add ann\n{filled}\n$ {rest}"), 0),
        (format!("false && user add bob\nb\nb\nuser add ann\n{SECRET}\n{SECRET}\n{rest}"), 0),
    ] {
        let mut tab = start();
        enter(&mut tab, &text);
        for _ in 0..missing {
            answer(&mut tab, SECRET);
        }
        let shown = tab.terminal().join("\n");
        assert!(shown.ends_with("granted to user ann") && !shown.contains("Error"), "{shown}");
        assert_hidden(&tab, 0);
        tab.script("user add root:r; user grant-role root root; auth enable");
        assert!(can_log_in(&mut tab, "ann", SECRET), "{text}");
    }
}

#[test]
fn a_transaction_reads_the_password_before_its_parts() {
    let (command, rest) = ("txn -i --user root", format!("{SECRET}\n\nget a\n\n\n"));
    let whole = format!("{command}\n{rest}");
    for texts in [&[command, SECRET, "", "get a", "", ""][..], &[command, &rest], &[&whole]] {
        let mut tab = with_auth();
        for text in texts {
            enter(&mut tab, text);
        }
        assert!(tab.terminal().concat().ends_with("SUCCESS\n\na\n1"), "{:?}", tab.terminal());
        assert_hidden(&tab, 4);
    }
}

#[test]
fn a_command_that_keeps_running_is_listed_without_its_password() {
    let mut tab = with_auth();
    tab.type_line("watch a --user root");
    tab.type_line(SECRET);
    assert!(tab.script("run 1s; jobs").contains("watch a --user root"));
    assert_hidden(&tab, 4);
}

#[test]
fn the_run_box_forgets_half_a_password() {
    let mut tab = start();
    let run = |tab: &mut Tab, text: &str| {
        tab.send(Msg::Draft(text.into()));
        tab.send(Msg::Submit { advised: None });
    };
    run(&mut tab, "user add ann; put late 1");
    run(&mut tab, SECRET);
    tab.send(Msg::Draft(SECRET.into()));
    tab.send(Msg::Cancel(tab.state.stage.lab.owed()[0].block));
    tab.wait(5000.0);
    assert!(!asks(&tab) && actions(&tab).is_empty() && tab.state.stage.ui.draft.text().is_empty());

    run(&mut tab, "user add ann");
    run(&mut tab, SECRET);
    tab.send(Msg::Draft(SECRET.into()));
    tab.send(Msg::Gesture(GestureMsg::Compose(tab.state.stage.lab.composer.with_verb(Verb::Get))));
    tab.send(Msg::Submit { advised: None });
    assert_eq!(actions(&tab).len(), 1, "a click doesn't replace the password");

    enter(&mut tab, "user add bob");
    tab.send(Msg::Draft(SECRET.into()));
    tab.reload();
    assert!(!asks(&tab) && tab.state.stage.ui.draft.text().is_empty());
    assert_hidden(&tab, 0);
}
