//! A lesson on paper as a page of the site, with links to its steps and with its programs.

use crate::html::{Edition, render};
use engine::{
    etcd::etcdctl::example::{Example, Side},
    lab::{
        insight::programs,
        lesson::{Lesson, Piece, play},
    },
    sim::timeline::Timeline,
};
use model::{
    state::{State, lesson::session::LessonSession},
    text::Words,
};
use web::{
    ui::prose::escape,
    views::lesson::article::paper::{self, Paper, PaperProps},
};
use yew::prelude::*;

/// In the units of a scene.
const PREVIEW_SIZE: (i32, i32) = (780, 400);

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
    let mode = if session.is_lecture() { "&hall" } else { "" };
    let address = format!("../../index.html#lesson={}", lesson.name);
    let rest = format!("&lang={folder}{mode}");
    let programs = Html::from_html_unchecked(code(words, &play::at(lesson, 0)).into());
    let below_figure = Callback::from(move |(step, side): (usize, usize)| {
        let figure = if side > 0 { format!("&figure={}", side + 1) } else { String::new() };
        html! {
            <>
                <p class="live"><a href={format!("{address}.{}{figure}{rest}", step + 1)}>{ words.print.live }</a></p>
                if (step, side) == (0, 0) { { programs.clone() } }
            </>
        }
    });

    render::<Paper>(PaperProps { words, session: session.clone(), below_figure })
}

/// Returns a page with the figure of a lesson's first question, which gives no answer away, or else with its first figure.
pub fn preview(words: Words, session: &LessonSession) -> Option<String> {
    let asked = session.figures().find(|it| it.step().predict.is_some());
    let state = State::at_end_of_step(asked.unwrap_or_else(|| session.clone()));
    Some(format!(
        "<!DOCTYPE html><html lang=\"{}\" data-theme=\"light\"><meta charset=\"utf-8\">\
         <link rel=\"stylesheet\" href=\"../lessons.css\"><body class=\"preview\">{}",
        words.code(),
        paper::picture(words, &state, PREVIEW_SIZE)?,
    ))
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
