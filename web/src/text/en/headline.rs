//! The headline above the cluster, and what to do next.

use crate::words;
use engine::{base::MachineId, server::AlarmType, sim::MomentId};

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

        /// While the clock is stopped.
        go_on: "start the clock";

        past: "You’re looking at the past.";
        past_more(later: u32): {
            1 => "{later} moment came later.",
            _ => "{later} moments came later.",
        };
        violated: "A safety rule is broken.";
        violated_more(name: &str, means: &str): "The rule “{name}” says: {means}";
        full: "The recording is full.";
        full_more(moments: MomentId): "It holds {moments} moments. Go back, or start a new cluster.";
        all_down: "Every member is down.";
        too_few(running: &str, all: &str): "Only {running} of {all} members are running.";
        too_few_more(quorum: &str): "It takes {quorum} to elect a leader or to write. Restart one:";
        no_majority: "No side has a majority.";
        no_majority_more(quorum: &str, all: &str):
            "It takes {quorum} of {all} connected members to elect a leader or to write.";
        asks(member: MachineId): "{member} asks for votes.";
        asks_again(member: MachineId): "The leader is gone. {member} asks for votes.";
        asks_more(quorum: &str, all: &str):
            "Its election timer ran out first. To lead, it needs {quorum} of {all} votes.";
        no_leader_yet(all: &str): "{all} machines, and no leader yet.";
        no_leader_yet_more: "Each one waits for a random time. The first whose timer runs out asks the others for votes.";
        leader_lost: "The leader is gone.";
        leader_lost_more: "The others are still waiting for its heartbeat. When an election timer runs out, there’s a vote.";
        first_leader(all: &str): "{all} machines have just elected a leader.";
        first_leader_more(leader: MachineId, quorum: &str, all: &str):
            "{leader} now takes every write. A write counts once {quorum} of the {all} have it on disk.";
        next_leader(leader: MachineId): "{leader} is the new leader.";
        next_leader_more(quorum: &str, all: &str): "At least {quorum} of {all} members voted for it.";
        alone: "One machine, so it leads.";
        alone_more: "A write counts as soon as its own disk has it. If the machine fails, nothing takes over.";
        sent: "Your request is on its way.";
        sent_more(quorum: &str, all: &str): "A write counts once {quorum} of {all} members have it on disk.";
        written: "Your write is safe.";
        written_more(members: &str): "{members} have it on disk. That’s a majority, so it survives if the others fail.";
        dropped(member: MachineId): "{member} dropped an entry.";
        dropped_more: "The entry was never committed, and the new leader has another one in its place.";
        stale(member: MachineId): "{member} returned old data.";
        stale_more(revision: i64, newest: i64):
            "It answered from its own copy, at revision {revision}. The newest is {newest}.";
        split: "The network is cut in two.";
        split_more(able: &str, unable: &str):
            "{able} are a majority, so they can write. {unable} can’t.";
        split_nobody(unable: &str): "{unable} are split so that no side has a majority. No client can write.";
        one_down(members: &str, left: &str, all: &str): "{members} is down. {left} of {all} carry on.";
        many_down(members: &str, left: &str, all: &str): "{members} are down. {left} of {all} carry on.";
        down_more: "Writes need a majority, not everyone.";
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

        or: "or";
        try_crash: "crash the leader";
        try_restart(member: MachineId): "restart {member}";
        try_partition: "cut the network in two";
        try_heal: "reconnect the network";
        doors: [
            ("Take the tour", "six stops, two minutes"),
            ("Lessons", "each starts with something that went wrong"),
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
