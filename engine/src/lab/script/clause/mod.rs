//! Clauses are statements about a world that are true or false. The command `expect`, a lesson's
//! tasks and the answers to its questions all use this one small language.
//!
//! # Adding a clause
//!
//! Declare and parse it here, and add its first word to `BEGINNINGS`. Evaluate it in
//! `lab/script/clause/holds.rs`. Document it in `static/teachers/en.md` and
//! `static/teachers/zh.md`.

pub mod condition;
pub mod goal;
mod holds;
pub(crate) mod predicate;

use super::{
    TERMINAL,
    syntax::{
        quoted::quote,
        scenario::{VERSIONS, release},
        value::{client, lookup, name_of, number},
    },
};
use crate::{
    base::{MachineId, Release},
    etcd::etcdctl::{
        Wrong,
        example::{Example, Recipe},
        node,
    },
    sim::ClientId,
};
use std::fmt;

/// A statement that is true or false.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Clause {
    /// `leader`, `leader n3`: a quorum follows a leader, or follows this member.
    Leader(Option<MachineId>),
    /// `no-leader`
    NoLeader,
    /// `leaders 2`: this many members believe that they're the leader.
    Leaders(u64),
    /// `role n1 follower`
    Role(MachineId, RoleState),
    /// `runs n1 3.6`: the member serves clients with this release.
    Runs(MachineId, &'static Release),
    /// `commit >= 7 on n1 n2`: compares a number of each of these members. Without `on`, the highest of all members
    /// counts.
    Figure { figure: Figure, is: Relation, value: u64, on: Vec<MachineId> },
    /// `key color = blue at n4`, `key color gone`: the value in this member's own store, or in the leader's.
    Key { key: String, value: Option<String>, at: Option<MachineId> },
    /// `version color = 3 at n4`: how often this key was written since it was last created.
    Version { key: String, version: i64, at: Option<MachineId> },
    /// `split`, `whole`: whether any link is cut.
    Split(bool),
    /// `answer ok`, `answer failed`: the outcome of the terminal's last request.
    Answer(bool),
    /// `broken`, `kept`: whether a promise was broken.
    Broken(bool),
    /// `says context deadline exceeded`: the terminal's last request failed with an error that contains this text.
    Says(String),
    /// `logged found conflict`: a member has logged a line that contains this text.
    Logged(String),
    /// `happened conflict-found n1`: this decision was made since the step began.
    Happened { name: String, member: Option<MachineId> },
    /// `changed color`: a member has written or deleted this key since the step began.
    Changed(String),
    /// `answered`: no client is waiting for an answer. Streams don't count.
    Answered,
    /// `prints blue`, `prints blue at c2`: this text is in the output of a client's last command, or of one that's running.
    Prints { text: String, client: ClientId },
    /// `fails cache a`, `works cache a`: this program is running, and some copy of it is wrong about etcd, or none is.
    Fails { example: Example, fails: bool },
}

/// The role that a member believes it has, if it's running.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum RoleState {
    Follower,
    PreCandidate,
    Candidate,
    Leader,
    Down,
}

/// A number in a member's state.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Figure {
    Term,
    Commit,
    Applied,
    Last,
    Revision,
}

/// How two numbers compare.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Relation {
    Less,
    AtMost,
    Equal,
    Unequal,
    AtLeast,
    More,
}

const STATES: [(&str, RoleState); 5] = [
    ("follower", RoleState::Follower),
    ("pre-candidate", RoleState::PreCandidate),
    ("candidate", RoleState::Candidate),
    ("leader", RoleState::Leader),
    ("down", RoleState::Down),
];
const FIGURES: [(&str, Figure); 5] = [
    ("term", Figure::Term),
    ("commit", Figure::Commit),
    ("applied", Figure::Applied),
    ("last", Figure::Last),
    ("revision", Figure::Revision),
];
const RELATIONS: [(&str, Relation); 6] = [
    ("<", Relation::Less),
    ("<=", Relation::AtMost),
    ("=", Relation::Equal),
    ("!=", Relation::Unequal),
    (">=", Relation::AtLeast),
    (">", Relation::More),
];

