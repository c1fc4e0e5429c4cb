//! The stage passes from one guide to the next: to a rehearsal, and back to the visitor.

use super::{
    State,
    address::Activity,
    guide::{Guide, Home},
    lab::{self, clock::playback::REAL_TIME},
    ui::Viewpoint,
};
use engine::{
    lab::{
        insight::rehearsal::Setup,
        script::{share::Shared, with_ids},
    },
    sim::timeline::Timeline,
};

impl State {
    /// Gives the stage back to the visitor, with their run and their view as they left them.
    pub fn go_home(&mut self) {
        self.offer_open_demo();
        self.close_story();
        self.leave_guided_run();
        let home = match std::mem::take(&mut self.guide) {
            Guide::Visitor | Guide::Story(_) => return,
            Guide::Rehearsal { home, .. } => home,
            Guide::Lesson { home, .. } => {
                self.ui.terminal = home.terminal;
                self.library.term = None;
                home
            }
        };
        let guided = std::mem::replace(&mut self.lab, home.lab);
        self.runs.put_away(guided.close());
        self.lab.clock.playback.jump();
        self.show_viewpoint(Some(home.viewpoint));
    }

    /// Ends whatever is in charge, takes the visitor's run off the stage, and leaves an empty lab there for the next guide.
    pub(super) fn leave_home(&mut self) -> Box<Home> {
        // otherwise a link that is still opening would replace the next guide
        self.stop_arrival();
        self.go_home();
        self.ui.dialog = None;
        let empty = self.lab.beside(Timeline::new(lab::newest(1, 1)));
        let lab = std::mem::replace(&mut self.lab, empty);
        Box::new(Home { lab, viewpoint: self.ui.viewpoint(), terminal: self.ui.terminal })
    }

    /// Shows what the visitor had chosen, or else what the guide shows by itself.
    pub(super) fn show_viewpoint(&mut self, chosen: Option<Viewpoint>) {
        match (chosen, &self.guide) {
            (Some(viewpoint), _) => {
                self.ui.lead_to(viewpoint);
                self.ui.is_chosen = true;
            }
            (None, Guide::Visitor | Guide::Rehearsal { .. }) => {
                self.ui.lead_to(Viewpoint::default())
            }
            (None, Guide::Story(session)) => self.ui.lead_to(session.cursor.viewpoint()),
            (None, Guide::Lesson { session, .. }) => session.show(&mut self.ui),
        }
    }

    /// Makes a live cluster the visitor's run. This is the first part of its history.
    pub fn join_live(&mut self, first: Shared) {
        self.close_story();
        let own = self.own_run_mut();
        own.join(first);
        let replaced = std::mem::take(&mut own.replaced);
        self.runs.put_away(replaced);
    }

    /// Begins the rehearsal of an upgrade in a new cluster.
    pub(super) fn rehearse(&mut self, setup: Setup) {
        self.go_home();
        self.visit.rehearsals.remove(&Activity::Rehearsal(setup).to_string());
        self.open_rehearsal(setup);
    }

    /// Opens a rehearsal as the visitor left it, or else at its beginning. It has no packets to watch, so it runs in real time.
    pub(super) fn open_rehearsal(&mut self, setup: Setup) {
        let home = self.leave_home();
        let left = self.visit.rehearsals.get(&Activity::Rehearsal(setup).to_string());
        if !left.is_some_and(|bookmark| bookmark.open(&mut self.lab)) {
            for line in setup.lines() {
                self.lab.run_to_end(&with_ids(self.lab.timeline().world(), &line));
            }
            self.lab.clock.set_speed(REAL_TIME);
            self.lab.play();
        }
        // if the visitor has worked in this run before, they go on with the kept one, unless that has become their own
        self.runs.recognize(&mut self.lab, None);
        self.lab.keeping.id.take_if(|id| home.lab.keeping.id == Some(*id));
        self.guide = Guide::Rehearsal { setup, home };
        self.show_viewpoint(None);
    }
}
