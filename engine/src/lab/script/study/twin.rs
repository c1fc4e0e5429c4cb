//! A second run that keeps step with yours: another branch, or your actions in a cluster with other flags.

use crate::{
    base::{Text, Time},
    lab::{
        insight::difference::{self, Difference, SLACK},
        script::{run::by_member, syntax::scenario},
    },
    sim::timeline::{Timeline, last_shared},
};

/// What a run is compared with.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Other {
    Branch(usize),
    /// Flags of `cluster`.
    Flags(Vec<String>),
}

/// The second run.
#[derive(Clone, Debug)]
pub struct Twin {
    pub other: Other,
    pub timeline: Timeline,
    /// The first difference. Your run is side 0.
    pub difference: Option<Difference>,
    /// The branch of your run that it follows, and how many of its actions have been repeated.
    branch: usize,
    repeated: usize,
    /// The runs are the same before this time.
    same_until: Time,
}

impl Twin {
    /// Creates the second run, at the same time as `main`.
    ///
    /// # Errors
    /// Why the two can't be compared.
    pub fn new(main: &Timeline, other: Other) -> Result<Twin, Text> {
        let (timeline, same_until) = match &other {
            Other::Branch(at) if *at == main.branch() => {
                return Err(text!("you're on branch {}; name another one", at + 1));
            }
            Other::Branch(at) => {
                check_branch(main, *at)?;
                let mut timeline = main.clone();
                timeline.switch(*at);
                let shared = last_shared(main.acts(), timeline.acts()).min(main.head());
                (timeline, main.moments()[shared as usize].at)
            }
            Other::Flags(_) if main.has_files() => {
                return Err(text!(
                    "this cluster began with your files, so it can't be started again"
                ));
            }
            Other::Flags(flags) => {
                let own = scenario::words(main.scenario());
                let words: Vec<Vec<u8>> =
                    own.split(' ').chain(flags.iter().map(String::as_str)).map(Vec::from).collect();
                (Timeline::new(scenario::parse(&words).map_err(|error| error.message)?), Time(0))
            }
        };
        let branch = main.branch();
        let mut twin = Twin { other, timeline, difference: None, branch, repeated: 0, same_until };
        twin.catch_up(main);
        Ok(twin)
    }

    /// Goes to the time of `main`'s playhead. If you've switched to the branch that was on the other side, the two change places.
    pub fn follow(&mut self, main: &Timeline) {
        let Twin { branch, repeated, .. } = *self;
        let is_late = matches!(self.other, Other::Flags(_))
            && main.acts().get(repeated).is_some_and(|act| act.at < self.timeline.end());
        if branch == main.branch() && !is_late {
            return self.catch_up(main);
        }
        let other = if self.other == Other::Branch(main.branch()) {
            Other::Branch(branch)
        } else {
            self.other.clone()
        };
        if let Ok(twin) = Twin::new(main, other) {
            *self = twin;
        }
    }

    fn catch_up(&mut self, main: &Timeline) {
        let (end, timeline) = (main.end(), &mut self.timeline);
        let acts =
            if let Other::Flags(_) = self.other { &main.acts()[self.repeated..] } else { &[] };
        if !acts.is_empty()
            || timeline.next_at().is_some_and(|next| next <= end) && timeline.end() < end
        {
            timeline.seek(timeline.head());
            acts.iter().for_each(|act| timeline.redo(act));
            timeline.advance(end);
            self.repeated += acts.len();
        }
        if self.difference.is_none() && end.since(SLACK) > self.same_until {
            self.difference =
                difference::first([main, timeline], self.same_until..=end.since(SLACK));
            self.same_until = end.since(SLACK);
        }
        if self.difference.is_none() && matches!(self.other, Other::Branch(_)) {
            // a command isn't a matter of timing, so it counts at once
            let runs = [main, &*timeline];
            let is_command = |first: &Difference| {
                runs[first.side].acts().iter().any(|act| act.moment == first.moment)
            };
            self.difference = difference::first(runs, self.same_until..=end).filter(is_command);
        }
        timeline.seek_time(main.now());
        timeline.advance(main.now());
    }

    /// The time up to which the runs were compared.
    pub fn compared_until(&self) -> Time {
        self.same_until
    }

    /// Says what the first difference is.
    pub(crate) fn report(&self) -> Text {
        match &self.difference {
            None => text!("no difference up to {}", self.same_until),
            Some(Difference { side: 0, at, trace, .. }) => {
                text!("first difference, at {}, only in this run: {}", at, by_member(trace))
            }
            Some(Difference { at, trace, .. }) => {
                text!("first difference, at {}, only in the other run: {}", at, by_member(trace))
            }
        }
    }
}

/// Returns an error if there's no such branch.
pub(crate) fn check_branch(timeline: &Timeline, at: usize) -> Result<(), Text> {
    match at < timeline.branches().len() {
        true => Ok(()),
        false => Err(text!("there's no branch {}; branches lists them", at + 1)),
    }
}
