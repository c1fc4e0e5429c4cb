//! What leaves the page as a GIF or as slides: the open lesson or story, played again in a second [`State`] that no one sees.

use super::{
    State,
    guide::{Guide, Interrupted, StorySession},
    learn::library::Course,
    lesson::session::LessonSession,
    msg::{ExportMsg, LessonMsg, Msg, StoryMsg},
    stage::Stage,
    storage::{
        device::{Device, Entry, NotStored, Shelf},
        work::{self, Work},
    },
    story::{cursor::StoryCursor, stories::can_copy},
    ui::{learn::LearnPage, notice::Noticed},
};
use engine::{base::Text, lab::lesson::course::LECTURE};
use std::{ops::Range, rc::Rc};

/// No step takes more presses of a remote, even with a story in it.
const MAX_PRESSES: usize = 100;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExportScope {
    OpenStep,
    AllSteps,
}

impl State {
    /// Returns a state of its own, at the last picture of a step. Its question is still open.
    pub fn at_end_of_step(session: LessonSession) -> State {
        let mut state = State::off_screen();
        state.navigator().open_step(session, None);
        state.stage.lab.clock.viewing = state.stage.viewing();
        state.stage.player().skip_excerpt();
        state.navigator().keep_up();
        if let Guide::Lesson { session, .. } = &mut state.stage.guide {
            session.walk_to_end(&mut state.stage.lab);
        }
        state
    }

    /// Returns a state of its own with a lesson, as a link opens it for a new reader.
    pub fn at_start_of_article(course: Rc<Course>, name: &str, language: &'static str) -> State {
        let entry = Entry { fragment: format!("lesson={name}"), visit: None };
        let mut state = State::new(Rc::new(NoDevice), entry, language);
        state.reader().begin_with_lessons(course);
        state.advance(0.0, || false);
        state
    }

    fn off_screen() -> State {
        // any link saves the time for the opening's run
        let entry = Entry { fragment: "view=ring".into(), visit: None };
        let mut state = State::new(Rc::new(NoDevice), entry, "en");
        state.stage.cancel_navigation();
        state
    }

    /// Returns a state of its own with a figure, just as it would open here.
    pub fn still(&self, figure: usize) -> Option<State> {
        let session = self.stage.guide.session()?.nth_figure(figure)?;
        let name = work::name(&session);
        let stored = self
            .storage
            .visit
            .work
            .get(&name)
            .cloned()
            .or_else(|| Work::load(&*self.storage.device, &name));

        let mut still = State::off_screen();
        still.storage.visit.work.extend(stored.map(|work| (name, work)));
        still.library.progress = self.library.progress.clone();
        still.stage.ui.width = self.stage.ui.width;
        still.navigator().open_step(session, self.stage.article.left.get(&figure).cloned());
        still.navigator().keep_up();
        still.stage.lab.clock.viewing = still.stage.viewing();
        Some(still)
    }

    /// Returns the lesson that the browser prints. *For teachers* prints the notes for the lecture.
    pub fn printed_lesson(&self) -> Option<LessonSession> {
        if self.stage.ui.learn == Some(LearnPage::Teachers) {
            return self.library.open(self.library.named(LECTURE)?.clone(), 0);
        }
        self.stage.lesson_session().cloned()
    }
}

impl Stage {
    /// A detour has dropped the story's later steps, and a live or very long run can't be copied.
    fn exported_story(&self) -> Option<&StorySession> {
        self.guide.story_session().filter(|it| it.detour.is_none() && can_copy(&self.lab))
    }

    pub fn can_export_steps(&self) -> bool {
        self.exported_story().is_some() || self.guide.exported_step().is_some()
    }

    pub(crate) fn update_export(&mut self, msg: ExportMsg) {
        match msg {
            ExportMsg::Svg | ExportMsg::Png => {}
            ExportMsg::GifOfStep | ExportMsg::GifOfAll | ExportMsg::Print => {
                self.ui.notice.take_if(|it| matches!(it.what, Noticed::NotExported(_)));
                self.ui.export_percent = self.can_export_steps().then_some(0);
            }
            // one more may have been on its way when the visitor cancelled
            ExportMsg::Progress(percent) => {
                self.ui.export_percent = self.ui.export_percent.and(Some(percent));
            }
            ExportMsg::Cancel | ExportMsg::Finished(Ok(())) => self.ui.export_percent = None,
            ExportMsg::Finished(Err(error)) => {
                self.ui.export_percent = None;
                self.ui.warn(Noticed::NotExported(error));
            }
        }
    }
}

/// Goes through steps as a teacher with a remote would, by a clock of its own.
pub struct Slideshow {
    pub state: State,
    pub now_ms: f64,
    /// The steps that haven't been opened yet. In a lesson, each side figure counts as one.
    pub steps: Range<usize>,
    /// `None` for a story.
    lesson: Option<LessonSession>,
    presses_left: usize,
}

