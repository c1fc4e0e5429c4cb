//! A lesson on paper.

use crate::support::tab::{EXAM, Tab};
use model::{state::msg::LessonMsg, text::Words};
use web::views::lesson::handout::Handout;

#[test]
fn a_teachers_own_lesson_is_a_handout_in_which_no_word_becomes_markup() {
    let mut tab = Tab::open("");
    let text = EXAM
        .replace("blue", "<b>")
        .replace("put color <b>", "put color '<b>'")
        .replace("= <b>", "= '<b>'");
    tab.lesson(LessonMsg::File("exam.md".into(), text.replace("## ", "## \"><script>").into()));
    tab.lesson(LessonMsg::On);

    let session = tab.state.guide.session().expect("a lesson is open");
    let html = Handout { words: Words::EN, session, around_figure: &|_, figure| figure }.html();
    let counts = ["<section>", "class=\"asked\"", "<section id=", "<svg", "<script", "<b></text>"];
    assert_eq!(counts.map(|part| html.matches(part).count()), [2, 2, 2, 3, 0, 0], "{html}");
    assert!(html.contains("&lt;b&gt;</text>"), "{html}");
}
