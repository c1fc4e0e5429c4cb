//! Searches the lessons for a question, or for a line pasted from a log.
//!
//! A known message within the text comes first, then the places that have enough of its words. Only whole words count, a rare one
//! more than a common one, and one in a name more than one in a text. If no place has enough of them, there's no result.

use super::table;
use crate::{
    browser,
    state::{
        lab::scrollback::{Block, Found},
        msg::Msg,
    },
    text::Words,
};
use engine::lab::lesson::{Lesson, Paragraph, Piece, Step};
use std::{cmp::Reverse, collections::BTreeSet, rc::Rc, sync::LazyLock};
use yew::Callback;

/// A lesson, or an entry of a collection, that matches.
#[derive(Clone, PartialEq, Debug)]
pub struct SearchHit {
    pub lesson: Rc<Lesson>,
    pub step: usize,
    /// The sentence that matches best, or else the first.
    pub sentence: String,
    /// The text has this entry's message.
    pub is_exact: bool,
}

impl SearchHit {
    /// The title to show in the list.
    pub fn title(&self) -> &str {
        if self.lesson.apart { &self.lesson.steps[self.step].title } else { &self.lesson.title }
    }
}

/// The most results that are shown.
const MOST: usize = 8;
/// How many words of a long text are looked up.
const WORDS: usize = 200;
/// Words that questions are made of. They aren't searched for.
const ASKING: &str = "a an and any are at be but by can could did do does for from get give had has have how i if in into is it \
    its just me mean means my no not of on or our should so some than that the their them then there these they this to \
    was we were what whats when where which who why will with would you your 为什么 什么 怎么 如何 怎样 哪个 吗 呢 的 是 了";

/// A lesson or entry, with its texts in lower case.
struct SearchText<'a> {
    lesson: &'a Rc<Lesson>,
    step: usize,
    /// The title, and the questions and messages that it answers.
    names: Vec<String>,
    words: BTreeSet<String>,
}

/// Returns the lessons and entries that match a text, the best one first.
pub fn search(all: &[Rc<Lesson>], text: &str) -> Vec<SearchHit> {
    let places: Vec<SearchText> = all.iter().flat_map(places).collect();
    let messages = all.iter().find(|lesson| lesson.name == table::MESSAGES);
    let exact = messages.map(|it| table::known(it).entries(text)).unwrap_or_default();
    let exact = exact.iter().filter_map(|at| {
        places.iter().find(|place| place.lesson.name == table::MESSAGES && place.step == *at)
    });
    let mut hits: Vec<SearchHit> =
        exact.map(|it| SearchHit { is_exact: true, ..it.found(&[]) }).collect();
    let text = text.trim().trim_end_matches(['?', '？']).to_ascii_lowercase();
    let words = words_of(&text);
    let terms = words.iter().take(WORDS).filter_map(|word| {
        let count = places.iter().filter(|place| place.has(word)).count();
        // IDs and times say nothing, and neither do most pairs of Chinese characters
        let is_noise = count == 0 && word.contains(|sign: char| !sign.is_ascii_alphabetic());
        (!is_noise).then(|| (word, 1 + (places.len() / count.max(1)).max(1).ilog2() as usize))
    });
    let terms: Vec<(&String, usize)> = terms.collect();
    let whole: usize = terms.iter().map(|(_, worth)| worth).sum();
    // a question has the asker's own words, but an error has to be known almost completely
    let is_question = text.split(' ').next().is_some_and(is_asking) || !text.is_ascii();
    let least = (whole * if is_question { 60 } else { 100 }).max(1);
    let mut found: Vec<(usize, &SearchText)> =
        places.iter().map(|it| (it.worth(&text, &terms), it)).collect();
    found.sort_by_key(|(worth, _)| Reverse(*worth));
    for (_, place) in found.iter().take_while(|(worth, _)| *worth >= least).take(MOST) {
        if !hits.iter().any(|hit| Rc::ptr_eq(&hit.lesson, place.lesson) && hit.step == place.step) {
            hits.push(place.found(&terms));
        }
    }
    hits.truncate(MOST);
    hits
}

