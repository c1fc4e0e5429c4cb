//! All members side by side: the scenes are whole, they agree with the engine, and they move from cause to effect.

mod cast;
mod clusters;
mod figure;
mod floor_plan;
mod labels;
mod legible;
mod motion;
mod opened;
mod plain;
mod terms;
pub mod truth;

use crate::{closeups::printed, drawing, support::words::EN};
use account::cluster::tally::Topic;
use engine::{
    base::{MachineId, Rng},
    lab::{
        insight::story::Story,
        lesson::{View, play, read::read},
    },
    sim::{MomentId, Scenario, timeline::Timeline},
};
use figures::{
    Picture,
    options::{Choice, Half, Opened, Options, Section},
    read::{Rows, disks::Disks},
    scene::{Element, ElementKind, Layer, Point, Rect, Scene, Shape, Style},
};
use model::{
    state::lab::{Lab, newest},
    text::Words,
};
use std::collections::BTreeSet;
use web::views::pictures::stage::{summary, tables};

/// The room for the picture at 1366×657 and 1440×900, beside a lesson, at 1024×768, in the hall, and on a phone.
const ROOMS: [(i32, i32); 8] = [
    (994, 558),
    (1042, 736),
    (812, 556),
    (696, 604),
    (636, 604),
    (564, 414),
    (814, 370),
    (382, 392),
];

/// How the rows are looked at.
#[derive(Clone)]
struct Viewer {
    words: Words,
    room: (i32, i32),
    half: Option<Half>,
    open: Option<MachineId>,
    choice: Choice,
    followed: Option<MomentId>,
    is_guided: bool,
    is_figure: bool,
}

impl Default for Viewer {
    fn default() -> Viewer {
        Viewer {
            words: Words::EN,
            room: ROOMS[0],
            half: None,
            open: None,
            choice: Choice::default(),
            followed: None,
            is_guided: false,
            is_figure: false,
        }
    }
}

impl Viewer {
    fn look(&self, lab: &Lab) -> (Rows, Scene) {
        self.look_at(lab, None)
    }

    fn look_at(&self, lab: &Lab, story: Option<(&Story, usize)>) -> (Rows, Scene) {
        let options = Options {
            opened: self.open.map(|member| Opened { member, story, prefers_cards: false }),
            prompt: (!self.is_figure).then_some(Point { x: 0, y: 200 }),
            is_figure: self.is_figure,
            half: self.half,
            is_guided: self.is_guided || story.is_some(),
            section: Section {
                hides_future: self.is_guided || story.is_some(),
                hides_steps: story.is_some(),
                ..Section::default()
            },
            choice: self.choice.clone(),
            followed: self.followed,
            ..drawing::options(self.words)
        };
        let Picture { rows, scene, .. } = drawing::of_lab(
            self.words,
            lab,
            &drawing::figure(View::Rows, &[]),
            self.room,
            &options,
        );
        (rows, scene)
    }
}

/// Returns a cluster that n1 leads, after these commands.
pub fn after(members: u64, lines: &str) -> Lab {
    let mut labs = (1..100).map(|seed| {
        let mut lab = Lab::paused(Timeline::new(newest(members, seed)));
        lab.run_to_end("run until leader; run 1s");
        lab
    });
    let mut lab =
        labs.find(|lab| lab.timeline().world().leader() == Some(MachineId(1))).expect("a seed");
    lab.run_to_end(lines);
    lab
}

/// Returns the texts of the elements that a member has, or that none has.
pub fn texts(scene: &Scene, member: Option<u64>) -> Vec<&str> {
    let elements =
        scene.elements.iter().filter(|element| element.id.member == member.map(MachineId));
    elements.flat_map(|element| &element.captions).map(|caption| caption.text.as_str()).collect()
}

#[track_caller]
pub fn shows(scene: &Scene, member: Option<u64>, wanted: &[&str]) {
    let all = texts(scene, member);
    assert!(wanted.iter().all(|text| all.contains(text)), "{wanted:?} in {all:?}");
}

pub fn count(scene: &Scene, is_it: impl Fn(&Element) -> bool) -> usize {
    scene.elements.iter().filter(|element| is_it(element)).count()
}

