//! Requests and responses as the bytes that gRPC carries, for real programs.
//!
//! Most messages are on the wire as [`messages`](super::messages) declares them. A few differ: a message on a watch stream is one of
//! several kinds, a snapshot and a streamed range come in parts, and two responses have no header.

use super::{
    messages::*,
    rpc::{Request, Response},
};
use crate::base::{
    Bytes, MachineId, RequestId, Time,
    encoding::{
        message::{self, Message, messages},
        wire::WireError,
    },
};

/// How a real program has sent a request.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Relayed {
    pub member: MachineId,
    /// The message as it was sent.
    pub bytes: Vec<u8>,
    /// The metadata `hasleader`.
    pub needs_leader: bool,
    /// The request whose stream the message continues; `None` if it begins a request.
    pub stream: Option<RequestId>,
    /// The metadata `token`.
    pub token: Option<String>,
    /// `grpc-timeout`. Without one, the program waits as long as it takes.
    pub timeout: Option<Time>,
    pub tcp: Option<Tcp>,
}

/// What a real program's TCP connection does. A call over it loses no packet, is checked for `hasleader` whatever its method, and
/// keeps a stopping member waiting. Calls without it do none of that, so the recordings that have those still replay exactly.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Tcp {
    /// It carries a message.
    Sends,
    /// The program doesn't read a stream, and the buffers are full. The member gets no more window updates.
    Stalls,
    /// The program reads the stream again.
    Reads,
}

/// What gRPC's server knows about the calls of real programs when a member handles an input.
#[derive(Clone, Copy, Default)]
pub struct GrpcState {
    /// The input is a call with the metadata `hasleader`.
    pub needs_leader: bool,
    /// The member is stopping, and a call is still open.
    pub is_draining: bool,
}

/// One message from a real program, and the request that it stands for.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct GrpcMessage {
    bytes: Bytes,
    needs_leader: bool,
    request: Request,
}

impl GrpcMessage {
    /// Reads a message for the method that `empty` belongs to: see [`Request::of_method`]. `needs_leader` is the call's metadata
    /// `hasleader`.
    ///
    /// # Errors
    /// [`WireError`] if the bytes aren't such a message.
    pub fn read(
        empty: Request,
        bytes: &[u8],
        needs_leader: bool,
    ) -> Result<GrpcMessage, WireError> {
        let mut request = empty;
        message::merge(request.message_mut(), bytes)?;
        if let Request::Watch(watch) = &mut request {
            let says = message::decode::<WatchUnion>(bytes)?.into_message().into_iter().collect();
            *watch = WatchRequest { says, require_leader: needs_leader };
        }
        if let Request::LeaseKeepAlive(renewal) = &mut request {
            renewal.require_leader = needs_leader;
        }
        Ok(GrpcMessage { bytes: bytes.into(), needs_leader, request })
    }

    /// The message as it was sent.
    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// True if the program only wants an answer from a member that has a leader.
    pub fn needs_leader(&self) -> bool {
        self.needs_leader
    }

    /// What the program asks for.
    pub fn request(&self) -> &Request {
        &self.request
    }
}

impl Request {
    /// Returns an empty request for each method that clients can call, and one for HTTP.
    pub fn of_methods() -> Vec<Request> {
        let mut all = Request::all();
        all.retain(|request| !matches!(request, Request::LeaseCheckpoint(_)));
        all.push(Request::Range(RangeRequest { stream: true, ..RangeRequest::default() }));
        all
    }

    /// Returns an empty request for the method with this name, such as `Put`.
    pub fn of_method(name: &str) -> Option<Request> {
        Request::of_methods().into_iter().find(|request| request.method().names().1 == name)
    }

    /// Lets `fill` fill in the message that a client sends for this kind of request, and returns its bytes.
    pub(crate) fn wire_bytes<E>(
        mut self,
        fill: impl FnOnce(&mut dyn Message) -> Result<(), E>,
    ) -> Result<Vec<u8>, E> {
        let mut union = WatchUnion::default();
        let is_watch = matches!(self, Request::Watch(_));
        let message: &mut dyn Message = if is_watch { &mut union } else { self.message_mut() };
        fill(message)?;
        Ok(message::encode(message))
    }
}

impl Response {
    /// Shows the messages in which this response to `request` travels.
    pub fn each_part(&self, request: &Request, show: &mut dyn FnMut(&dyn Message)) {
        if let (Response::Range(range), Request::Range(asked)) = (self, request)
            && asked.stream
        {
            let chunks = range.chunks(asked).into_iter();
            chunks.for_each(|range_response| show(&RangeStreamResponse { range_response }));
        } else if let Response::Snapshot(SnapshotResponse { blob, version, .. }) = self {
            let (file, hash) = blob.split_at(blob.len().saturating_sub(HASH_BYTES));
            let mut remaining_bytes = file.len() as u64;
            for part in file.chunks(SNAPSHOT_PART_BYTES).chain([hash]) {
                remaining_bytes = remaining_bytes.saturating_sub(part.len() as u64);
                show(&SnapshotPart {
                    remaining_bytes,
                    blob: part.into(),
                    version: version.clone(),
                });
            }
        } else if matches!(self, Response::Defragment(_) | Response::MoveLeader(_)) {
            show(&Empty {});
        } else {
            show(self.message());
        }
    }
}

