//! Expands `{a,b}`, `{1..3}` and `{a..e..2}`. As in bash, this comes before all other expansions.

use super::{STEPS_MAX, too_many};
use crate::syntax::{self, Kind, Part, Word};
use crate::{Text, work};

/// A character outside quotes, or any other part of a word.
#[derive(Clone, Copy)]
enum Atom<'a> {
    Sign(char),
    Part(&'a Part),
}

/// Returns the words that a word stands for, or `None` if it has no braces.
pub async fn expand(word: &Word) -> Result<Option<Vec<Word>>, Text> {
    if !word.iter().any(|part| !part.is_quoted && part.text().is_some_and(|it| it.contains('{'))) {
        return Ok(None);
    }
    let mut atoms = Vec::new();
    for part in word {
        match part.text().filter(|_| !part.is_quoted) {
            Some(text) => atoms.extend(text.chars().map(Atom::Sign)),
            None => atoms.push(Atom::Part(part)),
        }
    }
    let (mut done, mut open) = (Vec::new(), vec![atoms]);
    while let Some(atoms) = open.pop() {
        let starts: Vec<usize> = (0..atoms.len()).filter(|at| atoms[*at].is('{')).collect();
        work::at_once(atoms.len().saturating_mul(starts.len() + 8) + work::ITEM * 4).await?;
        let found = starts.into_iter().find_map(|at| Some((at, choices(&atoms[at + 1..])?)));
        let Some((at, (choices, length))) = found else {
            done.push(joined(&atoms));
            continue;
        };
        if done.len() + open.len() + choices.len() > STEPS_MAX {
            return Err(too_many(STEPS_MAX));
        }
        work::at_once(choices.len().saturating_mul(atoms.len() * 4 + work::ITEM * 2)).await?;
        let (before, after) = (&atoms[..at], &atoms[at + length + 2..]);
        open.extend(choices.iter().rev().map(|choice| [before, choice, after].concat()));
    }
    Ok(Some(done))
}

impl Atom<'_> {
    fn sign(self) -> Option<char> {
        if let Atom::Sign(sign) = self { Some(sign) } else { None }
    }

    fn is(self, sign: char) -> bool {
        self.sign() == Some(sign)
    }
}

/// Reads what follows `{`. Returns the choices, and the number of atoms before the closing brace.
fn choices<'a>(atoms: &[Atom<'a>]) -> Option<(Vec<Vec<Atom<'a>>>, usize)> {
    let (mut depth, mut start, mut choices) = (0, 0, Vec::new());
    for (at, atom) in atoms.iter().enumerate() {
        match (atom.sign(), depth) {
            (Some('{'), _) => depth += 1,
            (Some('}'), 1..) => depth -= 1,
            (Some('}'), 0) if choices.is_empty() => {
                let text: String = atoms[..at].iter().map(|it| it.sign()).collect::<Option<_>>()?;
                let atoms = |text: String| text.chars().map(Atom::Sign).collect();
                return Some((sequence(&text)?.into_iter().map(atoms).collect(), at));
            }
            (Some(sign @ (',' | '}')), 0) => {
                choices.push(atoms[start..at].to_vec());
                start = at + 1;
                if sign == '}' {
                    return Some((choices, at));
                }
            }
            _ => {}
        }
    }
    None
}

/// Returns the values of `1..9`, `01..10..3` or `a..e`, but at most one more than the shell takes.
fn sequence(text: &str) -> Option<Vec<String>> {
    let (first, rest) = text.split_once("..")?;
    let (last, step) = rest.split_once("..").unwrap_or((rest, "1"));
    let step = i128::from(step.parse::<i64>().ok()?).abs().max(1);
    let letter = |text: &str| match text.as_bytes() {
        [letter] if letter.is_ascii_alphabetic() => Some(i64::from(*letter)),
        _ => None,
    };
    let letters = letter(first).zip(letter(last));
    let (from, to) = letters.or_else(|| first.parse().ok().zip(last.parse().ok()))?;
    let (from, to) = (i128::from(from), i128::from(to));
    let is_padded = |end: &str| {
        let digits = end.trim_start_matches('-');
        digits.len() > 1 && digits.starts_with('0')
    };
    let width = if is_padded(first) || is_padded(last) { first.len().max(last.len()) } else { 0 };
    let count = ((to - from).abs() / step).min(STEPS_MAX as i128);
    let values = (0..=count).map(|at| from + at * step * (to - from).signum());
    let shown = |value: i128| match letters {
        Some(_) => char::from(value as u8).to_string(),
        None => format!("{value:0width$}"),
    };
    (width < 100).then(|| values.map(shown).collect())
}

fn joined(atoms: &[Atom]) -> Word {
    let mut word = Word::new();
    for atom in atoms {
        match (atom, word.last_mut()) {
            (Atom::Part(part), _) => word.push((*part).clone()),
            // `$k{1,2}` is `$k1 $k2`
            (Atom::Sign(c), Some(Part { kind: Kind::Name(name), is_quoted: false }))
                if crate::wanted::is_name(&format!("{name}{c}")) =>
            {
                name.push(*c);
            }
            (Atom::Sign(c), _) => syntax::push(&mut word, *c, false),
        }
    }
    word
}
