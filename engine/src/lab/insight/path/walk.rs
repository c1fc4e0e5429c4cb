//! Follows a request while its moments happen.

use super::{
    PathStep,
    entry_walk::EntryWalk,
    read_walk::ReadWalk,
    trail::{Now, Sender},
};
use crate::{
    etcd::server::Request,
    sim::{ClientId, Moment, MomentId, RequestId, timeline::Timeline},
};

/// A request on its way. It finds the steps of [`follow`](super::follow), but has to decide at once. So where a moment leaves open
/// whose entry is meant, it leaves a step out. It goes on after the client has given up.
#[derive(Clone)]
pub struct Walk(Kind);

#[derive(Clone)]
enum Kind {
    Read(ReadWalk),
    Entry(EntryWalk),
}

impl Walk {
    /// Begins with the moment in which a client is given a request.
    pub fn new(began: MomentId, client: ClientId, number: RequestId, request: &Request) -> Walk {
        let sender = Sender { client, number };
        let is_read = matches!(request, Request::Range(_))
            || matches!(request, Request::Txn(txn) if txn.is_read_only());
        Walk(if is_read {
            Kind::Read(ReadWalk::new(began, sender))
        } else {
            Kind::Entry(EntryWalk::new(began, Some(sender)))
        })
    }

    /// Reads the next moment, which may lie beyond the end of the timeline. Returns its steps.
    pub fn read(&mut self, timeline: &Timeline, id: MomentId, moment: &Moment) -> &[PathStep] {
        let now = Now { timeline, id, moment };
        let steps = match &mut self.0 {
            Kind::Read(walk) => {
                walk.read(now);
                &walk.trail.steps
            }
            Kind::Entry(walk) => {
                walk.read(now);
                &walk.trail.steps
            }
        };
        &steps[steps.partition_point(|step| step.moment < id)..]
    }
}
