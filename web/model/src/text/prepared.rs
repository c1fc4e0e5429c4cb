//! The labels of prepared commands.

use super::Words;
use crate::{
    present::{menus::ClusterAction, offers::OfferKind, prepared::Label},
    state::lab::experiment::Shortcut,
};

impl Words {
    pub fn prepared(self, label: Label) -> String {
        match label {
            Label::Cluster(action) => self.cluster_action(action),
            Label::Request(experiment) => self.play.experiment(experiment).into(),
            Label::CloseUp(kind) => self.play.offer(kind).into(),
            Label::Shortcut(shortcut) => self.shortcut(shortcut),
        }
    }

    fn cluster_action(self, action: ClusterAction) -> String {
        let page = &self.page;
        match action {
            ClusterAction::AddMember => page.add_member.into(),
            ClusterAction::AddLearner => page.add_learner.into(),
            ClusterAction::Start(member) => page.start_member(member),
            ClusterAction::Partition => page.fault_partition.into(),
            ClusterAction::IsolateLeader => page.fault_isolate.into(),
            ClusterAction::IsolateFollower => page.fault_isolate_follower.into(),
            ClusterAction::CutOneWay => page.fault_one_way.into(),
            ClusterAction::CrashFollower => page.fault_crash_follower.into(),
            ClusterAction::CrashLeader => page.fault_crash.into(),
            ClusterAction::PauseLeader => page.fault_pause.into(),
            ClusterAction::SlowLink => page.fault_slow.into(),
            ClusterAction::EndSlowness => page.fault_fast.into(),
            ClusterAction::StartLoss => page.fault_loss.into(),
            ClusterAction::EndLoss => page.fault_no_loss.into(),
            ClusterAction::PowerOff => page.fault_power_off.into(),
            ClusterAction::PowerOn => page.fault_power_on.into(),
            ClusterAction::Restart(member) => self.headline.try_restart(member),
            ClusterAction::Heal => page.fault_heal.into(),
        }
    }

    pub fn shortcut(self, shortcut: Shortcut) -> String {
        let text = &self.headline;
        match shortcut {
            Shortcut::SkipHealthInterval => text.skip_health_interval.into(),
            Shortcut::CampaignWithoutLease(_) => text.without_lease.into(),
            Shortcut::CampaignAfterHeartbeat(_) => text.after_heartbeat.into(),
            Shortcut::CampaignInFigure7(member) => self.rows.let_campaign(member),
            Shortcut::ReadBehind(member) => text.read_behind(member),
            Shortcut::NextElection => text.next_election.into(),
            Shortcut::NextTimeout(member) => text.next_timeout(member),
            Shortcut::CrashLeader => text.crash_counter.into(),
            Shortcut::CatchUp => text.catch_up.into(),
            Shortcut::StopReading(client) => text.stop_reading(client),
            Shortcut::FillBuffer(client, _) => text.fill_buffer(client),
            Shortcut::ReadAgain(client) => text.read_again(client),
            Shortcut::FillSegment(_) => text.fill_segment.into(),
            Shortcut::TakeSnapshot(_) => self.play.offer(OfferKind::Snapshot).into(),
        }
    }
}
