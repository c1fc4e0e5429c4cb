//! The entries with which members publish their names, set the cluster version, and begin or end a downgrade.
//!
//! 3.5 writes the first two as bare `etcdserverpb.Request` messages from the time of the v2 store: a PUT of a text to a path
//! (`v2_server.go`, `apply_v2.go`). 3.6 writes the messages of `membershippb`, which 3.5 can already read.

use super::{member::attributes_json, version::ClusterVersion};
use crate::{
    base::{
        Bytes, NodeId,
        encoding::{
            json::Json,
            message::{self, Message, messages},
            wire::{self, Fields, Value, WireError},
        },
        quote::lossy,
    },
    etcd::server::{Member, api::codec::RequestHeader},
};

/// An entry about the cluster that isn't a change of raft's configuration.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ClusterRequest {
    /// Identifies the waiter on the member that proposed the request.
    pub id: u64,
    pub change: ClusterChange,
    /// True for a request to the v2 store.
    pub is_v2: bool,
}

/// What such an entry changes.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ClusterChange {
    /// A member's name and client addresses.
    Attributes(MemberAttributes),
    /// The cluster version.
    Version(ClusterVersion),
    /// The target of a downgrade; `None` ends the downgrade.
    Downgrade(Option<ClusterVersion>),
    /// Another request to the v2 store. Neither keys nor members depend on it.
    Other { method: String, path: String },
}

messages! {
    /// `membershippb.ClusterVersionSetRequest`
    pub struct VersionSet {
        1 ver: String,
    }

    /// `membershippb.ClusterMemberAttrSetRequest`
    pub struct AttributesSet {
        1 "member_ID" member_id: NodeId,
        2 member_attributes: Attributes,
    }

    /// `membershippb.Attributes`
    pub struct Attributes {
        1 name: String,
        2 client_urls: Vec<String>,
    }

    /// `membershippb.DowngradeInfoSetRequest`
    pub struct DowngradeSet {
        1 enabled: bool,
        2 ver: String,
    }
}

/// A member's name and client addresses.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct MemberAttributes {
    pub member: NodeId,
    pub name: String,
    pub client_urls: Vec<String>,
}

impl ClusterRequest {
    /// Returns the entry's data.
    pub(crate) fn encode(&self) -> Bytes {
        let Some((number, _, request)) = self.as_v3() else { return self.encode_v2() };
        let mut out = Vec::new();
        let header = RequestHeader { id: self.id, ..RequestHeader::default() };
        wire::put_bytes(&mut out, HEADER, &message::encode(&header));
        wire::put_bytes(&mut out, number, &message::encode(&*request));
        Bytes::from(out)
    }

    /// Returns the number, the name and the content of the field in `InternalRaftRequest`, unless this is a v2 request.
    pub(crate) fn as_v3(&self) -> Option<(u32, &'static str, Box<dyn Message>)> {
        Some(match self.change.clone() {
            _ if self.is_v2 => return None,
            ClusterChange::Attributes(MemberAttributes { member, name, client_urls }) => {
                let member_attributes = Attributes { name, client_urls };
                let set = AttributesSet { member_id: member, member_attributes };
                (ATTRIBUTES_SET, "cluster_member_attr_set", Box::new(set))
            }
            ClusterChange::Version(version) => {
                (VERSION_SET, "cluster_version_set", Box::new(VersionSet { ver: version.semver() }))
            }
            ClusterChange::Downgrade(target) => {
                let ver = target.map(ClusterVersion::semver).unwrap_or_default();
                let set = DowngradeSet { enabled: target.is_some(), ver };
                (DOWNGRADE_SET, "downgrade_info_set", Box::new(set))
            }
            ClusterChange::Other { .. } => return None,
        })
    }

