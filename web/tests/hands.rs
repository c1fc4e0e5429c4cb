//! Gestures, the composer, the clock's help, and detours.

use crate::{
    checks::{commands::random_line, legible::faults},
    support::tab::Tab,
};
use account::{
    cluster::frame,
    survey::{foremost, servers},
};
use engine::{
    base::{MachineId, Rng, Time},
    etcd::mvcc::Revision,
    lab::script::{self, Command, syntax::print},
};
use figures::{
    Picture,
    gesture::{Drag, Gesture, Verb, pointed::Subject, subject},
    options::Selection,
    read::disks::Disks,
    scene::{ElementKind, HandleId, Hue, Id, Inner, Point, Theme},
};
use model::{
    present::{
        compaction::Preview,
        experiment::{self, Experiment},
    },
    state::{
        lab::{clock::wait::Wait, composer::Composer},
        lesson::session::Phase,
        msg::{GestureMsg, LessonMsg, Msg, StoryMsg},
        story::stories::{Plot, StoryId},
        ui::{Room, level::Level},
    },
    text::Words,
};
use std::collections::BTreeSet;
use web::views::pictures::menus::actions::{ActionButton, offer};

impl Tab {
    /// Opens the rows of five members that n3 leads, after these commands.
    pub fn playing(lines: &str) -> Tab {
        let mut tab = Tab::open("view=rows");
        tab.send(Msg::ResizeStage(Room::new(1050, 780)));
        tab.script(&format!("run until leader; run 1s; {lines}; run 200ms"));
        tab
    }

    pub fn hand(&mut self, msg: GestureMsg) {
        self.send(Msg::Gesture(msg));
    }

    fn by_hand(&mut self, line: &str) {
        self.hand(GestureMsg::Run(vec![script::parse(line).unwrap().unwrap()]));
    }

    fn request(&mut self, verb: Verb) {
        self.hand(GestureMsg::Send(self.state.stage.lab.composer.with_verb(verb)));
        self.wait(12_000.0);
    }

    pub fn picture(&self) -> Picture {
        web::views::pictures::stage::picture(
            Words::EN,
            Theme::estimated(),
            &self.state.stage,
            &frame(self.state.stage.lab.timeline()),
            &mut Disks::default(),
        )
    }

    /// Returns the actions in a member's menu.
    fn menu(&self, member: u64) -> Vec<ActionButton> {
        let frame = frame(self.state.stage.lab.timeline());
        let offer = offer(Words::EN, &frame, Selection::Member(MachineId(member)));
        offer.map(|offer| offer.actions).unwrap_or_default()
    }

    /// Taps an element, and returns the last action.
    fn tap(&mut self, id: &Id) -> String {
        self.hand(GestureMsg::Picture(
            self.picture().gestures.handles[id].tap.clone().expect("a button"),
        ));
        self.last_action()
    }

    /// Returns the lines in the client's card.
    fn card(&self) -> Vec<String> {
        let lab = &self.state.stage.lab;
        let running: Vec<_> = lab.owed().iter().map(|owed| owed.block).collect();
        let lines =
            |block| lab.terminals.scrollback.lines().iter().filter(move |line| line.block == block);
        let blocks = lab.terminals.scrollback.current(&running).into_iter();
        blocks.flat_map(lines).map(|line| line.text.trim().to_string()).collect()
    }

    fn last_action(&self) -> String {
        print::action(&self.state.stage.lab.timeline().acts().last().expect("an action").action)
    }

    pub fn skip(&mut self) -> Wait {
        let wait = Wait::of(self.state.stage.lab.timeline()).expect("a wait");
        self.hand(GestureMsg::Skip(wait));
        while self.state.stage.lab.is_computing() {
            self.wait(10.0);
        }
        // it lands before the event
        while Wait::of(self.state.stage.lab.timeline()) == Some(wait) {
            self.wait(100.0);
        }
        wait
    }
}

