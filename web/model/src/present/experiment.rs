//! The one thing that is worth trying now.

use super::prepared::{Label, PreparedCommand};
use crate::state::{
    lab::{
        Lab,
        clock::wait::HANGS_AFTER,
        composer::{Composer, unused_lease},
    },
    msg::{GestureMsg, Msg},
};
use account::survey::{foremost, leader, needs_login, reaches_majority, recent_acts};
use engine::{
    base::MachineId,
    etcd::server::Request,
    lab::script::TERMINAL,
    sim::{
        Action, Machine, Meaning,
        timeline::{Act, Timeline},
    },
};
use figures::{gesture::Verb, read::reply::endpoint};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Experiment {
    WriteInMinority,
    WriteInMajority,
    ReadInMinority,
    ReadSerializably,
    ReadInMajority,
    WriteWithout,
    Overwrite,
    Delete,
    Recreate,
    WatchPast,
    Grant,
    Attach,
    Compact,
}

/// Returns the request to suggest below the prompt.
pub fn suggestion(lab: &Lab) -> Option<PreparedCommand> {
    let (experiment, request) = next(lab.timeline(), &lab.composer)?;
    // the keys of a live cluster belong to a program
    if lab.is_live() {
        return None;
    }

    let needs_preview = experiment == Experiment::Compact;
    let msg = if needs_preview { GestureMsg::Compose(request) } else { GestureMsg::Send(request) };
    Some(PreparedCommand { label: Label::Request(experiment), msg: Msg::Gesture(msg) })
}

/// Returns what to try, with its request. While your last one is on its way, there's enough to look at.
pub fn next(timeline: &Timeline, composer: &Composer) -> Option<(Experiment, Composer)> {
    let world = timeline.world();
    let mut open = world.client(TERMINAL).into_iter().flat_map(|client| client.requests.values());
    if timeline.in_the_past() || open.any(|it| timeline.now().since(it.since) < HANGS_AFTER) {
        return None;
    }
    // these requests have no user, and count on one cluster
    if needs_login(world) || world.running_clusters().len() > 1 {
        return None;
    }

    let plain = Composer { is_serializable: false, ..composer.clone() };
    let stranded =
        world.machines().filter(|it| it.is_up() && !it.is_paused() && !reaches_majority(world, it));
    let is_plugged = |machine: &Machine| composer.member == Some(machine.id);
    match stranded.max_by_key(|machine| (leads(machine), is_plugged(machine))) {
        Some(machine) if world.network().cuts().next().is_some() => {
            across_cut(timeline, &plain, machine)
        }
        _ => leader(world).and_then(|_| with_keys(timeline, &plain)),
    }
}

fn leads(machine: &Machine) -> bool {
    machine.server.as_ref().is_some_and(|server| server.is_leader())
}

/// Goes through the writes and reads on both sides that haven't been tried since the last fault.
fn across_cut(
    timeline: &Timeline,
    composer: &Composer,
    stranded: &Machine,
) -> Option<(Experiment, Composer)> {
    use Experiment::*;
    let world = timeline.world();
    let is_able = |id: MachineId| world.machine(id).is_some_and(|it| reaches_majority(world, it));
    let has_majority = world.machines().any(|machine| is_able(machine.id));
    let acts = recent_acts(timeline).take_while(|act| act.action.meaning() != Meaning::Fault);
    let tried = |act: &Act| match (act.action.request()?, is_able(endpoint(&act.action)?)) {
        (Request::Put(_), false) => Some(WriteInMinority),
        // before the election, it goes to the old leader and is lost
        (Request::Put(_), true) => {
            let (client, number) = timeline.moment(act.moment)?.event.request()?;
            let is_open = world.client(client)?.requests.contains_key(&number);
            (!is_open && timeline.outcome(client, number).is_none_or(Result::is_ok))
                .then_some(WriteInMajority)
        }
        (Request::Range(range), false) if range.serializable => Some(ReadSerializably),
        (Request::Range(_), false) => Some(ReadInMinority),
        (Request::Range(_), true) => Some(ReadInMajority),
        _ => None,
    };
    let tried: Vec<Experiment> = acts.filter_map(tried).collect();
    let leader = leader(world).map(|machine| machine.id);
    let all = [
        leads(stranded).then_some((WriteInMinority, Verb::Put, Some(stranded.id))),
        has_majority.then_some((WriteInMajority, Verb::Put, leader)),
        Some((ReadInMinority, Verb::Get, Some(stranded.id))),
        Some((ReadSerializably, Verb::Get, Some(stranded.id))),
        has_majority.then_some((ReadInMajority, Verb::Get, leader)),
    ];
    let (experiment, verb, member) =
        all.into_iter().flatten().find(|(it, ..)| !tried.contains(it))?;
    // until the majority has a leader, the election is the next thing
    let request = composer.with_verb(verb).at_member(Some(member?));
    Some((experiment, Composer { is_serializable: experiment == ReadSerializably, ..request }))
}

/// Goes through a key's life in a cluster that works.
fn with_keys(timeline: &Timeline, composer: &Composer) -> Option<(Experiment, Composer)> {
    use Experiment::*;
    let world = timeline.world();
    let store = foremost(world)?.store();
    let index = store.key_index(&composer.key(timeline))?;
    let actions = recent_acts(timeline).map(|act| &act.action);
    let has_sent =
        |is_it: fn(&Request) -> bool| actions.clone().filter_map(Action::request).any(is_it);
    let has_crashed = matches!(actions.clone().next()?.meaning(), Meaning::Crash(_));
    let is_up = |id: &MachineId| world.machine(*id).is_some_and(Machine::is_up);
    let composer = composer.at_member(composer.member.filter(is_up));
    let (experiment, verb) = if has_crashed {
        (WriteWithout, Verb::Put)
    } else if unused_lease(world).is_some() {
        (Attach, Verb::Lease)
    } else if !index.is_live() {
        (Recreate, Verb::Put)
    } else if store.revision() == 2 {
        (Overwrite, Verb::Put)
    } else if !has_sent(|it| matches!(it, Request::DeleteRange(_))) {
        (Delete, Verb::Delete)
    } else if !has_sent(|it| matches!(it, Request::Watch(_))) {
        return Some((
            WatchPast,
            composer.at_revision(Verb::Watch, store.compact_revision().max(2)),
        ));
    } else if !has_sent(|it| matches!(it, Request::LeaseGrant(_))) {
        (Grant, Verb::Lease)
    } else if store.compact_revision() <= 0 && composer.verb != Some(Verb::Compact) {
        (Compact, Verb::Compact)
    } else {
        return None;
    };
    Some((experiment, composer.with_verb(verb)))
}
