//! One step of an article, or one of its side figures: its text, its figure, its question or task, and the text that follows.

use super::{
    super::{
        pieces::{advice, real_life},
        prose::Prose,
        question::{self, question},
        task,
    },
    figure::{self, Figure},
};
use crate::ui::{send, translatable};
use model::{
    present::figure::FigurePlan,
    state::{
        lesson::session::{LessonSession, Phase},
        msg::{ArticleMsg, Msg},
    },
    text::Words,
};
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub(super) enum Medium {
    Screen {
        is_in_use: bool,
        /// The search has shown a sentence of it, so no veil may hide that.
        is_quoted: bool,
    },
    /// Nothing can be pressed, and the answers are at the end.
    Paper {
        /// The numbers of the step's question and of its task there.
        question: usize,
        task: usize,
        below_figure: Html,
    },
}

#[derive(Properties, PartialEq)]
pub(super) struct SectionProps {
    pub words: Words,
    /// The step, until its figure brings the reader's answers.
    pub untouched: LessonSession,
    pub plan: FigurePlan,
    pub figure: Option<Figure>,
    pub width: i32,
    pub medium: Medium,
    pub on: Callback<Msg>,
}

/// Returns a callback that gives the stage to the figure with this index before each message.
pub fn in_figure(figure: usize, on: &Callback<Msg>) -> Callback<Msg> {
    let on = on.clone();
    Callback::from(move |msg| {
        on.emit(Msg::Article(ArticleMsg::Use(figure)));
        on.emit(msg);
    })
}

#[component]
pub(super) fn Section(props: &SectionProps) -> Html {
    let SectionProps { words, untouched, figure, medium, .. } = props;
    let session = figure.as_ref().map_or(untouched, |figure| &figure.session);
    let (step, on) = (session.step(), &in_figure(session.figure_index(), &props.on));
    let is_on_screen = matches!(medium, Medium::Screen { .. });
    let is_in_use = matches!(medium, Medium::Screen { is_in_use: true, .. });

    let members = figure.as_ref().map_or(&[][..], |figure| &figure.members);
    let prose = &Prose::in_article(*words, members, is_on_screen.then_some(on));
    let (above, below) = session.paragraphs();
    let above = prose.paragraphs(above);
    let (middle, below) = match medium {
        Medium::Screen { is_quoted, .. } => (
            if step.is_text_only { Html::default() } else { live(props, session, prose, on) },
            text_below(session, prose.paragraphs(below), *is_quoted, *words, on),
        ),
        Medium::Paper { question, task, below_figure } => {
            let below = if step.predict.is_some() { &[] } else { below };
            let asked = asked_on_paper(session, prose, *question, *task);
            let figure = figure.as_ref().filter(|_| !step.is_text_only).map(figure::on_paper);
            (html! { <>{ figure }{ below_figure.clone() }{ asked }</> }, prose.paragraphs(below))
        }
    };

    translatable(html! {
        <section class={classes!("section", (session.side > 0).then_some("side-figure"), is_in_use.then_some("in-use"))} data-section={session.number()}>
            if session.side == 0 {
                <h2 tabindex={is_on_screen.then_some("-1")}>{ step.title.clone() }</h2>
            } else if !step.title.is_empty() {
                <h3>{ step.title.clone() }</h3>
            }
            { above }
            { middle }
            { below }
            { step.advice.as_ref().map(|it| advice(*words, it)).unwrap_or_default() }
            { step.real_life.as_ref().map(|it| real_life(prose, it)).unwrap_or_default() }
        </section>
    })
}

/// The figure with everything that belongs to its cluster.
fn live(props: &SectionProps, session: &LessonSession, prose: &Prose, on: &Callback<Msg>) -> Html {
    let SectionProps { words, plan, figure, width, .. } = props;
    let step = session.step();

    // On a phone, the choices may have pushed the picture out of sight.
    let guess = on.reform(|choice| {
        super::scroll::reveal_figure();
        Msg::Article(ArticleMsg::Guess(choice))
    });
    let question = step.predict.as_ref().map(|predict| {
        let is_open = matches!(session.phase(), Phase::BeforeTrouble | Phase::Guessing);
        // otherwise the figure's button or the veil does that
        let offers_answer = session.plays() && session.paragraphs().1.is_empty();
        html! {
            <>
                { question(session, predict, prose, Some(&guess.reform(Some))) }
                if is_open && offers_answer {
                    <p class="show-answer"><button class="link" onclick={send(&guess, None)}>{ words.lesson.show_answer }</button></p>
                }
                <p class="unseen spoken-result" role="status">{ question::spoken_result(*words, session) }</p>
            </>
        }
    });

    let prompt = figure.as_ref().map(|it| it.parts.prompt.clone()).unwrap_or_default();
    let work = match &step.goal {
        Some(goal) if !session.is_undecided() => {
            let status = figure.as_ref().map(|it| it.task.clone()).unwrap_or_default();
            task::card(session, goal, &goal.after, &status, prose, prompt, on)
        }
        Some(_) | None => prompt,
    };

    // A list that opens sends no message, but it has to find its anchor in this figure.
    let onclick = send(&props.on, Msg::Article(ArticleMsg::Use(session.figure_index())));
    html! {
        <div class="cluster" {onclick}>
            { figure::on_screen(*words, plan, session, figure.as_ref(), *width, on) }
            { question.unwrap_or_default() }
            { work }
            { figure.as_ref().map(|it| it.parts.alarms.clone()).unwrap_or_default() }
        </div>
    }
}

/// The paragraphs below the figure. While its question is open, they're veiled.
fn text_below(
    session: &LessonSession,
    text: Html,
    is_quoted: bool,
    words: Words,
    on: &Callback<Msg>,
) -> Html {
    let is_veiled = !is_quoted
        && session.is_undecided()
        && session.verdict().is_none()
        && !session.paragraphs().1.is_empty();
    html! {
        <div class={classes!("after", is_veiled.then_some("veiled"))}>
            <div inert={is_veiled}>{ text }</div>
            if is_veiled {
                <button onclick={send(on, Msg::Article(ArticleMsg::Guess(None)))}>{ words.lesson.veiled }</button>
            }
        </div>
    }
}

fn asked_on_paper(
    session: &LessonSession,
    prose: &Prose,
    question_number: usize,
    task_number: usize,
) -> Html {
    let step = session.step();
    let asked = |body: Html, number: usize| {
        html! {
            <div class="asked">
                { body }
                <small><a href={format!("#a{number}")}>{ prose.words.print.answer_at(number) }</a></small>
            </div>
        }
    };
    html! {
        <>
            { step.predict.as_ref().map(|it| asked(question(session, it, prose, None), question_number)) }
            { step.goal.as_ref().map(|it| asked(task::on_paper(it, prose), task_number)) }
        </>
    }
}
