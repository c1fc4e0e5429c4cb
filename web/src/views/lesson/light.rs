//! Lights up the meaning of a term on the stage: a member, a message, or the part of a member that shows it.

use crate::browser::dom;
use figures::read::entry::label::pet;
use model::state::ui::level::part_of_term;
use web_sys::{Element, Event};
use yew::{Callback, TargetCast};

/// Returns a listener that lights up everything with this name, and nothing else. In an article, that's within its own section.
pub(super) fn on<E: AsRef<Event> + TargetCast>(name: &str) -> Callback<E> {
    let name = name.to_string();
    Callback::from(move |event: E| {
        clear();
        let section = event.target_unchecked_into::<Element>().closest(".section").ok().flatten();
        let is_near = |it: &Element| section.as_ref().is_none_or(|own| own.contains(Some(it)));
        for element in find(&name).into_iter().filter(is_near) {
            let _ = element.class_list().add_1(LIT);
        }
    })
}

pub(super) fn off<E>() -> Callback<E> {
    Callback::from(|_| clear())
}

fn clear() {
    for element in dom::all(&format!(".{LIT}")) {
        let _ = element.class_list().remove_1(LIT);
    }
}

fn find(name: &str) -> Vec<Element> {
    if pet(name.as_bytes()).is_none() {
        return selector(name).map(|it| dom::all(&it)).unwrap_or_default();
    }
    // a face keeps its word in its element's title
    let mut faces = dom::all(".scene g:has(> image)");
    faces.retain(|it| it.text_content().is_some_and(|words| words.contains(name)));
    faces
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
        name => format!("[data-part={}]", part_of_term(name)?.name()),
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
