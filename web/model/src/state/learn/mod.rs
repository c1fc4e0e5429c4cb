//! The state of *Learn*: opening it, opening an example from there, and going back.

pub mod example;
pub mod library;
pub mod topics;

use super::{State, msg::StoryMsg, storage::progress::Progress, ui::learn::LearnPage};
use topics::Example;

#[derive(Clone, PartialEq, Debug)]
pub enum LearnMsg {
    Show(LearnPage),
    /// Show what the search finds for this text.
    Search(String),
    /// Return to the visitor's own run.
    Play,
    /// The same, with this command at the prompt.
    Prepare(String),
    /// Play an example from its beginning.
    Open(Example),
}

impl State {
    pub(super) fn change_learn(&mut self, msg: LearnMsg) {
        match msg {
            LearnMsg::Show(page) => self.show_learn(page),
            LearnMsg::Search(text) => {
                if self.ui.learn.is_none() {
                    self.show_learn(LearnPage::Topics);
                }
                self.library.query = text;
            }
            LearnMsg::Play => {
                self.close_learn();
                self.go_home();
            }
            LearnMsg::Prepare(line) => {
                if self.ui.learn.is_some() {
                    self.change_learn(LearnMsg::Play);
                }
                self.ui.draft.replace(line);
            }
            LearnMsg::Open(example) => self.open_example(example),
        }
    }

    pub(super) fn show_learn(&mut self, page: LearnPage) {
        self.ui.learn = Some(page);
        self.ui.dialog = None;
        self.library.query.clear();
        self.library.load();
        // another tab may have read on
        self.library.progress = Progress::load(&*self.device);
    }

    pub(super) fn close_learn(&mut self) {
        self.ui.learn = None;
        self.arrive_without_lesson();
    }

    /// Closes *Learn* for something that was chosen there, and will return there.
    pub(super) fn leave_learn(&mut self) {
        if let Some(page) = self.ui.learn.take() {
            self.library.opened_from = Some(page);
        }
    }

    pub(super) fn return_to_learn(&mut self) {
        if self.guide.session().is_none()
            && let Some(page) = self.library.opened_from.take()
        {
            self.show_learn(page);
        }
    }

    fn open_example(&mut self, example: Example) {
        self.autoplay.is_paused = false;
        self.ui.dialog = None;
        self.leave_learn();
        match example {
            Example::Story(story_id) => {
                self.stop_arrival();
                self.go_home();
                self.change_story(StoryMsg::Begin(story_id));
            }
            Example::File(name, step) => match self.find_step(&name, step) {
                Some(session) => self.open_step(session, None),
                None => self.visit_figure(name, step, 0),
            },
        }
    }
}
