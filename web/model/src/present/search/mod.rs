//! Ranks the places of the course for a question, or for a line pasted from a log. The prompt and the search both use it.
//!
//! A place is a lesson's step, a side figure or a collection's entry, with its texts in all languages, because people mix English
//! words into Chinese questions. A known message within the text comes first. The other places are ranked by BM25, with weighted
//! fields.

mod catalog;
mod edition;
mod quote;
mod terms;

pub use catalog::{COMMANDS, STORIES, commands, msg_of, stories};
pub use edition::Edition;

use crate::state::{lab::terminal::scrollback::Found, learn::library::Course};
use edition::Passage;
use engine::lab::{
    incident::Known,
    lesson::{Lesson, LessonKind},
};
use quote::{first_sentence, plain, quote};
use std::{collections::HashMap, rc::Rc};
use terms::{Kind, Term, distinct, has, terms};

/// The name of the collection that is the table of known messages.
pub const MESSAGES: &str = "messages";

/// The most places that the prompt shows.
pub const AT_PROMPT: usize = 3;

/// BM25's k1: how long the repetitions of a term keep adding to the score.
const SATURATION: f32 = 1.5;
/// BM25's b: how much a long text counts against a place.
const LENGTH_PENALTY: f32 = 0.6;
/// The weight of a title or a listed question that resembles the whole text.
const NAME_BONUS: f32 = 0.8;
/// The weights of the text that leads to a question or a task, and of the explanation below a figure.
const SETUP: f32 = 0.7;
const EXPLANATION: f32 = 1.3;
/// A side figure is short, so it would otherwise outrank the lesson that's all about its subject.
const SIDE_FIGURE: f32 = 0.9;
/// A text that fits the course less than this gets no places. A place that has each of its terms once fits with about 1.
const LEAST_FIT: f32 = 0.8;
/// The most places of one lesson among the results.
const STEPS_MAX: usize = 2;
/// How many characters of a long text are ranked.
const SIGNS_MAX: usize = 600;

pub const GLOSSARY: &str = "glossary";

/// The name of the reference that says where the page's controls are.
pub const CONTROLS: &str = "controls";

/// Returns the files of a course that the search looks at. The others repeat the steps of these.
pub fn searched(course: &Course) -> Vec<Rc<Lesson>> {
    let files = course.lessons.iter().filter_map(|file| match file.kind {
        LessonKind::Lesson if !file.apart => Some(file.clone()),
        LessonKind::Example if !file.apart => Some(Rc::new(catalog::as_one_entry(file))),
        LessonKind::Example | LessonKind::Reference => Some(file.clone()),
        LessonKind::Lesson | LessonKind::Lecture | LessonKind::List => None,
    });
    files.collect()
}

/// The course, prepared for searching.
#[derive(Default)]
pub struct Index {
    editions: Vec<Edition>,
    places: Vec<Place>,
    postings: HashMap<u64, Postings>,
    mean_length: f32,
}

struct Place {
    /// The lesson in the first language.
    lesson: Rc<Lesson>,
    step: usize,
    /// The number of its side figure, or 0.
    side: usize,
    /// The weighted number of its terms.
    length: f32,
    /// Its titles, and the questions that it's listed for.
    names: Vec<Vec<Term>>,
}

/// Where a term occurs.
#[derive(Default)]
struct Postings {
    /// Each place's position, with the term's weighted frequency there.
    places: Vec<(usize, f32)>,
    /// True if it's in a title of the glossary or in a lesson's topic.
    is_subject: bool,
}

impl Index {
    pub fn new(editions: Vec<Edition>) -> Index {
        let mut index = Index::default();
        let Some(first) = editions.first() else { return index };
        for lesson in &first.lessons {
            for step in 0..lesson.steps.len() {
                let exists = |side: &usize| first.passage(&lesson.name, step, *side).is_some();
                for side in (0..).take_while(exists) {
                    let mut place = Place {
                        lesson: lesson.clone(),
                        step,
                        side,
                        length: 0.0,
                        names: Vec::new(),
                    };
                    for edition in &editions {
                        if let Some(passage) = place.passage_in(edition) {
                            index.add(&mut place, &passage);
                        }
                    }
                    index.places.push(place);
                }
            }
        }
        let length: f32 = index.places.iter().map(|place| place.length).sum();
        Index { editions, mean_length: length / index.places.len() as f32, ..index }
    }

