//! Puts the picture on the page: the player with the right pace, and the entry that you've chosen.

use super::{has_tabs, picture, summary, table::terms_tables, tables};
use crate::{
    browser::measure,
    ui::{icon, send},
    views::pictures::{
        content,
        details::detail,
        inside::view::{HEAD, header},
        menus::actions,
        pace::{Pacer, Playing},
        player::Player,
    },
};
use account::{Part, cluster::frame::Frame};
use figures::{
    Picture,
    gesture::subject,
    layouts::FormFactor,
    options::{Choice, Half, HandleVisibility, Selection},
    read::{Rows, closeup::txn::request_at, disks::Disks, log::Chosen},
    scene::{Axis, ElementKind, Id, Inner, Ring},
    text::names,
};
use model::{
    state::{
        msg::{GestureMsg, Msg, StoryMsg},
        stage::Stage,
        story::stories::StoryId,
        ui::{level::Level, options::Options},
    },
    text::Words,
};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The rows, a member or their tables, in the room that the stage has.
pub fn stage(
    words: Words,
    stage: &Stage,
    frame: &Frame,
    disks: &mut Disks,
    pacer: &mut Pacer,
    on: &Callback<Msg>,
) -> Html {
    let Stage { lab, ui, .. } = stage;
    let Options { choice, tables: is_table, .. } = &ui.options;
    if ui.stage.width == 0 {
        return Html::default();
    }
    let Picture { rows, scene, gestures, form_factor } =
        picture(words, measure::theme(), stage, frame, disks);
    let open = rows.inside.as_ref().map(|inside| inside.member);
    let header = open
        .filter(|_| has_tabs(stage))
        .and_then(|id| frame.member(id))
        .map(|it| header(words, it, on));
    let height = ui.stage.height as i32 - if header.is_some() { HEAD } else { 0 };
    let body = if *is_table {
        let tables = if ui.level == Level::Terms {
            terms_tables(words, &rows, &stage.lab)
        } else {
            tables(words, &rows, lab.timeline(), disks)
        };
        html! {
            <div class="details" role="region" aria-label={words.rows.name} tabindex="0">
                { for tables.iter().map(|table| detail(table, words.rows.name)) }
            </div>
        }
    } else {
        let Playing { scene, pace, timing, .. } = pacer.show(words, scene, stage);
        let name =
            open.map_or_else(|| summary(words, rows.agreement), |member| words.inside.name(member));
        html! {
            <div class={classes!("drawn", (scene.height > height || scene.width > ui.stage.width as i32).then_some("scrolls"))}>
                // a new width brings a new player, which unrolls the ring at that size
                <Player key={ui.stage.width} {scene} {name} {pace} opening={pacer.circles()} {timing} member_attribute="data-row"
                    open={on.reform(|member| Msg::Select(Selection::Member(member)))}
                    choose={choose(&rows, &ui.options, on)} gestures={Rc::new(gestures)} on_gesture={on.reform(|it| Msg::Gesture(GestureMsg::Picture(it)))} />
            </div>
        }
    };
    html! {
        <section class="rows-view" aria-label={words.rows.name} data-open={open.map(|member| member.to_string())}>
            { for header }
            if let (FormFactor::Narrow(shown), false) = (form_factor, *is_table || ui.level == Level::Terms) { { halves(words, stage, shown, on) } }
            if !is_table { { logs_switch(words, stage, &rows, form_factor, on) } }
            { body }
            if let Selection::Packet(_) = lab.selection { { actions::bar(words, frame, lab.selection, on) } }
            if let Some(at) = choice.at.filter(|_| !is_table) { { chosen_entries(words, &rows, at, stage, on) } }
        </section>
    }
}

/// Returns what a click on an element does.
fn choose(rows: &Rows, options: &Options, on: &Callback<Msg>) -> Callback<Id> {
    let indexes = rows.indexes.clone();

    let options = options.clone();
    on.reform(move |Id { member, kind }| {
        let last_of = |index: i64| indexes.iter().find(|column| column.has(index)).map(|it| it.to);
        #[expect(clippy::wildcard_enum_match_arm, reason = "only these elements are controls")]
        let at = match kind {
            ElementKind::Ring(Ring::Packet(packet)) => {
                return Msg::Select(Selection::Packet(packet));
            }
            ElementKind::Inner(Inner::Zone(part)) => return Msg::Show(Level::of_part(part)),
            ElementKind::Member => return Msg::MemberMenu(member),
            ElementKind::Request(began) => return Msg::Follow(began),
            ElementKind::Cuts => return Msg::Show(Level::Cluster),
            ElementKind::Number(Axis::Index, index) | ElementKind::Span(Axis::Index, index) => {
                last_of(index)
            }
            ElementKind::Entry { index, .. } | ElementKind::Entries { from: index } => {
                last_of(index as i64)
            }
            _ => None,
        };
        at_index(&options, at)
    })
}

