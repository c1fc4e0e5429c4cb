//! Acknowledged means durable: a write that a client was told is done is on the disks of a quorum, and stays there.
//!
//! When members are added, what was on a quorum of a few disks may be on only half of many. What must hold then is that the
//! members without it aren't a quorum, so that none of them can become the leader. For an odd number of members this is the same.
//!
//! This observer reads the disks, not the processes. The proof names a wiped disk if it had the entry, and if the entry would
//! still be safe without the wipes.

use super::{
    Found, Property, broken, clauses,
    forgotten::Forgotten,
    group::{Group, is_quorum},
    kept::Kept,
    logs::Logs,
};
use crate::{
    base::{Index, MachineId, NodeId, SmallMap},
    sim::{ClientId, Event, Moment, PacketKind, Peer, RequestId, World},
};
use std::collections::BTreeMap;

/// What disks keep and what clients were told.
#[derive(Clone, Debug, Default)]
pub(crate) struct Durable {
    disks: SmallMap<MachineId, Kept>,
    /// The last outcome of each client that was looked at.
    last_outcomes: BTreeMap<ClientId, RequestId>,
    /// The highest revision that clients were told.
    promised_revision: i64,
    /// The entry that made this revision.
    promised: Index,
    /// The client that was told, and by which request.
    promised_to: (ClientId, RequestId),
    broken: bool,
    /// True if the entry would still be safe had no disk been wiped.
    pub blames_a_wipe: bool,
}

impl Durable {
    /// Reads what's new on one disk.
    pub(crate) fn observe_disk(&mut self, world: &World, id: MachineId, forgotten: &mut Forgotten) {
        let Some(machine) = world.machine(id) else { return };
        let kept = self.disks.get_or_default(id);
        if kept.forgot != machine.forgot {
            forgotten.lose(machine, kept.clone());
        }
        kept.follow(machine);
    }

    /// Looks at what clients were told, and checks whether the disks still keep it.
    pub(crate) fn observe(
        &mut self,
        world: &World,
        logs: &Logs,
        group: &Group,
        forgotten: &Forgotten,
        moment: &Moment,
        found: &mut Found,
    ) {
        if let Event::Deliver { to: Peer::Client(client), kind: PacketKind::Reply, .. } =
            moment.event
        {
            self.listen(world, client);
        }
        if self.promised == 0 || self.broken {
            return;
        }
        let (index, Some(term)) = (self.promised, logs.committed_term(self.promised)) else {
            return;
        };
        let disk = |id| self.disks.get(&world.machine_of(id)?);
        let holds = |id| disk(id).is_some_and(|kept: &Kept| kept.holds(index, term, logs));
        let voters = group.voters();
        if !is_quorum(voters, |id| !holds(id)) {
            return;
        }
        self.broken = true;
        let wiped = |id| forgotten.had(id, |kept| kept.holds(index, term, logs));
        let is_why = !is_quorum(voters, |id| !holds(id) && wiped(id).is_none());
        self.blames_a_wipe = is_why;
        let all = voters.ids();
        let of = |id: &NodeId| {
            let instead = match disk(*id) {
                _ if holds(*id) => text!("has it"),
                Some(kept) => kept.instead(index),
                None => text!("has no disk"),
            };
            let wiped = wiped(*id).filter(|_| is_why && !holds(*id));
            match wiped {
                Some(at) => text!(
                    "{} {}, and had it until it was wiped at moment {}",
                    world.name(*id),
                    instead,
                    at
                ),
                None => text!("{} {}", world.name(*id), instead),
            }
        };
        let disks = clauses(all.ids().iter().map(of).collect());
        let (client, request) = self.promised_to;
        broken(found, Property::AcknowledgedMeansDurable, || {
            text!(
                "{} got an answer with revision {}, which is entry {} of term {}; among the voters, {}",
                text!("request {} of c{}", request, client),
                self.promised_revision,
                index,
                term,
                disks
            )
        });
    }

    /// Notes the revision that an answer names. The request made or saw it, so it's committed, and the member that answered knows
    /// the entry.
    fn listen(&mut self, world: &World, client: ClientId) {
        let Some((id, outcome)) = world.client(client).and_then(|client| client.last()) else {
            return;
        };
        if self.last_outcomes.insert(client, *id) == Some(*id) {
            return;
        }
        let Ok(response) = outcome else { return };
        let header = response.header();
        if header.revision <= self.promised_revision {
            return;
        }
        let answered = world.machine_of(header.member_id).and_then(|id| world.machine(id));
        let made = (answered.into_iter().chain(world.machines()))
            .filter_map(|machine| machine.server.as_ref())
            .find_map(|server| server.index_of_revision(header.revision));
        if let Some(index) = made {
            self.promised_revision = header.revision;
            self.promised = index;
            self.promised_to = (client, *id);
        }
    }
}
