//! `KV.RangeStream` of 3.7, after `rangeStream` in `server/etcdserver/v3_server.go`. It reads a range in chunks, all at the same
//! revision, so that a member never holds a huge response in memory.
//!
//! Left out: the chunks don't travel one by one. The client gets their sum, and [`RangeResponse::chunks`] shows where they end.

use super::validate::MAX_REQUEST_BYTES;
use crate::{
    base::{Release, Sink, encoding::message},
    etcd::{
        mvcc::{self, ReadTxn},
        server::{
            Failure, RangeRequest, RangeResponse, RpcError,
            apply::{self, SORT_ASCEND, SORT_KEY, SORT_NONE},
        },
    },
};

/// The number of keys in the first chunk (etcd `initialStreamChunkLimit`).
const FIRST_CHUNK: i64 = 10;

/// Refuses a request that needs all keys at once (etcd `checkRangeStreamRequest`).
pub(crate) fn check(request: &RangeRequest) -> Result<(), RpcError> {
    let order = (request.sort_order, request.sort_target);
    if !matches!(order, (SORT_NONE, _) | (SORT_ASCEND, SORT_KEY)) {
        Err(RpcError::StreamCannotSort)
    } else if request.has_filters() {
        Err(RpcError::StreamCannotFilter)
    } else {
        Ok(())
    }
}

/// Reads the chunks and joins them. A sort target without an order passes the check, but sorts each chunk by itself.
pub(crate) fn read(
    txn: ReadTxn<'_>,
    release: &Release,
    request: &RangeRequest,
    trace: &mut Sink<mvcc::Trace>,
) -> Result<RangeResponse, Failure> {
    let total = if request.limit == 0 { i64::MAX } else { request.limit };
    let mut part = RangeRequest { limit: FIRST_CHUNK.min(total), ..request.clone() };
    let mut kvs = Vec::new();
    loop {
        let mut chunk = apply::range(txn, release, &part, trace)?;
        let limit = next_limit(part.limit, &chunk);
        kvs.append(&mut chunk.kvs);
        let sent = kvs.len() as i64;
        let Some(last) = kvs.last().filter(|_| chunk.more) else {
            let count = if request.count_only { chunk.count } else { sent };
            return Ok(RangeResponse { kvs, count, ..chunk });
        };
        part.key = [&last.key[..], &[0]].concat().into();
        part.limit = limit.min(total - sent);
        if part.limit == 0 {
            part.count_only = true;
            let count = sent + apply::range(txn, release, &part, trace)?.count;
            return Ok(RangeResponse { kvs, count, ..chunk });
        }
    }
}

/// Returns the number of keys for the next chunk, so that it gets about as large as a request may be (etcd `adjustChunkLimit`).
fn next_limit(limit: i64, chunk: &RangeResponse) -> i64 {
    match message::size(chunk) as u64 {
        size if size < MAX_REQUEST_BYTES / 2 => limit.saturating_mul(2),
        size if size > MAX_REQUEST_BYTES * 2 => (limit / 2).max(1),
        _ => limit,
    }
}

impl RangeResponse {
    /// Returns the messages in which a stream brings this response to `request`. Only the last one has a header and a count.
    pub fn chunks(&self, request: &RangeRequest) -> Vec<RangeResponse> {
        let mut limit = if request.limit < 0 { i64::MAX } else { FIRST_CHUNK };
        let (mut chunks, mut rest) = (Vec::new(), &self.kvs[..]);
        while rest.len() as i64 > limit {
            let (kvs, later) = rest.split_at(limit as usize);
            let chunk = RangeResponse { kvs: kvs.to_vec(), ..RangeResponse::default() };
            (limit, rest) = (next_limit(limit, &chunk), later);
            chunks.push(chunk);
        }
        chunks.push(RangeResponse { header: self.header.clone(), kvs: rest.to_vec(), ..*self });
        chunks
    }
}
