//! The second stage, the names of both runs, and their first difference.

use crate::{
    browser::measure,
    ui::{icon, send},
    views::{
        pictures::{pace::Playing, player::Player, stage::other_ring},
        timeline::name,
    },
};
use engine::{
    base::NOWHERE,
    lab::{
        insight::difference::Difference,
        script::{Command, WhatIf},
    },
};
use figures::{options::Options, read::disks::Disks, text::Span};
use model::{
    explain,
    present::branches::TwinView,
    state::{msg::Msg, stage::Stage},
    text::Words,
};
use yew::prelude::*;

pub(super) fn beside(
    words: Words,
    twin: &TwinView,
    Stage { lab, ui, .. }: &Stage,
    on: &Callback<Msg>,
) -> Html {
    let text = &words.what_if;
    let picture = lab.session.twin.as_ref().map(|run| {
        // the second stage has the same room as the first, so the members sit in the same places
        let size = (ui.room.width as i32, ui.room.height as i32);
        let options = Options::new(words.pictures(), measure::theme());
        let scene = other_ring(&run.timeline, &twin.frame, size, &options, &mut Disks::default());
        let Playing { scene, pace, timing, .. } = Playing::new(scene, lab);
        html! { <Player {scene} name={words.stage.title} {pace} {timing} /> }
    });
    let end = send(on, Msg::Run(Command::WhatIf(WhatIf::Compare(None))));
    let caption = |side: usize| {
        let has_it = twin.difference.as_ref().is_some_and(|first| first.side == side);
        html! { <>if has_it { <i class="parting"></i> }<span class="run-name">{ name(words, &twin.names[side]) }</span></> }
    };
    html! {
        <>
            <p class="side first">{ caption(0) }</p>
            <p class="side second">
                { caption(1) }
                { icon::button(text.end_comparison, icon::cross(), end) }
            </p>
            <div class="stage twin" inert=true><div class="canvas">{ picture }</div></div>
            <div class="difference">
                if let Some(first) = &twin.difference {
                    { difference(words, first, on) }
                } else {
                    <p>{ text.alike(Span(twin.compared_until)) }</p>
                }
            </div>
        </>
    }
}

fn difference(words: Words, first: &Difference, on: &Callback<Msg>) -> Html {
    let (member, rule) = explain::rule_of_difference(first);
    let (text, rule) = (&words.what_if, words.rule(rule));
    html! {
        <>
            <p>
                <button class="quiet small" onclick={send(on, Msg::SeekTime(first.at))}>
                    <i class="parting"></i>{ text.first_difference(Span(first.at)) }
                </button>
                { text.only_in[first.side] }
            </p>
            <p>
                <b>if member != NOWHERE { { format!("{member}: ") } }{ rule.title }</b>
                <br /><span class="aside">{ rule.rule }</span>
            </p>
        </>
    }
}
