//! The close-ups: their pictures are whole, and what you choose in them is shown.

mod answers;
mod offers;
mod raft;
mod truth;
mod txn;

use crate::{
    checks::{commands::random_line, legible::faults},
    drawing,
    support::{
        cluster::{led, run_to_end},
        words::{EN, has_phrase},
    },
};
use account::{Account, Part, cluster::frame};
use answers::check_answers;
use engine::{
    base::{MachineId, Rng},
    etcd::raft::ProgressState,
    lab::{
        lesson::{CloseUpLayer, Figure},
        script::commands::dump::dump,
    },
    sim::{Scenario, timeline::Timeline},
};
use figures::{
    layouts::closeup::{self, CloseUp, LEAST},
    options::{Choice, HandleOptions, HandleVisibility, Opened, Options},
    read::{
        Source,
        closeup::{
            pages::{CrashState, Database, MetaState},
            records::{FieldValue, RecordKind, Segment, SegmentView},
            wal_index::WalIndex,
        },
        disks::Disks,
        inside::watchers::Group,
    },
    scene::{ElementKind, Hue, Inner, Shape, Style},
};
use model::{state::lab::Lab, text::Words};
use web::views::pictures::{details::Detail, inside::Tables};

/// The least room, a phone, a slide, a low window and a laptop.
const SIZES: [(i32, i32); 5] = [LEAST, (374, 420), (570, 370), (784, 340), (996, 512)];

/// Returns the layers that a close-up has.
fn layers(part: Part) -> &'static [CloseUpLayer] {
    use CloseUpLayer::*;
    match part {
        Part::Raft => &[First, Roles, Ready],
        Part::Wal => &[First, Records, Bytes],
        Part::KeyIndex => &[First, Tree, Versions],
        Part::Database => &[Tree, File, Buckets],
        Part::Watchers => &[First, Lookup],
        Part::Leases => &[First, Lifetime, Heap],
        Part::Txn => &[First, Branches],
    }
}

fn layer(layer: CloseUpLayer) -> Choice {
    Choice { layer, ..Choice::default() }
}

/// Returns a close-up as Play draws it.
fn draw(
    lab: &Lab,
    member: MachineId,
    part: Part,
    choice: &Choice,
    (words, size): (Words, (i32, i32)),
) -> CloseUp {
    let handles = HandleOptions {
        visibility: HandleVisibility::Shown,
        plugged: None,
        chosen: None,
        since: 0,
    };
    let options = &Options {
        opened: Some(Opened { member, story: None }),
        choice: choice.clone(),
        handles: Some(handles),
        ..drawing::options(words)
    };
    let (timeline, figure) = (lab.timeline(), &Figure::default());
    let account = Account { timeline, frame: &frame(timeline), playhead: Some(lab.playhead()) };
    let source = Source::new(account, figure, options);
    closeup::draw(&source, part, size, options, &mut Disks::default()).expect("a member")
}

fn chosen(lab: &Lab, member: MachineId, part: Part, choice: &Choice) -> CloseUp {
    draw(lab, member, part, choice, (Words::EN, SIZES[4]))
}

pub fn sheet(timeline: &Timeline, member: MachineId, part: Part, choice: &Choice) -> CloseUp {
    chosen(&Lab::paused(timeline.clone()), member, part, choice)
}

fn following(lab: &Lab, member: MachineId, part: Part) -> CloseUp {
    chosen(lab, member, part, &Choice::default())
}

fn newest(timeline: &Timeline, member: MachineId, part: Part) -> CloseUp {
    sheet(timeline, member, part, &Choice::default())
}

fn texts(sheet: &CloseUp) -> Vec<&str> {
    sheet
        .scene
        .elements
        .iter()
        .flat_map(|element| &element.captions)
        .map(|it| it.text.as_str())
        .collect()
}

fn count(sheet: &CloseUp, style: Style, hue: Hue) -> usize {
    sheet.scene.elements.iter().filter(|it| it.style == style && it.hue == hue).count()
}

fn generations(sheet: &CloseUp) -> usize {
    let elements = sheet.scene.elements.iter();
    elements.filter(|it| matches!(it.shape, Shape::Capsule { .. })).count()
}

/// Returns a second view as text, with a line for each row.
pub fn printed(details: &[Detail]) -> String {
    let lines = details.iter().map(|detail| match detail {
        Detail::Title(text) | Detail::Line(text) | Detail::Printed(text) => format!("{text}\n"),
        Detail::Table(_, rows) => rows.iter().map(|row| row.join(" | ") + "\n").collect(),
    });
    lines.collect()
}

