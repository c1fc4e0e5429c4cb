//! Every question ends on the picture that proves it.

use crate::{
    render::inspector,
    support::{
        tab::{LESSONS, Tab, lesson},
        words::{EN, N1},
    },
};
use account::{
    cluster::frame,
    steps::{Step, StepKind, rounds::Reason},
};
use engine::{
    base::{MachineId, Time},
    lab::{
        lesson::{
            Lesson, LessonKind,
            course::{FIRST_LESSON, LECTURE},
            play,
        },
        script::{Clause, TERMINAL},
    },
    sim::Peer,
};
use figures::{
    layouts::programs::ProgramsPicture,
    read::{disks::Disks, programs::Stream},
    scene::{ElementKind, Scene, Style, Theme},
};
use model::{
    explain::rule::Rule,
    present::{
        quote::Quote,
        time_axis::{Milestone, TimeAxis},
        tools::inspect::Read,
    },
    state::{
        State,
        lesson::session::Phase,
        msg::{LessonMsg, Msg},
        ui::{Room, level::Level},
    },
    text::Words,
};
use std::collections::BTreeMap;
use web::views::{
    figure::FigurePainter,
    pictures::{
        inside::view::{Heading, room},
        spotlight::{self, LitScene},
    },
    tools::{Panel, Subject},
};

/// Where the subject of the right answer's clause is.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Proof {
    Scene,
    /// In a client's output or a member's log, below the scene.
    Quote,
    Tool,
    /// In the picture of programs.
    Card,
}

/// The stage in a window of 1366 by 657 pixels.
const STAGE: (u32, u32) = (924, 558);

fn programs(state: &State) -> ProgramsPicture {
    let size = (STAGE.0 as i32, STAGE.1 as i32);
    FigurePainter::new(Words::EN, Theme::estimated())
        .programs(&state.stage, size)
        .expect("it has steps")
}

pub fn scene(state: &State) -> Option<Scene> {
    let words = Words::EN;
    let timeline = state.stage.lab.timeline();
    let frame = frame(timeline);
    let mut scene = match state.stage.ui.level {
        Level::Cluster | Level::Rows | Level::Terms | Level::Member => {
            web::views::pictures::stage::picture(
                words,
                Theme::estimated(),
                &state.stage,
                &frame,
                &mut Disks::default(),
            )
            .scene
        }
        Level::Part(part) => {
            FigurePainter::new(words, Theme::estimated())
                .close_up(&state.stage, part, room(STAGE, Heading::Tabs).0)?
                .scene
        }
        Level::Programs => programs(state).scene,
        Level::Lanes => FigurePainter::new(words, Theme::estimated())
            .scene(&state.stage, room(STAGE, Heading::Tabs).0)?,
        Level::Tool(_) => return None,
    };
    spotlight::add(
        words,
        &mut scene,
        &model::present::highlight::Highlight::of_step(&state.stage)?,
        timeline.world(),
    );
    Some(scene)
}

/// Checks that each direction of the picture on the stage has found what it names.
fn check_directions(state: &State) -> Result<(), String> {
    let session = state.stage.guide.session().expect("a lesson");
    let picture = session.figure();
    let timeline = state.stage.lab.timeline();
    if picture.until.as_ref().is_some_and(|clause| !clause.holds(timeline, timeline.cursor())) {
        return Err("its last moment never comes".into());
    }
    if picture.from.is_some() != session.walk_ends().is_some_and(|ends| ends.start() < ends.end()) {
        return Err("its story has no such first step".into());
    }
    for (speaker, part) in &picture.quotes {
        Quote::find(timeline, *speaker, part).ok_or(format!("{speaker} hasn't said {part}"))?;
    }
    let scene = scene(state).unwrap_or_default();
    let stage =
        LitScene { scene: &scene, world: timeline.world(), member: session.viewpoint().member };
    let missing =
        picture.lights.iter().find(|(member, label)| stage.labelled(*member, label).is_empty());
    missing.map_or(Ok(()), |light| Err(format!("no label {light:?}")))
}

