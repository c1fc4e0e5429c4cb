//! What a member answers over HTTP, after `etcdserver/api/etcdhttp/health.go` of 3.5.16.
//!
//! `/health` fails during any alarm. `/readyz` only fails for `CORRUPT`, without a quorum, or since 3.5.19 on a learner. `/livez`
//! only asks whether the process can read its own store. So Kubernetes' probes stay green during a `NOSPACE` alarm.

use crate::{
    base::{
        NONE, NodeId, Release,
        encoding::json::{Object, quote},
    },
    etcd::server::{
        AlarmType, Applied, ClusterChange, ClusterVersion, Cx, EtcdServer, Fatal, HealthRequest,
        HealthResponse, Member, ReplyTo, Request, Response, RpcError, ServerRequest,
        apply::alarm::{alarms, has_alarm},
        trace,
    },
};

const CORRUPTION: &str = "data_corruption";
const NON_LEARNER: &str = "non_learner";
const LINEARIZABLE: &str = "linearizable_read";
/// The paths at the port for peers that need no other member to call them (`etcdhttp/peer.go`).
const PEER_ROUTES: &[&str] = &["/version", "/members", "/downgrade/enabled"];
/// The checks behind each probe.
const PROBES: [(&str, &[&str]); 2] = [
    ("/livez", &["serializable_read"]),
    ("/readyz", &[CORRUPTION, "serializable_read", LINEARIZABLE, NON_LEARNER]),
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
    fn checks(&self, release: &Release) -> Option<Vec<&'static str>> {
        let is_root = |(root, _): &&(&str, _)| self.route().starts_with(root) && !self.at_peer_port;
        let (root, all) = PROBES.iter().find(is_root)?;
        let is_known = |check: &&str| *check != NON_LEARNER || release.has_learner_check();
        let mut all = all.iter().copied().filter(is_known);
        match &self.route()[root.len()..] {
            "" => Some(all.filter(|check| !self.has(&format!("exclude={check}"))).collect()),
            one => all.find(|check| one.strip_prefix('/') == Some(check)).map(|check| vec![check]),
        }
    }

    /// Returns the answer if the check's linearizable read has failed with this error. The other checks came first, and passed.
    pub(crate) fn failed(&self, error: &RpcError, release: &Release) -> (u32, String) {
        match self.checks(release) {
            Some(checks) => {
                self.report(&checks, &|check| (check == LINEARIZABLE).then(|| error.to_string()))
            }
            None => unhealthy(&format!("RANGE ERROR:{error}")),
        }
    }

    /// Returns the answer of a probe. `fault` says why a check fails.
    fn report(&self, checks: &[&str], fault: &dyn Fn(&str) -> Option<String>) -> (u32, String) {
        let line = |check: &&str| match fault(check) {
            Some(why) => format!("[-]{check} failed: {why}\n"),
            None => format!("[+]{check} ok\n"),
        };
        let lines: String = checks.iter().map(line).collect();
        match (lines.contains("[-]"), self.has("verbose")) {
            (true, _) => (UNAVAILABLE, lines + "\n"),
            (false, true) => (OK, lines + "ok\n"),
            (false, false) => (OK, "ok\n".into()),
        }
    }

    fn failing_alarm(&self, applied: &Applied) -> Option<(AlarmType, u64)> {
        let mut all = alarms(applied.store.backend())
            .into_iter()
            .filter_map(|it| Some((it.alarm_type()?, it.member_id)));
        all.find(|(alarm, _)| !self.has(&format!("exclude={}", alarm.name())))
    }

    /// Returns the answer, assuming that reads work.
    pub(crate) fn answer(&self, cx: &Cx<'_>, applied: &Applied, lead: NodeId) -> Response {
        let routes = if self.at_peer_port { PEER_ROUTES } else { &["/health", "/version"] };
        let (status, body) = match (self.route(), self.checks(cx.release)) {
            (route, None) if !routes.contains(&route) => (404, "404 page not found\n".into()),
            _ if self.method != "GET" => (405, "Method Not Allowed\n".into()),
            (_, Some(checks)) => self.report(&checks, &|check| fault(cx, applied, check)),
            ("/version", _) => (OK, versions_json(cx, applied)),
            ("/members", _) => {
                let members: Vec<String> = applied.cluster.members().map(Member::to_json).collect();
                (OK, format!("[{}]\n", members.join(",")))
            }
            ("/downgrade/enabled", _) => (OK, applied.cluster.downgrade().is_some().to_string()),
            _ => match self.failing_alarm(applied) {
                Some((alarm, _)) => unhealthy(&format!("ALARM {}", alarm.name())),
                None if lead == NONE && !self.has("serializable=true") => {
                    unhealthy("RAFT NO LEADER")
                }
                None => (OK, r#"{"health":"true","reason":""}"#.into()),
            },
        };
        Response::Health(HealthResponse { header: applied.header(), status, body })
    }
}

impl EtcdServer {
    /// Answers a request, after a read index if the check includes a linearizable read.
    pub(crate) fn check_health(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        request: Request,
    ) -> Result<(), Fatal> {
        let Request::Health(probe) = &request else { return Ok(()) };
        // with `--enable-v2`, the probe also reads the v2 store through the log (`checkV2Health`)
        if self.serves_v2 && probe.path.starts_with("/health") {
            let read = ClusterChange::Other { method: "QGET".into(), path: String::new() };
            self.proposer().propose_to_cluster(cx, ServerRequest::V2Read, read)?;
        }
        let is_health = probe.route() == "/health" && !probe.at_peer_port;
        if let Some((alarm, from)) = probe.failing_alarm(&self.applied).filter(|_| is_health) {
            cx.trace(|| trace::Alarm::HealthFails { alarm, from });
        }
        let response = probe.answer(cx, &self.applied, self.node.raft.lead);
        if let Response::Health(HealthResponse { status: UNAVAILABLE, body, .. }) = &response
            && !is_health
        {
            cx.trace(|| trace::Alarm::ProbeFails {
                path: probe.route().into(),
                reason: body.trim_end().into(),
            });
        }
        let reads = is_health && !probe.has("serializable=true")
            || probe.checks(self.release).is_some_and(|all| all.contains(&LINEARIZABLE));
        if reads && matches!(&response, Response::Health(answer) if answer.status == OK) {
            return self.reads.queue(cx, &mut self.node, to, request);
        }
        cx.reply(to, Ok(response));
        Ok(())
    }
}

fn versions_json(cx: &Cx<'_>, applied: &Applied) -> String {
    let cluster = applied.cluster.version().map_or("not_decided".into(), ClusterVersion::semver);
    let mut json = Object::default();
    json.raw("etcdserver", &quote(cx.release.version));
    json.raw("etcdcluster", &quote(&cluster));
    if let Some(storage) = applied.storage_version(cx.release) {
        json.raw("storage", &quote(&storage.semver()));
    }
    json.finish()
}

/// Returns why a check fails, if it does.
fn fault(cx: &Cx<'_>, applied: &Applied, check: &str) -> Option<String> {
    match check {
        CORRUPTION if has_alarm(applied.store.backend(), AlarmType::Corrupt) => {
            Some("alarm activated: CORRUPT".into())
        }
        NON_LEARNER if applied.cluster.is_learner(cx.id) => {
            Some("not supported for learner".into())
        }
        _ => None,
    }
}

fn unhealthy(reason: &str) -> (u32, String) {
    (UNAVAILABLE, format!("{{\"health\":\"false\",\"reason\":\"{reason}\"}}\n"))
}

const OK: u32 = 200;
const UNAVAILABLE: u32 = 503;
