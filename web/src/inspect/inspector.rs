//! The frame around the panels: the selected member, the list of panels with their answers, and controls that several panels have.

use super::{About, Answer, GROUPS, Panel, TABS, Tab};
use crate::{
    msg::{Msg, Selection},
    present::{
        frame::Role,
        inspect::{Header, Options},
        scrollback::FIRST,
    },
    stage::member::term_class,
    text::Words,
    ui::{
        pager::{PagerButton, pager},
        send,
        tabs::{Tabs, tab_id},
    },
};
use engine::{
    base::{Index, MachineId},
    script::{Clause, Command, WhatIf},
};
use std::ops::RangeInclusive;
use yew::prelude::*;

/// The inspector's properties.
#[derive(Properties, PartialEq)]
pub struct InspectorProps {
    /// The page's language.
    pub words: Words,
    /// The member that is shown, or `None` before one is chosen.
    pub header: Option<Header>,
    /// The tab that `panel` belongs to.
    pub tab: Tab,
    pub panel: Option<Panel>,
    /// What the visitor has chosen within the panels.
    pub options: Options,
    /// The first line of each panel, in the order of [`TABS`].
    pub answers: Vec<Option<Answer>>,
    /// The members to choose from.
    pub members: Vec<MachineId>,
    /// Changes the options.
    pub go: Callback<Options>,
    pub on: Callback<Msg>,
}

/// The prefix of the tabs' IDs.
const TAB: &str = "inspect-tab";
const PANEL: &str = "inspect-panel";

/// Returns the ID of the tab whose panel shows this term of the glossary.
pub fn tab_about(term: &str) -> Option<String> {
    let at = TABS.iter().position(|(_, terms)| terms.split(' ').any(|one| one == term))?;
    Some(tab_id(TAB, at))
}

/// The inspector.
#[component]
pub fn Inspector(props: &InspectorProps) -> Html {
    let InspectorProps { words, tab, panel, .. } = props;
    let labels = TABS.iter().map(|(tab, _)| words.inspect.tab(*tab).into());
    let labels: Vec<AttrValue> = labels.collect();
    let at = TABS.iter().position(|(one, _)| one == tab).unwrap_or_default();
    html! {
        <section class="inspector" aria-label={words.inspect.name}>
            { header_row(props) }
            <Tabs class="inspect-tabs" name={words.inspect.name} id={TAB} panel={PANEL} {labels}
                around={around(props)} chosen={at} on={props.on.reform(|at: usize| Msg::Inspect(TABS[at].0))} />
            <div class="panel-body" role="tabpanel" id={PANEL}
                aria-labelledby={tab_id(TAB, at)} tabindex="0">
                { first_line(props, at) }
                { match panel {
                    Some(panel) => panel.draw(props),
                    None => html! { <p class="empty">{ words.inspect.nothing }</p> },
                } }
            </div>
        </section>
    }
}

/// The member that is shown, and buttons for the others.
fn header_row(props: &InspectorProps) -> Html {
    let InspectorProps { words, header: Some(header), members, on, .. } = props else {
        return Html::default();
    };
    let Header { id, member, role, term } = header;
    let others = members.iter().map(|other| {
        let shown = other == id;
        let onclick = send(on, Msg::Select(Selection::Member(*other)));
        html! {
            <button class="quiet small" aria-pressed={shown.to_string()} {onclick}>{ other.to_string() }</button>
        }
    });
    let name = words.stage.role(*role);
    let state =
        if *role == Role::Crashed { name.into() } else { words.inspect.in_term(name, *term) };
    html! {
        <header class={classes!("member-head", term_class(*term))}>
            <h2 title={format!("{member:x}")} data-verbatim="title">{ id.to_string() }</h2>
            <span class={classes!("role", (*role == Role::Crashed).then_some("down"))}>{ state }</span>
            <nav aria-label={words.answers.others} translate="no">{ for others }</nav>
        </header>
    }
}

