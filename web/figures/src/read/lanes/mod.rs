//! The lanes as values: who has a lane, which messages pass between them, and what each is doing.

pub mod episode;
pub mod message;
pub mod request;

use crate::{
    omitted::Omitted,
    read::{entry::short_names::ShortNames, intent::Phrase},
    scene::{TimeScale, Window},
};
use account::{
    Playhead,
    cluster::message::Class,
    steps::{Step, StepKind, Steps},
};
use engine::{
    base::{Index, MachineId, SmallSet, Term, Time, stable_sort::Order},
    lab::insight::{
        faults::Fault,
        spans::{MemberState, Spans},
    },
    sim::{Action, MomentId, PacketId, PacketKind, Peer, timeline::Timeline},
};
use episode::{Episode, EpisodeKind};
use message::{Emphasis, End, Gist, Message, Messages};
use request::RequestView;

/// The most messages outside the action that are drawn.
pub const MAX_OTHERS: usize = 400;

const MAX_FOLLOWED: usize = 6;
const MAX_CLIENTS: usize = 4;
/// Earlier requests and roles of a window aren't looked at.
const MAX_REQUESTS: usize = 200;
const MAX_ROLES: usize = 100;

/// The run that the lanes are read from.
#[derive(Clone, Copy)]
pub struct Recording<'a> {
    pub timeline: &'a Timeline,
    pub spans: &'a Spans,
    pub playhead: Playhead<'a>,
    pub is_playing: bool,
}

impl<'a> Recording<'a> {
    fn steps(self) -> &'a Steps {
        self.playhead.nearby.steps
    }
}

/// What the visitor has chosen to see.
#[derive(Clone, Copy, Default)]
pub struct LanesChoice {
    pub scope: Scope,
    pub zoom: Option<Window>,
    /// Messages that don't belong to the action are drawn too.
    pub shows_others: bool,
    pub chosen: Option<ChosenMessage>,
}

/// What the lanes are fitted to.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum Scope {
    /// The last action before the playhead.
    #[default]
    Latest,
    Action(MomentId),
    WholeRun,
}

/// A message, and the picture in which it was chosen. That stays, although the playhead has moved.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct ChosenMessage {
    pub packet: PacketId,
    pub sent: MomentId,
    pub scope: Scope,
    pub window: Window,
}

pub struct LanesView<'a> {
    pub run: Recording<'a>,
    pub episode: Episode<'a>,
    pub scale: TimeScale,
    /// How far the picture has grown.
    pub until: MomentId,
    pub now: Time,
    /// From the top down.
    pub lanes: Vec<Peer>,
    pub hidden_clients: usize,
    /// What the lesson calls its clients.
    pub names: ShortNames,
    pub requests: Vec<RequestView>,
    /// In the order in which they were sent.
    pub messages: Vec<Message>,
    /// There are too many messages to draw them all.
    pub is_thinned: bool,
    /// A later one lies on an earlier one.
    pub bars: Vec<Bar>,
    pub faults: Vec<&'a Fault>,
    pub chosen: Option<Message>,
}

/// Something that lasts, on a member's lane.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Bar {
    pub peer: Peer,
    pub from: Time,
    pub to: Option<Time>,
    pub activity: Activity,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Activity {
    Role(MemberState, Term),
    Wait(Wait),
    /// It writes the entry of the picture's nth request to its disk, or loses that entry.
    Fsync(usize),
    Replaced(usize),
}

/// What a request waits for at a member.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Wait {
    Leader,
    NextRound,
    ReadIndex,
    FirstCommit,
    Confirmation(Index),
    Entry(Index),
    Commit,
    Majority(Index),
    Disk,
}

