//! A world that runs as fast as it can. Nothing is recorded, and it only does the work that its clause needs.

use crate::{
    base::Time,
    lab::script::Clause,
    sim::{
        Action, Moment, MomentId, Scenario, World,
        check::{Checks, Violation},
        timeline::Act,
    },
};

#[derive(Clone)]
pub(super) struct Replay {
    pub world: World,
    /// The last moment.
    pub moment: MomentId,
    /// The first promise that was broken. It's only looked for if the clause is about promises.
    pub violation: Option<Violation>,
    clause: Clause,
    checks: Option<Checks>,
    /// The clause's event only counts after this moment.
    since: MomentId,
    has_happened: bool,
}

impl Replay {
    pub(crate) fn new(scenario: &Scenario, clause: Clause, since: MomentId) -> Replay {
        let (world, start) = World::new(scenario, clause.is_event());
        let mut checks = matches!(clause, Clause::Broken(_)).then(Checks::new);
        checks.iter_mut().for_each(|checks| _ = checks.observe(&world, 0, &start));
        Replay { world, moment: 0, violation: None, clause, checks, since, has_happened: false }
    }

    pub(crate) fn holds(&self) -> bool {
        if let Clause::Broken(broken) = self.clause {
            return self.violation.is_some() == broken;
        }
        self.has_happened || self.clause.holds_in(&self.world)
    }

    /// Goes to the next moment. Returns false if none is due by `until`.
    pub(crate) fn step(&mut self, until: Time) -> bool {
        self.world.advance(until).map(|moment| self.observe(&moment)).is_some()
    }

    /// Lets time pass. Returns false if it has stopped early, because `stop` said so.
    pub(crate) fn advance(&mut self, until: Time, stop: &dyn Fn(&Replay) -> bool) -> bool {
        while !stop(self) {
            if !self.step(until) {
                return true;
            }
        }
        false
    }

    /// Carries out an action if it makes sense now.
    pub(crate) fn act(&mut self, at: Time, action: &Action) -> Option<Act> {
        let moment = self.world.act(at, action.clone()).ok()?;
        self.observe(&moment);
        Some(Act { moment: self.moment, at, action: action.clone() })
    }

    /// Repeats a recorded run exactly, up to a moment.
    pub(crate) fn repeat(&mut self, acts: &[Act], until: MomentId) {
        for id in self.moment + 1..=until {
            match acts.binary_search_by_key(&id, |act| act.moment) {
                Ok(at) => drop(self.act(acts[at].at, &acts[at].action)),
                Err(_) => _ = self.step(Time(u64::MAX)),
            }
        }
    }

    fn observe(&mut self, moment: &Moment) {
        self.moment += 1;
        if let Some(checks) = self.checks.as_mut().filter(|_| self.violation.is_none()) {
            self.violation = checks.observe(&self.world, self.moment, moment).into_iter().next();
        }
        if self.clause.is_event() && self.moment > self.since && !self.has_happened {
            self.has_happened = self.clause.happens_in(&self.world, self.moment, moment);
        }
    }
}
