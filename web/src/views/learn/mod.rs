//! *Learn*: the first lesson, the search and the topics. It uses the page's grid, with its text in
//! the column.

mod lists;
mod results;
mod search;
mod sign;
mod table;
mod topic;

pub use search::look_up;
pub use table::Table;
pub use topic::example_name;

use crate::{
    ui::{icon, send, set, translatable},
    views::lesson::pieces::{open, still},
};
use engine::lab::lesson::course::{CHALLENGES, FIRST_LESSON};
use model::{
    present::search::{GLOSSARY, MESSAGES},
    state::{
        address::TWO_MINUTES,
        learn::{
            LearnMsg,
            library::Library,
            topics::{Example, Topic},
        },
        msg::{LessonMsg, Msg},
        ui::learn::LearnPage,
    },
    text::Words,
};
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct LearnProps {
    pub words: Words,
    pub page: LearnPage,
    pub library: Library,
    pub notices: Html,
    pub on: Callback<Msg>,
}

impl LearnProps {
    fn topic(&self) -> Option<&Topic> {
        self.library.topics().iter().find(|topic| self.page == LearnPage::Topic(topic.id))
    }
}

#[component]
pub fn Learn(props: &LearnProps) -> Html {
    let LearnProps { words, page, library, notices, on } = props;
    // the state would draw the whole page for each key
    let query = use_state(|| library.query.clone());
    let setter = query.setter();
    use_effect_with((*page, library.query.clone()), move |(_, first)| setter.set(first.clone()));
    let setter = query.setter();
    let oninput = move |event: InputEvent| {
        setter.set(event.target_unchecked_into::<HtmlInputElement>().value())
    };

    let is_searching = !query.trim().is_empty();
    let is_start = *page == LearnPage::Topics;
    let (title, lead) = heading(props);
    let label = words.learn.search;
    translatable(html! {
        <div class={classes!("learn", is_start.then_some("start"), is_searching.then_some("searching"))} role="main">
            <div class="learn-words">
                <h1 tabindex="-1">{ title }</h1>
                <p class="lead">{ lead }</p>
                { if is_start { beginnings(props) } else { Html::default() } }
                <input type="text" role="searchbox" class="seek" value={(*query).clone()} {oninput} aria-label={label} placeholder={label} />
                <nav class="links" aria-label={words.learn.name} onclick={set(&query, String::new())}>{ links(props) }</nav>
            </div>
            <div class="learn-stage">
                { notices.clone() }
                { if is_searching { results::results(*words, &query, on) } else { stage(props) } }
            </div>
        </div>
    })
}

fn heading(props: &LearnProps) -> (&str, Html) {
    let text = &props.words.learn;
    let (title, lead) = match props.page {
        _ if let Some(topic) = props.topic() => return (&topic.title, still(&topic.summary)),
        LearnPage::Topics | LearnPage::Topic(_) => (text.motto, text.about),
        LearnPage::Inside => (text.route, text.route_lead),
        LearnPage::Challenges => (text.all_challenges, text.challenges_lead),
        LearnPage::Glossary => (text.glossary, text.glossary_lead),
        LearnPage::Messages => (text.messages, text.messages_lead),
        LearnPage::Teachers => (text.teachers, text.teachers_lead),
    };
    (title, lead.into())
}

fn stage(props: &LearnProps) -> Html {
    let LearnProps { words, page, library, on, .. } = props;
    if library.is_lost() {
        let again = send(on, Msg::Lesson(LessonMsg::Load));
        return html! { <p role="alert">{ words.lesson.lost }{ " " }<button onclick={again}>{ words.lesson.again }</button></p> };
    }
    if library.course.is_none() {
        return html! { <p role="status">{ words.lesson.loading }</p> };
    }

    match page {
        _ if let Some(topic) = props.topic() => topic::page(props, topic),
        LearnPage::Topics | LearnPage::Topic(_) => topic::cards(props),
        LearnPage::Inside => lists::route(props),
        LearnPage::Challenges => lists::challenges(props),
        LearnPage::Glossary => lists::reference(props, GLOSSARY),
        LearnPage::Messages => lists::reference(props, MESSAGES),
        LearnPage::Teachers => lists::teachers(props),
    }
}

/// The lesson to begin or to continue with, the route after the first one, and the two minutes.
fn beginnings(LearnProps { words, library, on, .. }: &LearnProps) -> Html {
    let text = &words.learn;
    let card = match library.next_to_read() {
        Some((lesson, step)) => {
            let place = if step > 0 {
                text.stopped_at(step + 1, lesson.steps.len())
            } else if lesson.name == FIRST_LESSON {
                text.start_here(lesson.minutes)
            } else {
                text.up_next(lesson.minutes)
            };
            html! {
                <>
                    <small>{ place }</small>
                    <h2>{ &lesson.title }</h2>
                    <button class="primary" onclick={open(lesson, step, on)}>{ if step > 0 { text.go_on } else { text.start } }</button>
                </>
            }
        }
        None if library.course.is_some() => text.all_read.into(),
        None => Html::default(),
    };
    let has_moved_on = library.next_to_read().is_none_or(|(next, _)| next.name != FIRST_LESSON);
    let first = if has_moved_on { library.named(FIRST_LESSON) } else { None };
    html! {
        <>
            <div class="way-on">{ card }</div>
            if let Some(first) = first {
                <button class="door" onclick={open(first, 0, on)}>{ text.first_lesson }</button>
            }
            <button class="door" data-page={LearnPage::Inside.name()} onclick={send(on, Msg::Learn(LearnMsg::Show(LearnPage::Inside)))}>{ text.route_door }</button>
            { two_minutes(*words, on) }
        </>
    }
}

/// The button that plays “etcd in two minutes”.
pub fn two_minutes(words: Words, on: &Callback<Msg>) -> Html {
    let onclick = send(on, Msg::Learn(LearnMsg::Open(Example::File(TWO_MINUTES.into(), 0))));
    html! { <button class="door two-minutes" {onclick}>{ icon::play() }{ words.learn.two_minutes }</button> }
}

/// In a topic, the other topics. Elsewhere, the pages that belong to no topic.
fn links(props: &LearnProps) -> Html {
    let LearnProps { words, library, on, .. } = props;
    let text = &words.learn;
    let link = |page: LearnPage, label: Html| {
        let current = (page == props.page).then_some("page");
        html! { <button data-page={page.name()} aria-current={current} onclick={send(on, Msg::Learn(LearnMsg::Show(page)))}>{ label }</button> }
    };
    let mut links = Vec::new();
    if props.page != LearnPage::Topics {
        links.push(link(LearnPage::Topics, html! { <>{ icon::back() }{ text.all_topics }</> }));
    }

    if props.topic().is_some() {
        links.extend(library.topics().iter().map(|it| {
            link(LearnPage::Topic(it.id), html! { <>{ &it.title }{ topic::tick(props, it) }</> })
        }));
        return html! { <>{ for links }</> };
    }

    let tasks = Vec::from_iter(
        library.named(CHALLENGES).iter().flat_map(|all| &all.steps).flat_map(|it| &it.made_of),
    );
    let solved = tasks.iter().filter(|task| library.progress.solved.contains_key(**task)).count();
    let count = html! { if !tasks.is_empty() { <small>{ words.lesson.done(solved, tasks.len()) }</small> } };
    let labels = [
        html! { <>{ text.all_challenges }{ count }</> },
        text.glossary.into(),
        text.messages.into(),
        text.teachers.into(),
    ];
    links.extend(LearnPage::OTHERS.into_iter().zip(labels).map(|(page, label)| link(page, label)));
    html! { <>{ for links }</> }
}
