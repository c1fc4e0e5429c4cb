//! The result of a command: its text, whether it succeeded and, for etcdctl, which stream each part went to.

use super::ParseError;
use crate::{
    base::{Text, ToText},
    etcd::etcdctl::{Printed, Stream},
    sim::check::Violation,
};

/// The result of a command.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Output {
    /// The command's output, without a line end at the end.
    pub text: Text,
    /// False if the command failed, or if a promise was broken while it was running.
    pub ok: bool,
    /// The promises that were broken while the command was running.
    pub violations: Vec<Violation>,
    /// For a command of etcdctl: the same text by stream, and the exit code.
    pub printed: Option<Printed>,
}

impl Output {
    pub(super) fn new(text: impl Into<Text>, ok: bool) -> Output {
        Output { text: text.into().trim_line_end(), ok, violations: Vec::new(), printed: None }
    }

    pub(super) fn ok(text: impl Into<Text>) -> Output {
        Output::new(text, true)
    }

    /// Creates the result of a command that failed.
    pub fn failed(message: impl ToText) -> Output {
        Output::new(text!("Error: {}", message), false)
    }

    /// Creates the result of an etcdctl command from its output.
    pub(super) fn from_printed(printed: Printed) -> Output {
        Output { printed: Some(printed.clone()), ..Output::new(printed.text(), printed.code == 0) }
    }

    /// Creates the result for a line that isn't a valid command.
    pub fn mistake(mistake: &ParseError) -> Output {
        match mistake.printed() {
            Some(printed) => Output::from_printed(printed),
            None => Output::new(mistake.to_text(), false),
        }
    }

    /// Returns the exit code that a shell would report.
    pub fn exit(&self) -> u8 {
        self.printed.as_ref().map_or(u8::from(!self.ok), |printed| printed.code)
    }

    /// Appends the result of the next command.
    pub fn and(self, next: Output) -> Output {
        let printed = match (&self.printed, &next.printed) {
            (None, None) => None,
            _ => Some(self.by_stream().and(next.by_stream())),
        };
        let texts = [self.text, next.text];
        let texts: Vec<Text> = texts.into_iter().filter(|text| !text.is_empty()).collect();
        let violations = [self.violations, next.violations].concat();
        Output { text: Text::join(texts, "\n"), ok: self.ok && next.ok, violations, printed }
    }

    fn by_stream(&self) -> Printed {
        self.printed.clone().unwrap_or_else(|| {
            let mut printed = Printed { code: self.exit(), ..Printed::default() };
            if !self.text.is_empty() {
                printed.put(Stream::Lab, self.text.clone() + "\n");
            }
            printed
        })
    }

    /// Returns one line for each broken promise, with the first violation and the number of others.
    pub fn broken(&self) -> Vec<Text> {
        let mut first: Vec<(&Violation, usize)> = Vec::new();
        for violation in &self.violations {
            match first.iter_mut().find(|(known, _)| known.property == violation.property) {
                Some((_, more)) => *more += 1,
                None => first.push((violation, 0)),
            }
        }
        let line = |(violation, more): (&Violation, usize)| match more {
            0 => text!("Error: {}", violation),
            more => text!("Error: {}, and {} more like it", violation, more),
        };
        first.into_iter().map(line).collect()
    }

    pub(super) fn with(self, broken: &[Violation]) -> Output {
        Output { ok: self.ok && broken.is_empty(), violations: broken.to_vec(), ..self }
    }
}

/// The text, then a line for each broken promise.
impl ToText for Output {
    fn to_text(&self) -> Text {
        let text = Some(self.text.clone()).filter(|text| !text.is_empty());
        Text::join(text.into_iter().chain(self.broken()).collect(), "\n")
    }
}
display_in_english!(Output);

#[cfg(test)]
mod tests {
    use crate::lab::script::{self, run_line};
    use crate::sim::Scenario;
    use crate::sim::timeline::Timeline;

    #[test]
    fn output_keeps_the_streams_and_the_exit_code_of_etcdctl() {
        let mut timeline = Timeline::new(Scenario::default());
        let mut run = |line: &str| run_line(&mut timeline, line);
        assert_eq!((run("run until leader").printed, run("crash").exit()), (None, 1));
        let printed = run("put a 1 --cacert=ca.crt").printed.expect("etcdctl");
        assert_eq!((printed.code, &*printed.stdout(), &*printed.stderr()), (0, "OK\n", ""));
        assert!(printed.text().contains("--cacert"), "{printed:?}");
        let mistake = run("get a -w yaml");
        let printed = mistake.printed.clone().expect("etcdctl");
        let error = "Error: unsupported output format\n";
        assert_eq!((mistake.exit(), &*printed.stdout(), &*printed.stderr()), (4, "", error));
        assert_eq!(mistake.text, script::parse("get a -w yaml").unwrap_err().to_string());
        let several = run("status; get b -w yaml; get a");
        assert_eq!((several.ok, several.exit()), (false, 0));
        let printed = several.printed.expect("etcdctl");
        assert_eq!((&*printed.stdout(), &*printed.stderr()), ("a\n1\n", error));
    }
}