/// Returns what is around each tab: the name of its group, if it's the first one, and the panel's first line.
fn around(props: &InspectorProps) -> Vec<[Html; 2]> {
    let text = &props.words.answers;
    let around = TABS.iter().zip(&props.answers).map(|((tab, _), answer)| {
        let group = GROUPS.iter().position(|first| first == tab).map(|at| {
            html! { <span class="group-name" aria-hidden="true">{ text.groups[at] }</span> }
        });
        let said = answer.as_ref().map(|answer| {
            let class = classes!("said", (!answer.is_urgent).then_some("calm"));
            let translate = (answer.about == About::Command).then_some("no");
            html! { <span {class} {translate} aria-hidden="true">{ &answer.text }</span> }
        });
        [group.unwrap_or_default(), said.unwrap_or_default()]
    });
    around.collect()
}

/// The first line of the open panel, as a sentence about the member.
fn first_line(props: &InspectorProps, at: usize) -> Html {
    let answer = props.answers.get(at).and_then(Option::as_ref);
    let Some((header, answer)) = props.header.as_ref().zip(answer) else { return Html::default() };
    // Why may explain another moment, and then the panel itself says what happened
    if let (Some(Panel::Why(view)), About::Moment(moment)) = (&props.panel, &answer.about)
        && view.moment != *moment
    {
        return Html::default();
    }
    let text = &answer.text;
    match answer.about {
        About::Member => {
            html! { <p class="first-line">{ header.id.to_string() }{ " " }{ text }</p> }
        }
        About::Command => html! { <p class="first-line" translate="no">{ text }</p> },
        About::Cluster | About::Moment(_) => html! { <p class="first-line">{ begun(text) }</p> },
    }
}

/// Capitalizes the beginning of a sentence, unless it's a member's name such as n3.
pub(super) fn begun(said: &str) -> String {
    let mut signs = said.chars();
    match (signs.next(), signs.next()) {
        (Some(_), Some(second)) if second.is_ascii_digit() => said.into(),
        (Some(first), _) => format!("{}{}", first.to_ascii_uppercase(), &said[first.len_utf8()..]),
        (None, _) => String::new(),
    }
}

/// A heading with the switch between picture and table.
pub(super) fn heading(
    words: Words,
    title: &str,
    options: &Options,
    go: &Callback<Options>,
) -> Html {
    html! {
        <div class="part-head">
            <h3>{ title.to_string() }</h3>
            { form(words, options, go) }
        </div>
    }
}

/// The switch between picture and table, without a heading.
pub(super) fn form(words: Words, options: &Options, go: &Callback<Options>) -> Html {
    let tables = options.tables;
    let onclick = send(go, Options { tables: !tables, ..options.clone() });
    let label = if tables { words.inspect.as_picture } else { words.inspect.as_table };
    html! { <button class="quiet" aria-pressed={tables.to_string()} {onclick}>{ label }</button> }
}

/// A command that is typed into the terminal on a click.
pub(super) fn command_button(line: &str, on: &Callback<Msg>) -> Html {
    let onclick = send(on, Msg::Type(FIRST, line.to_string()));
    html! { <button {onclick}><code translate="no">{ line.to_string() }</code></button> }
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

/// Buttons that move a window over a log with a known first and last index. `to` returns the options that make an index the last
/// one shown; `None` means the newest.
pub(super) fn log_window(
    words: Words,
    shown: RangeInclusive<Index>,
    log: RangeInclusive<Index>,
    to: impl Fn(Option<Index>) -> Options,
    go: &Callback<Options>,
) -> Html {
    let ((from, until), (first, last)) = (shown.into_inner(), log.into_inner());
    let older = (from > first).then(|| to(Some((from - 1).max(first))));
    let newer = (until < last).then(|| {
        let next = until + (until + 1 - from);
        to((next < last).then_some(next))
    });
    window(words, words.raft.window(from, until, first, last), older, newer, go)
}
