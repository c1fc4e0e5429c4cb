//! The headline above the cluster, and what to do next.

use crate::{
    present::cluster::headline::{Sent, Writes},
    text::Span,
    words,
};
use engine::{base::MachineId, etcd::server::AlarmType, sim::MomentId};

words! {
    /// The headline above the cluster, and what to do next.
    pub struct HeadlineWords {
        /// Above the headline, on the first visit.
        place: "etcd keeps keys and values the same on several machines";
        /// One to nine, for the middle and for the start of a sentence.
        numbers: [
            ("one", "One"),
            ("two", "Two"),
            ("three", "Three"),
            ("four", "Four"),
            ("five", "Five"),
            ("six", "Six"),
            ("seven", "Seven"),
            ("eight", "Eight"),
            ("nine", "Nine"),
        ];
        /// Between the last two names of a list.
        and: " and ";
        why: "why?";
        what_happened: "what happened here?";


        past: "You’re looking at the past.";
        past_more(later: u32): {
            1 => "{later} moment came later.",
            _ => "{later} moments came later.",
        };
        violated: "A safety rule is broken.";
        violated_more(name: &str, means: &str): "The rule “{name}” says: {means}";
        full: "The recording is full.";
        full_more(moments: MomentId): "It holds {moments} moments. Go back, or start a new cluster.";
        clusters(count: &str): "There are {count} separate clusters now.";
        first_cluster(members: &str): "One runs on {members}";
        next_cluster(members: &str): ", another on {members}";
        clusters_more(list: &str): "{list}. Each has its own majority and its own data.";
        clusters_broken(list: &str, rule: &str): "{list}. The rule “{rule}” is broken.";
        joint: "The membership is changing.";
        joint_more: "For now, every decision needs a majority of the old members and of the new ones.";
        none_runs: "No voting member is running.";
        one_runs(all: &str): "Only one of {all} members is running.";
        too_few(running: &str, all: &str): "Only {running} of {all} members are running.";
        too_few_more(quorum: &str): "It takes {quorum} to elect a leader or to write.";
        no_majority: "No member reaches a majority.";
        no_majority_more(quorum: &str, all: &str):
            "It takes {quorum} of {all} connected members to elect a leader or to write.";
        asks(member: MachineId): "{member} asks for votes.";
        asks_more(quorum: &str, all: &str): "To lead, it needs {quorum} of {all} votes, counting its own.";
        no_leader_yet(all: &str): "{all} machines, and no leader yet.";
        no_leader_yet_more: "Each one waits for a random time. The first whose timer runs out asks the others for votes.";
        no_leader: "There’s no leader now.";
        no_leader_more: "When a member’s election timer runs out, it asks for votes.";
        paused(leader: MachineId): "{leader}, the leader, is paused.";
        stranded(leader: MachineId): "{leader} has lost its majority.";
        stranded_more: "It still thinks that it leads, but it can’t commit a new write.";
        first_leader(all: &str): "{all} machines have just elected a leader.";
        first_leader_more(leader: MachineId, quorum: &str, all: &str):
            "{leader} now takes every write. A write counts once {quorum} of the {all} have it on disk.";
        next_leader(leader: MachineId): "{leader} is the new leader.";
        next_leader_more: "A majority voted for it.";
        alone: "One voter, so it leads.";
        alone_more: "A write counts as soon as its own disk has it. If the machine fails, nothing takes over.";
        /// At first, and once the answer is late.
        sent(Sent): {
            Write => ("Your write is on its way.", "Your write has no answer yet."),
            Read => ("Your read is on its way.", "Your read has no answer yet."),
            Other => ("Your request is on its way.", "Your request has no answer yet."),
        };
        write_more(quorum: &str, all: &str): "A write counts once {quorum} of {all} members have it on disk.";
        late_write_more: "It may be slow, or it may be lost. A client can’t tell which.";
        read_more: "Before a member answers, the leader checks that a majority still follows it.";
        other_more: "Your client is waiting for a member’s answer.";
        written: "Your write is safe.";
        written_more(members: &str): "{members} have it on disk. That’s a majority, so every future leader will have it.";
        written_by_all: "Every voting member has it on disk, so every future leader will have it.";
        dropped(member: MachineId): "{member} dropped an entry.";
        dropped_more: "It was never committed, and a newer leader put another entry at its index.";
        dropped_yours(member: MachineId): "{member} dropped your write.";
        dropped_yours_more(command: &str): "“{command}” was never committed, and a newer leader’s log replaced it.";
        stale(member: MachineId): "{member} answered from an old copy.";
        stale_more(revision: i64, newest: i64):
            "Its store was at revision {revision}. When you asked, the newest was {newest}.";
        cut_in_two: "The network is cut in two.";
        split: "The network is cut into parts.";
        split_more(Writes; most: &str, rest: &str): {
            Now => "{most} are a majority with a leader, so they can write. {rest} can’t.",
            AfterElection => "{most} are a majority, but they need a leader before they can write. {rest} can’t write.",
            Perhaps => "{most} are a majority, and one of them leads. {rest} can’t write.",
        };
        one_down(member: &str): "{member} is down.";
        many_down(members: &str): "{members} are down.";
        down_more(running: &str, all: &str): "{running} of {all} members are running. Writes need a majority, not everyone.";
        alarm(AlarmType): {
            NoSpace => (
                "The cluster is out of space.",
                "A database has reached its quota, so every put is refused. Reads and deletes still work."
            ),
            Corrupt => (
                "The members’ data differs.",
                "Their hashes don’t match, so every change is refused. Reads still work."
            ),
        };
        leads(leader: MachineId): "{leader} is the leader.";
        leads_more: "As long as its heartbeats arrive, no other member starts an election.";
        /// While two runs are compared.
        two_runs: "Two runs, side by side.";
        runs_differ(at: Span): "The two runs first differ at {at}.";
        your_run(headline: &str): "In your run: {headline}";

        try_crash: "Crash the leader";
        try_restart(member: MachineId): "Restart {member}";
        try_partition: "Cut the network in two";
        try_heal: "Reconnect the network";
        doors: [
            ("Take the tour", "six stops, two minutes"),
            ("Lessons", "each starts with a surprise"),
            ("Continue the course", "where you left off"),
        ];
    }
}

impl HeadlineWords {
    /// Returns a number for the middle of a sentence. Only small numbers have a word.
    pub fn number(&self, number: usize) -> String {
        self.word(number).map_or_else(|| number.to_string(), |(word, _)| word.to_string())
    }

    /// Returns a number for the start of a sentence.
    pub fn first_number(&self, number: usize) -> String {
        self.word(number).map_or_else(|| number.to_string(), |(_, word)| word.to_string())
    }

    fn word(&self, number: usize) -> Option<&(&'static str, &'static str)> {
        self.numbers.get(number.checked_sub(1)?)
    }
}
