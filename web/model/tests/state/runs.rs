//! No run of the visitor gets lost, and none on their own files gets stored.

use crate::support::tab::Tab;
use engine::{
    base::Rng,
    lab::{insight::rehearsal::Setup, script::commands::state_output::data_dir},
    sim::{FoundDisk, Scenario, timeline::Timeline},
};
use model::state::{
    address::link::share_text,
    msg::{LessonMsg, Msg, StoryMsg},
    storage::device::NotStored,
    story::stories::StoryId,
    ui::notice::{Notice, Noticed},
};
use std::collections::BTreeSet;

fn bring_back_oldest(tab: &mut Tab) {
    let oldest = tab.earlier_runs().pop().expect("it is there");
    tab.send(Msg::BringBack(Some(oldest.id)));
}

#[test]
fn a_replaced_run_can_be_restored() {
    let mut tab = Tab::led();
    assert_eq!(tab.earlier(), [0; 0], "nothing was done");
    tab.script("put a 1; put b 2; cluster 5");
    assert_eq!(tab.earlier(), [2]);
    // one command in the new run doesn't replace an hour's work
    tab.script("crash n1");
    tab.send(Msg::NewCluster(1));
    assert_eq!(tab.earlier(), [1, 2]);
    bring_back_oldest(&mut tab);
    assert_eq!((tab.earlier(), tab.state.stage.lab.timeline().acts().len()), (vec![1], 2));
    tab.script(&"run 1s; crash n1; cluster 3\n".repeat(20));
    assert_eq!(tab.earlier().len(), 21, "no run pushes out another");
}

#[test]
fn a_run_is_kept_with_all_its_branches_whichever_is_open() {
    let mut tab = Tab::open("");
    tab.script("run until leader; put one 1");
    for member in 1..=5 {
        tab.script(&format!("seek 1; crash n{member}; run 1s"));
    }
    tab.script("branch 1; cluster 3");
    assert_eq!(tab.earlier(), [6]);
    bring_back_oldest(&mut tab);
    let timeline = tab.state.stage.lab.timeline();
    assert_eq!((timeline.branch(), timeline.branches().len()), (0, 6));
}

#[test]
fn closing_the_page_warns_only_about_unsaved_work() {
    let mut tab = Tab::open("");
    tab.window.profile.refusal.set(Some(NotStored::Full));
    tab.send(Msg::Load(
        String::new(),
        "etcdscope 3\ncluster 3\n@1 0 crash n1\nseek 1\nend 1".into(),
    ));
    assert!(tab.state.stage.lab.has_actions() && !tab.is_fleeting(), "the file has it");
    tab.script("crash n2; cluster 3");
    assert!(tab.is_fleeting(), "nothing has stored it");
}

fn with_full_storage() -> Tab {
    let mut tab = Tab::led();
    tab.script("put a 1");
    tab.window.profile.is_only_lasting_refused.set(true);
    tab.window.profile.refusal.set(Some(NotStored::Full));
    tab.script("put b 2");
    tab
}

#[test]
fn refused_runs_and_their_warning_outlast_a_reload() {
    let mut tab = with_full_storage();
    for (script, earlier) in [("", vec![]), ("cluster 3; crash n1", vec![2])] {
        tab.script(script);
        tab.reload();
        assert_eq!((tab.notice(), tab.is_fleeting()), (Some(Noticed::NotKept), true));
        assert_eq!(tab.earlier(), earlier);
    }

    tab.window.profile.refusal.set(None);
    tab.reload();
    assert_eq!((tab.notice(), tab.is_fleeting()), (None, false));
    assert_eq!(tab.beside("").earlier(), [1, 2]);
}

#[test]
fn the_warning_returns_after_another_notice_until_you_close_it() {
    for close in [Msg::Dismiss, Msg::Escape] {
        let mut tab = with_full_storage();
        let copied = Notice { what: Noticed::Copied, bad: false };
        for gone in [Msg::Fade(copied.clone()), close.clone()] {
            tab.send(Msg::Notify(copied.clone()));
            assert_eq!(tab.notice(), Some(Noticed::Copied));
            tab.send(gone);
            assert_eq!(tab.notice(), Some(Noticed::NotKept));
        }

        tab.send(close);
        tab.script("put c 3");
        assert_eq!(tab.notice(), None);
    }
}

#[test]
fn the_run_of_a_rehearsal_is_only_kept_with_your_own_commands() {
    let begin = Msg::Rehearse(Some(Setup::Plain));
    let mut tab = Tab::open("");
    tab.send(begin.clone());
    tab.send(Msg::Escape);
    assert_eq!(tab.earlier().len(), 0);
    tab.send(begin);
    tab.script("isolate n1");
    tab.reload();
    tab.script("heal");
    tab.send(Msg::Escape);
    assert_eq!(tab.earlier().len(), 1);
}

