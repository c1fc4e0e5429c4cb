//! The classes by which the styles arrange the page. They come from the state, because with `:has()`
//! above the stage, each new element in a picture would have the whole page styled again.

use super::{composer, view::View};
use crate::views::lesson;
use model::state::{
    stage::mode::Narrator,
    ui::{level::Level, panes::Width},
};
use yew::prelude::*;

pub(super) fn of_page(view: &View) -> Classes {
    let View { ui, mode, .. } = view;
    // the figures differ, so none of them can arrange the page
    if mode.is_article {
        return classes!("page", if ui.learn.is_some() { "learning" } else { "reading" });
    }

    let level = match ui.level {
        Level::Cluster => "at-cluster",
        Level::Rows | Level::Terms => "off-cluster at-rows",
        Level::Lanes => "off-cluster at-lanes",
        Level::Programs => "off-cluster at-programs",
        Level::Member => "off-cluster at-member",
        Level::Part(_) => "off-cluster at-part",
        Level::Tool(_) => "off-cluster at-tool",
    };
    let states = [
        ("narrow", ui.width == Width::Narrow),
        ("first-screen", is_first_screen(view)),
        ("terminal-open", ui.shows_terminal()),
        ("why-open", ui.why.is_some()),
        // a lesson's step may open it, and then speaks of it
        ("why-alone", ui.why.is_some() && !mode.step.is_open),
        ("composing", mode.card.has_composer),
        ("choosing", mode.card.has_composer && composer::is_choosing(view)),
        ("comparing", view.twin.is_some() && ui.level == Level::Cluster),
        ("free-play", mode.is_free_play()),
        ("learning", ui.learn.is_some()),
        ("in-example", mode.narrator == Narrator::Example),
        ("narrated", mode.narration.is_some()),
        ("quoting", mode.card.is_quoting),
        ("in-rehearsal", view.rehearsal.is_some()),
        ("in-lesson", mode.step.is_open),
        ("editing", mode.narrator == Narrator::Editor),
        ("in-demo", mode.demo.is_some()),
        ("on-detour", mode.is_on_detour),
        ("awaits-command", mode.is_slide && mode.is_on_detour && !mode.tells_action),
        ("has-task", mode.step.has_task),
        ("undecided", mode.step.hides_outcome),
        ("without-card", !mode.card.is_shown),
        ("slide", mode.is_slide),
    ];

    let mut classes = classes!("page", level);
    let states = states.into_iter().chain(lesson::classes(view.state));
    classes.extend(states.filter(|(_, is_on)| *is_on).map(|(class, _)| class));
    classes
}

pub(super) fn is_first_screen(view: &View) -> bool {
    let is_alone = view.mode.is_free_play() && view.twin.is_none();
    view.fresh && is_alone && view.ui.level == Level::Cluster && !view.mode.card.has_composer
}
