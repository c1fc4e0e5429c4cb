//! Messages that are on their way.
//!
//! A packet's position follows from `(now − sent) / (due − sent)`, so nothing has to be computed while it flies. Each packet is
//! one element with one animation from its sender's rim to its receiver's, and the animation's clock is virtual time. The
//! browser's compositor moves the packet, and the page does no work between two moments. Yew doesn't manage these elements:
//! they're added and removed by the packet's ID. An animation whose element is gone would keep the browser busy sixty times a
//! second until it ends, so the animation is cancelled with its element.

use super::{
    geometry::{Layout, LinkLine, Point},
    seating::Area,
    shape::{STAR, mark, sign},
};
use crate::{
    browser::dom,
    present::cluster::{
        frame::{Frame, LostView, PacketView},
        message::Class,
    },
    scene::term_class,
};
use engine::{
    base::Time,
    sim::{PacketId, Peer},
};
use std::collections::{BTreeMap, BTreeSet};
use wasm_bindgen::JsCast;
use web_sys::{Animation, Element, HtmlElement, KeyframeEffect};

/// How virtual time passes at the moment.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Clock {
    pub now: Time,
    /// The page's clock at that time, in milliseconds.
    pub room: f64,
    /// Virtual milliseconds per real one; 0 while paused.
    pub rate: f64,
    /// The visitor asked for less motion, so packets jump.
    pub still: bool,
}

impl Clock {
    fn moves(self, view: &PacketView) -> bool {
        !self.still && !view.held
    }

    /// Returns the page's clock, in milliseconds, at a virtual time.
    fn room_at(self, at: Time) -> f64 {
        let ahead = at.us() as f64 - self.now.us() as f64;
        self.room + ahead / 1000.0 / self.rate
    }

    /// Returns true if animations set to one clock also fit the other. A difference of a frame or two isn't worth a jump.
    fn agrees(self, other: Clock) -> bool {
        let at_rest = self.rate == 0.0 && self.now == other.now;
        self.rate == other.rate && (at_rest || (self.room_at(other.now) - other.room).abs() < 34.0)
    }
}

/// All packets on the stage.
#[derive(Default)]
pub struct Packets {
    nodes: BTreeMap<PacketId, Node>,
    lost: BTreeMap<u32, Element>,
    /// The element that packets are drawn in. It's another one after the stage was a table.
    layer: Option<Element>,
    /// The clock that the animations were set to.
    clock: Option<Clock>,
}

struct Node {
    element: HtmlElement,
    flight: Option<Flight>,
    view: PacketView,
    way: LinkLine,
    /// True if the packet is animated, false if it's placed by hand.
    moves: bool,
    selected: bool,
    followed: bool,
    /// Its text is hidden, because it would cover something.
    close: bool,
}

/// The approximate width of the text next to a message, in pixels.
const TEXT: f64 = 48.0;

/// The animation of a packet, and the effect that holds its path.
struct Flight {
    animation: Animation,
    effect: KeyframeEffect,
}

impl Drop for Node {
    fn drop(&mut self) {
        if let Some(flight) = &self.flight {
            flight.animation.cancel();
        }
        self.element.remove();
    }
}

impl Packets {
    /// Makes the layer show the packets of a frame.
    pub fn show(&mut self, layer: &Element, frame: &Frame, layout: &Layout, clock: Clock) {
        if self.layer.as_ref() != Some(layer) {
            *self = Packets { layer: Some(layer.clone()), ..Packets::default() };
        }
        let kept = self.clock.filter(|kept| kept.agrees(clock));
        let pace = *self.clock.insert(kept.unwrap_or(clock));
        let there: BTreeSet<PacketId> = frame.packets.iter().map(|view| view.id).collect();
        self.nodes.retain(|id, _| there.contains(id));
        for view in &frame.packets {
            let way = match view.class == Class::Snapshot {
                true => layout.way_apart(view.from, view.to),
                false => layout.way(view.from, view.to),
            };
            let Some(way) = way else { continue };
            match self.nodes.get_mut(&view.id) {
                Some(node) if !node.is_old(view, clock) => node.turn(way),
                _ => {
                    if let Some(node) =
                        Node::new(layer, view, way, clock.moves(view).then_some(pace))
                    {
                        self.nodes.insert(view.id, node);
                    }
                }
            }
        }
        for node in self.nodes.values() {
            match &node.flight {
                None => node.stand(clock.now),
                Some(flight) if kept.is_none() => flight.keep_time(clock, node.view.sent),
                Some(_) => {}
            }
        }
        self.thin_out(frame, layout, clock);
        self.show_lost(layer, frame, layout);
    }

