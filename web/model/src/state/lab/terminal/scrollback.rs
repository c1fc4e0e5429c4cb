//! The lines that the terminals show above their prompts, oldest first and at most [`LINES_MAX`].
//! An answer goes into the block of its command, however many commands are running.

pub use super::typed::Awaited;
use crate::stable_sort::Order;
use engine::{
    base::{MachineId, Text},
    etcd::etcdctl::Stream,
    lab::{lesson::Lesson, script::hint::Hint},
};
pub use shell::txn::TxnPart;
use std::{ops::Range, rc::Rc};

/// The kind of a line, which decides how the line looks and how it is read out.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum LineKind {
    /// The visitor typed this command. `mistake` is the range of bytes that couldn't be understood,
    /// if there is one.
    Command { mistake: Option<Range<usize>> },
    /// The command that the visitor's click stands for.
    Echo,
    /// An answer.
    Output,
    /// A refusal.
    Error,
    /// What etcdctl printed, by stream, and its exit code.
    Printed { parts: Vec<(Stream, Text)>, exit: u8 },
    /// A member answered from its own store, which is behind.
    Stale { member: MachineId, revision: i64, newest: i64 },
    /// A hint from the page about something that etcdctl doesn't say. The line has no text either.
    Hint(Hint),
    /// The command that the visitor probably meant. A click runs it.
    Instead,
    /// The ways to the lessons on Kubernetes. The line has no text.
    KubernetesLessons,
    /// What the lessons say about a question or an unknown word, or `None` if they didn't load. The line has no text.
    Found(Option<Vec<Found>>),
}

pub const KUBERNETES_LESSONS: [&str; 2] = ["31-kubectl-apply", "32-etcd-is-down"];

/// A lesson's figure or a collection's entry, with the sentence that answers a question.
#[derive(Clone, Debug)]
pub struct Found {
    pub lesson: Rc<Lesson>,
    pub step: usize,
    /// The number of the step's side figure, or 0.
    pub side: usize,
    /// The side figure's heading, or else the step's.
    pub title: String,
    pub sentence: String,
    /// True if the question has this entry's message in it.
    pub is_exact: bool,
}

impl Found {
    pub fn new(lesson: &Rc<Lesson>, step: usize, sentence: String) -> Found {
        let title = lesson.steps[step].title.clone();
        Found { lesson: lesson.clone(), step, side: 0, title, sentence, is_exact: false }
    }
}

impl PartialEq for Found {
    fn eq(&self, other: &Found) -> bool {
        Rc::ptr_eq(&self.lesson, &other.lesson)
            && (self.step, self.side) == (other.step, other.side)
    }
}
impl Eq for Found {}

/// Identifies one of the terminals, which are side by side.
pub type TerminalId = u32;

/// The terminal that is always there. Clicks are echoed in it.
pub const FIRST: TerminalId = 0;

/// The most terminals at a time. More would be too small to read.
pub const TERMINALS_MAX: usize = 4;

/// Identifies a command together with everything that it prints.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Block {
    pub terminal: TerminalId,
    /// The ID of the line with the command.
    pub line: u64,
}

/// One line, or several that arrived together.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Line {
    /// IDs ascend and are never reused.
    pub id: u64,
    /// The block of the command that the line belongs to.
    pub block: Block,
    pub kind: LineKind,
    /// The text, without a newline at its end.
    pub text: Text,
    /// The moment that the line belongs to.
    pub moment: Option<u32>,
    /// The line is a command, and that moment is its action.
    pub is_action: bool,
    /// The path of the command's request can be shown.
    pub has_path: bool,
    /// The line never happened, because the visitor changed the past before it.
    pub dropped: bool,
}

impl Line {
    fn is_answer(&self) -> bool {
        !matches!(self.kind, LineKind::Command { .. } | LineKind::Echo)
    }
}

/// An answer that a terminal waits for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Owed {
    /// The block that the answer will be in.
    pub block: Block,
    /// The member that has to answer, if the request was sent to one.
    pub member: Option<MachineId>,
    /// When the client gives up: after this much virtual time, and after this much real time if that differs.
    pub left: Option<(String, Option<String>)>,
    /// For a load: how many requests were sent so far, and how many there will be.
    pub load: Option<(u64, u64)>,
    /// The command doesn't end by itself. The visitor has to end it.
    pub keeps_running: bool,
    /// For a lock or an election: whether the client has won it.
    pub has_turn: Option<bool>,
    /// For a command that reads from the terminal: what the next line is.
    pub reads: Option<Awaited>,
    /// Commands that were typed after this one. They start when it's over.
    pub then: Vec<String>,
}

