//! The Why panel: the rule first, then what happened, with which values and through which causes. It also shows what the cluster is
//! still waiting for.

use super::{PanelProps, Seen, breakpoint_button};
use crate::{
    ui::{icon, prose, send, translatable},
    views::pictures::content,
};
use account::steps::Step;
use engine::{
    base::{NONE, NOWHERE, Names, NodeId},
    lab::insight::{
        dropped::ClientOutcome,
        journal::{Level, LogLine},
    },
    sim::Peer,
};
use figures::{
    read::entry::{content as entry, content::EntryContent},
    text::Exact,
};
use model::{
    explain::{
        Decision,
        compare::{Compared, Value},
        rule::Source,
    },
    present::tools::{
        because::{Because, Principle},
        why::{Cause, WhyView},
    },
    state::{msg::Msg, ui::options::Options},
    text::Words,
};
use yew::prelude::*;

/// Returns the last thing that the cluster has done by itself.
pub fn last_event<'a>(context: &Seen<'a>) -> Option<&'a Step> {
    let mut past = context.steps.iter().rev().filter(|step| step.moment <= context.frame.moment);
    past.find(|step| step.kind.is_landmark() && step.kind.command().is_none())
}

pub(super) fn answer(context: &Seen) -> String {
    let words = context.words;
    last_event(context).map_or(words.answers.no_event.into(), |step| words.step_headline(step))
}

#[component]
pub(super) fn WhyPanel(props: &PanelProps<WhyView>) -> Html {
    let PanelProps { words, view, on, .. } = props;
    let words = *words;
    let because = view.because.as_deref();
    let asked = because.and_then(|it| it.asked.as_ref());
    let event = because.map_or(Some(view), |it| it.event.as_ref());
    translatable(html! {
        <>
            { because.map(|it| reason(words, it)) }
            { event.map(|view| moment(words, view, on)) }
            { steps(words, view, props) }
            if asked.is_none() || asked != view.asked.as_ref() { { super::ask::panel(props) } }
        </>
    })
}

/// The headline that the visitor asked about, its rule, and what was missing then.
fn reason(words: Words, because: &Because) -> Html {
    let text = &words.why;
    let rule = because.rule.map(|rule| match rule {
        Principle::Majority => text.majority,
        Principle::Clusters => text.clusters,
        Principle::Joint => text.joint,
        Principle::Election => text.election,
        Principle::Write => text.write,
        Principle::Read => text.read,
        Principle::Stale => text.stale,
        Principle::Waits => text.waits,
        Principle::Watch => text.watch,
        Principle::Broken(property) => words.page.property(property).1,
    });
    html! {
        <div class="because">
            <h3>{ prose::with_code(&because.sentence, |plain| plain.into()) }</h3>
            if let Some(rule) = rule { <p class="rule">{ rule }</p> }
            if let Some((question, found)) = &because.asked {
                <section><h3>{ words.question(question) }</h3>{ super::answer(words, found) }</section>
            }
        </div>
    }
}

/// One moment: the rule that decided most, what happened and why, and the other decisions.
fn moment(words: Words, view: &WhyView, on: &Callback<Msg>) -> Html {
    let mut cards = view.decisions.iter().map(|it| {
        let stop = breakpoint_button(words.what_if.stop_again, Some(it.again.clone()), on);
        card(words, &view.names, it, stop)
    });
    let first = cards.next();
    html! {
        <>
            { first }
            <p class="happened">
                <span class="when">{ words.why.when(Exact(view.at), view.moment) }</span>
                { words.happened(&view.happened) }
            </p>
            if view.decisions.is_empty() { <p class="remark">{ words.why.no_decision }</p> }
            { causes(words, &view.causes, on) }
            { for cards }
        </>
    }
}

/// Buttons that go from one decision to the next, of this member or of all.
fn steps(words: Words, view: &WhyView, props: &PanelProps<WhyView>) -> Html {
    let PanelProps { options, go, on, .. } = props;
    let text = &words.why;
    let button = |label: Html, target: Option<u32>| {
        let onclick = send(on, Msg::Seek(target.unwrap_or_default()));
        html! { <button class="quiet" disabled={target.is_none()} {onclick}>{ label }</button> }
    };
    let (before, after) = match view.member {
        NOWHERE => (text.previous.to_string(), text.next.to_string()),
        member => (text.previous_of(member), text.next_of(member)),
    };
    let next = Options { everybody: !options.everybody, ..options.clone() };
    html! {
        <div class="steps">
            { button(html! { <>{ icon::left() }{ before }</> }, view.before) }
            <button class="quiet" aria-pressed={options.everybody.to_string()}
                onclick={send(go, next)}>{ text.everybody }</button>
            { button(html! { <>{ after }{ icon::right() }</> }, view.after) }
        </div>
    }
}

/// One decision: its rule, the values, etcd's own log line, and the places in the source that it comes from.
pub(crate) fn card(words: Words, names: &Names, decision: &Decision, below: Html) -> Html {
    let text = words.rule(decision.rule);
    html! {
        <article class="decision">
            <h3>
                if decision.member != NOWHERE {
                    <span class="who">{ decision.member.to_string() }</span>
                }
                { text.title }
            </h3>
            <p class="rule">{ text.rule }</p>
            { compared(words, names, &decision.compared) }
            { log_lines(words, &decision.log) }
            if !decision.cites.is_empty() {
                <ul class="cites" aria-label={words.why.sources}>
                    { for decision.cites.iter().map(|cite| html! { <li translate="no">{ source(cite) }</li> }) }
                </ul>
            }
            { below }
        </article>
    }
}

