//! Keeps a lease alive, after `client/v3/lease.go`. The client renews the lease on a stream, which it opens again
//! after any error. If there is no answer for as long as the lease lives, the client considers the lease lost, even
//! if the cluster still has it.

use super::{ClientEffect, ProgramEvent, Tag};
use crate::{
    base::Time,
    etcd::{
        lease::LeaseId,
        server::{LeaseKeepAliveRequest, Request, Response},
    },
};

#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub(super) struct Renewals {
    /// The time from which the client checks once a second whether the lease is lost (`deadlineLoop`).
    since: Time,
}

/// What an event means for the lease.
pub(super) enum Renewed<'a> {
    /// The lease was renewed by this response. The actions set the next timers.
    Kept(&'a Response, Vec<ClientEffect>),
    /// The lease has expired, or the client has to assume so.
    Lost,
    /// The event was about renewals, but nothing changes.
    Handled(Vec<ClientEffect>),
    Other,
}

impl Renewals {
    pub(crate) fn start(&mut self, lease: LeaseId, now: Time) -> Vec<ClientEffect> {
        self.since = now;
        let deadline = ClientEffect::Wake(Tag::Deadline, self.next_look(now, FIRST_ANSWER));
        vec![ClientEffect::Ask(Tag::KeepAlive, request(lease)), deadline]
    }

    pub(crate) fn handle<'a>(
        &self,
        lease: LeaseId,
        event: &ProgramEvent<'a>,
        now: Time,
    ) -> Renewed<'a> {
        match event {
            ProgramEvent::Streamed(Tag::KeepAlive, answer @ Response::LeaseKeepAlive(kept)) => {
                if kept.ttl <= 0 {
                    return Renewed::Lost;
                }
                let lives = Time(kept.ttl as u64 * SECOND);
                let renewal = ClientEffect::Wake(Tag::KeepAlive, next_keep_alive(lives));
                let deadline = ClientEffect::Wake(Tag::Deadline, self.next_look(now, lives));
                Renewed::Kept(answer, vec![renewal, deadline])
            }
            ProgramEvent::Woken(Tag::KeepAlive) => {
                Renewed::Handled(vec![ClientEffect::Say(Tag::KeepAlive, request(lease))])
            }
            ProgramEvent::Woken(Tag::Deadline) | ProgramEvent::Answer(Tag::KeepAlive, _) => {
                Renewed::Lost
            }
            ProgramEvent::Answer(..)
            | ProgramEvent::Streamed(..)
            | ProgramEvent::Woken(_)
            | ProgramEvent::Interrupted
            | ProgramEvent::Typed(_) => Renewed::Other,
        }
    }

    /// Returns the time until the client's first check after this span.
    fn next_look(&self, now: Time, span: Time) -> Time {
        let looks = (now + span).since(self.since).us() / SECOND + 1;
        (self.since + Time(looks * SECOND)).since(now)
    }
}

fn request(id: LeaseId) -> Request {
    Request::LeaseKeepAlive(LeaseKeepAliveRequest { id, require_leader: true })
}

/// Returns the time until the next renewal. A lease is renewed after a third of its TTL, but clientv3 checks only
/// every half second whether that time has passed (`sendKeepAliveLoop`).
fn next_keep_alive(lives: Time) -> Time {
    Time((lives.us() / 3 / LOOK_EVERY + 1) * LOOK_EVERY)
}

/// clientv3 `retryConnWait`.
const LOOK_EVERY: u64 = 500_000;
const SECOND: u64 = 1_000_000;
/// etcdctl's `--dial-timeout` plus one second (`firstKeepAliveTimeout`).
const FIRST_ANSWER: Time = Time::from_ms(3000);
