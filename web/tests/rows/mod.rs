//! All members side by side: the scenes are whole, they agree with the engine, and they move from cause to effect.

mod agreement;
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

use crate::{checks::legible::faults, closeups::printed, drawing, support::words::EN};
use account::cluster::tally::Topic;
use engine::{
    base::MachineId,
    lab::{
        insight::story::Story,
        lesson::{View, play, read::read},
    },
    sim::{MomentId, timeline::Timeline},
};
use figures::{
    Picture,
    options::{Choice, Half, Opened, Options, Section},
    read::{Rows, disks::Disks},
    scene::{Element, ElementKind, Point, Scene, Shape, Style},
};
use model::{
    state::lab::{Lab, newest},
    text::Words,
};
use web::views::pictures::stage::{summary, tables};

/// The room for the picture at 1366×657 and 1440×900, beside a lesson, at 1024×768, in a presentation, and on a phone.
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
        let is_guided = self.is_guided || story.is_some();
        let options = Options {
            opened: self.open.map(|member| Opened { member, story }),
            prompt: (!self.is_figure).then_some(Point { x: 0, y: 200 }),
            has_clients: self.is_figure,

            half: self.half,

            section: Section {
                hides_future: is_guided,
                hides_fate: is_guided,
                hides_routine: is_guided,
                names_roles: is_guided,
                hides_steps: story.is_some(),
                ..Section::default()
            },
            choice: self.choice.clone(),
            followed: self.followed,
            ..drawing::options(self.words)
        };
        let Picture { rows, scene, .. } =
            drawing::of_lab(lab, &drawing::figure(View::Rows, &[]), self.room, &options);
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

#[test]
fn one_screen_shows_why_a_read_in_the_minority_waits() {
    let lines = "put pet cat; del pet; put pet dog; run 300ms; partition n1 n2 | n3 n4 n5; \
        request c1 get pet --endpoints=n1; run 150ms";
    let (_, scene) = Viewer::default().look(&after(5, lines));
    assert_eq!(scene.height, ROOMS[0].1);
    shows(
        &scene,
        None,
        &[&EN.rows.verdict(2, 5, EN.rows.sides[0]), &EN.rows.read_index_open(15), "get pet"],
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
    shows(&scene, Some(1), &["term 2", "version"]);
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
    for line in lesson.steps[1].predict.iter().flat_map(|question| &question.then) {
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
    let (rows, scene) = Viewer { open: Some(MachineId(2)), ..Viewer::default() }.look(&lab);
    let log = rows.row(MachineId(2)).and_then(|row| row.log.as_ref().ok()).expect("it runs");
    assert!(log.has_forgotten_commit);
    let texts = texts(&scene, Some(2));
    assert!(texts.iter().any(|text| text.starts_with("committed, but")), "{texts:?}");
}
