//! What the visitor does without typing. In a lesson or a story, that's a detour, which returns to its step.

use super::Input;
use crate::state::{
    guide::Guide,
    lab::{Lab, UNDO, composer::Composer, is_request, terminal::scrollback::FIRST},
    msg::GestureMsg,
    ui::level::Level,
};
use account::{Part, survey::recent_acts};
use figures::{
    gesture::{Gesture, Verb},
    options::{Choice, Half},
};

impl Input<'_> {
    pub(crate) fn handle_gesture(&mut self, msg: GestureMsg) {
        self.stage.ui.member_menu = None;
        match msg {
            GestureMsg::Run(commands) => {
                self.stage.take_over();
                self.stage.without_story();
                let before = self.stage.lab.timeline().cursor();
                for command in commands {
                    self.run(command);
                }
                self.stage.lab.note_click(before);
            }
            GestureMsg::Compose(composer) => {
                self.compose(composer);
                self.stage.ui.draft.compose(self.stage.prompt().composed());
            }
            GestureMsg::Adjust(composer) => self.compose(composer),
            GestureMsg::ChooseVerb(composer) => {
                self.handle_gesture(GestureMsg::Compose(composer));
                self.stage.ui.shows_options = true;
            }
            GestureMsg::ShowOptions(is_shown) => self.stage.ui.shows_options = is_shown,
            GestureMsg::Send(composer) => {
                self.compose(composer);
                self.run_line(FIRST, &self.stage.prompt().composed());
            }
            GestureMsg::Point(pointed) => {
                self.stage.ui.pointed = pointed;
                self.stage.ui.options.choice.at = None;
            }
            GestureMsg::Skip(wait) => self.stage.without_story().skip_wait(wait),
            GestureMsg::Shortcut(shortcut) => {
                self.act_as_one_click(|lab| lab.take_shortcut(shortcut))
            }
            GestureMsg::Script { setup, line } => self.run_offer(&setup, &line),
            GestureMsg::Choose(part, choice) => self.choose_in(part, choice),
            GestureMsg::OpenLayer(layer) => self.stage.ui.options.choice.layer = layer,
            GestureMsg::Picture(gesture) => self.handle_picture_gesture(gesture),
            GestureMsg::Hurry(span) => self.stage.without_story().hurry(span),
            GestureMsg::Undo => self.undo(),
        }
    }

    fn handle_picture_gesture(&mut self, gesture: Gesture) {
        let composer = &self.stage.lab.composer;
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
                let action = recent_acts(self.stage.lab.timeline()).next().map(|act| act.moment);
                self.stage.ui.options.unfolded = Some((last, action));
                return;
            }
            Gesture::ShowStore(member) => {
                let chosen = &mut self.stage.ui.options.choice.store;
                *chosen = if *chosen == Some(member) { None } else { Some(member) };
                return;
            }
        };
        self.handle_gesture(msg);
    }

    fn run_offer(&mut self, setup: &str, line: &str) {
        let (Choice { key, at, .. }, composer) =
            (self.stage.ui.options.choice.clone(), self.stage.lab.composer.clone());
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
        if self.stage.ui.level == Level::Part(Part::KeyIndex) {
            self.stage.ui.options.choice.key = key.or(composer.key);
        } else if self.stage.ui.level == Level::Part(Part::Leases) {
            self.stage.ui.options.choice.at = at.or(composer.lease);
        }
    }

    fn choose_in(&mut self, part: Part, choice: Choice) {
        if self.stage.ui.level != Level::Part(part) {
            self.stage.show(Level::Part(part));
        }
        // Run then asks what the picture shows
        if part == Part::KeyIndex && matches!(self.stage.guide, Guide::Visitor) {
            self.stage.lab.composer = Composer {
                key: choice.key.clone(),
                revision: choice.at,
                ..self.stage.lab.composer.with_verb(Verb::Get)
            };
        }
        self.stage.ui.options.choice = choice;
    }

    fn act_as_one_click(&mut self, action: impl FnOnce(&mut Lab)) {
        self.stage.take_over();
        self.prepare_for_command();
        let before = self.stage.lab.timeline().cursor();
        self.act(action);
        self.stage.lab.note_click(before);
    }

    /// Takes back the last click or command, with the reads after it.
    fn undo(&mut self) {
        self.stage.without_story();
        let resumes =
            self.stage.lab.clock.playback.playing || self.stage.lab.clock.playback.resumes;
        // in a task a read is a move, and on a detour the change before it may be the guide's
        if matches!(self.stage.guide, Guide::Visitor)
            && let Some(change) = self.stage.lab.last_change()
            && recent_acts(self.stage.lab.timeline()).next().is_some_and(|act| act.moment > change)
        {
            self.stage.lab.seek(change);
        }

        let lab = &mut self.stage.lab;
        if let Some(first) = lab.start_of_click() {
            lab.seek(first);
        }
        lab.type_line(FIRST, UNDO);
        lab.clock.playback.resumes = resumes;
    }

    fn compose(&mut self, composer: Composer) {
        self.stage.take_over();
        if composer.revision(self.stage.lab.timeline().world()).is_some() {
            self.stage.ui.options.half = Some(Half::Store);
        }
        if composer.revision != self.stage.lab.composer.revision
            && self.stage.ui.level.part().is_some()
        {
            self.stage.ui.options.choice.at = None;
        }
        if composer.key != self.stage.lab.composer.key {
            // the picture follows the card's key
            self.stage.ui.options.choice.key = None;
        }
        self.stage.ui.pointed = None;
        self.stage.without_story().composer = composer;
    }

    /// Prepares the composer for the request after this line. If you've typed your own, it follows that.
    pub(crate) fn compose_next(&mut self, line: &str) {
        let is_composed = line == self.stage.prompt().composed();
        let composer = &mut self.stage.lab.composer;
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
}
