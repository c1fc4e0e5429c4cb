//! A lesson as an article: the reader's place, the figure in use, and the others.

use crate::support::tab::{EXAM, Tab};
use figures::gesture::Verb;
use model::{
    present::caption::Caption,
    state::{
        State,
        lesson::{
            figure::{FigureRun, Stop},
            session::Phase,
        },
        msg::{ArticleMsg, LessonMsg, Msg},
        stage::figure::Control,
        ui::level::Level,
    },
};

fn send(tab: &mut Tab, msg: ArticleMsg) {
    tab.send(Msg::Article(msg));
}

fn control(tab: &Tab) -> Control {
    tab.state.stage.figure_control().expect("a lesson is open")
}

fn slide_to_end(tab: &mut Tab) {
    send(tab, ArticleMsg::Slide(control(tab).stops.len() - 1));
}

/// Describes a figure's run, its playhead and its answers.
fn figure(state: &State) -> String {
    let (timeline, session) =
        (state.stage.lab.timeline(), state.stage.guide.session().expect("a lesson"));
    let answers = &session.answers;
    format!(
        "{:x} at {} {}, {:?} {:?} {:?} {:?}",
        timeline.digest(),
        timeline.cursor(),
        timeline.now(),
        answers.guess,
        answers.correct_choices,
        answers.reached,
        state.stage.figure_control()
    )
}

fn scroll_to(tab: &mut Tab, step: usize) {
    send(tab, ArticleMsg::Scrolled(tab.session().at(step).figure_index()));
}

#[test]
fn only_a_lesson_outside_a_presentation_and_a_frame_is_an_article() {
    for (address, is_article) in [
        ("lesson=build-etcd.3", true),
        ("lesson=half-an-hour", true),
        ("lesson=build-etcd.3&view=lanes", true),
        ("lesson=build-etcd.3&hall", false),
        ("lesson=build-etcd.3&embed", false),
        ("lesson=build-etcd.3&autoplay", false),
        ("lesson=how-etcd-works", false),
        ("lesson=challenges.2", false),
        ("lesson=partition", false),
        ("lesson=glossary.4", false),
    ] {
        assert_eq!(Tab::open(address).state.stage.is_article(), is_article, "{address}");
    }

    let mut tab = Tab::open("");
    tab.lesson(LessonMsg::File("exam.md".into(), EXAM.into()));
    assert!(tab.state.stage.is_article());
}

#[test]
fn scrolling_changes_only_the_address_and_the_place() {
    let mut tab = Tab::open("lesson=07-taken-back.2");
    let (before, jumps) = (figure(&tab.state), tab.state.stage.article.jumps);
    for section in [2, 3] {
        scroll_to(&mut tab, section);
    }

    assert_eq!(tab.address(), "lesson=07-taken-back.4");
    assert_eq!(tab.window.past.borrow().len(), 1);
    assert_eq!(tab.state.library.progress.step_in("07-taken-back"), Some(3));
    assert_eq!((figure(&tab.state), tab.state.stage.article.jumps), (before, jumps));

    scroll_to(&mut tab, 6);
    assert!(tab.state.library.progress.has_read("07-taken-back"));
}

#[test]
fn a_shared_link_is_to_the_figure_in_use_and_a_reload_to_the_place() {
    let mut tab = Tab::open("lesson=07-taken-back.4");
    tab.type_line("put mine 1");
    scroll_to(&mut tab, 0);
    let link = tab.state.links().link_with_run().expect("a link");
    assert!(link.contains("lesson=07-taken-back.4."), "{link}");

    tab.reload();
    assert_eq!(tab.state.stage.figure_in_use(), Some(0));
    // the first step has two side figures
    send(&mut tab, ArticleMsg::Use(5));
    assert!(tab.session().answers.has_acted);
}

