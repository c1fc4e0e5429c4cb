//! What the visitor does without typing. In a lesson or a story, that's a detour, which returns to its step.

use crate::state::{
    State,
    guide::Guide,
    lab::{Lab, UNDO, composer::Composer, is_request, terminal::scrollback::FIRST},
    msg::{GestureMsg, StoryMsg},
    story::stories::StoryId,
    ui::level::Level,
};
use account::{Part, survey::recent_acts};
use engine::{
    base::MachineId,
    lab::insight::path::{begun_at, follow},
};
use figures::{
    gesture::{Gesture, Verb},
    options::{Choice, Half},
};

impl State {
    pub(crate) fn handle_gesture(&mut self, msg: GestureMsg) {
        self.ui.member_menu = None;
        match msg {
            GestureMsg::Run(commands) => {
                self.take_hold();
                self.without_story();
                let before = self.lab.timeline().cursor();
                for command in commands {
                    self.run(command);
                }
                self.lab.note_click(before);
            }
            GestureMsg::Compose(composer) => {
                self.compose(composer);
                self.ui.draft.compose(self.composed());
            }
            GestureMsg::Adjust(composer) => self.compose(composer),
            GestureMsg::ChooseVerb(composer) => {
                self.handle_gesture(GestureMsg::Compose(composer));
                self.ui.shows_options = true;
            }
            GestureMsg::ShowOptions(is_shown) => self.ui.shows_options = is_shown,
            GestureMsg::Send(composer) => {
                self.compose(composer);
                self.run_line(FIRST, &self.composed());
            }
            GestureMsg::Point(pointed) => {
                self.ui.pointed = pointed;
                self.ui.options.choice.at = None;
            }
            GestureMsg::Story { write, otherwise } => self.tell_about(write, otherwise),
            GestureMsg::Skip(wait) => self.without_story().skip_wait(wait),
            GestureMsg::Shortcut(shortcut) => {
                self.act_as_one_click(|lab| lab.take_shortcut(shortcut))
            }
            GestureMsg::Script { setup, line } => self.run_offer(&setup, &line),
            GestureMsg::Choose(part, choice) => self.choose_in(part, choice),
            GestureMsg::OpenLayer(layer) => self.ui.options.choice.layer = layer,
            GestureMsg::Picture(gesture) => self.handle_picture_gesture(gesture),
            GestureMsg::Hurry(span) => self.without_story().hurry(span),
            GestureMsg::Undo => self.undo(),
            GestureMsg::Return => self.end_detour(),
        }
    }

    fn run_offer(&mut self, setup: &str, line: &str) {
        let (Choice { key, at, .. }, composer) =
            (self.ui.options.choice.clone(), self.lab.composer.clone());
        self.act_as_one_click(|lab| {
            lab.play();
            lab.composer = Composer::default().at_member(composer.member);
            if lab.commands_in_script(setup).iter().flatten().any(is_request) {
                lab.finish_earlier_requests();
            }
            lab.run_to_end(setup);
            lab.type_line(FIRST, line);
        });

        // the next button is about the same key or lease
        if self.ui.level == Level::Part(Part::KeyIndex) {
            self.ui.options.choice.key = key.or(composer.key);
        } else if self.ui.level == Level::Part(Part::Leases) {
            self.ui.options.choice.at = at.or(composer.lease);
        }
    }

    fn choose_in(&mut self, part: Part, choice: Choice) {
        if self.ui.level != Level::Part(part) {
            self.show(Level::Part(part));
        }
        // Run then asks what the picture shows
        if part == Part::KeyIndex && matches!(self.guide, Guide::Visitor) {
            self.lab.composer = Composer {
                key: choice.key.clone(),
                revision: choice.at,
                ..self.lab.composer.with_verb(Verb::Get)
            };
        }
        self.ui.options.choice = choice;
    }

    fn act_as_one_click(&mut self, action: impl FnOnce(&mut Lab)) {
        self.take_hold();
        self.prepare_for_command();
        let before = self.lab.timeline().cursor();
        self.act(action);
        self.lab.note_click(before);
    }

    /// Takes back the last click or command, with the reads after it.
    fn undo(&mut self) {
        self.without_story();
        let resumes = self.lab.clock.playback.playing || self.lab.clock.playback.resumes;
        // in a task a read is a move, and on a detour the change before it may be the guide's
        if matches!(self.guide, Guide::Visitor)
            && let Some(change) = self.lab.last_change()
            && recent_acts(self.lab.timeline()).next().is_some_and(|act| act.moment > change)
        {
            self.lab.seek(change);
        }

        let lab = &mut self.lab;
        if let Some(first) = lab.start_of_click() {
            lab.seek(first);
        }
        lab.type_line(FIRST, UNDO);
        lab.clock.playback.resumes = resumes;
    }

