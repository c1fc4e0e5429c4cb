//! A sentence never says more than the picture has shown. This plays random runs as the page does,
//! and compares each headline with what's on the screen at that time, halfway through a fade too.

use crate::support::tab::Tab;
use account::{
    Motion,
    cluster::frame,
    steps::{Step, StepKind},
};
use engine::base::{Index, MachineId, Rng};
use figures::{
    read::Rows,
    scene::{Clock, Element, ElementKind, StorePart, Style, Transition},
};
use model::{
    present::headline::{Claim, Headline, Report, claim, explanation::Explanation},
    state::{
        lab::clock::playback::EVERY_STEP,
        msg::Msg,
        ui::{Room, level::Level},
    },
    text::Words,
};
use std::collections::{BTreeMap, BTreeSet};
use web::views::pictures::pace::{Pacer, Screen};

const LOOK_MS: f64 = 40.0;
const LONGEST_ACTION_MS: f64 = 25_000.0;

/// The stage at one time.
struct Stage<'a> {
    rows: &'a Rows,
    transition: &'a Transition,
    clock: Clock,
}

impl Stage<'_> {
    /// Returns a member's elements that are at least this opaque, also those that are leaving.
    fn elements(&self, member: MachineId, opacity: f64) -> impl Iterator<Item = &Element> {
        let own =
            self.transition.actors.iter().filter(move |it| it.element.id.member == Some(member));
        own.filter(move |it| it.pose(self.clock).opacity >= opacity)
            .map(|it| &**it.look(self.clock))
    }

    fn shows(&self, member: MachineId, is_it: impl Fn(&ElementKind) -> bool) -> bool {
        self.elements(member, 0.95).any(|it| is_it(&it.id.kind))
    }

    /// Returns a member's tiles at an index, including one that is only just coming.
    fn tiles(&self, member: MachineId, at: Index) -> Vec<&Element> {
        let is_at =
            |it: &&Element| matches!(it.id.kind, ElementKind::Entry { index, .. } if index == at);
        self.elements(member, 0.0).filter(is_at).collect()
    }

    fn shows_revision(&self, member: MachineId, made: i64) -> bool {
        self.shows(
            member,
            |it| matches!(it, ElementKind::Change { revision, .. } if *revision == made),
        )
    }

    /// A store that is drawn large mustn't keep the history either, unless its member is out of touch.
    fn shows_compaction(&self, member: MachineId, revision: i64) -> bool {
        let leader = |id| self.rows.row(id).map(|row| row.member.lead);
        let is_whole = self.rows.network.sheets.len() < 2;
        let large = self.rows.stores.iter().map(|store| store.member);
        let large = large.filter(|owner| is_whole && leader(*owner) == leader(member));
        large.chain([member]).all(|owner| {
            let store = self.rows.row(owner).and_then(|row| row.store.as_ref().ok());
            let is_removed = |it: &&figures::scene::Actor| {
                it.is_leaving && matches!(it.element.id.kind, ElementKind::Change { .. })
            };
            let mut removed = self.transition.actors.iter().filter(is_removed);
            store.is_some_and(|it| it.compacted >= revision)
                && removed.all(|it| {
                    it.element.id.member != Some(owner) || it.pose(self.clock).opacity < 0.05
                })
        })
    }

    /// Returns `None` for a sentence about messages or timers, which it can't be ahead of.
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other step changes no member")]
    fn proves_step(&self, step: &Step) -> Option<bool> {
        let (member, row) = (step.member, self.rows.row(step.member)?);
        let is_crown = |it: &ElementKind| *it == ElementKind::Crown;
        Some(match step.kind {
            StepKind::Appended { index } => row.log.as_ref().is_ok_and(|log| log.last >= index),
            StepKind::Committed { index } => {
                let tiles = self.tiles(member, index);
                let is_safe =
                    |it: &&Element| it.style != Style::Dashed && !it.classes.contains("unsaved");
                !tiles.is_empty() && tiles.iter().all(is_safe)
            }
            StepKind::Applied { revision, .. } => self.shows_revision(member, revision?),
            StepKind::Compacted { revision } => self.shows_compaction(member, revision),
            StepKind::Candidate { term, .. } => row.member.term >= term,
            StepKind::Elected { .. } => self.shows(member, is_crown),
            StepKind::SteppedDown | StepKind::Deposed { .. } => !self.shows(member, is_crown),
            StepKind::Dropped { index } => {
                self.rows.reveal.as_ref().is_none_or(|it| it.struck() != Some(index))
            }
            StepKind::CaughtUp { index, .. } => {
                let is_coming = |it: &ElementKind| matches!(it, ElementKind::Entry { index: at, .. } if *at == index);
                row.log.as_ref().is_ok_and(|log| log.last >= index)
                    && (self.tiles(member, index).is_empty() || self.shows(member, is_coming))
            }
            _ => return None,
        })
    }

    /// Returns the kind of a claim, and whether the stage shows what it says.
    fn proves(&self, claim: &Claim) -> Option<(String, bool)> {
        if let Some(step) = &claim.step {
            let kind = format!("{:?}", step.kind);
            return Some((kind.split(' ').next()?.into(), self.proves_step(step)?));
        }
        let report = claim.outcome.as_ref().map(|outcome| &outcome.report);
        match (report, &claim.headline) {
            (Some(&Report::Answered(Explanation::Put { revision, .. })), _) => {
                let member =
                    self.rows.request.as_ref().filter(|it| it.written == Some(revision))?.member;
                Some(("Put".into(), self.shows_revision(member, revision)))
            }
            (None, &Headline::Elected { leader, .. }) => {
                Some(("Elected".into(), self.shows(leader, |it| *it == ElementKind::Crown)))
            }
            _ => None,
        }
    }
}