    /// Adds one language's texts to the place that comes next.
    fn add(&mut self, place: &mut Place, passage: &Passage) {
        let at = self.places.len();
        for Field { text, weight, is_name } in fields(passage, (place.step, place.side) == (0, 0)) {
            for term in terms(&text) {
                place.length += weight;
                let places = &mut self.postings.entry(term.id).or_default().places;
                match places.last_mut() {
                    Some((last, frequency)) if *last == at => *frequency += weight,
                    _ => places.push((at, weight)),
                }
            }
            if is_name {
                place.names.push(distinct(&text));
            }
        }
        let Passage { lesson, step, .. } = passage;
        for term in terms(if step.term.is_some() { &step.title } else { &lesson.topic }) {
            self.postings.entry(term.id).or_default().is_subject = true;
        }
    }

    /// Returns the edition of a language, and then all of them for what it lacks.
    fn preferring(&self, language: &str) -> impl Iterator<Item = &Edition> {
        self.editions.iter().find(|it| it.language == language).into_iter().chain(&self.editions)
    }

    /// Returns the lessons of a language, or else those of the first one.
    pub fn lessons(&self, language: &str) -> &[Rc<Lesson>] {
        self.preferring(language).next().map_or(&[], |it| &it.lessons)
    }

    /// Returns at most `most` places for a text, the best one first. They're quoted in `language`.
    pub fn search(&self, text: &str, language: &str, most: usize) -> Vec<Found> {
        let Some(edition) = self.preferring(language).next() else { return Vec::new() };
        let mut found = known_messages(edition, text);
        let text: String = text.chars().take(SIGNS_MAX).collect();
        let sought: Vec<_> = distinct(&text).into_iter().map(|it| (it, self.worth(it))).collect();
        let mut scores = self.scores(&sought, is_message(&text));
        let top = scores.iter().copied().fold(0.0, f32::max);
        let is_related = self.is_related(&text, top);
        while is_related && found.len() < most {
            let best = (0..scores.len()).rev().max_by(|a, b| scores[*a].total_cmp(&scores[*b]));
            let Some(at) = best.filter(|at| scores[*at] > top / 3.0) else { break };
            scores[at] = 0.0;
            let place = &self.places[at];
            let siblings = || found.iter().filter(|it| it.lesson.name == place.lesson.name);
            let has_room = place.lesson.apart || siblings().count() < STEPS_MAX;
            if has_room
                && siblings().all(|it| (it.step, it.side) != (place.step, place.side))
                && let Some(passage) = self.preferring(language).find_map(|it| place.passage_in(it))
            {
                let mut result = Found::new(passage.lesson, place.step, quote(&passage, &sought));
                result.side = place.side;
                if !passage.step.title.is_empty() {
                    result.title.clone_from(&passage.step.title);
                }
                found.push(result);
            }
        }
        found.truncate(most);
        found
    }

    fn places_with(&self, term: Term) -> &[(usize, f32)] {
        self.postings.get(&term.id).map_or(&[], |it| &it.places)
    }

    /// Returns a term's weight times its inverse document frequency.
    fn worth(&self, term: Term) -> f32 {
        let count = self.places_with(term).len() as f32;
        term.weight() * ((self.places.len() as f32 + 1.0) / (count + 0.5)).ln()
    }

    /// Returns the score of each place.
    fn scores(&self, sought: &[(Term, f32)], is_message: bool) -> Vec<f32> {
        let mut scores = vec![0.0; self.places.len()];
        for (term, worth) in sought {
            for (at, frequency) in self.places_with(*term) {
                let length = self.places[*at].length / self.mean_length;
                let damping = SATURATION * (1.0 - LENGTH_PENALTY + LENGTH_PENALTY * length);
                scores[*at] += worth * frequency * (SATURATION + 1.0) / (frequency + damping);
            }
        }
        for (score, place) in scores.iter_mut().zip(&self.places).filter(|(it, _)| **it > 0.0) {
            let names = place.names.iter().map(|name| self.resemblance(name, sought));
            *score += NAME_BONUS * names.fold(0.0, f32::max);
            *score *= place.weight(sought, is_message);
        }
        scores
    }

    /// Returns the worth of the sought terms in a name, times their share of that name.
    fn resemblance(&self, name: &[Term], sought: &[(Term, f32)]) -> f32 {
        let shared: f32 = sought.iter().filter(|(it, _)| has(name, *it)).map(|it| it.1).sum();
        if shared == 0.0 {
            return 0.0;
        }
        shared * shared / name.iter().map(|term| self.worth(*term)).sum::<f32>()
    }