/// etcd's `snapshotSendBufferSize`.
const SNAPSHOT_PART_BYTES: usize = 32 * 1024;
/// The SHA-256 behind a snapshot, which is a message of its own.
const HASH_BYTES: usize = 32;

messages! {
    /// `WatchRequest` of `rpc.proto`. One of its fields is set.
    pub struct WatchUnion {
        1 create_request: Option<WatchCreation>,
        2 cancel_request: Option<WatchCancellation>,
        3 progress_request: Option<WatchProgress>,
    }

    /// The fields of a [`WatchCreateRequest`] on the wire.
    pub struct WatchCreation {
        1 key: Bytes,
        2 range_end: Bytes,
        3 start_revision: i64,
        4 progress_notify: bool,
        5 filters: Vec<u64> = ["NOPUT" "NODELETE"],
        6 prev_kv: bool,
        7 watch_id: i64,
        8 fragment: bool,
    }

    /// `WatchCancelRequest`
    pub struct WatchCancellation {
        1 watch_id: i64,
    }

    /// `WatchProgressRequest`
    pub struct WatchProgress {}

    /// A response that has nothing but a header, which etcd doesn't fill in.
    pub struct Empty {}

    /// One chunk of a streamed range.
    pub struct RangeStreamResponse {
        1 range_response: RangeResponse,
    }

    /// One part of a [`SnapshotResponse`].
    pub struct SnapshotPart {
        2 remaining_bytes: u64,
        3 blob: Bytes,
        4 version: String,
    }
}

impl WatchUnion {
    /// Returns `None` for a kind that etcd doesn't know. It ignores such a message.
    fn into_message(self) -> Option<WatchSay> {
        let create = self.create_request.map(|it| {
            WatchSay::Create(WatchCreateRequest {
                key: it.key,
                range_end: it.range_end,
                start_revision: it.start_revision,
                progress_notify: it.progress_notify,
                no_put: it.filters.contains(&0),
                no_delete: it.filters.contains(&1),
                prev_kv: it.prev_kv,
                watch_id: it.watch_id,
                fragment: it.fragment,
            })
        });
        let cancel = self.cancel_request.map(|it| WatchSay::Cancel { watch_id: it.watch_id });
        create.or(cancel).or(self.progress_request.map(|_| WatchSay::Progress))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(method: &str, bytes: &[u8]) -> Result<Request, WireError> {
        let empty = Request::of_method(method).expect("it is a method");
        GrpcMessage::read(empty, bytes, true).map(|message| message.request)
    }

    #[test]
    fn every_method_has_a_name_of_its_own() {
        for request in Request::of_methods() {
            assert_eq!(Request::of_method(request.method().names().1), Some(request));
        }
        assert_eq!(Request::of_method("LeaseCheckpoint"), None);
    }

    #[test]
    fn a_message_on_a_watch_stream_is_one_of_three_kinds() {
        let says = |bytes: &[u8]| pick!(read("Watch", bytes), Ok(Request::Watch(watch)) if watch.require_leader => watch.says);
        let create = WatchCreateRequest { key: "a".into(), no_delete: true, ..Default::default() };
        assert_eq!(says(b"\x0a\x06\x0a\x01a\x2a\x01\x01"), Some(vec![WatchSay::Create(create)]));
        assert_eq!(says(b"\x12\x02\x08\x07"), Some(vec![WatchSay::Cancel { watch_id: 7 }]));
        assert_eq!(says(b"\x1a\x00"), Some(vec![WatchSay::Progress]));
        assert_eq!(says(b"\x22\x00"), Some(vec![]));
        assert_eq!(read("Watch", b"\x0a\x06\x0a"), Err(WireError::UnexpectedEof));
    }

    #[test]
    fn the_answer_to_a_defragmentation_has_no_header() {
        let response = Response::Defragment(DefragmentResponse { header: ResponseHeader::at(7) });
        let mut parts = Vec::new();
        response.each_part(&Request::Defragment(DefragmentRequest {}), &mut |it| {
            parts.push(message::size(it))
        });
        assert_eq!(parts, [0]);
    }

    #[test]
    fn a_snapshot_comes_in_parts_and_ends_with_its_hash() {
        let blob = vec![7; 40_000 + HASH_BYTES].into();
        let response = Response::Snapshot(SnapshotResponse { blob, ..Default::default() });
        let mut parts = Vec::new();
        response.each_part(&Request::Snapshot(SnapshotRequest {}), &mut |part| {
            let part: SnapshotPart = message::decode(&message::encode(part)).expect("it is one");
            parts.push((part.blob.len(), part.remaining_bytes));
        });
        assert_eq!(parts, [(32_768, 7_232), (7_232, 0), (32, 0)]);
    }
}
