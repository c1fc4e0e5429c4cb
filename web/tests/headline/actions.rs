//! Takes every action, and provokes every error, in a healthy, a partitioned and a leaderless cluster.

use super::true_claim;
use crate::support::root;
use account::cluster::frame;
use engine::{
    base::{MachineId, Time},
    etcd::server::Request,
    lab::script::TERMINAL,
    sim::{Action, ClientError, Peer, timeline::Timeline},
};
use figures::{gesture::Verb, options::Selection};
use model::{
    present::{
        headline::{Claim, Report},
        suggest,
    },
    state::{
        lab::{
            Lab,
            composer::{Composer, unused_lease},
            newest,
            terminal::scrollback::FIRST,
        },
        msg::{GestureMsg, Msg},
    },
    text::Words,
};
use std::{collections::BTreeSet, fs};
use web::views::pictures::menus::actions::offer;

/// What is done to the cluster between an action's preparation and the action.
const FAULTS: [&str; 3] =
    ["", "partition n3 n4 | n1 n2 n5", "crash n2; crash n4; crash n5; run 3s"];

/// Five members that have been connected for long enough to take a new one. n4 leads.
fn cluster() -> Timeline {
    let mut lab = Lab::paused(Timeline::new(newest(5, 7)));
    lab.run_to_end("run until leader; run 5s; put a 1; lease grant 60; run 300ms");
    assert_eq!(lab.timeline().world().leader(), Some(MachineId(4)));
    lab.timeline().clone()
}

/// Fills the gaps of a command.
fn filled(lab: &Lab, command: &str) -> String {
    let world = lab.timeline().world();
    let mut command = command.replace("LEASE", &format!("{:x}", unused_lease(world).unwrap_or(7)));
    for member in world.cluster().into_iter().flat_map(|cluster| cluster.members()) {
        let Some(machine) = member.machine() else { continue };
        command = command.replace(&format!("ID{}", machine.0), &format!("{:x}", member.id));
    }

    let big = |word: &str| {
        word.strip_prefix("BIG:").map(|bytes| "x".repeat(bytes.parse().expect("a size")))
    };
    let words: Vec<String> =
        command.split(' ').map(|word| big(word).unwrap_or(word.into())).collect();
    words.join(" ").replace("MANY", &["get a"; 129].join(" and "))
}

/// Prepares a line's last command, causes the fault, and types the command.
fn typed(cluster: &Timeline, line: &str, fault: &str) -> Lab {
    let line = line.replace("AUTH", "user add root:secret; user grant-role root root; auth enable");
    let (preparation, command) = line.rsplit_once("; ").unwrap_or(("", &line));
    let mut lab = Lab::paused(cluster.clone());
    for command in preparation.split("; ") {
        lab.run_to_end(&filled(&lab, command));
    }
    let command = filled(&lab, command);
    lab.run_to_end(fault);

    lab.play();
    lab.type_line(FIRST, &command);
    lab
}

/// Lets time pass until the last action has its outcome, and returns the claim about that. Every claim on the way must be true
/// and about the action.
fn follow(lab: &mut Lab, since: u32, context: &str) -> Claim {
    for span_ms in [0, 30, 60, 100, 300, 1000, 2000, 2000, 2000, 3000] {
        let until = lab.timeline().now() + Time::from_ms(span_ms);
        let is_open = |lab: &Lab| {
            let request = lab
                .timeline()
                .acts()
                .last()
                .and_then(|act| lab.timeline().moment(act.moment)?.event.request());
            request.is_none_or(|(client, id)| {
                lab.timeline()
                    .world()
                    .client(client)
                    .is_some_and(|it| it.is_running(id) || it.requests.contains_key(&id))
            })
        };
        while is_open(lab) && lab.timeline().next_at().is_some_and(|due| due < until) {
            lab.forward();
        }

        let claim = true_claim(lab, context);
        let outcome = claim.outcome.as_ref().unwrap_or_else(|| panic!("{context}: {claim:?}"));
        assert!(outcome.action >= since, "{context}: {claim:?}");
        // a program doesn't end, so what happens later takes its place
        let last = &lab.timeline().acts().last().expect("an action").action;
        let is_program = matches!(last, Action::Call { call, .. } if call.task.is_some());
        if outcome.settled.is_some() || is_program && span_ms >= 300 {
            return claim;
        }
    }
    true_claim(lab, context)
}

/// Returns the moment from which on an outcome is about the command that was just given.
fn last_command(lab: &Lab) -> u32 {
    let last = lab.timeline().acts().last().map_or(0, |act| act.moment);
    lab.terminals.impossible.as_ref().map_or(last, |(moment, _)| last.max(*moment))
}

fn lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().filter(|line| !line.starts_with('#'))
}

fn variant(value: &impl std::fmt::Debug) -> String {
    format!("{value:?}").split([' ', '(']).next().expect("a name").into()
}

