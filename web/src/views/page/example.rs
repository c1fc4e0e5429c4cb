//! The column of an example: its name above the headline, its own paragraph, and the way on.

use super::view::View;
use crate::{
    ui::{icon, send},
    views::{
        learn::example_name,
        lesson::{pieces::meaning, prose::Prose},
    },
};
use engine::lab::lesson::Step;
use model::state::{
    learn::LearnMsg,
    msg::{LessonMsg, Msg},
    stage::{
        example::{ExampleView, NextUp},
        mode::NarrationMode,
    },
    story::stories::StandIn,
};
use yew::prelude::*;

pub(super) fn name(
    View { words, state, .. }: &View,
    open: &ExampleView,
    on: &Callback<Msg>,
) -> Html {
    let text = &words.learn;
    let name = match (&open.example, open.own_title) {
        (None, _) => words.story.recorded,
        (_, Some(title)) => title,
        (Some(example), None) => example_name(*words, &state.library, example),
    };
    let is_title = open.own_words.is_some_and(|step| step.title == name);
    html! {
        <p class="where">
            <span>{ if is_title { text.example } else { name } }</span>
            if let Some(example) = open.example.clone() {
                { icon::button(text.watch_again, icon::again(), send(on, Msg::Learn(LearnMsg::Open(example)))) }
            }
            { icon::button(text.close_example, icon::cross(), send(on, open.close.clone())) }
        </p>
    }
}

pub(super) fn own_words(View { words, state, .. }: &View, step: &Step, on: &Callback<Msg>) -> Html {
    html! {
        <>
            <div class="own-words" aria-live="polite">
                <h1>{ &step.title }</h1>
                <div class="more">{ Prose::new(*words, on).paragraphs(&step.text) }</div>
            </div>
            { state.library.term.as_ref().map(|(glossary, at)| meaning(*words, glossary, *at, on)) }
        </>
    }
}

/// Says which cluster a story plays in.
pub(super) fn cluster_note(view: &View, open: &ExampleView) -> Html {
    let text = &view.words.story;
    let note = open.stand_in.map(|stand_in| match stand_in {
        StandIn::Copy => text.on_a_copy,
        StandIn::Ahead => text.ahead,
        StandIn::TinySegments => text.tiny_segments,
        StandIn::ManyWrites => text.many_writes,
        StandIn::Cannot => text.cannot,
        StandIn::Live => text.beside_live,
    });
    html! { if let Some(note) = note { <p class="card-note own">{ note }</p> } }
}

/// The button to the next step, and at the end to what comes next.
pub(super) fn way_on(view: &View, open: &ExampleView, on: &Callback<Msg>) -> Html {
    let View { words, state, .. } = view;
    let text = &words.learn;
    // you already have a narrated step's words, so the button doesn't stop at its end
    let next = if view.mode.narration.is_some_and(|it| it.has_next) {
        NextUp::Step(Msg::Lesson(LessonMsg::On).into())
    } else {
        open.next.clone()
    };
    let label = match &next {
        NextUp::Step(msg) if **msg == Msg::Lesson(LessonMsg::Skip) => words.lesson.skip.into(),
        NextUp::Step(_) => words.story.next.into(),
        // a frame has nothing else to show
        _ if state.stage.ui.is_embedded => return Html::default(),
        NextUp::Example(next) => text.next_example(example_name(*words, &state.library, next)),
        NextUp::FirstLesson => text.first_lesson.into(),
        NextUp::Learn => text.all_topics.into(),
        NextUp::OwnRun => words.lesson.done_here.into(),
    };
    let is_main = !state.stage.is_playing() && !state.stage.mode().invites_play();
    html! {
        <p class="turn example-turn">
            if let Some(narration) = view.mode.narration { { narration_buttons(view, narration, on) } }
            <button class={classes!("forward", is_main.then_some("primary"))} onclick={send(on, next.msg())}>{ label }</button>
        </p>
    }
}

/// A narrated example has no time bar, so this row has its progress, Back and Pause. At the end, its cluster is yours.
fn narration_buttons(view: &View, narration: NarrationMode, on: &Callback<Msg>) -> Html {
    let View { words, state, .. } = view;
    let open = narration.sentence;
    let bars = (0..narration.sentence_count)
        .map(|index| html! { <i class={classes!((index <= open).then_some("reached"))} /> });
    let has_ended = view.example.as_ref().is_some_and(|it| !matches!(it.next, NextUp::Step(_)));
    let (name, sign) = if state.stage.is_playing() {
        (words.time.pause, icon::pause())
    } else {
        (words.time.play, icon::play())
    };
    html! {
        <>
            <span class="sentences" aria-hidden="true">{ for bars }</span>
            <button disabled={open == 0} onclick={send(on, Msg::Lesson(LessonMsg::Back))}>{ words.lesson.back }</button>
            <button class="pause" aria-label={(!has_ended).then_some(name)} hidden={has_ended && state.stage.ui.is_embedded} onclick={send(on, Msg::Toggle)}>
                if has_ended { { words.lesson.to_play } } else { { sign } }
            </button>
        </>
    }
}
