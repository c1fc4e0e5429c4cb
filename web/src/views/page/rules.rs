//! The safety rules: a dialog that switches them, and a line that always names those that are off. Every switch is a line of the
//! command language.

use crate::{
    ui::{icon, send},
    views::{page::view::View, pictures::menus::actions::command_button},
};
use engine::{
    lab::script::Command,
    sim::{Action, ReadMode, Rule},
};
use model::{
    state::{msg::Msg, ui::Dialog},
    text::Words,
};
use yew::prelude::*;

fn has_usual_rules(view: &View) -> bool {
    // fencing is up to a program, and in a lesson's question its name would give the answer away
    let is_question = view.mode.step.has_question;
    let mut off =
        view.frame.rules.off().filter(|rule| !(is_question && *rule == Rule::LockFencing));
    off.next().is_none() && view.frame.reads == ReadMode::default()
}

/// Names everything that differs from etcd's defaults: rules that are off, another read mode, and broken promises.
pub fn line(view: &View, on: &Callback<Msg>) -> Html {
    let (words, frame) = (view.words, &view.frame);
    let text = &words.safety;
    let off = frame.rules.off().map(|rule| {
        let command = Command::Act(Action::Rule { rule, on: true });
        html! {
            <span class="part" key={rule.name()}>
                <b>{ text.off }</b>{ " " }{ text.rule(rule).0 }{ " " }
                { command_button("action small", text.switch_on.into(), command, on) }
            </span>
        }
    });
    let other = frame.reads != ReadMode::default();
    let reads = text.reads(frame.reads.name());
    let rules = send(on, Msg::Dialog(Some(Dialog::Rules)));
    let proof = send(on, Msg::Dialog(Some(Dialog::Checks)));
    let broken = view.violations.last();
    html! {
        <>
            if !has_usual_rules(view) {
                <div class="rules-off" role="status">
                    { icon::warning() }
                    <span class="parts">{ for off }</span>
                    if other { <span class="part">{ reads }</span> }
                    <button class="small" onclick={rules}>{ text.all }</button>
                </div>
            }
            if let Some(violation) = broken {
                <div class="rules-off bad" role="alert">
                    { icon::warning() }
                    <b>{ text.violated(words.page.property(violation.property).0) }</b>
                    <button class="small" onclick={proof}>{ text.proof }</button>
                </div>
            }
        </>
    }
}

/// The dialog's content.
pub fn dialog(view: &View, on: &Callback<Msg>) -> Html {
    let (words, frame) = (view.words, &view.frame);
    let text = &words.safety;
    let leased = frame.reads == ReadMode::Lease;
    let rules = Rule::ALL.into_iter().map(|rule| {
        let is_on = frame.rules.is_on(rule);
        let (name, guards) = text.rule(rule);
        let command = Command::Act(Action::Rule { rule, on: !is_on });
        let disabled = rule == Rule::CheckQuorum && is_on && leased;
        html! {
            <li key={rule.name()} class={classes!((!is_on).then_some("off"))}>
                <button role="switch" aria-checked={is_on.to_string()} {disabled}
                    title={command.to_string()} data-verbatim="title"
                    onclick={send(on, Msg::Run(command))}>
                    <span class="knob" aria-hidden="true"></span>{ name }
                </button>
                <p>{ guards }</p>
                <p class="without">{ text.without(rule) }</p>
            </li>
        }
    });
    html! {
        <>
            <p>{ text.about }</p>
            <ul class="rule-list">{ for rules }</ul>
            <h3>{ text.reads_title }</h3>
            <ul class="rule-list">
                { for ReadMode::ALL.into_iter().map(|mode| way(words, view, mode, on)) }
            </ul>
            if leased || !frame.rules.check_quorum {
                <p class="without">{ text.needs_check_quorum }</p>
            }
        </>
    }
}

/// A button for a read mode.
fn way(words: Words, view: &View, mode: ReadMode, on: &Callback<Msg>) -> Html {
    let chosen = view.frame.reads == mode;
    let disabled = mode == ReadMode::Lease && !view.frame.rules.check_quorum;
    let command = Command::Act(Action::Reads { mode });
    html! {
        <li key={mode.name()}>
            <button aria-pressed={chosen.to_string()} {disabled} title={command.to_string()} translate="no"
                onclick={send(on, Msg::Run(command))}>{ mode.name() }</button>
            <p>{ words.safety.how(mode) }</p>
        </li>
    }
}
