//! Tells a question, or a symptom in a person's own words, from a command. The prompt looks those up and doesn't run them.
//!
//! Many questions begin with a command's name, and almost any word is a valid key. So the better a line works as a command, the
//! more it has to read like a sentence.

use super::scrollback::Block;
use engine::{
    lab::script::{self, Command, ParseError, syntax::parse::LINE_MAX},
    sim::World,
};
use shell::{lookalike::Lookalike, pasted, wanted};

/// A typed line that the page looks up in the lessons.
pub struct Question {
    pub block: Block,
    pub text: String,
    /// True if the line was refused as a command. Its error is enough if the lessons have nothing to add.
    pub has_error: bool,
}

const OPENERS: &str = "what what's whats why how who when where which is are was can could do does did should will would explain";
/// Words that make the word before them the subject of a sentence.
const PREDICATES: &str = "is are was were has does did can cannot will keeps seems takes returns fails failed hangs stops \
    stopped shows says lost misses missed timed times never always not vs";
/// Other words that sentences have and commands don't.
const PROSE: &str = "i me my our we the it no too very after but and or why what how";
/// Words that are only programs if a path follows.
const PROGRAMS_OF_FILES: &str = "find stat less more code ed edit view";
const CHINESE_ASKING: &str =
    "什么 怎么 怎样 如何 为何 啥 吗 呢 哪 多少 多久 区别 原理 是不是 会不会 能不能 有没有 还是";
const CHINESE_COMPLAINING: &str =
    "不到 不了 不动 不上 不进 不出 不生效 没有 没反应 一直 总是 很慢 太慢 卡住 ，";

pub fn is_chinese(sign: char) -> bool {
    ('一'..='鿿').contains(&sign)
}

/// Returns true if a typed text is a person's own words, and no command.
pub fn is_question(world: &World, text: &str) -> bool {
    if text.len() > LINE_MAX || text.trim().contains('\n') {
        return false;
    }
    let text = pasted::clean(text).text;
    let text = text.trim();
    let typed: Vec<&str> = text.split_whitespace().collect();
    let lower = text.to_ascii_lowercase().replace('’', "'");
    let line = Line { text: &lower, words: lower.split_whitespace().collect() };
    let Some(first) = typed.first() else { return false };
    if first.starts_with(['#', '(', '{', '[', '$', '/', '.']) || first.contains('=') {
        return false;
    }
    let deciding = if is_among(PROGRAMS_OF_FILES, first) { &typed[..] } else { &typed[..1] };
    let is_program = wanted::is_wanted(deciding, true) && !first.contains(is_chinese);
    if is_program {
        // without flags or a `;`, these have no use for more words
        let takes_no_words = is_among("etcd if for while until", first);
        let is_sentence = line.outweighs_command() || takes_no_words && line.is_plain_phrase();
        return !line.has_syntax() && !line.hands_on() && is_sentence;
    }
    // many of etcd's messages have a `;`, but no command on either side of it
    if let Some((before, after)) = text.split_once("; ")
        && !after.contains(';')
        && [before, after].iter().all(|part| is_no_command(world, part))
    {
        return is_question(world, before);
    }
    match script::parse_in(world, text) {
        Ok(None) => false,
        Ok(Some(Command::Usage(_) | Command::About(_))) => line.outweighs_mistake(),
        Ok(Some(_)) => line.outweighs_command(),
        Err(mistake) => is_sentence(&line, first, &mistake),
    }
}

fn is_no_command(world: &World, text: &str) -> bool {
    let first: Vec<&str> = text.split_whitespace().take(1).collect();
    !wanted::is_wanted(&first, true)
        && !matches!(script::parse_in(world, text), Ok(Some(command)) if !matches!(command, Command::Usage(_)))
}

/// Judges a line that doesn't parse.
fn is_sentence(line: &Line, first: &str, mistake: &ParseError) -> bool {
    // a client or a member in front of a command
    if first.ends_with(':') && first.trim_start_matches(['c', 'n']).starts_with(char::is_numeric) {
        return false;
    }
    // the line's own mistake may be an apostrophe, which says nothing about its first word
    let alone = script::parse(&first.replace(['\'', '"', '`', ';', ':'], "")).err();
    // help also lists the commands of later releases
    let is_listed = script::help::entries().any(|it| it.name.split(' ').next() == Some(first));
    let unknown = alone.filter(|it| !is_listed && it.message.starts_with("unknown command"));
    if line.opens_question() && (unknown.is_some() || !line.has_syntax() || line.has_mark()) {
        return true;
    }
    let Some(unknown) = unknown else {
        // Chinese keys make a line look like a sentence, and a search would hide its mistake
        return line.outweighs_mistake() && (line.has_mark() || !marks_lookalike(mistake));
    };
    if mistake.instead().is_some() && !first.contains(is_chinese) && line.words.len() > 1 {
        let is_long = line.words.len() > 3 || is_among("i my our we the it", line.words[0]);
        let has_key_and_value = line.words.len() == 3 && !line.has_mark();
        return line.has_predicate()
            || !has_key_and_value && line.asks_in_chinese() && line.words[1].contains(is_chinese)
            || is_long && line.outweighs_mistake();
    }
    if line.has_mark() {
        return true;
    }
    if line.text.contains([';', '|', '&', '$', '<', '>']) || line.words.get(1) == Some(&"=") {
        return false;
    }
    let is_typo = unknown.remedy.starts_with("did you mean");
    let is_message = first.ends_with(':') && line.words.len() > 1;
    is_message
        || line.text.contains(is_chinese)
        || line.is_prose()
        || line.is_plain_phrase() && (!is_typo || line.words.len() > 3)
}

