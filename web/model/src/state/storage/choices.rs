//! The request that the visitor was putting together, as the browser stores it.

use crate::state::lab::composer::{Composer, Condition, LeaseRequest};
use engine::{base::MachineId, etcd::lease::LeaseId};
use figures::gesture::Verb;
use serde::{Deserialize, Serialize};

/// A [`Composer`] without its plug, which a bookmark has beside it.
#[derive(Clone, Default, Debug, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Choices {
    verb: Option<Verb>,
    key: Option<Vec<u8>>,
    value: Option<Vec<u8>>,
    is_serializable: bool,
    extra_puts: u32,
    revision: Option<i64>,
    is_prefix: bool,
    lease: Option<LeaseId>,
    lease_request: LeaseRequest,
    condition: Condition,
}

impl Choices {
    pub fn new(composer: &Composer) -> Choices {
        Choices {
            verb: composer.verb,
            key: composer.key.as_ref().map(|key| key.to_vec()),
            value: composer.value.as_ref().map(|value| value.to_vec()),
            is_serializable: composer.is_serializable,
            extra_puts: composer.extra_puts,
            revision: composer.revision,
            is_prefix: composer.is_prefix,
            lease: composer.lease,
            lease_request: composer.lease_request,
            condition: composer.condition,
        }
    }

    pub fn composer(&self, member: Option<MachineId>) -> Composer {
        Composer {
            verb: self.verb,
            key: self.key.clone().map(Into::into),
            value: self.value.clone().map(Into::into),
            member,
            is_serializable: self.is_serializable,
            extra_puts: self.extra_puts,
            revision: self.revision,
            is_prefix: self.is_prefix,
            lease: self.lease,
            lease_request: self.lease_request,
            condition: self.condition,
        }
    }
}
