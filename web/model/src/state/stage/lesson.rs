//! How the open lesson file is shown: as an article, as one figure, or beside Play's picture.

use super::Stage;
use crate::state::{article::Edition, lesson::session::LessonSession};
use account::{Part, steps::Muted};
use engine::lab::lesson::{PicturePart, View};

impl Stage {
    /// Returns the step whose text the page has. Only the views of lessons, challenges, demos and slides may ask.
    pub fn lesson_session(&self) -> Option<&LessonSession> {
        self.guide.lesson()
    }

    /// The same for any file, also for an example, and even while a story interrupts it.
    pub fn file_session(&self) -> Option<&LessonSession> {
        self.guide.below_story().session()
    }

    /// Returns the title of the lesson or the example on the screen.
    pub fn open_title(&self) -> Option<&str> {
        self.file_session().filter(|_| self.ui.learn.is_none()).map(|it| &*it.lesson.title)
    }

    /// Returns true if a demo is open, even behind a story.
    pub fn has_demo(&self) -> bool {
        self.guide.below_story().deck().is_some()
    }

    /// Returns true if a task's clock is stopped until the reader acts.
    pub fn waits_for_reader(&self) -> bool {
        self.guide.session().is_some_and(|session| session.answers.waits) && !self.is_playing()
    }

    /// Returns true if the page scrolls through a whole lesson. A presentation, a frame and `autoplay` show one step at a time.
    pub fn is_article(&self) -> bool {
        self.guide.session().is_some_and(|session| self.shows_as_section(session))
    }

    pub(crate) fn shows_as_section(&self, session: &LessonSession) -> bool {
        session.is_section() && !self.ui.presenting && !self.ui.is_embedded && !self.autoplay.loops
    }

    /// Returns true if the stage is one of a lesson's figures. Any other view on a slide is Play's.
    pub(crate) fn is_figure(&self) -> bool {
        let is_slide = self.ui.presenting && self.guide.director().is_some();
        let is_narrated = self.guide.narration().is_some();
        self.is_article() || (is_slide || is_narrated) && !self.ui.is_chosen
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

    /// Returns what the figure in use leaves untold. The reader's own run omits nothing.
    pub(crate) fn muted_steps(&self) -> Muted {
        let session = self.guide.session().filter(|it| self.is_figure() && !it.is_taken_over());
        let Some(session) = session.filter(|_| !self.ui.is_chosen) else { return Muted::default() };

        let without = &session.written().figure.without;
        let part = session.viewpoint().level.part();
        let is_inside = session.shows(View::Inside);
        let is_alone = session.shows(View::Store) || is_inside || part.is_some();
        Muted {
            elections: without.contains(&PicturePart::Terms),
            bookkeeping: without.contains(&PicturePart::Indexes),
            upkeep: without.contains(&PicturePart::Details)
                && session.views()[0].level.is_overview(),
            members: session.shows(View::Store),
            lone_member: if is_alone { session.viewpoint().member } else { None },
            peers: is_inside && without.contains(&PicturePart::Log)
                || part.is_some_and(|it| it != Part::Raft),
        }
    }
}
