//! Whether the open demo is being edited, and what an action after its last slide would add.

use super::Stage;
use crate::state::{demo::Addition, guide::Guide, lesson::session::LessonSession};

impl Stage {
    /// Returns true if the column has the editor.
    pub fn is_editing(&self) -> bool {
        self.has_editor() && !self.ui.presenting
    }

    /// Returns true if the open demo is edited whenever it isn't presented.
    pub fn has_editor(&self) -> bool {
        self.wants_editor && !self.ui.is_embedded && self.guide.deck().is_some()
    }

    /// Returns true if an action would add a slide, and not be a detour.
    pub fn is_at_end_of_demo(&self) -> bool {
        self.is_editing() && self.guide.session().is_some_and(LessonSession::is_last)
    }

    /// Returns what a command after the last slide has led to, if that's worth a slide.
    pub fn demo_addition(&self) -> Option<Addition> {
        let session = self.guide.session().filter(|it| it.answers.has_acted)?;
        if !self.is_at_end_of_demo() || self.lab.is_computing() {
            return None;
        }

        let (since, timeline) = (session.answers.since, self.lab.timeline());
        let end = self.guide.deck()?.slides.last()?.end()?;
        let has_action = timeline.acts().last().is_some_and(|act| act.moment > since);
        let is_same_cluster = *timeline.scenario() == session.lesson.cluster;
        if !has_action && is_same_cluster && timeline.now() > end.1 && !self.is_playing() {
            return Some(Addition::Wait(end));
        }

        let mut steps = self.lab.nearby_steps().earlier().take_while(|step| step.moment > since);
        steps.any(|step| !step.kind.is_unrest()).then_some(Addition::Steps)
    }

    /// Goes to where a new slide begins. Unchecked slides still happen, at the end as anywhere else.
    pub(crate) fn go_to_end_of_demo(&mut self) {
        let Guide::Lesson { session, .. } = &mut self.guide else { return };
        let Some((clip, deck)) = session.open_clip().zip(session.deck.clone()) else { return };
        self.lab.pause();
        clip.skip(&mut self.lab);

        let unchecked = deck.after_last_shown();
        if !unchecked.is_empty() {
            self.lab.pass_through(unchecked.iter().flat_map(|slide| &slide.script));
            session.answers.since = self.lab.timeline().cursor();
        }
    }
}
