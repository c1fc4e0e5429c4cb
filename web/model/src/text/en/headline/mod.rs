//! The headline above the cluster, and what to do next.

pub mod change;
pub mod outcome;
pub mod refusal;

use engine::{
    base::{MachineId, Term},
    etcd::server::AlarmType,
    sim::MomentId,
};
use figures::{text::Span, words};

words! {
    /// The headline above the cluster, and what to do next.
    pub struct HeadlineWords {
        /// The first screen.
        welcome: "Watch etcd work.";
        why_etcd: "Kubernetes keeps everything in etcd. This is a working copy, tested against real servers. Try to break it.";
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
        why: "why?";
        what_happened: "what happened here?";

        past: "You’re looking at the past.";
        past_more(later: u32): {
            1 => "{later} moment came later.",
            _ => "{later} moments came later.",
        };
        deposed(leader: MachineId): "{leader} was deposed although it had a majority.";
        deposed_more(by: MachineId, term: Term):
            "{by} sent it a message with a higher term, {term}. That made it step down.";
        full: "The recording is full.";
        full_more(moments: MomentId): "It holds {moments} moments. Go back, or start a new cluster.";
        clusters(count: &str): "There are {count} separate clusters now.";
        first_cluster(members: &str): "One runs on {members}";
        next_cluster(members: &str): ", another on {members}";
        clusters_more(list: &str): "{list}. Each has its own log and its own data.";
        clusters_broken(list: &str, rule: &str): "{list}. The rule “{rule}” is broken.";
        joint: "The membership is changing.";
        joint_more(old: &str, new: &str):
            "A decision needs two majorities now: of the old voters ({old}) and of the new \
                ones ({new}).";
        none_runs: "No voting member is running.";
        none_runs_more: "It takes a majority of them to elect a leader or to write.";
        one_runs(all: &str): "Only one of {all} voters is running.";
        too_few(running: &str, all: &str): "Only {running} of {all} voters are running.";
        too_few_more(quorum: &str): "It takes {quorum} to elect a leader or to write.";
        no_majority: "No voter reaches a majority.";
        no_majority_more(quorum: &str, all: &str):
            "It takes {quorum} of {all} voters, linked in both directions, to elect a leader \
                or to write.";
        asks(member: MachineId): "{member} asks for votes.";
        asks_more(quorum: &str, all: &str): "To lead, it needs {quorum} of {all} votes, counting its own.";
        no_leader_yet(all: &str): "{all} machines, and no leader yet.";
        no_leader_yet_more: "Each one waits for a random time. The first whose timer runs out asks the others for votes.";
        no_leader: "There’s no leader now.";
        no_leader_more: "An election begins when a voter’s election timer runs out.";
        paused(leader: MachineId): "{leader}, the leader, is paused.";
        stranded(leader: MachineId): "{leader} has lost its majority.";
        stranded_more: "It still thinks that it leads, but it can’t commit a new write.";
        first_leader(all: &str): "{all} machines have just elected a leader.";
        first_leader_more(leader: MachineId): "The others pass writes on to {leader}.";
        handed_over(from: MachineId, leader: MachineId): "{from} has handed over to {leader}.";
        handed_over_more(leader: MachineId):
            "It told {leader} to start an election at once, so no election timer had to run \
                out.";
        alone: "One voter, so it leads.";
        alone_more: "It’s a majority by itself, and there’s no other voter to take over.";
        elects_itself(member: MachineId): "{member} is electing itself.";
        dropped_yours: "Your write was dropped.";
        dropped_yours_more(command: &str, member: MachineId):
            "`{command}` was never committed, so {member} has replaced it with a newer leader’s entries.";
        dropped_earlier: "Your earlier write was dropped.";
        dropped_earlier_more(command: &str, member: MachineId):
            "That try of `{command}` was never committed, so {member} has replaced it. A later \
                write has its own result.";
        died(member: MachineId): "{member} has stopped by itself.";
        died_more(error: &str): "Its process ended with `{error}`.";
        left(member: MachineId): "{member} was removed and has shut down.";
        left_more: "It learned that it no longer belongs to the cluster.";
        power_failed: "Its power failed at the point that you chose.";
        lease_restarted_more:
            "Only the old leader knew the time that was left. So every lease got its whole \
                TTL, plus one election timeout.";
        lease_checkpoint_more:
            "Each lease got its TTL, or what was left at its last checkpoint, plus one \
                election timeout.";
        uncounted_lease: "Without a leader, no member times the leases.";
        split_vote: "The vote is split.";
        has_votes(votes: usize, candidate: &str): {
            1 => "{candidate} only has its own vote.",
            _ => "{candidate} has {votes} votes.",
        };
        have_votes(votes: usize, candidates: &str): {
            1 => "{candidates} only have their own votes.",
            _ => "{candidates} have {votes} votes each.",
        };
        split_vote_more(quorum: usize, term: Term):
            "So no candidate can get {quorum} votes in term {term}. Another try needs a new term.";
        two_leaders: "Two members think that they lead.";
        two_leaders_more(leader: MachineId, term: Term, old: MachineId):
            "{leader} is the new leader, of term {term}. {old} hasn’t heard of that, but without a majority it can’t \
                commit.";
        unheard_leader(member: MachineId, leader: MachineId):
            "{member} doesn’t hear {leader}, the leader, so it misses new writes. {leader} still has its majority.";
        ignored_behind_link(member: MachineId, leader: MachineId):
            "{member} doesn’t hear {leader}, so it misses new writes and asks for votes. The \
                vote lease tells members that still hear {leader} to ignore that.";
        unheard_follower(member: MachineId, leader: MachineId):
            "{leader}, the leader, doesn’t hear {member}, so {member} can’t pass requests on \
                to it. {leader} still has its majority.";
        between_followers(leader: MachineId):
            "Entries and heartbeats don’t take that link, because they come from {leader}, the \
                leader.";
        client_link:
            "A client’s links carry its requests and answers, but none of Raft’s messages.";
        one_paused(member: &str): "{member} is frozen.";
        many_paused(members: &str): "{members} are frozen.";
        awaited(member: MachineId): "{member} is added, but hasn’t started.";
        awaited_more: "Adding a member only changes the list. Its machine has to be started separately.";
        /// Joins two sentences.
        then(first: &str, second: &str): "{first} {second}";
        cut_in_two: "The network is cut in two.";
        split: "The network is cut into parts.";
        split_led(most: &str, rest: &str):
            "{most} are a majority with a leader. {rest} can’t write.";
        split_leaderless(most: &str, rest: &str):
            "{most} are a majority, but they need a leader before they can write. {rest} can’t \
                write.";
        asks_in_vain(term: Term):
            "It asks for votes in vain. With PreVote it’s only a trial, so its term stays at \
                {term}.";
        campaigns_in_vain(term: Term):
            "It asks for votes in vain. Without PreVote, each try raises its term, now \
                {term}.";
        one_down(member: &str): "{member} is down.";
        many_down(members: &str): "{members} are down.";
        down_more(running: &str, all: &str):
            "{running} of {all} voters are running. Writes need a majority, not everyone.";
        alarm(AlarmType): {
            NoSpace => (
                "The NOSPACE alarm is on.",
                "etcd raises it to stop puts when a database reaches its quota."
            ),
            Corrupt => (
                "The CORRUPT alarm is on.",
                "etcd raises it to stop changes when the members’ hashes differ."
            ),
        };
        leads(leader: MachineId): "{leader} is the leader.";
        leads_more:
            "Each heartbeat that reaches a follower resets that follower’s election timer.";
        /// While two runs are compared.
        two_runs: "Two runs, side by side.";
        runs_differ(at: Span): "The two runs first differ at {at}.";
        your_run(headline: &str): "In your run: {headline}";

        try_restart(member: MachineId): "Restart {member}";
        try_start(member: MachineId): "Start {member}";
        skip_health_interval: "Skip five seconds and try again";
        without_lease: "Switch off the vote lease and try again";
        after_heartbeat: "Try again right after a heartbeat";
        read_behind(member: MachineId): "Reconnect {member} during a linearizable read";
        catch_up: "Let it catch up";
        stop_reading(client: u64): "Stop c{client} from reading";
        fill_buffer(client: u64): "Write until c{client}’s buffer is full";
        read_again(client: u64): "Let c{client} read again";
        fill_segment: "Write until the segment is full";
        next_election: "Skip to their next try";
        next_timeout(member: MachineId): "Skip until {member}’s election timer runs out";
        crash_counter: "Crash the leader, which counts the lease";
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
