//! Collections that are cheap to clone, because the timeline keeps many copies of a world.

pub(crate) mod cow_set;
pub mod cow_tree;
pub(crate) mod in_order;
pub(crate) mod shared_vec;
pub(crate) mod small;
