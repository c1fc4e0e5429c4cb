//! The story of a watcher: it starts synced or in the past, gets events, falls behind a slow client, or is too late for a
//! compaction.

use super::{
    Kind, Story, apply,
    teller::{Teller, find, short},
};
use crate::{
    base::{MachineId, Peer},
    etcd::{
        mvcc::watcher::{QUEUE_MAX, Watcher},
        server::{
            Trace, WatchCreateRequest,
            trace::{Apply, Watch},
        },
    },
    lab::insight::path::{Path, StepKind},
    sim::{Action, ClientId, Event, MomentId, PacketKind, timeline::Timeline},
};

/// Returns the story of the watcher that a command creates.
pub(super) fn tell(
    timeline: &Timeline,
    id: MomentId,
    client: ClientId,
    create: &WatchCreateRequest,
) -> Story {
    let mut teller = Teller::new(timeline, id, MachineId::default());
    let created = teller.everywhere(id).find_map(|(moment, what)| {
        let revision = pick!(*what, Trace::Watch(Watch::WatcherCreated { revision, refused: None, .. }) => revision)?;
        pick!(timeline.moment(moment)?.event, Event::Deliver { from, to: Peer::Member(member), .. }
            if from == Peer::Client(client) => (moment, member, revision))
    });
    let Some((moment, member, revision)) = created else { return teller.end() };
    teller.story.member = member;
    teller.story.focus.watcher = Some(client);
    teller.story.focus.keys = vec![create.key.clone()];
    let start = create.start_revision;
    if (1..=revision).contains(&start) {
        teller.story.focus.revision = Some(start);
        let words = [
            text!("Unsynced: it starts at {}", start),
            text!("c{}'s watcher starts in the past.", client),
            text!(
                "It wants every change from revision {} on, and the store is at {}. So it's unsynced: it can't get new events before the old ones.",
                start,
                revision
            ),
        ];
        teller.step(moment, Kind::Unsynced, words);
        catch_up(&mut teller, client, moment);
    } else {
        let words = [
            text!("A synced watcher"),
            text!("c{} starts to watch {}.", client, short(&create.key)),
            text!(
                "A watcher reports a key's changes to a client. This one is synced, so it gets each change as soon as it's applied."
            ),
        ];
        teller.step(moment, Kind::Watching, words);
        if !falls_behind(&mut teller, client, moment) {
            first_event(&mut teller, client, moment);
        }
    }
    teller.end()
}

/// Tells the events that a member sends at one moment.
pub(super) fn events(teller: &mut Teller<'_>, path: &Path) {
    for step in &path.steps {
        teller.details.push(step.clone());
        match step.what {
            StepKind::Applied { index, .. } if !teller.has(Kind::Applied) => {
                applied(teller, step.moment, index);
            }
            StepKind::Notified { client: Peer::Client(client), events, .. }
                if teller.story.focus.watcher.is_none() =>
            {
                teller.story.focus.watcher = Some(client);
                missed(teller, step.moment, client, events);
            }
            StepKind::EventsArrived { client, .. }
                if Some(client) == teller.story.focus.watcher =>
            {
                received(teller, path.id, client);
            }
            _ => {}
        }
    }
}

fn applied(teller: &mut Teller<'_>, moment: MomentId, index: u64) {
    teller.story.focus.index = Some(index);
    let decisions = apply::of_entry(teller, moment, index);
    apply::store(teller, moment, index, &decisions);
    apply::notified(teller, moment, &decisions);
}

/// Adds the steps of the first change that the watcher gets.
fn first_event(teller: &mut Teller<'_>, client: ClientId, from: MomentId) {
    let sent = find!(teller.since(from), Trace::Watch(Watch::EventsSent { client: to, revision, .. }) if to == Peer::Client(client) => revision);
    let Some((moment, sent)) = sent else { return };
    let entry = find!(teller.during(moment), Trace::Apply(Apply::Applied { index, revision, .. }) if revision == sent => index);
    entry.into_iter().for_each(|(_, index)| applied(teller, moment, index));
    received(teller, moment, client);
}

/// Adds the step in which the events that were sent at a moment reach the client. It ends the story.
fn received(teller: &mut Teller<'_>, sent: MomentId, client: ClientId) {
    let later = teller.timeline.moments().iter().zip(0..).skip(sent as usize).take(ARRIVES_WITHIN);
    let arrivals = later.filter(|(moment, _)| {
        moment.cause == sent
            && matches!(moment.event, Event::Deliver { to, kind: PacketKind::Push, .. } if to == Peer::Client(client))
    });
    let Some((_, moment)) = arrivals.last() else { return };
    let words = [
        text!("c{} has it", client),
        text!("c{} has received what was sent.", client),
        text!("It never had to ask again. The watcher stays, and waits for the next change."),
    ];
    teller.step(moment, Kind::Received, words);
    teller.story.over = true;
}

