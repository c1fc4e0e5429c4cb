//! The steps in a lease's life: it's granted, kept alive, found expired, and revoked.

use super::{
    Kind, Story,
    builder::{Builder, KEYS, find},
};
use crate::{
    etcd::{
        lease::{self, LeaseId},
        server::{Request, Trace},
    },
    sim::{MomentId, What, timeline::Timeline},
};

/// Adds the step of an entry that grants or revokes a lease. Returns false if it does neither.
pub(super) fn applied(builder: &mut Builder<'_>, moment: MomentId, decisions: &[&Trace]) -> bool {
    let me = builder.story.member;
    let found = decisions.iter().find_map(|what| match **what {
        Trace::Lease(lease::Trace::Granted { id, ttl, .. }) => {
            let title = text!("A lease for {} s", ttl);
            let headline = text!("{} has a new lease, for {} {second|seconds}.", me, ttl);
            let text = text!("A lease is a timer: when it runs out, the keys that are attached to it are deleted. Only the leader counts down.");
            Some((id, Kind::Granted, [title, headline, text]))
        }
        Trace::Lease(lease::Trace::Revoked { id, .. }) => {
            let title = text!("The lease is gone");
            let headline = text!("The lease is gone, with all its keys.");
            let text = text!("For a watcher, that looks like any other delete. The event doesn't say that a lease has ended.");
            Some((id, Kind::Revoked, [title, headline, text]))
        }
        _ => None,
    });
    let Some((id, kind, words)) = found else { return false };
    builder.story.focus.lease = Some(id);
    builder.step(moment, kind, words);
    true
}

/// Adds the steps up to the moment at which the leader finds that a lease has expired.
pub(super) fn expires(builder: &mut Builder<'_>, moment: MomentId, id: LeaseId) {
    let (me, details) = (builder.story.member, std::mem::take(&mut builder.details));
    let at = builder.timeline.time_of(moment);
    let earlier = builder.timeline.moments().partition_point(|it| it.at + BEFORE < at);
    countdown(builder, (earlier as MomentId).min(moment - 1), id);
    builder.details = details;
    let title = text!("Expired, but the keys remain");
    let headline = text!("{} finds that the lease has expired.", me);
    let text = text!(
        "It checks every 500 ms. The keys can still be read, because a clock alone never deletes anything."
    );
    builder.step(moment, Kind::Expired, [title, headline, text]);
}

/// Adds the step that shows the lease running out, if the member counts its time at that moment.
fn countdown(builder: &mut Builder<'_>, moment: MomentId, id: LeaseId) {
    builder.story.focus.lease = Some(id);
    let Some(server) = builder.server_at(moment) else { return };
    let Some(lease) = server.lessor().lookup(id).filter(|it| it.expiry.is_some()) else { return };
    builder.story.focus.keys = lease.keys.iter().take(KEYS).cloned().collect();
    let title = text!("The lease runs down");
    let headline = text!("The lease's time is running out.");
    let text = text!(
        "A lease is a timer: when it runs out, the keys that are attached to it are deleted. Only the leader counts down."
    );
    builder.step(moment, Kind::Countdown, [title, headline, text]);
}

/// Returns the story of the first keepalive of a command. It plays at the leader, wherever the client sends it.
pub(super) fn keep_alive(
    timeline: &Timeline,
    id: MomentId,
    lease: LeaseId,
    request: &Request,
) -> Story {
    let mut builder = Builder::new(timeline, id, timeline.world().leader().unwrap_or_default());
    let renewed = find!(builder.everywhere(id), Trace::Lease(lease::Trace::Renewed { id, ttl }) if id == lease => ttl);
    let Some((moment, ttl)) = renewed else { return builder.end() };
    let mut traces = timeline.moment(moment).into_iter().flat_map(|moment| &moment.traces);
    let leader = traces.find(|trace| matches!(trace.what, What::Server(Trace::Lease(_))));
    let me = leader.map(|trace| trace.member).unwrap_or_default();
    (builder.story.member, builder.story.over) = (me, true);
    builder.story.focus.request = Some(request.clone());
    countdown(&mut builder, id, lease);
    let title = text!("A keepalive arrives");
    let headline = text!("Your keepalive reaches the leader.");
    let text = text!("A follower would pass it on, because it doesn't know how much time is left.");
    builder.step(moment, Kind::Arrives, [title, headline, text]);
    let title = text!("{} s again", ttl);
    let headline = text!("The lease has its {} {second|seconds} again.", ttl);
    let has_checkpoints =
        builder.server_at(moment).is_some_and(|server| server.lessor().config().checkpoint);
    let text = if has_checkpoints {
        text!("A keepalive is no entry. But if the lease had a checkpoint, an entry clears that.")
    } else {
        text!(
            "That's no entry, and nothing is written. A new leader simply gives every lease its full time."
        )
    };
    builder.step(moment, Kind::Renewed, [title, headline, text]);
    builder.end()
}

/// How long before an expiry is found its story begins.
const BEFORE: crate::base::Time = crate::base::Time::from_ms(1500);
