//! gRPC's service Health. It only says that the process answers, even without a quorum, and only knows the empty name.

use super::client::Client;
use crate::live::{calls::status, streams::has_leader};
use engine::{base::encoding::message::messages, etcd::server::RpcError};
use tonic::Status;

messages! {
    pub struct HealthCheckRequest {
        1 service: String,
    }

    pub struct HealthCheckResponse {
        1 status: i32,
    }
}

pub async fn check(
    client: &Client,
    request: HealthCheckRequest,
) -> Result<HealthCheckResponse, Status> {
    let response = state(client, request).await?;
    if response.status == SERVING {
        Ok(response)
    } else {
        Err(Status::not_found("unknown service"))
    }
}

pub async fn state(
    client: &Client,
    request: HealthCheckRequest,
) -> Result<HealthCheckResponse, Status> {
    let member = client.caller.member;
    if client.metadata.needs_leader
        && !client.caller.cluster.ask(move |live| has_leader(&live.world, member)).await
    {
        return Err(status(&RpcError::NoLeader));
    }
    Ok(HealthCheckResponse {
        status: if request.service.is_empty() { SERVING } else { SERVICE_UNKNOWN },
    })
}

const SERVING: i32 = 1;
const SERVICE_UNKNOWN: i32 = 3;
