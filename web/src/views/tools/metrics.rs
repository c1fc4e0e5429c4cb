//! The Metrics tool: a small chart for each metric. A line through all charts marks the playhead, and another one the pointer.

use super::{PanelProps, Seen, alerts, metrics_chart::Plot};
use crate::ui::{send, table::scrolling, translatable};
use figures::text::{Span, span};
use model::{
    present::tools::metrics::{Chart, Measure, MetricsView},
    state::ui::options::{Options, Stretch},
    text::Words,
};
use yew::prelude::*;

/// An alert that is firing, or else the first number of the member that's worth a look.
pub(super) fn answer(context: &Seen) -> String {
    let (text, member) = (&context.words.metrics, context.member.id);
    let alerts = context.read.borrow_mut().monitor(context.timeline).alerts(context.timeline.now());
    if !context.frame.alarms.is_empty() || alerts.first().is_some_and(|it| it.is_firing()) {
        return alerts::answer(context);
    }
    if !context.machine.is_up() {
        return context.words.answers.not_running(member);
    }
    let view = MetricsView::new(context.timeline, member, Stretch::TenSeconds);
    let value = |measure: Measure| view.charts[measure as usize].at(view.look_at(view.now));
    if value(Measure::Revision).is_none() {
        return text.restarted(member);
    }
    let now = |measure| value(measure).unwrap_or_default().round() as u64;
    match [Measure::SlowWatchers, Measure::Behind, Measure::CommitLatency].map(now) {
        [slow, ..] if slow > 0 => text.lagging(slow, member),
        [_, behind, _] if behind >= BEHIND => text.behind(behind, member),
        [.., ms] if ms >= SLOW_MS => text.slow(ms, member),
        _ => text.calm(now(Measure::Puts), member),
    }
}

/// Fewer entries than this are applied within a moment.
const BEHIND: u64 = 10;
/// etcd's alert rules call a request slow from here on.
const SLOW_MS: u64 = 150;

#[component]
pub(super) fn MetricsPanel(props: &PanelProps<MetricsView>) -> Html {
    let PanelProps { words, view, options, go, .. } = props;
    let (words, text) = (*words, &props.words.metrics);
    // the sample under the pointer; without one, the playhead's sample is shown
    let pointed = use_state(|| None::<usize>);
    let look = pointed.filter(|look| *look < view.looks.len()).or(view.look_at(view.now));
    let stretches = Stretch::ALL.map(|stretch| {
        let onclick = send(go, Options { stretch, ..options.clone() });
        html! { <button aria-pressed={(options.stretch == stretch).to_string()} {onclick}>{ text.stretch(stretch) }</button> }
    });
    let state = pointed.clone();
    let on_point = Callback::from(move |look| state.set(look));
    translatable(html! {
        <>
            <div class="bar-row">
                <div class="switch" role="group" aria-label={text.stretches}>{ for stretches }</div>
                <span class="aside">{ look.map(|look| text.at(Span(view.looks[look].0))) }</span>
            </div>
            if options.tables {
                { table(words, view, look) }
            } else {
                <div class="charts">
                    { for view.charts.iter().map(|chart| figure(props, chart, look, &on_point)) }
                </div>
                <p class="ends">{ text.ends(&span(view.from), &span(view.to)) }</p>
            }
        </>
    })
}

fn figure(
    props: &PanelProps<MetricsView>,
    chart: &Chart,
    look: Option<usize>,
    on_point: &Callback<Option<usize>>,
) -> Html {
    let words = props.words;
    let (name, about) = words.metrics.measure(chart.measure);
    html! {
        <figure class="metric">
            <figcaption title={about}><span>{ name }</span><b>{ value(words, chart.measure, chart.at(look)) }</b></figcaption>
            <Plot label={name} view={props.view.clone()} chart={chart.clone()} {look} {on_point} on={props.on.clone()} />
            { query(words, chart.measure) }
        </figure>
    }
}

/// The Prometheus query for this number, if etcd has such a metric.
fn query(words: Words, measure: Measure) -> Html {
    match measure.query() {
        Some(query) => html! { <code class="query" translate="no">{ query }</code> },
        None => html! { <span class="query">{ words.metrics.no_metric }</span> },
    }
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
                { cell(chart.at(look)) }
                { cell(least) }
                { cell(most) }
            </tr>
        }
    });
    scrolling(text.title, "figures metrics", &columns, rows)
}
