//! The figures of the open article. One is in use, and drawn from the page's state. The others are
//! stills, each drawn once from a state of its own when the reader comes near.

use super::{App, draw::RenderCache};
use crate::{
    browser::dom,
    views::{
        lesson::article::{Figures, in_figure, size},
        page::{self, slots::Slots, view::View},
    },
};
use gloo_timers::callback::Timeout;
use model::state::{State, article::Edition, msg::Msg};
use std::cell::RefCell;

/// The figures that get a still, counted from the first of the reader's section, in this order. A high window shows several.
const NEAR: [isize; 8] = [0, 1, -1, 2, 3, -2, 4, 5];

#[derive(Default)]
pub(super) struct Stills {
    /// The lesson and the language that they were made for.
    made_for: Option<(Edition, &'static str)>,
    /// Drawing the page puts the figure in use here too, so it stays in sight until its still is ready.
    figures: RefCell<Figures>,
    in_use: Option<usize>,
    /// Which stills show what the reader has left.
    is_current: Vec<bool>,
    /// The state of the next still. Replaying it and drawing it each get a task of their own.
    prepared: Option<(usize, State)>,
    next_task: Option<Timeout>,
}

impl App {
    /// Keeps the figures in line with the state, and asks for a turn if a still is missing.
    pub(super) fn update_stills(&mut self, state: &mut State) {
        let stills = &mut self.stills;
        if std::mem::replace(&mut stills.in_use, state.stage.figure_in_use()) != stills.in_use {
            self.slots.forget_picture();
        }
        let Some((in_use, edition)) =
            state.stage.figure_in_use().zip(state.stage.article_edition())
        else {
            // the reader's work may change while the article is closed
            stills.is_current.fill(false);
            (stills.prepared, stills.next_task) = (None, None);
            return;
        };

        let width = size::width(self.window_width);
        let made_for = Some((edition, self.words.code()));
        if stills.made_for != made_for {
            let figures = Figures::new(state, width);
            let is_current = vec![false; figures.plans.len()];
            let (figures, in_use) = (figures.into(), stills.in_use);
            *stills = Stills { made_for, figures, in_use, is_current, ..Stills::default() };
            self.slots.forget_picture();
        }
        // until they're made again, the stills keep the reader's answers in their sections
        if std::mem::replace(&mut stills.figures.get_mut().width, width) != width {
            stills.is_current.fill(false);
        }
        stills.is_current[in_use] = false;
        stills.prepared.take_if(|(index, _)| *index == in_use);
        size::fit_stage(&mut state.stage, &stills.figures.get_mut().plans[in_use], width);

        if self.stills.next_task.is_none() && self.missing_still(state).is_some() {
            self.stills.next_task = Some(self.after(0, Msg::MakeStill));
        }
    }

    fn missing_still(&self, state: &State) -> Option<usize> {
        let (in_use, in_sight) = (state.stage.figure_in_use()?, state.stage.figure_in_sight()?);
        let near = NEAR.iter().filter_map(|by| in_sight.checked_add_signed(*by));
        near.filter(|index| *index != in_use)
            .find(|index| self.stills.is_current.get(*index) == Some(&false))
    }

    /// Does the next half of the work on a still. Returns true if there's a new one to show.
    pub(super) fn make_still(&mut self, state: &mut State) -> bool {
        self.stills.next_task = None;
        let prepared = self.stills.prepared.take();
        let is_drawn = prepared.is_some();
        if let Some((index, still)) = prepared {
            self.draw_still(index, still);
        } else if let Some(index) = self.missing_still(state) {
            self.stills.prepared = state.still(index).map(|still| (index, still));
            self.stills.next_task = Some(self.after(0, Msg::MakeStill));
        }
        self.update_stills(state);
        is_drawn
    }

    /// Makes stills at once, because the saved article has shown these figures.
    pub(super) fn make_stills_now(&mut self, figures: impl Iterator<Item = usize>) {
        let state = self.state.clone();
        let state = state.borrow();
        let Some(in_use) = state.stage.figure_in_use() else { return };
        for index in figures.filter(|index| *index != in_use) {
            if let Some(still) = state.still(index) {
                self.draw_still(index, still);
            }
        }
    }

    fn draw_still(&mut self, index: usize, mut still: State) {
        let figures = self.stills.figures.get_mut();
        size::fit_stage(&mut still.stage, &figures.plans[index], figures.width);

        let on = in_figure(index, &self.on);
        let (slots, mut cache) = (Slots::new(&self.state, &on), RenderCache::default());
        cache.update(&still);
        let view = cache.view(self.words, &still);
        figures.drawn[index] = page::figure(&view, &slots, false, &on);
        self.stills.is_current[index] = true;
    }

    /// Returns all figures, with the one in use as it is now.
    pub(super) fn figures(&self, view: &View) -> Figures {
        let mut figures = self.stills.figures.borrow_mut();
        if let Some(place) =
            view.state.stage.figure_in_use().and_then(|it| figures.drawn.get_mut(it))
        {
            *place = page::figure(view, &self.slots, true, &self.on);
        }
        figures.clone()
    }

    /// Returns true if the window has another width than before.
    pub(super) fn measure_window(&mut self) -> bool {
        let width = dom::window().inner_width().ok().and_then(|it| it.as_f64()).unwrap_or(0.0);
        std::mem::replace(&mut self.window_width, width as i32) != width as i32
    }
}
