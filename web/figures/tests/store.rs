//! A store's folds, and the marks of its readers and watchers.

use crate::run::Run;
use engine::{
    lab::lesson::{Figure, View},
    sim::Scenario,
};
use figures::{
    gesture::Gesture,
    options::{HandleOptions, HandleVisibility, Options},
    scene::{ElementKind, Hue, Scene, StorePart, Theme},
    text::Groups,
};
use std::collections::BTreeSet;

const VIEWS: [View; 3] = [View::Ring, View::Rows, View::Store];
const LAPTOP: (i32, i32) = (994, 558);

fn options() -> Options<'static> {
    let handles = HandleOptions {
        visibility: HandleVisibility::Shown,
        plugged: None,
        chosen: None,
        since: 0,
    };
    Options { handles: Some(handles), ..Options::new(&Groups::EN, Theme::estimated()) }
}

/// Returns the changes that are drawn one by one in a hue, or in any.
fn changes(scene: &Scene, hue: Option<Hue>) -> BTreeSet<i64> {
    let elements = scene.elements.iter().filter(|it| hue.is_none_or(|hue| it.hue == hue));
    elements
        .filter_map(|it| {
            if let ElementKind::Change { revision, .. } = it.id.kind {
                Some(revision)
            } else {
                None
            }
        })
        .collect()
}

#[test]
fn clicks_on_the_first_fold_lead_back_to_the_first_revision() {
    let mut run = Run::new(Scenario::new(3, 1));
    run.play(&format!("{}run 300ms", "put pet cat; put pet dog; del pet; ".repeat(8)));

    for view in VIEWS {
        let (figure, mut options) = (Figure { view, ..Figure::default() }, options());
        let mut seen = BTreeSet::new();
        for _ in 2..=25 {
            let picture = run.draw(&figure, LAPTOP, &options);
            seen.extend(changes(&picture.scene, None));
            let taps = picture.gestures.handles.values().flat_map(|handle| &handle.tap);
            let folds = taps
                .filter_map(|tap| if let Gesture::Unfold(last) = tap { Some(*last) } else { None });
            options.unfolded = folds.min();
        }
        assert_eq!(seen, BTreeSet::from_iter(2..=25), "{view:?}");
    }
}

#[test]
fn a_read_of_a_range_marks_each_key_that_it_has_returned() {
    let mut run = Run::new(Scenario::new(3, 1));
    run.play("put a/1 cat; put b dog; put a/2 fox; run 300ms; get a/ --prefix --endpoints=leader");

    for view in VIEWS {
        let mut figure = Figure { view, ..Figure::default() };
        figure.cast.keys =
            (view == View::Store).then(|| ["a/1", "a/2", "b"].map(String::from).into());
        let scene = run.draw(&figure, LAPTOP, &options()).scene;
        assert_eq!(changes(&scene, Some(Hue::You)), [2, 4].into(), "{view:?}");
    }
}

#[test]
fn a_watcher_at_the_oldest_revision_stands_beside_the_wall() {
    let mut run = Run::new(Scenario::new(3, 1));
    run.play("put pet cat; put pet dog; put pet fox; compaction 3; run 300ms");
    run.play("watch pet --rev=3 --endpoints=leader");

    let scene =
        run.draw(&Figure { view: View::Ring, ..Figure::default() }, LAPTOP, &options()).scene;
    let rect = |is_wanted: fn(&StorePart) -> bool| {
        let mut elements = scene.elements.iter();
        let found =
            elements.find(|it| matches!(&it.id.kind, ElementKind::Store(it) if is_wanted(it)));
        found.expect("it's drawn").rect
    };
    let wall = rect(|it| matches!(it, StorePart::Wall));
    let stem = rect(|it| matches!(it, StorePart::Stem(Some(_))));
    let gap = stem.left - wall.right;
    assert!((1..wall.height()).contains(&gap), "{gap} px between them");
}
