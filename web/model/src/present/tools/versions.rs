//! The picture of an upgrade, as values: a level for each release, and each member on its level.

use engine::{
    base::{MachineId, Release, Text, Time},
    etcd::server::Refusal,
    lab::insight::{
        rehearsal::{Advice, Record},
        upgrade::{MemberRelease, Upgrade},
    },
    sim::{MomentId, Scenario, timeline::Timeline},
};
use std::rc::Rc;

/// The releases of the cluster, and the rehearsal's next step.
#[derive(Clone, PartialEq, Debug)]
pub struct VersionsView {
    pub upgrade: Upgrade,
    /// The releases to draw, the newest first.
    pub levels: Vec<&'static Release>,
    /// The level that the cluster stands on.
    pub floor: Option<&'static Release>,
    /// The leader's term, which gives the members their colour.
    pub term: u64,
    /// The first member that doesn't start, or wouldn't.
    pub trouble: Option<Trouble>,
    pub record: Record,
    pub advice: Advice,
}

/// Why a release doesn't start on a member, and what helps.
#[derive(Clone, PartialEq, Debug)]
pub struct Trouble {
    pub member: MachineId,
    pub reason: Text,
    pub remedy: Text,
    /// The voters that the member's database calls learners, if that's the reason.
    pub wrong_rows: Vec<MachineId>,
}

impl VersionsView {
    fn new(timeline: &Timeline) -> VersionsView {
        let world = timeline.world();
        let (upgrade, record) = (Upgrade::new(world), Record::new(timeline));
        let is_used = |release: &Release| {
            upgrade.target == Some(release)
                || upgrade.members.iter().any(|it| it.release == release)
        };
        let of_cluster = || {
            Release::ALL.iter().copied().filter(|it| Some(it.cluster_version) == upgrade.cluster)
        };
        let floor = of_cluster().find(|it| is_used(it)).or(of_cluster().next_back());
        let levels = Release::ALL
            .iter()
            .copied()
            .rev()
            .filter(|it| is_used(it) || floor == Some(it))
            .collect();
        let trouble = |member: &MemberRelease, release: &Release, why: &Refusal| Trouble {
            member: member.id,
            reason: why.reason(release, &|id| world.name(id).to_string()),
            remedy: why.remedy(),
            wrong_rows: if matches!(why, Refusal::TooManyLearners { .. }) {
                member.wrong_rows.clone()
            } else {
                Vec::new()
            },
        };
        let refused = upgrade
            .members
            .iter()
            .find_map(|it| Some(trouble(it, it.release, it.refused.as_ref()?)));
        let blocked = || {
            upgrade
                .members
                .iter()
                .find_map(|it| Some(trouble(it, upgrade.target?, it.obstacle.as_ref()?)))
        };
        let trouble = refused.or_else(blocked);
        let leader = world.leader().and_then(|id| world.machine(id)?.server.as_ref());
        let (term, advice) = (leader.map_or(0, |server| server.term()), record.advice(&upgrade));
        VersionsView { upgrade, levels, floor, term, trouble, record, advice }
    }
}

/// The last view. Making one takes a trial start of each member, so it's kept for a while.
#[derive(Clone, Default, Debug)]
pub struct VersionsCache(Option<(Key, Rc<VersionsView>)>);

/// What a view depends on: the run, its last action, a span of time, and who leads and serves.
type Key = (Scenario, Option<MomentId>, u64, Option<MachineId>, Vec<(MomentId, bool, bool)>);

impl VersionsCache {
    /// Returns the view at the playhead.
    pub fn view(&mut self, timeline: &Timeline) -> Rc<VersionsView> {
        let world = timeline.world();
        let last = timeline.acts().iter().rfind(|act| act.moment <= timeline.cursor());
        let since = timeline.now().since(last.map_or(Time(0), |act| act.at)).us();
        // most changes follow an action within a second
        let span = if since < SECOND { since / (SECOND / 20) } else { 20 + since / SECOND };
        let members = world.machines().map(|it| (it.started, it.is_up(), it.serves())).collect();
        let key = (
            timeline.scenario().clone(),
            last.map(|act| act.moment),
            span,
            world.leader(),
            members,
        );
        self.0.take_if(|(known, _)| *known != key);
        self.0.get_or_insert_with(|| (key, Rc::new(VersionsView::new(timeline)))).1.clone()
    }
}

const SECOND: u64 = 1_000_000;