#[test]
fn the_preview_of_a_compaction_is_exactly_what_the_engine_removes() {
    let rows = |tab: &Tab| -> Vec<BTreeSet<Revision>> {
        servers(tab.state.stage.lab.timeline().world())
            .map(|it| it.store().rows().map(|row| row.revision).collect())
            .collect()
    };
    let mut removed = 0;
    let mut marked = 0;
    for seed in 0..60 {
        let mut rng = Rng::stream(seed, "compaction", 0);
        let release = ["3.5.16", "3.5", "3.6", "3.7"][seed as usize % 4];
        let mut tab = Tab::playing(&format!(
            "cluster 3 --seed={seed} --version={release}; run until leader; put a 0"
        ));
        for _ in 0..4 {
            for value in 0..rng.below(9) {
                let key = ["a", "ab", "c"][rng.below(3) as usize];
                tab.script(&match rng.below(7) {
                    0 | 1 => format!("del {key}"),
                    2 => "del a --prefix".into(),
                    3 => format!("txn <<<$'\\ndel {key}\\nput d {value}\\n\\n\\n'"),
                    _ => format!("put {key} {value}"),
                });
            }
            tab.script("run 200ms");
            let newest =
                foremost(tab.state.stage.lab.timeline().world()).unwrap().store().revision();
            let at = (newest - rng.below(6) as i64).max(2);
            tab.hand(GestureMsg::Compose(Composer::default().at_revision(Verb::Compact, at)));
            let preview =
                Preview::new(tab.state.stage.lab.timeline().world(), &tab.state.stage.lab.composer)
                    .unwrap();
            let promised: BTreeSet<Revision> =
                preview.rows.iter().map(|row| row.revision).collect();
            let scene = tab.picture().scene;
            let before = rows(&tab);
            tab.type_line(&tab.state.stage.prompt().composed());
            tab.script("run 1s");
            for (before, after) in before.iter().zip(rows(&tab)) {
                assert_eq!(before - &after, promised, "seed {seed}, at {at}");
            }
            let store = foremost(tab.state.stage.lab.timeline().world()).unwrap().store();
            for element in &scene.elements {
                let ElementKind::Change { key, revision } = &element.id.kind else { continue };
                let is_gone =
                    !store.rows().any(|row| row.kv.key == *key && row.revision.main == *revision);
                assert_eq!(
                    element.hue == Hue::Alarm,
                    is_gone,
                    "seed {seed}, at {at}: {}",
                    element.id
                );
                marked += usize::from(is_gone);
            }
            removed += promised.len();
        }
    }
    assert!(removed > 300 && marked > 50, "{removed} rows, {marked} marks");
}

