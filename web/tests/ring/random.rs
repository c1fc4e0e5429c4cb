//! At random moments and in every size, the ring agrees with the engine, and nothing covers a card or a label.

use super::{LAPTOP, picture, text};
use crate::{
    rows::{faults, random_fault_or_line, truth},
    support::random_run::{at_moments_of_run, runs},
};
use engine::{
    base::{MachineId, Rng},
    etcd::raft::{Message, MessageType},
    sim::{Body, PacketId, Peer, Scenario, World, timeline::Timeline},
};
use figures::{
    Picture,
    read::{Rows, entry::label::PETS, intent::Phrase},
    scene::{Element, ElementKind, Inner, PointF, Rect, Ring, Scene, StorePart},
};
use model::{
    state::lab::{Lab, newest},
    text::Words,
};
use std::collections::BTreeSet;

/// A laptop, a slide, beside a lesson, a tablet, above the terminal, a comparison, a phone, and a small frame.
const ROOMS: [(i32, i32); 8] =
    [LAPTOP, (545, 450), (812, 556), (636, 604), (994, 280), (497, 440), (374, 500), (380, 290)];

/// Returns a sentence for each pair of cards, circles, notes and tags that overlap.
fn covered(scene: &Scene) -> Vec<String> {
    let is_box = |it: &&Element| {
        it.id.kind.is_tally()
            || matches!(it.id.kind, ElementKind::Request(_)) && it.shape.has_size()
            || matches!(
                it.id.kind,
                ElementKind::Member
                    | ElementKind::Verdict(_)
                    | ElementKind::Ring(Ring::Card | Ring::Client(_) | Ring::Dropped)
                    | ElementKind::Store(StorePart::Card)
                    | ElementKind::Inner(Inner::Watcher(_) | Inner::Lease(_))
            )
    };
    let boxes = Vec::from_iter(scene.elements.iter().filter(is_box));
    let pairs = boxes
        .iter()
        .enumerate()
        .flat_map(|(at, one)| boxes[..at].iter().map(move |other| (one, other)));
    let is_own_card = |card: &Element, circle: &Element| {
        card.id.kind == ElementKind::Ring(Ring::Card)
            && circle.id.kind == ElementKind::Member
            && card.id.member == circle.id.member
    };
    let pairs =
        pairs.filter(|(one, other)| one.rect.intersects(other.rect) && !is_own_card(other, one));
    pairs.map(|(one, other)| format!("{} covers {}", one.id, other.id)).collect()
}

/// Returns a sentence for each label that a message covers anywhere on its way.
fn labels_below_messages(scene: &Scene) -> Vec<String> {
    let is_message = |it: &&Element| matches!(it.id.kind, ElementKind::Ring(Ring::Packet(_)));
    let (messages, resting): (Vec<_>, Vec<_>) = scene.elements.iter().partition(is_message);
    let mut found = Vec::new();
    for message in messages {
        let (width, height) = message.rect.size();
        let way = message.flight().into_iter().flat_map(|flight| {
            (0..=100).map(|percent| flight.way.at(f64::from(percent) / 100.0).round())
        });
        let places = Vec::from_iter(
            way.map(|it| Rect::around(it.x, it.y, width, height)).chain([message.rect]),
        );
        let is_covered = |it: &&&Element| {
            it.text_places().any(|text| places.iter().any(|it| it.intersects(text)))
        };
        found.extend(
            resting.iter().filter(is_covered).map(|it| format!("{} covers {}", message.id, it.id)),
        );
    }
    found
}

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
    let (start, end) = (flight.way.at(0.0), flight.way.at(1.0));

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

fn flaws(words: Words, timeline: &Timeline, Picture { rows, scene, .. }: &Picture) -> Vec<String> {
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

#[test]
fn the_ring_is_whole_and_true_in_random_runs() {
    let mut found = BTreeSet::new();
    let mut seen = BTreeSet::new();
    for seed in 0..sweep::size(9, 36) {
        let mut rng = Rng::stream(seed, "ring", 0);
        let members = 1 + seed % 9;
        let usual = newest(members, seed);
        let tiny = Scenario { snapshot_count: 30, catch_up_entries: 2, ..usual.clone() };
        let mut lab = Lab::paused(Timeline::new(if seed % 2 == 0 { tiny } else { usual }));
        lab.run_to_end("run until leader");

        for _ in 0..28 {
            lab.run_to_end(&random_fault_or_line(&mut rng, members));
            for most_ms in [50, 80, 900] {
                lab.run_to_end(&format!("run {}ms", 1 + rng.below(most_ms)));
                let words = if rng.below(2) == 0 { Words::EN } else { Words::chinese() };
                let room = ROOMS[rng.below(8) as usize];
                let picture = picture(words, lab.timeline(), room);
                let place = format!("seed {seed}, moment {}, {room:?}", lab.timeline().cursor());
                found.extend(
                    flaws(words, lab.timeline(), &picture)
                        .first()
                        .map(|it| format!("{it} ({place})")),
                );
                seen.extend(picture.scene.elements.iter().map(|it| it.id.to_string()));
            }
        }
    }
    assert!(found.is_empty(), "{}: {:#?}", found.len(), Vec::from_iter(found.iter().take(60)));
    for kind in "Entry Drum Change Revision Tally Yes Packet Lost Tear Verdict Watcher Lease Client"
        .split(' ')
    {
        assert!(seen.iter().any(|id| id.contains(kind)), "no run drew a {kind}");
    }
}

#[test]
fn the_leader_has_its_store_and_its_tally_in_every_seat() {
    for members in 1..=9 {
        let mut lab = Lab::paused(Timeline::new(newest(members, 7)));
        lab.run_to_end("run until leader; run 1s");
        for leader in (1..=members).map(MachineId) {
            let id = lab.timeline().world().member_at(leader);
            lab.run_to_end(&format!(
                "move-leader {id:x}; run 500ms; put pet cat --endpoints={leader}"
            ));
            assert_eq!(lab.timeline().world().leader(), Some(leader));

            for room in ROOMS {
                let picture = picture(Words::EN, lab.timeline(), room);
                let place = format!("{leader} of {members} in {room:?}");
                assert_eq!(flaws(Words::EN, lab.timeline(), &picture), [""; 0], "{place}");
                let own =
                    || picture.scene.elements.iter().filter(|it| it.id.member == Some(leader));
                assert!(own().any(|it| it.id.kind.is_tally()), "{place}");
                assert!(
                    own().any(|it| matches!(it.id.kind, ElementKind::Generation { .. })),
                    "{place}"
                );
            }
        }
    }
}

/// These runs also add and remove members, wipe disks and restore backups.
#[test]
fn every_member_has_its_circle_after_any_fault() {
    for number in 0..runs() {
        let mut rng = Rng::stream(number, "ring", 0);
        at_moments_of_run(number, |lab| {
            if !rng.chance(100) {
                return;
            }
            let room = if rng.chance(200) { (0, 0) } else { ROOMS[rng.below(8) as usize] };
            let Picture { scene, .. } = picture(Words::EN, lab.timeline(), room);
            let ids = BTreeSet::from_iter(scene.elements.iter().map(|element| &element.id));
            assert_eq!(ids.len(), scene.elements.len(), "run {number}");
            for machine in lab.timeline().world().machines().filter(|it| it.is_up()) {
                assert!(ids.contains(&ElementKind::Member.of(machine.id)), "run {number}");
            }
        });
    }
}
