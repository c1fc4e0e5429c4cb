//! The formats of bytes on the wire and on disk: protobuf, JSON and base64.

pub mod base64;
pub mod json;
pub mod message;
mod message_fields;
pub mod wire;
