//! What the lab prints in the terminals: commands, answers and mistakes, each in its block.

use super::{
    pending::UnderWay,
    question::{Question, is_question},
    scrollback::{Block, LineKind, Scrollback, TerminalId},
    typed::UNDO,
};
use crate::state::lab::own_acts;
use account::survey::foremost_peer;
use engine::{
    base::{NOWHERE, SmallSet, Text, ToText},
    etcd::{
        etcdctl::Stream,
        server::{RangeRequest, Request, Response, api::address::client_url},
    },
    lab::{
        insight::path::begun_at,
        script::{
            self, hint,
            run::{Output, Waiting},
            syntax::print,
        },
    },
    sim::{Action, MomentId, Peer, timeline::Timeline},
    text,
};
use shell::wanted;

/// The headline quotes this many characters of a line.
const QUOTED_MAX: usize = 40;

/// Writes into the terminals. It reads the run, and can't change it.
pub(crate) struct Printer<'a> {
    pub timeline: &'a Timeline,
    pub scrollback: &'a mut Scrollback,
    /// Typed lines that may be questions.
    pub questions: &'a mut Vec<Question>,
    /// The last command that didn't run, for the headline.
    pub impossible: &'a mut Option<(MomentId, Text)>,
}

impl Printer<'_> {
    /// Begins a block with a command.
    pub fn echo(&mut self, terminal: TerminalId, line: &str, typed: bool) -> Block {
        let kind = if typed { LineKind::Command { mistake: None } } else { LineKind::Echo };
        self.scrollback.push_in(terminal, kind, line, Some(self.timeline.cursor()))
    }

    /// Prints a question, and leaves it for the page to look up.
    pub fn ask(&mut self, terminal: TerminalId, line: &str) {
        self.scrollback.end_batch();
        let block = self.echo(terminal, line, true);
        self.questions.push(Question { block, text: line.into(), has_error: false });
    }

    /// Keeps the last command's headline from standing above this one's error.
    pub fn note_mistake(&mut self, mistake: &script::ParseError) {
        let line = mistake.line.trim().replace('`', "'");
        let line = match line.char_indices().nth(QUOTED_MAX) {
            Some((end, _)) => format!("{}…", &line[..end]),
            None => line,
        };
        let why = if mistake.message.starts_with("panic: ") {
            text!("etcdctl crashed on `{}`, as the real one does.", line)
        } else {
            text!("`{}` has a mistake.", line)
        };
        *self.impossible = Some((self.timeline.cursor(), why));
    }

    /// Prints what was typed and marks the mistake in it.
    pub fn point_at(&mut self, terminal: TerminalId, mistake: &script::ParseError) {
        let block = self.echo(terminal, &mistake.line, true);
        self.scrollback.mark(block, mistake.span.clone());
        self.note_mistake(mistake);
        let instead = without_capital(mistake).or_else(|| mistake.instead());
        // a mistyped command has its correction, but a single word may also be a term
        let is_word = instead.is_none() || !mistake.line.trim().contains(' ');
        if mistake.message.starts_with("unknown command") && is_word
            || is_question(self.timeline.world(), &mistake.line)
        {
            self.questions.push(Question { block, text: mistake.line.clone(), has_error: true });
        }
        let mut mistake = mistake.clone();
        if instead.is_some() {
            // the remedy becomes a button
            mistake.remedy = Text::default();
        }
        let (kind, text) = match mistake.printed() {
            Some(printed) => {
                let (parts, exit) = (mistake.parts(), printed.code);
                (LineKind::Printed { parts, exit }, printed.shown())
            }
            None => (LineKind::Error, mistake.explain()),
        };
        self.scrollback.answer(block, kind, text, None);
        if let Some(line) = instead {
            self.scrollback.answer(block, LineKind::Instead, line, None);
        }
    }

    /// Lists the actions after a moment, but only the last ones if there are more than `most`. Real programs have a list of their own.
    pub fn list_actions(&mut self, after: MomentId, most: usize) {
        let acts = self.timeline.acts();
        let first = acts.partition_point(|act| act.moment <= after);
        let programs: SmallSet<_> =
            acts.iter().filter_map(|act| Some(act.action.relayed()?.0)).collect();
        let is_real = |action: &Action| {
            action.relayed().is_some()
                || matches!(action, Action::Cancel { client, .. } if programs.contains(client))
        };
        let listed: Vec<usize> =
            (first..acts.len()).filter(|at| !is_real(&acts[*at].action)).collect();
        for &at in &listed[listed.len().saturating_sub(most)..] {
            self.list_action(at);
        }
    }

    /// Lists the action with this index.
    pub fn list_action(&mut self, at: usize) {
        let (act, kind) = (&self.timeline.acts()[at], LineKind::Command { mistake: None });
        let block = self.scrollback.push(kind, print::readable(&act.action), Some(act.moment));
        self.scrollback.date(block, act.moment, begun_at(self.timeline, act.moment).is_some());
    }

    pub fn print(&mut self, output: &Output, block: Block) {
        let moment = Some(self.timeline.cursor());
        let text = output.to_text();
        let kind = match &output.printed {
            Some(printed) if printed.parts.is_empty() && output.ok => LineKind::Output,
            Some(printed) => {
                let broken = output.broken().into_iter();
                let broken = broken.map(|line| (Stream::Lab, line + "\n"));
                let parts = printed.parts.iter().cloned().chain(broken).collect();
                LineKind::Printed { parts, exit: printed.code }
            }
            None if output.ok => LineKind::Output,
            None => LineKind::Error,
        };
        if kind != LineKind::Output || !text.is_empty() {
            self.scrollback.answer(block, kind, text, moment);
        }
    }

    /// Adds a remark to an answer if there is something surprising that etcdctl doesn't mention.
    pub fn add_remark(
        &mut self,
        UnderWay { waiting, line, .. }: &UnderWay,
        output: &Output,
        block: Block,
    ) {
        if let Some(note) = self.stale(waiting, block) {
            self.scrollback.answer(block, note, "", None);
            return;
        }
        let silent = output.ok && output.text.is_empty();
        let exchange = self.exchange(waiting, block).filter(|_| silent);
        let hint = exchange.and_then(|(_, response)| hint::of_silence(response));
        if let Some(hint) = hint.or_else(|| hint::of_line(line)) {
            self.scrollback.answer(block, LineKind::Hint(hint), "", None);
        }
    }

    /// Returns a command's request and its response.
    fn exchange(&self, waiting: &Waiting, block: Block) -> Option<(&Request, &Response)> {
        let begun = self.scrollback.began(block)?;
        let acts = self.timeline.acts();
        let act = &acts[acts.binary_search_by_key(&begun, |act| act.moment).ok()?];
        let outcome = self.timeline.outcome(waiting.client, waiting.command)?;
        act.action.request().zip(outcome.as_ref().ok())
    }

    /// Returns a note if a serializable read was stale: the member answered from its own store and was behind. Neither the member
    /// nor etcdctl reports this.
    fn stale(&self, waiting: &Waiting, block: Block) -> Option<LineKind> {
        let (Request::Range(RangeRequest { serializable: true, .. }), Response::Range(found)) =
            self.exchange(waiting, block)?
        else {
            return None;
        };
        let (world, revision) = (self.timeline.world(), found.header.revision);
        let member = world.client(waiting.client)?.last_member()?;
        let newest = foremost_peer(world, member)?.store().revision();
        (revision < newest).then_some(LineKind::Stale { member, revision, newest })
    }

    /// Says so if a command was a partition with all members on one side.
    pub fn note_idle_partition(&mut self, command: &script::Command, block: Block) {
        let script::Command::Act(Action::Partition { groups }) = command else { return };
        let world = self.timeline.world();
        let is_cut = |from, to| world.network().is_cut(Peer::Member(from), Peer::Member(to));
        if !groups.iter().flatten().any(|from| world.machines().any(|to| is_cut(*from, to.id))) {
            let note = text!(
                "this cuts nothing, because all members are on one side. Put a | between the sides: partition n1 | n2 n3"
            );
            self.scrollback.answer(block, LineKind::Error, note, None);
        }
    }

    /// Says so if no member has the address of an endpoint, because etcdctl only times out.
    pub fn note_unknown_endpoints(&mut self, command: &script::Command, block: Block) {
        let script::Command::Call { call, .. } = command else { return };
        let world = self.timeline.world();
        let Some(example) = world.machines().min_by_key(|it| !it.is_up()) else { return };
        let port = |url: &str| url.rsplit(':').next()?.split('/').next()?.parse::<u16>().ok();

        for (address, member) in call.named.iter().zip(&call.endpoints) {
            // an unknown name gets an error, and a member's own port may only have refused TLS
            let is_name = *member != NOWHERE && port(address).is_none();
            let is_known = world
                .machines()
                .any(|it| it.id == *member || port(&client_url(it.id)) == port(address));
            if !is_name && !is_known {
                let note = text!(
                    "# no member listens for clients at {}. Use a name such as {}, or its address, {}",
                    address.as_str(),
                    example.id,
                    client_url(example.id)
                );
                self.scrollback.answer(block, LineKind::Output, note, None);
            }
        }
    }

    /// Prints what a line is about to undo, if it's `undo`.
    pub fn note_undo(&mut self, line: &str, block: Block) {
        let Some(act) = own_acts(self.timeline).next().filter(|_| line.trim() == UNDO) else {
            return;
        };
        let note = text!(
            "# back to before `{}`; another command replaces it, and Play repeats it",
            print::readable(&act.action)
        );
        self.scrollback.answer(block, LineKind::Output, note, None);
    }
}

/// Returns the line in lower case at its start, if that makes it a command for the shell. A phone's
/// keyboard begins a line with a capital letter, and the lab only corrects its own commands.
fn without_capital(mistake: &script::ParseError) -> Option<String> {
    let line = mistake.line.trim_start();
    let mut words: Vec<&str> = line.split_whitespace().collect();
    let first = *words.first()?;
    let lower = first.to_ascii_lowercase();
    words[0] = &lower;

    let is_unknown = mistake.message.starts_with("unknown command");
    (is_unknown && lower != first && wanted::is_wanted(&words, false))
        .then(|| format!("{lower}{}", &line[first.len()..]))
}
