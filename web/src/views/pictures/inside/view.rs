//! Puts a close-up on the page: its member and the tabs, above its picture or its tables.

use crate::{
    ui::{icon, send},
    views::pictures::{
        details::{Detail, detail},
        pace::Playing,
        player::{Player, symbol},
    },
};
use account::{Part, cluster::frame::MemberView};
use figures::{
    layouts::closeup::{CloseUp, LEAST},
    omitted::Omitted,
    options::Choice,
    scene::{Element, ElementKind, Hue, Id, Inner, Layer, Rect, Scene},
    widgets::{Member, member::state_word},
};
use model::{
    state::{
        msg::{Keep, Msg},
        ui::level::Level,
    },
    text::Words,
};
use std::rc::Rc;
use yew::prelude::*;

/// The height of the line above the picture, as in `static/styles/levels/close-up.css`.
pub const HEAD: i32 = 42;
/// The gap above the trail.
pub const FOOT: i32 = 6;
const CIRCLE: i32 = 32;
/// The pictures are made for this room. A larger stage gets larger type, up to this percentage.
const USUAL: (i32, i32) = (996, 512);
const MAX_PERCENT: i32 = 150;
const LARGEST: (i32, i32) = (1300, 640);

/// Returns the size to draw in, and the percentage by which it's enlarged.
pub fn room((width, height): (u32, u32), heading: Heading) -> ((i32, i32), i32) {
    let unused = if heading == Heading::None { HEAD + FOOT } else { 0 };
    let ((width, height), percent) = visible_room((width, height + unused as u32));
    ((width, height.max(LEAST.1)), percent)
}

/// What stands above the picture, beside its member.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Heading {
    Tabs,
    /// A text leads the way, so the line has the close-up's name and its answer.
    Answer,
    /// There's no such line, because a figure's caption says what there is to see.
    None,
}

/// Returns the same for a picture that knows its own least height.
pub fn visible_room((width, height): (u32, u32)) -> ((i32, i32), i32) {
    let (width, height) = (width as i32, height as i32 - HEAD - FOOT);
    let percent = (width * 100 / USUAL.0).min(height * 100 / USUAL.1).clamp(100, MAX_PERCENT);
    let (width, height) = (width * 100 / percent, height * 100 / percent);
    ((width.clamp(LEAST.0, LARGEST.0), height.min(LARGEST.1)), percent)
}

/// Which close-up is on the stage, and how it's shown.
pub struct Placement<'a> {
    pub words: Words,
    pub part: Part,
    pub member: &'a MemberView,
    pub omitted: Omitted,

    /// How much the scene is enlarged.
    pub percent: i32,
    pub heading: Heading,
    /// Transactions are no part of a member, so they only have a tab while you send them.
    pub has_txn: bool,
    pub playing: Playing,
    /// What was on the stage before.
    pub previous: Option<Rc<Scene>>,
    pub choose: Callback<Choice>,
}

pub fn stage(
    close_up: &CloseUp,
    placement: &Placement,
    details: Option<Vec<Detail>>,
    on: &Callback<Msg>,
) -> Html {
    let Placement { words, part, member, heading, .. } = *placement;
    let (name, is_table) = (words.inspect.part(part), details.is_some());
    let body = match &details {
        Some(details) => details.iter().map(|it| detail(it, name)).collect(),
        None => picture(close_up, placement),
    };
    // in a small window it scrolls, and the keyboard can only scroll what has the focus
    let needs_focus = is_table || close_up.choices.is_empty();

    html! {
        <section class="close-up" data-close-up={part.name()}>
            if heading != Heading::None {
                <header class="parts">
                    { member_button(words, member, placement.omitted, on) }
                    if heading == Heading::Tabs {
                        { tabs(words, Some(part), placement.has_txn, on) }
                    } else {
                        <h2>{ name }<span>{ &close_up.answer }</span></h2>
                    }
                    if is_table && part == Part::Wal {
                        <button class="quiet" id="wal-copy" title={words.wal.copy_title}
                            onclick={send(on, Msg::Keep(Keep::CopyWal(member.id)))}>{ words.wal.copy }</button>
                    }
                </header>
            }
            <div key={format!("{} {is_table}", part.name())} class={if is_table { "details" } else { "drawn" }}
                role="region" aria-label={name} tabindex={needs_focus.then_some("0")}>{ body }</div>
        </section>
    }
}