/// Returns a sentence for each identity that isn't unique, and for what overlaps or leaves the scene.
pub fn faults(scene: &Scene) -> Vec<String> {
    let whole = Rect { left: 0, top: 0, right: scene.width, bottom: scene.height };
    let mut faults = Vec::new();
    let mut ids = BTreeSet::new();
    for element in scene.elements.iter().filter(|element| !ids.insert(&element.id)) {
        faults.push(format!("{} is there twice", element.id));
    }
    let rests =
        |element: &&Element| element.flight().is_none() && element.id.kind.layer() != Layer::Losses;
    let resting: Vec<&Element> = scene.elements.iter().filter(rests).collect();
    let places: Vec<Vec<Rect>> = resting.iter().map(|it| it.text_places().collect()).collect();
    for (at, element) in resting.iter().enumerate() {
        let layer = element.id.kind.layer();
        let own = &places[at];
        if own.iter().chain([&element.rect]).any(|rect| whole.union(*rect) != whole) {
            faults.push(format!("{} leaves the scene", element.id));
        }
        for (other, texts) in resting[..at].iter().zip(&places) {
            let are_siblings =
                matches!(layer, Layer::Frames | Layer::Elements) && other.id.kind.layer() == layer;
            let texts_meet = || own.iter().any(|one| texts.iter().any(|it| it.intersects(*one)));
            if are_siblings && other.rect.intersects(element.rect) || texts_meet() {
                faults.push(format!("{} overlaps {}", element.id, other.id));
            }
        }
    }
    faults
}

