//! The ways between the levels: the breadcrumb with a member's menus, and the small map that leads to the other close-ups.

use crate::{
    ui::{
        icon,
        menu::{Group, Item, Menu},
        send,
    },
    views::{
        cluster::actions::offer,
        page::{header::item, view::View},
    },
};
use engine::base::MachineId;
use model::{
    present::cluster::frame::{MemberView, Standing},
    state::{
        lab::Selection,
        msg::Msg,
        ui::level::{Level, MapPart, Part},
    },
};
use yew::prelude::*;

/// "All five members › n4 › WAL". In a lesson it also leads back down to the level that the step shows.
pub(super) fn crumbs(view: &View, on: &Callback<Msg>) -> Html {
    let words = view.words;
    let level = view.ui.level;
    let step_level = view.state.guide.reading().map(|reading| reading.sight().level);
    let last = step_level.filter(|it| level == Level::Cluster || it.up() == level).unwrap_or(level);
    let member = view.state.member();
    let Some(member) = member.filter(|_| last != Level::Cluster) else { return Html::default() };
    let crumb = |to: Level, name: String| {
        let translate = (to == Level::Member).then_some("no");
        let msg = if to == Level::Cluster && level != Level::Rows {
            Msg::Overview
        } else {
            Msg::Show(to)
        };
        html! {
            <li {translate}>
                if to == level {
                    <b aria-current="location" tabindex="-1">{ name }</b>
                } else {
                    <button class="link" onclick={send(on, msg)}>{ name }</button>
                }
            </li>
        }
    };
    let all = match view.frame.members.len() {
        ..=2 => words.inspect.cluster.into(),
        count => words.inspect.all_members(&words.headline.number(count)),
    };
    html! {
        <nav class="crumbs" aria-label={words.inspect.crumbs}>
            <ol>
                { crumb(Level::Cluster, all) }
                if last == Level::Rows { { crumb(last, words.rows.name.into()) } }
                if last.has_member() { { crumb(Level::Member, member.to_string()) } }
                if let Level::Part(part) = last { { crumb(last, words.inspect.part(part).into()) } }
                if let Some(tab) = last.tab() { { crumb(last, words.inspect.tab(tab).into()) } }
            </ol>
            if level.has_member() { { menus(view, member, on) } }
        </nav>
    }
}

/// The other members and the close-ups, and what can be done to this member.
fn menus(view: &View, member: MachineId, on: &Callback<Msg>) -> Html {
    let (words, text) = (view.words, &view.words.inspect);
    let to_member = |other: &MemberView| Item {
        chosen: other.id == member,
        hint: format!("{:x}", other.member),
        lang: Some(words.code()),
        ..item(on, other.id.to_string(), Msg::Select(Selection::Member(other.id)))
    };
    let members = view.frame.members.iter().filter(|it| it.standing != Standing::Awaited);
    let parts = Part::ALL.iter().map(|part| Item {
        chosen: view.ui.level == Level::Part(*part),
        ..item(on, text.part(*part), Msg::Show(Level::Part(*part)))
    });
    let rows = vec![item(on, words.rows.name, Msg::Show(Level::Rows))];
    let places = [members.map(to_member).collect(), parts.collect(), rows].map(Group::new);
    let actions = offer(words, &view.frame, Selection::Member(member)).into_iter();
    let actions = actions
        .flat_map(|it| it.actions)
        .map(|it| Item { hint: it.line, ..item(on, it.label, it.msg) });
    html! {
        <>
            <Menu label={text.go_to} bare={true} icon={icon::nodes()} groups={Vec::from(places)} />
            <Menu label={text.actions} groups={vec![Group::new(actions.collect())]} />
        </>
    }
}

/// The parts of a member, where they are on its map.
pub(super) fn parts(view: &View, on: &Callback<Msg>) -> Html {
    let text = &view.words.inspect;
    let parts = MapPart::ALL.map(|MapPart { level, name, .. }| {
        let label =
            if let Level::Part(part) = level { text.part(part) } else { view.words.map.log };
        html! {
            <button data-part={name} aria-pressed={(view.ui.level == level).to_string()}
                onclick={send(on, Msg::Show(level))}>{ label }</button>
        }
    });
    html! { <nav class="part-map" aria-label={text.parts}>{ for parts }</nav> }
}