fn tables(lab: &Lab, member: MachineId, part: Part, choice: &Choice) -> Vec<Detail> {
    let (timeline, steps) = (lab.timeline(), lab.steps());
    let machine = timeline.world().machine(member).expect("a member");
    let tables = Tables { words: Words::EN, timeline, steps, machine, choice };
    tables.of_part(part, &mut Disks::default())
}

fn details(timeline: &Timeline, member: MachineId, part: Part) -> String {
    printed(&tables(&Lab::paused(timeline.clone()), member, part, &Choice::default()))
}

#[track_caller]
fn shows(sheet: &CloseUp, wanted: &[&str]) {
    let all = texts(sheet);
    assert!(wanted.iter().all(|text| all.contains(text)), "{wanted:?} in {all:?}");
}

#[test]
fn nothing_overlaps_or_leaves_a_close_up_in_random_runs() {
    let chinese = Words::chinese();
    let mut found = std::collections::BTreeSet::new();
    for seed in 0..sweep::size(9, 18) {
        let (mut rng, members) = (Rng::stream(seed, "close-up", 0), 1 + seed % 9);
        let usual = Scenario::new(members, seed);
        let tiny = Scenario {
            segment_bytes: 1024,
            snapshot_count: 30,
            catch_up_entries: 2,
            ..usual.clone()
        };
        let mut lab = Lab::paused(Timeline::new(if seed % 2 == 0 { tiny } else { usual }));
        lab.run_to_end(
            "run until leader; run 300ms; c20: watch a z; c21: watch / --prefix; c22: watch b c",
        );
        for _ in 0..40 {
            lab.run_to_end(&random_line(&mut rng, members));
            lab.run_to_end(&format!("run {}ms", 1 + rng.below(250)));
            let member = MachineId(1 + rng.below(members));
            let machine = lab.timeline().world().machine(member).expect("a member");
            check_answers(&lab, machine, rng.below(60) as i64);
            for part in Part::ALL {
                let (size, all) = (SIZES[rng.below(5) as usize], layers(*part));
                let mut choice = layer(all[rng.below(all.len() as u64) as usize]);
                // what's newest in any layer, and then what a click chooses
                for words in [Words::EN, chinese] {
                    let sheet = draw(&lab, member, *part, &choice, (words, size));
                    assert!(
                        !sheet.answer.is_empty()
                            && !tables(&lab, member, *part, &choice).is_empty()
                    );
                    found.extend(
                        faults(&sheet.scene)
                            .iter()
                            .take(1)
                            .map(|it| format!("{part:?} {:?} {size:?}: {it}", choice.layer)),
                    );
                    let clicked = rng.below(sheet.choices.len().max(1) as u64) as usize;
                    choice = sheet.choices.into_values().nth(clicked).unwrap_or_default();
                }
            }
        }
    }
    assert!(found.is_empty(), "{}: {:#?}", found.len(), found.iter().take(40).collect::<Vec<_>>());
}

#[test]
fn the_key_index_reads_the_past_and_follows_a_compaction() {
    let (mut timeline, leader) = led(Scenario::new(3, 7));
    run_to_end(
        &mut timeline,
        "put color blue; put size 7; put color red; del color; put color gold; run 200ms",
    );
    let at = |timeline: &Timeline, at| {
        sheet(
            timeline,
            leader,
            Part::KeyIndex,
            &Choice { at: Some(at), ..layer(CloseUpLayer::Versions) },
        )
    };
    let then = at(&timeline, 3);
    assert_eq!(then.answer, EN.closeup.was(3, "color", "blue"));
    assert_eq!(then.command.as_deref(), Some("get color --rev=3"));
    shows(&then, &["create_revision 2 · mod_revision 2 · version 1"]);
    shows(&then, &[&EN.closeup.read_at(3), "\"blue\"", "\"red\"", "\"gold\""]);
    assert_eq!(generations(&then), 3, "two of color, and one of size");
    assert_eq!(at(&timeline, 5).answer, EN.closeup.was_not(5, "color"));
    run_to_end(&mut timeline, "compaction 6; run 300ms");
    assert_eq!(at(&timeline, 3).answer, EN.closeup.too_old(3));
    assert_eq!(generations(&at(&timeline, 6)), 2);
}

#[test]
fn an_empty_value_is_named() {
    let (mut timeline, leader) = led(Scenario::new(1, 7));
    run_to_end(&mut timeline, "put color ''; run 200ms");
    assert_eq!(newest(&timeline, leader, Part::KeyIndex).answer, EN.closeup.was_empty(2, "color"));
}

