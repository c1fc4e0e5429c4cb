//! What Prometheus would see: each member's counters and histograms, and the alerts of etcd's own rules.
//!
//! Members count nothing themselves. [`Monitor`] reads the recorded moments, each of them once. It scrapes all members at regular
//! intervals and evaluates the rules after each scrape. The rules wait for minutes and an exercise lasts seconds, so in their
//! windows and delays a second counts as a minute. Thresholds aren't scaled. `docs/alerts.md` lists what is simplified.

mod alert;
mod rule;
mod series;
mod tally;
mod target;

pub use alert::{Alert, Finding, Subject};
pub use rule::AlertRule;
pub(crate) use rule::method_is_stream;
pub(crate) use series::{Counters, Histogram, Series};

use crate::{
    base::{MachineId, NOWHERE, Name, SmallMap, Time, stable_sort::Order},
    etcd::{
        raft::{self, trace::Membership},
        server::{self, AlarmType, EtcdServer, trace::Alarm},
    },
    sim::{
        Action, Event, Loss, Moment, MomentId, Network, PacketKind, Peer, Scenario, Trace, What,
        World,
        timeline::{Act, Sample, Timeline},
    },
};
use target::Target;

/// Returns the time that stands for this many minutes of a rule.
pub(crate) const fn minutes(count: u64) -> Time {
    Time::from_ms(count * 1000)
}

/// Half a minute, which etcd's rules assume.
const SCRAPE_INTERVAL: Time = Time(minutes(1).us() / 2);
/// Scraping begins with the first leader, because the first election would count as a minute without one. It begins at this time
/// at the latest.
const LATEST_START: Time = minutes(5);

/// The metrics and alerts of one run.
#[derive(Clone, Debug)]
pub struct Monitor {
    /// The scenario, the first sample and the actions that were read. Together they identify the run.
    scenario: Scenario,
    start: Option<Sample>,
    acts: Vec<Act>,
    /// The number of moments that were read.
    moments_read: MomentId,
    /// The links after these actions, and the last moment at which their latency was set.
    network: Network,
    latency_changed: MomentId,
    targets: SmallMap<MachineId, Target>,
    last_scrape: Time,
    is_scraping: bool,
    alerts: Vec<Alert>,
    /// The alerts that haven't ended, as indexes into `alerts`.
    open: Vec<usize>,
    alarm_changes: Vec<AlarmChange>,
}

/// An alarm was raised or disarmed.
#[derive(Clone, Debug)]
struct AlarmChange {
    moment: MomentId,
    alarm: AlarmType,
    is_raised: bool,
}

impl Monitor {
    /// Reads a run up to its playhead.
    pub fn new(timeline: &Timeline) -> Monitor {
        let start = timeline.samples().first().cloned();
        let mut monitor = Monitor { start, ..Monitor::before(timeline.scenario()) };
        monitor.read_to_playhead(timeline);
        monitor
    }

    /// Returns a monitor that has read nothing yet.
    pub fn before(scenario: &Scenario) -> Monitor {
        Monitor {
            scenario: scenario.clone(),
            start: None,
            acts: Vec::new(),
            moments_read: 0,
            network: Network::new(scenario),
            latency_changed: 0,
            targets: SmallMap::new(),
            last_scrape: Time(0),
            is_scraping: false,
            alerts: Vec::new(),
            open: Vec::new(),
            alarm_changes: Vec::new(),
        }
    }

    /// Reads the next moment of a world that isn't recorded. `caused_at` is the time of its cause.
    pub fn read_moment(
        &mut self,
        world: &World,
        moment: &Moment,
        caused_at: Time,
        action: Option<&Action>,
    ) {
        let id = self.moments_read;
        self.scrape_before(world, moment.at);
        action.into_iter().for_each(|action| self.read_action(action, id));
        self.read_event(moment, caused_at, id);
        moment.traces.iter().for_each(|trace| self.read_trace(trace, id));
        self.moments_read = id.wrapping_add(1);
    }

