//! The parts of Play that an article's figure has: the picture with its menus, and the prompt.

use super::{header, picture, rules, say, slots::Slots, view::View};
use crate::{
    ui::{icon, send},
    views::{
        lesson::article::{Figure, FigureParts},
        timeline,
    },
};
use model::state::{
    msg::{GestureMsg, Msg},
    ui::level::Level,
};
use yew::prelude::*;

/// Draws the figure of the step that a view's state has open.
pub fn figure(view: &View, slots: &Slots, is_in_use: bool, on: &Callback<Msg>) -> Option<Figure> {
    Figure::new(view.words, view.state, &view.frame, figure_parts(view, slots, is_in_use, on))
}

pub fn figure_parts(
    view: &View,
    slots: &Slots,
    is_in_use: bool,
    on: &Callback<Msg>,
) -> FigureParts {
    let View { words, ui, .. } = *view;
    let level = slots.level(view);
    let has_prompt = view.mode.card.is_shown || view.has_large_card();
    // the ways to start a program
    let offers = if ui.level == Level::Programs { level.column } else { Html::default() };
    let prompt = has_prompt.then(|| prompt(view, slots, level.command, offers, is_in_use, on));
    let picture = html! {
        <>
            if ui.level == Level::Cluster {
                { picture::ring(view, NodeRef::default(), level.stage, on) }
            } else {
                { level.stage }
            }
            { picture::overlays(view, on) }
            if ui.why.is_some() {
                <div class="below why-place">
                    { icon::button(words.page.close, icon::cross(), send(on, Msg::Why(false))) }
                    { level.why }
                </div>
            }
        </>
    };

    FigureParts {
        picture,
        headline: say::sentences(view).title,
        prompt: prompt.unwrap_or_default(),
        alarms: rules::line(view, on),
    }
}

fn prompt(
    view: &View,
    slots: &Slots,
    advised: Option<String>,
    offers: Html,
    is_in_use: bool,
    on: &Callback<Msg>,
) -> Html {
    let words = view.words;
    let parts = slots.parts(view, advised);
    html! {
        <div class={classes!("work", view.mode.card.has_composer.then_some("composing"))}>
            if let Some(card) = parts.card {
                <div class="client-card terminal" id={is_in_use.then_some("terminal")}>{ card }</div>
            } else {
                <div class="panes">{ parts.terminal }</div>
            }
            { offers }
            <div class="row work-links">
                if view.mode.step.needs_prompt { { header::figure_menus(view, on) } }
                if view.can_undo() {
                    <button class="link undo" onclick={send(on, Msg::Gesture(GestureMsg::Undo))}>{ words.play.undo }</button>
                }
                if let Some(wait) = view.wait() { { timeline::skip(words, wait, on) } }
                <button class="link to-terminal" id={is_in_use.then_some("switch-terminal")}
                    aria-pressed={view.has_large_card().to_string()} onclick={send(on, Msg::ToggleTerminal)}>{ words.page.terminal }</button>
            </div>
        </div>
    }
}
