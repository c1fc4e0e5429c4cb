//! What each member has answered you, so that the two sides of a partition can be compared.

use crate::{
    present::{member::Label, rows::request::Answer},
    state::{guide::following::has_story, lab::survey::recent_acts},
};
use engine::{
    base::MachineId,
    etcd::server::Request,
    lab::script::TERMINAL,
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
}

/// Returns your last requests that went to a member of your choice or are still waiting, the newest first.
pub fn replies(timeline: &Timeline) -> Vec<Reply> {
    recent_acts(timeline).take(SHOWN).filter_map(|act| reply(timeline, act)).collect()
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
    let answer = timeline.outcome(client, number).map(Answer::new);
    (open.is_some() || answer.is_some()).then_some(Reply {
        began: act.moment,
        member: endpoint(&act.action).or(open.map(|open| open.member))?,
        label: Label::of_request(request),
        is_serializable: range.is_some_and(|range| range.serializable),
        reads_at: range.map(|range| range.revision).filter(|revision| *revision > 0),
        answer,
    })
}

/// An answer goes once this many actions have followed its request.
const SHOWN: usize = 8;