#[test]
fn a_run_on_your_own_files_is_never_stored() {
    let mut source = Tab::open("");
    source.script("cluster 1; run until leader; put secret 1; run 1s");
    let machine = source.state.stage.lab.timeline().world().machines().next().expect("a member");
    let files = data_dir(machine, false).expect("its files");
    let mut tab = Tab::open("");
    tab.state.navigator().take_run(
        Timeline::from_disks(Scenario::new(1, 1), &[FoundDisk { files: &files, alone: false }]),
        None,
    );
    tab.script("run until leader; put secret 2");
    for msg in [
        Msg::Story(StoryMsg::Begin(StoryId::Put)),
        Msg::Lesson(LessonMsg::Visit("partition".into(), 0)),
        Msg::Escape,
    ] {
        tab.send(msg);
        assert!(tab.is_fleeting() && tab.window.profile.storage.borrow().is_empty());
        let stored = tab.window.storage.borrow();
        let visit: serde_json::Value =
            stored.values().next().expect("the visit").parse().expect("JSON");
        assert_eq!(visit["last"].get("run"), Some(&serde_json::Value::Null));
    }
    tab.script("get secret; cluster 3; crash n1");
    let stored = format!("{:?}", tab.window.storage);
    assert!(stored.contains("crash n1") && !stored.contains("secret"), "{stored}");
}

#[test]
fn continuing_or_removing_a_run_spares_the_newer_version_of_another_tab() {
    for (continues, expected) in [(true, vec![2, 3]), (false, vec![3])] {
        let mut first = Tab::led();
        first.script("put a 1");
        let mut second = first.beside("");
        first.script("put b 2; put c 3");

        if continues {
            bring_back_oldest(&mut second);
            second.script("crash n1");
        } else {
            second.send(Msg::RemoveRun(second.earlier_runs()[0].id));
        }
        assert_eq!(first.beside("").earlier(), expected);
    }
}

/// Returns the lines of the open run's text that have its cluster, its actions and its branches.
fn work(tab: &Tab) -> BTreeSet<String> {
    let text = share_text(tab.state.stage.lab.timeline()).expect("it can be shared");
    text.lines().filter(|line| line.starts_with(['@', 'b', 'c'])).map(String::from).collect()
}

fn work_at_random(tab: &mut Tab, step: u64, dice: u64) {
    let (what, which) = (dice % 10, dice / 10);
    match what {
        0 | 1 => _ = tab.script(&format!("run until leader; put k{step} 1")),
        2 | 3 => _ = tab.script(&format!("seek {}; loss {}%; run 300ms", which % 40, step % 9)),
        4 => _ = tab.script(&format!("branch {}", 1 + which % 3)),
        5 => _ = tab.script(&format!("cluster 3 --seed={step}; run until leader; put k{step} 1")),
        6 => {
            tab.script("odds 3 --for=1s leader n1");
            tab.send(Msg::OpenRun(tab.state.stage.lab.timeline().cursor(), 1));
        }
        7 => {
            let (before, link) = (work(tab), tab.share());
            *tab = tab.beside(&link);
            assert_eq!(work(tab), before, "a link has every branch");
        }
        _ => {
            *tab = tab.beside("");
            let runs = tab.earlier_runs();
            let at = if what == 8 { 0 } else { which as usize % runs.len() };
            tab.send(Msg::BringBack(Some(runs[at].id)));
        }
    }
}

#[test]
fn after_random_work_in_two_tabs_every_run_is_still_there() {
    let mut first = Tab::led();
    first.script("put base 1");
    let mut second = first.beside("");
    bring_back_oldest(&mut second);

    let mut tabs = [first, second];
    let mut dice = Rng::stream(7, "work", 0);
    let mut done = BTreeSet::new();
    for step in 0..70 {
        let tab = &mut tabs[dice.next_u64() as usize % 2];
        work_at_random(tab, step, dice.next_u64());
        done.insert(work(tab));
    }

    let mut later = tabs[0].beside("");
    let mut kept = Vec::new();
    for run in later.earlier_runs() {
        later.send(Msg::BringBack(Some(run.id)));
        kept.push(work(&later));
    }
    let has = |run: &BTreeSet<String>, line: &str| run.iter().any(|it| it.contains(line));
    assert!(kept.len() > 5 && kept.iter().any(|run| has(run, "branch 3") && has(run, "reseed")));
    for work in done {
        assert!(kept.iter().any(|run| run.is_superset(&work)), "it's gone: {work:?}");
    }
}
