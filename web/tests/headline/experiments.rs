//! Follows the headline's suggestions through classic experiments, and finds each outcome in the engine and in the scene.

use super::true_claim;
use crate::support::{
    tab::Tab,
    words::{EN, fill_gap, has_phrase},
};
use account::{cluster::frame, steps::StepKind, survey::servers};
use engine::{
    base::MachineId,
    etcd::{raft::Role, server::EtcdServer},
    lab::script::Command,
    sim::{Action, Peer, World},
};
use figures::{
    gesture::Verb,
    scene::{ElementKind, Scene, StorePart, Style},
};
use model::{
    present::headline::{change::ChangeKind, request::Asked},
    state::{
        lab::{composer::Composer, experiment::Shortcut},
        msg::{GestureMsg, Msg},
        ui::{Room, level::Level},
    },
    text::Words,
};
use web::views::pictures::{menus::actions::cut_direction, spotlight};

/// The most clicks for an experiment. Its line in a menu takes two.
const CLICKS_MAX: u32 = 5;

struct Visitor {
    tab: Tab,
    clicks: u32,
    context: String,
}

/// Runs a check in running clusters of three and five members.
fn in_each_cluster(check: impl Fn(&mut Visitor)) {
    for (members, seed) in
        [3, 5].into_iter().flat_map(|it| (1..=sweep::size(3, 30)).map(move |seed| (it, seed)))
    {
        let mut tab = Tab::open("view=rows");
        tab.send(Msg::ResizeStage(Room::new(1000, 560)));
        let context = format!("cluster {members} --seed={seed} --version=3.7");
        tab.script(&format!("{context}; run until leader; run {}ms; put pet cat", 500 + 17 * seed));
        tab.send(Msg::Play);

        let mut visitor = Visitor { tab, clicks: 0, context };
        check(&mut visitor);
        assert!(visitor.clicks <= CLICKS_MAX, "{}", visitor.context);
        assert_eq!(visitor.tab.state.stage.lab.broken(), [], "{}", visitor.context);
    }
}

impl Visitor {
    /// Prepares the cluster, and stops the clock until the next click.
    fn prepare(&mut self, commands: &str) {
        self.tab.script(commands);
        self.tab.send(Msg::Pause);
    }

    fn choose(&mut self, msg: Msg) {
        self.clicks += 2;
        self.tab.send(msg);
    }

    /// Clicks the suggestion below the headline, which must have this label.
    #[track_caller]
    fn click(&mut self, label: &str) {
        let lab = &self.tab.state.stage.lab;
        let shortcut = true_claim(lab, &self.context).shortcut(lab);
        let shortcut =
            shortcut.unwrap_or_else(|| panic!("{}: nothing offers {label}", self.context));
        assert_eq!(Words::EN.shortcut(shortcut), label, "{}", self.context);
        self.clicks += 1;
        self.tab.hand(GestureMsg::Shortcut(shortcut));
    }

    /// Waits by the real clock until the headline has these words. Returns the scene, in which something must be marked.
    #[track_caller]
    fn reads(&mut self, words: &str) -> Scene {
        let mut said = Vec::new();
        for _ in 0..150 {
            let claim = true_claim(&self.tab.state.stage.lab, &self.context);
            let sentences = Words::EN.claim(&claim);
            if has_phrase(&format!("{} {}", sentences.title, sentences.reason), words) {
                let mut scene = self.tab.picture().scene;
                spotlight::mark(Words::EN, &mut scene, &claim.subjects(), self.world());
                let is_marked = scene.elements.iter().any(|it| it.style == Style::Glow);
                assert!(is_marked, "{}: {words}: {:?}", self.context, claim.subjects());
                return scene;
            }
            said.push(sentences.title);
            self.tab.wait(200.0);
        }
        said.dedup();
        panic!("{}: no headline has `{words}`: {said:?}", self.context)
    }

    fn world(&self) -> &World {
        self.tab.state.stage.lab.timeline().world()
    }

    fn leader(&self) -> MachineId {
        self.world().leader().expect("a leader")
    }

    fn follower(&self) -> MachineId {
        self.world().machine_ids().find(|id| *id != self.leader()).expect("a follower")
    }

    fn server(&self, id: MachineId) -> &EtcdServer {
        self.world().machine(id).and_then(|it| it.server.as_ref()).expect("it runs")
    }

    fn has_decided(&self, name: &str) -> bool {
        let moments = self.tab.state.stage.lab.timeline().moments();
        moments.iter().flat_map(|it| &it.traces).any(|it| it.what.variant() == name)
    }
}

fn count(scene: &Scene, is_it: impl Fn(&ElementKind) -> bool) -> usize {
    scene.elements.iter().filter(|element| is_it(&element.id.kind)).count()
}

