//! Knobs and side figures: how they're read, what the check says about them, and that they leave the lesson's cluster alone.

use super::lessons::lessons;
use engine::{
    lab::{
        lesson::{Lesson, Piece, SideStart, play, read},
        script::run_line,
    },
    sim::timeline::Timeline,
};

/// A test's own lines begin at line 8.
const START: &str = "---\ntitle: A\nminutes: 1\ncluster: 3 --seed=7\n---\n## A\nlab: run until leader; run 1s; put pet cat; run 200ms\n";
const SLOW_DISK: &str = "knob positions: 100 to 300 by 100 | 9000 :: fsync n1 {}ms; fsync n2 {}ms; put pet dog --endpoints=n1";

fn read(lines: &str) -> Lesson {
    read::read("a", &format!("{START}{lines}\n")).expect(lines)
}

fn untrue(lines: &str) -> Vec<String> {
    let lesson = read(lines);
    play::untrue(&lesson).iter().map(ToString::to_string).collect()
}

#[test]
fn a_row_of_numbers_takes_one_line() {
    let lesson = read(&format!(
        "knob label: The disks take {{}} ms\n{SLOW_DISK}\nknob says: 100 to 300 :: answer ok :: {{}} ms is fine.\nknob start: 200"
    ));
    let knob = lesson.steps[0].figure.knob.as_ref().expect("a knob");
    let values = Vec::from_iter(knob.positions.iter().map(|it| it.value.as_str()));
    assert_eq!(values, ["100", "200", "300", "9000"]);
    assert_eq!((knob.start, &knob.label), (1, &("The disks take".into(), " ms".into())));

    let [.., third, last] = &knob.positions[..] else { panic!("there are four") };
    assert_eq!(third.lab, ["fsync n1 300ms", "fsync n2 300ms", "put pet dog --endpoints=n1"]);
    let sentence = third.sentence.as_ref().expect("a sentence");
    assert_eq!(sentence.text, [Piece::Plain("300 ms is fine.".into())]);
    assert_eq!(last.sentence, None);
}

#[test]
fn a_wrong_line_is_named_with_what_to_write() {
    let says = |rest: &str| format!("{SLOW_DISK}\nknob says: {rest}");
    for (lines, mistake) in [
        (
            "knob positions: 1 to 3",
            "line 8: this line needs values and commands; write knob positions: 10 to",
        ),
        (
            "knob positions: 1ms to 3ms :: run {}",
            "line 8: 1ms to 3ms isn't a row of whole numbers; write 10 to",
        ),
        ("knob positions: 1 to 3 by 0 :: run {}s", "line 8: 1 to 3 by 0 isn't a row"),
        ("knob positions: 3 to 1 :: run {}s", "line 8: steps of 1 don't lead from 3 to 1"),
        ("knob positions: 1 to 4 by 2 :: run {}s", "line 8: steps of 2 don't lead from 1 to 4"),
        (
            "knob positions: 0 to 4294967295 :: run {}s",
            "line 8: a knob can have at most 16 positions",
        ),
        ("knob positions: 1 to 16 | 20 :: run {}s", "line 8: a knob can have at most 16 positions"),
        ("knob positions: 1 | 1 :: run {}s", "line 8: each position needs a value of its own"),
        (
            "knob positions: 1 | soon :: run {}s",
            "line 8: `run soons` fails: time: invalid duration",
        ),
        (
            "knob positions: 1 to 3 :: run 1s",
            "line 8: the knob changes nothing from 1 to 2; write {} where",
        ),
        (
            "knob label: After {} s",
            "line 8: a knob needs at least two positions; write knob positions:",
        ),
        ("knob values: 1 to 3", "line 8: a knob has no line values; write knob label:"),
        ("Knob label: After {} s", "line 8: this looks like knob label:"),
        (
            "knob says: 1 :: leader :: Yes.",
            "line 8: the knob has no position 1; write knob positions: … above",
        ),
        (
            &says("150 :: leader :: Yes."),
            "line 9: the knob has no position 150; write one of 100 | 200 | 300 | 9000",
        ),
        (&says("100 :: Yes."), "line 9: this line needs three parts"),
        (&says("100 :: soon :: Yes."), "line 9: this isn't a clause"),
        (
            &says("100 to 200 | 200 :: leader :: Yes."),
            "line 9: line 9 already has a sentence for 200",
        ),
        (&format!("{SLOW_DISK}\ngoal: Do it."), "line 8: this figure has a question, a task"),
        (
            "side figure: yes",
            "line 8: this doesn't say where the figure begins; write side figure: after",
        ),
        (
            &format!("knob positions: {} | b :: {}", "a".repeat(90_000), "put a {};".repeat(9000)),
            "line 8: the value makes this line too long",
        ),
        ("picture members: n1 | two", "line 8: there's no member called"),
    ] {
        let found = read::read("a", &format!("{START}{lines}\nSome text.\n")).expect_err(lines);
        assert!(found.to_string().starts_with(mistake), "{found}");
    }
}

