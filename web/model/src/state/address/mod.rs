//! The part of the page's URL after `#`. It names a [`Place`]. A shared link also carries a run,
//! and may carry a lesson. `docs/embedding.md` lists its parts.

pub mod lesson_file;
pub mod link;
mod place;
pub mod repair;

pub use place::{Activity, Place, StoryStep};

use crate::state::ui::{notice::Torn, panes::TerminalPane};
use engine::sim::MomentId;

/// The part that turns presentation mode on.
pub const PRESENTATION: &str = "hall";
/// The part that reduces the page for a frame.
pub const EMBED: &str = "embed";
/// The part that lets the steps of a demo follow each other by themselves.
pub const AUTOPLAY: &str = "autoplay";
/// The part that hides a lecture's notes, for the phones of a class.
pub const WITHOUT_NOTES: &str = "nonotes";
/// The name of a teacher's own lesson in an address, and of the part with its text.
pub const OWN: &str = "own";
/// The part that says that a task was done with “Show me”.
pub const SHOWN: &str = "shown";

/// The example that the first screen offers. Earlier releases had it as a tour.
pub const TWO_MINUTES: &str = "two-minutes";
/// The example that a remote begins in the rows.
pub const PARTITION: &str = "partition";

/// Everything that an address says.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Address {
    pub place: Place,
    pub terminal: Option<TerminalPane>,
    /// The share text of a run.
    pub run: Option<String>,
    /// The text of a teacher's own lesson.
    pub own_lesson: Option<String>,
    /// In a lesson: the moment after which the step's goal counts.
    pub since: Option<MomentId>,
    /// In a lesson: the moment at which the whole goal was reached.
    pub reached_at: Option<MomentId>,
    pub is_solved: bool,
    /// In a lesson: the step of the story that the lesson shows.
    pub lesson_story: Option<StoryStep>,
}

impl Address {
    /// Returns true if it only says how to look at a run, as `#hall` does.
    pub fn fits_any_run(&self) -> bool {
        self.run.is_none()
            && self.place.activity == Activity::FreePlay
            && self.place.story.is_none()
    }

    /// Reads a fragment that [`repair::clean`] has cleaned.
    ///
    /// # Errors
    /// The fragment is damaged, or has nothing that the page knows.
    pub fn parse(fragment: &str) -> Result<Address, Torn> {
        let run = link::from_fragment(fragment).transpose()?;
        if !repair::is_known(fragment) {
            return Err(Torn::Unknown);
        }
        let own_lesson = value(fragment, OWN)
            .map(|code| link::from_fragment(code).unwrap_or(Err(Torn::Cut)))
            .transpose()?;
        // the text's length comes before it, because a cut text may still unpack
        let length = value(fragment, "length").and_then(number);
        if length.is_some_and(|length| own_lesson.as_ref().map_or(0, String::len) < length as usize)
        {
            return Err(Torn::Cut);
        }
        let mut place = Place::parse(fragment)?;
        let lesson = value(fragment, "lesson");
        let moment = |at| number(lesson?.split('.').nth(at)?);
        let mut lesson_story = value(fragment, "step").and_then(StoryStep::parse);
        if lesson.is_none() {
            place.story = place.story.or(lesson_story.take());
        }
        Ok(Address {
            place,
            terminal: TerminalPane::in_link(fragment),
            run,
            own_lesson,
            since: moment(2),
            reached_at: moment(3),
            is_solved: has(fragment, SHOWN),
            lesson_story,
        })
    }
}

/// Returns the parts of a link that carry a teacher's own lesson.
pub fn own_lesson_parts(text: &str) -> String {
    format!("&length={}&{OWN}={}", text.len(), link::to_fragment(text))
}

/// Returns true if a fragment has a part without a value, such as [`PRESENTATION`].
pub fn has(fragment: &str, name: &str) -> bool {
    fragment.split('&').any(|part| word(part) == name)
}

/// Returns the value of a part, such as `n2` for `inside`.
pub fn value<'a>(fragment: &'a str, name: &str) -> Option<&'a str> {
    fragment.split('&').find_map(|part| part.strip_prefix(name)?.strip_prefix('='))
}

/// Removes the punctuation that a link at the end of a sentence may have taken with it.
fn word(text: &str) -> &str {
    text.trim_end_matches(|sign: char| !sign.is_ascii_alphanumeric())
}

/// Reads the digits at the start of a text.
fn number(text: &str) -> Option<u32> {
    text.split(|sign: char| !sign.is_ascii_digit()).next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_opens_its_step_despite_trailing_text() {
        for (end, step, since, reached_at) in [
            (".2", 1, None, None),
            (".2.340&lang=zh", 1, Some(340), None),
            (".2.340).", 1, Some(340), None),
            (".2.340.400&x", 1, Some(340), Some(400)),
            ("&embed", 0, None, None),
            (").", 0, None, None),
        ] {
            let address = Address::parse(&format!("lesson=07-taken-back{end}")).expect(end);
            assert_eq!(
                address.place.activity,
                Activity::Lesson { name: "07-taken-back".into(), step }
            );
            assert_eq!((address.since, address.reached_at), (since, reached_at), "{end}");
        }
    }

    #[test]
    fn a_value_that_names_no_place_is_an_error() {
        for fragment in ["lesson=a.0", "lesson=a.x", "tour=0", "rehearsal=x", "story=none.n1.1"] {
            assert_eq!(Address::parse(fragment), Err(Torn::Garbled), "{fragment}");
        }
    }
}
