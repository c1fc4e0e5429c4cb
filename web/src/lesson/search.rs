//! Searches the lessons for a question, or for a line pasted from a log.
//!
//! An exact name counts most, then a known message within the text, then a part of a name, then single words. A rare word counts
//! more than one that occurs everywhere, and the words that only form questions don't count.

use super::{Lessons, load};
use crate::{
    loaded,
    msg::Msg,
    present::scrollback::{Block, Found},
    text::Words,
};
use engine::base::order::{gather, sort_by_key};
use engine::base::small::SmallSet;
use engine::lesson::{Lesson, Paragraph, Piece, Step};
use std::{cmp::Reverse, rc::Rc};
use yew::Callback;

/// A lesson, or an entry of a collection, that matches.
#[derive(Clone, PartialEq, Debug)]
pub struct SearchHit {
    pub lesson: Rc<Lesson>,
    pub step: usize,
    /// The sentence that matches best, or else the first.
    pub sentence: String,
}

impl SearchHit {
    /// The title to show in the list.
    pub fn title(&self) -> &str {
        if self.lesson.apart { &self.lesson.steps[self.step].title } else { &self.lesson.title }
    }
}

/// The results, best first.
#[derive(Clone, PartialEq, Debug)]
pub enum Results {
    Found(Vec<SearchHit>),
    /// Nothing matches; these are the closest.
    Close(Vec<SearchHit>),
}

/// The most results that are shown.
const MOST: usize = 8;
/// The number of results if nothing matches.
const CLOSEST: usize = 3;
/// How many words of a long text are looked up.
const WORDS: usize = 200;
/// Words that questions are made of. They aren't searched for.
const ASKING: &str = "a an and any are at be but by can could did do does for from get give had has have how if in into is it \
    its just me mean means my no not of on or our should so some than that the their them then there these they this to \
    was we were what whats when where which who why will with would you your 为什么 什么 怎么 如何 怎样 哪个 吗 呢 的 是 了";

/// A lesson or entry, with its texts in lower case.
struct SearchText<'a> {
    lesson: &'a Rc<Lesson>,
    step: usize,
    /// The title, and the questions and messages that it answers.
    names: Vec<String>,
    words: SmallSet<String>,
}

/// Returns the lessons and entries that match a text.
pub fn search(all: &[Rc<Lesson>], text: &str) -> Results {
    let text = text.trim().trim_end_matches(['?', '？']).to_ascii_lowercase();
    if text.chars().count() < 2 {
        return Results::Found(Vec::new());
    }
    let places: Vec<SearchText> = all.iter().flat_map(places).collect();
    let asked: Vec<String> = words_of(&text).into_iter().take(WORDS).collect();
    // rare words count more
    let worth_of = asked.iter().map(|word| {
        let places = places.iter().filter(|place| place.has(word)).count();
        RARE / (places + 1)
    });
    let asked: Vec<(&String, usize)> = asked.iter().zip(worth_of).collect();
    let mut found: Vec<(usize, &SearchText)> =
        places.iter().map(|place| (place.worth(&text, &asked), place)).collect();
    sort_by_key(&mut found, |(worth, _)| Reverse(*worth));
    let least = (found.first().map_or(0, |(best, _)| best / 8)).max(1);
    let fits: Vec<SearchHit> = (found.iter().take(MOST).take_while(|(worth, _)| *worth >= least))
        .map(|(_, place)| place.found(&asked))
        .collect();
    if !fits.is_empty() {
        return Results::Found(fits);
    }
    let sought = pairs(&text);
    let mut close: Vec<(usize, &SearchText)> =
        places.iter().map(|place| (place.likeness(&sought), place)).collect();
    sort_by_key(&mut close, |(likeness, _)| Reverse(*likeness));
    Results::Close(close.iter().take(CLOSEST).map(|(_, place)| place.found(&asked)).collect())
}

