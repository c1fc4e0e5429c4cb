//! A lesson's handout as a page of the site, with links to its steps and with its programs.

use crate::html::Page;
use engine::{
    etcd::etcdctl::example::{Example, Side},
    lab::{
        insight::programs,
        lesson::{Piece, play},
    },
    sim::timeline::Timeline,
};
use model::{state::lesson::session::LessonSession, text::Words};
use web::{ui::prose::escape, views::lesson::handout::Handout};

pub fn page(words: Words, language: &str, session: &LessonSession) -> Page {
    let lesson = &session.lesson;
    let about: String = lesson.steps[0].text.iter().flatten().map(Piece::text).collect();
    let mode = if lesson.is_lecture() { "&amp;hall" } else { "" };
    let extra = |step: usize| {
        let link = format!(
            "../../index.html#lesson={}.{}&amp;lang={language}{mode}",
            lesson.name,
            step + 1
        );
        let code = if step == 0 { code(words, &play::at(lesson, 0)) } else { String::new() };
        format!("{code}<p class=\"live\"><a href=\"{link}\">{}</a></p>", escape(words.print.live))
    };
    let mut page = Page::new(words.code(), &lesson.title, &about);
    page.add(&Handout { words, session, extra: &extra }.html());
    page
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
