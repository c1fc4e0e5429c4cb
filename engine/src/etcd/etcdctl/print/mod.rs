//! Prints responses as etcdctl does, after `etcdctl/ctlv3/command/printer*.go`.

pub(crate) mod cluster;
pub(crate) mod printed;
pub(crate) mod store;
mod table;
pub(crate) mod tool_log;

use super::{
    Call, FileTask, Format, Show,
    exit::{EXIT_BAD_ARGS, EXIT_BAD_FEATURE, EXIT_PANIC},
};
use crate::{
    base::{
        encoding::{json::Object, message},
        quote::{go, hex, lossy},
    },
    etcd::{
        mvcc::KeyValue,
        server::{AlarmMember, RangeResponse, Request, Response, ResponseHeader},
    },
};
use cluster::{how_to_start, member_fields, member_list};
use printed::{Printed, Stream};
use store::{as_response, lease_id, txn_simple};

/// An error of etcdctl in the place of a response's output.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ShowError {
    pub message: String,
    /// etcdctl's exit code.
    pub code: u8,
    /// True if etcdctl panics. Then the message doesn't follow `Error: `.
    is_panic: bool,
}

impl ShowError {
    pub(super) fn new(code: u8, message: impl Into<String>) -> ShowError {
        ShowError { message: message.into(), code, is_panic: false }
    }
}

impl Printed {
    /// Adds the output of a command, or its error and exit code.
    pub(super) fn show(&mut self, result: Result<String, ShowError>) {
        match result {
            Ok(text) => self.put(Stream::Out, text),
            Err(ShowError { message, code, is_panic }) => {
                let sign = if is_panic { "" } else { "Error: " };
                self.put(Stream::Err, format!("{sign}{message}\n"));
                self.code = code;
            }
        }
    }
}

impl Call {
    /// Returns what etcdctl writes to standard output for this response.
    ///
    /// Some combinations of flags are refused only here, after the request was carried out. etcdctl does the same.
    pub(crate) fn print(&self, response: &Response) -> Result<String, ShowError> {
        let refuse = |code, message| Err(ShowError::new(code, message));
        let Show { format, release, .. } = self.show;
        if let Request::Range(get) = &self.request {
            if get.count_only && format != Format::Fields {
                return refuse(EXIT_BAD_ARGS, "--count-only is only for `--write-out=fields`");
            }
            if self.show.value_only && format != Format::Simple {
                return refuse(EXIT_BAD_ARGS, "print-value-only is only for `--write-out=simple`");
            }
        }
        let unsupported = || unsupported(format);
        match (format, response) {
            // the response that clientv3 makes up has no header
            (Format::Fields, _) if self.disarms && !release.prints_new_messages() => {
                Err(nil_pointer())
            }
            (Format::Json, Response::Alarm(it)) if self.disarms => {
                let mut object = Object::default();
                let alarms: Vec<_> = it.alarms.iter().map(|alarm| message::json(alarm)).collect();
                object.list("alarms", &alarms);
                Ok(object.finish() + "\n")
            }
            (Format::Protobuf, Response::Alarm(it)) if self.disarms => {
                // without the two bytes of an empty header
                Ok(lossy(&message::encode(it)[2..]))
            }
            // etcdctl prints these without a printer
            (_, Response::Compact(_) | Response::AuthEnable(_) | Response::AuthDisable(_)) => {
                Ok(self.simple(response))
            }
            (_, Response::Snapshot(saved)) => {
                let path = self.file.as_ref().map(FileTask::path).unwrap_or_default();
                let version = match release.prints_storage_version() && !saved.version.is_empty() {
                    true => format!("Server version {}\n", saved.version),
                    false => String::new(),
                };
                Ok(format!("Snapshot saved at {path}\n{version}"))
            }
            (Format::Simple, _) => Ok(self.simple(response)),
            // etcdctl panics here, but the learner has been promoted
            (_, Response::MemberPromote(_)) if release.crashes_on_promotion() => Err(nil_pointer()),
            (Format::Json, _)
                if self.show.hex
                    && let Some(json) = cluster::members_hex(release, response) =>
            {
                Ok(json)
            }
            (Format::Protobuf, Response::LeaseRevoke(revoke)) => Err(unmarshalled(&revoke.header)),
            // etcd's response has no header
            (Format::Json, Response::MoveLeader(_)) => Ok("{}\n".into()),
            (Format::Json, _) => Ok(store::json(response) + "\n"),
            (Format::Fields, _) => fields_of(self.show, response).ok_or_else(unsupported),
            (Format::Protobuf, _) => protobuf(response).ok_or_else(unsupported),
            (Format::Table, Response::MemberList(list)) => Ok(member_list(self.show, list)),
            (Format::Table, _) => Err(unsupported()),
        }
    }

