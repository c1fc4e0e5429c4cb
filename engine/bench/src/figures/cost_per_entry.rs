//! The cost of an entry in groups of 3, 5, 7 and 9 members: raft alone, in memory, with every entry stored, committed and applied
//! by all members.
//!
//! Each follower receives every entry and every new commit index, and answers both. The leader's own part is small beside that,
//! so the cost grows with the number of followers, and nine members have four times as many as three. The last line is 1 if the
//! cost grows exactly at that rate, and less if it grows more slowly.
//!
//! The whole stack is measured too (`cost_per_put`). There every member, the leader included, also writes its WAL, applies
//! entries to its store and answers clients. The last line compares the cost per member: it's 1 if that's the same with nine
//! members as with three.
//!
//! The sizes take turns, so that changes in the machine's load affect all of them.

use super::{cluster, group::Group, raft_entries::seconds};
use crate::report::{Report, median};

const SIZES: [u64; 4] = [3, 5, 7, 9];
const BATCH: usize = 16;
const ENTRIES: usize = 32_768;
const ROUNDS: usize = 11;
const PUTS: u64 = 20_000;
const PUT_ROUNDS: usize = 3;

pub fn measure(report: &mut Report) {
    let mut rounds = SIZES.map(|_| vec![]);
    for _ in 0..ROUNDS {
        for (size, costs) in SIZES.into_iter().zip(&mut rounds) {
            let seconds = seconds(Group::of(size), BATCH, ENTRIES);
            costs.push(seconds * 1e9 / ENTRIES as f64);
        }
    }
    let costs = rounds.map(median);
    for (size, cost) in SIZES.into_iter().zip(costs) {
        report.line(&format!("cost_per_entry_{size}"), cost, "ns");
    }
    let growth = costs[3] / costs[0];
    report.line("cost_per_entry_9_vs_3", growth, "ratio");
    report.line("cost_per_follower_9_vs_3", growth * 2.0 / 8.0, "ratio");
    whole_stack(report);
}

fn whole_stack(report: &mut Report) {
    let mut rounds = SIZES.map(|_| vec![]);
    for _ in 0..PUT_ROUNDS {
        for (size, costs) in SIZES.into_iter().zip(&mut rounds) {
            costs.push(1e9 / cluster::puts(size, PUTS));
        }
    }
    let costs = rounds.map(median);
    for (size, cost) in SIZES.into_iter().zip(costs) {
        report.line(&format!("cost_per_put_{size}"), cost, "ns");
    }
    report.line("cost_per_put_and_member_9_vs_3", costs[3] / costs[0] / 3.0, "ratio");
}
