//! A request in the lanes: which messages are its own, and what each member waits for.

#![expect(clippy::wildcard_enum_match_arm, reason = "only some steps of a path begin a wait")]

use super::{
    Activity, Bar, Recording, Wait,
    message::{Emphasis, End, Gist, MAX_MOMENTS, Message, Messages},
};
use account::{answer::Answer, cluster::message::Class, decisions::member::fsync_of_entry};
use engine::{
    base::{Index, MachineId, Time},
    etcd::server::Request,
    lab::insight::{
        path::{self, Path, PathStep, StepKind},
        spans::{MemberState, SentRequest, Spans},
    },
    sim::{Event, Moment, MomentId, PacketKind, Peer, timeline::Timeline},
};

#[derive(Clone, PartialEq, Debug)]
pub struct RequestView {
    pub sent: SentRequest,
    /// What was asked, unless a load or a program has sent it.
    pub request: Option<Request>,
    pub answer: Option<Answer>,
    pub is_followed: bool,
}

impl RequestView {
    pub(super) fn new(timeline: &Timeline, sent: &SentRequest, until: MomentId) -> RequestView {
        let act = timeline.acts().get(sent.act as usize).filter(|it| it.moment == sent.moment);
        let request = act.and_then(|it| it.action.request());
        let outcome = timeline.outcome(sent.client, sent.request);
        RequestView {
            sent: SentRequest { end: sent.end.filter(|it| it.moment <= until), ..*sent },
            answer: request
                .zip(outcome)
                .map(|(request, outcome)| Answer::new(timeline.world(), Some(request), outcome)),
            request: request.cloned(),
            is_followed: false,
        }
    }
}

/// Marks the messages of the picture's `nth` request, and returns its waits and fsyncs.
pub(super) fn follow(
    run: Recording,
    sent: &SentRequest,
    nth: usize,
    messages: &mut Messages,
) -> Vec<Bar> {
    let timeline = run.timeline;
    let begun = path::begun_at(timeline, sent.moment)
        .filter(|it| matches!(it.what, path::Followed::Request { .. }));
    let Some(mut path) =
        begun.or_else(|| begun_by_command(sent, messages)).map(|it| path::follow(timeline, it))
    else {
        messages.mark(Emphasis::Major, Some(nth), |it| {
            it.cause == sent.moment && it.kind == PacketKind::Request
        });
        if let Some(end) = sent.end {
            messages.mark_causes(sent.moment..=end.moment, 1, Emphasis::Major, Some(nth));
        }
        return Vec::new();
    };

    path.steps.retain(|step| step.moment <= messages.until);
    mark_messages(&path, Some(nth), messages);
    mark_unfinished(&path, Some(nth), messages);

    let mut bars = waits(run.spans, &path.steps, sent.end.map(|it| it.at));
    for step in &path.steps {
        bars.extend(fsync(messages, step, nth));
        if let StepKind::Dropped { member, .. } = step.what {
            bars.push(Bar {
                peer: Peer::Member(member),
                from: step.at,
                to: None,
                activity: Activity::Replaced(nth),
            });
        }
    }
    bars
}

/// Returns the beginning of a request that a load or a program has sent.
fn begun_by_command(sent: &SentRequest, messages: &Messages) -> Option<path::Begun> {
    let mut own = messages
        .all
        .values()
        .filter(|it| it.cause == sent.moment && it.kind == PacketKind::Request);
    let (Some(only), None) = (own.next(), own.next()) else { return None };
    let request = only.kind_of_request(messages.timeline)?;
    let what = path::Followed::Request { client: sent.client, number: sent.request, request };
    Some(path::Begun { id: sent.moment, at: sent.from, what })
}

