//! The map of a member and its stories: every story happens, and nothing on the map overlaps or leaves its part.

use engine::{
    base::{MachineId, Release, Rng},
    lab::insight::story::{Kind, Story},
    sim::{Scenario, timeline::Timeline},
};
use web::{
    scene::Rect,
    state::{
        address::link::share_text,
        guide::ideas::{GROUPS, Idea, Made, StandIn, make},
        lab::{Lab, newest},
    },
    text::Words,
    views::member::{
        canvas::{Form, Shape, Tag},
        geometry::{Area, Geometry},
        kinds::{KINDS, staging},
        reader::Reader,
        scene::Picture,
    },
};

/// The stage at 1440×900, 1280×720, 1024×768 on a phone, and in a lecture hall below a headline and beside a bet.
const STAGES: [(u32, u32); 6] =
    [(1038, 768), (878, 588), (692, 636), (378, 468), (810, 408), (628, 450)];

fn lab(scenario: Scenario) -> Lab {
    Lab::paused(Timeline::new(scenario))
}

fn ideas() -> impl Iterator<Item = Idea> {
    GROUPS.into_iter().flatten().copied()
}

fn text(shape: &Shape) -> Option<&str> {
    if let Form::Text(text, _) = &shape.form { Some(text) } else { None }
}

fn texts<'a>(picture: &'a Picture, area: Area, class: &str) -> Vec<&'a str> {
    let shapes = picture.shapes.iter().filter(|it| it.area == area && it.class.contains(class));
    shapes.filter_map(text).collect()
}

/// Returns a sentence for each thing that overlaps another or leaves its part.
fn faults(picture: &Picture) -> Vec<String> {
    let is_in = |inner: Rect, outer: Rect| outer.join(inner) == outer;
    let is_box = |shape: &Shape| matches!(shape.form, Form::Box(_)) && shape.area != Area::Frame;
    let mut found = Vec::new();
    for (at, shape) in picture.shapes.iter().enumerate() {
        if !is_in(shape.rect, picture.geometry.bounds(shape.area)) {
            found.push(format!("{shape:?} leaves its part"));
        }
        for other in picture.shapes[..at].iter().filter(|other| other.rect.meets(shape.rect)) {
            let is_solid = |shape: &Shape| text(shape).is_some() || is_box(shape);
            let holds = is_box(other) && other.area == shape.area && is_in(shape.rect, other.rect);
            if is_solid(shape) && is_solid(other) && !holds {
                found.push(format!("{shape:?} overlaps {other:?}"));
            }
        }
        let caption = picture.light.caption.as_ref().map(|(rect, _)| *rect);
        if caption.is_some_and(|it| it.meets(shape.rect))
            && (text(shape).is_some() || is_box(shape))
        {
            found.push(format!("the caption covers {shape:?}"));
        }
    }
    found
}

/// Checks that the entry and the revision of a story have columns of their own, and its first key a row, once they exist.
fn check_unfolded(lab: &Lab, story: &Story, picture: &Picture) {
    let machine = lab.timeline().world().machine(story.member).expect("its member");
    let Some(server) = &machine.server else { return };
    let log = &server.raft().raft.raft_log;
    if let Some(index) = story.focus.index.filter(|index| *index <= log.last_index()) {
        let beads = texts(picture, Area::Log, "index");
        assert!(beads.contains(&&*index.to_string()), "entry {index} is folded: {beads:?}");
    }
    let store = server.store();
    if let Some(revision) = story.focus.revision.filter(|it| *it <= store.revision()) {
        let beads = texts(picture, Area::Revisions, "revision");
        let is_it = |bead: &&str| bead.split('.').next() == Some(&revision.to_string());
        assert!(beads.iter().any(is_it), "revision {revision} is folded: {beads:?}");
    }
    if story.focus.keys.first().is_some_and(|key| store.key_index(key).is_some()) {
        let is_its_row = |shape: &Shape| shape.area == Area::Keys && shape.tag == Tag::Other;
        assert!(picture.shapes.iter().any(is_its_row), "the key is folded");
    }
}

/// Lays out every step of a story on one stage, and returns how many there are.
fn check_story(words: Words, lab: &mut Lab, story: &Story, stage: (u32, u32)) -> usize {
    let mut reader = Reader::default();
    for (at, step) in story.steps.iter().enumerate() {
        lab.seek(step.moment);
        let picture =
            reader.picture(words, lab, story.member, Some((story, at + 1)), Geometry::new(stage));
        assert_eq!(
            faults(&picture),
            [""; 0],
            "{:?} at {stage:?} in {}",
            step.kind,
            share_text(lab.timeline()).unwrap()
        );
        if story.steps.get(at + 1).is_none_or(|next| next.moment > step.moment) {
            check_unfolded(lab, story, &picture);
        }
    }
    story.steps.len()
}