/// Looks up a line that was typed at the prompt. An answer arrives as [`Msg::Found`], in Chinese if the question is.
pub fn look_up(words: Words, block: Block, question: String, on: &Callback<Msg>) {
    let is_chinese = question.contains(|sign| ('一'..='鿿').contains(&sign));
    let on = on.clone();
    wasm_bindgen_futures::spawn_local(async move {
        let all = browser::lessons(if is_chinese { "zh" } else { words.code() }).await;
        if let Some(found) = answer(&all.map(|it| it.lessons).unwrap_or_default(), &question) {
            on.emit(Msg::Found(block, found));
        }
    });
}

/// Returns the one place whose name fits a question best. Nobody asked for a search, so only whole words count: all of the
/// name's, or most of the question's.
fn answer(all: &[Rc<Lesson>], question: &str) -> Option<Found> {
    let mut terms =
        words_of(&question.chars().take(WORDS).collect::<String>().to_ascii_lowercase());
    terms.retain(|word| engine::etcd::etcdctl::parse::value::node(word).is_err());
    let fit = |name: &String| {
        let named = words_of(name);
        let is_term = |known: &&String| {
            terms.iter().any(|word| word == *known || word.strip_suffix('s') == Some(known))
        };
        let both = named.iter().filter(is_term).count();
        let is_whole = both > 0 && (both == named.len() || 2 * both > terms.len());
        if is_whole { 1000 * both / (named.len() + terms.len() - both).max(1) } else { 0 }
    };
    let places: Vec<SearchText> = all.iter().flat_map(places).collect();
    // of two that fit alike, the one with that title wins, then a term, then the first
    let worth = |place: &SearchText| {
        let (best, title) = (place.names.iter().map(fit).max(), place.names.last().map(fit));
        (best, title, place.lesson.steps[place.step].term.is_some())
    };
    let place =
        places.iter().rev().max_by_key(|place| worth(place)).filter(|it| worth(it).0 > Some(0))?;
    let hit = place.found(&terms.iter().map(|word| (word, 1)).collect::<Vec<_>>());
    let first = hit.lesson.steps[hit.step].text.first().filter(|_| hit.lesson.apart);
    let (title, text) = (hit.title().into(), first.map_or(hit.sentence.clone(), plain));
    Some(Found { lesson: hit.lesson, step: hit.step, title, text })
}

/// Returns the places to search: a whole lesson, or each entry of a collection.
fn places(lesson: &Rc<Lesson>) -> Vec<SearchText<'_>> {
    let place = |step, title: &str, answers: &[String], texts: &[Step]| {
        let names: Vec<String> = answers
            .iter()
            .chain(texts.iter().filter(|_| !lesson.apart).flat_map(|step| &step.answers))
            .map(String::as_str)
            .chain([title])
            .map(str::to_ascii_lowercase)
            .collect();
        let texts =
            texts.iter().flat_map(|step| &step.text).map(|text| plain(text).to_ascii_lowercase());
        let words = texts.chain(names.iter().cloned()).flat_map(|text| words_of(&text)).collect();
        SearchText { lesson, step, names, words }
    };
    if !lesson.apart {
        return vec![place(0, &lesson.title, &lesson.answers, &lesson.steps)];
    }
    let steps = lesson.steps.iter().enumerate().filter(|_| lesson.is_collection());
    steps
        .map(|(at, step)| place(at, &step.title, &step.answers, std::slice::from_ref(step)))
        .collect()
}

