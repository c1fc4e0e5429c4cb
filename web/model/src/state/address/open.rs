//! Goes to the place that an address names, and opens runs: from a link, a file, an earlier visit, or from before a reload. Nothing
//! changes until the lessons have arrived and the run is replayed, which happens in parts so that the page stays responsive.

use super::{Activity, Address, OWN, Place, link, repair};
use crate::state::{
    State,
    guide::Guide,
    msg::Msg,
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
    base::{Text, ToText},
    lab::{
        lesson::read::read,
        script::share::open::{Drift, Opening, has_corrected_program},
    },
    sim::timeline::Timeline,
};
use std::rc::Rc;

/// A place that is being opened.
pub(crate) struct Arrival {
    address: Address,
    run: Option<(Source, Opening)>,
    cause: Cause,
    /// What the page around a frame has asked for in the meantime.
    pub posted: Vec<Msg>,
}

impl Arrival {
    fn new(address: Address, run: Option<(Source, Opening)>, cause: Cause) -> Arrival {
        Arrival { address, run, cause, posted: Vec::new() }
    }
}

enum Cause {
    /// An address that is new to this visit.
    Link,
    /// The browser's Back or Forward button.
    History,
    Reload(Box<LastSeen>),
    /// The visitor has opened a file or an earlier run.
    Choice,
}

impl State {
    /// Returns true until the place that was asked for is open.
    pub fn is_arriving(&self) -> bool {
        self.arrival.is_some()
    }

    /// Opens the page's first address.
    pub(crate) fn start(&mut self, fragment: String) {
        self.runs.restore_demos(std::mem::take(&mut self.visit.refused_demos));
        self.runs.restore_runs(std::mem::take(&mut self.visit.refused_runs));
        self.migrate_examples();
        // a run that's never stored comes back from its link, as long as that's in the address
        let has_link = link::from_fragment(&fragment).is_some();
        let Some(last) = self.visit.last.take().filter(|last| last.run.is_some() || !has_link)
        else {
            let left_over = if fragment.is_empty() { self.left_over_place() } else { None };
            let fragment = left_over.map_or(fragment, |place| self.fragment(&place));
            return self.navigate(&Entry { fragment, visit: None });
        };
        // the address may still be a link, whose run is older than the visitor's
        let mut place =
            Place::parse(if fragment == last.fragment { &last.place } else { &fragment })
                .unwrap_or_default();
        // a run that isn't stored has taken its stories with it
        let has_run = last.run.is_some() || last.story_detour.is_some();
        place.story.take_if(|_| !has_run && place.activity == Activity::FreePlay);
        self.bar.read(fragment, self.is_embedded);
        self.wants_live = last.is_live;
        self.ui.draft.replace(last.draft.clone());
        let text = last.run.as_ref().and_then(|run| run.text());
        let run = text.and_then(|text| Some((Source::Reload, Opening::parse(&text).ok()?)));
        let address = Address { place, ..Address::default() };
        self.set_out(Arrival::new(address, run, Cause::Reload(Box::new(last))));
    }

    /// Returns the place that an earlier release kept in the storage and not in the address, but only once.
    fn left_over_place(&mut self) -> Option<Place> {
        if let Some((lesson, step)) = OwnLesson::take_left_over(&*self.device) {
            self.visit.own_lesson = Some(lesson);
            return Some(Place {
                activity: Activity::Lesson { name: OWN.into(), step },
                ..Place::default()
            });
        }
        let level = Level::in_panes(&self.device.get(Shelf::Lasting, storage::PANES)?)?;
        let _ = self.device.set(Shelf::Lasting, storage::PANES, self.ui.terminal.write());
        Some(Place { viewpoint: Some(Viewpoint { level, member: None }), ..Place::default() })
    }

    /// Follows the browser to another entry of its history.
    pub(crate) fn navigate(&mut self, entry: &Entry) {
        let fragment = repair::clean(&entry.fragment);
        self.bar.read(fragment.clone(), self.is_embedded);
        self.ui.dialog = None;
        if entry.visit == Some(self.visit.id) {
            // going back changes the place, and never replaces the run
            let place = Place::parse(&fragment).unwrap_or_default();
            let address = Address { place, ..Address::default() };
            self.set_out(Arrival::new(address, None, Cause::History));
        } else if let Err(why) = self.follow_link(&fragment) {
            self.ui.warn(why);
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
                None if self.visit.own_lesson.is_none() => {
                    return Err(Noticed::Torn(Torn::NoLesson));
                }
                None => {}
            }
        }
        if let Activity::Lesson { name, .. } = &address.place.activity {
            self.visit.linked_lesson = Some(name.clone());
        }

