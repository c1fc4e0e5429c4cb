//! The Metrics panel: a chart for each metric. A line through all charts marks the playhead, and another one the pointer.

use super::{Answer, PanelProps, Seen, form, metrics_chart::Plot};
use crate::{
    present::{
        inspect::Options,
        metrics::{Chart, Measure, MetricsView, Stretch},
    },
    text::{Span, Words},
    ui::{send, table::scrolling},
};
use yew::prelude::*;

pub(super) fn answer(seen: &Seen) -> Answer {
    let committed = seen.frame.members.iter().map(|view| view.commit).max();
    Answer::calm(seen.words.answers.committed(committed.unwrap_or_default()))
}

#[component]
pub(super) fn MetricsPanel(props: &PanelProps<MetricsView>) -> Html {
    let PanelProps { words, view, options, go, on, .. } = props;
    let (words, text) = (*words, &props.words.metrics);
    // the sample under the pointer; without one, the playhead's sample is shown
    let pointed = use_state(|| None::<usize>);
    let look = pointed.filter(|look| *look < view.looks.len()).or(view.look_at(view.now));
    let stretches = Stretch::ALL.iter().map(|stretch| {
        let next = Options { stretch: *stretch, ..options.clone() };
        let pressed = options.stretch == *stretch;
        let onclick = send(go, next);
        html! { <button aria-pressed={pressed.to_string()} {onclick}>{ text.stretch(*stretch) }</button> }
    });
    let on_point = {
        let pointed = pointed.clone();
        Callback::from(move |look| pointed.set(look))
    };
    let at = look.map(|look| view.looks[look].0);
    html! {
        <>
            <div class="part-head">
                <div class="choices" role="group" aria-label={text.stretches}>{ for stretches }</div>
                <span class="fill" />
                { form(words, options, go) }
            </div>
            if let Some(at) = at { <p class="remark">{ text.at(Span(at)) }</p> }
            if options.tables {
                { table(words, view, look) }
            } else {
                <div>{ for view.charts.iter().map(|chart| {
                    let (view, look) = (view.clone(), look);
                    html! {
                        <figure class="metric" key={chart.measure as usize}>
                            { caption(words, chart, look) }
                            <Plot label={label(words, chart, look)} {view} chart={chart.clone()}
                                {look} on_point={on_point.clone()} on={on.clone()} />
                        </figure>
                    }
                }) }</div>
            }
        </>
    }
}

fn caption(words: Words, chart: &Chart, look: Option<usize>) -> Html {
    let text = &words.metrics;
    let (name, about) = text.measure(chart.measure);
    html! {
        <figcaption title={about}>
            <b>{ name }</b>
            <span class="value">{ value(words, chart.measure, value_at(chart, look)) }</span>
            { query(words, chart.measure) }
        </figcaption>
    }
}

/// The Prometheus query for this number, if etcd has such a metric.
fn query(words: Words, measure: Measure) -> Html {
    match measure.query() {
        Some(query) => html! { <code translate="no">{ query }</code> },
        None => html! { <span class="aside">{ words.metrics.no_metric }</span> },
    }
}

fn label(words: Words, chart: &Chart, look: Option<usize>) -> String {
    let (name, _) = words.metrics.measure(chart.measure);
    format!("{name}: {}", value(words, chart.measure, value_at(chart, look)))
}

fn value_at(chart: &Chart, look: Option<usize>) -> Option<f64> {
    chart.values.get(look?).copied().flatten()
}

/// A number with its unit.
fn value(words: Words, measure: Measure, value: Option<f64>) -> String {
    let Some(value) = value else { return "–".into() };
    match measure {
        Measure::CommitLatency => words.metrics.ms(&format!("{value:.1}")),
        Measure::Puts => words.metrics.per_second(&format!("{value:.0}")),
        Measure::Behind | Measure::SlowWatchers | Measure::PendingEvents => format!("{value:.0}"),
        Measure::Leases | Measure::Revision | Measure::Rows => format!("{value:.0}"),
    }
}

fn table(words: Words, view: &MetricsView, look: Option<usize>) -> Html {
    let text = &words.metrics;
    let columns = [text.number.into(), text.here.into(), text.least.into(), text.most.into()];
    let rows = view.charts.iter().map(|chart| {
        let (name, about) = text.measure(chart.measure);
        let (least, most) = chart.range().unzip();
        let cell =
            |number| html! { <td class="number">{ value(words, chart.measure, number) }</td> };
        html! {
            <tr>
                <th scope="row" title={about}>{ name }<br />{ query(words, chart.measure) }</th>
                { cell(value_at(chart, look)) }
                { cell(least) }
                { cell(most) }
            </tr>
        }
    });
    scrolling(text.title, "figures metrics", &columns, rows)
}
