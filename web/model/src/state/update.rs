//! What each message does to the state.

use super::{
    State,
    demo::DeckMsg,
    guide::Guide,
    lab::{Lab, terminal::scrollback::LineKind},
    msg::{LessonMsg, Msg, StoryMsg},
    storage::{self, device::Shelf},
    ui::{
        Dialog, Viewpoint, Why,
        level::Level,
        notice::{Noticed, Source},
        panes::Width,
    },
};
use engine::base::pasted::decode_whole;
use figures::options::Selection;

impl State {
    /// Handles a message when the real clock says `now_ms`.
    pub fn update(&mut self, msg: Msg, now_ms: f64) {
        let Some(msg) = self.hold_back_posted(msg) else { return };
        self.lab.catch_up(now_ms);
        let cursor = self.lab.timeline().cursor();
        self.handle(msg);
        if self.lab.timeline().cursor() != cursor {
            self.ui.leave_headline();
        }
        self.note_slide_view();
        self.keep_up();
        self.write_address(true);
    }

    #[expect(clippy::too_many_lines, reason = "one table is easier to read than two halves")]
    fn handle(&mut self, msg: Msg) {
        match msg {
            Msg::Toggle if self.is_playing() => self.handle(Msg::Pause),
            Msg::Toggle if self.guide.resume_story() => {}
            Msg::Toggle | Msg::Play => self.play(),
            Msg::Pause => {
                self.autoplay.is_paused = true;
                self.hold().pause();
            }
            Msg::Back if self.shows_story() => self.change_story(StoryMsg::Back),
            Msg::Forward if self.shows_story() => self.change_story(StoryMsg::Next),
            Msg::Forward if self.is_between_scenes() => self.change_lesson(LessonMsg::On),
            Msg::Back => self.lab.step_back(),
            Msg::Forward => self.lab.step_forward(),
            Msg::MomentBack => self.hold().back(),
            Msg::MomentForward => self.hold().forward(),
            Msg::GoToStep(moment, at) => self.hold().go_to_step((moment, at)),
            Msg::Seek(moment) if moment > self.lab.timeline().head() => {}
            Msg::Seek(moment) => self.hold().seek(moment),
            Msg::SeekTime(at) => self.hold().seek_time(at),
            Msg::Speed(speed) => self.lab.clock.set_speed(speed),
            Msg::PauseWhen(when) => self.lab.clock.playback.pause_when = when,
            Msg::ToAnswer(block) => self.without_story().skip_to_answer(block),

            Msg::Learn(msg) => self.change_learn(msg),
            Msg::Lesson(msg) => self.change_lesson(msg),
            Msg::Article(msg) => self.change_article(msg),
            Msg::Deck(msg) => self.change_deck(msg),
            Msg::Story(msg) => self.change_story(msg),
            Msg::Follow(moment) => self.follow(moment),
            Msg::Rehearse(Some(setup)) => self.rehearse(setup),
            Msg::Rehearse(None) => self.go_home(),
            Msg::Escape => self.escape(),

            Msg::Run(command) => self.run(command),
            Msg::Gesture(msg) => self.handle_gesture(msg),
            Msg::Type(terminal, line) => self.type_line(terminal, &line),
            Msg::RunLine(terminal, line) => self.run_line(terminal, &line),
            Msg::Draft(text) => self.ui.draft.edit(text),
            Msg::Submit { advised } => self.submit(advised),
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
                if self.lab.terminals.scrollback.has(block) {
                    self.lab.terminals.scrollback.answer(block, LineKind::Found(found), "", None);
                }
            }
            Msg::Clear(terminal) => self.lab.terminals.scrollback.clear(terminal),
            Msg::OpenTerminal => self.without_story().terminals.open_another(),
            Msg::CloseTerminal(terminal) => self.without_story().close_terminal(terminal),

            Msg::Select(selection) => self.select(selection),
            Msg::MemberMenu(member) => {
                self.ui.member_menu = member;
                self.ui.pointed = None;
            }
            Msg::Show(level) => self.show(level),
            Msg::Overview => {
                let overview = self.ui.overview;
                self.without_story();
                self.show(overview);
            }
            Msg::Explain(moment) => {
                self.hold().seek(moment);
                self.ui.explain(Why::Moment);
            }
            Msg::Why(true) => self.ui.explain(Why::Moment),
            Msg::Why(false) => self.ui.why = None,
            Msg::Because(_) => self.ui.explain(Why::Headline),
            Msg::InspectAt(options) => {
                self.ui.options = options;
                self.ui.has_acted_here = false;
                self.ui.pointed = None;
            }
            Msg::ToggleTerminal => self.toggle_terminal(),
            Msg::Prompt => {
                self.ui.terminal.uncover();
                // a figure only has a prompt on request
                self.ui.has_typed |= self.is_article();
            }
            Msg::AsTable if self.ui.level == Level::Cluster => self.ui.as_table ^= true,
            Msg::AsTable => self.ui.options.tables ^= true,
            Msg::Lanes(msg) => self.change_lanes(msg),
            Msg::Export(msg) => self.change_export(msg),
            Msg::Theme(theme) => self.ui.theme = theme,
            Msg::Speak(language) => self.speak(language),
            Msg::Present if self.has_editor() && self.ui.presenting => {
                self.change_deck(DeckMsg::Edit)
            }
            Msg::Present => self.toggle_presentation(),
            Msg::Dialog(dialog) => self.show_dialog(dialog),
            // a hidden ring keeps its size, so that it is there at once for the focus
            Msg::Resize(room) if room.width == 0 => {}
            Msg::Resize(room) => self.ui.room = room,
            Msg::ResizeStage(room) => self.ui.stage = room,
            Msg::Notify(notice) => self.ui.notice = Some(notice),
            Msg::Fade(old) => _ = self.ui.notice.take_if(|notice| *notice == old),
            Msg::Dismiss => {
                self.stop_arrival();
                self.close_notice();
            }

            Msg::Navigate(entry) => self.navigate(&entry),
            Msg::Load(name, bytes) => match decode_whole(&bytes) {
                Ok(text) => self.open_run(Source::File(name), &text),
                Err(why) => self.refuse_file(name, why),
            },
            Msg::BringBack(Some(id)) => self.bring_back(id),
            Msg::BringBack(None) => self.decline_offer(),
            Msg::RemoveRun(id) => {
                self.runs.remove(id);
                self.save();
            }
            Msg::Remember => self.save(),

            Msg::Wake | Msg::Refresh => {}
            // these need the browser, so the application handles them
            Msg::Worker(_)
            | Msg::Live(_)
            | Msg::ResizeWindow
            | Msg::MakeStill
            | Msg::Language(_)
            | Msg::Keep(_)
            | Msg::Share
            | Msg::ShareWork
            | Msg::Embed
            | Msg::Save
            | Msg::EmbedPlaying
            | Msg::MakeDemo
            | Msg::SaveDemo
            | Msg::Choose { .. }
            | Msg::Files(_)
            | Msg::Begin(_)
            | Msg::Restore(..) => {}
        }
    }

    /// Puts a level on the stage. No story plays on the ring, so an open one ends there.
    pub(super) fn show(&mut self, level: Level) {
        if level == Level::Cluster {
            self.without_story();
            return self.ui.choose(Viewpoint::default());
        }
        self.hold();
        // the next level is about the same member
        let member = if self.ui.level.has_member() { self.member() } else { self.ui.member };
        self.ui.choose(Viewpoint { level, member });
    }

    /// Opens a member, or selects anything else.
    fn select(&mut self, selection: Selection) {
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

    /// The browser remembers it, unless a lesson has arranged the page.
    fn toggle_terminal(&mut self) {
        self.ui.terminal.toggle(self.ui.width);
        if self.guide.below_story().session().is_none() {
            let _ = self.device.set(Shelf::Lasting, storage::PANES, self.ui.terminal.write());
        }
    }

    /// An article's slides begin at the section that the reader is at.
    fn toggle_presentation(&mut self) {
        if let Some(figure) = self.section_elsewhere().and(self.figure_in_sight()) {
            self.use_figure(figure);
        }
        self.ui.presenting ^= true;
    }

    fn show_dialog(&mut self, dialog: Option<Dialog>) {
        self.ui.dialog = dialog;
        if dialog == Some(Dialog::Runs) {
            self.runs.load_new_work();
        }
    }

    fn speak(&mut self, language: &'static str) {
        if std::mem::replace(&mut self.language, language) != language {
            self.library.reload();
            // the explained headline is a sentence in the old language
            self.ui.leave_headline();
        }
    }

    /// Closes whatever was opened last. Pressed often enough, Esc leads to free play.
    fn escape(&mut self) {
        let has_editor = self.has_editor();
        let is_example = self.guide.is_example();
        let is_taken = self.guide.detour().is_some();
        let is_article = self.is_article();
        let card = self.mode().card;
        let has_options = self.ui.shows_options && card.has_composer && !card.is_complete;
        let ui = &mut self.ui;
        let is_story = self.guide.story_session().is_some();
        if ui.dialog.is_some() {
            self.show_dialog(None);
        } else if ui.learn.is_some() {
            self.close_learn();
        } else if ui.member_menu.is_some() {
            ui.member_menu = None;
        } else if self.library.term.is_some() {
            self.library.term = None;
        } else if ui.notice.as_ref().is_some_and(|it| !matches!(it.what, Noticed::Opening { .. })) {
            self.close_notice();
        } else if ui.width == Width::Narrow && ui.shows_terminal() {
            ui.terminal.uncover();
        } else if ui.level == Level::Cluster && self.lab.selection != Selection::Nothing {
            self.lab.selection = Selection::Nothing;
        } else if ui.level == Level::Lanes && ui.lanes.chosen.is_some() {
            ui.lanes.chosen = None;
        } else if ui.pointed.is_some() {
            ui.pointed = None;
        } else if self.lab.composer.revision(self.lab.timeline().world()).is_some() {
            self.lab.composer.verb = None;
            self.lab.composer.revision = None;
            ui.shows_options = false;
        } else if has_options {
            ui.shows_options = false;
        } else if ui.why.is_some() {
            ui.why = None;
        } else if matches!(ui.level, Level::Rows | Level::Terms | Level::Member)
            && ui.options.choice.at.is_some()
        {
            ui.options.choice.at = None;
        } else if is_article && ui.is_chosen {
            self.show_viewpoint(None);
        } else if is_article {
            self.change_lesson(LessonMsg::Leave);
        } else if has_editor && self.guide.detour().is_some() {
            self.return_to_step();
        } else if has_editor && (ui.presenting || ui.is_chosen) {
            self.change_deck(DeckMsg::Edit);
        } else if has_editor {
            self.go_home();
        } else if is_story && (ui.level == Level::Member || is_example && is_taken) {
            self.change_story(StoryMsg::Close);
        } else if is_example && !is_story && !ui.is_chosen && !self.is_embedded {
            self.change_lesson(LessonMsg::Leave);
        } else if is_story {
            self.show(Level::Member);
        } else if let Level::Member | Level::Programs | Level::Tool(_) = ui.level {
            self.show(self.ui.overview);
        } else if ui.level != Level::Cluster {
            self.show(self.ui.level.up());
        } else if self.is_embedded {
            // a frame has no menu that would lead back to its lesson
        } else if let Guide::Lesson { .. } = self.guide {
            self.change_lesson(LessonMsg::Leave);
        } else {
            self.go_home();
        }
    }
}
