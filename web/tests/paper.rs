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
    tab.lesson(LessonMsg::On);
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
