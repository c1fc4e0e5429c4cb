//! What an operator does in a cluster with a small quota and with users: fills it, frees space, disarms alarms, and changes
//! who may write, and upgrades members. Authentication is on for a while, and then off again.
//!
//! A run has either a small quota or authentication. With both, members of 3.5 can come to differ (see `etcd/server/apply/chain.rs`).

use super::store::call;
use crate::{
    base::Release,
    etcd::server::{Cluster, Quota},
    sim::{Action, Machine, Nemesis, Replacement, World, process::flags},
};

impl Nemesis {
    /// Returns the commands that create the users, in order. `ann` may read and write the keys from `a` to `c`.
    pub(crate) fn create_users() -> impl Iterator<Item = Action> {
        let lines = [
            "user add root:r",
            "user grant-role root root",
            "user add ann:a",
            "role add some",
            "user grant-role ann some",
            GRANT,
        ];
        lines.into_iter().map(|line| call(OPERATOR, line))
    }

    /// Returns the commands that leave a cluster open and with room, in order.
    pub(crate) fn free_cluster(world: &World) -> Vec<Action> {
        let revisions = world.servers().map(|server| server.store().revision());
        let compaction = format!("compaction {} --physical", revisions.max().unwrap_or(1));
        // `--cluster` would miss a member whose row has no client URL, as after an upgrade from 3.5.16
        let running: Vec<String> =
            world.servers_by_machine().map(|(id, _)| id.to_string()).collect();
        let endpoints = if running.is_empty() { "n1".into() } else { running.join(",") };
        let defrag = format!("defrag --endpoints={endpoints}");
        let lines = [
            "--user=root:r auth disable",
            "alarm disarm",
            "del big --prefix",
            &compaction,
            &defrag,
            "alarm disarm",
        ];
        lines.map(|line| call(OPERATOR, line)).into()
    }

    /// Sometimes replaces a member with the next release, as etcd's documentation allows it: all members must have reached the
    /// current release, and the cluster version too. The operator first checks that the new release would start.
    pub(crate) fn upgrade(&mut self, world: &World) -> Option<Action> {
        let machines = || world.serving_machines();
        let oldest = machines().map(Machine::release).min()?;
        let is_level = world.cluster()?.version() == Some(oldest.cluster_version);
        let release = oldest.next().filter(|_| self.rng.chance(250) && is_level)?;
        let old: Vec<&Machine> = machines().filter(|machine| machine.release() == oldest).collect();
        let machine = self.pick(&old);
        let how = replacement(world, machine, release);
        world.try_replacement(machine, &how).ok()?;
        Some(Action::Restart { member: machine.id, how })
    }

    /// Starts a machine's process again. If the cluster was upgraded without the machine, it gets the cluster's release first.
    pub(super) fn start_again(world: &World, machine: &Machine) -> Action {
        let version = world.cluster().and_then(Cluster::version);
        let newer = version.filter(|version| *version > machine.release().cluster_version);
        match newer.and_then(Release::last_patch_of) {
            Some(release) => {
                Action::Restart { member: machine.id, how: replacement(world, machine, release) }
            }
            None => Action::restart(machine.id),
        }
    }

    /// Returns one action of the operator, or of a user.
    pub(crate) fn administer(&mut self, world: &World) -> Action {
        let key = self.pick(&["a", "b", "d", "e"]);
        let is_small = world.scenario().upkeep.quota != Quota::default();
        let line = match self.rng.below(16) {
            0..=3 if is_small => format!(
                "--user=root:r put big {}",
                "x".repeat(self.rng.between(2_000, 30_000) as usize)
            ),
            4 | 5 => "alarm disarm".into(),
            6 => format!("--user=root:r defrag --endpoints={}", self.member(world)),
            0..=3 | 7 if !is_small => "auth enable".into(),
            8 | 9 => "--user=root:r auth disable".into(),
            10 => {
                format!("--user=root:r {}", self.pick(&[GRANT, "role revoke-permission some a d"]))
            }
            11 | 12 => format!("--user=ann:a put {key} {}", self.rng.below(1000)),
            13 => format!("--user=ann:{} get {key}", self.pick(&["a", "a", "wrong"])),
            14 => format!("--user=ann:a del {key}"),
            _ => format!("--user=ann:a watch {key}"),
        };
        call(OPERATOR, &line)
    }
}

/// Returns the change to another release, with the scenario's flags as that release spells them.
fn replacement(world: &World, machine: &Machine, release: &'static Release) -> Replacement {
    let without = machine.flags.iter().map(|flag| flags::split(flag).0.into()).collect();
    let flags = flags::of_scenario(world.scenario(), release);
    Replacement { flags, without, ..Replacement::to(release) }
}

const GRANT: &str = "role grant-permission some readwrite a d";
/// The operator's client.
const OPERATOR: u64 = 4;
