//! A lesson on paper.

use crate::{
    render::render,
    support::tab::{EXAM, Tab},
};
use model::{state::msg::LessonMsg, text::Words};
use web::views::lesson::article::paper::{Paper, PaperProps};

fn printed(text: &str) -> String {
    let mut tab = Tab::open("");
    tab.lesson(LessonMsg::File("exam.md".into(), text.into()));
    tab.lesson(LessonMsg::Go(1));
    render::<Paper>(PaperProps::of_open_lesson(Words::EN, &tab.state).expect("a lesson is open"))
}

#[test]
fn no_word_of_a_teachers_own_lesson_becomes_markup() {
    let text = EXAM
        .replace("blue", "<b>")
        .replace("put color <b>", "put color '<b>'")
        .replace("= <b>", "= '<b>'");
    let html = printed(&text.replace("## ", "## \"><script>"));

    let parts =
        ["data-section=", "class=\"asked\"", "<section id=", "<svg class=\"scene", "<script"];
    assert_eq!(parts.map(|part| html.matches(part).count()), [2, 2, 2, 3, 0], "{html}");
    assert!(html.contains("&lt;b&gt;</text>") && !html.contains("<b></text>"), "{html}");
}

#[test]
fn the_text_after_a_question_is_among_the_answers() {
    let html =
        printed(&EXAM.replacen("predict: ", "picture: here\nOnly afterwards.\npredict: ", 1));

    let (lesson, answers) = html.split_once("class=\"answers\"").expect("it has answers");
    assert!(!lesson.contains("Only afterwards.") && answers.contains("Only afterwards."), "{html}");
}

#[test]
fn paper_has_the_outcomes_of_a_knob_that_differ() {
    let head = "---\ntitle: A\nminutes: 1\ncluster: 3 --seed=7\n---\n## A\nlab: run until leader; run 1s\nshow: rows\n";
    let positions = "knob label: Disks of {} ms\nknob positions: 100 to 700 by 200 :: \
        fsync n2 {}ms; fsync n3 {}ms; put pet fox --endpoints=n1 --command-timeout=400ms\n";
    let says = "knob says: 100 to 300 :: answer ok :: In time.\nknob says: 500 to 700 :: answer failed :: Too late.\n";
    let html = printed(&format!("{head}{positions}{says}knob start: 700"));

    let parts =
        ["<svg class=\"scene", "100 ms", "300 ms", "500 ms", "700 ms", "In time.", "Too late."];
    assert_eq!(parts.map(|part| html.matches(part).count()), [2, 1, 0, 1, 0, 1, 1], "{html}");

    let html =
        printed(&format!("{head}knob positions: cat | dog | dog-too :: put pet {{}}; run 1s"));
    assert_eq!(html.matches("<svg class=\"scene").count(), 3, "{html}");
}

#[test]
fn paper_gives_the_first_colour_to_the_term_that_the_lesson_names() {
    let figure = |head: &str| {
        let step =
            "## A\nlab: run until leader; crash leader; run 3s; put pet cat; run 1s\nshow: rows";
        printed(&format!("---\ntitle: A\nminutes: 1\ncluster: 3 --seed=7\n{head}---\n{step}"))
    };
    let has_second =
        |html: String| html.split(['"', ' ']).any(|class| class == figures::scene::term_class(3));
    assert!(has_second(figure("")) && !has_second(figure("picture first term: 3\n")));
}