fn mark_messages(path: &Path, request: Option<usize>, messages: &mut Messages) {
    let is_decided = path
        .steps
        .iter()
        .any(|it| matches!(it.what, StepKind::Committed { .. } | StepKind::Confirmed { .. }));
    let while_open = if is_decided { Emphasis::Minor } else { Emphasis::Major };
    let has_matched = |member| {
        path.steps
            .iter()
            .any(|it| matches!(it.what, StepKind::Matched { from, .. } if from == member))
    };

    let is_behind = path
        .steps
        .iter()
        .any(|it| matches!(it.what, StepKind::Known { index, applied, .. } if applied < index));

    // such a read's path has no steps for its messages, only for what they cause
    let is_logged_read = path.steps.iter().any(|it| matches!(it.what, StepKind::Proposed { .. }));

    let mut rounds = Vec::new();
    for step in &path.steps {
        let (count, emphasis, owner) = match step.what {
            StepKind::Appended { .. } | StepKind::Noted { .. } => {
                rounds.push(step.moment);
                if !is_logged_read {
                    continue;
                }
                (1, Emphasis::Major, request)
            }
            StepKind::Committed { .. } if is_logged_read => (2, Emphasis::Major, request),
            StepKind::Served { .. } | StepKind::Applied { .. } if is_logged_read => {
                (1, Emphasis::Major, request)
            }
            StepKind::Connected { .. } => (2, Emphasis::Minor, request),
            StepKind::Acknowledged { .. } => (2, Emphasis::Major, request),
            StepKind::Sent { to, .. } if !has_matched(to) => (1, while_open, request),
            StepKind::Lost { .. } => (1, Emphasis::Minor, request),
            // it has waited for these, but they aren't its own
            StepKind::Served { .. } if !is_behind => continue,
            StepKind::Served { .. } | StepKind::Dropped { .. } => (1, Emphasis::Major, None),
            StepKind::Arrived { .. }
            | StepKind::Forwarded { .. }
            | StepKind::Answered { .. }
            | StepKind::PassedToLeader { .. }
            | StepKind::Sent { .. }
            | StepKind::Matched { .. }
            | StepKind::Learned { .. }
            | StepKind::PassedOn { .. }
            | StepKind::HandedBack { .. }
            | StepKind::Replied { .. }
            | StepKind::Refused { .. }
            | StepKind::Link { .. } => (1, Emphasis::Major, request),
            _ => continue,
        };
        messages.mark_causes(path.id..=step.moment, count, emphasis, owner);
    }

    // the rest of each round: who else was asked, and their answers
    let is_question = |it: &Message| {
        rounds.contains(&it.cause) && matches!(it.class(), Class::Append | Class::Heartbeat)
    };
    let is_answer = |it: &&Message| {
        let Some(question) = messages.trigger(it.cause).filter(is_question) else { return false };
        // a member that has another log or a later term answers too, but not with a yes
        let has_taken = matches!(question.gist(messages.timeline), Some(Gist::Entries { .. }));
        it.class() == Class::HeartbeatAnswer || it.class() == Class::AppendAnswer && has_taken
    };
    let answers = Vec::from_iter(messages.all.values().filter(is_answer).map(|it| it.packet));
    let is_of_round = |it: &Message| is_question(it) || answers.contains(&it.packet);
    messages
        .mark(Emphasis::Minor, request, |it| is_of_round(it) && matches!(it.end, End::Lost { .. }));
    messages.mark(while_open, request, is_of_round);
}

fn mark_unfinished(path: &Path, request: Option<usize>, messages: &mut Messages) {
    let flying = path.packets(messages.timeline);
    let member = Peer::Member(path.round.member);
    messages.mark(Emphasis::Major, request, |it| {
        let is_repeated =
            matches!(it.class(), Class::Heartbeat | Class::HeartbeatAnswer | Class::AppendAnswer);
        it.ended().is_none()
            && flying.contains(&it.packet)
            && !is_repeated
            && (it.class() != Class::Append || it.to == member)
    });

    // these only become steps of the path when they arrive
    let has = |is_it: fn(&StepKind) -> bool| path.steps.iter().find(|it| is_it(&it.what));
    if let Some(commit) = has(|it| matches!(it, StepKind::Committed { .. })) {
        messages.mark(Emphasis::Major, request, |it| {
            it.cause == commit.moment
                && it.to == member
                && it.class() == Class::Append
                && it.ended().is_none()
        });
    }
    if let path::Followed::Request { client, .. } = path.what
        && has(|it| matches!(it, StepKind::Connected { .. } | StepKind::Arrived { .. })).is_none()
    {
        let dials = [PacketKind::Connect, PacketKind::Connected, PacketKind::ConnectionRefused];
        messages.mark(Emphasis::Minor, request, |it| {
            it.cause >= path.id
                && dials.contains(&it.kind)
                && [it.from, it.to].contains(&Peer::Client(client))
        });
    }
}