fn at_index(options: &Options, at: Option<i64>) -> Msg {
    Msg::InspectAt(Options { choice: Choice { at, ..options.choice.clone() }, ..options.clone() })
}

/// The way to the logs alone while they matter, and the way back.
fn logs_switch(
    words: Words,
    stage: &Stage,
    rows: &Rows,
    form_factor: FormFactor,
    on: &Callback<Msg>,
) -> Html {
    let is_alone = stage.ui.level == Level::Terms;
    let is_offered = is_alone || stage.ui.level == Level::Rows && rows.logs_matter();
    if !is_offered || stage.mode().handles != Some(HandleVisibility::Shown) {
        return Html::default();
    }

    let (name, level) = if is_alone {
        (words.rows.with_stores, Level::Rows)
    } else {
        (words.rows.logs_alone, Level::Terms)
    };
    let class = classes!(
        "link",
        "logs-switch",
        (form_factor != FormFactor::Wide).then_some("beside-title")
    );
    html! { <button {class} onclick={send(on, Msg::Show(level))}>{ name }</button> }
}

/// The choice between log and store, if only one fits.
fn halves(words: Words, stage: &Stage, shown: Half, on: &Callback<Msg>) -> Html {
    let options = &stage.ui.options;
    let halves = [Half::Log, Half::Store].map(|half| {
        let onclick = send(on, Msg::InspectAt(Options { half: Some(half), ..options.clone() }));
        html! { <button aria-pressed={(half == shown).to_string()} {onclick}>{ words.rows.half(half) }</button> }
    });

    html! { <span class="switch halves">{ for halves }</span> }
}

/// The whole of each entry at the chosen index, and a field for any other index.
fn chosen_entries(words: Words, rows: &Rows, at: i64, stage: &Stage, on: &Callback<Msg>) -> Html {
    let options = &stage.ui.options;
    let timeline = stage.lab.timeline();
    let last = rows.indexes.last().map_or(1, |column| column.to);
    let typed = options.clone();
    let show = on.clone();
    let oninput = move |event: InputEvent| {
        if let Ok(index) = event.target_unchecked_into::<HtmlInputElement>().value().parse::<i64>()
        {
            show.emit(at_index(&typed, Some(index.clamp(1, last))));
        }
    };
    let entries = rows.chosen.iter().map(|Chosen { index, term, members, content, revision }| {
        let write = subject::write(timeline.world(), subject::of_entry(timeline, *index, *term));
        let story = send(on, Msg::Story(StoryMsg::About { write, otherwise: StoryId::Put }));
        let open = rows.inside.as_ref().map(|it| it.member).filter(|it| members.contains(it));
        let txn = open.and_then(|it| request_at(timeline.world().machine(it)?.server.as_ref()?, *index));
        let compare = GestureMsg::Choose(Part::Txn, Choice { at: Some(*index as i64), ..Choice::default() });
        html! {
            <li>
                <span>{ words.rows.held_by(*term, &names(words.pictures(), members)) }</span>{ " " }
                <code translate="no">{ content::entry(words, content) }</code>{ " " }
                <span>{ content::purpose(words, content, *revision) }</span>{ " " }
                if txn.is_some() {
                    <button class="link" onclick={send(on, Msg::Gesture(compare))}>{ words.closeup.see_txn }</button>{ " " }
                }
                if write.is_some() { <button class="link" onclick={story}>{ words.play.story }</button> }
            </li>
        }
    });
    html! {
        <div class="chosen-entry">
            <label>{ words.inside.index }<input type="number" min="1" max={last.to_string()} value={at.to_string()} {oninput} /></label>
            <ul aria-live="polite">
                { for entries }
                if rows.chosen.is_empty() { <li>{ words.rows.no_entry }</li> }
            </ul>
            { icon::button(words.page.close, icon::cross(), send(on, at_index(options, None))) }
        </div>
    }
}
