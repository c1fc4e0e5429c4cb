//! The short texts for answers, entries, watchers and messages say what really happened.

use super::Viewer;
use crate::support::words::EN;
use account::{answer::Answer, cluster::frame, request::Progress};
use engine::{base::MachineId, sim::timeline::Timeline};
use figures::{
    options::Selection,
    read::{
        entry::{
            label::Label,
            short_names::{Drawn, ShortNames, WrittenAt},
        },
        inside::watchers::Cursor,
    },
};
use model::{
    state::lab::{Lab, newest},
    text::Words,
};
use web::views::pictures::menus::actions::offer;

/// Returns three members with the keys `a`, `ab` and `b`, after these commands. n3 leads.
fn after(lines: &str) -> Lab {
    let mut lab = Lab::paused(Timeline::new(newest(3, 1)));
    let output = lab.run_to_end(&format!("run 3s; put a 1; put ab 2; put b 3; run 1s; {lines}"));
    assert!(output.ok, "{output}");
    lab
}

#[test]
fn an_answer_counts_its_keys_and_is_only_old_if_one_of_them_has_changed() {
    for (read, expected) in [
        ("a", ("1", false)),
        ("a --count-only -w fields", ("1 key", false)),
        ("a --keys-only", ("1 key", false)),
        ("c", (EN.rows.no_key, false)),
        ("b --prefix", ("3", false)),
        ("a --prefix", ("2 keys", true)),
        ("ab", ("2", true)),
    ] {
        let lab = after(&format!(
            "isolate n1; put ab 4 --endpoints=n3; get {read} --consistency=s --endpoints=n1"
        ));
        let request = Viewer::default().look(&lab).0.request.expect(read);
        let Progress::Ended(Answer::Found { result, is_old, .. }) = request.progress else {
            panic!("{request:?}")
        };
        assert_eq!((&*Words::EN.rows.found(&result), is_old), expected, "{read}");
    }
}

#[test]
fn a_put_that_keeps_the_value_is_not_a_put_of_nothing() {
    let (rows, _) = Viewer::default().look(&after("put a --ignore-value"));
    assert_eq!(Label::of_request(&rows.request.expect("the put").asked).line(), "a --ignore-value");
}

#[test]
fn only_the_watcher_of_a_prefix_has_a_star() {
    for (keys, label) in [("b", "b"), ("b --prefix", "b*"), ("b d", "[b, d)"), ("'' --prefix", "*")]
    {
        let lab = after(&format!("watch {keys} --endpoints=n1"));
        let machine = lab.timeline().world().machine(MachineId(1));
        let server = machine.and_then(|it| it.server.as_ref()).expect("it runs");
        let (id, _) = server.watches().watchable().watchers().next().expect("a watcher");
        assert_eq!(Cursor::new(server, id).expect("its client").key, label);
    }
}

#[test]
fn a_dropped_message_leaves_a_mark_and_has_not_arrived() {
    let mut lab = after("request c1 put a 5 --endpoints=n3; run until entries-appended");
    let packet = frame(lab.timeline()).packets[0].id;
    lab.run_to_end(&format!("drop {packet}"));

    let frame = frame(lab.timeline());
    let bar = offer(Words::EN, &frame, Selection::Packet(packet)).expect("it's selected");
    assert_eq!((frame.lost.len(), &*bar.detail), (1, EN.stage.dropped));
}

#[test]
fn the_delete_of_a_range_does_not_look_like_that_of_one_key() {
    let (_, scene) = Viewer::default().look(&after("del a --prefix --endpoints=n3"));
    super::shows(&scene, Some(3), &["a →", "del"]);
    super::shows(&scene, None, &["del a →"]);
}

#[test]
fn a_piece_of_a_json_field_never_stands_for_its_value() {
    let key = "price".into();
    let values = [r#"{"price":1.25}"#.into(), r#"{"price":1.75}"#.into()];
    let mut drawn = Drawn::default();
    for value in &values {
        drawn.add(&key, Some(value), WrittenAt::Unknown);
    }

    let names = ShortNames::new(&drawn);
    let wordings = names.value(&key, &values[0]).iter();
    let numbers: Vec<&String> = wordings.filter(|it| it.parse::<f64>().is_ok()).collect();
    assert_eq!(numbers, ["1.25"]);
}
