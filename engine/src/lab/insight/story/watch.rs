//! The story of a watcher: it starts synced or in the past, gets events, falls behind a slow client, or is too late for a
//! compaction.

use super::{
    Kind, Story, apply,
    builder::{Builder, find, short},
};
use crate::{
    base::{MachineId, Peer},
    etcd::{
        mvcc::Watcher,
        server::{
            Trace, WatchCreateRequest,
            trace::{Apply, Watch},
        },
    },
    lab::insight::path::{Path, StepKind},
    sim::{Action, ClientId, Event, MomentId, PacketKind, timeline::Timeline},
};

/// Returns the story of the watcher that a command creates.
pub(super) fn story(
    timeline: &Timeline,
    id: MomentId,
    client: ClientId,
    create: &WatchCreateRequest,
) -> Story {
    let mut builder = Builder::new(timeline, id, MachineId::default());
    let created = builder.everywhere(id).find_map(|(moment, what)| {
        let revision = pick!(*what, Trace::Watch(Watch::WatcherCreated { revision, refused: None, .. }) => revision)?;
        pick!(timeline.moment(moment)?.event, Event::Deliver { from, to: Peer::Member(member), .. }
            if from == Peer::Client(client) => (moment, member, revision))
    });
    let Some((moment, member, revision)) = created else { return builder.end() };
    builder.story.member = member;
    builder.story.focus.watcher = Some(client);
    builder.story.focus.keys = vec![create.key.clone()];
    let start = create.start_revision;
    if (1..=revision).contains(&start) {
        builder.story.focus.revision = Some(start);
        let title = text!("Unsynced: it starts at {}", start);
        let headline = text!("c{}'s watcher starts in the past.", client);
        let text = text!(
            "It wants every change from revision {} on, and the store is at {}. So it's unsynced: it can't get new events before the old ones.",
            start,
            revision
        );
        builder.step(moment, Kind::Unsynced, [title, headline, text]);
        catch_up(&mut builder, client, moment);
    } else {
        let title = text!("A synced watcher");
        let headline = text!("c{} starts to watch {}.", client, short(&create.key));
        let text = if start > revision + 1 {
            text!("It's synced, but it gets no change before revision {}.", start)
        } else {
            text!(
                "A watcher reports a key's changes to a client. This one is synced, so it gets each change as soon as it's applied."
            )
        };
        builder.step(moment, Kind::Watching, [title, headline, text]);
        if !falls_behind(&mut builder, client, moment) {
            first_event(&mut builder, client, moment);
        }
    }
    builder.end()
}

/// Adds the steps of the events that a member sends at one moment.
pub(super) fn events(builder: &mut Builder<'_>, path: &Path) {
    for step in &path.steps {
        builder.details.push(step.clone());
        match step.what {
            StepKind::Applied { index, .. } if !builder.has(Kind::Applied) => {
                applied(builder, step.moment, index);
            }
            StepKind::Notified { client: Peer::Client(client), events, .. }
                if builder.story.focus.watcher.is_none() =>
            {
                builder.story.focus.watcher = Some(client);
                missed(builder, step.moment, client, events);
            }
            StepKind::EventsArrived { client, .. }
                if Some(client) == builder.story.focus.watcher =>
            {
                received(builder, path.id, client);
            }
            _ => {}
        }
    }
}

fn applied(builder: &mut Builder<'_>, moment: MomentId, index: u64) {
    builder.story.focus.index = Some(index);
    let decisions = apply::of_entry(builder, moment, index);
    apply::store(builder, moment, index, &decisions);
    apply::notified(builder, moment, &decisions);
}

/// Adds the steps of the first change that the watcher gets.
fn first_event(builder: &mut Builder<'_>, client: ClientId, from: MomentId) {
    let sent = find!(builder.since(from), Trace::Watch(Watch::EventsSent { client: to, revision, .. }) if to == Peer::Client(client) => revision);
    let Some((moment, sent)) = sent else { return };
    let entry = find!(builder.during(moment), Trace::Apply(Apply::Applied { index, revision, .. }) if revision == sent => index);
    entry.into_iter().for_each(|(_, index)| applied(builder, moment, index));
    received(builder, moment, client);
}

