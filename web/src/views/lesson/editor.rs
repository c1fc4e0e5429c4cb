//! The editor of a demo: its steps with their checkboxes, and the open one's caption, notes and
//! view.

use crate::{
    browser::{
        dom,
        focus::{self, When},
    },
    ui::{icon, prose::in_order, send, translatable},
};
use account::Part;
use engine::base::MachineId;
use figures::{options::Selection, read::entry::content::short};
use model::{
    state::{
        demo::{
            DeckMsg,
            deck::{Deck, Slide},
        },
        msg::{LessonMsg, Msg},
        stage::Stage,
        ui::level::Level,
    },
    text::Words,
};
use std::{collections::BTreeSet, ops::RangeInclusive, rc::Rc};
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
    /// The one that the stage has opened.
    member: Option<MachineId>,
    on: Callback<Msg>,
}

pub fn editor(words: Words, stage: &Stage, on: &Callback<Msg>) -> Html {
    let deck = stage.lesson_session().and_then(|lesson| lesson.deck.clone());
    let Some((deck, open)) = deck.zip(stage.mode().slide) else { return Html::default() };
    let members = Vec::from_iter(stage.lab.timeline().world().machines().map(|it| it.id));
    html! { <Editor {words} {deck} {open} {members} member={stage.member()} {on} /> }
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

        let is_unfolded = unfolded.contains(&last);
        let fold = Fold { steps: group.len(), last, is_unfolded, unfolded: unfolded.clone() };
        rows.push(row(props, first..=last, (first < last).then_some(fold)));
        first = last + 1;
    }

    translatable(html! {
        <section class="lesson editor" aria-label={text.make}>
            <div class="lesson-page">
                <header class="where">
                    <span role="heading" aria-level="1">{ text.place(if deck.is_empty() { 0 } else { deck.shown().count() }) }</span>
                    { icon::button(text.close, icon::cross(), send(on, Msg::Lesson(LessonMsg::Leave))) }
                </header>
                { field(Field::Title, &deck.title, props) }
                <p class="ticks">{ hint(*words, deck) }</p>
                <ol class="slide-list" tabindex="-1">if !deck.is_empty() { { for rows } }</ol>
            </div>
            <nav class="turn">
                <button class="present primary" onclick={send(on, Msg::Deck(DeckMsg::Present))}>{ text.present }</button>
            </nav>
        </section>
    })
}

/// Says what to do next.
fn hint(words: Words, deck: &Deck) -> &'static str {
    match deck.slides.iter().flat_map(Slide::commands).last() {
        _ if deck.is_empty() => words.deck.empty,
        Some(command) if command.starts_with("lease grant") => words.deck.attach,
        Some(command) if command.contains("--lease=") => words.deck.renew,
        _ => words.deck.ticks,
    }
}

/// The button that lists the steps which lead up to a slide.
#[derive(Clone, PartialEq)]
struct Fold {
    steps: usize,
    last: usize,
    is_unfolded: bool,
    unfolded: UseStateHandle<BTreeSet<usize>>,
}

impl Fold {
    fn button(&self, words: Words) -> Html {
        let Fold { steps, last, is_unfolded, unfolded } = self.clone();
        let onclick = move |_| unfolded.set(&*unfolded ^ &BTreeSet::from([last]));
        html! {
            <button class="fold" aria-expanded={is_unfolded.to_string()} {onclick}>
                { words.deck.steps(steps) }{ icon::chevron() }
            </button>
        }
    }
}

/// A line has only its own values, so a key that's typed in one doesn't draw all others again.
#[derive(Properties, PartialEq)]
struct RowProps {
    words: Words,
    at: usize,
    caption: String,
    command: Option<String>,
    is_shown: bool,
    is_only_slide: bool,
    is_folded: bool,
    fold: Option<Fold>,
    /// The fields of the open slide.
    card: Option<Html>,
    on: Callback<Msg>,
}

/// The line of the last of these slides, which the others lead up to.
fn row(props: &EditorProps, group: RangeInclusive<usize>, fold: Option<Fold>) -> Html {
    let EditorProps { words, deck, open, on, .. } = props;
    let at = *group.end();
    let slide = &deck.slides[at];
    let command = deck.slides[group].iter().flat_map(Slide::commands).last();
    let row = RowProps {
        words: *words,
        at,
        caption: slide.caption.clone(),
        command: slide.wait_command().or(command.map(|command| short(command, COMMAND_MAX))),
        is_shown: slide.is_shown,
        is_only_slide: deck.shown().eq([at]),
        is_folded: slide.is_folded,
        card: (at == *open).then(|| card(props, fold.as_ref().map(|it| it.button(*words)))),
        fold,
        on: on.clone(),
    };
    html! { <Row key={at} ..row /> }
}

