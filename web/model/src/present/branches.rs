//! The tree of branches, and the run beside yours, as values.

use crate::stable_sort::Order;
use account::cluster::{self, frame::Frame};
use engine::{
    base::Time,
    lab::{
        insight::difference::Difference,
        script::{Other, Twin, syntax::print},
    },
    sim::timeline::{Branch, Timeline},
};
use std::rc::Rc;

/// What a run is called.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RunName {
    /// A branch's index, and the command that began it. The first branch has none.
    Branch(usize, Option<String>),
    Flags(String),
}

impl RunName {
    fn of(at: usize, branch: &Branch) -> RunName {
        RunName::Branch(
            at,
            branch
                .origin
                .as_ref()
                .map(|(_, act)| print::readable(&act.action).chars().take(NAME_MAX).collect()),
        )
    }
}

const NAME_MAX: usize = 80;

/// One line of the tree.
#[derive(Clone, PartialEq, Debug)]
pub struct Row {
    pub name: RunName,
    /// The times at which it begins and ends, and how many lines higher the run is that it leaves.
    pub span: (Time, Time),
    pub below_parent: usize,
    pub is_open: bool,
    pub is_compared: bool,
    /// The time of the first difference, if only this run has it.
    pub difference: Option<Time>,
}

/// The tree. Each branch comes after the one that it leaves, the latest fork first, so that no lines cross.
#[derive(Clone, PartialEq, Debug)]
pub struct BranchesView {
    pub rows: Vec<Row>,
    /// The index of the open branch, and the number of branches.
    pub open: usize,
    pub count: usize,
    pub now: Time,
    pub end: Time,
}

impl BranchesView {
    /// Returns `None` while there's only one run.
    pub fn new(timeline: &Timeline, twin: Option<&Twin>) -> Option<BranchesView> {
        let all = timeline.branches();
        if all.len() == 1 && twin.is_none() {
            return None;
        }
        let difference =
            |side| twin?.difference.as_ref().filter(|it| it.side == side).map(|it| it.at);
        let began = |at: usize| all[at].origin.as_ref().map_or(Time(0), |(_, act)| act.at);
        let (mut rows, mut next) = (Vec::new(), vec![(0, 0)]);
        while let Some((at, parent_row)) = next.pop() {
            let (is_open, is_compared) =
                (at == timeline.branch(), twin.is_some_and(|it| it.other == Other::Branch(at)));
            let mut children: Vec<usize> = (0..all.len())
                .filter(|it| all[*it].origin.as_ref().is_some_and(|(of, _)| *of == at))
                .collect();
            children.order_by_key(|child| began(*child));
            next.extend(children.into_iter().map(|child| (child, rows.len())));
            let end = twin.filter(|_| is_compared).map_or(all[at].end, |twin| twin.timeline.end());
            rows.push(Row {
                name: RunName::of(at, &all[at]),
                span: (began(at), end),
                below_parent: rows.len() - parent_row,
                is_open,
                is_compared,
                difference: difference(usize::from(is_compared)).filter(|_| is_open || is_compared),
            });
        }
        if let Some(Other::Flags(flags)) = twin.map(|twin| &twin.other) {
            let (name, span) = (RunName::Flags(flags.join(" ")), (Time(0), timeline.end()));
            rows.push(Row {
                name,
                span,
                below_parent: 0,
                is_open: false,
                is_compared: true,
                difference: difference(1),
            });
        }
        let end = rows.iter().map(|row| row.span.1).max().unwrap_or_default();
        Some(BranchesView {
            rows,
            open: timeline.branch(),
            count: all.len(),
            now: timeline.now(),
            end,
        })
    }
}

/// The run beside yours.
#[derive(Clone, PartialEq, Debug)]
pub struct TwinView {
    pub frame: Rc<Frame>,
    /// The names of your run and of the other one.
    pub names: [RunName; 2],
    pub difference: Option<Difference>,
    /// The time up to which the runs were compared.
    pub compared_until: Time,
}

impl TwinView {
    pub fn new(timeline: &Timeline, twin: &Twin) -> TwinView {
        let all = timeline.branches();
        let other = match &twin.other {
            Other::Branch(at) => RunName::of(*at, &all[*at]),
            Other::Flags(flags) => RunName::Flags(flags.join(" ")),
        };
        let names = [RunName::of(timeline.branch(), &all[timeline.branch()]), other];
        TwinView {
            frame: Rc::new(cluster::frame(&twin.timeline)),
            names,
            difference: twin.difference.clone(),
            compared_until: twin.compared_until(),
        }
    }
}