        let is_presenting = address.place.is_presenting;
        let is_only_settings = address.place == Place { is_presenting, ..Place::default() }
            && run.is_none()
            && !fragment.is_empty();
        if is_only_settings {
            address.place = Place { is_presenting, ..self.place() };
        }
        self.set_out(Arrival::new(address, run, Cause::Link));
        Ok(())
    }

    /// Restores an earlier run.
    pub(crate) fn bring_back(&mut self, id: u32) {
        let Some(kept) = self.runs.get(id) else { return };
        self.ui.dialog = None;
        match kept.run.clone() {
            Run::Text(text) if kept.demo.is_some() => self.open_in_editor(text.to_string()),
            _ if self.own_run().keeping.id == Some(id) => self.go_home(),
            Run::Text(text) => self.open_run(Source::Before(id), &text),
            Run::Here(timeline) => self.take_run(Rc::unwrap_or_clone(timeline), Some(id)),
        }
    }

    pub(crate) fn open_run(&mut self, source: Source, text: &str) {
        self.ui.dialog = None;
        let mut address = Address::default();
        address.place.is_presenting = self.ui.presenting;
        if let Source::Before(id) = source
            && let Some(origin) = self.runs.get(id).and_then(|kept| kept.origin.as_ref())
        {
            address.place.activity =
                Activity::Lesson { name: origin.lesson.clone(), step: origin.step };
            // a teacher's lesson that is open may have newer words for the same task
            if self.step_of_run(id).is_none() {
                address.own_lesson.clone_from(&origin.own_lesson);
            }
        }

        match parse_run(source, text) {
            Ok(run) => self.set_out(Arrival::new(address, Some(run), Cause::Choice)),
            Err(why) => self.ui.warn(why),
        }
    }

    pub(crate) fn refuse_file(&mut self, name: String, why: Text) {
        self.ui.dialog = None;
        self.ui.warn(Noticed::Refused(Source::File(name), why));
    }

    /// Makes a timeline the visitor's run, paused. `id` is the kept run that it continues.
    pub fn take_run(&mut self, timeline: Timeline, id: Option<u32>) {
        self.stop_arrival();
        self.go_home();
        self.ui.learn = None;
        self.lab.put(timeline);
        self.runs.recognize(&mut self.lab, id);
        self.lab.recall();
        self.show_viewpoint(None);
    }

    fn set_out(&mut self, next: Arrival) {
        if let Activity::Lesson { .. } = next.address.place.activity {
            self.library.load();
        }
        match &mut self.arrival {
            // the visitor's run still has to come back, wherever they go next
            Some(Arrival { cause: Cause::Reload(_), address, .. }) if next.run.is_none() => {
                *address = next.address
            }
            Some(_) | None => {
                self.stop_arrival();
                self.arrival = Some(next);
            }
        }
    }

    pub(crate) fn stop_arrival(&mut self) {
        if self.arrival.take().is_some() {
            self.ui.notice.take_if(|notice| matches!(notice.what, Noticed::Opening { .. }));
            self.show_link(self.fragment(&self.place()));
        }
    }

    /// Stops waiting for lessons that couldn't be loaded. A run still opens.
    pub(crate) fn arrive_without_lesson(&mut self) {
        if self.library.is_lost()
            && let Some(arrival) = &mut self.arrival
        {
            arrival.address.place = Place::default();
        }
    }

    /// Replays the next part of a run, and opens the place once everything is there. Returns true if there's more to replay.
    pub(crate) fn continue_arrival(&mut self, now_ms: f64) -> bool {
        let has_lessons = self.library.course.is_some();
        let is_ready = |arrival: &mut Arrival| {
            has_lessons
                || !matches!(&arrival.address.place.activity, Activity::Lesson { name, .. } if name != OWN)
        };
        let Some(mut arrival) = self.arrival.take_if(is_ready) else { return false };
        self.ui.notice.take_if(|notice| matches!(notice.what, Noticed::Opening { .. }));
        if let Some((source, opening)) = &mut arrival.run {
            match opening.replay(OPEN_AT_ONCE) {
                Ok(true) => {}
                Ok(false) => {
                    let (done, all) = opening.progress();
                    self.ui.inform(Noticed::Opening { source: source.clone(), done, all });
                    self.arrival = Some(arrival);
                    return true;
                }
                Err(error) => {
                    self.ui.warn(Noticed::Refused(source.clone(), error.to_text()));
                    self.show_link(self.bar.fragment.clone());
                    return false;
                }
            }
        }
        let posted = std::mem::take(&mut arrival.posted);
        self.arrive(arrival);
        for msg in posted {
            self.update(msg, now_ms);
        }
        false
    }

    fn arrive(&mut self, Arrival { mut address, run, cause, .. }: Arrival) {
        // the step that is being left is kept by the rules of the mode that it was open in
        self.keep_guided_run();
        if let Some(text) = address.own_lesson.take() {
            self.go_home();
            self.set_own_lesson(OwnLesson { name: OWN.into(), text });
            self.visit.is_editing = false;
        }
        self.ui.presenting = address.place.is_presenting;
        self.ui.learn = None;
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
        if let Some(terminal) = address.terminal.filter(|_| self.guide.session().is_none()) {
            self.ui.terminal = terminal;
        }
        if let Some(page) = address.place.learn {
            // Back returns to the results of a search
            let query = std::mem::take(&mut self.library.query);
            self.show_learn(page);
            if is_history && self.library.opened_from == Some(page) {
                self.library.query = query;
            }
        }
        self.keep_up();
        if is_choice {
            self.write_address(true);
        } else if is_link {
            self.show_link(self.bar.fragment.clone());
        } else {
            self.show_link(self.fragment(&self.place()));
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
            self.ui.inform(Noticed::Drifted { source, drift, has_corrected_program });
        } else if source != Source::Reload {
            self.ui.inform(Noticed::Loaded(source));
        }
        if let Activity::Lesson { name, step } = &address.place.activity
            && is_link
            && let Some(mut session) = self.find_figure(name, *step, address.place.side)
        {
            // the run isn't the position's outcome any more
            if session.knob().is_some() {
                session.answers.position = address.place.position;
                session.begin_detour();
            }
            self.open_linked_step(session, timeline, address);
            address.place.activity = self.place().activity;
            return;
        }
        if let Some(kept) = kept {
            match self.step_of_run(kept) {
                Some(session) => self.resume_homework(session, timeline, id),
                None => {
                    self.runs.withdraw_offers(|it| it.id == kept);
                    self.take_run(timeline, id);
                }
            }
            let Place { activity, side, position, .. } = self.place();
            address.place = Place { activity, side, position, ..address.place.clone() };
            return;
        }

        self.take_run(timeline, None);
        if is_link && address.place.story.is_some() {
            // time may have gone on after the story's step
            let moment = self.lab.timeline().cursor();
            self.go_to(&address.place);
            let is_at_step = |it: &StoryCursor| it.story.step_at(moment) == it.done.checked_sub(1);
            if self.guide.story_cursor().is_some_and(is_at_step) {
                self.lab.seek(moment);
            }
        }
    }

    /// Returns to the moment and the view from before a reload.
    fn resume(&mut self, place: &Place, last: LastSeen) {
        if let Some(run) = &last.run {
            run.restore(&mut self.lab);
            self.runs.offered =
                self.earlier_runs().first().filter(|_| last.offers_run).map(|run| run.id);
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
        if let Guide::Lesson { session, .. } = &mut self.guide {
            session.looked_up_from = last.looked_up_from;
        }
        self.go_to(place);
        if let Some(playhead) = last.in_story.filter(|_| self.guide.story_session().is_some()) {
            self.lab.return_to(playhead);
        }
        if let Some((bookmark, done)) = &last.story_detour {
            self.resume_detour(bookmark, *done);
            self.show_viewpoint(place.viewpoint);
        }
        if last.is_example_playing {
            self.play_example_on();
        }
        last.details.restore(&mut self.ui);
    }

    /// Goes to a place. If that opens an example or another of its steps, it plays on from there.
    fn enter(&mut self, place: &Place) {
        let before = self.place();
        self.go_to(place);

        // choosing another view stops a story
        let is_new_story = before.story != place.story && place.viewpoint.is_none();
        if is_new_story || place.story.is_none() && before.activity != place.activity {
            self.play_example_on();
        }
    }

    /// Goes to a place. Whatever is already as it says stays untouched.
    fn go_to(&mut self, place: &Place) {
        self.go_to_activity(place, None);
        if self.place_on_stage().position != place.position {
            self.turn_knob(place.position);
        }
        let plot = place.story.map(|story| story.plot);
        // a story that the visitor has taken over can't go to another step
        let has_left_story = self.guide.detour().is_some() && self.place().story != place.story;
        if self.guide.story_session().map(|it| it.plot) != plot || has_left_story {
            self.close_story();
            if let Some(Plot::Example { member, .. }) = plot {
                self.show_viewpoint(Some(Viewpoint { level: Level::Member, member: Some(member) }));
            }
            if let Some(plot) = plot {
                self.open_story(plot);
            }
        }
        if let (Some(story), Guide::Story(session)) = (place.story, &mut self.guide) {
            if session.cursor.done != story.step + 1 {
                session.cursor.go(story.step, &mut self.lab);
            }
            // no story plays on the ring, or in another member
            let level = place
                .viewpoint
                .map(|viewpoint| viewpoint.level)
                .filter(|level| *level != Level::Cluster);
            let viewpoint =
                Viewpoint { level: level.unwrap_or(Level::Member), ..session.cursor.viewpoint() };
            self.show_viewpoint(Some(viewpoint));
        } else if self.place().viewpoint != place.viewpoint {
            self.show_viewpoint(place.viewpoint);
        }
    }

    fn go_to_activity(&mut self, place: &Place, before_reload: Option<Work>) {
        let here = self.place_on_stage();
        match &place.activity {
            activity if here.activity == *activity && here.side == place.side => {
                if let Some(session) = self.guide.session().filter(|it| it.is_section()) {
                    self.article.jump_to(session);
                }
            }
            Activity::FreePlay => self.go_home(),
            Activity::Rehearsal(setup) => self.open_rehearsal(*setup),
            Activity::Lesson { name, step } => match self.find_figure(name, *step, place.side) {
                Some(session) => self.open_step(session, before_reload),
                None if name == OWN => self.ui.warn(Noticed::Torn(Torn::NoLesson)),
                None => {
                    self.ui.warn(Noticed::Torn(Torn::UnknownLesson));
                    self.show_learn(LearnPage::Topics);
                }
            },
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
