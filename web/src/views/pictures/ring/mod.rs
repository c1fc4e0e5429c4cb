//! The stage: the cluster as a ring, or as tables. The ring is a scene ([`drawing`]), with HTML above it for what can be read and pressed.

mod cards;
mod client;
pub mod drawing;
mod face;
mod handles;
pub mod layout;
mod links;
pub mod member;
mod notes;
mod packets;
pub mod seating;
pub mod signs;
pub mod table;
mod thread;

use crate::{ui::translatable, views::pictures::menus::actions};
use model::{
    present::cluster::frame::Frame,
    state::{lab::Selection, msg::Msg},
    text::Words,
};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct StageProps {
    pub words: Words,
    pub frame: Rc<Frame>,
    pub selection: Selection,
    pub as_table: bool,
    /// Explains timers, heartbeats and logs in the corners of the picture.
    #[prop_or_default]
    pub notes: bool,
    #[prop_or_default]
    pub detail: seating::Detail,
    /// The element whose size is the picture's.
    pub canvas: NodeRef,
    /// The ring, while it can be seen.
    pub picture: Html,
    pub on: Callback<Msg>,
}

#[component]
pub fn Stage(props: &StageProps) -> Html {
    let StageProps { words, frame, selection, as_table, on, .. } = props;
    let able = frame.groups.is_empty() && frame.leader().is_some();
    let deselect = on.filter_reform(|event: MouseEvent| {
        (!event.default_prevented()).then_some(Msg::Select(Selection::Nothing))
    });
    translatable(html! {
        <section class="stage" aria-label={words.stage.title}>
            <div class={classes!("canvas", able.then_some("able"))} ref={props.canvas.clone()}
                onclick={move |event| _ = deselect.emit(event)}>
                if *as_table {
                    <table::StageTable words={*words} frame={frame.clone()} {on} />
                } else {
                    { props.picture.clone() }
                    if props.notes { { notes::notes(*words, props.detail != seating::Detail::Least) } }
                }
            </div>
            { actions::bar(*words, frame, *selection, on) }
        </section>
    })
}
