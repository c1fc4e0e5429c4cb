//! A knob: a figure whose slider changes a cause. Each position has commands of its own, which run on a copy of the cluster.
//!
//! ```text
//! knob label: The disk takes {} ms
//! knob positions: 100 to 500 by 200 | 9000 :: fsync n1 {}ms; put pet dog
//! knob says: 100 to 500 :: answer ok :: You get your OK.
//! knob says: 9000 :: says deadline exceeded :: You give up before the disk is done.
//! ```

use super::{
    Paragraph,
    read::{checked, clause, paragraph, parts},
};
use crate::{
    base::Text,
    etcd::etcdctl::Wrong,
    lab::script::{Clause, commands},
};

/// The most positions of a knob.
pub(crate) const POSITIONS_MAX: usize = 16;
/// It stands for a position's value in the label, the commands, the clauses and the sentences.
const PLACEHOLDER: &str = "{}";
/// The most bytes that a value adds to a line.
const FILLED_MAX: usize = 1024;

/// A slider with positions.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Knob {
    /// The words before a position's value, and those after it.
    pub label: (String, String),
    pub positions: Vec<Position>,
    /// The index of the position at which the figure opens.
    pub start: usize,
    /// The knob's first line in the file.
    pub line: usize,
}

/// One position of a knob.
#[derive(Clone, PartialEq, Debug)]
pub struct Position {
    pub value: String,
    pub lab: Vec<String>,
    /// Only the check runs these, before it tries the clauses. So a sentence can say what happens next.
    pub then: Vec<String>,
    pub sentence: Option<Sentence>,
    pub line: usize,
}

/// What the author says about a position's outcome.
#[derive(Clone, PartialEq, Debug)]
pub struct Sentence {
    pub text: Paragraph,
    /// They must all be true.
    pub clauses: Vec<Clause>,
    /// Positions with the same outcome share their line.
    pub line: usize,
}

impl Knob {
    pub(super) const FIELDS: [&str; 5] = ["label", "positions", "says", "start", "then"];

    /// Returns the name and the rest of a line of a knob, and `None` for any other line.
    pub(super) fn field(line: &str) -> Option<(&str, &str)> {
        let (name, rest) = line.strip_prefix("knob ")?.split_once(": ")?;
        let is_word = name.chars().all(|it| it.is_ascii_lowercase());
        is_word.then_some((name, rest))
    }

    pub(super) fn read(&mut self, name: &str, rest: &str, line: usize) -> Result<(), Wrong> {
        match name {
            "label" => {
                let (before, after) = rest.split_once(PLACEHOLDER).unwrap_or((rest, ""));
                self.label = (before.trim_end().into(), after.into());
            }
            "positions" => self.add_positions(rest, line)?,
            "says" => self.add_sentence(rest, line)?,
            "start" => self.start = self.find(rest.trim())?,
            "then" if self.positions.is_empty() => {
                return Err((text!("this knob has no positions yet"), no_positions()));
            }
            "then" => {
                for position in self.positions.iter_mut().filter(|it| it.then.is_empty()) {
                    position.then = checked(&fill(rest, &position.value)?)?;
                }
            }
            _ => {
                let fields = Knob::FIELDS.map(|it| format!("knob {it}:")).join(" ");
                return Err((text!("a knob has no line {}", name), text!("write {}", fields)));
            }
        }
        Ok(())
    }

    fn add_positions(&mut self, text: &str, line: usize) -> Result<(), Wrong> {
        let Some((values, lab)) = text.split_once(" :: ") else {
            let example = "knob positions: 10 to 50 by 10 :: run {}ms; crash n1";
            return Err((text!("this line needs values and commands"), text!("write {}", example)));
        };

        for value in
            parts(values).iter().map(|part| row(part)).collect::<Result<Vec<_>, _>>()?.concat()
        {
            if self.positions.len() == POSITIONS_MAX {
                return Err(too_many());
            }
            if value.is_empty() || self.find(&value).is_ok() {
                return Err((
                    text!("each position needs a value of its own"),
                    text!("write {}", "10 | 20 | 50"),
                ));
            }

            let lab = fill(lab, &value)?;
            let lab = checked(&lab)
                .map_err(|(what, remedy)| (text!("`{}` fails: {}", lab, what), remedy))?;
            if let Some(twin) = self.positions.iter().find(|it| it.lab == lab) {
                let what = text!("the knob changes nothing from {} to {}", twin.value, value);
                return Err((
                    what,
                    text!(
                        "write {} where the value belongs, or give each its own commands",
                        PLACEHOLDER
                    ),
                ));
            }
            self.positions.push(Position { value, lab, then: Vec::new(), sentence: None, line });
        }
        Ok(())
    }

