//! What clients see of a member: requests, responses and errors, and the checks of the gRPC layer.

pub mod address;
pub mod codec;
pub(crate) mod error;
pub(crate) mod gauges;
pub(crate) mod grpc;
mod health;
mod loggable;
pub mod messages;
pub(crate) mod range_stream;
pub(crate) mod rpc;
pub(crate) mod validate;
