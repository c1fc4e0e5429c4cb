//! The figures of a lesson in reading order: each step's own, and then its side figures. A session is about one of them.

use super::session::{Answers, LessonSession};
use engine::{
    lab::lesson::{SideFigure, SideStart, Step, play},
    sim::{MomentId, timeline::Timeline},
};

impl LessonSession {
    /// Returns an untouched figure of the same step, if it has one with this number. Its own is 0.
    pub fn beside(&self, side: usize) -> Option<LessonSession> {
        let sides = self.side_figures(self.step);
        let Some(index) = side.checked_sub(1) else { return Some(self.at(self.step)) };
        let answers =
            Answers { waits: sides.get(index)?.step.goal.is_some(), ..Answers::default() };
        Some(LessonSession { side, answers, challenge: None, ..self.at(self.step) })
    }

    /// Returns the open figure as a new reader finds it.
    pub fn untouched(&self) -> LessonSession {
        self.beside(self.side).expect("the open figure exists")
    }

    /// Returns all figures of the lesson, untouched.
    pub fn figures(&self) -> impl Iterator<Item = LessonSession> {
        self.places().filter_map(|(step, side)| self.at(step).beside(side))
    }

    /// Returns the one with this index.
    pub fn nth_figure(&self, index: usize) -> Option<LessonSession> {
        let (step, side) = self.places().nth(index)?;
        self.at(step).beside(side)
    }

    pub fn figure_index(&self) -> usize {
        self.places().take_while(|place| *place < (self.step, self.side)).count()
    }

    pub fn next_figure(&self) -> Option<LessonSession> {
        self.nth_figure(self.figure_index() + 1)
    }

    pub fn is_last(&self) -> bool {
        self.step + 1 == self.lesson.steps.len() && self.side == self.side_figures(self.step).len()
    }

    /// Returns the step and the number of each figure.
    fn places(&self) -> impl Iterator<Item = (usize, usize)> {
        let of_step = |step| (0..=self.side_figures(step).len()).map(move |side| (step, side));
        (0..self.lesson.steps.len()).flat_map(of_step)
    }

    fn side_figures(&self, step: usize) -> &[SideFigure] {
        &self.lesson.steps[step].side_figures
    }

    fn side_figure(&self) -> Option<&SideFigure> {
        self.side_figures(self.step).get(self.side.checked_sub(1)?)
    }

    /// Returns the figure's lines as today's file has them.
    pub fn written(&self) -> &Step {
        self.side_figure().map_or(&self.lesson.steps[self.step], |side| &side.step)
    }

    /// Returns the figure's heading, or else its step's.
    pub fn title(&self) -> &str {
        let own = &self.step().title;
        if own.is_empty() { &self.lesson.steps[self.step].title } else { own }
    }

    /// Returns the steps whose commands lead to the figure.
    pub fn earlier_steps(&self) -> &[Step] {
        self.start().earlier_steps(&self.lesson, self.step)
    }

    /// Returns the commands that the file has for the figure, and those that lead to it.
    pub fn commands(&self) -> Vec<&str> {
        let steps = self.earlier_steps().iter().chain([self.written()]);
        let of_knob = self.position().into_iter().flat_map(|it| it.lab.iter().chain(&it.then));
        let of_demo = self.deck.iter().flat_map(|deck| deck.actions());
        steps.flat_map(Step::whole).chain(of_knob).chain(of_demo).map(String::as_str).collect()
    }

    /// Returns true for a side figure that begins where its step ends.
    pub fn follows_its_step(&self) -> bool {
        self.start() == SideStart::AfterStep
    }

    fn start(&self) -> SideStart {
        self.side_figure().map_or(SideStart::BeforeStep, |side| side.start)
    }

    /// Returns the cluster after the figure's own commands, and the moment at which its scene began.
    pub(super) fn scene(&self) -> (Timeline, MomentId) {
        play::scene_after(&self.lesson, self.earlier_steps(), self.written())
    }
}
