//! Joins decisions that one member makes for several others. A candidate asks each of the others
//! for a vote, for example, and readers should see one decision, not four.

use super::{
    Decision,
    compare::{Compared, Value},
};
use engine::base::NodeId;

/// Returns true if two decisions differ only in the member that they're about.
pub fn is(one: &Decision, other: &Decision) -> bool {
    let same = |(one, other): (&Compared, &Compared)| {
        let whom = members(one).is_some() && members(other).is_some();
        one.name == other.name && one.with == other.with && (whom || one.value == other.value)
    };
    (one.member, one.rule) == (other.member, other.rule)
        && one.compared.len() == other.compared.len()
        && one.compared.iter().zip(&other.compared).all(same)
}

/// Adds the members that the other decision is about, and its log lines.
pub fn join(one: &mut Decision, other: Decision) {
    for (into, from) in one.compared.iter_mut().zip(other.compared) {
        let (Some(mut all), Some(more)) = (members(into), members(&from)) else { continue };
        all.extend(more.into_iter().filter(|id| !all.contains(id)).collect::<Vec<_>>());
        if let [_, _, ..] = all.as_slice() {
            into.value = Value::Members(all);
        }
    }
    let new = other.log.into_iter().filter(|line| !one.log.contains(line)).collect::<Vec<_>>();
    one.log.extend(new);
}

fn members(compared: &Compared) -> Option<Vec<NodeId>> {
    if let Value::Member(id) = &compared.value {
        return Some(vec![*id]);
    }
    if let Value::Members(ids) = &compared.value {
        return Some(ids.clone());
    }
    None
}
