//! Compares what only the ring draws with the engine.

use super::{
    legible::{covered, faults, labels_below_messages},
    text, truth,
};
use engine::{
    etcd::raft::{Message, MessageType},
    sim::{Body, PacketId, Peer, World, timeline::Timeline},
};
use figures::{
    Picture,
    read::{Rows, entry::label::PETS, intent::Phrase},
    scene::{Element, ElementKind, PointF, Ring, Scene},
    text::Words,
};

/// Checks what only the ring draws. `truth` checks the parts that it shares with the rows.
fn is_true(words: Words, world: &World, rows: &Rows, scene: &Scene, element: &Element) -> bool {
    let server = element.id.member.and_then(|id| world.machine(id)?.server.as_ref());
    let number = || text(element).replace(|it: char| !it.is_ascii_digit(), "");
    match (&element.id.kind, server) {
        (&ElementKind::Ring(Ring::Packet(id)), _) => {
            is_true_message(words, world, scene, element, id)
        }
        (ElementKind::Term, Some(server)) => number() == server.term().to_string(),
        (ElementKind::Value(key), Some(server)) => {
            let store = server.store();
            let row = store
                .key_index(key)
                .filter(|it| it.is_live())
                .and_then(|it| store.row(it.modified()));
            row.is_none_or(|row| {
                element.aliases.contains(&String::from_utf8_lossy(&row.kv.value).into())
            })
        }
        (ElementKind::Yes(_, voter), _) => {
            let tally = element.id.member.and_then(|id| rows.row(id)?.tally.as_ref());
            tally.is_some_and(|it| it.yes.contains(voter))
        }
        _ => true,
    }
}

/// A message flies from its sender straight towards its receiver, and never beyond a tear.
fn is_true_message(
    words: Words,
    world: &World,
    scene: &Scene,
    element: &Element,
    id: PacketId,
) -> bool {
    let Some(packet) = world.packets().chain(world.held()).find(|it| it.id == id) else {
        return false;
    };
    if let Body::Raft(message) = &packet.body
        && !fits(words, &text(element), message)
    {
        return false;
    }
    let (Peer::Member(from), Peer::Member(to), Some(flight)) =
        (packet.from, packet.to, element.flight())
    else {
        return true;
    };
    let [sender, receiver] = [from, to].map(|id| {
        PointF::from(scene.find(&ElementKind::Member.of(id)).expect("a circle").rect.center())
    });
    let (start, end) = (flight.at(0.0), flight.at(1.0));

    let detour = sender.distance(start) + start.distance(end) + end.distance(receiver)
        - sender.distance(receiver);
    // a snapshot travels beside its link
    let tolerance = if matches!(packet.body, Body::Snapshot { .. }) { 40.0 } else { 16.0 };
    let mut sheets = scene.elements.iter().filter(|it| matches!(it.id.kind, ElementKind::Sheet(_)));
    let has_crossed =
        sheets.any(|it| it.rect.contains(end.round()) && !it.rect.contains(sender.round()));
    (flight.sent, flight.due) == (packet.sent, packet.due) && detour < tolerance && !has_crossed
}

/// Returns true if these are the words of one sign for each entry, in their order.
fn shows_each(words: Words, said: &str, message: &Message) -> bool {
    let signs = message.entries.iter().map(|entry| {
        let has = |pet: &&str| entry.data.windows(pet.len()).any(|it| it == pet.as_bytes());
        if entry.data.is_empty() {
            words.rows.begins
        } else {
            PETS.into_iter().find(has).unwrap_or("del")
        }
    });
    said == Vec::from_iter(signs).join(" ")
}

fn fits(words: Words, said: &str, message: &Message) -> bool {
    let says = |phrase| said == words.ring.phrase(phrase);
    let asks = |phrase| says(phrase) || said == "?";
    let is_read = message.read_number().is_some();
    match (message.msg_type, message.reject) {
        _ if said.is_empty() => true,
        (MessageType::PreVote, _) => asks(Phrase::PreVote),
        (MessageType::Vote, _) => asks(Phrase::Vote),
        (MessageType::PreVoteResp | MessageType::VoteResp, is_no) => {
            says(if is_no { Phrase::No } else { Phrase::Yes })
        }
        (MessageType::Heartbeat, _) => {
            if is_read {
                asks(Phrase::StillLeader)
            } else {
                says(Phrase::Heartbeat)
            }
        }
        (MessageType::HeartbeatResp, _) => is_read && says(Phrase::Yes),
        (MessageType::ReadIndex, _) => says(Phrase::AskReadIndex),
        (MessageType::ReadIndexResp, _) => said.ends_with(&message.index.to_string()),
        (MessageType::AppResp, is_no) => {
            says(if is_no { Phrase::Mismatch } else { Phrase::Stored })
        }
        (MessageType::App | MessageType::Prop, _) => match message.entries.len() {
            0 => says(Phrase::Committed),
            1 => !says(Phrase::Committed),
            count => said == words.ring.entries(count) || shows_each(words, said, message),
        },
        _ => false,
    }
}

pub fn flaws(
    words: Words,
    timeline: &Timeline,
    Picture { rows, scene, .. }: &Picture,
) -> Vec<String> {
    let wrong =
        scene.elements.iter().filter(|it| !is_true(words, timeline.world(), rows, scene, it));
    let wrong = wrong.map(|element| format!("{} is false: {}", element.id, text(element)));
    [
        faults(scene),
        covered(scene),
        labels_below_messages(scene),
        truth::lies(timeline, rows, scene),
        wrong.collect(),
    ]
    .concat()
}
