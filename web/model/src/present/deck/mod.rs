//! Turns a run into a demo: a slide for each step, with its headline as the caption. The steps of one
//! action are folded into its last, and a long pause before the next action gets a slide too.

mod wait;

pub use wait::Waited;

use super::headline::{self, Claim, Headline, HeadlineCache, Report, explanation::Explanation};
use crate::state::{
    demo::{
        Addition, DeckMsg,
        deck::{Deck, Position, Slide},
    },
    lab::{Lab, given_put, stand_ins::StandIns},
    lesson::clip::MARGIN,
    msg::{LessonMsg, Msg},
    stage::Stage,
    ui::{Viewpoint, level::Level, notice::Noticed},
};
use account::{
    cluster,
    steps::{Rank, Step, StepKind},
};
use engine::{
    base::{MachineId, Time},
    lab::{
        lesson::{play::MOMENTS_MAX, read::BYTES_MAX},
        script::{Command, syntax::print},
    },
    sim::MomentId,
};
use std::rc::Rc;

/// A slide rests once its messages have gone there and back, unless the next step is near.
const AFTERMATH: Time = Time::from_ms(60);
const NEAR: Time = Time::from_ms(150);
const READY: Time = Time::from_ms(300);
/// No slide's text is shorter, which tells early that a run has too many steps for a file.
const SLIDE_BYTES_MIN: usize = 60;

/// What a caption is about.
#[derive(Clone, Copy)]
pub enum Subject<'a> {
    Step(&'a Claim),
    Wait(Waited),
}

/// Returns the demo of the run on the stage, in the view that it has now. Its last action runs to its
/// outcome first. `caption` puts a slide's subject into words.
///
/// # Errors
/// The run began with the visitor's own files, or a lesson has no room for it.
pub fn of_run(
    stage: &mut Stage,
    title: &str,
    caption: impl Fn(Subject) -> String,
) -> Result<Deck, Noticed> {
    if stage.lab.timeline().has_files() {
        return Err(Noticed::DemoHasFiles);
    }
    // the way to the outcome isn't a wait of the teacher's
    let waited_until = (stage.lab.timeline().now(), stage.lab.timeline().end());
    if !stage.lab.timeline().in_the_past() {
        stage.lab.run_to_outcome();
    }

    let run = stage.lab.timeline();
    let steps = told_steps(&stage.lab)?;
    let mut lab = copy_of(&stage.lab);
    let slides = slides_of(stage, &steps, &mut lab, &caption);
    let mut slides = wait::offer(&mut lab, &steps, slides, waited_until, &caption);

    // what was undone is still in the recording, and would happen before the next slide
    let undone = run.acts().iter().map(|act| act.moment).find(|moment| *moment > run.cursor());
    let is_done = |slide: &Slide| undone.is_none_or(|undone| slide.last_moment() < Some(undone));
    slides.truncate(slides.partition_point(is_done).max(1));
    // a lesson needs a step, even if all actions were undone
    if !slides.iter().any(|slide| slide.is_shown)
        && let Some(last) = slides.last_mut()
    {
        last.is_shown = true;
    }

    let mut stand_ins = StandIns::new(run, &stage.guide.public_commands());
    stand_ins.write(run);
    for slide in &mut slides {
        slide.caption = stand_ins.hide_in_output(&slide.caption);
        for line in &mut slide.script {
            *line = stand_ins.hide_in_command(line);
        }
    }

    let cluster = Command::Cluster(run.scenario().clone()).to_string().replacen(' ', ": ", 1);
    Ok(Deck { title: title.into(), head: vec!["minutes: 5".into(), cluster], slides })
}

