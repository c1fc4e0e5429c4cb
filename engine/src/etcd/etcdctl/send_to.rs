//! Where etcdctl sends a request: to one endpoint, to each, or to the leader.

use crate::etcd::server::Request;

/// Where a call sends its request.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub enum SendTo {
    /// To one endpoint, and to the next one if the first doesn't answer.
    #[default]
    Once,
    /// To every endpoint separately, as in `endpoint status` and `endpoint health`. With `cluster`, to every member
    /// in the list that an endpoint returns.
    Each { cluster: bool },
    /// To the endpoint that says that it's the leader, as in `move-leader`.
    AtLeader,
}

impl SendTo {
    /// Returns where etcdctl sends a request of this kind.
    pub(super) fn for_request(request: &Request) -> SendTo {
        if matches!(request, Request::Status(_) | Request::HashKV(_) | Request::Defragment(_)) {
            return SendTo::Each { cluster: false };
        }
        if let Request::MoveLeader(_) = request { SendTo::AtLeader } else { SendTo::Once }
    }
}
