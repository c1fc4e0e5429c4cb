//! In front of a class: where a “what if” goes, which picture shows it, and the line with your command.

use crate::support::tab::Tab;
use account::Part;
use engine::base::MachineId;
use model::{
    present::last_command::LastCommand,
    state::{
        lab::terminal::scrollback::FIRST,
        msg::{LessonMsg, Msg},
        ui::level::Level,
    },
};

/// Longer than any command plays.
const PLAYED_MS: f64 = 30_000.0;

/// Presents a lesson whose only step has these lines, after a put of `pet`.
fn slide(lines: &str) -> Tab {
    let text = format!(
        "---\ntitle: A\nminutes: 1\ncluster: 3 --seed=7\nkind: lecture\n---\n\n## B\n\n\
         lab: run until leader; run 1s; put pet cat --endpoints=n1; run 200ms\n{lines}\n"
    );
    let mut tab = Tab::open("");
    tab.lesson(LessonMsg::File("a.md".into(), text.into_bytes()));
    tab.send(Msg::Present);
    assert!(tab.state.stage.mode().is_figure, "{:?}", tab.notice());
    tab
}

fn line(tab: &Tab) -> String {
    let lab = &tab.state.stage.lab;
    let running =
        Vec::from_iter(lab.owed().iter().map(|it| it.block).filter(|it| it.terminal == FIRST));
    let scrollback = &lab.terminals.scrollback;
    let all = LastCommand::all(scrollback, &scrollback.current(&running), &running, None);
    let lines = all.iter().map(|last| {
        let printed = Vec::from_iter(last.printed.iter().map(ToString::to_string));
        format!("{} → {}", last.command, last.in_one_line(&printed))
    });
    Vec::from_iter(lines).join("\n")
}

#[test]
fn a_request_goes_to_the_member_that_the_slide_is_about() {
    let question = "predict: C\n+ answer ok :: D :: E\n- answer failed :: F :: G\nthen: get pet --endpoints=n3";
    for (lines, member) in [
        ("show: rows", 1),
        ("show: key-index n2", 2),
        ("show: store n3", 3),
        (&format!("show: rows\n{question}"), 3),
    ] {
        for command in ["get pet --consistency=s", "watch pet", "lease grant 5"] {
            let mut tab = slide(lines);
            tab.type_line(command);
            assert!(
                line(&tab).starts_with(&format!("{command} --endpoints=n{member} ")),
                "{lines}"
            );
        }
    }
}

#[test]
fn a_request_keeps_its_own_endpoint_and_avoids_a_member_that_is_down() {
    let mut tab = slide("show: inside n1");
    tab.type_line("get pet --endpoints=n2");
    assert!(line(&tab).starts_with("get pet --endpoints=n2 →"));

    let mut tab = slide("show: inside n1");
    tab.type_line("crash n1; run 4s");
    tab.type_line("put pet dog");
    tab.wait(PLAYED_MS);
    assert_eq!(line(&tab), "put pet dog → OK");
}

#[test]
fn the_picture_only_changes_for_what_it_cannot_show() {
    let (index, rows) = (Level::Part(Part::KeyIndex), Level::Rows);
    for (lines, command, kept) in [
        ("show: inside n1", "put pet dog", Some(Level::Member)),
        ("show: inside n1", "crash n1", None),
        ("show: inside n1", "isolate n2", None),
        ("show: inside n1", "put pet dog --endpoints=n2", None),
        ("show: key-index n1", "get pet --rev=2", Some(index)),
        ("show: key-index n1", "lease grant 5", None),
        ("show: store n1\npicture keys: pet", "del pet", Some(Level::Cluster)),
        ("show: store n1\npicture keys: pet", "put toy ball", None),
        ("show: rows\npicture without: revisions", "crash n1", Some(rows)),
        ("show: rows\npicture without: revisions", "compaction 2", None),
        ("show: rows\npicture members: n1 | n2", "crash n3", None),
        ("show: rows", "watch pet", None),
        ("show: roles", "crash n1", Some(Level::Cluster)),
        ("show: roles", "put pet dog", None),
        ("show: programs", "crash n1", None),
    ] {
        let mut tab = slide(lines);
        let before = tab.state.stage.ui.level;
        tab.type_line(command);
        let shown = (tab.state.stage.ui.level, tab.state.stage.mode().is_figure);
        assert_eq!(shown, (kept.unwrap_or(Level::Cluster), kept.is_some()), "{lines}: {command}");

        let back = tab.state.remote(true).expect("PageDown returns");
        tab.send(back);
        assert!(tab.state.stage.mode().is_figure && !tab.state.stage.mode().is_on_detour);
        assert_eq!(tab.state.stage.ui.level, before, "{lines}: {command}");
    }
}

#[test]
fn a_slides_own_fault_does_not_change_its_picture() {
    let mut tab = slide("lab: crash n2\nshow: inside n1");
    tab.type_line("run 100ms");
    assert_eq!(
        (tab.state.stage.ui.level, tab.state.stage.member()),
        (Level::Member, Some(MachineId(1)))
    );
}

#[test]
fn an_example_inside_a_member_shows_an_election_and_returns() {
    let mut tab = Tab::open("story=put.n1.3&hall");
    tab.type_line("crash leader");
    assert_eq!(tab.state.stage.ui.level, Level::Cluster);

    let back = tab.state.remote(true).expect("PageDown returns");
    tab.send(back);
    assert_eq!(
        (tab.state.stage.ui.level, tab.address()),
        (Level::Member, "story=put.n1.3&hall".into())
    );
}

#[test]
fn the_line_has_the_last_command_and_its_answer() {
    let mut tab = Tab::led();
    tab.send(Msg::Present);
    for (command, expected) in [
        ("put pet cat", "put pet cat → OK"),
        ("run 1s", "run 1s → "),
        ("get pet", "get pet → pet cat"),
        (
            "get pet --rev=9",
            "get pet --rev=9 → Error: etcdserver: mvcc: required revision is a future revision",
        ),
        ("watch pet --rev=2", "watch pet --rev=2 → PUT pet cat"),
        ("expect leader", "expect leader → leader: so it is"),
        ("crash n2", "crash n2 → "),
        ("run 1s", "crash n2 → "),
    ] {
        tab.type_line(command);
        tab.wait(PLAYED_MS);
        assert_eq!(line(&tab), expected);
    }
}

#[test]
fn a_long_watch_shows_its_newest_events() {
    let mut tab = Tab::led();
    for value in 1..=30 {
        tab.script(&format!("put pet {value}"));
    }
    tab.type_line("watch pet --rev=2");
    tab.wait(PLAYED_MS);
    let line = line(&tab);
    assert!(line.contains("→ … ") && line.ends_with("PUT pet 29, PUT pet 30"), "{line}");
}

#[test]
fn a_late_answer_does_not_take_the_place_of_the_repair_that_led_to_it() {
    let mut tab = Tab::led();
    tab.script("put pet cat; run 200ms; isolate n2");
    for command in ["get pet --endpoints=n2", "heal"] {
        tab.type_line(command);
    }
    tab.wait(PLAYED_MS);
    assert_eq!(line(&tab), "heal → \nget pet --endpoints=n2 → pet cat");
}

#[test]
fn help_on_a_slide_leaves_the_picture_its_room() {
    let mut tab = Tab::open("hall");
    tab.type_line("help");
    assert!(!tab.state.stage.ui.shows_terminal());
}
