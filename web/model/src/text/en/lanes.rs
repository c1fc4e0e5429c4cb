//! The space-time diagram: its tools, legend, tables and file.

use crate::{text::Exact, words};
use engine::{lab::insight::spans::MemberState, sim::MomentId};

words! {
    /// The space-time diagram.
    pub struct LanesWords {
        title: "Lanes: who sent what to whom, and when";
        /// On the button that shows the diagram.
        show: "Lanes";
        hide: "Hide lanes";
        hint: "Arrow keys choose a message, Enter goes to it, plus and minus zoom, Shift with an arrow \
            moves through time.";
        heartbeats: "Heartbeats";
        zoom_in: "Zoom in";
        span_title: "How much time is shown";
        zoom_out: "Zoom out";
        earlier: "Earlier";
        later: "Later";
        follow: "Follow";
        as_table: "As a table";
        as_picture: "As a picture";
        save: "SVG";
        save_title: "Save this picture as an SVG file";
        thinned(n: u32): "Only one message in {n} is drawn. Zoom in to see them all.";

        legend: "Legend";
        legend_lost: "lost";
        state(MemberState): {
            Leader => "leader",
            Follower => "follower",
            PreCandidate => "pre-candidate",
            Candidate => "candidate",
            Learner => "learner",
            Crashed => "crashed",
            Removed => "removed",
        };
        /// In the legend: what each kind of line means.
        append: "append";
        heartbeat: "heartbeat";
        pre_vote: "pre-vote";
        vote: "vote";
        read: "ReadIndex";
        snapshot: "snapshot";
        client: "client";
        its_answer: "its answer";

        /// A message as screen readers announce it.
        message(name: &str, from: &str, to: &str, end: &str): "{name} from {from} to {to}, {end}";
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

        file_title(from: Exact, to: Exact): "Space-time diagram of an etcd cluster, {from} to {to}";
        file_desc(members: usize, messages: usize, moment: MomentId): "Lanes of {members} members and \
            their clients with {messages} messages between them, drawn by etcdscope. The playhead is at \
            moment {moment}.";

        table_messages: "Messages";
        table_roles: "Roles and terms";
        table_requests: "Requests";
        table_faults: "Faults";
        table_more(n: usize): "Only the first {n} are listed. Zoom in to see the rest.";
        none: "None in this time span.";
        columns_message: ["Message", "From", "To", "Sent", "Then", "Term"];
        columns_role: ["Member", "Role", "Term", "From", "To"];
        columns_request: ["Client", "Request", "From", "To", "Outcome"];
        columns_fault: ["Fault", "From", "To"];
        waits: "waiting";
        answered: "answered";
        failed: "failed";
        keeps_running: "ongoing";
        /// On arrows.
        connects: "connects";
        proposal: "proposal";
        read_answer: "the index";
    }
}
