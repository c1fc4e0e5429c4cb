//! The parts of etcd's source in one member. What a request is using is blue and strong, and what it
//! has passed stays blue.

mod layout;
mod request;

use crate::{
    layouts::LayoutHints,
    read::{Capacity, Rows, Source, disks::Disks},
    scene::{
        Anchor, CubicBezier, Element, Flight, Hue, Id, Layer, Rect, Scene, Shape, Style, Text,
        Theme, Tone,
    },
    widgets::{Member, Painter, detail_id},
};
use crate::{
    read::modules::{APPLIERS, Channel, Leg, Module, Modules, Verdict},
    text::Words,
};
use engine::base::MachineId;
use layout::Layout;

/// Each card with its name in etcd.
const CARDS: [(Module, &str); 10] = [
    (Module::Api, "gRPC"),
    (Module::Server, "EtcdServer"),
    (Module::Raft, "etcd-io/raft"),
    (Module::RaftNode, "raftNode"),
    (Module::Wal, "member/wal"),
    (Module::Transport, "rafthttp"),
    (Module::Peers, ""),
    (Module::Appliers, "applierV3"),
    (Module::Store, "treeIndex"),
    (Module::Database, "BoltDB"),
];

/// The arrows, with the names that two of them have in etcd. An answer turns an arrow around.
const LINKS: [([Module; 2], &str); 13] = [
    ([Module::Client, Module::Api], ""),
    ([Module::Api, Module::Server], ""),
    ([Module::Server, Module::Raft], "Propose"),
    ([Module::Raft, Module::RaftNode], "Ready"),
    ([Module::RaftNode, Module::Wal], ""),
    ([Module::RaftNode, Module::Transport], ""),
    ([Module::Transport, Module::Raft], ""),
    ([Module::RaftNode, Module::Appliers], ""),
    ([Module::RaftNode, Module::Server], ""),
    ([Module::Appliers, Module::Server], ""),
    ([Module::Appliers, Module::Store], ""),
    ([Module::Server, Module::Store], ""),
    ([Module::Store, Module::Database], ""),
];

const CHANNELS: [(Channel, &str); 3] =
    [(Channel::Stream, "stream"), (Channel::Pipeline, "pipeline"), (Channel::Snapshot, "snapshot")];

/// The figure draws no log and no store.
const CAPACITY: Capacity = Capacity { indexes: 4, revisions: 4, fold_step: 1, has_one_key: true };

/// Returns the height of the stage that the figure asks for.
pub fn height(theme: &Theme, width: i32) -> i32 {
    Layout::figure_height(theme, width)
}

pub fn draw(
    words: Words,
    source: &Source,
    hints: &LayoutHints,
    disks: &mut Disks,
) -> (Rows, Scene) {
    let rows = Rows::read(source, CAPACITY, disks);
    let layout = Layout::new(&hints.theme, hints.stage);
    let (width, height) = hints.stage.union(layout.whole).size();
    let mut scene = Scene { width, height, elements: Vec::new() };
    let Some(opened) = source.opened else { return (rows, scene) };

    let began = opened.story.map(|(story, _)| story.id);
    let request = rows.request.as_ref().filter(|it| Some(it.began) == began);
    let modules = Modules::new(source.timeline, opened.member, opened.story);
    let drawing = Drawing {
        words,
        painter: Painter { theme: layout.theme, words, names: &request::short_names(request) },
        small: layout.theme.with_type_size(layout.theme.type_size * 7 / 8),
        source,
        member: opened.member,
        layout: &layout,
        modules: &modules,
    };

    drawing.links(&mut scene);
    drawing.wires(&mut scene);
    for (module, name) in CARDS {
        drawing.card(&mut scene, module, name);
    }
    drawing.transfer(&mut scene);
    if let Some(row) = rows.row(opened.member) {
        let member =
            Member { has_crown: rows.has_roles(), ..Member::button(drawing.painter.words, row) };
        member.draw(&drawing.painter, &mut scene, layout.circle());
    }
    drawing.client(&mut scene, request);
    if let Some(request) = request {
        drawing.cargo(&mut scene, request);
    }
    (rows, scene)
}

/// How much a module, an arrow or an applier has to do with the request.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Use {
    Never,
    Earlier,
    Now,
}

struct Drawing<'a> {
    painter: Painter<'a>,
    words: Words,
    /// The type of the appliers and the channels.
    small: Theme,
    source: &'a Source<'a>,
    member: MachineId,
    layout: &'a Layout,
    modules: &'a Modules,
}