/// Checks that each step lights something that is on the map, and not just its empty part. Only a lease that's gone is lit so.
fn check_lit(lab: &mut Lab, story: &Story) {
    let mut reader = Reader::default();
    for (at, step) in story.steps.iter().enumerate() {
        lab.seek(step.moment);
        let picture = reader.picture(
            Words::EN,
            lab,
            story.member,
            Some((story, at + 1)),
            Geometry::new(STAGES[0]),
        );
        let part = picture.geometry.bounds(staging(step.kind).lit[0].0);
        assert_eq!(picture.light.places == [part], step.kind == Kind::Revoked, "{:?}", step.kind);
    }
}

#[test]
fn every_story_of_the_menu_plays_in_every_release() {
    let chinese = Words::chinese();
    let mut seen = Vec::new();
    for (release, seed) in Release::ALL.into_iter().zip(1..) {
        for idea in ideas() {
            let lab = lab(Scenario { release, ..Scenario::new(5, seed) });
            let words = if seed % 2 == 0 { chinese } else { Words::EN };
            let Made { mut lab, story, stand_in } =
                make(&lab, idea, MachineId(2)).unwrap_or_else(|| panic!("{idea:?} in {release:?}"));
            assert_ne!(
                stand_in,
                StandIn::Cannot,
                "{idea:?} plays in a healthy cluster of {}",
                release.version
            );
            assert!(story.over && story.steps.len() > 2, "{idea:?}: {story:#?}");
            STAGES.into_iter().for_each(|stage| _ = check_story(words, &mut lab, &story, stage));
            check_lit(&mut lab, &story);
            seen.extend(story.steps.iter().map(|step| step.kind));
            // the terminal prints the same steps
            let printed = lab.run_to_end(&format!("path {}", story.id)).to_string();
            for (step, number) in story.steps.iter().zip(1..) {
                assert!(
                    printed.contains(&format!("{number}. {}", step.title)),
                    "{idea:?}: {printed}"
                );
            }
        }
    }
    let unseen: Vec<Kind> = KINDS.iter().copied().filter(|kind| !seen.contains(kind)).collect();
    assert_eq!(unseen, [Kind::Waits, Kind::Refused, Kind::Unchanged, Kind::Other]);
}

#[test]
fn the_map_fits_a_lecture_hall() {
    // the stages, with the margin that the map may use
    for (width, height) in [(822, 420), (640, 462), (640, 420)] {
        let map = Geometry::new((width - 12, height - 12));
        assert!(map.width <= width as i32 && map.height <= height as i32, "{map:?}");
    }
}

#[test]
fn every_step_has_a_rule_and_a_place_in_each_release() {
    for kind in KINDS {
        let staging = staging(*kind);
        assert!(
            !Words::EN.rule(web::explain::rule::Rule::Of(staging.rule)).rule.is_empty(),
            "{kind:?}"
        );
        for release in Release::ALL {
            let sources = web::explain::rule::sources(staging.source, release);
            assert!(
                sources.len() == 1 && sources[0].url().is_some(),
                "{kind:?} in {}",
                release.version
            );
        }
    }
}

#[test]
fn stories_use_your_key_on_a_copy_of_your_cluster() {
    let mut lab = lab(newest(3, 4));
    lab.run_to_end("run until leader; put /shop/door open");
    for idea in ideas() {
        let Made { mut lab, story, stand_in } = make(&lab, idea, MachineId(1)).expect("it plays");
        assert_ne!(stand_in, StandIn::Cannot, "{idea:?}");
        if matches!(idea, Idea::Put | Idea::Get | Idea::Delete | Idea::Unsynced) {
            assert_eq!(&*story.focus.keys[0], b"/shop/door", "{idea:?}");
        }
        check_story(Words::EN, &mut lab, &story, STAGES[0]);
    }
}

#[test]
fn each_part_changes_at_its_own_step_within_a_moment() {
    let lab = lab(newest(5, 1));
    let Made { mut lab, story, .. } = make(&lab, Idea::Put, MachineId(1)).expect("it plays");
    let mut reader = Reader::default();
    let mut seen = Vec::new();
    for (at, step) in story.steps.iter().enumerate() {
        lab.seek(step.moment);
        let picture = reader.picture(
            Words::EN,
            &lab,
            story.member,
            Some((&story, at + 1)),
            Geometry::new(STAGES[0]),
        );
        let has = |area| texts(&picture, area, "data").contains(&"pet");
        let is_applied = texts(&picture, Area::Revisions, "revision").contains(&"2");
        let marks = [
            has(Area::Log),
            has(Area::Wal),
            is_applied,
            has(Area::Keys),
            has(Area::Batch),
            has(Area::Rows),
        ];
        seen.push((
            step.kind,
            marks.map(|has| if has { 'x' } else { '.' }).iter().collect::<String>(),
        ));
    }
    let expected = [
        (Kind::Arrives, "......"),
        (Kind::Appended, "x....."),
        (Kind::Ready, "xx...."),
        (Kind::Synced, "xx...."),
        (Kind::Committed, "xx...."),
        (Kind::Applied, "xxx..."),
        (Kind::Put, "xxxxx."),
        (Kind::Answered, "xxxxx."),
        (Kind::Batch, "xxxx.x"),
    ];
    assert_eq!(seen, expected.map(|(kind, marks)| (kind, marks.to_string())));
}

