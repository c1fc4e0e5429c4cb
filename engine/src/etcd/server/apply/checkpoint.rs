//! Applies the checkpoints of leases, after `LeaseCheckpoint` in `etcdserver/apply.go` and `shouldPersistCheckpoints` in
//! `lease/lessor.go`.

use super::Applier;
use crate::etcd::{
    lease,
    server::{LeaseCheckpointRequest, LeaseCheckpointResponse},
};

impl Applier<'_> {
    pub(crate) fn checkpoint(
        &mut self,
        request: &LeaseCheckpointRequest,
    ) -> LeaseCheckpointResponse {
        for checkpoint in &request.checkpoints {
            let lease::Checkpoint { id, remaining_ttl } = *checkpoint;
            self.lessor.checkpoint(self.store.backend_mut(), id, remaining_ttl, self.clock);
            if self.keeps_checkpoints && !self.lessor.config().checkpoint_persist {
                self.lessor.persist(self.store.backend_mut(), id);
            }
        }
        LeaseCheckpointResponse { header: self.header() }
    }
}
