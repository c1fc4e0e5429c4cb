//! Chooses the page's language: the one in the link, the visitor's last choice, or the browser's. English is part of
//! the program, and another language is loaded when it's needed.

use crate::browser::{dom, loaded};
use model::text::Words;
use std::cell::{Cell, RefCell};

/// Each language's code, as in `<html lang>`, and its own name.
pub const ALL: [(&str, &str); 2] = [("en", "English"), ("zh-Hans", "简体中文")];

/// Returns the language that the page opens in. If that can't be loaded, it's English.
pub async fn first() -> Words {
    loop {
        let code = wanted();
        let words = load(code).await;
        // The saved first screen has a button for the language, which works during that download.
        if wanted() == code {
            return words.unwrap_or(Words::EN);
        }
    }
}

fn wanted() -> &'static str {
    in_link(&crate::browser::device::fragment()).or_else(stored).unwrap_or_else(preferred)
}

/// Returns the words of a language, or `None` if they can't be loaded.
pub async fn load(code: &'static str) -> Option<Words> {
    if let Some(words) = known(code) {
        return Some(words);
    }
    let text = loaded::text(&format!("words-{}.txt", short(code))).await?;
    // another caller may have loaded it in the meantime
    if let Some(words) = known(code) {
        return Some(words);
    }
    let words = Words::parse(code, text.leak());
    LOADED.with_borrow_mut(|all| all.push(words));
    Some(words)
}

/// Returns the words of a language if they have been loaded.
pub fn known(code: &str) -> Option<Words> {
    LOADED.with_borrow(|all| all.iter().copied().find(|words| words.code() == code))
}

/// Loads a language as soon as the pointer is on its button, so that it's ready for the click.
pub fn reach_for(code: &'static str) {
    wasm_bindgen_futures::spawn_local(async move {
        load(code).await;
    });
}

thread_local! {
    /// The language of the page.
    pub(super) static SPOKEN: Cell<Words> = const { Cell::new(Words::EN) };
    /// The loaded languages, which are never unloaded.
    static LOADED: RefCell<Vec<Words>> = RefCell::new(vec![Words::EN]);
}

/// Returns the short code, such as `zh` for `zh-Hans`. Files and links use it.
pub fn short(code: &str) -> &str {
    code.split('-').next().unwrap_or(code)
}

/// The part of a link that makes it open in the same language.
pub fn place(words: Words) -> String {
    match short(words.code()) {
        "en" => String::new(),
        other => format!("{PLACE}{other}"),
    }
}

/// Returns the language that a link names.
pub fn in_link(link: &str) -> Option<&'static str> {
    let (_, rest) = link.split_once(PLACE).or_else(|| link.split_once(&PLACE[1..]))?;
    known_code(rest.get(..2)?)
}

const PLACE: &str = "&lang=";

/// Remembers the visitor's choice.
pub fn remember(words: Words) {
    dom::store(KEY, short(words.code()));
}

fn stored() -> Option<&'static str> {
    known_code(&dom::stored(KEY)?)
}

/// Returns the first of the browser's languages that the page has.
fn preferred() -> &'static str {
    let languages = dom::window().navigator().languages();
    let mut languages = languages.iter().filter_map(|language| language.as_string());
    languages.find_map(|language| known_code(short(&language))).unwrap_or(ALL[0].0)
}

fn known_code(name: &str) -> Option<&'static str> {
    ALL.into_iter().map(|(code, _)| code).find(|code| short(code) == name)
}

const KEY: &str = "etcdscope-language";

#[cfg(test)]
mod tests {
    use super::in_link;

    #[test]
    fn the_language_is_found_among_the_other_parts_of_a_link() {
        assert_eq!(in_link("#s=abc&lang=zh"), Some("zh-Hans"));
        assert_eq!(in_link("#s=abc&lesson=07.2&lang=zh)."), Some("zh-Hans"));
        assert_eq!(in_link("#lang=en"), Some("en"));
        for none in ["", "#s=abc", "#s=abc&lang=", "#s=abc&lang=xx", "#s=abc&lang=语"] {
            assert_eq!(in_link(none), None, "{none}");
        }
    }
}
