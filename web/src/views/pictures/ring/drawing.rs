//! The ring as a scene, and what a click on its elements selects.

use super::layout::Layout;
use crate::views::pictures::{pace::Playing, player::Player};
use engine::sim::{PacketId, Peer};
use model::{
    present::cluster::frame::Frame,
    scene::{ElementKind, Id, Ring, Scene},
    state::{lab::Selection, msg::Msg},
    text::Words,
};

use yew::prelude::*;

/// What the ring is drawn from.
pub struct Drawing<'a> {
    pub words: Words,
    pub frame: &'a Frame,
    pub layout: &'a Layout,
    pub selection: Selection,
    /// The messages that are blue.
    pub followed: &'a [PacketId],
}

impl<'a> Drawing<'a> {
    pub fn new(words: Words, frame: &'a Frame, layout: &'a Layout) -> Drawing<'a> {
        let followed = frame.open.as_ref().map_or(&[][..], |request| &request.packets);
        Drawing { words, frame, layout, selection: Selection::Nothing, followed }
    }

    pub fn scene(&self) -> Scene {
        let mut scene = Scene {
            width: self.layout.width as i32,
            height: self.layout.height as i32,
            elements: Vec::new(),
        };
        self.links(&mut scene);
        for client in &self.frame.clients {
            self.client(&mut scene, client);
        }
        for member in &self.frame.members {
            if let Some(at) = self.layout.place(Peer::Member(member.id)) {
                self.member(&mut scene, member, at);
            }
        }
        self.cards(&mut scene);
        self.packets(&mut scene);
        scene
    }
}

/// A ring without handles in its player.
pub fn picture(words: Words, playing: Playing, select: &Callback<Selection>) -> Html {
    let Playing { scene, pace, timing, .. } = playing;
    html! { <Player {scene} name={words.stage.title} {pace} {timing} choose={select.reform(selection)} /> }
}

/// Returns what a click on an element of the ring does.
pub fn click(id: Id) -> Msg {
    let selection = selection(id);
    if let Selection::Member(member) = selection {
        Msg::MemberMenu(Some(member))
    } else {
        Msg::Select(selection)
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "only these elements are controls")]
fn selection(Id { member, kind }: Id) -> Selection {
    match kind {
        ElementKind::Ring(Ring::Link(a, b) | Ring::Pipeline(a, b)) => Selection::Link(a, b),
        ElementKind::Ring(Ring::Card(client)) => Selection::Client(client),
        ElementKind::Message(packet) => Selection::Packet(packet),
        _ => member.map_or(Selection::Nothing, Selection::Member),
    }
}
