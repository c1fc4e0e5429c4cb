//! A key's history as lanes.

use super::{DESKTOP, PHONE, after, assert_legible, texts};
use crate::support::words::EN;
use figures::{layouts::lanes::history, read::history::HistoryCache, scene::Theme};
use model::text::Words;

#[test]
fn a_stale_read_stands_after_the_write_that_it_misses() {
    let tab = after(
        "isolate n1; put pet owl --endpoints=n4; c2: get pet --consistency=s --endpoints=n1; run 200ms",
    );
    let view = HistoryCache::default().view(tab.state.stage.lab.timeline(), &None);
    for size in [DESKTOP, PHONE] {
        let scene =
            history::scene(Words::EN.pictures(), Theme::estimated(), &view, size, &|text| {
                Words::EN.engine(text)
            });
        assert_legible(&scene, "stale");
        for words in ["you", "c2", "put owl", &EN.lanes.stale("dog")] {
            assert!(texts(&scene).contains(&words), "{words}: {:?}", texts(&scene));
        }
    }
}

#[test]
fn each_operation_has_its_value_and_a_point_within_its_bar() {
    let tab = after("load 20/s mix --keys=1 --clients=3 --for=1s");
    let view = HistoryCache::default().view(tab.state.stage.lab.timeline(), &None);
    assert_eq!(view.rows.len(), 12);
    for size in [DESKTOP, PHONE] {
        let scene =
            history::scene(Words::EN.pictures(), Theme::estimated(), &view, size, &|text| {
                Words::EN.engine(text)
            });
        assert_legible(&scene, "a load");
        let names =
            texts(&scene).into_iter().filter(|it| it.starts_with("put ") || it.contains("→ "));
        assert_eq!(names.count(), 12, "{:?}", texts(&scene));

        let points = Vec::from_iter(
            scene.elements.iter().filter(|it| it.classes == "instant").map(|it| it.rect.center()),
        );
        assert!(points.len() == 12 && points.is_sorted_by_key(|it| it.x));
        for (nth, point) in points.into_iter().enumerate() {
            assert!(
                scene.find(&history::operation_id(nth)).unwrap().rect.expand(1).contains(point)
            );
        }
    }
}