/// Adds the step in which the events that were sent at a moment reach the client. It ends the story.
fn received(builder: &mut Builder<'_>, sent: MomentId, client: ClientId) {
    let later = builder.timeline.moments().iter().zip(0..).skip(sent as usize).take(ARRIVES_WITHIN);
    let arrivals = later.filter(|(moment, _)| {
        moment.cause == sent
            && matches!(moment.event, Event::Deliver { to, kind: PacketKind::Push, .. } if to == Peer::Client(client))
    });
    let Some((_, moment)) = arrivals.last() else { return };
    let title = text!("c{} has it", client);
    let headline = text!("c{} has received what was sent.", client);
    let text =
        text!("It never had to ask again. The watcher stays, and waits for the next change.");
    builder.step(moment, Kind::Received, [title, headline, text]);
    builder.story.over = true;
}

/// Adds the steps of an unsynced watcher, until it's synced or cancelled.
fn catch_up(builder: &mut Builder<'_>, client: ClientId, from: MomentId) {
    let caught_up = find!(builder.since(from + 1), Trace::Watch(Watch::CaughtUp { .. }) => ());
    let Some((moment, ())) = caught_up else { return };
    let Some((watcher, _)) = state(builder, moment - 1, client) else { return };
    let (start, server) = (watcher.min_revision, builder.server_at(moment));
    let compacted = server.map_or(0, |server| server.store().compact_revision());
    builder.story.focus.revision = Some(start);
    if start < compacted {
        builder.too_old(moment, start, compacted);
        let title = text!("The watcher is cancelled");
        let headline = text!("c{}'s watcher is cancelled.", client);
        let text = text!(
            "etcd never skips an event silently. The client has to read the keys again and watch from the header's revision plus one."
        );
        builder.step(moment, Kind::Cancelled, [title, headline, text]);
        builder.story.over = true;
        return;
    }
    let title = text!("Rows from {} on are read", start);
    let headline = text!("A loop reads the old revisions for it.");
    let text = text!(
        "It runs every 100 ms and reads every row from revision {} on, without the key index. In a real etcd, writes wait meanwhile.",
        start
    );
    builder.step(moment, Kind::Scan, [title, headline, text]);
    let sent = builder.during(moment).filter_map(|(_, what)| {
        pick!(*what, Trace::Watch(Watch::EventsSent { client: to, events, .. }) if to == Peer::Client(client) => events)
    });
    let sent: u64 = sent.sum();
    if sent > 0 {
        missed(builder, moment, client, sent);
    }
    if state(builder, moment, client).is_some_and(|(_, is_synced)| is_synced) {
        resynced(builder, moment);
        // a victim's events are still behind those in its buffer
        if sent > 0 && !builder.has(Kind::Victim) {
            received(builder, moment, client);
        }
    }
}

fn missed(builder: &mut Builder<'_>, moment: MomentId, client: ClientId, events: u64) {
    let title = text!("Old events for c{}", client);
    let headline = text!("c{} is sent the events that it missed: {} in all.", client, events);
    let text =
        text!("They come in the order of their revisions. Changes to other keys are left out.");
    builder.step(moment, Kind::Missed, [title, headline, text]);
}

fn resynced(builder: &mut Builder<'_>, moment: MomentId) {
    let title = text!("Now it's synced");
    let headline = text!("Now the watcher is synced.");
    let text = text!(
        "It has caught up with this member's store. From here on, it gets each change as soon as this member applies it."
    );
    builder.step(moment, Kind::Resynced, [title, headline, text]);
    builder.story.over = true;
}