    /// Returns the method, the path and the value of the request to the v2 store.
    pub(crate) fn as_v2(&self) -> (&str, String, String) {
        match &self.change {
            ClusterChange::Attributes(own) => (PUT, own.path(), own.value()),
            ClusterChange::Version(version) => (PUT, VERSION.into(), version.semver()),
            ClusterChange::Other { method, path } => (method, path.clone(), String::new()),
            ClusterChange::Downgrade(_) => Default::default(),
        }
    }

    /// Like Go's generated code, this includes every field of the message, even zeros.
    fn encode_v2(&self) -> Bytes {
        let (method, path, value) = self.as_v2();
        let mut out = Vec::new();
        wire::put_uint(&mut out, ID, self.id);
        for (number, text) in [(METHOD, method), (PATH, &path), (VALUE, &value)] {
            wire::put_bytes(&mut out, number, text.as_bytes());
        }
        wire::put_uint(&mut out, DIR, 0);
        wire::put_bytes(&mut out, PREV_VALUE, b"");
        REST.into_iter().for_each(|number| wire::put_uint(&mut out, number, 0));
        Bytes::from(out)
    }

    /// Reads an entry's data. Returns `None` if it isn't such a request.
    ///
    /// # Errors
    /// [`WireError`] if the data isn't protobuf.
    pub(crate) fn decode(data: &[u8]) -> Result<Option<ClusterRequest>, WireError> {
        let mut id = 0;
        let (mut method, mut path, mut value): (&[u8], &[u8], &[u8]) = (&[], &[], &[]);
        for field in Fields::new(data) {
            match field? {
                (ID, Value::Varint(number)) => id = number,
                (METHOD, Value::Bytes(bytes)) => method = bytes,
                (PATH, Value::Bytes(bytes)) => path = bytes,
                (VALUE, Value::Bytes(bytes)) => value = bytes,
                _ => {}
            }
        }
        let change = ClusterChange::parse(path, value).filter(|_| method == PUT.as_bytes());
        let change =
            change.unwrap_or(ClusterChange::Other { method: lossy(method), path: lossy(path) });
        Ok((!method.is_empty()).then_some(ClusterRequest { id, change, is_v2: true }))
    }

    /// Reads an `InternalRaftRequest` about the cluster. Returns `None` for any other request.
    ///
    /// # Errors
    /// [`WireError`] if the data isn't protobuf.
    pub(crate) fn decode_v3(data: &[u8]) -> Result<Option<ClusterRequest>, WireError> {
        let (mut id, mut change) = (0, None);
        for field in Fields::new(data) {
            match field? {
                (HEADER, Value::Bytes(header)) => id = message::decode::<RequestHeader>(header)?.id,
                (V2, Value::Bytes(request)) => return ClusterRequest::decode(request),
                (VERSION_SET, Value::Bytes(set)) => {
                    let set: VersionSet = message::decode(set)?;
                    change = ClusterVersion::from_semver(&set.ver).map(ClusterChange::Version);
                }
                (ATTRIBUTES_SET, Value::Bytes(set)) => {
                    let set: AttributesSet = message::decode(set)?;
                    let Attributes { name, client_urls } = set.member_attributes;
                    let attributes = MemberAttributes { member: set.member_id, name, client_urls };
                    change = Some(ClusterChange::Attributes(attributes));
                }
                (DOWNGRADE_SET, Value::Bytes(set)) => {
                    let set: DowngradeSet = message::decode(set)?;
                    let target = ClusterVersion::from_semver(&set.ver).filter(|_| set.enabled);
                    change = Some(ClusterChange::Downgrade(target));
                }
                _ => {}
            }
        }
        Ok(change.map(|change| ClusterRequest { id, change, is_v2: false }))
    }
}

impl MemberAttributes {
    /// Returns the path where the old store kept a member's attributes (`membership.MemberAttributesStorePath`).
    pub(crate) fn path(&self) -> String {
        path_of(self.member)
    }

    /// Returns the value at that path, as JSON.
    pub(crate) fn value(&self) -> String {
        attributes_json(&self.name, &self.client_urls)
    }
}

