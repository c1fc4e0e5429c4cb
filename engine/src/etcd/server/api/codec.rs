//! The bytes of a proposal, after `etcdserverpb/raft_internal.proto`. The raft log contains them, and a real etcd reads them when
//! it opens an exported WAL.
//!
//! For everything else that an entry can contain, see [`EntryData`](crate::etcd::server::EntryData).

use super::rpc::Request;
use crate::{
    base::{
        Bytes,
        encoding::{
            message::{self, Message, messages},
            wire::{Fields, Value, WireError},
        },
    },
    etcd::{
        raft::{Entry, EntryType},
        server::AuthInfo,
    },
};
use std::fmt;

/// One proposal (`InternalRaftRequest`): the request, and the ID by which its proposer recognizes it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct InternalRaftRequest {
    /// `header.ID`: identifies the waiter on the member that proposed the request.
    pub id: u64,
    /// The user who sent the request, if authentication is on.
    pub sender: AuthInfo,
    pub request: Request,
}

/// The reason why an entry's data isn't a proposal that this engine knows.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum CodecError {
    /// The data isn't protobuf, or is cut off.
    Wire(WireError),
    /// The header is missing. A real etcd panics when it applies such an entry.
    NoHeader,
    /// There's a header, but no request that this engine knows. Contains the field found instead.
    Unknown { field: Option<u32> },
    /// A configuration change can't be read.
    ConfChange(WireError),
}

impl From<WireError> for CodecError {
    fn from(error: WireError) -> CodecError {
        CodecError::Wire(error)
    }
}

impl fmt::Display for CodecError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CodecError::Wire(error) => write!(f, "not a raft request: {error}"),
            CodecError::ConfChange(error) => error.fmt(f),
            CodecError::NoHeader => write!(f, "raft request without a header"),
            CodecError::Unknown { field: None } => write!(f, "raft request without a command"),
            CodecError::Unknown { field: Some(field) } => match name_of(*field) {
                Some(name) => write!(f, "raft request that isn't supported here: {name}"),
                None => write!(f, "raft request of an unknown kind: field {field}"),
            },
        }
    }
}

impl std::error::Error for CodecError {}

impl InternalRaftRequest {
    /// Returns the bytes for the raft log; see [`encode`].
    #[cfg(test)]
    pub(crate) fn encode(&self) -> Option<Bytes> {
        encode(self.id, &self.sender, &self.request)
    }

    /// Reads the proposal in an entry's data. Unknown fields are ignored, as usual in protobuf.
    pub fn decode(data: &[u8]) -> Result<InternalRaftRequest, CodecError> {
        let (mut header, mut request, mut unknown) = (None, None, None);
        for field in Fields::new(data) {
            let (number, value) = field?;
            let read = |name, message: &mut dyn Message| {
                message::merge(message, message::bytes(name, value)?)
            };
            match number {
                HEADER => {
                    let mut of = RequestHeader::default();
                    read("header", &mut of)?;
                    header = Some(of);
                }
                OLD_ID => {}
                _ => match Request::of_field(number, read)? {
                    None => unknown = unknown.or(Some(number)),
                    known => request = known,
                },
            }
        }
        match (header, request) {
            (Some(RequestHeader { id, username, auth_revision: revision }), Some(request)) => {
                Ok(InternalRaftRequest { id, sender: AuthInfo { username, revision }, request })
            }
            (None, _) => Err(CodecError::NoHeader),
            (_, None) => Err(CodecError::Unknown { field: unknown }),
        }
    }
}

messages! {
    /// The header of a proposal, which identifies the waiter.
    pub struct RequestHeader {
        1 "ID" id: u64,
        2 username: String,
        3 auth_revision: u64,
    }
}

impl RequestHeader {
    /// Makes the header of the proposal `id`, which `sender` made.
    pub(crate) fn new(id: u64, sender: &AuthInfo) -> RequestHeader {
        RequestHeader { id, username: sender.username.clone(), auth_revision: sender.revision }
    }
}

/// Returns the request ID of a write. Returns `None` if the entry contains no write.
pub fn written_id(entry: &Entry) -> Option<u64> {
    if entry.entry_type != EntryType::Normal {
        return None;
    }
    let (mut id, mut writes) = (None, false);
    for field in Fields::new(&entry.data) {
        match field.ok()? {
            (HEADER, Value::Bytes(header)) => {
                id = message::decode::<RequestHeader>(header).ok().map(|header| header.id);
            }
            (number, _) => writes |= WRITES.contains(&number),
        }
    }
    id.filter(|_| writes)
}

/// Returns the bytes for the raft log, with the request and its header in the order of their field numbers. Returns `None` for a
/// request that never goes through the log.
pub fn encode(id: u64, sender: &AuthInfo, request: &Request) -> Option<Bytes> {
    let (field, _) = request.field()?;
    let (header, mut out) = (RequestHeader::new(id, sender), Vec::with_capacity(256));
    let mut fields = [(field, request.message()), (HEADER, &header)];
    if field > HEADER {
        fields.reverse();
    }
    fields.into_iter().for_each(|(number, it)| message::put_field(&mut out, number, it));
    Some(Bytes::from(out))
}

/// Names the requests that etcd has and this engine doesn't, for the error message.
fn name_of(field: u32) -> Option<&'static str> {
    Some(match field {
        2 => "v2 request",
        1300 => "cluster version",
        1301 => "member attributes",
        1302 => "downgrade",
        _ => return None,
    })
}