    /// Hides the text of messages that fly just behind another one, because the texts would overlap. While the messages stand
    /// still, their places are known, so no text covers a member, a card or another text.
    fn thin_out(&mut self, frame: &Frame, layout: &Layout, clock: Clock) {
        let mut texts: Vec<Area> = Vec::new();
        let mut last_labelled: BTreeMap<(Peer, Peer), Time> = BTreeMap::new();
        for view in &frame.packets {
            let Some(node) = self.nodes.get_mut(&view.id) else { continue };
            let before = last_labelled.get(&(view.from, view.to));
            let part = |before: &Time| {
                view.sent.since(*before).us() as f64 / view.due.since(view.sent).us().max(1) as f64
            };
            let close = before
                .is_some_and(|before| node.way.from.distance(node.way.to) * part(before) < TEXT);
            let text = node.text_area(clock.now);
            let covers = !layout.is_free(text)
                || text.middle.x + text.half.0 > layout.width
                || texts.iter().any(|other| other.meets(text));
            let close = close || covers && (clock.still || clock.rate == 0.0);
            if !close && !view.brief.is_empty() {
                texts.push(text);
                last_labelled.insert((view.from, view.to), view.sent);
            }
            set_class(&node.element, "close", &mut node.close, close);
        }
    }

    /// Marks the selected packet.
    pub fn select(&mut self, selected: Option<PacketId>) {
        for (id, node) in &mut self.nodes {
            set_class(&node.element, "selected", &mut node.selected, selected == Some(*id));
        }
    }

    /// Marks the packets that belong to the path the visitor follows.
    pub fn follow(&mut self, followed: &[PacketId]) {
        let followed: BTreeSet<PacketId> = followed.iter().copied().collect();
        for (id, node) in &mut self.nodes {
            set_class(&node.element, "followed", &mut node.followed, followed.contains(id));
        }
    }

    /// Returns the packet that an element of the layer belongs to.
    pub fn id_at(target: &Element) -> Option<PacketId> {
        target.closest("[data-packet]").ok()??.get_attribute("data-packet")?.parse().ok()
    }

    fn show_lost(&mut self, layer: &Element, frame: &Frame, layout: &Layout) {
        self.lost.retain(|moment, element| {
            let stays = frame.lost.iter().any(|lost| lost.moment == *moment);
            if !stays {
                element.remove();
            }
            stays
        });
        for lost in &frame.lost {
            if !self.lost.contains_key(&lost.moment)
                && let Some(element) = draw_lost(layer, lost, layout)
            {
                self.lost.insert(lost.moment, element);
            }
        }
    }
}

impl Node {
    /// Creates the element of a packet. With a clock, it's animated.
    fn new(
        layer: &Element,
        view: &PacketView,
        way: LinkLine,
        clock: Option<Clock>,
    ) -> Option<Node> {
        let element: HtmlElement = dom::document().create_element("div").ok()?.dyn_into().ok()?;
        let hue = view.term.map_or("no-term", term_class);
        element.set_class_name(&format!("packet {hue}{}", if view.held { " held" } else { "" }));
        element.set_attribute("data-packet", &view.id.to_string()).ok()?;
        element.set_attribute("title", &view.name).ok()?;
        element.set_attribute("translate", "no").ok()?;
        let sign = sign(view.class, view.refuses || view.reads);
        let svg = dom::svg("svg", &[("viewBox", "-12 -12 24 24"), ("aria-hidden", "true")])?;
        let class = if sign.filled { "sign filled" } else { "sign" };
        dom::put(&svg, dom::svg("path", &[("d", sign.path), ("class", class)])?);
        if sign.starred {
            dom::put(&svg, dom::svg("path", &[("d", STAR), ("class", "star")])?);
        }
        element.append_child(&svg).ok()?;
        if !view.brief.is_empty() {
            let brief = dom::document().create_element("span").ok()?;
            let (drawn, text) =
                mark(&view.brief).map_or((None, &*view.brief), |it| (Some(it.0), it.1));
            if let Some(d) = drawn {
                let svg = dom::svg("svg", &[("viewBox", "0 0 12 12"), ("class", "mark")])?;
                dom::put(&svg, dom::svg("path", &[("d", d)])?);
                brief.append_child(&svg).ok()?;
            }
            brief.append_child(&dom::document().create_text_node(text)).ok()?;
            element.append_child(&brief).ok()?;
        }
        layer.append_child(&element).ok()?;
        let flight = clock.and_then(|clock| Flight::new(&element, view, &way, clock));
        let (view, moves) = (view.clone(), clock.is_some());
        Some(Node {
            element,
            flight,
            view,
            way,
            moves,
            selected: false,
            followed: false,
            close: false,
        })
    }

    /// Returns true if the packet has changed, so that its element must be replaced.
    fn is_old(&self, view: &PacketView, clock: Clock) -> bool {
        self.view != *view || self.moves != clock.moves(view)
    }

