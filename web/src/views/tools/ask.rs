//! Questions about things that haven't happened, and the answers: which members are needed, which are missing, and why.

use super::PanelProps;
use crate::ui::{icon, send};
use engine::{
    base::Name,
    lab::insight::{Answer, Question, why::waiting::Wait},
};
use model::{present::tools::why::WhyView, state::ui::options::Options, text::Words};
use yew::prelude::*;

/// All questions, and the answer to the chosen one.
pub(super) fn panel(props: &PanelProps<WhyView>) -> Html {
    let PanelProps { words, ref view, ref options, ref go, .. } = *props;
    let asked = view.asked.as_ref();
    let chip = |question: &Question| {
        let next = Options { ask: Some(question.clone()), ..options.clone() };
        let pressed = asked.is_some_and(|(asked, _)| asked == question);
        let onclick = send(go, next);
        html! {
            <button class="chip" aria-pressed={pressed.to_string()} {onclick}>
                { words.question(question) }
            </button>
        }
    };
    let waits = view.waiting.as_deref().unwrap_or_default();
    html! {
        <section class="ask" aria-label={words.ask.title}>
            <h3>{ words.ask.title }</h3>
            if !view.questions.is_empty() {
                <div class="choices">{ for view.questions.iter().map(chip) }</div>
            } else if waits.is_empty() {
                <p class="remark">{ words.ask.nothing }</p>
            }
            { asked.map(|(_, found)| answer(words, found)) }
            { pending(words, waits, asked.is_some()) }
        </section>
    }
}

/// Everything else that is pending. It's folded if there is an answer to read first.
fn pending(words: Words, waits: &[Wait], is_folded: bool) -> Html {
    if waits.is_empty() {
        return Html::default();
    }
    let list = html! {
        <ul class="waits">
            { for waits.iter().map(|wait| html! { <li>{ words.wait(wait) }</li> }) }
        </ul>
    };
    match is_folded && waits.len() > 1 {
        false => list,
        true => html! {
            <details class="more">
                <summary>{ words.ask.pending(waits.len()) }</summary>
                { list }
            </details>
        },
    }
}

/// Shows which members have answered, which are missing, and why.
pub(crate) fn answer(words: Words, answer: &Answer) -> Html {
    let chip = |(id, there): &(Name, bool)| {
        let (class, sign) = if *there { ("yes", icon::tick()) } else { ("open", "…".into()) };
        html! { <li {class}>{ sign }{ format!(" {id}") }</li> }
    };
    html! {
        <div class="answer">
            if !answer.tally.is_empty() {
                <ul class="votes" translate="no">{ for answer.tally.iter().map(chip) }</ul>
                <p class="remark">{ words.tally(answer) }</p>
            }
            <ul class="waits">
                { for answer.facts.iter().map(|fact| html! { <li>{ words.fact(fact) }</li> }) }
            </ul>
        </div>
    }
}
