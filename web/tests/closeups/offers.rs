//! What a few clicks in a close-up show, in a new cluster.

use super::{following, generations, shows, texts};
use crate::{
    checks::legible::faults,
    support::{
        tab::Tab,
        words::{EN, fill_gap, has_phrase},
    },
};
use account::Part;
use figures::{gesture::Verb, options::Choice};
use model::{
    present::{
        pictures::closeup::{
            offers::{
                OfferKind::{self, *},
                offers,
            },
            wal_index::WalIndex,
        },
        prepared::Label,
    },
    state::{
        lab::composer::{Composer, LeaseRequest, unused_lease},
        msg::{GestureMsg, Msg},
        ui::level::Level,
    },
};
use web::views::pictures::inside::closeup::CloseUp;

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

    pub fn picture(&self) -> CloseUp {
        let state = &self.tab.state;
        following(&state.lab, state.member().unwrap(), state.ui.level.part().expect("a close-up"))
    }

    /// Clicks, and waits until one picture has all these texts.
    #[track_caller]
    pub fn click(&mut self, kind: OfferKind, wanted: &[&str]) {
        let state = &self.tab.state;
        let machine = state.lab.timeline().world().machine(state.member().unwrap()).unwrap();
        let all = offers(
            &state.lab,
            machine,
            state.ui.level.part().unwrap(),
            &state.ui.options.choice,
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
            if wanted.iter().all(|text| {
                texts(&picture).iter().any(|it| has_phrase(it, text) && !it.starts_with("$ "))
            }) {
                return;
            }
        }
        shows(&self.picture(), wanted);
    }
}

#[test]
fn an_entry_is_committed_without_the_slowest_follower() {
    let mut visitor = Visitor::open(Part::Raft);
    visitor.click(
        SlowFollower,
        &[&EN.closeup.committed_up_to(13), "4 of 5", EN.rows.slow_disk, "sent"],
    );
    visitor.click(FastFollower, &["5 of 5"]);
    visitor.click(HandOver, &[EN.closeup.election_timer, "term 3"]);
    visitor.tab.wait(15_000.0);
    visitor.click(TakeOver, &[EN.closeup.matching]);
}

#[test]
fn a_segment_fills_and_a_restart_finds_a_damaged_record() {
    let mut visitor = Visitor::open(Part::Wal);
    visitor.click(FlipBit, &["damaged", EN.closeup.is_down]);
    visitor.click(Restart, &[EN.closeup.fatal]);
    visitor.click(FlipBack, &[EN.closeup.safe_on_disk]);
    visitor.click(Restart, &[&fill_gap(EN.closeup.replayed, "last", 12)]);

    Visitor::open(Part::Wal).click(FillSegment, &["segment 1"]);
}

#[test]
fn a_generation_is_compacted_away() {
    let mut visitor = Visitor::open(Part::KeyIndex);
    visitor.click(Write, &[&EN.closeup.generation_open(2)]);
    visitor.click(Delete, &[&EN.closeup.generation_ended(2, 3)]);
    visitor.click(Recreate, &[&EN.closeup.generation_open(4)]);
    assert_eq!(generations(&visitor.picture()), 2);
    visitor.click(Compact, &[&EN.inside.compacted_at(4), "gone"]);
    assert_eq!(generations(&visitor.picture()), 1);
}

#[test]
fn only_a_defragmentation_shrinks_the_file() {
    let mut visitor = Visitor::open(Part::Database);
    let mut size_after = |kind, wanted| {
        visitor.click(kind, &[wanted]);
        visitor.tab.wait(15_000.0);
        let state = &visitor.tab.state;
        let machine = state.lab.timeline().world().machine(state.member().unwrap()).unwrap();
        machine.server.as_ref().unwrap().store().backend().sizes().0
    };
    let filled = size_after(FillPages, "rev ");
    assert!(size_after(Compact, "free") >= filled);
    assert!(size_after(Defragment, EN.closeup.given_back) < filled);
}

#[test]
fn a_watcher_catches_up_and_then_becomes_a_victim() {
    let mut visitor = Visitor::open(Part::Watchers);
    visitor.click(Write, &[&EN.closeup.finds_watchers("pet")]);
    visitor.click(WatchPast, &[&EN.closeup.reads_from(2)]);
    visitor.sees(&[EN.closeup.caught_up, "✓"]);
    visitor.click(StopReading, &[EN.closeup.not_reading]);
    visitor.click(FillQueue, &["held", "full"]);
    visitor.click(ReadAgain, &["empty"]);
}

#[test]
fn a_lease_is_kept_alive_and_then_ends() {
    let mut visitor = Visitor::open(Part::Leases);
    visitor.click(Grant, &["lease A", "granted"]);
    visitor.click(Attach, &["toy"]);
    visitor.click(LetTimePass, &[&EN.closeup.left("5.8 s")]);
    visitor.click(KeepAlive, &["keepalive"]);
    visitor.click(SkipToEnd, &["revoked", &EN.closeup.keys_deleted(1)]);
}

#[test]
fn the_key_index_follows_your_read_once_it_is_served() {
    let mut visitor = Visitor::open(Part::KeyIndex);
    visitor.tab.script("put pet cat; put toy ball; put pet dog; put toy bone");
    visitor.tab.type_line("get pet --rev=3");
    assert!(!texts(&visitor.picture()).iter().any(|it| it.contains("mod_revision")));
    visitor.sees(&["mod_revision 2"]);
    assert_eq!(visitor.picture().answer, EN.closeup.was(3, "pet", "cat"));
}

#[test]
fn the_composer_has_prefixes_and_leases() {
    let mut tab = Tab::playing("put app/a 1; put app/b 2; lease grant 60");
    let lease = unused_lease(tab.state.lab.timeline().world());
    let mut answer = |composer: Composer| tab.script(&composer.command(tab.state.lab.timeline()));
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
        assert!(!texts(&visitor.picture()).iter().any(|it| it.contains("mod_revision")), "{line}");
    }
}

#[test]
fn the_buttons_stay_with_the_chosen_lease() {
    let mut visitor = Visitor::open(Part::Leases);
    visitor.tab.script("lease grant 20; lease grant 30; run 5s");
    let at = unused_lease(visitor.tab.state.lab.timeline().world());
    visitor.tab.hand(GestureMsg::Choose(Part::Leases, Choice { at, ..Choice::default() }));
    visitor.click(Attach, &["toy"]);
    visitor.click(Revoke, &["revoked", &EN.closeup.keys_deleted(1)]);
}
