//! The editor of a demo: its steps with their ticks, and the open one's caption, notes and view.

use crate::{
    browser::{dom, focus},
    ui::{
        icon,
        menu::{Group, Item, Menu},
        send, translatable,
    },
};
use engine::base::MachineId;
use model::{
    present::entry::short,
    state::{
        State,
        editor::DeckMsg,
        export::ExportMsg,
        guide::deck::{CAPTION_MAX, Deck, Slide},
        lab::Selection,
        msg::{LessonMsg, Msg},
        ui::level::{Level, Part},
    },
    text::Words,
};
use std::ops::RangeInclusive;
use std::{collections::BTreeSet, rc::Rc};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// How many characters of a command tell its line from the others.
const COMMAND_MAX: usize = 32;

#[derive(Properties, PartialEq)]
struct EditorProps {
    words: Words,
    deck: Rc<Deck>,
    /// The slide on the stage.
    open: usize,
    members: Vec<MachineId>,
    on: Callback<Msg>,
}

pub fn editor(words: Words, state: &State, on: &Callback<Msg>) -> Html {
    let deck = state.guide.reading().and_then(|reading| reading.deck.clone());
    let Some((deck, open)) = deck.zip(state.open_slide()) else { return Html::default() };
    let members = Vec::from_iter(state.lab.timeline().world().machines().map(|it| it.id));
    html! { <Editor {words} {deck} {open} {members} {on} /> }
}

#[component]
fn Editor(props: &EditorProps) -> Html {
    let EditorProps { words, deck, open, on, .. } = props;
    let text = &words.deck;
    let unfolded = use_state(BTreeSet::<usize>::new);
    use_effect_with(*open, |_| {
        if let Some(card) = dom::find(".slide-list .open") {
            dom::reveal(&card);
        }
    });

    let mut rows = Vec::new();
    let mut first = 0;
    for group in deck.slides.split_inclusive(|slide| !slide.is_folded) {
        let last = first + group.len() - 1;
        let is_listed = |at: &usize| unfolded.contains(&last) || deck.slides[*at].is_shown;
        rows.extend((first..last).filter(is_listed).map(|at| row(props, at..=at, None)));

        let toggled = &*unfolded ^ &BTreeSet::from([last]);
        let setter = unfolded.setter();
        let fold = html! {
            <button class="fold" aria-expanded={unfolded.contains(&last).to_string()} onclick={move |_| setter.set(toggled.clone())}>
                { text.steps(group.len()) }{ icon::chevron() }
            </button>
        };
        rows.push(row(props, first..=last, (first < last).then_some(fold)));
        first = last + 1;
    }

    translatable(html! {
        <section class="lesson editor" aria-label={text.make}>
            <div class="lesson-page">
                <header class="where">
                    <span>{ text.place(deck.shown().count()) }</span>
                    { icon::button(text.close, icon::cross(), send(on, Msg::Lesson(LessonMsg::Leave))) }
                </header>
                { field(Field::Title, &deck.title, props) }
                <p class="ticks">{ text.ticks }</p>
                <ol class="slide-list" tabindex="-1">{ for rows }</ol>
            </div>
            <nav class="turn">
                <button class="present primary" onclick={send(on, Msg::Deck(DeckMsg::Present))}>{ text.present }</button>
                { share_menu(*words, on) }
            </nav>
        </section>
    })
}

/// The line of the last of these slides, which the others lead up to.
fn row(props: &EditorProps, group: RangeInclusive<usize>, fold: Option<Html>) -> Html {
    let EditorProps { deck, open, on, .. } = props;
    let at = *group.end();
    let slide = &deck.slides[at];
    let command = deck.slides[group].iter().flat_map(Slide::commands).next();
    let toggle = Msg::Deck(DeckMsg::Toggle(at));
    let click = if slide.is_shown { Msg::Deck(DeckMsg::Open(at)) } else { toggle.clone() };
    let onclick = on.reform(move |_| {
        if click == Msg::Deck(DeckMsg::Open(at)) {
            focus::request(".slide-list .open textarea", focus::When::Always);
        }
        click.clone()
    });
    let class = classes!(
        (at == *open).then_some("open"),
        slide.is_folded.then_some("minor"),
        (!slide.is_shown).then_some("left-out")
    );

    html! {
        <li key={at} {class}>
            <input type="checkbox" aria-label={slide.caption.clone()} checked={slide.is_shown}
                disabled={deck.shown().eq([at])} onchange={send(on, toggle)} />
            if at == *open {
                { card(props, fold) }
            } else {
                <button class="caption" {onclick}>
                    <span>{ &slide.caption }</span>
                    if let Some(command) = command { <code translate="no">{ short(command, COMMAND_MAX) }</code> }
                </button>
                { fold }
            }
        </li>
    }
}