/// Returns the value that has this name in a list.
fn named<T: Copy>(all: &[(&str, T)], name: &str) -> Result<T, Wrong> {
    let names: Vec<&str> = all.iter().map(|(name, _)| *name).collect();
    lookup(all, name).ok_or_else(|| {
        (text!("{} isn't one of the choices", name), text!("write {}", names.join(", ")))
    })
}

/// Returns the words that can follow these words of a clause.
pub(super) fn next(words: &[&str], members: Vec<String>) -> Vec<String> {
    let names = |all: &[&str]| all.iter().map(|name| name.to_string()).collect();
    let figures = FIGURES.map(|(name, _)| name);
    match words {
        [] => names(&[&BEGINNINGS[..], &figures].concat()),
        ["leader" | "role" | "runs"] | ["happened", _] | [.., "at"] => members,
        ["role", _] => names(&STATES.map(|(name, _)| name)),
        ["runs", _] => names(&VERSIONS),
        ["key", _] => names(&["=", "gone"]),
        ["version", _] => names(&["="]),
        ["key", _, "gone"] | ["key" | "version", _, "=", _] => names(&["at"]),
        ["fails" | "works", rest @ ..] => programs(rest),
        ["answer"] => names(&["ok", "failed"]),
        ["happened"] => goal::decisions().into_iter().collect(),
        [figure, rest @ ..] if figures.contains(figure) => match rest {
            [] => names(&RELATIONS.map(|(name, _)| name)),
            [_, _] => names(&["on"]),
            [_, _, "on", ..] => members,
            _ => Vec::new(),
        },
        _ => Vec::new(),
    }
}

/// Returns the words that can follow these words in the name of a program.
pub(super) fn programs(words: &[impl AsRef<str>]) -> Vec<String> {
    let names = match words {
        [] => &Recipe::NAMES[..],
        [name] => Recipe::named(name.as_ref()).map_or(&[][..], Example::sides),
        _ => &[],
    };
    names.iter().map(|name| name.to_string()).collect()
}

/// The words that a clause can begin with, in addition to the figures.
const BEGINNINGS: [&str; 20] = [
    "leader",
    "no-leader",
    "leaders",
    "role",
    "runs",
    "key",
    "version",
    "split",
    "whole",
    "answer",
    "broken",
    "kept",
    "says",
    "logged",
    "happened",
    "changed",
    "answered",
    "prints",
    "fails",
    "works",
];

impl Clause {
    /// Returns true if a clause can begin with this word.
    pub(super) fn begins(word: &str) -> bool {
        BEGINNINGS.contains(&word) || lookup(&FIGURES, word).is_some()
    }