/// Adds the steps of a watcher that becomes a victim. Returns false if it doesn't.
fn falls_behind(builder: &mut Builder<'_>, client: ClientId, from: MomentId) -> bool {
    let is_slow = |what: &Trace| matches!(what, Trace::Watch(Watch::ClientTooSlow { .. }));
    let slow: Vec<MomentId> =
        builder.since(from).filter(|(_, what)| is_slow(what)).map(|it| it.0).collect();
    let is_victim =
        |moment: &&MomentId| state(builder, **moment, client).is_some_and(|it| it.0.is_victim);
    let Some(&moment) = slow.first().filter(is_victim) else { return false };
    let acts = builder.timeline.acts();
    let act = |action: Action| {
        acts.iter()
            .filter(move |act| act.moment > from && act.action == action)
            .map(|act| act.moment)
    };
    if let Some(paused) = act(Action::PauseClient { client }).rfind(|paused| *paused < moment) {
        let title = text!("c{} stops reading", client);
        let headline = text!("c{} stops reading its events.", client);
        let text = text!(
            "Writes continue. Their events first fill the connection, and then a buffer in the member."
        );
        builder.step(paused, Kind::Stalls, [title, headline, text]);
    }
    let title = text!("The buffer is full");
    let headline = text!("The buffer for c{} is full.", client);
    let text = text!(
        "It holds {} {response|responses}. The next event doesn't fit, and a write can't wait for the client to read.",
        builder.timeline.scenario().watch_limits.buffer_responses
    );
    builder.step(moment, Kind::Full, [title, headline, text]);
    let title = text!("A victim");
    let headline = text!("The watcher becomes a victim.");
    let text = text!("The event that didn't fit is kept for it. It gets no newer ones for now.");
    builder.step(moment, Kind::Victim, [title, headline, text]);
    builder.story.focus.revision = state(builder, moment, client).map(|it| it.0.min_revision);
    if let Some(resumed) = act(Action::ResumeClient { client }).find(|resumed| *resumed > moment) {
        let title = text!("c{} reads again", client);
        let headline = text!("c{} reads again, so the buffer can empty.", client);
        let text = text!("Meanwhile, the store has moved on without the watcher.");
        builder.step(resumed, Kind::Resumes, [title, headline, text]);
    }
    recovers(builder, client, slow.last().copied().unwrap_or(moment));
    true
}

/// Adds the steps of a victim after the last attempt that found no room.
fn recovers(builder: &mut Builder<'_>, client: ClientId, attempt: MomentId) {
    let timer = Event::Timer { member: builder.story.member };
    let later =
        builder.timeline.moments().iter().zip(0..).skip(attempt as usize).take(ARRIVES_WITHIN);
    let timers = later.filter(|(moment, _)| moment.cause == attempt && moment.event == timer);
    let mut states =
        timers.filter_map(|(_, moment)| Some((moment, state(builder, moment, client)?)));
    match states.find(|(_, (watcher, _))| !watcher.is_victim) {
        Some((moment, (_, true))) => resynced(builder, moment),
        Some((moment, (_, false))) => {
            let title = text!("Now it's unsynced");
            let headline = text!("The kept event fits, and the watcher is unsynced.");
            let text = text!(
                "A loop tries that every 10 ms. The watcher is still behind, like one that starts in the past."
            );
            builder.step(moment, Kind::Retried, [title, headline, text]);
            catch_up(builder, client, moment);
        }
        None => {}
    }
}

/// Returns the client's newest watcher after a moment, and whether it's synced.
fn state(builder: &Builder<'_>, moment: MomentId, client: ClientId) -> Option<(Watcher, bool)> {
    let server = builder.server_at(moment)?;
    let (id, watcher) = server.watches().newest_of(Peer::Client(client))?;
    Some((watcher.clone(), server.watches().watchable().synced().contains(id)))
}

/// How many moments after a message or a timer was started its end is looked for.
const ARRIVES_WITHIN: usize = 5_000;