/// The field where etcd 2 kept the ID. Only the header's ID is used.
const OLD_ID: u32 = 1;
/// The fields of puts, deletes, transactions, compactions, lease grants and lease revocations.
const WRITES: std::ops::RangeInclusive<u32> = 4..=9;
const HEADER: u32 = 100;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::etcd::server::{
        AuthRoleListRequest, AuthUserListRequest, DeleteRangeRequest, PutRequest, RangeRequest,
    };
    use proptest::prelude::*;

    fn some_bytes() -> impl Strategy<Value = Bytes> {
        prop::collection::vec(any::<u8>(), 0..20).prop_map(Bytes::from)
    }

    fn some_put() -> impl Strategy<Value = Request> {
        let flags = any::<[bool; 3]>();
        (some_bytes(), some_bytes(), any::<i64>(), flags).prop_map(|(key, value, lease, flags)| {
            let [prev_kv, ignore_value, ignore_lease] = flags;
            Request::Put(PutRequest { key, value, lease, prev_kv, ignore_value, ignore_lease })
        })
    }

    fn some_range() -> impl Strategy<Value = Request> {
        let numbers = any::<([i64; 6], [i32; 2], [bool; 3])>();
        (some_bytes(), some_bytes(), numbers).prop_map(|(key, range_end, (n, sort, flags))| {
            Request::Range(RangeRequest {
                key,
                range_end,
                limit: n[0],
                revision: n[1],
                sort_order: sort[0],
                sort_target: sort[1],
                serializable: flags[0],
                keys_only: flags[1],
                count_only: flags[2],
                min_mod_revision: n[2],
                max_mod_revision: n[3],
                min_create_revision: n[4],
                max_create_revision: n[5],
                stream: false,
            })
        })
    }

    fn some_delete() -> impl Strategy<Value = Request> {
        (some_bytes(), some_bytes(), any::<bool>()).prop_map(|(key, range_end, prev_kv)| {
            Request::DeleteRange(DeleteRangeRequest { key, range_end, prev_kv })
        })
    }

    proptest! {
        #[test]
        fn an_encoded_request_decodes_to_itself(
            id in any::<u64>(),
            request in prop_oneof![some_put(), some_range(), some_delete()],
        ) {
            let proposal = InternalRaftRequest { id, sender: AuthInfo::default(), request };
            let data = proposal.encode().unwrap();
            prop_assert_eq!(InternalRaftRequest::decode(&data), Ok(proposal));
            for cut in 0..data.len() {
                prop_assert!(InternalRaftRequest::decode(&data[..cut]).is_err(), "cut at {}", cut);
            }
        }

        #[test]
        fn noise_is_an_error_or_a_request_but_never_a_panic(
            data in prop::collection::vec(any::<u8>(), 0..80),
        ) {
            let _ = InternalRaftRequest::decode(&data).map_err(|error| error.to_string());
        }
    }

    #[test]
    fn a_proposal_has_the_same_bytes_as_in_a_real_etcd() {
        let id = 0x8a7b_a1fa_47b3_2508;
        let put = PutRequest {
            key: "key0".into(),
            value: "v0".into(),
            lease: 4660,
            ..PutRequest::default()
        };
        let delete = DeleteRangeRequest { key: "key5".into(), ..DeleteRangeRequest::default() };
        let header = b"\xa2\x06\x0b\x08\x88\xca\xcc\xbd\xa4\xbf\xe8\xbd\x8a\x01";
        let recorded = [
            (Request::Put(put), &b"\"\r\n\x04key0\x12\x02v0\x18\xb4$"[..]),
            (Request::DeleteRange(delete), b"*\x06\n\x04key5"),
        ];
        for (request, body) in recorded {
            assert_eq!(
                *encode(id, &AuthInfo::default(), &request).unwrap(),
                [body, header].concat()
            );
        }
        let lists = [
            (Request::AuthUserList(AuthUserListRequest {}), b"\x92E\0"),
            (Request::AuthRoleList(AuthRoleListRequest {}), b"\x9aE\0"),
        ];
        for (request, body) in lists {
            let data = encode(id, &AuthInfo::default(), &request).unwrap();
            assert_eq!(*data, [&header[..], body].concat());
            assert_eq!(
                InternalRaftRequest::decode(&data),
                Ok(InternalRaftRequest { id, sender: AuthInfo::default(), request })
            );
        }
    }

    #[test]
    fn the_error_names_an_unknown_request() {
        let error = |data: &[u8]| InternalRaftRequest::decode(data).unwrap_err().to_string();
        let header = b"\xa2\x06\x02\x08\x07";
        let with = |field: &[u8]| [field, header].concat();
        assert_eq!(error(&with(b"\x12\x00")), "raft request that isn't supported here: v2 request");
        assert_eq!(error(&with(b"\x9a\x06\x00")), "raft request of an unknown kind: field 99");
        assert_eq!(error(header), "raft request without a command");
        assert_eq!(error(b"\x22\x00"), "raft request without a header");
        assert_eq!(
            error(&with(b"\x20\x05")),
            "not a raft request: proto: wrong wireType = 0 for field Put"
        );
        assert_eq!(error(b"\x22\x05ab"), "not a raft request: unexpected EOF");
    }
}
