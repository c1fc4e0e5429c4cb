//! Random visits. Whatever the visitor does, five things hold afterwards. `VISITS` sets how many there are, and `VISIT` picks one.

use crate::support::tab::{EXAM, Tab, lesson, two_minutes};
use account::Part;
use engine::{
    base::{MachineId, Rng},
    lab::{
        insight::rehearsal::Setup,
        script::{self, share::open, syntax::print},
    },
};
use figures::options::Selection;
use model::state::{
    guide::Guide,
    lab::{
        Lab,
        clock::{playback::SPEEDS, wait::Wait},
        terminal::scrollback::FIRST,
    },
    learn::{LearnMsg, topics::Example},
    msg::{GestureMsg, LessonMsg, Msg, StoryMsg},
    storage::{
        device::{Device, Shelf},
        work::Work,
    },
    story::stories::StoryId,
    ui::{
        Dialog,
        learn::{LearnPage, TopicId},
        level::{Level, Tool},
    },
};
use std::collections::{BTreeMap, BTreeSet};

/// Lessons with questions, tasks, close-ups, and stories of both kinds.
const LESSONS: [&str; 5] = ["01-three-machines", "07-taken-back", "12-a-put", "class", "glossary"];
const ADDRESSES: [&str; 10] = [
    "",
    "inside=n2",
    "inside=n9.wal",
    "tool=journal",
    "hall",
    "tour=4",
    "lesson=01-three-machines.4",
    "story=get.n2.3",
    "step=50.2",
    "z=cut",
];

struct Visitor {
    tab: Tab,
    seed: u64,
    rng: Rng,
    /// The commands that were given to the visitor's own run.
    asked: Vec<String>,
    /// The lines that their commands have added to the text of any run.
    recorded: BTreeSet<String>,
    done: Vec<String>,
}

impl Drop for Visitor {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("VISIT={}\n{}", self.seed, self.done.join("\n"));
        }
    }
}

impl Visitor {
    fn one<T: Clone>(&mut self, list: &[T]) -> T {
        list[self.rng.below(list.len() as u64) as usize].clone()
    }

    fn member(&mut self) -> MachineId {
        MachineId(1 + self.rng.below(5))
    }

    fn step(&mut self) {
        let msg = match self.rng.below(20) {
            0..=2 => self.entrance(),
            3..=8 => self.way_on(),
            9..=11 => self.looking(),
            12..=13 => self.timing(),
            14..=16 => self.command(),
            _ => return self.use_browser(),
        };
        self.done.push(match &msg {
            Msg::Lesson(LessonMsg::Open(lesson, step)) => format!("open {} {step}", lesson.name),
            msg => format!("{msg:?}").chars().take(80).collect(),
        });

        // an example offers any earlier run, which then becomes the visitor's own
        if let Msg::BringBack(Some(id)) = msg
            && self.tab.state.stage.guide.is_example()
            && let Some(text) = self.tab.state.storage.runs.get(id).and_then(|kept| kept.text())
        {
            let actions = text.lines().filter(|line| line.starts_with('@'));
            let lines = actions.filter_map(|line| line.splitn(3, ' ').nth(2));
            self.asked.extend(lines.map(|line| without_endpoints(line).to_string()));
        }

        let is_command =
            matches!(msg, Msg::Run(_) | Msg::Type(..) | Msg::Gesture(GestureMsg::Run(_)));
        let before = is_command.then(|| self.reachable_actions());
        self.tab.send(msg);
        if let Some(before) = before {
            let after = self.reachable_actions();
            self.recorded.extend(after.difference(&before).cloned());
        }
    }

    /// Returns the actions of the open runs, the earlier ones, and the work that's stored with steps.
    fn reachable_actions(&mut self) -> BTreeSet<String> {
        let Tab { state, window, .. } = &mut self.tab;
        let write = |lab: &Lab| open::write(lab.timeline()).expect("a text");
        let mut texts = vec![write(&state.stage.lab)];
        texts.extend(state.stage.guide.waiting_labs().into_iter().map(|lab| write(lab)));
        texts.extend(state.storage.runs.all.iter().filter_map(|run| Some(run.text()?.to_string())));
        for name in window.names(Shelf::Lasting) {
            texts.extend(Work::load(&**window, &name).and_then(|work| work.bookmark.text()));
        }

        let lines = texts.iter().flat_map(|text| text.lines());
        lines.filter(|line| line.starts_with('@')).map(String::from).collect()
    }

    fn use_browser(&mut self) {
        let what =
            self.one(&["back", "back", "forward", "reload", "share", "wait", "wait", "visit"]);
        let address = self.one(&ADDRESSES);
        self.done.push(format!("{what} ({address})"));
        match what {
            "back" => self.tab.back(),
            "forward" => self.tab.forward(),
            "reload" => self.tab.reload(),
            "share" => _ = self.tab.share(),
            "wait" => self.tab.wait(self.rng.below(3000) as f64),
            _ => self.tab.visit(address),
        }
    }

