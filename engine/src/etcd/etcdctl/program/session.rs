//! A session is a lease that is kept alive for as long as its program runs. Follows `concurrency/session.go` and
//! `client/v3/lease.go`.

use super::{
    ClientEffect, ProgramEvent, Tag,
    renewals::{Renewals, Renewed},
    step,
};
use crate::{
    base::Time,
    etcd::{
        lease::LeaseId,
        server::{LeaseGrantRequest, Request, Response},
    },
};

/// A session. Its lease ID is 0 until the lease is granted.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub(super) struct Session {
    pub lease: LeaseId,
    ttl: i64,
    renewals: Renewals,
    /// The lease is lost, or the client has given it up (`Session.Done`). It's never renewed again.
    pub is_done: bool,
}

/// What an event means for the session.
pub(super) enum Event {
    /// The lease was granted. These actions begin its renewals.
    Begun(Vec<ClientEffect>),
    /// The lease is lost. These actions end its renewals.
    Done(Vec<ClientEffect>),
    /// The lease couldn't be granted.
    Failed(String),
    /// The event was only for the session, which wants these actions.
    Kept(Vec<ClientEffect>),
    /// The event wasn't for the session.
    Other,
}

impl Session {
    /// Creates a session with an existing lease, or with 0 for a new one.
    pub(crate) fn new(ttl: i64, lease: LeaseId) -> Session {
        Session { lease, ttl, renewals: Renewals::default(), is_done: false }
    }

    pub(crate) fn start(&mut self, now: Time) -> Vec<ClientEffect> {
        if self.lease != 0 {
            return self.renewals.start(self.lease, now);
        }
        let grant = LeaseGrantRequest { ttl: self.ttl, id: 0 };
        step(Request::LeaseGrant(grant))
    }

    /// Gives up the lease and all requests. After a pause, the program is woken to begin a new session.
    pub(crate) fn restart(&mut self) -> Vec<ClientEffect> {
        *self = Session::new(self.ttl, 0);
        let stops = [Tag::KeepAlive, Tag::Step, Tag::Watch].map(ClientEffect::Stop);
        stops.into_iter().chain([ClientEffect::Wake(Tag::Step, PAUSE)]).collect()
    }

    /// Handles an event if it's for the session.
    pub(crate) fn handle(&mut self, event: &ProgramEvent<'_>, now: Time) -> Event {
        match (self.lease, event) {
            (0, ProgramEvent::Answer(Tag::Step, Ok(Response::LeaseGrant(granted)))) => {
                self.lease = granted.id;
                Event::Begun(self.renewals.start(self.lease, now))
            }
            (0, ProgramEvent::Answer(Tag::Step, Err(error))) => Event::Failed(error.clone()),
            // the timer belongs to an earlier session
            (0, ProgramEvent::Woken(Tag::Deadline)) => Event::Kept(Vec::new()),
            (
                _,
                ProgramEvent::Woken(Tag::KeepAlive | Tag::Deadline)
                | ProgramEvent::Streamed(Tag::KeepAlive, _),
            ) if self.is_done => Event::Kept(Vec::new()),
            (lease, _) => match self.renewals.handle(lease, event, now) {
                Renewed::Kept(_, effects) | Renewed::Handled(effects) => Event::Kept(effects),
                Renewed::Lost => {
                    self.is_done = true;
                    // A stream that's opened again begins with a renewal, which would keep the lease alive after all.
                    Event::Done(vec![ClientEffect::Stop(Tag::KeepAlive)])
                }
                Renewed::Other => Event::Other,
            },
        }
    }
}

/// The time before a program tries again, and between two pieces of work.
pub(super) const PAUSE: Time = Time::from_ms(500);