impl Drawing<'_> {
    fn id(&self, layer: Layer, name: &str, nth: usize) -> Id {
        detail_id(layer, name, nth).of(self.member)
    }

    fn use_of(&self, is_used: impl Fn(&Leg) -> bool) -> Use {
        match self.modules.legs.iter().rev().position(is_used) {
            Some(0) => Use::Now,
            Some(_) => Use::Earlier,
            None => Use::Never,
        }
    }

    fn links(&self, scene: &mut Scene) {
        let theme = &self.small;
        for (nth, ([from, to], name)) in LINKS.into_iter().enumerate() {
            let takes = |link| self.use_of(|leg| leg.links().any(|it| it == link));
            let (link, used) = match takes([to, from]) {
                Use::Now => ([to, from], Use::Now),
                Use::Earlier | Use::Never => ([from, to], takes([from, to])),
            };
            let course = self.layout.course(link);
            let (start, end) = (course[0], course[1]);
            scene.add(line(self.id(Layer::Lines, "link", nth), Shape::Connector(course), used));

            // a read asks for its index on the same way, and proposes nothing
            let name = if self.modules.is_read() && to == Module::Raft { "" } else { name };
            let (frame, anchor) = if start.y == end.y {
                (Rect::between(start.x, end.x, start.y - theme.margin, 0), Anchor::Middle)
            } else {
                let left = self.layout.card(from).left;
                (Rect::between(left, start.x - theme.gap, start.y + theme.padding, 0), Anchor::End)
            };
            let tone = if used == Use::Now { Tone::Hue } else { Tone::Muted };
            let name = theme.fit([Text::literal(name).tone(tone)], frame.width());
            let id = self.id(Layer::Elements, "link name", nth);
            scene.add(theme.label(id, &name, frame, anchor).hue(Hue::You));
        }
    }

    /// Draws a wire from each channel to the peers.
    fn wires(&self, scene: &mut Scene) {
        let inwards = self.use_of(|leg| leg.route.starts_with(&[Module::Peers, Module::Transport]));
        let (is_incoming, has_received) = (inwards == Use::Now, inwards != Use::Never);
        for (channel, _) in CHANNELS {
            let [near, far] = self.layout.wire(channel);
            let shape = match self.modules.channel == Some(channel) {
                true if is_incoming => Shape::Connector(vec![far, near]),
                true => Shape::Connector(vec![near, far]),
                false => Shape::Curve(CubicBezier::straight(near, far)),
            };
            let used = if self.modules.uses(channel) {
                Use::Now
            } else if channel == Channel::Stream && has_received {
                Use::Earlier
            } else {
                Use::Never
            };
            scene.add(line(self.id(Layer::Lines, "wire", channel as usize), shape, used));
        }
    }

    fn card(&self, scene: &mut Scene, module: Module, name: &str) {
        let (theme, rect) = (&self.layout.theme, self.layout.card(module));
        let is_busy =
            matches!(module, Module::Transport | Module::Peers) && self.modules.transfer.is_some();
        let (style, hue) = match if is_busy { Use::Now } else { self.use_of(|it| it.has(module)) } {
            Use::Now => (Style::Bold, Hue::You),
            Use::Earlier => (Style::Outlined, Hue::You),
            // they aren't a part of this member
            Use::Never if module == Module::Peers => (Style::Hollow, Hue::Grey),
            Use::Never => (Style::Card, Hue::Grey),
        };
        let id = self.id(Layer::Frames, "module", module as usize);
        let mut card = Element::new(id, rect, Shape::Box(theme.card_radius), style).hue(hue);

        let title = Text::words(self.words.modules.name(module)).bold();
        let (note, alias) = self.note(module);
        let note = theme
            .fit(note.into_iter().chain([Text::literal(name).tone(Tone::Muted)]), rect.width());
        let chips = self.chips(module);
        let lines = if chips.is_empty() || self.layout.is_narrow {
            vec![title, note]
        } else {
            vec![title + note]
        };

        let height = theme.line_height * lines.len() as i32;
        let mut rest =
            if chips.is_empty() { rect.with_height(height) } else { rect.expand(-theme.gap) };
        if !chips.is_empty() {
            rest.take_top(theme.stroke);
        }
        for line in &lines {
            card = theme.write(card, line, rest.take_top(theme.line_height), Anchor::Middle);
        }
        scene.add(card.aliases(alias).classes("module"));
        self.add_chips(scene, module, &chips, rest);
    }

    /// Returns the wordings that take the place of a card's name in etcd, and what a lesson finds them by.
    fn note(&self, module: Module) -> (Vec<Text>, Option<String>) {
        let (text, modules) = (&self.words.modules, self.modules);
        let blue = |text: Text| vec![text.tone(Tone::Hue)];
        match (module, modules.index, modules.revision, &modules.transfer) {
            (Module::Raft, Some(index), ..) => {
                (blue(Text::words(text.entry(index))), Some(format!("entry {index}")))
            }
            (Module::Database, _, Some(revision), _) => {
                (blue(Text::literal(format!("revision {revision}"))), Some(format!("{revision}.0")))
            }
            (Module::Peers, .., Some(transfer)) => {
                let count = Text::words(text.heartbeats(transfer.heartbeats)).tone(Tone::Hue);
                (vec![Text::literal(format!("{}:", transfer.peer)) + count.clone(), count], None)
            }
            (Module::Peers, ..) => {
                let others = self.source.frame.members.iter().filter(|it| it.id != self.member);
                let names = others.map(|it| Text::literal(it.id).tone(Tone::Muted));
                (vec![names.fold(Text::default(), |all, name| all + name)], None)
            }
            _ => (Vec::new(), None),
        }
    }

    /// Returns the name, the style and the hue of each applier, or of each channel.
    fn chips(&self, module: Module) -> Vec<(&'static str, Style, Hue)> {
        let look = |name, verdict| match verdict {
            Verdict::Unasked => (name, Style::Soft, Hue::Grey),
            Verdict::Passed => (name, Style::Outlined, Hue::You),
            Verdict::Refused => (name, Style::Solid, Hue::Alarm),
        };
        if module == Module::Appliers {
            APPLIERS.map(|(name, gate)| look(name, self.modules.verdict(gate))).into()
        } else if module == Module::Transport {
            let verdict =
                |it| if self.modules.uses(it) { Verdict::Passed } else { Verdict::Unasked };
            CHANNELS.map(|(channel, name)| look(name, verdict(channel))).into()
        } else {
            Vec::new()
        }
    }

    /// Puts them into a row, or on a phone into a column.
    fn add_chips(
        &self,
        scene: &mut Scene,
        module: Module,
        chips: &[(&str, Style, Hue)],
        frame: Rect,
    ) {
        let theme = &self.small;
        let is_chain = module == Module::Appliers && !self.layout.is_narrow;
        let width = |name| theme.width(&Text::literal(name));
        let spare = frame.width() - chips.iter().map(|(name, ..)| width(*name)).sum::<i32>();
        let mut rest = frame;
        for (at, &(name, style, hue)) in chips.iter().enumerate() {
            let mut cell = if self.layout.is_narrow {
                frame.row(at, chips.len()).shrink_x(theme.gap)
            } else {
                rest.take_left(width(name) + spare / chips.len() as i32)
            };
            if is_chain && at > 0 {
                let between = Rect::between(cell.left, cell.left, cell.center_y(), 0);
                let id = self.id(Layer::Badges, "chain", at);
                scene.add(theme.label(
                    id,
                    &Text::literal("›").tone(Tone::Muted),
                    between,
                    Anchor::Middle,
                ));
            }
            cell = cell.shrink_x(if is_chain { theme.gap } else { theme.stroke / 2 });

            let rect = cell.with_height(theme.chip_height.min(cell.height() - theme.stroke));
            let text =
                Text::literal(name).tone(if hue == Hue::Grey { Tone::Muted } else { Tone::Hue });
            scene.add(theme.tile(self.id(Layer::Elements, name, 0), &[text], style, rect).hue(hue));
        }
    }

    /// Draws a snapshot as a drum on its wire, and the messages that overtake it as dots.
    fn transfer(&self, scene: &mut Scene) {
        let theme = &self.layout.theme;
        for message in self.modules.transfer.iter().flat_map(|it| &it.messages) {
            let (shape, side) = match message.channel {
                Channel::Snapshot => (Shape::Drum, theme.glyph),
                Channel::Stream | Channel::Pipeline => (Shape::Round, theme.dot),
            };
            let [mut near, mut far] = self.layout.wire(message.channel);
            near.y += side / 2;
            far.y -= side / 2;
            let way = if message.is_outgoing { vec![near, far] } else { vec![far, near] };

            let id = self.id(Layer::Badges, "message", message.packet as usize);
            let element = Element::new(id, Rect::square(near, side), shape, Style::Solid);
            let flight = Flight { way, sent: message.sent, due: message.due };
            scene.add(
                element.hue(Hue::You).classes("drum").flying(flight, self.source.timeline.now()),
            );
        }
    }
}

fn line(id: Id, shape: Shape, used: Use) -> Element {
    let (style, hue) = match used {
        Use::Now => (Style::Line, Hue::You),
        Use::Earlier => (Style::Thin, Hue::You),
        Use::Never => (Style::Thin, Hue::Grey),
    };
    Element::new(id, Rect::default(), shape, style).hue(hue)
}
