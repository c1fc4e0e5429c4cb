//! The lab beside a live cluster, which `cargo xtask cluster` runs. The timeline is fed that cluster's actions. A command of the
//! visitor goes there too, and its action comes back like every other, so both sides keep the same history.

use super::{
    Lab,
    clock::playback::REAL_TIME,
    terminal::{
        scrollback::Block,
        typed::{NextCommand, Typed, is_run},
    },
};
use engine::{
    lab::{
        insight::path::begun_at,
        script::{
            self, Command,
            run::{Output, Started},
            share::Shared,
            syntax::print,
        },
    },
    sim::{Action, MomentId, timeline::Timeline},
};

/// The visitor's commands that are on their way to the live cluster or back.
#[derive(Default)]
pub struct Live {
    sent: Vec<Sent>,
    /// The lines that the page has to post, each with its number.
    pub outbox: Vec<(u32, String)>,
    /// How many commands were sent.
    pub(super) count: u32,
    /// The last moment whose action was looked at.
    seen: MomentId,
}

struct Sent {
    number: u32,
    next: NextCommand,
    block: Block,
    /// The lines of the command's actions that haven't come back. A command that lets time pass has none.
    actions: Vec<String>,
}

/// Returns true if only the live cluster can run a command, because it acts or lets time pass.
pub(super) fn takes(command: &Command) -> bool {
    command.is_action() || is_run(command)
}

impl Lab {
    /// Returns true while the timeline follows a live cluster.
    pub fn is_live(&self) -> bool {
        self.timeline.fed().is_some()
    }

    /// Shows a live cluster, of which this is the first part.
    pub fn join(&mut self, first: Shared) {
        let mut timeline = Timeline::new(first.scenario);
        timeline.feed(first.actions, first.head);
        self.begin(timeline);
        self.go_live();
    }

    /// Adds the next part of the live cluster's history.
    pub fn feed(&mut self, part: Shared) {
        self.timeline.feed(part.actions, part.head);
    }

    /// Goes to the live cluster's present, and stays there.
    pub fn go_live(&mut self) {
        self.seek(self.timeline.head());
        self.clock.set_speed(REAL_TIME);
        self.play();
        self.clock.playback.is_live = true;
    }

    /// Keeps what has happened as an ordinary run, and pauses at its end.
    pub fn leave_live(&mut self) {
        self.pause();
        self.timeline.end_feed();
        for Sent { next, block, .. } in std::mem::take(&mut self.live.sent) {
            self.terminals.give_up(next.then, block);
        }
    }

    /// Sends a command to the live cluster. The commands behind it start when it has come back.
    pub(super) fn send_live(&mut self, next: NextCommand, block: Block) {
        // `crash leader` means the leader that the visitor sees
        let actions = next.command.actions_in(self.timeline.world()).unwrap_or_default();
        let lines: Vec<String> = actions.iter().map(print::action).collect();
        let text = if lines.is_empty() { next.command.to_string() } else { lines.join("\n") };
        let number = self.live.count;
        self.live.count += 1;
        self.live.outbox.push((number, text));
        self.live.sent.push(Sent { number, next, block, actions: lines });
        self.go_live();
    }

    /// Takes the live cluster's answer to a line. An action that it has carried out is only over when it's fed.
    pub fn ran_live(&mut self, number: u32, answer: Result<(), String>) {
        let is_over =
            |sent: &mut Sent| sent.number == number && (answer.is_err() || sent.actions.is_empty());
        let Some(mut sent) = self.live.sent.extract_if(.., is_over).next() else { return };
        let text = answer.as_ref().err().map_or("", |error| error.trim_end()).to_string().into();
        let output = Output { text, ok: answer.is_ok(), ..Output::default() };
        self.printer().deliver(&output, sent.block, sent.next.then.job.as_mut());
        self.run_typed(sent.next.then);
    }

    /// Looks at the actions that were recorded since the last time. The visitor's own ones end their commands, and those of
    /// scripts appear in the terminal. Real programs have a list of their own.
    pub(super) fn read_new_actions(&mut self) {
        let (acts, cursor) = (self.timeline.acts(), self.timeline.cursor());
        let first = acts.partition_point(|act| act.moment <= self.live.seen);
        let new = acts.iter().enumerate().skip(first).take_while(|(_, act)| act.moment <= cursor);
        let (mut own, mut others) = (Vec::new(), Vec::new());
        for (at, act) in new.filter(|(_, act)| act.action.relayed().is_none()) {
            let line = (!self.live.sent.is_empty()).then(|| print::action(&act.action));
            let is_next = |sent: &Sent| line.is_some() && sent.actions.first() == line.as_ref();
            match self.live.sent.iter().position(is_next) {
                Some(at) if self.live.sent[at].actions.len() > 1 => {
                    _ = self.live.sent[at].actions.remove(0)
                }
                Some(at) => own.push((self.live.sent.remove(at), act.moment)),
                None if matches!(act.action, Action::Cancel { .. }) => {}
                None => others.push(at),
            }
        }
        self.live.seen = self.live.seen.max(cursor);
        for at in others {
            self.printer().list_action(at);
        }
        for (sent, moment) in own {
            self.came_back(sent, moment).into_iter().for_each(|then| self.run_typed(then));
        }
    }