impl ClusterChange {
    fn parse(path: &[u8], value: &[u8]) -> Option<ClusterChange> {
        if path == VERSION.as_bytes() {
            let version = ClusterVersion::from_semver(str::from_utf8(value).ok()?)?;
            return Some(ClusterChange::Version(version));
        }
        let member = member_of(path)?;
        let json = Json::parse(value).ok()?;
        let client_urls = Member::from_value(&json).0.client_urls;
        let name = json.get("name").and_then(Json::text)?.to_string();
        Some(ClusterChange::Attributes(MemberAttributes { member, name, client_urls }))
    }
}

fn path_of(member: NodeId) -> String {
    format!("{MEMBERS}{member:x}{ATTRIBUTES}")
}

fn member_of(path: &[u8]) -> Option<NodeId> {
    let path = str::from_utf8(path).ok()?;
    let id = path.strip_prefix(MEMBERS)?.strip_suffix(ATTRIBUTES)?;
    NodeId::from_str_radix(id, 16).ok().filter(|id| path_of(*id) == path)
}

/// The path of the cluster version in the v2 store (`membership.StoreClusterVersionKey`).
const VERSION: &str = "/0/version";
const MEMBERS: &str = "/0/members/";
const ATTRIBUTES: &str = "/attributes";
const PUT: &str = "PUT";

/// Fields of `etcdserverpb.InternalRaftRequest`.
const V2: u32 = 2;
const HEADER: u32 = 100;
const VERSION_SET: u32 = 1300;
const ATTRIBUTES_SET: u32 = 1301;
const DOWNGRADE_SET: u32 = 1302;
/// Fields of `etcdserverpb.Request`.
const ID: u32 = 1;
const METHOD: u32 = 2;
const PATH: u32 = 3;
const VALUE: u32 = 4;
/// The fields that have no meaning here. Go writes them anyway.
const DIR: u32 = 5;
const PREV_VALUE: u32 = 6;
/// `PrevIndex`, `Expiration`, `Wait`, `Since`, `Recursive`, `Sorted`, `Quorum`, `Time` and `Stream`.
const REST: [u32; 9] = [7, 9, 10, 11, 12, 13, 14, 15, 16];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::V3_5_16;
    use crate::etcd::raft::Entry;
    use crate::etcd::server::{EntryData, InternalRaftRequest, client_url};

    #[test]
    fn published_attributes_decode_as_a_cluster_request() {
        let client_urls = vec![client_url(crate::base::MachineId(6))];
        let attributes = MemberAttributes { member: 6, name: "n6".into(), client_urls };
        let request =
            ClusterRequest { id: 7, change: ClusterChange::Attributes(attributes), is_v2: true };
        let data = request.encode();
        let entry = Entry { data: data.clone(), ..Entry::default() };
        assert_eq!(EntryData::decode(&entry), Ok(EntryData::Cluster(request)));
        assert!(InternalRaftRequest::decode(&data).is_err());
        assert_eq!(ClusterRequest::decode(b"\xa2\x06\x02\x08\x07"), Ok(None));
        let text = String::from_utf8_lossy(&data).into_owned();
        assert!(text.contains("PUT\x1a\x17/0/members/6/attributes\""), "{text}");
        assert!(text.contains(r#"{"name":"n6","clientURLs":["http"#), "{text}");
    }

    #[test]
    fn a_version_is_written_as_a_real_leader_wrote_it() {
        let request = ClusterRequest {
            id: 0x7fff,
            change: ClusterChange::Version(V3_5_16.cluster_version),
            is_v2: true,
        };
        let data = request.encode();
        // index 7 of a fresh cluster with three members, except for the ID
        let real = b"\x08\xff\xff\x01\x12\x03PUT\x1a\n/0/version\"\x053.5.0(\x002\x008\x00H\x00P\x00X\x00`\x00\
                     h\x00p\x00x\x00\x80\x01\x00";
        assert_eq!(&*data, real);
        assert_eq!(ClusterRequest::decode(&data), Ok(Some(request)));
    }
}