/// All lines. Clones share them.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Scrollback {
    lines: Rc<Vec<Rc<Line>>>,
    next: u64,
    /// The ID of the first line about the current cluster.
    first_of_cluster: u64,
    /// The ID of the first line of the current batch: the commands that were typed or pasted
    /// together in the first terminal.
    first_of_batch: Option<u64>,
}

/// The most lines that are kept. The oldest are dropped first.
pub const LINES_MAX: usize = 500;

impl Scrollback {
    /// Adds a line that begins a block in the first terminal.
    pub fn push(&mut self, kind: LineKind, text: impl Into<Text>, moment: Option<u32>) -> Block {
        self.push_in(FIRST, kind, text, moment)
    }

    /// Adds a line that begins a block.
    pub fn push_in(
        &mut self,
        terminal: TerminalId,
        kind: LineKind,
        text: impl Into<Text>,
        moment: Option<u32>,
    ) -> Block {
        let block = Block { terminal, line: self.next };
        self.insert(self.lines.len(), block, kind, text.into(), moment);
        block
    }

    /// Replaces a line, or removes it if `to` is None. Returns false if the line is no longer there.
    pub fn change(&mut self, id: u64, to: Option<(LineKind, Text)>) -> bool {
        let lines = Rc::make_mut(&mut self.lines);
        let Some(at) = lines.iter().position(|line| line.id == id) else { return false };
        match to {
            Some((kind, text)) => {
                let text = without_line_ends(text);
                lines[at] = Rc::new(Line { kind, text, ..(*lines[at]).clone() });
            }
            None => drop(lines.remove(at)),
        }
        true
    }

    /// Adds a line at the end of a block and returns its ID. If the block is gone, the line goes
    /// after all others.
    pub fn answer(
        &mut self,
        block: Block,
        kind: LineKind,
        text: impl Into<Text>,
        moment: Option<u32>,
    ) -> u64 {
        let last = self.lines.iter().rposition(|line| line.block == block);
        let (id, at) = (self.next, last.map_or(self.lines.len(), |last| last + 1));
        self.insert(at, block, kind, text.into(), moment);
        id
    }

    fn insert(&mut self, at: usize, block: Block, kind: LineKind, text: Text, moment: Option<u32>) {
        let id = self.next;
        self.next += 1;
        let text = without_line_ends(text);
        let lines = Rc::make_mut(&mut self.lines);
        lines.insert(
            at,
            Rc::new(Line {
                id,
                block,
                kind,
                text,
                moment,
                is_action: false,
                has_path: false,
                dropped: false,
            }),
        );
        if lines.len() > LINES_MAX {
            let surplus = lines.len() - LINES_MAX;
            lines.drain(..surplus);
        }
    }

    /// Returns true if a line of this block is still there.
    pub fn has(&self, block: Block) -> bool {
        self.lines.iter().any(|line| line.block == block)
    }

    /// Returns the moment at which a block's command ran.
    pub fn began(&self, block: Block) -> Option<u32> {
        self.lines.iter().find(|line| line.id == block.line)?.moment
    }

    /// Records the moment at which a block's command ran, and whether the path of its request can be shown.
    pub fn date(&mut self, block: Block, moment: u32, has_path: bool) {
        let lines = Rc::make_mut(&mut self.lines);
        if let Some(line) = lines.iter_mut().find(|line| line.id == block.line) {
            *line = Rc::new(Line {
                moment: Some(moment),
                is_action: true,
                has_path,
                ..(**line).clone()
            });
        }
    }

    /// Removes the moments from all lines, because a new cluster replaced the one that these moments belong to.
    pub fn let_go(&mut self) {
        self.first_of_cluster = self.next;
        for line in Rc::make_mut(&mut self.lines) {
            if line.moment.is_some() {
                *line = Rc::new(Line { moment: None, has_path: false, ..(**line).clone() });
            }
        }
    }

    /// Marks the lines after a moment as dropped. The visitor acted at this moment in the past, so
    /// they never happened.
    pub fn drop_after(&mut self, moment: u32) {
        for line in Rc::make_mut(&mut self.lines) {
            if line.moment.is_some_and(|of| of > moment) && !line.dropped {
                *line = Rc::new(Line { dropped: true, ..(**line).clone() });
            }
        }
    }

    /// Marks the part of a typed command that couldn't be understood.
    pub fn mark(&mut self, block: Block, at: Range<usize>) {
        let lines = Rc::make_mut(&mut self.lines);
        let typed = lines.iter_mut().find(|line| line.id == block.line);
        if let Some(line) = typed.filter(|line| line.text.get(at.clone()).is_some()) {
            let kind = LineKind::Command { mistake: Some(at) };
            *line = Rc::new(Line { kind, ..(**line).clone() });
        }
    }

