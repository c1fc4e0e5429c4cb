//! What a mouse, a finger or a key can do in a scene, as plain data. A drag is always judged by the
//! newest scene, so one whose element or target has gone does nothing.

use super::pointed::Subject;
use crate::{
    gesture::Gesture,
    scene::{
        Caption, Control, CubicBezier, Element, ElementKind, Font, HandleId, Hue, Id, Point, Rect,
        Ring, Scene, Shape, Style, Theme, Tone,
    },
};
use account::cluster::sides::{Sides, line};
use engine::{base::MachineId, lab::script::Command, sim::Peer};
use std::collections::BTreeMap;

#[derive(Clone, Default, PartialEq, Debug)]
pub struct Gestures {
    pub handles: BTreeMap<Id, Handle>,
    /// Elements with the same subject light up together.
    pub subjects: BTreeMap<Id, Subject>,
    /// The subject that stays lit, because it was clicked.
    pub chosen: Option<Subject>,
    /// If a line can be drawn between the members: the sides that it divides.
    pub sides: Option<Sides>,
    /// What takes the preview of a cancelled drag back.
    pub revert: Option<Gesture>,
}

/// The ways to use one element.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Handle {
    /// For a click, a tap and Enter.
    pub tap: Option<Gesture>,
    pub keys: Vec<(&'static str, Gesture)>,
    /// Where it can be dropped. The first one below the pointer counts.
    pub targets: Vec<Target>,
}

#[derive(Clone, Default, PartialEq, Debug)]
pub struct Target {
    pub rect: Rect,
    /// `None` for the place that the element came from.
    pub msg: Option<Gesture>,
    /// What the drop stands for in a command.
    pub code: String,
    /// The label of a target that is only there during the drag.
    pub name: &'static str,
    /// The picture shows the result before the drop.
    pub is_previewed: bool,
}

