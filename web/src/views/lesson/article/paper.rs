//! The article on paper, and for readers without scripts. Each figure is its last picture, and the
//! answers are at the end.

use super::{
    super::{pieces::still, prose::Prose},
    Figure, FigureParts, figure, frame,
    section::{Medium, Section},
    size, summary,
};
use crate::{
    ui::translatable,
    views::{
        figure::FigurePainter,
        pictures::{player::markup, spotlight},
    },
};
use account::cluster;
use engine::{
    lab::lesson::{Goal, Predict},
    sim::MomentId,
};
use figures::scene::Theme;
use model::{
    present::{figure::FigurePlan, highlight::Highlight},
    state::{
        State,
        lesson::session::LessonSession,
        msg::{LessonMsg, Msg},
    },
    text::Words,
};
use yew::prelude::*;

/// The window that the figures are drawn for.
const WINDOW_WIDTH: i32 = 1366;
/// A slide or an example isn't laid out as a figure, and needs the height of a stage.
const STAGE_HEIGHT: i32 = 440;
/// Once the pictures have taken this many moments, the rest of the steps get none.
const MOMENTS_MAX: MomentId = 400_000;

#[derive(Properties, PartialEq)]
pub struct PaperProps {
    pub words: Words,
    /// Any step of the lesson.
    pub session: LessonSession,
    /// Returns more to put below a figure, given its step and its side.
    pub below_figure: Callback<(usize, usize), Html>,
}

impl PaperProps {
    /// Returns `None` where the browser should print the page as it is.
    pub fn of_open_lesson(words: Words, state: &State) -> Option<PaperProps> {
        let session = state.printed_lesson()?;
        let is_whole = !session.is_looked_up() && !state.stage.ui.is_embedded;
        let below_figure = Callback::from(|_| Html::default());
        is_whole.then_some(PaperProps { words, session, below_figure })
    }
}

#[component]
pub fn Paper(PaperProps { words, session, below_figure }: &PaperProps) -> Html {
    let (words, width) = (*words, size::width(WINDOW_WIDTH));
    let (mut sections, mut answers) = (Vec::new(), Vec::new());
    // terms and messages are there to look up, and there are too many for pictures
    let mut room = if session.is_looked_up() { 0 } else { MOMENTS_MAX };

    for (mut untouched, plan) in session.figures().zip(FigurePlan::of_lesson(session)) {
        untouched.answers.position = untouched.knob().map(|_| 0);
        let step = untouched.step();
        let has_figure = room > 0 && step.real_life.is_none();
        let mut state = has_figure.then(|| State::at_end_of_step(untouched.clone()));
        let figure = state.as_ref().and_then(|state| draw(words, state, &plan, width));

        let outcomes =
            state.as_mut().map(|state| other_outcomes(words, state, &plan, width, &mut room));

        if let Some(predict) = &step.predict {
            let result = state.as_mut().and_then(|state| {
                // the second one skips to the end
                state.update(Msg::Lesson(LessonMsg::See), 0.0);
                state.update(Msg::Lesson(LessonMsg::See), 0.0);
                draw(words, state, &plan, width)
            });
            answers.push(answer(words, &untouched, predict, result));
        }
        let question = answers.len();
        answers.extend(step.goal.as_ref().map(|goal| solution(words, goal)));

        room = room.saturating_sub(state.map_or(0, |it| it.stage.lab.timeline().head()));
        let more = below_figure.emit((untouched.step, untouched.side));
        let below_figure = html! { <>{ outcomes }{ more }</> };
        let medium = Medium::Paper { question, task: answers.len(), below_figure };
        sections.push(html! { <Section {words} {untouched} {plan} {figure} {width} {medium} on={Callback::noop()} /> });
    }

    let end = html! { <>{ numbered(words, answers) }{ summary(words, session) }</> };
    translatable(frame(words, session, Html::default(), sections.into_iter().collect(), end))
}

