//! What an article's figures say about the saved index, the quota, changes of members, and named clients.

use crate::support::{tab::Tab, words::EN};
use figures::{
    read::closeup::pages::PageUse,
    scene::{Element, ElementKind, Inner, Rect, Scene, Style, Theme},
};
use model::{
    present::figure::FigurePlan,
    state::msg::{ArticleMsg, LessonMsg, Msg},
    text::Words,
};
use web::views::{figure::FigurePainter, lesson::article::size};

const WIDTHS: [i32; 2] = [780, 358];
const MACHINE: &str = "show: inside n1\npicture key: pet\npicture without: terms | revisions | \
    requests | log | watchers | leases | batch | housekeeping";
const WHOLE: &str = "show: inside n1\npicture without: terms | requests | watchers | leases";
const FILE: &str = "show: database n1\npicture without: details";

/// Returns the last scene of a figure that plays `commands` after a put of cat.
fn end(head: &str, commands: &str, directions: &str, width: i32) -> Scene {
    let text = format!(
        "---\ntitle: T\ntopic: t\nminutes: 1\n{head}\n---\n\n\
         ## One\nText.\n\nlab: run until leader; run 1s; put pet cat; run 300ms\n\n\
         ## Two\nText.\n\nlab: {commands}\npicture play: all\n{directions}\n"
    );
    let mut tab = Tab::open("");
    tab.lesson(LessonMsg::File("figure.md".into(), text.into()));
    let room = (width, size::height(&FigurePlan::of_lesson(tab.session())[1], None, width));
    let mut state = tab.state.still(1).expect("a still");
    let stops = state.stage.figure_control().expect("a figure").stops.len();
    state.update(Msg::Article(ArticleMsg::Slide(stops - 1)), 0.0);
    state.advance(0.0, || false);

    let mut painter = FigurePainter::new(Words::EN, Theme::estimated());
    let scene = painter.scene(&state.stage, room).expect("a picture");
    for Element { id, rect, .. } in &scene.elements {
        let is_inside = rect.left >= 0 && rect.right <= room.0 && rect.bottom <= room.1;
        assert!(is_inside, "{id} is at {rect:?}, outside of {room:?}");
    }
    scene
}

fn line(element: &Element) -> String {
    Vec::from_iter(element.texts()).join(" ")
}

fn lines(scene: &Scene) -> Vec<String> {
    scene.elements.iter().map(line).filter(|it| !it.is_empty()).collect()
}

fn detail(scene: &Scene, wanted: &str) -> Rect {
    let is_wanted =
        |it: &&Element| matches!(&it.id.kind, ElementKind::Detail { name, .. } if name == wanted);
    scene.elements.iter().find(is_wanted).expect(wanted).rect
}

fn has_saved(scene: &Scene, index: u64) -> bool {
    let ends = [EN.inside.up_to_index(index), format!("≤ {index}")];
    let mut chips = scene.elements.iter().filter(|it| it.style == Style::Solid);
    chips.any(|it| ends.iter().any(|end| line(it).ends_with(end)))
}

#[test]
fn the_machine_shows_which_entries_its_database_has_saved() {
    let indexes = |scene: &Scene| {
        let numbers = scene.elements.iter();
        let numbers = numbers.filter(
            |it| matches!(&it.id.kind, ElementKind::Detail { name, .. } if name == "record"),
        );
        Vec::from_iter(numbers.map(|it| (line(it), it.style == Style::Solid)))
    };
    for width in WIDTHS {
        let after =
            |commands, directions: &str| end("cluster: 1 --seed=7", commands, directions, width);
        for commands in ["put pet dog", "put pet dog; crash n1; run 100ms"] {
            let scene = after(commands, MACHINE);
            assert!(has_saved(&scene, 5), "{:?}", lines(&scene));
            assert_eq!(indexes(&scene), [("5".into(), true), ("6".into(), false)]);
        }
        let scene = after("put pet dog; run 300ms; crash n1; run 100ms", MACHINE);
        assert!(has_saved(&scene, 6), "{:?}", lines(&scene));
        assert_eq!(indexes(&scene), [("5".into(), true), ("6".into(), true)]);

        let scene = after("put pet dog", &format!("{MACHINE} | indexes"));
        assert!(!has_saved(&scene, 5) && indexes(&scene).is_empty());
    }
}

