//! Shows a close-up: its picture or its tables on the stage, its answer as the headline, and its numbers in the column.

use super::{
    Detail, cards,
    sheet::{LEAST, Sheet},
};
use crate::{
    ui::{
        send,
        table::{plain, scrolling},
    },
    views::pictures::{pace::Playing, player::Player},
};
use engine::{base::MachineId, etcd::server::EtcdServer};
use model::{
    scene::{Element, ElementKind, Id, Inner, Layer, Rect, Scene},
    state::{
        State,
        msg::{Keep, Msg},
        ui::{
            level::{Level, Part},
            options::{Choice, Options},
        },
    },
    text::Words,
};
use std::rc::Rc;
use yew::prelude::*;

/// Returns the size to draw in, and the percentage by which it's enlarged. A large stage gets larger type, not only more room.
pub fn room((width, height): (u32, u32), has_summaries: bool) -> ((i32, i32), i32) {
    let (width, height) =
        (width as i32 - if has_summaries { SUMMARIES_WIDTH } else { 0 }, height as i32 - HEAD);
    let percent = (width * 100 / 700).min(height * 100 / 450).clamp(100, 130);
    let size = (width * 100 / percent, height * 100 / percent);
    ((size.0.clamp(LEAST.0, 1100), size.1.clamp(LEAST.1, 600)), percent)
}

/// Returns true if the other cards stand beside the close-up. On a narrow stage they're tabs.
pub fn has_summaries(state: &State) -> bool {
    !state.guide.has_text() && state.ui.stage.width >= WIDE_STAGE
}

pub fn headline(sheet: &Sheet, part: Part) -> Html {
    html! {
        <>
            <p class="where">{ sheet.words.closeup.question(part) }</p>
            <h1>{ &sheet.answer }</h1>
        </>
    }
}

pub fn facts(sheet: &Sheet) -> Html {
    let rows = sheet.facts.iter().map(|(name, means, value)| {
        html! { <tr><th scope="row">{ *name }</th><td>{ *means }</td><td translate="no">{ value }</td></tr> }
    });
    html! { if !sheet.facts.is_empty() { <table class="part-facts"><tbody>{ for rows }</tbody></table> } }
}

/// Which close-up is on the stage, and how it's shown.
pub struct Placement<'a> {
    pub server: Option<&'a EtcdServer>,
    pub has_summaries: bool,
    pub part: Part,
    pub member: MachineId,
    pub role: &'static str,
    pub member_buttons: Html,
    /// How much the sheet is enlarged.
    pub percent: i32,
    /// A lesson, the tour or a rehearsal has the headline.
    pub is_guided: bool,
    pub playing: Playing,
    /// What was on the stage before.
    pub previous: Option<Rc<Scene>>,
}

/// The close-up with its line above it: the other close-ups, or the answer if the column has another headline.
pub fn stage(
    sheet: &Sheet,
    placement: &Placement,
    details: Option<Vec<Detail>>,
    options: &Options,
    on: &Callback<Msg>,
) -> Html {
    let Placement { part, member, role, is_guided, has_summaries, server, .. } = *placement;
    let (words, is_table) = (sheet.words, details.is_some());
    let name = words.inspect.part(part);
    let options = options.clone();
    let choose = on.reform(move |choice| Msg::InspectAt(Options { choice, ..options.clone() }));
    let body = match &details {
        Some(details) => details.iter().map(|it| detail(it, name)).collect(),
        None => picture(sheet, placement, &choose),
    };
    // in a small window it scrolls, and the keyboard can only scroll what has the focus
    let needs_focus = is_table || sheet.hits.is_empty();

    html! {
        <section class="close-up" data-close-up={part.name()}>
            <header>
                if is_guided {
                    <h2>{ format!("{member} · {role} · {name}") }<span>{ &sheet.answer }</span></h2>
                } else if has_summaries {
                    <h2>{ format!("{member} · {role} · {name}") }</h2>
                    { cards::stories(words, part, on) }
                } else {
                    { tabs(words, part, on) }
                }
                if is_table && part == Part::Wal {
                    <button class="quiet" id="wal-copy" title={words.wal.copy_title}
                        onclick={send(on, Msg::Keep(Keep::CopyWal(member)))}>{ words.wal.copy }</button>
                }
                { placement.member_buttons.clone() }
            </header>
            if has_summaries { { cards::summaries(words, server, part, on) } }
            <div key={format!("{} {is_table}", part.name())} class={if is_table { "details" } else { "drawn" }}
                role="region" aria-label={name} tabindex={needs_focus.then_some("0")}>{ body }</div>
        </section>
    }
}

