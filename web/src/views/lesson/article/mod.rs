//! A lesson as an article: one page with a section for each step. The same view is live in the
//! page, saved beside it, and printed.

mod figure;
pub mod paper;
mod scroll;
mod section;
pub mod size;

pub use figure::{Figure, FigureParts, caption_text};
pub use section::in_figure;

use super::pieces::{paper_address, still};
use crate::{
    browser::dom,
    ui::{send, translatable},
};
use model::{
    present::figure::FigurePlan,
    state::{
        State,
        learn::LearnMsg,
        lesson::session::LessonSession,
        msg::{LessonMsg, Msg},
        ui::learn::LearnPage,
    },
    text::Words,
};
use section::{Medium, Section};
use std::rc::Rc;
use yew::prelude::*;

/// The figures of the open article, as far as they have been drawn.
#[derive(Clone, Default, PartialEq)]
pub struct Figures {
    pub plans: Rc<[FigurePlan]>,
    /// In reading order.
    pub drawn: Vec<Option<Figure>>,
    /// In the units of a scene.
    pub width: i32,
}

impl Figures {
    /// Returns the places of an article's figures, none of which is drawn.
    pub fn new(state: &State, width: i32) -> Figures {
        let plans = state.stage.lesson_session().map(FigurePlan::of_lesson).unwrap_or_default();
        Figures { drawn: vec![None; plans.len()], plans: plans.into(), width }
    }
}

/// The open lesson.
pub fn article(words: Words, state: &State, figures: Figures, on: &Callback<Msg>) -> Html {
    let Some(session) = state.stage.lesson_session() else { return Html::default() };
    let next = state.library.after(&session.lesson.name).map(|lesson| lesson.title.clone());
    let quote = state.stage.article.quote.as_ref().filter(|it| it.lesson == session.lesson.name);
    let quoted = quote.map(|it| (it.step, it.side));
    let place = scroll::Place {
        figure: state.stage.figure_in_sight().unwrap_or_default(),
        quote: quote.map(|it| it.sentence.clone()).filter(|it| !it.is_empty()),
        jumps: state.stage.article.jumps,
        text: state.stage.article_edition(),
    };
    html! { <Article {words} session={session.clone()} {figures} {next} {place} {quoted} {on} /> }
}

#[derive(Properties, PartialEq)]
struct ArticleProps {
    words: Words,
    /// The step whose figure is in use.
    session: LessonSession,
    figures: Figures,
    /// The title of the next lesson.
    next: Option<String>,
    place: scroll::Place,
    /// The step and the side figure that the search has quoted.
    quoted: Option<(usize, usize)>,
    on: Callback<Msg>,
}

#[component]
fn Article(props: &ArticleProps) -> Html {
    let ArticleProps { words, session, figures, place, quoted, on, .. } = props;
    scroll::use_place(place, on);

    let sections = session.figures().zip(figures.plans.iter().zip(&figures.drawn));
    let sections = sections.map(|(untouched, (plan, figure))| {
        let is_in_use = (untouched.step, untouched.side) == (session.step, session.side);
        let medium = Medium::Screen {
            is_in_use,
            is_quoted: *quoted == Some((untouched.step, untouched.side)),
        };
        html! {
            <Section words={*words} {untouched} plan={*plan} figure={figure.clone()}
                width={figures.width} {medium} {on} />
        }
    });
    let links = html! {
        <>
            { " · " }<button class="link" onclick={send(on, Msg::Present)}>{ words.lesson.present }</button>
            { " · " }{ to_paper(*words, session) }
        </>
    };
    let end = html! { <>{ summary(*words, session) }{ ways_on(props) }</> };
    translatable(frame(*words, session, links, sections.collect(), end))
}

/// The title, the sections and the end.
fn frame(words: Words, session: &LessonSession, links: Html, sections: Html, end: Html) -> Html {
    let lesson = &session.lesson;
    html! {
        <article class="lesson article" aria-label={lesson.title.clone()}>
            <header>
                <p class="over">
                    if !lesson.topic.is_empty() { { lesson.topic.clone() }{ " · " } }
                    { words.lesson.minutes(lesson.minutes) }{ links }
                </p>
                <h1>{ lesson.title.clone() }</h1>
                { for session.lesson.intro.iter().map(|it| html! { <p class="introduction">{ still(it) }</p> }) }
            </header>
            <div class="sections">{ sections }</div>
            <footer>{ end }</footer>
        </article>
    }
}

fn to_paper(words: Words, session: &LessonSession) -> Html {
    let label = words.lesson.on_paper;
    // a build that saves the articles has the handouts too
    if (dom::has_handouts() || !dom::HAS_WINDOW) && session.is_ours {
        let href = paper_address(words, &session.lesson.name);
        html! { <a {href} target="_blank" rel="noopener">{ label }</a> }
    } else {
        html! { <button class="link" onclick={|_| _ = dom::window().print()}>{ label }</button> }
    }
}

/// What you've learned, and the release. It comes last, because it gives the answers away.
fn summary(words: Words, LessonSession { lesson, .. }: &LessonSession) -> Html {
    let text = &words.lesson;
    html! {
        <>
            if !lesson.learned.is_empty() {
                <section class="learned" aria-label={text.learned}>
                    <h2>{ text.learned }</h2>
                    <ul>{ for lesson.learned.iter().map(|it| html! { <li>{ still(it) }</li> }) }</ul>
                </section>
            }
            <p class="runs">{ text.runs(lesson.cluster.release.version) }{ " " }{ still(&lesson.newest_release) }</p>
        </>
    }
}

fn ways_on(ArticleProps { words, session, next, on, .. }: &ArticleProps) -> Html {
    let text = &words.lesson;
    html! {
        <nav class="ways-on" aria-label={text.next_lesson}>
            if let Some(title) = next {
                <button class="next-lesson primary" onclick={send(on, Msg::Lesson(LessonMsg::Next))}>
                    <small>{ text.next_lesson }</small>{ " " }{ title.clone() }
                </button>
            } else if session.is_ours {
                <button class="primary" onclick={send(on, Msg::Learn(LearnMsg::Show(LearnPage::Topics)))}>{ words.learn.all_topics }</button>
            }
            <button class="to-play" onclick={send(on, Msg::Learn(LearnMsg::Play))}>
                <small>{ words.learn.play }</small>{ " " }{ text.own_cluster }
            </button>
        </nav>
    }
}