#[test]
fn the_whole_member_numbers_its_records_unless_indexes_are_left_out() {
    for width in WIDTHS {
        let has_number = |directions: &str| {
            let scene = end("cluster: 1 --seed=7", "put pet dog", directions, width);
            let record = |it: &Element| {
                matches!(it.id.kind, ElementKind::Inner(Inner::Record { index: 6, .. }))
            };
            assert!(scene.elements.iter().any(record));
            lines(&scene).contains(&"6".into())
        };
        assert!(has_number(WHOLE) && !has_number(&format!("{WHOLE} | indexes")));
    }
}

#[test]
fn a_compaction_empties_the_file_and_only_a_defragmentation_shrinks_it() {
    let head = "cluster: 1 --seed=7 --quota-backend-bytes=102400";
    let fill = "load 100/s put --keys=1 --size=3500 --for=500ms; run 600ms";
    let compact =
        format!("{fill}; del load/ --prefix; compact 20 --physical; run 300ms; del pet; run 300ms");
    let defrag = format!("{compact}; defrag; run 300ms");
    for width in WIDTHS {
        let scenes = ["get pet", fill, &compact, &defrag].map(|it| end(head, it, FILE, width));
        let [quota, file] =
            ["quota", "file"].map(|name| scenes.each_ref().map(|it| detail(it, name)));
        let kept = scenes.each_ref().map(|scene| {
            let is_page = |it: &&Element| matches!(&it.id.kind, ElementKind::Detail { name, .. } if name.starts_with("pages "));
            let kept = scene.elements.iter().filter(is_page).filter(|it| it.style == Style::Solid);
            kept.map(|it| it.rect.width()).sum::<i32>()
        });
        assert_eq!(quota, [quota[0]; 4]);
        assert_eq!(file.map(|it| it.right > quota[0].right), [false, true, true, false]);
        assert!(file[2].right >= file[1].right && kept[2] < kept[1] / 2);

        let words = lines(&scenes[2]).join("\n");
        for word in [
            "quota 100.0 KiB",
            "NOSPACE",
            EN.closeup.beyond_quota,
            EN.closeup.page_use_long(PageUse::Free),
        ] {
            assert!(words.contains(word), "{words}");
        }
        let usual = end("cluster: 1 --seed=7", "get pet", FILE, width);
        assert!(!lines(&usual).join("\n").contains("quota"));
    }
}

#[test]
fn an_entry_says_how_it_changes_the_members() {
    let add = "run 6s; member add n4 --peer-urls=http://127.0.0.1:23804";
    let learner = format!("{add} --learner; start n4; run 2s");
    for (commands, wanted) in [
        (format!("{add}; run 300ms"), "add n4"),
        ("run 6s; member remove 3760a4ec3b84f7fa; run 300ms".into(), "remove n3"),
        (learner.clone(), "learner n4"),
        (format!("{learner}; member promote ef01e97f9a9bdd5; run 300ms"), "promote n4"),
    ] {
        for (width, without) in WIDTHS.into_iter().zip(["store", "store | details"]) {
            let directions = format!("show: rows\npicture without: {without}");
            let lines = lines(&end("cluster: 3 --seed=7", &commands, &directions, width));
            assert!(lines.iter().any(|it| it.ends_with(wanted)), "{wanted}: {lines:?}");
        }
    }
}

#[test]
fn a_lesson_names_its_clients_in_the_rows_the_lanes_and_the_store() {
    let head = "cluster: 3 --seed=7\npicture clients: c2 API server";
    for width in WIDTHS {
        for view in ["rows", "lanes", "store"] {
            let commands = "request c2 put pet dog --endpoints=n1; run 300ms";
            let scene = end(head, commands, &format!("show: {view}"), width);
            let words = Vec::from_iter(scene.elements.iter().flat_map(Element::texts));
            assert!(words.contains(&"API server") && !words.contains(&"c2"), "{view}: {words:?}");
            assert!(view == "lanes" || words.contains(&"OK"), "{view}: {words:?}");
        }
    }
}

#[test]
fn a_watcher_in_the_store_has_the_name_of_its_client() {
    let head = "cluster: 1 --seed=7\npicture clients: c2 API server";
    for width in WIDTHS {
        let lines = lines(&end(head, "c2: watch pet; run 300ms", "show: store", width));
        assert!(lines.iter().any(|it| it == "API server · synced"), "{lines:?}");
    }
}
