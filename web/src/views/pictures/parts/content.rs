//! Log entries, WAL records and answers in words. Commands, errors and field names are etcd's own in every language.

use account::answer::{Answer, ReadResult, Success};
use engine::lab::insight::kubernetes;
use model::{
    present::{
        bidi::isolate_arguments,
        entry::{EntryContent, Through},
        pictures::closeup::wal::RecordContent,
    },
    text::{Words, size},
};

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
            let changes = changes.join(words.inspect.comma);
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

/// Describes an answer in a few words.
pub fn answer_text(words: Words, answer: &Answer) -> String {
    let stage = &words.stage;
    let text = |bytes: &[u8]| String::from_utf8_lossy(&kubernetes::shown(bytes)).into_owned();
    match answer {
        Answer::Ok(success) => success_text(words, success),
        Answer::Failure { revision } => stage.txn_failed(*revision),
        Answer::Found { first: Some((key, value)), result, .. } => {
            let more = if matches!(result, ReadResult::Keys(2..)) { ", …" } else { "" };
            format!("{} = {}{more}", text(key), text(value))
        }
        Answer::Found { result: ReadResult::Keys(count), .. } => stage.counted(*count as i64),
        Answer::Found { result: ReadResult::Value(value), .. } => text(value),
        Answer::Failed { error, .. } => error.to_string(),
    }
}

fn success_text(words: Words, success: &Success) -> String {
    let stage = &words.stage;
    match success {
        Success::Written { revision } => stage.written(*revision),
        Success::Deleted(n) => stage.deleted(*n),
        Success::Added(id) => stage.added(*id),
        Success::Members(ids) => ids.iter().map(|id| id.to_string()).collect::<Vec<_>>().join(" "),
        Success::Held { revision } => stage.txn_succeeded(*revision),
        Success::Compacted => stage.compacted.to_string(),
        Success::Defragmented => stage.defragmented.to_string(),
        Success::Saved(bytes) => size(*bytes as u64),
        Success::Lease { id, ttl } => stage.lease(*ttl, &format!("{id:x}")),
        Success::Leases(n) => stage.leases(*n),
        Success::Events { events, revision } => stage.heard(*events, *revision),
        Success::Moved => stage.moved.to_string(),
        Success::Status { member, term, index } => stage.status(*member, *term, *index),
        Success::Hash(hash) => stage.hash(*hash),
        Success::Other(fields) => fields.clone(),
    }
}
