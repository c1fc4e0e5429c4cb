//! The answers and log lines below the picture of a step.

use crate::ui::prose::in_order;
use engine::sim::timeline::Timeline;
use model::{
    present::quote::Quote,
    state::{lesson::session::LessonSession, stage::Stage},
    text::Words,
};
use yew::prelude::*;

/// Their place is there before the result, so that the picture keeps its size.
pub fn quotes(words: Words, stage: &Stage) -> Option<Html> {
    let session = stage.lesson_session().filter(|it| it.has_quotes() && !stage.ui.is_chosen)?;
    let all = if session.is_at_rest(&stage.lab) {
        find(session, stage.lab.timeline())
    } else {
        Vec::new()
    };
    Some(cards(words, &all))
}

pub(super) fn cards(words: Words, quotes: &[Quote]) -> Html {
    let cards = quotes.iter().map(|quote| {
        html! {
            <p class={quote.is_error.then_some("error")}>
                <small translate="no">{ in_order(&source(words, quote)) }</small>
                <samp translate="no">{ &quote.text }</samp>
            </p>
        }
    });
    html! { <div class="quotes">{ for cards }</div> }
}

pub fn find(session: &LessonSession, timeline: &Timeline) -> Vec<Quote> {
    let wanted = session.figure().quotes.iter();
    wanted.filter_map(|(speaker, part)| Quote::find(timeline, *speaker, part)).collect()
}

/// Says whose words they are.
pub fn source(words: Words, quote: &Quote) -> String {
    match &quote.command {
        Some(command) => format!("{} $ {command}", quote.speaker),
        None => words.lesson.log_of(&quote.speaker.to_string()),
    }
}