/// Returns a command for a random run: a request with a key that may be long, or a fault.
pub fn random_line(rng: &mut Rng, members: u64) -> String {
    let keys = [
        "a",
        "color",
        "/registry/pods/shop/web-7d9f8c6b5-x2k4p",
        "/registry/pods/blog/web-7d9f8c6b5-x2k4p",
        "/registry/events/shop/web.17c2e9a41b03d",
        "键很长的名字在这里",
    ];
    let key = keys[rng.below(keys.len() as u64) as usize];
    let (member, client, number) = (1 + rng.below(members), 2 + rng.below(12), rng.below(40));
    match rng.below(20) {
        0 => format!(r#"request c1 put {key} '{{"kind":"Pod","restarts":{number}}}'"#),
        1 => format!("request c1 put {key} 10.0.0.{number}:5432"),
        2..5 => format!("request c1 put {key} {}", "w".repeat(1 + number as usize)),
        5 => format!("request c1 del {key}"),
        6 => format!("request c1 get {key}"),
        7 => format!("c{client}: watch {key} --rev={}", number % 6),
        8 => format!("request c1 lease grant {}", 2 + number * number * number),
        9 => format!("request c1 compaction {}", 1 + number),
        10 => format!(
            "request c1 txn <<<$'\\n{}\\n\\n'",
            (0..=number % 8).map(|n| format!("put {key}{n} {n}\\n")).collect::<String>()
        ),
        11 => format!("request c{client} load 200/s mix --keys=50 --for=200ms"),
        12 => format!("crash n{member}"),
        13 | 14 => format!("restart n{member}"),
        15 => format!("isolate n{member}"),
        16 => format!("c{client}: register {key} 10.0.0.1:80"),
        17 => format!("pause c{client}"),
        _ => "heal".into(),
    }
}

/// Returns a command of a visitor who also cuts the network in every way.
pub fn random_fault_or_line(rng: &mut Rng, members: u64) -> String {
    let one = 1 + rng.below(members);
    let other = 1 + rng.below(members);
    let side = |side: &[u64]| side.iter().map(|id| format!("n{id} ")).collect::<String>();
    let (left, right): (Vec<u64>, Vec<u64>) = (1..=members).partition(|_| rng.below(2) == 0);
    match rng.below(16) {
        0 => format!("partition {}| {}", side(&left), side(&right)),
        1 => format!("cut n{one} -> n{other}"),
        2 | 3 => format!("request c1 put a {other} --endpoints=n{one}"),
        4 => format!("request c1 get a --endpoints=n{one}"),
        5 => "request c1 del a".into(),
        6 => (1..=members)
            .map(|id| format!("cut n{id} -> n{one}; "))
            .filter(|it| !it.starts_with(&format!("cut n{one} ")))
            .collect(),
        _ => random_line(rng, members),
    }
}

#[test]
fn the_rows_are_whole_and_true_in_random_runs() {
    let chinese = Words::chinese();
    let mut found = BTreeSet::new();
    let mut seen = BTreeSet::new();
    for seed in 0..sweep::size(9, 36) {
        let mut rng = Rng::stream(seed, "rows", 0);
        let members = 1 + seed % 9;
        let usual = newest(members, seed);
        let tiny = Scenario {
            segment_bytes: 1024,
            snapshot_count: 30,
            catch_up_entries: 2,
            ..usual.clone()
        };
        let mut lab = Lab::paused(Timeline::new(if seed % 2 == 0 { tiny } else { usual }));
        lab.run_to_end("run until leader");
        for _ in 0..28 {
            lab.run_to_end(&random_fault_or_line(&mut rng, members));
            for most_ms in [80, 900] {
                lab.run_to_end(&format!("run {}ms", 1 + rng.below(most_ms)));
                let viewer = Viewer {
                    words: if rng.below(2) == 0 { Words::EN } else { chinese },
                    room: ROOMS[rng.below(8) as usize],
                    half: Some(if rng.below(2) == 0 { Half::Log } else { Half::Store }),
                    open: None,
                    choice: Choice {
                        at: (rng.below(5) == 0).then(|| 1 + rng.below(30) as i64),
                        ..Choice::default()
                    },
                    followed: None,
                    is_guided: false,
                    is_figure: false,
                };
                let (rows, scene) = viewer.look(&lab);
                let wrong =
                    faults(&scene).into_iter().chain(truth::lies(lab.timeline(), &rows, &scene));
                let wrong = wrong.chain(legible::flaws(lab.timeline(), &scene));
                let place =
                    format!("seed {seed}, moment {}, {:?}", lab.timeline().cursor(), viewer.room);
                found.extend(wrong.take(1).map(|fault| format!("{fault} ({place})")));
                seen.extend(scene.elements.iter().map(|element| kind(&element.id.kind)));
            }
        }
    }
    assert!(found.is_empty(), "{}: {:#?}", found.len(), found.iter().take(60).collect::<Vec<_>>());
    for kind in "Entry Entries Missing Change Changes Compacted Tally Yes Flag Lost Cut Cuts Verdict Waiting".split(' ') {
        assert!(seen.contains(kind), "no run drew a {kind}");
    }
}

/// Returns the name of an element's kind.
fn kind(kind: &ElementKind) -> String {
    format!("{kind:?}").chars().take_while(char::is_ascii_alphabetic).collect()
}

#[test]
fn one_screen_shows_why_a_read_in_the_minority_waits() {
    let lines = "put pet cat; del pet; put pet dog; run 300ms; partition n1 n2 | n3 n4 n5; \
        request c1 get pet --endpoints=n1; run 150ms";
    let (_, scene) = Viewer::default().look(&after(5, lines));
    assert_eq!(scene.height, ROOMS[0].1);
    shows(
        &scene,
        None,
        &[
            &EN.rows.verdict(2, 5, EN.rows.sides[0]),
            &EN.rows.verdict(3, 5, EN.rows.sides[1]),
            &EN.rows.read_index_open(15),
            "get pet",
        ],
    );
    shows(
        &scene,
        Some(1),
        &[EN.rows.topic(Topic::StillLeader), &EN.rows.needs_more(1), "cat", "del"],
    );
    for member in 1..=5 {
        shows(&scene, Some(member), &["pet", "cat", "dog"]);
    }
    assert_eq!(count(&scene, |it| matches!(it.id.kind, ElementKind::Generation { .. })), 10);
    assert_eq!(count(&scene, |it| matches!(it.id.kind, ElementKind::Lost { .. })), 3);
    assert_eq!(faults(&scene), [""; 0]);
}

#[test]
fn a_read_waits_at_its_flag_until_the_follower_has_applied_that_far() {
    let lines = "put pet cat; run 300ms; cut n1 -> n2; put pet owl --endpoints=n1; \
        request c1 get pet --endpoints=n2; run 20ms; mend n1 n2";
    let mut lab = after(3, lines);
    let mut statuses = Vec::new();
    for _ in 0..400 {
        let (_, scene) = Viewer::default().look(&lab);
        let shown = scene
            .elements
            .iter()
            .filter(|it| matches!(it.id.kind, ElementKind::Flag | ElementKind::Request(_)));
        let shown: Vec<_> =
            shown.filter_map(|element| Some(element.captions.last()?.text.clone())).collect();
        statuses.push(shown.join(", "));
        lab.forward();
    }
    statuses.dedup();
    let last = &statuses[statuses.len() - 4..];
    let (index, asked) = (EN.rows.read_index(10), EN.rows.asked_for_index(MachineId(1)));
    assert_eq!(
        last,
        [
            format!("{}, {asked}", EN.rows.read_index_open(10)),
            format!("{index}, {asked}"),
            format!("{index}, {}", EN.rows.waits_to_apply(10)),
            format!("{index}, owl")
        ],
        "{statuses:#?}"
    );
}

#[test]
fn a_follower_fills_its_entry_only_when_it_learns_of_the_commit() {
    let mut lab = after(3, "request c1 put pet cat --endpoints=n1");
    let mut orders = Vec::new();
    for _ in 0..60 {
        lab.forward();
        let (_, scene) = Viewer::default().look(&lab);
        let entry =
            |member| scene.find(&ElementKind::Entry { index: 9, term: 2 }.of(MachineId(member)));
        orders.push([1, 2].map(|member| entry(member).is_some_and(|it| it.style == Style::Tinted)));
    }
    orders.dedup();
    assert_eq!(orders, [[false, false], [true, false], [true, true]]);
}

#[test]
fn a_write_that_times_out_may_still_commit() {
    let lines = "rule check-quorum off; pause n2; pause n3; put pet fox --endpoints=n1";
    let (_, scene) = Viewer::default().look(&after(3, lines));
    shows(&scene, None, &[EN.rows.timed_out, EN.rows.may_commit]);
    shows(&scene, Some(1), &[EN.rows.topic(Topic::OnDisk), &EN.rows.needs_more(1)]);
}

#[test]
fn a_value_that_names_a_colour_is_quoted_on_its_entry() {
    let (_, scene) = Viewer::default().look(&after(1, "put pet cat; put color red"));
    shows(&scene, Some(1), &["cat", "\"red\""]);
}

#[test]
fn a_one_way_cut_tears_nothing_and_gets_no_verdict() {
    let (rows, scene) = Viewer::default().look(&after(5, "isolate n5; cut n1 -> n2"));
    let verdicts: Vec<_> =
        rows.network.sheets.iter().map(|it| (it.members.len(), it.verdict.is_some())).collect();
    assert_eq!(verdicts, [(4, false), (1, true)]);
    assert_eq!(count(&scene, |it| matches!(it.shape, Shape::Arrow(_))), 1);
}

#[test]
fn the_setup_is_folded_until_you_choose_one_of_its_entries() {
    let lab = after(3, "put pet cat; run 300ms");
    let (rows, _) = Viewer::default().look(&lab);
    assert_eq!(
        rows.indexes.iter().map(|it| (it.from, it.to)).collect::<Vec<_>>(),
        [(1, 8), (9, 9)]
    );
    let viewer =
        Viewer { choice: Choice { at: Some(4), ..Choice::default() }, ..Viewer::default() };
    let (rows, scene) = viewer.look(&lab);
    shows(&scene, Some(1), &["term 2", "begins"]);
    assert_eq!(rows.chosen[0].members.len(), 3);
}

#[test]
fn logs_that_differ_show_both_entries_also_of_a_member_that_is_down() {
    let lab = after(3, "isolate n1; request c1 put lost 1 --endpoints=n1; run 4s; crash n1");
    let (rows, scene) = Viewer::default().look(&lab);
    assert_eq!(summary(Words::EN, rows.agreement), EN.rows.logs_differ(9));
    shows(&scene, Some(1), &["lost", "down"]);
    shows(&scene, Some(2), &["term 3"]);
    let table = printed(&tables(Words::EN, &rows, lab.timeline(), &mut Disks::default()));
    assert!(table.contains("9 | n1 | 2 | stored | put lost 1"), "{table}");
}

#[test]
fn the_write_that_a_new_cluster_has_lost_is_still_in_the_old_members_logs() {
    let lesson = read("24", include_str!("../../../static/lessons/en/24-the-last-copy.md"))
        .expect("a lesson");
    let mut timeline = play::at(&lesson, 1);
    for line in lesson.steps[1].predict.iter().flat_map(|bet| &bet.then) {
        play::run(&mut timeline, line);
    }
    let (rows, scene) = Viewer::default().look(&Lab::paused(timeline));
    assert_eq!(summary(Words::EN, rows.agreement), EN.rows.logs_differ(11));
    let all: Vec<_> = (1..=9).flat_map(|member| texts(&scene, Some(member))).collect();
    assert!(
        all.contains(&"dog")
            && all.iter().any(|it| it.starts_with("remove"))
            && !all.contains(&"term 0"),
        "{all:?}"
    );
}

#[test]
fn a_write_that_will_never_commit_has_no_tally() {
    let lab = after(3, "isolate n1; put a 1 --endpoints=n1");
    let (rows, scene) = Viewer::default().look(&lab);
    shows(&scene, None, &[EN.rows.will_not_commit]);
    assert_eq!(rows.request.expect("it's followed").tally, None);
}

#[test]
fn a_refused_put_does_not_show_its_value_as_written() {
    let mut lab = after(3, "put seat taken; put seat never --lease=7b");
    lab.run_to_end("put seat free; run 300ms; heal");
    let (_, scene) = Viewer::default().look(&lab);
    shows(&scene, Some(1), &["refused"]);
    let has = |value| texts(&scene, Some(1)).iter().any(|text| text.contains(value));
    assert!(has("taken") && has("free") && !has("never"), "{:?}", texts(&scene, Some(1)));
}

#[test]
fn an_entry_is_committed_even_if_its_member_forgot_that() {
    let lab = after(
        3,
        "put x b --endpoints=n2; run 300ms; isolate n2; crash n2; restart n2; run 300ms; \
         get x --endpoints=n2 --command-timeout=10ms",
    );
    let (rows, scene) = Viewer::default().look(&lab);
    let log = rows.row(MachineId(2)).and_then(|row| row.log.as_ref().ok()).expect("it runs");
    assert!(log.has_forgotten_commit);
    let texts = texts(&scene, Some(2));
    assert!(texts.iter().any(|text| text.starts_with("committed, but")), "{texts:?}");
}
