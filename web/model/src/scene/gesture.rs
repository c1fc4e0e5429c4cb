//! What a hand can do in a scene, as plain data. A drag is always judged by the newest scene, so one whose thing or target has gone
//! does nothing.

use super::{
    Caption, Control, Font, Grip, Hue, Id, Point, Rect, Route, Scene, Shape, Style, Thing, Tone,
    What,
};
use crate::{
    present::play::sides::{Sides, line},
    state::{lab::composer::Composer, msg::HandMsg, ui::pointed::Subject},
};
use engine::{base::MachineId, lab::script::Command};
use std::collections::BTreeMap;

#[derive(Clone, Default, PartialEq, Debug)]
pub struct Gestures {
    pub handles: BTreeMap<Id, Handle>,
    /// Things with the same subject light up together.
    pub subjects: BTreeMap<Id, Subject>,
    /// The subject that stays lit, because it was clicked.
    pub chosen: Option<Subject>,
    /// If a line can be drawn between the members: the sides that it divides.
    pub sides: Option<Sides>,
    /// What a cancelled drag goes back to.
    pub composer: Composer,
}

/// The ways to use one thing.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Handle {
    /// For a click, a tap and Enter.
    pub tap: Option<HandMsg>,
    pub keys: Vec<(&'static str, HandMsg)>,
    /// Where it can be dropped. The first one below the pointer counts.
    pub targets: Vec<Target>,
}

#[derive(Clone, Default, PartialEq, Debug)]
pub struct Target {
    pub rect: Rect,
    /// `None` for the place that the thing came from.
    pub msg: Option<HandMsg>,
    /// What the drop stands for in a command.
    pub code: String,
    /// The label of a target that is only there during the drag.
    pub name: &'static str,
    /// The picture shows the result before the drop.
    pub is_previewed: bool,
}

impl Target {
    pub fn running(rect: Rect, commands: Option<Vec<Command>>) -> Target {
        let code = match commands.as_deref().unwrap_or_default() {
            // the label has to fit on a phone
            [first, second, _, ..] => format!("{first}; {second}; …"),
            all => line(all),
        };
        Target { rect, code, msg: commands.map(HandMsg::Run), ..Target::default() }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Drag {
    /// Without a thing, it draws a line.
    pub held: Option<Id>,
    pub from: Point,
    pub to: Point,
}

impl Gestures {
    /// Returns the drag that begins with a press on a thing or on the ground.
    pub fn grab(&self, thing: Option<&Id>, at: Point) -> Option<Drag> {
        let held = thing.filter(|id| !self.targets(id).is_empty()).cloned();
        (held.is_some() || self.sides.is_some()).then_some(Drag { held, from: at, to: at })
    }

    fn targets(&self, id: &Id) -> &[Target] {
        self.handles.get(id).map_or(&[], |handle| &handle.targets)
    }

    /// Returns what letting go would do now.
    pub fn target(&self, scene: &Scene, drag: &Drag) -> Option<Target> {
        let target = match &drag.held {
            Some(id) => self.targets(id).iter().find(|target| target.rect.has(drag.to))?.clone(),
            None => Target::running(
                Rect::default(),
                self.sides.as_ref()?.cut(&left_of_line(scene, drag)?),
            ),
        };
        target.msg.is_some().then_some(target)
    }

    /// Returns a halo for each copy of the thing that is pointed at, or else of the chosen one.
    pub fn halos(&self, scene: &Scene, pointed: Option<&Id>) -> Vec<Thing> {
        let subject = pointed.and_then(|id| self.subjects.get(id)).or(self.chosen.as_ref());
        let is_copy = |thing: &&Thing| subject.is_some() && self.subjects.get(&thing.id) == subject;
        let copies = scene.things.iter().filter(is_copy).filter(|thing| thing.flight().is_none());
        let halo = |(at, copy): (usize, &Thing)| {
            let shape = if let Shape::Box(radius) = copy.shape {
                Shape::Box(radius + 3)
            } else {
                Shape::Round
            };
            let rect = copy.rect.grown(if copy.shape == Shape::Cross { 5 } else { 3 });
            Thing::new(Grip::Halo(at).shared(), rect, shape, Style::Line).hue(Hue::You)
        };
        copies.enumerate().map(halo).collect()
    }

    /// Returns what is drawn above the scene during a drag: the targets, the thing in your hand, and its command.
    pub fn trace(&self, scene: &Scene, drag: &Drag) -> Vec<Thing> {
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
            let outline =
                Thing::new(Grip::Halo(at).shared(), target.rect.grown(-1), Shape::Box(10), style);
            outline.hue(Hue::You).caption(0, target.name, Font::Word, Tone::Ink)
        };
        let mut things: Vec<Thing> = targets.enumerate().map(outline).collect();
        things.extend(ghost(scene, drag));
        if let Some(Target { code, .. }) = aim {
            let width = Font::Data.width(&code) + 16;
            let x = drag.to.x.min(scene.width - width / 2).max(width / 2);
            // clear of a finger
            let y = drag.to.y + if drag.to.y < 56 { 56 } else { -42 };
            let label = Thing::new(
                Grip::Code.shared(),
                Rect::around(x, y, width, 24),
                Shape::Box(6),
                Style::Solid,
            );
            things.push(label.caption(0, &code, Font::Data, Tone::Inverse));
        }
        things
    }
}

fn ghost(scene: &Scene, Drag { held, from, to }: &Drag) -> Option<Thing> {
    let id = Grip::Ghost.shared();
    let Some(held) = held else {
        return Some(Thing::curve(id, Route::straight(*from, *to), Style::Heavy).hue(Hue::Alarm));
    };
    let thing = scene.find(held)?.clone();
    let size = if held.what == What::Member { Rect::around(0, 0, 48, 48) } else { thing.rect };
    Some(Thing {
        id,
        rect: Rect::around(to.x, to.y, size.width(), size.height()),
        captions: thing.captions.iter().take(1).map(|it| Caption { y: 0, ..it.clone() }).collect(),
        control: Control::None,
        keywords: String::new(),
        ..thing
    })
}

/// Returns the members on one side of a line, if it crosses at least half of the links between its two sides. A slip of the hand
/// doesn't.
fn left_of_line(scene: &Scene, Drag { from, to, .. }: &Drag) -> Option<Vec<MachineId>> {
    let is_left =
        |a: Point, b: Point, it: Point| (b.x - a.x) * (it.y - a.y) < (b.y - a.y) * (it.x - a.x);
    let members = scene.things.iter().filter(|thing| thing.id.what == What::Member);
    let (left, right): (Vec<&Thing>, Vec<&Thing>) =
        members.partition(|it| is_left(*from, *to, it.rect.middle()));
    let links = left.iter().flat_map(|a| right.iter().map(|b| (a.rect.middle(), b.rect.middle())));
    let crossed = links.filter(|(a, b)| is_left(*a, *b, *from) != is_left(*a, *b, *to)).count();
    let is_meant = 2 * crossed >= left.len() * right.len() && from.steps_to(*to) >= LINE_MIN;
    is_meant.then(|| left.iter().filter_map(|thing| thing.id.member).collect())
}

const LINE_MIN: i32 = 48;