/// A page with the player's part in it.
struct Page {
    tab: Tab,
    pacer: Pacer,
    transition: Transition,
    real_ms: f64,
}

impl Page {
    fn open(seed: u64, members: u64, level: Level) -> Page {
        let mut tab = Tab::open("");
        tab.script(&format!("cluster {members} --seed={seed}; run until leader; run 6s"));
        tab.script("put pet cat; run 300ms");
        for msg in [Msg::Resize(Room::new(1020, 560)), Msg::ResizeStage(Room::new(1020, 560))] {
            tab.send(msg);
        }
        tab.send(Msg::Show(level));
        tab.send(Msg::Speed(EVERY_STEP));
        Page { tab, pacer: Pacer::default(), transition: Transition::default(), real_ms: 0.0 }
    }

    /// Types a line, and calls `look` with each new picture or sentence until its steps are over.
    fn play(&mut self, line: &str, mut look: impl FnMut(&Stage, &Claim)) {
        self.tab.type_line(line);
        let (end_ms, mut drawn) = (self.real_ms + LONGEST_ACTION_MS, None);
        while self.real_ms < end_ms {
            let lab = &self.tab.state.stage.lab;
            let motion = lab.clock.playback.motion();
            let held_at = (motion == Motion::Hold).then(|| lab.timeline().now());
            let place = Some((lab.timeline().cursor(), motion, held_at));
            if std::mem::replace(&mut drawn, place) != place {
                let (picture, real_ms) = (self.tab.picture(), self.real_ms);
                let screen = Screen { real_ms, allows_motion: true };
                let playing =
                    self.pacer.show_on(screen, Words::EN, picture.scene, &self.tab.state.stage);
                let clock = playing.timing.clock(real_ms);
                self.transition = self.transition.towards(&playing.scene, playing.pace, clock);

                let claim = claim(lab, &frame(lab.timeline()), &Default::default(), 0);
                look(&Stage { rows: &picture.rows, transition: &self.transition, clock }, &claim);
            }
            if motion == Motion::Usual {
                break;
            }
            self.tab.wait(LOOK_MS);
            self.real_ms += LOOK_MS;
        }
    }

