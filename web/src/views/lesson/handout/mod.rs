//! A lesson for paper, as HTML text: questions appear where they're asked, and the answers at the end. A lesson may come from a
//! stranger, so all of its words pass [`escape`].

mod figure;

use crate::{
    ui::prose::{escape, inline_code},
    views::pictures::player::markup,
};
use engine::{
    lab::lesson::{Goal, Piece, Predict, RealLife, play},
    sim::MomentId,
};
use figure::Figure;
use model::{state::lesson::session::LessonSession, text::Words};

pub struct Handout<'a> {
    pub words: Words,
    /// Any step of the lesson.
    pub session: &'a LessonSession,
    /// Puts more HTML around the figure of the step with this number. A step may have none.
    pub around_figure: &'a dyn Fn(usize, String) -> String,
}

impl Handout<'_> {
    pub fn html(&self) -> String {
        let Handout { words, session, around_figure } = *self;
        let lesson = &session.lesson;
        let mut html = format!("<h1>{}</h1>", escape(&lesson.title));
        let mut answers = Vec::new();
        // terms and messages are there to look up, and there are too many for pictures
        let has_figures = !session.is_looked_up();
        let mut room = if has_figures { MOMENTS_MAX } else { 0 };
        for (at, step) in lesson.steps.iter().enumerate() {
            html += &format!("<section><h2>{}</h2>", escape(&step.title));
            html.extend(step.text.iter().map(|pieces| format!("<p>{}</p>", inline(pieces))));
            let mut figure =
                (room > 0 && step.real_life.is_none()).then(|| Figure::new(session.at(at)));
            html +=
                &around_figure(at, figure.as_ref().map(|it| it.html(words)).unwrap_or_default());
            if let Some(demo) = step.demo.as_ref().filter(|_| room > 0) {
                let timeline = play::demo(lesson, demo);
                room = room.saturating_sub(timeline.head());
                let picture = markup(&figure::ring(words, &timeline), words.stage.title);
                html += &format!(
                    "<figure>{picture}<figcaption>{}</figcaption></figure>",
                    inline(&demo.caption)
                );
            }
            if let Some(predict) = &step.predict {
                figure.iter_mut().for_each(Figure::decide);
                let result = figure.as_ref().map(|it| it.html(words)).unwrap_or_default();
                answers.push(answer(words, predict, &result, answers.len() + 1));
                html += &question(words, predict, answers.len());
            }
            if let Some(goal) = &step.goal {
                answers.push(way(words, goal, answers.len() + 1));
                html += &task(words, goal, answers.len());
            }
            html.extend(step.advice.as_ref().map(|it| advice(words, it)));
            html.extend(step.real_life.as_ref().map(|it| real_life(words, it)));
            html += "</section>";
            room = room.saturating_sub(figure.map_or(0, |figure| figure.timeline().head()));
        }
        if !answers.is_empty() {
            let title = escape(words.print.answers);
            html += &format!(
                "<section class=\"answers\"><h2>{title}</h2>{}</section>",
                answers.concat()
            );
        }
        html + &self.summary()
    }

    /// It comes last, because it gives the answers away.
    fn summary(&self) -> String {
        let LessonSession { lesson, notes, .. } = self.session;
        let text = &self.words.lesson;
        if notes.learned.is_empty() {
            return String::new();
        }
        let learned: Vec<_> =
            notes.learned.iter().map(|it| format!("<li>{}</li>", inline(it))).collect();
        format!(
            "<h2>{}</h2><ul>{}</ul><p>{} {}</p>",
            escape(text.learned),
            learned.concat(),
            escape(&text.runs(lesson.cluster.release.version)),
            inline(&notes.newest_release)
        )
    }
}

/// Once the pictures have taken this many moments, the rest of the steps get none.
const MOMENTS_MAX: MomentId = 400_000;

fn inline(pieces: &[Piece]) -> String {
    let pieces = pieces.iter().map(|piece| match piece {
        Piece::Plain(text) => escape(text),
        Piece::Strong(text) => format!("<strong>{}</strong>", escape(text)),
        Piece::Code(text) => inline_code(text),
        Piece::Term { text, .. } => escape(text),
    });
    pieces.collect()
}

/// The likely causes of a message, and the first command.
fn advice(words: Words, it: &engine::lab::lesson::Advice) -> String {
    let causes: String = it.causes.iter().map(|it| format!("<li>{}</li>", inline(it))).collect();
    let [first, second] = [words.lesson.causes, words.lesson.first_command].map(escape);
    let command = inline(&it.command);
    format!(
        "<dl class=\"known\"><dt>{first}</dt><dd><ol>{causes}</ol></dd><dt>{second}</dt><dd>{command}</dd></dl>"
    )
}

/// The box for operators.
fn real_life(words: Words, it: &RealLife) -> String {
    let text = &words.lesson;
    let parts =
        [(text.symptom, &it.symptom), (text.first_command, &it.command), (text.fix, &it.fix)];
    let parts =
        parts.map(|(name, said)| format!("<dt>{}</dt><dd>{}</dd>", escape(name), inline(said)));
    let link = escape(&it.link);
    format!(
        "<div class=\"real-life\"><h3>{}</h3><dl>{}</dl><p><a href=\"{link}\">{link}</a></p></div>",
        escape(text.real_life),
        parts.concat(),
    )
}

fn question(words: Words, predict: &Predict, number: usize) -> String {
    let text = &words.print;
    let choices = predict.choices.iter().map(|choice| format!("<li>{}</li>", inline(&choice.text)));
    format!(
        "<div class=\"asked\"><h3>{}: {}</h3><ul class=\"letters\">{}</ul><small><a href=\"#a{number}\">{}</a></small></div>",
        escape(&text.question(number)),
        inline(&predict.question),
        choices.collect::<String>(),
        escape(&text.answer_at(number)),
    )
}

fn answer(words: Words, predict: &Predict, figure: &str, number: usize) -> String {
    let text = &words.print;
    let choices = predict.choices.iter().map(|choice| {
        let class = if choice.right { " class=\"right\"" } else { "" };
        format!("<li{class}><b>{}</b> {}</li>", inline(&choice.text), inline(&choice.after))
    });
    format!(
        "<section id=\"a{number}\"><h3>{}</h3><ul class=\"letters\">{}</ul>{figure}</section>",
        escape(&text.question(number)),
        choices.collect::<String>(),
    )
}

fn task(words: Words, goal: &Goal, number: usize) -> String {
    let text = &words.print;
    let marks = goal.marks.iter().map(|(_, said)| format!("<li>{}</li>", inline(said)));
    format!(
        "<div class=\"asked\"><h3>{}: {}</h3><ul class=\"boxes\">{}</ul><small><a href=\"#a{number}\">{}</a></small></div>",
        escape(text.task),
        inline(&goal.text),
        marks.collect::<String>(),
        escape(&text.answer_at(number)),
    )
}

fn way(words: Words, goal: &Goal, number: usize) -> String {
    let text = &words.print;
    let lines = goal.solution.iter().map(|line| format!("{}\n", escape(line))).collect::<String>();
    let after = goal.after.iter().map(|pieces| format!("<p>{}</p>", inline(pieces)));
    format!(
        "<section id=\"a{number}\"><h3>{}</h3><p>{} {}</p><pre>{lines}</pre>{}</section>",
        escape(&text.question(number)),
        inline(&goal.hint),
        escape(text.way),
        after.collect::<String>(),
    )
}
