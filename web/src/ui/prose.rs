//! Commands and names within sentences.

use figures::text::bidi::leftward_spans;
use yew::prelude::*;

/// Shows the parts of a sentence between backticks as code. `plain` shows the rest.
pub fn with_code(sentence: &str, plain: fn(&str) -> Html) -> Html {
    let parts = sentence.split('`').enumerate();
    parts.map(|(at, part)| if at % 2 == 0 { plain(part) } else { code(part) }).collect()
}

/// A command or a name.
pub fn code(text: &str) -> Html {
    html! { <code translate="no">{ in_order_with(text, with_tied_flags) }</code> }
}

/// A command whose arguments stay in their order, even if they run from right to left. It has no
/// invisible marks, so a copy of it runs.
pub fn in_order(command: &str) -> Html {
    in_order_with(command, |part| part.into())
}

/// Does the same as [`in_order`]. `plain` shows the parts that run from left to right.
pub fn in_order_with(command: &str, plain: fn(&str) -> Html) -> Html {
    let (mut parts, mut end) = (Vec::new(), 0);
    for span in leftward_spans(command) {
        parts.push(plain(&command[end..span.start]));
        end = span.end;
        parts.push(html! { <bdi>{ &command[span] }</bdi> });
    }
    parts.push(plain(&command[end..]));
    parts.into_iter().collect()
}

fn with_tied_flags(text: &str) -> Html {
    let words = text.split_inclusive(' ').map(|word| match split_flag(word) {
        Some((start, rest)) => html! { <><span class="tied">{ start }</span>{ rest }</> },
        None => word.into(),
    });
    words.collect()
}

/// Splits a flag after its first letter. That much has to be tied together, because browsers break lines after any hyphen.
fn split_flag(word: &str) -> Option<(&str, &str)> {
    let hyphens = word.bytes().take_while(|byte| *byte == b'-').count();
    word.split_at_checked(hyphens + 1).filter(|_| hyphens > 0)
}

/// Escapes text for HTML.
pub fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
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