    fn random_line(&self, rng: &mut Rng) -> String {
        let world = self.tab.state.stage.lab.timeline().world();
        let member = MachineId(1 + rng.below(world.members()));
        let servers = world.machines().filter_map(|it| it.server.as_ref());
        let newest = servers.map(|it| it.store().revision()).max().unwrap_or(1);
        let pet = ["cat", "dog", "owl"][rng.below(3) as usize];
        let is_down = world.machines().any(|it| !it.is_up());
        match rng.below(12) {
            0..5 if is_down => "restart all".into(),
            0..5 if frame(self.tab.state.stage.lab.timeline()).is_split() => "heal".into(),
            0 | 5..8 => format!("put pet {pet} --endpoints={member}"),
            1 | 8 => format!("compaction {newest} --endpoints={member}"),
            2 => "crash leader".into(),
            3 => format!("crash {member}"),
            4 => "isolate leader; request c2 put pet fox --endpoints=leader".into(),
            9 => format!("del pet --endpoints={member}"),
            10 => format!("get pet --endpoints={member}"),
            _ => format!("put pet {pet}"),
        }
    }
}

#[test]
fn no_headline_is_ahead_of_the_scene_on_the_screen() {
    let (mut ahead, mut checked) = (BTreeSet::new(), BTreeMap::<String, usize>::new());
    for seed in 0..sweep::size(10, 60) {
        let mut rng = Rng::stream(seed, "scenes", 0);
        let members = [5, 3, 5, 1, 7][seed as usize % 5];
        let mut page = Page::open(seed, members, [Level::Cluster, Level::Rows][seed as usize % 2]);
        for _ in 0..9 {
            let line = page.random_line(&mut rng);
            page.play(&line, |stage, claim| {
                let Some((kind, is_shown)) = stage.proves(claim) else { return };
                *checked.entry(kind).or_default() += 1;
                if !is_shown {
                    ahead.insert(format!("seed {seed}, {line}: {}", Words::EN.claim(claim).title));
                }
            });
        }
    }

    assert!(ahead.is_empty(), "{}", Vec::from_iter(ahead).join("\n"));
    for kind in
        ["Appended", "Committed", "Applied", "Put", "Compacted", "Candidate", "Elected", "CaughtUp"]
    {
        assert!(checked.contains_key(kind), "{kind} never came up: {checked:?}");
    }
}

#[test]
fn the_large_store_keeps_its_owner_until_you_ask_another_member() {
    let mut page = Page::open(7, 5, Level::Cluster);
    for (line, owner) in [
        ("put pet dog --endpoints=n2", 2),
        ("crash n1", 2),
        ("compaction 3 --endpoints=n3", 3),
        ("restart n1", 3),
        ("request c2 put pet owl --endpoints=n5", 3),
        ("crash n3", 3),
        ("restart n3", 3),
        ("isolate n4", 3),
        ("heal", 3),
    ] {
        page.play(line, |stage, _| {
            assert_eq!(stage.rows.stores[0].member, MachineId(owner), "{line}");
        });
    }
}

#[test]
fn a_store_has_no_empty_line_below_its_keys() {
    let mut page = Page::open(7, 5, Level::Cluster);
    let mut heights = Vec::new();
    for line in ["get pet --endpoints=n1", "watch pet --endpoints=n1"] {
        let mut seen = BTreeSet::new();
        page.play(line, |stage, _| {
            let own = || stage.elements(MachineId(1), 0.0);
            let card = own().find(|it| it.id.kind == ElementKind::Store(StorePart::Card));
            let key = own().find(|it| matches!(it.id.kind, ElementKind::Generation { .. }));
            seen.extend(card.zip(key).map(|(card, key)| card.rect.bottom - key.rect.bottom));
        });
        assert_eq!(seen.len(), 1, "it keeps its size during {line}");
        heights.extend(seen);
    }
    assert!(heights[0] < 12 && heights[1] > 24, "{heights:?}");
}

#[test]
fn an_answer_leaves_when_an_election_begins() {
    let mut page = Page::open(7, 5, Level::Cluster);
    page.tab.script("isolate n4");
    let (mut answered, mut elections) = (0, 0);
    page.play("get pet --consistency=s --endpoints=n1", |stage, claim| {
        let has_answer = stage.rows.request.as_ref().is_some_and(|it| it.has_ended());
        let is_election = claim.step.as_ref().is_some_and(|it| it.kind.begins_try());
        assert!(!(has_answer && is_election), "{claim:?}");
        answered += usize::from(has_answer);
        elections += usize::from(is_election);
    });
    assert!(answered > 0 && elections > 0);
}
