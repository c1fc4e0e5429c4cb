//! Which actions belong to one click, so that one Undo takes all of them back.

use crate::state::lab::{Lab, own_acts};
use account::survey::recent_acts;
use engine::{
    etcd::server::Request,
    sim::{
        Action, MomentId,
        timeline::{Act, Timeline},
    },
};
use serde::{Deserialize, Serialize};

/// A click that may have given several commands.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Click {
    /// Its actions are on this branch, after this moment.
    branch: usize,
    after: MomentId,
    /// Its last moment. That's open until the visitor acts again, because a loop takes a while.
    end: Option<MomentId>,
}

impl Lab {
    /// Notes that one click has caused all actions after a moment.
    pub fn note_click(&mut self, after: MomentId) {
        if self.clicks.len() == CLICKS_MAX {
            self.clicks.remove(0);
        }
        self.clicks.push(Click {
            branch: self.timeline.branch(),
            after,
            // a future that is already recorded isn't this click's
            end: self.timeline.in_the_past().then_some(self.timeline.cursor()),
        });
    }

    /// Notes that the actions from now on are no longer the last click's.
    pub fn end_click(&mut self) {
        if let Some(click) = self.clicks.last_mut() {
            click.end.get_or_insert(self.timeline.head());
        }
    }

    /// Returns the click that has caused the last action up to the playhead.
    fn last_click(&self) -> Option<&Click> {
        let moment = recent_acts(&self.timeline).next()?.moment;
        let branch = branch_of(&self.timeline, moment);
        self.clicks.iter().rfind(|click| {
            click.branch == branch
                && click.after < moment
                && click.end.is_none_or(|end| moment <= end)
        })
    }

    /// Returns the last action up to the playhead that is more than a finished read.
    pub fn last_change(&self) -> Option<MomentId> {
        let is_finished_read = |act: &Act| {
            let request = self.timeline.moment(act.moment).and_then(|it| it.event.request());
            let is_open = request.is_some_and(|(client, number)| {
                let client = self.timeline.world().client(client);
                client.is_some_and(|it| it.requests_of(number).next().is_some())
            });
            // a program such as `check perf` only begins with a read
            matches!(&act.action, Action::Call { call, .. }
                if call.task.is_none() && only_reads(&call.request) && !is_open)
        };
        own_acts(&self.timeline).find(|act| !is_finished_read(act)).map(|act| act.moment)
    }

    /// Returns the first of the actions that Undo takes back together.
    pub fn start_of_click(&self) -> Option<MomentId> {
        if let Some(click) = self.last_click() {
            return self.timeline.acts().iter().map(|act| act.moment).find(|it| *it > click.after);
        }

        // A run from a link or a file has no clicks, but a gesture changes its links at one instant.
        let instant = own_acts(&self.timeline).next()?.at;
        let links = recent_acts(&self.timeline).take_while(|act| {
            act.at == instant && matches!(act.action, Action::Cut { .. } | Action::Mend { .. })
        });
        links.last().map(|act| act.moment)
    }
}

fn only_reads(request: &Request) -> bool {
    matches!(
        request,
        Request::Range(_)
            | Request::Status(_)
            | Request::HashKV(_)
            | Request::MemberList(_)
            | Request::LeaseTimeToLive(_)
            | Request::LeaseLeases(_)
    )
}

/// Returns the branch on which a moment of the open one was recorded.
fn branch_of(timeline: &Timeline, moment: MomentId) -> usize {
    let branches = timeline.branches();
    let mut branch = timeline.branch();
    while let Some((parent, first)) = &branches[branch].origin
        && moment < first.moment
    {
        branch = *parent;
    }
    branch
}

/// The clicks are stored with their run, and a browser has little room.
const CLICKS_MAX: usize = 100;