fn waits(spans: &Spans, steps: &[PathStep], end: Option<Time>) -> Vec<Bar> {
    let mut bars = Vec::new();
    for (at, step) in steps.iter().enumerate() {
        let (member, wait) = match step.what {
            StepKind::Waits { member } => (member, Wait::Leader),
            StepKind::Queued { member, .. } => (member, Wait::NextRound),
            StepKind::Asked { member, .. } => (member, Wait::ReadIndex),
            StepKind::Held { leader, .. } => (leader, Wait::FirstCommit),
            StepKind::Noted { leader, index, .. } => (leader, Wait::Confirmation(index)),
            StepKind::Known { member, index, applied } if applied < index => {
                (member, Wait::Entry(index))
            }
            StepKind::Handed { member, .. } | StepKind::Proposed { member } => {
                (member, Wait::Commit)
            }
            StepKind::Appended { leader, index } => (leader, Wait::Majority(index)),
            _ => continue,
        };
        let done = steps[at + 1..].iter().find(|it| ends(wait, member, &it.what)).map(|it| it.at);

        // a leader's waits end with its leadership, and any other with the process
        let is_leaders =
            matches!(wait, Wait::FirstCommit | Wait::Confirmation(_) | Wait::Majority(_));
        let changes = spans.members().get(&member).into_iter().flatten();
        let interrupted = changes
            .filter(|it| it.moment > step.moment)
            .find(|it| is_leaders || it.state >= MemberState::Crashed);
        let to = [done, end, interrupted.map(|it| it.at)].into_iter().flatten().min();

        // at the leader itself, the more exact wait begins in the same moment
        let peer = Peer::Member(member);
        bars.pop_if(|it: &mut Bar| it.peer == peer && it.from == step.at);
        bars.push(Bar { peer, from: step.at, to, activity: Activity::Wait(wait) });
    }
    bars
}

fn ends(wait: Wait, waiter: MachineId, step: &StepKind) -> bool {
    match *step {
        StepKind::Handed { .. } | StepKind::Proposed { .. } | StepKind::PassedOn { .. } => {
            wait == Wait::Leader
        }
        StepKind::Asked { .. } => wait == Wait::NextRound,
        StepKind::Known { .. } => wait == Wait::ReadIndex,
        StepKind::Noted { .. } | StepKind::Trusted { .. } => wait == Wait::FirstCommit,
        StepKind::Confirmed { .. } | StepKind::Committed { .. } => {
            matches!(wait, Wait::Confirmation(_) | Wait::Majority(_))
        }
        StepKind::Served { member, .. }
        | StepKind::Learned { member, .. }
        | StepKind::Applied { member, .. }
        | StepKind::Denied { member, .. }
        | StepKind::LeaderChanged { member } => member == waiter,
        _ => false,
    }
}

/// Returns the fsync of the entry that a step brings to a member, or the one that held the step up.
fn fsync(messages: &Messages, step: &PathStep, nth: usize) -> Option<Bar> {
    let moments = &messages.timeline.moments()[..=messages.until as usize];
    let own = &moments[step.moment as usize];
    let done = match step.what {
        StepKind::Appended { leader: member, index } | StepKind::Sent { to: member, index, .. } => {
            return fsync_bar(&moments[step.moment as usize..], member, index, nth);
        }
        StepKind::Applied { .. } | StepKind::Known { .. } | StepKind::Served { .. } => own,
        StepKind::Learned { .. }
        | StepKind::Answered { .. }
        | StepKind::Forwarded { .. }
        | StepKind::PassedToLeader { .. } => &moments[own.cause as usize],
        _ => return None,
    };
    let Event::DiskDone { member } = done.event else { return None };
    let from = moments[done.cause as usize].at;
    Some(Bar {
        peer: Peer::Member(member),
        from,
        to: Some(done.at),
        activity: Activity::Wait(Wait::Disk),
    })
}

fn fsync_bar(moments: &[Moment], member: MachineId, index: Index, nth: usize) -> Option<Bar> {
    let (from, to) = fsync_of_entry(&moments[..moments.len().min(MAX_MOMENTS)], member, index)?;
    let is_known = to.is_some() || moments.len() <= MAX_MOMENTS;
    is_known.then_some(Bar { peer: Peer::Member(member), from, to, activity: Activity::Fsync(nth) })
}
