//! What each message does to the state.

use super::{
    State,
    guide::Guide,
    kept::{self, device::Shelf},
    lab::{Lab, Selection, playback::Goal, scrollback::LineKind},
    look::{
        Dialog, Sight, Why,
        level::Level,
        notice::{Noticed, Source},
        panes::{Pane, Width},
    },
    msg::{LessonMsg, Msg, StoryMsg},
};

impl State {
    /// Handles a message when the real clock says `now_ms`.
    pub fn update(&mut self, msg: Msg, now_ms: f64) {
        self.lab.catch_up(now_ms);
        let cursor = self.lab.timeline().cursor();
        self.handle(msg, now_ms);
        if self.lab.timeline().cursor() != cursor {
            self.look.leave_headline();
        }
        self.keep_up();
        self.write_address(true);
    }

    fn handle(&mut self, msg: Msg, now_ms: f64) {
        match msg {
            Msg::Toggle if self.is_playing() => self.hold().pause(),
            Msg::Toggle if self.resume_story(now_ms) => {}
            Msg::Toggle | Msg::Play => self.without_story().play(),
            Msg::Pause => self.hold().pause(),
            Msg::Back if self.shows_story() => self.change_story(StoryMsg::Back),
            Msg::Forward if self.shows_story() => self.change_story(StoryMsg::Next),
            Msg::Back => self.lab.back(),
            Msg::Forward => self.lab.forward(),
            Msg::Seek(moment) => self.hold().seek(moment),
            Msg::SeekTime(at) => self.hold().seek_time(at),
            Msg::Speed(speed) => self.lab.set_speed(speed),
            Msg::PauseWhen(when) => self.lab.playback.pause_when = when,
            Msg::ToAnswer(block) => self.without_story().rush(Goal::Answer(block)),

            Msg::Tour(msg) => self.change_tour(msg),
            Msg::Lesson(msg) => self.change_lesson(msg),
            Msg::Story(msg) => self.change_story(msg),
            Msg::Follow(moment) => self.follow(moment),
            Msg::Rehearse(Some(setup)) => self.rehearse(setup),
            Msg::Rehearse(None) => self.go_home(),
            Msg::Escape => self.escape(),

            Msg::Run(command) => self.run(command),
            Msg::Hand(msg) => self.use_hand(msg),
            Msg::Type(terminal, line) => self.type_line(terminal, &line),
            Msg::NewCluster(members) => self.new_cluster(members),
            Msg::Cancel(block) => self.act(|lab| lab.cancel(block)),
            Msg::OpenRun(moment, seed) => {
                self.act(|lab| lab.open_run(moment, seed));
                self.show(Level::Cluster);
            }
            Msg::ShowJump => {
                self.act(Lab::show_jump);
                self.show(Level::Cluster);
            }
            Msg::CancelStudy => self.lab.cancel_study(),
            Msg::Found(block, found) => {
                if self.lab.scrollback.has(block) {
                    self.lab.scrollback.answer(block, LineKind::Found(found), "", None);
                }
            }
            Msg::Clear(terminal) => self.lab.scrollback.clear(terminal),
            Msg::OpenTerminal => self.without_story().open_terminal(),
            Msg::CloseTerminal(terminal) => self.without_story().close_terminal(terminal),

            Msg::Select(selection) => self.select(selection),
            Msg::Show(level) => self.show(level),
            Msg::Overview => {
                let overview = self.look.overview;
                self.close_story();
                self.show(overview);
            }
            Msg::Explain(moment) => {
                self.hold().seek(moment);
                self.look.explain(Why::Moment);
            }
            Msg::Why(true) => self.look.explain(Why::Moment),
            Msg::Why(false) => self.look.why = None,
            Msg::Because(_) => self.look.explain(Why::Headline),
            Msg::Tools(is_open) => self.look.shows_tools = is_open,
            Msg::InspectAt(options) => {
                self.look.options = options;
                self.look.pointed = None;
            }
            Msg::Pane(pane) => self.toggle(pane),
            Msg::Prompt => self.look.panes.uncover(),
            Msg::AsTable => self.look.as_table ^= true,
            Msg::Lanes(msg) => self.look.lanes.change(msg),
            Msg::Theme(theme) => self.look.theme = theme,
            Msg::Speak(language) => self.speak(language),
            Msg::Present => self.look.presenting ^= true,
            Msg::Dialog(dialog) => self.show_dialog(dialog),
            Msg::Resize(room) => self.look.room = room,
            Msg::ResizeStage(room) => self.look.stage = room,
            Msg::Notify(notice) => self.look.notice = Some(notice),
            Msg::Fade(old) => _ = self.look.notice.take_if(|notice| *notice == old),
            Msg::Dismiss => {
                self.stop_arrival();
                self.look.notice = None;
            }

            Msg::Navigate(entry) => self.navigate(&entry),
            Msg::Load(name, text) => self.open_run(Source::File(name), &text),
            Msg::BringBack(Some(id)) => self.bring_back(id),
            Msg::BringBack(None) => self.runs.offered = None,
            Msg::RemoveRun(id) => {
                self.runs.remove(id);
                self.save();
            }
            Msg::Remember => self.save(),

            Msg::Wake | Msg::Refresh => {}
            // these need the browser, so the application handles them
            Msg::Worker(_)
            | Msg::Live(_)
            | Msg::Language(_)
            | Msg::Keep(_)
            | Msg::Share
            | Msg::Embed
            | Msg::Save
            | Msg::SaveLesson
            | Msg::Choose { .. }
            | Msg::Files(_)
            | Msg::Begin(_)
            | Msg::Restore(..) => {}
        }
    }

