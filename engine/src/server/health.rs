//! What a member answers over HTTP, after `etcdserver/api/etcdhttp/health.go` of 3.5.16.
//!
//! `/health` fails during any alarm. `/readyz` only fails for `CORRUPT` or without a quorum, and `/livez` only asks whether the
//! process can read its own store. So Kubernetes' probes stay green during a `NOSPACE` alarm.

use super::{
    AlarmType, Cx, EtcdServer, Fatal, HealthRequest, HealthResponse, ReplyTo, Request, Response,
    RpcError, trace,
};
use crate::base::NONE;

const CORRUPTION: &str = "data_corruption";
const LINEARIZABLE: &str = "linearizable_read";
/// The checks behind each probe.
const PROBES: [(&str, &[&str]); 2] = [
    ("/livez", &["serializable_read"]),
    ("/readyz", &[CORRUPTION, "serializable_read", LINEARIZABLE]),
];

impl HealthRequest {
    fn route(&self) -> &str {
        self.path.split('?').next().unwrap_or_default()
    }

    /// Returns true if the query has this parameter, such as `verbose` or `exclude=NOSPACE`.
    fn has(&self, parameter: &str) -> bool {
        self.path.split(['?', '&']).skip(1).any(|it| it == parameter)
    }

    /// Returns the checks of `/livez` or `/readyz` that the request asks for, or `None` for another path.
    fn checks(&self) -> Option<Vec<&'static str>> {
        let (root, all) = PROBES.iter().find(|(root, _)| self.route().starts_with(root))?;
        match &self.route()[root.len()..] {
            "" => Some(
                all.iter()
                    .copied()
                    .filter(|check| !self.has(&format!("exclude={check}")))
                    .collect(),
            ),
            one => all
                .iter()
                .find(|check| one.strip_prefix('/') == Some(check))
                .map(|check| vec![*check]),
        }
    }

    /// Returns the answer if the check's linearizable read has failed with this error.
    pub fn failed(&self, error: &RpcError) -> (u32, String) {
        match self.route() {
            "/health" => unhealthy(&format!("RANGE ERROR:{error}")),
            _ => (UNAVAILABLE, format!("[-]{LINEARIZABLE} failed: {error}\n\n")),
        }
    }
}

impl EtcdServer {
    /// Answers a request, after a read index if the check includes a linearizable read.
    pub(super) fn check_health(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        request: Request,
    ) -> Result<(), Fatal> {
        let Request::Health(asked) = &request else { return Ok(()) };
        let is_health = asked.route() == "/health";
        if let Some((alarm, from)) = self.failing_alarm(asked).filter(|_| is_health) {
            cx.trace(|| trace::Alarm::HealthFails { alarm, from });
        }
        let response = self.health(asked);
        let reads = is_health && !asked.has("serializable=true")
            || asked.checks().is_some_and(|all| all.contains(&LINEARIZABLE));
        if reads && matches!(&response, Response::Health(answer) if answer.status == OK) {
            return self.reads.queue(cx, &mut self.node, to, request);
        }
        cx.reply(to, Ok(response));
        Ok(())
    }

    fn failing_alarm(&self, asked: &HealthRequest) -> Option<(AlarmType, u64)> {
        let mut all =
            self.alarms().into_iter().filter_map(|it| Some((it.alarm_type()?, it.member_id)));
        all.find(|(alarm, _)| !asked.has(&format!("exclude={}", alarm.name())))
    }

    /// Returns the answer, assuming that reads work.
    pub(super) fn health(&self, asked: &HealthRequest) -> Response {
        let (status, body) = match (asked.route(), asked.checks()) {
            (route, None) if !["/health", "/version"].contains(&route) => {
                (404, "404 page not found\n".into())
            }
            _ if asked.method != "GET" => (405, "Method Not Allowed\n".into()),
            (_, Some(checks)) => self.probe(&checks, asked.has("verbose")),
            ("/version", _) => {
                let cluster = self
                    .applied
                    .cluster
                    .version()
                    .map_or("not_decided".into(), |version| version.semver());
                (
                    OK,
                    format!(
                        r#"{{"etcdserver":"{}","etcdcluster":"{cluster}"}}"#,
                        self.release.version
                    ),
                )
            }
            _ => match self.failing_alarm(asked) {
                Some((alarm, _)) => unhealthy(&format!("ALARM {}", alarm.name())),
                None if self.node.raft.lead == NONE && !asked.has("serializable=true") => {
                    unhealthy("RAFT NO LEADER")
                }
                None => (OK, r#"{"health":"true","reason":""}"#.into()),
            },
        };
        Response::Health(HealthResponse { header: self.applied.header(), status, body })
    }

    fn probe(&self, checks: &[&str], is_verbose: bool) -> (u32, String) {
        let is_corrupt = super::alarm::has_alarm(self.applied.store.backend(), AlarmType::Corrupt);
        let line = |check: &&str| match *check == CORRUPTION && is_corrupt {
            true => format!("[-]{check} failed: alarm activated: CORRUPT\n"),
            false => format!("[+]{check} ok\n"),
        };
        let lines: String = checks.iter().map(line).collect();
        match (is_corrupt && checks.contains(&CORRUPTION), is_verbose) {
            (true, _) => (UNAVAILABLE, lines + "\n"),
            (false, true) => (OK, lines + "ok\n"),
            (false, false) => (OK, "ok\n".into()),
        }
    }
}

fn unhealthy(reason: &str) -> (u32, String) {
    (UNAVAILABLE, format!("{{\"health\":\"false\",\"reason\":\"{reason}\"}}\n"))
}

const OK: u32 = 200;
const UNAVAILABLE: u32 = 503;