fn has_text(scene: &Scene, text: &str) -> bool {
    scene.elements.iter().any(|element| {
        element
            .captions
            .iter()
            .map(|it| it.text.as_str())
            .collect::<Vec<_>>()
            .join(" ")
            .contains(text)
    })
}

fn has_watcher(scene: &Scene, group: &str) -> bool {
    let is_watcher = |kind: &ElementKind| matches!(kind, ElementKind::Store(StorePart::Watcher(_)));
    scene.elements.iter().any(|it| is_watcher(&it.id.kind) && it.classes == group)
}

#[test]
fn a_vote_is_split() {
    in_each_cluster(|visitor| {
        let leader = visitor.leader();
        let followers = visitor.world().machine_ids().filter(|id| *id != leader);
        let campaigns = String::from_iter(followers.map(|id| format!("campaign {id}; ")));
        visitor.prepare(&format!(
            "crash {leader}; run 50ms; {campaigns} run until vote-rejected --limit=1s"
        ));
        let scene = visitor.reads(EN.headline.split_vote);
        let candidates =
            servers(visitor.world()).filter(|it| it.raft().raft.role == Role::Candidate).count();
        assert!(candidates > 1 && visitor.world().leader().is_none());
        assert!(
            count(&scene, |kind| matches!(kind, ElementKind::Yes(..))) > 0
                || has_text(&scene, "candidate")
        );

        visitor.tab.send(Msg::Play);
        visitor.tab.wait(1000.0);
        visitor.reads(EN.headline.split_vote);
        visitor.click(EN.headline.next_election);
        assert!(visitor.world().leader().is_none());
        visitor.reads("new leader");
    });
}

#[test]
fn a_follower_that_lags_returns_an_old_value_and_then_waits_at_its_read_index() {
    in_each_cluster(|visitor| {
        let follower = visitor.follower();
        let leader = visitor.leader();
        visitor.prepare(&format!("run 100ms; cut {leader} -> {follower}; put pet dog --endpoints={leader}; get pet --consistency=s --endpoints={follower}"));
        let scene = visitor.reads(&EN.outcome.stale(follower));
        assert!(
            visitor.server(follower).store().revision()
                < visitor.server(visitor.leader()).store().revision()
        );
        assert!(has_text(&scene, "old"));

        visitor.click(&EN.headline.read_behind(follower));
        let scene = visitor.reads(&EN.outcome.catches_up(follower));
        let [(index, _)] = visitor.server(follower).reads().confirmed() else {
            panic!("no read waits")
        };
        assert!(*index > visitor.server(follower).applied());
        assert!(count(&scene, |kind| *kind == ElementKind::Flag) == 1);

        visitor.click(EN.headline.catch_up);
        visitor.reads(EN.outcome.read_caught_up);
    });
}

#[test]
fn a_link_is_cut_in_the_direction_that_you_choose() {
    for is_from_leader in [true, false] {
        in_each_cluster(|visitor| {
            let (leader, follower) = (visitor.leader(), visitor.follower());
            let (from, to) = if is_from_leader { (leader, follower) } else { (follower, leader) };
            let frame = frame(visitor.tab.state.stage.lab.timeline());
            let button = cut_direction(Words::EN, &frame, Peer::Member(from), Peer::Member(to));
            // its group in the member's menu is folded
            visitor.clicks += 1;
            visitor.choose(button.expect("the link works").msg);

            let title = EN.change.title(ChangeKind::CutOneWay, &from.to_string(), &to.to_string());
            let scene = visitor.reads(&title);
            let cuts: Vec<_> = visitor.world().network().cuts().collect();
            assert_eq!(cuts, [(Peer::Member(from), Peer::Member(to))]);
            assert!(scene.find(&ElementKind::Cut { from, to }.shared()).is_some());
        });
    }
}

#[test]
fn a_watcher_is_unsynced_and_then_a_victim() {
    in_each_cluster(|visitor| {
        let groups = |visitor: &Visitor| {
            let all = visitor.server(visitor.leader()).watches().watchable();
            [all.synced().len(), all.unsynced().len(), all.victims().len()]
        };
        let leader = visitor.leader();
        visitor.tab.script(&format!("put pet dog --endpoints={leader}"));
        visitor.tab.send(Msg::Show(Level::Member));
        visitor.tab.click_member(leader.0);
        let watch = Composer::default().at_revision(Verb::Watch, 2).at_member(Some(leader));
        visitor.choose(Msg::Gesture(GestureMsg::Send(watch)));
        visitor.prepare(&format!("run until watcher-created {leader} --limit=1s"));
        assert!(has_watcher(&visitor.reads(&EN.outcome.unsynced(2)), "unsynced"));
        assert_eq!(groups(visitor), [0, 1, 0]);

        visitor.click(EN.headline.catch_up);
        visitor.reads(&EN.outcome.caught_up(2, 2));
        visitor.click(&EN.headline.stop_reading(2));
        assert!(has_watcher(&visitor.reads(&EN.outcome.unread(2)), "synced"));

        visitor.click(&EN.headline.fill_buffer(2));
        assert!(has_watcher(
            &visitor.reads(&[EN.outcome.victim(2), EN.outcome.victim_more(leader)].join(" ")),
            "victim"
        ));
        assert_eq!(groups(visitor), [0, 0, 1]);
    });
}

