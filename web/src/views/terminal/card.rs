//! What is in the client's card: the first terminal's prompt, the composer, and your last command with its answer.

use super::{TerminalsProps, last_command, line::has_table, log, prompt::Prompt};
use crate::{
    browser::{self, dom},
    ui::{icon, send, translatable, use_element},
};
use model::state::{
    lab::terminal::scrollback::FIRST,
    msg::{GestureMsg, Msg},
    ui::draft::Draft,
};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

#[derive(Clone, Properties, PartialEq)]
pub struct CardProps {
    pub terminals: TerminalsProps,
    /// The command that the empty prompt offers.
    pub suggestion: Option<String>,
    /// A story's command, which the prompt shows instead.
    pub quoted: Option<String>,
    /// The suggestion, if it comes from a close-up or a rehearsal.
    pub advised: Option<String>,
    pub draft: Draft,
    /// False while they belong to a story or a lesson, whose result they would give away.
    pub shows_answers: bool,
    /// In a small window, the composer only takes its room if you ask for it.
    pub is_unfolded: bool,
    /// A slide only shows the last command, in one line, until you type or point at it.
    pub is_on_slide: bool,
    pub composer: Option<Html>,
}

impl CardProps {
    pub(super) fn prompt(&self) -> Html {
        let TerminalsProps { words, back, complete, on, .. } = &self.terminals;
        html! {
            <Prompt back={back.clone()} words={*words} terminal={FIRST} newest={self.terminals.running(FIRST).last().copied()}
                suggestion={self.suggestion.clone()} quoted={self.quoted.clone()} awaited={self.terminals.awaited(FIRST)}
                draft={self.draft.clone()} advised={self.advised.clone()} {complete} {on} />
        }
    }
}

#[component]
pub fn Card(props: &CardProps) -> Html {
    let TerminalsProps { words, back, on, .. } = &props.terminals;
    let running = props.terminals.running(FIRST);
    let current = if props.shows_answers { back.current(&running) } else { Vec::new() };
    let lines = Vec::from_iter(
        current.iter().flat_map(|block| back.lines_of(FIRST).filter(|line| line.block == *block)),
    );
    let toggle = send(on, Msg::Gesture(GestureMsg::ShowOptions(!props.is_unfolded)));

    let needs_room = props.shows_answers && back.batch().len() > 1
        || lines.iter().any(|line| has_table(&line.text));

    let newest = lines.last().map(|line| Rc::clone(line));
    let answers = use_element((newest, running.len()), |answers, (newest, _)| {
        show_answer(&answers);
        if newest.is_some() && !is_reader_elsewhere(&answers) {
            dom::reveal(&answers);
        }
    });
    use_effect_with(answers.clone(), |answers| {
        let resized = answers.clone();
        let observer = browser::watch(answers, move |_, _| {
            if let Some(answers) = resized.cast() {
                show_answer(&answers);
            }
        });
        move || drop(observer)
    });

    translatable(html! {
        <>
            if props.is_on_slide { { last_command::line(props, &current) } }
            { props.prompt() }
            if let Some(composer) = props.composer.clone() {
                <button class="quiet icon unfold" aria-label={words.play.compose} title={words.play.compose}
                    aria-expanded={props.is_unfolded.to_string()} onclick={toggle}>{ icon::chevron() }</button>
                { composer }
            }
            <div class={classes!("lines", lines.is_empty().then_some("unused"))} ref={answers} role="log"
                aria-label={words.terminal.log} tabindex={(!lines.is_empty()).then_some("0")}>
                if props.shows_answers { { log::lines(&props.terminals, FIRST, &lines) } }
                if needs_room && running.is_empty() {
                    <div class="line see-all">
                        <button onclick={send(on, Msg::ToggleTerminal)}>{ words.terminal.see_all }</button>
                    </div>
                }
            </div>
        </>
    })
}

/// Scrolls to the newest answer. The last command is pinned to the edge, unless it would take most of the room.
fn show_answer(answers: &Element) {
    let height = log::last(answers, log::COMMAND).map_or(0, |command| command.client_height());
    // both heights are rounded
    let is_pinned = 2 * (height - 1) <= answers.client_height();
    let _ = answers.toggle_attribute_with_force("data-pinned", is_pinned);

    // a command that has printed nothing is below the answer
    let newest = log::last(answers, &format!("{ANSWER}, {}", log::COMMAND));
    let is_above = newest != log::last(answers, log::COMMAND);
    log::show_newest(answers, ANSWER, if is_pinned && is_above { height } else { 0 });
}

/// The places at which an answer begins. A long one is read from there.
const ANSWER: &str =
    ":is(.command, .echo):not(.running) + :is(.output, .error, .found), .stderr, .pending";

/// Returns true in an article whose reader has left this card. Its answers mustn't pull them back.
fn is_reader_elsewhere(answers: &web_sys::Element) -> bool {
    let closest = |selector| answers.closest(selector).ok().flatten();
    closest(".article").is_some()
        && !closest(".in-use .work").is_some_and(|it| dom::is_in_sight(&it))
}
