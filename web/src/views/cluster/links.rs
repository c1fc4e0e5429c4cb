//! What connects the members: wires, and the sheets under groups that can't reach each other.

use super::{
    geometry::{Layout, LinkLine, Point},
    member::{click, press},
};
use crate::{
    present::cluster::frame::{GroupView, LinkView},
    state::{lab::Selection, msg::Msg},
    text::Words,
};
use engine::{base::MachineId, sim::Peer};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct LinksProps {
    pub words: Words,
    pub links: Vec<LinkView>,
    pub groups: Vec<GroupView>,
    /// Wires that touch the leader are stronger.
    pub leader: Option<MachineId>,
    /// The ends of each snapshot's connection.
    pub pipelines: Vec<(Peer, Peer)>,
    pub layout: Rc<Layout>,
    pub selected: Selection,
    pub on: Callback<Msg>,
}

#[component]
pub fn Links(props: &LinksProps) -> Html {
    let mut groups: Vec<&GroupView> = props.groups.iter().collect();
    // small sheets lie on top of large ones
    groups.sort_by_key(|group| std::cmp::Reverse(group.members.len()));
    let groups = groups.into_iter().map(|group| sheet(group, &props.layout));
    html! {
        <g class="links">
            { for groups }
            { for props.links.iter().map(|link| wire(props, link)) }
            { for props.pipelines.iter().map(|ends| pipeline(props, *ends)) }
        </g>
    }
}

fn wire(props: &LinksProps, link: &LinkView) -> Html {
    let Some((a, b)) = props.layout.place(link.a).zip(props.layout.place(link.b)) else {
        return Html::default();
    };
    let cut = link.cut_ab || link.cut_ba;
    let both_ways = [Selection::Link(link.a, link.b), Selection::Link(link.b, link.a)];
    let selected = both_ways.contains(&props.selected);
    let leads = |peer| props.leader.is_some_and(|leader| peer == Peer::Member(leader));
    let class = classes!(
        "link",
        cut.then_some("cut"),
        link.held.then_some("held"),
        (leads(link.a) || leads(link.b)).then_some("leads"),
        selected.then_some("selected")
    );
    let (from, to) = (link.a.to_string(), link.b.to_string());
    let stage = &props.words.stage;
    // a healthy link is reached through the table, so it isn't a button
    let label = match (cut, link.held) {
        (true, _) => Some(stage.link_is_cut(&from, &to)),
        (false, true) => Some(stage.link_is_held(&from, &to)),
        (false, false) => None,
    };
    let is_button = label.is_some();
    let select = Msg::Select(Selection::Link(link.a, link.b));
    let whole = LinkLine::straight(a, b).path();
    html! {
        <g key={format!("{from}{to}")} {class} role={is_button.then_some("button")}
            tabindex={is_button.then_some("0")} aria-label={label}
            onclick={click(&props.on, &select)} onkeydown={press(&props.on, &select)}>
            <path class="reach" d={whole.clone()} />
            if link.cut_ab && link.cut_ba {
                { torn(a, b) }
            } else {
                <path class="wire" d={whole} />
            }
            if link.cut_ab != link.cut_ba { { one_way(link, a, b) } }
        </g>
    }
}

/// A wire with a gap in the middle.
fn torn(a: Point, b: Point) -> Html {
    let (left, right) = (a.towards(b, 0.43), b.towards(a, 0.43));
    let d = [LinkLine::straight(a, left).path(), LinkLine::straight(b, right).path()].join(" ");
    let end = |at: Point| {
        html! { <circle class="torn" cx={format!("{:.1}", at.x)} cy={format!("{:.1}", at.y)} r="2.5" /> }
    };
    html! {
        <>
            <path class="wire" {d} />
            { end(left) }{ end(right) }
        </>
    }
}

/// An arrow that ends at a cross, on the way to the member that receives nothing.
fn one_way(link: &LinkView, a: Point, b: Point) -> Html {
    let (from, to) = if link.cut_ab { (a, b) } else { (b, a) };
    let (Point { x, y }, length) = (from.towards(to, 0.54), from.distance(to).max(1.0));
    let (across, down) = ((to.x - from.x) / length, (to.y - from.y) / length);
    html! {
        <g class="scissors" transform={format!("matrix({across:.3} {down:.3} {:.3} {across:.3} {x:.1} {y:.1})", -down)}>
            <circle r="9" />
            <path d="M-4 -4 L4 4 M4 -4 L-4 4 M-38 0 H-13 M-20 -6 L-13 0 L-20 6" />
        </g>
    }
}

/// Snapshots have a connection of their own, so they don't delay other messages.
fn pipeline(props: &LinksProps, (from, to): (Peer, Peer)) -> Html {
    let Some(way) = props.layout.way_apart(from, to) else { return Html::default() };
    let key = format!("snapshot{from}{to}");
    html! {
        <path {key} class="pipeline" d={way.path()}><title>{ props.words.stage.pipeline }</title></path>
    }
}

/// The sheet under members that can reach each other: white if they can write, shaded if they can't.
fn sheet(group: &GroupView, layout: &Layout) -> Html {
    let mut points: Vec<Point> =
        group.members.iter().filter_map(|id| layout.place(Peer::Member(*id))).collect();
    let Some(first) = points.first().copied() else { return Html::default() };
    if points.len() == 1 {
        points.push(Point { x: first.x + 0.1, y: first.y });
    }
    let corners = points.iter().map(|at| format!("{:.1} {:.1}", at.x, at.y));
    let d = format!("M{}Z", corners.collect::<Vec<_>>().join(" L"));
    let key = group.members.first().copied().unwrap_or_default().to_string();
    let class = if group.quorum { "sheet lit" } else { "sheet shade" };
    let width = (layout.disc * 2.0 + 28.0).to_string();
    html! { <path {key} {class} {d} stroke-width={width} /> }
}
