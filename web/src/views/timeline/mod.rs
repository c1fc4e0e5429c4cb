//! The bar at the bottom: play and pause, the steps, the time slider, the speed, and the terminal's switch.

mod scrubber;
mod trail;
mod tree;

pub use scrubber::ticks;
pub use trail::Trail;
pub use tree::{name, tree};

use crate::ui::{
    icon,
    menu::{Group, Item, Menu},
    send, translatable,
};
use account::steps::Step;
use engine::{
    base::Time,
    lab::script::{Command, WhatIf},
    sim::MomentId,
};
use figures::text::{Span, span};
use model::{
    state::{
        lab::clock::{
            playback::{LISTED_SPEEDS, PauseWhen, Playback, SPEEDS, Speed},
            wait::Wait,
        },
        msg::{GestureMsg, Msg},
        ui::panes::Width,
    },
    text::Words,
};
use scrubber::Scrubber;
use std::rc::Rc;
use trail::{Crumbs, StepButtons};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct TransportProps {
    pub words: Words,
    pub playback: Playback,
    pub moment: MomentId,
    pub head: MomentId,
    /// The first and the last moment of an open story.
    #[prop_or_default]
    pub zoom: Option<(MomentId, MomentId)>,
    pub now: Time,
    pub ticks: Rc<[Step]>,
    pub trail: Trail,
    pub shows_terminal: bool,
    pub width: Width,
    /// What the clock can skip.
    pub wait: Option<Wait>,
    pub can_undo: bool,

    /// The clause of each breakpoint.
    pub breakpoints: Vec<String>,
    /// In a frame of another page: the link that opens this page in its own window.
    pub way_out: Option<String>,
    pub on: Callback<Msg>,
}

#[component]
pub fn Transport(props: &TransportProps) -> Html {
    let TransportProps { words, moment, head, on, .. } = props;
    let time = &words.time;
    let emit = |msg: Msg| send(on, msg);
    let (word, sign) = match props.playback.playing {
        true => (time.pause, icon::pause()),
        false => (time.play, icon::play()),
    };
    translatable(html! {
        <section class={classes!("transport", props.playback.playing.then_some("playing"))} aria-label={time.title}>
            <button class="play" aria-label={word} title={word} onclick={emit(Msg::Toggle)}>{ sign }</button>
            <StepButtons words={*words} trail={props.trail.clone()} {on} />
            <div class="playbar">
                <Crumbs words={*words} trail={props.trail.clone()} {on} />
                <Scrubber words={*words} moment={*moment} head={*head} zoom={props.zoom} now={props.now}
                    ticks={props.ticks.clone()} {on} />
            </div>
            <span class="when mono" aria-hidden="true" title={time.position(*moment, *head, Span(props.now))}>
                { span(props.now) }
            </span>
            if let Some(wait) = props.wait { { skip(*words, wait, on) } }
            if let Some(way_out) = props.way_out.clone() {
                <a class="way-out" href={way_out} target="_blank" rel="noopener" title={time.way_out}>{ icon::logo() }<span>{ time.way_out }</span></a>
            } else {
                <button class={classes!("quiet", "undo", (!props.can_undo).then_some("unused"))}
                    aria-label={words.play.undo} onclick={emit(Msg::Gesture(GestureMsg::Undo))}>
                    { icon::undo() }<span class="word">{ words.play.undo }</span>
                </button>
                { speeds(props) }
                <div class="switches">
                    <button id="switch-terminal" class="quiet" title={words.page.terminal}
                        aria-pressed={props.shows_terminal.to_string()} onclick={emit(Msg::ToggleTerminal)}>
                        { icon::terminal() }<span class="word">{ words.page.terminal }</span>
                    </button>
                </div>
            }
        </section>
    })
}

/// The menu for the speed and for what pauses the clock.
fn speeds(props: &TransportProps) -> Html {
    let TransportProps { words, on, .. } = props;
    let time = &words.time;
    let name = |speed: &Speed| match speed {
        Speed::Slower(times) => time.slower(*times),
        Speed::Times(1) => time.real.to_string(),
        Speed::Times(times) => time.faster(*times),
        Speed::Max => time.fastest.to_string(),
        Speed::Auto => time.auto.to_string(),
        Speed::EveryStep => time.every_step.to_string(),
    };
    let item = |label: String, is_chosen, msg| Item::new(on, label, msg).chosen(is_chosen);
    let chosen = props.playback.speed;
    let stored = (!LISTED_SPEEDS.contains(&chosen)).then_some(chosen);
    let speeds = LISTED_SPEEDS
        .into_iter()
        .chain(stored)
        .map(|at| item(name(&SPEEDS[at]), at == chosen, Msg::Speed(at)));
    let whens = [
        PauseWhen::Never,
        PauseWhen::LeaderElected,
        PauseWhen::Answered,
        PauseWhen::Crashed,
        PauseWhen::Dropped,
    ];
    let whens = whens.map(|when| {
        let label = time.pause_whens(when).to_string();
        item(label, when == props.playback.pause_when, Msg::PauseWhen(when))
    });
    let breakpoints = props.breakpoints.iter().enumerate().map(|(at, clause)| {
        let off = Msg::Run(Command::WhatIf(WhatIf::BreakpointOff(Some(at))));
        item(time.breakpoint(at + 1), true, off).hint(clause.clone())
    });

    let groups = vec![
        Group::titled(time.speed, speeds.collect()),
        Group::folded(time.pause_when, whens.into()),
        Group::new(breakpoints.collect()),
    ];

    let label = name(&props.playback.chosen());
    let face =
        html! { <>{ icon::clock() }<span class="word">{ &label }</span>{ icon::chevron() }</> };
    html! {
        <div class="speeds">
            <Menu name="speed" {label} {face} {groups} />
        </div>
    }
}

/// The button that skips the time in which only timers run.
pub fn skip(words: Words, wait: Wait, on: &Callback<Msg>) -> Html {
    let (label, class) = match wait {
        Wait::Election => (words.play.to_election, None),
        Wait::Timeout(_) => (words.play.to_timeout, Some("to-timeout")),
        Wait::Reconnection => (words.play.to_reconnection, None),
        Wait::Expiry(_) => (words.play.to_expiry, None),
    };
    html! { <button class={classes!("skip-wait", class)} onclick={send(on, Msg::Gesture(GestureMsg::Skip(wait)))}>{ label }</button> }
}

/// Returns the `translate` attribute for that.
pub fn step_translate(step: &Step) -> Option<&'static str> {
    step.kind.command().map(|_| "no")
}
