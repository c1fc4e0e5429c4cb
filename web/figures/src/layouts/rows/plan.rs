//! Chooses the order of the rows, and each one's level of detail.

use super::layout::{Columns, min_height};
use crate::{
    layouts::{FormFactor, LayoutHints},
    read::{Row, Rows, network::Sheet},
};
use engine::{
    base::{MachineId, stable_sort::Order},
    lab::insight::story::Kind,
};

/// The member that you talk to, and the newest leader.
const MAIN_ROWS: usize = 2;
/// Up to this many rows are all alike, so that a difference between them stands out.
const EQUAL_ROWS: usize = 5;

/// A row's level of detail.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Detail {
    /// Requests and entries have two lines each, and the log has captions.
    Full,
    /// The same for a member that no request of yours can reach.
    FullWithoutRequests,
    /// Requests and captions have one tight line each, and entries two.
    Compact,
    ThinWithRequests,
    /// Entries have one line.
    Thin,
}

impl Detail {
    pub(super) fn is_thin(self) -> bool {
        matches!(self, Detail::Thin | Detail::ThinWithRequests)
    }
}

/// The detail of the first and the second main row, from the most detailed pair down.
const MAIN_DETAILS: [[Detail; MAIN_ROWS]; 8] = [
    [Detail::Full, Detail::Full],
    [Detail::Full, Detail::Compact],
    [Detail::Compact, Detail::Compact],
    [Detail::Full, Detail::Thin],
    [Detail::Compact, Detail::ThinWithRequests],
    [Detail::ThinWithRequests, Detail::ThinWithRequests],
    [Detail::Compact, Detail::Thin],
    [Detail::ThinWithRequests, Detail::Thin],
];

/// The rows of each sheet, from top to bottom.
pub type Plan = Vec<Vec<(MachineId, Detail)>>;

/// Returns the most detailed plan that fits the stage.
pub fn choose_plan(rows: &Rows, columns: &Columns, hints: &LayoutHints) -> Plan {
    let spare_height = |plan: &Plan| hints.stage.height() - min_height(plan, hints);

    if rows.rows.len() <= EQUAL_ROWS {
        // on a narrow stage, a request needs two lines, and only the main rows can afford that
        let details: &[Detail] = if columns.form_factor != FormFactor::Wide {
            &[Detail::Full]
        } else if hints.omitted.indexes {
            &[Detail::Compact, Detail::ThinWithRequests]
        } else {
            &[Detail::Full, Detail::Compact, Detail::ThinWithRequests]
        };
        let mut plans = details.iter().map(|detail| plan(rows, |_, _| *detail));
        if let Some(plan) = plans.find(|plan| spare_height(plan) >= 0) {
            return plan;
        }
    }

    let main = main_members(rows, hints);
    let uneven =
        |details| plan(rows, |row, sheet| uneven_detail(rows, hints, &main, details, row, sheet));
    for details in MAIN_DETAILS {
        // on a narrow stage, requests need their two lines more than the leader needs its row
        if columns.form_factor != FormFactor::Wide && details == [Detail::Compact; MAIN_ROWS] {
            continue;
        }
        // a second full row isn't worth squeezing the thin ones
        let min_spare_height = if details[0] == Detail::Full
            && !details[1].is_thin()
            && main.len() > 1
            && columns.form_factor == FormFactor::Wide
        {
            hints.theme.padding * rows.rows.len() as i32
        } else {
            0
        };
        let plan = uneven(details);
        if spare_height(&plan) >= min_spare_height {
            return plan;
        }
    }

    // scrolling is better than type that's too small to read
    uneven([Detail::Thin; MAIN_ROWS])
}

/// Returns a row's detail where only the `main` ones get room.
fn uneven_detail(
    rows: &Rows,
    hints: &LayoutHints,
    main: &[MachineId],
    details: [Detail; MAIN_ROWS],
    row: &Row,
    sheet: &Sheet,
) -> Detail {
    let Some(rank) = main.iter().position(|id| *id == row.member.id) else { return Detail::Thin };
    let is_leader = rows.outlook.leaders.first() == Some(&row.member.id);
    // a story or a lesson only gets a request with a click, but the visitor's traffic needs its room
    let can_be_asked = match &rows.script {
        Some(script) => script.focus.request.is_some() || script.kinds.contains(&Kind::Committed),
        None => {
            sheet.members.contains(&main[0]) && (!hints.is_guided || hints.asked(rows).is_some())
        }
    };
    let needs_requests = can_be_asked || is_leader && rows.outlook.has_election;
    if needs_requests || details[rank].is_thin() {
        details[rank]
    } else {
        Detail::FullWithoutRequests
    }
}

pub(super) fn plan(rows: &Rows, detail: impl Fn(&Row, &Sheet) -> Detail) -> Plan {
    let sheets = rows.network.sheets.iter().map(|sheet| {
        let mut members: Vec<&Row> = sheet.members.iter().filter_map(|id| rows.row(*id)).collect();
        // a story's follower comes last, so that the leader's voters are next to it
        let is_story_member = |row: &Row| {
            rows.script.as_ref().is_some_and(|it| it.member == row.member.id && it.is_at_follower())
        };
        members.order_by_key(|row| {
            (is_story_member(row), rows.outlook.order.iter().position(|id| *id == row.member.id))
        });
        members.into_iter().map(|row| (row.member.id, detail(row, sheet))).collect()
    });
    sheets.collect()
}

/// Returns the one or two members whose rows get the room, for all steps of the action.
fn main_members(rows: &Rows, hints: &LayoutHints) -> Vec<MachineId> {
    let outlook = &rows.outlook;
    let story_member = rows.script.as_ref().map(|script| script.member);
    let asked = story_member.or(outlook.repaired).or(hints.asked(rows)).or(hints.endpoint);
    let mut main = Vec::from_iter(asked.into_iter().chain(outlook.leaders.first().copied()));
    main.dedup();

    // the old leader matters while it's being replaced, and a lesson compares the sides of a partition
    let old_leader = outlook.leaders.get(1).copied();
    let is_left_out = |sheet: &&Sheet| !main.iter().any(|member| sheet.members.contains(member));
    let other_side = rows.network.sheets.iter().find(is_left_out).map(|sheet| &sheet.members);
    if outlook.has_election
        || other_side.zip(old_leader).is_some_and(|(side, old)| side.contains(&old))
    {
        main.extend(old_leader);
    } else if hints.is_guided && rows.script.is_none() {
        main.extend(other_side.map(|members| members[0]));
    }

    main.retain(|member| rows.row(*member).is_some());
    main.truncate(MAIN_ROWS);
    if main.is_empty() {
        main.extend(
            rows.rows.iter().min_by_key(|row| row.member.is_down()).map(|row| row.member.id),
        );
    }
    main
}