fn marks_lookalike(mistake: &ParseError) -> bool {
    mistake.line.split_at_checked(mistake.span.start).is_some_and(|(before, rest)| {
        Lookalike::at(before.rsplit(' ').next().unwrap_or_default(), rest).is_some()
    })
}

fn is_among(list: &str, word: &str) -> bool {
    list.split(' ').any(|it| it == word.trim_end_matches([',', '.', '?']))
}

/// A typed line in lower case. It has at least one word.
struct Line<'a> {
    text: &'a str,
    words: Vec<&'a str>,
}

impl Line<'_> {
    fn has_any(&self, list: &str) -> bool {
        list.split(' ').any(|it| self.text.contains(it))
    }

    fn has_mark(&self) -> bool {
        self.text.ends_with(['?', '？']) && self.text.contains(char::is_alphabetic)
    }

    /// Returns true for quotes, flags and the shell's signs. An apostrophe is no quote, and a question may be about a flag.
    fn has_syntax(&self) -> bool {
        self.has_any("\" ; | & $ < > ` \\ # =")
            || self.text.contains(" '")
            || self.text.contains(" -") && !self.text.ends_with('？')
    }

    /// Returns true if the last words belong to an inner command or are printed, as in `lock job echo who am I?`.
    fn hands_on(&self) -> bool {
        self.words.iter().any(|it| is_among("echo printf etcdctl", it))
            || self.words[0].ends_with(':')
            || self.words.iter().rev().nth(2) == Some(&"put") && self.words[0] != "etcd"
    }

    fn opens_question(&self) -> bool {
        // `why n9` is the lab's command with a wrong member
        let has_subject = self.words.len() > 2 || !self.text.ends_with(char::is_numeric);
        self.words.len() > 1 && has_subject && is_among(OPENERS, self.words[0])
    }

    fn has_predicate(&self) -> bool {
        matches!(self.words[..], [_, verb, _, ..] if is_among(PREDICATES, verb) || verb.ends_with("n't"))
    }

    /// Returns true for several words that don't look like a command's arguments.
    fn is_plain_phrase(&self) -> bool {
        self.words.len() > 1 && !self.has_syntax()
    }

    fn is_prose(&self) -> bool {
        let is_prose =
            |it: &&str| is_among(PROSE, it) || is_among(PREDICATES, it) || it.ends_with("n't");
        self.words.len() > 2 && self.words.iter().any(is_prose)
    }

    fn chinese_signs(&self) -> usize {
        self.text.chars().filter(|sign| is_chinese(*sign)).count()
    }

    fn asks_in_chinese(&self) -> bool {
        let asks = self.has_mark() || self.has_any(CHINESE_ASKING);
        let complains = self.has_any(CHINESE_COMPLAINING) || self.text.ends_with(['了', '。']);
        self.chinese_signs() > 2 && (asks || complains)
    }

    /// Returns true if a line is a sentence although it begins with a command's name.
    fn outweighs_mistake(&self) -> bool {
        // these take any text, so an apostrophe or a wrong word in it is a mistake like any other
        if is_among("put expect odds decided only-if", self.words[0]) && self.words.len() > 2 {
            return self.outweighs_command();
        }
        let is_sentence = self.has_mark() || self.is_prose() || self.chinese_signs() > 1;
        is_sentence && !self.has_syntax()
    }

    /// Returns true if a line is a sentence although it would run.
    fn outweighs_command(&self) -> bool {
        let [verb, second, ..] = self.words[..] else { return false };
        if self.has_syntax() || self.hands_on() || is_among("expect odds decided only-if", verb) {
            return false;
        }
        if self.has_predicate() || second.contains(is_chinese) && self.asks_in_chinese() {
            return true;
        }
        // a value may be any sentence
        if verb == "put" {
            return false;
        }
        let is_long = self.words.len() > 3 && !is_among("pause breakpoint run", verb);
        self.has_mark() && (is_long || self.asks_in_chinese()) || is_long && self.is_prose()
    }
}