#[test]
fn every_key_of_a_large_tree_can_be_reached_by_clicks() {
    let (mut timeline, leader) = led(Scenario::new(1, 7));
    let puts: String = (0..100).map(|n| format!("put k{n:03} v\\n")).collect();
    run_to_end(
        &mut timeline,
        &format!("txn <<<$'\\n{puts}\\n\\n'; txn <<<$'\\n{}\\n\\n'", puts.replace('k', "m")),
    );
    let (mut seen, mut next) = (std::collections::BTreeSet::new(), vec![layer(CloseUpLayer::Tree)]);
    while let Some(choice) = next.pop() {
        let sheet = sheet(&timeline, leader, Part::KeyIndex, &choice);
        assert_eq!(faults(&sheet.scene), [""; 0]);
        let keys =
            sheet.choices.into_values().filter(|to| to.layer == choice.layer && to.key.is_some());
        next.extend(keys.filter(|to| seen.insert(to.key.clone())));
    }
    assert_eq!(seen.len(), 200);
}

#[test]
fn a_ready_of_a_follower_writes_before_it_sends() {
    let (mut timeline, leader) = led(Scenario::new(3, 7));
    run_to_end(&mut timeline, "put color blue; run 200ms");
    for (member, order) in [
        (leader, [EN.closeup.send, EN.closeup.write]),
        (MachineId(leader.0 % 3 + 1), [EN.closeup.write, EN.closeup.send]),
    ] {
        let sheet = sheet(&timeline, member, Part::Raft, &layer(CloseUpLayer::Ready));
        let names = texts(&sheet).into_iter().filter_map(|it| Some(it.split_once(" · ")?.1));
        assert_eq!(Vec::from_iter(names.filter(|it| order.contains(it))), order);
        shows(&sheet, &["entry 9"]);
    }
    shows(
        &newest(&timeline, leader, Part::Raft),
        &["match 9", "match 9 · next 10", EN.closeup.sending_now(ProgressState::Replicate)],
    );
}

