//! A figure draws what its lesson lists, and nothing that its lesson leaves out.

use super::{after, shows, texts};
use crate::{
    checks::{commands::random_fault_or_line, legible::faults},
    drawing,
};
use account::cluster::{frame, frame::Role};
use engine::{
    base::{MachineId, Rng},
    lab::lesson::{Figure, View, read::read},
    sim::{MomentId, timeline::Timeline},
};
use figures::{
    layouts::{inside, ring::triangle_height, rows::figure_height},
    omitted::Omitted,
    options::{Opened, Options, Section},
    read::intent::refusals,
    scene::{ElementKind, Hue, Inner, Ring, Scene, Style, Theme},
};
use model::{
    present::stage::figure_of_step,
    state::{
        lab::{Lab, newest},
        lesson::session::LessonSession,
    },
    text::Words,
};
use std::{collections::BTreeSet, rc::Rc};

const WIDTHS: [i32; 2] = [780, 358];
const N1: MachineId = MachineId(1);
const ELECTION: &str = "picture without: store | indexes | revisions | housekeeping";
const MACHINE: &str = "picture without: terms | indexes | revisions | requests | log | watchers | leases | batch | housekeeping";

/// Returns the figure of a step with these lines.
fn figure(lines: &str) -> Figure {
    let head = "title: T\ntopic: t\nminutes: 1\ncluster: 3\nlearned: L.";
    let text = format!("---\n{head}\n---\n\n## S\n\nText.\n\nlab: run 1s\n{lines}\n");
    let lesson = read("cast", &text).expect("a lesson");
    figure_of_step(&LessonSession::new(Rc::new(lesson), 0, false), false)
}

/// Draws a figure in a lesson whose first term is 4.
fn draw(view: View, lab: &Lab, start: MomentId, figure: Figure, width: i32) -> Scene {
    let (figure, theme) = (Figure { view, ..figure }, Theme::estimated());
    let (omitted, members) = (Omitted::new(&figure, None), frame(lab.timeline()).members.len());
    let height = match view {
        View::Rows => figure_height(&theme, omitted.shown_members(members), omitted, width),
        View::Ring => triangle_height(&theme, width),
        _ => inside::height(&theme, omitted, members, width),
    };
    let opened = Opened { member: N1, story: None };
    let options = Options {
        section: Section { start: Some(start), first_term: Some(4), ..Section::default() },
        opened: (view == View::Inside).then_some(opened),
        has_clients: true,
        ..drawing::options(Words::EN)
    };
    drawing::of_lab(lab, &figure, (width, height), &options).scene
}

fn entries(scene: &Scene, member: MachineId) -> Vec<&str> {
    let own = scene.elements.iter().filter(|it| it.id.member == Some(member));
    let tiles = own.filter(|it| it.classes.contains("entry"));
    tiles.filter_map(|it| it.texts().next()).collect()
}

#[test]
fn the_rows_only_draw_the_listed_members_and_clients() {
    let lab = after(3, "put pet cat; c2: get pet; run 200ms");
    let listed = figure("picture members: n1 | n3\npicture clients: c2");
    let scene = draw(View::Rows, &lab, 0, listed, WIDTHS[0]);
    let is_drawn = |id| scene.find(&ElementKind::Member.of(MachineId(id))).is_some();
    assert_eq!([1, 2, 3].map(is_drawn), [true, false, true]);
    assert!(scene.find(&Ring::Client(2).shared()).is_some());
    assert!(scene.find(&Ring::You.shared()).is_none());
    assert!(scene.height < draw(View::Rows, &lab, 0, figure(""), WIDTHS[0]).height);
}

#[test]
fn the_rows_can_do_without_housekeeping_stores_or_logs() {
    let lab = after(3, "put pet cat; crash n3; restart n3; run 2s; put pet dog; run 200ms");
    let without = |parts: &str| {
        draw(View::Rows, &lab, 0, figure(&format!("picture without: {parts}")), WIDTHS[0])
    };
    let value = ElementKind::Generation { key: "pet".into(), created: 2 }.of(N1);
    assert!(entries(&without("store"), N1).contains(&"…"));
    assert_eq!(entries(&without("store | housekeeping"), N1), ["cat", "dog"]);
    assert!(without("store").find(&value).is_none());
    assert!(entries(&without("log"), N1).is_empty() && without("log").find(&value).is_some());
}

#[test]
fn the_first_term_and_all_before_it_get_the_first_colour() {
    assert_eq!(
        [1, 2, 4, 5, 6].map(|term| Omitted::new(&figure(""), Some(4)).color_of(term)),
        [2, 2, 2, 3, 4]
    );
    assert_eq!(Omitted::default().color_of(5), 5);
    assert!(Omitted::new(&figure(""), Some(4)).is_empty());
}

