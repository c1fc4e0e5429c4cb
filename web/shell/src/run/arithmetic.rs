//! Evaluates `$((…))`: whole numbers that wrap around, as in bash. It leaves out assignments and operators for bits.

use super::Jump;

/// The operators, from the weakest to the strongest.
const LEVELS: [&[&str]; 7] = [
    &["||"],
    &["&&"],
    &["==", "!="],
    &["<=", ">=", "<", ">"],
    &["+", "-"],
    &["*", "/", "%"],
    &["**"],
];

/// The longest expression. This also limits the recursion.
const LENGTH_MAX: usize = 200;

type Variables<'a> = &'a dyn Fn(&str) -> Result<String, Jump>;

struct Reader<'a> {
    rest: &'a str,
    variable: Variables<'a>,
    /// Why a variable couldn't be read.
    failure: Option<Jump>,
    /// True on the side of `&&` or `||` that doesn't count. Its variables aren't read.
    skips: bool,
}

pub fn evaluate(text: &str, variable: Variables) -> Result<i64, Jump> {
    if text.trim().is_empty() {
        return Ok(0);
    }
    let mut reader = Reader { rest: text, variable, failure: None, skips: false };
    let is_known = text.len() <= LENGTH_MAX && !has_increment(text);
    let value = is_known.then(|| reader.level(0)).flatten();
    if let Some(failure) = reader.failure {
        return Err(failure);
    }
    value.filter(|_| reader.rest.trim().is_empty()).ok_or_else(|| {
        text!(
            "the shell can't calculate {}: use whole numbers with + - * / %, and don't divide by 0",
            text
        )
        .into()
    })
}

/// Returns true if `++` or `--` is next to a variable, which bash would change.
fn has_increment(text: &str) -> bool {
    let is_letter = |c: char| c == '_' || c.is_ascii_alphabetic();
    text.match_indices("++").chain(text.match_indices("--")).any(|(at, _)| {
        let before = text[..at].trim_end().trim_end_matches(|c: char| c.is_ascii_digit());
        before.ends_with(is_letter)
            || text[at..].trim_start_matches(['+', '-', ' ']).starts_with(is_letter)
    })
}

impl Reader<'_> {
    fn eat(&mut self, sign: &str) -> bool {
        self.rest.trim_start().strip_prefix(sign).map(|rest| self.rest = rest).is_some()
    }

    fn level(&mut self, level: usize) -> Option<i64> {
        let Some(signs) = LEVELS.get(level) else { return self.value() };
        let mut left = self.level(level + 1)?;
        while let Some(sign) = signs.iter().find(|sign| self.eat(sign)) {
            let skipped = self.skips;
            self.skips |= *sign == if left == 0 { "&&" } else { "||" };
            let right = self.level(level + usize::from(*sign != "**"))?;
            self.skips = skipped;
            left = match *sign {
                _ if skipped => 0,
                "+" => left.wrapping_add(right),
                "-" => left.wrapping_sub(right),
                "*" => left.wrapping_mul(right),
                "/" => left.checked_div(right)?,
                "%" => left.checked_rem(right)?,
                "**" => left.wrapping_pow(right.try_into().ok()?),
                "||" => (left != 0 || right != 0).into(),
                "&&" => (left != 0 && right != 0).into(),
                "!=" => (left != right).into(),
                _ => sign.contains(['<', '=', '>'][(left.cmp(&right) as i8 + 1) as usize]).into(),
            };
        }
        Some(left)
    }

    fn value(&mut self) -> Option<i64> {
        if self.eat("(") {
            return self.level(0).filter(|_| self.eat(")"));
        }
        if self.eat("-") {
            return self.value().map(i64::wrapping_neg);
        }
        if self.eat("+") {
            return self.value();
        }
        if self.eat("!") {
            return self.value().map(|value| (value == 0).into());
        }
        let rest = self.rest.trim_start();
        let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_' && c != '#');
        let (word, rest) = rest.split_at(end.unwrap_or(rest.len()));
        self.rest = rest;
        if !crate::wanted::is_name(word) {
            return number(word);
        }
        if self.skips {
            return Some(0);
        }
        let value = (self.variable)(word).map_err(|why| self.failure = Some(why)).ok()?;
        match value.trim().strip_prefix('-') {
            Some(digits) => number(digits).map(i64::wrapping_neg),
            None if value.trim().is_empty() => Some(0),
            None => number(value.trim()),
        }
    }
}

/// Reads `10`, `010`, `0x10` or `2#10`.
fn number(word: &str) -> Option<i64> {
    let (radix, digits) = match (word.split_once('#'), word.strip_prefix('0')) {
        (Some((radix, digits)), _) => {
            (radix.parse().ok().filter(|it| (2..=36).contains(it))?, digits)
        }
        (None, Some(rest)) => rest.strip_prefix(['x', 'X']).map_or((8, word), |hex| (16, hex)),
        (None, None) => (10, word),
    };
    i128::from_str_radix(digits, radix).ok().map(|number| number as i64)
}