impl Target {
    pub fn from_commands(rect: Rect, commands: Option<Vec<Command>>) -> Target {
        let code = match commands.as_deref().unwrap_or_default() {
            // the label has to fit on a phone
            [first, second, _, ..] => format!("{first}; {second}; …"),
            all => line(all),
        };
        Target { rect, code, msg: commands.map(Gesture::Run), ..Target::default() }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Drag {
    /// Without an element, it draws a line.
    pub held: Option<Id>,
    pub from: Point,
    pub to: Point,
}

impl Gestures {
    /// Returns the drag that begins with a press on an element or on the ground.
    pub fn grab(&self, element: Option<&Id>, at: Point) -> Option<Drag> {
        let held = element.filter(|id| !self.targets(id).is_empty()).cloned();
        (held.is_some() || self.sides.is_some()).then_some(Drag { held, from: at, to: at })
    }

    fn targets(&self, id: &Id) -> &[Target] {
        self.handles.get(id).map_or(&[], |handle| &handle.targets)
    }

    /// Returns what letting go would do now.
    pub fn target(&self, scene: &Scene, drag: &Drag) -> Option<Target> {
        let target = match &drag.held {
            Some(id) => {
                self.targets(id).iter().find(|target| target.rect.contains(drag.to))?.clone()
            }
            None => Target::from_commands(
                Rect::default(),
                self.sides.as_ref()?.cut(&left_of_line(scene, drag)?),
            ),
        };
        target.msg.is_some().then_some(target)
    }

    /// Returns a halo for each copy of the element that is pointed at, or else of the chosen one.
    /// A member of the ring shows all its links instead.
    pub fn halos(&self, scene: &Scene, pointed: Option<&Id>) -> Vec<Element> {
        let subject = pointed.and_then(|id| self.subjects.get(id)).or(self.chosen.as_ref());
        let is_copy =
            |element: &&Element| subject.is_some() && self.subjects.get(&element.id) == subject;
        let copies =
            scene.elements.iter().filter(is_copy).filter(|element| element.flight().is_none());
        let halo = |(at, copy): (usize, &Element)| {
            let shape = if let Shape::Box(radius) = copy.shape {
                Shape::Box(radius + HALO_OUTSET)
            } else {
                Shape::Round
            };
            let rect = copy.rect.expand(if copy.shape == Shape::Cross {
                CROSS_HALO_OUTSET
            } else {
                HALO_OUTSET
            });
            Element::new(HandleId::Halo(at).shared(), rect, shape, Style::Line).hue(Hue::You)
        };
        copies.enumerate().map(halo).chain(links(scene, pointed)).collect()
    }

    /// Returns what is drawn above the scene during a drag: the targets, the element in your hand, and its command.
    pub fn preview(&self, scene: &Scene, drag: &Drag) -> Vec<Element> {
        let theme = Theme::estimated();
        let aim = self.target(scene, drag);
        let targets =
            drag.held.iter().flat_map(|id| self.targets(id)).filter(|it| it.msg.is_some());
        let outline = |(at, target): (usize, &Target)| {
            let style = match (Some(target) == aim.as_ref(), target.name.is_empty()) {
                (true, true) => Style::Line,
                (true, false) => Style::Bold,
                (false, true) => Style::Hollow,
                (false, false) => Style::Dashed,
            };
            let outline = Element::new(
                HandleId::Halo(at).shared(),
                target.rect.expand(-1),
                Shape::Box(theme.card_radius),
                style,
            );
            outline.hue(Hue::You).caption(0, target.name, Font::Word, Tone::Ink)
        };
        let mut elements: Vec<Element> = targets.enumerate().map(outline).collect();
        elements.extend(ghost(scene, drag));
        if let Some(Target { code, .. }) = aim {
            let width = Font::Mono.width(&code) + 2 * theme.padding;
            let x = drag.to.x.min(scene.width - width / 2).max(width / 2);
            let fits_above = drag.to.y >= FINGER_CLEARANCE + theme.button_height / 2;
            let y = drag.to.y + if fits_above { -FINGER_CLEARANCE } else { FINGER_CLEARANCE };
            let label = Element::new(
                HandleId::Code.shared(),
                Rect::around(x, y, width, theme.button_height),
                Shape::Box(theme.radius),
                Style::Solid,
            );
            elements.push(label.caption(0, &code, Font::Mono, Tone::Inverse));
        }
        elements
    }
}

fn links(scene: &Scene, pointed: Option<&Id>) -> impl Iterator<Item = Element> {
    let member = pointed.filter(|id| id.kind == ElementKind::Member).and_then(|id| id.member);
    scene.elements.iter().filter_map(move |link| {
        let ElementKind::Ring(Ring::Link(one, other)) = link.id.kind else { return None };
        let style = if link.hue == Hue::Alarm { Style::Broken } else { Style::Faint };
        [one, other].contains(&Peer::Member(member?)).then(|| {
            Element::new(Ring::Wire(one, other).shared(), link.rect, link.shape.clone(), style)
                .hue(link.hue)
        })
    })
}

fn ghost(scene: &Scene, Drag { held, from, to }: &Drag) -> Option<Element> {
    let id = HandleId::Ghost.shared();
    let Some(held) = held else {
        return Some(
            Element::curve(id, CubicBezier::straight(*from, *to), Style::Heavy).hue(Hue::Alarm),
        );
    };
    let element = scene.find(held)?.clone();
    let size = if held.kind == ElementKind::Member {
        Rect::square(*to, DRAGGED_MEMBER)
    } else {
        element.rect
    };
    Some(Element {
        id,
        rect: Rect::around(to.x, to.y, size.width(), size.height()),
        captions: element
            .captions
            .iter()
            .take(1)
            .map(|it| Caption { y: 0, ..it.clone() })
            .collect(),
        control: Control::None,
        classes: String::new(),
        ..element
    })
}

/// Returns the members on one side of a line, if it crosses at least half of the links between its two sides. A slip of the hand
/// doesn't.
fn left_of_line(scene: &Scene, Drag { from, to, .. }: &Drag) -> Option<Vec<MachineId>> {
    let is_left =
        |a: Point, b: Point, it: Point| (b.x - a.x) * (it.y - a.y) < (b.y - a.y) * (it.x - a.x);
    let members = scene.elements.iter().filter(|element| element.id.kind == ElementKind::Member);
    let (left, right): (Vec<&Element>, Vec<&Element>) =
        members.partition(|it| is_left(*from, *to, it.rect.center()));
    let links = left.iter().flat_map(|a| right.iter().map(|b| (a.rect.center(), b.rect.center())));
    let crossed = links.filter(|(a, b)| is_left(*a, *b, *from) != is_left(*a, *b, *to)).count();
    let is_meant =
        2 * crossed >= left.len() * right.len() && from.manhattan_distance(*to) >= MIN_CUT_LENGTH;
    is_meant.then(|| left.iter().filter_map(|element| element.id.member).collect())
}

/// In pixels: how far a halo lies outside its element, how far a command stays from the finger, and
/// the diameter of a dragged member.
const HALO_OUTSET: i32 = 3;
const CROSS_HALO_OUTSET: i32 = 5;
const FINGER_CLEARANCE: i32 = 48;
const DRAGGED_MEMBER: i32 = 48;
/// A shorter line cuts nothing.
const MIN_CUT_LENGTH: i32 = 48;
