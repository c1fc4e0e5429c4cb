//! The conditions of `test`, `[ ]` and `[[ ]]`.

use super::Shell;
use crate::{Text, filters::pattern};

impl Shell {
    /// Returns whether a condition holds. With `has_patterns`, as in `[[ ]]`, the right side of `==` can have `*`.
    pub(super) fn holds(&self, words: &[&str], has_patterns: bool) -> Result<bool, Text> {
        let mut any = false;
        for all in words.split(|word| *word == "-o") {
            let mut every = true;
            for one in all.split(|word| *word == "-a") {
                let negations = one.iter().take_while(|word| **word == "!").count();
                every &= self.compare(&one[negations..], has_patterns)? == (negations % 2 == 0);
            }
            any |= every;
        }
        Ok(any)
    }

    fn compare(&self, words: &[&str], has_patterns: bool) -> Result<bool, Text> {
        let wrong = || {
            let examples = "[ \"$a\" = b ], [ \"$n\" -lt 3 ]";
            text!("the shell can't check [ {} ]: write it like {}", words.join(" "), examples)
        };
        Ok(match *words {
            [] => false,
            [word] | ["-n", word] => !word.is_empty(),
            ["-z", word] => word.is_empty(),
            ["-e" | "-f" | "-s" | "-r" | "-d", name] => {
                self.session.borrow().files.contains_key(name)
            }
            [left, sign @ ("=" | "==" | "!="), right] if has_patterns => {
                let regex = format!("(?s)^{}$", pattern::from_glob(right, ".*"));
                pattern::compile(&regex)?.is_match(left) == (sign != "!=")
            }
            [left, sign @ ("=" | "==" | "!="), right] => (left == right) == (sign != "!="),
            [left, "=~", right] => pattern::regex(right, true, false)?.is_match(left),
            [left, sign, right] => {
                let number = |word: &str| word.trim().parse::<i128>().map_err(|_| wrong());
                let order = number(left)?.cmp(&number(right)?);
                match sign {
                    "-eq" => order.is_eq(),
                    "-ne" => order.is_ne(),
                    "-lt" => order.is_lt(),
                    "-le" => order.is_le(),
                    "-gt" => order.is_gt(),
                    "-ge" => order.is_ge(),
                    _ => return Err(wrong()),
                }
            }
            _ => return Err(wrong()),
        })
    }
}