/// Adds the steps of an unsynced watcher, until it's synced or cancelled.
fn catch_up(teller: &mut Teller<'_>, client: ClientId, from: MomentId) {
    let Some((moment, ())) =
        find!(teller.since(from + 1), Trace::Watch(Watch::CaughtUp { .. }) => ())
    else {
        return;
    };
    let Some((watcher, _)) = state(teller, moment - 1, client) else { return };
    let (start, server) = (watcher.min_revision, teller.server_at(moment));
    let compacted = server.map_or(0, |server| server.store().compact_revision());
    teller.story.focus.revision = Some(start);
    if start < compacted {
        let words = [
            text!("Too old"),
            text!("Revision {} is gone.", start),
            text!("A compaction has removed the history before revision {}.", compacted),
        ];
        teller.step(moment, Kind::TooOld, words);
        let words = [
            text!("The watcher is cancelled"),
            text!("c{}'s watcher is cancelled.", client),
            text!(
                "etcd never skips an event silently. The client has to read the keys again, and watch from the revision of that read."
            ),
        ];
        teller.step(moment, Kind::Cancelled, words);
        teller.story.over = true;
        return;
    }
    let words = [
        text!("Rows from {} on are read", start),
        text!("A loop reads the old revisions for it."),
        text!(
            "It runs every 100 ms and reads every row from revision {} on. It doesn't use the key index.",
            start
        ),
    ];
    teller.step(moment, Kind::Scan, words);
    let sent = teller.during(moment).filter_map(|(_, what)| {
        pick!(*what, Trace::Watch(Watch::EventsSent { client: to, events, .. }) if to == Peer::Client(client) => events)
    });
    let sent: u64 = sent.sum();
    if sent > 0 {
        missed(teller, moment, client, sent);
    }
    if state(teller, moment, client).is_some_and(|(_, is_synced)| is_synced) {
        resynced(teller, moment);
        // a victim's events are still behind those in its buffer
        if sent > 0 && !teller.has(Kind::Victim) {
            received(teller, moment, client);
        }
    }
}

fn missed(teller: &mut Teller<'_>, moment: MomentId, client: ClientId, events: u64) {
    let words = [
        text!("Old events for c{}", client),
        text!("c{} is sent the events that it missed: {} in all.", client, events),
        text!("They come in the order of their revisions. Changes to other keys are left out."),
    ];
    teller.step(moment, Kind::Missed, words);
}

fn resynced(teller: &mut Teller<'_>, moment: MomentId) {
    let words = [
        text!("Now it's synced"),
        text!("Now the watcher is synced."),
        text!(
            "It has reached the newest revision. From here on, it gets each change as soon as it's applied."
        ),
    ];
    teller.step(moment, Kind::Resynced, words);
    teller.story.over = true;
}

/// Adds the steps of a watcher that becomes a victim. Returns false if it doesn't.
fn falls_behind(teller: &mut Teller<'_>, client: ClientId, from: MomentId) -> bool {
    let is_slow = |what: &Trace| matches!(what, Trace::Watch(Watch::ClientTooSlow { .. }));
    let slow: Vec<MomentId> =
        teller.since(from).filter(|(_, what)| is_slow(what)).map(|it| it.0).collect();
    let is_victim =
        |moment: &&MomentId| state(teller, **moment, client).is_some_and(|it| it.0.is_victim);
    let Some(&moment) = slow.first().filter(is_victim) else { return false };
    let acts = teller.timeline.acts();
    let act = |action: Action| {
        acts.iter()
            .filter(move |act| act.moment > from && act.action == action)
            .map(|act| act.moment)
    };
    if let Some(paused) = act(Action::PauseClient { client }).rfind(|paused| *paused < moment) {
        let words = [
            text!("c{} stops reading", client),
            text!("c{} stops reading its events.", client),
            text!(
                "Writes go on. Their events first fill the connection, and then a buffer in the member."
            ),
        ];
        teller.step(paused, Kind::Stalls, words);
    }
    let words = [
        text!("The buffer is full"),
        text!("The buffer for c{} is full.", client),
        text!(
            "It holds {} responses. Writes must never wait for a watcher, so the next event has nowhere to go.",
            QUEUE_MAX
        ),
    ];
    teller.step(moment, Kind::Full, words);
    let words = [
        text!("A victim"),
        text!("The watcher becomes a victim."),
        text!("The event that didn't fit is kept for it. It gets no newer ones for now."),
    ];
    teller.step(moment, Kind::Victim, words);
    teller.story.focus.revision = state(teller, moment, client).map(|it| it.0.min_revision);
    if let Some(resumed) = act(Action::ResumeClient { client }).find(|resumed| *resumed > moment) {
        let words = [
            text!("c{} reads again", client),
            text!("c{} reads again, so the buffer can empty.", client),
            text!("Meanwhile, the store has moved on without the watcher."),
        ];
        teller.step(resumed, Kind::Resumes, words);
    }
    recovers(teller, client, slow.last().copied().unwrap_or(moment));
    true
}

/// Adds the steps of a victim after the last attempt that found no room.
fn recovers(teller: &mut Teller<'_>, client: ClientId, attempt: MomentId) {
    let timer = Event::Timer { member: teller.story.member };
    let later =
        teller.timeline.moments().iter().zip(0..).skip(attempt as usize).take(ARRIVES_WITHIN);
    let timers = later.filter(|(moment, _)| moment.cause == attempt && moment.event == timer);
    let mut states =
        timers.filter_map(|(_, moment)| Some((moment, state(teller, moment, client)?)));
    match states.find(|(_, (watcher, _))| !watcher.is_victim) {
        Some((moment, (_, true))) => resynced(teller, moment),
        Some((moment, (_, false))) => {
            let words = [
                text!("Now it's unsynced"),
                text!("The kept event fits, and the watcher is unsynced."),
                text!(
                    "A loop tries that every 10 ms. The watcher is still behind, like one that starts in the past."
                ),
            ];
            teller.step(moment, Kind::Retried, words);
            catch_up(teller, client, moment);
        }
        None => {}
    }
}

/// Returns the client's newest watcher after a moment, and whether it's synced.
fn state(teller: &Teller<'_>, moment: MomentId, client: ClientId) -> Option<(Watcher, bool)> {
    let server = teller.server_at(moment)?;
    let (id, watcher) = server.watches().newest_of(Peer::Client(client))?;
    Some((watcher.clone(), server.watches().watchable().synced().contains(id)))
}

/// How many moments after a message or a timer was started its end is looked for.
const ARRIVES_WITHIN: usize = 5_000;