impl Lessons {
    /// Looks up a line that was typed at the prompt. An answer arrives as [`Msg::Found`], in Chinese if the question is.
    pub fn look_up(words: Words, block: Block, question: String, on: &Callback<Msg>) {
        let is_chinese = words.code().starts_with("zh")
            || question.contains(|sign| ('一'..='鿿').contains(&sign));
        let (name, on) = (if is_chinese { "lessons-zh" } else { "lessons-en" }, on.clone());
        wasm_bindgen_futures::spawn_local(async move {
            let all = load::lessons(&loaded::text(name, "md").await.unwrap_or_default());
            if let Some(found) = answer(&all, &question) {
                on.emit(Msg::Found(block, found));
            }
        });
    }
}

/// Returns the one place whose name fits a question best. Nobody asked for a search, so only whole words count: all of the
/// name's, or most of the question's.
fn answer(all: &[Rc<Lesson>], question: &str) -> Option<Found> {
    let mut asked =
        words_of(&question.chars().take(WORDS).collect::<String>().to_ascii_lowercase());
    asked.retain(|word| engine::client::value::node(word).is_err());
    let fit = |name: &String| {
        let named = words_of(name);
        let is_asked = |known: &&String| {
            asked.iter().any(|word| word == *known || word.strip_suffix('s') == Some(known))
        };
        let both = named.iter().filter(is_asked).count();
        let is_whole = both > 0 && (both == named.len() || 2 * both > asked.len());
        if is_whole { 1000 * both / (named.len() + asked.len() - both).max(1) } else { 0 }
    };
    let places: Vec<SearchText> = all.iter().flat_map(places).collect();
    // of two that fit alike, the one with that title wins, then a term, then the first
    let worth = |place: &SearchText| {
        let (best, title) = (place.names.iter().map(fit).max(), place.names.last().map(fit));
        (best, title, place.lesson.steps[place.step].term.is_some())
    };
    let place =
        places.iter().rev().max_by_key(|place| worth(place)).filter(|it| worth(it).0 > Some(0))?;
    let hit = place.found(&asked.iter().map(|word| (word, 1)).collect::<Vec<_>>());
    let first = hit.lesson.steps[hit.step].text.first().filter(|_| hit.lesson.apart);
    let (title, text) = (hit.title().into(), first.map_or(hit.sentence.clone(), plain));
    Some(Found { lesson: hit.lesson, step: hit.step, title, text })
}

/// What a word is worth before it's divided by the number of places that have it, plus one.
const RARE: usize = 240;

/// Returns the places to search: a whole lesson, or each entry of a collection.
fn places(lesson: &Rc<Lesson>) -> Vec<SearchText<'_>> {
    let place = |step, title: &str, answers: &[String], texts: &[Step]| {
        let names: Vec<String> = answers
            .iter()
            .map(String::as_str)
            .chain([title])
            .map(str::to_ascii_lowercase)
            .collect();
        let texts =
            texts.iter().flat_map(|step| &step.text).map(|text| plain(text).to_ascii_lowercase());
        let words = gather(texts.chain(names.iter().cloned()).flat_map(|text| words_of(&text)));
        SearchText { lesson, step, names, words }
    };
    if !lesson.apart {
        return vec![place(0, &lesson.title, &lesson.answers, &lesson.steps)];
    }
    let steps = lesson.steps.iter().enumerate();
    steps
        .map(|(at, step)| place(at, &step.title, &step.answers, std::slice::from_ref(step)))
        .collect()
}