impl Slideshow {
    /// Copies the visitor's open story or lesson. A story waits at the step before the first one, which it moves on from.
    pub fn new(visitor: &State, scope: ExportScope) -> Option<Slideshow> {
        let mut state = State::off_screen();
        state.stage.ui.presenting = true;
        let steps_of = |open: usize, count: usize| match scope {
            ExportScope::OpenStep => open..open + 1,
            ExportScope::AllSteps => 0..count,
        };
        let Some(StorySession { plot, cursor: open, .. }) = visitor.stage.exported_story() else {
            let lesson = visitor.stage.guide.exported_step()?;
            let open = lesson.figure_index();
            let steps = if lesson.is_example() && lesson.lesson.apart {
                // The file's other steps are other examples.
                open..open + 1
            } else {
                steps_of(open, lesson.figures().count())
            };
            return Some(Slideshow {
                state,
                now_ms: 0.0,
                steps,
                lesson: Some(lesson),
                presses_left: 0,
            });
        };

        let steps = steps_of(open.done.saturating_sub(1), open.story.steps.len());
        state.stage.lab = state.stage.lab.beside(visitor.stage.lab.timeline().clone());
        let mut cursor = StoryCursor::new(open.story.clone(), &state.stage.lab);
        cursor.go(steps.start.saturating_sub(1), &mut state.stage.lab);
        state.stage.ui.lead_to(cursor.viewpoint());
        let playhead = state.stage.lab.clock.playhead(state.stage.lab.timeline());
        state.stage.guide = Guide::Story(Box::new(StorySession {
            plot: *plot,
            cursor,
            stand_in: None,
            detour: None,
            back: Interrupted { guide: Guide::Visitor, lab: None, playhead, viewpoint: None },
        }));
        Some(Slideshow { state, now_ms: 0.0, steps, lesson: None, presses_left: 0 })
    }

    /// Returns the title of the lesson or the demo. A story has none.
    pub fn title(&self) -> Option<&str> {
        self.state.stage.guide.session().map(|session| &*session.lesson.title)
    }

    pub fn is_story(&self) -> bool {
        self.lesson.is_none()
    }

    /// Returns false after the last step.
    pub fn open_next_step(&mut self) -> bool {
        let Some(step) = self.steps.next() else { return false };
        if let Some(figure) = self.lesson.as_ref().and_then(|lesson| lesson.nth_figure(step)) {
            self.state.navigator().open_step(figure, None);
            self.presses_left = MAX_PRESSES;
        } else {
            self.state.navigator().update_story(StoryMsg::Go(step));
        }
        self.advance(0.0);
        true
    }

    /// Goes on within the step: through its story or its knob, to its question's result, or to its solution. Returns false at its end.
    pub fn continue_step(&mut self) -> bool {
        let Some(msg) = self.state.remote(true) else { return false };
        let has_more = |it: &LessonSession| it.can_walk(true) || it.position_beside(true).is_some();
        let stays = self.state.stage.guide.session().is_some_and(has_more)
            || matches!(
                msg,
                Msg::Lesson(LessonMsg::Cause | LessonMsg::See | LessonMsg::Solve)
                    | Msg::Story(StoryMsg::Next)
            );
        if !stays || self.presses_left == 0 {
            return false;
        }

        self.presses_left -= 1;
        self.state.update(msg, self.now_ms);
        self.advance(0.0);
        true
    }

    pub fn advance(&mut self, ms: f64) {
        // the last step of a lesson would play forever
        if self.state.stage.lab.clock.playback.playing
            && self.state.stage.lab.clock.excerpt_end().is_none()
        {
            self.state.stage.lab.pause();
        }
        self.now_ms += ms;
        self.state.advance(self.now_ms, || false);
    }

    /// Goes to the last picture of the open step.
    pub fn finish_step(&mut self) {
        const STRIDE_MS: f64 = 1000.0;
        const MAX_STRIDES: usize = 1000;

        // unlike a jump, playing leaves the marks of what has just happened in the picture
        for _ in 0..MAX_STRIDES {
            if self.state.stage.is_playing() {
                self.advance(STRIDE_MS);
            } else if !self.continue_step() {
                return;
            }
        }
        self.state.stage.player().skip_excerpt();
        self.state.navigator().keep_up();
    }
}

/// A browser that keeps nothing.
struct NoDevice;

impl Device for NoDevice {
    fn ask_to_persist(&self) {}

    fn get(&self, _: Shelf, _: &str) -> Option<String> {
        None
    }

    fn set(&self, _: Shelf, _: &str, _: &str) -> Result<(), NotStored> {
        Ok(())
    }

    fn remove(&self, _: Shelf, _: &str) {}

    fn names(&self, _: Shelf) -> Vec<String> {
        Vec::new()
    }

    fn push_entry(&self, _: Entry) {}

    fn replace_entry(&self, _: Entry) {}

    fn is_framed(&self) -> bool {
        false
    }

    fn has_live_cluster(&self) -> bool {
        false
    }

    fn date(&self) -> f64 {
        0.0
    }

    fn random(&self) -> u32 {
        0
    }

    fn translate(&self, text: &Text) -> String {
        text.to_string()
    }
}
