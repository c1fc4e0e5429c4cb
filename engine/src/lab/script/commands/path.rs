//! What `path` prints: the steps of a story, each with the messages and checks that led to it.

use super::{state_output, why::line};
use crate::{
    base::{Text, Time, ToText, name_list},
    lab::{
        insight::{
            fate::{Doubt, Fate},
            path::{Begun, Followed, Path, begun, begun_at, follow},
            story::{Kind, Story},
        },
        script::Which,
    },
    sim::{ClientId, MomentId, timeline::Timeline},
};

/// Returns a line for each step and for each of its details, or an error if there is nothing to follow.
pub fn path(timeline: &Timeline, which: Which) -> Result<Text, Text> {
    let is_request = |begun: &Begun, of: Option<ClientId>| matches!(begun.what, Followed::Request { client, .. } if of.is_none_or(|of| of == client));
    let newest = |is_it: &dyn Fn(&Begun) -> bool| {
        begun(timeline).find(is_it).map(|begun| Story::of(timeline, begun))
    };
    let story = match which {
        Which::Newest => newest(&|begun| is_request(begun, None)),
        Which::Of(client) => newest(&|begun| is_request(begun, Some(client))),
        Which::SentAt(moment) => Story::at(timeline, moment),
        Which::Events => newest(&|begun| matches!(begun.what, Followed::Events { .. })),
        Which::Lease => newest(&|begun| matches!(begun.what, Followed::Expiry { .. })),
    };
    let story = story.ok_or_else(|| none(which))?;
    let began = timeline.time_of(story.id);
    let from = story.steps.first().map_or(began, |step| step.at.min(began));
    let mut rows = Vec::new();
    let mut row = |moment: MomentId, at: Time, step: Text, more: Text| {
        let sign = if moment > timeline.cursor() { "*" } else { "" };
        rows.push(vec![format!("{moment}{sign}").into(), at.since(from).to_text(), step, more]);
    };
    for (step, number) in story.steps.iter().zip(1..) {
        let title = Text::from(format!("{number}. ")) + step.title.clone();
        let is_own = step.kind == Kind::Other;
        row(step.moment, step.at, title, if is_own { &step.text } else { &step.headline }.clone());
        for detail in &step.details[..step.details.len() - usize::from(is_own)] {
            let title = Text::from("    ") + detail.what.title();
            row(detail.moment, detail.at, title, detail.what.detail());
        }
    }
    let table = state_output::table(texts!["moment", "after", "step", ""], rows.into_iter());
    let later = story.steps.iter().any(|step| step.moment > timeline.cursor());
    let later = later.then(|| text!("* after the moment that you're looking at"));
    let path = begun_at(timeline, story.id).map(|begun| follow(timeline, begun));
    let unsure = path.as_ref().and_then(Path::doubt).map(doubt);
    let notes = later.into_iter().chain(story.fate.as_ref().map(fate)).chain(unsure);
    Ok(head(&story, path.as_ref()) + "\n" + table + Text::join(notes.collect(), "\n"))
}

/// Says what is followed, and how long it took.
fn head(story: &Story, path: Option<&Path>) -> Text {
    let Some(path) = path else {
        return text!("what began in {} at moment {}", story.member, story.id);
    };
    let what = match &path.what {
        Followed::Request { client, request, .. } => {
            text!("c{}: {} at moment {}", client, line(request), path.id)
        }
        Followed::Events { member, revision } => {
            text!("the events of revision {} from {} at moment {}", revision, member, path.id)
        }
        Followed::Expiry { leader, lease } => {
            let lease = format!("{lease:016x}");
            text!("the end of lease {}, found by {} at moment {}", lease, leader, path.id)
        }
    };
    match path.over {
        true => text!("{} took {}", what, path.took),
        false => text!("{}: not finished after {}", what, path.took),
    }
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

/// Says why it isn't known what has become of a write.
pub fn doubt(doubt: Doubt) -> Text {
    let why = match doubt {
        Doubt::Repeated => text!("Its client has sent it more than once."),
        Doubt::Kept => text!("A member has taken it, and hasn't proposed it so far."),
        Doubt::Continued => text!("Its client tried again after the first answer."),
        Doubt::OtherHistory => text!("A member has started since, perhaps with another history."),
        Doubt::BrokenRule => text!("A safety rule is broken."),
        Doubt::UnreadLog => text!("A log on disk is damaged, or too long to read."),
    };
    why + " " + text!("So this lab can't tell what has become of the write.")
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
