//! Prints transactions, leases and watches as etcdctl does, after `etcdctl/ctlv3/command/printer*.go`.

use super::{cluster::array, header_fields, kv_fields, pair};
use crate::{
    base::{
        encoding::{
            base64::STANDARD,
            json::{Object, quote},
            message,
        },
        quote::lossy,
    },
    etcd::{
        etcdctl::{Call, Format, Show},
        lease::LeaseId,
        mvcc::Event,
        server::{Response, ResponseHeader, ResponseOp, TxnResponse, WatchResponse},
    },
};

/// Formats a lease ID like Go's `%016x`. The minus sign of a negative number takes up one of the sixteen characters.
pub(crate) fn lease_id(id: LeaseId) -> String {
    let sign = if id < 0 { "-" } else { "" };
    format!("{sign}{:0width$x}", id.unsigned_abs(), width = 16 - sign.len())
}

pub(super) fn txn_simple(call: &Call, txn: &TxnResponse) -> String {
    let mut out = String::from(if txn.succeeded { "SUCCESS\n" } else { "FAILURE\n" });
    for op in &txn.responses {
        out.push('\n');
        out += &match as_response(op) {
            Some(response) => call.simple(&response),
            None => "unexpected response\n".into(),
        };
    }
    out
}

/// Turns the result of one operation into the response that the operation would get on its own.
pub(super) fn as_response(op: &ResponseOp) -> Option<Response> {
    Some(match op {
        ResponseOp::Range(range) => Response::Range(range.clone()),
        ResponseOp::Put(put) => Response::Put(put.clone()),
        ResponseOp::DeleteRange(delete) => Response::DeleteRange(delete.clone()),
        ResponseOp::Txn(_) => return None,
    })
}

/// `-w json`: the response as Go's `encoding/json` writes it. For leases, clientv3 has its own structs.
pub(crate) fn json(response: &Response) -> String {
    // Go writes the fields of the embedded header among those of the response
    let mut object = message::json_object(response.header(), |_, item| message::json_value(item));
    if let Response::LeaseGrant(r) = response {
        object.raw("ID", &r.id.to_string());
        object.raw("TTL", &r.ttl.to_string());
        object.raw("Error", "\"\"");
    } else if let Response::LeaseKeepAlive(r) = response {
        object.raw("ID", &r.id.to_string());
        object.raw("TTL", &r.ttl.to_string());
    } else if let Response::LeaseTimeToLive(r) = response {
        object.raw("id", &r.id.to_string());
        object.raw("ttl", &r.ttl.to_string());
        object.raw("granted-ttl", &r.granted_ttl.to_string());
        let keys = array(r.keys.iter().map(|key| format!("\"{}\"", STANDARD.encode(key))));
        object.raw("keys", if r.keys.is_empty() { "null" } else { &keys });
    } else if let Response::LeaseLeases(r) = response {
        let leases = r.leases.iter().map(|lease| format!("{{\"id\":{}}}", lease.id));
        object.raw("leases", &array(leases));
    } else {
        return message::json(response.message());
    }
    object.finish()
}

/// Returns what `watch` prints for a response; `None` if there is no such output format.
pub(crate) fn watch(show: Show, response: &WatchResponse) -> Option<String> {
    Some(match show.format {
        Format::Simple => response.events.iter().map(|event| event_simple(show, event)).collect(),
        Format::Fields => {
            header_fields(show, &response.header)
                + &response.events.iter().map(|event| event_fields(show, event)).collect::<String>()
        }
        Format::Json => {
            let mut object = Object::default();
            object.raw("Header", &message::json(&response.header));
            let events = array(response.events.iter().map(|event| message::json(event)));
            // a response that didn't come from a member has no list of events
            let is_made_up = response.header == ResponseHeader::default();
            // since 3.7, clientv3 passes the message's own list on, which is nil if it's empty
            let is_nil = response.events.is_empty() && show.release.prints_new_messages();
            object.raw("Events", if is_made_up || is_nil { "null" } else { &events });
            object.raw("CompactRevision", &response.compact_revision.to_string());
            object.raw("Canceled", &response.canceled.to_string());
            object.raw("Created", &response.created.to_string());
            if show.release.prints_new_messages() {
                object.raw("CancelReason", &quote(&response.cancel_reason));
            }
            object.finish() + "\n"
        }
        // clientv3 drops the other fields of the message
        Format::Protobuf => lossy(&message::encode(&WatchResponse {
            watch_id: 0,
            cancel_reason: String::new(),
            fragment: false,
            ..response.clone()
        })),
        Format::Table => return None,
    })
}

fn event_simple(show: Show, event: &Event) -> String {
    let pairs: String = event.prev_kv.iter().chain([&event.kv]).map(|kv| pair(show, kv)).collect();
    format!("{}\n{pairs}", event.kind.name())
}

fn event_fields(show: Show, event: &Event) -> String {
    let before: String = event.prev_kv.iter().map(|kv| kv_fields(show, "Prev", kv)).collect();
    format!("\"Type\" : {}\n{before}{}", event.kind.name(), kv_fields(show, "", &event.kv))
}
