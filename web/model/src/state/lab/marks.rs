//! Notable moments: the ticks on the timeline, and the news that the page reports.

use crate::state::lab::news::News;
use engine::{
    etcd::{
        raft::{
            self,
            trace::{Log, Role},
        },
        server,
    },
    lab::script,
    sim::{
        Action, Event, Meaning, Moment, MomentId, Trace, What, timeline::Timeline, trace::Machine,
    },
};
use std::rc::Rc;

/// All marks of a timeline. Each moment is examined only once.
#[derive(Default)]
pub struct Marks {
    found: Rc<Vec<Mark>>,
    /// Moments below this one have been examined.
    examined: MomentId,
}

impl Marks {
    /// Examines the new moments.
    pub fn update(&mut self, timeline: &Timeline) {
        let end = timeline.head() + 1;
        self.drop_from(end);
        let news = (self.examined..end).filter_map(|id| mark(timeline, id, timeline.moment(id)?));
        let news: Vec<Mark> = news.collect();
        self.examined = end;
        if !news.is_empty() {
            Rc::make_mut(&mut self.found).extend(news);
        }
    }

    /// Forgets the marks from this moment on, because the recording from there on was dropped.
    pub fn drop_from(&mut self, id: MomentId) {
        if id < self.examined {
            Rc::make_mut(&mut self.found).retain(|mark| mark.moment < id);
            self.examined = id;
        }
    }

    pub fn found(&self) -> Rc<Vec<Mark>> {
        self.found.clone()
    }

    /// The last mark after `after` and up to `to`.
    pub fn last_in(&self, after: MomentId, to: MomentId) -> Option<&Mark> {
        self.found.iter().rev().find(|mark| mark.moment > after && mark.moment <= to)
    }
}

fn mark(timeline: &Timeline, id: MomentId, moment: &Moment) -> Option<Mark> {
    let made = |what| Some(Mark { moment: id, what });
    if let Some(violation) = timeline.violations().iter().find(|violation| violation.moment == id) {
        return made(News::Violated(violation.property));
    }
    if let Event::Act { action, .. } = moment.event {
        return made(news(&timeline.acts().get(action as usize)?.action));
    }
    made(moment.traces.iter().find_map(news_of_decision)?)
}

fn news_of_decision(&Trace { member, ref what, .. }: &Trace) -> Option<News> {
    if let What::Machine(Machine::Died(_) | Machine::PowerFailed { .. }) = what {
        return Some(News::Crashed { member });
    }
    let What::Server(server::Trace::Raft(raft)) = what else { return None };
    if let raft::Trace::Role(Role::BecameLeader { term, .. }) = *raft {
        return Some(News::Elected { member, term });
    }
    if let raft::Trace::Log(Log::ConflictFound { index, .. }) = *raft {
        return Some(News::Dropped { member, index });
    }
    matches!(raft, raft::Trace::Role(Role::SteppedDown { .. }))
        .then_some(News::SteppedDown { member })
}

fn news(action: &Action) -> News {
    let line = script::syntax::print::readable(action);
    match action.meaning() {
        Meaning::Crash(member) => News::Crashed { member },
        Meaning::Restart(member) => News::Restarted { member },
        Meaning::Fault => News::Broke(line),
        Meaning::Other => News::Did(line),
    }
}

/// A notable moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mark {
    pub moment: MomentId,
    pub what: News,
}