#[test]
fn a_figure_waits_for_its_button_which_pauses_and_plays_again() {
    let mut tab = Tab::open("lesson=build-etcd.1");
    tab.wait(5000.0);
    let waiting = control(&tab);
    assert!(!waiting.is_playing && waiting.stop == 0 && waiting.stops.len() > 3, "{waiting:?}");
    assert_eq!(Caption::new(&tab.state.stage, &waiting), Caption::Commands("put pet cat".into()));

    send(&mut tab, ArticleMsg::Press);
    tab.wait(2000.0);
    send(&mut tab, ArticleMsg::Press);
    let paused = control(&tab);
    assert!(!paused.is_playing && !paused.is_over && paused.stop > 0, "{paused:?}");
    assert!(matches!(
        Caption::new(&tab.state.stage, &paused),
        Caption::Appended(_) | Caption::Step(_)
    ));

    send(&mut tab, ArticleMsg::Press);
    tab.wait(30_000.0);
    assert!(control(&tab).is_over && control(&tab).stop + 1 == waiting.stops.len());
    send(&mut tab, ArticleMsg::Press);
    assert!(control(&tab).is_playing && control(&tab).stop == 0);
}

#[test]
fn without_a_direction_to_play_only_a_question_or_a_task_has_a_button() {
    let run = |address| control(&Tab::open(address)).run;
    assert_eq!(run("lesson=build-etcd.10"), None);
    assert_eq!(run("lesson=build-etcd.9"), Some(FigureRun::Result));
    assert_eq!(run("lesson=build-etcd.8"), Some(FigureRun::Own));
}

#[test]
fn an_early_guess_plays_the_commands_and_then_the_result() {
    let mut tab = Tab::open("lesson=build-etcd.2");
    let start = tab.state.stage.lab.timeline().cursor();
    send(&mut tab, ArticleMsg::Guess(Some(0)));
    let asked_at = tab.session().answers.plan.expect("a result").start;
    assert!(tab.state.stage.lab.timeline().cursor() < asked_at);
    assert_eq!(tab.session().phase(), Phase::ShowingResult);

    assert_eq!(tab.session().verdict(), Some(&vec![false, true, false]));

    // the guess is made
    send(&mut tab, ArticleMsg::Guess(Some(1)));
    tab.wait(60_000.0);
    assert_eq!(tab.session().answers.guess, Some(0));
    assert_eq!(tab.session().answers.correct_choices, Some(vec![false, true, false]));

    send(&mut tab, ArticleMsg::Slide(0));
    assert_eq!(tab.state.stage.lab.timeline().cursor(), start);
}

#[test]
fn a_story_has_the_same_slider_up_to_the_step_that_its_section_names() {
    let mut tab = Tab::open("lesson=12-a-put.4");
    let Control { stops, stop, .. } = control(&tab);
    assert!(stop > 0 && stop + 1 == stops.len(), "{stops:?}");
    assert!(stops.iter().all(|stop| matches!(stop, Stop::Story(_))));

    send(&mut tab, ArticleMsg::Slide(0));
    assert_eq!(tab.state.stage.guide.story_cursor().map(|it| it.done), Some(1));
    assert_eq!(control(&tab).stops, stops);
}

#[test]
fn each_figure_keeps_its_state_and_its_still_shows_that() {
    let mut tab = Tab::open("lesson=build-etcd.1");
    let mut left = Vec::new();
    for section in [0, 4, 8, 9, 12] {
        send(&mut tab, ArticleMsg::Use(section));
        match section {
            0 => send(&mut tab, ArticleMsg::Slide(2)),
            4 | 12 => {
                send(&mut tab, ArticleMsg::Guess(Some(0)));
                slide_to_end(&mut tab);
                send(&mut tab, ArticleMsg::Slide(1));
            }
            8 => _ = tab.script("restart n1; run 1s"),
            _ => _ = tab.script("crash n2; run 100ms"),
        }
        tab.send(Msg::Pause);
        left.push((section, figure(&tab.state)));
    }

    send(&mut tab, ArticleMsg::Use(1));
    for (section, before) in left {
        assert_eq!(figure(&tab.state.still(section).expect("a still")), before, "{section}");
        send(&mut tab, ArticleMsg::Use(section));
        assert_eq!(figure(&tab.state), before, "{section}");
    }
    assert_eq!(tab.window.past.borrow().len(), 1);
}

