//! The Versions panel and the rehearsal of an upgrade, in English.

use engine::base::MachineId;
use figures::words;

words! {
    /// The Versions panel and the rehearsal of an upgrade.
    pub struct VersionsWords {
        level(release: &str): "etcd {release}";
        cluster(version: &str): "cluster version {version}";
        lowest: "follows the lowest member";
        downgrading: "a downgrade is under way";
        replace(member: MachineId): "replace {member}";
        way_back(member: MachineId): "{member} can still go back";
        wouldnt_start(member: MachineId, why: &str): "{member} wouldn’t start: {why}";
        doesnt_start(why: &str): "doesn’t start: {why}";
        down: "not running";
        being_replaced: "being replaced";
        leader: "leader";
        in_cluster: "in the cluster";
        in_database(member: MachineId): "in {member}’s database";
        voter: "voter";
        learner: "learner";
        wrong_rows(names: &str): "learners in its database: {names}";
        about(member: MachineId, reason: &str): "{member}: {reason}";
        rehearsal: "Rolling upgrade";
        place(release: &str, member: usize, all: usize): "Rolling upgrade to {release}, member {member} of {all}";
        check: [
            ("Is the cluster healthy?", "You’ll stop one member at a time. That’s only safe while all the others work, so check first."),
            ("Check before you go on.", "A running process isn’t a healthy member yet. Each member has to answer a read through the leader."),
        ];
        back_up: [("Save a snapshot.", "Once all members are upgraded, the old release no longer starts from their files. A snapshot is the way back that always works.")];
        wait_for_version: [("The cluster version is about to follow.", "The leader asks all members for their versions every 4 seconds. Wait until the heavy line has moved.")];
        next(member: MachineId): "Replace {member}.";
        follower_more: "It stops cleanly, and starts from the same files with the other release. The others carry on meanwhile.";
        leader_more: "It’s the leader, so it hands over before it stops. That takes no election.";
        last_more: "It’s the last old member. After this step, the cluster version rises, and you can only go back with downgrade enable.";
        blocked(member: MachineId): "{member} can’t go yet.";
        blocked_more(reason: &str, member: MachineId): "{reason} Begin with {member}, which can.";
        stuck: "No member would start.";
        refused(member: MachineId): "{member} doesn’t start.";
        refused_more(reason: &str): "{reason} Nothing is lost. Start it with its previous release.";
        is_down(member: MachineId): "{member} isn’t running.";
        is_down_more: "Start it before you stop another member.";
        wait(member: MachineId): "{member} is on its way back.";
        wait_more: "It serves clients once it has caught up and published its name.";
        done(release: &str): "All members run {release}.";
        done_more: "The upgrade is complete. To rehearse the way back, run downgrade enable 3.6.";
        report: "How you did";
        record: [
            ("You saved a snapshot first.", "You began without a snapshot."),
            ("You checked the health before each step.", "You replaced a member without a health check."),
            ("Only one member was down at a time.", "You stopped a member while another was down."),
            ("You skipped no release.", "You skipped a release."),
            ("Every member started.", "A member refused to start."),
            ("No election was needed.", "Writes had to wait for an election."),
        ];
        went_back: "You’ve tried the way back.";
        try_back: "You haven’t tried the way back yet. Click a ↓ in the picture.";
        end: "End the rehearsal";
        one_release(release: &str): "all members have etcd {release}";
        mixed(oldest: &str, newest: &str): "the members have releases from {oldest} to {newest}";
        refuses(member: MachineId, release: &str): "{member} doesn’t start with etcd {release}";
    }
}
