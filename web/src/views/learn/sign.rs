//! A topic's sign: a small, fixed drawing in the pictures' own shapes. `static/styles/learn.css` has its classes.

use crate::ui::prose::escape;
use model::{state::ui::learn::TopicId, text::Words};
use yew::prelude::*;

pub(super) fn sign(words: Words, topic: TopicId) -> Html {
    let mut svg = String::from(match topic {
        TopicId::Writes => include_str!("signs/writes.svg"),
        TopicId::Elections => include_str!("signs/elections.svg"),
        TopicId::Reads => include_str!("signs/reads.svg"),
        TopicId::Revisions => include_str!("signs/revisions.svg"),
        TopicId::Watches => include_str!("signs/watches.svg"),
        TopicId::Leases => include_str!("signs/leases.svg"),
        TopicId::Disk => include_str!("signs/disk.svg"),
        TopicId::Kubernetes => include_str!("signs/kubernetes.svg"),
        TopicId::Operations => include_str!("signs/operations.svg"),
    });
    for (at, word) in words.learn.sign_words.iter().enumerate() {
        svg = svg.replace(&format!("{{{at}}}"), &escape(word));
    }
    html! { <span class="topic-sign" aria-hidden="true" translate="no">{ Html::from_html_unchecked(svg.into()) }</span> }
}
