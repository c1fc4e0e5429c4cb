//! `awk` with one rule: conditions, then `{print …}`. It has fields, `NF`, `NR`, texts and numbers, and no variables.

use super::pattern::{Dialect, Pattern};
use super::{Escapes, Flags, Read, input, lines, push, unescape, unsupported};
use crate::{Text, work};
use std::cmp::Ordering;

/// Numbers and escapes only count in the forms that every awk prints as they're written.
const VALUE: &str = r#"\$\d+\b|\$NF\b|\$\(NF *- *\d+\)|NF\b|NR\b|(?:0|[1-9]\d*)(?:\.\d*[1-9])?\b|"(?:[^"\\]|\\[nrt"\\])*""#;

/// The most bytes in a program.
const PROGRAM_MAX: usize = 1_000;

struct Record<'a> {
    line: &'a str,
    number: usize,
    fields: Vec<&'a str>,
}

struct Operand {
    text: String,
    /// The number that the text stands for. A text in quotes is never a number.
    number: Option<f64>,
}

enum Condition<'a> {
    Matches { value: &'a str, regex: Pattern, is_negated: bool },
    Compares { left: &'a str, holds: fn(Ordering) -> bool, right: &'a str },
    IsTrue(&'a str),
}

pub async fn awk(args: &[&str], read: Read<'_>) -> Result<String, Text> {
    let mut flags = Flags::parse("awk", args, "", "F")?;
    let program = flags.scripts().concat();
    let refused = || unsupported("awk", &program, "awk -F, '/n2/ {print $1, $NF}'");
    if program.trim().is_empty() || program.len() > PROGRAM_MAX || flags.value('F') == Some("") {
        return Err(refused());
    }
    let item = Pattern::new(&format!("{VALUE}|,"))?.regex;
    let list = format!(r"(?:[ \t]*(?:{VALUE}))+");
    let rule =
        format!(r"^\s*(.*?)[ \t]*(?:\{{\s*print\b((?:{list}(?:[ \t]*,{list})*)?)\s*;?\s*\}})?\s*$");
    let parts = Pattern::new(&rule)?.regex.captures(&program).ok_or_else(refused)?;
    let conditions =
        parts[1].split("&&").filter(|_| !parts[1].is_empty()).map(|it| condition(it.trim()));
    let conditions = conditions.collect::<Option<Vec<_>>>().ok_or_else(refused)?;
    let items = item.find_iter(parts.get(2).map_or("", |it| it.as_str()));
    let mut items: Vec<&str> = items.map(|item| item.as_str()).collect();
    items.extend(items.is_empty().then_some("$0"));
    let separator = flags.value('F').filter(|it| *it != " ").map(|it| match it.len() {
        1 => Pattern::new(&regex_lite::escape(it)),
        _ => Pattern::posix(it, Dialect::AWK, ""),
    });
    let separator = separator.transpose()?;
    if separator.as_ref().is_some_and(|it| it.regex.is_match("")) {
        return Err(refused());
    }
    let (text, mut out) = (input(&flags.words, read)?, String::new());
    'lines: for (at, line) in lines(&text).await?.into_iter().enumerate() {
        work::at_once(separator.as_ref().map_or(work::ITEM + line.len() * 4, |it| it.work(line)))
            .await?;
        let fields = match &separator {
            Some(separator) if !line.is_empty() => separator.regex.split(line).collect(),
            _ => line.split([' ', '\t']).filter(|it| !it.is_empty()).collect(),
        };
        let record = Record { line, number: at + 1, fields };
        for condition in &conditions {
            if !record.meets(condition).await? {
                continue 'lines;
            }
        }
        items.iter().try_for_each(|item| push(&mut out, &record.value(item)?))?;
        out.push('\n');
    }
    Ok(out)
}

fn condition(text: &str) -> Option<Condition<'_>> {
    let regex = r"/((?:[^/\\]|\\.)*)/";
    if let Some(parts) =
        Pattern::new(&format!(r"^(?:({VALUE})\s*(!?)~|(!?))\s*{regex}$")).ok()?.regex.captures(text)
    {
        let part = |at| parts.get(at).map(|part| part.as_str());
        let regex = Pattern::posix(part(4)?, Dialect::AWK, "").ok()?;
        let is_negated = part(2).or(part(3)) == Some("!");
        return Some(Condition::Matches { value: part(1).unwrap_or("$0"), regex, is_negated });
    }
    let forms = format!(r"^({VALUE})(?:\s*([=!]=|[<>]=?)\s*(-?\d+(?:\.\d+)?|{VALUE}))?$");
    let parts = Pattern::new(&forms).ok()?.regex.captures(text)?;
    let part = |at| parts.get(at).map(|part| part.as_str());
    Some(match part(2).zip(part(3)) {
        Some((sign, right)) => {
            Condition::Compares { left: part(1)?, holds: comparison(sign)?, right }
        }
        None => Condition::IsTrue(part(1)?),
    })
}

/// Returns the test that a sign stands for.
fn comparison(sign: &str) -> Option<fn(Ordering) -> bool> {
    Some(match sign {
        "==" => Ordering::is_eq,
        "!=" => Ordering::is_ne,
        "<" => Ordering::is_lt,
        "<=" => Ordering::is_le,
        ">" => Ordering::is_gt,
        ">=" => Ordering::is_ge,
        _ => return None,
    })
}

impl Record<'_> {
    fn value(&self, item: &str) -> Result<String, Text> {
        work::add(work::ITEM * 2);
        let number = || item.trim_matches(|c: char| !c.is_ascii_digit()).parse();
        let field = |at: usize| match at.checked_sub(1) {
            Some(at) => self.fields.get(at).copied().unwrap_or_default().to_string(),
            None => self.line.to_string(),
        };
        Ok(match item {
            "," => " ".into(),
            "NF" => self.fields.len().to_string(),
            "NR" => self.number.to_string(),
            _ if item.starts_with('"') => unescape(&item[1..item.len() - 1], Escapes::Format)?,
            _ if item.contains("NF") => {
                let at = self.fields.len().checked_sub(number().unwrap_or(0));
                field(at.ok_or_else(|| unsupported("awk", item, "awk 'NF > 2 {print $(NF-2)}'"))?)
            }
            _ if item.starts_with('$') => field(number().unwrap_or(usize::MAX)),
            _ => item.into(),
        })
    }

    fn operand(&self, item: &str) -> Result<Operand, Text> {
        let value = self.value(item)?;
        let is_number = !item.starts_with('"') && value.contains(|c: char| c.is_ascii_digit());
        let number = value.trim().parse().ok().filter(|_| is_number);
        Ok(Operand { text: value, number })
    }

    async fn meets(&self, condition: &Condition<'_>) -> Result<bool, Text> {
        Ok(match condition {
            Condition::Matches { value, regex, is_negated } => {
                regex.matches(&self.value(value)?).await? != *is_negated
            }
            Condition::IsTrue(item) => {
                let Operand { text, number } = self.operand(item)?;
                number.map_or(!text.is_empty(), |number| number != 0.0)
            }
            Condition::Compares { left, holds, right } => {
                let (left, right) = (self.operand(left)?, self.operand(right)?);
                // unless both are numbers, they're compared as texts
                let numbers = left
                    .number
                    .zip(right.number)
                    .and_then(|(left, right)| left.partial_cmp(&right));
                holds(numbers.unwrap_or(left.text.cmp(&right.text)))
            }
        })
    }
}
