//! Writes the visitor's place into the address and the browser's history, and makes links that carry a run.

use super::{Activity, EMBED, OWN, Place, SHOWN, StoryStep, link};
use crate::state::{
    State, address,
    guide::Guide,
    lab::Edition,
    lesson::session::LessonSession,
    storage::work::name_in_address,
    story::stories::Plot,
    ui::{level::Level, notice::Noticed},
};
use engine::lab::lesson::course::CHALLENGES;

/// What the browser's address bar has.
#[derive(Default)]
pub(crate) struct AddressBar {
    pub fragment: String,
    /// The place that it stands for.
    pub place: Place,
    /// What the rest of the address depends on.
    context: Option<(Edition, &'static str)>,
    /// An address has named the language, so even English stays in it.
    pub names_language: bool,
    /// The run in a frame's address. It stays there, because a frame may not be allowed to store anything.
    pub embedded_run: Option<String>,
}

impl AddressBar {
    pub(super) fn read(&mut self, fragment: String, is_embedded: bool) {
        self.names_language |= address::value(&fragment, "lang").is_some();
        if is_embedded {
            let run = link::from_fragment(&fragment).and_then(Result::ok);
            self.embedded_run = run.as_deref().map(link::to_fragment);
        }
        self.fragment = fragment;
    }

    fn language_part(&self, language: &str) -> String {
        let short = language.split('-').next().unwrap_or_default();
        if short != "en" || self.names_language { format!("&lang={short}") } else { String::new() }
    }
}

impl State {
    /// Returns where the visitor is.
    pub fn place(&self) -> Place {
        let place = self.place_on_stage();
        match (self.section_elsewhere(), &place.activity) {
            (Some((step, side)), Activity::Lesson { name, .. }) => {
                let activity = Activity::Lesson { name: name.clone(), step };
                Place { activity, side, position: None, viewpoint: None, ..place }
            }
            _ => place,
        }
    }

    /// Returns the same, except that in an article it's the figure in use, wherever the reader has scrolled.
    pub(super) fn place_on_stage(&self) -> Place {
        let activity = match self.guide.below_story() {
            Guide::Visitor | Guide::Story(_) => Activity::FreePlay,
            Guide::Lesson { session, .. } if let Some(step) = session.challenge => {
                Activity::Lesson { name: CHALLENGES.into(), step }
            }
            Guide::Lesson { session, .. } => {
                Activity::Lesson { name: name_in_address(session).into(), step: session.step }
            }
            Guide::Rehearsal { setup, .. } => Activity::Rehearsal(*setup),
        };
        let is_elsewhere = match &self.guide {
            Guide::Visitor | Guide::Rehearsal { .. } => self.ui.level != Level::Cluster,
            Guide::Story(_) => self.ui.level != Level::Member,
            Guide::Lesson { .. } => self.ui.is_chosen,
        };
        let story = self
            .guide
            .story_session()
            .map(|it| StoryStep { plot: it.plot, step: it.cursor.done.saturating_sub(1) });
        let session = self.guide.below_story().session();
        Place {
            activity,
            side: session.map_or(0, |it| it.side),
            position: session.and_then(|it| it.answers.position),
            viewpoint: is_elsewhere.then(|| self.ui.viewpoint()),
            story,
            learn: self.ui.learn,
            is_presenting: self.ui.presenting,
        }
    }

    /// Returns only the figure that's on the stage, and not how the visitor looks at it.
    fn figure_on_stage(&self) -> Place {
        let Place { activity, side, position, .. } = self.place_on_stage();
        Place { activity, side, position, ..Place::default() }
    }

    /// Updates the address if the place or the run has changed. Until then, a link stays in it. Only the visitor's own moves add
    /// entries to the history, and a frame adds none to its host's.
    pub(crate) fn write_address(&mut self, is_move: bool) {
        let place = self.place();
        let is_current = self.bar.place == place
            && self.bar.context == Some((self.lab.edition(), self.language));
        if is_current || self.arrival.is_some() {
            return;
        }
        let is_new = is_move && !self.device.is_framed() && !place.is_same_entry(&self.bar.place);
        let current = self.fragment(if is_new { &self.bar.place } else { &place });
        if current != self.bar.fragment {
            self.device.replace_entry(self.visit.entry(&current));
        }
        let fragment = self.fragment(&place);
        if is_new {
            self.device.push_entry(self.visit.entry(&fragment));
        }
        self.note_address(fragment);
    }

    /// Goes to a figure as a link does, which waits for the lessons.
    pub(crate) fn visit_figure(&mut self, name: String, step: usize, side: usize) {
        let place = Place {
            activity: Activity::Lesson { name, step },
            side,
            is_presenting: self.ui.presenting,
            ..Place::default()
        };
        let entry = self.visit.entry(&self.fragment(&place));
        if self.device.is_framed() {
            self.device.replace_entry(entry.clone());
        } else {
            self.device.push_entry(entry.clone());
        }
        self.navigate(&entry);
    }

