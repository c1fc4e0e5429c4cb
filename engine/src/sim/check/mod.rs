//! Observers: they look at a world after every moment, and never change it.
//!
//! Raft makes five promises (paper, figure 3), and etcd makes six more to its clients. Each one is checked here from what members
//! store, what disks keep and what clients were told, never from what a member says about itself:
//!
//! - *election safety*: a term has at most one leader;
//! - *log matching*: two logs with an entry of the same index and term are the same up to that entry;
//! - *leader completeness*: a leader has every entry that was committed before its term;
//! - *state machine safety*: no two members apply different entries at the same index;
//! - *leader append-only*: a leader never changes or drops an entry of its log;
//! - *acknowledged means durable*: an acknowledged write stays on so many disks that no quorum is without it;
//! - *linearizable reads*: a read that isn't serializable shows what any client knew before it began;
//! - *carried out at most once*: a write becomes one entry, and an entry makes one revision;
//! - *watches hear everything*: a watch gets every change from its start on, once, in order, a revision at a time;
//! - *leases keep their time*: by the leader's clock, no lease ends before its time or long after it;
//! - *work under a lock is kept*: no client overwrites what another one has done in the meantime.
//!
//! Two more properties aren't promises. They keep a cluster calm, see `calm`:
//!
//! - *undisturbed leadership*: a healthy leader isn't deposed by a member without need;
//! - *leadership of a quorum*: a leader that no quorum answers doesn't lead for long.
//!
//! Observers are incremental: they only look at the member where the moment happened.

mod applied;
pub(crate) mod calm;
pub(crate) mod durable;
pub(crate) mod forgotten;
pub(crate) mod group;
mod kept;
pub(crate) mod leases;
pub(crate) mod logs;
pub(crate) mod once;
pub(crate) mod reads;
pub mod states;
pub(crate) mod watches;
pub(crate) mod work;

use super::{Event, Moment, MomentId, Peer, Trace, What, World, trace};
use crate::base::{Index, MachineId, NodeId, Text, Time, ToText};
use calm::{Calm, MemberView};
use durable::Durable;
use forgotten::Forgotten;
use group::Group;
use leases::Leases;
use logs::Logs;
use once::Once;
use reads::Reads;
use watches::Watches;
use work::Work;

/// A property that must always hold.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Property {
    ElectionSafety,
    LeaderAppendOnly,
    LogMatching,
    LeaderCompleteness,
    StateMachineSafety,
    AcknowledgedMeansDurable,
    StaleRead,
    CarriedOutOnce,
    Watch,
    Lease,
    LockedWork,
    LeaderDisturbed,
    LeaderOfNobody,
}

impl Property {
    /// All properties.
    pub const ALL: [Property; 13] = [
        Property::ElectionSafety,
        Property::LeaderAppendOnly,
        Property::LogMatching,
        Property::LeaderCompleteness,
        Property::StateMachineSafety,
        Property::AcknowledgedMeansDurable,
        Property::StaleRead,
        Property::CarriedOutOnce,
        Property::Watch,
        Property::Lease,
        Property::LockedWork,
        Property::LeaderDisturbed,
        Property::LeaderOfNobody,
    ];

    /// Returns true if the property only holds as long as every member keeps what it has written.
    pub const fn rests_on_disks(self) -> bool {
        !matches!(self, Property::LeaderDisturbed | Property::LeaderOfNobody)
    }

    /// The property's usual name.
    pub fn name(self) -> Text {
        match self {
            Property::ElectionSafety => text!("election safety"),
            Property::LeaderAppendOnly => text!("leader append-only"),
            Property::LogMatching => text!("log matching"),
            Property::LeaderCompleteness => text!("leader completeness"),
            Property::StateMachineSafety => text!("state machine safety"),
            Property::AcknowledgedMeansDurable => text!("acknowledged means durable"),
            Property::StaleRead => text!("linearizable reads"),
            Property::CarriedOutOnce => text!("carried out at most once"),
            Property::Watch => text!("watches hear everything"),
            Property::Lease => text!("leases keep their time"),
            Property::LockedWork => text!("work under a lock is kept"),
            Property::LeaderDisturbed => text!("undisturbed leadership"),
            Property::LeaderOfNobody => text!("leadership of a quorum"),
        }
    }
}

/// A promise that was broken, with the proof.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Violation {
    pub moment: MomentId,
    pub at: Time,
    pub property: Property,
    pub proof: Text,
    /// True if the proof names a wiped disk as the reason.
    pub names_a_wipe: bool,
    /// True if a watch got events from before its start because its member forgot that start, as a real 3.5.16 does.
    pub is_forgotten_start: bool,
}

impl ToText for Violation {
    fn to_text(&self) -> Text {
        let Violation { moment, at, property, proof, .. } = self;
        text!("broken promise at moment {} ({}): {}. {}", moment, at, property.name(), proof)
    }
}
display_in_english!(Violation);

/// All observers together.
#[derive(Clone, Debug, Default)]
pub struct Checks {
    /// The moment at which the observed history begins.
    begun: MomentId,
    group: Group,
    logs: Logs,
    durable: Durable,
    forgotten: Forgotten,
    reads: Reads,
    once: Once,
    watches: Watches,
    leases: Leases,
    work: Work,
    calm: Calm,
    /// The last member in whose database a bit was flipped, and the moment.
    damaged: Option<(MachineId, MomentId)>,
}

impl Checks {
    /// Creates the observers of a world that has just begun.
    pub fn new() -> Checks {
        Checks::default()
    }

    /// How many terms have had a leader.
    pub(crate) fn elections(&self) -> u64 {
        self.logs.elections()
    }

    /// The last entry that any member has applied.
    pub(crate) fn committed(&self) -> Index {
        self.logs.committed()
    }

