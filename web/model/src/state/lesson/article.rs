//! A lesson as one page that scrolls. Each step is a section with one figure or more, and the open
//! one is in use. Every other figure can be made again from what the reader has left there.
//!
//! - **The figure in use** is the open step of the page's `State`. `state/lesson/figure.rs` has its
//!   button and its slider.
//! - **The others are stills.** `web/src/app/stills.rs` makes those near the reader, each from a
//!   second `State` that it drops afterwards. A still has the same markup as the figure in use, and
//!   each of its messages first makes it that figure. So its first click or drag counts.
//! - **A figure that the reader has left** is kept as `Work`, like a stored step, and is replayed
//!   from that.
//! - **A step may have more figures**, called side figures. A `LessonSession` is about one figure
//!   (`state/lesson/side.rs`), so a side figure has all that a step has.
//! - **A knob** lets the reader vary a figure. It builds its cluster once, and runs each position
//!   on a copy (`state/lesson/knob.rs`).
//! - **A figure's height** follows from its `FigurePlan` and the width, before anything plays. The
//!   picture leaves out what doesn't fit. `web/figures/src/layouts/rows/` draws the rows with
//!   their clients, and `Source::section_start` hides what ended in an earlier section.
//! - **A figure only tells what it draws.** `Omitted` has what its file leaves out of the picture,
//!   `Muted` the steps that go with that, and `present/caption.rs` the words for the rest.
//! - **Some pictures are only figures.** A `Diagram` has no menu entry and no link. It shows Raft's
//!   roles, the member list with its majority, or the modules of etcd's source.
//! - **The modules play a story by the real clock** (`state/lesson/tour.rs`), because several of
//!   its steps share a moment. `web/figures/src/read/modules/` turns each step into a route through the
//!   member.

use super::session::LessonSession;
use crate::state::{
    State,
    guide::Guide,
    msg::{ArticleMsg, LessonMsg},
    storage::{
        progress::{self, Progress},
        work::{self, Work},
    },
};
use engine::lab::lesson::Lesson;
use std::{collections::BTreeMap, rc::Rc};

/// The reader's place in the lesson that was open last.
#[derive(Default)]
pub struct Article {
    /// It tells one lesson from another, in any language.
    identity: String,
    /// The section that the reader has scrolled to, counted from 0.
    pub section: usize,
    /// The side figure in it, or 0.
    pub side: usize,
    /// How often a link or a button has chosen the section, so that the page has to scroll there.
    pub jumps: u32,
    /// The sentence that the search has led to, until a link leads elsewhere.
    pub quote: Option<Quote>,
    /// The figures that were in use, by their indexes, as the reader left them.
    left: BTreeMap<usize, Work>,
}

/// A sentence in the text around a figure.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Quote {
    pub lesson: String,
    pub step: usize,
    pub side: usize,
    pub sentence: String,
}

/// An article's text. Another lesson, a translation or a changed file is another one.
#[derive(Clone)]
pub struct Edition(Rc<Lesson>);

impl PartialEq for Edition {
    fn eq(&self, other: &Edition) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Article {
    pub(crate) fn jump_to(&mut self, session: &LessonSession) {
        let identity = work::name(&session.at(0));
        let is_other_lesson = identity != self.identity;
        if is_other_lesson || (self.section, self.side) != (session.step, session.side) {
            self.jumps += 1;
            let figure = (&session.lesson.name, session.step, session.side);
            self.quote.take_if(|quote| (&quote.lesson, quote.step, quote.side) != figure);
        }
        if is_other_lesson {
            self.identity = identity;
            self.left.clear();
        }
        (self.section, self.side) = (session.step, session.side);
    }

    pub(super) fn take_figure(&mut self, session: &LessonSession) -> Option<Work> {
        let is_same_lesson = work::name(&session.at(0)) == self.identity;
        if is_same_lesson { self.left.remove(&session.figure_index()) } else { None }
    }

    pub(crate) fn forget_figures(&mut self) {
        self.left.clear();
    }
}

impl State {
    /// Returns true if the page scrolls through a whole lesson. A presentation, a frame and `autoplay` show one step at a time.
    pub fn is_article(&self) -> bool {
        self.guide.session().is_some_and(|session| self.shows_as_section(session))
    }

    pub(super) fn shows_as_section(&self, session: &LessonSession) -> bool {
        session.is_section() && !self.ui.presenting && !self.is_embedded && !self.autoplay.loops
    }

    /// Returns the index of the figure that has the stage.
    pub fn figure_in_use(&self) -> Option<usize> {
        if self.is_article() { self.guide.session().map(LessonSession::figure_index) } else { None }
    }

    pub fn article_edition(&self) -> Option<Edition> {
        self.guide.session().map(|session| Edition(session.lesson.clone()))
    }

