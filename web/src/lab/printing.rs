//! What the lab prints in the terminals: commands, answers and mistakes, each in its block. Also lists the answers that are still
//! to come.

use super::{Lab, slices::Parked, typed::UnderWay};
use crate::present::{
    cluster::{headline::USUAL, news::News},
    scrollback::{Block, FIRST, LINES_MAX, LineKind, Owed, TERMINALS_MAX, TerminalId},
};
use engine::{
    base::{NOWHERE, Text, Time, ToText},
    etcd::{
        etcdctl::{Stream, Task},
        server::{RangeRequest, Request, Response},
    },
    lab::{
        insight::path::begun_at,
        script::{
            self, Command, hint,
            run::{Output, Waiting},
            syntax::print,
        },
    },
    sim::{Action, MomentId},
};

impl Lab {
    /// Prints what was typed and marks the mistake in it.
    pub(super) fn point_at(&mut self, terminal: TerminalId, mistake: &script::ParseError) {
        let block = self.echo(terminal, &mistake.line, true);
        self.scrollback.mark(block, mistake.span.clone());
        let instead = mistake.instead();
        // a mistyped command has its correction, but a single word may also be a term
        let is_word = instead.is_none() || !mistake.line.trim().contains(' ');
        if mistake.message.starts_with("unknown command") && is_word || is_question(&mistake.line) {
            self.questions.push((block, mistake.line.clone()));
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

    /// Begins a block with a command.
    pub(super) fn echo(&mut self, terminal: TerminalId, line: &str, typed: bool) -> Block {
        let kind = if typed { LineKind::Command { mistake: None } } else { LineKind::Echo };
        self.scrollback.push_in(terminal, kind, line, Some(self.timeline.cursor()))
    }

    /// Lists the actions of an opened run in the terminal, so that they can be recalled there.
    pub fn recall(&mut self) {
        self.scrollback.clear(FIRST);
        self.list_actions(0, LINES_MAX);
    }

    /// Lists the actions after a moment, but only the last ones if there are more than `most`.
    pub(super) fn list_actions(&mut self, after: MomentId, most: usize) {
        let acts = self.timeline.acts();
        for act in acts[acts.len().saturating_sub(most)..].iter().filter(|act| act.moment > after) {
            let kind = LineKind::Command { mistake: None };
            let block = self.scrollback.push(kind, print::action(&act.action), Some(act.moment));
            self.scrollback.date(block, act.moment, begun_at(&self.timeline, act.moment).is_some());
        }
    }

    pub(super) fn print(&mut self, output: &Output, block: Block) {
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

    /// Shows the new output of commands that are still running. Once such a command only waits for others, the commands typed
    /// after it may start.
    pub(super) fn listen(&mut self) {
        let mut free = Vec::new();
        for under_way in self.waiting.iter_mut().filter(|under_way| under_way.waiting.keeps_running)
        {
            let Some(mut printed) =
                script::jobs::printed(&self.timeline, &under_way.waiting).cloned()
            else {
                continue;
            };
            if let Some(job) = &mut under_way.then.job {
                job.capture(&mut printed);
            }
            let text = printed.text();
            let (live, length) = under_way.live.unzip();
            if length != Some(text.len()) && !(text.is_empty() && live.is_none()) {
                let kind = LineKind::Printed { parts: printed.parts.clone(), exit: 0 };
                let line = (kind.clone(), text.to_text());
                let is_there = live.is_some_and(|id| self.scrollback.change(id, Some(line)));
                let id = match live.filter(|_| is_there) {
                    Some(id) => id,
                    None => self.scrollback.answer(under_way.block, kind, text.clone(), None),
                };
                under_way.live = Some((id, text.len()));
            }
            if !under_way.then.is_empty()
                && script::jobs::is_standing(&self.timeline, &under_way.waiting)
            {
                free.push(under_way.then.take());
            }
        }
        free.into_iter().for_each(|then| self.run_typed(then));
    }

    /// Returns a command's request and its response.
    fn exchange(&self, waiting: &Waiting, block: Block) -> Option<(&Request, &Response)> {
        let begun = self.scrollback.began(block)?;
        let acts = self.timeline.acts();
        let act = &acts[acts.binary_search_by_key(&begun, |act| act.moment).ok()?];
        let outcome = self.timeline.outcome(waiting.client, waiting.command)?;
        act.action.request().zip(outcome.as_ref().ok())
    }

    /// Adds a remark to an answer if there is something surprising that etcdctl doesn't mention.
    pub(super) fn add(
        &mut self,
        UnderWay { waiting, line, .. }: &UnderWay,
        output: &Output,
        block: Block,
    ) {
        if let Some(news) = self.stale(waiting, block) {
            self.scrollback.answer(block, LineKind::Note(news), "", None);
            return;
        }
        let silent = output.ok && output.text.is_empty();
        let exchange = self.exchange(waiting, block).filter(|_| silent);
        let hint = exchange.and_then(|(_, response)| hint::of_silence(response));
        if let Some(hint) = hint.or_else(|| hint::of_line(line)) {
            self.scrollback.answer(block, LineKind::Hint(hint), "", None);
        }
    }

    /// Returns news if a serializable read was stale: the member answered from its own store and was behind. Neither the member
    /// nor etcdctl reports this.
    fn stale(&self, waiting: &Waiting, block: Block) -> Option<News> {
        let (Request::Range(RangeRequest { serializable: true, .. }), Response::Range(found)) =
            self.exchange(waiting, block)?
        else {
            return None;
        };
        let (world, revision) = (self.timeline.world(), found.header.revision);
        let servers = world.machines().filter_map(|machine| machine.server.as_ref());
        let newest = servers.map(|server| server.store().revision()).max()?;
        let member = world.machine_of(found.header.member_id)?;
        (revision < newest).then_some(News::Stale { member, revision, newest })
    }

    /// Ctrl+C: ends the command of this block without its answer.
    pub fn cancel(&mut self, block: Block) {
        let block = self.current_block(block);
        self.stop_parked(&|its| its == block);
        let of = |under_way: &&mut UnderWay| under_way.block == block;
        if let Some(under_way) = self.waiting.iter_mut().find(of) {
            // otherwise a loop would just start its next round
            self.shells.stop(under_way.then.job.take());
            let end = end_of(under_way);
            self.run(end);
        }
    }

    /// Opens another terminal if there is room.
    pub fn open_terminal(&mut self) {
        let free =
            (FIRST..TERMINALS_MAX as TerminalId).find(|number| !self.terminals.contains(number));
        self.terminals.extend(free);
    }

    /// Closes a terminal and ends the commands that run in it.
    pub fn close_terminal(&mut self, terminal: TerminalId) {
        if terminal == FIRST {
            return;
        }
        self.terminals.retain(|open| *open != terminal);
        self.stop_parked(&|block| block.terminal == terminal);
        self.scrollback.clear(terminal);
        self.shells.close(terminal);
        let its_own = |under_way: &mut UnderWay| under_way.block.terminal == terminal;
        let over: Vec<UnderWay> = self.waiting.extract_if(.., its_own).collect();
        let ends: Vec<String> = over.iter().map(|one| end_of(one).to_string()).collect();
        self.type_line(FIRST, &ends.join("; "));
    }

    /// Returns the first answer that takes longer than requests usually do.
    pub fn overdue(&self) -> Option<Owed> {
        let is_late = |owed: &Owed| {
            let began = self.scrollback.began(owed.block).and_then(|id| self.timeline.moment(id));
            !owed.keeps_running && began.is_some_and(|at| self.timeline.now().since(at.at) > USUAL)
        };
        self.owed().into_iter().find(is_late)
    }

    /// Returns the answers that the terminals wait for, oldest first.
    pub fn owed(&self) -> Vec<Owed> {
        let world = self.timeline.world();
        let owed = self.waiting.iter().map(|UnderWay { waiting, block, then, .. }| {
            let client = world.client(waiting.client);
            let request = client.and_then(|client| client.requests_of(waiting.command).last());
            let mut commands = client.into_iter().flat_map(|client| client.commands());
            let command = commands.find(|(command, _)| *command == waiting.command);
            let running = command.map(|(_, running)| running);
            let load = running.and_then(|running| Some(running.load()?.progress()));
            let has_turn = running.and_then(|running| match &running.call()?.task {
                Some(Task::Lock { .. } | Task::Campaign { .. }) => {
                    Some(!running.printed()?.stdout().is_empty())
                }
                _ => None,
            });
            // each request of a load has its own deadline
            let request = request.filter(|_| load.is_none());
            let keeps_running = waiting.keeps_running;
            Owed {
                load,
                block: *block,
                member: request.map(|request| request.member).filter(|member| *member != NOWHERE),
                left: request
                    .filter(|_| !keeps_running)
                    .map(|request| request.deadline.since(self.timeline.now()))
                    .filter(|left| *left < FOR_EVER)
                    .map(|left| self.countdown(left)),
                keeps_running,
                has_turn,
                then: then.lines.iter().flatten().cloned().collect(),
            }
        });
        owed.chain(self.shells.parked.iter().map(Parked::owed)).collect()
    }

    /// Returns a span of virtual time as text, and the real time that it takes if that differs.
    fn countdown(&self, left: Time) -> (String, Option<String>) {
        let text = |seconds: f64| match seconds {
            long if long >= 100.0 => format!("{long:.0} s"),
            short => format!("{short:.1} s"),
        };
        let (left, rate) = (left.us() as f64 / 1e6, self.playback.rate());
        let differs =
            self.playback.playing && rate.is_finite() && (rate - 1.0).abs() > f64::EPSILON;
        (text(left), differs.then(|| text(left / rate)))
    }
}

/// Returns true if a line that is no command looks like a question.
fn is_question(line: &str) -> bool {
    let line = line.trim().to_ascii_lowercase();
    let asks =
        ["why ", "what", "how ", "who", "when ", "where"].iter().any(|it| line.starts_with(it));
    asks || line.ends_with(['?', '？'])
}

/// The command that does what Ctrl+C does.
fn end_of(UnderWay { waiting, .. }: &UnderWay) -> Command {
    Command::Act(Action::Cancel { client: waiting.client, command: Some(waiting.command) })
}

/// A request with a longer deadline effectively waits until it's cancelled.
const FOR_EVER: Time = Time::from_ms(3_600_000);