    /// The entry that contains a write, if any member has applied it. `write` is the ID that the write's member gave it.
    pub(crate) fn carried_out(&self, write: u64) -> Option<Index> {
        self.once.carried_out(write)
    }

    /// How often the configuration in force has changed.
    pub(crate) fn conf_changes(&self) -> u64 {
        self.group.changes()
    }

    /// The members of the configuration in force, including learners.
    pub(crate) fn members(&self) -> Vec<NodeId> {
        self.group.members()
    }

    /// Looks at the world after `moment`, and returns the promises that it finds broken.
    ///
    /// Each observer is a separate function, because a browser compiles a whole function when it's first called. A large function
    /// takes longer than its parts.
    pub fn observe(&mut self, world: &World, id: MomentId, moment: &Moment) -> Vec<Violation> {
        if self.begun != world.begun() {
            *self = Checks { begun: world.begun(), ..Checks::default() };
        }
        let (mut found, mut known) = (Found::new(), Found::new());
        self.damaged =
            moment.traces.iter().find_map(damages).map(|member| (member, id)).or(self.damaged);
        for member in touched(world, moment) {
            let Some(machine) = world.machine(member) else { continue };
            if world.is_elsewhere(machine) {
                continue; // what another cluster does breaks no promise of this one
            }
            if machine.server.is_none() && !machine.has_log() {
                self.logs.forget(member);
            }
            if let Some(server) = machine.server.as_ref() {
                self.group.observe(server);
                self.logs.assign(member, server, world.forced_at(member));
                self.logs.observe(machine, server, &mut found);
                self.forgotten.observe(world, server, id);
                self.once.observe(world, machine, server, &mut found);
                self.watches.observe_store(server);
                self.leases.observe(world, machine, server, &mut found);
            }
            self.calm
                .observe(&MemberView { world, machine, group: &self.group, moment }, &mut found);
            if may_sync(&moment.event) {
                self.durable.observe_disk(world, member, &mut self.forgotten);
            }
        }
        if moment.event.request().is_some() {
            self.calm.time_passes(world, &self.group, moment, &mut found);
        }
        if matters_to_disks(&moment.event) {
            let (logs, group, forgotten) = (&self.logs, &self.group, &self.forgotten);
            self.durable.observe(world, logs, group, forgotten, moment, &mut found);
        }
        self.reads.observe(world, moment, &mut found);
        if let Some(client) = moment.event.client() {
            self.work.observe(world, client, &mut found);
            self.watches.observe(world, client, &mut found, &mut known);
        } else if let Event::Act { .. } = moment.event {
            // a line typed into a watch may create another one
            for client in world.clients() {
                self.watches.observe(world, client.id, &mut found, &mut known);
            }
        }
        let violation = |broken| self.violation((id, moment.at), broken);
        let known =
            known.into_iter().map(|it| Violation { is_forgotten_start: true, ..violation(it) });
        found.into_iter().map(violation).chain(known).collect()
    }

    /// Completes a proof with the lost or damaged disks that may explain it.
    fn violation(
        &self,
        (moment, at): (MomentId, Time),
        (property, proof): (Property, Text),
    ) -> Violation {
        let mut reasons = vec![proof];
        if property.rests_on_disks() {
            reasons.extend(self.forgotten.mattered(&self.logs));
        }
        let is_lost = property == Property::AcknowledgedMeansDurable;
        let names_a_wipe = reasons.len() > 1 || is_lost && self.durable.blames_a_wipe;
        let is_about_keys = matches!(
            property,
            Property::StateMachineSafety | Property::StaleRead | Property::Watch
        );
        if let Some((member, since)) = self.damaged.filter(|_| is_about_keys) {
            reasons.push(text!("the database of {} was damaged at moment {}, and Raft doesn't protect against that", member, since));
        }
        let proof = clauses(reasons);
        Violation { moment, at, property, proof, names_a_wipe, is_forgotten_start: false }
    }
}

/// Returns the member if a trace says that a bit of its database was flipped.
fn damages(trace: &Trace) -> Option<MachineId> {
    let path = pick!(&trace.what, What::Machine(trace::Machine::BitFlipped { path, .. }) => path)?;
    path.ends_with("/db").then_some(trace.member)
}

/// Joins the parts of a proof.
fn clauses(parts: Vec<Text>) -> Text {
    parts.into_iter().reduce(|all, part| text!("{}; {}", all, part)).unwrap_or_default()
}

/// Broken promises, each with its proof.
type Found = Vec<(Property, Text)>;

/// Records a broken promise. The proof is only written when there is one.
#[cold]
fn broken(found: &mut Found, property: Property, proof: impl FnOnce() -> Text) {
    found.push((property, proof()));
}

/// The members that a moment can have changed. A request was only sent, so no member has it yet.
fn touched(world: &World, moment: &Moment) -> impl Iterator<Item = MachineId> + use<> {
    let all = match (moment.event.member(), moment.event) {
        (Some(member), _) => member.0..member.0 + 1,
        (None, Event::Start | Event::Act { request: None, .. }) => 1..world.members() + 1,
        _ => 0..0,
    };
    all.map(MachineId)
}

/// Returns true if something may have become durable: an fsync has returned, or an action has affected disks and processes. A
/// process that starts writes at once.
fn may_sync(event: &Event) -> bool {
    matches!(event, Event::Start | Event::DiskDone { .. } | Event::Act { request: None, .. })
}

/// Returns true if disks may have changed, or if a client may have got an answer.
fn matters_to_disks(event: &Event) -> bool {
    matches!(
        event,
        Event::Act { .. } | Event::DiskDone { .. } | Event::Deliver { to: Peer::Client(_), .. }
    )
}

#[cfg(test)]
mod tests;