#[test]
fn random_gestures_give_valid_commands_and_whole_pictures() {
    let rooms = [(1050, 780), (890, 600), (704, 648), (572, 462), (390, 416)];
    let mut found = BTreeSet::new();
    let mut verbs = BTreeSet::new();
    for seed in 0..sweep::size(10, 40) {
        let mut rng = Rng::stream(seed, "gestures", 0);
        let members = 1 + seed % 9;
        let mut tab = Tab::playing(&format!(
            "cluster {members} --seed={seed}; run until leader; put a 1; put a 2"
        ));
        let (width, height) = rooms[seed as usize % 5];
        tab.send(Msg::ResizeStage(Room::new(width, height)));
        tab.send(Msg::Show(if seed % 4 == 0 { Level::Member } else { Level::Rows }));
        for _ in 0..30 {
            let Picture { scene, gestures, .. } = tab.picture();
            found.extend(faults(&scene).into_iter().map(|fault| format!("{fault} (seed {seed})")));
            let grips: Vec<_> = gestures
                .handles
                .iter()
                .filter(|(id, _)| {
                    matches!(
                        id.kind,
                        ElementKind::Grip(_)
                            | ElementKind::Member
                            | ElementKind::Number(..)
                            | ElementKind::Span(..)
                    )
                })
                .collect();
            // a lone member has nowhere to go
            if grips.is_empty() {
                tab.type_line(&random_line(&mut rng, members));
                continue;
            }
            let (id, handle) = grips[rng.below(grips.len() as u64) as usize];
            let to =
                Point { x: rng.below(width.into()) as i32, y: rng.below(height.into()) as i32 };
            let dropped = gestures.target(&scene, &Drag { held: Some(id.clone()), from: to, to });
            match dropped.and_then(|target| target.msg).or(handle.tap.clone()) {
                Some(Gesture::Run(commands)) => {
                    let last =
                        commands.iter().flat_map(|it| it.actions()).last().expect("an action");
                    tab.hand(GestureMsg::Run(commands));
                    assert_eq!(
                        tab.last_action(),
                        print::action(&last),
                        "seed {seed}: {:?}",
                        tab.terminal().last()
                    );
                }
                Some(gesture) => tab.hand(GestureMsg::Picture(gesture)),
                None => tab.type_line(&random_line(&mut rng, members)),
            }
            let composed = tab.state.stage.prompt().composed();
            assert!(script::parse(&composed).is_ok(), "{composed}");
            verbs.extend(tab.last_action().split(' ').next().map(String::from));
            if rng.chance(200)
                && let Some(action) = tab.menu(1 + rng.below(members)).first()
            {
                tab.send(action.msg.clone());
                verbs.extend(tab.last_action().split(' ').next().map(String::from));
            }
            if rng.chance(400) {
                tab.request(Verb::ALL[rng.below(6) as usize]);
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
    assert!(
        ["partition", "heal", "crash", "restart"].iter().all(|it| verbs.contains(*it)),
        "{verbs:?}"
    );
}

#[test]
fn each_cut_adds_a_gap_with_its_own_reconnect() {
    let mut tab = Tab::playing("put pet cat");
    let cuts = [2, 4, 2, 4].map(|at| tab.tap(&HandleId::Seam(at).shared()));
    assert_eq!(
        cuts,
        [
            "partition n1 n2 | n3 n4 n5",
            "partition n1 n2 | n3 n4 | n5",
            "partition n1 n2 n3 n4 | n5",
            "heal"
        ]
    );
}

#[test]
fn a_new_member_bridges_no_gap_before_or_after_its_start() {
    let mut tab = Tab::playing("run 6s");
    tab.hand(GestureMsg::Run(vec![Command::add_member(MachineId(6), false)]));
    tab.script("run 1s; isolate n1");
    assert_eq!(tab.picture().rows.network.sheets.len(), 2);

    tab.send(tab.menu(6).remove(0).msg);
    let groups = frame(tab.state.stage.lab.timeline()).sides.groups;
    assert_eq!(Vec::from_iter(groups.iter().map(Vec::len)), [1, 5]);
}

#[test]
fn scissors_reconnect_and_undo_leave_other_faults_alone() {
    let faults = |tab: &Tab| {
        let network = tab.state.stage.lab.timeline().world().network();
        (BTreeSet::from_iter(network.cuts()), network.holds().count(), network.is_lossy())
    };
    for fault in [
        "cut n3 -> n5",
        "cut c1 n4",
        "hold n4 -> n5",
        "loss 5%",
        "loss n4 n5 5%",
        "cert n5 expired",
    ] {
        for is_undone in [false, true] {
            let mut tab = Tab::playing(&format!("put a 1; {fault}"));
            let before = faults(&tab);
            tab.tap(&HandleId::Seam(1).shared());
            let (cuts, ..) = faults(&tab);
            assert!(cuts.is_superset(&before.0) && cuts.len() > before.0.len(), "{fault}");

            if is_undone {
                tab.hand(GestureMsg::Undo);
            } else {
                let mut elements = tab.picture().scene.elements.into_iter();
                tab.tap(
                    &elements.find(|it| it.control.name() == Some("Reconnect")).expect("a tear").id,
                );
            }
            assert_eq!(faults(&tab), before, "{fault}");
        }
    }
}

#[test]
fn the_plug_returns_to_any_member_by_a_drag_and_by_a_key() {
    let mut tab = Tab::playing("put a 1");
    tab.send(Msg::ResizeStage(Room { prompt: Some((-24, 300)), ..Room::new(1050, 780) }));
    let plug = HandleId::Plug.shared();
    let rest = tab.picture().scene.find(&plug).expect("the plug").rect.center();
    tab.tap(&plug);
    assert_eq!(tab.state.stage.prompt().endpoint(), Some(MachineId(1)));

    let Picture { scene, gestures, .. } = tab.picture();
    let any = Gesture::Plug(None);
    assert!(gestures.handles[&plug].keys.contains(&("ArrowUp", any.clone())));
    let drop = gestures.target(&scene, &Drag { held: Some(plug), from: rest, to: rest });
    assert_eq!(drop.and_then(|target| target.msg), Some(any));
}

#[test]
fn every_verb_works_for_a_key_that_looks_like_a_flag() {
    let tab = Tab::playing("put -- -k 1");
    let composer = Composer::default().at_member(Some(MachineId(2)));
    let line = |verb| composer.with_verb(verb).command(tab.state.stage.lab.timeline());
    assert_eq!(line(Verb::Delete), "del --endpoints=n2 -- -k");
    assert!(Verb::ALL.iter().all(|verb| script::parse(&line(*verb)).is_ok()));
}

#[test]
fn a_put_can_be_sent_many_times_and_only_the_last_one_answers() {
    let mut tab = Tab::playing("put 'two words' cat");
    let put = Composer::default().with_verb(Verb::Put).at_member(Some(MachineId(2)));
    tab.hand(GestureMsg::Send(Composer { extra_puts: 499, ..put }));
    tab.wait(10_000.0);
    assert!(
        servers(tab.state.stage.lab.timeline().world())
            .map(|it| it.store().revision())
            .eq([502; 5])
    );
    assert_eq!(tab.card(), ["etcdctl put 'two words' dog --endpoints=n2", "OK"]);
}

#[test]
fn the_card_keeps_an_answer_until_the_next_and_puts_a_late_one_last() {
    let mut tab = Tab::playing("put a 1; get a");
    assert_eq!(tab.card(), ["get a", "a\n1", "run 200ms"]);

    for line in ["isolate n1", "get a --endpoints=n1", "put b 2 --endpoints=n3"] {
        tab.type_line(line);
        tab.wait(10_000.0);
    }
    assert_eq!(tab.card(), ["get a --endpoints=n1", "put b 2 --endpoints=n3", "OK"]);
    tab.skip();
    assert_eq!(tab.card()[..3], ["put b 2 --endpoints=n3", "OK", "get a --endpoints=n1"]);
}

#[test]
fn of_two_late_answers_the_newer_one_is_last() {
    let mut tab = Tab::playing("isolate n1");
    for line in ["get a --endpoints=n1", "get b --endpoints=n1 --command-timeout=1s", "run 2s"] {
        tab.type_line(line);
        tab.wait(1000.0);
    }
    tab.wait(100_000.0);
    let last = tab.card().into_iter().rfind(|line| line.starts_with("get"));
    assert_eq!(last.as_deref(), Some("get a --endpoints=n1"));
}

#[test]
fn with_authentication_on_no_request_without_a_user_is_suggested() {
    let mut tab = Tab::playing("put a 1; user add root:r; user grant-role root root");
    let suggestion =
        |tab: &Tab| experiment::next(tab.state.stage.lab.timeline(), &Composer::default());
    assert!(suggestion(&tab).is_some());
    tab.script("auth enable; put a 2");
    assert_eq!(suggestion(&tab), None);
}

#[test]
fn a_partition_that_cuts_nothing_says_so() {
    let mut tab = Tab::playing("put pet cat");
    for (line, is_idle) in [("partition n1,n2 n3,n4,n5", true), ("partition n1,n2", false)] {
        tab.type_line(line);
        assert_eq!(
            tab.terminal().last().unwrap().starts_with("this cuts nothing"),
            is_idle,
            "{line}"
        );
    }
}

#[test]
fn the_prompt_offers_a_read_after_a_write_and_then_a_fresh_value() {
    let mut tab = Tab::playing("put 'two words' cat --endpoints n2");
    assert_eq!(tab.state.stage.prompt().composed(), "get \"two words\"");
    tab.type_line(&tab.state.stage.prompt().composed());
    assert_eq!(tab.state.stage.prompt().composed(), "put \"two words\" dog");
    tab.hand(GestureMsg::Adjust(Composer::default().at_member(Some(MachineId(5)))));
    tab.type_line("del other");
    assert_eq!(tab.last_action(), "del other --endpoints=n5");
    let id = tab.state.stage.lab.timeline().world().member_at(MachineId(5));
    tab.script(&format!("run 6s; member remove {id:x}; run 3s"));
    assert_eq!(tab.state.stage.prompt().endpoint(), None);
}

#[test]
fn after_a_cut_time_holds_and_the_suggestions_lead_through_both_sides() {
    use Experiment::*;
    let mut tab = Tab::playing("put pet cat");
    tab.by_hand("partition n2 n3");
    let cut = tab.state.stage.lab.timeline().now();
    tab.wait(60_000.0);
    assert!(tab.state.stage.lab.timeline().now().since(cut) <= Time::from_ms(300));
    for expected in
        [WriteInMinority, WriteInMajority, ReadInMinority, ReadSerializably, ReadInMajority]
    {
        let (experiment, request) =
            experiment::next(tab.state.stage.lab.timeline(), &tab.state.stage.lab.composer)
                .unwrap();
        assert_eq!(experiment, expected);
        tab.hand(GestureMsg::Send(request));
        assert!(tab.state.stage.lab.clock.held_leader(tab.state.stage.lab.timeline()).is_none());
        tab.wait(9000.0);
        if experiment == WriteInMinority {
            assert_eq!(tab.skip(), Wait::Election);
        }
    }
    assert!(matches!(tab.skip(), Wait::Timeout(_)));
    let elements = tab.picture().scene.elements.into_iter();
    let replies = elements.filter(|it| matches!(it.id.kind, ElementKind::Grip(HandleId::Reply(_))));
    let replies: Vec<String> = replies.map(|it| it.captions[0].text.clone()).collect();
    for reply in
        ["put pet=owl: OK", "put pet=dog: lost", "get pet: timeout", "serializable get pet: cat"]
    {
        assert!(replies.contains(&reply.into()), "{reply} in {replies:?}");
    }
}

#[test]
fn a_lease_can_be_skipped_to_its_end_once_nothing_renews_it() {
    let mut tab = Tab::playing("put pet cat");
    tab.request(Verb::Lease);
    tab.request(Verb::Lease);
    let Some(Wait::Expiry(lease)) = Wait::of(tab.state.stage.lab.timeline()) else {
        panic!("no lease")
    };
    tab.script(&format!("c2: lease keep-alive {lease:x}; run 40s"));
    assert_eq!(Wait::of(tab.state.stage.lab.timeline()), None);
    assert_eq!(tab.script("get pet"), "pet\ndog");
    tab.by_hand("pause c2");
    tab.skip();
    assert_eq!(tab.script("get pet"), "");
}

#[test]
fn an_undone_gesture_is_replaced_by_the_next() {
    let mut tab = Tab::playing("put pet cat");
    tab.by_hand("crash n1");
    assert_eq!(tab.state.stage.lab.timeline().branches().len(), 1);
    tab.hand(GestureMsg::Undo);
    tab.request(Verb::Delete);
    assert!(
        servers(tab.state.stage.lab.timeline().world()).map(|it| it.store().revision()).eq([3; 5])
    );
}

#[test]
fn an_undone_request_is_not_waited_for_and_takes_no_other_answer() {
    let mut tab = Tab::playing("put pet cat");
    tab.type_line("get pet");
    tab.hand(GestureMsg::Undo);
    tab.by_hand("crash n1");
    assert_eq!(tab.state.stage.lab.owed().len(), 0);
    tab.request(Verb::Delete);
    assert_eq!(tab.terminal().iter().filter(|line| line.trim() == "1").count(), 1);
}

#[test]
fn all_copies_of_a_write_light_up_but_not_its_rival_at_the_same_index() {
    let mut tab = Tab::playing(
        "c2: watch pet --endpoints=n1; isolate n3; request c3 put pet a --endpoints=n3; request c3 put pet b --endpoints=n3; \
         run 4s; put pet cat --endpoints=n1",
    );
    tab.click_member(1);
    tab.hand(GestureMsg::Compose(Composer::default().with_verb(Verb::Watch)));
    let Picture { gestures, .. } = tab.picture();
    let copies: Vec<&Id> = gestures
        .subjects
        .iter()
        .filter(|(_, it)| **it == Subject::Revision(2))
        .map(|(id, _)| id)
        .collect();
    let holders = |is_it: fn(&ElementKind) -> bool| {
        Vec::from_iter(
            copies.iter().filter(|id| is_it(&id.kind)).flat_map(|id| id.member).map(|id| id.0),
        )
    };
    assert_eq!(holders(|it| matches!(it, ElementKind::Entry { .. })), [1]);
    assert_eq!(holders(|it| matches!(it, ElementKind::Change { .. })), [1]);
    assert_eq!(
        holders(|it| matches!(it, ElementKind::Inner(Inner::Record { .. } | Inner::Row(_)))),
        [1; 2]
    );

    let timeline = tab.state.stage.lab.timeline();
    let put = timeline.acts().last().unwrap().moment;
    let write = subject::write(timeline.world(), Subject::Revision(2));
    tab.send(Msg::Story(StoryMsg::About { write, otherwise: StoryId::Get }));
    assert_eq!(tab.state.stage.guide.story_session().unwrap().plot, Plot::Recorded(put));
}

#[test]
fn a_detour_is_shared_and_page_down_returns_to_its_step() {
    for address in [
        "lesson=class.3&hall",
        "lesson=01-three-machines.2&hall",
        "story=partition.3&hall",
        "story=put.n2.4&hall",
    ] {
        let mut tab = Tab::open(address);
        [LessonMsg::Guess(1), LessonMsg::See, LessonMsg::See]
            .into_iter()
            .for_each(|msg| tab.lesson(msg));
        let seen = |tab: &Tab| {
            let guide = &tab.state.stage.guide;
            let question =
                guide.session().map(|it| (it.answers.guess, it.answers.correct_choices.clone()));
            (
                tab.state.stage.place(),
                tab.state.stage.lab.timeline().digest(),
                guide.story_cursor().map(|it| it.done),
                question,
            )
        };
        tab.lesson(LessonMsg::Skip);
        let before = seen(&tab);
        tab.hand(GestureMsg::Adjust(Composer::default()));
        assert_eq!(tab.state.stage.lab.timeline().digest(), before.1, "{address}");
        tab.by_hand("isolate n1");
        tab.request(Verb::Put);
        assert!(
            tab.state.stage.is_playing() && !tab.state.stage.own_run().has_actions(),
            "{address}"
        );
        tab.send(Msg::Pause);
        assert_eq!(
            Tab::open(&tab.share()).state.stage.lab.timeline().digest(),
            tab.state.stage.lab.timeline().digest()
        );
        tab.send(tab.state.remote(true).unwrap());
        assert_eq!((seen(&tab), tab.state.stage.guide.detour()), (before, None), "{address}");
    }
}

#[test]
fn gestures_solve_a_task() {
    // only an article prepares the write, because it has no other verb in sight
    assert_eq!(
        Tab::open("lesson=01-three-machines.4&hall").state.stage.prompt().composed(),
        "get pet"
    );
    let mut tab = Tab::open("lesson=01-three-machines.4");
    tab.by_hand("restart n3");
    tab.skip();
    tab.hand(GestureMsg::Send(Composer {
        key: Some("size".into()),
        value: Some("7".into()),
        ..Composer::default().with_verb(Verb::Put)
    }));
    tab.wait(30_000.0);
    assert!(
        tab.state.stage.guide.session().unwrap().phase() == Phase::Solved
            && tab.state.stage.guide.detour().is_none()
    );
}
