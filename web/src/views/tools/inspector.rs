//! The frame around a panel, with its name and its member, and controls that several panels have.

use super::{Panel, Tab};
use crate::ui::{
    pager::{PagerButton, pager},
    prose::in_order,
    send, translatable,
};
use account::cluster::frame::Role;
use engine::lab::script::{Clause, Command, WhatIf};
use model::{
    present::tools::inspect::Header,
    state::{
        lab::terminal::scrollback::FIRST,
        msg::Msg,
        ui::{
            level::{Level, Tool},
            options::Options,
        },
    },
    text::Words,
};
use yew::prelude::*;

/// The inspector's properties.
#[derive(Properties, PartialEq)]
pub struct InspectorProps {
    /// The page's language.
    pub words: Words,
    /// The member that the panel is about, if it's named above the panel.
    #[prop_or_default]
    pub header: Option<Header>,
    #[prop_or_default]
    pub member_buttons: Html,
    /// The tab that `panel` belongs to.
    pub tab: Tab,
    pub panel: Option<Panel>,
    /// What the visitor has chosen within the panels.
    pub options: Options,
    /// The panel's answer, unless that is the page's headline.
    #[prop_or_default]
    pub first_line: Option<String>,
    /// A picture above the panel.
    #[prop_or_default]
    pub figure: Html,
    /// Changes the options.
    pub go: Callback<Options>,
    pub on: Callback<Msg>,
}

/// A panel in its frame.
#[component]
pub fn Inspector(props: &InspectorProps) -> Html {
    let InspectorProps { words, header, tab, panel, first_line, on, .. } = props;
    let name =
        if let Tab::Tool(tool) = tab { words.inspect.tool(*tool) } else { words.inspect.why };
    let halves = Tool::MENU.into_iter().find(|all| all.iter().any(|tool| Tab::Tool(*tool) == *tab));
    let half = |tool: &Tool| {
        html! {
            <button data-tool={tool.name()} aria-pressed={(Tab::Tool(*tool) == *tab).to_string()}
                onclick={send(on, Msg::Show(Level::Tool(*tool)))}>{ words.inspect.tool(*tool) }</button>
        }
    };
    let title: Option<Html> =
        halves.filter(|all| all.len() > 1).map(|all| all.iter().map(half).collect());
    translatable(html! {
        <section class={classes!("inspector", halves.map(|_| "tool"))}>
            <header key="head" class="member-head">
                <h2 class={title.is_some().then_some("switch")}>{ title.clone().unwrap_or(Html::from(name)) }</h2>
                { header.as_ref().map(|header| member(*words, header)) }
                { props.member_buttons.clone() }
            </header>
            // with a key, each panel gets an element of its own, which isn't scrolled yet
            <div key={name} class="panel-body" role="region" aria-label={name} tabindex="0">
                if let Some(line) = first_line { <p class="first-line">{ line }</p> }
                { props.figure.clone() }
                { panel.as_ref().map(|panel| panel.draw(props)) }
            </div>
        </section>
    })
}

/// The member's role and term.
fn member(words: Words, Header { role, term }: &Header) -> Html {
    let name = words.stage.role(*role);
    let state =
        if *role == Role::Crashed { name.into() } else { words.inspect.in_term(name, *term) };
    html! { <span class="role">{ state }</span> }
}

/// Capitalizes the beginning of a sentence, unless it's a member's name such as n3.
pub fn begun(sentence: &str) -> String {
    let mut signs = sentence.chars();
    match (signs.next(), signs.next()) {
        (Some(_), Some(second)) if second.is_ascii_digit() => sentence.into(),
        (Some(first), _) => {
            format!("{}{}", first.to_ascii_uppercase(), &sentence[first.len_utf8()..])
        }
        (None, _) => String::new(),
    }
}

/// A list of names that aren't translated. `on` gets the index of the chosen one.
pub(super) fn select(
    id: &'static str,
    label: &'static str,
    names: &[String],
    chosen: &str,
    on: Callback<usize>,
) -> Html {
    let onchange = on.reform(|event: Event| {
        event.target_unchecked_into::<web_sys::HtmlSelectElement>().selected_index().max(0) as usize
    });
    let names = names
        .iter()
        .map(|name| html! { <option translate="no" selected={name == chosen}>{ name }</option> });
    html! { <select {id} aria-label={label} {onchange}>{ for names }</select> }
}

/// A command that is typed into the terminal on a click.
pub(super) fn command_button(line: &str, on: &Callback<Msg>) -> Html {
    let onclick = send(on, Msg::RunLine(FIRST, line.to_string()));
    html! { <button {onclick}><code translate="no">{ in_order(line) }</code></button> }
}

/// A button that sets a breakpoint. Without a clause, it's disabled.
pub(super) fn breakpoint_button(
    label: &'static str,
    clause: Option<Clause>,
    on: &Callback<Msg>,
) -> Html {
    let command = clause.map(|clause| Command::WhatIf(WhatIf::Breakpoint(Some(clause))));
    html! {
        <button class="quiet stop-at" disabled={command.is_none()} title={command.as_ref().map(ToString::to_string)} data-verbatim="title"
            onclick={command.map(|command| send(on, Msg::Run(command)))}>{ label }</button>
    }
}

/// Buttons that move a window. A button without a target is disabled.
pub(super) fn window(
    words: Words,
    label: String,
    older: Option<Options>,
    newer: Option<Options>,
    go: &Callback<Options>,
) -> Html {
    let step = |name: &'static str, target: Option<Options>| PagerButton {
        name,
        on: target.map(|target| send(go, target)),
    };
    let (older, newer) = (step(words.inspect.older, older), step(words.inspect.newer, newer));
    pager(label, older, newer)
}
