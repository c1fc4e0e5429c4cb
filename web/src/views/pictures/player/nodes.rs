//! The DOM nodes of a picture. Only what differs is written, because the browser lays a text out again whenever it's touched.

use super::{
    animation::Animation,
    tags::{self, Tag, ZGroup},
};
use crate::browser::dom;
use engine::base::SmallMap;
use figures::scene::{Actor, Clock, Element, ElementKind, HandleId, Id, Keyframes, Point, Pose};
use model::stable_sort::Order;
use std::{collections::BTreeMap, rc::Rc};

/// How far above or below a handle the pointer may be.
const SEAM_HOVER_DISTANCE: i32 = 13;
/// A flight starts again if the engine's time has drifted from it by more than this.
const MAX_DRIFT_MS: f64 = 40.0;
/// Chromium draws the last frames of each animation on the main thread. While the clock runs, an
/// animation lasts this much longer, so that the next scene usually ends it before that.
const HOLD_MS: f64 = 400.0;

pub(super) struct Nodes {
    svg: web_sys::Element,
    /// The attribute with which a member's group names that member.
    member_attribute: &'static str,
    z_groups: SmallMap<ZGroup, web_sys::Element>,
    /// One for each actor, in their order.
    nodes: Vec<Node>,
}

/// The DOM nodes of one element.
struct Node {
    element: Rc<Element>,
    group: Written,
    contents: Vec<Written>,
    /// Where its attributes put it.
    pose: Option<Pose>,
    keyframes: Option<Keyframes>,
    animations: Vec<Animation>,
    /// Its place among all elements, counted from the top.
    rank: Option<usize>,
}

/// A DOM node, and what was last written to it.
struct Written {
    dom: web_sys::Element,
    tag: Tag,
}

impl Nodes {
    pub fn new(svg: web_sys::Element, member_attribute: &'static str) -> Nodes {
        Nodes { svg, member_attribute, z_groups: SmallMap::default(), nodes: Vec::new() }
    }

    /// Gives each actor its nodes, and starts what moves. `rate` is the speed of the engine's time.
    pub fn update(&mut self, actors: &[Actor], clock: Clock, rate: f64) {
        let mut known: BTreeMap<Id, Node> =
            self.nodes.drain(..).map(|node| (node.element.id.clone(), node)).collect();
        for actor in actors {
            let element = actor.look(clock);
            let mut node = known.remove(&element.id).unwrap_or_else(|| Node::new(element));
            if !Rc::ptr_eq(&node.element, element) && !node.element.has_only_moved_to(element) {
                node.restyle(element);
            }
            node.element = element.clone();
            self.nodes.push(node);
        }
        for gone in known.values() {
            gone.group.dom.remove();
        }
        self.arrange(actors);
        self.z_groups.retain(|_, z_group| {
            let is_used = z_group.has_child_nodes();
            if !is_used {
                z_group.remove();
            }
            is_used
        });

        for (actor, node) in actors.iter().zip(&mut self.nodes) {
            node.place(actor.destination(clock));
            let hold_ms = if rate > 0.0 { HOLD_MS } else { 0.0 };
            node.animate(actor.keyframes(clock, rate).map(|it| it.held_for(hold_ms)));
        }
    }

    /// Returns the element that a DOM node is a part of.
    pub fn element_at(&self, target: &web_sys::Element) -> Option<&Element> {
        let group = target.closest("[data-thing]").ok()??;
        self.nodes.iter().find(|node| node.group.dom == group).map(|node| &*node.element)
    }

    /// Marks the places for a cut that are near the pointer, so that their scissors appear.
    pub fn mark_near(&self, pointer: Option<Point>) {
        for node in &self.nodes {
            if let ElementKind::Grip(HandleId::Seam(_)) = node.element.id.kind {
                let is_near = pointer.is_some_and(|it| {
                    (it.y - node.element.rect.center_y()).abs() <= SEAM_HOVER_DISTANCE
                });
                _ = node.group.dom.toggle_attribute_with_force("data-near", is_near);
            }
        }
    }

