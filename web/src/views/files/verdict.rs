//! A verdict on the visitor's own files or logs. Its basis is always right below it.

use crate::ui::prose;
use engine::base::{Outcome, Verdict};
use model::text::Words;
use yew::prelude::*;

/// Shows a verdict. `class` is that of its sentence, and `lead` comes before the sentence.
pub(super) fn verdict(words: Words, verdict: &Verdict, class: &'static str, lead: Html) -> Html {
    let outcome = match verdict.outcome() {
        Outcome::Problem => "problem",
        Outcome::NothingFound => "nothing-found",
        Outcome::CantTell => "cant-tell",
    };
    let basis = verdict
        .basis()
        .into_iter()
        .map(|it| html! { <p class="remark">{ with_code(&words.engine(&it)) }</p> });
    html! {
        <div class="judged" data-outcome={outcome} role="status">
            <p {class}>{ lead }{ with_code(&words.engine(verdict.sentence())) }</p>
            { for basis }
        </div>
    }
}

/// Shows the parts of a sentence between backticks as code.
pub(super) fn with_code(sentence: &str) -> Html {
    prose::with_code(sentence, |plain| plain.into())
}