/// Returns the names of an enum's variants, from its source.
fn variants(file: &str, name: &str) -> BTreeSet<String> {
    let source = fs::read_to_string(root().join("engine/src").join(file)).expect("the source");
    let (before, body) = source.split_once(&format!("pub enum {name} {{\n")).expect("the enum");
    let indent = " ".repeat(before.len() - before.trim_end_matches(' ').len() + 4);
    let lines = body.lines().take_while(|line| line.starts_with(&indent));
    let names = lines.filter_map(|line| line[indent.len()..].split([' ', ',']).next());
    names.filter(|name| name.starts_with(char::is_uppercase)).map(String::from).collect()
}

/// Takes every action that the page offers in its menus and with the card, each on a copy of the run.
fn offered(lab: &Lab, context: &str) -> Vec<Lab> {
    let frame = frame(lab.timeline());
    let members = frame.members.iter().map(|it| Selection::Member(it.id));
    let links = [(1, 2), (1, 4)]
        .map(|(a, b)| Selection::Link(Peer::Member(MachineId(a)), Peer::Member(MachineId(b))));
    let packet = frame.packets.first().map(|it| Selection::Packet(it.id));
    let selections = members.chain(links).chain(packet).chain([Selection::Client(TERMINAL)]);
    let buttons =
        selections.filter_map(|it| offer(Words::EN, &frame, it)).flat_map(|it| it.actions);

    let mut lines: Vec<String> = buttons
        .map(|button| {
            assert!(
                matches!(button.msg, Msg::Run(_) | Msg::Gesture(GestureMsg::Run(_))),
                "{button:?}"
            );
            button.line
        })
        .collect();
    lines.extend(
        suggest::alternatives(&frame).iter().filter_map(|it| Some(it.command()?.to_string())),
    );
    lines.extend(Verb::ALL.map(|verb| Composer::default().with_verb(verb).command(lab.timeline())));

    let take = |line: &String| {
        let mut copy = Lab::paused(lab.timeline().clone());
        copy.type_line(FIRST, line);
        let since = last_command(&copy);
        follow(&mut copy, since, &format!("{context}: {line}"));
        copy
    };
    lines.iter().map(take).collect()
}

#[test]
fn every_action_gets_a_true_headline_about_it() {
    let cluster = cluster();
    let (mut actions, mut requests) = (BTreeSet::new(), BTreeSet::new());
    let mut note = |lab: &Lab| {
        let action = &lab.timeline().acts().last().expect("an action").action;
        actions.insert(variant(action));
        requests.extend(action.request().map(Request::name));
    };

    for fault in FAULTS {
        for line in lines(include_str!("actions.txt")) {
            let mut lab = typed(&cluster, line, fault);
            let since = last_command(&lab);
            let claim = follow(&mut lab, since, &format!("{fault}: {line}"));
            let is_done = !matches!(
                claim.outcome.expect("an outcome").report,
                Report::Failed(_) | Report::Impossible(_)
            );
            assert!(is_done || !fault.is_empty(), "{line} fails in a healthy cluster");
            note(&lab);
        }

        let mut lab = typed(&cluster, "run 100ms", fault);
        while lab.timeline().world().packets().next().is_none() {
            lab.forward();
        }
        offered(&lab, fault).iter().for_each(&mut note);
    }

    assert_eq!(actions, variants("sim/action/mod.rs", "Action"));
    let missing: Vec<_> =
        Request::all().iter().map(Request::name).filter(|it| !requests.contains(it)).collect();
    assert_eq!(missing, ["LeaseCheckpointRequest"], "only a leader sends that");
}

#[test]
fn every_error_gets_a_true_headline_with_its_reason() {
    let cluster = cluster();
    let all: Vec<(&str, &str)> =
        lines(include_str!("errors.txt")).map(|it| it.split_once(": ").expect("a name")).collect();
    let names: BTreeSet<String> = all.iter().map(|(name, _)| name.to_string()).collect();
    assert_eq!(names, variants("etcd/server/api/error.rs", "RpcError"));

    let (excused, provoked): (Vec<_>, Vec<_>) =
        all.into_iter().partition(|(_, line)| line.starts_with('-'));
    assert_eq!(excused.len(), 10, "{excused:?}");
    let mut wrong = Vec::new();
    for (name, line) in provoked {
        // a line that starts its own cluster has other members
        for fault in
            FAULTS.into_iter().filter(|fault| fault.is_empty() || !line.starts_with("cluster"))
        {
            let mut lab = typed(&cluster, line, fault);
            let since = last_command(&lab);
            let report = follow(&mut lab, since, &format!("{fault}: {name}"))
                .outcome
                .expect("an outcome")
                .report;
            let is_it = matches!(&report, Report::Failed(it) if matches!(&it.error, ClientError::Rpc(error) if variant(error) == name));
            if fault.is_empty() && !is_it {
                wrong.push(format!("{name}: {report:?}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
