//! The reader's place in the address. A link leads to a step, and reloading the page returns to it.

use super::{LessonMsg, Lessons, Reading, change, open};
use crate::{
    browser::{dom, embed, language},
    state::{
        address,
        lab::{Lab, link},
        look::{Dialog, Look},
        msg::Msg,
    },
};
use engine::{
    lab::lesson::{course::moved, read::read},
    sim::MomentId,
};
use std::rc::Rc;
use yew::Callback;

/// The name of a lesson, a step, and two moments: the one after which the step's goal counts, and the one at which the whole goal
/// was reached.
pub(super) type Place = (String, usize, [Option<MomentId>; 2]);

/// Comes before the place in a link.
const PLACE: &str = "&lesson=";

/// Says in a link that the task was done with “Show me”.
const SHOWN: &str = "&shown";

/// A link has this name for the visitor's own lesson, and a part with the same name for its text.
const OWN: &str = "own";

/// Returns the text of the lesson that a link carries.
fn sent_in(link: &str) -> Option<String> {
    link::from_fragment(link.split_once("&own=")?.1.split('&').next()?)?.ok()
}

/// Returns the place that a link names. Without a number it's the first step.
fn place_of(link: &str) -> Option<Place> {
    let (_, place) = link.split_once(PLACE).or_else(|| link.split_once(&PLACE[1..]))?;
    let place = place.split('&').next().unwrap_or_default();
    let (name, rest) = place.split_once('.').unwrap_or((place, "1"));
    let mut numbers = rest.split('.').map(|part| {
        let end = part.find(|sign: char| !sign.is_ascii_digit()).unwrap_or(part.len());
        part[..end].parse::<u32>().ok()
    });
    let step = numbers.next()??.checked_sub(1)?;
    Some((name.to_string(), step as usize, [0, 1].map(|_| numbers.next().flatten())))
}

impl Lessons {
    /// Returns true while the lesson that a link leads to is loading.
    pub fn is_awaited(&self) -> bool {
        self.wanted.is_some()
    }

    /// The part of a link to a run that names the open step, so that the link's reader can continue there.
    pub fn place(&self) -> String {
        let Some(it) = &self.open else { return String::new() };
        let reached = it.reached_at.map_or(String::new(), |moment| format!(".{moment}"));
        let (name, text) = match self.own() {
            Some((_, text, _)) => (OWN, format!("&{OWN}={}", link::to_fragment(text))),
            None => (&*it.lesson.name, String::new()),
        };
        let shown = if it.is_solved { SHOWN } else { "" };
        format!("{PLACE}{name}.{}.{}{reached}{shown}{text}", it.step + 1, it.since)
    }

    /// Returns a link to the same step with its own cluster, or `None` for a lesson from the visitor's own file.
    pub fn step_link(&self) -> Option<String> {
        let (name, step, _) = self.at()?;
        let is_ours = self.open.as_ref()?.is_ours;
        is_ours.then(|| format!("{}{name}.{step}", &PLACE[1..]))
    }

    /// Returns the name of the open lesson, its step counted from 1, and its number of steps.
    pub fn at(&self) -> Option<(String, usize, usize)> {
        let it = self.open.as_ref()?;
        Some((it.lesson.name.clone(), it.step + 1, it.lesson.steps.len()))
    }
}

/// Updates the address after the reader moved to another step. A link to a run stays until then.
pub fn write_address(was_reading: bool, look: &Look) {
    if !was_reading && link::is_run(&address::fragment()) {
        return;
    }
    let mode =
        if embed::is_on() { Some(embed::EMBED) } else { look.presenting.then_some(address::HALL) };
    // a reload only restores the visitor's own lesson if the address is empty, so any other address carries it
    let own = look.lessons.own().and(mode).map(|_| look.lessons.place()[1..].to_string());
    let step = look.lessons.step_link().or(own).map(|step| step + &language::place(look.words));
    dom::set_fragment(&step.as_deref().into_iter().chain(mode).collect::<Vec<_>>().join("&"));
}

/// Opens the step that a link without a run leads to, with the step's own cluster.
pub fn begin_at(link: &str, lab: &mut Lab, look: &mut Look, on: &Callback<Msg>) {
    if let Some(place) = place_of(link) {
        (look.lessons.wanted, look.lessons.is_alone) = (Some(place), true);
        look.lessons.sent = sent_in(link);
        change(LessonMsg::Load, lab, look, on);
    }
}

/// Continues the lesson that was open when this link to a run was made, if there was one.
pub fn follow(link: &str, look: &mut Look, on: &Callback<Msg>) {
    (look.lessons.wanted, look.lessons.is_alone) = (place_of(link), false);
    (look.lessons.sent, look.lessons.was_shown) = (sent_in(link), link.contains(SHOWN));
    if look.lessons.wanted.is_some() {
        on.emit(Msg::Lesson(LessonMsg::Load));
    }
}

/// Opens the step that a link names next to the cluster that came with the link. A goal that was reached in that run stays
/// reached.
pub(super) fn read_on(lab: &mut Lab, look: &mut Look) {
    let lessons = &mut look.lessons;
    let Some(((name, mut step, [since, reached]), all)) =
        lessons.wanted.take().zip(lessons.all.as_ref())
    else {
        return;
    };
    let sent = lessons.sent.take().and_then(|text| Some((read(OWN, &text).ok()?, text)));
    let is_ours = sent.is_none();
    let found = match sent {
        Some((lesson, text)) => {
            lessons.own = Some(text.into());
            Some(Rc::new(lesson))
        }
        None => all.iter().find(|lesson| lesson.name == name).cloned().or_else(|| {
            let (lesson, at) = all.iter().find_map(|it| Some((it, moved(it, &name, step)?)))?;
            step = at;
            Some(lesson.clone())
        }),
    };
    // the lesson may have had more steps when the link was made
    let step = step.min(found.as_ref().map_or(0, |lesson| lesson.steps.len() - 1));
    match found {
        Some(lesson) if lessons.is_alone => open(lesson, step, lab, look),
        // if a linked lesson doesn't exist, show the others
        None if lessons.is_alone => look.dialog = Some(Dialog::Lessons),
        found => {
            lessons.open = found.map(|lesson| {
                let begun = Reading::begun(lesson, step, is_ours, lab);
                Reading {
                    since: since.unwrap_or(begun.since),
                    is_solved: lessons.was_shown,
                    ..begun
                }
            });
            // go to the moment of success, because later actions may have undone it
            reached.into_iter().for_each(|moment| lab.seek(moment));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_opens_its_step_despite_trailing_text() {
        let place = |link: &str| place_of(link);
        let found = |moments| Some(("07-taken-back".to_string(), 1, moments));
        assert_eq!(place("#s=abc&lesson=07-taken-back.2"), found([None, None]));
        let since = found([Some(340), None]);
        assert_eq!(place("#s=abc&lesson=07-taken-back.2.340&lang=zh"), since);
        assert_eq!(place("#s=abc&lesson=07-taken-back.2.340)."), since);
        assert_eq!(place("#s=abc&lesson=07-taken-back.2.340.400&x"), found([Some(340), Some(400)]));
        assert_eq!(
            place("#lesson=07-taken-back&embed"),
            Some(("07-taken-back".into(), 0, [None, None]))
        );
        for none in ["#s=abc", "#s=abc&lesson=a.0", "#s=abc&lesson=a.x"] {
            assert_eq!(place(none), None, "{none}");
        }
    }
}
