//! What the terminals show of a run, in a form that the browser can store.

use super::{
    Terminals,
    pending::UnderWay,
    scrollback::{Block, Line, LineKind, TerminalId},
    typed::{Typed, TypedLine},
};
use crate::state::lab::{Lab, stand_ins::StandIns};
use engine::{
    base::{MachineId, Text},
    etcd::etcdctl::Stream,
    lab::script::run::{Started, command_state},
    sim::{ClientId, MomentId, RequestId},
};
use serde::{Deserialize, Serialize};

/// The newest lines, oldest first.
#[derive(Clone, Default, Debug, Serialize, Deserialize)]
pub struct Transcript(Vec<StoredLine>);

#[derive(Clone, Debug, Serialize, Deserialize)]
struct StoredLine {
    terminal: TerminalId,
    kind: StoredKind,
    text: String,
    moment: Option<MomentId>,
    has_path: bool,
    /// For a command that has no answer yet.
    owed: Option<StoredWait>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
enum StoredKind {
    Command,
    Echo,
    Output,
    Error,
    Printed { parts: Vec<Part>, exit: u8 },
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct Part(#[serde(with = "StoredStream")] Stream, String);

#[derive(Serialize, Deserialize)]
#[serde(remote = "Stream")]
enum StoredStream {
    Out,
    Err,
    Log,
    Lab,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct StoredWait {
    client: ClientId,
    command: RequestId,
    /// The commands that were typed behind it.
    then: Vec<String>,
    /// The default endpoint of each of them.
    #[serde(default)]
    endpoints: Vec<Option<u64>>,
}

impl StoredWait {
    fn new(UnderWay { waiting, then: typed, .. }: &UnderWay) -> StoredWait {
        let lines = typed.lines.iter();
        let lines =
            lines.filter_map(|it| Some((it.text.clone().ok()?, it.endpoint.map(|id| id.0))));
        // the rest of a shell's script is gone, so what was typed behind it mustn't run either
        let (then, endpoints) =
            if typed.job.is_none() { lines.unzip() } else { Default::default() };
        StoredWait { client: waiting.client, command: waiting.command, then, endpoints }
    }
}

impl Transcript {
    pub fn hide_passwords(&mut self, stand_ins: &mut StandIns) {
        // a command comes before its output, so its passwords are known by then
        for StoredLine { kind, text, owed, .. } in &mut self.0 {
            match kind {
                StoredKind::Command | StoredKind::Echo => *text = stand_ins.hide_in_typed(text),
                StoredKind::Output | StoredKind::Error => *text = stand_ins.hide_in_output(text),
                StoredKind::Printed { parts, .. } => {
                    for text in parts.iter_mut().map(|Part(_, text)| text).chain([text]) {
                        *text = stand_ins.hide_in_output(text);
                    }
                }
            }
            for line in owed.iter_mut().flat_map(|owed| &mut owed.then) {
                *line = stand_ins.hide_in_typed(line);
            }
        }
    }
}

impl Terminals {
    /// Writes down the lines about this cluster. Older ones are left out, because they may show the visitor's own files. `translate`
    /// says a text in the page's language.
    pub fn transcript(&self, translate: &dyn Fn(&Text) -> String) -> Transcript {
        let mut lines = Vec::new();
        let mut room = BYTES_MAX;
        for line in self.scrollback.lines_of_cluster().rev().filter(|line| !line.dropped) {
            // a huge answer doesn't take the older lines with it
            if let Some(left) = room.checked_sub(line.text.len()) {
                room = left;
                lines.extend(self.store_line(line, translate));
            }
        }
        lines.reverse();
        Transcript(lines)
    }

    fn store_line(&self, line: &Line, translate: &dyn Fn(&Text) -> String) -> Option<StoredLine> {
        let mut unfinished = self.pending.waiting.iter().chain(&self.pending.later);
        let under_way = unfinished.find(|it| it.block == line.block);
        if under_way.and_then(|it| it.live).is_some_and(|(id, _)| id == line.id) {
            return None; // a running command prints its output again
        }
        if self.pending.reading.iter().any(|open| open.block == line.block) {
            return None; // after a reload, nothing would be waiting behind its prompts
        }
        let kind = match &line.kind {
            LineKind::Command { .. } => StoredKind::Command,
            LineKind::Echo => StoredKind::Echo,
            LineKind::Output => StoredKind::Output,
            LineKind::Error => StoredKind::Error,
            LineKind::Printed { parts, exit } => {
                let parts = parts.iter().map(|(stream, text)| Part(*stream, translate(text)));
                StoredKind::Printed { parts: parts.collect(), exit: *exit }
            }
            // these are the page's own remarks
            LineKind::Stale { .. }
            | LineKind::Hint(_)
            | LineKind::Instead
            | LineKind::KubernetesLessons
            | LineKind::Found(_) => {
                return None;
            }
        };
        let owed = if line.id == line.block.line { under_way.map(StoredWait::new) } else { None };
        Some(StoredLine {
            terminal: line.block.terminal,
            kind,
            text: translate(&line.text),
            moment: line.moment,
            has_path: line.has_path,
            owed,
        })
    }
}

impl Lab {
    /// Shows the terminals as they were at the end of the recording. Commands without an answer go on waiting.
    pub fn restore(&mut self, transcript: &Transcript) {
        if transcript.0.iter().any(|line| line.owed.is_some()) {
            self.timeline.seek(self.timeline.head());
        }
        self.terminals.clear();
        let mut open: Option<Block> = None;
        for StoredLine { terminal, kind, text, moment, has_path, owed } in
            transcript.0.iter().cloned()
        {
            let typed = matches!(kind, StoredKind::Command);
            let is_command = typed || matches!(kind, StoredKind::Echo);
            if let Some(block) = open.filter(|block| block.terminal == terminal && !is_command) {
                self.terminals.scrollback.answer(block, kind.into(), text, moment);
                continue;
            }
            if !self.terminals.open.contains(&terminal) {
                self.terminals.open.push(terminal);
            }
            let block = *open.insert(self.terminals.scrollback.push_in(
                terminal,
                kind.into(),
                text.clone(),
                moment,
            ));
            if let Some(moment) = moment {
                self.terminals.scrollback.date(block, moment, has_path);
            }
            let Some(StoredWait { client, command, then, endpoints }) = owed else { continue };
            match command_state(&self.timeline, client, command, Vec::new()) {
                Started::Waiting(waiting) => {
                    let mut endpoints = endpoints.into_iter();
                    let lines = then.into_iter().map(|text| {
                        TypedLine::new(Ok(text), endpoints.next().flatten().map(MachineId))
                    });
                    let lines = lines.collect();
                    let then = Typed { terminal, lines, ..Typed::default() };
                    let began = moment.unwrap_or_default();
                    let under_way = UnderWay::new(waiting, began, then, block, text, typed);
                    self.terminals.pending.waiting.push(under_way);
                }
                Started::Done(output) => self.printer().print(&output, block),
            }
        }
        self.settle(|_, _| true);
    }
}

impl From<StoredKind> for LineKind {
    fn from(kind: StoredKind) -> LineKind {
        match kind {
            StoredKind::Command => LineKind::Command { mistake: None },
            StoredKind::Echo => LineKind::Echo,
            StoredKind::Output => LineKind::Output,
            StoredKind::Error => LineKind::Error,
            StoredKind::Printed { parts, exit } => {
                let parts = parts.into_iter().map(|Part(stream, text)| (stream, text.into()));
                LineKind::Printed { parts: parts.collect(), exit }
            }
        }
    }
}

/// The most text that is stored with a run. A browser has about 5 MB for everything.
const BYTES_MAX: usize = 32_000;
