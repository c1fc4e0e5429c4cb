//! The panels as HTML, rendered natively from values. With `PANELS_PREVIEW=<folder>`, each panel is also saved there as a page
//! that can be opened in a browser.

use crate::render::{self, has, preview, render};
use engine::insight::journal::{Level, LogLine};
use engine::{
    base::{MachineId, Name, Time},
    client::Stream,
    insight::waiting::Wait,
    raft::ProgressState,
    raft::message::MessageType,
    server::{RangeRequest, Request},
    sim::{Action, Event, PacketKind},
};
use std::rc::Rc;
use web::{
    explain::{
        Decision,
        compare::{Compared, Operand, Value},
        rule::{Rule, sources},
    },
    inspect::{Panel, Tab},
    present::{
        entry::EntryContent,
        frame::Role,
        group::{Count, Group, PeerProgress, Tally, VoterHalf, WaitingRead},
        inspect::{Header, Options},
        news::News,
        raft::{Leading, LogEntry, RaftView, Timers},
        scrollback::{FIRST, LineKind, Owed, Scrollback},
        storage::{FoundKey, Generation, KeyRow, StorageView, TreeNode, Write},
        why::{Cause, Happened, WhyView},
    },
    terminal::{Terminals, TerminalsProps},
    text::Words,
};
use yew::Callback;

#[test]
fn a_leaders_raft_panel_shows_every_peer() {
    let html = inspector(Tab::Raft, Panel::Raft(Rc::new(leader())), Options::default());
    has(
        &html,
        &["Replicate", "Probe", "match", "n5", "in memory only", "0 granted, 3 needed", "1/256"],
    );
    preview("raft", &html);
    let tables = Options { tables: true, ..Options::default() };
    let html = inspector(Tab::Raft, Panel::Raft(Rc::new(leader())), tables);
    assert!(html.contains("put color green"));
    preview("raft-table", &html);
}

#[test]
fn a_candidates_raft_panel_counts_votes() {
    let html = inspector(Tab::Raft, Panel::Raft(Rc::new(candidate())), Options::default());
    assert!(html.contains("2 granted, 3 needed"), "{html}");
    assert!(!html.contains("Progress of each member"), "only a leader knows its peers");
    preview("candidate", &html);
}

#[test]
fn the_lattice_has_a_capsule_a_generation_and_a_mark_a_revision() {
    let view = storage();
    let generations: usize = view.keys.iter().map(|row| row.generations.len()).sum();
    let html = inspector(Tab::Storage, Panel::Storage(Rc::new(view.clone())), Options::default());
    assert_eq!(html.matches("class=\"capsule").count(), generations);
    assert_eq!(html.matches("mark tombstone").count(), 2);
    assert!(html.contains("The store as it was at revision 9"));
    preview("storage", &html);
    let tables = Options { tables: true, ..Options::default() };
    let html = inspector(Tab::Storage, Panel::Storage(Rc::new(view)), tables);
    assert!(html.contains("</svg>tombstone"));
    preview("storage-table", &html);
}

#[test]
fn why_shows_rule_values_log_line_and_causes() {
    let html = inspector(Tab::Why, Panel::Why(Rc::new(why())), Options::default());
    has(
        &html,
        &[
            "Vote refused",
            "last term here",
            "none",
            "etcd-io/raft raft.go · Step</a>",
            "href=\"https://github.com/etcd-io/raft/blob/v3.7.0/raft.go#L",
            "rel=\"noreferrer\"",
            "n4 receives MsgVote from n2.",
            "6.420311 s · moment 1284",
            "Command: campaign n2",
            "&gt;",
        ],
    );
    preview("why", &html);
}

#[test]
fn a_member_that_is_down_says_what_is_left_of_it() {
    let html = inspector(Tab::Raft, Panel::Down, Options::default());
    assert!(html.contains("This member isn’t running"));
}

