//! The handles that the ring and the rows share. Each is an element in the scene, and an entry in
//! its [`Gestures`] that says what it does.
//!
//! # How a gesture becomes a command
//!
//! 1. This module adds handles to a scene, and notes in `Gestures` what each tap, key and drop
//!    would send.
//! 2. `views/pictures/player/pointer.rs` looks the pointer up in that table, and draws a drag by
//!    itself.
//! 3. `web/model/src/state/input/gesture.rs` runs the command. Or it changes the `Composer`, which
//!    builds a command from clicks and shows it at the prompt.

mod revision;
mod subjects;

use crate::{
    gesture::{Gesture, Gestures, Handle, Target, Verb},
    options::{HandleVisibility, Options},
    read::{entry::label::Purpose, reply::Reply},
    scene::{
        Control, Element, ElementKind, Font, HandleId, Hue, Id, Point, Rect, Scene, Shape, Style,
        Text, Theme, Tone,
    },
    text::{Words, measure::head},
};
use account::{
    Account,
    answer::Answer,
    cluster::frame::{Frame, MemberView},
};
use engine::{
    base::MachineId,
    sim::{MomentId, timeline::Timeline},
};
pub use subjects::button_name;

/// Adds handles to a scene, and collects what they do.
pub struct HandleBuilder<'a> {
    pub words: Words,
    pub timeline: &'a Timeline,
    pub frame: &'a Frame,
    /// Your next request, if it's about a revision.
    pub pending: Option<(Verb, i64)>,
    /// The member that you've put the plug into.
    plugged: Option<MachineId>,
    /// The member that your requests go to, if that's decided.
    pub endpoint: Option<MachineId>,
    /// In a lesson, the moment at which the step began. Earlier answers belong to other steps.
    pub since: MomentId,
    pub visibility: HandleVisibility,
    pub gestures: Gestures,
}

/// The place at which the plug meets a member, and the area in which it can be dropped for that.
pub struct Socket {
    pub member: MachineId,
    pub at: Point,
    pub area: Rect,
}

