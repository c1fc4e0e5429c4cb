//! Sorts keys and permissions. etcd promises no order among those that tie; here they keep the order that they had.

use crate::base::order::sort_by;

/// Sorts by a function that says whether one item comes before another.
pub fn sort<T>(items: &mut [T], less: impl Fn(&T, &T) -> bool) {
    sort_by(items, |one, other| less(other, one).cmp(&less(one, other)));
}
