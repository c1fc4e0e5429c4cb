//! One step at a time, next to the stage: a slide, a challenge, a lesson in an iframe or an entry
//! of a reference. The buttons for other steps never move.

use super::{
    challenge::Ladder,
    knob,
    pieces::{advice, meaning, open, real_life, still, title_class},
    prose::Prose,
    question::{self, question},
    task::{self, TaskStatus},
};
use crate::{
    browser::{
        self, dom, embed,
        focus::{self, When},
    },
    ui::{icon, prose::in_order, send, translatable},
    views::story::sentence,
};
use engine::lab::lesson::{Lesson, course::CHALLENGES};
use model::{
    present::quote::Quote,
    state::{
        State,
        demo::DeckMsg,
        learn::LearnMsg,
        lesson::session::{LessonSession, Phase},
        msg::{LessonMsg, Msg},
        ui::learn::LearnPage,
    },
    text::Words,
};
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
struct PanelProps {
    words: Words,
    session: LessonSession,
    /// The term that is explained below the text.
    term: Option<(Rc<Lesson>, usize)>,
    status: TaskStatus,
    /// The step is open as a challenge.
    ladder: Option<Ladder>,
    /// The sentence of the step that a remote has gone to, or a slide's answer.
    narration: Option<String>,
    is_playing: bool,
    is_presented: bool,
    has_text: bool,
    /// The command that a demo's step is about.
    request: Option<Quote>,
    on: Callback<Msg>,
}

/// The open lesson, if there is one.
pub fn panel(words: Words, state: &State, on: &Callback<Msg>) -> Html {
    let Some(session) = state.stage.lesson_session().cloned() else { return Html::default() };
    let term = state.library.term.clone();
    let status = TaskStatus::new(state, &session);
    let challenge = state.library.named(CHALLENGES).zip(session.challenge);
    let ladder = challenge.map(|(all, open)| Ladder::new(all, &state.library.progress, open));
    let narration = narration(words, state, &session);
    let is_playing = session.phase() == Phase::BeforeTrouble && state.stage.is_playing();
    let is_lecture = session.is_lecture();
    let is_presented = state.stage.ui.presenting && !state.stage.ui.is_embedded;
    let request = if session.deck.is_some() { Quote::of_slide(&state.stage) } else { None };
    html! { <Panel {words} {session} {term} {status} {ladder} {narration} {is_playing} {is_presented} has_text={!(state.stage.ui.hides_notes && is_lecture)} {request} {on} /> }
}

/// Returns the page's classes that depend on how far the open step has got, and whether each is set.
pub fn classes(state: &State) -> Vec<(&'static str, bool)> {
    let Some(session) = state.stage.lesson_session() else { return Vec::new() };
    let phase = session.phase();
    let is_revealed = state.stage.is_slide() && session.right_choice().is_some();
    vec![
        ("in-challenge", session.challenge.is_some()),
        ("won", phase == Phase::Solved),
        ("subtitled", is_stepping(state, session) || session.walked().is_some() || is_revealed),
        ("revealed", is_revealed),
        ("recap", state.stage.is_slide() && session.is_recap()),
        // a question's answer shares the strip with a quote or an axis of time
        (
            "has-evidence",
            phase != Phase::Guessing && (session.has_quotes() || session.has_time_axis()),
        ),
    ]
}

