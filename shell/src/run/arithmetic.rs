//! Evaluates `$((…))`: whole numbers that wrap around, as in bash. It leaves out assignments and operators for bits.

use crate::Text;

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

struct Reader<'a> {
    rest: &'a str,
    variable: &'a dyn Fn(&str) -> Option<String>,
}

pub fn evaluate(text: &str, variable: &dyn Fn(&str) -> Option<String>) -> Result<i64, Text> {
    let mut reader = Reader { rest: text, variable };
    let value = (text.len() <= LENGTH_MAX).then(|| reader.level(0)).flatten();
    value.filter(|_| reader.rest.trim().is_empty()).ok_or_else(|| {
        text!(
            "the shell can't calculate {}: use whole numbers with + - * / %, and don't divide by 0",
            text
        )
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
            let right = self.level(level + usize::from(*sign != "**"))?;
            left = match *sign {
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
        let rest = self.rest.trim_start();
        let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_' && c != '#');
        let (word, rest) = rest.split_at(end.unwrap_or(rest.len()));
        self.rest = rest;
        if !crate::wanted::is_name(word) {
            return number(word);
        }
        (self.variable)(word).filter(|it| !it.is_empty()).map_or(Some(0), |it| number(it.trim()))
    }
}

fn number(word: &str) -> Option<i64> {
    let hex = word.strip_prefix("0x").or(word.strip_prefix("16#"));
    let number = hex.map_or_else(|| word.parse(), |hex| i128::from_str_radix(hex, 16));
    number.ok().map(|number| number as i64)
}