    /// Reads the new moments up to the playhead. Going back in time costs nothing, but another run or a fork is read from its start.
    pub fn update(&mut self, timeline: &Timeline) {
        let is_later = |act: &Act| act.moment >= self.moments_read && act.at > self.last_scrape;
        let is_same_run = self.scenario == *timeline.scenario()
            && self.start.as_ref() == timeline.samples().first()
            && self.moments_read <= timeline.head() + 1
            && timeline.acts().starts_with(&self.acts)
            && timeline.acts().get(self.acts.len()).is_none_or(is_later);
        match is_same_run {
            true => self.read_to_playhead(timeline),
            false => *self = Monitor::new(timeline),
        }
    }

    /// Returns what a member's process has counted, up to the last moment that was read.
    pub(crate) fn counters(&self, member: MachineId) -> Option<&Counters> {
        self.targets.get(&member).map(|target| &target.totals)
    }

    /// Returns a member's other counters, by their names without `etcd_`.
    pub(crate) fn tally(&self, member: MachineId) -> Vec<(&'static str, u64)> {
        self.targets.get(&member).map(|target| target.tally.named()).unwrap_or_default()
    }

    /// Returns the alerts as they were at a time: first those that are firing, then pending ones, then those that are over, the
    /// newest first. A warning is left out if its critical alert says the same.
    pub fn alerts(&self, now: Time) -> Vec<Alert> {
        let passed = |at: Option<Time>| at.filter(|at| *at < now);
        let begun = self.alerts.iter().take_while(|alert| alert.pending_since < now);
        let then = begun.map(|alert| Alert {
            fired_at: passed(alert.fired_at),
            ended_at: passed(alert.ended_at),
            ..*alert
        });
        let mut all: Vec<Alert> = Vec::new();
        for alert in then.filter(|alert| alert.fired_at.is_some() || alert.ended_at.is_none()) {
            // both begin at the same scrape or the warning begins earlier, so the warning is in the list already
            if alert.finding.is_critical {
                all.retain(|warning| !covers(&alert, warning));
            }
            all.push(alert);
        }
        all.order_by_key(|alert| {
            let age = alert.ended_at.map(|at| now.since(at));
            (age, alert.fired_at.is_none(), alert.finding.rule)
        });
        all
    }

    /// Returns the moment at which an alarm was last raised, up to `cursor`.
    pub fn raised_at(&self, alarm: AlarmType, cursor: MomentId) -> Option<MomentId> {
        let mut changes = self.alarm_changes.iter().rev();
        let last = changes.find(|it| it.moment <= cursor && it.alarm == alarm)?;
        last.is_raised.then_some(last.moment)
    }

    fn read_to_playhead(&mut self, timeline: &Timeline) {
        let moments = timeline.moments();
        for id in self.moments_read..=timeline.cursor() {
            let moment = &moments[id as usize];
            let act = timeline.acts().get(self.acts.len()).filter(|act| act.moment == id);
            let caused_at = moments[moment.cause as usize].at;
            self.read_moment(timeline.world(), moment, caused_at, act.map(|act| &act.action));
            self.acts.extend(act.cloned());
        }
        self.scrape_before(timeline.world(), timeline.now());
    }

    fn read_action(&mut self, action: &Action, id: MomentId) {
        if matches!(action, Action::Latency { .. } | Action::ZoneLatency { .. }) {
            self.latency_changed = id;
        }
        self.network.act(action, self.targets.keys().next_back().map_or(0, |last| last.0));
    }

    fn read_event(&mut self, moment: &Moment, caused_at: Time, id: MomentId) {
        if let Event::DiskDone { member } = moment.event {
            let took = moment.at.since(caused_at);
            self.targets.get_or_default(member).observe(Series::WalFsync, took, id);
        }
        // TCP sends a packet again that was lost by chance, so only a broken connection is a failure
        if let Event::Lost { from: Peer::Member(from), to: Peer::Member(to), kind, why, .. } =
            moment.event
            && matches!(kind, PacketKind::Raft(_))
            && matches!(why, Loss::Cut | Loss::Down | Loss::OtherCluster)
        {
            self.targets.get_or_default(from).observe(Series::SentFailures(to), Time(0), id);
        }
    }

