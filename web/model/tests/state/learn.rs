//! *Learn* has everything once, an example plays and is then yours, and old addresses still open.

use crate::support::tab::{LESSONS, Tab, two_minutes};
use engine::lab::{
    insight::story::Story,
    lesson::{
        LessonKind,
        course::{CHALLENGES, COURSE, FIRST_LESSON, LECTURE},
    },
};
use model::state::{
    lab::{clock::playback::LISTED_SPEEDS, terminal::scrollback::FIRST},
    learn::{LearnMsg, topics::Example},
    msg::{LessonMsg, Msg},
    stage::{example::NextUp, mode::Narrator},
    story::stories::StoryId,
    ui::{
        learn::{LearnPage, TopicId},
        level::{Level, Tool},
    },
};

const READS: LearnPage = LearnPage::Topic(TopicId::Reads);

fn listed() -> Vec<Example> {
    LESSONS.with(|course| course.topics.iter().flat_map(|it| it.examples.clone()).collect())
}

fn open(tab: &mut Tab, example: &Example) {
    tab.send(Msg::Learn(LearnMsg::Open(example.clone())));
}

fn next(tab: &Tab) -> NextUp {
    tab.state.example().expect("an example").next
}

/// Lets the open example play to its end, and returns the seconds that it took.
fn watch(tab: &mut Tab) -> u32 {
    for seconds in 0..180 {
        if !matches!(next(tab), NextUp::Step(_)) {
            return seconds;
        }
        assert!(tab.state.stage.is_playing(), "#{} has stopped", tab.address());
        tab.wait(1000.0);
    }
    panic!("#{} doesn't end", tab.address());
}

#[test]
fn the_topics_have_each_lesson_and_each_challenge_once_and_at_most_forty_examples() {
    let library = Tab::open("learn").state.library;
    let course = library.course.as_ref().unwrap();
    assert_eq!(library.topics().len(), TopicId::ALL.len());
    for (topic, step) in library.topics().iter().zip(&library.named(COURSE).unwrap().steps) {
        let found = topic.lessons.len() + topic.examples.len() + topic.challenges.len();
        assert_eq!(found, step.made_of.len(), "{} names something that doesn't exist", topic.title);
    }

    let mut order = Vec::from_iter(library.reading_order().map(|it| &it.name));
    let lessons = course.lessons.iter().filter(|it| it.kind == LessonKind::Lesson && !it.apart);
    let mut all = Vec::from_iter(lessons.map(|it| &it.name));
    order.sort();
    all.sort();
    assert_eq!(order, all);

    let mut challenges =
        Vec::from_iter(library.topics().iter().flat_map(|it| it.challenges.clone()));
    challenges.sort();
    assert_eq!(challenges, Vec::from_iter(0..library.named(CHALLENGES).unwrap().steps.len()));

    // “etcd in two minutes” is one more
    let examples = listed();
    assert!(examples.len() < 40);
    assert!(examples.iter().enumerate().all(|(at, it)| !examples[..at].contains(it)));
}

#[test]
fn each_example_plays_to_its_end_and_then_your_command_goes_to_its_cluster() {
    for example in listed() {
        let mut tab = Tab::led();
        tab.script("put mine 1");
        let own = tab.state.stage.lab.timeline().digest();
        open(&mut tab, &example);
        assert!(
            tab.state.stage.is_playing() && tab.state.stage.mode().card.is_quoting,
            "{example:?}"
        );
        watch(&mut tab);
        assert!(tab.state.stage.prompt().suggestion(None).is_some(), "{example:?}");

        let actions = tab.state.stage.lab.timeline().acts().len();
        tab.type_line("isolate n3");
        let mode = tab.state.stage.mode();
        assert!(mode.narrator == Narrator::Example && !mode.is_on_detour, "{example:?}");
        assert!(tab.state.stage.is_playing() && mode.invites_play(), "{example:?}");
        assert!(
            (2..=actions + 1).contains(&tab.state.stage.lab.timeline().acts().len()),
            "{example:?}"
        );
        assert_eq!(tab.state.stage.own_run().timeline().digest(), own, "{example:?}");
    }
}

