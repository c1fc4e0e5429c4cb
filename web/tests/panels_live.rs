//! The panels on a real cluster, rendered from views of a timeline. `PANELS_PREVIEW` works as in `panels.rs`.

use crate::render::{header, inspector, led, preview, run};
use engine::{
    base::{MachineId, Time},
    insight::journal::Setting,
    script::dump::dump,
    sim::{Scenario, What, trace},
    timeline::Timeline,
};
use std::rc::Rc;
use web::{
    explain,
    inspect::{Panel, Tab},
    present::{
        entry::EntryContent,
        inspect::Options,
        raft::{RaftView, Reached},
        storage::{KEYS, REVISIONS, StorageView},
        wal::{FieldValue, RecordKind, WalView},
        wal_index::WalIndex,
        why::WhyView,
    },
    text::Words,
};

const WORDS: Words = Words::EN;

/// Runs five members with a leader, keys with several revisions, and a partition with an uncommitted entry on the small side.
fn eventful() -> (Timeline, MachineId) {
    let (mut timeline, leader) = led(Scenario::new(5, 7));
    run(
        &mut timeline,
        "put color red
         put lock/a n1
         put svc/1 up
         put color blue
         del lock/a
         put lock/a n4
         get color
         get color --consistency=s
         del nothing
         get color --rev=99",
    );
    let others: Vec<MachineId> = MachineId::first(5).filter(|id| *id != leader).collect();
    let (near, far) = (others[0], &others[1..]);
    let far: Vec<String> = far.iter().map(MachineId::to_string).collect();
    run(
        &mut timeline,
        &format!(
            "partition {leader} {near} | {}
             put color green --endpoints={leader}
             run 4s
             put color yellow --endpoints={}
             crash {}
             run 300ms
             heal
             restart {}
             run 3s
             isolate {}
             run 3s
             heal
             run 2s",
            far.join(" "),
            far[0],
            far[1],
            far[1],
            far[2],
        ),
    );
    let leader = timeline.world().leader().expect("a healed cluster has a leader");
    (timeline, leader)
}

#[test]
fn a_leaders_view_is_what_its_process_believes() {
    let (timeline, leader) = eventful();
    let machine = timeline.world().machine(leader).expect("the leader");
    let view = RaftView::new(timeline.world(), machine, None).expect("it runs");
    assert_eq!(view.lead.machine, Some(leader));
    assert_eq!(view.leading.as_ref().map(|leading| leading.peers.len()), Some(5));
    let yellow = EntryContent::Command("put color yellow".into());
    assert!(view.log.iter().any(|entry| entry.content == yellow), "{view:?}");
    assert!(view.log.windows(2).all(|pair| pair[0].index + 1 == pair[1].index));
    assert_eq!(view.reached(view.commit), Reached::Applied);
    let html = inspector(header(leader), Tab::Raft, Panel::Raft(Rc::new(view)), Options::default());
    preview("live-raft", &html);
}

#[test]
fn the_wal_view_has_every_byte_of_the_segment() {
    let (timeline, leader) = eventful();
    let machine = timeline.world().machine(leader).expect("the leader");
    let options = Options { record: Some(8), ..Options::default() };
    let mut index = WalIndex::default();
    let view = WalView::new(machine, &timeline.world().names(), &options, &mut index);
    let newest = view.records.last().expect("records");
    assert_eq!(newest.offset + newest.len, view.segment.written);
    assert!(
        view.records.iter().all(|record| record.kind() != RecordKind::Damaged && record.crc_ok())
    );
    let open = view.open.clone().expect("record 8");
    let covered = |at: usize| open.fields.iter().any(|field| field.bytes.contains(&at));
    assert!((0..open.bytes.len()).all(covered), "the fields cover the record: {open:?}");
    let options_from_start = Options { wal_to: Some(0), ..Options::default() };
    let whole = WalView::new(machine, &timeline.world().names(), &options_from_start, &mut index);
    assert_eq!((whole.first, whole.records[0].kind()), (0, RecordKind::Crc));
    let html = inspector(header(leader), Tab::Wal, Panel::Wal(Rc::new(view)), options);
    preview("live-wal", &html);
}

