//! The close-ups: their pictures are whole, and what you choose in them is shown.

mod answers;
mod offers;
mod raft;
mod truth;
mod txn;

use crate::{
    checks::{commands::random_line, legible::faults},
    support::{
        cluster::{led, run_to_end},
        words::{EN, N2, has_phrase},
    },
};
use account::{Part, steps::Steps};
use answers::check_answers;
use engine::{
    base::{MachineId, Rng},
    etcd::raft::ProgressState,
    lab::script::commands::dump::dump,
    sim::{Scenario, timeline::Timeline},
};
use figures::{
    options::Choice,
    read::inside::watchers::Group,
    scene::{Hue, Shape, Style, Theme},
};
use model::{
    present::pictures::closeup::{
        focus::Focus,
        pages::{CrashState, Database, MetaState},
        wal::{FieldValue, RecordKind, Segment, SegmentView},
        wal_index::WalIndex,
    },
    state::lab::Lab,
    text::Words,
};
use web::views::pictures::{
    details::Detail,
    inside::closeup::{CloseUp, LEAST, Source},
};

/// The least room, a phone, a slide, a low window and a laptop.
const SIZES: [(i32, i32); 5] = [LEAST, (374, 420), (570, 370), (784, 340), (996, 512)];

fn source<'a>(
    timeline: &'a Timeline,
    steps: &'a Steps,
    member: MachineId,
    choice: &'a Choice,
    focus: &'a Focus,
) -> Source<'a> {
    let machine = timeline.world().machine(member).expect("a member");
    Source {
        words: Words::EN,
        theme: Theme::estimated(),
        size: SIZES[4],
        timeline,
        steps,
        machine,
        choice,
        focus,
    }
}

pub fn sheet(timeline: &Timeline, member: MachineId, part: Part, choice: &Choice) -> CloseUp {
    source(timeline, &Steps::new(timeline), member, choice, &Focus::default())
        .draw(part, &mut WalIndex::default())
}