#[test]
fn a_lease_starts_again_at_the_next_leader() {
    in_each_cluster(|visitor| {
        let granted = visitor.tab.script("lease grant 30");
        let lease = granted.split(' ').nth(1).expect("its ID");
        visitor.tab.script(&format!("put lamp on --lease={lease}; run 20s"));
        assert!(has_text(&visitor.reads(EN.outcome.leased), "10 s"));
        visitor.click(EN.headline.crash_counter);
        visitor.reads(EN.headline.uncounted_lease);

        visitor.clicks += 1;
        visitor.tab.skip();
        let scene = visitor.reads(EN.steps.leases_restarted[1]);
        let (machine, now) =
            (visitor.world().machine(visitor.leader()).expect("it leads"), visitor.world().now());
        let lease = visitor.server(machine.id).lessor().leases()[0];
        assert!(lease.remaining(machine.clock(now)) >= Some(lease.ttl));
        assert!(has_text(&scene, "31 s"), "{}", visitor.context);
    });
}

#[test]
fn a_segment_ends() {
    in_each_cluster(|visitor| {
        let leader = visitor.leader();
        visitor.tab.click_member(leader.0);
        visitor.choose(Msg::Gesture(GestureMsg::Shortcut(Shortcut::FillSegment(leader))));
        visitor.reads(&EN.steps.segment_cut(leader)[1]);
        visitor.tab.wait(2000.0);
        let scene = visitor.reads(&EN.steps.segment_cut(leader)[1]);
        assert_eq!(visitor.server(visitor.leader()).wal().segments().len(), 2);
        assert!(has_text(&scene, &EN.inside.segments(0, 1)));
    });
}

#[test]
fn a_snapshot_is_sent() {
    in_each_cluster(|visitor| {
        let members = visitor.world().members();
        let flags = "--version=3.7 --snapshot-count=20 --snapshot-catchup-entries=2";
        visitor.tab.script(&format!("cluster {members} {flags}; run until leader; run 500ms"));
        let follower = visitor.follower();
        visitor.tab.script(&format!(
            "crash {follower}; load 100/s put --keys=3 --for=500ms; restart {follower}"
        ));

        visitor.reads("a snapshot");
        visitor.tab.wait(5000.0);
        assert!(visitor.has_decided("SnapshotApplied"));
        visitor.tab.wait(5000.0);
        let scene = visitor.reads("snapshot");
        assert_eq!(count(&scene, |kind| *kind == ElementKind::Missing), 0);
    });
}

#[test]
fn one_click_gets_past_the_vote_lease() {
    in_each_cluster(|visitor| {
        let follower = visitor.follower();
        visitor.tab.type_line(&format!("campaign {follower}"));
        visitor.reads(&EN.outcome.ignored(follower));
        visitor.click(EN.headline.without_lease);
        visitor.reads(&EN.steps.elected(follower)[1]);
        assert_eq!(visitor.leader(), follower);
    });
}

#[test]
fn one_click_gets_past_the_five_seconds() {
    in_each_cluster(|visitor| {
        let next = MachineId(visitor.world().members() + 1);
        visitor.tab.type_line(&Command::add_member(next, false).to_string());
        visitor.reads(EN.refusal.unhealthy);
        visitor.click(EN.headline.skip_health_interval);
        visitor.reads(EN.outcome.added);
        assert!(visitor.world().awaited().is_some_and(|(machine, _)| machine == next));
    });
}

#[test]
fn a_follower_that_is_cut_off_says_why_its_term_stays() {
    in_each_cluster(|visitor| {
        let member = visitor.follower();
        let term = visitor.server(member).term();
        visitor.choose(Msg::Run(Command::Act(Action::Isolate { member })));
        visitor.click(&EN.headline.next_timeout(member));

        visitor.reads(&EN.headline.asks_in_vain(term));
        assert_eq!(visitor.server(member).term(), term);
    });
}