#[test]
fn a_result_that_is_left_while_it_plays_gets_its_marks() {
    let mut tab = Tab::open("lesson=build-etcd.9");
    send(&mut tab, ArticleMsg::Guess(Some(1)));
    send(&mut tab, ArticleMsg::Use(13));

    for state in [&tab.state, &tab.beside("lesson=build-etcd.1").state] {
        let still = state.still(12).expect("a still");
        let answers = &still.stage.guide.session().expect("a lesson").answers;
        assert_eq!(answers.guess, Some(1));
        assert_eq!(answers.correct_choices, Some(vec![false, true, false]));
    }
}

#[test]
fn reset_takes_back_a_detour_and_then_the_guess() {
    let mut tab = Tab::open("lesson=build-etcd.9");
    let untouched = figure(&tab.state);
    send(&mut tab, ArticleMsg::Guess(Some(1)));
    slide_to_end(&mut tab);
    let guessed = figure(&tab.state);
    tab.script("crash n1; run 1s");

    send(&mut tab, ArticleMsg::Reset);
    assert_eq!(figure(&tab.state), guessed);
    send(&mut tab, ArticleMsg::Reset);
    assert_eq!(figure(&tab.state), untouched);
}

#[test]
fn a_figure_goes_to_play_which_keeps_the_earlier_run_and_back_returns() {
    let mut tab = Tab::led();
    tab.script("put precious work");
    tab.visit("lesson=build-etcd.7");
    slide_to_end(&mut tab);
    let (before, jumps) = (figure(&tab.state), tab.state.stage.article.jumps);
    let actions = tab.state.stage.lab.timeline().acts_in_all();

    send(&mut tab, ArticleMsg::TakeToPlay);
    assert!(tab.state.stage.mode().is_free_play() && tab.state.stage.ui.level == Level::Rows);
    assert_eq!(tab.state.stage.lab.timeline().acts_in_all(), actions);
    assert_eq!(tab.earlier(), [1]);

    tab.back();
    assert_eq!((figure(&tab.state), tab.state.stage.article.jumps), (before, jumps));
}

#[test]
fn present_begins_at_the_readers_section_and_returns_to_its_slide() {
    let mut tab = Tab::open("lesson=07-taken-back.1");
    scroll_to(&mut tab, 2);
    tab.send(Msg::Present);
    assert_eq!(tab.address(), "lesson=07-taken-back.3&hall");

    tab.lesson(LessonMsg::Go(3));
    tab.send(Msg::Present);
    assert_eq!((tab.state.stage.figure_in_use(), tab.state.stage.article.section), (Some(5), 3));
}

#[test]
fn a_task_offers_the_verb_that_it_needs() {
    let tab = Tab::open("lesson=build-etcd.6");
    assert_eq!(tab.state.stage.prompt().offered_verbs(), [Verb::Put]);
    assert_eq!(tab.state.stage.prompt().composed(), "put pet owl");
}

#[test]
fn a_marker_puts_the_later_paragraphs_below_the_figure() {
    let mut tab = Tab::open("");
    let text = EXAM.replacen("then: run 6s", "then: run 6s\npicture: here\nOne.\nTwo.", 1);
    tab.lesson(LessonMsg::File("exam.md".into(), text.into()));

    let (above, below) = tab.session().paragraphs();
    assert_eq!((above.len(), below.len()), (1, 2));
}

/// Returns the caption at each stop of a figure's result.
fn captions<T>(address: &str, describe: impl Fn(Caption) -> Option<T>) -> Vec<T> {
    let mut tab = Tab::open(address);
    send(&mut tab, ArticleMsg::Guess(None));
    captions_at_stops(tab, describe)
}