#[component]
fn Row(props: &RowProps) -> Html {
    let RowProps { words, caption, command, fold, card, on, .. } = props;
    let RowProps { at, is_shown, is_only_slide, is_folded, .. } = *props;
    let toggle = Msg::Deck(DeckMsg::Toggle(at));
    let click = if is_shown { Msg::Deck(DeckMsg::Open(at)) } else { toggle.clone() };
    let onclick = on.reform(move |_| {
        if is_shown {
            focus::request(".slide-list .open textarea", focus::When::Always);
        }
        click.clone()
    });
    let class = classes!(
        card.is_some().then_some("open"),
        is_folded.then_some("minor"),
        (!is_shown).then_some("left-out")
    );

    translatable(html! {
        <li {class}>
            <input type="checkbox" aria-label={caption.clone()} checked={is_shown}
                disabled={is_only_slide} onchange={send(on, toggle)} />
            if let Some(card) = card {
                { card.clone() }
            } else {
                <button class="caption" {onclick}>
                    <span>{ caption }</span>
                    if let Some(command) = command { <code translate="no">{ in_order(command) }</code> }
                </button>
                { fold.as_ref().map(|fold| fold.button(*words)) }
            }
        </li>
    })
}

fn card(props: &EditorProps, fold: Option<Html>) -> Html {
    let EditorProps { words, deck, open, members, member, on } = props;
    let (text, slide) = (&words.deck, &deck.slides[*open]);
    let viewpoint = slide.viewpoint;

    let views = views(*words)
        .map(|(level, name)| (name.to_string(), level == viewpoint.level, Msg::Show(level)));
    let members = members
        .iter()
        .map(|id| (id.to_string(), Some(*id) == *member, Msg::Select(Selection::Member(*id))));
    html! {
        <div class="slide-card">
            { field(Field::Caption, &slide.caption, props) }
            { field(Field::Notes, &slide.notes, props) }
            <p class="row">
                { select(text.view, views.collect(), on) }
                if viewpoint.level.has_member() { { select(text.member, members.collect(), on) } }
                <button class="replay" onclick={send(on, Msg::Lesson(LessonMsg::Again))}>{ icon::play() }{ text.play }</button>
                if deck.slides.iter().any(|other| other.viewpoint != viewpoint) {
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

/// Marks a field that has been typed in since its slide was opened.
const IS_EDITED: &str = "data-edited";

/// A text that grows as you type. The styles size it by a hidden copy.
fn field(
    field: Field,
    value: &str,
    EditorProps { words, deck, open, on, .. }: &EditorProps,
) -> Html {
    let text = &words.deck;
    let (class, label, edit): (_, _, fn(String) -> DeckMsg) = match field {
        Field::Title => ("deck-title", text.title, DeckMsg::Title),
        Field::Caption => ("slide-caption", text.caption, DeckMsg::Caption),
        Field::Notes => ("slide-notes", text.notes_hint, DeckMsg::Notes),
    };
    let is_one_line = field != Field::Notes;

    let oninput = on.reform(move |event: InputEvent| {
        let area = event.target_unchecked_into::<HtmlTextAreaElement>();
        _ = area.set_attribute(IS_EDITED, "");
        Msg::Deck(edit(area.value()))
    });
    // typing replaces our wording, but not yours when you come back from another window
    let onfocus = move |event: FocusEvent| {
        let area = event.target_unchecked_into::<HtmlTextAreaElement>();
        if is_one_line && !area.has_attribute(IS_EDITED) {
            area.select();
        }
    };
    let next = deck.shown().find(|slide| slide > open).filter(|_| field != Field::Title);
    let (rest, on) = (if deck.is_empty() { focus::PROMPT } else { ".slide-list" }, on.clone());
    let onkeydown = move |event: KeyboardEvent| {
        let breaks_line = !is_one_line && event.shift_key();
        let is_enter = event.key() == "Enter" && !breaks_line && !event.is_composing();
        if let Some(next) = next.filter(|_| is_enter) {
            event.prevent_default();
            on.emit(Msg::Deck(DeckMsg::Open(next)));
            focus::request(".slide-caption textarea", When::Always);
        } else if is_enter || event.key() == "Escape" {
            event.prevent_default();
            focus::move_to(rest);
        }
    };
    html! {
        <div class={classes!("growing", class)} data-text={value.to_string()}>
            <textarea rows="1" aria-label={label} placeholder={label} value={value.to_string()} {oninput} {onfocus} {onkeydown} />
        </div>
    }
}
