//! The conditions of `test`, `[ ]` and `[[ ]]`.

use super::{Jump, Shell, Status, io::Io};
use crate::Text;
use crate::filters::pattern::{Dialect, Pattern};
use crate::syntax::{Word, bare};

const ORDERS: [&str; 6] = ["-eq", "-ne", "-lt", "-le", "-gt", "-ge"];

fn wrong(words: &[&str]) -> Text {
    let examples = "[ \"$a\" = b ], [ \"$n\" -lt 3 ]";
    text!("the shell can't check [ {} ]: write it like {}", words.join(" "), examples)
}

impl Shell {
    /// `test` and `[`
    pub(super) fn test(&self, name: &str, args: &[&str]) -> Status {
        let args = if name == "[" { args.strip_suffix(&["]"]) } else { Some(args) };
        Ok(u8::from(!self.holds(args.ok_or_else(|| crate::syntax::missing("]"))?)?))
    }

    /// As in POSIX, the number of words decides which of them are operators.
    fn holds(&self, words: &[&str]) -> Result<bool, Text> {
        match *words {
            [left, "-a", right] => return Ok(!left.is_empty() && !right.is_empty()),
            [left, "-o", right] => return Ok(!left.is_empty() || !right.is_empty()),
            [_, "=" | "==" | "!=", _] | [] | [_] => return self.compare(words),
            ["!", ref rest @ ..] if rest.len() <= 3 => return Ok(!self.holds(rest)?),
            [_, _] => return self.compare(words),
            _ => {}
        }
        let mut any = false;
        for all in words.split(|word| *word == "-o") {
            let mut every = true;
            for one in all.split(|word| *word == "-a") {
                let negations = one.iter().take_while(|word| **word == "!").count();
                let is_cut = |word: &&str| word.starts_with('-') && one.len() == negations + 1;
                if one.get(negations).is_none_or(is_cut) {
                    return Err(wrong(words));
                }
                every &= self.compare(&one[negations..])? == (negations % 2 == 0);
            }
            any |= every;
        }
        Ok(any)
    }

    /// `[[ ]]`. It only expands the words that it needs.
    pub(super) async fn condition(&self, choices: &[Vec<Vec<Word>>], io: &Io) -> Status {
        'choices: for all in choices {
            for one in all {
                let negations = one.iter().take_while(|word| bare(word) == Some("!")).count();
                if self.is_met(&one[negations..], io).await? != (negations % 2 == 0) {
                    continue 'choices;
                }
            }
            return Ok(0);
        }
        Ok(1)
    }

    async fn is_met(&self, words: &[Word], io: &Io) -> Result<bool, Jump> {
        if let [left, sign, right] = words
            && let Some(sign @ ("=" | "==" | "!=" | "=~")) = bare(sign)
        {
            let left = self.string(left, io).await?;
            let escape = if sign == "=~" { regex_lite::escape } else { Pattern::glob_literal };
            let right = self.pattern(right, escape, io).await?;
            self.trace(&["[[", &left, sign, &right, "]]"], io)?;
            let pattern = match sign {
                "=~" => Pattern::posix(&right, Dialect::EXTENDED, "(?s)")?,
                _ => Pattern::glob("^", &right, ".*", "$")?,
            };
            return Ok(pattern.matches(&left).await? == (sign != "!="));
        }
        let mut values = Vec::new();
        for word in words {
            values.push(self.string(word, io).await?);
        }
        if let [left, sign, right] = &mut values[..]
            && ORDERS.contains(&sign.as_str())
        {
            *left = self.calculate(left, io)?.to_string();
            *right = self.calculate(right, io)?.to_string();
        }
        let values: Vec<&str> = values.iter().map(String::as_str).collect();
        self.trace(&[&["[["], &values[..], &["]]"]].concat(), io)?;
        if values.is_empty() {
            return Err(wrong(&values).into());
        }
        Ok(self.compare(&values)?)
    }

    fn compare(&self, words: &[&str]) -> Result<bool, Text> {
        let length = |name: &str| Some(self.session.borrow().files.get(name)?.borrow().len());
        if let [sign @ ("-e" | "-f" | "-r" | "-s" | "-d"), name] = *words
            && let Some((_, node)) = self.lab_tree().get(name)
        {
            return Ok(match sign {
                "-f" => !node.is_folder,
                "-d" => node.is_folder,
                "-s" => node.len > 0,
                _ => true,
            });
        }
        Ok(match *words {
            [] => false,
            [word] | ["-n", word] => !word.is_empty(),
            ["-z", word] => word.is_empty(),
            ["-e" | "-f" | "-r", name] => length(name).is_some(),
            ["-s", name] => length(name) > Some(0),
            ["-d", name] => {
                let folder = format!("{}/", name.trim_end_matches('/'));
                let has_files =
                    self.session.borrow().files.keys().any(|it| it.starts_with(&folder));
                !name.is_empty() && (has_files || ["/", "./", "../"].contains(&folder.as_str()))
            }
            [left, sign @ ("=" | "==" | "!="), right] => (left == right) == (sign != "!="),
            [left, "<", right] => left < right,
            [left, ">", right] => left > right,
            [left, sign, right] => {
                let number = |word: &str| word.trim().parse::<i64>().map_err(|_| wrong(words));
                let order = number(left)?.cmp(&number(right)?);
                match sign {
                    "-eq" => order.is_eq(),
                    "-ne" => order.is_ne(),
                    "-lt" => order.is_lt(),
                    "-le" => order.is_le(),
                    "-gt" => order.is_gt(),
                    "-ge" => order.is_ge(),
                    _ => return Err(wrong(words)),
                }
            }
            _ => return Err(wrong(words)),
        })
    }
}