    /// Returns the step and the side figure that the reader has scrolled to, if that isn't the figure in use.
    pub(crate) fn section_elsewhere(&self) -> Option<(usize, usize)> {
        let session = self.guide.session().filter(|_| self.is_article())?;
        let place = (self.article.section, self.article.side);
        (place != (session.step, session.side)).then_some(place)
    }

    /// Returns the index of the figure that the reader has scrolled to.
    pub fn figure_in_sight(&self) -> Option<usize> {
        Some(
            self.guide
                .session()?
                .at(self.article.section)
                .beside(self.article.side)?
                .figure_index(),
        )
    }

    pub(crate) fn change_article(&mut self, msg: ArticleMsg) {
        let Some(open) = self.guide.session().filter(|_| self.is_article()) else { return };
        match msg {
            ArticleMsg::Scrolled(figure) if let Some(session) = open.nth_figure(figure) => {
                (self.article.section, self.article.side) = (session.step, session.side);
                self.note_progress(&session);
                self.write_address(false);
            }
            ArticleMsg::Scrolled(_) => {}
            ArticleMsg::Use(figure) => self.use_figure(figure),
            ArticleMsg::Press => self.press_figure(),
            ArticleMsg::Slide(stop) => self.slide_figure(stop),
            ArticleMsg::Guess(choice) => self.guess(choice),
            ArticleMsg::Reset => self.reset_figure(),
            ArticleMsg::TakeToPlay => self.take_figure_to_play(),
        }
    }

    pub(super) fn open_quote(&mut self, quote: Quote) {
        self.open_figure(quote.lesson.clone(), quote.step, quote.side);
        self.article.quote = Some(quote);
        self.article.jumps += 1;
    }

    /// Gives the stage to a figure. The page stays where it is, and the history gets no entry.
    pub(crate) fn use_figure(&mut self, figure: usize) {
        let other = self.guide.session().filter(|it| it.figure_index() != figure);
        let Some(next) = other.and_then(|open| open.nth_figure(figure)) else { return };

        // A result that's cut short would never get its marks.
        if self.lab.clock.excerpt_end().is_some() || self.is_touring() {
            self.skip_excerpt();
        }
        self.ui.draft.replace(String::new());
        (self.article.section, self.article.side) = (next.step, next.side);
        self.open_step(next, None);
        self.keep_up();
        self.write_address(false);
    }

    /// Remembers the figure in use before it leaves the stage.
    pub(super) fn leave_figure(&mut self) {
        let Some(session) = self.guide.session().filter(|_| self.is_article()) else { return };
        let mut playhead = self.lab.clock.playhead(self.lab.timeline());
        playhead.playing = false;
        if let Some(work) = Work::new(&*self.device, session, &self.lab, playhead) {
            self.article.left.insert(session.figure_index(), work);
        }
    }

    /// Returns a state of its own with a figure, just as it would open here.
    pub fn still(&self, figure: usize) -> Option<State> {
        let session = self.guide.session()?.nth_figure(figure)?;
        let name = work::name(&session);
        let stored =
            self.visit.work.get(&name).cloned().or_else(|| Work::load(&*self.device, &name));

        let mut still = State::off_screen();
        still.visit.work.extend(stored.map(|work| (name, work)));
        still.library.progress = self.library.progress.clone();
        still.ui.width = self.ui.width;
        still.open_step(session, self.article.left.get(&figure).cloned());
        still.keep_up();
        still.lab.clock.viewing = still.viewing();
        Some(still)
    }

    pub(super) fn note_progress(&mut self, session: &LessonSession) {
        if !session.is_ours || !session.is_in_course() || session.challenge.is_some() {
            return;
        }
        if session.step < session.end() {
            progress::reach(&*self.device, &session.lesson.name, session.step);
        } else {
            progress::finish(&*self.device, &session.lesson.name);
        }
        self.library.progress = Progress::load(&*self.device);
    }

    /// Takes back one thing at a time: the view that the reader has chosen, their detour, and then the whole step.
    fn reset_figure(&mut self) {
        // a script acts without a detour
        let has_acted_aside =
            self.guide.session().is_some_and(|it| it.answers.has_acted && !it.needs_prompt());
        if self.guide.detour().is_some() || has_acted_aside {
            self.return_to_step();
        } else if self.ui.is_chosen {
            return self.show_viewpoint(None);
        } else {
            self.change_lesson(LessonMsg::Again);
        }
        self.ui.draft.replace(String::new());
    }

    /// Makes a copy of the figure's cluster the visitor's run. Their earlier run is kept.
    fn take_figure_to_play(&mut self) {
        let Guide::Lesson { .. } = self.guide else { return };
        let (timeline, viewpoint) = (self.lab.timeline().clone(), self.ui.viewpoint());
        let excused = self.mode().excused_until.min(timeline.cursor());

        self.take_run(timeline, None);
        self.lab.drop_future();
        self.lab.excused = excused;
        self.lab.play();
        self.show_viewpoint(Some(viewpoint));
    }
}