    /// Parses the words of a clause. An error has the index of the wrong word.
    ///
    /// # Errors
    /// What is wrong, and what to write instead.
    pub fn parse(words: &[&str]) -> Result<Clause, (usize, Wrong)> {
        let member = |at: usize| node(words[at]).map_err(|wrong| (at, wrong));
        let count = |at: usize| number(words[at]).map_err(|wrong| (at, wrong));
        let clause = match words {
            ["leader"] => Clause::Leader(None),
            ["leader", _] => Clause::Leader(Some(member(1)?)),
            ["no-leader"] => Clause::NoLeader,
            ["leaders", _] => Clause::Leaders(count(1)?),
            ["role", _, state] => {
                Clause::Role(member(1)?, named(&STATES, state).map_err(|wrong| (2, wrong))?)
            }
            ["runs", _, version] => {
                Clause::Runs(member(1)?, release(version).map_err(|wrong| (2, wrong))?)
            }
            ["key", key, "gone"] => Clause::key(key, None, None),
            ["key", key, "gone", "at", _] => Clause::key(key, None, Some(member(4)?)),
            ["key", key, "=", value] => Clause::key(key, Some(value), None),
            ["key", key, "=", value, "at", _] => Clause::key(key, Some(value), Some(member(5)?)),
            ["version", key, "=", _, at @ ..] if matches!(at, [] | ["at", _]) => Clause::Version {
                key: key.to_string(),
                version: count(3)? as i64,
                at: if at.is_empty() { None } else { Some(member(5)?) },
            },
            ["changed", key] => Clause::Changed(key.to_string()),
            ["answered"] => Clause::Answered,
            ["prints", text] => Clause::Prints { text: text.to_string(), client: TERMINAL },
            ["prints", text, "at", name] => Clause::Prints {
                text: text.to_string(),
                client: client(name).map_err(|wrong| (3, wrong))?,
            },
            [how @ ("fails" | "works"), recipe, side] => {
                let recipe = Recipe::named(recipe).map_err(|wrong| (1, wrong))?;
                let example = Example::named(recipe, side).map_err(|wrong| (2, wrong))?;
                Clause::Fails { example, fails: *how == "fails" }
            }
            ["split"] => Clause::Split(true),
            ["whole"] => Clause::Split(false),
            ["answer", "ok"] => Clause::Answer(true),
            ["answer", "failed"] => Clause::Answer(false),
            ["broken"] => Clause::Broken(true),
            ["kept"] => Clause::Broken(false),
            ["says", _, ..] => Clause::Says(words[1..].join(" ")),
            ["logged", _, ..] => Clause::Logged(words[1..].join(" ")),
            ["happened", name, rest @ ..] if rest.len() < 2 => {
                goal::known(name).map_err(|wrong| (1, wrong))?;
                let member = if rest.is_empty() { None } else { Some(member(2)?) };
                Clause::Happened { name: name.to_string(), member }
            }
            [figure, is, _, on @ ..] if let Some(figure) = lookup(&FIGURES, figure) => {
                let on = match on {
                    [] => Ok(Vec::new()),
                    ["on", _, ..] => (4..words.len()).map(member).collect(),
                    _ => Err((3, (text!("on and members are missing"), text!("write on n1 n2")))),
                };
                let is = named(&RELATIONS, is).map_err(|wrong| (1, wrong))?;
                Clause::Figure { figure, is, value: count(2)?, on: on? }
            }
            _ => {
                let remedy = text!(
                    "examples: leader n3; commit >= 7 on n1; key a = 1 at n2; answer failed; split"
                );
                return Err((0, (text!("this isn't a clause that can be checked"), remedy)));
            }
        };
        Ok(clause)
    }

    fn key(key: &str, value: Option<&str>, at: Option<MachineId>) -> Clause {
        Clause::Key { key: key.into(), value: value.map(str::to_string), at }
    }
}

/// Returns a word as you would type it.
fn quoted(word: &str) -> String {
    quote(word.as_bytes())
}

/// Returns several words, each as you would type it.
fn words(text: &str) -> String {
    text.split(' ').map(quoted).collect::<Vec<_>>().join(" ")
}