    /// Ends a command whose action has happened, or begins to wait for its answer. Returns the commands that may start now.
    fn came_back(&mut self, sent: Sent, moment: MomentId) -> Option<Typed> {
        let Sent { next, block, .. } = sent;
        let has_story = begun_at(&self.timeline, moment).is_some();
        self.terminals.scrollback.date(block, moment, has_story);
        let started = match (self.timeline.moment(moment)?.event.request(), &next.command) {
            (Some((client, number)), Command::Call { call, .. }) => {
                script::run::command_state(&self.timeline, client, number, call.ignored.clone())
            }
            (Some((client, number)), Command::Load { .. }) => {
                script::run::command_state(&self.timeline, client, number, Vec::new())
            }
            _ => Started::Done(Output { ok: true, ..Output::default() }),
        };
        self.print_or_wait(started, next, block)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::lab::terminal::scrollback::FIRST;
    use engine::{
        base::Time,
        lab::script::{run_line, share},
        sim::Scenario,
    };

    /// A lab, and the cluster that it follows.
    struct Pair {
        lab: Lab,
        cluster: Timeline,
    }

    impl Pair {
        fn new() -> Pair {
            let mut cluster = Timeline::new(Scenario::new(3, 7));
            assert!(run_line(&mut cluster, "run until leader; run 1s").ok);
            let mut pair = Pair { lab: Lab::new(Scenario::new(5, 1)), cluster };
            pair.lab.join(pair.part(0));
            pair.exchange();
            pair
        }

        fn part(&self, from: usize) -> Shared {
            let text = share::open::write(&self.cluster).expect("it has no files");
            let mut part = share::from_text(&text).expect("it was just written");
            part.actions.drain(..from);
            part
        }

        /// Does what the page and the program do within half a second.
        fn exchange(&mut self) {
            for (number, line) in std::mem::take(&mut self.lab.live.outbox) {
                let output = run_line(&mut self.cluster, &line);
                self.lab.ran_live(number, if output.ok { Ok(()) } else { Err(output.to_string()) });
            }
            self.cluster.advance(self.cluster.now() + Time::from_ms(500));
            self.lab.feed(self.part(self.lab.timeline.fed().expect("it is live")));
            self.lab.wake(0.0, || false);
        }

        fn terminal(&self) -> Vec<String> {
            self.lab
                .terminals
                .scrollback
                .lines_of(FIRST)
                .map(|line| line.text.to_string())
                .collect()
        }
    }

    #[test]
    fn typed_commands_go_to_the_live_cluster_one_after_the_other() {
        let mut pair = Pair::new();
        pair.lab.type_line(FIRST, "put a 1; run 1s; restart n2; get a");
        assert!(pair.lab.timeline.acts().is_empty(), "nothing happens here first");
        (0..4).for_each(|_| pair.exchange());
        let refused = "Error: n2 is already running: `crash n2`";
        assert_eq!(
            pair.terminal(),
            ["put a 1", "OK", "run 1s", "restart n2", refused, "get a", "a\n1"]
        );
        assert_eq!(pair.lab.timeline.digest(), pair.cluster.digest());
    }

    #[test]
    fn a_real_request_stays_out_of_the_terminal_and_has_a_story() {
        let mut pair = Pair::new();
        assert!(run_line(&mut pair.cluster, "grpc c2 n1 Put CgFhEgEx").ok);
        pair.exchange();
        assert_eq!(pair.terminal(), [""; 0]);
        let story = pair.lab.run_story(pair.cluster.acts()[0].moment);
        assert!(story.is_some_and(|story| story.over));
    }

    #[test]
    fn every_fault_of_a_script_is_listed_also_in_the_opened_recording() {
        let mut pair = Pair::new();
        let faults = ["crash n1", "crash n2", "restart n1", "restart n2", "pause n3"];
        let script = faults.join("; ") + "; grpc c2 n3 Put CgFhEgEx; cancel c2 1";
        assert!(run_line(&mut pair.cluster, &script).ok);
        pair.exchange();
        assert_eq!(pair.terminal(), faults);
        pair.lab.recall();
        assert_eq!(pair.terminal(), faults);
    }

    #[test]
    fn a_command_in_the_past_goes_to_the_present() {
        let mut pair = Pair::new();
        pair.lab.seek(5);
        pair.exchange();
        assert_eq!(pair.lab.timeline.cursor(), 5);
        pair.lab.type_line(FIRST, "crash n1");
        pair.exchange();
        assert_eq!(
            (pair.lab.timeline.digest(), pair.lab.timeline.branch()),
            (pair.cluster.digest(), 0)
        );
    }

    #[test]
    fn after_leaving_the_recording_is_an_ordinary_run() {
        let mut pair = Pair::new();
        pair.lab.leave_live();
        assert!(pair.lab.run_to_end("put a 1").ok);
        assert!(pair.lab.live.outbox.is_empty() && pair.lab.timeline.acts().len() == 1);
    }
}
