//! The line below a slide's picture: your last command and its answer.

use super::{CardProps, TerminalsProps, line::has_table};
use crate::ui::prose::in_order;
use model::{
    present::last_command::LastCommand,
    state::lab::terminal::scrollback::{Block, FIRST},
};
use yew::prelude::*;

/// `current` are the blocks that the card has.
pub(super) fn lines(props: &CardProps, current: &[Block]) -> Html {
    let TerminalsProps { words, back, playhead, .. } = &props.terminals;
    let all = LastCommand::all(back, current, &props.terminals.running(FIRST), *playhead);
    html! {
        // screen readers have the card's log
        <div class="last-commands" aria-hidden="true">
            if !all.is_empty() {
                { for all.iter().map(|last| line(props, last)) }
            } else if let Some(quoted) = &props.quoted {
                <p class="request" translate="no"><code>{ in_order(quoted) }</code></p>
            } else {
                <p class="request invitation">{ words.terminal.on_slide }</p>
            }
        </div>
    }
}

fn line(props: &CardProps, last: &LastCommand) -> Html {
    let words = props.terminals.words;
    let printed = Vec::from_iter(last.printed.iter().map(|text| words.engine(text)));
    // a table can't be read in one line, and a transaction says what to type next
    let needs_card = last.has_links
        || last.is_help
        || printed.iter().any(|text| has_table(text))
        || props.terminals.awaited(FIRST).is_some();
    let answer = last.in_one_line(&printed);
    html! {
        <p class={classes!("request", needs_card.then_some("needs-card"))} translate="no">
            <code>{ in_order(&last.command) }</code>
            if !answer.is_empty() {
                { " → " }<samp class={last.is_error.then_some("error")}>{ answer }</samp>
            } else if last.is_running {
                { " …" }
            }
        </p>
    }
}
