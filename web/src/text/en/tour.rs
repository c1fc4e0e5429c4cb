//! The tour. Each stop has a headline and a sentence, before and after its action.

use crate::words;
use engine::base::MachineId;

words! {
    /// The tour: two minutes on the live cluster.
    pub struct TourWords {
        title: "Tour";
        place(at: usize, all: usize): "Tour: {at} of {all}";
        next: "Continue the tour";
        skip: "Skip ahead";
        end: "End the tour";
        finish: "Back to your cluster";
        let_lead: "Elect a leader first";
        leads(leader: MachineId): "{leader} is the leader.";

        vote: [("Five machines, and no leader yet.", "The ring around each one is its election timer. The first to run out asks the others for votes.")];
        vote_do: "Watch the vote";
        vote_seen: "A majority voted for it. The rule behind that is below.";
        write: [("Machines fail.", "That’s why a write only counts once a majority has it on disk.")];
        write_do: "Write a key";
        write_seen(revision: i64): "Your write is revision {revision}.";
        write_seen_more(member: MachineId): "This is the inside of {member}. Every change gets the next revision. The key \
            index adds it to a generation: the key’s life from its first put to its delete.";
        read: [("Can a follower answer a read?", "It has a copy of your key. But it may have missed a newer write.")];
        read_do: "Read from a follower";
        read_seen: "It checks first, with ReadIndex.";
        read_seen_more(member: MachineId): "The leader makes sure that a majority still follows it, and says how far the log \
            is committed. Once {member} has applied that much, it reads its own store.";
        crash(leader: MachineId): "{leader} is about to crash.";
        crash_more: "Which member leads next? Click it. The first timer to run out asks for votes.";
        crashed(leader: MachineId): "{leader} has crashed.";
        crashed_more: "Its heartbeats have stopped, so the election timers are running out. Watch which one ends first.";
        crash_seen: "Below is what it needed, back to the crash.";
        crash_right: "You were right. Below is what it needed, back to the crash.";
        crash_timers(guess: MachineId, leader: MachineId, ticks: u64, longer: u64):
            "You said {guess}, but {leader}’s timer was shorter: {ticks} ticks against {longer}.";
        crash_wrong(guess: MachineId, leader: MachineId): "You said {guess}, but {leader} won the vote.";
        split(leader: MachineId): "Now let’s cut {leader} off.";
        split_more: "A client still writes to it. What happens to that write?";
        split_do: "Cut it off and write to it";
        split_seen(leader: MachineId): "The others have elected {leader}.";
        split_seen_more(old: MachineId): "{old} has the write in its log, but it can’t reach a majority.";
        heal: [("Will that write ever count?", "Reconnect the network to find out.")];
        heal_do: "Reconnect the network";
        heal_seen(old: MachineId): "{old} dropped its own entry.";
        heal_seen_more: "It was never committed, and no client got an OK for it. So you haven’t lost anything \
            you could rely on.";
    }
}
