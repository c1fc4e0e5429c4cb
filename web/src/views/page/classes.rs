//! The classes by which the styles arrange the page. They come from the state, because with `:has()`
//! above the stage, each new element in a picture would have the whole page styled again.

use super::{rules, view::View};
use model::state::{
    State,
    lesson::session::{LessonSession, Phase},
    mode::Narrator,
    ui::{level::Level, panes::Width},
};
use yew::prelude::*;

pub(super) fn of_page(view: &View) -> Classes {
    let View { ui, mode, .. } = view;
    let session = mode.lesson;
    let level = match ui.level {
        Level::Cluster => "at-cluster",
        Level::Rows | Level::Terms => "off-cluster at-rows",
        Level::Lanes => "off-cluster at-lanes",
        Level::Member => "off-cluster at-member",
        Level::Part(_) => "off-cluster at-part",
        Level::Tool(_) => "off-cluster at-tool",
    };
    let states = [
        ("narrow", ui.width == Width::Narrow),
        ("first-screen", is_first_screen(view)),
        ("terminal-open", ui.shows_terminal()),
        ("why-open", ui.why.is_some()),
        ("composing", mode.card.has_composer),
        ("comparing", view.twin.is_some() && ui.level == Level::Cluster),
        ("learning", ui.learn.is_some()),
        ("in-example", mode.narrator == Narrator::Example),
        ("quoting", mode.card.is_quoting),
        ("in-rehearsal", view.rehearsal.is_some()),
        ("in-lesson", session.is_some()),
        ("editing", mode.narrator == Narrator::Editor),
        ("in-demo", mode.demo.is_some()),
        ("on-detour", mode.is_on_detour),
        ("in-challenge", session.is_some_and(|it| it.challenge.is_some())),
        ("won", session.is_some_and(|it| it.phase() == Phase::Solved)),
        (
            "stepping",
            ui.presenting
                && session.is_some_and(|it| it.is_stepwise() && it.phase() == Phase::ShowingResult),
        ),
        ("has-task", session.is_some_and(|it| it.step().goal.is_some())),
        ("undecided", session.is_some_and(LessonSession::is_undecided)),
        ("walking", session.is_some_and(|it| it.walked().is_some())),
        ("without-card", !mode.card.is_shown),
        ("captioned", is_captioned(view)),
        ("bet-above", has_bet_above(view)),
    ];

    let mut classes = classes!("page", level);
    classes.extend(states.into_iter().filter(|(_, is_on)| *is_on).map(|(class, _)| class));
    classes
}

/// Returns true if the page is laid out as a slide. A phone and a frame stay as they are.
pub fn is_presented(state: &State) -> bool {
    state.ui.presenting
        && state.ui.learn.is_none()
        && state.ui.width == Width::Wide
        && !state.is_embedded
}

pub(super) fn is_first_screen(view: &View) -> bool {
    let is_alone = view.mode.is_free_play() && view.twin.is_none();
    view.fresh && is_alone && view.ui.level == Level::Cluster && !view.mode.card.has_composer
}

/// Returns true for a slide on which nothing needs the column.
fn can_use_full_width(view: &View) -> bool {
    let State { ui, library, .. } = view.state;
    let needs_column =
        ui.why.is_some() || ui.has_typed || rules::has_line(view) || library.term.is_some();
    is_presented(view.state) && !needs_column && !ui.terminal.is_open
}

/// Returns true for a slide with its question and its answers above the picture.
fn has_bet_above(view: &View) -> bool {
    let is_bet = |session: &LessonSession| {
        session.step().predict.is_some() && !session.needs_prompt() && !has_summary(session)
    };
    can_use_full_width(view)
        && matches!(view.ui.level, Level::Lanes | Level::Rows | Level::Terms | Level::Member)
        && !view.mode.is_on_detour
        && view.mode.lesson.is_some_and(is_bet)
}

fn has_summary(session: &LessonSession) -> bool {
    session.step == session.end() && !session.notes.learned.is_empty()
}

/// Returns true for a slide that is only a picture, with one line of words above its whole width.
fn is_captioned(view: &View) -> bool {
    let View { ui, mode, .. } = view;
    if !can_use_full_width(view) {
        return false;
    }

    let Some(session) = mode.lesson else {
        let has_steps = mode.plot.is_some() && mode.story.is_some_and(|it| !it.shows_why);
        return has_steps && matches!(ui.level, Level::Rows | Level::Terms | Level::Member);
    };
    let has_more = session.needs_prompt()
        || session.has_quotes()
        || session.step().predict.is_some()
        || has_summary(session);
    !has_more
        && !mode.is_on_detour
        && (session.plays() || ui.level.is_overview() || ui.level == Level::Member)
}
