//! An opened member: its headline, its picture on the stage, and its part of the column.

use crate::{
    inspect::{Inspector, Panel, Tab},
    lab::Lab,
    level::{Level, Part},
    look::Look,
    msg::{Msg, Selection},
    present::{frame::Frame, inspect::Read},
    stage::actions::offer,
    ui::send,
};
use yew::prelude::*;

/// The headline and the sentence below it.
pub fn headline(_lab: &Lab, look: &Look, frame: &Frame, _on: &Callback<Msg>) -> Html {
    let shown = look.shown(frame).map(|view| Selection::Member(view.id));
    let Some(offer) = shown.and_then(|it| offer(look.words, frame, it)) else {
        return Html::default();
    };
    html! { <><h1 translate="no">{ offer.title }</h1><p class="more">{ offer.detail }</p></> }
}

/// The picture. It has `look.stage` pixels.
pub fn stage(_lab: &Lab, look: &Look, _frame: &Frame, on: &Callback<Msg>) -> Html {
    let parts = Part::ALL.iter().map(|part| {
        html! {
            <button data-part={part.name()} onclick={send(on, Msg::Show(Level::Part(*part)))}>
                { look.words.inspect.tab(part.tab()) }
            </button>
        }
    });
    html! { <div class="member-place">{ for parts }</div> }
}

/// The column below the prompt.
pub fn column(lab: &Lab, look: &Look, frame: &Frame, on: &Callback<Msg>) -> Html {
    let Some(member) = look.shown(frame).filter(|_| look.follows) else { return Html::default() };
    let (options, read) = (look.options.clone(), &mut Read::default());
    let panel = Panel::new(lab.timeline(), member.id, Tab::Path, &options, (None, None), read);
    html! {
        <Inspector words={look.words} tab={Tab::Path} {panel} {options}
            go={on.reform(Msg::InspectAt)} {on} />
    }
}