    fn read_trace(&mut self, trace: &Trace, id: MomentId) {
        if trace.member == NOWHERE {
            return;
        }
        let target = self.targets.get_or_default(trace.member);
        target.read(&trace.what, id);
        if let Some(raft::Trace::Membership(Membership::SwitchedConfig { id, config })) =
            trace.raft()
        {
            target.id = *id;
            for target in self.targets.values_mut() {
                target.is_removed =
                    !config.voters.contains(target.id) && !config.learners.contains(target.id);
            }
        }
        if let What::Server(server::Trace::Alarm(
            change @ (Alarm::AlarmRaised { alarm, .. } | Alarm::AlarmDisarmed { alarm, .. }),
        )) = &trace.what
        {
            // every member applies the entry, and the first one counts
            let is_raised = matches!(change, Alarm::AlarmRaised { .. });
            if self.raised_at(*alarm, id).is_some() != is_raised {
                self.alarm_changes.push(AlarmChange { moment: id, alarm: *alarm, is_raised });
            }
        }
    }

    /// Carries out the scrapes that are due before a time.
    fn scrape_before(&mut self, world: &World, at: Time) {
        while self.last_scrape + SCRAPE_INTERVAL < at {
            self.last_scrape = self.last_scrape + SCRAPE_INTERVAL;
            let is_first = !self.is_scraping;
            self.is_scraping |= self.last_scrape >= LATEST_START
                || self.targets.values().any(|target| target.has_leader);
            if self.is_scraping {
                self.probe_peers();
                for (id, target) in self.targets.range_mut(..) {
                    target.quota = world.quota_at(*id, self.moments_read.saturating_sub(1));
                    target.scrape(is_first);
                }
            }
            // at the first scrape, followers may not have heard from the first leader yet
            if !is_first {
                self.track(rule::evaluate(&self.targets, self.scenario.release));
            }
        }
    }

    /// Measures a round trip between all members that reach each other, as etcd's prober does every 30 seconds.
    fn probe_peers(&mut self) {
        let up = self.targets.iter().filter(|(_, target)| target.is_up());
        let up: Vec<MachineId> = up.map(|(id, _)| *id).collect();
        for from in &up {
            for to in up.iter().filter(|to| *to != from && self.network.is_open(*from, **to)) {
                // two ways, each of average length
                let (shortest, longest) = self.network.latency_between(*from, *to);
                let target = self.targets.get_or_default(*from);
                target.observe(Series::RoundTrip(*to), shortest + longest, self.latency_changed);
            }
        }
    }

    /// Continues, ends and begins alerts with the findings of a scrape.
    fn track(&mut self, mut found: Vec<Finding>) {
        let (now, alerts) = (self.last_scrape, &mut self.alerts);
        self.open.retain(|at| {
            let alert = &mut alerts[*at];
            let known = alert.finding;
            let is_it = |new: &Finding| new.is_like(&known) && new.is_critical == known.is_critical;
            let Some(finding) = found.iter().position(is_it).map(|at| found.remove(at)) else {
                alert.ended_at = Some(now);
                return false;
            };
            let due = alert.pending_since + known.delay();
            if alert.fired_at.is_none() && now >= due {
                (alert.finding, alert.fired_at) = (finding, Some(now));
            }
            true
        });
        for finding in found {
            self.open.push(alerts.len());
            alerts.push(Alert { finding, pending_since: now, fired_at: None, ended_at: None });
        }
    }
}

/// Returns true if a critical alert makes a warning redundant.
fn covers(critical: &Alert, warning: &Alert) -> bool {
    let overlaps = warning.ended_at.is_none_or(|end| critical.pending_since < end);
    !warning.finding.is_critical
        && warning.finding.is_like(&critical.finding)
        && overlaps
        && (critical.fired_at.is_some() || warning.fired_at.is_none())
        && (critical.ended_at.is_none() || warning.ended_at.is_some())
}

/// Returns the alarms that are raised, each with the member that it names. The running member that has applied most knows them best.
pub fn alarms(world: &World) -> Vec<(AlarmType, Name)> {
    let raised = world.servers().max_by_key(|server| server.applied()).map(EtcdServer::alarms);
    let raised = raised.unwrap_or_default().into_iter();
    raised.filter_map(|one| Some((one.alarm_type()?, world.name(one.member_id)))).collect()
}