/// Draws each later position of a knob whose outcome differs from the one before: by its sentence, or else by its picture.
fn other_outcomes(
    words: Words,
    state: &mut State,
    plan: &FigurePlan,
    width: i32,
    room: &mut MomentId,
) -> Html {
    let Some(knob) = state.stage.lesson_session().and_then(LessonSession::knob).cloned() else {
        return Html::default();
    };
    let mut before = draw(words, state, plan, width);
    let mut outcomes = Vec::new();
    for (pair, index) in knob.positions.windows(2).zip(1..) {
        let lines =
            [&pair[0], &pair[1]].map(|it| it.sentence.as_ref().map(|sentence| sentence.line));
        if lines[0].is_some() && lines[0] == lines[1] || *room == 0 {
            continue;
        }

        state.update(Msg::Lesson(LessonMsg::Knob(index)), 0.0);
        *room = room.saturating_sub(state.stage.lab.timeline().head());
        let figure = draw(words, state, plan, width);
        let picture = |figure: &Option<Figure>| figure.as_ref().map(|it| it.parts.picture.clone());
        if lines[0] != lines[1] || picture(&figure) != picture(&before) {
            outcomes.extend(figure.as_ref().map(figure::on_paper));
        }
        before = figure;
    }
    outcomes.into_iter().collect()
}

fn draw(words: Words, state: &State, plan: &FigurePlan, width: i32) -> Option<Figure> {
    let height =
        if state.stage.is_article() { size::height(plan, None, width) } else { STAGE_HEIGHT };
    let picture = Html::from_html_unchecked(picture(words, state, (width, height))?.into());
    let parts = FigureParts { picture, ..FigureParts::default() };
    Figure::new(words, state, &cluster::frame(state.stage.lab.timeline()), parts)
}

/// Draws the open step as SVG that needs no script. The ring stands in for a tool.
pub fn picture(words: Words, state: &State, size: (i32, i32)) -> Option<String> {
    let mut painter = FigurePainter::new(words, Theme::estimated());
    let mut scene =
        painter.scene(&state.stage, size).unwrap_or_else(|| painter.members(&state.stage, size));
    let timeline = state.stage.lab.timeline();
    spotlight::add(words, &mut scene, &Highlight::of_step(&state.stage)?, timeline.world());
    let omitted = model::present::stage::omitted(&state.stage);
    scene.recolor_terms(|term| omitted.color_of(term));
    scene.freeze();

    // `markup` escapes every word, and a lesson may come from a stranger
    Some(markup(&scene, state.stage.file_session()?.title()))
}

fn answer(
    words: Words,
    session: &LessonSession,
    predict: &Predict,
    result: Option<Figure>,
) -> Html {
    let choices = predict.choices.iter().map(|choice| {
        html! {
            <li class={choice.right.then_some("right")}><b>{ still(&choice.text) }</b>{ " " }{ still(&choice.after) }</li>
        }
    });
    html! {
        <>
            <ul class="letters">{ for choices }</ul>
            { result.as_ref().map(figure::on_paper) }
            { Prose::in_article(words, &[], None).paragraphs(session.paragraphs().1) }
        </>
    }
}

fn solution(words: Words, goal: &Goal) -> Html {
    html! {
        <>
            <p>{ still(&goal.hint) }{ " " }{ words.print.way }</p>
            <pre translate="no">{ goal.solution.join("\n") }</pre>
            { Prose::in_article(words, &[], None).paragraphs(&goal.after) }
        </>
    }
}

fn numbered(words: Words, answers: Vec<Html>) -> Html {
    if answers.is_empty() {
        return Html::default();
    }
    let answers = answers.into_iter().zip(1..).map(|(answer, number)| {
        html! { <section id={format!("a{number}")}><h3>{ words.print.question(number) }</h3>{ answer }</section> }
    });
    html! { <section class="answers"><h2>{ words.print.answers }</h2>{ for answers }</section> }
}
