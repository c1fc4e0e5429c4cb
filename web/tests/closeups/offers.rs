//! What a few clicks in a close-up show, in a new cluster.

use super::{chosen, generations, shows, texts};
use crate::{
    checks::legible::faults,
    support::{
        tab::Tab,
        words::{EN, has_phrase},
    },
};
use account::Part;
use engine::lab::lesson::CloseUpLayer;
use figures::{
    gesture::Verb, layouts::closeup::CloseUp, options::Choice, read::closeup::wal_index::WalIndex,
};
use model::{
    present::{
        offers::{
            OfferKind::{self, *},
            offers,
        },
        prepared::Label,
    },
    state::{
        lab::composer::{Composer, LeaseRequest, unused_lease},
        msg::{GestureMsg, Msg},
        ui::level::Level,
    },
};

pub struct Visitor {
    pub tab: Tab,
    clicks: usize,
}

impl Visitor {
    pub fn open(part: Part) -> Visitor {
        let mut tab = Tab::playing("run 1s");
        tab.send(Msg::Show(Level::Part(part)));
        tab.send(Msg::Play);
        Visitor { tab, clicks: 0 }
    }

    pub fn with_layer(part: Part, layer: CloseUpLayer) -> Visitor {
        let mut visitor = Visitor::open(part);
        visitor.tab.hand(GestureMsg::Choose(part, super::layer(layer)));
        visitor
    }

    /// Returns how many characters the terminal has, apart from a watch's events, which it folds.
    fn printed(&self) -> usize {
        let lines = self.tab.state.stage.lab.terminals.scrollback.lines().iter();
        lines
            .map(|line| line.text.to_string())
            .filter(|it| !it.starts_with("PUT"))
            .map(|it| it.len())
            .sum()
    }

    pub fn picture(&self) -> CloseUp {
        let state = &self.tab.state;
        let part = state.stage.ui.level.part().expect("a close-up");
        chosen(
            &state.stage.lab,
            state.stage.member().unwrap(),
            part,
            &state.stage.ui.options.choice,
        )
    }

    /// Clicks, and waits until one picture has all these texts.
    #[track_caller]
    pub fn click(&mut self, kind: OfferKind, wanted: &[&str]) {
        let state = &self.tab.state;
        let machine =
            state.stage.lab.timeline().world().machine(state.stage.member().unwrap()).unwrap();
        let all = offers(
            &state.stage.lab,
            machine,
            state.stage.ui.level.part().unwrap(),
            &state.stage.ui.options.choice,
            &mut WalIndex::default(),
        );
        let offer = all.into_iter().find(|it| it.label == Label::CloseUp(kind));
        self.tab.send(offer.expect("it's on offer").msg);
        self.clicks += 1;
        assert!(self.clicks <= 5);
        self.sees(wanted);
    }

    #[track_caller]
    pub fn sees(&mut self, wanted: &[&str]) {
        for _ in 0..100 {
            self.tab.wait(200.0);
            let picture = self.picture();
            assert_eq!(faults(&picture.scene), [""; 0]);
            if wanted.iter().all(|text| texts(&picture).iter().any(|it| has_phrase(it, text))) {
                return;
            }
        }
        shows(&self.picture(), wanted);
    }
}

#[test]
fn an_entry_is_committed_without_the_slowest_follower() {
    let mut visitor = Visitor::open(Part::Raft);
    visitor.click(SlowFollower, &["match 13 · next 14", "match 12 · next 14", EN.rows.slow_disk]);
    visitor.click(FastFollower, &[]);
    visitor.tab.wait(15_000.0);
    assert!(!texts(&visitor.picture()).contains(&"match 12 · next 14"));
    visitor.click(HandOver, &["term 3"]);
    visitor.tab.wait(15_000.0);
    visitor.click(TakeOver, &["term 4"]);
}

#[test]
fn a_restart_finds_a_damaged_record() {
    let mut visitor = Visitor::with_layer(Part::Wal, CloseUpLayer::Records);
    visitor.click(FlipBit, &["damaged"]);
    visitor.click(Restart, &[EN.closeup.fatal]);
    visitor.click(FlipBack, &["entry 12"]);
    visitor.click(Restart, &[]);
    visitor.tab.wait(5_000.0);
    assert_eq!(visitor.picture().answer, EN.closeup.nothing_to_lose);
}

#[test]
fn a_segment_is_cut_released_and_purged() {
    let mut visitor = Visitor::open(Part::Wal);
    for next in ["segment 1", "segment 2", "segment 3"] {
        visitor.click(FillSegment, &[next]);
        visitor.tab.wait(15_000.0);
    }
    visitor.click(Snapshot, &[EN.inside.snapshot_at, EN.inside.released, EN.inside.deleted]);
    assert!(visitor.printed() < 2000, "{} characters", visitor.printed());
}

#[test]
fn a_generation_is_compacted_away() {
    let mut visitor = Visitor::open(Part::KeyIndex);
    for (kind, revision) in [(Write, "2"), (Delete, "3"), (Recreate, "4")] {
        visitor.click(kind, &[revision]);
        visitor.tab.wait(15_000.0);
    }
    assert_eq!(generations(&visitor.picture()), 2);
    visitor.click(Compact, &[&EN.inside.compacted_at(4)]);
    visitor.tab.wait(15_000.0);
    assert_eq!(generations(&visitor.picture()), 1);
}

