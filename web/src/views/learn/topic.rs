//! The topics as cards, and one topic with its lessons, examples and challenges.

use super::{LearnProps, sign::sign};
use crate::{
    ui::{icon, send, set, translatable},
    views::lesson::pieces::{open, still},
};
use engine::lab::lesson::{Lesson, course::CHALLENGES};
use model::{
    state::{
        learn::{
            LearnMsg,
            library::Library,
            topics::{Example, Topic},
        },
        msg::Msg,
        ui::learn::LearnPage,
    },
    text::Words,
};
use std::rc::Rc;
use yew::prelude::*;

/// A topic lists so many examples, and folds the rest.
const EXAMPLES_SHOWN: usize = 4;

pub(super) fn cards(props: &LearnProps) -> Html {
    let cards = props.library.topics().iter().zip(1..).map(|(topic, number): (_, usize)| {
        let page = LearnPage::Topic(topic.id);
        html! {
            <li><button class="topic" data-page={page.name()} onclick={send(&props.on, Msg::Learn(LearnMsg::Show(page)))}>
                { sign(props.words, topic.id) }
                <b><i>{ number }</i>{ &topic.title }{ tick(props, topic) }</b>
                { still(&topic.question) }
            </button></li>
        }
    });
    html! { <ol class="topics">{ for cards }</ol> }
}

/// A tick, if the main lesson is done.
pub(super) fn tick(LearnProps { words, library, .. }: &LearnProps, topic: &Topic) -> Html {
    let is_done = topic.lessons.first().is_some_and(|main| library.progress.has_read(&main.name));
    html! { if is_done { { done(words.learn.read) } } }
}

fn done(label: &'static str) -> Html {
    html! { <span class="done" role="img" aria-label={label}>{ icon::tick() }</span> }
}

pub(super) fn page(props: &LearnProps, topic: &Topic) -> Html {
    let text = &props.words.learn;
    // without a lesson, the banner has the first example
    let examples = topic.examples.iter().skip(topic.lessons.is_empty().into());
    let examples = Vec::from_iter(examples.map(|it| example(props, it)));
    let challenges = Vec::from_iter(topic.challenges.iter().map(|at| challenge(props, *at)));
    let lessons = Vec::from_iter(topic.lessons.iter().skip(1).map(|it| lesson(props, it)));

    let kinds = [
        ("examples", text.examples, text.examples_about, examples, EXAMPLES_SHOWN),
        ("challenges", text.challenges, text.challenges_about, challenges, usize::MAX),
        ("more-lessons", text.more_lessons, text.more_lessons_about, lessons, usize::MAX),
    ];
    let kinds = kinds.into_iter().filter(|(.., items, _)| !items.is_empty()).map(
        |(class, title, about, items, shown)| {
            html! {
                <section {class} key={format!("{:?} {class}", topic.id)}>
                    <h2>{ title }</h2><small>{ about }</small>
                    <Items words={props.words} {items} {shown} />
                </section>
            }
        },
    );
    html! {
        <>
            <div class="banner">{ banner(props, topic) }{ sign(props.words, topic.id) }</div>
            <div class="kinds">{ for kinds }</div>
        </>
    }
}

fn banner(LearnProps { words, library, on, .. }: &LearnProps, topic: &Topic) -> Html {
    let text = &words.learn;
    let (kind, title, label, onclick) = if let Some(main) = topic.lessons.first() {
        let step = library.step_to_read(main);
        let label = if step > 0 { text.go_on } else { text.start };
        (text.main_lesson(main.minutes), &*main.title, label, open(main, step, on))
    } else if let Some(first) = topic.examples.first() {
        let onclick = send(on, Msg::Learn(LearnMsg::Open(first.clone())));
        (text.example.into(), example_name(*words, library, first), text.watch, onclick)
    } else {
        return Html::default();
    };
    html! { <div><small>{ kind }</small><h2>{ title }</h2><button class="primary" {onclick}>{ label }</button></div> }
}

#[derive(Properties, PartialEq)]
struct ItemsProps {
    words: Words,
    items: Vec<Html>,
    shown: usize,
}

#[component]
fn Items(ItemsProps { words, items, shown }: &ItemsProps) -> Html {
    let is_unfolded = use_state(|| false);
    // the line that folds a single one would take as much room
    let folded = items.len().saturating_sub(*shown);
    let count = if *is_unfolded || folded < 2 { items.len() } else { *shown };
    translatable(html! {
        <ul class="items">
            { for items[..count].iter().cloned() }
            if count < items.len() {
                <li><button class="more" onclick={set(&is_unfolded, true)}><i />{ words.learn.more(folded) }</button></li>
            }
        </ul>
    })
}

fn item(mark: Html, title: &str, end: Option<String>, onclick: Callback<MouseEvent>) -> Html {
    html! { <li><button {onclick}><i>{ mark }</i><span>{ title }</span><small>{ end }</small></button></li> }
}

pub fn example_name<'a>(words: Words, library: &'a Library, example: &Example) -> &'a str {
    match example {
        Example::Story(story_id) => words.story.of_member(*story_id),
        Example::File(name, step) => library
            .named(name)
            .map_or("", |file| if file.apart { &file.steps[*step].title } else { &file.title }),
    }
}

fn example(LearnProps { words, library, on, .. }: &LearnProps, example: &Example) -> Html {
    let onclick = send(on, Msg::Learn(LearnMsg::Open(example.clone())));
    item(icon::play(), example_name(*words, library, example), None, onclick)
}

pub(super) fn challenge(LearnProps { words, library, on, .. }: &LearnProps, at: usize) -> Html {
    let Some(all) = library.named(CHALLENGES) else { return Html::default() };
    let step = &all.steps[at];
    let best = step.made_of.first().and_then(|task| library.progress.solved.get(task));
    let mark = if best.is_some() { done(words.lesson.solved) } else { icon::flag() };
    item(
        mark,
        &step.title,
        best.copied().flatten().map(|moves| words.learn.moves(moves)),
        open(all, at, on),
    )
}

pub(super) fn lesson(
    LearnProps { words, library, on, .. }: &LearnProps,
    lesson: &Rc<Lesson>,
) -> Html {
    let text = &words.learn;
    let step = library.step_to_read(lesson);
    let mark =
        if library.progress.has_read(&lesson.name) { done(text.read) } else { icon::circle() };
    let end = if step > 0 { text.at_step(step + 1) } else { text.minutes(lesson.minutes) };
    item(mark, &lesson.title, Some(end), open(lesson, step, on))
}
