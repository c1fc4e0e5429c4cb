//! The content of a log entry, as a value that can be put into words in every language.

use crate::text::bidi::isolate;
use engine::{
    base::{Name, Names},
    etcd::{
        raft::{ConfChangeType, ConfChangeV2, Entry},
        server::{ClusterChange, EntryData, Request},
    },
    lab::{
        insight::kubernetes,
        script::{commands::state_output, syntax::print},
    },
};

/// The content of an entry.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub enum EntryContent {
    /// Nothing: a new leader's first entry.
    #[default]
    Empty,
    /// A request, as the etcdctl command that makes it: `put a 1`.
    Command(String),
    /// A member publishes its name.
    Publish(String),
    /// The leader sets the cluster version.
    Version(String),
    /// Members are added, removed, promoted or updated.
    Change { through: Through, changes: Vec<(ConfChangeType, Name)> },
    /// Leaves a joint configuration.
    LeaveJoint,
    /// The entry can't be read. The text says why, in the engine's words.
    Unreadable(String),
}

/// How a change of the configuration is made.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Through {
    /// In one step.
    Simple,
    /// With a joint configuration that the leader leaves by itself.
    JointLeft,
    /// With a joint configuration that stays until a client proposes to leave it.
    JointKept,
}

impl EntryContent {
    /// Reads an entry. Long commands are shortened.
    pub fn new(names: &Names, entry: &Entry) -> EntryContent {
        match EntryData::decode(entry) {
            Ok(EntryData::Empty) => EntryContent::Empty,
            Ok(EntryData::Request(proposal)) => EntryContent::Command(request(proposal.request)),
            Ok(EntryData::Cluster(request)) => match request.change {
                ClusterChange::Attributes(attributes) => EntryContent::Publish(attributes.name),
                ClusterChange::Version(version) => EntryContent::Version(version.to_string()),
                ClusterChange::Downgrade(target) => EntryContent::Command(
                    target.map_or("downgrade cancel".into(), |to| format!("downgrade enable {to}")),
                ),
                ClusterChange::Other { .. } => {
                    EntryContent::Unreadable(state_output::describe(entry).to_string())
                }
            },
            Ok(EntryData::ConfChange(change)) => EntryContent::Change {
                through: Through::Simple,
                changes: vec![(change.change_type, names.name(change.node_id))],
            },
            Ok(EntryData::ConfChangeV2(change)) => EntryContent::of_change(names, &change),
            Err(error) => EntryContent::Unreadable(error.to_string()),
        }
    }

    fn of_change(names: &Names, change: &ConfChangeV2) -> EntryContent {
        if change.leave_joint() {
            return EntryContent::LeaveJoint;
        }
        let through = match change.enter_joint() {
            None => Through::Simple,
            Some(true) => Through::JointLeft,
            Some(false) => Through::JointKept,
        };
        let changes =
            change.changes.iter().map(|c| (c.change_type, names.name(c.node_id))).collect();
        EntryContent::Change { through, changes }
    }
}

/// Returns the command that makes a request, shortened.
pub fn request(request: Request) -> String {
    short(&print::request(&request), CONTENT_MAX)
}

/// Shortens a text to `max` characters.
pub fn short(text: &str, max: usize) -> String {
    match text.char_indices().nth(max) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_string(),
    }
}

/// Returns bytes as text. Printable text stays as it is, an object of Kubernetes is named, and everything else is escaped.
pub fn text(bytes: &[u8], max: usize) -> String {
    let bytes = &*kubernetes::shown(bytes);
    let start = &bytes[..bytes.len().min(4 * max + 4)];
    let whole = match std::str::from_utf8(start) {
        Ok(text) => Some(text),
        // the cut may be in the middle of a character
        Err(error) if error.error_len().is_none() && start.len() < bytes.len() => {
            std::str::from_utf8(&start[..error.valid_up_to()]).ok()
        }
        Err(_) => None,
    };
    match whole {
        Some(text) if !text.chars().any(is_unseen) => isolate(short(text, max)),
        _ => short(&start.escape_ascii().to_string(), max),
    }
}

/// Returns true for characters that are invisible or that would reorder the text around them:
/// control characters, two that XML forbids, and marks that change the writing direction. Go's `%q` escapes them too.
fn is_unseen(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{fffe}' | '\u{ffff}')
        || matches!(c, '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Longer commands are cut to this many characters.
const CONTENT_MAX: usize = 120;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn right_to_left_text_does_not_reorder_the_text_around_it() {
        assert_eq!(text("مفتاح".as_bytes(), 9), "\u{2068}مفتاح\u{2069}");
        assert_eq!(text("k6של ום 12".as_bytes(), 20), "\u{2068}k6של ום\u{200e} 12\u{2069}");
        assert_eq!(text("a\u{202e}b".as_bytes(), 20), "a\\xe2\\x80\\xaeb");
    }

    #[test]
    fn text_is_escaped_and_cut_between_characters() {
        assert_eq!(text("键键键".as_bytes(), 2), "键键…");
        assert_eq!(text("键键".as_bytes(), 2), "键键");
        assert_eq!(text(b"a\nb", 9), "a\\nb");
        assert_eq!(text(b"\xff", 9), "\\xff");
    }
}