/// Returns a close-up as free play draws it.
fn following(lab: &Lab, member: MachineId, part: Part) -> CloseUp {
    source(lab.timeline(), lab.steps(), member, &Choice::default(), &Focus::new(lab))
        .draw(part, &mut WalIndex::default())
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

fn details(timeline: &Timeline, member: MachineId, part: Part) -> String {
    printed(
        &source(timeline, &Steps::new(timeline), member, &Choice::default(), &Focus::default())
            .details(part, &mut WalIndex::default()),
    )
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
            check_answers(lab.timeline(), machine, rng.below(60) as i64);
            for part in Part::ALL {
                let (size, mut choice) = (SIZES[rng.below(5) as usize], Choice::default());
                // what's newest, and then what a click chooses
                for words in [Words::EN, chinese] {
                    let focus = Focus::new(&lab);
                    let source = Source {
                        words,
                        size,
                        ..source(lab.timeline(), lab.steps(), member, &choice, &focus)
                    };
                    let sheet = source.draw(*part, &mut WalIndex::default());
                    assert!(
                        !sheet.answer.is_empty()
                            && !source.details(*part, &mut WalIndex::default()).is_empty()
                    );
                    found.extend(
                        faults(&sheet.scene)
                            .iter()
                            .take(1)
                            .map(|it| format!("{part:?} {size:?}: {it}")),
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
        sheet(timeline, leader, Part::KeyIndex, &Choice { at: Some(at), ..Choice::default() })
    };
    let then = at(&timeline, 3);
    assert_eq!(then.answer, EN.closeup.was(3, "color", "blue"));
    assert_eq!(then.command.as_deref(), Some("get color --rev=3"));
    shows(&then, &["create_revision 2 · mod_revision 2 · version 1"]);
    shows(
        &then,
        &[
            "version 1",
            "version 2",
            &EN.closeup.generation_ended(2, 5),
            "generation",
            "red",
            "gold",
        ],
    );
    assert_eq!(generations(&then), 2);
    assert_eq!(at(&timeline, 5).answer, EN.closeup.was_not(5, "color"));
    run_to_end(&mut timeline, "compaction 6; run 300ms");
    assert_eq!(at(&timeline, 3).answer, EN.closeup.too_old(3));
    assert_eq!(generations(&at(&timeline, 6)), 1);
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
    let (mut seen, mut next) = (std::collections::BTreeSet::new(), vec![Choice::default()]);
    while let Some(choice) = next.pop() {
        let sheet = sheet(&timeline, leader, Part::KeyIndex, &choice);
        assert_eq!(faults(&sheet.scene), [""; 0]);
        next.extend(sheet.choices.into_values().filter(|to| seen.insert(to.key.clone())));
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
        let sheet = newest(&timeline, member, Part::Raft);
        let jobs: Vec<&str> = texts(&sheet).into_iter().filter(|it| order.contains(it)).collect();
        assert_eq!(jobs, order);
        shows(&sheet, &["entry 9", &EN.closeup.committed_up_to(9)]);
    }
    shows(
        &newest(&timeline, leader, Part::Raft),
        &["match 9", "· next 10", EN.closeup.sending_now(ProgressState::Replicate)],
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
        &newest(&timeline, leader, Part::Wal),
        &["crc", "metadata", "hard state", "entry 13", "length", EN.closeup.safe_on_disk],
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
    check_answers(&timeline, timeline.world().machine(leader).expect("it's there"), 1);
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
    let choices = newest(&timeline, leader, Part::Database).choices;
    let leaves = Vec::from_iter(choices.values().filter_map(|it| Some((it, it.at?))));
    assert!(!leaves.is_empty());
    for (choice, page) in leaves {
        shows(&sheet(&timeline, leader, Part::Database, choice), &[&format!("page {page}")]);
    }
    run_to_end(&mut timeline, &format!("crash {leader}"));
    assert!(has_phrase(&details(&timeline, leader, Part::Database), EN.pages.down));
}

#[test]
fn the_old_tree_and_the_new_one_share_the_leaves_that_a_commit_leaves_alone() {
    let (mut timeline, leader) = led(Scenario::new(1, 7));
    run_to_end(&mut timeline, "load 100/s put --for=110ms --size=900; run 1s; put a 1; run 200ms");
    let machine = timeline.world().machine(leader).expect("it leads");
    let db = Database::read(machine, &Choice::default()).expect("a database");
    let [root, branch, leaf] = &db.levels[..] else { panic!("{} levels", db.levels.len()) };
    let [_, old_branch, old_leaf] =
        [root, branch, leaf].map(|it| it.replaces.clone().expect("a copy"));
    let leaves = branch.rows.iter().filter_map(|row| row.page);
    let kept: Vec<u64> = leaves.filter(|page| !db.copied.contains(page)).collect();
    assert!(kept.len() >= 2, "{kept:?}");
    assert_eq!(
        [&kept[..], old_leaf.page.as_slice()].concat(),
        Vec::from_iter(old_branch.rows.iter().filter_map(|it| it.page))
    );

    let sheet = newest(&timeline, leader, Part::Database);
    let ends = |hue| {
        let edges = sheet.scene.elements.iter().filter(move |element| element.hue == hue);
        edges
            .filter_map(|it| if let Shape::Curve(route) = it.shape { Some(route.to) } else { None })
    };
    let shared = ends(Hue::Grey).filter(|old| ends(Hue::You).any(|new| new == *old));
    assert_eq!(shared.count(), kept.len());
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
    let sheet = newest(&timeline, leader, Part::Watchers);
    assert_eq!(sheet.answer, EN.closeup.synced(2));
    shows(&sheet, &["a", "→ c1", "[b, d)", "→ c2"]);
    let expanded = Choice { is_expanded: true, ..Choice::default() };
    shows(&self::sheet(&timeline, leader, Part::Watchers, &expanded), &["max d"]);
    assert_eq!(
        count(&sheet, Style::Outlined, Hue::You),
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
        assert_eq!(texts(&sheet).contains(&EN.closeup.no_heap), id != leader, "the heap");
        assert_eq!(
            sheet
                .scene
                .elements
                .iter()
                .flat_map(|it| &it.aliases)
                .filter(|it| it.starts_with("job/"))
                .count(),
            1
        );
        shows(&sheet, &["TTL 30 s"]);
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
    shows(&sheet, &[&EN.closeup.no_changes(N2)]);
    assert!(sheet.more.contains(EN.watch.group_hint(Group::Synced)), "{}", sheet.more);
}

#[test]
fn a_lease_that_had_run_out_has_no_time_left() {
    let lines = "lease grant 3; run 2500ms; isolate n1; run 3200ms";
    let sheet = after("", lines, 1, Part::Leases);
    shows(&sheet, &["expired"]);
    assert!(!texts(&sheet).contains(&"expired left"));
}

#[test]
fn the_leases_say_what_a_new_leader_would_give_them() {
    let checkpoints = "--experimental-enable-lease-checkpoint";
    for (flags, lines, expected) in [
        ("", "lease grant 600", EN.leases.from_ttl),
        ("", "rule lease-full-ttl off; lease grant 600", EN.leases.from_grant),
        (checkpoints, "lease grant 600; run 320s", EN.leases.from_checkpoint),
    ] {
        let more = after(flags, lines, 1, Part::Leases).more;
        assert!(more.contains(expected), "{lines}: {more}");
    }
}
