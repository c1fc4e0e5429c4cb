//! Chooses the sentence of a step that answers a question.

use super::terms::{Term, has, terms};
use engine::lab::lesson::{Lesson, Paragraph, Piece, Step};

/// A sentence with fewer bytes says too little without the next one.
const SHORT: usize = 90;
/// Two sentences with more bytes are too long for a quote.
const LONG: usize = 190;
/// A sentence that begins like this needs the one before it.
const REFERRING: [&str; 12] =
    ["It ", "It's ", "That", "This ", "They", "So ", "But ", "Then ", "它", "这", "所以", "但"];

/// Returns the sentence with most of the `sought` terms, which come with their worth.
pub(super) fn quote(lesson: &Lesson, step: &Step, sought: &[(Term, f32)]) -> String {
    // all of an entry is about its title, so those words don't tell its sentences apart
    let title = if lesson.apart { terms(&step.title) } else { Vec::new() };
    let whole: f32 = sought.iter().map(|(_, worth)| worth).sum();
    let mut best = (0.0, String::new());
    for (paragraph, weight) in statements(step) {
        let sentences = sentences(&plain(paragraph));
        for (at, sentence) in sentences.iter().enumerate() {
            if !is_statement(sentence) {
                continue;
            }
            let own = terms(sentence);
            let shared = sought.iter().filter(|(term, _)| has(&own, *term) && !has(&title, *term));
            let shared: f32 = shared.map(|(_, worth)| worth).sum();
            let is_definition = lesson.apart && best.1.is_empty();
            let start = if is_definition { 0.2 } else { 0.1 } * (whole + 1.0);
            let score = weight * (start + shared);
            if score > best.0 {
                best = (score, with_context(&sentences, at));
            }
        }
    }
    best.1
}

/// Returns the paragraphs that may be quoted, with their weights. The text before a bet only sets the scene, and the explanation
/// of a wrong choice would mislead without that choice.
fn statements(step: &Step) -> Vec<(&Paragraph, f32)> {
    let weight = if step.predict.is_some() || step.real_life.is_some() { 0.45 } else { 1.0 };
    let mut statements = Vec::new();
    for choice in step.predict.iter().flat_map(|it| &it.choices).filter(|it| it.right) {
        statements.push((&choice.after, 1.0));
    }
    if let Some(it) = &step.real_life {
        statements.extend([(&it.fix, 1.5), (&it.symptom, 0.5)]);
    }
    for text in &step.text {
        let is_source = ["Upstream:", "上游："].iter().any(|it| plain(text).starts_with(it));
        if !is_source {
            statements.push((text, weight));
        }
    }
    if let Some(goal) = &step.goal {
        statements.extend(goal.after.iter().map(|text| (text, 1.0)));
        statements.extend([(&goal.hint, 0.45), (&goal.text, 0.3)]);
    }
    statements
}

/// Returns a sentence, with a neighbour if it can't stand alone.
fn with_context(sentences: &[String], at: usize) -> String {
    let own = &sentences[at];
    let is_short = own.len() < SHORT;
    let is_last = at + 1 == sentences.len();
    let looks_back =
        REFERRING.iter().any(|it| own.starts_with(it)) || own.len() < SHORT / 2 && is_last;
    let pair = if looks_back && at > 0 {
        sentences.get(at - 1..at + 1)
    } else {
        sentences.get(at..at + 2).filter(|_| is_short)
    };
    let pair = pair.map(<[String]>::concat).filter(|it| it.len() <= LONG && is_statement(it));
    pair.as_ref().unwrap_or(own).trim().into()
}

fn is_statement(sentence: &str) -> bool {
    !sentence.trim_end().ends_with(['?', '？', ':', '：'])
}

pub(super) fn plain(text: &Paragraph) -> String {
    text.iter().map(Piece::text).collect()
}

/// Splits a text into sentences, each with the space after it.
fn sentences(text: &str) -> Vec<String> {
    let mut sentences = Vec::new();
    let mut sentence = String::new();
    for sign in text.chars() {
        let is_over = sentence.ends_with(['。', '？', '！']) && sign != '”'
            || [". ", "? ", "! "].iter().any(|end| sentence.ends_with(end));
        if is_over {
            sentences.push(std::mem::take(&mut sentence));
        }
        sentence.push(sign);
    }
    sentences.push(sentence);
    sentences
}

/// Returns the first sentence of an entry.
pub fn first_sentence(step: &Step) -> String {
    step.text.first().map(|text| sentences(&plain(text))[0].trim().into()).unwrap_or_default()
}
