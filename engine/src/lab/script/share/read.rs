//! Reads the lines of a share text. The top of [`crate::lab::script::share`] describes the format.

use super::{OLDEST, RunSummary, ShareError, SharedBranch, SharedTree, VERSION, brief};
use crate::{
    base::{Text, Time, hash::sum::crc32c},
    etcd::etcdctl::node,
    lab::script::{Command, syntax::parse::parse_for_any as parse},
    sim::{
        MomentId, Scenario,
        timeline::{Act, MOMENTS_MAX},
    },
};

pub(super) fn read(text: &str) -> Result<SharedTree, ShareError> {
    let mut reader = Reader { lines: lines(text), at: 0, sum: 0, version: VERSION };
    reader.version()?;
    let scenario = reader.scenario()?;
    let mut branches = vec![reader.branch(None)?];
    while let Some(parent) =
        reader.branch_after(&format!("branch {} from ", branches.len() + 1), &branches)?
    {
        branches.push(reader.branch(Some((parent, &branches[parent])))?);
    }
    let open = reader.branch_after("open ", &branches)?.unwrap_or(0);
    let seen = reader.summary()?;
    reader.end(branches.iter().map(|branch| branch.actions.len()).sum())?;
    Ok(SharedTree { scenario, branches, open, seen })
}

/// Returns the lines of the run with their line numbers, from its first line to its `end` line. Leaves out empty
/// lines, and what a mail program has put before each line. If there is no first line of a run, returns all lines.
pub(super) fn lines(text: &str) -> Vec<(usize, &str)> {
    let all = text.lines().enumerate().map(|(i, line)| (i + 1, line.trim()));
    let all: Vec<(usize, &str)> = all.filter(|(_, line)| !line.is_empty()).collect();
    let Some((first, before)) =
        all.iter().enumerate().find_map(|(at, (_, line))| Some((at, &line[..begins(line)?])))
    else {
        return all;
    };
    let mut lines = Vec::new();
    for &(number, line) in &all[first..] {
        let line = line.strip_prefix(before.trim()).unwrap_or(line).trim();
        if !line.is_empty() {
            lines.push((number, line));
        }
        if line.starts_with("end ") {
            break;
        }
    }
    lines
}

/// Returns the position in a line where the first line of a run begins.
pub(super) fn begins(line: &str) -> Option<usize> {
    let at = line.find(TITLE)?;
    let version = &line[at + TITLE.len()..];
    (!version.is_empty() && version.bytes().all(|byte| byte.is_ascii_digit())).then_some(at)
}

/// The beginning of the first line.
const TITLE: &str = "etcdscope ";

pub(super) fn error(line: usize, message: Text, remedy: Text) -> ShareError {
    ShareError { line, message, remedy }
}

struct Reader<'a> {
    /// The lines that aren't empty, with their line numbers.
    lines: Vec<(usize, &'a str)>,
    at: usize,
    /// The CRC of all lines that were taken so far.
    sum: u32,
    version: u64,
}