fn captions_at_stops<T>(mut tab: Tab, describe: impl Fn(Caption) -> Option<T>) -> Vec<T> {
    let stops = (0..control(&tab).stops.len()).filter_map(|stop| {
        send(&mut tab, ArticleMsg::Slide(stop));
        describe(Caption::new(&tab.state.stage, &control(&tab)))
    });
    stops.collect()
}

/// Opens a lesson whose one figure plays its last action, and has no written caption.
fn figure_of(lab: &str, view: &str) -> Tab {
    let head = "---\ntitle: A\nminutes: 1\ncluster: 3 --seed=7\n---";
    let text = format!("{head}\n## A\nlab: {lab}\nshow: {view}\npicture play: last action");
    let mut tab = Tab::open("");
    tab.lesson(LessonMsg::File("figure.md".into(), text.into()));
    tab
}

#[test]
fn a_caption_says_what_a_client_asks_and_gets() {
    let of_client = |caption: Caption| {
        matches!(caption, Caption::Asks(..) | Caption::Gets(..)).then(|| format!("{caption:?}"))
    };
    let read = figure_of("run until leader; run 1s; put pet yak; run 200ms; get pet", "rows");
    assert_eq!(
        captions_at_stops(read, of_client),
        [r#"Asks(1, Read, "pet")"#, r#"Gets(1, Value, "yak")"#]
    );
    assert_eq!(
        captions("lesson=build-etcd.7", of_client),
        [r#"Asks(1, Write, "bee")"#, r#"Gets(1, Timeout, "")"#]
    );
}

#[test]
fn a_caption_says_how_the_member_list_has_changed() {
    let lab = "run until leader; run 6s; member remove 3760a4ec3b84f7fa --endpoints=n1";
    let told = captions_at_stops(figure_of(lab, "members"), |caption| {
        let Caption::Listed(change, member) = caption else { return None };
        Some(format!("{change:?} {member}"))
    });
    assert_eq!(told.last().map(String::as_str), Some("Removed n3"));
}

#[test]
fn a_figure_only_tells_the_votes_that_it_draws() {
    let is_vote = |caption: Caption| {
        matches!(caption, Caption::Step(step) if step.kind.begins_try()).then_some(())
    };
    let counts =
        [2, 5, 7].map(|step| captions(&format!("lesson=build-etcd.{step}"), is_vote).len());
    assert_eq!(counts, [0, 2, 0]);
}

#[test]
fn a_command_of_several_requests_is_not_told_as_its_first() {
    let text = "---\ntitle: A\nminutes: 1\ncluster: 3\n---\n## A\nlab: run until leader; c2: lock door\npicture play: last action";
    let mut tab = Tab::open("");
    tab.lesson(LessonMsg::File("lock.md".into(), text.into()));
    send(&mut tab, ArticleMsg::Slide(1));
    assert_eq!(
        Caption::new(&tab.state.stage, &control(&tab)),
        Caption::Commands("c2: lock door".into())
    );
}

#[test]
fn the_remote_goes_through_a_result_that_names_no_step_of_its_story_from_the_start() {
    let text = "---\ntitle: A\nminutes: 1\ncluster: 5 --seed=7\n---\n## A\n\
        lab: run until leader; run 1s; put pet cat; run 500ms\nshow: path n2\npicture view: rows\n\
        predict: Who reads?\n+ happened read-served n2 :: n2. :: Yes.\nthen: get pet --endpoints=n2\n";
    let mut tab = Tab::open("");
    tab.lesson(LessonMsg::File("a.md".into(), text.into()));
    tab.send(Msg::Present);
    tab.lesson(LessonMsg::See);
    tab.wait(30_000.0);

    for done in 2..=6 {
        tab.send(tab.state.remote(true).expect("the remote does something"));
        assert_eq!(tab.state.stage.guide.story_cursor().map(|it| it.done), Some(done));
    }
}
