//! The figure of a member's modules: how it plays in an article, on a slide and on paper.

mod random;

use crate::{checks::legible::faults, support::tab::Tab};
use figures::{
    read::modules::Module,
    scene::{Element, ElementKind, Hue, Scene, Style, Theme},
};
use model::{
    present::figure::FigurePlan,
    state::{
        State,
        msg::{ArticleMsg, LessonMsg, Msg},
    },
    text::Words,
};
use web::views::{figure::FigurePainter, lesson::article::size, story::sentences};

/// In the order in which a leader's put comes to them.
const MODULES: [Module; 9] = {
    use Module::*;
    [Api, Server, Raft, RaftNode, Transport, Wal, Appliers, Store, Database]
};

fn detail<'a>(scene: &'a Scene, wanted: &str, number: usize) -> &'a Element {
    let is_it = |it: &&Element| matches!(&it.id.kind, ElementKind::Detail { name, nth, .. } if name == wanted && *nth == number);
    scene.elements.iter().find(is_it).unwrap_or_else(|| panic!("{wanted} {number} isn't drawn"))
}

/// Returns the modules that the request is using or has passed.
fn lit(scene: &Scene) -> Vec<Module> {
    MODULES.into_iter().filter(|it| detail(scene, "module", *it as usize).hue == Hue::You).collect()
}

