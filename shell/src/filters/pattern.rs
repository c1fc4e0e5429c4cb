//! Regular expressions in the forms of POSIX, and `grep`. A pattern can't refer back to its own groups.

use super::{Flags, Output, Read, input, lines, unlines};
use crate::Text;
use regex_lite::{Regex, escape};

pub fn compile(pattern: &str) -> Result<Regex, Text> {
    Regex::new(pattern).map_err(|_| {
        text!(
            "the shell can't read the pattern {}: check its brackets, and leave out lookarounds",
            pattern
        )
    })
}

/// Compiles a basic or an extended expression.
pub fn regex(pattern: &str, is_extended: bool, ignores_case: bool) -> Result<Regex, Text> {
    compile(&format!(
        "{}{}",
        if ignores_case { "(?i)" } else { "" },
        translated(pattern, is_extended)
    ))
}

/// Rewrites an expression of POSIX for regex-lite. In a basic one, `+?(){}|` are only special after a backslash.
fn translated(pattern: &str, is_extended: bool) -> String {
    let (mut out, mut rest) = (String::new(), pattern);
    while let Some(c) = rest.chars().next() {
        rest = &rest[c.len_utf8()..];
        match c {
            '\\' => {
                let next = rest.chars().next().unwrap_or('\\');
                rest = rest.get(next.len_utf8()..).unwrap_or_default();
                match next {
                    _ if !is_extended && "+?(){}|".contains(next) => out.push(next),
                    '<' | '>' => out += "\\b",
                    _ if next.is_ascii_alphanumeric() => out.extend(['\\', next]),
                    _ => out += &escape(&next.to_string()),
                }
            }
            '[' => {
                out.push('[');
                rest = bracket(rest, &mut out);
            }
            '*' if out.is_empty() => out += "\\*",
            '{' if !rest.starts_with(|c: char| c.is_ascii_digit()) => out += "\\{",
            _ if !is_extended && "+?(){}|".contains(c) => out.extend(['\\', c]),
            _ => out.push(c),
        }
    }
    out
}

/// Copies a list in brackets and returns the text after it. In POSIX, `[` and a first `]` are plain members of the list.
fn bracket<'a>(text: &'a str, out: &mut String) -> &'a str {
    let mut is_in_class = false;
    for (at, c) in text.char_indices() {
        let after = &text[at + c.len_utf8()..];
        let is_first = at == usize::from(text.starts_with('^'));
        match c {
            '[' if after.starts_with(':') => is_in_class = true,
            ']' if is_in_class => is_in_class = false,
            ']' if !is_first => {
                out.push(c);
                return after;
            }
            '\\' if after.starts_with(['t', 'n', 'd', 's', 'w']) => {}
            '[' | ']' | '\\' | '&' | '~' => out.push('\\'),
            _ => {}
        }
        out.push(c);
    }
    ""
}

/// Turns a pattern with `*` and `?` into an expression.
pub fn from_glob(glob: &str, star: &str) -> String {
    escape(glob).replace("\\*", star).replace("\\?", ".")
}

pub fn grep(name: &str, args: &[&str], read: Read) -> Result<Output, Text> {
    let switches = "E=extended-regexp F=fixed-strings P=perl-regexp o=only-matching v=invert-match \
        i=ignore-case c=count q=quiet n w x a s h =color=line-buffered";
    let mut flags = Flags::parse(name, args, switches, "e=regexp m=max-count A B C")?;
    let patterns = flags.scripts().into_iter().map(|pattern| match () {
        () if name == "fgrep" || flags.has('F') => escape(pattern),
        // what `\K` keeps is a group here
        () if flags.has('P') => match pattern.split_once("\\K") {
            Some((before, kept)) => format!("{before}(?<kept>{kept})"),
            None => pattern.into(),
        },
        () => translated(pattern, name == "egrep" || flags.has('E')),
    });
    let pattern = patterns.collect::<Vec<_>>().join("|");
    let regex = compile(&format!(
        "{}{}",
        if flags.has('i') { "(?i)" } else { "" },
        match () {
            () if flags.has('x') => format!("^(?:{pattern})$"),
            () if flags.has('w') => format!("\\b(?:{pattern})\\b"),
            () => pattern,
        }
    ))?;
    let text = input(&flags.words, read)?;
    let lines = lines(&text);
    let hits = (0..lines.len()).filter(|at| regex.is_match(lines[*at]) != flags.has('v'));
    let hits: Vec<usize> = hits.take(flags.number('m')?.unwrap_or(usize::MAX)).collect();
    let around = flags.number('C')?;
    let (before, after) = (flags.number('B')?.or(around), flags.number('A')?.or(around));
    let number =
        |at: usize, sign| if flags.has('n') { format!("{}{sign}", at + 1) } else { String::new() };
    let (mut out, mut next) = (Vec::new(), 0);
    for &hit in &hits {
        if flags.has('o') {
            let found =
                regex.captures_iter(lines[hit]).filter_map(|it| it.name("kept").or(it.get(0)));
            out.extend(found.filter(|it| !it.is_empty()).map(|it| number(hit, ':') + it.as_str()));
            continue;
        }
        let first = hit.saturating_sub(before.unwrap_or(0)).max(next);
        out.extend((before.or(after).is_some() && next > 0 && first > next).then(|| "--".into()));
        next = hit.saturating_add(after.unwrap_or(0)).min(lines.len() - 1) + 1;
        let sign = |at| if hits.binary_search(&at).is_ok() { ':' } else { '-' };
        out.extend((first..next).map(|at| number(at, sign(at)) + lines[at]));
    }
    let text = match () {
        () if flags.has('q') => String::new(),
        () if flags.has('c') => format!("{}\n", hits.len()),
        () => unlines(out),
    };
    Ok(Output { text, code: u8::from(hits.is_empty()) })
}