    /// `-w simple`. Some lines repeat a part of the request, because the response doesn't have it.
    pub(super) fn simple(&self, response: &Response) -> String {
        let pairs = |kvs: &[KeyValue]| kvs.iter().map(|kv| pair(self.show, kv)).collect::<String>();
        let cluster = response.header().cluster_id;
        let member =
            |id: u64, done: &str| format!("Member {id:16x} {done} cluster {cluster:16x}\n");
        match (&self.request, response) {
            (_, Response::Range(get)) => pairs(&get.kvs),
            (_, Response::Put(put)) => "OK\n".to_string() + &pairs(put.prev_kv.as_slice()),
            (_, Response::DeleteRange(del)) => format!("{}\n", del.deleted) + &pairs(&del.prev_kvs),
            (_, Response::Txn(txn)) => txn_simple(self, txn),
            (Request::Compact(compaction), _) => {
                format!("compacted revision {}\n", compaction.revision)
            }
            (_, Response::LeaseGrant(r)) => {
                format!("lease {} granted with TTL({}s)\n", lease_id(r.id), r.ttl)
            }
            (Request::LeaseRevoke(revoke), _) => format!("lease {} revoked\n", lease_id(revoke.id)),
            (_, Response::LeaseKeepAlive(r)) => {
                format!("lease {} keepalived with TTL({})\n", lease_id(r.id), r.ttl)
            }
            (_, Response::LeaseTimeToLive(r)) if r.granted_ttl == 0 && r.ttl == -1 => {
                format!("lease {} already expired\n", lease_id(r.id))
            }
            (Request::LeaseTimeToLive(request), Response::LeaseTimeToLive(r)) => {
                let (id, granted, left) = (lease_id(r.id), r.granted_ttl, r.ttl);
                let keys: Vec<String> = r.keys.iter().map(|key| lossy(key)).collect();
                let keys = match request.keys {
                    true => format!(", attached keys([{}])", keys.join(" ")),
                    false => String::new(),
                };
                format!("lease {id} granted with TTL({granted}s), remaining({left}s){keys}\n")
            }
            (_, Response::LeaseLeases(r)) => {
                let rows: String = r.leases.iter().map(|lease| lease_id(lease.id) + "\n").collect();
                format!("found {} leases\n{rows}", r.leases.len())
            }

            (Request::MemberAdd(add), Response::MemberAdd(added)) => {
                let is_learner = added.member.is_learner && self.show.release.prints_details();
                member(added.member.id, if is_learner { "added as learner to" } else { "added to" })
                    + &how_to_start(&self.name, &add.peer_urls.join(","), added)
            }
            (Request::MemberRemove(remove), _) => member(remove.id, "removed from"),
            (Request::MemberUpdate(update), _) => member(update.id, "updated in"),
            (Request::MemberPromote(promote), _) => member(promote.id, "promoted in"),
            (_, Response::MemberList(list)) => member_list(self.show, list),
            (_, Response::Alarm(it)) => {
                let unwanted = if self.show.release.prints_new_messages() { " " } else { "" };
                it.alarms
                    .iter()
                    .map(|alarm| format!("{}\n", message::text(alarm).trim_end_matches(unwanted)))
                    .collect()
            }
            (request, Response::Downgrade(it)) => {
                let action = request.command().trim_start_matches("downgrade ");
                format!("Downgrade {action} success, cluster version {}\n", it.version)
            }
            (request, _) => super::parse::auth::simple(self.show.release, request, response),
        }
    }
}

/// Returns a key and its value for `-w simple`, each on its own line.
pub(super) fn pair(show: Show, kv: &KeyValue) -> String {
    let line = |bytes: &[u8]| if show.hex { hex(bytes) + "\n" } else { lossy(bytes) + "\n" };
    if show.value_only { line(&kv.value) } else { line(&kv.key) + &line(&kv.value) }
}

/// Returns the error for a panic while etcdctl prints.
fn nil_pointer() -> ShowError {
    let message = "panic: runtime error: invalid memory address or nil pointer dereference";
    ShowError { is_panic: true, ..ShowError::new(EXIT_PANIC, message) }
}

/// Returns the error for `lease revoke -w protobuf`. etcdctl hands its printer this one response in a form that can't
/// be encoded, and prints the response's fields as Go does.
fn unmarshalled(header: &ResponseHeader) -> ShowError {
    let set = message::text(header);
    let message =
        format!("marshal unsupported for type clientv3.LeaseRevokeResponse ({{{set} {{}} [] 0}})");
    ShowError::new(EXIT_BAD_FEATURE, message)
}

/// Returns the error for an output format that etcdctl doesn't support for a response.
pub(super) fn unsupported(format: Format) -> ShowError {
    ShowError::new(EXIT_BAD_FEATURE, format!("{} not supported as output format", format.name()))
}

