//! The first lesson's pictures have no word that its text hasn't introduced.

use crate::{
    proofs::{open, scene},
    support::tab::Tab,
};
use engine::lab::lesson::{Paragraph, Piece, course::FIRST_LESSON};
use figures::scene::{Element, ElementKind, Inner, Link};
use model::state::msg::LessonMsg;
use std::collections::BTreeSet;

/// Words that mean in a picture what they mean anywhere.
const EVERYDAY: &str = "add ago answered are asked behind by connecting differ down dropped earlier empties \
    every expected expired falls few first from gone got granted hears here history lacks left lifts loaded lost \
    may me missed my ms network never newest no not notified OK old on page pass passes ran real reconnect \
    recorded removed retried started stepped survives too wait waiting was wasn way who win would written yes yet";
const STEM_LETTERS: usize = 5;
const FRAME_MS: f64 = 250.0;
const MAX_FRAMES: usize = 200;

/// Returns the beginnings of a text's words, so that "commit" is "committed". Numbers and names such as n1
/// aren't words.
fn stems(text: &str) -> impl Iterator<Item = String> {
    let words = text.split(|it: char| !it.is_alphanumeric());
    words.filter(|word| word.len() > 1 && word.chars().all(char::is_alphabetic)).map(|word| {
        let word = word.to_lowercase().replace("ies", "y").replace("ied", "y");
        word.trim_end_matches('s').chars().take(STEM_LETTERS).collect()
    })
}

fn introduce<'a>(
    known: &mut BTreeSet<String>,
    paragraphs: impl IntoIterator<Item = &'a Paragraph>,
) {
    known.extend(paragraphs.into_iter().flatten().map(Piece::text).flat_map(stems));
}

/// Plays on until the picture rests, and returns its words that aren't known.
fn new_words(tab: &mut Tab, known: &BTreeSet<String>) -> BTreeSet<String> {
    let mut words = BTreeSet::new();
    for _ in 0..MAX_FRAMES {
        let scene = scene(&tab.state).expect("a picture");
        let texts = scene.elements.iter().flat_map(Element::texts);
        words.extend(texts.flat_map(stems).filter(|stem| !known.contains(stem)));

        if tab.state.stage.lab.clock.excerpt_end().is_none() || !tab.state.stage.is_playing() {
            return words;
        }
        tab.wait(FRAME_MS);
    }
    panic!("the picture never rests");
}

#[test]
fn no_picture_has_a_word_before_the_text_does() {
    let mut known = BTreeSet::from_iter(stems(EVERYDAY));
    let mut faults = Vec::new();

    let first = open(&format!("lesson={FIRST_LESSON}")).session().clone();
    introduce(&mut known, &first.lesson.intro);
    for figure in first.figures() {
        let (step, number) = (figure.step(), figure.number());
        let mut tab =
            open(&format!("lesson={FIRST_LESSON}.{}&figure={}", figure.step + 1, figure.side + 1));
        known.extend(stems(&step.title));
        known.extend(stems(tab.session().figure().button.as_deref().unwrap_or_default()));
        introduce(&mut known, &step.text);
        if let Some(goal) = &step.goal {
            introduce(&mut known, goal.marks.iter().map(|(_, text)| text).chain([&goal.text]));
        }
        // the question stands right below its figure
        introduce(&mut known, step.predict.iter().map(|it| &it.question));
        let mut words = new_words(&mut tab, &known);
        tab.lesson(LessonMsg::Cause);
        words.extend(new_words(&mut tab, &known));

        for (index, position) in figure.knob().iter().flat_map(|it| &it.positions).enumerate() {
            introduce(&mut known, position.sentence.iter().map(|it| &it.text));
            tab.lesson(LessonMsg::Knob(index));
            words.extend(new_words(&mut tab, &known));
        }
        if let Some(predict) = &step.predict {
            let right = predict.choices.iter().filter(|it| it.right).map(|it| &it.after);
            introduce(&mut known, predict.choices.iter().map(|it| &it.text).chain(right));
            tab.lesson(LessonMsg::See);
        } else if step.goal.is_some() {
            tab.lesson(LessonMsg::Solve);
        }
        words.extend(new_words(&mut tab, &known));
        faults.extend((!words.is_empty()).then(|| format!("step {number}: {words:?}")));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn memory_only_has_the_changes_that_the_database_lacks() {
    let mut tab = open(&format!("lesson={FIRST_LESSON}.2"));
    let (mut seen, mut has_arrow) = (BTreeSet::new(), false);
    for msg in [LessonMsg::Cause, LessonMsg::See] {
        tab.lesson(msg);
        for _ in 0..MAX_FRAMES {
            let scene = scene(&tab.state).expect("a picture");
            let disk = scene.find(&ElementKind::Inner(Inner::Disk).shared()).expect("a disk").rect;
            let in_memory = scene.elements.iter().filter(|it| it.rect.bottom <= disk.top);
            seen.extend(in_memory.flat_map(Element::texts).map(String::from));
            has_arrow |= scene
                .elements
                .iter()
                .any(|it| it.id.kind == ElementKind::Inner(Inner::Link(Link::Replay)));
            tab.wait(FRAME_MS);
        }
    }

    let has = |word: &str| seen.iter().any(|text| text.contains(word));
    assert!(has("dog") && has_arrow && !has("cat") && !has("Store"), "{seen:?}");
}
