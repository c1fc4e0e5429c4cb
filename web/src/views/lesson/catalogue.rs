//! The catalogue: the course, the collections of experiments, messages and terms, and a search.

use super::{
    course::Course,
    results::{entry, results},
};
use crate::{
    browser::{
        dom,
        focus::{self, When},
        language,
    },
    ui::{send, set, translatable},
};
use engine::lab::lesson::{Lesson, course::LECTURE};
use model::{
    state::{
        library::Library,
        msg::{LessonMsg, Msg, TourMsg},
        storage::progress::Progress,
        ui::Dialog,
    },
    text::Words,
};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The content of the dialog. With `asks`, the visitor came to ask something, so the search field has the focus.
pub fn catalogue(words: Words, lessons: &Library, asks: bool, on: &Callback<Msg>) -> Html {
    let text = &words.lesson;
    if lessons.is_lost() {
        let again = send(on, Msg::Lesson(LessonMsg::Load));
        return html! {
            <p role="alert">{ text.lost }{ " " }<button onclick={again}>{ text.again }</button></p>
        };
    }
    let query = if asks { lessons.query.clone() } else { String::new() };
    let all = match &lessons.course {
        Some(course) => course.lessons.clone(),
        // the visitor starts typing while the lessons are still on their way
        None if asks => Rc::default(),
        None => return html! { <p role="status">{ text.loading }</p> },
    };
    html! { <Catalogue {words} {all} progress={lessons.progress.clone()} {asks} {query} {on} /> }
}

#[derive(Properties, PartialEq)]
struct CatalogueProps {
    words: Words,
    all: Rc<Vec<Rc<Lesson>>>,
    progress: Progress,
    asks: bool,
    /// The text that the search begins with.
    query: String,
    on: Callback<Msg>,
}

#[component]
fn Catalogue(CatalogueProps { words, all, progress, asks, query, on }: &CatalogueProps) -> Html {
    let (text, sought) = (&words.lesson, use_state(|| query.clone()));
    use_effect_with(*asks, |asks| {
        if *asks {
            focus::request("dialog .seek", When::Always);
        }
    });
    let oninput = {
        let sought = sought.clone();
        Callback::from(move |event: InputEvent| {
            sought.set(event.target_unchecked_into::<HtmlInputElement>().value());
        })
    };
    let shelf = use_state(|| None::<String>);
    let is_searching = !sought.trim().is_empty();
    let seek = html! {
        <input type="text" role="searchbox" class="seek" value={(*sought).clone()} {oninput}
            aria-label={text.search} placeholder={text.search} />
    };
    let course = Course { words: *words, all, progress, on };
    let shown = match all.iter().find(|lesson| Some(&lesson.name) == shelf.as_ref()) {
        _ if is_searching => results(*words, &sought, on),
        _ if *asks => html! {
            <p><button onclick={send(on, Msg::Dialog(Some(Dialog::Files)))}>{ text.ask_files }</button></p>
        },
        Some(collection) => entries(*words, all, collection, on),
        None => course.contents(),
    };
    if *asks {
        return translatable(html! { <div class="library">{ seek }{ shown }</div> });
    }
    translatable(html! {
        <div class={classes!("syllabus", is_searching.then_some("searching"))}>
            <aside>
                <h3>{ text.motto }</h3>
                <p>{ text.about }</p>
                { course.way_on() }
                { seek }
                { shelves(*words, all, &shelf) }
                { extras(*words, progress, on) }
            </aside>
            <div class="library">{ shown }</div>
        </div>
    })
}

/// The buttons that choose between the lessons and each collection.
fn shelves(words: Words, all: &[Rc<Lesson>], shelf: &UseStateHandle<Option<String>>) -> Html {
    let collections = all.iter().filter(|lesson| lesson.is_collection());
    let collections =
        collections.map(|it| (Some(it.name.clone()), it.title.clone(), it.steps.len()));
    let lessons = all.iter().filter(|lesson| !lesson.apart).count();
    let first = std::iter::once((None, words.lesson.all.to_string(), lessons));
    let shelves = first.chain(collections).map(|(name, title, count)| {
        let is_open = **shelf == name;
        html! {
            <button class="shelf" aria-pressed={is_open.to_string()} onclick={set(shelf, name)}>
                { title }<small>{ count }</small>
            </button>
        }
    });
    html! { <div class="switch shelves">{ shelves.collect::<Html>() }</div> }
}

/// The ways to the tour, the lecture and the pages on paper, and the button that forgets the reader's progress.
fn extras(words: Words, progress: &Progress, on: &Callback<Msg>) -> Html {
    let text = &words.lesson;
    let class =
        format!("#lesson={LECTURE}{}&{}", language::place(words), model::state::address::HALL);
    let mut links = vec![
        html! { <button class="link" onclick={send(on, Msg::Tour(TourMsg::Begin))}>{ words.page.help_tour }</button> },
        html! { <a href={class}>{ text.class }</a> },
    ];
    let pages = [
        (LECTURE, text.notes, dom::has_handouts()),
        ("teachers", words.print.teachers, dom::has_folder()),
        ("index", text.on_paper, dom::has_handouts()),
    ];
    for (name, label, exists) in pages {
        if exists {
            links.push(on_paper(words, name, label));
        }
    }

    if *progress != Progress::default() {
        let onclick = send(on, Msg::Lesson(LessonMsg::Forget));
        links.push(html! { <button class="link" {onclick}>{ text.forget }</button> });
    }
    html! { <p class="row">{ links }</p> }
}

/// A link to a page without scripts, which is in the same folder as this page.
pub(super) fn on_paper(words: Words, name: &str, label: &'static str) -> Html {
    let href = format!("lessons/{}/{name}.html", language::short(words.code()));
    html! { <a {href} target="_blank" rel="noopener">{ label }</a> }
}

/// The entries of a collection: experiments, messages or terms.
fn entries(words: Words, all: &[Rc<Lesson>], collection: &Rc<Lesson>, on: &Callback<Msg>) -> Html {
    let entries = (0..collection.steps.len()).map(
        |at| html! { <li key={at}>{ entry(words, all, collection, at, None, false, on) }</li> },
    );
    html! { <ul class="catalogue">{ for entries }</ul> }
}

pub(super) fn open(lesson: &Rc<Lesson>, step: usize, on: &Callback<Msg>) -> Callback<MouseEvent> {
    send(on, Msg::Lesson(LessonMsg::Open(lesson.clone(), step)))
}