#[component]
fn Panel(props: &PanelProps) -> Html {
    let PanelProps { words, session, term, ladder, on, .. } = props;
    let (text, lesson) = (&words.lesson, &session.lesson);
    let page = use_node_ref();
    use_effect_with(
        (
            (session.address(), session.is_undecided()),
            session.answers.correct_choices.is_some()
                || session.answers.has_played && session.figure().button.is_some(),
            session.phase() == Phase::Solved,
            session.answers.hint,
        ),
        {
            let page = page.clone();
            move |(_, is_question, done, hint)| turned(&page, *is_question, *done || *hint)
        },
    );
    let has_new_question = session.answers.has_played && session.phase() == Phase::Guessing;
    use_effect_with(has_new_question && !props.is_presented, |is_asked| {
        // the button that has caused the trouble now skips the question
        if *is_asked && dom::find(".lesson .see:focus").is_some() {
            focus::request(".choice-row > button", When::Always);
        }
    });
    use_effect_with(term.is_some(), |_| focus::request(".lesson-text", When::Lost));
    use_effect_with(page.clone(), |page| {
        let observer = browser::watch(page, |_, _| reveal(KEPT_IN_SIGHT));
        move || drop(observer)
    });
    let is_looked_up = session.is_looked_up();
    let emit = |msg: LessonMsg| send(on, Msg::Lesson(msg));
    translatable(html! {
        <section class={classes!("lesson", session.shows_text.then_some("shows-text"))} aria-label={lesson.title.clone()}>
            <div class="lesson-page">
                <header class="where">
                    if let Some(ladder) = ladder {
                        <span class="unseen" role="heading" aria-level="1">{ &ladder.challenges.title }</span>
                        { ladder.rungs(*words, on) }
                    } else {
                        <span role="heading" aria-level="1">
                            { lesson.title.clone() }
                            if !is_looked_up { { " · " }<small>{ text.place(session.step + 1, lesson.steps.len()) }</small> }
                        </span>
                        { icon::button(text.to_step, icon::again(), emit(LessonMsg::Again)) }
                    }
                    { icon::button(text.leave, icon::cross(), emit(LessonMsg::Leave)) }
                </header>
                <div ref={page} class="lesson-text" tabindex="0" role="region" aria-label={session.title().to_string()}>
                    { ladder.as_ref().map_or_else(|| step_text(props), |ladder| challenge_text(props, ladder)) }
                </div>
                <p class="unseen spoken-result" role="status">{ spoken_result(*words, session) }</p>
                { term.as_ref().map(|(lesson, at)| meaning(*words, lesson, *at, on)).unwrap_or_default() }
            </div>
            if let Some(ladder) = ladder {
                { ladder.buttons(*words, session, on) }
            } else if is_looked_up {
                { ways_back(*words, on) }
            } else {
                { ways_on(props) }
            }
        </section>
    })
}

/// The question while it's open, and then the right answer with its reason.
fn spoken_result(words: Words, session: &LessonSession) -> Option<String> {
    let predict = session.step().predict.as_ref()?;
    if session.phase() == Phase::BeforeTrouble {
        return None;
    }
    question::spoken_result(words, session).or_else(|| Some(question::plain(&predict.question)))
}

fn step_text(
    PanelProps { words, session, status, request, narration, has_text, on, .. }: &PanelProps,
) -> Html {
    let (step, lesson) = (session.step(), &session.lesson);
    let is_end = (session.step, session.side) == (session.end(), 0);
    let predict =
        if session.phase() == Phase::BeforeTrouble { None } else { step.predict.as_ref() };
    let prose = &Prose::new(*words, on);
    let guess = on.reform(|choice| Msg::Lesson(LessonMsg::Guess(choice)));
    // the text below the figure may give the answer away
    let text = if session.is_undecided() { session.paragraphs().0 } else { &step.text };

    html! {
        <>
            if is_end && !lesson.learned.is_empty() { { learned(*words, session) } }
            <h2 class={title_class(session.title())}>{ session.title().to_string() }</h2>
            if session.position().is_some() {
                <div class="with-knob">
                    { knob::control(session, on) }
                    <p aria-live="polite">{ knob::outcome(session) }</p>
                </div>
            }
            { request.as_ref().map(request_line).unwrap_or_default() }
            if let Some(narration) = narration { <p class={classes!("walked", title_class(narration))} aria-live="polite">{ sentence(narration) }</p> }
            <div class="prose">
                if *has_text { { prose.paragraphs(text) } }
            </div>
            // absent parts still take their place in the list, so that Yew keeps the others as they are
            { predict.map(|it| question(session, it, prose, Some(&guess))).unwrap_or_default() }
            { step.goal.as_ref().map(|it| task::card(session, it, &it.after, status, prose, Html::default(), on)).unwrap_or_default() }
            { step.advice.as_ref().map(|it| advice(*words, it)).unwrap_or_default() }
            { step.real_life.as_ref().map(|it| real_life(prose, it)).unwrap_or_default() }
            if is_end && !lesson.newest_release.is_empty() {
                <p class="runs">{ words.lesson.runs(session.lesson.cluster.release.version) }{ " " }{ still(&lesson.newest_release) }</p>
            }
        </>
    }
}

