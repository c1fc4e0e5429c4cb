//! The words of the picture of programs.

use crate::{text::Span, words};
use engine::{base::MachineId, sim::ClientId};

words! {
    /// Clients, what they believe, and etcd as one store.
    pub struct ProgramsWords {
        name: "Programs";
        purpose: "What clients do and believe";
        no_beliefs: "To its clients, etcd is one store.";
        agree: "What the programs believe is true.";
        mistaken(client: ClientId): "What c{client} believes isn’t true.";
        see_queue: "See the queue";

        program(letter: &str): "Program {letter}";
        you: "that’s you";
        frozen: "frozen";
        slower(by: Span): "{by} slower";
        wrong: "wrong";
        wrong_for(seconds: &str): "wrong for {seconds} s";
        more_clients(count: usize): "+{count} more";
        quoted(belief: &str): "“{belief}”";
        /// The last thing that a client did or heard.
        idle: "idle";
        stopped: "stopped";
        waiting: "waiting for etcd";
        watching: "watching";
        renewing: "renewing a lease";
        sent(sent: u64, all: u64): "{sent} of {all} sent";
        created(key: &str): "created {key}";
        wrote(key: &str, value: &str): "wrote {key} = {value}";
        read(value: &str): "read {value}";
        found(count: u64): { 0 => "found no key", 1 => "found {count} key", _ => "found {count} keys" };
        answered: "got its answer";
        refused: "its comparison failed";
        timed_out: "timed out";
        failed: "got an error";
        heard(key: &str, value: &str): "heard {key} = {value}";
        heard_delete(key: &str): "heard that {key} is gone";
        watch_ended: "its watch was cancelled";
        watch_over: "its watch has ended";
        no_watch: "no watch";
        plan(read: u64, next: u64): "read {read}, will write {next}";
        if_missing(key: &str): "if {key} is missing: put";
        if_unchanged(key: &str, revision: i64): "if {key} is still at {revision}: put";

        /// On a wire.
        watch: "watch";
        cut_off: "cut off";
        is_missing: "missing?";
        still(revision: i64): "still {revision}?";
        yes: "yes";
        no: "no";
        not_written: "refused";
        is_deleted(key: &str): "{key} deleted";
        deleted: "deleted";
        compacted: "compacted";
        compacted_up_to(revision: i64): "compacted at {revision}";

        open_ring: "See etcd’s members";
        members(count: usize): { 1 => "{count} member", _ => "{count} members, all up" };
        leader(member: &str): "{member} leads";
        old_copy(member: MachineId): "{member}’s old copy";
        state(facts: &str): "etcd: {facts}";
        no_majority: "no majority";
        out_of_reach(members: &str): "{members} out of reach";
        no_member: "no member is running";
        key_of(client: ClientId): "c{client}’s key";
        holds: ["holds the lock", "holds it"];
        leads: ["has won", "won"];
        waits: "waits";
        gone: "gone";
        seconds(seconds: &str): "{seconds} s";
        expired: "lease ran out";
        revoked: "lease revoked";

        compaction: "compaction";
        killed(client: ClientId): "c{client} is stopped";
        key_columns: ["key", "value", "revision", "lease"];
        about: "Beside each client is its copy of a key, or what it believes. Click a client to pause it or cut it off.";
        program_columns: ["client", "command", "belief, or copy", "state"];
        holdings: "What each holds now";
        beliefs: "What each believed";
        believes: "believes";
        copy: "copy";
        copy_of(revision: i64): "copy of {revision}";
        is_behind(held: i64, found: i64): "the copy is of {held}, but etcd has {found}";
        was_current(held: i64): "its read found {held} too";
        create: "create";
        update: "update";
        write_if(revision: i64): "write if still {revision}?";
        renews: "renews";
        watches_key(client: ClientId): "watches c{client}’s key";
        down: "down";
        lease_ends(client: ClientId): "c{client}’s lease ends";
        has_lock: "lock";
        is_leader: "leader";
        is_registered: "registered";
    }
}
