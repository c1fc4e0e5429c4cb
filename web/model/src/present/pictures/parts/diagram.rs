//! The pictures that only lessons have. No menu or link opens them.

use engine::lab::lesson::View;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Diagram {
    /// A box for each of Raft's roles. It stands in for the ring.
    Roles,
    /// The member list with its majority. It stands in for the ring.
    Members,
    /// The parts of etcd's source in one member. It stands in for that member's inside.
    Modules,
}

impl Diagram {
    /// Returns `None` for any other view.
    #[expect(clippy::wildcard_enum_match_arm, reason = "a view is no diagram unless it's listed")]
    pub(super) fn of_view(view: View) -> Option<Diagram> {
        match view {
            View::Roles => Some(Diagram::Roles),
            View::Members => Some(Diagram::Members),
            View::Modules => Some(Diagram::Modules),
            _ => None,
        }
    }
}
