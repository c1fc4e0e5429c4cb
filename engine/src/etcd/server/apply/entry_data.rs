//! The content of a log entry, for applying and for displaying it.

use crate::{
    base::encoding::message::decode,
    etcd::{
        raft::{ConfChange, ConfChangeV2, Entry, EntryType},
        server::{ClusterRequest, CodecError, InternalRaftRequest},
    },
};

/// The content of an entry.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum EntryData {
    /// No data: the first entry of a new leader, or the replacement for a refused change.
    Empty,
    /// A request that goes through the log.
    Request(InternalRaftRequest),
    /// A member publishes its name, the leader sets the cluster version, or a downgrade begins or ends.
    Cluster(ClusterRequest),
    /// One member is added, promoted or removed.
    ConfChange(ConfChange),
    /// Several members change at once.
    ConfChangeV2(ConfChangeV2),
}

impl EntryData {
    /// Reads an entry.
    ///
    /// # Errors
    /// [`CodecError`] if the entry contains something else.
    pub fn decode(entry: &Entry) -> Result<EntryData, CodecError> {
        let data = &entry.data;
        match entry.entry_type {
            EntryType::Normal if data.is_empty() => Ok(EntryData::Empty),
            EntryType::Normal => match InternalRaftRequest::decode(data) {
                Ok(request) => Ok(EntryData::Request(request)),
                // this may be a request from 3.6 or from the old store, which uses the same field numbers for other fields
                Err(error) => match ClusterRequest::decode_v3(data) {
                    Ok(Some(request)) => Ok(EntryData::Cluster(request)),
                    _ => ClusterRequest::decode(data)?.map(EntryData::Cluster).ok_or(error),
                },
            },
            EntryType::ConfChange => {
                decode(data).map(EntryData::ConfChange).map_err(CodecError::ConfChange)
            }
            EntryType::ConfChangeV2 => {
                decode(data).map(EntryData::ConfChangeV2).map_err(CodecError::ConfChange)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Bytes;
    use crate::base::encoding::message::encode;
    use crate::etcd::server::{PutRequest, Request};

    fn decode_as(entry_type: EntryType, data: Bytes) -> Result<EntryData, CodecError> {
        EntryData::decode(&Entry { term: 1, index: 1, entry_type, data })
    }

    #[test]
    fn each_kind_of_entry_is_known_by_its_data() {
        assert_eq!(decode_as(EntryType::Normal, Bytes::new()), Ok(EntryData::Empty));
        let put = PutRequest { key: "a".into(), ..PutRequest::default() };
        let request =
            InternalRaftRequest { id: 7, sender: Default::default(), request: Request::Put(put) };
        let data = request.encode().expect("a put travels");
        assert_eq!(decode_as(EntryType::Normal, data), Ok(EntryData::Request(request)));
        let change = ConfChange { id: 3, node_id: 4, ..ConfChange::default() };
        let data = Bytes::from(encode(&change));
        assert_eq!(decode_as(EntryType::ConfChange, data), Ok(EntryData::ConfChange(change)));
        let change = ConfChangeV2::default();
        let data = Bytes::from(encode(&change));
        assert_eq!(decode_as(EntryType::ConfChangeV2, data), Ok(EntryData::ConfChangeV2(change)));
    }

    #[test]
    fn an_entry_of_no_known_kind_is_an_error() {
        assert_eq!(decode_as(EntryType::Normal, "\x22\0".into()), Err(CodecError::NoHeader));
        let error = decode_as(EntryType::ConfChange, "\x08".into()).expect_err("cut off");
        assert_eq!(error.to_string(), "unexpected EOF");
    }
}
