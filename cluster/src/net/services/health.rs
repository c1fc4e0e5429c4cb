//! gRPC's service Health. It only says that the process answers, even without a quorum, and only knows the empty name.

use engine::base::encoding::message::messages;
use tonic::Status;

messages! {
    pub struct HealthCheckRequest {
        1 service: String,
    }

    pub struct HealthCheckResponse {
        1 status: i32,
    }
}

pub fn check(request: &HealthCheckRequest) -> Result<HealthCheckResponse, Status> {
    let response = state(request);
    if response.status == SERVING {
        Ok(response)
    } else {
        Err(Status::not_found("unknown service"))
    }
}

pub fn state(request: &HealthCheckRequest) -> HealthCheckResponse {
    let status = if request.service.is_empty() { SERVING } else { SERVICE_UNKNOWN };
    HealthCheckResponse { status }
}

const SERVING: i32 = 1;
const SERVICE_UNKNOWN: i32 = 3;