/// `-w protobuf`: the response as its message in `rpc.proto`, with the text that a terminal shows of it. `None` for
/// responses that etcdctl doesn't write in this format.
fn protobuf(response: &Response) -> Option<String> {
    use Response::{Defragment, HashKV, MoveLeader, Snapshot, Status};
    use Response::{LeaseGrant, LeaseKeepAlive, LeaseLeases, LeaseTimeToLive};
    if let Status(_) | HashKV(_) | Defragment(_) | Snapshot(_) = response {
        return None;
    }
    // clientv3 embeds the header in its lease responses, and etcdctl writes only that header
    if let LeaseGrant(_) | LeaseKeepAlive(_) | LeaseTimeToLive(_) | LeaseLeases(_) = response {
        return Some(lossy(&message::encode(response.header())));
    }
    // etcd's response has no header
    if let MoveLeader(_) = response {
        return Some(String::new());
    }
    Some(lossy(&message::encode(response.message())))
}

/// `-w fields`; `None` if etcdctl has no fields for this response.
#[expect(clippy::wildcard_enum_match_arm, reason = "etcdctl's own printer refuses all others")]
fn fields_of(show: Show, response: &Response) -> Option<String> {
    let kvs = |prefix, kvs: &[KeyValue]| {
        kvs.iter().map(|kv| kv_fields(show, prefix, kv)).collect::<String>()
    };
    let lease =
        |id: i64, ttl: i64| format!("\"ID\" : {}\n\"TTL\" : {ttl}\n", lease_field(show, id));
    let fields = match response {
        Response::Range(RangeResponse { kvs: found, more, count, .. }) => {
            kvs("", found) + &format!("\"More\" : {more}\n\"Count\" : {count}\n")
        }
        Response::Put(put) => kvs("Prev", put.prev_kv.as_slice()),
        Response::DeleteRange(del) => {
            format!("\"Deleted\" : {}\n", del.deleted) + &kvs("Prev", &del.prev_kvs)
        }
        Response::Txn(txn) => {
            let ops = txn.responses.iter().filter_map(|op| fields_of(show, &as_response(op)?));
            format!("\"Succeeded\" : {}\n{}", txn.succeeded, ops.collect::<String>())
        }
        Response::LeaseGrant(r) => lease(r.id, r.ttl),
        Response::LeaseKeepAlive(r) => lease(r.id, r.ttl),
        Response::LeaseTimeToLive(r) => {
            let keys: String =
                r.keys.iter().map(|key| format!("\"Key\" : {}\n", go(key))).collect();
            lease(r.id, r.ttl) + &format!("\"GrantedTTL\" : {}\n{keys}", r.granted_ttl)
        }
        Response::LeaseLeases(r) => r
            .leases
            .iter()
            .map(|lease| format!("\"ID\" : {}\n", lease_field(show, lease.id)))
            .collect(),
        Response::MemberList(list) => {
            list.members.iter().map(|it| member_fields(show, it)).collect()
        }
        Response::Alarm(it) => {
            let name = |it: &AlarmMember| it.alarm_type().map_or("NONE", |alarm| alarm.name());
            let one = |it: &AlarmMember| {
                let (member, name) = (member_id(show, it.member_id), name(it));
                format!("\"MemberID\" : {member}\n\"AlarmType\" : {name}\n\n")
            };
            it.alarms.iter().map(one).collect()
        }
        Response::LeaseRevoke(_) => String::new(),
        _ => super::parse::auth::fields(response)?,
    };
    Some(header_fields(show, response.header()) + &fields)
}

/// Formats the ID of a member or a cluster for `-w fields`.
pub(super) fn member_id(show: Show, id: u64) -> String {
    if show.hex && show.release.prints_hex_fields() { format!("{id:x}") } else { id.to_string() }
}

fn lease_field(show: Show, id: i64) -> String {
    if show.hex && show.release.prints_hex_fields() { lease_id(id) } else { id.to_string() }
}

pub(super) fn header_fields(show: Show, header: &ResponseHeader) -> String {
    let has_revision = header.revision > 0 || !show.release.prints_hex_fields();
    cluster::some_fields(&[
        (true, "ClusterID", member_id(show, header.cluster_id)),
        (true, "MemberID", member_id(show, header.member_id)),
        (has_revision, "Revision", header.revision.to_string()),
        (true, "RaftTerm", header.raft_term.to_string()),
    ])
}

pub(super) fn kv_fields(show: Show, prefix: &str, kv: &KeyValue) -> String {
    format!(
        "\"{prefix}Key\" : {}\n\"{prefix}CreateRevision\" : {}\n\"{prefix}ModRevision\" : {}\n\
         \"{prefix}Version\" : {}\n\"{prefix}Value\" : {}\n\"{prefix}Lease\" : {}\n",
        go(&kv.key),
        kv.create_revision,
        kv.mod_revision,
        kv.version,
        go(&kv.value),
        lease_field(show, kv.lease)
    )
}