#[test]
fn the_check_tries_every_position_and_names_a_false_line_once() {
    let says =
        |values| untrue(&format!("{SLOW_DISK}\nknob says: {values} :: leader; answer ok :: Fine."));
    assert_eq!(says("100 to 300"), [""; 0]);
    let found = says("100 to 9000");
    assert!(found.len() == 1 && found[0].contains("line 9, with the knob at 9000: `"), "{found:?}");

    let found = untrue("knob positions: 2 to 5 :: crash n{}");
    assert!(
        found.len() == 1 && found[0].contains("line 8, with the knob at 4: `crash n4` fails"),
        "{found:?}"
    );
}

#[test]
fn a_sentence_may_say_what_happens_after_the_picture() {
    let knob = "knob positions: n2 | n3 :: crash {}\nknob says: n2 | n3 :: key pet = cat at {} :: It will be back.";
    assert_eq!(untrue(knob).len(), 1);
    assert_eq!(untrue(&format!("{knob}\nknob then: restart {{}}; run 1s")), [""; 0]);
}

#[test]
fn knobs_and_side_figures_have_a_budget_of_their_own() {
    let found = untrue(
        "knob positions: 41 to 56 :: run {}m\n## B\nlab: put pet dog\nexpect: key pet = fox",
    );
    assert!(
        found[0].contains("line 8, with the knob at 41: this is too much for a knob"),
        "{found:?}"
    );
    assert!(found.len() == 2 && found[1].contains("`key pet = fox` isn't true"), "{found:?}");

    let found = untrue(&"side figure: after this step\nlab: run 1h\n".repeat(150));
    assert!(found.len() == 1 && found[0].contains("side figures are too much"), "{found:?}");
}

#[test]
fn many_small_knobs_are_too_many_and_none_of_them_is_blamed() {
    let step = "## B\nlab: put pet dog\nknob positions: 1 to 16 :: run {}s\n";
    let found = untrue(&step.repeat(60));
    assert!(found.len() == 1 && found[0].contains("too many for one lesson"), "{found:?}");
}

#[test]
fn a_side_figure_begins_before_or_after_its_step_and_later_steps_ignore_it() {
    let lines = "Own.\n### Earlier\nText.\nside figure: before this step\nexpect: no-leader\n\
        side figure: after this step\nlab: put pet dog\nexpect: version pet = 2\n\
        side figure: after this step\nexpect: key pet = cat\n## B\nexpect: key pet = cat";
    assert_eq!(untrue(lines), [""; 0]);
    assert_eq!(untrue(&lines.replace("version pet = 2", "version pet = 1")).len(), 1);

    let lesson = read(lines);
    let sides = lesson.steps[0]
        .side_figures
        .iter()
        .map(|it| (&*it.step.title, it.start, it.step.text.len()));
    let after = ("", SideStart::AfterStep, 0);
    assert_eq!(Vec::from_iter(sides), [("Earlier", SideStart::BeforeStep, 1), after, after]);
    assert_eq!((lesson.steps.len(), lesson.steps[0].text.len()), (2, 1));
}

#[test]
fn the_lines_of_older_files_keep_their_meaning() {
    let lesson = read("### No heading\nknob: a word\nfigure: a sentence\nlab: put pet dog");
    assert_eq!((lesson.steps[0].text.len(), lesson.steps[0].lab.len()), (3, 5));
    assert!(lesson.steps[0].figure.knob.is_none() && lesson.steps[0].side_figures.is_empty());
}

#[test]
fn a_position_has_the_digest_of_its_commands_typed_by_hand() {
    let mut count = 0;
    for lesson in lessons().values() {
        for (at, step) in lesson.steps.iter().enumerate() {
            let sides = step.side_figures.iter().map(|it| (it.start, &it.step));
            for (start, step) in sides.chain([(SideStart::BeforeStep, step)]) {
                let Some(knob) = &step.figure.knob else { continue };
                let earlier = start.earlier_steps(lesson, at);
                let (scene, _) = play::scene_after(lesson, earlier, step);
                for position in &knob.positions {
                    let mut typed = Timeline::new(lesson.cluster.clone());
                    for line in earlier
                        .iter()
                        .flat_map(|it| it.whole())
                        .chain(&step.lab)
                        .chain(&position.lab)
                    {
                        run_line(&mut typed, line);
                    }
                    let run = play::position(&scene, position);
                    assert_eq!(
                        run.world().digest(),
                        typed.world().digest(),
                        "{}: {}",
                        lesson.name,
                        position.line
                    );
                    count += 1;
                }
            }
        }
    }
    assert!(count >= 60, "{count} positions");
}