#[test]
fn the_terminal_tells_commands_clicks_answers_and_mistakes_apart() {
    let mut back = Scrollback::default();
    let command = || LineKind::Command { mistake: None };
    let put = back.push(command(), "put greeting hello", Some(41));
    back.push(LineKind::Echo, "crash n1", Some(72));
    back.push(LineKind::Note(News::Crashed { member: MachineId(1) }), "", Some(72));
    back.answer(put, LineKind::Output, "OK", Some(60));
    let typo = back.push(command(), "gte greeting", None);
    back.mark(typo, 0..3);
    back.answer(typo, LineKind::Error, "unknown command \"gte\"; did you mean get?", None);
    let parts = [(Stream::Log, "{}\n"), (Stream::Out, "[]\n"), (Stream::Err, "Error: no\n")];
    let parts = parts.map(|(stream, text)| (stream, text.into())).to_vec();
    let listed = back.push(command(), "get x", Some(78));
    let printed = LineKind::Printed { parts, exit: 4 };
    back.answer(listed, printed, "[]\nError: no\n", Some(79));
    let [slow, slower] = ["get greeting", "get b"].map(|text| back.push(command(), text, Some(80)));
    let owed = |block, member| {
        let left = Some(("4.2 s".to_string(), Some("84.0 s".to_string())));
        let then = vec!["put c 3".to_string()];
        Owed { block, member, left, load: None, keeps_running: false, has_turn: None, then }
    };
    let props = TerminalsProps {
        suggestion: "put color blue".into(),
        words: Words::EN,
        open: vec![FIRST],
        back,
        pending: vec![owed(slow, Some(MachineId(2))), owed(slower, None)],
        paused: true,
        playhead: None,
        complete: Callback::from(|_| Default::default()),
        on: Callback::noop(),
    };
    let html = render::<Terminals>(props);
    has(
        &html,
        &[
            "line command",
            "line echo",
            "line error",
            "<mark class=\"mistake\">gte</mark> greeting",
            "<details class=\"client-log\"><summary translate=\"yes\">the client’s log",
            "<div class=\"stdout\"><pre>[]</pre></div><div class=\"stderr\"><pre>Error: no</pre></div><div class=\"exit\">exit 4</div>",
            "n1 crashed.",
            "waiting for n2, but the clock",
            "waiting for a connection, but the clock",
            "gives up in 4.2 s (84.0 s at this speed)",
            "run to the answer",
            "cancel (Ctrl+C)",
        ],
    );
    preview("terminal", &html);
}

fn inspector(tab: Tab, panel: Panel, options: Options) -> String {
    let (name, role, term) = match &panel {
        Panel::Raft(view) => (view.id, view.role, view.term),
        _ => (name(4), Role::Leader, 3),
    };
    let (id, member) = (name.machine.expect("it is on one"), name.id);
    let header = Header { id, member, role, term };
    render::inspector(header, tab, panel, options)
}

/// Returns the name of the member on this machine.
fn name(machine: u64) -> Name {
    Name { id: machine, machine: (machine > 0).then_some(MachineId(machine)) }
}

fn names<const N: usize>(machines: [u64; N]) -> Vec<Name> {
    machines.map(name).to_vec()
}

fn peer(id: u64, sending: ProgressState, matched: u64, inflight: u64) -> PeerProgress {
    PeerProgress {
        id: name(id),
        learner: false,
        sending,
        matched,
        next: matched + 1 + inflight,
        inflight: (matched + 1..=matched + inflight).collect(),
        inflight_max: 256,
        full: false,
        paused: sending == ProgressState::Probe,
        snapshot: 0,
        active: id != 1,
    }
}

fn leader() -> RaftView {
    let log = (16..=29).map(|index| LogEntry {
        index,
        term: if index < 23 {
            1
        } else if index < 25 {
            2
        } else {
            3
        },
        revision: None,
        content: match index {
            25 => EntryContent::Empty,
            27 => EntryContent::Command("put color green".into()),
            _ => EntryContent::Command(format!("put svc/{} up", index % 4)),
        },
    });
    RaftView {
        id: name(4),
        role: Role::Leader,
        learner: false,
        term: 3,
        vote: name(4),
        lead: name(4),
        first: 1,
        snapshot: Default::default(),
        restoring: 0,
        applied: 26,
        commit: 27,
        stable: 28,
        last: 29,
        timers: Timers {
            elapsed: 4,
            election: 10,
            randomized: 17,
            heartbeat: (0, 1),
            tick_ms: 100,
        },
        group: Group {
            halves: vec![VoterHalf { voters: names([1, 2, 3, 4, 5]), quorum: 3, agreed: Some(28) }],
            ..Group::default()
        },
        leading: Some(Leading {
            peers: vec![
                peer(1, ProgressState::Probe, 22, 0),
                peer(2, ProgressState::Probe, 24, 0),
                peer(3, ProgressState::Replicate, 28, 1),
                peer(4, ProgressState::Replicate, 29, 0),
                peer(5, ProgressState::Replicate, 27, 2),
            ],
            reads: vec![WaitingRead {
                context: "00000000000000a7".into(),
                from: name(4),
                round: Some((27, 1, vec![count(&[], &[], &[1, 2, 3, 4, 5])])),
            }],
            ..Leading::default()
        }),
        log: log.collect(),
        tally: None,
    }
}

fn count(yes: &[u64], no: &[u64], open: &[u64]) -> Count {
    let names = |of: &[u64]| of.iter().map(|id| name(*id)).collect();
    Count { yes: names(yes), no: names(no), open: names(open), quorum: 3 }
}

fn candidate() -> RaftView {
    RaftView {
        id: name(2),
        role: Role::PreCandidate,
        term: 3,
        vote: name(0),
        lead: name(0),
        leading: None,
        tally: Some(Tally { halves: vec![count(&[2, 3], &[5], &[1, 4])], pre: true }),
        ..leader()
    }
}

