//! The stage: the cluster as a picture, or as tables.
//!
//! The picture has three layers: an SVG with wires, members and clients, a layer of packets that the compositor moves
//! ([`packets`]), and HTML for what can be read and pressed. A part is drawn again only when its own values change.

pub mod actions;
pub mod client;
mod face;
pub mod geometry;
mod inside;
pub mod links;
pub mod member;
mod notes;
pub mod packets;
pub mod seating;
pub mod shape;
pub mod signs;
pub mod table;
mod tallies;
mod thread;

use crate::{
    present::cluster::{
        frame::{Frame, MemberView, Role},
        message::Class,
    },
    state::{lab::Selection, look::level::Level, msg::Msg},
    text::Words,
    ui::send,
    views::player::Player,
};
use engine::sim::Peer;
use geometry::Layout;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct StageProps {
    pub words: Words,
    pub frame: Rc<Frame>,
    pub layout: Rc<Layout>,
    pub selection: Selection,
    pub as_table: bool,
    /// Explains timers, heartbeats and logs in the corners of the picture.
    #[prop_or_default]
    pub notes: bool,
    /// The element whose size is the picture's.
    pub canvas: NodeRef,
    /// The element that packets are put into.
    pub layer: NodeRef,
    pub on: Callback<Msg>,
}

impl StageProps {
    /// Returns the properties of the picture alone, as a figure in a text.
    pub fn figure(words: Words, frame: Rc<Frame>, layout: Rc<Layout>) -> StageProps {
        let (selection, as_table, on) = (Selection::Nothing, false, Callback::noop());
        let (canvas, layer) = (NodeRef::default(), NodeRef::default());
        yew::props!(StageProps { words, frame, layout, selection, as_table, canvas, layer, on })
    }
}

#[component]
pub fn Stage(props: &StageProps) -> Html {
    let StageProps { words, frame, selection, as_table, on, .. } = props;
    let able = frame.groups.is_empty() && frame.leader().is_some();
    // the actions for a selection could cover the button
    let request = frame.request.filter(|_| *selection == Selection::Nothing);
    html! {
        <section class="stage" aria-label={words.stage.title}>
            <div class={classes!("canvas", able.then_some("able"))} ref={props.canvas.clone()}
                onclick={send(on, Msg::Select(Selection::Nothing))}>
                if *as_table {
                    <table::StageTable words={*words} frame={frame.clone()} {on} />
                } else {
                    { picture(props) }
                    if props.notes { { notes::notes(*words) } }
                    if !frame.tallies.is_empty() {
                        <Player scene={Rc::new(tallies::scene(*words, frame, &props.layout))} name={words.rows.tallies} />
                    }
                    if let Some(request) = request {
                        <inside::SeeInside words={*words} {request} layout={props.layout.clone()} {on} />
                    }
                }
            </div>
            if frame.request.is_some() && !as_table { { switch(*words, Level::Cluster, on) } }
            { offer(*words, frame, *selection, on) }
        </section>
    }
}

/// The choice between the ring and the rows.
pub fn switch(words: Words, shown: Level, on: &Callback<Msg>) -> Html {
    let views = [(Level::Cluster, words.rows.ring), (Level::Rows, words.rows.name)];
    let buttons = views.map(|(level, name)| {
        html! { <button aria-pressed={(level == shown).to_string()} onclick={send(on, Msg::Show(level))}>{ name }</button> }
    });
    html! { <span class="switch views" role="group" aria-label={words.rows.views}>{ for buttons }</span> }
}

/// The action bar for the selection.
pub fn offer(words: Words, frame: &Frame, selection: Selection, on: &Callback<Msg>) -> Html {
    let offer = actions::offer(words, frame, selection);
    offer.map_or_else(Html::default, |offer| html! { <actions::ActionBar {words} {offer} {on} /> })
}

/// The cluster as a picture.
pub fn picture(props: &StageProps) -> Html {
    let StageProps { words, frame, layout, selection, on, .. } = props;
    let leader = frame.leader();
    let seats = frame.members.iter();
    let seats = seats.filter_map(|view| Some((view, layout.place(Peer::Member(view.id))?)));
    let members = seats.map(|(view, at)| {
        let selected = *selection == Selection::Member(view.id);
        let behind = leader.map_or(0, |leader| behind(leader, view));
        html! {
            <member::Member key={view.id.0} words={*words} view={view.clone()} {at}
                radius={layout.radius} disc={layout.disc} detail={layout.detail} {behind}
                narrow={layout.is_narrow()} {selected} {on} />
        }
    });
    let clients = frame.clients.iter().map(|view| {
        let selected = *selection == Selection::Client(view.id);
        html! {
            <client::Client key={view.id} words={*words} view={view.clone()}
                layout={layout.clone()} {selected} {on} />
        }
    });
    let (width, height) = (layout.width.to_string(), layout.height.to_string());
    let pick = on.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        if let Some(id) = event.target_dyn_into().as_ref().and_then(packets::Packets::id_at) {
            event.stop_propagation();
            pick.emit(Msg::Select(Selection::Packet(id)));
        }
    });
    html! {
        <>
            <svg class="picture" {width} {height} role="group" aria-label={words.stage.title}>
                <links::Links words={*words} links={frame.links.clone()}
                    groups={frame.groups.clone()} leader={leader.map(|view| view.id)}
                    pipelines={pipelines(frame)} layout={layout.clone()}
                    selected={*selection} {on} />
                <g>{ for clients }</g>
                <g>{ for members }</g>
                { for frame.piles.iter().map(|pile| self::pile(*words, layout, *pile)) }
            </svg>
            <div class="packets" ref={props.layer.clone()} aria-hidden="true" {onclick}></div>
        </>
    }
}

/// How many committed entries a member lacks. A few are always on their way.
fn behind(leader: &MemberView, view: &MemberView) -> u64 {
    let lacks = leader.commit.saturating_sub(view.last);
    if view.role == Role::Crashed || lacks < LACKS_SHOWN { 0 } else { lacks }
}

/// Fewer missing entries than this aren't worth a word.
const LACKS_SHOWN: u64 = 5;

/// The number of packets that are on a way but not drawn.
fn pile(words: Words, layout: &Layout, (from, to, more): (Peer, Peer, usize)) -> Html {
    let Some(way) = layout.way(from, to) else { return Html::default() };
    // each direction has its own side
    let at = way.at(0.3).beside(way.to, 18.0);
    html! {
        <text class="pile mono" x={format!("{:.1}", at.x)} y={format!("{:.1}", at.y)}>
            { format!("+{more}") }<title>{ words.stage.more_hint(more) }</title>
        </text>
    }
}

/// The ends of each connection that carries a snapshot.
fn pipelines(frame: &Frame) -> Vec<(Peer, Peer)> {
    let snapshots = frame.packets.iter().filter(|packet| packet.class == Class::Snapshot);
    snapshots.map(|packet| (packet.from, packet.to)).collect()
}
