//! The picture of programs: what it shows in known situations, and that it can be read.

mod truth;

use crate::support::{
    tab::{Tab, lesson},
    words::{EN, N3, fill_gap, has_phrase},
};
use account::survey::{new_client, servers};
use engine::{base::Time, lab::lesson::CloseUpLayer};
use figures::{
    layouts::programs::ProgramsPicture,
    read::programs::{
        ProgramView, ProgramsView,
        chart::{Milestone, OutageKind},
        traffic::TrafficKind,
    },
    scene::{Element, ElementKind, Hue, Rect, Scene, Shape, StorePart, TYPE_SIZE, Theme},
};
use model::{
    present::programs::actions::{ClientAction, Work},
    state::{
        State,
        msg::{GestureMsg, LessonMsg, Msg},
    },
    text::Words,
};
use web::views::figure::FigurePainter;

const LAPTOP: (i32, i32) = (926, 558);
const SLIDE: (i32, i32) = (860, 376);
const PHONE: (i32, i32) = (358, 385);
const ROOMS: [(i32, i32); 3] = [LAPTOP, SLIDE, PHONE];

fn painter() -> FigurePainter {
    FigurePainter::new(Words::EN, Theme::estimated())
}

fn picture(state: &State, room: (i32, i32)) -> ProgramsPicture {
    painter().programs(&state.stage, room).expect("it has steps")
}

fn open(tab: &mut Tab, layer: CloseUpLayer) {
    tab.send(Msg::Gesture(GestureMsg::OpenLayer(layer)));
}

fn after(lines: &str) -> Tab {
    let mut tab = Tab::open("tool=programs");
    tab.script(&format!("cluster 3 --seed=7; run until leader; run 3s; {lines}"));
    tab
}

fn view(tab: &Tab) -> ProgramsView {
    picture(&tab.state, LAPTOP).view
}

fn texts(scene: &Scene) -> Vec<String> {
    let joined = |element: &Element| Vec::from_iter(element.texts()).join(" ");
    scene.elements.iter().map(joined).filter(|text| !text.is_empty()).collect()
}

/// Returns the name of each key that has a note, with that note.
fn lines(tab: &Tab) -> Vec<String> {
    let scene = picture(&tab.state, LAPTOP).scene;
    let joined = |element: &Element| Vec::from_iter(element.texts()).join(" ");
    let lines = scene.elements.iter().filter_map(|name| {
        let ElementKind::Key(key) = &name.id.kind else { return None };
        let note = scene.find(&StorePart::Note(key.clone()).of(name.id.member?))?;
        Some(format!("{}: {}", joined(name), joined(note)))
    });
    lines.collect()
}

/// Returns the line of a client's key in the queue of a lock.
fn queued(prefix: &str, client: u64, note: &str) -> String {
    format!("{prefix} {}: {note}", EN.programs.key_of(client))
}

#[track_caller]
fn assert_shows(tab: &Tab, room: (i32, i32), wanted: &[&str]) {
    let texts = texts(&picture(&tab.state, room).scene);
    for text in wanted {
        assert!(texts.iter().any(|it| has_phrase(it, text)), "{text:?} isn't in {texts:#?}");
    }
}

/// Returns a sentence for each text that's small, outside the scene or its box, or on another one.
fn flaws(scene: &Scene) -> Vec<String> {
    let stage = Rect::from_size(scene.width, scene.height).expand(1);
    let mut flaws = Vec::new();
    let mut taken: Vec<(Rect, &Element)> = Vec::new();
    for element in scene.elements.iter().filter(|it| it.flight().is_none()) {
        let mut flaw = |what: String| flaws.push(format!("{} {what}", element.id));
        if element.type_size < TYPE_SIZE {
            flaw("is small".into());
        }
        for place in element.text_places() {
            let frame = if element.shape == Shape::None { stage } else { element.rect.expand(1) };
            if !stage.contains_rect(place) || !frame.contains_rect(place) {
                flaw("leaves its box".into());
            }
            let is_covered = |(other, of): &&(Rect, &Element)| {
                of.id != element.id && other.expand(-1).intersects(place)
            };
            if let Some((_, other)) = taken.iter().find(is_covered) {
                flaw(format!("lies on {}", other.id));
            }
            taken.push((place, element));
        }
    }

    let mut ids = Vec::from_iter(scene.elements.iter().map(|it| &it.id));
    ids.sort();
    flaws.extend(ids.windows(2).filter(|it| it[0] == it[1]).map(|it| format!("{} twice", it[0])));
    flaws
}

