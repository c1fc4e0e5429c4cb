//! The lines about the quota, alarms, users, and requests that fail or take long.

use super::{Fields, Level, LogWriter, Value, hashes, id, size, span, text};
use crate::{
    base::{Time, encoding::message, quote::lossy},
    etcd::server::{
        AlarmMember, Method, Quota, Request, RpcError,
        storage::database::WARNING_APPLY_DURATION,
        trace::{Alarm, Auth},
    },
};

fn quota_fields(bytes: u64) -> Fields {
    vec![("quota-size-bytes", Value::Number(bytes)), ("quota-size", size(bytes))]
}

/// Logs the quota when a process starts.
pub(super) fn quota(writer: &mut LogWriter<'_>) {
    let (name, quota) = (vec![("quota-name", text("v3-applier"))], writer.quota());
    let Some(bytes) = quota.bytes() else {
        let fields = [name, vec![("quota-size-bytes", Value::Signed(quota.0))]].concat();
        return writer.info("etcdserver/quota.go:81", "disabled backend quota", fields);
    };
    let fields = [name, quota_fields(bytes)].concat();
    if bytes > Quota::RECOMMENDED_MAX {
        writer.warn("etcdserver/quota.go:108", "quota exceeds the maximum value", fields.clone());
    }
    let (caller, msg) = match quota.0 {
        0 => ("etcdserver/quota.go:94", "enabled backend quota with default value"),
        _ => ("etcdserver/quota.go:117", "enabled backend quota"),
    };
    writer.info(caller, msg, fields);
}

pub(super) fn alarm(writer: &mut LogWriter<'_>, trace: &Alarm) {
    match *trace {
        Alarm::QuotaExceeded { .. } => {
            let mut fields = quota_fields(writer.quota().0.max(0) as u64);
            fields.push(("error", text(RpcError::NoSpace.inner_text())));
            let msg = "message exceeded backend quota; raising alarm";
            writer.warn("etcdserver/server.go:2346", msg, fields);
        }
        Alarm::AlarmRaised { alarm, from } => {
            switched(writer, "etcdserver/apply.go:752", "alarm raised", alarm.name(), from)
        }
        Alarm::AlarmDisarmed { alarm, from } => {
            switched(writer, "etcdserver/apply.go:775", "alarm disarmed", alarm.name(), from)
        }
        Alarm::HealthFails { alarm, from } => {
            let alarm = message::text(&AlarmMember { member_id: from, alarm: alarm as i32 });
            let fields = vec![("alarm", text(alarm))];
            writer.warn("etcdhttp/health.go:219", "serving /health false due to an alarm", fields);
        }
        Alarm::ProbeFails { ref path, ref reason } => {
            let fields = vec![
                ("path", text(path)),
                ("reason", text(reason)),
                ("status-code", Value::Number(503)),
            ];
            writer.log(Level::Error, "etcdhttp/health.go", "Health check error", fields);
        }
        Alarm::HashesAsked { check, .. } => hashes::started(writer, check),
        Alarm::HashesDiffer { check, peer, ours, theirs } => {
            hashes::differ(writer, check, peer, ours.hash, theirs)
        }
        Alarm::FollowerAhead { peer, ours, theirs } => hashes::ahead(writer, peer, ours, theirs),
        Alarm::HashMissing { check, peer, revision } => {
            hashes::missing(writer, check, peer, revision)
        }
        Alarm::HashesMatch { check, ref matched, asked } => {
            hashes::matched(writer, check, matched, asked)
        }
        Alarm::QuotaRefuses { .. } => {}
    }
}

/// Logs that an alarm is raised or disarmed, if this release does.
fn switched(writer: &mut LogWriter<'_>, caller: &'static str, msg: &str, alarm: &str, from: u64) {
    if writer.release.logs_alarms() {
        writer.warn(caller, msg, vec![("alarm", text(alarm)), ("from", id(from))]);
    }
}

pub(super) fn auth(writer: &mut LogWriter<'_>, trace: &Auth) {
    match trace {
        Auth::AuthChanged { request, .. } => changed(writer, request),
        Auth::TokenUnknown => writer.warn("auth/store.go:1183", "invalid auth token", Vec::new()),
        Auth::LoginRefused { user, error } => {
            let fields = vec![("user", text(user)), ("error", text(error.inner_text()))];
            let msg = "invalid authentication was requested";
            writer.warn("etcdserver/v3_server.go:542", msg, fields);
        }
        Auth::TokenAssigned { .. } | Auth::TokenWaits { .. } => {}
    }
}

/// The line for each command that changes users or roles, with the names of the request's first fields.
const CHANGES: [(&str, &str, &[&str]); 11] = [
    ("auth enable", "enabled authentication", &[]),
    ("auth disable", "disabled authentication", &[]),
    ("user add", "added a user", &["user-name"]),
    ("user delete", "deleted a user", &["user-name"]),
    ("user passwd", "changed a password of a user", &["user-name"]),
    ("user grant-role", "granted a role to a user", &["user-name", "added-role-name"]),
    ("user revoke-role", "revoked a role from a user", &["user-name", "revoked-role-name"]),
    ("role add", "created a role", &["role-name"]),
    ("role delete", "deleted a role", &["role-name"]),
    ("role grant-permission", "granted/updated a permission to a user", &["user-name"]),
    ("role revoke-permission", "revoked a permission on range", &["role-name", "key", "range-end"]),
];

fn changed(writer: &mut LogWriter<'_>, request: &Request) {
    let Some((_, msg, names)) = CHANGES.iter().find(|(command, ..)| *command == request.command())
    else {
        return;
    };
    let values = message::texts(request.message()).into_iter().map(|value| text(lossy(&value)));
    writer.info("auth/store.go", msg, names.iter().copied().zip(values).collect());
}

pub(super) fn apply_failed(writer: &mut LogWriter<'_>, request: &str, error: &RpcError) {
    let fields = vec![
        ("request", text(request)),
        ("response", text("")),
        ("error", text(error.inner_text())),
    ];
    writer.warn("etcdserver/util.go:123", "failed to apply request", fields);
}

pub(super) fn apply_slow(writer: &mut LogWriter<'_>, request: &str, took: Time, is_read: bool) {
    let fields = vec![
        ("took", span(took)),
        ("expected-duration", span(WARNING_APPLY_DURATION)),
        ("prefix", text(if is_read { "read-only range " } else { "" })),
        ("request", text(request)),
    ];
    writer.warn("etcdserver/util.go:170", "apply request took too long", fields);
}

/// Logs a request that took more than 300 ms (etcd `warnUnaryRequestLatency`).
pub(super) fn handled(writer: &mut LogWriter<'_>, method: Method, took: Time) {
    if took > Time::from_ms(300)
        && !["Watch", "LeaseKeepAlive", "Snapshot", "Health"].contains(&method.names().1)
    {
        let fields = vec![("time spent", span(took)), ("response type", text(method))];
        writer.warn("v3rpc/interceptor.go:197", "request stats", fields);
    }
}