    /// Moves the packet to another path, because the stage was resized or the members moved.
    fn turn(&mut self, way: LinkLine) {
        if self.way == way {
            return;
        }
        if let Some(flight) = &self.flight {
            let _ = flight.effect.set_keyframes(Some(&keyframes(&way)));
        }
        self.way = way;
    }

    /// Places a packet that isn't animated.
    fn stand(&self, now: Time) {
        let _ = self.element.style().set_property("transform", &translate(self.place(now)));
    }

    /// Returns the area of the packet's text. `static/styles/levels/stage.css` has the same measures.
    fn text_area(&self, now: Time) -> Area {
        let (at, half) = (self.place(now), self.view.brief.chars().count() as f64 * 3.7 + 3.0);
        Area { middle: Point { x: at.x + 11.0 + half, y: at.y - 7.0 }, half: (half, 8.0) }
    }

    fn place(&self, now: Time) -> Point {
        let passed = now.since(self.view.sent).us() as f64;
        let whole = self.view.due.since(self.view.sent).us().max(1) as f64;
        // a held packet waits near its sender
        let part = if self.view.held { 0.22 } else { (passed / whole).clamp(0.0, 1.0) };
        self.way.at(part)
    }
}

impl Flight {
    fn new(
        element: &HtmlElement,
        view: &PacketView,
        way: &LinkLine,
        clock: Clock,
    ) -> Option<Flight> {
        let options = web_sys::KeyframeEffectOptions::new();
        // twice the flight time, because the browser checks every animation that is near its end
        options.set_duration_f64(view.due.since(view.sent).us().max(1) as f64 / 1000.0 * 2.0);
        options.set_fill(web_sys::FillMode::Both);
        let effect =
            KeyframeEffect::new_with_opt_element_and_keyframes_and_keyframe_effect_options(
                Some(element),
                Some(&keyframes(way)),
                &options,
            )
            .ok()?;
        let animation = Animation::new_with_effect(Some(&effect)).ok()?;
        let flight = Flight { animation, effect };
        flight.keep_time(clock, view.sent);
        Some(flight)
    }

    /// Sets the animation's clock to virtual time. With a known start time, the browser doesn't have to find one, which would
    /// cost a repaint of the whole page.
    fn keep_time(&self, clock: Clock, sent: Time) {
        if clock.rate == 0.0 {
            let _ = self.animation.pause();
            let passed = clock.now.since(sent).us() as f64 / 1000.0;
            self.animation.set_current_time(Some(passed));
        } else {
            self.animation.set_playback_rate(clock.rate);
            self.animation.set_start_time(Some(clock.room_at(sent)));
        }
    }
}

/// The animation's frames: the packet moves during the first half of the time and stays at its destination during the second
/// half.
fn keyframes(way: &LinkLine) -> js_sys::Object {
    let points = &way.points;
    let last = points.len().saturating_sub(1).max(1) as f64;
    let moving = points.iter().enumerate().map(|(at, point)| (at as f64 / last / 2.0, *point));
    let frames = js_sys::Array::new();
    for (offset, at) in moving.chain([(1.0, way.to)]) {
        frames
            .push(&dom::object(&[("transform", translate(at).into()), ("offset", offset.into())]));
    }
    frames.into()
}

/// Adds or removes a class. `has` remembers it, so the browser is only called for a change.
fn set_class(element: &Element, class: &str, has: &mut bool, wanted: bool) {
    if std::mem::replace(has, wanted) != wanted {
        let _ = element.class_list().toggle_with_force(class, wanted);
    }
}

fn translate(at: Point) -> String {
    format!("translate3d({:.2}px, {:.2}px, 0)", at.x, at.y)
}

/// Draws a cross where a packet was lost. CSS fades it out.
fn draw_lost(layer: &Element, lost: &LostView, layout: &Layout) -> Option<Element> {
    let at = layout.way(lost.from, lost.to)?.at(if lost.at_door { 0.97 } else { 0.5 });
    let element: HtmlElement = dom::document().create_element("div").ok()?.dyn_into().ok()?;
    element.set_class_name("packet lost");
    element.style().set_property("transform", &translate(at)).ok()?;
    let svg = dom::svg("svg", &[("viewBox", "-12 -12 24 24"), ("aria-hidden", "true")])?;
    dom::put(&svg, dom::svg("circle", &[("r", "7")])?);
    dom::put(&svg, dom::svg("path", &[("d", "M-3.5 -3.5L3.5 3.5M3.5 -3.5L-3.5 3.5")])?);
    element.append_child(&svg).ok()?;
    layer.append_child(&element).ok()?;
    Some(element.into())
}
