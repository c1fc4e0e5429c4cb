//! A run becomes a demo, which is edited, presented and passed on.

mod adding;
mod files;
mod released;
mod versions;
mod waits;

use crate::support::{
    random_run::visitors_line,
    tab::{EXAM, Tab, lesson},
    words::{EN, N3},
};
use account::Part;
use engine::{
    base::{MachineId, Rng},
    lab::{
        lesson::{
            Piece, View,
            course::LECTURE,
            play,
            read::{BYTES_MAX, read},
        },
        script::Command,
    },
    sim::{Action, Nemesis, Scenario, timeline::Timeline},
};
use model::{
    present::{deck, quote::Quote},
    state::{
        State,
        demo::{DeckMsg, deck::Deck},
        guide::Guide,
        msg::{GestureMsg, LessonMsg, Msg},
        storage::device::NotStored,
        ui::{level::Level, notice::Noticed},
    },
    text::Words,
};
use std::rc::Rc;

const RUN: &str = "put pet dog; run 300ms; crash leader; run 3s; get pet; run 300ms";
/// Longer than any step plays.
const PLAYED_MS: f64 = 30_000.0;

impl Tab {
    pub fn with_demo() -> Tab {
        let mut tab = Tab::led();
        tab.script(RUN);
        tab.make_demo();
        tab
    }

    pub fn make_demo(&mut self) {
        match deck::of_run(&mut self.state.stage, "Mine", |claim| Words::EN.caption(claim)) {
            Ok(deck) => self.edit(DeckMsg::Made(Rc::new(deck))),
            Err(why) => self.state.stage.ui.warn(why),
        }
    }

    pub fn edit(&mut self, msg: DeckMsg) {
        self.send(Msg::Deck(msg));
    }

    pub fn deck(&self) -> Deck {
        self.state.stage.guide.deck().expect("a demo is open").clone()
    }

    fn turn_page(&mut self, is_forward: bool) {
        self.send(self.state.remote(is_forward).expect("the remote does something"));
    }
}

fn captions(tab: &Tab) -> Vec<&str> {
    Vec::from_iter(tab.session().lesson.steps.iter().map(|step| step.title.as_str()))
}

/// Returns the command and the answer below a slide's picture.
fn line(state: &State) -> String {
    let quote = Quote::of_slide(&state.stage).expect("a line");
    format!("{} {}", quote.command.unwrap_or_default(), quote.text).trim_end().into()
}

fn random_run(number: u64) -> Tab {
    let (mut rng, mut nemesis) = (Rng::stream(number, "demo", 0), Nemesis::new(number));
    let mut tab = Tab::open("");
    tab.script(&format!("cluster {} --seed={number}; run until leader", 3 + number % 3));
    for round in 0..12 {
        match rng.below(4) {
            0 => {
                let fault = nemesis.next(tab.state.stage.lab.timeline().world());
                tab.send(Msg::Gesture(GestureMsg::Run(vec![Command::Act(fault)])));
            }
            1 => tab
                .type_line(&format!("request c{} put pet '“猫”\u{a0}; {round}'", 1 + rng.below(3))),
            _ => tab.type_line(&visitors_line(&mut rng, &tab.state.stage.lab)),
        }
        tab.wait([0.0, 500.0, 4000.0, 12_000.0][rng.below(4) as usize]);
        if round == number % 12 {
            tab.send(Msg::Gesture(GestureMsg::Undo));
        }
    }
    tab.send(Msg::Show(
        [Level::Cluster, Level::Member, Level::Part(Part::Wal), Level::Lanes][number as usize % 4],
    ));
    tab
}

