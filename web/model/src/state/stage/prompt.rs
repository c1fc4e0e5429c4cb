//! What *Run* sends. The state decides that, because the screen may be a click behind.

use super::Stage;
use crate::state::{
    lab::{
        composer::Composer,
        terminal::scrollback::{Awaited, FIRST},
    },
    lesson::session::LessonSession,
    ui::level::Level,
};
use account::survey::foremost;
use engine::base::{Bytes, MachineId};
use figures::gesture::Verb;

/// The prompt and its composer.
pub struct Prompt<'a> {
    pub(super) stage: &'a Stage,
}

impl Prompt<'_> {
    /// Returns the command that the empty prompt offers.
    pub fn suggestion(&self, advised: Option<String>) -> Option<String> {
        // an empty line is an answer too
        if self.stage.lab.terminals.is_reading_input(FIRST) {
            return None;
        }

        if self.stage.mode().card.is_quoting {
            advised
        } else {
            advised.or_else(|| Some(self.composed()))
        }
    }

    /// Returns the command that Run sends if nothing is typed. During a look at your own request, that's for your run.
    pub fn composed(&self) -> String {
        let waiting = self
            .stage
            .guide
            .story_session()
            .filter(|it| it.detour.is_none() && !self.stage.leaves_its_cluster())
            .and_then(|it| it.back.lab.as_ref());
        if let Some(lab) = waiting {
            return lab.composer.command(lab.timeline());
        }
        let member = self.endpoint().filter(|_| self.stage.lab.composer != Composer::default());
        Composer { verb: Some(self.verb()), ..self.stage.lab.composer.at_member(member) }
            .command(self.stage.lab.timeline())
    }

    /// Returns the kind of that command. A task gets no write that the reader didn't choose, because that could spoil it.
    pub fn verb(&self) -> Verb {
        let composer = &self.stage.lab.composer;
        let is_task =
            self.stage.guide.session().is_some_and(|session| session.step().goal.is_some());
        if is_task {
            composer.verb.unwrap_or(Verb::Get)
        } else {
            composer.verb(self.stage.lab.timeline())
        }
    }

    /// Returns the member that your requests go to: the one with the plug, or else a slide's, or else the open one.
    /// Articles count on the usual endpoints.
    pub fn endpoint(&self) -> Option<MachineId> {
        let world = self.stage.lab.timeline().world();
        let is_inside = matches!(self.stage.ui.level, Level::Member | Level::Part(_))
            && !self.stage.guide.has_text();
        let open = self
            .stage
            .member()
            .filter(|id| is_inside && world.machine(*id).is_some_and(|it| it.is_up()));
        self.stage.lab.plug().or_else(|| self.stage.slide_member()).or(open)
    }

    /// Returns the keys and values that the open task still asks for.
    pub fn wanted_writes(&self) -> Vec<(Bytes, Bytes)> {
        let wanted = self.stage.guide.lesson().into_iter().flat_map(LessonSession::wanted_writes);
        let open = wanted.map(|(key, value)| (Bytes::from(key), Bytes::from(value)));
        let store = foremost(self.stage.lab.timeline().world()).map(|server| server.store());
        let stored =
            |key: &Bytes| Some(store?.row(store?.key_index(key)?.modified())?.kv.value.clone());
        // a value that only has to survive mustn't be written again
        open.filter(|(key, value)| stored(key).as_ref() != Some(value)).collect()
    }

    /// Returns the verbs that the composer has in sight. The others are in a list.
    pub fn offered_verbs(&self) -> Vec<Verb> {
        let needed = self.stage.guide.lesson().map(LessonSession::needed_verbs);
        match needed {
            Some(needed) if self.stage.is_article() && !needed.is_empty() => needed,
            // a lesson may ask for any request
            Some(_) => Verb::ALL.into(),
            None => vec![Verb::Put, Verb::Get, Verb::Delete, Verb::Watch, Verb::Compact],
        }
    }
}

impl Stage {
    /// Removes a composed command from the prompt once the composer would write another one, and half a password once no command
    /// waits for it.
    pub(crate) fn drop_outdated_draft(&mut self) {
        self.ui.draft.set_secret(self.lab.terminals.awaited(FIRST) == Some(Awaited::Password));
        if self.ui.draft.is_composed() && self.ui.draft.text() != self.prompt().composed() {
            self.ui.draft.drop_composed();
        }
    }
}
