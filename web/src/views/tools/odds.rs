//! The Odds panel: the answer of a study, and the questions that begin one.

use super::{PanelProps, Seen, curve};
use crate::ui::{prose::in_order, send, translatable};
use engine::{lab::script::study::Bar, sim::MomentId};
use figures::text::{Span, span};
use model::{
    present::tools::odds::{Finding, OddsView, Smallest, StudyView},
    state::{
        address::link::to_fragment, lab::terminal::scrollback::FIRST, msg::Msg,
        ui::options::Options,
    },
    text::Words,
};
use yew::prelude::*;

pub(super) fn answer(context: &Seen) -> String {
    let text = &context.words.what_if;
    let Some(study) = context.study.map(|study| StudyView::new(context.timeline, study)) else {
        return text.no_study.into();
    };
    if let Some(percent) = study.progress {
        return text.running(percent);
    }
    match study.finding {
        Finding::Share { percent, .. } => text.share(percent),
        Finding::Histogram { median: Some(median), .. } => text.median(Span(median)),
        Finding::Histogram { median: None, .. } => text.never.into(),
        Finding::Curve { points, jump: Some(at), .. } => {
            text.decided(Span(points[at].1), points[at - 1].2, points[at].2)
        }
        Finding::Curve { points, .. } => {
            text.certain(points.first().map_or(0, |(.., percent)| *percent))
        }
        Finding::Soak { failed, runs, .. } => text.failures(failed, runs),
    }
}

#[component]
pub(super) fn OddsPanel(props: &PanelProps<OddsView>) -> Html {
    let PanelProps { words, view, on, .. } = props;
    let text = &words.what_if;
    let examples = text.examples.iter().zip(EXAMPLES).map(|(question, line)| {
        html! { <button onclick={send(on, Msg::RunLine(FIRST, line.into()))}>{ *question }<code translate="no">{ line }</code></button> }
    });
    translatable(html! {
        <>
            if let Some(it) = &view.study { { study(props, it) } } else { <p class="remark">{ text.idea }</p> }
            <details class="more-questions" open={view.study.is_none()}>
                <summary>{ text.more }</summary>
                <div class="questions">{ for examples }</div>
                { form(props) }
            </details>
        </>
    })
}

const EXAMPLES: [&str; 4] = [
    "odds --do=\"crash leader\" until leader",
    "odds --do=\"put pet fox\" until answered",
    "compare --pre-vote=false",
    "soak --rule read-index=off",
];

/// The outcome, and the two questions about it.
fn form(props: &PanelProps<OddsView>) -> Html {
    let PanelProps { words, view, options, go, on } = props;
    let (text, before, go) = (&words.what_if, options.clone(), go.clone());
    let oninput = Callback::from(move |event: InputEvent| {
        let outcome = event.target_unchecked_into::<web_sys::HtmlInputElement>().value();
        go.emit(Options { outcome, ..before.clone() });
    });
    let outcome =
        if options.outcome.trim().is_empty() { &view.suggested } else { &options.outcome };
    let ask = |verb: &str| send(on, Msg::RunLine(FIRST, format!("{verb} {outcome}")));
    html! {
        <div class="outcome">
            <label for="outcome">{ text.outcome }</label>
            <input id="outcome" autocomplete="off" spellcheck="false" translate="no" placeholder={view.suggested.clone()}
                value={options.outcome.clone()} {oninput} />
            <button onclick={ask("decided")}>{ text.ask_decided }</button>
            <button onclick={ask("odds")}>{ text.ask_odds }</button>
        </div>
    }
}

fn study(props: &PanelProps<OddsView>, study: &StudyView) -> Html {
    let (words, on) = (props.words, &props.on);
    let text = &words.what_if;
    html! {
        <section class="study">
            <p><code translate="no">{ in_order(&study.line) }</code></p>
            if let Some(percent) = study.progress {
                <p class="progress">
                    <progress max="100" value={percent.to_string()} aria-label={text.running(percent)}></progress>
                    <button onclick={send(on, Msg::CancelStudy)}>{ text.cancel }</button>
                </p>
            }
            { match &study.finding {
                Finding::Share { moment, seeds: [held, others], .. } => {
                    bars(words, *moment, vec![column(text.that_way, held), column(text.other_way, others)], on)
                }
                Finding::Histogram { moment, bars: all, .. } => bars(words, *moment, histogram(words, all), on),
                Finding::Curve { points, jump, decision } => curve::curve(props, points, *jump, decision.as_ref()),
                Finding::Soak { smallest, .. } => smallest.iter().map(|it| failure(words, it)).collect(),
            } }
        </section>
    }
}

/// A bar: its name, what is written below it, and its runs.
type Column<'a> = (String, Html, &'a [u64]);

fn column<'a>(name: &'static str, seeds: &'a [u64]) -> Column<'a> {
    (name.into(), html! { <span class="named">{ name }</span> }, seeds)
}

/// Time runs to the right. At most four bars have their time below them.
fn histogram(words: Words, all: &[Bar]) -> Vec<Column<'_>> {
    let timed = all.iter().filter(|bar| bar.took.is_some()).count();
    let every = timed.div_ceil(4);
    let bars = all.iter().enumerate().map(|(at, bar)| {
        let Some((from, to)) = bar.took else {
            return column(words.what_if.not_in_time, &bar.seeds);
        };
        let tick = (at % every == 0 && at + every <= timed).then(|| span(from));
        (
            words.what_if.between(&span(from), &span(to)),
            html! { <span>{ tick }</span> },
            &bar.seeds[..],
        )
    });
    bars.collect()
}

/// Bars that open one of their runs.
fn bars(words: Words, moment: MomentId, all: Vec<Column>, on: &Callback<Msg>) -> Html {
    let most = all.iter().map(|(.., seeds)| seeds.len()).max().unwrap_or(0).max(1);
    let bar = |(name, below, seeds): Column| {
        let onclick = seeds.first().map(|seed| send(on, Msg::OpenRun(moment, *seed)));
        html! {
            <li>
                <button title={name} disabled={seeds.is_empty()} {onclick}>
                    <b>{ seeds.len() }</b><i style={format!("--share: {}", seeds.len() * 100 / most)} />
                </button>
                { below }
            </li>
        }
    };
    html! { <><ul class="bars">{ for all.into_iter().map(bar) }</ul><p class="remark">{ words.what_if.bars_open }</p></> }
}

fn failure(
    words: Words,
    Smallest { size: (members, actions, time), violation, share_text }: &Smallest,
) -> Html {
    let text = &words.what_if;
    html! {
        <>
            <p>{ text.smallest(*members, *actions, Span(*time)) }</p>
            <p><a class="smallest" href={format!("#{}", to_fragment(share_text))}>{ text.open_smallest }</a></p>
            <p class="remark" translate="no">{ words.engine(violation) }</p>
        </>
    }
}
