//! Judges whether what clients saw is linearizable: whether each operation can be given one instant, between its call and its
//! return, so that the store behaves as if it did one thing at a time (Herlihy and Wing, 1990).
//!
//! Keys don't depend on each other, so each one is judged alone, as a register that begins empty. This module knows nothing about
//! etcd, and [`read`] takes histories from other systems too.

mod order;
pub mod read;
mod smallest;

use crate::base::{Bytes, Text, ToText, quote, stable_sort::Order};

/// A key's value, or `None` if the key doesn't exist.
pub type Value = Option<Bytes>;

/// One operation of a client.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Operation {
    pub client: u64,
    pub key: Bytes,
    pub kind: Kind,
    /// When it was called, by any clock that all clients share.
    pub begin: u64,
    /// When it returned. Without an answer, it may take effect at any later time, or never.
    pub end: Option<u64>,
}

/// What an operation did or saw.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Kind {
    Read(Value),
    Write(Value),
    /// A compare-and-swap that found `from`, and wrote `to`.
    Swap {
        from: Value,
        to: Value,
    },
    /// A compare-and-swap that found something other than `from`.
    FailedSwap {
        from: Value,
    },
    /// The key's lease ends.
    Expiry,
}

/// The judgement of one key's history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// An order that explains every answer, as indexes. Operations without an answer are only in it if they took effect.
    Linearizable(Vec<usize>),
    /// A part of the history that has no such order, and from which no operation can be left out.
    NotLinearizable(Vec<Operation>),
    /// The search was given up, because too many operations overlap.
    Unknown,
}

/// Judges the operations of one key. The search gives up after `steps` steps.
pub fn judge(operations: &[Operation], steps: u64) -> Verdict {
    match order::find(operations, steps) {
        Ok(Some(order)) => Verdict::Linearizable(order),
        Ok(None) => Verdict::NotLinearizable(smallest::part(operations, steps)),
        Err(order::TooLong) => Verdict::Unknown,
    }
}

/// Splits a history by key. Each key's operations are in the order of their calls.
pub fn by_key(operations: &[Operation]) -> Vec<Vec<Operation>> {
    let mut all = operations.to_vec();
    all.order_by_key(|operation| (operation.key.clone(), operation.begin));
    all.chunk_by(|one, other| one.key == other.key).map(<[_]>::to_vec).collect()
}

/// Returns the times of all calls and returns, in order and each once.
pub fn instants(operations: &[Operation]) -> Vec<u64> {
    let mut all: Vec<u64> =
        operations.iter().flat_map(|it| [it.begin].into_iter().chain(it.end)).collect();
    all.order();
    all.dedup();
    all
}

impl Kind {
    /// Returns the value that the operation leaves behind, if it changes the key.
    fn written(&self) -> Option<&Value> {
        match self {
            Kind::Write(value) | Kind::Swap { to: value, .. } => Some(value),
            Kind::Expiry => Some(&None),
            Kind::Read(_) | Kind::FailedSwap { .. } => None,
        }
    }

    /// Returns true if the operation can happen while the key has this value.
    fn fits(&self, value: &Value) -> bool {
        match self {
            Kind::Read(seen) | Kind::Swap { from: seen, .. } => seen == value,
            Kind::FailedSwap { from } => from != value,
            Kind::Write(_) | Kind::Expiry => true,
        }
    }

    /// Returns true if the operation's answer depends on the key's value.
    fn looks(&self) -> bool {
        !matches!(self, Kind::Write(_) | Kind::Expiry)
    }
}

/// Returns a key or a value, short enough for a label.
pub fn brief(bytes: &[u8]) -> String {
    let shown = quote::go(&bytes[..bytes.len().min(BYTES_SHOWN)]);
    let bare = shown.trim_matches('"');
    let word = if bare.is_empty() || bare.contains([' ', '\\']) { &shown } else { bare };
    format!("{word}{}", if bytes.len() > BYTES_SHOWN { "…" } else { "" })
}

const BYTES_SHOWN: usize = 16;

impl ToText for Kind {
    fn to_text(&self) -> Text {
        let shown = |value: &Value| value.as_deref().map_or("∅".into(), brief);
        match self {
            Kind::Read(value) => format!("get → {}", shown(value)).into(),
            Kind::Write(Some(value)) => format!("put {}", brief(value)).into(),
            Kind::Write(None) => "del".into(),
            Kind::Swap { from, to } => format!("cas {} → {}", shown(from), shown(to)).into(),
            Kind::FailedSwap { from } => text!("cas finds no {}", shown(from)),
            Kind::Expiry => text!("the lease ends"),
        }
    }
}
display_in_english!(Kind);
