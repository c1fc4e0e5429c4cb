//! The column beside the stage: the words, the client's card, and what belongs below that.

use super::{classes, composer, next, rehearsal, say, slots::LevelParts, tour, view::View};
use crate::{
    ui::{icon, send},
    views::{lesson, pictures::handles::Visibility, story, timeline},
};
use model::state::{
    guide::Guide,
    msg::{GestureMsg, Msg},
    ui::level::Level,
};
use yew::prelude::*;

/// The tour stays on offer for this many actions. After that, it's among the stories.
const NEWCOMER_ACTIONS: usize = 2;

pub(super) fn column(view: &View, card: Html, level: &LevelParts, on: &Callback<Msg>) -> Html {
    let View { words, state, .. } = *view;
    let figure_7 = if state.ui.level == Level::Terms { state.lab.figure_7() } else { None };
    let is_at_figure_7 = figure_7 == Some(state.lab.current_step().moment);
    html! {
        <div class="column">
            <div class="words">
                if let Some(versions) = &view.rehearsal {
                    { rehearsal::headline(words, versions) }
                } else if state.is_editing() {
                    { lesson::editor(words, state, on) }
                } else if state.guide.reading().is_some() {
                    { lesson::panel(words, state, on) }
                } else if is_at_figure_7 {
                    <section class="say" tabindex="-1">
                        <h1>{ words.rows.who_can_win }</h1>
                        <p class="more">{ words.rows.voting_rule }</p>
                    </section>
                } else {
                    { say::headline(view, level, on) }
                    if let Some(leader) = state.lab.held_leader() {
                        { next::after_cut(view, leader, on) }
                    } else if has_suggestions(view) && !level.offers.is_empty() {
                        { next::offers(view, &level.offers, on) }
                    } else if has_suggestions(view) && !classes::is_first_screen(view) && figure_7.is_none() {
                        { next::suggestions(view, on) }
                    }
                }
                if figure_7.is_some() { { next::candidates(view, !is_at_figure_7, on) } }
            </div>
            if state.guide.detour().is_some() && !state.is_embedded { { detour(view, on) } }
            <section class="client-card terminal" id="terminal" aria-label={words.terminal.card}>{ card }</section>
            if classes::is_presented(state) { { clock_buttons(view, on) } }
            { below(view, level, on) }
            if let Some(tour) = state.guide.tour() { { tour::button(words, tour, &view.frame, on) } }
        </div>
    }
}

fn has_suggestions(View { state, ui, .. }: &View) -> bool {
    let has_picture = !matches!(ui.level, Level::Tool(_));
    has_picture && Visibility::of(state).is_some_and(|it| it != Visibility::OnHover)
}

fn below(view: &View, level: &LevelParts, on: &Callback<Msg>) -> Html {
    let View { words, state, ui, .. } = *view;
    if ui.why.is_some() {
        return html! {
            <div class="below why-place">
                { icon::button(words.page.close, icon::cross(), send(on, Msg::Why(false))) }
                { level.why.clone() }
            </div>
        };
    }

    let is_card_full = state.lab.owed().len() > 1 || state.lab.scrollback.current(&[]).len() > 2;
    let has_tips = matches!(state.guide, Guide::Visitor) && !state.is_embedded && !is_card_full;
    let is_new =
        ui.level == Level::Cluster && state.lab.timeline().acts().len() <= NEWCOMER_ACTIONS;
    let note = if has_tips && composer::is_shown(state) { composer::note(view) } else { None };
    html! {
        <div class="below">
            { level.column.clone() }
            if let Some(versions) = &view.rehearsal { { rehearsal::record(words, versions, on) } }
            if let Some(note) = note { <p class="card-note">{ note }</p> }
            if has_tips && classes::is_first_screen(view) {
                { next::doors(view, on) }
            } else if has_tips && is_new && note.is_none() {
                { next::tour_link(view, on) }
            }
        </div>
    }
}

/// The way back, once you've acted in a lesson or a story. A lesson has no headline, so this has it,
/// with the shortcut that leads an experiment on.
fn detour(view: &View, on: &Callback<Msg>) -> Html {
    let text = &view.words.play;
    // a slide has no room for it
    let shortcut = if view.ui.presenting { None } else { view.claim.shortcut(&view.state.lab) };
    html! {
        <section class="detour" aria-label={text.detour}>
            <p>
                <b>{ text.detour }</b>{ " " }
                <button class="link" onclick={send(on, Msg::Gesture(GestureMsg::Return))}>{ text.back_to_step }</button>
            </p>
            if view.state.guide.reading().is_some_and(|reading| reading.answers.has_acted) {
                <p class="news">{ story::sentence(&view.words.claim(&view.claim).title) }</p>
                if let Some(shortcut) = shortcut {
                    <button class="link shortcut" onclick={send(on, Msg::Gesture(GestureMsg::Shortcut(shortcut)))}>
                        { view.words.shortcut(shortcut) }
                    </button>
                }
            }
        </section>
    }
}

/// Skip and Undo, for a presentation, which hides the bar that has them.
fn clock_buttons(view: &View, on: &Callback<Msg>) -> Html {
    html! {
        <p class="row clock-buttons">
            if view.can_undo() {
                <button class="link undo" onclick={send(on, Msg::Gesture(GestureMsg::Undo))}>{ view.words.play.undo }</button>
            }
            if let Some(wait) = view.wait() { { timeline::skip(view.words, wait, on) } }
        </p>
    }
}
