//! `lock` and `elect` say which key is in their way, and what they choose among.

use super::true_claim;
use crate::support::words::{EN, has_phrase};
use engine::sim::Scenario;
use model::{state::lab::Lab, text::Words};

fn headline_after(lines: &str) -> String {
    let mut lab = Lab::new(Scenario::new(3, 7));
    lab.run_to_end(lines);
    let sentences = Words::EN.claim(&true_claim(&lab, lines));
    format!("{} {}", sentences.title, sentences.reason)
}

#[test]
fn a_waiting_lock_names_the_key_that_blocks_it() {
    assert_eq!(
        headline_after("run until leader; run 1s; put jobs/7 x; lock jobs; run 500ms"),
        [&EN.outcome.waits_for_key(1, "jobs/7"), EN.outcome.plain_blocker].join(" ")
    );
    let behind =
        headline_after("run until leader; run 1s; c2: lock a; run 300ms; lock a; run 500ms");
    assert!(has_phrase(&behind, &EN.outcome.waits_for_key(1, "a/{lease}")), "{behind}");
    assert!(behind.ends_with(EN.outcome.leased_blocker), "{behind}");
}

#[test]
fn elect_says_that_it_chooses_among_clients_even_before_etcd_has_a_leader() {
    for start in ["run until leader; run 1s; elect boss n2; run 500ms", "elect boss n2; run 2500ms"]
    {
        let headline = headline_after(start);
        assert!(headline.starts_with(&EN.outcome.was_elected(1)), "{headline}");
        assert!(headline.contains("`move-leader`"), "{headline}");
    }
}
