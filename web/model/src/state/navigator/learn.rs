//! Opens *Learn*, an example from there, and the way back.

use super::Navigator;
use crate::state::{
    address::Place,
    learn::{LearnMsg, topics::Example},
    msg::StoryMsg,
    storage::progress::Progress,
    ui::learn::LearnPage,
};

impl Navigator<'_> {
    pub(crate) fn update_learn(&mut self, msg: LearnMsg) {
        match msg {
            LearnMsg::Show(page) => self.show_learn(page),
            LearnMsg::Search(text) => {
                if self.stage.ui.learn.is_none() {
                    self.show_learn(LearnPage::Topics);
                }
                self.library.query = text;
            }
            LearnMsg::Play => {
                self.close_learn();
                self.go_home();
            }
            LearnMsg::Prepare(line) => {
                if self.stage.ui.learn.is_some() {
                    self.update_learn(LearnMsg::Play);
                }
                self.stage.ui.draft.replace(line);
            }
            LearnMsg::Open(example) => self.open_example(example),
        }
    }

    pub(crate) fn show_learn(&mut self, page: LearnPage) {
        self.stage.ui.learn = Some(page);
        self.stage.ui.dialog = None;
        self.library.query.clear();
        self.library.load();
        // another tab may have read on
        self.library.progress = Progress::load(&*self.storage.device);
    }

    pub(crate) fn close_learn(&mut self) {
        self.stage.ui.learn = None;
        self.navigate_without_lesson();
    }

    /// Stops waiting for lessons that couldn't be loaded. A run still opens.
    fn navigate_without_lesson(&mut self) {
        if self.library.is_lost()
            && let Some(navigation) = &mut self.stage.navigation
        {
            navigation.address.place = Place::default();
        }
    }

    /// Closes *Learn* for something that was chosen there, and will return there.
    pub(crate) fn leave_learn(&mut self) {
        if let Some(page) = self.stage.ui.learn.take() {
            self.library.opened_from = Some(page);
        }
    }

    pub(crate) fn return_to_learn(&mut self) {
        if self.stage.guide.session().is_none()
            && let Some(page) = self.library.opened_from.take()
        {
            self.show_learn(page);
        }
    }

    fn open_example(&mut self, example: Example) {
        self.stage.autoplay.is_paused = false;
        self.stage.ui.dialog = None;
        self.leave_learn();
        match example {
            Example::Story(story_id) => {
                self.stage.cancel_navigation();
                self.go_home();
                self.update_story(StoryMsg::Begin(story_id));
            }
            Example::File(name, step) => match self.find_step(&name, step) {
                Some(session) => self.open_step(session, None),
                None => self.visit_figure(name, step, 0),
            },
        }
    }
}
