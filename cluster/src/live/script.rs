//! The lab's commands, sent by a script or by the page. Time is real here, so a command that lets time pass waits for it.

use super::{Cluster, Live};
use crate::options;
use engine::{
    base::{Index, Time},
    lab::script::{self, Command, Goal, clause::goal, commands::state_output, run::keeps_running},
    sim::{ClientId, Moment, RequestId, World},
};
use tokio::sync::oneshot;

/// What a command has printed. It's an error if the command has failed.
pub type Printed = Result<String, String>;

/// Runs the commands of a text one after the other, up to the first that fails. Unless `waits` is true, a command of etcdctl is
/// only begun.
pub async fn run(cluster: &Cluster, text: &str, waits: bool) -> Printed {
    let lines = script::commands(text).into_iter();
    let lines: Vec<_> = lines.map(|it| it.map(String::from).map_err(|it| it.to_string())).collect();
    let mut all = String::new();
    for line in lines {
        let printed = match line {
            Ok(line) if line.trim() == "clients" => Ok(cluster.programs.list()),
            Ok(line) => {
                let (done, printed) = oneshot::channel();
                cluster.send_in_turn(move |live| live.run_line(&line, waits, done)).await;
                printed.await.unwrap_or_else(|_| Err("Error: the cluster was reset".into()))
            }
            Err(mistake) => Err(mistake),
        };
        let (Ok(text) | Err(text)) = &printed;
        all.extend(text.lines().flat_map(|line| [line, "\n"]));
        if printed.is_err() {
            return Err(all);
        }
    }
    Ok(all)
}

/// The commands that wait for something.
#[derive(Default)]
pub struct Waiters(Vec<(Until, oneshot::Sender<Printed>)>);

enum Until {
    Now(String),
    Time(Time),
    Ended(ClientId, RequestId),
    /// `commit` is the highest commit index at the start.
    Goal {
        goal: Goal,
        commit: Index,
        limit: Time,
        end: Time,
    },
}

impl Live {
    fn run_line(&mut self, line: &str, waits: bool, done: oneshot::Sender<Printed>) {
        match self.begin(line, waits) {
            Ok(until) => self.waiters.0.push((until, done)),
            Err(error) => _ = done.send(Err(error)),
        }
        self.publish_links();
        self.waiters.settle(|until| until.outcome(&self.world, None));
    }

    fn begin(&mut self, line: &str, waits: bool) -> Result<Until, String> {
        let nothing = Until::Now(String::new());
        if line.trim() == "reset" {
            return self.reset(&self.world.scenario().clone()).map(|()| nothing);
        }
        let command = script::parse_in(&self.world, line).map_err(|it| it.to_string())?;
        Ok(match command {
            None => nothing,
            Some(Command::Status) => Until::Now(state_output::status(&self.world).to_string()),
            Some(Command::Cluster(_)) => {
                // the words are read again, because a live cluster has other defaults
                let words: Vec<String> =
                    line.split_whitespace().skip(1).map(String::from).collect();
                self.reset(&options::cluster(&words)?)?;
                nothing
            }
            Some(Command::Export { member, .. }) => {
                return Err(format!(
                    "Error: /run only answers with text. To get the files, GET /disk/{member}"
                ));
            }
            Some(Command::Run(span)) => Until::Time(self.now + span),
            Some(Command::RunUntil { goal, limit }) if !matches!(goal, Goal::Holds(_)) => {
                let commit = goal::highest_commit(&self.world);
                Until::Goal { goal, commit, limit, end: self.now + limit }
            }
            Some(command) if command.is_action() => {
                let (mut request, failed) = (None, |why: String| format!("Error: {why}"));
                for action in
                    command.actions_in(&self.world).map_err(|it| failed(it.to_string()))?
                {
                    request = self.act(action).map_err(|it| failed(it.to_string()))?;
                }
                match (command, request) {
                    (Command::Call { client, .. } | Command::Load { client, .. }, Some(number))
                        if waits && !keeps_running(&self.world, client, number) =>
                    {
                        Until::Ended(client, number)
                    }
                    _ => nothing,
                }
            }
            Some(_) => return Err(format!("Error: `{line}` {NOT_LIVE}")),
        })
    }
}

const NOT_LIVE: &str = "needs the recording, so type it in the page. A live cluster takes faults, etcdctl's \
    commands, `status`, `clients`, `reset`, `cluster`, `run 2s`, and `run until` with leader, idle, commit or a decision";

impl Waiters {
    pub fn observe(&mut self, world: &World, moment: &Moment) {
        self.settle(|until| until.outcome(world, Some(moment)));
    }

    /// Ends the waits whose time is up.
    pub fn give_up(&mut self, now: Time) {
        self.settle(|until| match until {
            Until::Time(end) if *end <= now => Some(Ok(String::new())),
            Until::Goal { goal, limit, end, .. } if *end <= now => {
                Some(Err(format!("Error: {goal} didn't happen within {limit}")))
            }
            _ => None,
        });
    }

    fn settle(&mut self, outcome: impl Fn(&Until) -> Option<Printed>) {
        for at in (0..self.0.len()).rev() {
            if let Some(printed) = outcome(&self.0[at].0) {
                let _ = self.0.swap_remove(at).1.send(printed);
            }
        }
    }
}

impl Until {
    fn outcome(&self, world: &World, moment: Option<&Moment>) -> Option<Printed> {
        match self {
            Until::Now(text) => Some(Ok(text.clone())),
            Until::Time(_) => None,
            Until::Ended(client, command) => {
                let printed = world.client(*client)?.printed(*command)?;
                let text = printed.text().to_string();
                Some(if printed.code == 0 { Ok(text) } else { Err(text) })
            }
            Until::Goal { goal, commit, .. } => {
                let is_found = moment.is_some_and(|moment| goal.found_in(moment).is_some());
                (is_found || goal.is_reached(world, *commit)).then(|| Ok(String::new()))
            }
        }
    }
}