#[test]
fn a_refused_candidate_keeps_its_no_and_the_reason() {
    // it's a matter of chance who asks first, and whether the other still trusts its leader
    let refused = (0..40).find_map(|wait| {
        let mut lab = after(3, "put pet dog; run 200ms; crash n3; put pet fox --endpoints=n1");
        lab.run_to_end(&format!("run {}ms", 200 + 30 * wait));
        let start = lab.timeline().cursor();
        lab.run_to_end(&format!("crash n1; run {}ms; restart n3", 20 * wait));
        let is_refused = (0..100).any(|_| {
            lab.run_to_end("run 20ms");
            let world = lab.timeline().world();
            let is_waiting = frame(lab.timeline()).members[1].role == Role::Follower;
            is_waiting && !refusals(world, MachineId(3)).is_empty()
        });
        is_refused.then_some((lab, start))
    });
    let (lab, start) = refused.expect("n3 asks first in some run");
    for width in WIDTHS {
        let scene = draw(View::Ring, &lab, start, figure(ELECTION), width);
        shows(&scene, Some(2), &["no"]);
        assert_eq!(entries(&scene, MachineId(2)), ["dog", "fox"]);
        assert_eq!(entries(&scene, MachineId(3)), ["dog"]);
        let outlines = scene.elements.iter().filter(|it| it.style == Style::Heavy);
        assert_eq!(outlines.filter(|it| it.hue == Hue::Alarm).count(), 2);
        assert!(scene.find(&Ring::You.shared()).is_none());
    }
}

#[test]
fn a_crash_at_any_moment_moves_nothing_in_a_machine() {
    let (mut outcomes, mut places) = (Vec::new(), BTreeSet::new());
    for ms in (0..40).chain([200]) {
        let mut lab = after(1, "put pet hen; put pet cat; put pet dog; run 190ms");
        let start = lab.timeline().cursor();
        lab.run_to_end(&format!("request c1 put pet elk; run {ms}ms; crash n1; run 6s"));
        let scene = draw(View::Inside, &lab, start, figure(MACHINE), WIDTHS[1]);

        let record = |value| {
            let is_record = |kind: &_| matches!(kind, ElementKind::Inner(Inner::Record { .. }));
            let mut records = scene.elements.iter().filter(|it| is_record(&it.id.kind));
            records.find(|it| it.texts().any(|text| text == value))
        };
        let is_row = |kind: &_| matches!(kind, ElementKind::Inner(Inner::Row(_)));
        let saved = scene.elements.iter().find(|it| is_row(&it.id.kind)).expect("a saved value");
        places.insert([record("dog").expect("dog").rect.left, saved.rect.left, saved.rect.top]);
        let has_ok = texts(&scene, None).contains(&"OK");
        outcomes.push([record("elk").is_some(), has_ok, saved.texts().any(|it| it == "elk")]);
    }
    assert_eq!(places.len(), 1);
    assert!(outcomes.iter().all(|[is_in_wal, has_ok, _]| *is_in_wal || !has_ok));
    for outcome in [[false; 3], [true, true, false], [true; 3]] {
        assert!(outcomes.contains(&outcome), "{outcome:?} is missing in {outcomes:?}");
    }
}

#[test]
fn figures_with_parts_left_out_are_whole_in_random_runs() {
    let figures = [
        (View::Ring, ELECTION),
        (View::Ring, "picture without: store\npicture members: n2 | n3"),
        (View::Inside, MACHINE),
        (View::Rows, "picture without: log\npicture clients: none"),
        (View::Rows, "picture without: store | housekeeping\npicture members: n1 | n3"),
    ];
    let figures = figures.map(|(view, lines)| (view, figure(lines)));
    let mut found = BTreeSet::new();
    for seed in 0..sweep::size(6, 24) {
        let mut rng = Rng::stream(seed, "cast", 0);
        let mut lab = Lab::paused(Timeline::new(newest(3, seed)));
        lab.run_to_end("run until leader");
        for round in 0..30 {
            lab.run_to_end(&random_fault_or_line(&mut rng, 3));
            lab.run_to_end(&format!("run {}ms", 1 + rng.below([80, 900][round % 2])));
            for ((view, omitted), width) in figures.iter().flat_map(|it| WIDTHS.map(|w| (it, w))) {
                let wrong = faults(&draw(*view, &lab, 0, omitted.clone(), width));
                let place = format!("{view:?} at {width}, seed {seed}, round {round}");
                found.extend(wrong.first().map(|fault| format!("{place}: {fault}")));
            }
        }
    }
    assert!(found.is_empty(), "{}: {:#?}", found.len(), found.iter().take(40).collect::<Vec<_>>());
}

/// Released lessons leave out the card of the log, and a story then passes through the rows.
#[test]
fn a_list_for_a_members_cards_takes_no_log_from_the_rows() {
    assert!(Omitted::new(&figure("show: rows\npicture without: log"), None).log);
    assert!(!Omitted::new(&figure("show: inside n1\npicture without: log"), None).log);
}
