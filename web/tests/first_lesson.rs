//! The first lesson's pictures have no word that its text hasn't introduced.

use crate::{
    proofs::{open, scene},
    support::tab::{Tab, lesson},
};
use engine::lab::lesson::{Paragraph, Piece, course::FIRST_LESSON};
use model::{scene::Element, state::msg::LessonMsg};
use std::collections::BTreeSet;

/// Words that mean in a picture what they mean anywhere.
const EVERYDAY: &str = "";
const FRAME_MS: f64 = 250.0;
const MAX_FRAMES: usize = 200;

/// Returns the words of a text without their endings. Numbers and names such as n1 aren't words.
fn stems(text: &str) -> impl Iterator<Item = String> {
    let words = text.split(|it: char| !it.is_alphanumeric());
    words.filter(|word| word.len() > 1 && word.chars().all(char::is_alphabetic)).map(|word| {
        let word = word.to_lowercase();
        let endings = ["ies", "ied", "ing", "es", "ed", "s", "e", "y"];
        let stem = endings.iter().find_map(|ending| word.strip_suffix(ending));
        stem.filter(|stem| stem.len() > 2).unwrap_or(&word).to_string()
    })
}

fn introduce<'a>(
    known: &mut BTreeSet<String>,
    paragraphs: impl IntoIterator<Item = &'a Paragraph>,
) {
    known.extend(paragraphs.into_iter().flatten().map(Piece::text).flat_map(stems));
}

/// Plays on until the picture rests, and returns each label with a word that isn't known.
fn new_labels(tab: &mut Tab, known: &BTreeSet<String>) -> BTreeSet<String> {
    let mut labels = BTreeSet::new();
    for _ in 0..MAX_FRAMES {
        let scene = scene(&tab.state).expect("a picture");
        let texts = scene.elements.iter().flat_map(Element::texts);
        let new = texts.filter(|text| stems(text).any(|stem| !known.contains(&stem)));
        labels.extend(new.map(String::from));

        if tab.state.lab.clock.excerpt_end().is_none() || !tab.state.is_playing() {
            return labels;
        }
        tab.wait(FRAME_MS);
    }
    panic!("the picture never rests");
}

#[test]
fn no_picture_has_a_word_before_the_text_does() {
    let mut known = BTreeSet::from_iter(stems(EVERYDAY));
    let mut faults = Vec::new();

    for (step, number) in lesson(FIRST_LESSON).steps.iter().zip(1..) {
        let mut tab = open(&format!("lesson={FIRST_LESSON}.{number}"));
        known.extend(stems(&step.title));
        known.extend(stems(tab.session().picture().button.as_deref().unwrap_or_default()));
        introduce(&mut known, &step.text);
        introduce(&mut known, step.predict.iter().map(|it| &it.question));
        introduce(&mut known, step.goal.iter().map(|it| &it.text));
        let mut labels = new_labels(&mut tab, &known);
        tab.lesson(LessonMsg::Cause);
        labels.extend(new_labels(&mut tab, &known));

        if let Some(predict) = &step.predict {
            let right = predict.choices.iter().filter(|it| it.right).map(|it| &it.after);
            introduce(&mut known, predict.choices.iter().map(|it| &it.text).chain(right));
            tab.lesson(LessonMsg::See);
        } else if step.goal.is_some() {
            tab.lesson(LessonMsg::Solve);
        }
        labels.extend(new_labels(&mut tab, &known));
        faults.extend((!labels.is_empty()).then(|| format!("step {number}: {labels:?}")));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