    /// Hands the stage to a guide.
    fn entrance(&mut self) -> Msg {
        let lesson = lesson(self.one(&LESSONS));
        let step = self.rng.below(lesson.steps.len().min(6) as u64) as usize;
        let newest = self.tab.state.stage.lab.timeline().acts().last().map_or(0, |act| act.moment);
        match self.rng.below(12) {
            0..=2 => Msg::Lesson(LessonMsg::Open(lesson, step)),
            3 => Msg::Lesson(LessonMsg::File("exam.md".into(), EXAM.into())),
            4..=5 => two_minutes(),
            6 => Msg::Rehearse(Some(Setup::Plain)),
            7..=8 => Msg::Follow(newest),
            _ => Msg::Story(StoryMsg::Begin(self.one(&StoryId::ALL))),
        }
    }

    /// Presses a button of the guide. In free play it's any guide's, as if it came late.
    fn way_on(&mut self) -> Msg {
        use LessonMsg::{Again, Back, Go, Guess, Hint, Leave, On, See, Solve};
        let lesson = Msg::Lesson(self.one(&[
            On,
            On,
            Back,
            Go(3),
            Again,
            Guess(1),
            See,
            See,
            Hint,
            Solve,
            Leave,
        ]));
        let story = Msg::Story(self.one(&[
            StoryMsg::Next,
            StoryMsg::Back,
            StoryMsg::Go(4),
            StoryMsg::Why,
            StoryMsg::Close,
        ]));
        let member = Msg::Select(Selection::Member(self.member()));
        if self.rng.chance(150)
            && let Some(msg) = self.tab.state.remote(self.rng.chance(700))
        {
            return msg;
        }
        match &self.tab.state.stage.guide {
            Guide::Lesson { .. } => {
                let back =
                    Msg::BringBack(self.tab.state.storage.offered_run(&self.tab.state.stage));
                let other = self.one(&[back, Msg::Lesson(LessonMsg::Return), Msg::NewCluster(3)]);
                if self.rng.chance(200) { other } else { lesson }
            }
            Guide::Story(_) => story,
            Guide::Visitor | Guide::Rehearsal { .. } => {
                self.one(&[lesson, story, member, Msg::Rehearse(None)])
            }
        }
    }

    fn looking(&mut self) -> Msg {
        let all = [
            Msg::Select(Selection::Member(self.member())),
            Msg::Show(Level::Cluster),
            Msg::Show(Level::Rows),
            Msg::Overview,
            Msg::Learn(LearnMsg::Open(Example::File(
                self.one(&["partition", "experiments"]).into(),
                0,
            ))),
            Msg::Show(Level::Member),
            Msg::Show(Level::Part(self.one(Part::ALL))),
            Msg::Show(Level::Tool(self.one(Tool::ALL))),
            Msg::Escape,
            Msg::Learn(LearnMsg::Play),
            Msg::Why(true),
            Msg::ToggleTerminal,
            Msg::Dialog(Some(Dialog::Help)),
            Msg::Learn(LearnMsg::Show(LearnPage::Topic(TopicId::Reads))),
            Msg::Present,
        ];
        self.one(&all)
    }

    fn timing(&mut self) -> Msg {
        let moment =
            self.rng.below(u64::from(self.tab.state.stage.lab.timeline().head()) + 1) as u32;
        let speed = self.rng.below(SPEEDS.len() as u64) as usize;
        self.one(&[
            Msg::Toggle,
            Msg::Toggle,
            Msg::Play,
            Msg::Pause,
            Msg::Back,
            Msg::Forward,
            Msg::Seek(moment),
            Msg::Explain(moment),
            Msg::Speed(speed),
            Msg::MomentBack,
            Msg::Gesture(GestureMsg::Undo),
            Msg::Gesture(GestureMsg::Skip(Wait::Election)),
        ])
    }

    fn command(&mut self) -> Msg {
        let member = self.member();
        let put = format!("put mine {}", self.done.len());
        let line = self
            .one(&[
                &*put,
                &put,
                "get mine",
                &format!("crash {member}"),
                &format!("isolate {member}"),
                "crash all",
                "run 300ms",
                "undo",
                "crsh",
                "cluster 3",
            ])
            .to_string();
        if matches!(self.tab.state.stage.guide.below_story(), Guide::Visitor) {
            self.asked.push(line.clone());
            if line == "crash all" {
                self.asked.extend(MachineId::first(5).map(|id| format!("crash {id}")));
            }
        }
        let is_in_lesson = self.tab.state.stage.guide.session().is_some();
        match script::parse(&line) {
            Ok(Some(command)) if self.rng.chance(300) => Msg::Run(command),
            Ok(Some(command)) if is_in_lesson && self.rng.chance(300) => {
                Msg::Gesture(GestureMsg::Run(vec![command]))
            }
            _ => Msg::Type(FIRST, line),
        }
    }

