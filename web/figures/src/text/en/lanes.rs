//! The lanes: their tools, their labels, the chosen message and the tables.

use crate::{text::Exact, words};
use engine::{lab::insight::spans::MemberState, sim::MomentId};

words! {
    /// What the ring also says is in its group.
    pub struct LanesWords {
        title: "Lanes: who sent what to whom, and when";
        /// On the button that shows the diagram.
        show: "Lanes";
        zoom_in: "Zoom in";
        zoom_out: "Zoom out";
        earlier: "Earlier";
        later: "Later";

        state(MemberState): {
            Leader => "leader",
            Follower => "follower",
            PreCandidate => "pre-candidate",
            Candidate => "candidate",
            Learner => "learner",
            Crashed => "crashed",
            Removed => "removed",
        };

        arrived(at: Exact): "arrived at {at}";
        lost(at: Exact, why: &str): "lost at {at}: {why}";
        flying(due: Exact): "on its way, due at {due}";
        held: "held back on its link";
        /// The messages between clients and members.
        request: "request";
        reply: "answer";
        push: "message of a stream";
        refused: "connection refused";
        gone: "you were removed";
        connect: "a new connection";
        connected: "connected";
        connection_refused: "connection refused";
        closed: "connection closed";
        window: "can receive again";
        cancel: "cancelled";

        detail: "The chosen message";
        sent: "Sent";
        end: "Then";
        took(time: &str): "{time} on the way";
        cause: "Because";
        go(moment: MomentId): "Go to moment {moment}";
        decided: "What the receiver decided";
        decided_nothing: "No decision was made then.";
        close: "Deselect";


        table_messages: "Messages";
        table_roles: "Roles and terms";
        table_requests: "Requests";
        table_faults: "Faults";
        table_more(n: usize): "Only the first {n} are listed. Zoom in to see the rest.";
        none: "None in this time span.";
        columns_message: ["Message", "From", "To", "Sent", "Then", "Term"];
        columns_role: ["Member", "Role", "Term", "From", "To"];
        columns_request: ["Client", "Request", "From", "To", "Outcome"];
        columns_wait: ["Member", "What it does", "From", "To"];
        columns_fault: ["Fault", "From", "To"];
        waits: "waiting";
        answered: "answered";
        failed: "failed";
        keeps_running: "ongoing";
        /// On arrows.
        connects: "connects";
        hint: "The left and right arrows go from message to message. Plus and minus zoom.";
        hidden_clients(n: usize): "Clients without a lane: {n}.";
        others: "other messages";
        whole_run: "The whole run";
        start: "The first election";
        kinds_of_read: "Kinds of read";
        partition: "The partition";
        you_waited(time: &str): "you wait {time}";
        you_wait: "you’re waiting";
        gave_up(time: &str): "fails after {time}";
        stream: "its stream is open";
        stream_ended(time: &str): "its stream ends after {time}";
        serializable: "serializable";
        linearizable: "linearizable";
        through_log: "through the log";
        cut: "the network is cut";
        leads(term: u64): "leader of term {term}";
        pre_vote: "pre-vote";
        vote: "vote";
        down: "isn’t running";
        steps_down: "steps down";
        own_store: "reads its own store, and asks no other member";
        replaced(what: &str): "{what} is replaced";
        for_leader: "waits for a leader";
        for_round: "waits for the next round";
        for_read_index: "waits for the read index";
        for_first_commit: "waits for its first commit";
        for_confirmation(index: u64): "notes {index}, and waits for a majority";
        for_copies(index: u64): "waits until a majority has entry {index}";
        for_majority: "waits for a majority";
        for_entry(index: u64): "waits for entry {index}";
        for_commit: "waits for the commit";
        for_disk(time: &str): "waits for its own disk: the fsync takes {time}";
        proposal: "forwards it";
        proposal_short: "proposal";
        entry(index: u64): "entry {index}";
        entries(first: u64, last: u64): "entries {first}–{last}";
        committed(index: u64): "{index} is committed";
        probe(index: u64): "do you have my {index}?";
        how_far: "what’s committed?";
        fields: "Fields";
        table_waits: "Waits";
        value: "value";
        settled(value: &str): "by now, the value has become {value}";
        stale(value: &str): "begins later, but gets {value}";
        time_order: "time, in the order of requests and answers →";
        compare_serializable: "Compare with a serializable read";
        compare_linearizable: "Compare with a linearizable read";
        for_disk_short: "waits for its disk";
        choose(title: &str): "{title}: choose another action";
        operations: "Each client’s operations over time";
        its_own(member: &str, what: &str): "{member}’s {what}";
        thinned: "Zoom in to see every message.";
        sample: "One of its requests.";
        too_late: "later answers aren’t needed";
        no_majority: "no majority yet";
        passes(time: &str): "{time} skipped";
        votes(n: usize): { 1 => "gets a vote", _ => "gets {n} votes" };
        has_it(member: &str): "{member} has it";
        latest: "Follow the playhead";
        unanswered: "no answer";
    }
}
