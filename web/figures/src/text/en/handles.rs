//! The names of the handles.

use crate::words;
use engine::base::MachineId;

words! {
    pub struct HandleWords {
        plug(member: MachineId): "Your requests go to {member}. Drag the plug, or press ↑ or ↓.";
        loose_plug: "Your requests go to any member. Drag the plug to choose one.";
        cut_between(above: MachineId, below: MachineId): "Cut the network between {above} and {below}";
        cut_off: "Cut it off";
        read_at: "read at";
        watch_from: "watch from";
        compact_at: "compact at";
        move_handle: "Drag it onto a revision, or press ← or →.";
        add_key: "Write a key";
        watcher(client: u64): "watcher c{client}";
        lease: "A lease";
        lost: "lost";
        any_member: "any member";
            unfold(first: i64, last: i64): "Show revisions {first} to {last}";
    }
}
