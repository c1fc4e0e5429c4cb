//! The visitor's own logs: what happened and the lines that show it, then the lanes and the journal of all members.

use super::{incident_journal, incident_lanes::lanes, verdict::verdict};
use crate::views::learn::Table;
use engine::lab::incident::{Finding, Incident};
use model::{
    state::{
        files::{FilesMsg, IncidentState},
        msg::Msg,
    },
    text::Words,
};
use yew::prelude::*;

/// What every part of the view needs.
#[derive(Clone, Copy)]
pub(super) struct Shown<'a> {
    pub words: Words,
    pub incident: &'a Incident,
    pub ui: &'a IncidentState,
    pub on: &'a Callback<Msg>,
}

impl Shown<'_> {
    /// Returns a callback that changes the look.
    pub fn change<E>(&self, change: impl Fn(&mut IncidentState, E) + 'static) -> Callback<E> {
        let (ui, on) = (self.ui.clone(), self.on.clone());
        Callback::from(move |event| {
            let mut ui = ui.clone();
            change(&mut ui, event);
            on.emit(Msg::Files(FilesMsg::Logs(ui)));
        })
    }

    /// Returns a callback that chooses a line, or closes its rule if that's open. With `moves`, the journal begins at the line.
    pub fn choose(&self, line: usize, moves: bool) -> Callback<MouseEvent> {
        self.change(move |ui, _| {
            ui.is_explained = ui.chosen != line || !ui.is_explained;
            ui.chosen = line;
            if moves {
                ui.from = line;
            }
        })
    }

    /// A list to choose from. `set` gets the index of the chosen name.
    pub fn select(
        &self,
        label: &'static str,
        names: Vec<String>,
        chosen: Option<usize>,
        set: fn(&mut IncidentState, usize),
    ) -> Html {
        let onchange = self.change(move |ui, event: Event| {
            let value = event.target_unchecked_into::<web_sys::HtmlSelectElement>().value();
            set(ui, value.parse().unwrap_or(0));
        });
        let options = names.into_iter().enumerate().map(|(at, name)| {
            html! { <option value={at.to_string()} selected={chosen == Some(at)}>{ name }</option> }
        });
        html! { <select aria-label={label} {onchange}>{ for options }</select> }
    }
}

/// Shows the logs of a cluster.
pub fn incident(words: Words, incident: &Incident, ui: &IncidentState, on: &Callback<Msg>) -> Html {
    let (shown, text) = (Shown { words, incident, ui, on }, &words.files);
    let card =
        |entry: Option<usize>, is_open| Some(Table::get(words)?.card(words, entry?, is_open, on));
    let evidence = |it: &Finding, is_open| {
        html! { <>{ incident_journal::list(shown, &it.evidence, true) }{ card(incident.entry_of(it), is_open) }</> }
    };
    let others = incident.findings.iter().skip(1).map(|finding| {
        html! { <><p>{ words.engine(&finding.sentence) }</p>{ evidence(finding, false) }</> }
    });
    let stray = || card(incident.stray.as_ref().map(|(_, entry)| *entry), true);
    html! {
        <section class="incident">
            { verdict(words, &incident.verdict(), "verdict", Html::default()) }
            { incident.findings.first().map(|it| evidence(it, true)).or_else(stray) }
            if others.len() > 0 {
                <details><summary>{ text.more_findings(others.len()) }</summary>{ for others }</details>
            }
            { lanes(shown) }
            <p class="remark">{ text.clocks }</p>
            { incident_journal::journal(shown) }
        </section>
    }
}