fn card(props: &EditorProps, fold: Option<Html>) -> Html {
    let EditorProps { words, deck, open, members, on } = props;
    let (text, slide) = (&words.deck, &deck.slides[*open]);
    let sight = slide.sight;

    let views = views(*words)
        .map(|(level, name)| (name.to_string(), level == sight.level, Msg::Show(level)));
    let members = members
        .iter()
        .map(|id| (id.to_string(), Some(*id) == sight.member, Msg::Select(Selection::Member(*id))));
    html! {
        <div class="slide-card">
            { field(Field::Caption, &slide.caption, props) }
            { field(Field::Notes, &slide.notes, props) }
            <p class="row">
                { select(text.view, views.collect(), on) }
                if sight.level.has_member() { { select(text.member, members.collect(), on) } }
                <button class="replay" onclick={send(on, Msg::Lesson(LessonMsg::Again))}>{ icon::play() }{ text.play }</button>
                if deck.slides.iter().any(|other| other.sight != sight) {
                    <button class="link" onclick={send(on, Msg::Deck(DeckMsg::SameView))}>{ text.same_view }</button>
                }
                { fold }
            </p>
        </div>
    }
}

fn views(words: Words) -> impl Iterator<Item = (Level, &'static str)> {
    let whole = [
        (Level::Cluster, words.rows.ring),
        (Level::Rows, words.rows.name),
        (Level::Terms, words.rows.logs_alone),
        (Level::Lanes, words.lanes.show),
        (Level::Member, words.rows.inside),
    ];
    whole
        .into_iter()
        .chain(Part::ALL.iter().map(move |part| (Level::Part(*part), words.inspect.part(*part))))
}

/// Each choice has its name, whether it's chosen, and its message.
fn select(label: &'static str, choices: Vec<(String, bool, Msg)>, on: &Callback<Msg>) -> Html {
    // a browser ignores `selected` on an option that the visitor has touched, so the key replaces it
    let options = Vec::from_iter(choices.iter().map(|(name, is_chosen, _)| {
        html! { <option key={format!("{name} {is_chosen}")} selected={*is_chosen}>{ name }</option> }
    }));
    let onchange = on.reform(move |event: Event| {
        let at = event.target_unchecked_into::<web_sys::HtmlSelectElement>().selected_index();
        choices.get(at as usize).map_or(Msg::Refresh, |(.., msg)| msg.clone())
    });
    html! { <select aria-label={label} {onchange}>{ for options }</select> }
}

#[derive(Clone, Copy, PartialEq)]
enum Field {
    Title,
    Caption,
    Notes,
}

/// A text that grows as you type. The styles size it by a hidden copy.
fn field(field: Field, value: &str, EditorProps { words, on, .. }: &EditorProps) -> Html {
    let text = &words.deck;
    let (class, label, edit): (_, _, fn(String) -> DeckMsg) = match field {
        Field::Title => ("deck-title", text.title, DeckMsg::Title),
        Field::Caption => ("slide-caption", text.caption, DeckMsg::Caption),
        Field::Notes => ("slide-notes", text.notes_hint, DeckMsg::Notes),
    };
    let is_one_line = field != Field::Notes;

    let oninput = on.reform(move |event: InputEvent| {
        Msg::Deck(edit(event.target_unchecked_into::<HtmlTextAreaElement>().value()))
    });
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" || event.key() == "Enter" && is_one_line {
            event.prevent_default();
            focus::move_to(".slide-list");
        }
    };
    html! {
        <div class={classes!("growing", class)} data-text={value.to_string()}>
            <textarea rows="1" aria-label={label} placeholder={label} value={value.to_string()}
                maxlength={is_one_line.then(|| CAPTION_MAX.to_string())} {oninput} {onkeydown} />
        </div>
    }
}

fn share_menu(words: Words, on: &Callback<Msg>) -> Html {
    let text = &words.deck;
    let groups = vec![
        Group::new(vec![
            Item::new(on, text.link, Msg::Share),
            Item::new(on, words.page.embed, Msg::Embed),
            Item::new(on, text.embed_playing, Msg::EmbedPlaying),
        ]),
        Group::new(export_items(words, on)),
        Group::new(vec![Item::new(on, text.save, Msg::SaveDemo)]),
    ];
    let face = html! { <>{ text.share }{ icon::chevron() }</> };
    html! { <Menu name="deck" label={text.share} {face} {groups} /> }
}

/// Returns the lines of a menu that save the open lesson or story.
pub fn export_items(words: Words, on: &Callback<Msg>) -> Vec<Item> {
    let text = &words.export;
    vec![
        Item::new(on, text.print, Msg::Export(ExportMsg::Print)).named("print"),
        Item::new(on, text.gif_of_all, Msg::Export(ExportMsg::GifOfAll)).named("gif-of-all"),
        Item::new(on, text.gif_of_step, Msg::Export(ExportMsg::GifOfStep)).named("gif-of-step"),
    ]
}
