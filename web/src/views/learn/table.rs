//! The table of known messages, for the visitor's own logs. It comes with the lessons, so it isn't part of the first download.

use super::results::entry;
use crate::browser::language;
use engine::lab::{incident::Known, lesson::Lesson};
use model::{
    present::search::{MESSAGES, known, whole_entry},
    state::{learn::library::Course, msg::Msg},
    text::Words,
};
use std::{cell::RefCell, rc::Rc};
use yew::prelude::*;

/// The table in one language.
pub struct Table {
    pub known: Known<'static>,
    all: Rc<Vec<Rc<Lesson>>>,
    messages: Rc<Lesson>,
}

impl Table {
    /// Returns the table, or `None` if it can't be loaded. The first time, the page stands still until it's there.
    pub fn get(words: Words) -> Option<&'static Table> {
        thread_local!(static LOADED: RefCell<Vec<(&'static str, &'static Table)>> = const { RefCell::new(Vec::new()) });
        LOADED.with_borrow_mut(|loaded| {
            let language = language::short(words.code());
            if let Some((_, table)) = loaded.iter().find(|(of, _)| *of == language) {
                return Some(*table);
            }
            let all = Course::read(&text(language)?).lessons;
            let messages = all.iter().find(|it| it.name == MESSAGES)?.clone();
            let known = known(Box::leak(Box::new(messages.clone())));
            let table = &*Box::leak(Box::new(Table { known, all, messages }));
            loaded.push((language, table));
            Some(table)
        })
    }

    /// Shows an entry as a card.
    pub fn card(&self, words: Words, at: usize, is_open: bool, on: &Callback<Msg>) -> Html {
        entry(words, &self.all, &whole_entry(&self.messages, at), is_open, on)
    }
}

#[cfg(target_arch = "wasm32")]
fn text(language: &str) -> Option<String> {
    String::from_utf8(crate::browser::loaded::bytes_now(&format!("lessons-{language}.md"))?).ok()
}

/// Outside a browser there's only the table itself, in English.
#[cfg(not(target_arch = "wasm32"))]
fn text(_: &str) -> Option<String> {
    Some(format!("=== {MESSAGES}\n{}", engine::lab::incident::known::TABLE))
}
