//! A tab of a made-up browser. Like the application, it only wakes the state when the state has asked for it.

use engine::{
    base::{MachineId, Rng, Text},
    lab::lesson::Lesson,
};
use figures::options::Selection;
use model::{
    present::deck,
    state::{
        State,
        address::TWO_MINUTES,
        lab::terminal::scrollback::FIRST,
        learn::{LearnMsg, library, topics::Example},
        lesson::session::LessonSession,
        msg::{LessonMsg, Msg},
        stage::Stage,
        storage::{
            device::{Device, Entry, NotStored, Shelf},
            runs::EarlierRun,
        },
        ui::notice::Noticed,
    },
    text::Words,
};
use std::{
    cell::{Cell, RefCell},
    collections::BTreeMap,
    fs,
    rc::Rc,
};

pub const EXAM: &str = include_str!("exam.md");

type Storage = RefCell<BTreeMap<String, String>>;

/// What all tabs of a browser share.
#[derive(Default)]
pub struct Profile {
    pub storage: Storage,
    pub refusal: Cell<Option<NotStored>>,
    /// A tab's shelf still has room.
    pub is_only_lasting_refused: Cell<bool>,
    /// How often the page has asked for lasting storage.
    pub requests_to_persist: Cell<u32>,
    dice: Cell<u64>,
}

#[derive(Clone, Default)]
pub struct Window {
    pub profile: Rc<Profile>,
    pub storage: Storage,
    /// The history up to the current entry.
    pub past: RefCell<Vec<Entry>>,
    /// The entries after it, the next one last.
    pub future: RefCell<Vec<Entry>>,
    pub is_framed: bool,
    pub has_live_cluster: bool,
}

impl Window {
    fn shelf(&self, shelf: Shelf) -> &Storage {
        if shelf == Shelf::Tab { &self.storage } else { &self.profile.storage }
    }

    fn entry(&self) -> Entry {
        self.past.borrow().last().expect("a page is open").clone()
    }
}

impl Device for Window {
    fn get(&self, shelf: Shelf, name: &str) -> Option<String> {
        self.shelf(shelf).borrow().get(name).cloned()
    }

    fn set(&self, shelf: Shelf, name: &str, text: &str) -> Result<(), NotStored> {
        if shelf == Shelf::Lasting || !self.profile.is_only_lasting_refused.get() {
            self.profile.refusal.get().map_or(Ok(()), Err)?;
        }
        self.shelf(shelf).borrow_mut().insert(name.into(), text.into());
        Ok(())
    }

    fn remove(&self, shelf: Shelf, name: &str) {
        self.shelf(shelf).borrow_mut().remove(name);
    }

    fn names(&self, shelf: Shelf) -> Vec<String> {
        self.shelf(shelf).borrow().keys().cloned().collect()
    }

    fn ask_to_persist(&self) {
        self.profile.requests_to_persist.update(|count| count + 1);
    }

    fn push_entry(&self, entry: Entry) {
        self.future.borrow_mut().clear();
        self.past.borrow_mut().push(entry);
    }

    fn replace_entry(&self, entry: Entry) {
        *self.past.borrow_mut().last_mut().expect("a page is open") = entry;
    }

    fn is_framed(&self) -> bool {
        self.is_framed
    }

    fn has_live_cluster(&self) -> bool {
        self.has_live_cluster
    }

    fn date(&self) -> f64 {
        self.profile.dice.get() as f64
    }

    fn translate(&self, text: &Text) -> String {
        text.to_string()
    }

    fn random(&self) -> u32 {
        self.profile.dice.update(|throws| throws + 1);
        Rng::stream(self.profile.dice.get(), "dice", 0).next_u64() as u32
    }
}

thread_local! {
    pub static LESSONS: Rc<library::Course> = {
        let mut all = String::new();
        for file in fs::read_dir(super::root().join("static/lessons/en")).expect("the lessons") {
            let path = file.expect("a file").path();
            let name = path.file_stem().expect("a name").display();
            all += &format!("=== {name}\n{}", fs::read_to_string(&path).expect("a text"));
        }
        Rc::new(library::Course::read(&all))
    };
}

pub fn lesson(name: &str) -> Rc<Lesson> {
    LESSONS.with(|all| all.lessons.iter().find(|lesson| lesson.name == name).expect(name).clone())
}

/// Returns the message of the button “etcd in two minutes”.
pub fn two_minutes() -> Msg {
    Msg::Learn(LearnMsg::Open(Example::File(TWO_MINUTES.into(), 0)))
}

pub struct Tab {
    pub state: State,
    pub window: Rc<Window>,
    now_ms: f64,
    /// When the timer is due.
    due_ms: Option<f64>,
}

impl Tab {
    /// Opens an address in a new browser.
    pub fn open(fragment: &str) -> Tab {
        Tab::open_in(Window::default(), fragment)
    }

    pub fn open_in(window: Window, fragment: &str) -> Tab {
        window.push_entry(Entry { fragment: fragment.into(), visit: None });
        Tab::load(Rc::new(window))
    }

    /// Loads the page in a window that has stored a visit, as a reload does after a release.
    pub fn reopen(window: Window, fragment: &str) -> Tab {
        let names = window.names(Shelf::Tab);
        let id = names.iter().find_map(|name| name.strip_prefix("etcdscope-visit-")?.parse().ok());
        window.push_entry(Entry { fragment: fragment.into(), visit: id });
        Tab::load(Rc::new(window))
    }

    /// Opens five members before their first election, without the first screen's cat.
    pub fn empty() -> Tab {
        Tab::open_in(Window { has_live_cluster: true, ..Window::default() }, "")
    }