#[test]
fn the_wal_has_every_byte_and_each_entry_its_requests_id() {
    let (mut timeline, leader) = led(Scenario::new(3, 7));
    run_to_end(&mut timeline, "put a 1; put a 2; put b 1; del a; put color yellow; run 200ms");
    let (machine, names) =
        (timeline.world().machine(leader).expect("it leads"), timeline.world().names());
    let (all, mut index, mut seen) = (SegmentView::all(machine), WalIndex::default(), [0, 0]);
    let segment = Segment::read(machine, &all, None, &mut index).expect("a segment");
    let last = segment.record(segment.total - 1, &names).expect("a record");
    assert_eq!((last.offset + last.len, last.kind()), (segment.view.written, RecordKind::State));
    for open in (0..segment.total).map(|n| segment.open(n, &names).expect("a record")) {
        let covered = |at: usize| open.fields.iter().any(|field| field.bytes.contains(&at));
        assert!((0..open.bytes.len()).all(covered), "the fields cover the record: {open:?}");
        let of = |name| open.fields.iter().find(|field| field.name == name);
        let (Some(field), older) = (of("header.ID").or(of("ID")), of("ID").is_some()) else {
            continue;
        };
        let FieldValue::Plain(id) = &field.value else { panic!("{field:?}") };
        let bytes = &open.bytes[field.bytes.clone()];
        let decoded =
            bytes[1..].iter().rev().fold(0_u64, |sum, byte| sum << 7 | u64::from(byte & 0x7f));
        assert_eq!((bytes[0], decoded.to_string()), (8, id.clone()));
        assert_eq!(
            dump(machine).contains(&format!("header:<ID:{id} >")),
            !older,
            "the older form is dumped without its ID"
        );
        seen[usize::from(older)] += 1;
    }
    assert!(seen.iter().all(|seen| *seen > 3), "{seen:?}");
    shows(
        &sheet(&timeline, leader, Part::Wal, &layer(CloseUpLayer::Bytes)),
        &["crc", "metadata", "hard state", "color = yellow", "length", EN.closeup.safe_on_disk],
    );
    assert!(details(&timeline, leader, Part::Wal).contains(r#"put:<key:"color" value:"yellow" >"#));
}

#[test]
fn the_wal_shows_a_damaged_record_and_says_when_an_entry_comes_back() {
    let (mut timeline, leader) = led(Scenario::new(3, 7));
    run_to_end(&mut timeline, "put color blue; crash all; restart all; run 3s");
    let told = details(&timeline, leader, Part::Wal);
    assert!(
        has_phrase(&told, EN.wal.start_database) || has_phrase(&told, EN.wal.start_again),
        "{told}"
    );
    run_to_end(&mut timeline, &format!("crash {leader}; flip {leader} wal 300"));
    let sheet = newest(&timeline, leader, Part::Wal);
    assert!(sheet.answer.ends_with("of segment 0 is damaged."), "{}", sheet.answer);
    assert_eq!(count(&sheet, Style::Solid, Hue::Alarm), 2, "the record and its byte");
    check_answers(
        &Lab::paused(timeline.clone()),
        timeline.world().machine(leader).expect("it's there"),
        1,
    );
}

#[test]
fn the_copied_pages_are_those_that_the_commit_writes() {
    let (mut timeline, leader) = led(Scenario::new(3, 7));
    let start = timeline.head();
    run_to_end(&mut timeline, "load 100/s put --for=1s --size=900; run 1s; compaction 60; run 1s");
    let (mut commits, mut waits) = (0, 0);
    for moment in start..=timeline.head() {
        timeline.seek(moment);
        let machine = timeline.world().machine(leader).expect("it leads");
        let db = Database::read(machine, &Choice::default()).expect("a database");
        assert_eq!(db.metas.iter().filter(|it| it.state == MetaState::Counts).count(), 1);
        waits += usize::from(matches!(db.state, CrashState::Behind { .. }) && !db.batch.is_empty());
        let backend =
            machine.server.as_ref().map(|it| (it.commits().current(), it.store().backend()));
        let Some((Some(commit), backend)) = backend else { continue };
        if backend.file().is_some_and(|file| file.txid() == commit.written.txid) {
            let pages = commit.written.pages.iter();
            let pages =
                pages.flat_map(|(at, bytes)| at / 4096..(at + bytes.len() as u64).div_ceil(4096));
            assert_eq!(db.copied.iter().copied().collect::<Vec<_>>(), pages.collect::<Vec<_>>());
            commits += 1;
        }
    }
    assert!(commits > 10 && waits > 10, "{commits} and {waits}");
    run_to_end(&mut timeline, "put pet cat; run 300ms");
    let choices = sheet(&timeline, leader, Part::Database, &layer(CloseUpLayer::Tree)).choices;
    let leaves = Vec::from_iter(choices.values().filter_map(|it| Some((it, it.at?))));
    assert!(!leaves.is_empty());
    for (choice, page) in leaves {
        let opened = sheet(&timeline, leader, Part::Database, choice);
        assert!(texts(&opened).iter().any(|it| it.starts_with(&format!("page {page} ·"))));
    }
    run_to_end(&mut timeline, &format!("crash {leader}"));
    assert!(has_phrase(&details(&timeline, leader, Part::Database), EN.closeup.database_down));
}

#[test]
fn the_old_tree_and_the_new_one_share_the_leaves_that_a_commit_leaves_alone() {
    let (mut timeline, leader) = led(Scenario::new(1, 7));
    run_to_end(&mut timeline, "load 100/s put --for=110ms --size=900; run 1s; put a 1; run 200ms");
    let machine = timeline.world().machine(leader).expect("it leads");
    let db = Database::read(machine, &Choice::default()).expect("a database");
    let [_, branch, _] = &db.levels[..] else { panic!("{} levels", db.levels.len()) };
    let leaves = branch.rows.iter().filter_map(|row| row.page);
    let kept: Vec<u64> = leaves.filter(|page| !db.copied.contains(page)).collect();
    assert!(kept.len() >= 2, "{kept:?}");

    let sheet = newest(&timeline, leader, Part::Database);
    let shared = [EN.closeup.shared[0], EN.closeup.shared_with_earlier[0]];
    assert!(texts(&sheet).iter().any(|it| shared.contains(it)), "{:?}", texts(&sheet));
    let page = format!("page {}", kept.last().expect("a leaf"));
    let leaf =
        sheet.scene.elements.iter().find(|it| it.aliases.contains(&page)).expect("it's drawn");
    let arrows = sheet.scene.elements.iter().filter(|it| {
        matches!(&it.shape, Shape::Connector(corners) if corners.last().is_some_and(|end| leaf.rect.expand(4).contains(*end)))
    });
    assert_eq!(arrows.count(), 2, "one from each root");
}

#[test]
fn a_watcher_from_the_past_catches_up_and_joins_the_interval_tree() {
    let (mut timeline, leader) = led(Scenario::new(3, 7));
    let at = format!("--endpoints={leader}");
    run_to_end(
        &mut timeline,
        &format!("put a 1; put a 2; put b 1; watch a {at}; c2: watch b d --rev=2 {at}"),
    );
    assert_eq!(newest(&timeline, leader, Part::Watchers).answer, EN.closeup.unsynced(1));
    assert!(details(&timeline, leader, Part::Watchers).contains("[b, d) | unsynced | 2 |"));
    run_to_end(&mut timeline, "run 300ms");
    let sheet = sheet(&timeline, leader, Part::Watchers, &layer(CloseUpLayer::Lookup));
    assert_eq!(sheet.answer, EN.closeup.synced(2));
    shows(&sheet, &["a", "[b, d)", "→ c2", "max d"]);
    assert_eq!(
        count(&sheet, Style::Bold, Hue::You),
        1,
        "b changed last, and only the range has it"
    );
}

#[test]
fn only_the_leader_knows_how_long_a_lease_lives() {
    let (mut timeline, leader) = led(Scenario::new(3, 7));
    run_to_end(&mut timeline, "lease grant 30; lock job; run 200ms");
    for id in MachineId::first(3) {
        let sheet = newest(&timeline, id, Part::Leases);
        assert_eq!(
            has_phrase(&sheet.answer, EN.closeup.next_ends),
            id == leader,
            "{}",
            sheet.answer
        );
        let heap = self::sheet(&timeline, id, Part::Leases, &layer(CloseUpLayer::Heap));
        assert_eq!(texts(&heap).contains(&EN.closeup.no_heap), id != leader, "the heap");
        // every close-up has the same rows
        let rows = MachineId::first(3).map(|member| {
            let time = sheet.scene.elements.iter().find(|it| {
                matches!(it.id.kind, ElementKind::Inner(Inner::Lease(_)))
                    && it.id.member == Some(member)
            });
            Vec::from_iter(time.expect("its lease").texts()).concat()
        });
        let expected = MachineId::first(3)
            .map(|it| if it == leader { EN.store.lease_short(10) } else { EN.inside.ttl(10) });
        assert_eq!(Vec::from_iter(rows), Vec::from_iter(expected));
    }
}

/// Returns a close-up of three members after these commands. n1 is their first leader.
fn after(flags: &str, lines: &str, member: u64, part: Part) -> CloseUp {
    let mut lab = Lab::paused(Timeline::new(Scenario::new(3, 7)));
    lab.run_to_end(&format!("cluster 3 --seed=7 {flags}; run until leader; run 6s; {lines}"));
    following(&lab, MachineId(member), part)
}

#[test]
fn a_synced_watcher_is_only_as_far_as_its_member() {
    let lines = "c2: watch a --endpoints=n2; run 200ms; isolate n2; put a 1 --endpoints=n1";
    let sheet = after("", lines, 2, Part::Watchers);
    shows(&sheet, &["synced"]);
    assert_eq!(generations(&sheet), 0);
    assert!(sheet.more.contains(EN.closeup.group_hint(Group::Synced)), "{}", sheet.more);
}

#[test]
fn a_lease_that_had_run_out_has_no_time_left() {
    let lines = "lease grant 3; run 2500ms; isolate n1; run 3200ms";
    let mut lab = Lab::paused(Timeline::new(Scenario::new(3, 7)));
    lab.run_to_end(&format!("cluster 3 --seed=7; run until leader; run 6s; {lines}"));
    let mut seen = false;
    while !seen && lab.timeline().cursor() > 0 {
        let sheet = chosen(&lab, MachineId(1), Part::Leases, &Choice::default());
        assert!(!texts(&sheet).iter().any(|it| it.contains("expired left")));
        seen = texts(&sheet).contains(&EN.inside.expired);
        lab.seek(lab.timeline().cursor() - 1);
    }
    assert!(seen, "n1 has counted to the end while it was cut off");
}

#[test]
fn the_leases_say_what_a_new_leader_would_give_them() {
    let checkpoints = "--experimental-enable-lease-checkpoint";
    for (flags, lines, expected) in [
        ("", "lease grant 600", EN.closeup.from_ttl),
        ("", "rule lease-full-ttl off; lease grant 600", EN.closeup.from_grant),
        (checkpoints, "lease grant 600; run 320s", EN.closeup.from_checkpoint),
    ] {
        let more = after(flags, lines, 1, Part::Leases).more;
        assert!(more.contains(expected), "{lines}: {more}");
    }
}
