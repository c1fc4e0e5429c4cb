//! What the visitor does without typing. In a lesson or a story, that's a detour, which returns to its step.

use super::{
    State,
    guide::{Guide, ideas::Idea},
    lab::{
        UNDO,
        composer::{Composer, Verb},
        playback::Goal,
        scrollback::FIRST,
        survey::{is_removed, recent_acts},
    },
    msg::{GestureMsg, StoryMsg},
    ui::{level::Level, options::Half},
};
use engine::{
    base::MachineId,
    lab::insight::path::{begun_at, follow},
    sim::{Action, MomentId, timeline::Timeline},
};

impl State {
    pub(super) fn use_hand(&mut self, msg: GestureMsg) {
        self.ui.member_menu = None;
        match msg {
            GestureMsg::Run(commands) => {
                self.take_hold();
                for command in commands {
                    self.run(command);
                }
            }
            GestureMsg::Compose(composer) => {
                self.compose(composer);
                self.ui.draft.compose(self.composed());
            }
            GestureMsg::Adjust(composer) => self.compose(composer),
            GestureMsg::Send(composer) => {
                self.compose(composer);
                self.run_line(FIRST, &self.composed());
            }
            GestureMsg::Point(pointed) => {
                self.ui.pointed = pointed;
                self.ui.options.choice.at = None;
            }
            GestureMsg::Story { write, otherwise } => self.tell_about(write, otherwise),
            GestureMsg::Skip(wait) => self.without_story().rush(Goal::EndOf(wait)),
            GestureMsg::Shortcut(shortcut) => {
                self.take_hold();
                self.prepare_for_command();
                self.act(|lab| lab.take_shortcut(shortcut));
            }
            GestureMsg::Replay => _ = self.without_story().replay_request(),
            GestureMsg::Undo => {
                let lab = self.without_story();
                lab.leave_replay();
                let resumes = lab.playback.playing || lab.playback.resumes;
                if let Some(first) = start_of_gesture(lab.timeline()) {
                    lab.seek(first);
                }
                lab.type_line(FIRST, UNDO);
                lab.playback.resumes = resumes;
                lab.playback.is_slowed = false;
            }
            GestureMsg::Return => self.end_detour(),
        }
    }

    /// Returns the member that your requests go to: the one with the plug, or else the open one. Lessons and the tour count on
    /// the usual endpoints.
    pub fn endpoint(&self) -> Option<MachineId> {
        let world = self.lab.timeline().world();
        let is_inside =
            matches!(self.ui.level, Level::Member | Level::Part(_)) && !self.guide.has_text();
        let open =
            self.member().filter(|id| is_inside && world.machine(*id).is_some_and(|it| it.is_up()));
        self.plug().or(open)
    }

    /// Returns the member with the plug, unless it was removed.
    pub(super) fn plug(&self) -> Option<MachineId> {
        let world = self.lab.timeline().world();
        self.lab
            .composer
            .member
            .filter(|id| world.machine(*id).is_some() && !is_removed(world, *id))
    }

    /// Returns the command that Run sends if nothing is typed. During a story, that's for the run which it has interrupted.
    pub fn composed(&self) -> String {
        let waiting = self
            .guide
            .telling()
            .filter(|it| it.detour.is_none())
            .and_then(|it| it.back.lab.as_ref());
        if let Some(lab) = waiting {
            return lab.composer.command(lab.timeline());
        }
        let member = self.endpoint().filter(|_| self.lab.composer != Composer::default());
        Composer { verb: Some(self.verb()), ..self.lab.composer.at_member(member) }
            .command(self.lab.timeline())
    }

    /// Returns the kind of that command. A task gets no write that the reader didn't choose, because that could spoil it.
    pub fn verb(&self) -> Verb {
        let composer = &self.lab.composer;
        let is_task = self.guide.reading().is_some_and(|reading| reading.step().goal.is_some());
        if is_task {
            composer.verb.unwrap_or(Verb::Get)
        } else {
            composer.verb(self.lab.timeline())
        }
    }

    fn compose(&mut self, composer: Composer) {
        self.take_hold();
        if composer.revision(self.lab.timeline().world()).is_some() {
            self.ui.options.half = Some(Half::Store);
        }
        if composer.key != self.lab.composer.key {
            // the picture follows the card's key
            self.ui.options.choice.key = None;
        }
        self.ui.pointed = None;
        self.without_story().composer = composer;
    }

    /// Prepares the composer for the request after this line. If you've typed your own, it follows that.
    pub(super) fn compose_next(&mut self, line: &str) {
        let is_composed = line == self.composed();
        let composer = &mut self.lab.composer;
        composer.value = None;
        if !is_composed {
            *composer = Composer::default().at_member(composer.member);
        } else if composer.verb == Some(Verb::Watch) {
            // the watcher takes the place of its handle
            composer.revision = None;
        }
    }

    /// Gives the visitor the cluster that they see. Where a text has stopped the clock, their first action starts it.
    fn take_hold(&mut self) {
        let is_new = self.guide.detour().is_none();
        if let Guide::Story(telling) = &mut self.guide
            && telling.back.lab.is_some()
        {
            telling.due_ms = None;
            telling.detour.get_or_insert(telling.following.done);
        }
        if let Guide::Lesson { reading, .. } = &mut self.guide {
            reading.begin_detour();
        }
        if self.guide.detour().is_some() {
            if is_new {
                self.lab.drop_future();
            }
            self.ui.has_typed = true;
            self.lab.playback.resumes = true;
        }
    }

    fn end_detour(&mut self) {
        let Some(done) = self.guide.detour() else { return };
        match self.guide.telling() {
            Some(telling) => _ = self.open_story(telling.plot),
            None => self.return_to_step(),
        }
        self.keep_up();
        if let Some(step) = done.checked_sub(1) {
            self.change_story(StoryMsg::Go(step));
        }
    }

    /// Opens the story of the write with this ID, or else one of the menu.
    fn tell_about(&mut self, write: Option<u64>, otherwise: Idea) {
        let timeline = self.lab.timeline();
        let begun = recent_acts(timeline)
            .filter_map(|act| begun_at(timeline, write.and(Some(act.moment))?));
        let path =
            begun.map(|begun| follow(timeline, begun)).find(|path| path.round.proposed == write);
        match path.filter(|_| self.guide.telling().is_none()) {
            Some(path) => self.follow(path.id),
            None => self.change_story(StoryMsg::Begin(otherwise)),
        }
    }
}

/// Returns the first of the last actions that changed single links at one instant, as a gesture does.
fn start_of_gesture(timeline: &Timeline) -> Option<MomentId> {
    let instant = recent_acts(timeline).next()?.at;
    let links = recent_acts(timeline).take_while(|act| {
        act.at == instant && matches!(act.action, Action::Cut { .. } | Action::Mend { .. })
    });
    links.last().map(|act| act.moment)
}
