//! The steps of the last action, with ‹ and › before them.

use crate::ui::{icon, send, translatable};
use account::steps::{Rank, Step, StepKind};
use model::{
    state::{
        msg::{Msg, StoryMsg},
        stage::Stage,
    },
    text::Words,
};
use yew::prelude::*;

/// More steps than these before and after the current one wouldn't fit.
const MAX_EARLIER: usize = 8;
const MAX_LATER: usize = 2;
/// How far Home and End go.
const MAX_STEPS: usize = 30;

#[derive(Clone, PartialEq)]
pub struct Trail {
    crumbs: Vec<Crumb>,
    current: usize,
    has_earlier: bool,
    has_later: bool,
}

#[derive(Clone, PartialEq)]
struct Crumb {
    title: String,
    is_command: bool,
    msg: Msg,
}

impl Trail {
    /// Returns the steps of the open story, or else those of the action at the playhead.
    pub fn new(words: Words, stage: &Stage) -> Trail {
        if let Some(open) = stage.mode().story
            && stage.shows_story()
        {
            let crumbs = open.story.steps.iter().enumerate().map(|(at, step)| Crumb {
                title: words.title(step).replace('`', ""),
                is_command: false,
                msg: Msg::Story(StoryMsg::Go(at)),
            });
            // in a lesson, a later step may be the answer to a question
            let shown = if stage.mode().step.is_open { open.done } else { usize::MAX };
            return Trail {
                crumbs: crumbs.take(shown).collect(),
                current: open.done.saturating_sub(1),
                has_earlier: open.done > 1,
                has_later: open.has_more() || !open.story.over,
            };
        }

        let (lab, cursor) = (&stage.lab, stage.lab.timeline().cursor());
        let began = lab.steps().of_action(cursor)[0].moment;
        let past = lab.playhead().said_steps().take_while(|step| step.moment >= began);
        let omitted = model::present::stage::omitted(stage);
        let is_plain =
            |step: &Step| omitted.indexes && matches!(step.kind, StepKind::Appended { .. });
        let is_named = |step: &&Step| is_plain(step) || !omitted.hides(&step.kind);
        let mut steps = Vec::from_iter(past.filter(is_named).take(MAX_STEPS));
        steps.reverse();
        let done = steps.len();
        if !stage.mode().step.hides_outcome {
            steps.extend(
                lab.nearby_steps()
                    .later()
                    .take_while(|step| step.rank != Rank::Action)
                    .filter(is_named)
                    .take(MAX_STEPS),
            );
        }
        let crumbs = steps.iter().map(|step| Crumb {
            title: if is_plain(step) { words.steps.in_log.into() } else { words.step_title(step) },
            is_command: step.kind.command().is_some(),
            msg: Msg::GoToStep(step.moment, step.at),
        });
        Trail {
            crumbs: crumbs.collect(),
            current: done.saturating_sub(1),
            has_earlier: cursor > 0,
            has_later: lab.has_next_step(),
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct TrailProps {
    pub words: Words,
    pub trail: Trail,
    pub on: Callback<Msg>,
}

/// Without a step to go to, a button keeps the focus, which `disabled` would take from it.
#[component]
pub fn StepButtons(TrailProps { words, trail, on }: &TrailProps) -> Html {
    let button = |label: &'static str, sign: Html, has_step: bool, msg: Msg| {
        html! {
            <button class="quiet icon" aria-label={label} title={label} aria-disabled={(!has_step).then_some("true")}
                onclick={send(on, msg)}>{ sign }</button>
        }
    };
    translatable(html! {
        <span class="steps">
            { button(words.time.back, icon::back(), trail.has_earlier, Msg::Back) }
            { button(words.time.forward, icon::forward(), trail.has_later, Msg::Forward) }
        </span>
    })
}

/// For the keyboard and for screen readers, the trail is one slider.
#[component]
pub fn Crumbs(TrailProps { words, trail, on }: &TrailProps) -> Html {
    let Trail { crumbs, current, .. } = trail;
    let Some(shown) = crumbs.get(*current) else { return Html::default() };
    let ends = [&crumbs[0], &crumbs[crumbs.len() - 1]].map(|crumb| crumb.msg.clone());
    let onkeydown = on.filter_reform(move |event: KeyboardEvent| {
        let [first, last] = ends.clone();
        let msg = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => Msg::Back,
            "ArrowRight" | "ArrowUp" => Msg::Forward,
            "Home" => first,
            "End" => last,
            " " => Msg::Toggle,
            _ => return None,
        };
        event.prevent_default();
        Some(msg)
    });

    // the last one comes first, so that the oldest ones wrap out of sight
    let near = crumbs
        .iter()
        .enumerate()
        .take(current + 1 + MAX_LATER)
        .skip(current.saturating_sub(MAX_EARLIER));
    let items = near.rev().map(|(at, crumb)| {
        let class = classes!((at == *current).then_some("current"), (at > *current).then_some("later"));
        html! {
            <span key={at} {class} translate={crumb.is_command.then_some("no")} onclick={send(on, crumb.msg.clone())}>
                { crumb.title.replace('\'', "’") }
            </span>
        }
    });
    translatable(html! {
        <div class={classes!("trail", matches!(shown.msg, Msg::Story(_)).then_some("of-story"))}
            role="slider" tabindex="0" aria-label={words.time.trail} aria-valuemin="1"
            aria-valuemax={crumbs.len().to_string()} aria-valuenow={(current + 1).to_string()}
            aria-valuetext={shown.title.clone()} data-verbatim={shown.is_command.then_some("aria-valuetext")}
            onkeydown={move |event| _ = onkeydown.emit(event)}>{ for items }</div>
    })
}
