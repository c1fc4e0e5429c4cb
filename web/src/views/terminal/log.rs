//! Commands with their answers, as the card and the terminals show them.

use super::{edit::Completion, line::LineRow};
use crate::ui::{prose::in_order, send};
use model::{
    state::{
        lab::terminal::scrollback::{Awaited, Block, Line, Owed, Scrollback, TerminalId, TxnPart},
        msg::Msg,
    },
    text::Words,
};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The properties of the terminals.
#[derive(Clone, Properties, PartialEq)]
pub struct TerminalsProps {
    /// The page's language.
    pub words: Words,
    /// The open terminals.
    pub open: Vec<TerminalId>,
    /// All lines so far.
    pub back: Scrollback,
    /// The answers being waited for.
    #[prop_or_default]
    pub pending: Vec<Owed>,
    /// True while virtual time is paused, so that answers don't come by themselves.
    #[prop_or_default]
    pub paused: bool,
    /// The playhead's moment, if it's in the past.
    #[prop_or_default]
    pub playhead: Option<u32>,
    /// Returns the possible completions of this text.
    pub complete: Callback<String, Completion>,
    pub on: Callback<Msg>,
}

impl TerminalsProps {
    pub(super) fn running(&self, terminal: TerminalId) -> Vec<Block> {
        self.pending.iter().map(|owed| owed.block).filter(|it| it.terminal == terminal).collect()
    }

    pub(super) fn awaited(&self, terminal: TerminalId) -> Option<Awaited> {
        self.pending.iter().rev().filter(|it| it.block.terminal == terminal).find_map(|it| it.reads)
    }
}

/// These lines of a terminal, and what each running command waits for.
pub(super) fn lines(props: &TerminalsProps, terminal: TerminalId, lines: &[&Rc<Line>]) -> Html {
    let pending = props.pending.iter().filter(|owed| owed.block.terminal == terminal);
    let mut request_moment = None;
    let rows = lines.iter().enumerate().map(|(at, line)| {
        if line.id == line.block.line {
            request_moment = if line.has_path { line.moment } else { None };
        }
        let later = line.moment.zip(props.playhead).is_some_and(|(of, now)| of > now);
        let ends = lines.get(at + 1).is_none_or(|next| next.block != line.block);
        let runs = pending.clone().any(|owed| owed.block == line.block);
        let owed = pending.clone().filter(|owed| ends && owed.block == line.block);
        let is_late = at > 0 && lines[at - 1].block.line > line.block.line;
        html! {
            <key={line.id}>
                if is_late { <p class="note">{ props.words.terminal.answered_late }</p> }
                <LineRow line={(*line).clone()} words={props.words} {request_moment} {later} {runs} on={props.on.clone()} />
                { for owed.map(|owed| waiting(props, owed)) }
            </>
        }
    });

    let cleared = pending.clone().filter(|owed| !props.back.has(owed.block));
    html! {
        <>
            // the rows are keyed, so they need their own parent: otherwise Yew would rebuild all of them for each new row
            <div class="rows">{ for rows }</div>
            { for cleared.map(|owed| waiting(props, owed)) }
        </>
    }
}

pub(super) const COMMAND: &str = ".command, .echo";

/// Returns the last element that matches a selector.
pub(super) fn last(log: &Element, selector: &str) -> Option<Element> {
    let all = log.query_selector_all(selector).ok()?;
    all.item(all.length().checked_sub(1)?).map(JsCast::unchecked_into)
}

/// Scrolls to the end, but not so far that the last element that matches a selector begins within the top margin.
pub(super) fn show_newest(log: &Element, selector: &str, margin_px: i32) {
    log.set_scroll_top(log.scroll_height());
    let Some(last) = last(log, selector) else { return };

    let top = |element: &Element| element.get_bounding_client_rect().top();
    log.scroll_by_with_x_and_y(0.0, (top(&last) - top(log) - f64::from(margin_px)).min(0.0));
}

/// A command that is still running.
fn waiting(props: &TerminalsProps, owed: &Owed) -> Html {
    let text = &props.words.terminal;
    let (paused, block) = (props.paused, owed.block);
    let whom = match (owed.load, owed.member, paused) {
        _ if let Some(awaited) = owed.reads => match awaited {
            Awaited::Txn(TxnPart::Compares) => text.reads_compares.to_string(),
            Awaited::Txn(TxnPart::Success) => text.reads_success.to_string(),
            Awaited::Txn(TxnPart::Failure) => text.reads_failure.to_string(),
            Awaited::Password => text.reads_password.to_string(),
        },
        _ if owed.has_turn == Some(true) => text.has_turn.to_string(),
        _ if owed.has_turn == Some(false) => text.waits_for_turn.to_string(),
        _ if owed.keeps_running => text.keeps_running.to_string(),
        (Some((sent, all)), _, _) => text.loading(sent, all),
        (None, Some(member), false) => text.waiting(member),
        (None, Some(member), true) => text.waiting_paused(member),
        (None, None, false) => text.connecting.to_string(),
        (None, None, true) => text.connecting_paused.to_string(),
    };
    let left = owed.left.as_ref().map(|(left, room)| match room {
        Some(room) => text.gives_up_at(left, room),
        None => text.gives_up(left),
    });
    html! {
        <div class="line pending" aria-live={if owed.reads.is_some() { "polite" } else { "off" }}>
            <span class={classes!("dots", paused.then_some("still"))} aria-hidden="true">
                { "…" }
            </span>
            <span>{ whom }</span>
            <span class="left">{ left }</span>
            if !owed.then.is_empty() {
                <span class="then">{ text.then }{ " " }<code translate="no">{ in_order(&owed.then.join("; ")) }</code></span>
            }
            if !owed.keeps_running {
                <button class="answer" onclick={send(&props.on, Msg::ToAnswer(block))}>
                    { text.to_the_answer }
                </button>
            }
            <button class="cancel" onclick={send(&props.on, Msg::Cancel(block))}>
                { if owed.keeps_running && owed.reads.is_none() { text.end } else { text.cancel } }
            </button>
        </div>
    }
}
