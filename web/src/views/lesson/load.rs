//! Loads the lessons when they're first needed. Each language has one file.

use super::LessonMsg;
use crate::{
    browser::{language, loaded},
    state::msg::Msg,
    text::Words,
};
use engine::lab::lesson::{Lesson, course::arrange, read::read};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

/// Loads all lessons of a language. They arrive as [`LessonMsg::Loaded`].
pub(super) fn load(words: Words, on: &Callback<Msg>) {
    let (name, on) = (format!("lessons-{}", language::short(words.code())), on.clone());
    spawn_local(async move {
        let text = loaded::text(&name, "md").await;
        on.emit(Msg::Lesson(LessonMsg::Loaded(text)));
    });
}

/// Reads the lessons of a file, in the order of the course. Each begins with a line that has its name.
pub(super) fn lessons(text: &str) -> Vec<Rc<Lesson>> {
    let parts = text.split(BEGIN).skip(1).filter_map(|part| part.split_once('\n'));
    let all = parts.filter_map(|(name, text)| read(name, text).ok());
    arrange(all.collect()).into_iter().map(Rc::new).collect()
}

/// Comes before a lesson's name; `cargo xtask hook` writes it.
const BEGIN: &str = "=== ";