#[test]
fn an_entry_has_its_requests_id_among_its_fields_and_in_the_dump() {
    let (timeline, leader) = eventful();
    let machine = timeline.world().machine(leader).expect("the leader");
    let (names, mut index) = (timeline.world().names(), WalIndex::default());
    let mut seen = [0, 0];
    for number in 0.. {
        let options = Options { record: Some(number), wal_dump: true, ..Options::default() };
        let view = WalView::new(machine, &names, &options, &mut index);
        let Some(open) = view.open else { break };
        let of = |name| open.fields.iter().find(|field| field.name == name);
        let (Some(field), older) = (of("header.ID").or(of("ID")), of("ID").is_some()) else {
            continue;
        };
        let FieldValue::Plain(id) = &field.value else { panic!("{field:?}") };
        let bytes = &open.bytes[field.bytes.clone()];
        let low_first = bytes[1..].iter().rev();
        let decoded = low_first.fold(0_u64, |sum, byte| sum << 7 | u64::from(byte & 0x7f));
        assert_eq!((bytes[0], decoded.to_string()), (8, id.clone()));
        let dumped = dump(machine).contains(&format!("header:<ID:{id} >"));
        assert_eq!(dumped, !older, "the older form is dumped without its id");
        seen[usize::from(older)] += 1;
    }
    assert!(seen.iter().all(|seen| *seen > 3), "{seen:?}");
}

