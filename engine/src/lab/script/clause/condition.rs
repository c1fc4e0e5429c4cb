//! A `tick if:` line, which adds a condition to one checkmark of a task. It puts predicates in
//! order:
//!
//! ```text
//! tick if: applied size = 7 at n2 then key size gone at n2 unless applied size gone at n2
//! tick if: fails cache b while works cache a for 1s
//! tick if: never happened renewed
//! tick if: always cut n2 -> n1
//! ```

use super::{
    Clause,
    predicate::{Observation, Predicate},
};
use crate::{
    base::{Time, quote::lossy},
    etcd::etcdctl::Wrong,
    lab::script::syntax::{token::pieces, value::bounded},
};

/// Each predicate is checked at every moment, so a stranger's lesson mustn't have thousands.
const PREDICATES_MAX: usize = 6;

/// What has to be true, beside its clause, for a part of a goal to get its tick.
#[derive(Clone, PartialEq, Debug)]
pub struct Condition {
    /// The index of the goal's part.
    part: usize,
    form: Form,
}

#[derive(Clone, PartialEq, Debug)]
enum Form {
    Always(Phase),
    Never(Phase),
    /// One phase after the other. After `unless`, they begin again with the first.
    Sequence {
        phases: Vec<Phase>,
        unless: Option<Phase>,
    },
}

/// Predicates that are true in the same moment, and for how long they have to stay true.
#[derive(Clone, PartialEq, Debug)]
struct Phase {
    predicates: Vec<Predicate>,
    duration: Time,
}

/// How far a run has come with a condition.
#[derive(Clone, Default, Debug)]
pub(crate) struct ConditionState {
    /// The number of phases that have happened.
    passed: usize,
    /// Since when the next phase, or the one after `unless`, has been true.
    true_since: Option<Time>,
    unless_since: Option<Time>,
    is_violated: bool,
}

impl ConditionState {
    /// Returns true once a `never` or an `always` is broken. No later moment can meet it then.
    pub(crate) fn is_violated(&self) -> bool {
        self.is_violated
    }
}

/// A word of the line. One in quotes is never a keyword, so a key can be called "then".
struct Word {
    text: String,
    is_quoted: bool,
}

impl Word {
    fn is(&self, keyword: &str) -> bool {
        !self.is_quoted && self.text == keyword
    }
}

impl Condition {
    /// Returns the condition that a part's own clause is.
    pub(crate) fn of_clause(part: usize, clause: Clause) -> Condition {
        let phase = Phase { predicates: vec![Predicate::Clause(clause)], duration: Time(0) };
        Condition { part, form: Form::Sequence { phases: vec![phase], unless: None } }
    }

    /// Parses what follows `tick if: `.
    pub(crate) fn parse(part: usize, text: &str) -> Result<Condition, Wrong> {
        let words = words(text)?;
        if words.iter().filter(|it| it.is("then") || it.is("while")).count() >= PREDICATES_MAX {
            let what = text!("this line has more than {} parts", PREDICATES_MAX);
            return Err((what, text!("leave some out")));
        }

        let form = match words.split_first() {
            Some((first, rest)) if first.is("never") => Form::Never(Phase::parse(rest)?),
            Some((first, rest)) if first.is("always") => Form::Always(Phase::parse_state(rest)?),
            Some(_) | None => {
                let mut halves = words.splitn(2, |word| word.is("unless"));
                let phases = halves.next().unwrap_or_default().split(|word| word.is("then"));
                let phases = phases.map(Phase::parse).collect::<Result<_, _>>()?;
                Form::Sequence { phases, unless: halves.next().map(Phase::parse).transpose()? }
            }
        };
        Ok(Condition { part, form })
    }

    /// Returns the index of the part of the goal that it narrows.
    pub fn part(&self) -> usize {
        self.part
    }

    /// Returns the keys and values that the reader has to write to meet it.
    pub fn writes(&self) -> Vec<(&str, &str)> {
        let Form::Sequence { phases, .. } = &self.form else { return Vec::new() };
        phases.iter().flat_map(|phase| &phase.predicates).filter_map(Predicate::write).collect()
    }

    /// Returns the key and the value of the write that it says mustn't be lost.
    pub fn protected_write(&self) -> Option<(&str, &str)> {
        let Form::Never(phase) = &self.form else { return None };
        phase.predicates.iter().find_map(Predicate::lost_write)
    }

    /// Looks at the next moment, and returns true if the condition is met at it.
    pub(crate) fn observe(&self, state: &mut ConditionState, now: &Observation<'_>) -> bool {
        let (phases, unless) = match &self.form {
            Form::Always(phase) => {
                state.is_violated |= !phase.holds(&mut state.true_since, now);
                return !state.is_violated;
            }
            Form::Never(phase) => {
                state.is_violated |= phase.holds(&mut state.true_since, now);
                return !state.is_violated;
            }
            Form::Sequence { phases, unless } => (phases, unless),
        };

        if unless.as_ref().is_some_and(|phase| phase.holds(&mut state.unless_since, now)) {
            (state.passed, state.true_since) = (0, None);
            return false;
        }

        let Some(phase) = phases.get(state.passed) else { return true };
        if !phase.holds(&mut state.true_since, now) {
            return false;
        }

        // an event has happened for good, but a state at the end has to be true now
        let is_last = state.passed + 1 == phases.len();
        if !is_last || phase.is_event() {
            state.passed += 1;
            state.true_since = None;
        }
        is_last
    }
}

impl Phase {
    fn parse(words: &[Word]) -> Result<Phase, Wrong> {
        if let [rest @ .., keyword, duration] = words
            && keyword.is("for")
        {
            return Ok(Phase { duration: bounded(&duration.text)?, ..Phase::parse_state(rest)? });
        }
        Phase::parse_predicates(words)
    }

    fn parse_predicates(words: &[Word]) -> Result<Phase, Wrong> {
        let predicates = words.split(|word| word.is("while")).map(|words| {
            Predicate::parse(&Vec::from_iter(words.iter().map(|word| word.text.as_str())))
        });
        Ok(Phase { predicates: predicates.collect::<Result<_, _>>()?, duration: Time(0) })
    }

    /// Parses predicates that can stay true. An event only takes one moment.
    fn parse_state(words: &[Word]) -> Result<Phase, Wrong> {
        let phase = Phase::parse_predicates(words)?;
        if phase.is_event() {
            let remedy = text!("after always and before for, write a state, such as leader n1");
            return Err((text!("an event doesn't last"), remedy));
        }
        Ok(phase)
    }

    fn is_event(&self) -> bool {
        self.predicates.iter().any(Predicate::is_event)
    }

    fn holds(&self, true_since: &mut Option<Time>, now: &Observation<'_>) -> bool {
        if !self.predicates.iter().all(|predicate| predicate.holds(now)) {
            *true_since = None;
            return false;
        }

        let time = now.moment().at;
        time.since(*true_since.get_or_insert(time)) >= self.duration
    }
}

/// Splits a line into words as `expect` does, with quotes.
fn words(text: &str) -> Result<Vec<Word>, Wrong> {
    let commands = pieces(&format!("expect {text}")).into_iter().collect::<Result<Vec<_>, _>>();
    let commands = commands.map_err(|error| (error.message, error.remedy))?;
    let [command] = commands.as_slice() else {
        let remedy = text!("write each one on a line of its own");
        return Err((text!("this is more than one condition"), remedy));
    };

    let words = command.tokens.iter().skip(1).map(|token| Word {
        text: lossy(&token.bytes),
        is_quoted: token.span.len() != token.bytes.len(),
    });
    Ok(words.collect())
}
