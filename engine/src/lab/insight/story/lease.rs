//! The steps in a lease's life: it's granted, kept alive, found expired, and revoked.

use super::{
    Kind, Story,
    teller::{KEYS, Teller, find},
};
use crate::{
    etcd::{
        lease::{self, LeaseId},
        server::{Request, Trace},
    },
    sim::{MomentId, What, timeline::Timeline},
};

/// Adds the step of an entry that grants or revokes a lease. Returns false if it does neither.
pub(super) fn applied(teller: &mut Teller<'_>, moment: MomentId, decisions: &[&Trace]) -> bool {
    let me = teller.story.member;
    let found = decisions.iter().find_map(|what| match **what {
        Trace::Lease(lease::Trace::Granted { id, ttl, .. }) => {
            let words = [
                text!("A lease for {} s", ttl),
                text!("{} has a new lease, for {} seconds.", me, ttl),
                text!("A lease is a timer: when it runs out, the keys that are attached to it are deleted. Only the leader counts down."),
            ];
            Some((id, Kind::Granted, words))
        }
        Trace::Lease(lease::Trace::Revoked { id, .. }) => {
            let words = [
                text!("The lease is gone"),
                text!("The lease is gone, with all its keys."),
                text!("For a watcher, that looks like any other delete. The event doesn't say that a lease has ended."),
            ];
            Some((id, Kind::Revoked, words))
        }
        _ => None,
    });
    let Some((id, kind, words)) = found else { return false };
    teller.story.focus.lease = Some(id);
    teller.step(moment, kind, words);
    true
}

/// Adds the steps up to the moment at which the leader finds that a lease has expired.
pub(super) fn expires(teller: &mut Teller<'_>, moment: MomentId, id: LeaseId) {
    let (me, details) = (teller.story.member, std::mem::take(&mut teller.details));
    let at = teller.timeline.moment(moment).map(|moment| moment.at).unwrap_or_default();
    let earlier = teller.timeline.moments().partition_point(|it| it.at + BEFORE < at);
    countdown(teller, (earlier as MomentId).min(moment - 1), id);
    teller.details = details;
    let words = [
        text!("Expired, but the keys remain"),
        text!("{} finds that the lease has expired.", me),
        text!(
            "It checks every 500 ms. The keys can still be read, because a clock alone never deletes anything."
        ),
    ];
    teller.step(moment, Kind::Expired, words);
}

/// Adds the step that shows the lease running out, if the member counts its time at that moment.
fn countdown(teller: &mut Teller<'_>, moment: MomentId, id: LeaseId) {
    teller.story.focus.lease = Some(id);
    let Some(server) = teller.server_at(moment) else { return };
    let Some(lease) = server.lessor().lookup(id).filter(|it| it.expiry.is_some()) else { return };
    teller.story.focus.keys = lease.keys.iter().take(KEYS).cloned().collect();
    let words = [
        text!("The lease runs down"),
        text!("The lease's time is running out."),
        text!(
            "A lease is a timer: when it runs out, the keys that are attached to it are deleted. Only the leader counts down."
        ),
    ];
    teller.step(moment, Kind::Countdown, words);
}

/// Returns the story of the first keepalive of a command. It plays at the leader, wherever the client sends it.
pub(super) fn keep_alive(
    timeline: &Timeline,
    id: MomentId,
    lease: LeaseId,
    request: &Request,
) -> Story {
    let mut teller = Teller::new(timeline, id, timeline.world().leader().unwrap_or_default());
    let renewed = find!(teller.everywhere(id), Trace::Lease(lease::Trace::Renewed { id, ttl }) if id == lease => ttl);
    let Some((moment, ttl)) = renewed else { return teller.end() };
    let mut traces = timeline.moment(moment).into_iter().flat_map(|moment| &moment.traces);
    let leader = traces.find(|trace| matches!(trace.what, What::Server(Trace::Lease(_))));
    let me = leader.map(|trace| trace.member).unwrap_or_default();
    (teller.story.member, teller.story.over) = (me, true);
    teller.story.focus.request = Some(request.clone());
    countdown(&mut teller, id, lease);
    let words = [
        text!("A keepalive arrives"),
        text!("Your keepalive reaches the leader."),
        text!("A follower would pass it on, because it doesn't know how much time is left."),
    ];
    teller.step(moment, Kind::Arrives, words);
    let words = [
        text!("{} s again", ttl),
        text!("The lease has its {} seconds again.", ttl),
        text!(
            "That's no entry, and nothing is written. A new leader simply gives every lease its full time."
        ),
    ];
    teller.step(moment, Kind::Renewed, words);
    teller.end()
}

/// How long before an expiry is found its story begins.
const BEFORE: crate::base::Time = crate::base::Time::from_ms(1500);