impl SearchText<'_> {
    fn has(&self, word: &str) -> bool {
        self.words.iter().any(|known| alike(known, word))
    }

    /// Returns 100 times the worth of the words in the text, and as much again for those in the best name. The words of a long text
    /// only count in full if they're in the same paragraph.
    fn worth(&self, text: &str, terms: &[(&String, usize)]) -> usize {
        let sum = |words: &BTreeSet<String>| -> usize {
            terms
                .iter()
                .filter(|(word, _)| words.iter().any(|known| alike(known, word)))
                .map(|it| it.1)
                .sum()
        };
        let of_name = |name: &String| match name.trim_end_matches(['?', '？']) == text {
            true => 100_000,
            // of two names with the same words, the shorter one fits better
            false => (100 * sum(&words_of(name))).saturating_sub(name.len().min(50)),
        };
        let anywhere = sum(&self.words);
        if anywhere == 0 {
            return 0;
        }
        let steps = if self.lesson.apart { &[][..] } else { &self.lesson.steps };
        let paragraphs = steps
            .iter()
            .flat_map(|step| &step.text)
            .map(|it| sum(&words_of(&plain(it).to_ascii_lowercase())));
        let names = self.names.iter().map(|name| sum(&words_of(name)));
        let near =
            if self.lesson.apart { anywhere } else { paragraphs.chain(names).max().unwrap_or(0) };
        50 * (anywhere + near) + self.names.iter().map(of_name).max().unwrap_or(0)
    }

    /// Returns the hit with the step that fits best: one that's listed as the answer, or else the one with the best sentence.
    fn found(&self, terms: &[(&String, usize)]) -> SearchHit {
        let worth = |text: &String| {
            let known = words_of(&text.to_ascii_lowercase());
            let fits =
                terms.iter().filter(|(word, _)| known.iter().any(|known| alike(known, word)));
            fits.map(|(_, worth)| worth).sum::<usize>()
        };
        let (lesson, mut best) = (self.lesson.clone(), None);
        let mut hit =
            SearchHit { lesson, step: self.step, sentence: String::new(), is_exact: false };
        // a question about the whole lesson leads to its start
        let of_lesson = self.lesson.answers.iter().chain([&self.lesson.title]).map(worth).max();
        for (at, step) in self.lesson.steps.iter().enumerate() {
            let named = step.answers.iter().map(worth).max().max(of_lesson.filter(|_| at == 0));
            let texts = step.text.iter().filter(|_| !self.lesson.apart || at == self.step);
            for sentence in texts.flat_map(|text| sentences(&plain(text))) {
                let own = worth(&sentence);
                let fit = Some((
                    named.unwrap_or(0).max(own),
                    step.answers.iter().map(worth).max().unwrap_or(0),
                    own,
                ));
                if fit > best {
                    (best, hit.step, hit.sentence) = (fit, at, sentence);
                }
            }
        }
        hit
    }
}

/// Returns true for forms of the same word, such as `elected` and `election`.
fn alike(known: &str, sought: &str) -> bool {
    // each search asks this for every word of the course
    if known.as_bytes().first() != sought.as_bytes().first() {
        return false;
    }
    let common = known.bytes().zip(sought.bytes()).take_while(|(a, b)| a == b).count();
    let is_ending = |word: &str| word.get(common..).is_some_and(|it| ENDINGS.contains(&it));
    known == sought || (common >= 3 && is_ending(known) && is_ending(sought))
}

const ENDINGS: [&str; 10] = ["", "s", "e", "es", "d", "ed", "ing", "ion", "ions", "on"];

fn is_asking(word: &str) -> bool {
    static SORTED: LazyLock<Vec<&str>> = LazyLock::new(|| {
        let mut words: Vec<&str> = ASKING.split(' ').collect();
        words.sort_by_key(|word| *word);
        words
    });
    SORTED.binary_search(&word).is_ok()
}

/// Returns the words to search for. Chinese has no spaces, so each pair of characters counts as a word.
fn words_of(text: &str) -> BTreeSet<String> {
    let mut words = BTreeSet::new();
    let latin = text.split(|sign: char| !sign.is_ascii_alphanumeric());
    words.extend(latin.filter(|word| word.len() > 1).map(str::to_string));
    for word in text.split(|sign: char| sign.is_ascii() || !sign.is_alphanumeric()) {
        words
            .extend(word.chars().zip(word.chars().skip(1)).map(|(a, b)| String::from_iter([a, b])));
    }
    words.retain(|word| !is_asking(word));
    words
}

fn plain(text: &Paragraph) -> String {
    text.iter().map(Piece::text).collect()
}

