//! The pane with the terminals. The first is the card made large. Each has a welcome text, its lines, the commands that are still running, and a prompt.

use super::{CardProps, log, prompt::Prompt};
use crate::{
    browser::dom,
    ui::{icon, send, set, translatable, use_element},
};
use model::{
    state::{
        lab::terminal::scrollback::{FIRST, Line, TERMINALS_MAX, TerminalId},
        msg::Msg,
    },
    text::Words,
};
use std::rc::Rc;
use yew::prelude::*;

/// All terminals that are open.
#[component]
pub fn Terminals(card: &CardProps) -> Html {
    let props = &card.terminals;
    let text = &props.words.terminal;
    let each = props.open.iter().map(|number| {
        html! { <Terminal key={*number} number={*number} card={card.clone()} /> }
    });
    translatable(html! {
        <div class="terminals" role="group" aria-label={text.all}>
            { for each }
            <div class="tools">
                <button class="another icon quiet" aria-label={text.open} title={text.open}
                    disabled={props.open.len() >= TERMINALS_MAX}
                    onclick={send(&props.on, Msg::OpenTerminal)}>{ icon::plus() }</button>
                <Maximize words={props.words} />
            </div>
        </div>
    })
}

#[derive(Properties, PartialEq)]
struct TerminalProps {
    number: TerminalId,
    card: CardProps,
}

/// One terminal.
#[component]
fn Terminal(TerminalProps { number, card }: &TerminalProps) -> Html {
    let props = &card.terminals;
    let (words, number) = (props.words, *number);
    let text = &words.terminal;
    let lines: Vec<&Rc<Line>> = props.back.lines_of(number).collect();
    let running = props.running(number);
    let log = use_element((lines.last().map(|line| line.id), running.len()), |log, _| {
        log::show_newest(&log, log::COMMAND, 0);
    });
    let name = if number == FIRST { text.name.into() } else { text.numbered(number + 1) };
    translatable(html! {
        <section class="terminal" id={(number == FIRST).then_some("terminal")} aria-label={name.clone()}>
            if number != FIRST {
                <header>
                    <span>{ name }</span>
                    { icon::button(text.close, icon::cross(), send(&props.on, Msg::CloseTerminal(number))) }
                </header>
            }
            <div class="lines" ref={log} role="log" aria-label={text.log} tabindex="0">
                <div class="said-so-far">
                    if number != FIRST {
                        <p class="beside">{ text.beside }</p>
                    } else if lines.is_empty() {
                        { welcome(words, &props.on) }
                    }
                    { log::lines(props, number, &lines) }
                </div>
            </div>
            if number == FIRST {
                { card.prompt() }{ card.composer.clone() }
            } else {
                <Prompt back={props.back.clone()} {words} terminal={number}
                    newest={running.last().copied()} awaited={props.awaited(number)}
                    complete={props.complete.clone()} on={props.on.clone()} />
            }
        </section>
    })
}

#[derive(Properties, PartialEq)]
struct MaximizeProps {
    words: Words,
}

/// The button that gives the terminals the whole page, because etcdctl's tables are wide.
#[component]
fn Maximize(props: &MaximizeProps) -> Html {
    let text = &props.words.terminal;
    let is_whole = use_state(|| false);
    use_effect_with(*is_whole, |is_whole| {
        dom::mark_root("data-terminal", is_whole.then_some("whole"));
        || dom::mark_root("data-terminal", None)
    });

    let label = if *is_whole { text.less_room } else { text.whole_room };
    translatable(html! {
        <button class="whole icon quiet" aria-label={label} title={label} onclick={set(&is_whole, !*is_whole)}>
            { if *is_whole { icon::shrink() } else { icon::expand() } }
        </button>
    })
}

fn welcome(words: Words, on: &Callback<Msg>) -> Html {
    let examples = EXAMPLES.iter().map(|example| {
        let onclick = send(on, Msg::RunLine(FIRST, example.to_string()));
        html! { <li><button {onclick}><code translate="no">{ *example }</code></button></li> }
    });
    html! {
        <div class="welcome">
            <p>{ words.terminal.welcome }</p>
            <ul>{ for examples }</ul>
        </div>
    }
}

/// Commands to try; a click runs them.
const EXAMPLES: [&str; 9] = [
    "put greeting hello",
    "get greeting",
    "watch greeting",
    "get --prefix \"\" --write-out=json",
    "crash leader",
    "run until leader",
    "partition n1 n2 | n3 n4 n5",
    "heal",
    "help",
];