    /// Puts a link to the current state into the address, until the visitor does something.
    pub fn show_link(&mut self, fragment: String) {
        self.device.replace_entry(self.visit.entry(&fragment));
        self.note_address(fragment);
    }

    fn note_address(&mut self, fragment: String) {
        self.bar.fragment = fragment;
        self.bar.place = self.place();
        self.bar.context = Some((self.lab.edition(), self.language));
    }

    /// Returns the address of a place.
    pub(crate) fn fragment(&self, place: &Place) -> String {
        let mut parts = format!("{place}{}", self.bar.language_part(self.language));
        if self.autoplay.loops && place.activity != Activity::FreePlay {
            parts += &format!("&{}", address::AUTOPLAY);
        }
        if self.hides_notes && place.activity != Activity::FreePlay {
            parts += &format!("&{}", address::WITHOUT_NOTES);
        }
        if self.is_embedded {
            let run =
                self.bar.embedded_run.as_deref().filter(|_| place.activity == Activity::FreePlay);
            parts = format!(
                "{}{parts}{}&{EMBED}",
                run.unwrap_or_default(),
                self.visit.own_lesson_parts(&place.activity)
            );
        }
        parts.trim_start_matches('&').into()
    }

    /// Returns the link that *Share* gives. In a lesson, it leads to the section on the screen and has none of the reader's work.
    ///
    /// # Errors
    /// As for [`State::link_with_run`].
    pub fn link_to_share(&self) -> Result<String, Noticed> {
        if !self.shares_section() {
            return self.link_with_run();
        }
        let Place { activity, side, position, .. } = self.place();
        Ok(self.link_to(&Place { activity, side, position, ..Place::default() }))
    }

    /// Returns true if that link leads to a lesson's section, and has no run.
    pub fn shares_section(&self) -> bool {
        self.guide.lesson().is_some() && !self.is_editing()
    }

    fn link_to(&self, place: &Place) -> String {
        let lesson = self.visit.own_lesson_parts(&place.activity);
        let link = format!("{place}{lesson}{}", self.bar.language_part(self.language));
        link.trim_start_matches('&').into()
    }

    /// Returns a link to the run on the stage, at this moment and with this view.
    ///
    /// # Errors
    /// The run began with the visitor's own files, or it's too long.
    pub fn link_with_run(&self) -> Result<String, Noticed> {
        // from the editor you pass on the whole demo
        if self.is_editing() {
            let activity = Activity::Lesson { name: OWN.into(), step: 0 };
            return Ok(self.link_to(&Place { activity, ..Place::default() }));
        }
        // a step that plays and a knob bring their own runs
        let is_knob = self.guide.session().is_some_and(|it| it.position().is_some());
        if self.guide.clip().is_some() || is_knob {
            return Ok(self.link_to(&self.figure_on_stage()));
        }

        let mut link = link::of_run(self.lab.timeline(), &self.public_commands())?;
        if let Some(session) = self.guide.lesson() {
            let Place { activity, side, position, viewpoint, .. } = self.place_on_stage();
            link += &format!("{activity}.{}", session.answers.since);
            if let Some(moment) = session.answers.reached_at {
                link += &format!(".{moment}");
            }
            if session.answers.is_solved {
                link += &format!("&{SHOWN}");
            }
            link += &self.visit.own_lesson_parts(&activity);
            link += &Place { side, position, viewpoint, ..Place::default() }.to_string();
        } else {
            link += &self.ui.terminal.to_link();
            link += &self.ui.level.to_link(self.ui.member);
        }
        if let Some(story_cursor) = self.guide.story_cursor().filter(|_| self.shows_story()) {
            let plot = Plot::Recorded(story_cursor.story.id);
            link +=
                &format!("&step={}", StoryStep { plot, step: story_cursor.done.saturating_sub(1) });
        }
        Ok(link + &self.bar.language_part(self.language))
    }

    /// Returns the shortest link for a room full of phones: to the open step, or else to this run. It
    /// has none of the speaker's notes.
    pub fn shortest_link(&self) -> Option<String> {
        let activity = self.place_on_stage().activity;
        if let Some(deck) = self.guide.deck() {
            let text = address::own_lesson_parts(&deck.without_notes().to_lesson());
            let link = format!("{activity}{text}{}", self.bar.language_part(self.language));
            return Some(link.trim_start_matches('&').into());
        }

        let session = self.guide.lesson();
        let link = if session.is_some_and(|it| it.is_ours) {
            let Place { activity, side, position, .. } = self.place();
            self.fragment(&Place { activity, side, position, ..Place::default() })
        } else {
            self.link_to_share().ok()?
        };
        let has_notes = session.is_some_and(LessonSession::is_lecture)
            && !address::has(&link, address::WITHOUT_NOTES);
        Some(if has_notes { format!("{link}&{}", address::WITHOUT_NOTES) } else { link })
    }
}