    /// Puts a level on the stage. No story plays on the ring, so an open one ends there.
    pub(super) fn show(&mut self, level: Level) {
        if level == Level::Cluster {
            if self.guide.detour().is_none() {
                self.close_story();
            }
            return self.look.choose(Sight::default());
        }
        self.hold();
        // the next level is about the same member
        let member = if self.look.level.has_member() { self.member() } else { self.look.member };
        self.look.choose(Sight { level, member });
    }

    /// Handles a click on the stage. A click on a member opens it.
    fn select(&mut self, selection: Selection) {
        let Selection::Member(id) = selection else {
            self.lab.selection = selection;
            return;
        };
        let world = self.lab.timeline().world();
        if world.machine(id).is_some() {
            let is_in_rows = self.guide.following().is_some_and(|it| it.level == Level::Rows);
            if self.look.member != Some(id) || is_in_rows {
                self.without_story();
            }
            self.lab.selection = Selection::Nothing;
            self.look.show_member(id);
        } else if world.awaited().is_some_and(|(machine, _)| machine == id) {
            // there's nothing inside yet, so the cluster offers to start it
            self.show(Level::Cluster);
            self.lab.selection = selection;
        }
    }

    /// Opens or closes a pane. The browser remembers it, unless a lesson has arranged the panes.
    fn toggle(&mut self, pane: Pane) {
        self.look.panes.toggle(pane, self.look.width);
        if self.guide.below_story().reading().is_none() {
            let _ = self.device.set(Shelf::Lasting, kept::PANES, &self.look.panes.write());
        }
    }

    pub(super) fn show_dialog(&mut self, dialog: Option<Dialog>) {
        self.look.dialog = dialog;
        match dialog {
            // another tab may have read on
            Some(Dialog::Lessons) => {
                self.library.progress = kept::progress::Progress::load(&*self.device)
            }
            None if self.library.is_lost() => self.arrive_without_lesson(),
            Some(_) | None => {}
        }
    }

    fn speak(&mut self, language: &'static str) {
        if std::mem::replace(&mut self.language, language) != language {
            self.library.reload();
            // the explained headline is a sentence in the old language
            self.look.leave_headline();
        }
    }

    /// Closes whatever was opened last. Pressed often enough, Esc leads to free play.
    fn escape(&mut self) {
        let look = &mut self.look;
        let story_level = self.guide.telling().map(|telling| telling.following.level);
        if look.dialog.is_some() {
            self.show_dialog(None);
        } else if self.library.term.is_some() {
            self.library.term = None;
        } else if look.notice.as_ref().is_some_and(|it| !matches!(it.what, Noticed::Opening { .. }))
        {
            look.notice = None;
        } else if look.width == Width::Narrow && look.panes.front().is_some() {
            look.panes.uncover();
        } else if look.level == Level::Cluster && self.lab.selection != Selection::Nothing {
            self.lab.selection = Selection::Nothing;
        } else if look.pointed.is_some() {
            look.pointed = None;
        } else if self.lab.composer.revision(self.lab.timeline().world()).is_some() {
            self.lab.composer.verb = None;
            self.lab.composer.revision = None;
        } else if look.why.is_some() {
            look.why = None;
        } else if matches!(look.level, Level::Rows | Level::Member)
            && look.options.choice.at.is_some()
        {
            look.options.choice.at = None;
        } else if story_level == Some(look.level) {
            self.close_story();
        } else if let Some(level) = story_level {
            self.show(level);
        } else if let Level::Member | Level::Tool(_) = look.level {
            self.show(self.look.overview);
        } else if look.level != Level::Cluster {
            self.show(self.look.level.up());
        } else if self.is_embedded {
            // a frame has no menu that would lead back to its lesson
        } else if let Guide::Lesson { .. } = self.guide {
            self.change_lesson(LessonMsg::Leave);
        } else {
            self.go_home();
        }
    }
}
