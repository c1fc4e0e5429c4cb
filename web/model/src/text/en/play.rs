//! Playing without typing: the composer, the handles, what a click explains, and what to try next.

use crate::{
    present::{experiment::Experiment, offers::OfferKind},
    state::lab::composer::LeaseRequest,
};
use figures::{
    gesture::{Verb, pointed::Form},
    words,
};

words! {
    /// An experiment has room for one line.
    pub struct PlayWords {
        composer: "Put a request together";
        compose: "Choose a request";
        verb(Verb): {
            Put => "put",
            Get => "get",
            Delete => "del",
            Txn => "txn",
            Watch => "watch",
            Lease => "lease",
            Compact => "compact",
        };
        more_verbs: "More requests";
        key: "Key";
        new_key: "A new key";
        member: "Member";
        /// Between the key and the member.
        at: "at";
        times(n: u32): { 1 => "once", _ => "{n} times" };
        linearizable_note: "This read is linearizable, so a majority must first confirm the leader.";
        serializable_note: "The member answers from its own store, so the value may be old.";
        leaderless_note: "No leader has a majority right now, so a write may get lost.";
        login_note: "Authentication is on, so add --user=NAME:PASSWORD.";
        watch_note: "Run starts another client that watches the key and prints each change.";
        grant_note: "Step 1 of 2: Run grants a lease, a timer that deletes its keys when it runs out.";
        attach_note: "Step 2 of 2: Run puts the key with that lease. When the lease runs out, the key is deleted.";
        compact_note: "Run confirms it. Each key keeps its value.";
        removes(n: usize, names: &str): {
            0 => "This would remove no change.",
            1 => "This would remove one change: {names}",
            _ => "This would remove {n} changes: {names}",
        };
        removes_old(revision: i64): "This would remove all that was overwritten or deleted by revision {revision}.";
        compacted_already(revision: i64): "Revisions before {revision} can’t be read any more.";

        look_inside: "Look inside";
        send_here: "Send requests here";
        send_anywhere: "Send requests to any member";
        read_here: "Read here";
        watch_from_here: "Watch from here";
        compact_to_here: "Compact up to here…";
        other_side: "Take it to the other side";

        form(Form): {
            Entry => "An entry is one step in the log that the members agree on.",
            Record => "A WAL record is an entry’s copy on disk.",
            Revision => "A revision numbers one change of the whole store.",
            Change => "The key index notes each change of a key: its revision for a put, a cross for a delete.",
            Generation => "A generation is a key’s life from its first put to its delete.",
            Value => "This is the key’s newest value at this member.",
            Row => "A row holds one change of a key, filed by its revision.",
            Event => "An event tells a watcher about one change.",
            Watcher => "A watcher gets the changes of its keys in order.",
            Lease => "When a lease runs out, its keys are deleted.",
        };
        of_entry(index: u64, term: u64): "Index {index}, term {term}.";
        of_revision(revision: i64, index: u64): "Entry {index} made revision {revision}:";
        has_heard(client: u64, revision: i64): "c{client} has all of them up to revision {revision}.";
        not_reading(client: u64): "c{client} isn’t reading, so new events have to wait.";
        seconds_left(seconds: i64): "This one has {seconds} s left.";
        stop_reading: "Stop reading";
        read_on: "Read again";
        renew: "Keep it alive";
        stop_renewing: "Stop renewing";
        story: "See its story";
        held: "Time holds until you choose, or send a request.";
        see_what_happens: "See what happens";
        write_at_cut_leader: "Write at the cut-off leader";

        to_election: "Skip to the election";
        to_timeout: "Skip to the timeout";
        to_expiry: "Skip to the expiry";
        to_reconnection: "Skip to the watch’s retry";
        undo: "Undo";
        experiment(Experiment): {
            WriteInMinority => "Write at the cut-off leader",
            WriteInMajority => "Write on the majority’s side",
            ReadInMinority => "Read linearizably in the minority",
            ReadSerializably => "Read serializably in the minority",
            ReadInMajority => "Read on the majority’s side",
            WriteWithout => "Write while a member is down",
            Overwrite => "Give the key another value",
            Delete => "Delete the key",
            Recreate => "Create the key again",
            WatchPast => "Watch the key from the past",
            Grant => "Grant a lease",
            Attach => "Put the key with the lease",
            Compact => "See what a compaction removes",
        };
        detour: "You’re on a detour.";
        what_if: "What if:";
        own_action: "Your last action";
        back_to_step: "Return (PageDown)";
        options: "Options";
        now: "newest";
        compacted(revision: &str): "{revision} (compacted)";
        from_now: "from now";
        prefix: "prefix";
        lease_named(name: &str): "lease {name}";
        new_lease: "new lease";
        lease_request(LeaseRequest): {
            KeepAlive => "keep alive",
            TimeToLive => "time left",
            Revoke => "revoke",
        };
        if_missing: "if it’s missing";
        if_unchanged: "if it’s unchanged";
        race: "two clients race";
        unchanged_note: "Run it twice. The first write changes the key, so the second one fails.";
        offer(OfferKind): {
            Write => "Write",
            Restart => "Restart it",
            SlowFollower => "Slow a follower",
            FastFollower => "Speed it up again",
            HandOver => "Hand over",
            TakeOver => "Let it lead",
            CrashLeader => "Crash the leader",
            FillSegment => "Fill a segment",
            Snapshot => "Take a snapshot",
            PowerCut => "Cut the power",
            FlipBit => "Flip a bit",
            FlipBack => "Flip it back",
            Delete => "Delete the key",
            Recreate => "Create it again",
            Compact => "Compact",
            FillPages => "Fill pages",
            Defragment => "Defragment",
            Watch => "Add a watcher",
            WatchPast => "Watch the past",
            StopReading => "Stop reading",
            FillQueue => "Fill its queue",
            ReadAgain => "Read again",
            Grant => "Grant a lease",
            Attach => "Add a key",
            LetTimePass => "Let it run",
            KeepAlive => "Keep it alive",
            Revoke => "Revoke it",
            SkipToEnd => "Skip to its end",
            Race => "Let two clients race for a lock",
            RaceAgain => "Delete the lock, and race again",
        };
        other_member: "Another member";
    }
}
