//! The slides in which only time passes. No step tells that, but a lease runs down meanwhile.
//!
//! ```text
//! steps    put ··· answer                      crash ··· n2 leads
//! slides   └─────────────┘└────── wait ──────┘└─────────────────┘
//! ```

use super::{Subject, begins_slide, is_start, position_at};
use crate::state::{
    demo::deck::{Position, Slide},
    lab::Lab,
    lesson::clip::MARGIN,
    ui::{Viewpoint, level::Level},
};
use account::{Part, steps::Step};
use engine::{
    base::Time,
    lab::lesson::play::MOMENTS_MAX,
    sim::{MomentId, timeline::Timeline},
};

/// A shorter pause is only the time that it took to type the next command.
const OFFERED_MIN: Time = Time::from_ms(1000);
/// A page that was left running mustn't use up the moments that a lesson has.
const MOMENTS_OFFERED: MomentId = MOMENTS_MAX / 2;

/// What a wait's caption says.
#[derive(Clone, Copy)]
pub struct Waited {
    pub span: Time,
    /// The time that the next lease to expire has left afterwards. Only a leader knows it.
    pub lease_left: Option<Time>,
    pub has_several_leases: bool,
}

impl Waited {
    fn new(timeline: &Timeline, span: Time) -> Waited {
        let world = timeline.world();
        let leader = world.leader().and_then(|id| world.machine(id));
        let server = leader.and_then(|machine| machine.server.as_ref());
        let leases = server.map(|server| server.lessor().leases()).unwrap_or_default();
        let expiry = leases.iter().filter_map(|lease| lease.expiry).min();
        let clock = leader.map(|machine| machine.clock(timeline.now()));
        Waited {
            span,
            lease_left: expiry.zip(clock).map(|(expiry, clock)| expiry.since(clock)),
            has_several_leases: leases.len() > 1,
        }
    }
}

/// Returns the slide of the wait from `start` to `end`. It's ticked if a lease runs down in it.
pub(super) fn slide(
    lab: &mut Lab,
    start: Time,
    (end, end_at): Position,
    mut viewpoint: Viewpoint,
    caption: &dyn Fn(Subject) -> String,
) -> Slide {
    lab.go_to(end, end_at);
    let waited = Waited::new(lab.timeline(), end_at.since(start));
    let has_lease = waited.lease_left.is_some();
    // on the ring, a lease is only a small bar
    if has_lease && viewpoint.level == Level::Cluster {
        viewpoint = Viewpoint { level: Level::Part(Part::Leases), member: None };
    }
    Slide {
        caption: caption(Subject::Wait(waited)),
        viewpoint,
        is_shown: has_lease,
        wait: Some(waited.span),
        script: vec![format!("@{end} {}", end_at.us())],
        ..Slide::default()
    }
}

/// Returns the slides of these steps with the waits between them. A wait ends before the next
/// slide begins, or else at `run_end`. A playhead in the middle of one divides it.
pub(super) fn offer(
    lab: &mut Lab,
    steps: &[&Step],
    slides: Vec<Slide>,
    (playhead, run_end): (Time, Time),
    caption: &dyn Fn(Subject) -> String,
) -> Vec<Slide> {
    let mut all = Vec::new();
    let mut start = None;
    for (at, before) in slides.into_iter().enumerate() {
        let (viewpoint, (moment, rests_at)) = (before.viewpoint, before.end().unwrap_or_default());
        if !before.is_folded && !is_start(steps[at], lab) {
            start = Some(rests_at);
        }
        all.push(before);

        let next = steps.get(at + 1);
        if next.is_some_and(|step| !begins_slide(step)) {
            continue;
        }
        let Some(mut start) = start.take() else { continue };

        // an action that has no step of its own still belongs to the next slide
        let act = lab.timeline().acts().iter().find(|act| act.moment > moment);
        let news = next.map(|step| step.at).into_iter().chain(act.map(|act| act.at)).min();
        let last = news.map_or(run_end, |at| at.since(MARGIN));
        for end in [playhead.min(last), last] {
            let position = position_at(lab, end);
            if end >= start + OFFERED_MIN && end > rests_at && position.0 < MOMENTS_OFFERED {
                all.push(slide(lab, start, position, viewpoint, caption));
                start = end;
            }
        }
    }
    all
}
