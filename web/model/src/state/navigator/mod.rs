//! The `Navigator` passes the stage from one guide to the next: free play, a lesson's step, a story
//! or a rehearsal. Whatever leaves the stage is stored first, and whatever opens gets its stored work.

mod learn;
mod step;
mod story;

use super::{
    address::Activity,
    guide::{Guide, Home},
    input::Input,
    lab::{self, clock::playback::REAL_TIME},
    learn::library::Library,
    persistence::Storage,
    stage::{
        Stage,
        navigation::{Cause, Navigation},
    },
    ui::Viewpoint,
};
use engine::{
    lab::{
        insight::rehearsal::Setup,
        script::{Command, share::Shared, with_ids},
    },
    sim::timeline::Timeline,
};

/// Opens and closes what is on the stage.
pub struct Navigator<'a> {
    pub(super) stage: &'a mut Stage,
    pub(super) storage: &'a mut Storage,
    pub(super) library: &'a mut Library,
}

impl Navigator<'_> {
    /// Lets the stage follow its run, and notes what that has led to: runs to keep, and a solved task.
    pub(crate) fn keep_up(&mut self) {
        self.storage.collect_runs(self.stage);
        let is_won =
            |stage: &Stage| stage.guide.session().is_some_and(|it| it.answers.reached_at.is_some());
        let was_won = is_won(self.stage);
        self.stage.follow_run();
        if !was_won {
            self.note_win();
        }

        if matches!(self.stage.guide, Guide::Visitor) && !self.stage.is_navigating() {
            self.library.opened_from = None;
        }
        self.storage.repeat_warning(self.stage);
    }

    /// Remembers the open task if the reader has solved it.
    fn note_win(&mut self) {
        if let Some(session) = self.stage.guide.session()
            && session.is_ours
            && session.answers.has_acted
            && let Some(moves) = session.moves(self.stage.lab.timeline())
        {
            self.library.progress.solve(&*self.storage.device, session.address(), moves);
        }
    }

    /// Gives the stage back to the visitor, with their run and their view as they left them.
    pub fn go_home(&mut self) {
        self.storage.offer_open_demo(self.stage);
        self.leave_story();
        self.storage.leave_guided_run(self.stage);
        let home = match std::mem::take(&mut self.stage.guide) {
            Guide::Visitor | Guide::Story(_) => return,
            Guide::Rehearsal { home, .. } => home,
            Guide::Lesson { home, .. } => {
                self.stage.ui.terminal = home.terminal;
                self.library.term = None;
                home
            }
        };
        let guided = std::mem::replace(&mut self.stage.lab, home.lab);
        self.storage.runs.put_away(guided.close());
        self.stage.lab.clock.playback.jump();
        self.stage.show_viewpoint(Some(home.viewpoint));
    }

    /// Ends whatever is in charge, takes the visitor's run off the stage, and leaves an empty lab there for the next guide.
    pub(crate) fn leave_home(&mut self) -> Box<Home> {
        // otherwise a link that is still opening would replace the next guide
        self.stage.cancel_navigation();
        self.go_home();
        self.stage.ui.dialog = None;
        let empty = self.stage.lab.beside(Timeline::new(lab::newest(1, 1)));
        let lab = std::mem::replace(&mut self.stage.lab, empty);
        Box::new(Home {
            lab,
            viewpoint: self.stage.ui.viewpoint(),
            terminal: self.stage.ui.terminal,
        })
    }

    /// Makes a timeline the visitor's run, paused. `id` is the kept run that it continues.
    pub fn take_run(&mut self, timeline: Timeline, id: Option<u32>) {
        self.stage.cancel_navigation();
        self.go_home();
        self.stage.ui.learn = None;
        self.stage.lab.put(timeline);
        self.storage.runs.recognize(&mut self.stage.lab, id);
        self.stage.lab.recall();
        self.stage.show_viewpoint(None);
    }

    pub(crate) fn new_cluster(&mut self, members: u64) {
        self.leave_story();
        if self.stage.guide.is_example() || matches!(self.stage.guide, Guide::Rehearsal { .. }) {
            self.go_home();
        }
        self.stage.ui.choose(Viewpoint::default());
        self.stage.ui.why = None;
        // short enough to read aloud
        let seed = u64::from(self.storage.device.random() % 99_999) + 1;
        let scenario = lab::newest(members, seed);
        Input::new(self.stage).act(|lab| lab.run(Command::Cluster(scenario)));
    }

    /// Makes a live cluster the visitor's run. This is the first part of its history.
    pub fn join_live(&mut self, first: Shared) {
        self.leave_story();
        let own = self.stage.own_run_mut();
        own.join(first);
        let replaced = std::mem::take(&mut own.replaced);
        self.storage.runs.put_away(replaced);
    }

    /// Begins the rehearsal of an upgrade in a new cluster.
    pub(crate) fn rehearse(&mut self, setup: Setup) {
        self.go_home();
        self.storage.visit.rehearsals.remove(&Activity::Rehearsal(setup).to_string());
        self.open_rehearsal(setup);
    }

    /// Opens a rehearsal as the visitor left it, or else at its beginning. It has no packets to watch, so it runs in real time.
    pub(crate) fn open_rehearsal(&mut self, setup: Setup) {
        let home = self.leave_home();
        let left = self.storage.visit.rehearsals.get(&Activity::Rehearsal(setup).to_string());
        if !left.is_some_and(|bookmark| bookmark.open(&mut self.stage.lab)) {
            for line in setup.lines() {
                self.stage.lab.run_to_end(&with_ids(self.stage.lab.timeline().world(), &line));
            }
            self.stage.lab.clock.set_speed(REAL_TIME);
            self.stage.lab.play();
        }
        // if the visitor has worked in this run before, they go on with the kept one, unless that has become their own
        self.storage.runs.recognize(&mut self.stage.lab, None);
        self.stage.lab.keeping.id.take_if(|id| home.lab.keeping.id == Some(*id));
        self.stage.guide = Guide::Rehearsal { setup, home };
        self.stage.show_viewpoint(None);
    }

    pub(crate) fn begin_navigation(&mut self, next: Navigation) {
        if let Activity::Lesson { .. } = next.address.place.activity {
            self.library.load();
        }
        match &mut self.stage.navigation {
            // the visitor's run still has to come back, wherever they go next
            Some(reload @ Navigation { cause: Cause::Reload(_), .. }) if next.run.is_none() => {
                (reload.address, reload.needs_entry) = (next.address, next.needs_entry)
            }
            Some(_) | None => {
                self.stage.cancel_navigation();
                self.stage.navigation = Some(next);
            }
        }
    }
}
