//! Lights up the meaning of a term on the stage: a member, a message, or the part of a member that shows it.

use crate::browser::dom;
use model::state::ui::level::MapPart;

/// Lights up everything with this name, and nothing else.
pub(super) fn on(name: &str) {
    off();
    let Some(selector) = selector(name) else { return };
    for element in dom::all(&selector) {
        let _ = element.class_list().add_1(LIT);
    }
}

pub(super) fn off() {
    for element in dom::all(&format!(".{LIT}")) {
        let _ = element.class_list().remove_1(LIT);
    }
}

const LIT: &str = "lit";

/// Returns the CSS selector for a name.
fn selector(name: &str) -> Option<String> {
    if !name.bytes().all(|sign| sign.is_ascii_alphanumeric() || sign == b'-') {
        return None;
    }
    Some(match name {
        "leader" | "follower" | "candidate" | "pre-candidate" | "learner" => {
            format!(".member.{name}")
        }
        "member" | "cluster" | "quorum" => ".member".into(),
        "client" => ".client".into(),
        "partition" => ".link.cut".into(),
        "election-timeout" => ".timer".into(),
        name if name.starts_with("Msg") => {
            format!(".packet.{name}")
        }
        name if engine::etcd::etcdctl::parse::value::node(name).is_ok() => {
            format!("[data-thing=\"{name}/Member\"]")
        }
        name => format!("[data-part={}]", MapPart::about(name)?.name),
    })
}

#[cfg(test)]
mod tests {
    use super::selector;

    #[test]
    fn only_plain_names_are_searched_for() {
        assert_eq!(selector("leader").as_deref(), Some(".member.leader"));
        assert_eq!(selector("n3").as_deref(), Some("[data-thing=\"n3/Member\"]"));
        assert_eq!(selector("wal").as_deref(), Some("[data-part=wal]"));
        assert!(selector("a\"], body").is_none() && selector("seed").is_none());
    }
}