fn storage() -> StorageView {
    let write = |main, create, version, value: &str| Write {
        main,
        create,
        version,
        tombstone: value.is_empty(),
        value: value.into(),
        ..Write::default()
    };
    let life = |created, ended, writes: Vec<Write>| Generation { created, ended, writes };
    let row = |key: &str, generations| KeyRow { key: key.into(), generations };
    let found = |key: &str, value: &str, create, modified, version| FoundKey {
        key: key.into(),
        value: value.into(),
        create,
        modified,
        version,
    };
    StorageView {
        current: 14,
        compacted: 4,
        watchers: vec![("c2 svc".into(), 6)],
        from: 3,
        to: 14,
        keys_total: 5,
        keys_listed: 5,
        keys: vec![
            row(
                "color",
                vec![life(
                    6,
                    None,
                    vec![write(6, 6, 1, "red"), write(9, 6, 2, "blue"), write(14, 6, 3, "green")],
                )],
            ),
            row(
                "lock/a",
                vec![
                    life(3, Some(8), vec![write(5, 3, 2, "n1"), write(8, 0, 0, "")]),
                    life(11, None, vec![write(11, 11, 1, "n4")]),
                ],
            ),
            row("svc/1", vec![life(7, None, vec![write(7, 7, 1, "up"), write(12, 7, 2, "down")])]),
            row(
                "svc/2",
                vec![life(10, Some(13), vec![write(10, 10, 1, "up"), write(13, 0, 0, "")])],
            ),
            row("registry/pods/default/web-7f9", vec![life(4, None, vec![write(4, 4, 1, "{}")])]),
        ],
        at: 9,
        found: vec![
            found("color", "blue", 6, 9, 2),
            found("registry/pods/default/web-7f9", "{}", 4, 4, 1),
            found("svc/1", "up", 7, 7, 1),
        ],
        found_total: 3,
        found_among: 5,
        tree: Some(TreeNode {
            keys: vec!["registry/pods/default/web-7f9".into()],
            children: vec![
                TreeNode { keys: vec!["color".into(), "lock/a".into()], ..TreeNode::default() },
                TreeNode { keys: vec!["svc/1".into(), "svc/2".into()], ..TreeNode::default() },
            ],
            hidden: 0,
            keys_hidden: 0,
        }),
        ..StorageView::default()
    }
}

fn received(kind: MessageType, from: u64, to: u64) -> Happened {
    let [from, to] = [from, to].map(|id| engine::sim::Peer::Member(MachineId(id)));
    let event = Event::Deliver { packet: 1, from, to, kind: PacketKind::Raft(kind) };
    Happened { event, action: None, peer: Name::default() }
}

fn cause(moment: u32, at: u64, happened: Happened, skipped: usize) -> Cause {
    Cause { moment, at: Time(at), happened, decided: None, silence: None, skipped, origin: false }
}

fn why() -> WhyView {
    let campaign = Happened {
        event: Event::Act { action: 0, request: None },
        action: Some(Action::Campaign { member: MachineId(2) }),
        peer: Name::default(),
    };
    WhyView {
        member: engine::base::NOWHERE,
        names: Default::default(),
        questions: Vec::new(),
        asked: None,
        moment: 1284,
        at: Time(6_420_311),
        happened: received(MessageType::Vote, 2, 4),
        decisions: vec![Decision {
            member: MachineId(4),
            rule: Rule::Of("VoteRejected"),
            again: engine::script::Clause::NoLeader,
            compared: vec![
                Compared {
                    name: Operand::LastTermHere,
                    value: Value::Plain("3".into()),
                    with: Some((">", Value::Plain("2".into()), Operand::LastTermCandidate)),
                },
                Compared { name: Operand::VotedFor, value: Value::Member(0), with: None },
            ],
            log: vec![LogLine {
                level: Level::Info,
                logger: Some("raft"),
                caller: "etcdserver/zap_raft.go:77",
                msg: "4 [logterm: 3, index: 27, vote: 0] rejected MsgVote from 2 \
                      [logterm: 2, index: 24] at term 4"
                    .into(),
                fields: Vec::new(),
            }],
            cites: sources("VoteRejected", engine::base::Release::NEWEST),
        }],
        causes: vec![
            cause(1201, 6_402_001, received(MessageType::PreVoteResp, 1, 2), 0),
            Cause { origin: true, ..cause(1180, 6_384_500, campaign, 34) },
        ],
        before: Some(1250),
        after: None,
        waiting: Some(vec![
            Wait::Fsync { member: MachineId(4), from: 29, to: 29 },
            Wait::Client {
                client: 1,
                request: Request::Range(RangeRequest {
                    key: b"color"[..].into(),
                    ..RangeRequest::default()
                }),
                member: MachineId(2),
                down: false,
                left_ms: 4120,
            },
        ]),
    }
}
