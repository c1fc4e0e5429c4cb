//! Share texts as they are written, damaged, and made up.

use super::*;
use crate::{base::MachineId, lab::script::syntax::parse::parse_for_any as parse};

fn shared() -> Shared {
    let action = |line: &str| parse(line).unwrap().unwrap().actions().remove(0);
    let act = |moment, at, line| Act { moment, at: Time(at), action: action(line) };
    let actions = vec![
        act(31, 1_200_000, r#"put "a b" $'\x00#'"#),
        act(32, 1_200_000, "crash n2"),
        act(90, 1_500_001, "cut n1 -> c1"),
    ];
    let seen = RunSummary { members: 3, leader: Some(MachineId(2)), data: 0xab };
    let times = Some((Time(1_300_000), Time(9_000_000)));
    Shared {
        scenario: Scenario::new(3, 7),
        actions,
        cursor: 40,
        head: 400,
        times,
        seen: Some(seen),
    }
}

/// The second branch leaves the first before its last action.
fn tree() -> SharedTree {
    let mut tree = SharedTree::from(shared());
    let heal = Act { moment: 60, at: Time(1_400_000), action: crate::sim::Action::Heal };
    tree.branches.push(SharedBranch {
        parent: Some(0),
        actions: vec![heal],
        cursor: 70,
        head: 80,
        times: None,
    });
    SharedTree { open: 1, ..tree }
}

#[test]
fn branches_read_back_and_the_open_one_has_the_actions_before_its_fork() {
    let text = tree().to_text();
    assert_eq!(SharedTree::from_text(&text), Ok(tree()));
    let open = from_text(&text).expect("it was just written");
    let moments: Vec<MomentId> = open.actions.iter().map(|act| act.moment).collect();
    assert_eq!((moments, open.cursor, open.head), (vec![31, 32, 60], 70, 80));
}

#[test]
fn moving_the_playhead_keeps_the_same_work() {
    let text = tree().to_text();
    assert!(is_same_work(&text, &SharedTree { open: 0, seen: None, ..tree() }.to_text()));
    assert!(!is_same_work(&text, &to_text(&shared())));
    assert!(!is_same_work(
        &text,
        &SharedTree { scenario: Scenario::new(3, 8), ..tree() }.to_text()
    ));
}

#[test]
fn a_share_text_reads_back_with_any_line_ends() {
    let (shared, text) = (shared(), to_text(&shared()));
    assert_eq!(from_text(&text), Ok(shared.clone()));
    assert_eq!(from_text(&format!("\n{}\r\n", text.replace('\n', "\r\n"))), Ok(shared));
    let by_hand = "etcdscope 3\ncluster 3\n@5 100 heal\nseek 2\nend 1";
    assert_eq!(from_text(by_hand).map(|s| (s.cursor, s.head)), Ok((2, 5)));
}

#[test]
fn changes_by_mail_programs_chats_and_editors_are_undone() {
    let (shared, text) = (shared(), to_text(&shared()));
    let each =
        |before: &str| text.lines().map(|line| format!("{before}{line}\n")).collect::<String>();
    for changed in [
        each("> "),
        each("> > "),
        each("\t"),
        format!("My run:\n\n```\n{text}```\n"),
        format!("{text}-- \nAnna\n"),
        format!("\u{feff}{text}"),
        text.replace(' ', "\u{a0}"),
        text.replace('"', "”").replace('\'', "’"),
        text.replace(' ', "\t"),
    ] {
        assert_eq!(from_text(&changed), Ok(shared.clone()), "{changed}");
    }
}

#[test]
fn a_text_cut_anywhere_is_noticed() {
    let text = tree().to_text();
    let whole = text.trim_end().len();
    // the last word is the CRC, which may be left out
    let sum = text.trim_end().rfind(' ').unwrap();
    for at in (0..whole).filter(|at| text.is_char_boundary(*at) && !(sum..=sum + 1).contains(at)) {
        assert!(from_text(&text[..at]).is_err(), "cut at {at}: {}", &text[..at]);
    }
}

#[test]
fn a_changed_byte_is_noticed() {
    let text = tree().to_text();
    for at in 0..text.trim_end().len() {
        let mut bytes = text.clone().into_bytes();
        bytes[at] ^= 1;
        let Ok(changed) = String::from_utf8(bytes) else { continue };
        assert!(from_text(&changed).is_err(), "changed at {at}: {changed}");
    }
}

#[test]
fn hostile_texts_are_refused_with_their_place() {
    let cases = [
        ("", 1, "this text wasn't shared from here"),
        ("hello", 1, "this text wasn't shared"),
        ("etcdscope 6\nwhatever", 1, "this page can't read format 6"),
        ("etcdscope 5\ncluster 3\nseek 0\nbranch 2 from 2", 4, "no such branch"),
        ("etcdscope 5\ncluster 3\nseek 0\nopen 0", 4, "no such branch"),
        ("etcdscope 5\ncluster 3\nseek 0\nbranch 3 from 1", 4, "doesn't end a text"),
        ("etcdscope 5\ncluster 3\nseek 0\nbranch 2 from 1\n键 0", 5, "this isn't an action"),
        (
            "etcdscope 5\ncluster 3\nseek 0\nbranch 2 from 1\n@5 9 heal\nseek 5\nbranch 3 from 2\n@4 9 heal",
            8,
            "before the one above",
        ),
        ("etcdscope 2\ncluster 3\nseek 0\nend 0", 1, "format 2 is too old for this page"),
        ("etcdscope 3", 1, "the text was cut off here"),
        ("etcdscope 3\ncluster 99", 2, "a cluster can't have \"99\" members"),
        ("etcdscope 3\nheal", 2, "the cluster is missing here"),
        ("etcdscope 3\ncluster 3\n@x 1 heal", 3, "this isn't an action"),
        ("etcdscope 3\ncluster 3\n@1 1 frob", 3, "unknown command \"frob\""),
        ("etcdscope 3\ncluster 3\n@1 1 run 1h", 3, "doesn't change the cluster"),
        ("etcdscope 3\ncluster 3\n@1 1 cut n1 n2", 3, "is two actions"),
        ("etcdscope 3\ncluster 3\n@4000000000 1 heal", 3, "moment 4000000000 is too late"),
        ("etcdscope 3\ncluster 3\n@2 5 heal\n@2 5 heal", 4, "before the one above"),
        ("etcdscope 3\ncluster 3\n@2 5 heal\n@3 4 heal", 4, "before the one above"),
        ("etcdscope 3\ncluster 3\nseek 9999999", 3, "too late"),
        ("etcdscope 3\ncluster 3\nseek 5 of 4\nend 0", 3, "outside the recording"),
        ("etcdscope 3\ncluster 3\nseek 0\nend 1", 4, "doesn't end a text of 0 actions"),
        ("etcdscope 3\ncluster 3\nseek 0\nend 0 1234", 4, "has changed since"),
        ("etcdscope 4\ncluster 3\nseek 0 x\nend 0", 3, "this isn't a moment"),
        ("etcdscope 4\ncluster 3\nseek 0 0\nseen 3\nend 0", 4, "this isn't a summary of the run"),
    ];
    for (text, line, message) in cases {
        let error = from_text(text).expect_err(text);
        assert_eq!(error.line, line, "{error}");
        assert!(error.to_string().contains(message), "{error}");
    }
    let long = "x".repeat(BYTES_MAX + 1);
    assert!(from_text(&long).is_err());
}

#[test]
fn a_run_is_saved_with_full_numbers_and_is_the_same_work_as_with_short_names() {
    let old = "etcdscope 5\ncluster 3 --version=3.6 --seed=7\n@1 0 restart n1 --version=3.7\nseek 1\nend 1\n";
    let new = SharedTree::from_text(old).expect("it can be read").to_text();
    let lines = "cluster 3 --version=3.6.17 --seed=7\n@1 0 restart n1 --version=3.7.4\n";
    assert!(new.contains(lines), "{new}");
    assert!(is_same_work(old, &new));
    assert!(!is_same_work(&old.replace("=3.6", "=3.5"), &new));
    assert_eq!(spelled_out("@1 0 put a -- --version=3.7"), "@1 0 put a -- --version=3.7");
}