fn member_button(words: Words, member: &MemberView, omitted: Omitted, on: &Callback<Msg>) -> Html {
    let mut circle = Member::new(member).body(Rect::around(0, 0, CIRCLE, CIRCLE).expand(-1));
    if let Hue::Term(term) = &mut circle.hue {
        *term = omitted.color_of(*term);
    }
    let (state, term) = (
        state_word(words.pictures(), member),
        member.revision.map(|_| words.inside.term(member.term)).unwrap_or_default(),
    );
    html! {
        <button class="quiet member-menu" aria-haspopup="dialog" title={words.stage.actions(&member.id.to_string())}
            aria-label={format!("{} {state} {term}", member.id)} onclick={send(on, Msg::MemberMenu(Some(member.id)))}>
            { symbol(&[circle], CIRCLE) }{ " " }
            <b>{ state }</b>{ " " }
            <span>{ &term }</span>
            { icon::chevron() }
        </button>
    }
}

/// The line above the whole member.
pub fn header(words: Words, member: &MemberView, on: &Callback<Msg>) -> Html {
    html! {
        <header class="parts">{ member_button(words, member, Omitted::default(), on) }{ tabs(words, None, false, on) }</header>
    }
}

fn tabs(words: Words, open: Option<Part>, has_txn: bool, on: &Callback<Msg>) -> Html {
    let tabs = Part::ALL.iter().filter(|it| **it != Part::Txn || has_txn || open == Some(Part::Txn)).map(|&part| {
        html! {
            <button data-part={part.name()} aria-pressed={(Some(part) == open).to_string()}
                onclick={send(on, Msg::Show(Level::Part(part)))}>{ words.inspect.part(part) }</button>
        }
    });
    html! {
        <nav class="switch" aria-label={words.inspect.parts}>
            <button aria-pressed={open.is_none().to_string()} onclick={send(on, Msg::Show(Level::Member))}>{ words.closeup.all_parts }</button>
            { for tabs }
        </nav>
    }
}

/// The picture. Its places can be clicked, dragged over, or reached with Tab; the arrow keys move along its axis.
fn picture(close_up: &CloseUp, placement: &Placement) -> Html {
    let (steps, step) = (close_up.neighbours.clone(), placement.choose.clone());
    let onkeydown = move |event: KeyboardEvent| {
        let side = ["ArrowLeft", "ArrowRight"].iter().position(|key| *key == event.key());
        if let Some((steps, side)) = steps.as_ref().zip(side) {
            event.prevent_default();
            event.stop_propagation();
            step.emit(steps[side].clone());
        }
    };
    let choices = close_up.choices.clone();
    let choose = placement.choose.filter_reform(move |id: Id| choices.get(&id).cloned());
    let Playing { scene, pace, timing, .. } = placement.playing.clone();
    html! {
        <div class="part-picture" {onkeydown}>
            <Player {scene} {pace} {timing} name={close_up.answer.clone()} percent={placement.percent}
                opening={opening(placement)} choose={move |id| _ = choose.emit(id)} />
        </div>
    }
}

/// Returns the close-up's ground in the place of the part that it grows out of.
fn opening(Placement { part, percent, playing, previous, .. }: &Placement) -> Option<Rc<Scene>> {
    let is_part = |it: &&Element| matches!(it.id.kind, ElementKind::Inner(Inner::Zone(zone)) if Level::of_part(zone) == Level::Part(*part));
    let parts = previous.as_ref().filter(|_| playing.can_move)?.elements.iter().filter(is_part);
    let place = parts.map(|part| part.rect).reduce(Rect::union)?;
    let [left, top, right, bottom] =
        [place.left, place.top, place.right, place.bottom].map(|it| it * 100 / percent);
    let ground =
        playing.scene.elements.iter().filter(|element| element.id.kind.layer() == Layer::Ground);
    let elements = ground
        .map(|element| Element { rect: Rect { left, top, right, bottom }, ..element.clone() });
    Some(Rc::new(Scene { elements: elements.collect(), ..Scene::default() }))
}
