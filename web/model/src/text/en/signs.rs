//! What every symbol on the page means: messages, with their names in the protocol and in the
//! paper, and all the small symbols.

use account::cluster::message::Class;
use figures::words;

words! {
    /// The legend of all symbols.
    pub struct SignsWords {
        what: "What";
        messages: "Messages";
        messages_more: "On the ring, a message says what it wants, or is a dot if it’s routine. In the rows, it has one of these signs.";
        members: "Members";
        around: "Around them";
        written: "In a message’s details";
        /// The paper's name for a message, and what the message says.
        message(Class): {
            Append => ("AppendEntries", "new entries for the receiver’s log"),
            AppendAnswer => ("answer to AppendEntries", "how far this member has them on disk"),
            Heartbeat => ("AppendEntries without entries", "the leader is still there"),
            HeartbeatAnswer => ("answer to a heartbeat", "so is this member"),
            Vote => ("RequestVote", "vote for me in this new term"),
            VoteAnswer => ("answer to RequestVote", "yes or no; a member has one vote per term"),
            PreVote => ("PreVote, section 9.6 of the thesis", "would you vote for me? No election has started yet"),
            PreVoteAnswer => ("answer to PreVote", "yes or no"),
            ReadIndex => ("read index, section 6.4 of the thesis", "up to which index must I have applied to \
                answer a read?"),
            ReadIndexAnswer => ("answer to read index", "up to this one"),
            Proposal => ("a client’s command", "a member that isn’t the leader forwards it to the leader"),
            Snapshot => ("InstallSnapshot", "the whole store, for a member that’s too far behind"),
            Other => ("no name in the paper", "rare, for example when a leader hands over"),
            Request => ("request", "from a client to a member"),
            Reply => ("answer", "from a member to its client"),
            Refusal => ("refusal", "no process is listening there, or the answer is an error"),
        };
        /// The symbols next to a message or a command.
        beside: [
            ("+7", "it carries entry 7; +7–9 means entries 7 to 9"),
            ("✓7", "this member has everything up to entry 7 on disk"),
            ("✓ ✗", "yes and no, in votes and answers"),
            ("?", "it asks for a vote"),
            ("ctx 3", "this heartbeat also checks, for read 3, that the leader is still the leader"),
            ("+12", "by itself: 12 more messages on the same link"),
            ("@140", "in the terminal: the moment of a command. Click it to go there"),
        ];
        leader: "leader: filled, with a crown";
        follower: "follower";
        pre_candidate: "pre-candidate: asks whether it would be elected";
        candidate: "candidate: asks for votes";
        learner: "learner: gets the log but has no vote";
        crashed: "not running";
        timer: "election timer: the dark part is left. Each heartbeat refills it; when it’s empty, the \
            member asks for votes";
        log: "the end of a log: committed, on this member’s disk, only in its memory";
        term: "a new colour means a new term";
        lost: "a message was lost here";
        cut: "a link that’s cut";
        held: "a link that holds its packets back";
        term_number: "a member’s term";
        plug: "the plug: your requests go to this member";
        scissors: "cuts the network; it appears when you point between two rows";
        store: "Log and store";
        index: "an index: an entry’s place in the log";
        revision: "a revision: one change of the store";
        term_start: "the empty entry with which a leader begins its term";
        drum: "a member’s store. Click it to see that store large";
        put: "a put";
        delete: "a delete, which ends a generation";
        generation: "a generation: one life of a key";
        lease: "this key has a lease";
    }
}
