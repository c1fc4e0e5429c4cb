//! The words of the picture of programs.

use crate::{text::Span, words};
use engine::{base::MachineId, etcd::etcdctl::example::Recipe, sim::ClientId};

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
        slower(by: Span): "{by} slower";
        wrong: "wrong";
        more_clients(count: usize): "+{count} more";
        quoted(belief: &str): "“{belief}”";
        sent(sent: u64, all: u64): "{sent} of {all} sent";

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
        old_copy(member: MachineId): "{member}’s old copy";
        no_majority: "no majority";
        no_member: "no member is running";
        key_of(client: ClientId): "c{client}’s key";
        holds: ["holds the lock", "holds it"];
        leads: ["has won", "won"];
        waits: "waits";
        gone: "gone";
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
        copy_of(revision: i64): "copy of rev. {revision}";
        is_behind(held: i64, found: i64): "the copy is of revision {held}, but etcd has {found}";
        was_current(held: i64): "the copy matched revision {held}";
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
        /// What the wrong version does and what the right one does, without saying which is which.
        behaviour(Recipe): {
            Discovery => ("It registers once, and keeps renewing that lease.", "It registers again whenever its lease is lost."),
            Cache => ("If its watch ends, it watches again from where it stopped.", "If its watch ends, it reads all its keys again."),
            Election => ("Once it’s elected, it keeps leading until it’s shut down.", "It stops leading when it can’t renew its lease."),
            Lock => ("Once it has the lock, it writes.", "It only writes if etcd still has its lock."),
            Queue => ("It deletes a job, and does it.", "It only does a job if its own delete came first."),
            Transfer => ("It reads both keys, and then writes them.", "It only writes if neither key has changed."),
        };
    }
}
