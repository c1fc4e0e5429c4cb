//! The catalogue of lessons, experiments, messages and glossary terms, with a search. Only this device knows which lessons were
//! read.

use super::{
    LessonMsg, Lessons,
    results::{entry, results},
};
use crate::{
    dom, language,
    msg::{Dialog, Msg},
    text::Words,
    ui::{icon, send, set},
};
use engine::lesson::Lesson;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The content of the dialog. With `asks`, the visitor came to ask something, so the search field has the focus.
pub fn catalogue(words: Words, lessons: &Lessons, asks: bool, on: &Callback<Msg>) -> Html {
    let text = &words.lesson;
    if lessons.lost {
        let again = send(on, Msg::Lesson(LessonMsg::Load));
        return html! {
            <p role="alert">{ text.lost }{ " " }<button onclick={again}>{ text.again }</button></p>
        };
    }
    let asked = if asks { lessons.asked.clone() } else { String::new() };
    match &lessons.all {
        None => html! { <p role="status">{ text.loading }</p> },
        Some(all) => html! { <Catalogue {words} all={all.clone()} {asks} {asked} {on} /> },
    }
}

#[derive(Properties, PartialEq)]
struct CatalogueProps {
    words: Words,
    all: Rc<Vec<Rc<Lesson>>>,
    #[prop_or_default]
    asks: bool,
    /// The text that the search begins with.
    #[prop_or_default]
    asked: String,
    on: Callback<Msg>,
}

#[component]
fn Catalogue(CatalogueProps { words, all, asks, asked, on }: &CatalogueProps) -> Html {
    let (text, sought) = (&words.lesson, use_state(|| asked.clone()));
    use_effect_with(*asks, |asks| {
        if *asks {
            dom::focus("dialog .seek");
        }
    });
    let oninput = {
        let sought = sought.clone();
        Callback::from(move |event: InputEvent| {
            sought.set(event.target_unchecked_into::<HtmlInputElement>().value());
        })
    };
    let shelf = use_state(|| None::<String>);
    let shelves = all
        .iter()
        .filter(|lesson| lesson.apart)
        .map(|one| (Some(one.name.clone()), one.title.clone(), one.steps.len()));
    let lessons = all.iter().filter(|lesson| !lesson.apart).count();
    let first = std::iter::once((None, text.all.to_string(), lessons));
    let shelves = first.chain(shelves).map(|(name, title, count)| {
        let is_open = *shelf == name;
        let onclick = set(&shelf, name);
        html! {
            <button class="shelf" aria-pressed={is_open.to_string()} {onclick}>
                { title }<small>{ count }</small>
            </button>
        }
    });
    let open_shelf = all.iter().find(|lesson| Some(&lesson.name) == shelf.as_ref());
    html! {
        <div class="library">
            <input type="text" role="searchbox" class="seek" value={(*sought).clone()} {oninput}
                aria-label={text.search} placeholder={text.search} />
            if !sought.trim().is_empty() {
                { results(*words, all, &sought, on) }
            } else if *asks {
                <p>
                    <button onclick={send(on, Msg::Dialog(Some(Dialog::Files)))}>{ text.ask_files }</button>
                </p>
            } else {
                <div class="shelves">{ for shelves }</div>
                { match open_shelf {
                    Some(collection) => entries(*words, all, collection, on),
                    None => html! { <Questions words={*words} all={all.clone()} {on} /> },
                } }
                if dom::has_folder() {
                    <p class="row">
                        { on_paper(*words, "index", text.on_paper) }
                        { on_paper(*words, "teachers", words.print.teachers) }
                    </p>
                }
            }
        </div>
    }
}

/// A link to a page without scripts, which is in the same folder as this page.
pub(super) fn on_paper(words: Words, name: &str, label: &'static str) -> Html {
    let href = format!("lessons/{}/{name}.html", language::short(words.code()));
    html! { <a {href} target="_blank" rel="noopener">{ label }</a> }
}

/// The lessons with their questions, and which were read.
#[component]
fn Questions(CatalogueProps { words, all, on, .. }: &CatalogueProps) -> Html {
    let (text, known) = (&words.lesson, use_state(read));
    let rows = all.iter().filter(|lesson| !lesson.apart).map(|lesson| {
        let about = html! {
            <>
                { text.minutes(lesson.minutes) }
                if known.contains(&lesson.name) { { " · " }{ icon::tick() }{ text.read } }
            </>
        };
        row(&lesson.title, about, open(lesson, 0, on))
    });
    let forget = {
        let known = known.clone();
        Callback::from(move |_: MouseEvent| {
            keep(&[]);
            known.set(Vec::new());
        })
    };
    html! {
        <>
            <p>{ text.about }</p>
            <ol class="catalogue">{ for rows }</ol>
            if !known.is_empty() { <button class="quiet" onclick={forget}>{ text.forget }</button> }
        </>
    }
}

/// The entries of a collection: experiments, messages or terms.
fn entries(words: Words, all: &[Rc<Lesson>], collection: &Rc<Lesson>, on: &Callback<Msg>) -> Html {
    let entries = (0..collection.steps.len()).map(
        |at| html! { <li key={at}>{ entry(words, all, (collection, at), None, false, on) }</li> },
    );
    html! { <ul class="catalogue">{ for entries }</ul> }
}

fn open(lesson: &Rc<Lesson>, step: usize, on: &Callback<Msg>) -> Callback<MouseEvent> {
    send(on, Msg::Lesson(LessonMsg::Open(lesson.clone(), step)))
}

fn row(title: &str, about: Html, onclick: Callback<MouseEvent>) -> Html {
    html! { <li><button {onclick}><b>{ title.to_string() }</b><small>{ about }</small></button></li> }
}

/// Remembers that this lesson was read to its end.
pub(super) fn remember(name: &str) {
    let mut read = read();
    if !read.iter().any(|known| known == name) {
        read.push(name.to_string());
    }
    keep(&read);
}

fn keep(read: &[String]) {
    dom::store(KEY, &read.join(" "));
}

fn read() -> Vec<String> {
    let stored = dom::stored(KEY);
    stored.unwrap_or_default().split_whitespace().map(str::to_string).collect()
}

const KEY: &str = "etcdscope-lessons";
