//! The Alerts panel: the alarms that are raised, and which of etcd's alert rules would have called you.

use super::{PanelProps, Seen, command_button, inspector::begun};
use crate::ui::{send, translatable};
use engine::{
    base::Time,
    etcd::server::AlarmType,
    lab::insight::monitor::{Alert, AlertRule},
    sim::MomentId,
};
use figures::text::Span;
use model::{
    present::tools::alerts::{AlarmRow, AlertsView, RuleRow},
    state::msg::Msg,
    text::Words,
};
use yew::prelude::*;

pub(super) fn answer(context: &Seen) -> String {
    let text = &context.words.alerts;
    if let Some((alarm, _)) = context.frame.alarms.first() {
        return text.is_raised(alarm.name());
    }
    let found = |alert: &Alert| context.words.engine(&alert.finding);
    let alerts = context.read.borrow_mut().monitor(context.timeline).alerts(context.timeline.now());
    match alerts.first() {
        None => text.no_alerts.into(),
        Some(alert) if alert.is_firing() => text.alert_firing(&found(alert)),
        Some(alert) if alert.fired_at.is_none() => text.alert_pending(&found(alert)),
        Some(alert) => text.alert_over(&found(alert)),
    }
}

#[component]
pub(super) fn AlertsPanel(props: &PanelProps<AlertsView>) -> Html {
    let PanelProps { words, view, on, .. } = props;
    let (words, text) = (*words, &words.alerts);
    let rows = view.rules.iter().map(|row| lane(words, view, row.rule, &row.alerts));
    let quiet = view.quiet.iter().map(|rule| lane(words, view, *rule, &[]));
    translatable(html! {
        <>
            <ul class="rule-lanes">{ for rows.chain(quiet) }</ul>
            <p class="ends">{ text.ends(Span(view.from), Span(view.now)) }</p>
            <div class="advice">
                { for view.alarms.iter().map(|row| alarm(words, row, on)) }
                { for view.rules.iter().map(|row| rule(words, row, on)) }
                if view.alarms.is_empty() && view.rules.is_empty() {
                    <p class="commands">{ text.empty }{ for TRY.map(|line| command_button(line, on)) }</p>
                }
                <p class="remark">{ text.scaled }</p>
            </div>
        </>
    })
}

/// A rule over time: dashed while an alert is pending, and filled while it fires.
fn lane(words: Words, view: &AlertsView, rule: AlertRule, alerts: &[Alert]) -> Html {
    let place = |at: Time| at.since(view.from).us() * 100 / view.now.since(view.from).us().max(1);
    let bars = alerts.iter().flat_map(|alert| {
        let end = alert.ended_at.unwrap_or(view.now);
        let firing = if alert.finding.is_critical { "firing critical" } else { "firing" };
        let fired =
            alert.fired_at.map(|at| (if alert.is_firing() { firing } else { "over" }, at, end));
        [("pending", alert.pending_since, alert.fired_at.unwrap_or(end))].into_iter().chain(fired)
    });
    let bars = bars.map(|(class, from, to)| {
        html! { <i {class} style={format!("left: {}%; right: {}%", place(from), 100 - place(to))} /> }
    });
    html! {
        <li class={alerts.is_empty().then_some("calm")} title={words.alerts.rule(rule).0}>
            <span>{ words.alerts.name(rule) }</span><span class="track">{ for bars }</span>
        </li>
    }
}

/// Commands that make a rule fire.
const TRY: [&str; 2] = ["fsync n1 400ms 800ms", "load 20/s put --for=15s"];

fn alarm(words: Words, row: &AlarmRow, on: &Callback<Msg>) -> Html {
    let text = &words.alerts;
    let (meaning, repair) = text.alarm(row.alarm);
    let command = match row.alarm {
        AlarmType::NoSpace => "endpoint status -w table",
        AlarmType::Corrupt => "endpoint hashkv",
    };
    html! {
        <section class="alert">
            <h3 class="at-risk"><code translate="no">{ row.alarm.name() }</code></h3>
            <p>
                <b>{ text.raised(&words.members(&row.members)) }</b>
                { for row.raised.map(|moment| go_to(words, moment, on)) }
            </p>
            { advice(words, (meaning, repair), command, on) }
        </section>
    }
}

fn rule(words: Words, row: &RuleRow, on: &Callback<Msg>) -> Html {
    let text = &words.alerts;
    let alerts = row.alerts.iter().map(|alert| {
        let severity = if alert.finding.is_critical { text.critical } else { text.warning };
        html! {
            <p>
                <b>{ begun(&words.engine(&alert.finding)) }</b>{ " " }
                <span class="aside">{ severity }{ " · " }{ words.engine(&alert.state()) }</span>
                { go_to(words, alert.finding.moment, on) }
            </p>
        }
    });
    let is_error = row.alerts.iter().any(|it| it.is_firing() && it.finding.is_critical);
    let command = row.alerts.first().map(|alert| alert.finding.command()).unwrap_or_default();
    html! {
        <section class="alert">
            <h3 class={is_error.then_some("at-risk")}><code translate="no">{ row.alerts.first().map(|alert| alert.finding.name()) }</code></h3>
            { for alerts }
            { advice(words, text.rule(row.rule), &command, on) }
        </section>
    }
}

fn go_to(words: Words, moment: MomentId, on: &Callback<Msg>) -> Html {
    html! { <button class="quiet" onclick={send(on, Msg::Explain(moment))}>{ words.alerts.go_to }</button> }
}

/// What an alert or an alarm means, what to do about it, and the first command to type.
fn advice(words: Words, sentences: (&str, &str), command: &str, on: &Callback<Msg>) -> Html {
    html! {
        <>
            <p class="remark">{ words.alerts.advice(sentences.0, sentences.1) }</p>
            <p class="commands">{ words.alerts.first_command }{ command_button(command, on) }</p>
        </>
    }
}
