//! A request as etcd's log shows it, after `etcdserverpb/raft_internal_stringer.go`: values and passwords are left out.

use super::codec::RequestHeader;
use crate::{
    base::{Bytes, encoding::message::text},
    etcd::server::{InternalRaftRequest, Operand, PutRequest, Request, RequestOp, TxnRequest},
};

impl InternalRaftRequest {
    /// Returns the text for the field `request` of a line in the log.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other requests have nothing to hide")]
    pub(crate) fn loggable(&self) -> Box<str> {
        let body = match &self.request {
            Request::Put(put) => loggable_put(put),
            Request::Txn(txn) => loggable_txn(txn),
            Request::LeaseGrant(grant) => format!("ttl:{}-second id:{:016x}", grant.ttl, grant.id),
            Request::LeaseRevoke(revoke) => format!("id:{:016x}", revoke.id),
            Request::AuthUserAdd(add) => format!("name:{}", add.name),
            Request::AuthUserChangePassword(change) => format!("name:{}", change.name),
            other => text(other.message()),
        };
        let (header, (_, field)) =
            (RequestHeader::new(self.id, &self.sender), self.request.field().unwrap_or_default());
        format!("header:<{}> {field}:<{body}>", text(&header)).into()
    }
}

fn loggable_put(put: &PutRequest) -> String {
    let key = text(&PutRequest { key: put.key.clone(), ..PutRequest::default() });
    let rest = text(&PutRequest { key: Bytes::new(), value: Bytes::new(), ..put.clone() });
    key + &value_size(&put.value) + &rest
}

fn value_size(value: &[u8]) -> String {
    if value.is_empty() { String::new() } else { format!("value_size:{} ", value.len()) }
}

fn loggable_txn(txn: &TxnRequest) -> String {
    let compares = txn.compare.iter().map(|compare| match &compare.operand {
        Some(Operand::Value(value)) => {
            text(&crate::etcd::server::Compare { operand: None, ..compare.clone() })
                + &value_size(value)
        }
        _ => text(compare),
    });
    let branch = |ops: &[RequestOp]| {
        let ops = ops.iter().map(|op| match op {
            RequestOp::Put(put) => format!("request_put:<{}>", loggable_put(put)),
            RequestOp::Txn(txn) => format!("request_txn:<{}>", loggable_txn(txn)),
            RequestOp::Range(_) | RequestOp::DeleteRange(_) | RequestOp::Nothing => text(op),
        });
        ops.collect::<Vec<_>>().join(" ")
    };
    let compares = compares.collect::<Vec<_>>().join(" ");
    format!(
        "compare:<{compares}> success:<{}> failure:<{}>",
        branch(&txn.success),
        branch(&txn.failure)
    )
}