impl<'a> LanesView<'a> {
    /// Takes out the lanes that a lesson leaves out, with their messages, unless none would be left.
    pub fn without(mut self, omitted: Omitted) -> LanesView<'a> {
        let is_shown = |peer: &Peer| match *peer {
            Peer::Member(member) => omitted.shows_member(member),
            Peer::Client(client) => omitted.shows_client(client),
        };
        if self.lanes.iter().any(|it| matches!(it, Peer::Member(_)) && is_shown(it)) {
            self.lanes.retain(is_shown);
            self.messages.retain(|it| is_shown(&it.from) && is_shown(&it.to));
        }
        self
    }

    pub fn new(run: Recording<'a>, choice: &LanesChoice) -> LanesView<'a> {
        let timeline = run.timeline;
        let mut episode = Episode::new(run, choice.chosen.map_or(choice.scope, |it| it.scope));
        episode.window = choice.chosen.map_or(episode.window, |it| it.window);
        let scale = episode.scale(choice);
        // going to a message mustn't take away the ones after it
        let (until, now) = if choice.chosen.is_some() {
            (timeline.head(), timeline.end())
        } else {
            (timeline.cursor(), timeline.now())
        };
        let shown = Window { to: scale.window.to.min(now + Time(1)), ..scale.window };

        let mut found = Messages::read(run, &scale, until);
        let mut bars = roles(run.spans, shown, until);
        let mut requests = requests(run, &episode, shown, until);
        requests.retain(|it| it.is_followed || choice.shows_others || !episode.is_about_requests());
        for (nth, request) in requests.iter().enumerate().filter(|(_, it)| it.is_followed) {
            bars.extend(request::follow(run, &request.sent, nth, &mut found));
        }
        bars.retain(|it| shown.overlaps(it.from, it.to));
        mark_steps(&episode, &mut found);

        let (mut messages, is_thinned) = thin(found, choice);
        messages.retain(|it| shown.overlaps(it.sent, it.end_time()));
        let faults = run.spans.faults().found().iter();
        let faults = Vec::from_iter(
            faults.filter(|it| it.moment <= until && shown.overlaps(it.from, it.to)),
        );

        let mut lanes = clients(&episode, &requests, &messages);
        let hidden_clients = lanes.len().saturating_sub(MAX_CLIENTS);
        lanes.truncate(MAX_CLIENTS);
        lanes.order();
        lanes
            .extend(members(run.spans, &episode, &messages, &faults).into_iter().map(Peer::Member));

        let chosen = messages
            .iter()
            .find(|it| Some(it.packet) == choice.chosen.map(|it| it.packet))
            .copied();
        LanesView {
            run,
            episode,
            scale,
            until,
            now,
            lanes,
            hidden_clients,
            names: ShortNames::default(),
            requests,
            messages,
            is_thinned,
            bars,
            faults,
            chosen,
        }
    }

    pub fn choice(&self, message: &Message) -> ChosenMessage {
        ChosenMessage {
            packet: message.packet,
            sent: message.cause,
            scope: self.episode.scope,
            window: self.episode.window,
        }
    }

    /// Returns the term that a message's sender was in.
    pub fn term(&self, message: &Message) -> Option<Term> {
        let Peer::Member(sender) = message.from else { return None };
        Some(self.run.spans.member_at(sender, message.cause)?.term)
    }

    /// Returns what a message says. Of a request's own, we know more than its receiver has noted.
    #[expect(clippy::wildcard_enum_match_arm, reason = "only these leave no decision")]
    pub fn gist(&self, message: &Message) -> Option<Gist> {
        let gist = message.gist(self.run.timeline);
        if message.request.is_none() {
            return gist;
        }
        let confirms = |it: &Bar| {
            matches!(it.activity, Activity::Wait(Wait::Confirmation(_)))
                && it.peer == message.from
                && it.from <= message.sent
                && it.to.is_none_or(|to| message.sent <= to)
        };
        match message.class() {
            Class::Heartbeat if self.bars.iter().any(confirms) => {
                Some(Gist::Phrase(Phrase::StillLeader))
            }
            Class::HeartbeatAnswer => gist.or(Some(Gist::Phrase(Phrase::Yes))),
            Class::AppendAnswer => gist.or(Some(Gist::Phrase(Phrase::Stored))),
            _ => gist,
        }
    }

    /// Returns the steps that have happened in the window.
    pub fn steps(&self) -> impl Iterator<Item = &Step> {
        self.episode
            .steps
            .iter()
            .copied()
            .filter(|it| it.moment <= self.until && self.scale.window.contains(it.at))
    }
}