    /// Puts the elements in order. Those that are in order already aren't moved, and neither are those that leave.
    fn arrange(&mut self, actors: &[Actor]) {
        let mut order: Vec<usize> = (0..actors.len()).collect();
        order.order_by_key(|at| tags::depth(&actors[*at].element.id));
        let mut last_kept = None;
        let mut above: Option<(ZGroup, usize)> = None;
        for (rank, at) in order.into_iter().rev().enumerate() {
            let old = self.nodes[at].rank.take();
            if actors[at].is_leaving && self.nodes[at].group.dom.is_connected() {
                continue;
            }
            let (z_group, _) = tags::depth(&actors[at].element.id);
            if old > last_kept {
                last_kept = old;
            } else {
                let parent = self.z_group(z_group);
                let next = above
                    .filter(|(other, _)| *other == z_group)
                    .map(|(_, next)| &*self.nodes[next].group.dom);
                _ = parent.insert_before(&self.nodes[at].group.dom, next);
            }
            self.nodes[at].rank = Some(rank);
            above = Some((z_group, at));
        }
    }

    fn z_group(&mut self, z_group: ZGroup) -> web_sys::Element {
        if let Some(known) = self.z_groups.get(&z_group) {
            return known.clone();
        }
        let group = dom::svg("g");
        if let ZGroup::Member(member) = z_group {
            _ = group.set_attribute(self.member_attribute, &member.to_string());
        }
        let next = self.z_groups.range(z_group..).next().map(|(_, next)| &**next);
        _ = self.svg.insert_before(&group, next);
        self.z_groups.insert(z_group, group.clone());
        group
    }
}

impl Node {
    fn new(element: &Rc<Element>) -> Node {
        let group = Written::new("g");
        _ = group.dom.set_attribute("data-thing", &element.id.to_string());
        let mut node = Node {
            element: element.clone(),
            group,
            contents: Vec::new(),
            pose: None,
            keyframes: None,
            animations: Vec::new(),
            rank: None,
        };
        node.restyle(element);
        node
    }

    /// Writes how an element looks.
    fn restyle(&mut self, element: &Rc<Element>) {
        if self.element.rect.size() != element.rect.size() {
            // they stretch the old outline
            self.animate(None);
        }
        self.group.write(tags::group(element));
        let contents = tags::contents(element, Pose::of(element.rect));
        let kept = self
            .contents
            .iter()
            .zip(&contents)
            .take_while(|(old, new)| old.tag.name == new.name)
            .count();
        self.contents.drain(kept..).for_each(|old| old.dom.remove());
        for (at, tag) in contents.into_iter().enumerate() {
            if at >= kept {
                self.contents.push(Written::new(tag.name));
                _ = self.group.dom.append_child(&self.contents[at].dom);
            }
            self.contents[at].write(tag);
        }
    }

    fn place(&mut self, pose: Pose) {
        let old = self.pose.replace(pose);
        let dom = &self.group.dom;
        if old.is_none_or(|old| old.x != pose.x || old.y != pose.y || old.tilt != pose.tilt) {
            _ = dom.set_attribute("transform", &tags::transform(pose));
        }
        let old = old.unwrap_or(Pose::of(self.element.rect));
        if old.opacity != pose.opacity {
            _ = dom.set_attribute("opacity", &format!("{:.2}", pose.opacity));
        }
    }

    /// Leaves an animation alone if it's already on that way.
    fn animate(&mut self, keyframes: Option<Keyframes>) {
        if let Some((old, new)) = self.keyframes.as_ref().zip(keyframes.as_ref())
            && old.poses == new.poses
            && old.duration_ms == new.duration_ms
            && (old.start_ms - new.start_ms).abs() <= MAX_DRIFT_MS
        {
            return;
        }

        self.animations.clear();
        self.keyframes = keyframes;
        let Some((keyframes, rest)) = self.keyframes.as_ref().zip(self.pose) else { return };
        self.animations.extend(Animation::of_group(&self.group.dom, keyframes, rest));
        if self.element.shape.has_size() {
            let drawn = Pose::of(self.element.rect);
            self.animations.extend(Animation::of_outline(&self.contents[0].dom, keyframes, drawn));
        }
    }
}

impl Written {
    fn new(name: &'static str) -> Written {
        Written { dom: dom::svg(name), tag: Tag::new(name) }
    }

    fn write(&mut self, tag: Tag) {
        for (name, _) in &self.tag.attributes {
            if !tag.attributes.iter().any(|(kept, _)| kept == name) {
                _ = self.dom.remove_attribute(name);
            }
        }
        for (name, value) in tag.attributes.iter().filter(|it| !self.tag.attributes.contains(it)) {
            _ = self.dom.set_attribute(name, value);
        }
        if tag.text != self.tag.text {
            self.dom.set_text_content(Some(&tag.text));
        }
        self.tag = tag;
    }
}