/// A source, as a link if it's code.
fn source(source: &Source) -> Html {
    let label = source.to_string();
    match source.url() {
        Some(href) => html! { <a {href} target="_blank" rel="noreferrer">{ label }</a> },
        None => label.into(),
    }
}

/// The lines that etcd writes to the member's log, with their levels. A production log doesn't contain all of them.
fn log_lines(words: Words, log: &[LogLine]) -> Html {
    if log.is_empty() {
        return Html::default();
    }
    let lines = log.iter().map(|line| {
        let quiet = line.level < Level::default();
        html! {
            <>
                <pre translate="no"><b>{ line.level.name() }</b>{ " " }{ line.text() }</pre>
                if quiet { <small class="aside">{ words.why.quiet }</small> }
            </>
        }
    });
    html! {
        <figure class="log-line">
            <figcaption>{ words.why.log }</figcaption>
            { for lines }
        </figure>
    }
}

fn compared(words: Words, names: &Names, values: &[Compared]) -> Html {
    if values.is_empty() {
        return Html::default();
    }
    let name = |operand| words.operands.name(operand);
    let rows = values.iter().map(|Compared { name: of, value, with }| match with {
        Some((relation, other_value, other)) => html! {
            <tr>
                <th scope="row">{ name(*of) }</th><td class="number">{ value_html(words, names, value) }</td>
                <td class="relation">{ *relation }</td>
                <td class="number">{ value_html(words, names, other_value) }</td><td>{ name(*other) }</td>
            </tr>
        },
        None => html! {
            <tr>
                <th scope="row">{ name(*of) }</th>
                <td class="number" colspan="4">{ value_html(words, names, value) }</td>
            </tr>
        },
    });
    html! {
        <table class="compared" aria-label={words.why.compared}>
            <tbody>{ for rows }</tbody>
        </table>
    }
}

/// A value. It's translated if it's words, and otherwise the same in every language.
fn value_html(words: Words, names: &Names, value: &Value) -> Html {
    let text = &words.operands;
    let verbatim = |value: String| html! { <span translate="no">{ value }</span> };
    let member = |id: &NodeId| verbatim(names.name(*id).to_string());
    match value {
        Value::Plain(value) => verbatim(value.clone()),
        Value::Member(NONE) => text.nobody.into(),
        Value::Member(id) => member(id),
        Value::Members(ids) => listed(words, ids.iter().map(member)),
        Value::Machine(machine) => verbatim(machine.to_string()),
        Value::Message(kind, peer) => verbatim(format!("{kind} · {}", names.name(*peer))),
        Value::Each(all) => {
            let each = |(id, value): &(NodeId, String)| format!("{} {value}", names.name(*id));
            listed(words, all.iter().map(each).map(verbatim))
        }
        Value::Entry(entry) => {
            let content = EntryContent::new(names, entry);
            html! { { text.entry(&content::entry(words, &content), entry.term) } }
        }
        Value::Outcome(client, outcome) => {
            let client = Peer::Client(*client).to_string();
            match outcome {
                ClientOutcome::Nothing => html! { { text.told_nothing(&client) } },
                ClientOutcome::Done => html! { { text.told_done(&client) } },
                ClientOutcome::Failed(error) => verbatim(format!("{client}: {error}")),
            }
        }
        Value::Raw(bytes) => verbatim(entry::text(bytes, KEY_MAX)),
        Value::YesNo(true) => text.yes.into(),
        Value::YesNo(false) => text.no.into(),
    }
}

/// Joins values with commas.
fn listed(words: Words, values: impl Iterator<Item = Html>) -> Html {
    let rows = values.enumerate().map(|(at, value)| {
        html! { <>if at > 0 { { words.operands.comma } }{ value }</> }
    });
    rows.collect()
}

fn causes(words: Words, causes: &[Cause], on: &Callback<Msg>) -> Html {
    let text = &words.why;
    let rows = causes.iter().map(|cause| {
        let onclick = send(on, Msg::Seek(cause.moment));
        let happened = words.happened(&cause.happened);
        let reason = match (&cause.silence, &cause.decided) {
            (Some(silence), _) => words.silence(silence),
            (None, Some(rule)) => text.led_to(&happened, words.rule(*rule).title),
            (None, None) => happened,
        };
        html! {
            <li class={classes!(cause.origin.then_some("origin"))}>
                if cause.skipped > 0 { <span class="skipped">{ text.skipped(cause.skipped) }</span> }
                <button class="cause" {onclick}>
                    <span class="when">{ words.at(cause.at) }</span>
                    <span>{ reason }</span>
                </button>
            </li>
        }
    });
    html! {
        <>
            <h3>{ text.causes }</h3>
            if causes.is_empty() {
                <p class="remark">{ text.no_cause }</p>
            } else {
                <ol class="causes">{ for rows }</ol>
            }
        </>
    }
}

/// Longer keys are cut.
const KEY_MAX: usize = 40;