#[test]
fn each_step_of_a_random_demo_has_the_cluster_of_its_run() {
    for number in 0..sweep::size(12, 200) {
        let mut tab = random_run(number);
        let mut run = tab.state.stage.lab.timeline().clone();
        tab.make_demo();
        assert_eq!(tab.notice(), None, "run {number}");

        let mut rng = Rng::stream(number, "ticks", 0);
        for _ in 0..4 {
            tab.edit(DeckMsg::Toggle(rng.below(tab.deck().slides.len() as u64) as usize));
        }
        let deck = tab.deck();
        let mut class = Tab::open(&format!("{}&hall", tab.share()));
        run.seek(0);
        for (step, slide) in deck.shown().enumerate() {
            if step > 0 {
                class.turn_page(true);
            }
            class.wait(PLAYED_MS);

            while Some(run.cursor()) < deck.slides[slide].last_moment() {
                run.step();
            }
            let shown = class.state.stage.lab.timeline();
            assert_eq!(
                (shown.cursor(), shown.digest()),
                (run.cursor(), run.digest()),
                "run {number}, step {step}"
            );
            assert!(
                class
                    .session()
                    .open_clip()
                    .is_some_and(|clip| clip.is_over(&class.state.stage.lab)),
                "run {number}, step {step}"
            );
        }
        assert_eq!(class.state.remote(true), None, "one press too many doesn't end it");
    }
}

#[test]
fn each_action_is_one_slide_and_the_clusters_start_is_none() {
    let tab = Tab::with_demo();
    assert_eq!(
        captions(&tab),
        [EN.deck.put("pet", 2).as_str(), &EN.deck.elected(N3), "n3 returned dog."]
    );
}

#[test]
fn a_write_isnt_shown_with_the_answer_to_the_one_before() {
    let mut tab = Tab::led();
    tab.script("run 1s");
    tab.type_line("put pet cat --endpoints=n1");
    tab.script("run until key pet = cat at n1; isolate n1");
    tab.type_line("put pet dog --endpoints=n1");
    tab.script("run 3s");

    let quoted = Quote::newest(&tab.state.stage.lab, None).and_then(|quote| quote.command);
    assert_eq!(quoted.as_deref(), Some("put pet dog --endpoints=n1"));

    tab.make_demo();
    let steps = &tab.session().lesson.steps;
    let answer =
        steps.iter().find(|step| step.title == EN.deck.put("pet", 2)).expect("cat's answer");
    assert!(!answer.lab.iter().any(|line| line.contains("dog")), "{answer:?}");
}

#[test]
fn an_action_that_was_undone_doesnt_happen_before_a_new_slide() {
    let mut tab = Tab::led();
    tab.script("put pet dog; crash n2; run 1s");
    tab.send(Msg::Gesture(GestureMsg::Undo));
    tab.make_demo();
    tab.type_line("get pet");
    let deck = tab.deck();
    let commands = Vec::from_iter(deck.slides.iter().flat_map(|slide| slide.commands()));
    assert_eq!(commands, ["put pet dog", "get pet"]);
}

#[test]
fn captions_and_notes_stay_text() {
    let mut tab = Tab::with_demo();
    let before = tab.session().lesson.clone();
    for text in [
        "<script>alert(1)</script> &amp; ]]>",
        "`open **bold {n1",
        "lab: crash all",
        "a\nlab: crash all\r## b",
        "demo step: left out",
        "cluster: 9",
        "---",
        "```",
        "etcdscope 5",
        "现在有两个“领导者”：n1 和 n3。",
    ] {
        for edit in [DeckMsg::Title, DeckMsg::Caption, DeckMsg::Notes] {
            tab.edit(edit(text.into()));
        }
        let mut from_file = Tab::open("");
        from_file.lesson(LessonMsg::File("demo.md".into(), tab.deck().to_string().into()));
        let link = tab.share();

        let line = text.replace(['\n', '\r'], " ");
        for other in [from_file, Tab::open(&link), Tab::open(&format!("{link}&embed"))] {
            let (lesson, step) = (&other.session().lesson, other.session().step());
            let notes = Vec::from_iter(step.text.iter().flatten().map(Piece::text)).join(" ");
            assert_eq!([&lesson.title, &step.title, &notes], [&line; 3]);
            assert_eq!(
                (lesson.steps.len(), &lesson.cluster, &step.lab),
                (before.steps.len(), &before.cluster, &before.steps[0].lab)
            );
            assert_eq!(other.deck().to_string(), tab.deck().to_string());
        }
    }

    tab.edit(DeckMsg::Caption(" \u{200b}".into()));
    assert_eq!(tab.session().step().title, "…");
}