#[test]
fn a_watch_whose_member_crashes_resumes_where_the_headline_said() {
    // as in clientv3, only an event moves a watch past the revision at which it was created
    for (events, start) in [("", 2), ("put pet fox;", 4)] {
        in_each_cluster(|visitor| {
            let member = visitor.follower();
            let watch = format!("c2: watch pet --endpoints={member}");
            visitor.tab.script(&format!("run 300ms; {watch}; run 300ms; {events} run 300ms"));
            visitor.choose(Msg::Run(Command::Act(Action::Crash { member })));
            visitor.reads(&EN.outcome.unconnected_more(start));

            visitor.tab.type_line("put pet dog");
            visitor.tab.wait(5000.0);
            visitor.choose(Msg::Run(Command::Act(Action::restart(member))));
            let [_, title, reason] = EN.steps.watch_resumed(member, 2, start);
            visitor.reads(&title);
            visitor.reads(&reason);
        });
    }
}

#[test]
fn a_watch_that_has_waited_for_its_first_connection_has_not_resumed() {
    in_each_cluster(|visitor| {
        let (down, leader) = (visitor.follower(), visitor.leader());
        visitor.tab.script(&format!("crash {down}; c2: watch pet --rev=2 --endpoints={down}"));
        visitor.tab.script(&format!("c2: watch other --endpoints={leader}; run 500ms"));
        visitor.tab.script(&format!("restart {down}; run 12s"));

        assert_eq!(visitor.server(down).watches().watchable().watchers().count(), 1);
        let steps = visitor.tab.state.stage.lab.steps().all();
        assert!(!steps.iter().any(|step| matches!(step.kind, StepKind::WatchResumed { .. })));
    });
}

#[test]
fn a_follower_behind_a_cut_link_says_why_it_gets_no_votes() {
    in_each_cluster(|visitor| {
        let (leader, follower) = (visitor.leader(), visitor.follower());
        visitor.tab.script(&format!("cut {leader} {follower}; run 3s"));

        visitor.reads(&EN.headline.ignored_behind_link(follower, leader));
        assert!(visitor.has_decided("VoteIgnored") && visitor.leader() == leader);
    });
}

#[test]
fn a_leader_that_is_deposed_by_a_returning_member_says_whose_term_did_it() {
    for members in [3, 5] {
        let mut tab = Tab::open("view=rows");
        tab.send(Msg::ResizeStage(Room::new(1000, 560)));
        let context = format!("cluster {members} --seed=1 --pre-vote=false");
        tab.script(&format!("{context}; run until leader; run 3s"));
        let mut visitor = Visitor { tab, clicks: 0, context };
        let (leader, member) = (visitor.leader(), visitor.follower());
        visitor.tab.script(&format!("isolate {member}; run 5s; heal"));
        let term = visitor.server(member).term();
        visitor.tab.send(Msg::Play);

        visitor.reads(&EN.headline.deposed(leader));
        visitor.reads(&EN.headline.deposed_more(member, term));
    }
}

#[test]
fn a_write_that_commits_after_its_timeout_is_announced() {
    in_each_cluster(|visitor| {
        let leader = visitor.leader();
        visitor.tab.script(&format!(
            "run 300ms; isolate {leader}; put pet dog --endpoints={leader} --command-timeout=200ms"
        ));
        visitor.reads(EN.outcome.timed_out(Asked::Write));
        visitor.choose(Msg::Run(Command::Act(Action::Heal)));
        visitor.reads(EN.outcome.after_all);
    });
}

#[test]
fn a_write_does_not_wait_for_one_slow_follower() {
    in_each_cluster(|visitor| {
        let (leader, follower) = (visitor.leader(), visitor.follower());
        visitor.tab.script(&format!("run 300ms; fsync {follower} 500ms"));
        visitor.tab.type_line(&format!("put pet dog --endpoints={leader}"));
        for _ in 0..40 {
            let claim = true_claim(&visitor.tab.state.stage.lab, &visitor.context);
            assert!(!has_phrase(&EN.claim(&claim).reason, EN.outcome.slow_disk), "{claim:?}");
            visitor.tab.wait(100.0);
        }
        visitor.reads(EN.outcome.written);
    });
}

#[test]
fn a_candidate_whose_term_is_over_is_no_longer_said_to_be_asking() {
    let mut tab = Tab::open("lesson=experiments.19");
    tab.script(
        "isolate n7; campaign n3; run 200ms; campaign n3; run 200ms; heal; campaign n7; run 200ms",
    );
    let reason = Words::EN.claim(&true_claim(&tab.state.stage.lab, "campaign n7")).reason;
    assert!(has_phrase(&reason, &fill_gap(EN.steps.later_term[1], "term", 10)), "{reason}");
}