/// Returns the appliers or the channels that have a hue.
fn chips(scene: &Scene, names: &[&'static str], hue: Hue) -> Vec<&'static str> {
    names.iter().copied().filter(|name| detail(scene, name, 0).hue == hue).collect()
}

const APPLIERS: [&str; 5] = ["corrupt", "capped", "auth", "quota", "backend"];
const CHANNELS: [&str; 3] = ["stream", "pipeline", "snapshot"];

/// Opens a lesson of one section, in a cluster that has a leader.
fn open(flags: &str, commands: &str, directions: &str) -> Tab {
    let text = format!(
        "---\ntitle: A\nminutes: 1\ncluster: 3 --seed=7 {flags}\n---\n\n## A\nText.\n\n\
         lab: run until leader; run 1s; {commands}\nshow: modules\n{directions}\n\n## B\nText.\n"
    );
    let mut tab = Tab::open("");
    tab.lesson(LessonMsg::File("a.md".into(), text.into()));
    tab
}

fn scene(state: &State) -> Scene {
    let plan = FigurePlan::of_lesson(state.stage.lesson_session().expect("a lesson"))[0];
    let [_, wide] = [358, 780].map(|width| {
        let room = (width, size::height(&plan, None, width));
        let scene = FigurePainter::new(Words::EN, Theme::estimated()).members(&state.stage, room);
        assert_eq!((faults(&scene), (scene.width, scene.height)), (Vec::new(), room));
        scene
    });
    wide
}

/// Returns each caption that comes up until the figure stops.
fn watch(tab: &mut Tab) -> Vec<String> {
    let mut captions = Vec::new();
    for _ in 0..200 {
        scene(&tab.state);
        captions.extend(sentences(Words::EN, &tab.state.stage).map(|(caption, _)| caption));
        if !tab.state.stage.is_playing() {
            captions.dedup();
            return captions;
        }
        tab.wait(500.0);
    }
    panic!("it never stops");
}

const PUT: &str = "put pet cat --endpoints=n1";
const WITH_BUTTON: &str = "story step: answered\npicture play: last action\npicture button: Go";

#[test]
fn the_button_plays_every_step_of_a_put_although_they_share_moments() {
    let mut tab = open("", PUT, WITH_BUTTON);
    assert!(lit(&scene(&tab.state)).is_empty() && !tab.state.stage.is_playing());

    for _ in 0..2 {
        tab.send(Msg::Article(ArticleMsg::Press));
        let captions = watch(&mut tab);
        let parts =
            ["gRPC", "proposes", "peers", "disk", "committed", "appliers", "revision 2", "answer"];
        assert_eq!(captions.len(), parts.len(), "{captions:#?}");
        assert!(captions.iter().zip(parts).all(|(it, part)| it.contains(part)), "{captions:#?}");
        assert_eq!(lit(&scene(&tab.state)), MODULES);
        assert!(tab.state.stage.figure_control().is_some_and(|it| it.is_over));
    }
}

#[test]
fn the_button_pauses_and_the_slider_goes_back() {
    let mut tab = open("", PUT, WITH_BUTTON);
    tab.send(Msg::Article(ArticleMsg::Press));
    tab.wait(3000.0);
    tab.send(Msg::Article(ArticleMsg::Press));
    tab.wait(10_000.0);
    assert_eq!(lit(&scene(&tab.state)), MODULES[..3]);

    for (stop, count) in [(8, 9), (1, 2), (0, 0), (3, 6)] {
        tab.send(Msg::Article(ArticleMsg::Slide(stop)));
        assert_eq!(lit(&scene(&tab.state)), MODULES[..count], "stop {stop}");
    }
}

#[test]
fn a_slide_waits_for_its_button_and_a_second_press_skips_to_the_end() {
    let mut tab = open("", PUT, WITH_BUTTON);
    tab.send(Msg::Present);
    tab.lesson(LessonMsg::Again);
    tab.wait(10_000.0);
    assert_eq!(tab.session().trouble(), Some("Go"));
    assert!(lit(&scene(&tab.state)).is_empty());

    tab.send(tab.state.remote(true).expect("the button"));
    tab.wait(3000.0);
    assert_eq!(lit(&scene(&tab.state)), MODULES[..3]);

    tab.send(tab.state.remote(true).expect("the button"));
    assert_eq!(lit(&scene(&tab.state)), MODULES);
    assert_eq!(tab.state.remote(true), Some(Msg::Lesson(LessonMsg::On)));
}

#[test]
fn paper_has_the_last_step() {
    let tab = open("", PUT, WITH_BUTTON);
    assert_eq!(lit(&scene(&State::at_end_of_step(tab.session().at(0)))), MODULES);
}

#[test]
fn a_guess_plays_on_from_its_question_and_is_marked_at_the_end() {
    let question = "story step: committed\n\npredict: And?\n+ revision = 2 on n1 :: Two. :: Yes.\n\
                    then: run until request-ended\nstory step: put";
    let mut tab = open("", &format!("request c1 {PUT}; run until commit-advanced n1"), question);
    assert_eq!(lit(&scene(&tab.state)), MODULES[..6]);

    tab.send(Msg::Article(ArticleMsg::Guess(Some(0))));
    assert!(tab.session().is_undecided());
    assert_eq!(watch(&mut tab).len(), 2);
    assert!(tab.session().proven().is_some());
    assert_eq!(lit(&scene(&tab.state)), MODULES);
}

#[test]
fn the_readers_own_request_is_followed_too() {
    let mut tab = open("", PUT, WITH_BUTTON);
    tab.send(Msg::Article(ArticleMsg::Slide(8)));
    tab.script("get pet --endpoints=n1 --consistency=s");
    assert_eq!(
        lit(&scene(&tab.state)),
        [Module::Api, Module::Server, Module::Store, Module::Database]
    );
}

#[test]
fn a_put_without_a_running_peer_falls_back_on_the_pipeline() {
    let commands = format!("crash n2; crash n3; request c1 {PUT}; run until proposed n1");
    let tab = open("", &commands, "story step: ready");
    assert_eq!(chips(&scene(&tab.state), &CHANNELS, Hue::You), ["pipeline"]);
}

#[test]
fn a_snapshot_travels_beside_the_stream() {
    let commands = "load 20/s put --keys=1 --size=100000 --for=500ms --clients=1; crash n3; \
                    load 20/s put --size=10 --for=1500ms; restart n3; \
                    run until snapshot-sending n1; run 550ms";
    let tab = open(
        "--snapshot-count=20 --snapshot-catchup-entries=5",
        commands,
        "picture view: modules n1",
    );
    let scene = scene(&tab.state);
    assert_eq!(chips(&scene, &CHANNELS, Hue::You), ["stream", "snapshot"]);
    let peers = detail(&scene, "module", Module::Peers as usize);
    assert!(peers.style == Style::Bold && peers.texts().any(|it| it.ends_with(" heartbeats")));
}