#[test]
fn a_caption_has_its_key_and_its_value_as_they_are() {
    let mut tab = Tab::led();
    tab.script(r#"put 'k`ls`' 1; run 1s; put "it's" "l'eau"; run 1s; get "it's"; run 1s"#);
    tab.make_demo();
    let captions = Vec::from_iter(tab.session().lesson.steps.iter().map(|it| it.title.as_str()));
    assert_eq!(captions[..2], [EN.deck.put("k`ls`", 2), EN.deck.put("it's", 3)]);
    assert!(captions[2].ends_with("returned l'eau."), "{captions:?}");
}

#[test]
fn a_caption_that_is_too_long_stays_whole_and_gets_a_warning() {
    let mut tab = Tab::with_demo();
    tab.edit(DeckMsg::Caption("x".repeat(258)));
    assert_eq!(
        (tab.session().step().title.len(), tab.notice()),
        (258, Some(Noticed::CaptionTooLong))
    );
    tab.edit(DeckMsg::Caption("x".repeat(200)));
    assert_eq!(tab.notice(), None);
}

#[test]
fn typing_gives_the_lesson_of_the_file_without_reading_all_of_it_again() {
    let mut tab = Tab::with_demo();
    tab.edit(DeckMsg::Open(tab.deck().shown().nth(2).expect("a third slide")));
    for edit in [DeckMsg::Title, DeckMsg::Caption, DeckMsg::Notes] {
        for text in [" One\n\n**two** ", "", "Three"] {
            tab.edit(edit(text.into()));
            assert_eq!(Ok(&*tab.session().lesson), read("own", &tab.deck().to_string()).as_ref());
        }
    }

    // the file doesn't have this, so reading it again would drop it
    let Guide::Lesson { session, .. } = &mut tab.state.stage.guide else {
        panic!("a demo is open")
    };
    Rc::make_mut(&mut session.lesson).steps[0].quiet = true;
    for edit in [DeckMsg::Title, DeckMsg::Caption, DeckMsg::Notes] {
        for text in [" One\n\n**two** ", "", "Three"] {
            tab.edit(edit(text.into()));
        }
    }
    assert!(tab.session().lesson.steps[0].quiet);

    tab.edit(DeckMsg::Notes("x".repeat(BYTES_MAX)));
    assert_eq!(tab.notice(), Some(Noticed::DemoTooLong));
    assert_eq!(tab.session().step().text, [[Piece::Plain("Three".into())]]);
}

#[test]
fn edits_outlast_a_reload_a_file_and_a_longer_run() {
    let mut tab = Tab::with_demo();
    let shown = Vec::from_iter(tab.deck().shown());
    tab.share();
    tab.edit(DeckMsg::Caption("Left out, but not lost".into()));
    tab.edit(DeckMsg::Toggle(shown[0]));
    tab.edit(DeckMsg::Notes("One\nTwo".into()));
    tab.send(Msg::Show(Level::Part(Part::Wal)));
    tab.click_member(2);
    let edited = tab.deck();
    assert_eq!(tab.session().view_of(false), (View::Wal, Some(MachineId(2))));

    tab.reload();
    assert!(tab.state.stage.is_editing());
    assert_eq!((tab.deck(), tab.state.stage.guide.open_slide()), (edited.clone(), Some(shown[1])));

    let mut other = Tab::open("");
    other
        .lesson(LessonMsg::File("demo.md".into(), edited.to_string().replace('\n', "\r\n").into()));
    assert!(other.state.stage.is_editing());
    assert_eq!(other.deck(), edited);

    tab.send(Msg::Escape);
    tab.script("put pet owl");
    let mut tomorrow = tab.beside("");
    tomorrow.send(Msg::BringBack(tomorrow.offered()));
    tomorrow.make_demo();
    assert!(tomorrow.deck().slides.starts_with(&edited.slides));
    assert_eq!(tomorrow.deck().shown().count(), edited.shown().count() + 1);
}

#[test]
fn a_slide_that_a_later_action_cuts_short_keeps_its_caption() {
    for wait in ["1ms", "30ms", "59ms", "1s"] {
        let mut tab = Tab::led();
        tab.script("put pet dog");
        tab.make_demo();
        tab.edit(DeckMsg::Open(tab.deck().slides.len() - 1));
        tab.edit(DeckMsg::Caption("Mine".into()));
        tab.send(Msg::Escape);
        tab.script(&format!("run {wait}; crash n2"));
        let acts = tab.state.stage.lab.timeline().acts().to_vec();

        tab.make_demo();
        let lesson = &tab.session().lesson;
        assert_eq!(lesson.steps[0].title, "Mine", "{wait}");
        assert_eq!(play::at(lesson, 1).acts(), acts, "{wait}");
    }
}

#[test]
fn two_runs_that_begin_alike_keep_their_own_edits() {
    let browser = Tab::open("");
    let demo_of = |fault: &str| {
        let mut tab = browser.beside("");
        tab.script(&format!("cluster 3 --seed=7; run until leader; put pet dog; {fault}"));
        tab.make_demo();
        tab
    };

    let faults = ["crash n2", "isolate n3"];
    for fault in faults {
        demo_of(fault).edit(DeckMsg::Title(fault.into()));
    }
    assert_eq!(faults.map(|fault| demo_of(fault).deck().title), faults);
}

#[test]
fn the_page_says_so_if_it_cant_keep_an_edit() {
    let mut tab = Tab::with_demo();
    tab.window.profile.refusal.set(Some(NotStored::Full));
    tab.edit(DeckMsg::Caption("Mine".into()));
    assert_eq!(
        (tab.notice(), tab.session().step().title.as_str()),
        (Some(Noticed::DemoNotKept), "Mine")
    );
}

#[test]
fn a_lesson_with_a_question_or_a_task_isnt_edited() {
    let with_task =
        format!("{}goal: Lose the leader.\n- no-leader :: it's gone\n", Tab::with_demo().deck());
    for text in [EXAM, &with_task] {
        let mut tab = Tab::open("");
        tab.lesson(LessonMsg::File("mine.md".into(), text.into()));
        assert!(tab.session().deck.is_none() && !tab.state.stage.is_editing());
    }
}

#[test]
fn every_what_if_returns_to_its_slide() {
    let mut demo = Tab::with_demo();
    demo.edit(DeckMsg::Present);
    demo.turn_page(true);
    let isolate = Command::Act(Action::Isolate { member: MachineId(1) });

    for mut tab in [demo, Tab::open("lesson=how-etcd-works.4&hall")] {
        tab.wait(PLAYED_MS);
        let slide = tab.screen();
        let others = [
            Msg::NewCluster(5),
            Msg::Run(isolate.clone()),
            Msg::Gesture(GestureMsg::Run(vec![isolate.clone()])),
        ];
        let typed = ["crash n1", "cluster 1", "run 2s"]
            .map(|line| Msg::Type(model::state::lab::terminal::scrollback::FIRST, line.into()));
        for what_if in others.into_iter().chain(typed) {
            tab.send(what_if.clone());
            tab.wait(3000.0);
            assert!(tab.state.stage.guide.detour().is_some(), "{what_if:?}");
            tab.turn_page(true);
            assert_eq!(tab.screen(), slide, "{what_if:?}");
        }
    }
}

#[test]
fn a_what_if_is_told_on_every_slide_of_the_lecture() {
    for step in 1..=lesson(LECTURE).steps.len() {
        let mut tab = Tab::open(&format!("lesson={LECTURE}.{step}&hall"));
        tab.type_line("put pet emu");
        assert!(tab.state.stage.mode().tells_action, "slide {step}");
    }
}

#[test]
fn a_what_if_during_a_slide_plays_beyond_its_end() {
    let mut tab = Tab::with_demo();
    tab.edit(DeckMsg::Present);
    tab.turn_page(true);
    tab.wait(1000.0);
    tab.type_line("crash n1");
    tab.wait(PLAYED_MS);
    assert!(tab.state.stage.lab.timeline().world().leader().is_some());
}

#[test]
fn a_step_that_is_written_by_hand_plays_and_stays_within_its_commands() {
    let text = "---\ntitle: A\nminutes: 1\ncluster: 3\n---\n## One\nlab: run until leader\n\
        ## Two\nlab: crash leader; run 3s\npicture play: all\n";
    let mut tab = Tab::open("");
    tab.lesson(LessonMsg::File("mine.md".into(), text.into()));
    tab.send(Msg::Present);
    let start = tab.state.stage.lab.timeline().now();
    tab.turn_page(true);
    tab.wait(1000.0);
    assert_eq!(tab.state.stage.lab.timeline().world().leader(), None);

    tab.send(Msg::Toggle);
    tab.send(Msg::Toggle);
    tab.wait(PLAYED_MS);
    assert!(!tab.state.stage.is_playing());
    assert_eq!(tab.state.stage.lab.timeline().now().since(start).us(), 3_000_000);
}

#[test]
fn a_frame_plays_all_steps_in_a_loop_until_its_paused() {
    let mut tab = Tab::open(&format!("{}&autoplay&embed", Tab::with_demo().share()));
    let mut steps = Vec::new();
    for _ in 0..120 {
        steps.push(tab.session().step);
        tab.wait(1000.0);
    }
    steps.dedup();
    assert_eq!(steps[..5], [0, 1, 2, 0, 1]);

    tab.send(Msg::Toggle);
    let paused = tab.screen();
    tab.wait(PLAYED_MS);
    assert_eq!(tab.screen(), paused);
}

#[test]
fn a_run_from_files_or_above_the_limits_is_refused_with_that_reason() {
    let mut tab = Tab::led();
    tab.script(&"put a 1; ".repeat(201));
    tab.make_demo();
    assert_eq!(tab.notice(), Some(Noticed::DemoTooLong));
    assert!(tab.state.stage.guide.session().is_none());

    tab.state.navigator().take_run(Timeline::from_disks(Scenario::new(1, 1), &[]), None);
    tab.make_demo();
    assert_eq!(tab.notice(), Some(Noticed::DemoHasFiles));
}

#[test]
fn a_bad_timed_line_is_reported() {
    let lesson = |line| {
        format!(
            "---\ntitle: A\nminutes: 1\ncluster: 1\n---\n## A\nlab: {line}\npicture play: last action\n"
        )
    };
    for line in ["@", "@1", "@x 1", "@1 18446744073709551615", "@1 1 run 1s", "@1 1 crsh n1"] {
        assert_eq!(read("a", &lesson(line)).err().map(|it| it.line), Some(7), "{line}");
    }

    let mut tab = Tab::open("");
    for line in [
        "@0 0 crash n7",
        "@4294967295 30000000000000",
        "@1 0 crash n1\nlab: @2 30000000000000 crash n1",
    ] {
        tab.lesson(LessonMsg::File("a.md".into(), lesson(line).into()));
        assert!(matches!(tab.notice(), Some(Noticed::Untrue(_))), "{line}");
    }
}