    fn check_that_a_playing_clock_advances(&mut self) {
        let position = |tab: &Tab| {
            let timeline = tab.state.stage.lab.timeline();
            (
                timeline.now(),
                timeline.cursor(),
                tab.state.stage.guide.story_cursor().map(|it| it.done),
            )
        };
        let before = position(&self.tab);
        // an example rests on each step until it has been read, and everything waits behind Learn
        let tenths = if self.tab.state.example().is_some() { 200 } else { 21 };
        if self.tab.state.stage.ui.learn.is_some() {
            return;
        }
        for _ in 0..tenths {
            let says_playing = self.tab.state.stage.is_playing()
                || self.tab.state.stage.lab.clock.playback.playing;
            if !says_playing || position(&self.tab) != before {
                return;
            }
            self.tab.wait(100.0);
        }
        panic!("the clock says that it's playing, and stands still");
    }

    fn check_that_every_action_was_asked_for(&self) {
        let timeline = self.tab.state.stage.own_run().timeline();
        let mut asked = self.asked.clone();
        for act in (0..timeline.branches().len()).flat_map(|branch| timeline.own_acts(branch)) {
            let line = print::action(&act.action);
            let at = asked.iter().position(|it| it == without_endpoints(&line));
            asked.swap_remove(at.unwrap_or_else(|| panic!("the visitor didn't ask for `{line}`")));
        }
    }

    fn check_that_every_action_can_be_reached(&mut self) {
        let reachable = self.reachable_actions();
        let lost: Vec<_> = self.recorded.difference(&reachable).collect();
        assert!(lost.is_empty(), "lost: {lost:?}");
    }

    fn check_that_the_address_reopens_the_place(&mut self) {
        // a running clock would move on while we compare
        self.tab.send(Msg::Pause);
        let screen = self.tab.screen();
        let own = self.tab.state.stage.own_run().timeline().digest();
        self.tab.reload();
        assert_eq!(self.tab.screen(), screen, "after a reload of #{}", self.tab.address());
        assert_eq!(self.tab.state.stage.own_run().timeline().digest(), own);
        // the address alone is enough, unless the place needs the visitor's run or their own lesson
        let place = self.tab.state.stage.place();
        if place.story.is_none() && !self.tab.address().contains("own") {
            let elsewhere = Tab::open(&self.tab.address()).state.stage.place();
            assert_eq!(elsewhere.activity, place.activity);
            assert_eq!(elsewhere.viewpoint.map(|it| it.level), place.viewpoint.map(|it| it.level));
        }
    }

    fn check_that_escape_leads_to_free_play(&mut self) {
        for _ in 0..12 {
            self.tab.send(Msg::Escape);
        }
        let state = &self.tab.state;
        assert!(
            matches!(state.stage.guide, Guide::Visitor)
                && state.stage.ui.level == Level::Cluster
                && state.stage.ui.dialog.is_none()
                && state.stage.ui.learn.is_none()
        );
    }
}

fn without_endpoints(line: &str) -> &str {
    line.split(" --endpoints").next().unwrap_or(line)
}

/// Makes a visit, and returns who was in charge at its end.
fn visit(seed: u64) -> &'static str {
    let tab = if seed.is_multiple_of(4) { Tab::open("") } else { Tab::led() };
    let mut visitor = Visitor {
        tab,
        seed,
        rng: Rng::stream(seed, "visit", 0),
        // the first screen gives this one
        asked: vec!["put pet cat".into()],
        recorded: BTreeSet::new(),
        done: Vec::new(),
    };
    for _ in 0..visitor.rng.between(3, 25) {
        visitor.step();
        visitor.check_that_a_playing_clock_advances();
        visitor.check_that_every_action_was_asked_for();
        visitor.check_that_every_action_can_be_reached();
    }
    let guide = match visitor.tab.state.stage.guide {
        Guide::Visitor => "visitor",
        Guide::Story(_) => "story",
        Guide::Lesson { .. } if visitor.tab.state.stage.guide.is_example() => "example",
        Guide::Lesson { .. } => "lesson",
        Guide::Rehearsal { .. } => "rehearsal",
    };
    visitor.check_that_the_address_reopens_the_place();
    visitor.check_that_escape_leads_to_free_play();
    visitor.check_that_a_playing_clock_advances();
    visitor.check_that_every_action_was_asked_for();
    visitor.check_that_every_action_can_be_reached();
    guide
}

#[test]
fn no_visit_hangs_traps_the_visitor_changes_their_run_or_loses_their_place_or_work() {
    let setting =
        |name| std::env::var(name).ok().map(|text| text.parse::<u64>().expect("a number"));
    if let Some(seed) = setting("VISIT") {
        visit(seed);
        return;
    }
    let visits = setting("VISITS").unwrap_or(sweep::size(150, 2000));
    let mut ends = BTreeMap::new();
    for seed in 0..visits {
        *ends.entry(visit(seed)).or_insert(0) += 1;
    }
    assert!(ends.len() == 5 && ends.values().all(|count| *count > visits / 100), "{ends:?}");
}
