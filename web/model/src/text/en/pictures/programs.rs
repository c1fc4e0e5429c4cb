//! The words of the picture of programs.

use crate::present::pictures::programs::actions::{ClientAction, Work};
use engine::{base::MachineId, etcd::etcdctl::example::Recipe, sim::ClientId};
use figures::{text::Span, words};

words! {
    /// Clients, what they believe, and etcd as one store.
    pub struct ProgramsWords {
        name: "Programs";
        purpose: "What clients do and believe";
        about: "A card has its client’s belief, or what it did last. Click it to pause the client or cut it off.";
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

        /// On a cable.
        watch: "watch";
        keep_alive: "keep alive";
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
        down(members: &str): "{members} down";
        out_of_reach(members: &str): "{members} out of reach";
        no_member: "no member is running";
        resource_version: ["Kubernetes calls an object’s last revision its resourceVersion.", "The last one is its resourceVersion."];
        key_of(client: ClientId): "c{client}’s key";
        holds: ["holds the lock", "holds it"];
        leads: ["has won", "won"];
        waits: "waits";
        gone: "gone";
        seconds(seconds: &str): "{seconds} s";
        expired_at(seconds: &str): "its lease ran out at {seconds} s";
        expired: "lease ran out";
        revoked_at(seconds: &str): "its lease was revoked at {seconds} s";
        revoked: "lease revoked";

        chart: "Who believed what";
        lease_ended: "a lease ends";
        compaction: "compaction";
        killed(client: ClientId): "c{client} is stopped";
        program_columns: ["client", "command", "belief, or last action", "state"];
        key_columns: ["key", "value", "revision", "lease"];

        add_client: "Add a client that";
        work(Work): { Writes => "writes", Reads => "reads", Watch => "watches", Lock => "takes a lock", Service => "registers a service" };
        action(ClientAction): {
            Pause => "Pause",
            Resume => "Resume",
            SlowDown => "Slow down",
            SpeedUp => "Normal speed",
            CutOff => "Cut off",
            Reconnect => "Reconnect",
        };
        compare: "Compare two versions of";
        whole_code: "See the whole Go code";
        recipe(Recipe): {
            Discovery => "Discovery",
            Cache => "Cache",
            Election => "Election",
            Lock => "Lock",
            Queue => "Queue",
            Transfer => "Transfer",
        };
        /// Beside the wrong version, and beside the right one.
        verdict(Recipe): {
            Discovery => ("wrong: it registers once", "right: it registers again"),
            Cache => ("wrong: it lists once", "right: it lists again"),
            Election => ("wrong: it ignores its session", "right: it stops with its session"),
            Lock => ("wrong: it trusts its lock", "right: etcd checks its lock"),
            Queue => ("wrong: it only deletes", "right: it claims the job"),
            Transfer => ("wrong: it doesn’t compare", "right: it compares and retries"),
        };
        /// What the wrong version does and what the right one does, without saying which is which.
        behaviour(Recipe): {
            Discovery => ("It registers once, and keeps renewing that lease.", "It registers again whenever its lease is lost."),
            Cache => ("If its watch ends, it watches again from where it stopped.", "If its watch ends, it reads all its keys again."),
            Election => ("Once it’s elected, it keeps leading until it’s shut down.", "It stops leading when it can’t renew its lease."),
            Lock => ("Once it has the lock, it writes.", "It only writes if etcd still has its lock."),
            Queue => ("It deletes a job, and does it.", "It only does a job if its own delete came first."),
            Transfer => ("It reads both keys, and then writes them.", "It only writes if neither key has changed."),
        };
        caller: "It calls the services that it finds.";
        fault(Recipe): {
            Discovery => "Cut c2 off for 8 s",
            Cache => "Cut c2 off, and compact",
            Election => "Cut c2 off for 9 s",
            Lock => "Pause a holder for 8 s",
            Queue => "Start two workers at once",
            Transfer => "Start two transfers at once",
        };
    }
}
