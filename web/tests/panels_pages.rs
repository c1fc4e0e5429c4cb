//! The Pages panel on a real cluster: waiting changes, pages that are being written, and the file after a crash. `PANELS_PREVIEW`
//! works as in `panels.rs`.

use crate::render::{header, inspector, led, preview, run_to_end};
use engine::{base::MachineId, bolt::PageKind, sim::Scenario, timeline::Timeline};
use std::rc::Rc;
use web::{
    inspect::{Panel, Tab},
    present::{
        inspect::Options,
        pages::{CrashState, MetaState, PagesView},
    },
};

fn view(timeline: &Timeline, id: MachineId, options: &Options) -> PagesView {
    let machine = timeline.world().machine(id).expect("it is there");
    PagesView::new(machine, Default::default(), options).expect("it has a database")
}

fn shown(name: &str, id: MachineId, view: PagesView, options: Options) -> String {
    let panel = Panel::Pages(Some(Rc::new(view)));
    let html = inspector(header(id), Tab::Pages, panel, options);
    preview(name, &html);
    html
}

#[test]
fn a_write_waits_and_then_gets_new_pages() {
    let (mut timeline, leader) = led(Scenario::new(3, 7));
    let options = Options::default();
    let before = view(&timeline, leader, &options);
    assert_eq!((before.state, before.pending), (CrashState::Safe, 0));
    let start = timeline.head();
    run_to_end(&mut timeline, "put greeting hello; run 1s");
    let mut seen = Vec::new();
    for moment in start..=timeline.head() {
        timeline.seek(moment);
        let now = view(&timeline, leader, &options);
        let counting = now.metas.iter().filter(|meta| meta.state == MetaState::Counts).count();
        assert_eq!(counting, 1, "one tree is the database: {:?}", now.metas);
        seen.push(now);
    }
    assert_eq!(seen.last().map(|view| view.state), Some(CrashState::Safe));
    let of =
        |is: fn(&CrashState) -> bool| seen.iter().find(|view| is(&view.state)).expect("a commit");
    let waiting = of(|state| matches!(state, CrashState::Behind { from, to } if from <= to));
    assert_eq!(waiting.batch[0].value.as_deref(), Some("greeting = hello"));
    assert!(waiting.cells.iter().all(|cell| !cell.is_new));
    shown("pages-waiting", leader, waiting.clone(), options.clone());
    let pages = of(|state| matches!(state, CrashState::Pages { .. }));
    assert!(pages.cells.iter().any(|cell| cell.is_new) && pages.pending == 0, "{pages:?}");
    assert!(pages.cells.iter().any(|cell| cell.kind == PageKind::Pending), "the old tree's pages");
    shown("pages-writing", leader, pages.clone(), options.clone());
    let meta = of(|state| matches!(state, CrashState::Meta { .. }));
    assert!(meta.metas.iter().any(|meta| meta.state == MetaState::Writing), "{:?}", meta.metas);
}

#[test]
fn a_page_opens_and_a_crash_leaves_the_database() {
    let (mut timeline, leader) = led(Scenario::new(3, 7));
    run_to_end(&mut timeline, "put greeting hello; run 1s");
    let root = view(&timeline, leader, &Options::default());
    let root = root.metas.iter().find(|meta| meta.state == MetaState::Counts).expect("a tree").root;
    let options = Options { page: Some(root), ..Options::default() };
    let opened = view(&timeline, leader, &options);
    let names: Vec<&str> =
        opened.open.iter().flat_map(|open| &open.rows).map(|row| row.name.as_str()).collect();
    assert!(names.contains(&"consistent_index") && names.contains(&"2.0"), "{names:?}");
    let html = shown("pages-root", leader, opened, options.clone());
    assert!(html.contains("with the names of the buckets"), "{html}");

    run_to_end(&mut timeline, &format!("crash {leader}"));
    let down = view(&timeline, leader, &options);
    assert!(
        matches!(down.state, CrashState::Down { consistent } if consistent > 3),
        "{:?}",
        down.state
    );
    let tables = Options { tables: true, ..options };
    let html = shown("pages-down", leader, down, tables);
    assert!(html.contains("The process is down"), "{html}");
}
