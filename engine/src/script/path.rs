//! What `path` prints: the steps of a request, of events on their way to watchers, or of the end of a lease, in the
//! order in which they happened.

use super::{command::Which, state_output, why::line};
use crate::{
    base::{Text, Time, ToText, name_list},
    insight::fate::Fate,
    insight::path::{Begun, Followed, PathStep, begun, begun_at, follow},
    sim::ClientId,
    timeline::Timeline,
};

/// Returns one line for each step, or an error if there is nothing to follow.
pub fn path(timeline: &Timeline, which: Which) -> Result<Text, Text> {
    let asked = |begun: &Begun, of: Option<ClientId>| {
        matches!(begun.what,
            Followed::Request { client, .. } if of.is_none_or(|of| of == client))
    };
    let begun = match which {
        Which::Newest => begun(timeline).find(|begun| asked(begun, None)),
        Which::Of(client) => begun(timeline).find(|begun| asked(begun, Some(client))),
        Which::SentAt(moment) => begun_at(timeline, moment),
        Which::Events => {
            begun(timeline).find(|begun| matches!(begun.what, Followed::Events { .. }))
        }
        Which::Lease => begun(timeline).find(|begun| matches!(begun.what, Followed::Expiry { .. })),
    };
    let path = follow(timeline, begun.ok_or_else(|| none(which))?);
    let what = match &path.what {
        Followed::Request { client, request, .. } => {
            text!("c{}: {} at moment {}", client, line(request), path.id)
        }
        Followed::Events { member, revision } => {
            text!("the events of revision {} from {} at moment {}", revision, member, path.id)
        }
        Followed::Expiry { leader, lease } => {
            text!(
                "the end of lease {}, found by {} at moment {}",
                format!("{lease:016x}"),
                leader,
                path.id
            )
        }
    };
    let head = match path.over {
        true => text!("{} took {}", what, path.took),
        false => text!("{}: not finished after {}", what, path.took),
    };
    let rows = path.steps.iter().map(|step| row(step, path.from));
    let table = state_output::table(texts!["moment", "after", "step", ""], rows);
    let later = path.steps.iter().any(|step| step.later);
    let later = later.then(|| text!("* after the moment that you're looking at"));
    let notes = later.into_iter().chain(path.fate.as_ref().map(fate));
    Ok(head + "\n" + table + Text::join(notes.collect(), "\n"))
}

/// Describes what happened to a write whose client hasn't got an answer.
pub fn fate(fate: &Fate) -> Text {
    match fate {
        Fate::UnderWay => text!("It's still on its way and isn't in any log yet."),
        Fate::Open { index, has } => text!(
            "It's entry {} of {}, but it's not committed. It may still be committed, or another entry may replace \
             it. Look before you send it again.",
            index,
            name_list(has)
        ),
        Fate::Doomed { index, has } => text!(
            "It's entry {} of {}, but it's not committed. Another entry {} is, so this one will be dropped. \
             You may send it again.",
            index,
            name_list(has),
            index
        ),
        Fate::Committed { index } => text!(
            "It's committed as entry {}, but its client doesn't know that. If you send it again, it's written twice.",
            index
        ),
        Fate::Lost { was } => {
            let was = was.map(|index| text!("It was entry {}.", index) + " ").unwrap_or_default();
            was + text!(
                "It will never be written: no log has it, and no message can bring it back. You may send it again."
            )
        }
    }
}

fn none(which: Which) -> Text {
    match which {
        Which::Newest => text!("there's no request to follow yet: try `put a 1`"),
        Which::Of(client) => text!("c{} hasn't sent a request that you can follow", client),
        Which::SentAt(moment) => text!("nothing that you can follow began at moment {}", moment),
        Which::Events => {
            text!("no watcher has received events recently: try `watch a`, then `put a 1`")
        }
        Which::Lease => text!("no lease has expired recently: try `lease grant 5`"),
    }
}

fn row(step: &PathStep, from: Time) -> Vec<Text> {
    let sign = if step.later { "*" } else { "" };
    vec![
        format!("{}{sign}", step.moment).into(),
        step.at.since(from).to_text(),
        step.what.title(),
        step.what.detail(),
    ]
}