#[test]
fn only_a_defragmentation_shrinks_the_file() {
    let mut visitor = Visitor::with_layer(Part::Database, CloseUpLayer::File);
    let mut size_after = |kind, wanted| {
        visitor.click(kind, &[wanted]);
        visitor.tab.wait(15_000.0);
        let state = &visitor.tab.state;
        let machine =
            state.stage.lab.timeline().world().machine(state.stage.member().unwrap()).unwrap();
        machine.server.as_ref().unwrap().store().backend().sizes().0
    };
    let filled = size_after(FillPages, EN.closeup.file);
    assert!(size_after(Compact, "free") >= filled);
    assert!(size_after(Defragment, EN.closeup.given_back) < filled);
}

#[test]
fn a_watcher_catches_up_becomes_a_victim_and_comes_back() {
    let mut visitor = Visitor::open(Part::Watchers);
    visitor.click(Write, &["pet"]);
    visitor.tab.wait(15_000.0);
    visitor.click(WatchPast, &["unsynced"]);
    let sees_answer = |visitor: &mut Visitor, answer: String| {
        visitor.tab.wait(60_000.0);
        assert_eq!(visitor.picture().answer, answer);
    };
    sees_answer(&mut visitor, EN.closeup.synced(1));
    visitor.click(StopReading, &[]);
    visitor.click(FillQueue, &["victim", &EN.closeup.part_of(128, 128)]);
    visitor.click(ReadAgain, &[]);
    sees_answer(&mut visitor, EN.closeup.synced(1));
    assert!(visitor.printed() < 2000, "{} characters", visitor.printed());
}

#[test]
fn a_lease_is_kept_alive_and_then_ends() {
    let mut visitor = Visitor::with_layer(Part::Leases, CloseUpLayer::Lifetime);
    visitor.click(Grant, &["Lease A", EN.closeup.time_left]);
    visitor.click(Attach, &["toy"]);
    visitor.click(LetTimePass, &[&EN.closeup.left("5.8 s")]);
    visitor.click(KeepAlive, &[EN.closeup.keepalive]);
    visitor.tab.script("run 100ms");
    visitor.tab.hand(GestureMsg::Choose(Part::Leases, Choice::default()));
    visitor.click(SkipToEnd, &["revoked", "toy"]);
}

#[test]
fn the_key_index_follows_your_read_once_it_is_served() {
    let mut visitor = Visitor::open(Part::KeyIndex);
    visitor.tab.script("put pet cat; put toy ball; put pet dog; put toy bone");
    visitor.tab.type_line("get pet --rev=3");
    assert!(!texts(&visitor.picture()).contains(&&*EN.closeup.read_at(3)));
    visitor.sees(&[&EN.closeup.read_at(3)]);
    assert_eq!(visitor.picture().answer, EN.closeup.was(3, "pet", "cat"));
}

#[test]
fn the_composer_has_prefixes_and_leases() {
    let mut tab = Tab::playing("put app/a 1; put app/b 2; lease grant 60");
    let lease = unused_lease(tab.state.stage.lab.timeline().world());
    let mut answer =
        |composer: Composer| tab.script(&composer.command(tab.state.stage.lab.timeline()));
    let verb = |verb| Composer::default().with_verb(verb);
    let about = |lease_request| Composer { lease, lease_request, ..verb(Verb::Lease) };

    assert_eq!(
        answer(Composer { is_prefix: true, revision: Some(2), ..verb(Verb::Get) }).trim(),
        "app/a\n1"
    );
    assert_eq!(answer(Composer { lease, ..verb(Verb::Put) }).trim(), "OK");
    assert!(answer(about(LeaseRequest::KeepAlive)).contains("keepalived with TTL(60)"));
    assert!(answer(about(LeaseRequest::TimeToLive)).contains("remaining(59s)"));
    assert!(answer(about(LeaseRequest::Revoke)).contains("revoked"));
    assert_eq!(answer(Composer { is_prefix: true, ..verb(Verb::Get) }).trim(), "app/a\n1");
}

#[test]
fn a_read_that_finds_nothing_lights_no_row() {
    for line in ["get toy", "get pet --rev=9"] {
        let mut visitor = Visitor::open(Part::KeyIndex);
        visitor.tab.script("put pet cat");
        visitor.tab.type_line(line);
        visitor.tab.wait(15_000.0);
        assert_eq!(super::truth::named(&visitor.picture(), "to row").count(), 0, "{line}");
    }
}

#[test]
fn the_buttons_stay_with_the_chosen_lease() {
    let mut visitor = Visitor::open(Part::Leases);
    visitor.tab.script("lease grant 20; lease grant 30; run 5s");
    let at = unused_lease(visitor.tab.state.stage.lab.timeline().world());
    visitor.tab.hand(GestureMsg::Choose(Part::Leases, Choice { at, ..Choice::default() }));
    visitor.click(Attach, &["toy"]);
    visitor.click(Revoke, &["revoked", "toy"]);
}
