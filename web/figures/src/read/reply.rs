//! What each member has answered you, so that the two sides of a partition can be compared.

use super::entry::label::{Label, Purpose};
use account::{
    answer::Answer,
    survey::{has_story, recent_acts},
};
use engine::{
    base::{MachineId, stable_sort::Order},
    etcd::server::Request,
    lab::{
        insight::{
            fate::Fate,
            path::{begun_at, follow},
        },
        script::TERMINAL,
    },
    sim::{
        Action, MomentId,
        timeline::{Act, Timeline},
    },
};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reply {
    pub began: MomentId,
    pub member: MachineId,
    pub label: Label,
    pub is_serializable: bool,
    pub reads_at: Option<i64>,
    /// `None` while the request waits.
    pub answer: Option<Answer>,
    /// It's a write that can never commit, which its client can't know.
    pub is_lost: bool,
}

impl Reply {
    pub fn has_succeeded(&self) -> bool {
        !matches!(self.answer, None | Some(Answer::Failed { .. }))
    }

    fn is_doubtful_write(&self) -> bool {
        self.label.purpose == Purpose::Put && !self.answer.as_ref().is_some_and(Answer::is_ok)
    }
}

/// Returns your last requests that went to a member of your choice or are still waiting, the newest first. Those that began up
/// to the moment `since` and have ended are left out.
pub fn replies(timeline: &Timeline, since: MomentId) -> Vec<Reply> {
    let mut all: Vec<Reply> =
        recent_acts(timeline).take(SHOWN).filter_map(|act| reply(timeline, act)).collect();
    all.retain(|reply| reply.began > since || reply.answer.is_none());

    // an OK from before a cut would look as if both sides had accepted a write
    let is_fault =
        |act: &&Act| timeline.moment(act.moment).is_some_and(|it| it.event.request().is_none());
    let fault = recent_acts(timeline).find(is_fault).map_or(0, |act| act.moment);
    all.retain(|reply| reply.began > fault || !reply.has_succeeded());

    let is_near = |reply: &Reply| timeline.cursor() - reply.began < TRACED_MOMENTS;
    for reply in all.iter_mut().filter(|it| it.is_doubtful_write() && is_near(it)).take(TRACED) {
        let fate = begun_at(timeline, reply.began)
            .and_then(|begun| follow(timeline, begun).fate().cloned());
        reply.is_lost = matches!(fate, Some(Fate::Doomed { .. } | Fate::Lost { .. }));
    }
    all
}

/// Returns the replies that a member has room for, the oldest first. After the newest, a write without an OK is the last to go.
pub fn at_member(all: &[Reply], member: MachineId, room: usize) -> Vec<&Reply> {
    let mut own: Vec<&Reply> = all.iter().filter(|reply| reply.member == member).collect();
    if let [_, older @ ..] = &mut own[..] {
        older.order_by_key(|reply| !reply.is_doubtful_write());
    }
    own.truncate(room);
    own.order_by_key(|reply| reply.began);
    own
}

/// Returns the member that a command was sent to, if it names exactly one.
pub fn endpoint(action: &Action) -> Option<MachineId> {
    let Action::Call { call, .. } = action else { return None };
    call.endpoints.first().copied().filter(|_| call.endpoints.len() == 1)
}

fn reply(timeline: &Timeline, act: &Act) -> Option<Reply> {
    let request = act.action.request().filter(|request| has_story(request))?;
    let (client, number) =
        timeline.moment(act.moment)?.event.request().filter(|(client, _)| *client == TERMINAL)?;
    let open = timeline.world().client(client)?.requests.get(&number);
    let range = if let Request::Range(range) = request { Some(range) } else { None };
    let answer = timeline
        .outcome(client, number)
        .map(|outcome| Answer::new(timeline.world(), Some(request), outcome));
    (open.is_some() || answer.is_some()).then_some(Reply {
        began: act.moment,
        member: endpoint(&act.action).or(open.map(|open| open.member))?,
        label: Label::of_request(request),
        is_serializable: range.is_some_and(|range| range.serializable),
        reads_at: range.map(|range| range.revision).filter(|revision| *revision > 0),
        answer,
        is_lost: false,
    })
}

/// An answer goes once this many actions have followed its request.
const SHOWN: usize = 10;
/// Tracing a write is slow, so it's only done for a few recent ones.
const TRACED: usize = 2;
const TRACED_MOMENTS: MomentId = 10_000;