impl fmt::Display for Clause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let suffix = |at: &Option<MachineId>| at.map(|id| format!(" at {id}")).unwrap_or_default();
        match self {
            Clause::Leader(None) => f.write_str("leader"),
            Clause::Leader(Some(id)) => write!(f, "leader {id}"),
            Clause::NoLeader => f.write_str("no-leader"),
            Clause::Leaders(count) => write!(f, "leaders {count}"),
            Clause::Role(member, state) => write!(f, "role {member} {}", name_of(&STATES, state)),
            Clause::Runs(member, release) => write!(f, "runs {member} {}", release.short_name()),
            Clause::Figure { figure, is, value, on } => {
                write!(f, "{} {} {value}", name_of(&FIGURES, figure), name_of(&RELATIONS, is))?;
                if !on.is_empty() {
                    f.write_str(" on")?;
                }
                on.iter().try_for_each(|id| write!(f, " {id}"))
            }
            Clause::Key { key, value: Some(value), at } => {
                write!(f, "key {} = {}{}", quoted(key), quoted(value), suffix(at))
            }
            Clause::Key { key, value: None, at } => {
                write!(f, "key {} gone{}", quoted(key), suffix(at))
            }
            Clause::Version { key, version, at } => {
                write!(f, "version {} = {version}{}", quoted(key), suffix(at))
            }
            Clause::Split(cut) => f.write_str(if *cut { "split" } else { "whole" }),
            Clause::Answer(ok) => write!(f, "answer {}", if *ok { "ok" } else { "failed" }),
            Clause::Broken(broken) => f.write_str(if *broken { "broken" } else { "kept" }),
            Clause::Changed(key) => write!(f, "changed {}", quoted(key)),
            Clause::Answered => f.write_str("answered"),
            Clause::Prints { text, client: TERMINAL } => write!(f, "prints {}", quoted(text)),
            Clause::Prints { text, client } => write!(f, "prints {} at c{client}", quoted(text)),
            Clause::Fails { example, fails } => {
                let how = if *fails { "fails" } else { "works" };
                write!(f, "{how} {} {}", example.recipe.name(), example.side_name())
            }
            Clause::Says(text) => write!(f, "says {}", words(text)),
            Clause::Logged(text) => write!(f, "logged {}", words(text)),
            Clause::Happened { name, member: None } => write!(f, "happened {name}"),
            Clause::Happened { name, member: Some(member) } => {
                write!(f, "happened {name} {member}")
            }
        }
    }
}
same_in_every_language!(Clause);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::script::run_line;
    use crate::sim::Scenario;
    use crate::sim::timeline::Timeline;

    fn clause(text: &str) -> Clause {
        Clause::parse(&text.split(' ').collect::<Vec<_>>()).expect(text)
    }

    #[test]
    fn a_printed_clause_parses_back() {
        let all = [
            "leader",
            "leader n3",
            "no-leader",
            "leaders 2",
            "role n1 pre-candidate",
            "term >= 3",
            "commit = 7 on n1 n2",
            "revision != 2 on n5",
            "key color = blue",
            "key color = blue at n4",
            "key color gone",
            "key color gone at n1",
            "version color = 3",
            "version color = 0 at n1",
            "split",
            "whole",
            "answer ok",
            "answer failed",
            "broken",
            "kept",
            "says context deadline exceeded",
            "logged found conflict at index",
            "prints blue",
            "prints blue at c2",
            "fails cache a",
            "works discovery caller",
            "happened conflict-found",
            "happened became-leader n2",
        ];
        for text in all {
            assert_eq!(clause(text).to_string(), text);
        }
        for (text, at) in [
            ("leader x", 1),
            ("role n1 king", 2),
            ("term ~ 3", 1),
            ("happened nothing", 1),
            ("", 0),
        ] {
            assert_eq!(
                Clause::parse(&text.split(' ').collect::<Vec<_>>()).unwrap_err().0,
                at,
                "{text}"
            );
        }
    }

    /// Also checks `>` at the prompt, where a shell would redirect output.
    #[test]
    fn the_prompt_reads_what_the_command_prints() {
        for text in [
            "expect commit >= 7 on n1",
            "expect term < 3",
            "expect key color = blue at n2",
            "expect key \"a b\" = \"c d\"",
            "expect logged \"tocommit(9)\" is out of range",
            "run until commit >= 7 on n1",
            "pause when role n1 candidate",
        ] {
            let command = crate::lab::script::parse(text).expect(text).expect(text);
            assert_eq!(command.to_string(), text);
        }
        assert!(crate::lab::script::parse("expect leader >> file").is_err());
    }

    #[test]
    fn a_clause_is_checked_against_the_world() {
        let mut timeline = Timeline::new(Scenario::new(3, 7));
        let holds = |timeline: &Timeline, text: &str| clause(text).holds(timeline, 0);
        assert!(
            holds(&timeline, "no-leader") && holds(&timeline, "whole") && holds(&timeline, "kept")
        );
        for line in ["run until leader", "put color blue", "run 1s"] {
            assert!(run_line(&mut timeline, line).ok);
        }
        for text in [
            "leader",
            "leaders 1",
            "key color = blue",
            "key size gone",
            "version color = 1",
            "revision = 2",
            "answer ok",
            "prints OK",
            "happened became-leader",
            "logged became leader at term",
        ] {
            assert!(holds(&timeline, text), "{text}");
        }
        for text in [
            "no-leader",
            "leaders 2",
            "key color = red",
            "revision > 2 on n1",
            "answer failed",
            "says deadline",
            "prints blue",
            "prints OK at c2",
            "works cache a",
            "logged found conflict",
            "split",
        ] {
            assert!(!holds(&timeline, text), "{text}");
        }
        assert!(run_line(&mut timeline, "crash n1").ok);
        assert!(holds(&timeline, "role n1 down") && !holds(&timeline, "revision = 2 on n1"));
    }
}