fn roles(spans: &Spans, window: Window, until: MomentId) -> Vec<Bar> {
    let mut bars = Vec::new();
    for (member, changes) in spans.members().iter() {
        let changes = &changes[..changes.partition_point(|it| it.moment <= until)];
        let count = changes.partition_point(|it| it.at < window.to);
        bars.extend((count.saturating_sub(MAX_ROLES)..count).map(|at| Bar {
            peer: Peer::Member(*member),
            from: changes[at].at,
            to: changes.get(at + 1).map(|it| it.at),
            activity: Activity::Role(changes[at].state, changes[at].term),
        }));
    }
    bars
}

/// Returns the requests of a window. The episode's own last ones are followed, or one of a load.
fn requests(
    run: Recording,
    episode: &Episode,
    window: Window,
    until: MomentId,
) -> Vec<RequestView> {
    let (timeline, all) = (run.timeline, run.spans.requests());
    let all = &all[..all.partition_point(|it| it.from < window.to && it.moment <= until)];
    let is_shown = |at: &usize| {
        let Some(sent) = all.get(*at) else { return false };
        let act = &timeline.acts()[sent.act as usize];
        let is_whole_load = act.moment == sent.moment && matches!(act.action, Action::Load { .. });
        !is_whole_load && window.overlaps(sent.from, sent.end.map(|it| it.at))
    };

    let actions = episode.steps.iter().rev().filter(|it| matches!(it.kind, StepKind::Request(_)));
    let own =
        actions.filter_map(|step| all.binary_search_by_key(&step.moment, |it| it.moment).ok());
    let mut followed = Vec::from_iter(own.filter(is_shown).take(MAX_FOLLOWED));
    if episode.kind == EpisodeKind::Load {
        followed
            .extend((all.partition_point(|it| it.from < window.from)..all.len()).find(is_shown));
    }

    let recent = (all.len().saturating_sub(MAX_REQUESTS)..all.len()).filter(is_shown);
    let shown = SmallSet::from_iter(recent.chain(followed.iter().copied()));
    let view = |at: usize| RequestView {
        is_followed: followed.contains(&at),
        ..RequestView::new(timeline, &all[at], until)
    };
    shown.into_iter().map(view).collect()
}

/// Marks the messages of elections, and those that have caused any other step.
fn mark_steps(episode: &Episode, messages: &mut Messages) {
    let timeline = messages.timeline;
    // a sample of the votes would give a wrong count
    let of_votes = if messages.stride == 1 { Emphasis::Major } else { Emphasis::Minor };
    messages.mark(of_votes, None, |it| {
        let is_rare = matches!(it.class(), Class::Vote | Class::Snapshot | Class::Other);
        let is_counted =
            it.class() == Class::VoteAnswer && it.ended().is_some() && it.gist(timeline).is_some();
        let is_refusal = it.class() == Class::PreVoteAnswer
            && it.gist(timeline) == Some(Gist::Phrase(Phrase::No));
        is_rare && !matches!(it.end, End::Lost { .. }) || is_counted || is_refusal
    });
    let is_won = episode.steps.iter().any(|it| matches!(it.kind, StepKind::Elected { .. }));
    messages.mark(Emphasis::Minor, None, |it| {
        // a lost question only matters if the others were too few
        !(is_won && matches!(it.end, End::Lost { .. }))
            && matches!(
                it.class(),
                Class::Vote | Class::VoteAnswer | Class::PreVote | Class::PreVoteAnswer
            )
    });

    for (at, step) in episode.steps.iter().enumerate() {
        let is_event = matches!(
            step.kind,
            StepKind::Received { .. } | StepKind::Watching { .. } | StepKind::Unsynced { .. }
        );
        if step.kind.is_routine() && !is_event || step.kind.is_unrest() {
            continue;
        }
        // a request has marked the repair that it waits for
        if episode.is_about_requests() && !is_event && !is_won {
            continue;
        }
        // after a mismatch, the rejection is part of the story
        let was_rejected = episode.steps[..at]
            .iter()
            .any(|it| it.member == step.member && matches!(it.kind, StepKind::Mismatch { .. }));
        let count =
            if was_rejected || matches!(step.kind, StepKind::Received { .. }) { 2 } else { 1 };
        messages.mark_causes(episode.first.moment..=step.moment, count, Emphasis::Major, None);
    }
}

