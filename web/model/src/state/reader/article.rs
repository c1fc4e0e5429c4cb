//! What a reader does in an article: scrolling, choosing a figure, and using its button.

use super::Reader;
use crate::state::{
    article::Quote,
    guide::Guide,
    lesson::{figure::FigureRun, session::Phase},
    msg::{ArticleMsg, LessonMsg},
};

impl Reader<'_> {
    pub(crate) fn update_article(&mut self, msg: ArticleMsg) {
        let Some(open) = self.stage.guide.session().filter(|_| self.stage.is_article()) else {
            return;
        };
        match msg {
            ArticleMsg::Scrolled(figure) if let Some(session) = open.nth_figure(figure) => {
                (self.stage.article.section, self.stage.article.side) =
                    (session.step, session.side);
                self.navigator().note_progress(&session);
            }
            ArticleMsg::Scrolled(_) => {}
            ArticleMsg::Use(figure) => self.use_figure(figure),
            ArticleMsg::Press => self.press_figure(),
            ArticleMsg::Slide(stop) => self.stage.player().slide_figure(stop),
            ArticleMsg::Guess(choice) => self.guess(choice),
            ArticleMsg::Reset => self.reset_figure(),
            ArticleMsg::TakeToPlay => self.take_figure_to_play(),
        }
    }

    pub(crate) fn open_quote(&mut self, quote: Quote) {
        self.navigator().open_figure(quote.lesson.clone(), quote.step, quote.side);
        self.stage.article.quote = Some(quote);
        self.stage.article.jumps += 1;
    }

    /// Gives the stage to a figure. The page stays where it is, and the history gets no entry.
    fn use_figure(&mut self, figure: usize) {
        let other = self.stage.guide.session().filter(|it| it.figure_index() != figure);
        let Some(next) = other.and_then(|open| open.nth_figure(figure)) else { return };

        // A result that's cut short would never get its marks.
        if self.stage.lab.clock.excerpt_end().is_some() || self.stage.lab.clock.has_beats() {
            self.stage.player().skip_excerpt();
            self.navigator().keep_up();
        }
        self.stage.ui.draft.replace(String::new());
        (self.stage.article.section, self.stage.article.side) = (next.step, next.side);
        self.navigator().open_step(next, None);
        self.navigator().keep_up();
    }

    fn press_figure(&mut self) {
        let Some(control) = self.stage.figure_control() else { return };
        let has_result = self.stage.guide.session().is_some_and(|it| it.answers.plan.is_some());
        match control.run {
            _ if control.is_playing => self.stage.lab.stop_here(),
            Some(FigureRun::Own) => self.stage.lab.play(),
            Some(FigureRun::Result) if !has_result => self.guess(None),
            Some(FigureRun::Commands | FigureRun::Result) => {
                if control.is_over {
                    self.stage.player().slide_figure(0);
                }
                self.stage.player().play_figure();
            }
            None => {}
        }
    }

    /// Notes the reader's guess, if they have one, and plays the result.
    fn guess(&mut self, choice: Option<usize>) {
        let Some(session) = self.stage.guide.session() else { return };
        if !matches!(session.phase(), Phase::BeforeTrouble | Phase::Guessing) {
            return;
        }
        // a reader who guesses early hasn't seen what the question is about
        let is_early = session.open_clip().is_some_and(|clip| !clip.is_over(&self.stage.lab))
            && session.keeps_view();
        let (moment, at) = (self.stage.lab.timeline().cursor(), self.stage.lab.timeline().now());

        if let Some(choice) = choice {
            self.update_lesson(LessonMsg::Guess(choice));
        }
        self.update_lesson(LessonMsg::See);
        if is_early {
            self.stage.lab.go_to(moment, at);
            self.stage.player().play_figure();
        }
    }

    /// Takes back one thing at a time: the view that the reader has chosen, their detour, and then the whole step.
    fn reset_figure(&mut self) {
        // a script acts without a detour
        let has_acted_aside =
            self.stage.guide.session().is_some_and(|it| it.answers.has_acted && !it.needs_prompt());
        if self.stage.guide.detour().is_some() || has_acted_aside {
            self.return_to_step();
        } else if self.stage.ui.is_chosen {
            return self.stage.show_viewpoint(None);
        } else {
            self.update_lesson(LessonMsg::Again);
        }
        self.stage.ui.draft.replace(String::new());
    }

    /// Makes a copy of the figure's cluster the visitor's run. Their earlier run is kept.
    fn take_figure_to_play(&mut self) {
        let Guide::Lesson { .. } = self.stage.guide else { return };
        let (timeline, viewpoint) = (self.stage.lab.timeline().clone(), self.stage.ui.viewpoint());
        let excused = self.stage.mode().excused_until.min(timeline.cursor());

        self.navigator().take_run(timeline, None);
        self.stage.lab.drop_future();
        self.stage.lab.excused = excused;
        self.stage.lab.play();
        self.stage.show_viewpoint(Some(viewpoint));
    }

    /// An article's slides begin at the section that the reader is at.
    pub(crate) fn toggle_presentation(&mut self) {
        if let Some(figure) = self.stage.section_elsewhere().and(self.stage.figure_in_sight()) {
            self.use_figure(figure);
        }
        self.stage.ui.presenting ^= true;
    }
}
