//! The Alerts panel as values: the alarms that are raised, and the alerts up to the playhead, by rule.

use engine::{
    base::{Name, Time},
    etcd::server::AlarmType,
    lab::insight::monitor::{Alert, AlertRule, Monitor, alarms},
    sim::{MomentId, timeline::Timeline},
};

/// The Alerts panel.
#[derive(Clone, PartialEq, Debug)]
pub struct AlertsView {
    pub alarms: Vec<AlarmRow>,
    /// The rules that have alerts, the most pressing one first.
    pub rules: Vec<RuleRow>,
    pub quiet: Vec<AlertRule>,
    /// The time that is drawn: from the oldest alert to the playhead.
    pub from: Time,
    pub now: Time,
}

/// An alarm that is raised.
#[derive(Clone, PartialEq, Debug)]
pub struct AlarmRow {
    pub alarm: AlarmType,
    pub members: Vec<Name>,
    /// None if the alarm was in the database before the run began.
    pub raised: Option<MomentId>,
}

/// A rule and its alerts.
#[derive(Clone, PartialEq, Debug)]
pub struct RuleRow {
    pub rule: AlertRule,
    pub alerts: Vec<Alert>,
}

impl AlertsView {
    /// Builds the view at the playhead. `monitor` must have read that far.
    pub fn new(timeline: &Timeline, monitor: &Monitor) -> AlertsView {
        let mut rules: Vec<RuleRow> = Vec::new();
        for alert in monitor.alerts(timeline.now()) {
            let rule = alert.finding.rule;
            match rules.iter_mut().find(|row| row.rule == rule) {
                Some(row) => row.alerts.push(alert),
                None => rules.push(RuleRow { rule, alerts: vec![alert] }),
            }
        }
        let is_quiet = |rule: &AlertRule| rules.iter().all(|row| row.rule != *rule);
        let quiet = AlertRule::ALL.into_iter().filter(is_quiet).collect();
        let mut rows: Vec<AlarmRow> = Vec::new();
        for (alarm, member) in alarms(timeline.world()) {
            let raised = monitor.raised_at(alarm, timeline.cursor());
            match rows.iter_mut().find(|row| row.alarm == alarm) {
                Some(row) => row.members.push(member),
                None => rows.push(AlarmRow { alarm, members: vec![member], raised }),
            }
        }
        let from = rules.iter().flat_map(|row| &row.alerts).map(|it| it.pending_since).min();
        AlertsView {
            alarms: rows,
            rules,
            quiet,
            from: from.unwrap_or(Time(0)),
            now: timeline.now(),
        }
    }
}