fn sentences(text: &str) -> Vec<String> {
    let mut sentences = vec![String::new()];
    let mut signs = text.chars().peekable();
    while let Some(sign) = signs.next() {
        if let Some(last) = sentences.last_mut() {
            last.push(sign);
        }
        let ends = match sign {
            '。' | '？' | '！' => true,
            '.' | '?' | '!' => signs.next_if_eq(&' ').is_some(),
            _ => false,
        };
        if ends {
            sentences.push(String::new());
        }
    }
    sentences.retain(|sentence| !sentence.trim().is_empty());
    sentences
}

/// Returns the first sentence of an entry.
pub fn first_sentence(step: &Step) -> String {
    let first = step.text.first().map(|text| sentences(&plain(text)));
    first.and_then(|sentences| sentences.into_iter().next()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::library::term;
    use engine::lab::lesson::read::read;

    fn all() -> Vec<Rc<Lesson>> {
        let one = "---\ntitle: Why was my write taken back?\nminutes: 5\nanswers: found conflict at index | lost write\n\
            cluster: 3\n---\n## A\nText\n";
        let many = "---\ntitle: Messages\nminutes: 1\ncluster: 3\napart: yes\n---\n## deadline exceeded\n\
            answers: context deadline exceeded\nThe client stopped waiting. The write may still happen.\n\
            ## no leader\nterm: leader\nanswers: etcdserver: no leader\nText\n";
        let lesson = |name, text| Rc::new(read(name, text).expect("it is a lesson"));
        vec![lesson("one", one), lesson("many", many)]
    }

    fn found(text: &str) -> Vec<SearchHit> {
        search(&all(), text)
    }

    fn titles(text: &str) -> Vec<String> {
        found(text).iter().map(|found| found.title().to_string()).collect()
    }

    #[test]
    fn whole_words_lead_to_the_place_that_has_them() {
        assert_eq!(titles("Found conflict at index 9")[0], "Why was my write taken back?");
        assert_eq!(titles("Error: context deadline exceeded")[0], "deadline exceeded");
        assert_eq!(titles("leaders"), ["no leader"]);
        assert!(titles("lead").is_empty() && titles("dedlin excedd").is_empty());
        assert_eq!(titles("taken")[0], "Why was my write taken back?");
        assert!(titles("").is_empty() && titles("x").is_empty() && titles("zebra").is_empty());
    }

    #[test]
    fn the_words_of_a_question_find_nothing_by_themselves() {
        assert!(titles("why is it what").is_empty());
        assert_eq!(titles("why is the deadline exceeded?"), ["deadline exceeded"]);
    }

    #[test]
    fn the_sentence_that_answers_is_shown() {
        assert_eq!(found("may my write still happen")[0].sentence, "The write may still happen.");
        assert_eq!(found("deadline exceeded")[0].sentence, "The client stopped waiting.");
    }

    /// Returns the title of the prompt's answer, from the lessons that come with the page.
    fn answered(language: &str, question: &str) -> String {
        let all = crate::views::lesson::search_tests::shipped(language);
        answer(&all, question).map(|found| found.title).unwrap_or_default()
    }

    #[test]
    fn the_prompt_answers_if_a_whole_word_matches() {
        for (language, question, title) in [
            ("en", "what is a WAL?", "write-ahead log (WAL)"),
            ("en", "why is n3 the leader?", "leader"),
            ("en", "what's a quorum", "quorum"),
            ("en", "what are tombstones?", "tombstone"),
            ("en", "How do I back up etcd?", "backup"),
            ("en", "what is etcd?", "etcd"),
            ("zh", "谁是领导者", "领导者（Leader）"),
            ("zh", "什么是WAL？", "预写日志（WAL）"),
            ("zh", "quorum", "多数派（quorum）"),
            ("en", "quor", ""),
            ("en", "frobnicate", ""),
            ("en", "make me a sandwich", ""),
            ("en", "what is it?", ""),
            ("zh", "今天天气好吗", ""),
        ] {
            assert_eq!(answered(language, question), title, "{question}");
        }
    }

    #[test]
    fn a_term_has_its_place() {
        assert_eq!(term(&all(), "leader").map(|(_, step)| step), Some(1));
        assert!(term(&all(), "king").is_none());
    }
}