#[test]
fn a_frozen_holder_turns_red_when_its_lease_ends() {
    let work = "work job --ttl=3 --takes=1s";
    let mut tab = after(&format!("{work}; run 300ms; c2: {work}; run 300ms; pause c1; run 1s"));
    assert_shows(&tab, LAPTOP, &[EN.stage.paused]);
    assert_eq!(
        lines(&tab),
        [queued("job/", 1, EN.programs.holds[0]), queued("job/", 2, EN.programs.waits)]
    );
    assert!(view(&tab).shown.iter().all(|program| !program.is_wrong()));

    tab.script("run 2500ms");
    assert_shows(&tab, LAPTOP, &[EN.programs.wrong, EN.stage.paused]);
    assert_eq!(lines(&tab)[0], queued("job/", 1, EN.programs.expired));
    let ProgramsPicture { view, chart, .. } = picture(&tab.state, LAPTOP);
    let beliefs = view
        .shown
        .iter()
        .map(|it| (it.belief.as_ref().unwrap().sentence.to_string(), it.is_wrong()));
    assert_eq!(
        Vec::from_iter(beliefs),
        [("I have the lock.".into(), true), ("I have the lock.".into(), false)]
    );

    // the belief is wrong from the moment at which the key went
    let chart = chart.expect("both have beliefs");
    let wrong = chart.lanes[0].stretches.iter().find(|it| it.is_wrong).expect("a red bar");
    assert_eq!(chart.milestone, Some((wrong.start, Milestone::LeaseEnded(1))));
    assert_eq!(Vec::from_iter(chart.outages.iter().map(|it| it.kind)), [OutageKind::Frozen]);
}

#[test]
fn a_lock_shows_its_holder_and_then_the_others_by_revision() {
    let mut tab =
        after("c4: lock job; run 300ms; c2: lock job; run 300ms; c3: lock job; run 300ms");
    let queue = |tab: &Tab| {
        let keys = view(tab).etcd.keys.into_iter().filter(|key| key.value.is_some());
        Vec::from_iter(keys.map(|key| (key.client.unwrap(), key.place.unwrap().is_first)))
    };
    assert_eq!(queue(&tab), [(4, true), (2, false), (3, false)]);
    tab.script("pause c4; run 15s");
    assert_eq!(queue(&tab), [(2, true), (3, false)]);
}

#[test]
fn a_key_that_you_put_under_a_lock_holds_it() {
    let tab = after("put jobs/7 x; c2: lock jobs; run 1s");
    let first = view(&tab).etcd.keys.swap_remove(0);
    assert_eq!((&*first.key, first.place.unwrap().is_first), (&b"jobs/7"[..], true));
    assert_eq!(
        lines(&tab),
        [format!("jobs/7: {}", EN.programs.holds[0]), queued("jobs/", 2, EN.programs.waits)]
    );
}

#[test]
fn a_late_write_is_red_and_a_fenced_one_is_refused() {
    for (fencing, value, is_written) in [("off", "cat", true), ("on", "dog", false)] {
        let mut tab = after(&format!(
            "rule lock-fencing {fencing}; put pet owl; c2: work job pet cat --ttl=3 --takes=2s; run 500ms; \
             c3: work job pet dog --ttl=3 --takes=1s; run 900ms; pause c2; run 6s; resume c2; run 1s"
        ));
        open(&mut tab, CloseUpLayer::Beliefs);
        for room in ROOMS {
            let ProgramsPicture { chart, scene, .. } = picture(&tab.state, room);
            let chart = chart.expect("both have had beliefs");
            let [write] = &chart.lanes[0]
                .writes
                .iter()
                .filter(|it| &*it.key == b"pet")
                .collect::<Vec<_>>()[..]
            else {
                panic!("{chart:?}")
            };
            assert_eq!((write.is_wrong, write.revision.is_some()), (true, is_written));
            let last = chart.keys[0].changes.last().and_then(|it| it.value.as_deref());
            assert_eq!(last, Some(value.as_bytes()));
            let red = scene
                .elements
                .iter()
                .filter(|it| matches!(it.shape, Shape::Connector(_)) && it.hue == Hue::Alarm);
            assert_eq!((red.count(), flaws(&scene)), (1, Vec::new()));
            assert_eq!(texts(&scene).contains(&EN.programs.not_written.into()), !is_written);
        }
    }
}

#[test]
fn two_versions_are_both_drawn_in_every_room() {
    let mut tab =
        after("c2: program election a; c2: program election b; run 1s; isolate c2; run 9s");
    for layer in [CloseUpLayer::First, CloseUpLayer::Beliefs] {
        open(&mut tab, layer);
        for room in ROOMS {
            assert_shows(&tab, room, &["A · c2", "B · c2", "leader", EN.programs.cut_off]);
            assert_eq!(flaws(&picture(&tab.state, room).scene), [""; 0]);
        }
    }
}

