//! What every symbol on the page means: messages, with their names in the protocol and in the
//! paper, and all the small symbols.

use account::cluster::message::Class;
use figures::words;

words! {
    /// The legend of all symbols.
    pub struct SignsWords {
        what: "What";
        messages: "Messages";
        members: "Members and clients";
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
        candidate: "candidate: asks for votes, or first whether it would get them";
        learner: "learner: gets the log but has no vote";
        crashed: "not running";
        timer: "election timer: the dark part is left. Each heartbeat refills it; when it’s empty, the \
            member asks for votes";
        vote_lease: "vote lease: until the wedge is gone, the member counts on its leader and ignores \
            candidates";
        lost: "a message was lost here";
        cut: "a link that’s cut";
        held: "a link that holds its packets back";
        plug: "the plug: your requests go to this member";
        scissors: "cuts the network; it appears when you point between two rows";
        store: "Log and store";
        term_start: "the empty entry with which a leader begins its term. Each term has its own colour";
        drum: "a member’s store. Click it to see that store large";
        delete: "a delete, which ends a generation";
        generation: "a generation: one life of a key";
        lease: "the time that a key’s lease has left";
        watcher: "a watcher, at the revision that it waits for";
        you: "you";
        client: "another client";
        committed: "an entry that this member knows to be committed";
        stored: "an entry on this member’s disk. It doesn’t know of a commit";
        in_memory: "an entry that is only in this member’s memory";
        missing: "a committed entry that this member lacks";
        carries: "it carries a value";
        asks: "it asks";
        answers: "it answers";
        routine: "it’s routine, such as a heartbeat";
    }
}