/// Plays the open step's question in real time, and checks that its decisive event isn't hurried past.
fn watch_result(tab: &mut Tab) -> Result<(), String> {
    const TICK_MS: f64 = 40.0;
    tab.lesson(LessonMsg::See);
    let session = |tab: &Tab| tab.state.stage.guide.session().expect("a lesson").answers.clone();
    let decisive = session(tab).plan.ok_or("it has no plan")?.decisive;
    let decided = tab.state.stage.lab.timeline().moment(decisive).expect("it's recorded").at;

    let (mut played_ms, mut seen_ms) = (0.0, 0.0);
    while session(tab).correct_choices.is_none() {
        let timeline = tab.state.stage.lab.timeline();
        let newest = timeline.moment(timeline.cursor()).expect("it's recorded").at;
        if timeline.cursor() >= decisive && newest.since(decided) <= SAME_EVENT {
            seen_ms += TICK_MS;
        } else if timeline.cursor() > decisive && seen_ms < 1000.0 {
            return Err(format!("its decisive event is on screen for {seen_ms} ms"));
        }
        if played_ms > LONGEST_MS {
            return Err("it takes too long".into());
        }
        tab.wait(TICK_MS);
        played_ms += TICK_MS;
    }

    // the last picture stays
    let end = tab.state.stage.lab.timeline().now();
    let is_seen = seen_ms >= 1000.0 || end.since(decided) <= SAME_EVENT;
    is_seen.then_some(()).ok_or("it jumps from its decisive event to its end".into())
}

/// Plays the open step's solution in real time, and checks that it rests at the goal.
fn watch_solution(tab: &mut Tab) -> Result<(), String> {
    tab.lesson(LessonMsg::Solve);
    if !tab.state.stage.is_playing() {
        return Err("it doesn't play".into());
    }

    tab.wait(LONGEST_SOLUTION_MS);
    let is_over = !tab.state.stage.is_playing() && tab.session().is_at_rest(&tab.state.stage.lab);
    is_over.then_some(()).ok_or("it doesn't come to rest at its goal".into())
}

/// Within one heartbeat interval, the picture still shows the same event.
const SAME_EVENT: Time = Time::from_ms(100);
const LONGEST_MS: f64 = 15_000.0;
const LONGEST_SOLUTION_MS: f64 = 50_000.0;

/// Plays the open step's question, and looks for its proof.
fn proof(tab: &mut Tab) -> Result<Proof, String> {
    watch_result(tab)?;
    let state = &tab.state;
    check_directions(state)?;
    let session = state.stage.guide.session().expect("a lesson");
    let clause = session.proven().ok_or("no answer has come true")?;
    let timeline = state.stage.lab.timeline();
    let since = play::at(&session.lesson, session.step).cursor();
    if !session.is_at_rest(&state.stage.lab) || !clause.holds(timeline, since) {
        return Err(format!("it stops before `{clause}`"));
    }
    if tool_shows(state, clause) {
        return Ok(Proof::Tool);
    } else if card_shows(state, clause) {
        return Ok(Proof::Card);
    }

    let scene = scene(state).unwrap_or_default();
    let stage =
        LitScene { scene: &scene, world: timeline.world(), member: session.viewpoint().member };
    let elements = stage.about(clause);
    let glows: Vec<_> = scene.elements.iter().filter(|it| it.style == Style::Glow).collect();
    let is_lit = elements
        .iter()
        .all(|element| glows.iter().any(|glow| glow.rect.center() == element.rect.center()));
    if !elements.is_empty()
        && is_lit
        && elements.iter().all(|element| element.style != Style::Folded)
    {
        return Ok(Proof::Scene);
    }
    let is_quoted = quotes(state).any(|quote| is_about(&quote, clause));
    is_quoted.then_some(Proof::Quote).ok_or(format!("nothing shows `{clause}`"))
}

/// Returns true if a tool is open, and shows what a clause says.
fn tool_shows(state: &State, clause: &Clause) -> bool {
    let (Level::Tool(tool), Some(member)) = (state.stage.ui.level, state.stage.member()) else {
        return false;
    };
    let tab = model::state::ui::level::Tab::Tool(tool);
    let (timeline, options) = (state.stage.lab.timeline(), &state.stage.ui.options);
    let panel =
        Panel::new(timeline, member, tab, options, Subject::default(), &mut Read::default());
    let Some(panel) = panel else { return false };

    let html = inspector(tab, panel, options.clone());
    let texts = html.split('<').filter_map(|part| Some(part.split_once('>')?.1));
    let text = texts.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ");
    let text = quotes(state).fold(text, |text, quote| text + " " + &quote.text);
    in_tools().iter().any(|(known, words)| *known == clause.to_string() && text.contains(words))
}

