//! Chooses the order of the rows, and each one's level of detail.

use super::layout::{Columns, min_height};
use crate::views::pictures::parts::{FormFactor, LayoutHints};
use engine::{base::MachineId, lab::script::TERMINAL};
use model::present::{
    cluster::{frame::Role, tally::Topic},
    pictures::rows::{Row, Rows, network::Sheet},
};

/// The member that you talk to, and the newest leader.
const MAIN_ROWS: usize = 2;
/// In a cluster of at most this size, no row needs to be thin.
const SMALL_CLUSTER: usize = 3;

/// A row's level of detail.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Detail {
    /// Requests and entries have two lines each, and the log has captions.
    Full,
    /// The same for a member that no request of yours can reach.
    FullWithoutRequests,
    /// Requests have one line, and entries two.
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
    let main = main_members(rows, hints);
    let plan = |details, others| plan(rows, hints, &main, details, others);
    let spare_height = |plan: &Plan| hints.stage.height() - min_height(plan, &hints.theme);

    let all_full = plan(MAIN_DETAILS[0], Detail::FullWithoutRequests);
    if rows.rows.len() <= SMALL_CLUSTER && spare_height(&all_full) >= 0 {
        return all_full;
    }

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
        let plan = plan(details, Detail::Thin);
        if spare_height(&plan) >= min_spare_height {
            return plan;
        }
    }

    // scrolling is better than type that's too small to read
    plan([Detail::Thin; MAIN_ROWS], Detail::Thin)
}

fn plan(
    rows: &Rows,
    hints: &LayoutHints,
    main: &[MachineId],
    details: [Detail; MAIN_ROWS],
    others: Detail,
) -> Plan {
    let detail = |row: &Row, sheet: &Sheet| {
        let Some(rank) = main.iter().position(|id| *id == row.member.id) else { return others };
        let has_votes = row.tally.as_ref().is_some_and(|it| it.topic == Topic::Votes);
        // a story or a lesson only gets a request with a click, but the visitor's traffic needs its room
        let can_be_asked = match &rows.script {
            Some(_) => rank == 0 && rows.request.is_some() || row.tally.is_some(),
            None => {
                sheet.members.contains(&main[0]) && (!hints.is_guided || rows.request.is_some())
            }
        };
        let needs_requests = can_be_asked || hints.is_guided && has_votes;
        if needs_requests || details[rank].is_thin() {
            details[rank]
        } else {
            Detail::FullWithoutRequests
        }
    };

    let is_about_leaders = rows.network.sheets.len() > 1 || rows.script.is_some();
    let sheets = rows.network.sheets.iter().map(|sheet| {
        let mut members: Vec<&Row> = sheet.members.iter().filter_map(|id| rows.row(*id)).collect();
        // a story's follower comes last, so that the leader's voters are next to it
        let is_story_member =
            |row: &Row| rows.script.as_ref().is_some_and(|it| it.member == row.member.id);
        members.sort_by_key(|row| (is_about_leaders && !heads_its_side(row), is_story_member(row)));
        members.into_iter().map(|row| (row.member.id, detail(row, sheet))).collect()
    });
    sheets.collect()
}

/// Returns true for a leader. It keeps its place after it has stepped down, until it hears of another.
fn heads_its_side(Row { member, .. }: &Row) -> bool {
    let has_stepped_down = member.vote.machine == Some(member.id) && member.lead.machine.is_none();
    member.role == Role::Leader || has_stepped_down && member.role != Role::Candidate
}

/// Returns the one or two members whose rows get the room: the one that you talk to, and then the
/// newest leaders.
fn main_members(rows: &Rows, hints: &LayoutHints) -> Vec<MachineId> {
    let request = rows.request.as_ref().filter(|it| it.client == TERMINAL || hints.is_guided);
    let story_member = rows.script.as_ref().map(|script| script.member);
    let asked = story_member.or(request.map(|request| request.member)).or(hints.endpoint);

    // while the clock runs, the rows wait until the election is over
    let is_counting = |row: &Row| row.tally.as_ref().is_some_and(|it| it.topic == Topic::Votes);
    let leads =
        |row: &&Row| row.member.role == Role::Leader && (hints.is_guided || !is_counting(row));
    let mut leaders: Vec<&Row> = rows.rows.iter().filter(leads).collect();
    leaders.sort_by_key(|row| std::cmp::Reverse(row.member.term));

    let mut main: Vec<MachineId> =
        asked.into_iter().chain(leaders.iter().map(|row| row.member.id)).collect();
    main.dedup();

    // a lesson that ends in a partition compares its sides
    let is_settled = rows.script.is_none() && rows.request.as_ref().is_none_or(|it| it.has_ended());
    let is_left_out = |sheet: &&Sheet| !main.iter().any(|member| sheet.members.contains(member));
    if hints.is_guided
        && is_settled
        && let Some(sheet) = rows.network.sheets.iter().find(is_left_out)
    {
        let head = sheet.members.iter().find(|id| rows.row(**id).is_some_and(heads_its_side));
        main.insert(main.len().min(1), *head.unwrap_or(&sheet.members[0]));
    }

    // only a full row has room for the trace of a dropped entry
    if let Some(row) = rows.rows.iter().find(|row| hints.is_guided && row.dropped.is_some())
        && !main.iter().take(MAIN_ROWS).any(|id| *id == row.member.id)
    {
        main.insert(0, row.member.id);
    }

    main.truncate(MAIN_ROWS);
    if main.is_empty() {
        main.extend(
            rows.rows.iter().min_by_key(|row| row.member.is_down()).map(|row| row.member.id),
        );
    }
    main
}
