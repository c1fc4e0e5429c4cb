//! Commands that keep running while you type others. `jobs` shows their output and the results of the last loads,
//! `type` sends a line to the standard input of a command, and `cancel` stops a command like Ctrl+C.

use super::{
    command::{Command, TERMINAL},
    error::ParseError,
    run::Waiting,
    syntax::{
        parse::Args,
        print,
        value::{client, number},
    },
};
use crate::{
    base::{Text, ToText},
    etcd::{clientv3::client::OUTCOMES_KEPT, etcdctl::Printed},
    sim::{
        Action, ClientId, Load, RequestId, What, World, timeline::Timeline,
        trace::Client::LoadEnded,
    },
};

impl Args<'_> {
    /// `type c1 5 "watch a"`
    pub(super) fn type_line(&mut self) -> Result<Command, ParseError> {
        let client = self.take("CLIENT", client)?;
        let command = self.take("NUMBER", number)?;
        let line = self.take("LINE", |text| Ok(text.to_string()))?;
        Ok(Command::Act(Action::Type { client, command, line }))
    }

    /// Returns the command's standard input, if it has any, and removes it from the words.
    pub(super) fn input(&mut self) -> Option<Vec<u8>> {
        let at = self.tokens.iter().position(|token| token.is_input)?;
        Some(self.tokens.remove(at).bytes)
    }
}

/// Returns the running commands of all clients or of one, each with its output below. After them come the last loads
/// that have ended, each with its result.
pub(crate) fn jobs(timeline: &Timeline, of: Option<ClientId>) -> Text {
    let is_asked_for = |client: ClientId| of.is_none_or(|of| client == of);
    let clients = timeline.world().clients().filter(|client| is_asked_for(client.id));
    let all = clients
        .flat_map(|client| client.commands().map(move |(n, running)| (client.id, n, running)));
    let going = all.filter_map(|(client, number, running)| {
        let (line, text) = match running.load() {
            Some(load) => {
                let (sent, all) = load.progress();
                (
                    line_of(*load.settings()),
                    text!("{} of {} {request|requests} sent", sent, all) + "\n",
                )
            }
            None => (print::call(&running.call()?.without_passwords()), running.written()?.shown()),
        };
        Some(Text::from(format!("[c{client} {number}] {line}\n")) + text)
    });
    let past = &timeline.moments()[..=timeline.cursor() as usize];
    let ended = past.iter().rev().flat_map(|moment| {
        moment.traces.iter().filter_map(move |trace| {
            let What::Client(LoadEnded { client, result }) = &trace.what else { return None };
            let head = text!("[c{}, over at {}] {}", client, moment.at, line_of(result.load));
            is_asked_for(*client).then(|| head + "\n" + result.to_text() + "\n")
        })
    });
    let mut ended: Vec<Text> = ended.take(OUTCOMES_KEPT).collect();
    ended.reverse();
    let shown: Text = going.chain(ended).collect();
    if shown.is_empty() { text!("nothing is running") } else { shown }
}

fn line_of(load: Load) -> String {
    Command::Load { client: TERMINAL, load }.to_string()
}

/// Returns what a running command has printed so far.
pub fn printed<'a>(timeline: &'a Timeline, waiting: &Waiting) -> Option<&'a Printed> {
    let client = timeline.world().client(waiting.client)?;
    let (_, running) = client.commands().find(|(number, _)| *number == waiting.command)?;
    running.printed()
}

/// Returns true if a command is waiting for others, so that you can type more.
pub fn is_standing(timeline: &Timeline, waiting: &Waiting) -> bool {
    standing(timeline.world(), waiting.client, waiting.command).is_some()
}

/// Returns the output of a running command once it's waiting for others. From then on, its terminal is free.
pub(super) fn standing(world: &World, client: ClientId, command: RequestId) -> Option<Printed> {
    let client = world.client(client)?;
    let (_, running) = client.commands().find(|(number, _)| *number == command)?;
    let printed = running.printed()?;
    let is_example = running.program().is_some_and(|it| it.example().is_some());
    let waits = is_example
        || client.requests_of(command).all(|r| r.request.is_stream() && r.stream.got() > 0);
    waits.then(|| printed.clone())
}

#[cfg(test)]
mod tests {
    use crate::lab::script::run_line;
    use crate::sim::Scenario;
    use crate::sim::timeline::Timeline;

    #[test]
    fn a_line_typed_before_a_member_answers_is_sent_later() {
        let mut timeline = Timeline::new(Scenario::new(3, 1));
        let mut run = |line: &str| run_line(&mut timeline, line).text;
        run("run until leader; run 3s; crash n1; crash n2; crash n3");
        run("watch --interactive");
        let jobs = run("jobs");
        let number = jobs.trim_start_matches("[c1 ").split(']').next().unwrap_or_default();
        run(&format!("type c1 {number} \"watch a\"; type c1 {number} \"watch b\""));
        run("restart n1; restart n2; restart n3; run until leader; run 10s");
        run("put a 1; put b 2; run 1s");
        assert_eq!(run("jobs"), format!("[c1 {number}] watch --interactive\nPUT\na\n1\nPUT\nb\n2"));
    }

    #[test]
    fn the_result_of_a_load_can_be_looked_up_afterwards() {
        let mut timeline = Timeline::new(Scenario::new(3, 1));
        let mut run = |line: &str| run_line(&mut timeline, line).text;
        run("run until leader; run 3s; request c2 load 50/s put --for=1s; run 500ms");
        let going = run("jobs");
        assert!(going.starts_with("[c2 "), "{going}");
        assert!(
            going.contains("] load 50/s put --for=1s\n") && going.contains(" of 50 requests sent")
        );
        run("run 2s");
        let over = run("jobs c2");
        assert!(over.starts_with("[c2, over at "), "{over}");
        assert!(
            over.contains("] load 50/s put --for=1s\n50 put in 1s: 50 answered\nlatency "),
            "{over}"
        );
        assert_eq!(run("jobs c1"), "nothing is running");
        run("seek 10");
        assert_eq!(run("jobs"), "nothing is running", "that's still to come");
    }

    #[test]
    fn a_watch_goes_on_while_others_write() {
        let mut timeline = Timeline::new(Scenario::new(3, 1));
        let mut run = |line: &str| run_line(&mut timeline, line).text;
        run("run until leader; run 3s");
        assert_eq!(run("watch a"), "");
        assert_eq!(run("put a 1"), "OK");
        run("put b 1; del a; run 100ms");
        assert_eq!(
            run("jobs"),
            "[c1 1] watch a\nPUT\na\n1\nDELETE\na\n\n".trim_end_matches('\n').to_string() + "\n"
        );
        assert_eq!(run("cancel c1 1"), "");
        assert_eq!(run("jobs"), "nothing is running");
    }
}