impl<'a> Reader<'a> {
    fn peek(&self) -> Option<&'a str> {
        self.lines.get(self.at).map(|(_, line)| *line)
    }

    fn take(&mut self) -> Result<(usize, &'a str), ShareError> {
        let Some((number, line)) = self.lines.get(self.at).copied() else {
            let last = self.lines.last().map_or(1, |(number, _)| *number);
            let remedy = text!("copy all of it, including its last line `end`");
            return Err(error(last, text!("the text was cut off here"), remedy));
        };
        self.at += 1;
        self.sum = crc32c(crc32c(self.sum, line.as_bytes()), b"\n");
        Ok((number, line))
    }

    fn version(&mut self) -> Result<(), ShareError> {
        let no_share = |line| {
            let remedy = text!("the first line would be `etcdscope {}`", VERSION);
            error(line, text!("this text wasn't shared from here"), remedy)
        };
        if self.lines.is_empty() {
            return Err(no_share(1));
        }
        let (number, line) = self.take()?;
        match line.strip_prefix(TITLE).map(str::parse::<u64>) {
            Some(Ok(version @ OLDEST..=VERSION)) => {
                self.version = version;
                Ok(())
            }
            Some(Ok(newer)) if newer > VERSION => {
                let message =
                    text!("this page can't read format {}, only up to {}", newer, VERSION);
                Err(error(number, message, text!("reload the page to get its newest version")))
            }
            Some(Ok(older)) if older > 0 => {
                let message = text!(
                    "format {} is too old for this page, which reads {} to {}",
                    older,
                    OLDEST,
                    VERSION
                );
                let remedy = text!("open it with the version of the page that wrote it");
                Err(error(number, message, remedy))
            }
            _ => Err(no_share(number)),
        }
    }

    fn scenario(&mut self) -> Result<Scenario, ShareError> {
        let (number, line) = self.take()?;
        let remedy = || text!("write a line such as `cluster 5`");
        pick!(self.command(number, line)?, Command::Cluster(scenario) => scenario)
            .ok_or_else(|| error(number, text!("the cluster is missing here"), remedy()))
    }

    fn command(&self, number: usize, line: &str) -> Result<Command, ShareError> {
        match parse(line) {
            Ok(Some(command)) => Ok(command),
            Ok(None) => Err(error(number, text!("there's no command"), text!("write one"))),
            Err(mistake) => {
                let remedy =
                    if mistake.remedy.is_empty() { text!("correct it") } else { mistake.remedy };
                Err(error(number, text!("{} in `{}`", mistake.message, brief(line)), remedy))
            }
        }
    }

    /// Reads a line that begins with these words and ends with the number of a branch, if there is one. Returns its index.
    fn branch_after(
        &mut self,
        words: &str,
        known: &[SharedBranch],
    ) -> Result<Option<usize>, ShareError> {
        let Some(named) = self.peek().and_then(|line| line.strip_prefix(words)) else {
            return Ok(None);
        };
        let (number, _) = self.take()?;
        match named.parse::<usize>() {
            Ok(named) if (1..=known.len()).contains(&named) => Ok(Some(named - 1)),
            _ => Err(error(
                number,
                text!("there's no such branch above this line"),
                text!("correct it"),
            )),
        }
    }

    /// Reads the actions of a branch, and its `seek` line.
    fn branch(
        &mut self,
        parent: Option<(usize, &SharedBranch)>,
    ) -> Result<SharedBranch, ShareError> {
        // a branch leaves its parent after the parent has left its own
        let fork = parent.and_then(|(_, it)| it.parent.and(it.actions.first()));
        let mut actions: Vec<Act> = Vec::new();
        while self.peek().is_some_and(|line| line.starts_with('@'))
            || parent.is_some() && actions.is_empty()
        {
            let act = self.act(actions.last().or(fork))?;
            actions.push(act);
        }
        self.position(parent.map(|(at, _)| at), actions)
    }

    fn act(&mut self, before: Option<&Act>) -> Result<Act, ShareError> {
        let (number, line) = self.take()?;
        let mut words = line.strip_prefix('@').unwrap_or_default().splitn(3, ' ');
        let mut next = || words.next().unwrap_or_default();
        let (moment, at, line) = (next(), next(), next());
        let (Ok(moment), Ok(at)) = (moment.parse(), at.parse::<u64>().map(Time)) else {
            let remedy = text!("write `@MOMENT MICROSECONDS COMMAND`");
            return Err(error(number, text!("this isn't an action"), remedy));
        };
        check_moment(number, moment)?;
        let (last, since) = before.map_or((0, Time(0)), |act| (act.moment, act.at));
        if moment <= last || at < since {
            let message = text!("this action comes before the one above it");
            return Err(error(number, message, text!("put actions in the order of their moments")));
        }
        let mut actions = self.command(number, line)?.actions();
        match (actions.pop(), actions.is_empty()) {
            (Some(action), true) => Ok(Act { moment, at, action }),
            (Some(_), false) => {
                let message = text!("`{}` is two actions", brief(line));
                Err(error(number, message, text!("write one for each direction, with ->")))
            }
            (None, _) => {
                let message = text!("`{}` doesn't change the cluster", brief(line));
                Err(error(number, message, text!("leave the line out")))
            }
        }
    }

    /// Reads the `seek` line that ends a branch: the moment that was looked at, the last moment and, from format 4 on, the
    /// times of both.
    fn position(
        &mut self,
        parent: Option<usize>,
        actions: Vec<Act>,
    ) -> Result<SharedBranch, ShareError> {
        let (number, line) = self.take()?;
        let Some(place) = line.strip_prefix("seek ") else {
            let message = text!("`{}` is neither an action nor `seek`", brief(line));
            return Err(error(number, message, text!("write `seek MOMENT`")));
        };
        let moment = |text: &str| -> Option<(MomentId, Option<Time>)> {
            match text.split_once(' ').filter(|_| self.version > OLDEST) {
                Some((moment, at)) => Some((moment.parse().ok()?, Some(Time(at.parse().ok()?)))),
                None => Some((text.parse().ok()?, None)),
            }
        };
        let (cursor, head) = match place.split_once(" of ") {
            Some((cursor, head)) => (moment(cursor), moment(head).map(Some)),
            None => (moment(place), Some(None)),
        };
        let (Some((cursor, cursor_at)), Some(head)) = (cursor, head) else {
            return Err(error(number, text!("this isn't a moment"), text!("write `seek MOMENT`")));
        };
        let least = actions.last().map_or(0, |act| act.moment).max(cursor);
        let (head, ended_at) = head.unwrap_or((least, cursor_at));
        check_moment(number, head.max(cursor))?;
        if head < least {
            let message = text!("the position is outside the recording");
            return Err(error(number, message, text!("write `seek MOMENT of LAST`")));
        }
        Ok(SharedBranch { parent, actions, cursor, head, times: cursor_at.zip(ended_at) })
    }

    /// Reads a line such as `seen 5 n3 8e1f02a7`, if there is one.
    fn summary(&mut self) -> Result<Option<RunSummary>, ShareError> {
        let Some(line) = self.peek().and_then(|line| line.strip_prefix("seen ")) else {
            return Ok(None);
        };
        let words: Vec<&str> = line.split(' ').collect();
        let (number, _) = self.take()?;
        let summary = || {
            let [members, leader, data] = words[..] else { return None };
            let data = u32::from_str_radix(data, 16).ok()?;
            Some(RunSummary { members: members.parse().ok()?, leader: node(leader).ok(), data })
        };
        let wrong =
            || error(number, text!("this isn't a summary of the run"), text!("leave the line out"));
        summary().map(Some).ok_or_else(wrong)
    }

    fn end(&mut self, count: usize) -> Result<(), ShareError> {
        let expected = self.sum;
        let (number, line) = self.take()?;
        let mut words = line.split_whitespace();
        let (end, stated, sum) = (words.next(), words.next(), words.next());
        if end != Some("end") || stated.and_then(|n| n.parse::<usize>().ok()) != Some(count) {
            let message =
                text!("`{}` doesn't end a text of {} {action|actions}", brief(line), count);
            return Err(error(number, message, text!("lines are missing; copy all of it")));
        }
        if sum.is_some_and(|sum| u32::from_str_radix(sum, 16) != Ok(expected)) {
            let remedy =
                text!("copy it again, or leave out the last word if you changed it yourself");
            return Err(error(number, text!("the text has changed since it was shared"), remedy));
        }
        Ok(())
    }
}

fn check_moment(line: usize, moment: MomentId) -> Result<(), ShareError> {
    if moment <= MOMENTS_MAX {
        return Ok(());
    }
    let message = text!("moment {} is too late; at most {} can be replayed", moment, MOMENTS_MAX);
    Err(error(line, message, text!("open a shorter one")))
}
