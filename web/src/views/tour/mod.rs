//! A tour of the live cluster with six stops. At each stop there is one thing to do and one to see. Actions are ordinary
//! commands. A stop waits for a state of the cluster, so it ends as soon as that state is reached, however that happens.

mod bar;
mod stop;

pub use bar::bar;
pub use stop::Stop;

use crate::{
    browser::dom,
    present::cluster::frame::Role,
    state::{
        lab::{Lab, newest, playback::DEFAULT_SPEED},
        look::Look,
    },
    views::{
        lesson,
        member::following::{self, Inside},
    },
};
use engine::{base::MachineId, lab::script::Command, sim::MomentId};

/// The visitor's place in the tour.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Tour {
    pub stop: Stop,
    pub state: StopState,
    /// The member that the visitor expects to be the next leader.
    guess: Option<MachineId>,
    /// The leader when the stop began, and the leader since then.
    old: MachineId,
    new: MachineId,
    /// The moment at which the stop's write or read began.
    request: Option<MomentId>,
    /// The member in which that request is shown, and the revision that it wrote or read.
    member: MachineId,
    revision: i64,
    /// The ticks that each election timer had left when the leader crashed.
    timers: Vec<(MachineId, u64)>,
    /// The stop's end must come after this moment.
    since: MomentId,
}

/// The progress within a stop.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum StopState {
    /// The stop asks the visitor to do something.
    #[default]
    Asks,
    /// The action was carried out, and time passes.
    Runs,
    /// The result is there.
    Reached,
}

/// What the visitor can do in the tour.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TourMsg {
    Begin,
    /// Does what the stop offers. At the crash, the visitor may have guessed the next leader.
    Do(Option<MachineId>),
    /// Skip to the result.
    Skip,
    Next,
    End,
}

/// Carries out the visitor's choice.
pub fn change(msg: TourMsg, lab: &mut Lab, look: &mut Look) {
    match msg {
        TourMsg::Begin => begin(lab, look),
        TourMsg::End => end(lab, look),
        TourMsg::Skip => look.tour.iter_mut().for_each(|tour| tour.skip(lab)),
        TourMsg::Do(guess) => {
            let Some(tour) = &mut look.tour else { return };
            tour.guess = guess;
            tour.act(lab);
            lab.set_speed(tour.stop.speed());
            lab.play();
            look.show_cluster();
        }
        TourMsg::Next => {
            come_out(lab, look);
            let Some(tour) = &mut look.tour else { return };
            match Stop::ALL.into_iter().find(|stop| *stop > tour.stop) {
                Some(next) => tour.enter(next, lab),
                None => end(lab, look),
            }
        }
    }
}

/// Starts the tour in a new cluster, shortly before its first election. If the current cluster has only just started, the tour
/// uses it.
fn begin(lab: &mut Lab, look: &mut Look) {
    lesson::close(lab, look);
    lab.come_back();
    come_out(lab, look);
    if lab.has_actions() || lab.frame().leader().is_some() || lab.frame().members.len() != 5 {
        lab.run(Command::Cluster(newest(5, dom::seed())));
    }
    lab.pause();
    (look.tour, look.rehearses) = (Some(Tour::new(lab)), false);
    (look.dialog, look.as_table) = (None, false);
}

fn end(lab: &mut Lab, look: &mut Look) {
    look.tour = None;
    come_out(lab, look);
    lab.set_speed(DEFAULT_SPEED);
    lab.play();
}

/// Returns to the cluster and to the present, because a story's step is in the past.
fn come_out(lab: &mut Lab, look: &mut Look) {
    look.inside = Inside::default();
    look.show_cluster();
    lab.seek(lab.timeline().head());
}

/// Handles a click on a member as an answer to "Who will be the next leader?". Returns false if the tour isn't asking that.
pub fn guess(member: MachineId, lab: &mut Lab, look: &mut Look) -> bool {
    let asks = look.tour.as_ref().is_some_and(|tour| tour.asks_who_leads());
    let could = lab.frame().member(member).is_some_and(|view| view.role == Role::Follower);
    if asks && could {
        change(TourMsg::Do(Some(member)), lab, look);
    }
    asks && could
}

/// Pauses when the state that a stop waits for is reached, and shows the reason: on a member's map, if it was a request.
pub fn look_around(lab: &mut Lab, look: &mut Look) {
    let Some(tour) = &mut look.tour else { return };
    if !tour.arrive(lab) {
        return;
    }
    let (view, old) = (tour.stop.view(), (tour.stop == Stop::Heal).then_some(tour.old));
    let story = tour.request.and_then(|began| lab.run_story(began));
    let step = story.as_ref().and_then(|story| tour.stop.step_in(story));
    if let Some(story) = &story {
        (tour.member, tour.revision) = (story.member, story.focus.revision.unwrap_or_default());
    }
    look.show_named(view, old);
    look.options.followed = story.map(|story| story.id);
    if let Some(step) = step {
        following::look_around(lab, look);
        following::go(step, lab, look);
    }
}
