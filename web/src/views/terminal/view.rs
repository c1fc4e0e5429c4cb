//! The terminals next to each other. Each has a welcome text, its lines, the commands that are still running, and a prompt.

use super::{edit::Completion, line::LineRow, prompt::Prompt, width::Width};
use crate::{
    browser::dom,
    ui::{icon, send, translatable, use_element},
};
use model::{
    state::{
        lab::scrollback::{FIRST, Line, Owed, Scrollback, TERMINALS_MAX, TerminalId},
        msg::Msg,
    },
    text::Words,
};
use std::rc::Rc;
use wasm_bindgen::JsCast;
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
    /// The command that the empty prompt offers.
    pub suggestion: String,
    /// The text that the first prompt begins with.
    pub draft: String,
    /// Whenever this changes, the suggestion becomes that prompt's text.
    pub fills: u32,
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

/// All terminals that are open.
#[component]
pub fn Terminals(props: &TerminalsProps) -> Html {
    let text = &props.words.terminal;
    let before = use_mut_ref(|| 0);
    use_effect_with(props.open.len(), move |now| {
        // after a terminal is closed, the focus moves to the first one
        if *now < before.replace(*now) {
            dom::focus("#terminal input");
        }
    });
    let each = props.open.iter().map(|number| {
        html! { <Terminal key={*number} number={*number} all={props.clone()} /> }
    });
    translatable(html! {
        <div class="terminals" role="group" aria-label={text.all}>
            { for each }
            <div class="tools">
                <button class="another icon quiet" aria-label={text.open} title={text.open}
                    disabled={props.open.len() >= TERMINALS_MAX}
                    onclick={send(&props.on, Msg::OpenTerminal)}>{ icon::plus() }</button>
                <Width words={props.words} />
            </div>
        </div>
    })
}

#[derive(Properties, PartialEq)]
struct TerminalProps {
    number: TerminalId,
    all: TerminalsProps,
}

/// One terminal.
#[component]
fn Terminal(TerminalProps { number, all: props }: &TerminalProps) -> Html {
    let (words, number) = (props.words, *number);
    let text = &words.terminal;
    let lines: Vec<&Rc<Line>> = props.back.lines_of(number).collect();
    let pending: Vec<&Owed> =
        props.pending.iter().filter(|owed| owed.block.terminal == number).collect();
    let late = props.back.answered_late(number);
    let end = (lines.last().map(|line| line.id), pending.len(), late.len());
    let log = use_element(end, |log, _| show_newest(&log));
    let mut request_moment = None;
    let rows = lines.iter().enumerate().map(|(at, line)| {
        if line.id == line.block.line {
            request_moment = line.moment.filter(|_| line.has_path);
        }
        let later = line.moment.zip(props.playhead).is_some_and(|(of, now)| of > now);
        let ends = lines.get(at + 1).is_none_or(|next| next.block != line.block);
        let runs = pending.iter().any(|owed| owed.block == line.block);
        let owed = pending.iter().filter(|owed| ends && owed.block == line.block);
        html! {
            <key={line.id}>
                <LineRow line={(*line).clone()} {words} {request_moment} {later} {runs}
                    is_late={late.contains(&line.block)} on={props.on.clone()} />
                { for owed.map(|owed| waiting(props, owed, request_moment)) }
            </>
        }
    });
    let cleared = pending.iter().filter(|owed| !props.back.has(owed.block));
    let name = if number == FIRST { text.name.into() } else { text.numbered(number + 1) };
    translatable(html! {
        <section class="terminal" aria-label={name.clone()}>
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
                    // the rows are keyed, so they need their own parent: otherwise Yew would rebuild all of them for each new row
                    <div class="rows">{ for rows }</div>
                    { for cleared.map(|owed| waiting(props, owed, None)) }
                </div>
            </div>
            <Prompt back={props.back.clone()} {words} terminal={number}
                suggestion={(number == FIRST).then(|| props.suggestion.clone())}
                draft={(number == FIRST).then(|| props.draft.clone())} fills={props.fills}
                newest={pending.last().map(|owed| owed.block)}
                complete={props.complete.clone()} on={props.on.clone()} />
        </section>
    })
}

/// Scrolls to the end. If the newest answer is longer than the terminal, it scrolls to that answer's beginning.
fn show_newest(log: &web_sys::Element) {
    log.set_scroll_top(log.scroll_height());
    let commands = log.query_selector_all(".command, .echo, .found");
    let last = commands.ok().and_then(|found| found.item(found.length().checked_sub(1)?));
    let last = last.and_then(|last| last.dyn_into::<web_sys::Element>().ok());
    // a closed terminal shows only a few lines, so it scrolls to a late answer
    let last = log.query_selector(".page:not(.terminal-open) .late").ok().flatten().or(last);
    let top = |element: &web_sys::Element| element.get_bounding_client_rect().top();
    let above = last.map_or(0.0, |last| (top(&last) - top(log)) / dom::scale(log));
    if above < 0.0 {
        log.set_scroll_top(log.scroll_top() + above as i32);
    }
}

fn welcome(words: Words, on: &Callback<Msg>) -> Html {
    let examples = EXAMPLES.iter().map(|example| {
        let onclick = send(on, Msg::Type(FIRST, example.to_string()));
        html! { <li><button {onclick}><code translate="no">{ *example }</code></button></li> }
    });
    html! {
        <div class="welcome">
            <p>{ words.terminal.welcome }</p>
            <ul>{ for examples }</ul>
        </div>
    }
}

/// A command that is still running. `asked` is the moment of its request, if that can be followed.
fn waiting(props: &TerminalsProps, owed: &Owed, request_moment: Option<u32>) -> Html {
    let text = &props.words.terminal;
    let (paused, block) = (props.paused, owed.block);
    let whom = match (owed.load, owed.member, paused) {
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
        <div class="line pending" aria-live="off">
            <span class={classes!("dots", paused.then_some("still"))} aria-hidden="true">
                { "…" }
            </span>
            <span>{ whom }</span>
            <span class="left">{ left }</span>
            if !owed.then.is_empty() {
                <span class="then">{ text.then }{ " " }<code translate="no">{ owed.then.join("; ") }</code></span>
            }
            if paused {
                <button onclick={send(&props.on, Msg::Play)}>{ text.play }</button>
            }
            if !owed.keeps_running {
                <button class="answer" onclick={send(&props.on, Msg::ToAnswer(block))}>
                    { text.to_the_answer }
                </button>
            }
            if let Some(moment) = request_moment {
                <button onclick={send(&props.on, Msg::Follow(moment))}>{ text.why_waits }</button>
            }
            <button class="cancel" onclick={send(&props.on, Msg::Cancel(block))}>
                { if owed.keeps_running { text.end } else { text.cancel } }
            </button>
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
