//! The Odds panel: the answer of a study, and the questions that begin one.

use super::{Answer, PanelProps, Seen, command_button, curve};
use crate::{
    lab::link::to_fragment,
    msg::Msg,
    present::{
        inspect::Options,
        odds::{Finding, OddsView, Smallest, StudyView},
        scrollback::FIRST,
    },
    text::{Span, Words, span},
    ui::send,
};
use engine::{script::study::Bar, sim::MomentId};
use yew::prelude::*;

pub(super) fn answer(seen: &Seen) -> Answer {
    let text = &seen.words.what_if;
    let Some(study) = seen.study.map(|study| StudyView::new(seen.timeline, study)) else {
        return Answer::calm(text.no_study);
    };
    if let Some(percent) = study.progress {
        return Answer::calm(text.running(percent));
    }
    Answer::urgent(match study.finding {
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
    })
}

#[component]
pub(super) fn OddsPanel(props: &PanelProps<OddsView>) -> Html {
    let PanelProps { words, view, on, .. } = props;
    let text = &words.what_if;
    let examples = text.examples.iter().zip(EXAMPLES).map(|(question, line)| {
        html! { <p class="commands"><span>{ *question }</span>{ command_button(line, on) }</p> }
    });
    html! {
        <>
            <div>{ for view.study.as_ref().map(|it| study(props, it)) }</div>
            { form(props) }
            <details class="more-questions" open={view.study.is_none()}>
                <summary>{ text.more }</summary>
                { for examples }
            </details>
        </>
    }
}

const EXAMPLES: [&str; 4] = [
    "odds --do=\"crash leader\" until leader",
    "odds --do=\"put color red\" until answered",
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
    let ask = |verb: &str| send(on, Msg::Type(FIRST, format!("{verb} {outcome}")));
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
    let label = |bar: &Bar| {
        bar.took.map_or(text.not_in_time.into(), |(from, to)| text.between(&span(from), &span(to)))
    };
    html! {
        <section class="study">
            <p><code translate="no">{ &study.line }</code></p>
            if let Some(percent) = study.progress {
                <p class="progress">
                    <progress max="100" value={percent.to_string()} aria-label={text.running(percent)}></progress>
                    <button onclick={send(on, Msg::CancelStudy)}>{ text.cancel }</button>
                </p>
            }
            { match &study.finding {
                Finding::Share { moment, seeds: [held, others], .. } => {
                    bars(words, *moment, vec![(text.that_way.into(), held), (text.other_way.into(), others)], on)
                }
                Finding::Histogram { moment, bars: all, .. } => bars(words, *moment, all.iter().map(|it| (label(it), &it.seeds)).collect(), on),
                Finding::Curve { points, jump, decision } => curve::curve(props, points, *jump, decision.as_ref()),
                Finding::Soak { smallest, .. } => smallest.iter().map(|it| failure(words, it)).collect(),
            } }
        </section>
    }
}

/// Bars that open one of their runs.
fn bars(words: Words, moment: MomentId, all: Vec<(String, &Vec<u64>)>, on: &Callback<Msg>) -> Html {
    let most = all.iter().map(|(_, seeds)| seeds.len()).max().unwrap_or(0).max(1);
    let bar = |(label, seeds): (String, &Vec<u64>)| {
        let onclick = seeds.first().map(|seed| send(on, Msg::OpenRun(moment, *seed)));
        html! {
            <li><button class="quiet" disabled={seeds.is_empty()} {onclick}>
                <span>{ label }</span><span><i style={format!("width: {}%", seeds.len() * 100 / most)}></i></span><b>{ seeds.len() }</b>
            </button></li>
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
