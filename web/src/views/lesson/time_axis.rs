//! The time axis below the picture that answers a question.

use super::pieces::still;
use crate::views::timeline::step_translate;
use engine::base::Time;
use figures::text::elapsed;
use model::{
    present::time_axis::{Milestone, TimeAxis},
    state::stage::Stage,
    text::Words,
};
use yew::prelude::*;

/// Its place is there before the result, so that the picture keeps its size.
pub fn time_axis(words: Words, stage: &Stage) -> Option<Html> {
    let session = stage.lesson_session().filter(|it| it.has_time_axis() && !stage.ui.is_chosen)?;
    let plan = session.answers.plan.filter(|_| session.answers.detour.is_none());
    let right = session.step().predict.as_ref()?.choices.iter().find(|it| it.right)?;
    let Some(axis) = plan.and_then(|plan| TimeAxis::new(&stage.lab, plan, &right.clause)) else {
        return Some(html! { <div class="elapsed" /> });
    };

    let share = |time: Time| time.us() as f64 / axis.span.us().max(1) as f64;
    let events = axis.events.iter().map(|(at, milestone)| {
        let label = match milestone {
            Milestone::Step(step) => {
                let text = words.step_headline(step);
                let without_flags = text.split(" --").next().unwrap_or_default();
                html! { <span translate={step_translate(step)}>{ without_flags }</span> }
            }
            Milestone::Decision(member, rule) => {
                html! { <span>{ format!("{member} · {}", words.rule(*rule).title) }</span> }
            }
            Milestone::Proven => still(&right.text),
        };
        html! {
            <li style={format!("--at: {:.3}", share(*at))}>
                <span><b>{ elapsed(*at) }</b>{ " " }{ label }</span>
            </li>
        }
    });
    Some(html! {
        <ol class="elapsed" aria-label={words.lesson.time_axis} style={format!("--now: {:.3}", share(axis.now))}>
            { for events }
        </ol>
    })
}
