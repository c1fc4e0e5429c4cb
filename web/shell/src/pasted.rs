//! Removes what gets copied along with commands: prompts, and characters that can't be seen. Quotes and here-documents hold
//! values, so their characters stay as they are and are only named.

use crate::lookalike::{is_invisible, is_special_space, is_zero_width};
use crate::wanted::without_prompt;

/// A pasted text as a person would have typed it.
#[derive(Default)]
pub struct Cleaned {
    pub text: String,
    /// The invisible characters that were removed or became plain spaces.
    pub removed: Vec<char>,
    /// The invisible characters that stay, because they're part of a value.
    pub kept: Vec<char>,
    /// The text's syntax, byte for byte: quoted characters are `_`, and comments, here-documents
    /// and escaped line ends are spaces.
    pub outline: String,
}

/// What is open at the end of a line.
#[derive(Default)]
pub(crate) struct Open {
    /// The quote, with `$` for `$'…'`.
    quote: Option<char>,
    /// The word that ends a here-document.
    document: Option<String>,
    is_continued: bool,
    /// bash prints its second prompt right below the first, which tells it from a redirection.
    prompt_column: Option<usize>,
}

pub fn clean(text: &str) -> Cleaned {
    let (mut cleaned, mut open) = (Cleaned::default(), Open::default());
    for whole in text.split_inclusive('\n') {
        cleaned.add(open.strip_prompt(whole), &mut open);
    }
    cleaned
}

/// Removes the invisible characters from a line that isn't for a shell, and so has no prompt.
pub(crate) fn clean_input(line: &str) -> String {
    let mut cleaned = Cleaned::default();
    cleaned.add(line, &mut Open::default());
    cleaned.text
}

/// Returns true if a line begins with a shell's first prompt.
pub(crate) fn has_prompt(line: &str) -> bool {
    Open::default().strip_prompt(line) != line
}

impl Open {
    /// Returns true if the next line belongs to the same command.
    pub(crate) fn continues(&self) -> bool {
        self.quote.is_some() || self.document.is_some() || self.is_continued
    }

    /// Returns the next line without its first or second prompt.
    pub(crate) fn strip_prompt<'a>(&mut self, whole: &'a str) -> &'a str {
        // a prompt can have invisible characters too, and it can only be at the start
        let head = whole.chars().take(HEAD_MAX).filter(|c| !is_zero_width(*c));
        let head: String = head.map(|c| if is_special_space(c) { ' ' } else { c }).collect();
        let bare = head.trim_start_matches([' ', '\t']);
        let column = head.len() - bare.len();
        let rest = match bare.strip_prefix('>').filter(|_| self.prompt_column == Some(column)) {
            Some(rest) if rest.trim().is_empty() || rest.starts_with(' ') => {
                rest.strip_prefix(' ').unwrap_or(rest)
            }
            _ if !self.continues() => {
                let rest = if bare.trim_end() == "$" { &bare[1..] } else { without_prompt(bare) };
                self.prompt_column = (rest != bare).then_some(column);
                if rest == bare { &head } else { rest }
            }
            _ => &head,
        };

        let mut line = whole;
        for _ in head[..head.len() - rest.len()].chars() {
            let mut signs = line.trim_start_matches(is_zero_width).chars();
            signs.next();
            line = signs.as_str();
        }
        line
    }
}

/// A prompt ends within this many characters.
const HEAD_MAX: usize = 200;

impl Cleaned {
    pub(crate) fn add(&mut self, line: &str, open: &mut Open) {
        let is_document = open.document.is_some();
        open.document.take_if(|end| line.trim() == end);
        let (mut before, mut is_escaped, mut is_comment) = (' ', false, false);
        let (start, mut document_at) = (self.text.len(), None);
        for (at, mut c) in line.char_indices() {
            if is_special_space(c) || is_invisible(&line[..at], &line[at..]) {
                let stays = is_document || open.quote.is_some();
                let named = if stays { &mut self.kept } else { &mut self.removed };
                if !named.contains(&c) && !is_comment {
                    named.push(c);
                }
                match (stays, is_special_space(c)) {
                    (true, _) => {}
                    (false, true) => c = ' ',
                    (false, false) => continue,
                }
            }
            self.text.push(c);
            if c == '\r' || c == '\n' || is_document || is_comment {
                let ends_command = c == '\n' && !is_escaped && open.quote.is_none();
                self.fill_outline(if ends_command { c } else { ' ' });
                continue;
            }
            let is_quoted = is_escaped || open.quote.is_some() || !c.is_ascii();
            match (open.quote, c) {
                _ if std::mem::take(&mut is_escaped) => {}
                (None | Some('"' | '$'), '\\') => is_escaped = true,
                (None, '\'') if before == '$' => open.quote = Some('$'),
                (None, '\'' | '"') => open.quote = Some(c),
                (Some('\'' | '$'), '\'') | (Some('"'), '"') => open.quote = None,
                (None, '#') => is_comment = matches!(before, ' ' | '\t' | ';'),
                (None, '<') if before == '<' => {
                    let is_word = self.text[start..].ends_with("<<<");
                    document_at = (!is_word).then_some(self.text.len());
                }
                _ => {}
            }
            self.fill_outline(match c {
                _ if is_quoted => '_',
                _ if is_comment || is_escaped => ' ',
                _ => c,
            });
            before = c;
        }
        open.is_continued = is_escaped;
        if let Some(at) = document_at {
            let word = self.text[at..].trim_start_matches(['-', ' ', '\'', '"', '\\']);
            let end = word.split(|c: char| c.is_whitespace() || "'\";|&<>)".contains(c)).next();
            open.document = end.filter(|end| !end.is_empty()).map(String::from);
        }
    }

    /// Makes the outline as long as the text.
    fn fill_outline(&mut self, sign: char) {
        self.outline.extend(std::iter::repeat_n(sign, self.text.len() - self.outline.len()));
    }
}
