//! Whatever you try, the headline says what happened. `actions` tries every action and every error, and `experiments` the classic
//! experiments. `scenes` compares headlines with the picture. `HEADLINES=1` with `--nocapture` prints all sentences, to be read.

mod actions;
mod experiments;
#[path = "../../model/tests/claims/oracle/mod.rs"]
mod oracle;
mod queues;
mod scenes;

use account::cluster::frame;
use model::{
    present::headline::{Claim, claim},
    state::lab::Lab,
    text::Words,
};

/// Returns the claim, which must be true and have its sentences in both languages.
#[track_caller]
fn true_claim(lab: &Lab, context: &str) -> Claim {
    let claim = claim(lab, &frame(lab.timeline()), &Default::default(), 0);
    assert_eq!(oracle::judge(lab.timeline(), &claim), Ok(()), "{context}: {claim:?}");

    let [english, chinese] = [Words::EN, Words::chinese()].map(|words| words.claim(&claim));
    for text in [&english.title, &english.reason, &chinese.title, &chinese.reason] {
        assert!(!text.is_empty() && !text.contains("  "), "{context}: {english:?} {chinese:?}");
    }
    assert_ne!(english.title, chinese.title, "{context}");
    if std::env::var_os("HEADLINES").is_some() {
        println!(
            "{context}\t{} {}\t{}{}",
            english.title, english.reason, chinese.title, chinese.reason
        );
    }
    claim
}
