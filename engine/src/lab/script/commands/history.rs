//! The output of `history`.

use super::state_output;
use crate::{
    base::{Bytes, Text, ToText},
    lab::script::Output,
    sim::{
        history::{Operation, Verdict, brief, judge},
        timeline::{Timeline, moment_of},
    },
};

/// How long the search for an order may go on while you wait.
pub const STEPS: u64 = 200_000;

/// Judges one key, or all of them.
pub(crate) fn history(timeline: &Timeline, key: Option<&Bytes>) -> Output {
    if timeline.has_files() {
        return Output::failed(text!(
            "this cluster began with your files, so its first writes aren't known"
        ));
    }

    let histories: &mut dyn Iterator<Item = (Bytes, Vec<Operation>)> = match key {
        Some(key) => &mut std::iter::once((key.clone(), timeline.operations(key))),
        None => &mut timeline.operations_by_key(),
    };
    let (mut keys, mut count) = (0_usize, 0);
    for (name, operations) in histories {
        keys += 1;
        count += operations.len();
        let (verdict, shown) = match judge(&operations, STEPS) {
            Verdict::Linearizable(_) if key.is_none() || operations.is_empty() => continue,
            Verdict::Linearizable(order) => (
                text!("linearizable, in this order:"),
                order.iter().map(|at| operations[*at].clone()).collect(),
            ),
            Verdict::NotLinearizable(part) => (
                text!("not linearizable: no order explains these operations on {}:", brief(&name)),
                part,
            ),
            Verdict::Unknown => {
                return Output::failed(text!(
                    "too many operations on {} overlap; go back to an earlier moment",
                    brief(&name)
                ));
            }
        };
        return Output::ok(verdict + "\n" + table(timeline, &shown));
    }
    Output::ok(match count {
        0 => text!("there are no operations yet; run put or get first"),
        _ => text!("linearizable; operations: {}, keys: {}", count, keys),
    })
}

fn table(timeline: &Timeline, operations: &[Operation]) -> Text {
    let time = |time: u64| timeline.time_of(moment_of(time)).to_text();
    let row = |it: &Operation| {
        let answered = it.end.map_or("?".into(), time);
        vec![format!("c{}", it.client).into(), it.kind.to_text(), time(it.begin), answered]
    };
    let head = texts!["client", "operation", "sent", "answered"];
    state_output::table(head, operations.iter().map(row))
}
