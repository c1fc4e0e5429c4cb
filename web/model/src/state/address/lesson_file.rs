//! Reads a teacher's lesson from a file or a pasted text. If it's a demo, this undoes what mail
//! programs and word processors have done to it, and finds what can't be undone.
//!
//! A saved run has a checksum that tells which repair is right. A demo may be changed by hand, so
//! it has none. But the page prints each command in one way only, and that tells nearly as much.

use crate::state::{
    demo::deck::{ANNOUNCES_END, Deck, LAST_LINES, Line, RULE, WAIT, is_blank, title_of},
    ui::notice::Flaw,
};
use engine::{
    base::pasted::{plain, typed},
    lab::{
        lesson::read::BYTES_MAX,
        script::syntax::{parse::parse_for_any, print},
    },
};

/// The line around a head, and what word processors make of it.
const RULES: [&str; 4] = [RULE, "—-", "–-", "—"];
/// A head has its title within this many lines.
const HEAD_MAX: usize = 40;
/// A mail's signature follows this line.
const SIGNATURE: &str = "--";
/// No repair makes a longer text short enough for a lesson.
const DAMAGED_BYTES_MAX: usize = 4 * BYTES_MAX;

/// A lesson's text, as far as it could be repaired.
pub struct LessonFile {
    pub text: String,
    pub flaws: Vec<Flaw>,
}

impl LessonFile {
    pub fn from_text(text: &str) -> LessonFile {
        let Some(mut demo) = DemoText::find(text) else {
            return LessonFile { text: text.into(), flaws: Vec::new() };
        };

        let cut = demo.drop_cut_end();
        let mut flaws = Vec::from_iter(demo.retype_commands());

        let mut text = demo.lines.join("\n");
        let deck = Deck::read(&text);
        flaws.extend(cut.or(deck.as_ref().err().map(|line| Flaw::NotEditable { line: *line })));
        // empty lines keep the line numbers of mistakes right, but there may be no room for them
        if let Ok(deck) = deck
            && text.len() > BYTES_MAX
        {
            text = deck.to_lesson();
        }
        LessonFile { text, flaws }
    }
}

/// Returns true if a text is a demo or contains one.
pub fn is_demo(text: &str) -> bool {
    DemoText::find(text).is_some()
}

/// A demo without the mail around it. Each line still has its number.
struct DemoText {
    lines: Vec<String>,
    /// The index of the first line after the head.
    body: usize,
    /// The last line has no line break, so it may be only a part of one.
    ends_within_line: bool,
}

impl DemoText {
    fn find(text: &str) -> Option<DemoText> {
        if text.len() > DAMAGED_BYTES_MAX {
            return None;
        }
        let text = plain(text);
        let all = Vec::from_iter(text.lines().map(str::trim_end));
        let (first, margin) = (0..all.len()).find_map(|at| Some((at, head_margin(&all[at..])?)))?;

        // a reply may follow the quoted lines
        let last = all.iter().rposition(|line| line.starts_with(margin.trim_end()))?;
        let mut lines = vec![""; first];
        lines.push(RULE);
        lines.extend(all[..=last].iter().skip(first + 1).map(|line| without_margin(line, margin)));
        let body = 1 + (first + 1..lines.len()).find(|at| RULES.contains(&lines[*at].trim()))?;
        lines[body - 1] = RULE;

        let is_fenced = all[..first].iter().any(|line| line.contains("```"));
        let is_other_text = |line: &str| line == SIGNATURE || is_fenced && line.starts_with("```");
        let after_slides = lines.iter().rposition(|it| Line::parse(it).is_some()).unwrap_or(0);
        if let Some(end) =
            (after_slides.max(body)..lines.len()).find(|at| is_other_text(lines[*at]))
        {
            lines.truncate(end);
        }

        let demo = DemoText {
            ends_within_line: lines.len() == all.len() && !text.ends_with('\n'),
            lines: lines.into_iter().map(String::from).collect(),
            body,
        };
        demo.is_from_editor().then_some(demo)
    }

    fn head_has(&self, line: &str) -> bool {
        self.lines[..self.body].iter().any(|it| it.trim() == line)
    }

    /// Returns the lines of each step, with their indexes.
    fn steps(&self) -> Vec<Vec<(usize, &str)>> {
        let lines = self.lines.iter().map(String::as_str).enumerate().skip(self.body);
        let lines = Vec::from_iter(lines.filter(|(_, line)| !is_blank(line)));
        let is_heading = |line: &str| line.starts_with("## ") || "##".starts_with(line);
        lines.chunk_by(|_, (_, next)| !is_heading(next)).map(Vec::from).collect()
    }

    /// Tells a demo from a lesson that was written by hand, even one with timed lines.
    fn is_from_editor(&self) -> bool {
        let steps = self.steps();
        let has = |step: &[(usize, &str)], is_wanted: fn(&Line) -> bool| {
            step.iter().any(|(_, line)| Line::parse(line).as_ref().is_some_and(is_wanted))
        };
        let is_timed = |step| has(step, |line| matches!(line, Line::Timed(_)));
        let is_slide = |step| {
            is_timed(step)
                && has(step, |line| matches!(line, Line::Show(_)))
                && has(step, |line| *line == Line::Plays)
        };
        let is_cut_first_slide = matches!(&steps[..], [only] if is_timed(only) && is_unfinished(only))
            && self.head_has("minutes: 5");

        self.head_has(ANNOUNCES_END)
            || steps.iter().any(|step| is_slide(step))
            || is_cut_first_slide
    }

