//! The address of a place, and the links that carry a run.

use super::AddressBar;
use crate::state::{
    address::{self, Activity, EMBED, OWN, Place, SHOWN, StoryStep, link},
    lesson::session::LessonSession,
    persistence::Storage,
    stage::Stage,
    story::stories::Plot,
    ui::notice::Noticed,
};

/// Makes links to what is on the stage.
pub struct Links<'a> {
    pub(in crate::state) stage: &'a Stage,
    pub(in crate::state) storage: &'a Storage,
    pub(in crate::state) bar: &'a AddressBar,
}

impl Links<'_> {
    /// Returns the address of a place.
    pub(crate) fn fragment(&self, place: &Place) -> String {
        let mut parts = format!("{place}{}", self.bar.language_part(self.stage.ui.language));
        if self.stage.autoplay.loops && place.activity != Activity::FreePlay {
            parts += &format!("&{}", address::AUTOPLAY);
        }
        if self.stage.ui.hides_notes && place.activity != Activity::FreePlay {
            parts += &format!("&{}", address::WITHOUT_NOTES);
        }
        if self.stage.ui.is_embedded {
            let run =
                self.bar.embedded_run.as_deref().filter(|_| place.activity == Activity::FreePlay);
            parts = format!(
                "{}{parts}{}&{EMBED}",
                run.unwrap_or_default(),
                self.storage.visit.own_lesson_parts(&place.activity)
            );
        }
        parts.trim_start_matches('&').into()
    }

    /// Returns the link that *Share* gives. In a lesson, it leads to the section on the screen and has none of the reader's work.
    ///
    /// # Errors
    /// As for [`Links::link_with_run`].
    pub fn link_to_share(&self) -> Result<String, Noticed> {
        if !self.shares_section() {
            return self.link_with_run();
        }
        let Place { activity, side, position, .. } = self.stage.place();
        Ok(self.link_to(&Place { activity, side, position, ..Place::default() }))
    }

    /// Returns true if that link leads to a lesson's section, and has no run.
    pub fn shares_section(&self) -> bool {
        self.stage.guide.lesson().is_some() && !self.stage.is_editing()
    }

    fn link_to(&self, place: &Place) -> String {
        let lesson = self.storage.visit.own_lesson_parts(&place.activity);
        let link = format!("{place}{lesson}{}", self.bar.language_part(self.stage.ui.language));
        link.trim_start_matches('&').into()
    }

    /// Returns a link to the run on the stage, at this moment and with this view.
    ///
    /// # Errors
    /// The run began with the visitor's own files, or it's too long.
    pub fn link_with_run(&self) -> Result<String, Noticed> {
        // from the editor you pass on the whole demo
        if self.stage.is_editing() {
            let activity = Activity::Lesson { name: OWN.into(), step: 0 };
            return Ok(self.link_to(&Place { activity, ..Place::default() }));
        }
        // a step that plays and a knob bring their own runs
        let is_knob = self.stage.guide.session().is_some_and(|it| it.position().is_some());
        if self.stage.guide.clip().is_some() || is_knob {
            return Ok(self.link_to(&self.figure_on_stage()));
        }

        let mut link =
            link::of_run(self.stage.lab.timeline(), &self.stage.guide.public_commands())?;
        if let Some(session) = self.stage.guide.lesson() {
            let Place { activity, side, position, viewpoint, .. } = self.stage.place_on_stage();
            link += &format!("{activity}.{}", session.answers.since);
            if let Some(moment) = session.answers.reached_at {
                link += &format!(".{moment}");
            }
            if session.answers.is_solved {
                link += &format!("&{SHOWN}");
            }
            link += &self.storage.visit.own_lesson_parts(&activity);
            link += &Place { side, position, viewpoint, ..Place::default() }.to_string();
        } else {
            link += &self.stage.ui.terminal.to_link();
            link += &self.stage.ui.level.to_link(self.stage.ui.member);
        }
        if let Some(story_cursor) =
            self.stage.guide.story_cursor().filter(|_| self.stage.shows_story())
        {
            let plot = Plot::Recorded(story_cursor.story.id);
            link +=
                &format!("&step={}", StoryStep { plot, step: story_cursor.done.saturating_sub(1) });
        }
        Ok(link + &self.bar.language_part(self.stage.ui.language))
    }

    /// Returns the shortest link for a room full of phones: to the open step, or else to this run. It
    /// has none of the speaker's notes.
    pub fn shortest_link(&self) -> Option<String> {
        let activity = self.stage.place_on_stage().activity;
        if let Some(deck) = self.stage.guide.deck() {
            let text = address::own_lesson_parts(&deck.without_notes().to_lesson());
            let link =
                format!("{activity}{text}{}", self.bar.language_part(self.stage.ui.language));
            return Some(link.trim_start_matches('&').into());
        }

        let session = self.stage.guide.lesson();
        let link = if session.is_some_and(|it| it.is_ours) {
            let Place { activity, side, position, .. } = self.stage.place();
            self.fragment(&Place { activity, side, position, ..Place::default() })
        } else {
            self.link_to_share().ok()?
        };
        let has_notes = session.is_some_and(LessonSession::is_lecture)
            && !address::has(&link, address::WITHOUT_NOTES);
        Some(if has_notes { format!("{link}&{}", address::WITHOUT_NOTES) } else { link })
    }

    /// Returns only the figure that's on the stage, and not how the visitor looks at it.
    fn figure_on_stage(&self) -> Place {
        let Place { activity, side, position, .. } = self.stage.place_on_stage();
        Place { activity, side, position, ..Place::default() }
    }
}
