//! How messages move at Auto speed, in the scenes that the player gets.

use crate::support::tab::Tab;
use account::Motion;
use engine::sim::{Event, PacketId};
use figures::scene::{Element, ElementKind, Ring};
use model::{
    state::{
        msg::Msg,
        ui::{Room, level::Level},
    },
    text::Words,
};
use std::collections::BTreeMap;
use web::views::pictures::pace::{Pacer, Screen};

const LOOK_MS: f64 = 50.0;
/// A message whose whole way would take longer than this seems to stand still.
const STANDSTILL_MS: f64 = 6000.0;

/// For how many real milliseconds a message with words was seen to move, and to hang on its way.
#[derive(Clone, Default, Debug)]
struct Sighting {
    words: String,
    moving_ms: f64,
    hanging_ms: f64,
}

/// Types the last of these lines and watches the ring. LEADER and F1 to F4 are the first leader and its followers.
fn film(seed: u64, lines: &str) -> (Tab, BTreeMap<PacketId, Sighting>) {
    let mut tab = Tab::open("");
    tab.send(Msg::Resize(Room::new(1020, 560)));
    tab.script(&format!(
        "cluster 5 --seed={seed} --version=3.7; run until leader; run 6s; put pet cat; run 300ms"
    ));
    tab.send(Msg::Show(Level::Cluster));
    let world = tab.state.stage.lab.timeline().world();
    let leader = world.leader().expect("a leader");
    let mut lines = lines.replace("LEADER", &leader.to_string());
    for (follower, number) in world.machine_ids().filter(|it| *it != leader).zip(1..) {
        lines = lines.replace(&format!("F{number}"), &follower.to_string());
    }
    let (setup, line) = lines.rsplit_once("; ").expect("two lines");
    tab.script(setup);
    tab.type_line(line);
    // while the picture makes room for an action, nothing travels
    tab.wait(600.0);

    let mut seen = BTreeMap::<PacketId, Sighting>::new();
    for _ in 0..800 {
        if tab.state.stage.lab.clock.playback.motion() == Motion::Usual {
            break;
        }
        let screen = Screen { real_ms: 0.0, allows_motion: true };
        let playing =
            Pacer::default().show_on(screen, Words::EN, tab.picture().scene, &tab.state.stage);
        for element in playing.scene.elements.iter().filter(|it| !it.captions.is_empty()) {
            let Some((id, flight)) = packet(element).zip(element.flight()) else { continue };
            let sighting = seen.entry(id).or_default();
            sighting.words = element.texts().collect();
            let whole_ms = flight.due.since(flight.sent).us() as f64 / 1000.0 / playing.timing.rate;
            if whole_ms < STANDSTILL_MS {
                sighting.moving_ms += LOOK_MS;
            } else if flight.progress(playing.timing.now.us() as f64) < 0.99 {
                sighting.hanging_ms += LOOK_MS;
            }
        }
        tab.wait(LOOK_MS);
    }
    (tab, seen)
}

fn packet(element: &Element) -> Option<PacketId> {
    if let ElementKind::Ring(Ring::Packet(id)) = element.id.kind { Some(id) } else { None }
}

const ELECTIONS: [&str; 2] = ["run 1ms; crash LEADER", "run 1ms; partition LEADER F1 | F2 F3 F4"];

#[test]
fn every_vote_that_elects_a_leader_has_words_and_travels_for_a_second() {
    let mut wrong = Vec::new();
    for (seed, lines) in (1..=8).flat_map(|seed| ELECTIONS.map(|lines| (seed, lines))) {
        let (tab, seen) = film(seed, lines);
        let (timeline, steps) = (tab.state.stage.lab.timeline(), tab.state.stage.lab.steps());
        let winner = steps.elections(timeline.cursor() + 1).next_back().expect("a leader").member;
        let rounds = steps.rounds.newest(timeline.cursor()).filter(|it| it.candidate == winner);
        let arrivals = rounds.take(2).flat_map(|round| &round.counted).filter_map(|(moment, _)| {
            let Event::Deliver { packet, .. } = timeline.moment(*moment)?.event else {
                return None;
            };
            Some(seen.get(&packet).cloned().unwrap_or_default())
        });
        let votes = Vec::from_iter(arrivals);
        if votes.len() < 4 || votes.iter().any(|it| it.moving_ms < 1000.0) {
            wrong.push(format!("seed {seed}, {lines}: {votes:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn no_message_hangs_on_its_way_while_the_clock_holds() {
    let others = [
        "run 1ms; put pet dog --endpoints=F1",
        "del pet; put pet dog; put pet owl; run 300ms; compaction 5",
        "partition LEADER F1 | F2 F3 F4; request c2 put pet fox --endpoints=LEADER; run 6s; \
         put pet owl --endpoints=F2; run 300ms; heal",
    ];
    let mut wrong = Vec::new();
    for seed in 5..=8 {
        for lines in ELECTIONS.into_iter().chain(others) {
            let hanging = film(seed, lines).1.into_values().filter(|it| it.hanging_ms > 300.0);
            wrong.extend(hanging.map(|it| format!("seed {seed}, {lines}: {it:?}")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_answer_to_a_compaction_is_seen_to_travel() {
    for seed in 5..=8 {
        let (_, seen) = film(seed, "put pet dog; run 300ms; compaction 3 --endpoints=F1");
        let answer = seen.values().find(|it| it.words == "OK");
        assert!(answer.is_some_and(|it| it.moving_ms >= 800.0), "seed {seed}: {seen:?}");
    }
}
