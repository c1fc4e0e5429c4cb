//! Commands and names within sentences.

use yew::prelude::*;

/// Shows the parts of a sentence between backticks as code. `plain` shows the rest.
pub fn with_code(sentence: &str, plain: fn(&str) -> Html) -> Html {
    let parts = sentence.split('`').enumerate();
    parts.map(|(at, part)| if at % 2 == 0 { plain(part) } else { code(part) }).collect()
}

/// A command or a name.
pub fn code(text: &str) -> Html {
    let words = text.split_inclusive(' ').map(|word| match split_flag(word) {
        Some((start, rest)) => html! { <><span class="tied">{ start }</span>{ rest }</> },
        None => word.into(),
    });
    html! { <code translate="no">{ for words }</code> }
}

/// Splits a flag after its first letter. That much has to be tied together, because browsers break lines after any hyphen.
pub fn split_flag(word: &str) -> Option<(&str, &str)> {
    let hyphens = word.bytes().take_while(|byte| *byte == b'-').count();
    word.split_at_checked(hyphens + 1).filter(|_| hyphens > 0)
}

/// Escapes text for HTML.
pub fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

/// Returns the HTML of a command or a name within a sentence.
pub fn inline_code(text: &str) -> String {
    let words = text.split_inclusive(' ').map(|word| match split_flag(word) {
        Some((start, rest)) => {
            format!("<span class=\"tied\">{}</span>{}", escape(start), escape(rest))
        }
        None => escape(word),
    });
    format!("<code>{}</code>", words.collect::<String>())
}

#[cfg(test)]
mod tests {
    use super::split_flag;

    #[test]
    fn only_a_flag_is_split_after_its_first_letter() {
        assert_eq!(split_flag("--prev-kv"), Some(("--p", "rev-kv")));
        assert_eq!(split_flag("-w"), Some(("-w", "")));
        for word in ["move-leader", "--", "-键", ""] {
            assert_eq!(split_flag(word), None, "{word}");
        }
    }
}