    /// Returns the member that your requests go to: the one with the plug, or else a slide's, or else the open one.
    /// Articles count on the usual endpoints.
    pub fn endpoint(&self) -> Option<MachineId> {
        let world = self.lab.timeline().world();
        let is_inside =
            matches!(self.ui.level, Level::Member | Level::Part(_)) && !self.guide.has_text();
        let open =
            self.member().filter(|id| is_inside && world.machine(*id).is_some_and(|it| it.is_up()));
        self.lab.plug().or_else(|| self.slide_member()).or(open)
    }

    /// Returns the command that Run sends if nothing is typed. During a look at your own request, that's for your run.
    pub fn composed(&self) -> String {
        let waiting = self
            .guide
            .story_session()
            .filter(|it| it.detour.is_none() && !self.leaves_its_cluster())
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
        let is_task = self.guide.session().is_some_and(|session| session.step().goal.is_some());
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
        if composer.revision != self.lab.composer.revision && self.ui.level.part().is_some() {
            self.ui.options.choice.at = None;
        }
        if composer.key != self.lab.composer.key {
            // the picture follows the card's key
            self.ui.options.choice.key = None;
        }
        self.ui.pointed = None;
        self.without_story().composer = composer;
    }

    /// Prepares the composer for the request after this line. If you've typed your own, it follows that.
    pub(crate) fn compose_next(&mut self, line: &str) {
        let is_composed = line == self.composed();
        let composer = &mut self.lab.composer;
        // a transaction that has failed is tried again with the same value
        if composer.verb != Some(Verb::Txn) {
            composer.value = None;
        }
        if !is_composed {
            *composer = Composer::default().at_member(composer.member);
        } else if composer.verb == Some(Verb::Watch) {
            // the watcher takes the place of its handle
            composer.revision = None;
        }
    }

    /// Gives the visitor the cluster that they see. Where a text has stopped the clock, their first action starts it.
    pub(crate) fn take_hold(&mut self) {
        let is_new = self.guide.detour().is_none();
        if let Guide::Story(session) = &mut self.guide
            && session.back.lab.is_some()
        {
            session.due_ms = None;
            session.detour.get_or_insert(session.cursor.done);
        }
        if let Guide::Lesson { session, .. } = &mut self.guide {
            session.begin_detour();
        }
        if self.guide.detour().is_some() {
            if is_new {
                self.lab.drop_future();
            }
            self.ui.has_typed = true;
            self.lab.clock.playback.resumes = true;
        }
    }

    fn end_detour(&mut self) {
        let Some(done) = self.guide.detour() else { return };
        match self.guide.story_session() {
            Some(session) => _ = self.open_story(session.plot),
            None => self.return_to_step(),
        }
        self.keep_up();
        if let Some(step) = done.checked_sub(1) {
            self.change_story(StoryMsg::Go(step));
        }
    }

    /// Opens the story of the write with this ID, or else an example.
    fn tell_about(&mut self, write: Option<u64>, otherwise: StoryId) {
        let timeline = self.lab.timeline();
        let begun = recent_acts(timeline)
            .filter_map(|act| begun_at(timeline, write.and(Some(act.moment))?));
        let path =
            begun.map(|begun| follow(timeline, begun)).find(|path| path.round.proposed == write);
        match path.filter(|_| self.guide.story_session().is_none()) {
            Some(path) => self.follow(path.id),
            None => self.change_story(StoryMsg::Begin(otherwise)),
        }
    }
}

impl State {
    fn handle_picture_gesture(&mut self, gesture: Gesture) {
        let composer = &self.lab.composer;
        let msg = match gesture {
            Gesture::Run(commands) => GestureMsg::Run(commands),
            Gesture::Plug(member) => GestureMsg::Adjust(composer.at_member(member)),
            Gesture::ChooseRevision(verb, at) => {
                GestureMsg::Compose(composer.at_revision(verb, at))
            }
            Gesture::Send(verb, member) => {
                GestureMsg::Send(composer.with_verb(verb).at_member(member.or(composer.member)))
            }
            Gesture::Point(pointed) => GestureMsg::Point(Some(pointed)),
            Gesture::Unfold(last) => {
                let action = recent_acts(self.lab.timeline()).next().map(|act| act.moment);
                self.ui.options.unfolded = Some((last, action));
                return;
            }
            Gesture::ShowStore(member) => {
                let chosen = &mut self.ui.options.choice.store;
                *chosen = if *chosen == Some(member) { None } else { Some(member) };
                return;
            }
        };
        self.handle_gesture(msg);
    }
}