fn challenge_text(
    PanelProps { words, session, status, on, .. }: &PanelProps,
    ladder: &Ladder,
) -> Html {
    html! {
        <>
            { ladder.question(*words, session, on) }
            { session.step().goal.as_ref().map(|it| task::card(session, it, ladder.moral(), status, &Prose::new(*words, on), Html::default(), on)) }
            if session.phase() == Phase::Solved {
                <p class="small-print">
                    <button class="link" onclick={open(&session.lesson, 0, on)}>{ words.lesson.to_lesson_of_task }</button>
                </p>
            }
        </>
    }
}

/// The sentence and the strip around the picture in the editor, as the slide will have them.
pub fn slide_frame(state: &State) -> Html {
    let Some(session) = state.stage.lesson_session() else { return Html::default() };
    let title = &session.step().title;
    html! {
        <div class="slide-frame" aria-hidden="true">
            <b class={title_class(title)}>{ title.clone() }</b>
            { Quote::of_slide(&state.stage).as_ref().map(request_line) }
        </div>
    }
}

/// A slide has no client's card, and its caption may not name the answer.
fn request_line(quote: &Quote) -> Html {
    html! {
        <p class="request" translate="no">
            <code>{ quote.command.as_deref().map(in_order) }</code>
            if !quote.text.is_empty() { { " → " }<samp>{ &quote.text }</samp> }
        </p>
    }
}

fn learned(words: Words, session: &LessonSession) -> Html {
    html! {
        <section class="card-in learned" aria-label={words.lesson.learned}>
            <b>{ words.lesson.learned }</b>
            <ul>{ for session.lesson.learned.iter().map(|it| html! { <li>{ still(it) }</li> }) }</ul>
        </section>
    }
}

/// Returns true while a remote leads through a result.
fn is_stepping(state: &State, session: &LessonSession) -> bool {
    state.stage.ui.presenting && session.is_stepwise() && session.phase() == Phase::ShowingResult
}

/// Returns what stands in for a slide's title: its answer, or the step that a remote has gone to.
fn narration(words: Words, state: &State, session: &LessonSession) -> Option<String> {
    if let Some(right) = session.right_choice().filter(|_| state.stage.is_slide()) {
        return Some(question::plain(&right.text));
    }
    if is_stepping(state, session) {
        return Some(words.step_headline(state.stage.lab.playhead().said_step()));
    }
    let step = session.story_cursor.as_ref()?.story.steps.get(session.walked()?)?;
    Some(words.engine(&step.headline).to_string())
}