#[test]
fn an_example_about_a_moment_stops_there_with_its_paragraph() {
    let mut tab = Tab::open("lesson=experiments.1");
    assert!(tab.state.example().unwrap().own_words.is_none());
    watch(&mut tab);
    let moment = tab.screen();
    tab.wait(60_000.0);
    assert_eq!(tab.screen(), moment);
    assert!(
        tab.state
            .example()
            .unwrap()
            .own_words
            .is_some_and(|it| it.title.starts_with("Two members"))
    );
    assert_eq!(tab.script("expect leaders 2"), "leaders 2: so it is");
}

#[test]
fn the_two_minutes_take_about_that_long_and_lead_to_the_first_lesson() {
    let mut tab = Tab::open("");
    tab.send(two_minutes());
    assert!((90..=120).contains(&watch(&mut tab)));
    assert_eq!(tab.address(), "lesson=two-minutes.6&figure=2");

    tab.send(next(&tab).msg());
    assert_eq!(tab.session().lesson.name, FIRST_LESSON);
    assert!(tab.beside("").state.library.progress.has_seen_introduction);
}

#[test]
fn page_down_goes_through_every_example_and_stops_at_the_last() {
    let mut tab = Tab::open("hall");
    let mut seen = Vec::new();
    while let Some(msg) = tab.state.remote(true) {
        tab.send(msg);
        seen.extend(tab.state.example().expect("an example").example);
        seen.dedup();
    }
    assert_eq!(seen, listed());
}

#[test]
fn your_run_waits_behind_learn_and_play_and_back_return_to_it() {
    let mut tab = Tab::led();
    tab.script("put a 1");
    tab.send(Msg::Show(Level::Rows));
    tab.send(Msg::Play);
    let before = tab.screen();

    tab.send(Msg::Learn(LearnMsg::Show(READS)));
    assert_eq!(tab.address(), "view=rows&learn=reads");
    tab.wait(5000.0);
    tab.back();
    assert_eq!(tab.screen(), before);

    tab.forward();
    open(&mut tab, &Example::Story(StoryId::Get));
    tab.send(Msg::Learn(LearnMsg::Show(LearnPage::Topics)));
    tab.send(Msg::Learn(LearnMsg::Play));
    assert_eq!(tab.screen(), before);
}

#[test]
fn closing_returns_to_where_you_came_from() {
    for example in [Example::Story(StoryId::Get), Example::File("minority-read".into(), 0)] {
        for page in [Some(READS), None] {
            let mut tab = Tab::open(if page.is_some() { "learn=reads" } else { "learn" });
            if page.is_none() {
                tab.send(Msg::Learn(LearnMsg::Play));
            }
            open(&mut tab, &example);
            assert_eq!(tab.state.stage.ui.learn, None);
            tab.type_line("crash n2");

            tab.send(tab.state.example().unwrap().close);
            assert!(tab.state.stage.mode().is_free_play() && !tab.state.stage.lab.has_actions());
            assert_eq!(tab.state.stage.ui.learn, page, "{example:?}");
        }
    }

    let mut tab = Tab::open("learn=reads");
    tab.lesson(LessonMsg::Visit("06-reading".into(), 0));
    tab.lesson(LessonMsg::Leave);
    assert_eq!(tab.state.stage.ui.learn, Some(READS));
}

#[test]
fn an_example_plays_again_and_what_you_did_in_it_is_kept() {
    let example = Example::File("experiments".into(), 0);
    let mut tab = Tab::open("learn");
    open(&mut tab, &example);
    tab.script("heal");
    let work = tab.screen();
    tab.reload();
    assert_eq!(tab.screen(), work);

    open(&mut tab, &example);
    assert!(matches!(next(&tab), NextUp::Step(_)));
    assert_eq!(tab.earlier().len(), 1);
}

