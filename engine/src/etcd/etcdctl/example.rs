//! The names of the example programs, and the lines at which they can be. Their Go code is in `static/programs/`, and
//! [`super::program`] runs the same requests in the simulator.

use super::Wrong;

/// What an example does.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Recipe {
    Discovery,
    Cache,
    Election,
    Lock,
    Queue,
    Transfer,
}

impl Recipe {
    pub const ALL: [Recipe; 6] = {
        use Recipe::*;
        [Discovery, Cache, Election, Lock, Queue, Transfer]
    };
    pub const NAMES: [&str; 6] = ["discovery", "cache", "election", "lock", "queue", "transfer"];

    /// Returns the name in commands, which is also the name of the Go file.
    pub fn name(self) -> &'static str {
        Recipe::NAMES[self as usize]
    }

    /// # Errors
    /// The names that exist.
    pub(crate) fn named(name: &str) -> Result<Recipe, Wrong> {
        let found = Recipe::ALL.into_iter().find(|recipe| recipe.name() == name);
        found.ok_or_else(|| not_one_of(name, &Recipe::NAMES))
    }
}

/// A version of a recipe. The names don't tell which one is wrong, so that you can guess.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Side {
    A,
    B,
    /// Only for discovery: the program that calls the services.
    Caller,
}

/// One program.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Example {
    pub recipe: Recipe,
    pub side: Side,
}

impl Example {
    /// Returns the names of a recipe's sides.
    pub(crate) fn sides(recipe: Recipe) -> &'static [&'static str] {
        &SIDES[..if recipe == Recipe::Discovery { 3 } else { 2 }]
    }

    /// # Errors
    /// The names that exist.
    pub(crate) fn named(recipe: Recipe, side: &str) -> Result<Example, Wrong> {
        let sides = Example::sides(recipe);
        let at = sides.iter().position(|it| *it == side).ok_or_else(|| not_one_of(side, sides))?;
        Ok(Example { recipe, side: [Side::A, Side::B, Side::Caller][at] })
    }

    pub fn side_name(self) -> &'static str {
        SIDES[self.side as usize]
    }

    /// Returns true for the version with the mistake.
    pub fn is_wrong(self) -> bool {
        match self.recipe {
            Recipe::Discovery | Recipe::Election | Recipe::Queue => self.side == Side::A,
            Recipe::Cache | Recipe::Lock | Recipe::Transfer => self.side == Side::B,
        }
    }

    /// Returns the prefix of its keys. Two sides that write have their own, so they don't disturb each other.
    pub fn prefix(self) -> String {
        let name = match self.recipe {
            Recipe::Discovery => return "web/".into(),
            Recipe::Cache => return "config/".into(),
            Recipe::Election => "boss",
            Recipe::Lock => "lock",
            Recipe::Queue => "jobs",
            Recipe::Transfer => "bank",
        };
        format!("{name}-{}/", self.side_name())
    }
}

const SIDES: [&str; 3] = ["a", "b", "caller"];

fn not_one_of(name: &str, names: &[&str]) -> Wrong {
    (text!("{} isn't one of the choices", name), text!("write {}", names.join(", ")))
}

/// The call in which a program is waiting.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Line {
    Grant,
    Put,
    Renew,
    Revoke,
    Pause,
    Get,
    Watch,
    Session,
    Campaign,
    Proclaim,
    Lead,
    Lock,
    Work,
    Read,
    Commit,
    /// A write without a comparison.
    Do,
    Close,
    /// The function has returned.
    Ended,
}

impl Line {
    /// Returns the piece of Go by which the page finds the line. It's empty after the end.
    pub fn code(self) -> &'static str {
        match self {
            Line::Grant => "cli.Grant(",
            Line::Put => "cli.Put(",
            Line::Renew => "range alive",
            Line::Revoke => "cli.Revoke(",
            Line::Pause => "pause(",
            Line::Get => "cli.Get(",
            Line::Watch => "range changes",
            Line::Session => "newSession(",
            Line::Campaign => "e.Campaign(",
            Line::Proclaim => "e.Proclaim(",
            Line::Lead => "lead(",
            Line::Lock => "m.Lock(",
            Line::Work => "work(",
            Line::Read => "read(",
            Line::Commit => ".Commit(",
            Line::Do => "cli.Do(",
            Line::Close => "s.Close(",
            Line::Ended => "",
        }
    }
}
