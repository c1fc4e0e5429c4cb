//! The elements of a picture. Only what differs is written, because the browser lays a text out again whenever it's touched.

use super::tags::{self, Shelf, Tag};
use crate::browser::dom;
use model::scene::{Actor, Clock, Grip, Id, Point, Pose, Thing, What};
use std::{collections::BTreeMap, rc::Rc};
use web_sys::Element;

/// How far above or below a handle the pointer may be.
const NEAR: i32 = 13;

pub(super) struct Nodes {
    svg: Element,
    /// The attribute with which a member's group names that member.
    member_attribute: &'static str,
    shelves: BTreeMap<Shelf, Element>,
    /// One for each actor, in their order.
    nodes: Vec<Node>,
}

/// The elements of one thing.
struct Node {
    thing: Rc<Thing>,
    group: Written,
    contents: Vec<Written>,
    pose: Option<Pose>,
    /// Its place among all things, counted from the top.
    rank: Option<usize>,
}

/// An element, and what was last written to it.
struct Written {
    element: Element,
    tag: Tag,
}

impl Nodes {
    pub fn new(svg: Element, member_attribute: &'static str) -> Nodes {
        Nodes { svg, member_attribute, shelves: BTreeMap::new(), nodes: Vec::new() }
    }

    /// Gives each actor its elements. Things that stay keep theirs.
    pub fn cast(&mut self, actors: &[Actor], clock: Clock) {
        let mut known: BTreeMap<Id, Node> =
            self.nodes.drain(..).map(|node| (node.thing.id.clone(), node)).collect();
        for actor in actors {
            let thing = actor.look(clock);
            let mut node = known.remove(&thing.id).unwrap_or_else(|| Node::new(thing));
            if !Rc::ptr_eq(&node.thing, thing) {
                node.dress(thing);
            }
            self.nodes.push(node);
        }
        known.values().for_each(|gone| gone.group.element.remove());
        self.arrange(actors);
        for (_, empty) in self.shelves.extract_if(.., |_, shelf| !shelf.has_child_nodes()) {
            empty.remove();
        }
    }

    /// Puts each thing where it is at this time.
    pub fn pose(&mut self, actors: &[Actor], clock: Clock) {
        for (actor, node) in actors.iter().zip(&mut self.nodes) {
            node.place(actor.pose(clock));
        }
    }

    /// Returns the thing that an element is a part of.
    pub fn thing_at(&self, target: &Element) -> Option<&Thing> {
        let group = target.closest("[data-thing]").ok()??;
        self.nodes.iter().find(|node| node.group.element == group).map(|node| &*node.thing)
    }

    /// Marks the places for a cut that are near the pointer, so that their scissors appear.
    pub fn mark_near(&self, pointer: Option<Point>) {
        for node in &self.nodes {
            if let What::Grip(Grip::Seam(_)) = node.thing.id.what {
                let is_near = pointer.is_some_and(|it| (it.y - node.thing.rect.y()).abs() <= NEAR);
                _ = node.group.element.toggle_attribute_with_force("data-near", is_near);
            }
        }
    }

    /// Puts the elements in order. Those that are in order already aren't moved, and neither are those that leave.
    fn arrange(&mut self, actors: &[Actor]) {
        let mut order: Vec<usize> = (0..actors.len()).collect();
        order.sort_by_key(|at| tags::depth(&actors[*at].thing.id));
        let mut last_kept = None;
        let mut above: Option<(Shelf, usize)> = None;
        for (rank, at) in order.into_iter().rev().enumerate() {
            let old = self.nodes[at].rank.take();
            if actors[at].is_leaving && self.nodes[at].group.element.is_connected() {
                continue;
            }
            let (shelf, _) = tags::depth(&actors[at].thing.id);
            if old > last_kept {
                last_kept = old;
            } else {
                let parent = self.shelf(shelf);
                let next = above
                    .filter(|(other, _)| *other == shelf)
                    .map(|(_, next)| &*self.nodes[next].group.element);
                _ = parent.insert_before(&self.nodes[at].group.element, next);
            }
            self.nodes[at].rank = Some(rank);
            above = Some((shelf, at));
        }
    }

    fn shelf(&mut self, shelf: Shelf) -> Element {
        if let Some(known) = self.shelves.get(&shelf) {
            return known.clone();
        }
        let group = dom::svg("g");
        if let Shelf::Member(member) = shelf {
            _ = group.set_attribute(self.member_attribute, &member.to_string());
        }
        let next = self.shelves.range(shelf..).next().map(|(_, next)| &**next);
        _ = self.svg.insert_before(&group, next);
        self.shelves.insert(shelf, group.clone());
        group
    }
}

impl Node {
    fn new(thing: &Rc<Thing>) -> Node {
        let group = Written::new("g");
        _ = group.element.set_attribute("data-thing", &thing.id.to_string());
        let mut node =
            Node { thing: thing.clone(), group, contents: Vec::new(), pose: None, rank: None };
        node.dress(thing);
        node
    }

    /// Writes how a thing looks.
    fn dress(&mut self, thing: &Rc<Thing>) {
        self.thing = thing.clone();
        self.group.write(tags::group(thing));
        let contents = tags::contents(thing, self.pose.unwrap_or(Pose::of(thing.rect)));
        let kept = self
            .contents
            .iter()
            .zip(&contents)
            .take_while(|(old, new)| old.tag.name == new.name)
            .count();
        self.contents.drain(kept..).for_each(|old| old.element.remove());
        for (at, tag) in contents.into_iter().enumerate() {
            if at >= kept {
                self.contents.push(Written::new(tag.name));
                _ = self.group.element.append_child(&self.contents[at].element);
            }
            self.contents[at].write(tag);
        }
    }

    fn place(&mut self, pose: Pose) {
        let old = self.pose.replace(pose);
        let element = &self.group.element;
        if old.is_none_or(|old| old.x != pose.x || old.y != pose.y || old.tilt != pose.tilt) {
            _ = element.set_attribute("transform", &tags::transform(pose));
        }
        let old = old.unwrap_or(Pose::of(self.thing.rect));
        if old.opacity != pose.opacity {
            _ = element.set_attribute("opacity", &format!("{:.2}", pose.opacity));
        }
        if (old.width != pose.width || old.height != pose.height)
            && let Some(outline) = tags::outline(&self.thing, pose)
        {
            self.contents[0].write(outline);
        }
    }
}

impl Written {
    fn new(name: &'static str) -> Written {
        Written { element: dom::svg(name), tag: Tag::new(name) }
    }

    fn write(&mut self, tag: Tag) {
        for (name, _) in &self.tag.attributes {
            if !tag.attributes.iter().any(|(kept, _)| kept == name) {
                _ = self.element.remove_attribute(name);
            }
        }
        for (name, value) in tag.attributes.iter().filter(|it| !self.tag.attributes.contains(it)) {
            _ = self.element.set_attribute(name, value);
        }
        if tag.text != self.tag.text {
            self.element.set_text_content(Some(&tag.text));
        }
        self.tag = tag;
    }
}
