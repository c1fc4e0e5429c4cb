//! Log entries and WAL records in words. Commands, errors and field names are etcd's own in every language.

use account::cluster::{frame::Standing, members::standing};
use engine::{base::MachineId, sim::World};
use figures::read::closeup::records::RecordContent;
use figures::{
    read::entry::content::{EntryContent, Through},
    text::bidi::isolate_arguments,
};
use model::text::Words;

/// An entry in one line.
pub(crate) fn entry(words: Words, content: &EntryContent) -> String {
    let text = &words.raft;
    match content {
        EntryContent::Empty => text.no_op.to_string(),
        EntryContent::Command(command) => isolate_arguments(command),
        EntryContent::Publish(name) => text.publish(name),
        EntryContent::Version(version) => text.version(version),
        EntryContent::LeaveJoint => text.leave_joint.to_string(),
        EntryContent::Change { through, changes } => {
            let changes: Vec<String> =
                changes.iter().map(|(change, member)| text.change(*change, *member)).collect();
            let changes = changes.join(words.rows.comma);
            match through {
                Through::Simple => changes,
                Through::JointLeft => text.joint_left(&changes),
                Through::JointKept => text.joint_kept(&changes),
            }
        }
        EntryContent::Unreadable(error) => error.clone(),
    }
}

/// Explains what an entry is for, because clients didn't ask for most of the first ones.
pub(crate) fn purpose(
    words: Words,
    content: &EntryContent,
    revision: Option<i64>,
) -> Option<String> {
    let text = &words.raft;
    match content {
        EntryContent::Command(_) | EntryContent::Unreadable(_) => revision.map(|it| text.made(it)),
        EntryContent::Empty => Some(text.empty_why.into()),
        EntryContent::Publish(_) => Some(text.publish_why.into()),
        EntryContent::Version(_) => Some(text.version_why.into()),
        EntryContent::Change { .. } | EntryContent::LeaveJoint => Some(text.change_why.into()),
    }
}

/// A record in one line.
pub(crate) fn record(words: Words, content: &RecordContent) -> String {
    let (own, held) = parts(content);
    held.map_or(own.clone(), |held| own + &entry(words, held))
}

/// Returns a record's fields under the names that the file format uses, and the entry in the record.
fn parts(content: &RecordContent) -> (String, Option<&EntryContent>) {
    let own = match content {
        RecordContent::Metadata(m) => {
            format!("node_id {:x}, cluster_id {:x}", m.node_id, m.cluster_id)
        }
        RecordContent::Entry { index, term, content, .. } => {
            return (format!("index {index}, term {term}: "), Some(content));
        }
        RecordContent::State(s) => format!("term {}, vote {}, commit {}", s.term, s.vote, s.commit),
        RecordContent::Crc(crc) => format!("{crc:08x}"),
        RecordContent::Snapshot { index, term } => format!("index {index}, term {term}"),
        RecordContent::Unknown(number) => format!("type {number}"),
        RecordContent::Damaged(error) => error.clone(),
    };
    (own, None)
}

/// Returns what a restart would do to a member that isn't running.
pub fn why_down(words: Words, world: &World, member: MachineId) -> &'static str {
    match world.machine(member) {
        Some(machine) if standing(world, machine) == Standing::Removed => words.story.removed,
        Some(machine) if !machine.has_log() => words.story.no_disk,
        _ => words.story.down_more,
    }
}