    /// If the end is missing, removes what's left of the last slide, which could play something
    /// else than it should.
    fn drop_cut_end(&mut self) -> Option<Flaw> {
        let steps = self.steps();
        let last = steps.last().map_or(&[][..], Vec::as_slice);
        let announces_end = self.head_has(ANNOUNCES_END);
        let has_end = self.lines.iter().any(|line| Line::parse(line) == Some(Line::End));
        // a folded slide leads up to another one
        let is_folded = last.iter().any(|(_, line)| Line::parse(line) == Some(Line::Folded));
        if has_end || !(announces_end || is_folded || is_unfinished(last)) {
            return None;
        }

        let end = last.last().map_or(self.body - 1, |(at, _)| *at);
        // whole lines in a file without an end line may be a step that the teacher has added
        if is_unfinished(last) && (announces_end || self.ends_within_line) {
            let plays = last.iter().any(|(_, line)| Line::parse(line) == Some(Line::Plays));
            let first_dropped = if plays { end } else { last[0].0 };
            self.lines.truncate(first_dropped);
        }
        Some(Flaw::Cut { line: end + 1 })
    }

    /// Gives the commands back the quotes and dashes of a keyboard. Returns the first guess.
    fn retype_commands(&mut self) -> Option<Flaw> {
        let mut guess = None;
        for (at, line) in self.lines.iter_mut().enumerate() {
            if at < self.body && line.trim_start().starts_with("cluster") {
                *line = typed_outside_quotes(line);
            } else if let Some(Line::Timed(timed)) = Line::parse(line)
                && let Some(written) = timed.splitn(3, ' ').nth(2)
            {
                let (command, is_certain) = retyped(written);
                *line = format!("{}{command}", &line[..line.len() - written.len()]);
                if !is_certain {
                    guess.get_or_insert(Flaw::Guessed { line: at + 1, command });
                }
            }
        }
        guess
    }
}

/// If these lines begin with a head, returns what a mail program has put before each of them.
fn head_margin<'a>(lines: &[&'a str]) -> Option<&'a str> {
    let before = RULES.iter().find_map(|rule| lines[0].strip_suffix(rule))?;
    let margin = if before.contains(char::is_alphanumeric) { "" } else { before };
    let rest = lines[1..].iter().take(HEAD_MAX).map(|line| without_margin(line, margin));
    let mut head = rest.take_while(|line| !RULES.contains(&line.trim()));
    head.any(|line| title_of(line).is_some()).then_some(margin)
}

fn without_margin<'a>(line: &'a str, margin: &str) -> &'a str {
    let line = line.strip_prefix(margin).or(line.strip_prefix(margin.trim_end())).unwrap_or(line);
    // the teacher's own text may be indented on purpose
    if Line::parse(line.trim_start()).is_some() { line.trim_start() } else { line }
}

/// Returns true if a step begins like a slide, and stops before that is complete.
fn is_unfinished(step: &[(usize, &str)]) -> bool {
    let Some(((_, last), before)) = step.split_last() else { return false };
    let is_part = |whole: &&str| whole.starts_with(last);
    let is_torn = Line::parse(last).is_none();
    let is_start_of_line = last.starts_with("show: ")
        || ["## ", "speaker note: ", "lab: @", WAIT, "show: "]
            .iter()
            .chain(&LAST_LINES)
            .any(is_part);
    if is_torn && !is_start_of_line || before.iter().any(|(_, it)| Line::parse(it).is_none()) {
        return false;
    }

    // a slide names its view after its moments
    let has = |start| step.iter().any(|(_, line)| line.starts_with(start));
    let plays = step.iter().any(|(_, line)| Line::parse(line) == Some(Line::Plays));
    (has("lab: @") || !has("show: ")) && (is_torn || !plays)
}

/// Returns a command as it was before a word processor had it, and false if that's a guess.
fn retyped(command: &str) -> (String, bool) {
    let everywhere = typed(command);
    if everywhere == command || is_as_printed(command) {
        return (command.into(), true);
    }

    // a value may have had curly quotes or long dashes from the start
    let outside = typed_outside_quotes(command);
    let is_certain = outside != command;
    match (is_as_printed(&everywhere), is_as_printed(&outside)) {
        _ if everywhere == outside => (outside, true),
        (true, false) => (everywhere, is_certain),
        (true, true) => (everywhere, false),
        (false, true) => (outside, true),
        (false, false) => (outside, !is_certain),
    }
}

/// Returns true if the page would write a command in exactly this way.
fn is_as_printed(line: &str) -> bool {
    let Ok(Some(command)) = parse_for_any(line) else { return false };
    matches!(&command.actions()[..], [action] if print::action(action) == line)
}

/// Does the same as [`typed`], but leaves the text within quotes as it is.
fn typed_outside_quotes(command: &str) -> String {
    let mut out = String::new();
    let mut open_quote = None;
    for (at, sign) in command.char_indices() {
        let key = typed(sign.encode_utf8(&mut [0; 4]));
        let ends_word = command[at + sign.len_utf8()..].chars().next().is_none_or(|it| it == ' ');
        match open_quote.take() {
            Some(quote) if quote == key && ends_word => out += &key,
            Some(quote) => {
                out.push(sign);
                open_quote = Some(quote);
            }
            // Word also makes the shorter dash of a flag's two hyphens
            None if sign == '–' && out.ends_with(' ') => out += "--",
            None => {
                out += &key;
                open_quote = ["\"", "'"].contains(&key.as_str()).then_some(key);
            }
        }
    }
    out
}
