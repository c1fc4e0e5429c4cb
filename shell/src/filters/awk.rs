//! `awk` with one rule: conditions, then `{print …}`. It has fields, `NF`, `NR`, texts and numbers, and no variables.

use super::{Flags, Read, input, lines, pattern, push, unescape, unsupported};
use crate::Text;
use regex_lite::Regex;

const VALUE: &str = r#"\$\d+|\$NF|\$\(NF *- *\d+\)|NF|NR|-?\d+(?:\.\d+)?|"(?:[^"\\]|\\.)*""#;

struct Record<'a> {
    line: &'a str,
    number: usize,
    fields: Vec<&'a str>,
}

enum Condition<'a> {
    Matches { value: &'a str, regex: Regex, is_negated: bool },
    Compares(&'a str, &'a str, &'a str),
    IsTrue(&'a str),
}

pub fn awk(args: &[&str], read: Read) -> Result<String, Text> {
    let mut flags = Flags::parse("awk", args, "", "F")?;
    let program = flags.scripts().concat();
    let refused = || unsupported("awk", &program, "awk -F, '/n2/ {print $1, $NF}'");
    let item = pattern::compile(&format!("{VALUE}|,"))?;
    let rule =
        pattern::compile(&format!(r"^\s*(.*?)\s*(?:\{{\s*print((?:\s|,|{VALUE})*);?\s*\}})?\s*$"))?;
    let parts = rule.captures(&program).ok_or_else(refused)?;
    let conditions = parts[1].split("&&").map(str::trim).filter(|it| !it.is_empty()).map(condition);
    let conditions = conditions.collect::<Option<Vec<_>>>().ok_or_else(refused)?;
    let items = item.find_iter(parts.get(2).map_or("", |it| it.as_str()));
    let mut items: Vec<&str> = items.map(|item| item.as_str()).collect();
    items.extend(items.is_empty().then_some("$0"));
    let separator = flags.value('F').filter(|it| *it != " ").map(|it| match it.len() {
        1 => pattern::compile(&regex_lite::escape(it)),
        _ => pattern::regex(it, true, false),
    });
    let (separator, mut out) = (separator.transpose()?, String::new());
    for (at, line) in lines(&input(&flags.words, read)?).into_iter().enumerate() {
        let fields = match &separator {
            Some(separator) if !line.is_empty() => separator.split(line).collect(),
            _ => line.split_whitespace().collect(),
        };
        let record = Record { line, number: at + 1, fields };
        if conditions.iter().all(|condition| record.meets(condition)) {
            items.iter().try_for_each(|item| push(&mut out, &record.value(item)))?;
            out.push('\n');
        }
    }
    Ok(out)
}

fn condition(text: &str) -> Option<Condition<'_>> {
    let forms = format!(r"^(?:({VALUE})\s*)?(?:(!?)~?\s*/(.*)/|([=!]=|[<>]=?)\s*({VALUE}))?$");
    let parts = pattern::compile(&forms).ok()?.captures(text)?;
    let part = |at| parts.get(at).map(|part| part.as_str());
    let value = part(1).unwrap_or("$0");
    Some(match (part(3), part(4).zip(part(5))) {
        (Some(regex), _) => {
            let regex = pattern::regex(regex, true, false).ok()?;
            Condition::Matches { value, regex, is_negated: part(2) == Some("!") }
        }
        (None, Some((sign, right))) => Condition::Compares(value, sign, right),
        (None, None) => Condition::IsTrue(value),
    })
}

impl Record<'_> {
    fn value(&self, item: &str) -> String {
        let number = item.trim_matches(|c: char| !c.is_ascii_digit()).parse().unwrap_or(0);
        let field = |at: usize| match at.checked_sub(1) {
            Some(at) => self.fields.get(at).copied().unwrap_or_default().to_string(),
            None => self.line.to_string(),
        };
        match item {
            "," => " ".into(),
            "NF" => self.fields.len().to_string(),
            "NR" => self.number.to_string(),
            _ if item.starts_with('"') => unescape(&item[1..item.len() - 1]),
            _ if item.contains("NF") => field(self.fields.len().saturating_sub(number)),
            _ if item.starts_with('$') => field(number),
            _ => item.into(),
        }
    }

    fn meets(&self, condition: &Condition) -> bool {
        match condition {
            Condition::Matches { value, regex, is_negated } => {
                regex.is_match(&self.value(value)) != *is_negated
            }
            Condition::IsTrue(value) => !["", "0"].contains(&self.value(value).as_str()),
            Condition::Compares(left, sign, right) => {
                let (left, right) = (self.value(left), self.value(right));
                let numbers = left.trim().parse::<f64>().ok().zip(right.trim().parse().ok());
                let order =
                    numbers.map_or(left.cmp(&right), |(left, right)| left.total_cmp(&right));
                match *sign {
                    "!=" => order.is_ne(),
                    _ => sign.contains(['<', '=', '>'][(order as i8 + 1) as usize]),
                }
            }
        }
    }
}