impl SearchText<'_> {
    fn has(&self, word: &str) -> bool {
        self.words.iter().any(|known| alike(known, word))
    }

    fn worth(&self, text: &str, asked: &[(&String, usize)]) -> usize {
        let of = |name: &String| {
            if name == text {
                return 100_000;
            }
            let within =
                if name.len() > 3 && text.contains(name) { 10_000 + name.len() } else { 0 };
            let begun = if name.contains(text) { 5_000 } else { 0 };
            let named = words_of(name);
            let words =
                asked.iter().filter(|(word, _)| named.iter().any(|known| alike(known, word)));
            within.max(begun) + words.map(|(_, worth)| worth * 2).sum::<usize>()
        };
        let named = self.names.iter().map(of).max().unwrap_or_default();
        named
            + asked.iter().filter(|(word, _)| self.has(word)).map(|(_, worth)| worth).sum::<usize>()
    }

    /// How many pairs of letters a name and the text have in common, in thousandths.
    fn likeness(&self, sought: &SmallSet<(char, char)>) -> usize {
        let of = |name: &String| {
            let known = pairs(name);
            2000 * known.iter().filter(|pair| sought.contains(*pair)).count()
                / (known.len() + sought.len()).max(1)
        };
        self.names.iter().map(of).max().unwrap_or_default()
    }

    fn found(&self, asked: &[(&String, usize)]) -> SearchHit {
        let steps = match self.lesson.apart {
            true => &self.lesson.steps[self.step..=self.step],
            false => &self.lesson.steps[..],
        };
        let texts = steps.iter().flat_map(|step| &step.text).map(plain);
        let sentences: Vec<String> = texts.flat_map(|text| sentences(&text)).collect();
        let worth = |sentence: &&String| {
            let known = words_of(&sentence.to_ascii_lowercase());
            let fits =
                asked.iter().filter(|(word, _)| known.iter().any(|known| alike(known, word)));
            fits.map(|(_, worth)| worth).sum::<usize>()
        };
        // the first of the best sentences
        let best = sentences.iter().rev().max_by_key(worth);
        let (lesson, step) = (self.lesson.clone(), self.step);
        SearchHit { lesson, step, sentence: best.cloned().unwrap_or_default() }
    }
}

/// Returns true if the words are the same or one begins with the other, such as `elect` and `election`.
fn alike(known: &str, sought: &str) -> bool {
    known == sought
        || (sought.chars().count() >= 3 && known.starts_with(sought))
        || (known.chars().count() >= 5 && sought.starts_with(known))
}

/// Returns the words to search for. Chinese has no spaces, so each pair of characters counts as a word.
fn words_of(text: &str) -> SmallSet<String> {
    let mut words = SmallSet::new();
    let latin = text.split(|sign: char| !sign.is_ascii_alphanumeric());
    words.extend(latin.filter(|word| word.len() > 1).map(str::to_string));
    for word in text.split(|sign: char| sign.is_ascii() || !sign.is_alphanumeric()) {
        words
            .extend(word.chars().zip(word.chars().skip(1)).map(|(a, b)| String::from_iter([a, b])));
    }
    words.retain(|word| !ASKING.split_whitespace().any(|asking| asking == word));
    words
}

fn pairs(text: &str) -> SmallSet<(char, char)> {
    gather(text.chars().zip(text.chars().skip(1)))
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

/// Returns the entry that explains a term.
pub fn term(all: &[Rc<Lesson>], term: &str) -> Option<(Rc<Lesson>, usize)> {
    all.iter().find_map(|lesson| {
        let of = |step: &Step| step.term.as_deref() == Some(term);
        Some((lesson.clone(), lesson.steps.iter().position(of)?))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use engine::lesson::read::read;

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
        match search(&all(), text) {
            Results::Found(found) => found,
            Results::Close(_) => Vec::new(),
        }
    }

    fn titles(text: &str) -> Vec<String> {
        found(text).iter().map(|found| found.title().to_string()).collect()
    }

    #[test]
    fn a_line_of_a_log_leads_to_what_explains_it() {
        let line = r#"{"level":"warn","msg":"Found conflict at index 9 [existing term: 2]"}"#;
        assert_eq!(titles(line)[0], "Why was my write taken back?");
        assert_eq!(titles("Error: context deadline exceeded")[0], "deadline exceeded");
        assert_eq!(titles("lead"), ["no leader"]);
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

    #[test]
    fn what_fits_nothing_leads_to_the_closest() {
        let Results::Close(close) = search(&all(), "dedlin excedd") else {
            panic!("something fits")
        };
        assert_eq!(close[0].title(), "deadline exceeded");
    }

    /// Returns the title of the prompt's answer, from the lessons that come with the page.
    fn answered(language: &str, question: &str) -> String {
        let folder = format!("{}/../static/lessons/{language}", env!("CARGO_MANIFEST_DIR"));
        let mut paths: Vec<_> =
            std::fs::read_dir(folder).expect("the lessons").flatten().map(|it| it.path()).collect();
        paths.sort();
        let text = |path| std::fs::read_to_string(path).expect("a lesson");
        let all: Vec<_> =
            paths.iter().map(|path| Rc::new(read("any", &text(path)).expect("a lesson"))).collect();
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
            ("zh", "quorum", "法定人数（quorum）"),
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
