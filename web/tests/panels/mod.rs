//! The panels as HTML, rendered natively from values. With `PANELS_PREVIEW=<folder>`, each panel is also saved there as a page
//! that can be opened in a browser.

mod alerts;
mod branches;
mod journal;
mod live;
mod metrics;
mod users;

use crate::{
    render::{has, inspector, preview, render},
    support::words::EN,
};
use engine::{
    base::{MachineId, Name, Time},
    etcd::{
        etcdctl::Stream,
        raft::message::MessageType,
        server::{RangeRequest, Request},
    },
    lab::insight::{
        journal::{Level, LogLine},
        why::waiting::Wait,
    },
    sim::{Action, Event, PacketKind},
};
use model::{
    explain::{
        Decision,
        compare::{Compared, Operand, Value},
        rule::{Rule, sources},
    },
    present::tools::why::{Cause, Happened, WhyView},
    state::{
        lab::terminal::scrollback::{FIRST, LineKind, Owed, Scrollback},
        ui::{
            level::{Tab, Tool},
            options::Options,
        },
    },
    text::Words,
};
use std::rc::Rc;
use web::views::{
    terminal::{CardProps, Terminals, TerminalsProps},
    tools::Panel,
};
use yew::Callback;

fn terminals(terminals: TerminalsProps) -> String {
    render::<Terminals>(CardProps {
        is_on_slide: false,
        terminals,
        suggestion: None,
        quoted: None,
        advised: None,
        draft: Default::default(),
        shows_answers: true,
        is_unfolded: false,
        composer: None,
    })
}

#[test]
fn the_why_panel_shows_the_rule_its_values_the_log_line_and_causes() {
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
            &EN.events.deliver("n4", "MsgVote", "n2"),
            "6.420311 s · moment 1284",
            "Command: campaign n2",
            "&gt;",
        ],
    );
    preview("why", &html);
}

#[test]
fn the_panel_of_a_member_that_is_down_shows_what_is_left_of_it() {
    let html = inspector(Tab::Tool(Tool::Users), Panel::Down, Options::default());
    assert!(html.contains(EN.inspect.down));
}

#[test]
fn the_terminal_tells_commands_clicks_answers_and_mistakes_apart() {
    let mut back = Scrollback::default();
    let command = || LineKind::Command { mistake: None };
    let put = back.push(command(), "put greeting hello", Some(41));
    back.push(LineKind::Echo, "crash n1", Some(72));
    back.push(LineKind::Stale { member: MachineId(1), revision: 2, newest: 3 }, "", Some(72));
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
        Owed {
            block,
            member,
            left,
            load: None,
            keeps_running: false,
            has_turn: None,
            reads: None,
            then,
        }
    };
    let props = TerminalsProps {
        words: Words::EN,
        open: vec![FIRST],
        back,
        pending: vec![owed(slow, Some(MachineId(2))), owed(slower, None)],
        paused: true,
        playhead: None,
        complete: Callback::from(|_| Default::default()),
        on: Callback::noop(),
    };
    let (html, client_log) = (terminals(props), EN.terminal.client_log);
    has(
        &html,
        &[
            "line command",
            "line echo",
            "line error",
            "<mark class=\"mistake\">gte</mark> greeting",
            &format!(r#"<details class="client-log"><summary translate="yes">{client_log}"#),
            "<div class=\"stdout\"><pre>[]</pre></div><div class=\"stderr\"><pre>Error: no</pre></div><div class=\"exit\">exit 4</div>",
            &EN.terminal.stale(MachineId(1), 2, 3),
            &EN.terminal.waiting_paused(MachineId(2)),
            EN.terminal.connecting_paused,
            &EN.terminal.gives_up_at("4.2 s", "84.0 s"),
            EN.terminal.to_the_answer,
            "cancel",
        ],
    );
    preview("terminal", &html);
}

#[test]
fn the_progress_of_a_restore_does_not_look_like_an_error() {
    let mut tab = crate::support::tab::Tab::led();
    tab.script("snapshot save b.db --endpoints=n1; etcdutl snapshot restore b.db --data-dir=new");
    tab.script("etcdutl snapshot restore missing.db --data-dir=other");
    let html = terminals(TerminalsProps {
        words: Words::EN,
        open: vec![FIRST],
        back: tab.state.stage.lab.terminals.scrollback.clone(),
        pending: Vec::new(),
        paused: true,
        playhead: None,
        complete: Callback::from(|_| Default::default()),
        on: Callback::noop(),
    });

    let red = html.split("<div class=\"stderr\">").skip(1);
    let red: Vec<&str> = red.filter_map(|it| it.split("</div>").next()).collect();
    assert_eq!(red, ["<pre>Error: open missing.db: no such file or directory</pre>"]);
    has(&html, &["restored snapshot"]);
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
        because: None,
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
            again: engine::lab::script::Clause::NoLeader,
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
            cites: sources("VoteRejected", engine::base::Release::PREFERRED),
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
