//! The store as a lesson's whole picture: what it draws of watchers, compactions and leases.

use crate::support::{tab::Tab, words::EN};
use figures::scene::{Axis, Element, ElementKind, Scene, StorePart, Theme};
use model::{
    present::figure::FigurePlan,
    state::msg::{ArticleMsg, LessonMsg, Msg},
    text::Words,
};
use web::views::{figure::FigurePainter, lesson::article::size};

/// Revisions 2 to 5.
const PETS: &str = "run until leader; run 1s; put pet cat; put pet dog; put pet fox; put pet owl";
const WIDTHS: [i32; 2] = [780, 358];

/// Opens a lesson whose second section has these commands.
fn open(commands: &str, directions: &str) -> Tab {
    let text = format!(
        "---\ntitle: Store\ntopic: store\nminutes: 1\ncluster: 1 --seed=7\n---\n\n\
         ## One\nText.\n\nlab: {PETS}\n\n\
         ## Two\nText.\n\nlab: {commands}\nshow: store\npicture play: all\n{directions}\n"
    );
    let mut tab = Tab::open("");
    tab.lesson(LessonMsg::File("store.md".into(), text.into()));
    tab
}

/// Returns the scene at each stop of that section's slider.
fn scenes(commands: &str, directions: &str, width: i32) -> Vec<Scene> {
    let tab = open(commands, directions);
    let room = (width, size::height(&FigurePlan::of_lesson(tab.session())[1], None, width));
    let mut state = tab.state.still(1).expect("a still");
    let stops = state.stage.figure_control().expect("a figure").stops.len();
    let at_stop = |stop| {
        state.update(Msg::Article(ArticleMsg::Slide(stop)), 0.0);
        state.advance(0.0, || false);
        let scene = FigurePainter::new(Words::EN, Theme::estimated()).members(&state.stage, room);
        for Element { id, rect, .. } in &scene.elements {
            let is_inside = rect.left >= 0 && rect.right <= room.0 && rect.bottom <= room.1;
            assert!(is_inside, "{id} is at {rect:?}, outside of {room:?}");
        }
        scene
    };
    (0..stops).map(at_stop).collect()
}

fn end(commands: &str, directions: &str) -> Scene {
    scenes(commands, directions, WIDTHS[0]).pop().expect("a stop")
}

/// Returns the words of the chosen elements, from left to right.
fn words(scene: &Scene, is_chosen: impl Fn(&ElementKind) -> bool) -> String {
    let mut chosen = Vec::from_iter(scene.elements.iter().filter(|it| is_chosen(&it.id.kind)));
    chosen.sort_by_key(|it| it.rect.left);
    let word = |it: &&Element| it.texts().next().unwrap_or("×").to_string();
    Vec::from_iter(chosen.iter().map(word)).join(" ")
}

fn says(scene: &Scene, text: &str) -> bool {
    scene.elements.iter().flat_map(Element::texts).any(|it| it == text)
}

fn is_change(kind: &ElementKind) -> bool {
    matches!(kind, ElementKind::Change { .. })
}

fn is_ghost(kind: &ElementKind) -> bool {
    matches!(kind, ElementKind::Store(StorePart::Removed(_)))
}

fn is_event(kind: &ElementKind) -> bool {
    matches!(kind, ElementKind::Detail { name, .. } if name == "c2")
}

#[test]
fn a_compaction_leaves_ghosts_and_moves_no_column() {
    let numbers = |scene: &Scene| {
        let is_number =
            |it: &&Element| matches!(it.id.kind, ElementKind::Number(Axis::Revision, _));
        Vec::from_iter(scene.elements.iter().filter(is_number).map(|it| it.rect.center_x()))
    };
    for width in WIDTHS {
        let run = |at| {
            let commands = format!("del pet; put pet elk; compaction {at}; run 300ms");
            scenes(&commands, "picture clients: none", width).pop().expect("a stop")
        };
        let (early, late) = (run(4), run(7));
        assert_eq!(words(&early, is_ghost), "cat dog");
        assert_eq!(words(&early, is_change), "fox owl × elk");
        assert_eq!(words(&late, is_ghost), "cat dog fox owl ×");
        assert_eq!(words(&late, is_change), "elk");
        assert_eq!(numbers(&early), numbers(&late));
        assert!(says(&late, EN.store.generations[0]));
    }
}

#[test]
fn a_client_keeps_the_events_of_all_its_watches() {
    let missed = "c2: watch pet; run 100ms; put pet hen; run 100ms; cancel c2; put pet yak";
    let cancelled = end(&format!("{missed}; run 100ms"), "");
    assert_eq!(words(&cancelled, is_event), "hen");
    assert!(!says(&cancelled, "synced"));

    for width in WIDTHS {
        let all = scenes(&format!("{missed}; c2: watch pet --rev=7; run 300ms"), "", width);
        assert!(all.iter().any(|scene| says(scene, "unsynced")));
        let last = all.last().expect("a stop");
        assert_eq!(words(last, is_event), "hen yak");
        assert!(says(last, "synced"));
    }
}

#[test]
fn requests_for_a_compacted_revision_show_their_errors() {
    let scene = end("compaction 4; get pet --rev=3; c2: watch pet --rev=2; run 300ms", "");
    assert!(says(&scene, &EN.store.read_at(3)));
    assert!(says(&scene, EN.store.refused[0]));
    assert!(words(&scene, |it| matches!(it, ElementKind::Request(_))).ends_with("compacted"));
}

#[test]
fn a_lease_runs_out_once_its_client_is_paused() {
    let granted = open("c4: lease grant 5; run 10ms", "").state.still(1).expect("a still");
    let timeline = granted.stage.lab.timeline();
    let world = timeline.world_at(timeline.head());
    let server = world.machines().find_map(|it| it.server.as_ref()).expect("a member");
    let id = format!("{:x}", server.lessor().leases()[0].id);

    let kept = format!(
        "c4: lease grant 5; c4: put pet yak --lease={id}; c4: lease keep-alive {id}; run 6s"
    );
    let alive = end(&kept, "");
    assert!(says(&alive, EN.store.renews[0]));
    assert!(says(&alive, &EN.store.lease_named(4)) || says(&alive, &EN.store.lease_named(5)));

    let expired = end(&format!("{kept}; pause c4; run 7s"), "");
    assert!(says(&expired, EN.stage.paused));
    assert!(words(&expired, is_change).ends_with("yak ×"));
}

#[test]
fn a_lesson_chooses_the_keys_the_clients_and_the_numbers() {
    let commands = "put toy ball; c2: put bed box; run 100ms";
    let scene = end(commands, "picture keys: toy | pet\npicture clients: c2");
    assert!(["toy", "pet", "c2", "revision"].iter().all(|it| says(&scene, it)));
    assert!(!says(&scene, "bed") && !says(&scene, "you"));

    let plain = end(commands, "picture without: revisions\npicture clients: none");
    assert!(!says(&plain, "revision") && !says(&plain, "c2"));
    assert!(plain.height + 50 < scene.height, "{} and {}", plain.height, scene.height);
}