/// Returns the open demo with one more slide, which plays the time from `start` to the playhead.
/// The steps in that time are folded into it.
fn with_wait(
    stage: &Stage,
    mut deck: Deck,
    start: Position,
    caption: &dyn Fn(Subject) -> String,
) -> Result<Deck, Noticed> {
    let run = stage.lab.timeline();
    if run.is_full() {
        return Err(Noticed::DemoTooLong);
    }

    let end = (run.cursor(), run.now());
    let mut steps = told_steps(&stage.lab)?;
    steps.retain(|step| step.moment > start.0 && step.moment <= end.0);
    let mut lab = copy_of(&stage.lab);
    let mut wait = wait::slide(&mut lab, start.1, end, viewpoint_of(stage), caption);
    wait.is_shown = true;

    for mut slide in slides_of(stage, &steps, &mut lab, caption) {
        // an expiry or an election says more than the time that has passed
        if slide.is_shown {
            wait.caption.clone_from(&slide.caption);
        }
        if slide.end() < Some(end) {
            // all actions are in earlier slides
            slide.script.drain(..slide.script.len() - 1);
            deck.slides.push(Slide { is_shown: false, is_folded: true, ..slide });
        }
    }
    deck.slides.push(wait);
    Ok(deck)
}

/// Returns a lab whose run goes on a little, because the last step's messages may still be on their way.
fn copy_of(original: &Lab) -> Lab {
    let run = original.timeline();
    let mut timeline = run.clone();
    timeline.end_feed();
    timeline.seek(run.head());
    timeline.advance(run.end() + NEAR);
    let mut lab = Lab::paused(timeline);
    lab.clock.viewing = original.clock.viewing;
    lab
}

/// Returns the view of a new slide.
fn viewpoint_of(stage: &Stage) -> Viewpoint {
    let level =
        if matches!(stage.ui.level, Level::Tool(_)) { stage.ui.overview } else { stage.ui.level };
    // a slide that's added in the editor opens the member that it's about, unless you've chosen one
    let member = if stage.is_editing() { stage.ui.member } else { stage.member() };
    Viewpoint { level, member: member.filter(|_| level.has_member()) }
}

/// Returns a slide for each step. Those that are an outcome are ticked.
fn slides_of(
    stage: &Stage,
    steps: &[&Step],
    lab: &mut Lab,
    caption: &dyn Fn(Subject) -> String,
) -> Vec<Slide> {
    let (run, viewpoint) = (stage.lab.timeline(), viewpoint_of(stage));
    let cache = HeadlineCache::default();
    let mut acts = run.acts().iter().peekable();
    let mut slides: Vec<Slide> = Vec::new();

    for (at, step) in steps.iter().enumerate() {
        let (end, end_at) = end_of(step, lab);
        let mut script = Vec::new();
        while let Some(act) = acts.next_if(|act| act.moment <= end) {
            script.push(format!("@{} {} {}", act.moment, act.at.us(), print::action(&act.action)));
        }
        script.push(format!("@{end} {}", end_at.us()));

        lab.seek(step.moment);
        lab.point_at_step();
        // a broken rule is only news in the step that breaks it
        let claim = headline::claim(
            lab,
            &cluster::frame(lab.timeline()),
            &cache,
            step.moment.saturating_sub(1),
        );

        let first = steps[..=at].iter().rposition(|it| begins_slide(it)).unwrap_or(at);
        let interrupts =
            matches!(steps[first].kind, StepKind::Request(_)) && is_at_election(&steps[at..]);
        // the cluster's start, with the opening's put, only leads up to the first action
        let is_folded = at + 1 < steps.len()
            && (is_start(step, lab) || !interrupts && !is_outcome(&steps[at..]));

        // what follows an expiry only carries it out, so its slide keeps that caption
        let is_expiry = matches!(steps[first].kind, StepKind::LeaseExpired { .. });
        let earlier = slides.get(first).filter(|_| is_expiry && !is_folded);
        slides.push(Slide {
            caption: earlier
                .map_or_else(|| caption(Subject::Step(&claim)), |it| it.caption.clone()),
            viewpoint,
            is_shown: !is_folded,
            is_folded,
            script,
            ..Slide::default()
        });
    }
    slides
}

/// Returns the message that adds to the open demo what has happened after its last slide.
pub fn extension(stage: &mut Stage, caption: impl Fn(Subject) -> String) -> Option<Msg> {
    let longer = match stage.demo_addition()? {
        Addition::Wait(start) => {
            with_wait(stage, Deck::clone(stage.guide.deck()?), start, &caption)
        }
        Addition::Steps => {
            // that leaves time to write at a leader that is cut off
            let newest = stage.lab.timeline().acts().last();
            let since = stage.guide.session()?.answers.since;
            if newest.is_some_and(|act| act.moment > since && act.action.request().is_none()) {
                stage.lab.hold_after_cut();
            }
            of_run(stage, "", caption)
        }
    };

    Some(match longer {
        Ok(deck) => Msg::Deck(DeckMsg::Extended(Rc::new(deck))),
        Err(why) => {
            stage.ui.warn(why);
            Msg::Lesson(LessonMsg::Return)
        }
    })
}

