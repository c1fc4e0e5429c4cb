//! The lanes of random runs, checked against a second world that sees every packet's body.

use super::{DESKTOP, PHONE, assert_legible, draw};
use crate::support::random_run::{at_moments_of_run, runs};
use engine::{
    base::Time,
    etcd::raft::MessageType,
    sim::{Body, Event, Packet, PacketId, Peer, timeline::Timeline},
};
use figures::{
    layouts::lanes::chart::Chart,
    read::{
        intent::Phrase,
        lanes::{
            LanesChoice, LanesView, Scope,
            message::{Emphasis, Gist},
        },
    },
    scene::{ElementKind, Point, Scene, Shape, Theme},
};
use model::{present::stage::recording, text::Words};
use std::collections::BTreeMap;

/// Lets a copy catch up with a run, and notes each packet as it was sent.
fn packets(timeline: &Timeline, copy: &mut Timeline, all: &mut BTreeMap<PacketId, Packet>) {
    while copy.cursor() < timeline.head() {
        match timeline.acts().iter().find(|it| it.moment == copy.cursor() + 1) {
            Some(act) => _ = copy.act_at(act.at, act.action.clone()),
            None => _ = copy.step(),
        }
        assert_eq!(copy.moments().last(), timeline.moment(copy.cursor()));
        for packet in copy.world().packets().chain(copy.world().held()) {
            all.entry(packet.id).or_insert_with(|| packet.clone());
        }
    }
}

fn says(packet: &Packet, gist: Gist) -> bool {
    let (Body::Raft(body) | Body::Snapshot { message: body, .. }) = &packet.body else {
        return false;
    };
    let is = |kind| body.msg_type == kind;
    match gist {
        Gist::Proposal => is(MessageType::Prop),
        Gist::Entries { first, last } => body.entries.iter().map(|it| it.index).eq(first..=last),
        Gist::Committed(index) => body.commit >= index,
        Gist::Probe(index) | Gist::ReadIndex(index) => body.index == index,
        Gist::HigherTerm(term) => body.term == term,
        Gist::Phrase(Phrase::No | Phrase::Mismatch) => body.reject,
        Gist::Phrase(Phrase::Yes) => !body.reject,
        Gist::Phrase(Phrase::Stored) => !body.reject && body.index > 0,
        Gist::Phrase(Phrase::StillLeader) => !body.context.is_empty(),
        Gist::Phrase(Phrase::Vote) => is(MessageType::Vote),
        Gist::Phrase(Phrase::PreVote) => is(MessageType::PreVote),
        Gist::Phrase(Phrase::AskReadIndex) => is(MessageType::ReadIndex),
        Gist::Phrase(Phrase::Snapshot) => is(MessageType::Snap),
        Gist::Phrase(Phrase::TakeOver) => is(MessageType::TimeoutNow),
        Gist::Phrase(_) => false,
    }
}

/// Checks each arrow against its packet, and returns how many had both ends in sight.
fn check_arrows(
    view: &LanesView,
    scene: &Scene,
    packets: &BTreeMap<PacketId, Packet>,
    context: &str,
) -> usize {
    let mut chart = Chart::new(
        Words::EN.pictures(),
        Chart::theme_for(Theme::estimated(), scene.width),
        (scene.width, scene.height),
    );
    for peer in &view.lanes {
        if let Peer::Client(client) = peer {
            chart.make_room_for(*client, &view.names);
        }
    }
    let is_at = |point: Point, peer: Peer, at: Time| {
        let name = peer.to_string();
        let lane = scene
            .elements
            .iter()
            .find(|it| {
                it.texts().eq([name.as_str()])
                    || it.classes == "client" && it.aliases.contains(&name)
            })
            .expect("its lane");
        point.x == chart.x(view.scale.share(at))
            && (point.y - lane.text_places().next().expect("its figure").center_y()).abs()
                <= chart.theme.button_height / 2
    };

    let mut whole = 0;
    for element in scene.elements.iter().filter(|it| it.classes == "arrow") {
        let (ElementKind::Detail { nth, .. }, Shape::Arrow(route) | Shape::Curve(route)) =
            (&element.id.kind, &element.shape)
        else {
            panic!("{element:?}")
        };
        let packet = &packets[&(*nth as PacketId)];
        let message = view.messages.iter().find(|it| it.packet == packet.id).unwrap();
        let has_start = view.scale.window.contains(packet.sent);
        assert!(
            !has_start || is_at(route.from, packet.from, packet.sent),
            "{context}: {route:?} for {message:?}"
        );

        if let Shape::Arrow(_) = element.shape {
            let arrival = view.run.timeline.moment(message.ended().unwrap()).unwrap();
            assert!(
                matches!(arrival.event, Event::Deliver { packet: id, .. } if id == packet.id),
                "{context}"
            );
            assert!(is_at(route.to, packet.to, arrival.at), "{context}: the end of {packet:?}");
            whole += usize::from(has_start);
        }
        if message.emphasis == Emphasis::Major
            && let Some(gist) = view.gist(message)
        {
            assert!(says(packet, gist), "{context}: {gist:?} for {message:?}, {packet:?}");
        }
    }
    whole
}

#[test]
fn every_arrow_is_a_recorded_message_and_no_label_covers_another() {
    let mut arrows = 0;
    for number in 0..runs() {
        let (mut copy, mut all, mut look) = (None, BTreeMap::new(), 0);
        at_moments_of_run(number, |lab| {
            let timeline = lab.timeline();
            packets(
                timeline,
                copy.get_or_insert_with(|| Timeline::new(timeline.scenario().clone())),
                &mut all,
            );

            look += 1;
            let scope = if look % 11 == 0 { Scope::WholeRun } else { Scope::Latest };
            let mut state =
                LanesChoice { scope, shows_others: look % 7 == 0, ..LanesChoice::default() };
            if look % 5 == 0 {
                state.zoom = LanesView::new(recording(lab), &state).scale.zoomed(None);
            }

            let (view, context) =
                (LanesView::new(recording(lab), &state), format!("run {number}, look {look}"));
            let [size, other] = if look % 3 == 0 { [PHONE, DESKTOP] } else { [DESKTOP, PHONE] };
            let scene = draw(Words::EN, &view, size);
            arrows += check_arrows(&view, &scene, &all, &context);
            assert_legible(&scene, &context);
            assert_legible(&draw(Words::chinese(), &view, other), &context);
        });
    }
    assert!(arrows > 10_000, "{arrows}");
}