/// The buttons: back, one for each step, and next.
fn ways_on(PanelProps { words, session, is_presented, is_playing, on, .. }: &PanelProps) -> Html {
    let text = &words.lesson;
    let emit = |msg: LessonMsg| send(on, Msg::Lesson(msg));
    let dots = session.lesson.steps.iter().enumerate().map(|(at, step)| {
        let label = text.step(at + 1, &step.title);
        let current = (at == session.step).then_some("step");
        html! {
            <button class="dot" title={label.clone()} aria-label={label} aria-current={current}
                onclick={emit(LessonMsg::Go(at))}></button>
        }
    });
    let is_last = session.is_last() && session.position_beside(true).is_none();
    let is_first = session.figure_index() == 0 && session.position_beside(false).is_none();
    let forward = if is_last && session.deck.is_some() {
        LessonMsg::Leave
    } else if session.answers.guess.is_some() && session.is_undecided() {
        // if you've made a guess, you want to know how it ends
        LessonMsg::See
    } else {
        LessonMsg::On
    };
    let is_main = matches!(session.phase(), Phase::AtTask | Phase::Solved | Phase::Reading);
    html! {
        <nav class="turn">
            <button disabled={is_first && !session.can_walk(false)} onclick={emit(LessonMsg::Back)}>{ text.back }</button>
            <span class="dots">{ for dots }</span>
            if let Some(label) = session.trouble() {
                <button class={classes!("see", "play-trouble", (!*is_playing).then_some("primary"))} onclick={emit(LessonMsg::Cause)}>{ if *is_playing { text.skip } else { label } }</button>
            } else if session.is_undecided() {
                <button class={classes!("see", (session.phase() != Phase::ShowingResult).then_some("primary"))} onclick={emit(LessonMsg::See)}>
                    { if session.phase() != Phase::ShowingResult { text.see } else if *is_presented && session.is_stepwise() { text.next } else { text.skip } }
                </button>
            } else if is_last && session.is_ours && !is_presented && !embed::is_on() {
                <button class="all-topics" onclick={send(on, Msg::Learn(LearnMsg::Show(LearnPage::Topics)))}>{ words.learn.all_topics }</button>
            }
            <button class="link to-text" aria-expanded={session.shows_text.to_string()} onclick={emit(LessonMsg::Text)}>
                { if *is_presented { words.deck.notes } else { text.text } }
            </button>
            if session.deck.is_some() && !embed::is_on() {
                if !is_presented { <button class="link" onclick={send(on, Msg::Deck(DeckMsg::Present))}>{ words.deck.present }</button> }
                <button class="link to-editor" onclick={send(on, Msg::Deck(DeckMsg::Edit))}>{ words.deck.edit }</button>
            }
            <button class={classes!("forward", is_main.then_some("primary"))}
                disabled={is_last && embed::is_on()} onclick={emit(forward)}>
                { if is_last { text.finish } else { text.next } }
            </button>
        </nav>
    }
}

/// The buttons of a step that was looked up: all topics, or back to where the reader was.
fn ways_back(words: Words, on: &Callback<Msg>) -> Html {
    let text = &words.lesson;
    html! {
        <nav class="turn">
            <button onclick={send(on, Msg::Learn(LearnMsg::Show(LearnPage::Topics)))}>{ words.learn.all_topics }</button>
            <button class="forward primary" onclick={send(on, Msg::Lesson(LessonMsg::Leave))}>
                { text.done_here }
            </button>
        </nav>
    }
}

/// Scrolls to the card that changed. Without one, a step has just opened, so its text scrolls to the top and gets the focus.
fn turned(page: &NodeRef, is_question: bool, is_goal: bool) {
    let Some(page) = page.cast::<HtmlElement>() else { return };
    if is_goal {
        reveal(".goal");
        reveal(".goal :is(.hint, .win)");
    } else if is_question {
        // as much as fits, and the most important last
        reveal(".predict");
        reveal(".choice-row.guess");
        reveal(RIGHT_ANSWER);
    } else {
        page.set_scroll_top(0);
        focus::request(".lesson-text", When::Idle);
    }
    focus::request(".lesson-text", When::Lost);
}

fn reveal(selector: &str) {
    if let Some(element) = dom::find(selector) {
        dom::reveal(&element);
    }
}

const RIGHT_ANSWER: &str = ".choice-row.true";
/// What mustn't scroll away when the text gets less room.
const KEPT_IN_SIGHT: &str = ".choice-row.true, .column:has(.own-action:not(.detour)) .goal";
