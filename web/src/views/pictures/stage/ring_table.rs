//! The ring as tables: the same frame, with the same actions.

use crate::{
    ui::{
        send,
        table::{Column, plain, table},
    },
    views::pictures::menus::actions::offer,
};
use account::cluster::frame::{Frame, MemberView, PacketView, Role};
use engine::base::{NONE, Name};
use figures::{
    gesture::Verb,
    layouts::ring::link_quality,
    options::Selection,
    read::{
        Rows,
        entry::label,
        store::{Change, view::StoreView},
    },
    scene::term_class,
    text::span,
    widgets::member::{state_word, stored},
};
use model::{
    state::{
        lab::composer::Composer,
        msg::{GestureMsg, Msg},
    },
    text::Words,
};
use yew::prelude::*;

pub fn tables(words: Words, frame: &Frame, rows: &Rows, on: &Callback<Msg>) -> Html {
    let stage = &words.stage;
    let members = frame.members.iter().map(|view| member_row(words, frame, rows, view, on));
    let packets = frame.packets.iter().map(|packet| packet_row(words, frame, packet, on));
    let piles = frame.piles.iter().map(|(from, to, more)| {
        html! {
            <tr>
                <th scope="row">{ stage.more(*more) }</th>
                <td>{ from.to_string() }</td><td>{ to.to_string() }</td><td></td><td></td><td></td>
            </tr>
        }
    });
    let packets = packets.chain(piles);
    let links = frame.links.iter().filter_map(|link| {
        let cut = (link.cut_ab || link.cut_ba).then_some(stage.cut_state);
        let held = link.held.then_some(stage.held_state);
        Some((link, cut.or(held).or_else(|| link_quality(words.pictures(), link))?))
    });
    let links: Vec<Html> = links
        .map(|(link, state)| {
            let selection = Selection::Link(link.a, link.b);
            html! {
                <tr>
                    <th scope="row">{ link.a.to_string() }</th><td>{ link.b.to_string() }</td>
                    <td>{ state }</td><td>{ actions(words, frame, selection, on) }</td>
                </tr>
            }
        })
        .collect();
    html! {
        <div class="as-table" tabindex="0" role="region" aria-label={stage.table_members}>
            <h3>{ stage.table_members }</h3>
            { table("members", &plain(stage.columns_member), members) }
            { for rows.stores.iter().map(|store| store_table(words, store)) }
            <h3>{ stage.table_messages }</h3>
            if frame.packets.is_empty() {
                <p class="none">{ stage.no_messages }</p>
            } else {
                { table("", &columns(stage.columns_message), packets) }
            }
            <h3>{ stage.table_links }</h3>
            if links.is_empty() {
                <p class="none">{ stage.no_links }</p>
            } else {
                { table("", &columns(stage.columns_link), links.into_iter()) }
            }
        </div>
    }
}

/// Returns each change that a large store shows, in words.
fn store_table(words: Words, store: &StoreView) -> Html {
    let histories = store.keys.iter().flat_map(|keys| &keys.histories);
    let changes = histories.flat_map(|it| it.changes.iter().map(move |change| (&it.key, change)));
    let rows = changes.map(|(key, (piece, change))| {
        let (revisions, value) = match change {
            Change::Put(value) => (piece.to.to_string(), label::value(value)),
            Change::Tombstone => (piece.to.to_string(), words.inside.deleted.into()),
            Change::Folded(fold) => (format!("{}–{}", piece.from, piece.to), words.store.changes(fold.changes)),
        };
        html! {
            <tr translate="no"><th scope="row">{ label::key(key) }</th><td>{ value }</td><td class="mono">{ revisions }</td></tr>
        }
    });
    html! {
        <>
            <h3>{ words.store.title(store.member) }</h3>
            { table("", &plain(&words.programs.key_columns[..3]), rows) }
        </>
    }
}

/// The message and link columns. The last one is for actions.
fn columns(names: &'static [&'static str]) -> Vec<Column<'static>> {
    plain(&[names, &[""]].concat())
}

fn member_row(
    words: Words,
    frame: &Frame,
    rows: &Rows,
    view: &MemberView,
    on: &Callback<Msg>,
) -> Html {
    let nobody = |of: Name| if of.id == NONE { "–".to_string() } else { of.to_string() };
    let selection = Selection::Member(view.id);
    let cells = if view.role == Role::Crashed {
        vec!["–".to_string(); 6]
    } else {
        vec![
            view.term.to_string(),
            nobody(view.vote),
            nobody(view.lead),
            view.commit.to_string(),
            view.applied.to_string(),
            view.last.to_string(),
        ]
    };
    let select = send(on, Msg::Select(selection));
    let all = (cells.len() + 1).to_string();
    html! {
        <>
            <tr class={term_class(view.term)}>
                <th scope="row" rowspan="2">
                    <button class="quiet" onclick={select}>{ view.id.to_string() }</button>
                </th>
                <td>{ state_word(words.pictures(), view) }</td>
                { for cells.into_iter().map(|cell| html! { <td class="mono">{ cell }</td> }) }
            </tr>
            <tr class="deeds">
                <td colspan={all}><p>{ rows.row(view.id).map(|row| stored(words.pictures(), row)) }</p>{ actions(words, frame, selection, on) }</td>
            </tr>
        </>
    }
}

fn packet_row(words: Words, frame: &Frame, packet: &PacketView, on: &Callback<Msg>) -> Html {
    let term = packet.term.map_or("–".to_string(), |term| term.to_string());
    let left = match packet.held {
        true => words.stage.held_state.to_string(),
        false => span(packet.due.since(frame.now)),
    };
    html! {
        <tr>
            <th scope="row" translate="no">
                { &packet.name }
                if !packet.name.ends_with(&packet.brief) { { " " }{ &packet.brief } }
            </th>
            <td>{ packet.from.to_string() }</td><td>{ packet.to.to_string() }</td>
            <td class="mono">{ term }</td><td class="mono">{ left }</td>
            <td>{ actions(words, frame, Selection::Packet(packet.id), on) }</td>
        </tr>
    }
}

fn actions(words: Words, frame: &Frame, selection: Selection, on: &Callback<Msg>) -> Html {
    let all = offer(words, frame, selection).map(|offer| offer.actions).unwrap_or_default();
    let buttons = all.iter().map(|action| action.view("action small", on));
    let member = frame
        .members
        .iter()
        .find(|it| selection == Selection::Member(it.id) && it.revision.is_some());
    let requests = member.into_iter().flat_map(|view| {
[(words.stage.write_here, Verb::Put), (words.stage.read_here, Verb::Get)].map(|(label, verb)| {
let request = Composer::default().with_verb(verb).at_member(Some(view.id));
html! { <button class="action small" onclick={send(on, Msg::Gesture(GestureMsg::Send(request)))}>{ label }</button> }
})});
    html! { <span class="row">{ for buttons }{ for requests }</span> }
}