/// Returns true if the picture of programs is open, and a client or its wire shows what a clause says.
fn card_shows(state: &State, clause: &Clause) -> bool {
    if state.stage.ui.level != Level::Programs {
        return false;
    }
    let ProgramsPicture { view, scene, .. } = programs(state);
    if let Clause::Fails { example, fails } = clause {
        return view.shown.iter().any(|it| it.version() == Some(*example) && it.is_wrong())
            == *fails;
    } else if matches!(clause, Clause::Happened { name, .. } if name == "watcher-created") {
        // the second in line watches the holder's key
        let holder = view.etcd.keys.first().map(|it| &it.key);
        let mut quiet = view.shown.iter().filter(|it| it.news().is_none());
        return quiet
            .any(|it| matches!(&it.stream, Some(Stream::Watch(key, _)) if Some(key) == holder));
    }

    let text = Vec::from_iter(scene.elements.iter().flat_map(|it| it.texts())).join(" ");
    on_cards().iter().any(|(known, words)| *known == clause.to_string() && text.contains(words))
}

/// A wire turns red and isn't lit, so these are the words that prove a clause there.
fn on_cards() -> [(&'static str, String); 5] {
    let text = &EN.programs;
    [
        ("key order gone", text.not_written.into()),
        ("prints FAILURE at c2", "AlreadyExists".into()),
        ("prints FAILURE at c5", "409 Conflict".into()),
        ("prints Error at c4", "timeout".into()),
        ("happened watcher-compacted", text.compacted.into()),
    ]
}

/// A tool has no element to light, so these are the words that prove a clause, in it or below it.
fn in_tools() -> [(&'static str, String); 5] {
    let text = &EN.versions;
    [
        ("key order gone", "FAILURE".into()),
        ("role n3 down", text.doesnt_start("the cluster is newer") + " n3"),
        ("runs n1 3.5", text.wouldnt_start(N1, "too many learners")),
        ("happened row-rewritten n1", text.wrong_rows("n3") + " n1"),
        ("happened row-corrected n1", "Forcibly apply".into()),
    ]
}

fn quotes(state: &State) -> impl Iterator<Item = Quote> {
    let quotes = state.stage.guide.session().expect("a lesson").figure().quotes.iter();
    quotes.filter_map(|(speaker, part)| Quote::find(state.stage.lab.timeline(), *speaker, part))
}

fn is_about(quote: &Quote, clause: &Clause) -> bool {
    let has =
        |text: &str| text.split(|it: char| !it.is_alphanumeric()).all(|it| quote.text.contains(it));
    matches!(clause, Clause::Prints { text, client } if quote.speaker == Peer::Client(*client) && has(text))
        || matches!(clause, Clause::Says(text) if quote.speaker == Peer::Client(TERMINAL) && has(text))
        || matches!(clause, Clause::Logged(text) if quote.command.is_none() && has(text))
}

pub fn open(address: &str) -> Tab {
    let mut tab = Tab::open(address);
    tab.send(Msg::ResizeStage(Room::new(STAGE.0, STAGE.1)));
    tab
}

#[test]
fn every_question_ends_with_its_subject_lit() {
    let mut counts = BTreeMap::new();
    let mut faults = Vec::new();
    let lessons = LESSONS.with(|course| course.lessons.clone());
    let is_example = |it: &Lesson| it.kind == LessonKind::Example;
    for lesson in lessons.iter().filter(|it| !it.apart && !is_example(it) || it.name == LECTURE) {
        for (step, number) in lesson.steps.iter().zip(1..) {
            let address = format!("lesson={}.{number}", lesson.name);
            let mut tab = open(&address);
            if tab.state.stage.guide.session().is_some_and(|it| it.phase() == Phase::BeforeTrouble)
            {
                tab.lesson(LessonMsg::Cause);
                tab.wait(2.0 * LONGEST_MS);
            }
            let is_about_time =
                NEW_LEADERS_LEASE.contains(&&*address) || address == UNRENEWED_LEASE;
            let is_question = step.predict.is_some() && !is_about_time;
            let found = check_directions(&tab.state)
                .and_then(|()| is_question.then(|| proof(&mut tab)).transpose());
            if step.goal.is_some() {
                let shown = watch_solution(&mut tab).and_then(|()| check_directions(&tab.state));
                faults.extend(shown.err().map(|fault| format!("{address}, solved: {fault}")));
            }
            match found {
                Ok(Some(proof)) if !lesson.apart => *counts.entry(proof).or_insert(0) += 1,
                Ok(_) => {}
                Err(fault) => faults.push(format!("{address}: {fault}")),
            }
        }
    }
    assert!(faults.is_empty(), "{}\n{counts:?}", faults.join("\n"));
    assert_eq!(
        Vec::from_iter(counts),
        [(Proof::Scene, 101), (Proof::Quote, 13), (Proof::Tool, 4), (Proof::Card, 14)]
    );
}

#[test]
fn the_first_lessons_pictures_name_no_data_structure() {
    let names = |address: &str| {
        let mut tab = open(address);
        tab.lesson(LessonMsg::See);
        tab.wait(2.0 * LONGEST_MS);

        let scene = scene(&tab.state).expect("a picture");
        let captions = scene.elements.iter().flat_map(|element| &element.captions);
        let text = String::from_iter(captions.map(|caption| caption.text.to_lowercase()));
        Vec::from_iter(["tree", "heap", "_revision"].into_iter().filter(|name| text.contains(name)))
    };

    for number in 1..=lesson(FIRST_LESSON).steps.len() {
        assert_eq!(names(&format!("lesson={FIRST_LESSON}.{number}")), [""; 0], "step {number}");
    }
    assert_eq!(names("lesson=16-lease-ttl.2"), ["heap"]);
}

/// Returns the events on the axis of a question that has played.
fn milestones(state: &State) -> Vec<(Time, Milestone)> {
    let session = state.stage.guide.session().expect("a lesson");
    let (plan, clause) = session.answers.plan.zip(session.proven()).expect("a result");
    TimeAxis::new(&state.stage.lab, plan, clause).expect("an axis").events
}

#[test]
fn the_axis_of_time_names_the_decision_that_proves_the_answer() {
    let mut tab = open("lesson=19-one-ready.5");
    assert_eq!(watch_result(&mut tab), Ok(()));

    let (at, milestone) = milestones(&tab.state).pop().expect("an event");
    assert_eq!(milestone, Milestone::Decision(MachineId(2), Rule::Of("ReleasedByFsync")));
    assert_eq!(at.us() / 100_000, 5);
}

/// No clause names a lease's time, so these have a test of their own.
const NEW_LEADERS_LEASE: [&str; 2] = ["lesson=16-lease-ttl.1", "lesson=how-etcd-works.28"];
/// The same goes for this one, whose test is in `lecture.rs`.
const UNRENEWED_LEASE: &str = "lesson=how-etcd-works.27";

#[test]
fn a_new_leaders_lease_is_shown_with_its_whole_ttl_and_a_second_more() {
    for address in NEW_LEADERS_LEASE {
        let mut tab = open(address);
        assert_eq!(watch_result(&mut tab).and_then(|()| check_directions(&tab.state)), Ok(()));

        let lab = &tab.state.stage.lab;
        let leader = lab.timeline().world().machine(MachineId(3)).expect("n3");
        let leases = leader.server.as_ref().expect("it runs").lessor().leases();
        let expiry = leases.iter().filter_map(|lease| lease.expiry).min().expect("it counts");
        assert!(expiry.since(leader.clock(lab.timeline().now())) > Time::from_ms(10_800));

        let events = milestones(&tab.state);
        assert!(
            matches!(events[..], [(_, Milestone::Step(Step { kind: StepKind::Crashed, .. })), _, (at, Milestone::Step(Step { kind: StepKind::LeasesRestarted, .. }))] if at > Time::from_ms(1000)),
            "{events:?}"
        );
    }
}

#[test]
fn a_chart_of_leases_only_has_that_of_a_listed_key() {
    let has = |address: &str, key: &str| {
        let mut tab = open(address);
        tab.lesson(LessonMsg::Cause);
        tab.wait(2.0 * LONGEST_MS);
        let scene = scene(&tab.state).expect("a chart");
        scene.elements.iter().flat_map(|it| it.texts()).any(|text| text == key)
    };
    assert!(has("lesson=16-lease-ttl.1", "pet") && !has("lesson=16-lease-ttl.1", "guest"));
}

#[test]
fn a_members_name_lights_its_circle_and_no_sentence_about_the_stores() {
    let tab = open("lesson=08-shouting.2");
    let scene = scene(&tab.state).expect("the ring");
    let stage =
        LitScene { scene: &scene, world: tab.state.stage.lab.timeline().world(), member: None };

    let lit = Vec::from_iter(stage.labelled(None, "n4").into_iter().map(|it| it.id.clone()));
    assert_eq!(lit, [ElementKind::Member.of(MachineId(4))]);
}

#[test]
fn a_dropped_entry_leaves_a_trace() {
    for (address, entry) in [
        ("lesson=07-taken-back.2", "pet=dog"),
        ("lesson=10-figure-8.3", "pet=dog"),
        ("lesson=lecture.6", "pet=dog"),
    ] {
        let mut tab = open(address);
        assert_eq!(watch_result(&mut tab), Ok(()));
        let scene = scene(&tab.state).expect("the rows");
        let stage =
            LitScene { scene: &scene, world: tab.state.stage.lab.timeline().world(), member: None };
        let traces = stage.labelled(None, "dropped");
        assert!(stage.labelled(None, entry).iter().any(|it| traces.contains(it)), "{address}");
    }
}

#[test]
fn a_result_is_drawn_with_its_reason() {
    for (address, label) in [
        ("lesson=05-compacted.4", "version 1"),
        ("lesson=15-watch.1", &EN.store.watch_from(2)),
        ("lesson=10-figure-8.2", EN.rows.reason(Reason::LongerButLower)),
        ("lesson=11-one-bit.2", EN.closeup.unread),
        ("lesson=11-one-bit.3", EN.stage.fatal_error),
        ("lesson=12-a-put.9", "permission denied"),
        ("lesson=14-no-space.3", "database space exceeded"),
        ("lesson=16-lease-ttl.5", "clock"),
        ("lesson=19-one-ready.3", "a majority ✓"),
    ] {
        let mut tab = open(address);
        assert_eq!(watch_result(&mut tab), Ok(()));
        let scene = scene(&tab.state).expect("a scene");
        let stage =
            LitScene { scene: &scene, world: tab.state.stage.lab.timeline().world(), member: None };
        assert!(!stage.labelled(None, label).is_empty(), "{address}");
    }
}

#[test]
fn a_teachers_question_stops_where_its_answer_has_come_true() {
    let stop = |answer: &str| {
        let text = format!(
            "---\ntitle: A\nminutes: 1\ncluster: 3 --seed=7\n---\n## A\nlab: run until leader; run 1s; put pet cat; crash n1\n\
             predict: And?\n+ {answer} :: So. :: Yes.\nthen: run 20s"
        );
        let mut tab = open("");
        tab.lesson(LessonMsg::File("a.md".into(), text.into()));
        let asked = tab.state.stage.lab.timeline().now();
        assert_eq!(watch_result(&mut tab), Ok(()));
        tab.state.stage.lab.timeline().now().since(asked)
    };
    assert!(stop("happened became-leader") < Time::from_ms(3000));
    // that nothing changes takes all of the time to show
    assert!(stop("role n1 down") > Time::from_ms(19_800));
}

#[test]
fn a_picture_that_stops_early_or_shows_another_member_proves_nothing() {
    let proof_with = |directions: &str| {
        let text = format!(
            "---\ntitle: A\nminutes: 1\ncluster: 3 --seed=7\n---\n## A\nlab: run until leader; run 1s\npredict: And?\n\
             + key pet = cat at n2 :: Cat. :: Yes.\nthen: put pet cat --endpoints=n1; run 1s\n{directions}"
        );
        let mut tab = open("");
        tab.lesson(LessonMsg::File("a.md".into(), text.into()));
        proof(&mut tab)
    };
    assert_eq!(proof_with("picture view: key-index n2"), Ok(Proof::Scene));
    assert_eq!(
        proof_with("picture view: key-index n3"),
        Err("nothing shows `key pet = cat at n2`".into())
    );
    assert_eq!(
        proof_with("picture view: alerts"),
        Err("nothing shows `key pet = cat at n2`".into())
    );
    assert_eq!(
        proof_with("picture until: key pet = cat at n1"),
        Err("it stops before `key pet = cat at n2`".into())
    );
}

#[test]
fn a_trimmed_log_is_not_said_to_end_at_its_snapshot() {
    let mut tab = open(&format!("lesson={LECTURE}.21"));
    tab.send(Msg::Present);

    // going back opens a slide at its end
    tab.lesson(LessonMsg::Go(21));
    tab.lesson(LessonMsg::Back);
    let scene = scene(&tab.state).expect("a picture");
    let texts = Vec::from_iter(scene.elements.iter().flat_map(|it| it.texts()));
    let says = |words: &str| texts.iter().any(|text| text.contains(words));
    assert!(says(&EN.inside.trimmed_up_to(16)) && !says(&EN.inside.trimmed_up_to(21)), "{texts:?}");
}
