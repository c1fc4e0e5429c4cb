//! The stage passes from one guide to the next: to the tour, to a rehearsal, and back to the visitor.

use super::{
    State,
    address::Venue,
    guide::{
        Guide, Home,
        tour::{Stop, StopState, Tour},
    },
    lab::{
        self,
        playback::{EVERY_STEP, REAL_TIME},
    },
    msg::TourMsg,
    ui::Sight,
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
            Guide::Tour { home, .. } | Guide::Rehearsal { home, .. } => home,
            Guide::Lesson { home, .. } => {
                self.ui.terminal = home.terminal;
                self.library.term = None;
                home
            }
        };
        let guided = std::mem::replace(&mut self.lab, home.lab);
        self.runs.put_away(guided.close());
        self.lab.playback.jump();
        self.show_sight(Some(home.sight));
    }

    /// Ends whatever is in charge, takes the visitor's run off the stage, and leaves an empty lab there for the next guide.
    pub(super) fn leave_home(&mut self) -> Box<Home> {
        // otherwise a link that is still opening would replace the next guide
        self.stop_arrival();
        self.go_home();
        self.ui.dialog = None;
        let empty = self.lab.beside(Timeline::new(lab::newest(1, 1)));
        let lab = std::mem::replace(&mut self.lab, empty);
        Box::new(Home { lab, sight: self.ui.sight(), terminal: self.ui.terminal })
    }

    /// Shows what the visitor had chosen, or else what the guide shows by itself.
    pub(super) fn show_sight(&mut self, chosen: Option<Sight>) {
        match (chosen, &self.guide) {
            (Some(sight), _) => {
                self.ui.lead_to(sight);
                self.ui.is_chosen = true;
            }
            (None, Guide::Visitor | Guide::Rehearsal { .. }) => self.ui.lead_to(Sight::default()),
            (None, Guide::Story(telling)) => self.ui.lead_to(telling.following.sight()),
            (None, Guide::Tour { tour, .. }) => tour.show(&mut self.ui),
            (None, Guide::Lesson { reading, .. }) => reading.show(&mut self.ui),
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

    pub(super) fn change_tour(&mut self, msg: TourMsg) {
        if msg == TourMsg::Begin {
            return self.begin_tour();
        }
        if msg == TourMsg::Next {
            self.keep_guided_run(); // for the browser's Back button
        }
        let Guide::Tour { tour, .. } = &mut self.guide else { return };
        let lab = &mut self.lab;
        match (msg, tour.state) {
            (TourMsg::Do, StopState::Asks) => {
                tour.act(lab);
                lab.set_speed(EVERY_STEP);
                lab.play();
                tour.show(&mut self.ui);
            }
            (TourMsg::Skip, StopState::Runs) => {
                lab.seek(lab.timeline().head());
                tour.skip(lab);
            }
            (TourMsg::Next, StopState::Reached) => {
                let Some(next) = Stop::ALL.get(tour.stop.number()) else { return self.go_home() };
                lab.seek(lab.timeline().head());
                tour.enter(*next, lab);
                tour.show(&mut self.ui);
            }
            (TourMsg::End, _) => self.go_home(),
            // the stop has ended between the picture and the click
            (TourMsg::Begin | TourMsg::Do | TourMsg::Skip | TourMsg::Next, _) => {}
        }
    }

    /// Starts the tour in a new cluster.
    fn begin_tour(&mut self) {
        let home = self.leave_home();
        self.visit.stops.clear();
        let seed = home.lab.timeline().scenario().seed;
        self.lab.put(Tour::cluster(seed));
        self.lab.set_speed(EVERY_STEP);
        self.show_tour(Tour::new(&self.lab), home);
    }

    /// Opens a stop of the tour as the visitor left it, or else at its beginning.
    pub(super) fn open_stop(&mut self, stop: Stop) {
        let home = self.leave_home();
        let tour = match self.visit.stops.get(&stop.number()) {
            Some((tour, bookmark)) if bookmark.open(&mut self.lab) => tour.clone(),
            Some(_) | None => Tour::replayed(stop, &mut self.lab),
        };
        self.recognize_guided_run(&home);
        self.show_tour(tour, home);
    }

    /// If the visitor has worked in this run before, they go on with the kept one, unless that has become their own.
    fn recognize_guided_run(&mut self, home: &Home) {
        self.runs.recognize(&mut self.lab, None);
        self.lab.keeping.id.take_if(|id| home.lab.keeping.id == Some(*id));
    }

    fn show_tour(&mut self, tour: Tour, home: Box<Home>) {
        tour.show(&mut self.ui);
        self.ui.as_table = false;
        self.guide = Guide::Tour { tour: Box::new(tour), home };
    }

    /// Begins the rehearsal of an upgrade in a new cluster.
    pub(super) fn rehearse(&mut self, setup: Setup) {
        self.go_home();
        self.visit.rehearsals.remove(&Venue::Rehearsal(setup).to_string());
        self.open_rehearsal(setup);
    }

    /// Opens a rehearsal as the visitor left it, or else at its beginning. It has no packets to watch, so it runs in real time.
    pub(super) fn open_rehearsal(&mut self, setup: Setup) {
        let home = self.leave_home();
        let left = self.visit.rehearsals.get(&Venue::Rehearsal(setup).to_string());
        if !left.is_some_and(|bookmark| bookmark.open(&mut self.lab)) {
            for line in setup.lines() {
                self.lab.run_to_end(&with_ids(self.lab.timeline().world(), &line));
            }
            self.lab.set_speed(REAL_TIME);
            self.lab.play();
        }
        self.recognize_guided_run(&home);
        self.guide = Guide::Rehearsal { setup, home };
        self.show_sight(None);
    }
}
