//! Why the lessor did what it did.

use super::LeaseId;
use crate::base::{Time, decisions};

decisions! {
    /// One decision of the lessor.
    #[derive(Clone, PartialEq, Eq, Hash, Debug)]
    pub enum Trace {
        /// A lease was granted. The client asked for `asked` seconds and got `ttl`, which is at least the
        /// minimum.
        Granted { id: LeaseId, asked: i64, ttl: i64 } = text!("lease {} is granted for {}s", format!("{id:016x}"), ttl),
        /// A lease was revoked and its keys were deleted.
        Revoked { id: LeaseId, keys: u64 } = text!("lease {} is revoked, with {} key(s)", format!("{id:016x}"), keys),
        /// A lease was kept alive, so it has its whole time again.
        Renewed { id: LeaseId, ttl: i64 } = text!("lease {} is kept alive for another {}s", format!("{id:016x}"), ttl),
        /// This member starts to keep the time of leases. Each lease expires after its whole time plus
        /// `extend`.
        Promoted { leases: u64, extend: Time } =
            text!("tracks the time of {} lease(s) from now on: each has its whole TTL, and {}", leases, extend),
        /// The rule is switched off, so leases expire as if no client had kept them alive since they were
        /// granted.
        PromotedWithoutTtl { leases: u64 } =
            text!("tracks the time of {} lease(s) from now on, as if none had been renewed", leases),
        /// This member no longer keeps the time of leases.
        Demoted { leases: u64 } = text!("no longer tracks the time of {} lease(s)", leases),
        /// No client has kept the lease alive in time, so it has to be revoked.
        Expired { id: LeaseId, since: Time } = text!("lease {} expired {} ago", format!("{id:016x}"), since),
        /// The remaining time of leases is written to the log.
        Checkpointed { leases: u64 } = text!("saves how much time {} lease(s) have left", leases),
    }
}
