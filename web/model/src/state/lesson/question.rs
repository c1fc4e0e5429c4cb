//! How the answer to a lesson's question plays: which moment decides it, where it stops, and which
//! steps are slowed down.

use crate::state::lab::{
    Excerpt, Lab,
    clock::pace::{Cue, duration_ms},
};
use account::steps::Zoom;
use engine::{
    base::Time,
    lab::{lesson::Figure, script::Clause},
    sim::{MomentId, Peer, timeline::Timeline},
};
use serde::{Deserialize, Serialize};

/// The moments of a question's result. Browsers store this.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Plan {
    pub start: MomentId,
    /// The event that decides the question.
    pub decisive: MomentId,
    /// The picture that proves the answer.
    pub end: MomentId,
}

impl Plan {
    /// Plans a result whose commands have run from `since` to the playhead, and whose right answer has this clause.
    pub fn new(timeline: &mut Timeline, since: MomentId, clause: &Clause, result: &Figure) -> Plan {
        let last = timeline.cursor();
        let last_action = timeline.acts().last().map_or(since, |act| act.moment.max(since));

        let Some(decisive) = turning_point(timeline, clause, since, last_action, last) else {
            let turned = if matches!(clause, Clause::Answer(_) | Clause::Says(_)) {
                // an earlier request got the same answer, but the question is about the last one
                turning_point(timeline, &Clause::Answered, since, last_action, last)
            } else {
                turning_point(timeline, clause, since, since, last_action)
            };
            // it stays true, so it takes all of the time to prove
            return Plan { start: since, decisive: turned.unwrap_or(last_action), end: last };
        };

        let settled = moment_after(timeline, decisive, AFTERMATH).min(last);
        timeline.seek(settled);
        let quotes = result.quotes.iter().map(|(speaker, text)| match *speaker {
            Peer::Client(client) => Clause::Prints { text: text.clone(), client },
            Peer::Member(_) => Clause::Logged(text.clone()),
        });
        let mut wanted = quotes.chain([clause.clone(), Clause::Answered]);
        let is_proven = wanted.all(|it| it.holds(timeline, since));
        Plan { start: since, decisive, end: if is_proven { settled } else { last } }
    }

    /// Returns what to play: the first step, and as many as there's time for before the decisive event.
    pub fn excerpt(self, lab: &Lab) -> Excerpt {
        let timeline = lab.timeline();
        let steps =
            lab.steps().after(self.start).iter().take_while(|step| step.moment <= self.decisive);
        let zoom = if let Zoom::Member(_) = lab.clock.viewing.zoom {
            Zoom::Cluster
        } else {
            lab.clock.viewing.zoom
        };
        let steps = steps.filter(|step| lab.steps().tells(step, zoom) && !step.is_lone_election());
        let mut cues = Vec::from_iter(steps.map(Cue::of));
        cues.retain(|cue| cue.at < time(timeline, self.decisive) || cue.has_turns());
        cues.push(Cue::at(time(timeline, self.decisive)));
        let cues = fit_cues(cues, time(timeline, self.start), time(timeline, self.end));
        Excerpt { cues, end: self.end, end_at: None }
    }
}

/// Plays the next step of a result that ends at a moment, and pauses before the one after it.
pub(super) fn play_next_step(lab: &mut Lab, end: MomentId) {
    // a press while a step is playing goes on from that step's end
    if let Some(playing) = lab.clock.excerpt_end() {
        lab.seek(playing);
    }

    let timeline = lab.timeline();
    let steps = lab.steps().told_after(timeline.cursor(), Zoom::Cluster);
    let mut steps = steps.take_while(|step| step.moment <= end);
    let step = steps.next();
    let end = steps
        .find(|next| step.is_some_and(|it| next.at > it.at && next.moment > it.moment))
        .map_or(end, |next| next.moment - 1);
    let cues = fit_cues(Vec::from_iter(step.map(Cue::of)), timeline.now(), time(timeline, end));
    drop(steps);
    lab.play_excerpt(Excerpt { cues, end, end_at: None });
}

/// Drops cues after the first until the others play in a time that a class can wait for.
pub(super) fn fit_cues(mut cues: Vec<Cue>, start: Time, end: Time) -> Vec<Cue> {
    keep_in_order(&mut cues);

    // a short while before the first command has nothing to show
    if cues.first().is_none_or(|first| first.at.since(start) > AFTERMATH) {
        cues.insert(0, Cue::of_wait(start));
    }

    cues.drain(1..cues.len().saturating_sub(MAX_CUES).max(1));
    while cues.len() > 2 && duration_ms(&cues, end) > MAX_RESULT_MS {
        cues.remove(1);
    }
    cues
}

/// Keeps the first cue of each time. Members that restart together each begin at the same one.
pub(super) fn keep_in_order(cues: &mut Vec<Cue>) {
    cues.dedup_by(|next, kept| next.at <= kept.at);
}

fn time(timeline: &Timeline, moment: MomentId) -> Time {
    timeline.moment(moment).map_or(timeline.end(), |it| it.at)
}

/// Returns the first moment that's at least `span` later than another, or else the last one.
fn moment_after(timeline: &Timeline, moment: MomentId, span: Time) -> MomentId {
    let due = time(timeline, moment) + span;
    (timeline.moments().partition_point(|it| it.at < due) as MomentId).min(timeline.head())
}

/// Returns a moment after `before` at which a clause becomes true, if it's false there and true at `after`.
fn turning_point(
    timeline: &mut Timeline,
    clause: &Clause,
    since: MomentId,
    mut before: MomentId,
    mut after: MomentId,
) -> Option<MomentId> {
    let mut holds_at = |moment| {
        timeline.seek(moment);
        clause.holds(timeline, since)
    };
    if holds_at(before) || !holds_at(after) {
        return None;
    }

    while after - before > 1 {
        let middle = before.midpoint(after);
        if holds_at(middle) {
            after = middle;
        } else {
            before = middle;
        }
    }
    Some(after)
}

/// After an event, the other members need this long to do the same or to hear of it.
const AFTERMATH: Time = Time::from_ms(60);
/// A result with many commands would take minutes if each step got its time.
const MAX_RESULT_MS: f64 = 13_000.0;
const MAX_CUES: usize = 8;