    /// Returns true if the course has something to say about a text, whose best place has the score `top`. Almost any text
    /// shares a word with some place. So the fewer of etcd's subjects it names, the better that place has to fit.
    fn is_related(&self, text: &str, top: f32) -> bool {
        let mut whole = 0.0;
        // other subjects, such as keys and elections, are everyday words too
        let names_etcd = text.to_ascii_lowercase().contains("etcd") && !is_message(text);
        let mut subjects = if names_etcd { 1.0 } else { 0.0 };
        let mut foreign = 0.0;
        for term in
            distinct(text).into_iter().filter(|it| !matches!(it.kind, Kind::Phrase | Kind::Name))
        {
            whole += self.worth(term);
            match (self.postings.get(&term.id), term.kind) {
                _ if term.is_spelling => {}
                (None, Kind::Stem) => foreign += 1.0,
                (None, Kind::Character) => foreign += 0.5,
                (_, Kind::Concept) => subjects += 1.0,
                (Some(it), Kind::Stem | Kind::Bigram) if it.is_subject => subjects += 1.0,
                _ => {}
            }
        }
        top / whole + 0.5 * (subjects - foreign) >= LEAST_FIT
    }
}

impl Place {
    fn passage_in<'a>(&self, edition: &'a Edition) -> Option<Passage<'a>> {
        edition.passage(&self.lesson.name, self.step, self.side)
    }

    /// A term's entry comes first for a question that's only about that term. An example or a command explains little, and so does an error
    /// that wasn't asked about.
    fn weight(&self, sought: &[(Term, f32)], is_message: bool) -> f32 {
        let is_all_asked = |name: &Vec<Term>| {
            sought.iter().all(|(term, _)| term.kind == Kind::Phrase || has(name, *term))
        };
        if self.lesson.name == MESSAGES {
            if is_message { 1.0 } else { 0.75 }
        } else if self.lesson.steps[self.step].term.is_some() {
            if self.names.iter().any(is_all_asked) { 1.2 } else { 1.0 }
        } else if self.lesson.name == COMMANDS {
            if self.names.iter().any(is_all_asked) { 1.1 } else { 0.6 }
        } else if self.lesson.apart {
            0.8
        } else if self.side > 0 {
            SIDE_FIGURE
        } else {
            1.0
        }
    }
}

/// One of a place's texts.
struct Field {
    text: String,
    weight: f32,
    is_name: bool,
}

fn fields(Passage { lesson, step, above, below }: &Passage, is_start: bool) -> Vec<Field> {
    let mut fields = Vec::new();
    let mut add = |text, weight, is_name| fields.push(Field { text, weight, is_name });
    add(step.title.clone(), if lesson.apart { 3.0 } else { 2.0 }, lesson.apart);
    for question in &step.answers {
        add(question.clone(), 2.0, true);
    }
    if !lesson.apart {
        // a question about the whole lesson leads to its start
        for name in lesson.answers.iter().chain([&lesson.title, &lesson.topic]) {
            add(name.clone(), if is_start { 1.0 } else { 0.5 }, is_start);
        }
    }
    let wrong = step.predict.iter().flat_map(|it| &it.choices).filter(|it| !it.right);
    let mut asides: Vec<_> = wrong.flat_map(|it| [&it.text, &it.after]).collect();
    if let Some(goal) = &step.goal {
        asides.extend(goal.marks.iter().map(|(_, text)| text).chain([&goal.text, &goal.hint]));
    }
    for text in step.paragraphs().chain(step.advice.iter().flat_map(|it| &it.causes)) {
        let weight = if asides.contains(&text) {
            0.5
        } else if below.contains(text) {
            EXPLANATION
        } else if above.contains(text) && (step.predict.is_some() || step.goal.is_some()) {
            SETUP
        } else {
            1.0
        };
        add(plain(text), weight, false);
    }
    fields
}

/// Returns true if a text looks like a program's message or the name of an alert, and not like a person's words.
pub fn is_message(text: &str) -> bool {
    let text = text.trim();
    let is_name = text.starts_with("etcd") && text != "etcd" && !text.contains(' ');
    let has_fields = text.contains(": ") || text.contains(['"', '=']);
    text.is_ascii() && !text.ends_with('?') && (is_name || has_fields)
}

/// Returns an entry of a reference as a result, with its first sentence.
pub fn whole_entry(reference: &Rc<Lesson>, step: usize) -> Found {
    Found::new(reference, step, first_sentence(&reference.steps[step]))
}

/// Returns the wordings of a collection's entries.
pub fn known(messages: &Lesson) -> Known<'_> {
    let patterns = messages
        .steps
        .iter()
        .map(|step| step.advice.iter().flat_map(|it| &it.says).map(String::as_str));
    Known::new(patterns)
}

/// Returns the entries of the known messages within a text.
fn known_messages(edition: &Edition, text: &str) -> Vec<Found> {
    let Some(lesson) = edition.lessons.iter().find(|it| it.name == MESSAGES) else {
        return Vec::new();
    };
    let entry = |step: usize| {
        let sentence = quote(&edition.passage(MESSAGES, step, 0)?, &[]);
        Some(Found { is_exact: true, ..Found::new(lesson, step, sentence) })
    };
    known(lesson).entries(text).into_iter().filter_map(entry).collect()
}
