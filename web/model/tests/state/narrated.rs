//! A narrated example shows only its own sentences, each beside what it says and long enough to read.

use crate::support::{root, tab::Tab};
use engine::lab::lesson::{Piece, Step};
use model::state::{lab::clock::pace::reading_ms, msg::LessonMsg};
use std::fs;

const TICK_MS: f64 = 100.0;

/// Returns the words that stand in place of the headline.
fn sentence(tab: &Tab) -> Option<Step> {
    tab.state.example().expect("an example").own_words.cloned()
}

fn position(tab: &Tab) -> u32 {
    tab.state.stage.lab.timeline().cursor()
}

/// Plays to the end by the clock. Returns each sentence with the milliseconds for which it has stayed.
fn watch(tab: &mut Tab) -> Vec<(Step, f64)> {
    let mut shown: Vec<(Step, f64)> = Vec::new();
    for _ in 0..2000 {
        let step = sentence(tab).expect("no other headline shows");
        assert!(!tab.state.stage.mode().card.is_shown, "#{}", tab.address());
        match shown.last_mut() {
            Some((last, stayed_ms)) if *last == step => *stayed_ms += TICK_MS,
            _ => shown.push((step, TICK_MS)),
        }
        if !tab.state.stage.is_playing() {
            return shown;
        }
        tab.wait(TICK_MS);
    }
    panic!("#{} doesn't end", tab.address());
}

#[test]
fn the_two_minutes_show_only_their_sentences_in_order_and_long_enough_to_read() {
    for language in ["en", "zh"] {
        let path = root().join(format!("static/lessons/{language}/two-minutes.md"));
        let mut tab = Tab::open("");
        tab.lesson(LessonMsg::File("story.md".into(), fs::read(path).expect("the file")));
        let written = Vec::from_iter(tab.session().figures().map(|it| it.step().clone()));
        assert!(written[0].title.contains("Kubernetes") && written.len() <= 9);

        let shown = watch(&mut tab);
        assert!(shown.iter().map(|(step, _)| step).eq(&written), "{language}");
        let total_ms: f64 = shown.iter().map(|(_, stayed_ms)| stayed_ms).sum();
        assert!((90_000.0..=120_000.0).contains(&total_ms), "{language}: {total_ms}");

        // the last one stays until the visitor goes on
        for (step, stayed_ms) in &shown[..shown.len() - 1] {
            let text = String::from_iter(step.text.iter().flatten().map(Piece::text));
            let needed_ms = reading_ms(&(step.title.clone() + &text));
            assert!(stayed_ms + TICK_MS >= needed_ms, "{}: {stayed_ms}", step.title);
        }
        tab.wait(60_000.0);
        assert_eq!(sentence(&tab).as_ref(), written.last());
    }
}

#[test]
fn a_side_figure_without_commands_plays_on_where_the_sentence_before_it_stopped() {
    for step in [5, 6] {
        let mut tab = Tab::open(&format!("lesson=two-minutes.{step}"));
        tab.lesson(LessonMsg::Skip);
        let stop = position(&tab);

        tab.lesson(LessonMsg::On);
        assert_eq!(tab.address(), format!("lesson=two-minutes.{step}&figure=2"));
        assert_eq!(position(&tab), stop);
        tab.lesson(LessonMsg::Skip);
        assert!(position(&tab) > stop);
    }
}

#[test]
fn the_write_at_the_cut_off_leader_stays_there_and_is_dropped_without_an_ok() {
    for (address, clauses) in [
        ("5", &["role n1 leader", "last = 16 on n1 n2", "last = 15 on n3 n4 n5"][..]),
        ("5&figure=2", &["leader", "last = 16 on n1 n2", "commit = 15 on n1 n2"]),
        ("6", &["whole", "leader n5", "term = 3 on n1 n2", "commit = 15 on n1 n2"]),
        (
            "6&figure=2",
            &["answered", "answer failed", "commit = 16 on n1 n2", "key pet = dog at n1"],
        ),
    ] {
        let mut tab = Tab::open(&format!("lesson=two-minutes.{address}"));
        tab.lesson(LessonMsg::Skip);
        for clause in clauses {
            assert_eq!(tab.script(&format!("expect {clause}")), format!("{clause}: so it is"));
        }
    }
}

#[test]
fn a_command_of_your_own_brings_back_the_headlines_and_the_whole_picture() {
    let mut tab = Tab::open("lesson=two-minutes.2");
    assert!(model::present::stage::omitted(&tab.state.stage).terms);

    tab.type_line("crash n1");
    assert!(sentence(&tab).is_none() && tab.state.stage.mode().card.is_shown);
    assert!(model::present::stage::omitted(&tab.state.stage).is_empty());
}