/// Returns the messages to draw, and whether some are left out.
fn thin(found: Messages, choice: &LanesChoice) -> (Vec<Message>, bool) {
    let (others, mut messages): (Vec<_>, Vec<_>) = found.all.into_values().partition(|it| {
        it.emphasis == Emphasis::Unrelated && Some(it.packet) != choice.chosen.map(|it| it.packet)
    });
    let others = if choice.shows_others { others } else { Vec::new() };

    // with an even number of followers, an even step would always skip the same links
    let step = others.len().div_ceil(MAX_OTHERS).next_power_of_two() | 1;

    messages.extend(others.into_iter().step_by(step));
    messages.order_by_key(|it| (it.sent, it.packet));
    (messages, step > 1 || found.stride > 1)
}

/// Returns the clients that take part, those that are followed first.
fn clients(episode: &Episode, requests: &[RequestView], messages: &[Message]) -> Vec<Peer> {
    let senders = requests.iter().map(|it| (!it.is_followed, Peer::Client(it.sent.client)));
    let ends = messages
        .iter()
        .flat_map(|it| [it.from, it.to].map(|peer| (it.emphasis == Emphasis::Unrelated, peer)));
    let watchers = episode.steps.iter().filter_map(|it| {
        if let StepKind::Received { client } = it.kind {
            Some((false, Peer::Client(client)))
        } else {
            None
        }
    });
    let ranked = SmallSet::from_iter(senders.chain(watchers).chain(ends));
    let mut seen = SmallSet::default();
    ranked
        .into_iter()
        .map(|(_, peer)| peer)
        .filter(|peer| matches!(peer, Peer::Client(_)) && seen.insert(*peer))
        .collect()
}

/// Orders the members so that few arrows cross a lane: the one that is asked, the leaders, and then
/// the others. The sides of a cut stay together.
fn members(
    spans: &Spans,
    episode: &Episode,
    messages: &[Message],
    faults: &[&Fault],
) -> Vec<MachineId> {
    let planned = episode.steps.iter().find(|it| matches!(it.kind, StepKind::Sent { .. }));
    let sent = messages.iter().find(|it| it.request.is_some() && it.kind == PacketKind::Request);
    let asked = planned.map(|it| Peer::Member(it.member)).or(sent.map(|it| it.to));
    let winner = episode
        .steps
        .iter()
        .find(|it| matches!(it.kind, StepKind::Elected { .. }))
        .map(|it| it.member);
    let before = episode.first.moment.saturating_sub(1);
    let was = |id, state| spans.member_at(id, before).is_some_and(|it| it.state == state);
    let mut members = Vec::from_iter(
        spans.members().keys().copied().filter(|id| !was(*id, MemberState::Removed)),
    );
    members.order_by_key(|id| {
        (asked != Some(Peer::Member(*id)), !was(*id, MemberState::Leader), winner != Some(*id))
    });

    if let Some(&top) = members.first()
        && let Some(fault) = faults.iter().find(|it| side(it, top).is_some())
    {
        members.order_by_key(|id| (side(fault, *id) != side(fault, top), side(fault, *id)));
    }
    members
}

/// Returns the side that a member is on, if a fault cuts the network into sides.
pub fn side(fault: &Fault, id: MachineId) -> Option<usize> {
    if let Action::Partition { groups } = &fault.action {
        Some(groups.iter().position(|group| group.contains(&id)).unwrap_or(groups.len()))
    } else if let Action::Isolate { member } = fault.action {
        Some(usize::from(member == id))
    } else {
        None
    }
}
