//! The steps of a run. They say what has happened, and never guess what will.

use crate::present::caption::{Errand, ListChange, Reply};
use engine::base::{ClientId, Index, MachineId, Name, Term};
use figures::words;

words! {
    /// Each step has a title for the trail, a headline, and a longer sentence for a pause.
    pub struct StepWords {
        /// The titles of the actions whose sentences are in `headline/change.rs`.
        down(member: MachineId): "{member} is down";
        stops(member: MachineId): "{member} stops";
        restarts(member: MachineId): "{member} restarts";
        reconnected: "reconnected";
        in_log: "into the log";

        /// The captions of an article's figure, where they differ from the headlines.
        you_send(member: MachineId): "You send your request to {member}.";
        you_ask(Errand; object: &str): {
            Write => "You write {object}.",
            Read => "You ask for {object}.",
            Delete => "You delete {object}.",
            Watch => "You ask to watch {object}.",
            WatchPast => "You ask for every change from revision {object} on.",
            Unwatch => "You stop watching.",
            Compact => "You ask for a compaction at revision {object}.",
            Lease => "You ask for a lease of {object} s.",
            KeepAlive => "You begin to send keepalives.",
            AddMember => "You ask the cluster to add a member.",
            RemoveMember => "You ask the cluster to remove {object}.",
            Promote => "You ask the cluster to give {object} a vote.",
        };
        client_asks(Errand; client: ClientId, object: &str): {
            Write => "c{client} writes {object}.",
            Read => "c{client} asks for {object}.",
            Delete => "c{client} deletes {object}.",
            Watch => "c{client} asks to watch {object}.",
            WatchPast => "c{client} asks for every change from revision {object} on.",
            Unwatch => "c{client} stops watching.",
            Compact => "c{client} asks for a compaction at revision {object}.",
            Lease => "c{client} asks for a lease of {object} s.",
            KeepAlive => "c{client} begins to send keepalives.",
            AddMember => "c{client} asks the cluster to add a member.",
            RemoveMember => "c{client} asks the cluster to remove {object}.",
            Promote => "c{client} asks the cluster to give {object} a vote.",
        };
        listed(ListChange; member: Name): {
            Added => "{member} is now a member, and counts for the majority.",
            AddedLearner => "{member} is now a learner, without a vote.",
            Promoted => "{member} now has a vote.",
            Removed => "{member} is no longer a member.",
        };
        you_get(Reply; value: &str): {
            Ok => "You get your OK.",
            Value => "You get your answer: {value}.",
            Timeout => "No answer comes in time, so you get a timeout.",
            Error => "Your command ends with an error.",
            Held => "Your comparison holds.",
            NotHeld => "Your comparison fails.",
            Other => "You get your answer.",
        };
        client_gets(Reply; client: &str, value: &str): {
            Ok => "{client} gets its OK.",
            Value => "{client} gets its answer: {value}.",
            Timeout => "No answer comes in time, so {client} gets a timeout.",
            Error => "{client}’s command ends with an error.",
            Held => "{client}’s comparison holds.",
            NotHeld => "{client}’s comparison fails.",
            Other => "{client} gets its answer.",
        };
        saved(member: MachineId): "{member} has it on disk, so it can apply it to its store.";
        added_and_sent(member: MachineId): "{member} adds it to its log, and sends copies.";
        added_to_log(member: MachineId): "{member} adds it to its log.";
        applied_to_store(member: MachineId): "{member} applies it to its store.";

        started_alone(): ["start", "A new cluster of 1 member.", "It starts as a follower."];
        started(members: u64): [
            "start", "A new cluster of {members} members.",
            "They all start as followers."];
        stopped(member: MachineId): [
            "{member} is down", "{member} has stopped cleanly.",
            "It has closed its log and its database."];

        // A request.
        sent(member: MachineId, client: ClientId): [
            "sent", "c{client} sends its request to {member}.",
            "A client can talk to any member."];
        no_leader(member: MachineId): [
            "no leader", "{member} knows no leader to ask.",
            "The request can’t go on without one."];
        forwarded(member: MachineId): [
            "to the leader", "{member} passes it on to the leader.",
            "It’s a follower, so it can’t decide this request by itself."];
        discarded_in_handover(member: MachineId): [
            "dropped", "{member} drops it, because it’s handing over.",
            "A leader takes no new entry while its successor catches up and campaigns."];
        discarded_leaderless(member: MachineId): [
            "dropped", "{member} drops it, because it knows no leader.",
            "It has no one to pass the request on to."];
        discarded_for_size(member: MachineId): [
            "dropped", "{member} drops it, because too much is uncommitted.",
            "A leader limits the bytes that wait for a majority."];
        proposed(): [
            "through the log", "It goes through the log, like a write.",
            "Once it’s committed, every member applies it at the same index."];
        appended_alone(member: MachineId, index: Index): [
            "entry {index}", "{member} adds it to its log as entry {index}.",
            "It’s the only voter, so no other member has to confirm the entry."];
        appended(member: MachineId, index: Index): [
            "entry {index}", "{member} adds it to its log as entry {index}.",
            "The leader sends each entry to its followers. It counts once a majority has \
             confirmed it."];
        synced(member: MachineId, index: Index): [
            "in the WAL", "{member} has entry {index} on disk.",
            "The fsync of its WAL has finished, so the entry would survive a crash."];
        committed_alone(member: MachineId, index: Index): [
            "committed", "A majority has it, so it’s committed.",
            "{member} is the only voter, so its own copy of entry {index} is enough."];
        committed(member: MachineId, index: Index): [
            "committed", "A majority has it, so it’s committed.",
            "{member} has counted the confirmations of entry {index}. Followers learn that from \
             its next message."];
        applied_first(member: MachineId, index: Index): [
            "applied", "{member} applies it, so the key gets its value.",
            "It knows that entry {index} is committed. Only now does its store change."];
        applied(member: MachineId, index: Index, revision: i64): [
            "revision {revision}", "{member} applies it as revision {revision}.",
            "It knows that entry {index} is committed. Only now does its store change."];
        applied_unchanged(member: MachineId, index: Index): [
            "applied", "{member} applies entry {index}.",
            "No key changes, so there’s no new revision."];
        flushed(member: MachineId, index: Index): [
            "in the database", "{member} writes its batch to the database.",
            "The file now has everything up to entry {index}."];
        asks_read_index(member: MachineId): [
            "{member} asks", "{member} asks the leader for the read index.",
            "Its own store may be behind. The read index says how far it must have applied."];
        confirming(member: MachineId, index: Index): [
            "still leader?", "{member} checks that it still leads.",
            "It notes {index} as the read index and sends heartbeats. Another leader might have \
             newer writes."];
        confirmed(member: MachineId, index: Index): [
            "a majority: yes", "A majority says yes. The read index is {index}.",
            "So {member} was still the leader when the read began."];
        trusted(member: MachineId, index: Index): [
            "read index {index}", "{member} gives read index {index} without asking.",
            "It doesn’t wait for a round of heartbeats."];
        behind(member: MachineId, index: Index): [
            "waits for {index}", "{member} has to apply entry {index} first.",
            "Its store is behind the read index, so its value might be old."];
        served(member: MachineId, index: Index): [
            "{member} reads", "{member} has applied entry {index}, so it reads.",
            "It has reached the read index, and answers from its own store."];
        served_locally(member: MachineId): [
            "{member} reads", "{member} reads its own store at once.",
            "It asks no other member, so the answer may be old."];
        answered(client: ClientId): [
            "c{client}’s answer", "c{client}’s command has finished.",
            "It’s no longer waiting for the cluster."];
        failed(client: ClientId): [
            "c{client}’s error", "c{client}’s command has ended with an error.",
            "If a write has timed out, it may still be committed."];
        your_answer: "answer";
        your_error: "error";

        // Who leads.
        heartbeat_lost(member: MachineId): [
            "heartbeats lost", "{member}’s heartbeats are lost at the cut.",
            "A member can’t see that a link is cut. It only notices that nothing arrives."];
        timers_run(): [
            "timers run", "No heartbeat comes, so the timers run.",
            "Each follower waits for a random time, so that one of them is usually first."];
        timer_runs(member: MachineId): [
            "timers run", "{member} gets no heartbeat, so its timer runs.",
            "A heartbeat would reset its election timer. If that runs out, a voter tries to \
             become the leader."];
        pre_vote_alone(member: MachineId): [
            "pre-vote", "{member} checks if it could win.",
            "It’s the only voter, so it asks no other member."];
        pre_vote(member: MachineId): [
            "pre-vote", "{member} asks the others if it could win.",
            "This pre-vote is only a trial, so no term changes yet."];
        candidate_alone(member: MachineId, term: Term): [
            "vote", "{member} votes for itself in term {term}.",
            "It’s the only voter, so it asks no other member."];
        could_win(member: MachineId, term: Term): [
            "vote", "{member} could win, so it asks for votes.",
            "It begins term {term} and votes for itself. It needs a majority."];
        candidate(member: MachineId, term: Term): [
            "vote", "{member} asks for votes in term {term}.",
            "It begins term {term} and votes for itself. It needs a majority."];
        newer_log(member: MachineId, candidate: MachineId): [
            "{member} refuses", "{member} refuses {candidate}, because its own log is newer.",
            "This rule keeps a member that lacks a committed entry from winning."];
        voted_for_itself(member: MachineId, candidate: MachineId): [
            "{member} refuses", "{member} refuses {candidate}, because it has voted for itself.",
            "In each term, a member supports only one candidate."];
        voted_for(member: MachineId, candidate: MachineId, other: Name): [
            "{member} refuses", "{member} refuses {candidate}, because it has voted for {other}.",
            "In each term, a member supports only one candidate."];
        has_leader(member: MachineId, candidate: MachineId, leader: Name): [
            "{member} refuses", "{member} refuses {candidate}, because it follows {leader}.",
            "In each term, a member supports only one candidate."];
        later_term(member: MachineId, candidate: MachineId, term: Term): [
            "{member} refuses",
            "{member} refuses {candidate}, because it’s already in term {term}.",
            "The candidate has asked about an earlier term."];
        still_leads(member: MachineId, candidate: MachineId): [
            "{member} ignores it",
            "{member} ignores {candidate}, because it thinks that it still leads.",
            "Until a leader steps down, it ignores candidates. That’s the vote lease."];
        trusts_leader(member: MachineId, candidate: MachineId): [
            "{member} ignores it",
            "{member} ignores {candidate}, because it still counts on the leader.",
            "It only considers a candidate after a whole election timeout without a leader. \
             That’s the vote lease."];
        supported(member: MachineId): [
            "{member} asks too", "{member} has asked too, and a majority says yes.",
            "Several members can try at the same time. It only counts an answer that reaches it."];
        unelected(member: MachineId, reason: &str): [
            "{member} fails", "{member} gets no majority. {reason}",
            "A voter that hears from no leader tries again after each election timeout."];
        unreached: "It reaches too few voters.";
        too_early(voter: MachineId): "{voter} still counts on the leader.";
        too_old(voter: MachineId): "{voter}’s log is newer.";
        too_late(voter: MachineId): "{voter} has already voted.";
        unsupported(voter: MachineId): "{voter} doesn’t support it.";
        elected(member: MachineId): [
            "{member} leads", "{member} is the new leader.",
            "A majority voted for it."];
        stepped_down(member: MachineId): [
            "{member} steps down", "{member} hears no majority, so it steps down.",
            "A leader checks that once in each election timeout. The check is called \
             CheckQuorum."];
        deposed(member: MachineId, term: Term): [
            "{member} steps down", "{member} sees term {term}, so it steps down.",
            "A leader that learns of a higher term becomes a follower."];
        hands_over(member: MachineId): [
            "handover", "{member} tells its successor to campaign.",
            "That member has the whole log, and doesn’t wait for its election timer."];
        reconfigured(member: MachineId, index: Index): [
            "members change", "{member} applies the change of members.",
            "Entry {index} is committed. Each member uses the new list once it has applied that \
             entry."];

        // A member that was away.
        database_loaded(member: MachineId, index: Index): [
            "its database", "{member} loads its keys from its database.",
            "The file has what the entries up to {index} have done. The key index is built from \
             its rows."];
        wal_read(member: MachineId, last: Index, commit: Index): [
            "its WAL", "{member} reads its log from the WAL.",
            "It finds entries up to {last}, and a note that those up to {commit} are committed."];
        reapplied(member: MachineId, index: Index): [
            "applies {index}", "{member} applies what its database lacks.",
            "It knows that entry {index} is committed. The WAL had kept it, so nothing is lost."];
        follows(member: MachineId, leader: MachineId): [
            "{member} hears {leader}", "{member} hears from {leader}, the leader.",
            "Once the leader gets an answer, it sends any entries that are missing."];
        lacks(member: MachineId, index: Index): [
            "{member} lacks {index}", "{member} lacks entry {index}, and says so.",
            "A log can’t have a gap, so the leader has to begin further back."];
        differs(member: MachineId, index: Index): [
            "logs differ", "{member}’s entry {index} isn’t the leader’s.",
            "It rejects what follows. The leader has to go back to where their logs agree."];
        dropped(member: MachineId, index: Index): [
            "{index} is replaced", "{member} replaces its entry {index} with the leader’s.",
            "Where two logs differ, the leader’s wins. The follower drops its own entries from \
             there on."];
        snapshot_sent(member: MachineId, to: MachineId, index: Index): [
            "snapshot", "{member} has sent {to} a snapshot.",
            "{to} needed entries that the leader’s log no longer had. So the leader sent its \
             whole store, up to entry {index}."];
        caught_up(member: MachineId, index: Index): [
            "caught up", "{member} has got the entries that it missed.",
            "The leader sent them, up to entry {index}. From there on, it gets new entries like \
             any follower."];
        installed(member: MachineId, index: Index): [
            "caught up", "{member} has replaced its store with the snapshot.",
            "The leader’s log no longer had the entries that it needed. So it got the whole \
             store, up to entry {index}."];

        // Watchers.
        watching_later(member: MachineId, client: ClientId, start: i64): [
            "watching", "{member} has a watcher for c{client}.",
            "It’s synced, but it gets no change before revision {start}."];
        watching(member: MachineId, client: ClientId): [
            "watching", "{member} has a watcher for c{client}.",
            "It’s synced, so it gets each change as soon as {member} applies it."];
        unsynced(client: ClientId, start: i64): [
            "unsynced", "c{client}’s watcher starts in the past.",
            "It wants the changes from revision {start} on. Every 100 ms, a loop reads the \
             history for such watchers."];
        sends_missed(member: MachineId, client: ClientId): [
            "catches up", "{member} sends c{client} what it has missed.",
            "It has read those changes from its history."];
        notified(member: MachineId, client: ClientId): [
            "event", "{member} tells c{client}’s watcher of a change.",
            "A watcher only hears of what its own member has applied."];
        received(member: MachineId, client: ClientId): [
            "c{client} has it", "The changes reach c{client}.",
            "They come from {member}, in the order of their revisions."];
        watcher_cancelled(client: ClientId, revision: i64): [
            "cancelled", "c{client}’s watcher was cancelled.",
            "It needed the history before revision {revision}, which a compaction has removed. \
             Its client has to read the keys again."];
        /// Those headlines for your own watcher.
        watching_for_you(member: MachineId): "{member} has a watcher for you.";
        yours_unsynced: "Your watcher starts in the past.";
        sends_you_missed(member: MachineId): "{member} sends you what you’ve missed.";
        yours_notified(member: MachineId): "{member} tells your watcher of a change.";
        you_have_it: "you have it";
        you_received: "The changes reach you.";
        yours_cancelled: "Your watcher was cancelled.";
        watch_lost(member: MachineId, client: ClientId): [
            "watch breaks", "c{client}’s watch has lost its connection to {member}.",
            "Its client remembers how far it has come. It tries again, and waits longer after \
             each failure."];
        watch_resumed(member: MachineId, client: ClientId, start: i64): [
            "watch resumes", "c{client}’s watch has resumed at {member}.",
            "Its client connected again and asked for all changes from revision {start} on."];
        victim(member: MachineId): [
            "victim", "A watcher at {member} is a victim.",
            "Its client doesn’t keep up, so its events are kept for later."];

        // Leases and storage.
        lease_renewed(member: MachineId): [
            "kept alive", "{member} gives a lease its whole time again.",
            "A keepalive doesn’t go through the log."];
        lease_expired(member: MachineId): [
            "lease expires", "A lease has expired.",
            "Its time ran out at {member}. Only a revocation through the log deletes its keys."];
        lease_removed(member: MachineId): [
            "revoked", "{member} removes the lease.",
            "Its revocation is committed. It had no keys."];
        lease_revoked(member: MachineId): [
            "revoked", "{member} deletes the lease and its keys.",
            "Its revocation is committed, so every member deletes them at the same revision."];
        leases_restarted(member: MachineId): [
            "leases restart", "{member} is the new leader, and the lease starts again.",
            "Only a leader counts the time of leases."];
        compacted(member: MachineId, revision: i64): [
            "compacted", "{member} drops the history before revision {revision}.",
            "Each key keeps the value that it had at that revision, and all later ones."];
        segment_cut(member: MachineId): [
            "new segment", "A WAL segment is full.",
            "{member} has started a new one. The WAL comes in segments so that old ones can be \
             deleted."];
        pages_copied(member: MachineId): [
            "pages copied", "{member} copies the pages that change.",
            "The old tree stays as it is."];
        meta_switched(txid: u64): [
            "switched", "A meta page points to the new tree.",
            "Transaction {txid} is now the database."];
        defragmenting(member: MachineId): [
            "copying", "{member} begins to defragment its file.",
            "It applies no entries meanwhile."];
        defragmented(member: MachineId): [
            "new file", "{member} has copied its rows to a new file.",
            "The free pages weren’t copied."];
        violated(name: &str, means: &str): [
            "rule broken", "A rule is broken.",
            "The rule “{name}” says: {means}"];
    }
}
