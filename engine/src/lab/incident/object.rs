//! Reads JSON that may have been cut at either end. Nothing here fails: a value ends where the text does.

/// A value as it was written, with its quotes or brackets.
#[derive(Clone, Copy, Debug)]
pub(super) struct Value<'a> {
    pub text: &'a str,
    /// False if the text ends within the value.
    pub is_whole: bool,
}

impl<'a> Value<'a> {
    /// Reads the value at the start of a text.
    pub(crate) fn at(text: &'a str) -> Value<'a> {
        let mut open = Open::default();
        let end = match text.starts_with(['"', '{', '[']) {
            true => text.bytes().position(|byte| !open.after(byte)).map(|at| at + 1),
            false => text.find([',', '}', ']']),
        };
        Value { text: &text[..end.unwrap_or(text.len())], is_whole: end.is_some() }
    }

    /// Returns the value without its quotes, but still escaped.
    pub(crate) fn inner(self) -> &'a str {
        match self.text.strip_prefix('"') {
            Some(rest) => &rest[..rest.len() - usize::from(self.is_whole)],
            None => self.text.trim_end(),
        }
    }
}

/// The brackets and quotes that are open.
#[derive(Clone, Copy, Default)]
pub(super) struct Open {
    depth: usize,
    pub is_quoted: bool,
    is_escaped: bool,
}

impl Open {
    /// Returns true if something is still open after this byte.
    pub(crate) fn after(&mut self, byte: u8) -> bool {
        match byte {
            _ if self.is_escaped => self.is_escaped = false,
            b'\\' => self.is_escaped = true,
            b'"' => self.is_quoted = !self.is_quoted,
            b'{' | b'[' if !self.is_quoted => self.depth += 1,
            b'}' | b']' if !self.is_quoted => self.depth = self.depth.saturating_sub(1),
            _ => {}
        }
        self.is_quoted || self.depth > 0
    }
}

/// Returns the fields of an object or the items of a list, from a text that begins behind the bracket. Items have no name.
pub(super) fn members(mut text: &str) -> impl Iterator<Item = (&str, Value<'_>)> {
    std::iter::from_fn(move || {
        let mut next = |skipped: char| {
            text = text.trim_start_matches(|sign: char| sign == skipped || sign.is_whitespace());
            let value = Value::at(text);
            text = text[value.text.len()..].trim_start();
            (!value.text.is_empty()).then_some((value, text.starts_with(':')))
        };
        match next(',')? {
            (name, true) => Some((name.inner(), next(':')?.0)),
            (item, false) => Some(("", item)),
        }
    })
}

/// Finds a field at any depth.
pub(super) fn field<'a>(object: &'a str, name: &str) -> Option<Value<'a>> {
    object.match_indices(name).find_map(|(at, _)| {
        let rest = object[at + name.len()..].strip_prefix('"')?.trim_start().strip_prefix(':')?;
        object[..at].ends_with('"').then(|| Value::at(rest.trim_start()))
    })
}

pub(super) fn unescape(text: &str) -> String {
    let (mut out, mut chars) = (String::new(), text.chars());
    while let Some(next) = chars.next() {
        out.push(match (next == '\\').then(|| chars.next()).flatten() {
            None => next,
            Some('n') => '\n',
            Some('t') => '\t',
            Some('r') => '\r',
            Some('u') => {
                let digits: String = chars.by_ref().take(4).collect();
                let code = u32::from_str_radix(&digits, 16).ok();
                code.and_then(char::from_u32).unwrap_or(char::REPLACEMENT_CHARACTER)
            }
            Some(other) => other,
        });
    }
    out
}
