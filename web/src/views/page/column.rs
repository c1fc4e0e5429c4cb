//! The column beside the stage: the words, the client's card, what belongs below that, and what to try next.

use super::{classes, composer, example, next, rehearsal, say, slots::LevelParts, view::View};
use crate::{
    ui::{icon, send},
    views::{lesson, timeline},
};
use model::state::{
    msg::{GestureMsg, LessonMsg, Msg},
    stage::mode::Narrator,
    ui::level::Level,
};
use yew::prelude::*;

/// `card` is `None` while it's large, as the terminal.
pub(super) fn column(
    view: &View,
    card: Option<Html>,
    level: &LevelParts,
    on: &Callback<Msg>,
) -> Html {
    let View { words, state, mode, .. } = *view;
    let text = match mode.narrator {
        Narrator::FreePlay | Narrator::Example => headline(view, level, on),
        Narrator::Lesson => lesson::panel(words, state, on),
        Narrator::Editor => lesson::editor(words, &state.stage, on),
        Narrator::Rehearsal => {
            view.rehearsal.iter().map(|it| rehearsal::headline(words, it)).collect()
        }
    };
    // a slide has the rest behind its headline
    let (behind_headline, below_card) =
        if mode.is_slide && !mode.step.is_open && view.ui.why.is_none() {
            (below(view, level, on), Html::default())
        } else {
            (Html::default(), below(view, level, on))
        };
    html! {
        <div class="column">
            <div class="words">{ text }{ next::candidates(view, on) }{ behind_headline }</div>
            if (mode.is_on_detour || mode.tells_action) && !state.stage.ui.is_embedded { { aside(view, on) } }
            // it stays in the page, because its size is being watched
            <section class="client-card terminal" id={card.is_some().then_some("terminal")} hidden={card.is_none()}
                aria-label={words.terminal.card}>{ card }</section>
            { below_card }
            // a slide hides the bar that has this button, and a timeout takes minutes at its speed
            if let Some(wait) = view.wait().filter(|_| mode.is_slide && !mode.has_text()) {
                <p class="skip-wait">{ timeline::skip(words, wait, on) }</p>
            }
            if has_suggestions(view, level) { { next::suggestions(view, on) } }
            if state.stage.offers_ways_to_begin() { { next::doors(view, on) } }
            if let Some(open) = &view.example { { example::way_on(view, open, on) } }
        </div>
    }
}

/// The headline, and the choices that it asks for.
fn headline(view: &View, level: &LevelParts, on: &Callback<Msg>) -> Html {
    html! {
        <>
            { say::headline(view, level, on) }
            if let Some(leader) = view.state.stage.lab.clock.held_leader(view.state.stage.lab.timeline()) {
                { next::after_cut(view, leader, on) }
            } else if invites_play(view) && !level.offers.is_empty() {
                { next::offers(view, &level.offers, on) }
            }
        </>
    }
}

fn invites_play(view: &View) -> bool {
    view.mode.invites_play() && !matches!(view.ui.level, Level::Tool(_) | Level::Programs)
}

/// Returns true if the column ends with things to try. It doesn't while the headline has choices of its own.
fn has_suggestions(view: &View, level: &LevelParts) -> bool {
    let lab = &view.state.stage.lab;
    let has_choices = lab.clock.held_leader(lab.timeline()).is_some()
        || !level.offers.is_empty()
        || view.figure_7().is_some();
    let has_room = !view.mode.has_text() && !view.mode.is_slide && !classes::is_first_screen(view);
    invites_play(view) && has_room && !has_choices
}

fn below(view: &View, level: &LevelParts, on: &Callback<Msg>) -> Html {
    let View { words, state, ui, mode, .. } = *view;
    if ui.why.is_some() {
        return html! {
            <div class="below why-place">
                { icon::button(words.page.close, icon::cross(), send(on, Msg::Why(false))) }
                { level.why.clone() }
            </div>
        };
    }

    let is_card_full = state.stage.lab.owed().len() > 1
        || state.stage.lab.terminals.scrollback.current(&[]).len() > 2;
    let has_tips = mode.is_free_play() && !state.stage.ui.is_embedded && !mode.is_slide;
    let note = if has_tips && !is_card_full && mode.card.has_composer {
        composer::note(view)
    } else {
        None
    };
    html! {
        <div class="below">
            if let Some(open) = &view.example { { example::cluster_note(view, open) } }
            { level.column.clone() }
            if let Some(versions) = &view.rehearsal { { rehearsal::record(words, versions, on) } }
            if let Some(note) = note { <p class="card-note">{ note }</p> }
        </div>
    }
}

/// What becomes of your own action in a lesson, and on a detour the way back.
fn aside(view: &View, on: &Callback<Msg>) -> Html {
    let (text, mode) = (&view.words.play, view.mode);
    // a slide has no room for it, and in a task it could be the solution
    let has_shortcut = mode.tells_action && mode.is_on_detour && !view.ui.presenting;
    let shortcut = if has_shortcut { view.claim.shortcut(&view.state.stage.lab) } else { None };
    html! {
        <section class={classes!("own-action", mode.is_on_detour.then_some("detour"))}
            aria-label={if mode.is_on_detour { text.detour } else { text.own_action }}>
            if mode.is_on_detour {
                <p>
                    <b>{ text.detour }</b>{ " " }
                    <button class="link" onclick={send(on, Msg::Lesson(LessonMsg::Return))}>{ text.back_to_step }</button>
                </p>
            }
            if mode.tells_action { { say::in_brief(view, on) } }
            if let Some(shortcut) = shortcut {
                <button class="link shortcut" onclick={send(on, Msg::Gesture(GestureMsg::Shortcut(shortcut)))}>
                    { view.words.shortcut(shortcut) }
                </button>
            }
        </section>
    }
}
