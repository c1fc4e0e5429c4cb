//! Requests that the releases answer differently.

differences! {
    /// A transaction's puts are all checked before its reads. 3.6 reports the first fault in order.
    checks_puts_first: before V3_6_17;
    /// Only the member with the waiting client checks and runs a transaction's reads.
    removes_needless_ranges: before V3_7_4;
    /// `KV.RangeStream` exists.
    has_range_stream: since V3_7_4;
    /// A read with `keys_only` is answered from the index in memory, which doesn't know leases.
    reads_keys_from_index: since V3_7_4;
    /// The response to `HashKV` names the revision up to which it has hashed.
    names_hash_revision: since V3_6_17;
    /// A learner refuses with `FailedPrecondition`, and `Maintenance` reports its permission check with the usual codes.
    has_exact_codes: since V3_6_17;
}