    fn add_sentence(&mut self, text: &str, line: usize) -> Result<(), Wrong> {
        let [values, clauses, text] = Vec::from_iter(text.split(" :: "))[..] else {
            let remedy = text!("write knob says: VALUES :: CLAUSE :: the sentence");
            return Err((text!("this line needs three parts"), remedy));
        };

        for part in parts(values) {
            for at in self.find_range(&part)? {
                let position = &mut self.positions[at];
                if let Some(other) = &position.sentence {
                    let what =
                        text!("line {} already has a sentence for {}", other.line, position.value);
                    return Err((what, text!("name each position once")));
                }

                let (clauses, text) =
                    (fill(clauses, &position.value)?, fill(text, &position.value)?);
                let (clauses, text) = (all_clauses(&clauses)?, paragraph(&text)?);
                position.sentence = Some(Sentence { text, clauses, line });
            }
        }
        Ok(())
    }

    /// Returns the indexes of the positions that `20` or `20 to 50` names.
    fn find_range(&self, text: &str) -> Result<std::ops::RangeInclusive<usize>, Wrong> {
        let ends = text.split_once(" to ").filter(|_| self.find(text).is_err());
        let (first, last) = ends.unwrap_or((text, text));
        let (first, last) = (self.find(first)?, self.find(last)?);
        Ok(first.min(last)..=first.max(last))
    }

    fn find(&self, value: &str) -> Result<usize, Wrong> {
        self.positions.iter().position(|it| it.value == value).ok_or_else(|| {
            let values = Vec::from_iter(self.positions.iter().map(|it| it.value.as_str()));
            let remedy = if values.is_empty() {
                no_positions()
            } else {
                text!("write one of {}", values.join(" | "))
            };
            (text!("the knob has no position {}", value), remedy)
        })
    }
}

/// Puts a value into a text.
fn fill(text: &str, value: &str) -> Result<String, Wrong> {
    // a long value in many places would turn a small file into gigabytes
    if text.matches(PLACEHOLDER).count().saturating_mul(value.len()) > FILLED_MAX {
        return Err((text!("the value makes this line too long"), text!("write a shorter one")));
    }
    Ok(text.replace(PLACEHOLDER, value))
}

/// Parses clauses with `;` between them.
fn all_clauses(text: &str) -> Result<Vec<Clause>, Wrong> {
    let lines = commands(text).into_iter();
    let clauses = lines.map(|line| clause(line.map_err(|error| (error.message, error.remedy))?));
    let clauses = clauses.collect::<Result<Vec<_>, _>>()?;
    // this has the error for a missing clause
    if clauses.is_empty() { Ok(vec![clause(text)?]) } else { Ok(clauses) }
}

/// Returns the values that `10 to 50 by 10` or `2 to 9` stands for. Any other text is one value.
fn row(text: &str) -> Result<Vec<String>, Wrong> {
    let is_number = |word: &str| word.starts_with(|it: char| it.is_ascii_digit());
    let range = text.split_once(" to ").filter(|(first, rest)| is_number(first) && is_number(rest));
    let Some((first, rest)) = range else { return Ok(vec![text.into()]) };
    let (last, stride) = rest.split_once(" by ").unwrap_or((rest, "1"));

    let [Ok(first), Ok(last), Ok(stride @ 1..)] =
        [first, last, stride].map(|it| it.trim().parse::<u32>())
    else {
        let remedy = text!("write 10 to 50 by 10, and put a unit into the label and the commands");
        return Err((text!("{} isn't a row of whole numbers", text), remedy));
    };
    if first > last || !(last - first).is_multiple_of(stride) {
        let remedy = text!("write the smaller number first, and steps that lead to the larger one");
        return Err((text!("steps of {} don't lead from {} to {}", stride, first, last), remedy));
    }
    if ((last - first) / stride) as usize >= POSITIONS_MAX {
        return Err(too_many());
    }
    Ok((first..=last).step_by(stride as usize).map(|it| it.to_string()).collect())
}

fn no_positions() -> Text {
    text!("write knob positions: … above it")
}

fn too_many() -> Wrong {
    let remedy = text!("leave some out, or take larger steps, as in 10 to 50 by 10");
    (text!("a knob can have at most {} positions", POSITIONS_MAX), remedy)
}