#[test]
fn a_plain_client_holds_what_it_has_written_read_or_heard() {
    let mut tab = after("c2: watch pet; run 100ms");
    let text = &EN.programs;
    let held = |tab: &Tab| {
        let copies = view(tab).shown.into_iter().flat_map(|it| it.held);
        Vec::from_iter(copies.map(|it| (it.revision, it.value.map(|value| value.to_vec()))))
    };
    let (cat, dog) = (Some(b"cat".to_vec()), Some(b"dog".to_vec()));
    for (line, shown, copies) in [
        (
            "only-if mod pet = 0 then put pet cat",
            [text.is_missing, text.yes].join(" "),
            [(2, &cat), (2, &cat)],
        ),
        (
            "only-if mod pet = 9 then put pet owl",
            [&text.write_if(9), text.no].join(" "),
            [(2, &cat), (2, &cat)],
        ),
        ("c3: put pet dog; cancel c3; get pet --rev=2", text.copy_of(2), [(2, &cat), (3, &dog)]),
        ("del pet", text.is_deleted("pet"), [(2, &cat), (4, &None)]),
        ("crash n1; crash n2; put pet owl", text.no_majority.into(), [(2, &cat), (4, &None)]),
    ] {
        tab.script(&format!("{line}; run 50ms"));
        assert_shows(&tab, LAPTOP, &[&shown]);
        assert_eq!(
            held(&tab)[..2],
            copies.map(|(revision, value)| (revision, value.clone())),
            "{line}"
        );
    }
}

#[test]
fn the_api_server_refuses_an_old_copy_by_itself_and_writes_a_current_one() {
    for (knob, is_written, shown) in
        [(1, false, "409 Conflict"), (2, false, "409 Conflict"), (3, true, "OK")]
    {
        let tab = Tab::open(&format!("lesson=31-kubectl-apply.5&figure=2&knob={knob}"));
        let update = view(&tab).band.and_then(|it| it.update).expect("an update");
        assert_eq!(
            (update.client, update.held, update.is_written),
            (2, knob + 1, Some(is_written))
        );
        assert_shows(&tab, LAPTOP, &[shown]);
    }
}

#[test]
fn a_request_travels_down_and_its_answer_up() {
    let mut tab = after("request c2 put pet cat");
    let mut directions = Vec::new();
    for _ in 0..100 {
        let scene = picture(&tab.state, LAPTOP).scene;
        let flights = scene.elements.iter().filter_map(Element::flight);
        directions.extend(flights.map(|it| it.at(0.0).y < it.at(1.0).y));
        tab.script("run 1ms");
    }
    directions.dedup();
    assert_eq!(directions, [true, false]);
}

#[test]
fn the_history_is_the_same_if_it_is_read_in_parts() {
    let mut tab = after("c2: program discovery a; run 2s");
    let mut painter = painter();
    for line in ["isolate c2; run 8s", "heal; run 1s", "cancel c2; run 1s"] {
        tab.script(line);
        let (kept, fresh) =
            (painter.programs(&tab.state.stage, LAPTOP).unwrap(), picture(&tab.state, LAPTOP));
        assert_eq!((kept.view, kept.chart), (fresh.view, fresh.chart), "{line}");
    }

    // a program that was stopped keeps its lane
    let chart = picture(&tab.state, LAPTOP).chart.unwrap();
    assert_eq!(chart.lanes[0].program.client, 2);
    let stretches =
        chart.lanes[0].stretches.iter().map(|it| (it.sentence.to_string(), it.is_wrong));
    assert_eq!(
        Vec::from_iter(stretches),
        [("I have to register.", false), ("I'm registered.", false), ("I'm registered.", true)]
            .map(|(text, is_wrong)| (text.to_string(), is_wrong))
    );
    assert_eq!(chart.milestone.unwrap().1, Milestone::LeaseEnded(2));
}

#[test]
fn every_line_of_the_menus_does_what_it_says() {
    let mut tab = after("");
    for work in Work::ALL {
        tab.type_line(&work.line(new_client(tab.state.stage.lab.timeline().world())));
    }
    tab.script("run 2500ms");
    assert_shows(&tab, LAPTOP, &[&fill_gap(EN.programs.sent, "all", 600), EN.ring.event]);

    assert_eq!(view(&tab).all().filter(|it| it.belief.is_some()).count(), 1, "the lock's");

    let program = |tab: &Tab| view(tab).all().find(|it| it.id.client == 2).cloned().unwrap();
    for is_hindered in [true, false] {
        for action in ClientAction::possible(&program(&tab)) {
            tab.type_line(&action.line(tab.state.stage.lab.timeline().world(), 2));
        }
        let it = program(&tab);
        assert_eq!([it.is_paused, it.slower > Time(0), it.is_cut_off], [is_hindered; 3]);
    }
}