    /// Opens a cluster of three that has a leader, with the clock running.
    pub fn led() -> Tab {
        let mut tab = Tab::open("");
        tab.script("cluster 3 --seed=7; run until leader; run 300ms");
        tab
    }

    /// Opens an address in another tab of the same browser.
    pub fn beside(&self, fragment: &str) -> Tab {
        Tab::open_in(Window { profile: self.window.profile.clone(), ..Window::default() }, fragment)
    }

    fn load(window: Rc<Window>) -> Tab {
        let state = State::new(window.clone(), window.entry(), "en");
        let mut tab = Tab { state, window, now_ms: 0.0, due_ms: None };
        tab.send(Msg::Refresh);
        tab
    }

    pub fn reload(&mut self) {
        self.send(Msg::Remember);
        *self = Tab::load(self.window.clone());
    }

    pub fn send(&mut self, msg: Msg) {
        self.state.update(msg, self.now_ms);
        self.wake();
        if self.state.library.take_request() {
            self.lesson(LessonMsg::Loaded(
                self.state.stage.ui.language,
                Some(LESSONS.with(Rc::clone)),
            ));
        }
        for _ in 0..1000 {
            if !self.state.stage.is_navigating() {
                return;
            }
            assert!(self.due_ms.is_some(), "nothing will finish the opening");
            self.wake();
        }
        panic!("the place never opens");
    }

    fn wake(&mut self) {
        // at full speed, time would never give way otherwise
        let is_busy = self.state.stage.lab.clock.playback.rate().is_infinite();
        let checks = Cell::new(0);
        let next_ms =
            self.state.advance(self.now_ms, || checks.replace(checks.get() + 1) > 20 || is_busy);
        self.due_ms = next_ms.map(|ms| self.now_ms + ms.clamp(40.0, 1000.0));
        if self.state.has_unsaved_changes() {
            self.state.save();
        }
        if let Some(msg) = deck::extension(&mut self.state.stage, |claim| Words::EN.caption(claim))
        {
            self.send(msg);
        }
    }

    /// Lets real time pass.
    pub fn wait(&mut self, ms: f64) {
        let end = self.now_ms + ms;
        while let Some(due) = self.due_ms.filter(|due| *due <= end) {
            self.now_ms = due;
            self.wake();
        }
        self.now_ms = end;
    }

    pub fn lesson(&mut self, msg: LessonMsg) {
        self.send(Msg::Lesson(msg));
    }

    pub fn type_line(&mut self, line: &str) {
        self.send(Msg::Type(FIRST, line.into()));
    }

    /// Runs commands to their end, and returns what they print.
    pub fn script(&mut self, lines: &str) -> String {
        let output = self.state.input().run_script(lines);
        self.send(Msg::Refresh);
        output.to_string()
    }

    pub fn click_member(&mut self, id: u64) {
        self.send(Msg::Select(Selection::Member(MachineId(id))));
    }

    /// Goes to another address of the open page.
    pub fn visit(&mut self, fragment: &str) {
        self.window.push_entry(Entry { fragment: fragment.into(), visit: None });
        self.send(Msg::Navigate(self.window.entry()));
    }

    /// Presses the browser's Back button, unless that would leave the site.
    pub fn back(&mut self) {
        if self.window.past.borrow().len() > 1 {
            self.window.future.borrow_mut().extend(self.window.past.borrow_mut().pop());
            self.send(Msg::Navigate(self.window.entry()));
        }
    }

    pub fn forward(&mut self) {
        if !self.window.future.borrow().is_empty() {
            self.window.past.borrow_mut().extend(self.window.future.borrow_mut().pop());
            self.send(Msg::Navigate(self.window.entry()));
        }
    }

    pub fn share(&mut self) -> String {
        let link = self.state.links().link_with_run().expect("the run can be shared");
        self.state.router().show_link(link.clone());
        self.send(Msg::Share);
        link
    }

    pub fn address(&self) -> String {
        self.window.entry().fragment
    }

    pub fn session(&self) -> &LessonSession {
        self.state.stage.guide.session().expect("a lesson is open")
    }

    pub fn notice(&self) -> Option<Noticed> {
        self.state.stage.ui.notice.clone().map(|notice| notice.what)
    }

    pub fn terminal(&self) -> Vec<String> {
        self.state
            .stage
            .lab
            .terminals
            .scrollback
            .lines_of(FIRST)
            .map(|line| line.text.to_string())
            .collect()
    }

    pub fn offered(&self) -> Option<u32> {
        self.state.storage.offered_run(&self.state.stage)
    }

    pub fn is_fleeting(&self) -> bool {
        self.state.storage.is_fleeting(&self.state.stage)
    }

    pub fn earlier_runs(&self) -> Vec<EarlierRun> {
        self.state.storage.earlier_runs(&self.state.stage, &self.state.library)
    }

    /// The number of actions in each earlier run, newest first.
    pub fn earlier(&self) -> Vec<usize> {
        self.earlier_runs().iter().map(|run| run.actions).collect()
    }

    /// Describes the run, the moment and the view.
    pub fn screen(&self) -> String {
        let Stage { guide, lab, ui, .. } = &self.state.stage;
        let timeline = lab.timeline();
        format!(
            "{} {:?} of {:?}; moment {} at {} with {} actions, digest {:x}; story {:?}; {:?}",
            self.state.stage.place(),
            ui.level,
            self.state.stage.member().filter(|_| ui.level.has_member()),
            timeline.cursor(),
            timeline.now(),
            timeline.acts_in_all(),
            timeline.digest(),
            guide.story_cursor().map(|it| (it.story.id, it.done)),
            guide.session().map(|session| &session.answers),
        )
    }
}