#[test]
fn every_address_of_a_story_a_situation_a_tour_stop_or_a_tool_still_opens_it() {
    for story_id in StoryId::ALL {
        let tab = Tab::open(&format!("story={}.n2.2", story_id.name()));
        assert_eq!(tab.state.example().and_then(|it| it.example), Some(Example::Story(story_id)));
        assert_eq!(tab.state.stage.mode().story.map(|it| it.done), Some(2), "{story_id:?}");
    }

    for (old, name, steps) in [
        ("tour=", "two-minutes", 6),
        ("story=partition.", "partition", 11),
        ("story=minorityread.", "minority-read", 10),
        ("story=election.n2.", "election", 5),
        ("story=repair.n2.", "repair", 3),
        ("lesson=experiments.", "experiments", 19),
    ] {
        for step in 0..steps {
            let tab = Tab::open(&format!("{old}{}", step + 1));
            let session = tab.session();
            assert_eq!((&*session.lesson.name, session.step, tab.notice()), (name, step, None));
            assert!(session.is_example());
        }
    }

    for tool in Tool::ALL {
        assert_eq!(
            Tab::open(&format!("tool={}", tool.name())).state.stage.ui.level,
            Level::Tool(*tool)
        );
    }
    assert_eq!(Tab::open("lessons").state.stage.ui.learn, Some(LearnPage::Topics));
}

#[test]
fn a_stored_speed_comes_back_although_the_menu_no_longer_lists_it() {
    let mut tab = Tab::led();
    assert!(!LISTED_SPEEDS.contains(&0));
    tab.script("put a 1");
    tab.send(Msg::Speed(0));
    tab.reload();
    assert_eq!(tab.state.stage.lab.clock.playback.speed, 0);
}

#[test]
fn a_script_during_a_story_acts_on_your_own_run() {
    let mut tab = Tab::led();
    open(&mut tab, &Example::Story(StoryId::Put));
    tab.script("put scripted 1");
    assert!(tab.state.stage.mode().is_free_play());
    assert_eq!(tab.state.stage.lab.timeline().acts().len(), 1);
}

#[test]
fn no_example_calls_a_write_lost_that_was_committed() {
    for example in listed().iter().filter(|it| matches!(it, Example::File(..))) {
        let mut tab = Tab::open("learn");
        open(&mut tab, example);
        watch(&mut tab);
        let Some(shown) = tab.state.stage.mode().story else { continue };
        let now =
            Story::at(tab.state.stage.lab.timeline(), shown.story.id).expect("it's in the run");
        assert_eq!(shown.story.fate, now.fate, "{example:?}");
    }
}

#[test]
fn an_address_reopens_a_story_that_you_have_taken_over() {
    let mut tab = Tab::open("story=put.n2.4");
    tab.send(Msg::Show(Level::Tool(Tool::Journal)));
    tab.send(Msg::Type(FIRST, "put size 7".into()));
    assert!(tab.state.stage.mode().story.is_none());

    tab.visit("story=put.n2.1");
    assert_eq!(tab.state.stage.mode().story.map(|it| it.done), Some(1));
}

#[test]
fn a_look_at_another_lesson_does_not_replace_the_first() {
    let mut tab = Tab::open("lesson=16-lease-ttl.1");
    tab.send(Msg::Learn(LearnMsg::Show(LearnPage::Topics)));
    assert_eq!(tab.state.library.next_to_read().unwrap().0.name, FIRST_LESSON);
}

#[test]
fn the_page_for_teachers_prints_the_notes_for_the_lecture() {
    let printed = |tab: &Tab| tab.state.printed_lesson().map(|it| it.lesson.name.clone());
    assert_eq!(printed(&Tab::open("learn=teachers")).as_deref(), Some(LECTURE));
    assert_eq!(printed(&Tab::open("learn=glossary")), None);

    let mut tab = Tab::open(&format!("lesson={FIRST_LESSON}"));
    assert_eq!(printed(&tab).as_deref(), Some(FIRST_LESSON));
    tab.send(Msg::Learn(LearnMsg::Show(LearnPage::Teachers)));
    assert_eq!(printed(&tab).as_deref(), Some(LECTURE));
}