#[test]
fn ten_clients_and_a_thousand_keys_are_folded_and_counted() {
    let clients = String::from_iter((2..=11).map(|id| format!("c{id}: lock job; run 50ms; ")));
    let tab = after(&format!("load 2000/s put --keys=1000 --clients=20 --for=5s; {clients}run 1s"));
    let world = tab.state.stage.lab.timeline().world();
    let stored = servers(world).map(|it| it.store().key_indices().count()).max().unwrap();
    assert!(stored > 1000, "{stored}");

    for room in ROOMS {
        let ProgramsPicture { view, scene, .. } = picture(&tab.state, room);
        assert_eq!(flaws(&scene), [""; 0], "{room:?}");
        assert_eq!((scene.width, scene.height), room);
        assert_eq!(view.shown.len() + view.hidden.len(), 11);
        let hidden_keys = view.etcd.store.as_ref().expect("a store").hidden_keys;
        assert_eq!(view.etcd.keys.len() + hidden_keys, stored);

        let counts = [EN.programs.more_clients(view.hidden.len()), EN.store.more_keys(hidden_keys)];
        assert_shows(&tab, room, &[&counts[0], &counts[1], "c2"]);
    }
}

#[test]
fn a_watch_is_labelled_with_the_revision_at_which_it_begins() {
    let mut tab = after("put a 1; put a 2; c2: watch a; c3: watch b --rev=2; run 300ms");
    assert_shows(&tab, LAPTOP, &[&EN.store.watch_from(4), &EN.store.watch_from(2)]);

    // after an event, its copy says how far it has come
    tab.script("put a 3; run 1s; put c 1; run 1s");
    assert_shows(&tab, LAPTOP, &[&EN.programs.copy_of(4), &EN.store.watch_from(2)]);
}

#[test]
fn a_store_that_lacks_a_committed_write_is_called_an_old_copy() {
    let mut tab =
        after("put pet cat; run 300ms; isolate n3; put pet dog --endpoints=n1; run 300ms");
    let is_old = |tab: &Tab| {
        has_phrase(&texts(&picture(&tab.state, LAPTOP).scene).join(" "), EN.programs.old_copy)
    };
    assert!(!is_old(&tab));

    tab.script("crash n1; crash n2; run 2s");
    for room in ROOMS {
        assert_shows(&tab, room, &[&EN.programs.old_copy(N3)]);
    }
    tab.script("heal; restart n1; run 5s");
    assert!(!is_old(&tab));
}

#[test]
fn a_lock_below_the_name_of_another_has_its_own_holder() {
    let tab = after("c2: lock job; run 500ms; c4: lock job/sub; run 500ms");
    assert_eq!(
        lines(&tab),
        [queued("job/", 2, EN.programs.holds[0]), queued("job/sub/", 4, EN.programs.holds[0])]
    );
}

#[test]
fn in_the_kubernetes_lessons_your_commands_are_etcdctls_and_bypass_the_api_server() {
    for address in ["31-kubectl-apply.3", "32-etcd-is-down.7", "a-pod.3", "no-majority.3"] {
        let mut tab = Tab::open(&format!("lesson={address}"));
        tab.script("snapshot save b.db --endpoints=n3");

        for room in ROOMS {
            let ProgramsPicture { view, scene, .. } = picture(&tab.state, room);
            let last = view.shown.last().expect("your client");
            assert_eq!(
                (last.id.client, last.name.as_deref()),
                (1, Some("etcdctl")),
                "{address} in {room:?}"
            );
            assert_eq!(flaws(&scene), [""; 0], "{address} in {room:?}");

            let rect = |name: &str| {
                let is_it = |it: &&Element| matches!(&it.id.kind, ElementKind::Detail { name: own, .. } if own == name);
                scene.elements.iter().find(is_it).expect(name).rect
            };
            assert!(rect("bar").right < rect("menu c1.0").left, "{address} in {room:?}");
        }
    }
}

#[test]
fn no_part_of_kubernetes_sends_or_hears_what_it_cannot() {
    for name in ["31-kubectl-apply", "32-etcd-is-down", "a-pod", "no-majority"] {
        for step in 1..=lesson(name).steps.len() {
            let mut tab = Tab::open(&format!("lesson={name}.{step}"));
            for msg in [LessonMsg::Skip, LessonMsg::See, LessonMsg::Solve] {
                tab.lesson(msg);
                tab.wait(60_000.0);

                for program in view(&tab).all().filter(|it| !it.bypasses_band) {
                    let ProgramView { command, traffic, .. } = program;
                    let is_etcdctls = ["snapshot", "compaction", "--consistency"];
                    assert!(!is_etcdctls.iter().any(|it| command.contains(it)), "{name}.{step}");

                    let unbound = TrafficKind::Event(Some("no-node".into()));
                    let hears_unbound = traffic.as_ref().is_some_and(|it| it.kind == unbound);
                    let is_kubelet = program.name.as_deref() == Some("kubelet");
                    assert!(!(is_kubelet && hears_unbound), "{name}.{step}");
                }
            }
        }
    }
}
