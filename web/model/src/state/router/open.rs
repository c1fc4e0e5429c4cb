//! Goes to the place that an address names, and opens runs: from a link, a file, an earlier visit, or from before a reload. Nothing
//! changes until the lessons have arrived and the run is replayed, which happens in parts so that the page stays responsive.

use super::Router;
use crate::state::{
    address::{Activity, Address, OWN, Place, link, repair},
    guide::Guide,
    msg::Msg,
    stage::navigation::{Cause, Navigation},
    storage::{
        self,
        device::{Entry, Shelf},
        runs::Run,
        visit::{LastSeen, OwnLesson},
        work::Work,
    },
    story::{cursor::StoryCursor, stories::Plot},
    ui::{
        Viewpoint,
        learn::LearnPage,
        level::Level,
        notice::{Noticed, Source, Torn},
    },
};
use engine::{
    base::{ToText, pasted::decode_whole},
    lab::{
        lesson::read::read,
        script::share::open::{Drift, Opening, has_corrected_program},
    },
};
use std::rc::Rc;

impl Router<'_> {
    /// Opens the page's first address.
    pub(crate) fn start(&mut self, fragment: String) {
        self.bar.wants_live =
            fragment.is_empty() || Address::parse(&fragment).is_ok_and(|it| it.fits_any_run());
        // a run that's never stored comes back from its link, as long as that's in the address
        let has_link = link::from_fragment(&fragment).is_some();
        let Some(last) =
            self.storage.visit.last.take().filter(|last| last.run.is_some() || !has_link)
        else {
            let left_over = if fragment.is_empty() { self.left_over_place() } else { None };
            let fragment = left_over.map_or(fragment, |place| self.links().fragment(&place));
            return self.navigate(&Entry { fragment, visit: None });
        };
        // the address may still be a link, whose run is older than the visitor's
        let mut place =
            Place::parse(if fragment == last.fragment { &last.place } else { &fragment })
                .unwrap_or_default();
        // the story refers to a run that wasn't saved, so drop it
        let has_run = last.run.is_some() || last.story_detour.is_some();
        place.story.take_if(|_| !has_run && place.activity == Activity::FreePlay);
        self.bar.read(fragment, self.stage.ui.is_embedded);
        self.bar.wants_live = last.is_live;
        self.stage.ui.draft.replace(last.draft.clone());
        let text = last.run.as_ref().and_then(|run| run.text());
        let run = text.and_then(|text| Some((Source::Reload, Opening::parse(&text).ok()?)));
        let address = Address { place, ..Address::default() };
        self.navigator().begin_navigation(Navigation::new(
            address,
            run,
            Cause::Reload(Box::new(last)),
        ));
    }

    /// Returns the place that an earlier release kept in the storage and not in the address, but only once.
    fn left_over_place(&mut self) -> Option<Place> {
        if let Some((lesson, step)) = OwnLesson::take_left_over(&*self.storage.device) {
            self.storage.visit.own_lesson = Some(lesson);
            return Some(Place {
                activity: Activity::Lesson { name: OWN.into(), step },
                ..Place::default()
            });
        }
        let level = Level::in_panes(&self.storage.device.get(Shelf::Lasting, storage::PANES)?)?;
        let _ =
            self.storage.device.set(Shelf::Lasting, storage::PANES, self.stage.ui.terminal.write());
        Some(Place { viewpoint: Some(Viewpoint { level, member: None }), ..Place::default() })
    }

    /// Follows the browser to another entry of its history.
    pub(crate) fn navigate(&mut self, entry: &Entry) {
        let fragment = repair::clean(&entry.fragment);
        self.bar.read(fragment.clone(), self.stage.ui.is_embedded);
        self.stage.ui.dialog = None;
        if entry.visit == Some(self.storage.visit.id) {
            // going back changes the place, and never replaces the run
            let place = Place::parse(&fragment).unwrap_or_default();
            let address = Address { place, ..Address::default() };
            self.navigator().begin_navigation(Navigation::new(address, None, Cause::History));
        } else if let Err(why) = self.follow_link(&fragment) {
            self.stage.ui.warn(why);
            self.show_link(fragment);
        }
    }

    fn follow_link(&mut self, fragment: &str) -> Result<(), Noticed> {
        let mut address = Address::parse(fragment).map_err(Noticed::Torn)?;
        let run = address.run.take().map(|text| parse_run(Source::Link, &text)).transpose()?;
        if let Activity::Lesson { name, .. } = &address.place.activity
            && name == OWN
        {
            match &address.own_lesson {
                Some(text) => {
                    _ = read(OWN, text).map_err(|mistake| Noticed::BadLesson(mistake.to_text()))?
                }
                None if run.is_some() => return Err(Noticed::Torn(Torn::Cut)),
                None if self.storage.visit.own_lesson.is_none() => {
                    return Err(Noticed::Torn(Torn::NoLesson));
                }
                None => {}
            }
        }
        if let Activity::Lesson { name, .. } = &address.place.activity {
            self.storage.visit.linked_lesson = Some(name.clone());
        }

        let is_presenting = address.place.is_presenting;
        let is_only_settings = address.place == Place { is_presenting, ..Place::default() }
            && run.is_none()
            && !fragment.is_empty();
        if is_only_settings {
            address.place = Place { is_presenting, ..self.stage.place() };
        }
        self.navigator().begin_navigation(Navigation::new(address, run, Cause::Link));
        Ok(())
    }

    /// Restores an earlier run.
    pub(crate) fn bring_back(&mut self, id: u32) {
        let Some(kept) = self.storage.runs.get(id) else { return };
        self.stage.ui.dialog = None;
        match kept.run.clone() {
            Run::Text(text) if kept.demo.is_some() => {
                self.editor().open_in_editor(text.to_string())
            }
            _ if self.stage.own_run().keeping.id == Some(id) => self.navigator().go_home(),
            Run::Text(text) => self.open_run(Source::Before(id), &text),
            Run::Here(timeline) => {
                self.navigator().take_run(Rc::unwrap_or_clone(timeline), Some(id))
            }
        }
    }

    /// Opens a saved run.
    pub(crate) fn load(&mut self, name: String, bytes: &[u8]) {
        match decode_whole(bytes) {
            Ok(text) => self.open_run(Source::File(name), &text),
            Err(why) => self.stage.ui.refuse_file(name, why),
        }
    }

    pub(crate) fn open_run(&mut self, source: Source, text: &str) {
        self.stage.ui.dialog = None;
        let mut address = Address::default();
        address.place.is_presenting = self.stage.ui.presenting;
        if let Source::Before(id) = source
            && let Some(origin) = self.storage.runs.get(id).and_then(|kept| kept.origin.clone())
        {
            address.place.activity = Activity::Lesson { name: origin.lesson, step: origin.step };
            // a teacher's lesson that is open may have newer words for the same task
            if self.navigator().step_of_run(id).is_none() {
                address.own_lesson = origin.own_lesson;
            }
        }

        match parse_run(source, text) {
            Ok(run) => self.navigator().begin_navigation(Navigation::new(
                address,
                Some(run),
                Cause::Choice,
            )),
            Err(why) => self.stage.ui.warn(why),
        }
    }

    /// Replays the next part of a run, and opens the place once everything is there. Returns the messages that have waited for that.
    pub(crate) fn continue_navigation(&mut self) -> Vec<Msg> {
        let Some(mut navigation) = self.stage.navigation.take_if(|it| it.is_ready(self.library))
        else {
            return Vec::new();
        };
        self.stage.ui.notice.take_if(|notice| matches!(notice.what, Noticed::Opening { .. }));
        if let Some((source, opening)) = &mut navigation.run {
            match opening.replay(OPEN_AT_ONCE) {
                Ok(true) => {}
                Ok(false) => {
                    let (done, all) = opening.progress();
                    self.stage.ui.inform(Noticed::Opening { source: source.clone(), done, all });
                    self.stage.navigation = Some(navigation);
                    return Vec::new();
                }
                Err(error) => {
                    self.stage.ui.warn(Noticed::Refused(source.clone(), error.to_text()));
                    self.show_link(self.bar.fragment.clone());
                    return Vec::new();
                }
            }
        }
        let posted = std::mem::take(&mut navigation.posted);
        self.finish_navigation(navigation);
        posted
    }

    fn finish_navigation(&mut self, Navigation { mut address, run, cause, .. }: Navigation) {
        // the step that is being left is kept by the rules of the mode that it was open in
        self.storage.keep_guided_run(self.stage);
        if let Some(text) = address.own_lesson.take() {
            self.navigator().go_home();
            self.storage.set_own_lesson(self.stage, OwnLesson { name: OWN.into(), text });
            self.stage.wants_editor = false;
        }
        self.stage.ui.presenting = address.place.is_presenting;
        self.stage.ui.learn = None;
        if let Some((source, opening)) = run {
            self.finish_run(source, opening, &mut address);
        }
        let is_link = matches!(cause, Cause::Link);
        let is_history = matches!(cause, Cause::History);
        let is_choice = matches!(cause, Cause::Choice);
        if let Cause::Reload(last) = cause {
            self.resume(&address.place, *last);
        } else {
            self.enter(&address.place);
        }
        if let Some(terminal) = address.terminal.filter(|_| self.stage.guide.session().is_none()) {
            self.stage.ui.terminal = terminal;
        }
        if let Some(page) = address.place.learn {
            // Back returns to the results of a search
            let query = std::mem::take(&mut self.library.query);
            self.navigator().show_learn(page);
            if is_history && self.library.opened_from == Some(page) {
                self.library.query = query;
            }
        }
        self.navigator().keep_up();
        if is_choice {
            self.write_address(true);
        } else if is_link {
            self.show_link(self.bar.fragment.clone());
        } else {
            self.show_link(self.links().fragment(&self.stage.place()));
        }
    }

    /// Gives a replayed run to the step that it comes from, or else to the visitor.
    fn finish_run(&mut self, source: Source, opening: Opening, address: &mut Address) {
        let (timeline, drift) = opening.finish();
        let kept = if let Source::Before(id) = source { Some(id) } else { None };
        // a run that has lost actions doesn't replace the kept one
        let id = if drift.skipped.is_empty() { kept } else { None };
        let is_link = source == Source::Link;
        if drift != Drift::default() {
            let has_corrected_program = has_corrected_program(&timeline);
            self.stage.ui.inform(Noticed::Drifted { source, drift, has_corrected_program });
        } else if source != Source::Reload {
            self.stage.ui.inform(Noticed::Loaded(source));
        }
        if let Activity::Lesson { name, step } = &address.place.activity
            && is_link
            && let Some(mut session) = self.navigator().find_figure(name, *step, address.place.side)
        {
            // the run isn't the position's outcome any more
            if session.knob().is_some() {
                session.answers.position = address.place.position;
                session.begin_detour();
            }
            self.navigator().open_linked_step(session, timeline, address);
            address.place.activity = self.stage.place().activity;
            return;
        }
        if let Some(kept) = kept {
            match self.navigator().step_of_run(kept) {
                Some(session) => self.navigator().resume_homework(session, timeline, id),
                None => {
                    self.storage.runs.withdraw_offers(|it| it.id == kept);
                    self.navigator().take_run(timeline, id);
                }
            }
            let Place { activity, side, position, .. } = self.stage.place();
            address.place = Place { activity, side, position, ..address.place.clone() };
            return;
        }

        self.navigator().take_run(timeline, None);
        if is_link && address.place.story.is_some() {
            // time may have gone on after the story's step
            let moment = self.stage.lab.timeline().cursor();
            self.go_to(&address.place);
            let is_at_step = |it: &StoryCursor| it.story.step_at(moment) == it.done.checked_sub(1);
            if self.stage.guide.story_cursor().is_some_and(is_at_step) {
                self.stage.lab.seek(moment);
            }
        }
    }

    /// Returns to the moment and the view from before a reload.
    pub(crate) fn resume(&mut self, place: &Place, last: LastSeen) {
        if let Some(run) = &last.run {
            run.restore(&mut self.stage.lab);
            self.storage.runs.offered = self
                .storage
                .earlier_runs(self.stage, self.library)
                .first()
                .filter(|_| last.offers_run)
                .map(|run| run.id);
        }
        // from another site, the browser may have come back to an earlier entry
        let has_lost_step =
            last.step.is_none() && matches!(place.activity, Activity::Lesson { .. });
        if place.to_string() != last.place
            || has_lost_step && last.in_story.is_none() && last.story_detour.is_none()
        {
            return self.enter(place);
        }
        self.go_to_activity(place, last.step);
        if let Guide::Lesson { session, .. } = &mut self.stage.guide {
            session.looked_up_from = last.looked_up_from;
        }
        self.go_to(place);
        if let Some(playhead) = last.in_story.filter(|_| self.stage.guide.story_session().is_some())
        {
            self.stage.lab.return_to(playhead);
        }
        if let Some((bookmark, done)) = &last.story_detour {
            self.navigator().resume_detour(bookmark, *done);
            self.stage.show_viewpoint(place.viewpoint);
        }
        if last.is_example_playing {
            self.stage.player().play_example_on();
        }
        last.details.restore(&mut self.stage.ui);
    }

    /// Goes to a place. If that opens an example or another of its steps, it plays on from there.
    fn enter(&mut self, place: &Place) {
        let before = self.stage.place();
        self.go_to(place);

        // choosing another view stops a story
        let is_new_story = before.story != place.story && place.viewpoint.is_none();
        if is_new_story || place.story.is_none() && before.activity != place.activity {
            self.stage.player().play_example_on();
        }
    }

    /// Goes to a place. Whatever is already as it says stays untouched.
    pub(crate) fn go_to(&mut self, place: &Place) {
        self.go_to_activity(place, None);
        if self.stage.place_on_stage().position != place.position {
            self.reader().turn_knob(place.position);
        }
        let plot = place.story.map(|story| story.plot);
        // a story that the visitor has taken over can't go to another step
        let has_left_story =
            self.stage.guide.detour().is_some() && self.stage.place().story != place.story;
        if self.stage.guide.story_session().map(|it| it.plot) != plot || has_left_story {
            self.navigator().leave_story();
            if let Some(Plot::Example { member, .. }) = plot {
                self.stage
                    .show_viewpoint(Some(Viewpoint { level: Level::Member, member: Some(member) }));
            }
            if let Some(plot) = plot {
                self.navigator().open_story(plot);
            }
        }
        if let (Some(story), Guide::Story(session)) = (place.story, &mut self.stage.guide) {
            if session.cursor.done != story.step + 1 {
                session.cursor.go(story.step, &mut self.stage.lab);
            }
            // no story plays on the ring, or in another member
            let level = place
                .viewpoint
                .map(|viewpoint| viewpoint.level)
                .filter(|level| *level != Level::Cluster);
            let viewpoint =
                Viewpoint { level: level.unwrap_or(Level::Member), ..session.cursor.viewpoint() };
            self.stage.show_viewpoint(Some(viewpoint));
        } else if self.stage.place().viewpoint != place.viewpoint {
            self.stage.show_viewpoint(place.viewpoint);
        }
    }

    fn go_to_activity(&mut self, place: &Place, before_reload: Option<Work>) {
        let here = self.stage.place_on_stage();
        match &place.activity {
            activity if here.activity == *activity && here.side == place.side => {
                if let Some(session) = self.stage.guide.session().filter(|it| it.is_section()) {
                    self.stage.article.jump_to(session);
                }
            }
            Activity::FreePlay => self.navigator().go_home(),
            Activity::Rehearsal(setup) => self.navigator().open_rehearsal(*setup),
            Activity::Lesson { name, step } => {
                match self.navigator().find_figure(name, *step, place.side) {
                    Some(session) => self.navigator().open_step(session, before_reload),
                    None if name == OWN => self.stage.ui.warn(Noticed::Torn(Torn::NoLesson)),
                    None => {
                        self.stage.ui.warn(Noticed::Torn(Torn::UnknownLesson));
                        self.navigator().show_learn(LearnPage::Topics);
                    }
                }
            }
        }
    }
}

fn parse_run(source: Source, text: &str) -> Result<(Source, Opening), Noticed> {
    match Opening::parse(text) {
        Ok(opening) => Ok((source, opening)),
        Err(error) => Err(Noticed::Refused(source, error.to_text())),
    }
}

/// How many moments are replayed at a time.
const OPEN_AT_ONCE: u32 = 2000;
