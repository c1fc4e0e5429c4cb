//! The Programs panel: two versions of a program in Go with their running lines, and what each believes beside what etcd holds.

use super::{PanelProps, Seen};
use crate::{
    browser::loaded,
    ui::{send, translatable},
};
use engine::{
    etcd::etcdctl::example::{Example, Recipe, Side},
    lab::insight::programs,
};
use model::{
    present::tools::programs::{CodeLine, ProgramsView, code},
    state::{
        lab::terminal::scrollback::FIRST,
        msg::Msg,
        ui::options::{Choice, Options},
    },
    text::Words,
};
use yew::prelude::*;

pub(super) fn answer(context: &Seen) -> String {
    let (text, all) = (&context.words.programs, programs::all(context.timeline.world()));
    match all.iter().find(|it| it.fails) {
        Some(it) => text.mistaken(it.client, &letter(it.example)),
        None => {
            if all.is_empty() {
                text.none.into()
            } else {
                text.agree.into()
            }
        }
    }
}

#[component]
pub(super) fn ProgramsPanel(props: &PanelProps<ProgramsView>) -> Html {
    let PanelProps { words, view, options, go, on } = props;
    let (text, files) = (&words.programs, use_state(String::new));
    let setter = files.setter();
    use_effect_with((), |()| {
        wasm_bindgen_futures::spawn_local(async move {
            setter.set(loaded::text("programs.txt").await.unwrap_or_default());
        });
    });

    let recipes = Recipe::ALL.map(|recipe| {
        let choice = Choice { at: Some(recipe as i64), ..Choice::default() };
        let onclick = send(go, Options { choice, ..options.clone() });
        html! { <button aria-pressed={(recipe == view.recipe).to_string()} {onclick}>{ text.name(recipe) }</button> }
    });
    let steps = [text.set_up, text.fault(view.recipe)].into_iter().zip(&view.commands);
    let steps = steps.map(|(label, line)| {
        html! { <button class="free" onclick={send(on, Msg::RunLine(FIRST, line.clone()))}>{ label }</button> }
    });
    let whole = send(go, Options { tables: !options.tables, ..options.clone() });
    let shown =
        [Side::A, Side::B].into_iter().filter(|side| options.version.is_none_or(|it| it == *side));
    let sides = shown.map(|side| version(*words, view, side, &files));
    let versions = [Side::A, Side::B].map(|side| {
        let onclick = send(go, Options { version: Some(side), ..options.clone() });
        let name = text.program(&letter(Example { recipe: view.recipe, side }));
        html! { <button aria-pressed={(options.version == Some(side)).to_string()} {onclick}>{ name }</button> }
    });
    translatable(html! {
        <div class={classes!("programs", options.tables.then_some("whole"))}>
            { for sides }
            { beliefs(*words, view, Side::Caller) }
            <p class="ways">
                if options.version.is_some() { <span class="switch">{ for versions }</span> }
                <span class="switch free">{ for recipes }</span>
                { for steps }
                <button class="quiet all-lines" aria-pressed={options.tables.to_string()} onclick={whole}>{ text.all_lines }</button>
            </p>
        </div>
    })
}

/// One version: its name, its code, and its running copies.
fn version(words: Words, view: &ProgramsView, side: Side, files: &str) -> Html {
    let example = Example { recipe: view.recipe, side };
    let (wrong, right) = words.programs.verdict(view.recipe);
    let lines = code(files, example, &view.running).into_iter().map(|line| {
        let CodeLine { text, differs, is_main, is_deciding, clients } = line;
        let class = classes!(
            is_deciding.then_some("deciding"),
            differs.then_some("differs"),
            is_main.then_some("main"),
            (!clients.is_empty()).then_some("here")
        );
        html! { <li {class}><code>{ text }</code><small>{ clients }</small></li> }
    });
    html! {
        <section>
            <h3>
                { words.programs.program(&letter(example)) }
                <small class="judged">{ if example.is_wrong() { wrong } else { right } }</small>
            </h3>
            <ol translate="no">{ lines.collect::<Html>() }</ol>
            { beliefs(words, view, side) }
        </section>
    }
}

fn beliefs(words: Words, view: &ProgramsView, side: Side) -> Html {
    let text = &words.programs;
    let rows = view.running.iter().filter(|it| it.example.side == side).map(|it| {
        let who = if side == Side::Caller { text.caller(it.client) } else { text.believes(it.client) };
        html! {
            <li class={it.fails.then_some("fails")}>
                <p><small>{ who }<em>{ words.engine(&it.note) }</em></small>{ words.engine(&it.believes) }</p>
                <b>{ if it.fails { "≠" } else { "" } }</b>
                <p><small>{ text.holds }</small>{ words.engine(&it.holds) }</p>
            </li>
        }
    });
    html! { <ul class="beliefs">{ rows.collect::<Html>() }</ul> }
}

fn letter(example: Example) -> String {
    example.side_name().to_ascii_uppercase()
}