    /// Answers a question with what the lessons have, unless its block was cleared in the meantime.
    pub(crate) fn add_found(&mut self, block: Block, found: Option<Vec<Found>>) {
        if self.has(block) {
            self.answer(block, LineKind::Found(found), "", None);
        }
    }

    /// Removes the lines of a terminal. Their IDs aren't reused.
    pub fn clear(&mut self, terminal: TerminalId) {
        Rc::make_mut(&mut self.lines).retain(|line| line.block.terminal != terminal);
    }

    /// Returns the lines of one terminal, oldest first.
    pub fn lines_of(&self, terminal: TerminalId) -> impl Iterator<Item = &Rc<Line>> {
        self.lines.iter().filter(move |line| line.block.terminal == terminal)
    }

    /// Returns the answers to earlier commands that came after `newest` began, oldest first.
    fn late_answers(&self, newest: Block) -> Vec<&Rc<Line>> {
        let answers = self.lines_of(newest.terminal).filter(|line| line.moment.is_some());
        let mut late: Vec<_> =
            answers.filter(|line| line.block.line < newest.line && newest.line < line.id).collect();
        late.order_by_key(|line| line.id);
        late
    }

    /// Returns the ID that the next line will get.
    pub(crate) fn next_id(&self) -> u64 {
        self.next
    }

    /// From now on, the card keeps every answer.
    pub(crate) fn begin_batch(&mut self) {
        self.first_of_batch = Some(self.next);
    }

    /// Keeps the answers from this block on in the card too.
    pub(crate) fn extend_batch(&mut self, block: Block) {
        self.first_of_batch = Some(block.line.min(self.first_of_batch.unwrap_or(block.line)));
    }

    pub(crate) fn end_batch(&mut self) {
        self.first_of_batch = None;
    }

    /// Returns the blocks of the current batch that have an answer, oldest first.
    pub fn batch(&self) -> Vec<Block> {
        let Some(first) = self.first_of_batch else { return Vec::new() };
        let answers = self.lines_of_cluster().filter(|line| line.is_answer());
        let mut blocks: Vec<Block> = answers.map(|line| line.block).collect();
        blocks.retain(|block| block.terminal == FIRST && block.line >= first);
        blocks.dedup();
        blocks
    }

    /// Returns the blocks that the client's card shows: those of the batch, the last one with an
    /// answer, those that are `running`, the newest one, and then any answer that has come since.
    pub fn current(&self, running: &[Block]) -> Vec<Block> {
        let mut lines = self.lines_of_cluster().rev().filter(|line| line.block.terminal == FIRST);
        let Some(last) = lines.next() else { return running.to_vec() };

        let mut blocks = [running, &self.batch()].concat();
        if !running.contains(&last.block) {
            // a command that prints nothing, such as `run 1s`, mustn't take an answer away
            if !last.is_answer() {
                let before = lines.find(|line| line.is_answer() || running.contains(&line.block));
                blocks.extend(before.map(|line| line.block));
            }
            blocks.push(last.block);
        }
        let late = self.late_answers(last.block);
        blocks.extend(late.iter().map(|line| line.block));
        blocks.order_by_key(|block| block.line);
        blocks.dedup();

        // the card is scrolled to its end, so the newest answer has to stand there
        for newer in late.iter().filter(|it| it.id > last.id && !running.contains(&it.block)) {
            blocks.retain(|block| *block != newer.block);
            blocks.push(newer.block);
        }
        blocks
    }

    /// Returns the lines since the cluster was last replaced, oldest first.
    pub fn lines_of_cluster(&self) -> impl DoubleEndedIterator<Item = &Rc<Line>> {
        self.lines.iter().filter(|line| line.block.line >= self.first_of_cluster)
    }

    /// Returns all lines, oldest first.
    pub fn lines(&self) -> &[Rc<Line>] {
        &self.lines
    }

    /// Returns the commands for the history, oldest first: typed ones and those that clicks stand
    /// for, without repetitions in a row.
    pub fn commands(&self) -> Vec<&str> {
        let all = self.lines.iter();
        let mut commands: Vec<&str> = all
            .filter(|line| matches!(line.kind, LineKind::Command { .. } | LineKind::Echo))
            .map(|line| &*line.text)
            .collect();
        commands.dedup();
        commands
    }
}

