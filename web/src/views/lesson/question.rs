//! A step's question: its choices, and once the cluster has answered, the replies.

use super::{
    pieces::{still, title_class},
    prose::Prose,
};
use crate::ui::{icon, send};
use engine::lab::lesson::{Paragraph, Piece, Predict, View, course::LECTURE};
use model::{
    state::lesson::session::{LessonSession, Phase},
    text::Words,
};
use yew::prelude::*;

/// `guess` gets the index of a choice. On paper, there's none.
pub(super) fn question(
    session: &LessonSession,
    predict: &Predict,
    prose: &Prose,
    guess: Option<&Callback<usize>>,
) -> Html {
    let text = &prose.words.lesson;
    let heading = prose.line(&predict.question);
    // a class watches the result first, but a reader doesn't wait to hear if the guess was right
    let marks = if prose.is_in_article() {
        session.verdict()
    } else {
        session.answers.correct_choices.as_ref()
    };
    // letters would clash with the programs' names, but in the lecture, choice A is about program A
    let is_numbered = session.shows(View::Programs) && session.lesson.name != LECTURE;
    let choices = predict.choices.iter().enumerate().map(|(at, choice)| {
        let is_guess = session.answers.guess == Some(at);
        let came_true = marks.map(|it| it.get(at) == Some(&true));
        let verdict = came_true.map(|it| if it { "true" } else { "false" });
        let is_closed = came_true.is_some() || session.phase() == Phase::ShowingResult;

        // explain only the answers that came true and the one that the reader chose
        let has_reply = came_true.is_some_and(|it| it || is_guess);
        html! {
            <li class={classes!("choice-row", is_guess.then_some("guess"), verdict)} style={format!("--number: {}", at + 1)}>
                <button aria-pressed={is_guess.to_string()} disabled={is_closed || guess.is_none()} onclick={guess.map(|it| send(it, at))}>
                    if came_true == Some(true) { <i>{ icon::tick() }</i> } else if has_reply { <i>{ icon::cross() }</i> }
                    { still(&choice.text) }
                    if came_true == Some(true) { <small class="unseen">{ text.so }</small> }
                    else if has_reply { <small>{ text.guess }</small> }
                </button>
                if has_reply { { prose.paragraph(&choice.after) } }
            </li>
        }
    });
    html! {
        // the programs are called A and B
        <section class={classes!("card-in", "predict", is_numbered.then_some("numbered"))}>
            <h3 class={title_class(&plain(&predict.question))}>{ heading }</h3>
            <ul>{ for choices }</ul>
        </section>
    }
}

/// Returns the right answer with its reason for screen readers, once the reader has seen it.
pub(super) fn spoken_result(words: Words, session: &LessonSession) -> Option<String> {
    let right = session.right_choice()?;
    Some(words.lesson.result(&format!("{} {}", plain(&right.text), plain(&right.after))))
}

pub(super) fn plain(pieces: &Paragraph) -> String {
    pieces.iter().map(Piece::text).collect()
}
