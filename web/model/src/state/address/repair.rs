//! The fragment of the page's address, the part behind `#`. Mail programs, chats and link shorteners may have changed it, and
//! this module undoes that.

use engine::base::pasted::plain;
use percent_encoding::percent_decode_str;

/// Undoes escapes, even repeated ones, and removes white space, invisible characters and the marks of quoted lines.
pub fn clean(hash: &str) -> String {
    let mut text = hash.to_string();
    while let Some(bare) = unescaped(&text) {
        text = bare;
    }
    let text: String =
        plain(&text).chars().filter(|sign| !sign.is_ascii_whitespace() && *sign != '>').collect();
    let parts = text.trim_start_matches(['#', '/', '!', '&']).split('&');
    let parts: Vec<String> = parts.map(in_lower_case).collect();
    parts.join("&")
}

/// Undoes one level of escapes. Returns `None` if there is none.
fn unescaped(text: &str) -> Option<String> {
    let bare = percent_decode_str(text).decode_utf8_lossy().into_owned();
    (bare.len() < text.len()).then_some(bare)
}

/// Changes a part in capitals to lower case if it has a known name. Compressed runs stay as they are, because they can't be
/// recovered from capitals.
fn in_lower_case(part: &str) -> String {
    let name = part.split('=').next().unwrap_or_default();
    match NAMES.iter().any(|known| known.eq_ignore_ascii_case(name)) {
        true if name.chars().any(|sign| sign.is_ascii_uppercase()) => part.to_ascii_lowercase(),
        _ => part.to_string(),
    }
}

/// Returns true if the page knows at least one part of the fragment, or if there is none.
pub fn is_known(fragment: &str) -> bool {
    let names = fragment.split('&').map(|part| part.split('=').next().unwrap_or_default());
    fragment.is_empty()
        || names.into_iter().any(|name| NAMES.contains(&name) || OTHERS.contains(&name))
}

const NAMES: [&str; 16] = [
    "lesson",
    "figure",
    "knob",
    "lang",
    "panes",
    "embed",
    "inside",
    "tool",
    "step",
    "hall",
    "tour",
    "rehearsal",
    "story",
    "view",
    "lessons",
    "learn",
];
/// The names for a run, and the target of the skip link.
const OTHERS: [&str; 5] = ["z", "s", "Z", "S", "terminal"];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_that_a_mail_program_mangled_is_repaired() {
        for (torn, whole) in [
            ("#z=ab_C&lang=zh", "z=ab_C&lang=zh"),
            ("##z%3dab", "z=ab"),
            ("#/z%253Dab", "z=ab"),
            ("#z=ab%20%0D%0A%3E%20cd%C2%ADe%E2%80%8Bf", "z=abcdef"),
            ("#lesson%3D07-taken-back.3", "lesson=07-taken-back.3"),
            ("#LESSON=07-TAKEN-BACK.3", "lesson=07-taken-back.3"),
            ("#z=a%", "z=a%"),
            ("", ""),
        ] {
            assert_eq!(clean(torn), whole, "{torn}");
        }
        assert!(is_known("") && is_known("utm=1&lang=zh") && is_known("terminal"));
        assert!(!is_known("nothing") && !is_known("utm=1"));
    }
}