impl<'a> HandleBuilder<'a> {
    /// Returns `None` for a picture without handles.
    pub fn new(account: Account<'a>, options: &Options) -> Option<HandleBuilder<'a>> {
        let (handles, pending) = (options.handles?, options.pending);
        let revert = pending.map(|(verb, revision)| Gesture::ChooseRevision(verb, revision));
        Some(HandleBuilder {
            words: options.words,
            timeline: account.timeline,
            frame: account.frame,
            pending,
            plugged: handles.plugged,
            endpoint: options.endpoint,
            since: handles.since,
            visibility: handles.visibility,
            gestures: Gestures { chosen: handles.chosen, revert, ..Gestures::default() },
        })
    }

    /// Adds a handle as a button with this name.
    pub fn add(&mut self, scene: &mut Scene, element: Element, name: &str, handle: Handle) {
        let shy = if self.visibility == HandleVisibility::OnHover { " shy" } else { "" };
        let movable = if handle.targets.is_empty() { "" } else { " movable" };
        let control = if element.control == Control::None {
            Control::Button(name.into())
        } else {
            Control::Pointer
        };
        let hint = if element.captions.is_empty() { name.into() } else { String::new() };
        self.gestures.handles.insert(element.id.clone(), handle);
        let classes = format!("{} grip{shy}{movable}", element.classes);
        scene.add(Element { hint, control, classes, ..element });
    }

    pub fn button(&mut self, scene: &mut Scene, element: Element, name: &str, msg: Gesture) {
        self.add(scene, element, name, Handle { tap: Some(msg), ..Handle::default() });
    }

    /// Adds the plug. Until a member is chosen, it lies at the client's card, if that is beside the stage.
    pub fn plug(&mut self, scene: &mut Scene, mut sockets: Vec<Socket>, card: Option<Point>) {
        let rest = card.map(|card| Point { x: card.x + PLUG_WIDTH / 2, ..card });
        let words = self.words;
        sockets.retain(|socket| self.frame.sides.side_of(socket.member).is_some());
        let at = sockets.iter().position(|socket| Some(socket.member) == self.endpoint);

        let plug_in = |at: usize| Gesture::Plug(sockets.get(at).map(|it| it.member));
        let targets = sockets.iter().enumerate().map(|(at, socket)| Target {
            rect: socket.area,
            msg: Some(plug_in(at)),
            code: format!("--endpoints={}", socket.member),
            ..Target::default()
        });
        // the resting place comes after the last member, and stands for any of them
        let count = sockets.len() + 1;
        let here = self.plugged.and(at).unwrap_or(sockets.len());
        let any = self.plugged.and(rest).map(|rest| Target {
            rect: Rect::around(rest.x, rest.y, REST_SIZE, REST_SIZE),
            msg: Some(plug_in(sockets.len())),
            code: words.handles.any_member.into(),
            ..Target::default()
        });
        let handle = Handle {
            tap: Some(plug_in((here + 1) % count)),
            keys: vec![
                ("ArrowUp", plug_in((here + count - 1) % count)),
                ("ArrowDown", plug_in((here + 1) % count)),
            ],
            targets: any.into_iter().chain(targets).collect(),
        };
        let name = self
            .endpoint
            .map_or(words.handles.loose_plug.into(), |member| words.handles.plug(member));
        let Some(place) = at.map(|at| sockets[at].at).or(rest) else { return };
        let plug = Element {
            style: Style::Solid,
            ..sign(HandleId::Plug.shared(), place, PLUG_WIDTH, PLUG)
        };
        self.add(scene, plug.hue(Hue::You), &name, handle);
    }

    /// Lets a member be dragged: into the `bin`, to the `places` of the others, or `away` from all of them.
    pub fn movable(
        &mut self,
        view: &MemberView,
        bin: Rect,
        places: &[(MachineId, Rect)],
        away: Target,
    ) {
        let sides = &self.frame.sides;
        if sides.side_of(view.id).is_none() || sides.groups.iter().flatten().count() < 2 {
            return;
        }
        let remove = self.frame.changes.remove(view);
        let mut targets = Vec::from_iter(remove.map(|remove| Target {
            name: self.words.stage.remove,
            ..Target::from_commands(bin, Some(vec![remove]))
        }));
        targets.extend(
            places
                .iter()
                .map(|(other, rect)| Target::from_commands(*rect, sides.take(&[view.id], *other))),
        );
        // a labelled target lies above the picture
        let order = if away.name.is_empty() { targets.len() } else { 0 };
        targets.insert(
            order,
            Target { name: away.name, ..Target::from_commands(away.rect, sides.cut(&[view.id])) },
        );
        let keys = [("ArrowUp", -1), ("ArrowDown", 1)].into_iter();
        let keys =
            keys.filter_map(|(key, by)| Some((key, Gesture::Run(sides.shift(view.id, by)?))));
        self.gestures.handles.insert(
            ElementKind::Member.of(view.id),
            Handle { tap: None, keys: keys.collect(), targets },
        );
    }

    /// Returns an earlier answer as a chip around the origin. If `room` is short, the request is left out.
    pub fn reply(&self, reply: &Reply, room: i32) -> Element {
        let text = &self.words.rows;
        let (result, style, hue) = match &reply.answer {
            _ if reply.is_lost => (self.words.handles.lost.into(), Style::Tinted, Hue::Alarm),
            None => (self.words.inside.waiting.into(), Style::Dashed, Hue::Grey),
            Some(answer @ Answer::Failed { .. }) => {
                (text.answer(answer), Style::Tinted, Hue::Alarm)
            }
            Some(answer) => (text.answer(answer), Style::Tinted, Hue::You),
        };
        let line = reply.label.line();
        let is_put = reply.label.purpose == Purpose::Put;
        let long = match reply.reads_at {
            Some(revision) => format!("{line} --rev={revision}"),
            None if reply.is_serializable => format!("{} {line}", text.serializable),
            None if is_put => format!("put {line}"),
            None => line,
        };
        let short = if is_put { "put" } else { &reply.label.top };
        let requests =
            [long.as_str(), if reply.is_serializable { text.serializable } else { short }, short];
        let forms = requests.map(|request| format!("{request}: {result}"));
        let cross = (hue == Hue::Alarm).then(|| "×".to_string());
        let mut forms = forms.into_iter().chain([result.clone()]).chain(cross);
        let form = forms.find(|form| Font::Literal.width(form) + 4 <= room);
        let font = if form.is_some() { Font::Literal } else { Font::Mono };
        let form = form.unwrap_or_else(|| head(&result, room - 12));
        let rect = Rect::around(0, 0, (font.width(&form) + 8).min(room), 16);
        let chip =
            Element::new(HandleId::Reply(reply.began).of(reply.member), rect, Shape::Box(6), style);
        chip.hue(hue).caption(0, &form, font, Tone::Ink)
    }
}

/// Returns a grey symbol that can be hit within a circle of this size.
pub fn sign(id: Id, at: Point, size: i32, path: &'static str) -> Element {
    Element::new(id, Rect::around(at.x, at.y, size, size), Shape::Sign(path), Style::Outlined)
        .hue(Hue::Grey)
}

impl Theme {
    /// Returns the width that a button with these words needs.
    pub fn button_width(&self, words: &str) -> i32 {
        self.width(&Text::words(words).bold()) + 2 * self.padding
    }

    /// Returns a grey button with words.
    pub fn button(&self, id: Id, words: &str, frame: Rect) -> Element {
        self.tile(id, &[Text::words(words).bold()], Style::Plain, frame)
    }
}

/// The side of the square in which the plug can be put back.
const REST_SIZE: i32 = 28;
const PLUG_WIDTH: i32 = 14;
pub const PLUG: &str = "M-4 -6h8q3 0 3 3v6q0 3 -3 3h-8q-3 0 -3 -3v-6q0 -3 3 -3Z";
pub const SCISSORS: &str = "M-3 -4a3 3 0 1 0 0 .1L9 5M-3 4a3 3 0 1 1 0 -.1L9 -5";
