//! etcd promises no order among keys whose sort values tie, and ours is another one.

use engine::etcd::{
    mvcc::KeyValue,
    server::{
        RangeRequest, RangeResponse, Request, RequestOp, Response, ResponseOp, TxnRequest,
        TxnResponse,
    },
};

/// Returns true if two answers differ, but only in the order of keys that tie, or in which of them a limit has left.
pub fn differ_only_in_ties(request: &Request, got: &Response, want: &Response) -> bool {
    let untied = |response: &Response| {
        let mut response = response.clone();
        match (request, &mut response) {
            (Request::Range(request), Response::Range(range)) => untie(request, range),
            (Request::Txn(request), Response::Txn(txn)) => untie_txn(request, txn),
            _ => {}
        }
        response
    };
    got != want && untied(got) == untied(want)
}

fn untie_txn(request: &TxnRequest, txn: &mut TxnResponse) {
    let ops = if txn.succeeded { &request.success } else { &request.failure };
    for pair in ops.iter().zip(&mut txn.responses) {
        match pair {
            (RequestOp::Range(request), ResponseOp::Range(range)) => untie(request, range),
            (RequestOp::Txn(request), ResponseOp::Txn(txn)) => untie_txn(request, txn),
            _ => {}
        }
    }
}

/// Puts keys that tie in key order. Of those at the cut of a limit, only the sort values stay.
fn untie(request: &RangeRequest, range: &mut RangeResponse) {
    let none = KeyValue::default;
    let sort_value = |kv: &KeyValue| match request.sort_target {
        1 => KeyValue { version: kv.version, ..none() },
        2 => KeyValue { create_revision: kv.create_revision, ..none() },
        3 => KeyValue { mod_revision: kv.mod_revision, ..none() },
        // without the values, no tie can be seen
        4 if !request.keys_only => KeyValue { value: kv.value.clone(), ..none() },
        _ => kv.clone(),
    };
    let mut ties: Vec<_> = range.kvs.chunk_by_mut(|a, b| sort_value(a) == sort_value(b)).collect();
    ties.iter_mut().for_each(|tie| tie.sort_by(|a, b| a.key.cmp(&b.key)));
    if let Some(last) = ties.pop().filter(|_| range.more) {
        last.iter_mut().for_each(|kv| *kv = sort_value(kv));
    }
}