fn tabs(words: Words, open: Part, on: &Callback<Msg>) -> Html {
    let tabs = Part::ALL.iter().map(|&part| {
        html! {
            <button data-part={part.name()} aria-pressed={(part == open).to_string()}
                onclick={send(on, Msg::Show(Level::Part(part)))}>{ words.inspect.part(part) }</button>
        }
    });
    html! { <nav class="switch" aria-label={words.inspect.parts}>{ for tabs }</nav> }
}

/// One block of a second view. `name` is what screen readers call its table.
pub fn detail(detail: &Detail, name: &str) -> Html {
    match detail {
        Detail::Title(title) => html! { <h3>{ title }</h3> },
        Detail::Line(line) => html! { <p>{ line }</p> },
        Detail::Printed(text) => html! { <pre translate="no">{ text }</pre> },
        Detail::Table(columns, rows) => {
            let cells =
                |row: &[String]| row.iter().map(|it| html! { <td>{ it }</td> }).collect::<Html>();
            let rows = rows.iter().map(|row| html! { <tr translate="no">{ cells(row) }</tr> });
            scrolling(name, "figures", &plain(columns), rows)
        }
    }
}

/// The picture. Its places can be clicked, dragged over, or reached with Tab; the arrow keys move along its axis.
fn picture(sheet: &Sheet, placement: &Placement, choose: &Callback<Choice>) -> Html {
    let (steps, step) = (sheet.steps.clone(), choose.clone());
    let onkeydown = move |event: KeyboardEvent| {
        let side = ["ArrowLeft", "ArrowRight"].iter().position(|key| *key == event.key());
        if let Some((steps, side)) = steps.as_ref().zip(side) {
            event.prevent_default();
            event.stop_propagation();
            step.emit(steps[side].clone());
        }
    };
    let hits = sheet.hits.clone();
    let choose =
        choose.filter_reform(move |id: Id| Some(hits.iter().find(|hit| hit.id == id)?.to.clone()));
    let Playing { scene, pace, timing, .. } = placement.playing.clone();
    html! {
        <div class="part-picture" {onkeydown}>
            <Player {scene} {pace} {timing} name={sheet.answer.clone()} percent={placement.percent}
                opening={opening(placement)} choose={move |id| _ = choose.emit(id)} />
        </div>
    }
}

/// Returns the close-up's ground in the place of the part that it grows out of.
fn opening(Placement { part, percent, playing, previous, .. }: &Placement) -> Option<Rc<Scene>> {
    let is_part = |it: &&Element| matches!(it.id.kind, ElementKind::Inner(Inner::Zone(card_id)) if card_id.level() == Level::Part(*part));
    let card_ids = previous.as_ref().filter(|_| playing.can_move)?.elements.iter().filter(is_part);
    let place = card_ids.map(|card_id| card_id.rect).reduce(Rect::union)?;
    let [left, top, right, bottom] =
        [place.left, place.top, place.right, place.bottom].map(|it| it * 100 / percent);
    let ground =
        playing.scene.elements.iter().filter(|element| element.id.kind.layer() == Layer::Ground);
    let elements = ground
        .map(|element| Element { rect: Rect { left, top, right, bottom }, ..element.clone() });
    Some(Rc::new(Scene { elements: elements.collect(), ..Scene::default() }))
}

/// The height of the line above the picture, as in `static/styles/levels/close-up.css`.
const HEAD: i32 = 42;
/// The width of the column of summaries, as in the same file, and of a stage that has room for it.
const SUMMARIES_WIDTH: i32 = 126;
const WIDE_STAGE: u32 = 720;
