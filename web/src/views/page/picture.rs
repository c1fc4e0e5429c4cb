//! What stands around a picture, both on Play's stage and in an article's figure.

use super::{pointed, twin, view::View};
use crate::views::pictures::menus;
use figures::options::Selection;
use model::state::{msg::Msg, ui::level::Level};
use yew::prelude::*;

/// The ring's frame, with the buttons for what's selected in it.
pub(super) fn ring(view: &View, canvas: NodeRef, ring: Html, on: &Callback<Msg>) -> Html {
    let (words, is_shown) = (view.words, view.ui.level == Level::Cluster);
    let deselect = on.filter_reform(|event: MouseEvent| {
        (!event.default_prevented()).then_some(Msg::Select(Selection::Nothing))
    });
    html! {
        <>
            <div class="stage" role="group" aria-label={words.stage.title}>
                <div class="canvas" ref={canvas} onclick={move |event| _ = deselect.emit(event)}>{ ring }</div>
                if is_shown { { menus::actions::bar(words, &view.frame, view.selection, on) } }
            </div>
            if let Some(twin) = view.twin.as_ref().filter(|_| is_shown && !view.mode.is_article) {
                { twin::beside(words, twin, &view.state.stage, on) }
            }
        </>
    }
}

/// The card about what the visitor has pointed at, and a member's menu.
pub(super) fn overlays(view: &View, on: &Callback<Msg>) -> Html {
    html! {
        <>
            if let Some(it) = view.ui.pointed { { pointed::card(view, it, on) } }
            if let Some(menu) = menus::member::menu(view.words, &view.state.stage, &view.frame, on) { { menu } }
        </>
    }
}
