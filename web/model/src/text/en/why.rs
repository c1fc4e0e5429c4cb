//! What happened at a moment, and what is still pending, in English.

use engine::{
    base::{MachineId, Name},
    sim::Loss,
};
use figures::{text::Exact, words};

words! {
    /// The Why panel.
    pub struct WhyWords {
        when(at: Exact, moment: u32): "{at} · moment {moment}";
        no_decision: "No decision was made at this moment. “Previous decision” takes you to the last one.";
        compared: "Compared values";
        log: "In etcd’s log";
        /// After a log line of level debug.
        quiet: "Only with --log-level=debug, so not in a production log.";
        sources: "Read more";
        causes: "Why it happened, back to the first cause";
        no_cause: "Nothing came before this. The run starts here.";
        // a cause: what happened, and what was decided then
        led_to(happened: &str, decided: &str): "{happened} {decided}.";
        /// A cause that is an absence. Its moment is that of the last message.
        silence(member: MachineId, of: MachineId): "The last message that {member} got from {of}.";
        skipped(n: usize): { 1 => "{n} more step like these", _ => "{n} more steps like these" };
        previous: "previous decision";
        next: "next decision";
        previous_of(member: MachineId): "{member}: previous decision";
        next_of(member: MachineId): "{member}: next";
        everybody: "all members";
        /// The rules behind headlines.
        majority: "To elect a leader or to commit a write, a majority of the voting members must run and reach each other. \
            Any two majorities share a member, so two sides can never both decide.";
        joint: "The old members and the new ones could each form a majority of their own. So while they change, both must agree.";
        clusters: "A restore or --force-new-cluster starts a new cluster, with its own leader and majority. \
            etcd can’t merge their data. Stop one cluster, and add its machines to the other with empty disks.";
        election: "A member that hears no leader for its election timeout asks for votes. It leads once a majority has voted for it.";
        write: "A write is committed once a majority has it on disk. A new leader needs a majority’s votes, and no member \
            votes for a log that’s behind its own. So a committed write stays.";
        read: "A leader may have been replaced without noticing. So it asks a majority first, and the member answers once it \
            has applied everything that was committed by then.";
        stale: "A serializable read doesn’t ask the leader. The member answers from its own store, however far behind that is.";
        watch:
            "A synced watcher gets each change while its member applies it. One that’s behind is unsynced and reads the \
                history. One whose buffer is full is a victim, so that it holds up no write.";
        waits: "A client waits until a member answers, or until its own timeout is over.";
    }
}

words! {
    /// What happened at a moment.
    pub struct EventWords {
        start: "The cluster starts, and so does every member.";
        tick(member: MachineId): "The clock of {member} ticks.";
        timer(member: MachineId): "A timer of {member} runs out.";
        boot(member: MachineId): "The next process starts on {member}.";
        deliver(to: &str, kind: &str, from: &str): "{to} receives {kind} from {from}.";
        lost(kind: &str, from: &str, to: &str, why: &str): "Lost on the way from {from} to {to}: {kind} ({why}).";
        loss(Loss): {
            Cut => "the link is cut",
            Chance => "by chance; TCP would send it again",
            Down => "no process is running there",
            OtherCluster => "the member there belongs to another cluster",
            Dropped => "a command dropped it; TCP would send it again"
        };
        unreachable(member: MachineId, peer: Name): "{member} notices that it can’t reach {peer}.";
        snapshot_arrived(member: MachineId, peer: Name): "{member} learns that its snapshot is safe at {peer}.";
        snapshot_lost(member: MachineId, peer: Name):
            "{member} learns that its snapshot didn’t reach {peer}.";
        disk_done(member: MachineId): "The disk of {member} reports that its fsync is done.";
        database_done(member: MachineId): "The data that {member} wrote to its database is safe on disk.";
        timeout(client: &str): "{client} gives up waiting.";
        dial(client: &str, member: MachineId): "{client} tries to connect to {member} again.";
        load(client: &str): "{client} sends its next request.";
        wake(client: &str): "{client} continues with its work.";
        retry(client: &str): "{client} sends its request again, to its next endpoint.";
        act(command: &str): "Command: {command}";
        request: "a request";
        reply: "an answer";
        push: "a message of a stream";
        refused: "a refused connection";
        gone: "a notice that it was removed";
        connect: "a request to connect";
        connected: "a confirmed connection";
        connection_refused: "a refused connection";
        closed: "the end of a connection";
        window: "a notice that it can send again";
        cancel: "a cancelled request";
    }
}
