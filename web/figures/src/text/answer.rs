//! An answer in a few words. Errors are etcd's own in every language.

use super::{Words, size};
use account::answer::{Answer, ReadResult, Success};
use engine::lab::insight::kubernetes;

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
