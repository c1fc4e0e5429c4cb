//! An article as the program first shows it, drawn without a browser. `web/examples/print.rs` saves
//! it, and `static/scripts/saved-article.js` shows it until the program has arrived.
//!
//! The views are those of the running page, so that no text moves when that takes over. Only the
//! pictures differ: they're plain SVG, laid out for one width.

use super::draw::RenderCache;
use crate::{
    ui::translatable,
    views::{
        lesson::article::{Figure, FigureParts, Figures, paper, size},
        page::{self, slots::Slots},
    },
};
use model::{
    present::figure::FigurePlan,
    state::{State, learn::library::Course, ui::panes::Width},
    text::Words,
};
use std::{cell::RefCell, rc::Rc};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct SavedArticleProps {
    pub words: Words,
    pub course: Rc<Course>,
    /// The lesson's name in the course.
    pub name: String,
    /// In CSS pixels.
    pub window_width: i32,
}

#[component]
pub fn SavedArticle(props: &SavedArticleProps) -> Html {
    let SavedArticleProps { words, course, name, window_width } = props;
    let width = size::width(*window_width);
    let mut state = State::at_start_of_article(course.clone(), name, words.code());
    state.stage.ui.width = if size::is_narrow(width) { Width::Narrow } else { Width::Wide };

    let mut figures = Figures::new(&state, width);
    let stills = figures.plans.iter().enumerate();
    figures.drawn =
        stills.map(|(index, plan)| figure(*words, state.still(index)?, plan, width)).collect();

    let mut cache = RenderCache::default();
    cache.update(&state);
    translatable(page::draw_article(&cache.view(*words, &state), figures, &Callback::noop()))
}

fn figure(words: Words, mut still: State, plan: &FigurePlan, width: i32) -> Option<Figure> {
    size::fit_stage(&mut still.stage, plan, width);
    let svg = paper::picture(words, &still, (width, still.stage.ui.stage.height as i32))?;
    let picture = Html::from_html_unchecked(svg.into());

    let (still, on) = (Rc::new(RefCell::new(still)), Callback::noop());
    let (slots, mut cache) = (Slots::new(&still, &on), RenderCache::default());
    let still = still.borrow();
    cache.update(&still);
    let view = cache.view(words, &still);
    let parts = FigureParts { picture, ..page::figure_parts(&view, &slots, false, &on) };
    Figure::new(words, &still, &view.frame, parts)
}
