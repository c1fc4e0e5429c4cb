//! Explains a cluster to an observer who sees all of it at once: what blocks a member, why something hasn't happened yet, and how
//! one request went through the members.
//!
//! A member of a real cluster knows only itself and the messages that it got, and an operator guesses the rest from the logs of
//! five machines. Here every process, disk and link is in one world, so these questions have exact answers. There are two kinds
//! of questions:
//!
//! - *Why not yet?* No event records what didn't happen. The answer is worked out from the present state of the world: which
//!   members are needed ([`why::voters`]), which are missing, and what blocks each of them (`why::between`). This explains why no member
//!   leads ([`why::leader`]), why an entry isn't committed (`why::entry`), why a read waits ([`why::read`]), why a watch gets no events
//!   (`why::watch`), why a lease still exists (`why::lease`), and why a transaction did its "else" ([`txn`]). [`why::waiting`] lists
//!   everything else that's pending.
//! - *How did it go?* What has happened is recorded with its reasons. [`path`] picks the moments that belong to one request,
//!   [`story`] tells them and the rest of a member's life in steps for a beginner,
//!   [`fate`] says what has become of a write without an answer, and [`dropped`] what a member gives up. [`spans`] keeps what
//!   lasts (each member's state, open requests) and [`faults`] what was done to links and clocks, so no part of the past has to
//!   be read from its start. [`journal`] has the lines that each member would have logged.
//!   [`monitor`] has its metrics, and the alerts that would have fired. [`programs`] compares what the example programs
//!   believe with what etcd holds, and `key_events` says what happens to each key, for the goals of tasks.
//!
//! Nothing here changes the cluster, and no member sees any of it. Results are values: enums with the numbers that were compared,
//! each with its sentence. The terminal's `why` and `path` print them ([`crate::lab::script`]), and the page translates them.

pub mod causes;
pub mod difference;
pub mod dropped;
pub mod fate;
pub mod faults;
pub mod journal;
pub(crate) mod key_events;
pub mod kubernetes;
pub mod member_log;
pub mod monitor;
pub mod path;
pub mod programs;
pub mod rehearsal;
pub mod spans;
pub mod story;
pub mod txn;
pub mod upgrade;
pub mod weight;
pub mod why;

pub use why::answer::{Answer, Question, answer, questions};
pub use why::reason::{Fact, Missing, NoVote};
