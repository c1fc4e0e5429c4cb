//! A task is solved by its outcome, however you get there, and says when it's out of reach.

use crate::support::tab::Tab;
use model::state::{
    lesson::{session::Phase, task::Setback},
    msg::{GestureMsg, LessonMsg, Msg},
};

const POD: &str = "/registry/pods/default/web";

fn after(task: &str, lines: &str) -> Tab {
    let mut tab = Tab::open(&format!("lesson={task}"));
    for line in lines.replace("POD", POD).split("; ") {
        tab.script(line);
    }
    tab.script("run 300ms");
    tab
}

fn is_solved(task: &str, lines: &str) -> bool {
    after(task, lines).session().phase() == Phase::Solved
}

#[test]
fn a_task_is_not_solved_without_its_outcome() {
    let attempts = [
        // n2 commits the write, and n4 is never promoted
        (
            "33-replace-a-member.6",
            "start n4; run 2s; pause n4; crash n2; put pet dog --endpoints=n1 --command-timeout=300ms; \
             restart n2; run 3s; crash n2; resume n4; run 1s",
        ),
        // the write that's applied isn't the one that was sent without n2
        (
            "33-replace-a-member.6",
            "start n4; run 2s; pause n4; put pet dog --endpoints=n1; crash n2; \
             put pet fox --endpoints=n1 --command-timeout=100ms; resume n4; run 1s",
        ),
        (
            "33-replace-a-member.2",
            "crash n1; crash n2; crash n3; put pet dog --endpoints=n4 --command-timeout=300ms; \
             restart n1; run 3s; crash n1",
        ),
        (
            "31-kubectl-apply.3",
            "only-if mod POD = 99 then get x else put POD node-a; only-if mod x = 0 then get x",
        ),
        ("31-kubectl-apply.3", r#"txn <<<$'mod("POD") > "0"\n\nput POD node-a\n\n\n'"#),
        ("23-compare-then-write.4", r#"txn <<<$'mod("stock") > "0"\n\nput stock 4\n\n\n'"#),
        ("05-compacted.5", "put pet owl; compact 11; run 300ms; compact 11"),
        ("05-compacted.5", "put pet owl; compact 11; run 300ms; get pal --rev=5"),
        ("13-a-get.7", "get app/web --rev=8; get app/cache --rev=8; get app/db --rev=8"),
    ];
    let wins = Vec::from_iter(attempts.iter().filter(|(task, lines)| is_solved(task, lines)));
    assert!(wins.is_empty(), "{wins:#?}");
}

#[test]
fn any_client_any_format_and_any_honest_way_solves_a_task() {
    let attempts = [
        ("build-etcd.8", "get pet --endpoints=n3 --consistency=s -w json"),
        ("build-etcd.8", "c2: get pet --endpoints=n3 --consistency=s"),
        ("32-etcd-is-down.4", "get POD --consistency=s -w json"),
        ("32-etcd-is-down.4", "c2: get POD --consistency=s"),
        ("13-a-get.7", "c2: get app/ --prefix --rev=8"),
        ("challenges.2", "restart n2; run 4s; del pet"),
        ("05-compacted.5", "put pet owl; compact 11; run 300ms; watch pet --rev=10"),
        ("05-compacted.5", "put pet owl; compact 11; run 300ms; c2: get p --prefix --rev=10"),
        ("31-kubectl-apply.3", "only-if value POD = no-node then put POD node-a"),
        ("31-kubectl-apply.3", r#"txn <<<$'mod("POD") < "3"\n\nput POD node-a\n\n\n'"#),
        ("33-replace-a-member.2", "crash n2; crash n1; run 3s; c2: put pet owl --endpoints=n5"),
    ];
    let refused = Vec::from_iter(attempts.iter().filter(|(task, lines)| !is_solved(task, lines)));
    assert!(refused.is_empty(), "{refused:#?}");
}

#[test]
fn figure_8_says_that_dog_is_lost_once_another_entry_is_committed() {
    let setback = |tab: &Tab| tab.session().setback(&tab.state.stage.lab);
    let mut tab = Tab::open("lesson=challenges.12");

    // a follower that has dropped dog could still get it back from n3 or n4
    tab.script("heal; crash n3; restart n5; run until conflict-found");
    assert_eq!(setback(&tab), None);

    tab.script("run 1s");
    let lost_write = Some(("pet".into(), "dog".into()));
    assert_eq!(setback(&tab), Some(Setback { part: 2, lost_write }));
    tab.reload();
    assert!(setback(&tab).is_some());

    tab.lesson(LessonMsg::Again);
    assert_eq!(setback(&tab), None);
}

#[test]
fn any_part_that_is_out_of_reach_says_so_until_that_is_undone() {
    let mut tab = Tab::open("lesson=challenges.4");
    tab.type_line("crash n2");
    assert_eq!(
        tab.session().setback(&tab.state.stage.lab),
        Some(Setback { part: 2, lost_write: None })
    );

    tab.send(Msg::Gesture(GestureMsg::Undo));
    assert_eq!(tab.session().setback(&tab.state.stage.lab), None);
}