impl Claim {
    /// Returns the key and the revision, if the headline is the answer to a put.
    pub fn answered_put(&self) -> Option<(&str, i64)> {
        match (&self.step, &self.outcome.as_ref()?.report) {
            (None, Report::Answered(Explanation::Put { key, revision, .. })) => {
                Some((key, *revision))
            }
            _ => None,
        }
    }

    /// Returns the winner, if the headline is the end of an election.
    pub fn elected_leader(&self) -> Option<MachineId> {
        match (&self.step, &self.outcome, &self.headline) {
            (None, None, Headline::Elected { leader, .. }) => Some(*leader),
            _ => None,
        }
    }
}

/// Of several steps at one moment, the headline tells the last.
fn told_steps(lab: &Lab) -> Result<Vec<&Step>, Noticed> {
    let mut steps =
        Vec::from_iter(lab.steps().told_up_to(lab.timeline().head(), lab.clock.viewing.zoom));
    // the slide of a restart plays the whole recovery
    steps.retain(|step| !step.kind.is_recovery());
    steps.dedup_by_key(|step| step.moment);
    steps.reverse();

    // an election that is tried again and again leads nowhere
    while steps.last().is_some_and(|step| step.kind.is_unrest()) {
        steps.pop();
    }

    let is_too_long = steps.len() > BYTES_MAX / SLIDE_BYTES_MIN
        || steps.iter().any(|it| it.moment >= MOMENTS_MAX);
    if is_too_long { Err(Noticed::DemoTooLong) } else { Ok(steps) }
}

fn is_start(step: &Step, lab: &Lab) -> bool {
    let action = lab.steps().of_action(step.moment)[0].moment;
    action == 0 || Some(action) == given_put(lab.timeline())
}

/// Time alone makes a lease expire, so that doesn't belong to the action before it.
fn begins_slide(step: &Step) -> bool {
    step.rank == Rank::Action || matches!(step.kind, StepKind::LeaseExpired { .. })
}

/// Returns true if nothing but timers and pre-votes come between the first of these steps and the next slide.
fn is_outcome(steps: &[&Step]) -> bool {
    let mut later = steps[1..].iter().take_while(|step| !begins_slide(step));
    !steps[0].kind.is_unrest() && later.all(|step| step.kind.is_unrest())
}

/// Returns true if the first of these steps wins an election, or is the last before one begins.
/// While a request waits, both get a slide: how far it has come, and who takes over.
fn is_at_election(steps: &[&Step]) -> bool {
    let is_win = |step: &Step| matches!(step.kind, StepKind::Elected { .. });
    let next = steps[1..].iter().find(|step| !step.kind.is_unrest());
    is_win(steps[0]) || !steps[0].kind.is_unrest() && next.is_some_and(|step| is_win(step))
}

/// Returns the moment and the time at which a step's slide rests.
fn end_of(step: &Step, lab: &Lab) -> Position {
    let mut later = lab.steps().told_after(step.moment, lab.clock.viewing.zoom);
    let next = later.find(|it| !it.kind.is_recovery());
    let is_wait = matches!(step.kind, StepKind::Silence { .. } | StepKind::Started { .. });
    let at = match next {
        Some(next) if next.at <= step.at + NEAR || is_wait => next.at.since(MARGIN).max(step.at),
        // a member only serves requests once it has announced itself through the new leader
        None if is_start(step, lab) => step.at + READY,
        _ => step.at + AFTERMATH,
    };

    let (last, _) = position_at(lab, at);
    (next.map_or(last, |next| last.min(next.moment - 1)), at)
}

/// Returns the position at a time, after all moments up to then.
fn position_at(lab: &Lab, at: Time) -> Position {
    (lab.timeline().moments().partition_point(|moment| moment.at <= at) as MomentId - 1, at)
}
