//! Which level and which member the stage shows, and the place in the address that says so.

use super::Stage;
use crate::state::{
    address::{Activity, Place, StoryStep},
    guide::Guide,
    storage::work::name_in_address,
    ui::{Viewpoint, level::Level},
};
use engine::lab::lesson::course::CHALLENGES;
use figures::options::Selection;

impl Stage {
    /// Puts a level on the stage. No story plays on the ring, so an open one ends there.
    pub(crate) fn show(&mut self, level: Level) {
        if level == Level::Cluster {
            self.without_story();
            return self.ui.choose(Viewpoint::default());
        }
        self.lab.clock.stop_beats();
        // the next level is about the same member
        let member = if self.ui.level.has_member() { self.member() } else { self.ui.member };
        self.ui.choose(Viewpoint { level, member });
    }

    /// Goes back to all members, in the view that was shown last.
    pub(crate) fn show_overview(&mut self) {
        let overview = self.ui.overview;
        self.without_story();
        self.show(overview);
    }

    /// Opens a member, or selects anything else.
    pub(crate) fn select(&mut self, selection: Selection) {
        let Selection::Member(id) = selection else {
            self.lab.selection = selection;
            return;
        };
        let world = self.lab.timeline().world();
        if world.machine(id).is_some() {
            if self.ui.member != Some(id) {
                self.without_story();
            }
            self.lab.selection = Selection::Nothing;
            self.ui.show_member(id);
        } else if world.awaited().is_some_and(|(machine, _)| machine == id) {
            // there's nothing inside yet, and its menu offers to start it
            if !self.ui.level.is_overview() {
                self.show(Level::Cluster);
            }
            self.ui.member_menu = Some(id);
        }
    }

    /// Shows what the visitor had chosen, or else what the guide shows by itself.
    pub(crate) fn show_viewpoint(&mut self, chosen: Option<Viewpoint>) {
        match (chosen, &self.guide) {
            (Some(viewpoint), _) => {
                self.ui.lead_to(viewpoint);
                self.ui.is_chosen = true;
            }
            (None, Guide::Visitor | Guide::Rehearsal { .. }) => {
                self.ui.lead_to(Viewpoint::default())
            }
            (None, Guide::Story(session)) => self.ui.lead_to(session.cursor.viewpoint()),
            (None, Guide::Lesson { session, .. }) => session.show(&mut self.ui),
        }
    }

    pub(crate) fn show_prompt(&mut self) {
        self.ui.terminal.uncover();
        // a figure only has a prompt on request
        self.ui.has_typed |= self.is_article();
    }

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
    pub(crate) fn place_on_stage(&self) -> Place {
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
}
