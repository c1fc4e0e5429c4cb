//! The pages of *Learn* that belong to no single topic.

use super::{LearnProps, results, topic};
use crate::{
    browser::{dom, language},
    ui::send,
    views::lesson::pieces::paper_address,
};
use engine::lab::lesson::course::LECTURE;
use model::{
    present::search::MESSAGES,
    state::{
        address::PRESENTATION,
        learn::LearnMsg,
        msg::{LessonMsg, Msg},
        storage::progress::Progress,
        ui::Dialog,
    },
};
use yew::prelude::*;

/// The lessons of “Inside a member”, in their order.
pub(super) fn route(props: &LearnProps) -> Html {
    let lessons = props.library.route().map(|lesson| topic::lesson(props, lesson));
    html! { <ol class="items sheet">{ for lessons }</ol> }
}

/// All challenges, the easiest first.
pub(super) fn challenges(props: &LearnProps) -> Html {
    let LearnProps { words, library, on, .. } = props;
    let count = library.topics().iter().map(|topic| topic.challenges.len()).sum();
    html! {
        <>
            <ol class="items sheet challenges">{ for (0..count).map(|at| topic::challenge(props, at)) }</ol>
            if library.can_undo_forgetting {
                <p role="status">
                    { words.learn.forgotten }{ " " }
                    <button class="link undo-forget" onclick={send(on, Msg::Lesson(LessonMsg::UndoForget))}>{ words.learn.undo_forget }</button>
                </p>
            }
            if library.progress != Progress::default() {
                <p><button class="link forget" onclick={send(on, Msg::Lesson(LessonMsg::Forget))}>{ words.learn.forget }</button></p>
            }
        </>
    }
}

pub(super) fn reference(LearnProps { words, library, on, .. }: &LearnProps, name: &str) -> Html {
    html! {
        <>
            if name == MESSAGES {
                <p><button onclick={send(on, Msg::Dialog(Some(Dialog::Files)))}>{ words.learn.open_files }</button></p>
            }
            { library.named(name).map(|reference| results::entries(*words, library.lessons(), reference, on)) }
        </>
    }
}

pub(super) fn teachers(LearnProps { words, on, .. }: &LearnProps) -> Html {
    let text = &words.learn;
    let card = |title: &'static str, about: &'static str| html! { <><b>{ title }</b><small>{ about }</small></> };
    let notes = card(text.lecture_notes, text.lecture_notes_about);
    let papers = [
        ("teachers", text.handbook, text.handbook_about, dom::has_folder()),
        ("index", text.on_paper, text.on_paper_about, dom::has_handouts()),
    ];
    let papers = papers.into_iter().filter(|(.., exists)| *exists).map(|(name, title, about, _)| {
        html! { <li><a href={paper_address(*words, name)} target="_blank" rel="noopener">{ card(title, about) }</a></li> }
    });

    let lecture = format!("#lesson={LECTURE}{}&{PRESENTATION}", language::place(*words));
    let on = on.clone();
    let make_demo = move |_| {
        on.emit(Msg::Learn(LearnMsg::Play));
        on.emit(Msg::MakeDemo);
    };
    html! {
        <ul class="catalogue">
            <li><a href={lecture}>{ card(text.lecture, text.lecture_about) }</a></li>
            <li><button onclick={make_demo}>{ card(words.deck.make, text.demo_about) }</button></li>
            <li>
                if dom::has_handouts() {
                    <a href={paper_address(*words, LECTURE)} target="_blank" rel="noopener">{ notes }</a>
                } else {
                    <button onclick={|_| _ = dom::window().print()}>{ notes }</button>
                }
            </li>
            { for papers }
        </ul>
    }
}