fn without_line_ends(mut text: Text) -> Text {
    while text.ends_with('\n') {
        text = text.trim_line_end();
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_keep_rising_while_old_lines_are_dropped() {
        let mut back = Scrollback::default();
        for n in 0..LINES_MAX + 3 {
            back.push(LineKind::Output, format!("{n}\n"), None);
        }
        assert_eq!(back.lines().len(), LINES_MAX);
        assert_eq!(back.lines()[0].text, "3");
        back.clear(FIRST);
        let next = back.push(LineKind::Instead, "", None);
        assert_eq!(next.line, LINES_MAX as u64 + 3);
    }

    #[test]
    fn the_history_leaves_out_answers_and_repetitions() {
        let mut back = Scrollback::default();
        let command = || LineKind::Command { mistake: None };
        let first = back.push(command(), "get a", None);
        back.answer(first, LineKind::Output, "a\n1\n", Some(4));
        back.push(command(), "get a", None);
        back.push(LineKind::Echo, "crash n1", Some(5));
        assert_eq!(back.commands(), ["get a", "crash n1"]);
    }

    #[test]
    fn an_answer_stands_under_its_own_command() {
        let mut back = Scrollback::default();
        let command = || LineKind::Command { mistake: None };
        let [slow, quick] = ["get a", "get b"].map(|text| back.push(command(), text, None));
        back.answer(quick, LineKind::Output, "b", None);
        back.answer(slow, LineKind::Output, "a", None);
        back.answer(quick, LineKind::Error, "too late", None);
        let texts = |back: &Scrollback| -> Vec<String> {
            back.lines().iter().map(|line| line.text.to_string()).collect()
        };
        assert_eq!(texts(&back), ["get a", "a", "get b", "b", "too late"]);
        back.clear(FIRST);
        assert!(!back.has(slow));
        back.answer(slow, LineKind::Output, "a", None);
        assert_eq!(texts(&back), ["a"], "nothing is lost");
    }

    #[test]
    fn the_card_ends_with_the_newest_answer() {
        for order in [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]] {
            let mut back = Scrollback::default();
            let command = || LineKind::Command { mistake: None };
            let gets = ["get a", "get b", "get c"].map(|text| back.push(command(), text, Some(1)));
            for get in order {
                back.answer(gets[get], LineKind::Output, "1", Some(2));
            }

            let card = back.current(&[]);
            assert_eq!((card.len(), card.last()), (3, Some(&gets[order[2]])), "{order:?}");
        }
    }

    #[test]
    fn each_terminal_has_its_own_lines() {
        let mut back = Scrollback::default();
        let command = || LineKind::Command { mistake: None };
        let watch = back.push_in(1, command(), "watch a", None);
        back.push(command(), "put a 1", None);
        back.answer(watch, LineKind::Output, "PUT", None);
        let texts = |back: &Scrollback, terminal| -> Vec<String> {
            back.lines_of(terminal).map(|line| line.text.to_string()).collect()
        };
        assert_eq!(texts(&back, 1), ["watch a", "PUT"]);
        back.clear(1);
        back.answer(watch, LineKind::Output, "DELETE", None);
        assert_eq!(texts(&back, 1), ["DELETE"], "it comes where it belongs");
        assert_eq!(texts(&back, FIRST), ["put a 1"]);
    }

    #[test]
    fn the_output_of_a_running_command_is_one_line() {
        let mut back = Scrollback::default();
        let watch = back.push(LineKind::Command { mistake: None }, "watch a", None);
        let live = back.answer(watch, LineKind::Output, "PUT", None);
        assert!(back.change(live, Some((LineKind::Output, "PUT\na\n".into()))));
        assert_eq!(back.lines()[1].text, "PUT\na");
        assert!(back.change(live, None) && !back.change(live, None));
        assert_eq!(back.lines().len(), 1);
    }

    #[test]
    fn undone_lines_are_marked_and_a_new_cluster_clears_their_moments() {
        let mut back = Scrollback::default();
        let command = || LineKind::Command { mistake: None };
        for moment in [5, 9] {
            let put = back.push(command(), "put a 1", Some(moment));
            back.date(put, moment + 1, true);
        }
        back.drop_after(7);
        let dropped: Vec<bool> = back.lines().iter().map(|line| line.dropped).collect();
        assert_eq!(dropped, [false, true]);
        back.let_go();
        assert!(back.lines().iter().all(|line| line.moment.is_none() && !line.has_path));
    }

    #[test]
    fn a_mistake_is_marked_in_its_own_line() {
        let mut back = Scrollback::default();
        let line = back.push(LineKind::Command { mistake: None }, "put 键", None);
        back.mark(line, 4..5);
        assert_eq!(back.lines()[0].kind, LineKind::Command { mistake: None }, "half a letter");
        back.mark(line, 4..7);
        assert_eq!(back.lines()[0].kind, LineKind::Command { mistake: Some(4..7) });
    }
}