#[test]
fn the_wal_panel_has_the_text_of_etcd_dump_logs() {
    let (timeline, leader) = eventful();
    let machine = timeline.world().machine(leader).expect("the leader");
    let options = Options { wal_dump: true, ..Options::default() };
    let view = WalView::new(machine, &timeline.world().names(), &options, &mut WalIndex::default());
    let text = view.dump.clone().expect("it is asked for");
    let whole = dump(machine);
    assert!(text.starts_with("term\t     index\ttype\tdata\n"), "{text}");
    assert!(text.contains(r#"put:<key:"color" value:"yellow" >"#), "{text}");
    assert!(text.lines().all(|line| whole.contains(line)), "it is what the terminal prints");
    let html = inspector(header(leader), Tab::Wal, Panel::Wal(Rc::new(view)), options);
    assert!(html.contains("class=\"dump scroll\""), "{html}");
    assert!(html.contains("id=\"wal-copy\"") && !html.contains("class=\"ribbon"), "{html}");
    preview("live-wal-dump", &html);
}

#[test]
fn the_storage_view_reads_the_past() {
    let (timeline, leader) = eventful();
    let machine = timeline.world().machine(leader).expect("the leader");
    let store = machine.server.as_ref().expect("it runs").store();
    let options = Options { read_at: Some(3), ..Options::default() };
    let view = StorageView::new(store, &options);
    assert_eq!(view.keys.len(), 3);
    let color = &view.keys[0].generations[0];
    let values: Vec<&str> = color.writes.iter().map(|write| write.value.as_str()).collect();
    assert_eq!(values, ["red", "blue", "yellow"], "green was never committed");
    assert_eq!(color.writes.last().map(|write| write.version), Some(3));
    assert_eq!(view.keys[1].generations.len(), 2, "lock/a lived twice");
    let found: Vec<&str> = view.found.iter().map(|kv| kv.value.as_str()).collect();
    assert_eq!(found, ["red", "n1"]);
    let html = inspector(header(leader), Tab::Storage, Panel::Storage(Rc::new(view)), options);
    preview("live-storage", &html);
}

#[test]
fn of_many_keys_those_that_change_are_shown() {
    let mut timeline = Timeline::new(Scenario::new(1, 1));
    timeline.advance(Time::from_ms(3000));
    for n in 0..300 {
        run(&mut timeline, &format!("put registry/pods/default/web-{n} {{\"n\":{n}}}"));
    }
    let server = timeline.world().machine(MachineId(1)).and_then(|machine| machine.server.as_ref());
    let store = server.expect("it runs").store();
    let view = StorageView::new(store, &Options { read_at: Some(301), ..Options::default() });
    assert_eq!(
        (view.keys_total, view.keys_listed, view.keys.len()),
        (300, REVISIONS as usize, KEYS)
    );
    assert_eq!((view.from, view.to), (290, 301));
    assert_eq!(view.found_total, 300);
    assert!(view.tree.as_ref().is_some_and(|root| !root.children.is_empty()));
    let past = StorageView::new(store, &Options { revision_to: Some(3), ..Options::default() });
    assert_eq!((past.from, past.to), (1, 12), "a full window even at the start");
    let html = inspector(
        header(MachineId(1)),
        Tab::Storage,
        Panel::Storage(Rc::new(view)),
        Options::default(),
    );
    preview("live-storage-many", &html);
}

#[test]
fn every_decision_of_an_eventful_run_has_a_rule_and_a_source() {
    let (timeline, _) = eventful();
    let mut titles = std::collections::BTreeSet::new();
    let setting = Setting::new(timeline.world());
    for (id, moment) in timeline.moments().iter().enumerate() {
        for trace in &moment.traces {
            let told = explain::explain(&setting, id as u32, trace);
            let text = WORDS.rule(told.rule);
            // the end of a client's request isn't decided by etcd, so no source is cited
            let decided = !matches!(trace.what, What::Client(trace::Client::RequestEnded { .. }));
            assert!(!text.rule.is_empty() && told.cites.is_empty() != decided, "{trace:?}");
            assert!(!text.title.starts_with("A decision of"), "{trace:?}");
            assert!(!text.rule.contains('{') && !text.title.contains('{'), "{text:?}");
            for said in &told.log {
                assert!(said.msg.starts_with(|c: char| c.is_ascii_alphanumeric()), "{said:?}");
            }
            titles.insert(text.title);
        }
    }
    for title in [
        "Vote granted",
        "Committed",
        "Stepped down: no quorum",
        "Conflict: the leader’s entry wins",
        "Read confirmed",
        "Serializable read answered",
        "Key deleted: a tombstone",
        "Back from its disk",
        "Revision not there yet",
        "Answers wait for the fsync",
    ] {
        assert!(titles.contains(title), "{title} does not occur in {titles:#?}");
    }
}

#[test]
fn a_chain_of_causes_ends_at_a_deed_or_at_the_start() {
    let (timeline, leader) = eventful();
    let (mut actions, mut starts) = (0, 0);
    for id in 0..=timeline.head() {
        let view = WhyView::new(&timeline, id, leader);
        let happened = WORDS.happened(&view.happened);
        assert!(!happened.contains('{'), "{happened}");
        let Some(first) = view.causes.last() else { continue };
        assert!(first.origin && view.causes.iter().filter(|cause| cause.origin).count() == 1);
        match WORDS.happened(&first.happened).starts_with("Command: ") {
            true => actions += 1,
            false => starts += 1,
        }
    }
    assert!(actions > 20 && starts > 20, "{actions} actions, {starts} starts");
}

#[test]
fn why_a_put_was_committed_leads_back_to_the_command() {
    let (mut timeline, leader) = eventful();
    let put = timeline
        .acts()
        .iter()
        .find(|act| engine::script::print::action(&act.action).starts_with("put color red"));
    let put = put.expect("the put").moment;
    let committed = timeline.moments().iter().enumerate().skip(put as usize).find(|(_, moment)| {
        moment.traces.iter().any(|trace| WORDS.rule(explain::rule(trace)).title == "Committed")
    });
    let (id, _) = committed.expect("the put is committed");
    timeline.seek(id as u32);
    let view = WhyView::new(&timeline, id as u32, leader);
    let origin = view.causes.last().expect("a cause");
    assert_eq!(WORDS.happened(&origin.happened), "Command: put color red", "{view:#?}");
    let html = inspector(header(leader), Tab::Why, Panel::Why(Rc::new(view)), Options::default());
    preview("live-why", &html);
}
