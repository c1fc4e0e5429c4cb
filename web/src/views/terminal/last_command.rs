//! The line below a slide's picture: your last command and its answer.

use super::{CardProps, TerminalsProps, line::has_table};
use crate::ui::prose::in_order;
use model::{
    present::last_command::LastCommand,
    state::lab::terminal::scrollback::{Block, FIRST},
};
use yew::prelude::*;

/// `current` are the blocks that the card has.
pub(super) fn line(props: &CardProps, current: &[Block]) -> Html {
    let TerminalsProps { words, back, playhead, .. } = &props.terminals;
    let running = props.terminals.running(FIRST);
    let Some(last) = LastCommand::new(back, current, &running, *playhead) else {
        return match &props.quoted {
            Some(quoted) => {
                html! { <p class="request" translate="no"><code>{ in_order(quoted) }</code></p> }
            }
            None => html! { <p class="request invitation">{ words.terminal.on_slide }</p> },
        };
    };

    let printed = Vec::from_iter(last.printed.iter().map(|text| words.engine(text)));
    // a table can't be read in one line, and a transaction says what to type next
    let needs_card = last.has_links
        || printed.iter().any(|text| has_table(text))
        || props.terminals.awaited(FIRST).is_some();
    let answer = last.in_one_line(&printed);
    html! {
        // the card's log is for screen readers
        <p class={classes!("request", needs_card.then_some("needs-card"))} translate="no" aria-hidden="true">
            <code>{ in_order(&last.command) }</code>
            if !answer.is_empty() {
                { " → " }<samp class={last.is_error.then_some("error")}>{ answer }</samp>
            } else if last.is_running {
                { " …" }
            }
        </p>
    }
}
