//! Requests that the releases answer differently.

differences! {
    /// A transaction's puts are all checked before its reads. 3.6 reports the first fault in order.
    checks_puts_first: before V3_6_17;
    /// Only the member with the waiting client checks and runs a transaction's reads.
    removes_needless_ranges: before V3_7_4;
}
