//! A lesson's handout as a page of the site, with links to its steps and with its programs.

use crate::html::Edition;
use engine::{
    etcd::etcdctl::example::{Example, Side},
    lab::{
        insight::programs,
        lesson::{Lesson, Piece, play},
    },
    sim::timeline::Timeline,
};
use model::{state::lesson::session::LessonSession, text::Words};
use web::{ui::prose::escape, views::lesson::handout::Handout};

/// Returns the words with which a lesson begins. Its summary would give the answers away.
pub fn description(lesson: &Lesson) -> String {
    let paragraphs = lesson.steps[0].text.iter();
    let texts = paragraphs.map(|pieces| String::from_iter(pieces.iter().map(Piece::text)));
    let text = Vec::from_iter(texts).join(" ");
    // an example may only have captions
    let titles = lesson.steps.iter().map(|step| &*step.title);
    if text.is_empty() { Vec::from_iter(titles).join(" · ") } else { text }
}

pub fn body(Edition { words, folder, .. }: Edition, session: &LessonSession) -> String {
    let lesson = &session.lesson;
    let mode = if lesson.is_lecture() { "&amp;hall" } else { "" };
    let link = |step: usize| {
        format!("../../index.html#lesson={}.{}&amp;lang={folder}{mode}", lesson.name, step + 1)
    };
    let around_figure = |step: usize, figure: String| {
        let code = if step == 0 { code(words, &play::at(lesson, 0)) } else { String::new() };
        let (link, label) = (link(step), escape(words.print.live));
        format!(
            "<a class=\"figure\" href=\"{link}\">{figure}<span class=\"live\">{label}</span></a>{code}"
        )
    };
    Handout { words, session, around_figure: &around_figure }.html()
}

/// Returns the Go code of the programs that are running, without the names that tell which one is wrong.
fn code(words: Words, timeline: &Timeline) -> String {
    let Some(recipe) = programs::all(timeline.world()).first().map(|it| it.example.recipe) else {
        return String::new();
    };
    let path = format!("{}/../static/programs/{}.go", env!("CARGO_MANIFEST_DIR"), recipe.name());
    let file = std::fs::read_to_string(path).expect("each program has its file");
    let figures = [Side::A, Side::B].map(|side| {
        let example = Example { recipe, side };
        let head =
            format!("func {recipe:?}{}(", if example.is_wrong() { "Wrong" } else { "Right" });
        let lines = file.lines().skip_while(|line| !line.starts_with(&head)).skip(1);
        let body: Vec<String> = lines
            .take_while(|line| *line != "}")
            .map(|line| line[1..].replace('\t', "  "))
            .collect();
        let name = words.programs.program(&example.side_name().to_ascii_uppercase());
        format!(
            "<figure><figcaption>{name}</figcaption><pre>{}</pre></figure>",
            escape(&body.join("\n"))
        )
    });
    format!("<div class=\"figures\">{}</div>", figures.concat())
}
