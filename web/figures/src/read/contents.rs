//! Where a member's log and store are read from: its memory, its disk if it's down, or its state before the moment.

use super::{
    Source,
    disks::{Disks, Stopped},
    log::first_difference,
    script::Script,
    staging::Facet,
    turn::Reveal,
};
use account::{
    cluster::frame::{MemberView, Role, Standing},
    survey::has_slow_disk,
};
use engine::{
    base::{Index, stable_sort::Order},
    etcd::{mvcc::Store, server::EtcdServer},
    lab::insight::{member_log::MemberLog, story::Kind},
    sim::{Machine, World},
};
use std::rc::Rc;

/// One member.
pub(crate) struct Contents<'a> {
    pub view: &'a MemberView,
    pub world: &'a World,
    pub machine: Option<&'a Machine>,
    /// The story that plays in this member.
    pub script: Option<&'a Script>,
    pub reveal: Option<&'a Reveal>,
    before: Option<Box<Contents<'a>>>,
    live: MemberLog<'a>,
    stopped: Option<Rc<Stopped>>,
}

impl<'a> Contents<'a> {
    /// Returns the members that get a row. A former member only matters if it's open, or if its log differs from a present one's.
    pub fn all(
        source: &Source<'a>,
        script: Option<&'a Script>,
        reveal: Option<&'a Reveal>,
        before: Option<&'a World>,
        disks: &mut Disks,
    ) -> Vec<Contents<'a>> {
        let Source { timeline, frame, opened, .. } = *source;
        let is_open = |view: &MemberView| opened.is_some_and(|opened| opened.member == view.id);
        let mut read = |view: &'a MemberView, world: &'a World, moment| {
            let machine = world.machine(view.id);
            let server = machine.and_then(|machine| machine.server.as_ref());
            Contents {
                view,
                world,
                machine,
                script: None,
                reveal: None,
                before: None,
                live: server.map_or(MemberLog::Unread, MemberLog::Live),
                stopped: machine.and_then(|machine| disks.read(timeline, machine, moment)),
            }
        };
        let all = frame.members.iter().map(|view| {
            let mut member = read(view, timeline.world(), timeline.cursor());
            member.script = script.filter(|_| is_open(view));
            member.reveal = reveal.filter(|it| it.is_about(view.id));
            if member.script.is_some() || member.reveal.is_some() {
                let moment = member.reveal.map_or(timeline.cursor(), |it| it.step.moment);
                member.before = before.map(|it| Box::new(read(view, it, moment - 1)));
            }
            member
        });
        let (mut former, mut members): (Vec<_>, Vec<_>) = all.partition(Contents::is_former);
        former.retain(|old| {
            is_open(old.view)
                || members.iter().any(|member| first_difference(old, member).is_some())
        });
        members.extend(former);
        members.order_by_key(|member| member.view.id);
        members
    }

    /// Returns the state that a facet is read from.
    pub fn at(&self, facet: Facet) -> &Contents<'a> {
        let is_pending = self.script.is_some_and(|script| script.pending.contains(&facet))
            || self.reveal.is_some_and(|reveal| reveal.pending.contains(&facet));
        self.before.as_deref().filter(|_| is_pending).unwrap_or(self)
    }

    /// Returns the member's role and revision, as far as they're shown yet.
    pub fn shown_view(&self) -> MemberView {
        let mut view = self.view.clone();
        if self.reveal.is_none() {
            return view;
        }
        if let Some(server) = self.at(Facet::Role).server() {
            let raft = &server.raft().raft;
            (view.role, view.term) = (Role::from_raft(raft.role), raft.term);
        }
        view.revision = self.at(Facet::KeyIndex).server().map(|_| self.revision(Facet::Revision));
        view
    }

    pub fn server(&self) -> Option<&'a EtcdServer> {
        self.machine?.server.as_ref()
    }

    pub fn log(&self) -> &MemberLog<'a> {
        self.log_for(Facet::Log)
    }

    pub fn log_for(&self, facet: Facet) -> &MemberLog<'a> {
        let Contents { stopped, live, .. } = self.at(facet);
        stopped.as_ref().map_or(live, |stopped| &stopped.log)
    }

    pub fn committed(&self) -> Index {
        self.log_for(Facet::Committed).committed()
    }

    pub fn store(&self) -> Option<&Store> {
        self.server().map(EtcdServer::store).or_else(|| self.stopped.as_ref()?.store.as_ref())
    }

    /// Returns the newest revision that has reached a facet.
    pub fn revision(&self, facet: Facet) -> i64 {
        let until = self.script.and_then(|script| script.until).unwrap_or(i64::MAX);
        self.at(facet).store().map_or(0, Store::revision).min(until)
    }

    pub fn compacted(&self) -> i64 {
        self.at(Facet::Compacted).store().map_or(0, Store::compact_revision)
    }

    /// Returns the revision of the compaction that is previewed, or that is being carried out.
    pub fn compaction(&self, source: &Source) -> Option<i64> {
        let is_under_way = self.script.is_some_and(|script| script.has_passed(Kind::Line));
        if is_under_way {
            Some(self.compacted())
        } else {
            self.reveal.and_then(Reveal::marked).or(source.compaction)
        }
    }

    pub fn has_slow_disk(&self) -> bool {
        self.machine.is_some_and(has_slow_disk)
    }

    /// Returns true if this member's indexes and revisions can be compared with another's.
    pub fn shares_history(&self, other: &Contents) -> bool {
        self.world.is_same_history(self.view.id, other.view.id)
    }

    /// Returns true for a member that was removed and has stopped.
    pub fn is_former(&self) -> bool {
        self.view.standing == Standing::Removed && self.view.role == Role::Crashed
    }
}