#[test]
fn a_crash_empties_the_upper_half_and_the_disk_keeps_what_was_written() {
    let mut lab = lab(newest(3, 1));
    lab.run_to_end("run until leader; put a 1; put a 2; run 1s; crash n1");
    let picture =
        Reader::default().picture(Words::EN, &lab, MachineId(1), None, Geometry::new(STAGES[0]));
    let memory = [Area::Requests, Area::Log, Area::Leases, Area::Watchers, Area::Keys, Area::Batch];
    assert!(picture.shapes.iter().all(|shape| !memory.contains(&shape.area)));
    assert_eq!(texts(&picture, Area::Rows, "data"), ["a", "1", "a", "2"]);
    assert!(texts(&picture, Area::Wal, "data").ends_with(&["a", "1", "a", "2"]));
}

#[test]
fn folds_count_all_the_rows_of_a_large_store() {
    let mut lab = lab(newest(1, 1));
    lab.run_to_end("run until leader; load 2000/s put --keys=100000 --clients=50 --for=1s; run 1s");
    let picture =
        Reader::default().picture(Words::EN, &lab, MachineId(1), None, Geometry::new(STAGES[0]));
    assert_eq!(
        texts(&picture, Area::Rows, "number"),
        ["+1994", "1996", "1997", "1998", "1999", "2000", "2001"]
    );
    assert_eq!(faults(&picture), [""; 0]);

    // the check itself sees a cell that has slipped onto its neighbour, and one that has left its part
    for (by, fault) in [(20, "overlaps"), (2000, "leaves")] {
        let mut slipped = picture.clone();
        let cell = slipped.shapes.iter_mut().find(|it| it.area == Area::Rows && it.class == "fold");
        cell.expect("a fold").rect.right += by;
        assert!(faults(&slipped).iter().any(|found| found.contains(fault)));
    }
}

/// Returns a command for a random run: a request with a key that may be long, or a fault.
pub fn random_line(rng: &mut Rng, members: u64) -> String {
    let keys = [
        "a",
        "color",
        "/registry/pods/shop/web-7d9f8c6b5-x2k4p",
        "/registry/events/shop/web.17c2e9a41b03d",
        "键很长的名字在这里",
    ];
    let key = keys[rng.below(5) as usize];
    let (member, client, number) = (1 + rng.below(members), 2 + rng.below(12), rng.below(40));
    match rng.below(20) {
        0..5 => format!("request c1 put {key} {}", "w".repeat(1 + number as usize)),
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

#[test]
fn nothing_overlaps_or_leaves_its_part_at_2000_moments_of_random_runs() {
    let (mut live, mut steps) = (0, 0);
    for seed in 0..27 {
        let (mut rng, members) = (Rng::stream(seed, "map", 0), 1 + seed % 9);
        let release = Release::ALL[seed as usize % Release::ALL.len()];
        let tiny = Scenario {
            segment_bytes: 1024,
            snapshot_count: 30,
            catch_up_entries: 2,
            ..Scenario::new(members, seed)
        };
        let mut lab = lab(Scenario {
            release,
            ..if seed % 2 == 0 { tiny } else { Scenario::new(members, seed) }
        });
        let words = if seed % 3 == 0 { Words::chinese() } else { Words::EN };
        lab.run_to_end("run until leader; run 300ms");
        for _ in 0..40 {
            lab.run_to_end(&random_line(&mut rng, members));
            lab.run_to_end(&format!("run {}ms", 1 + rng.below(250)));
        }
        let (head, mut reader) = (lab.timeline().head(), Reader::default());
        for n in 0..75 {
            lab.seek(head * n / 75 + rng.below(u64::from(head / 75)) as u32);
            let (member, stage) =
                (MachineId(1 + rng.below(members)), STAGES[n as usize % STAGES.len()]);
            let picture = reader.picture(words, &lab, member, None, Geometry::new(stage));
            assert_eq!(
                faults(&picture),
                [""; 0],
                "{member} at {stage:?} in {}",
                share_text(lab.timeline()).unwrap()
            );
            live += 1;
        }
        let acts: Vec<u32> =
            lab.timeline().acts().iter().map(|act| act.moment).step_by(2).collect();
        for (n, moment) in acts.into_iter().enumerate() {
            let Some(story) = Story::at(lab.timeline(), moment) else { continue };
            steps += check_story(words, &mut lab, &story, STAGES[n % STAGES.len()]);
        }
    }
    assert!(live >= 2000 && steps >= 1000, "{live} moments and {steps} steps");
}
