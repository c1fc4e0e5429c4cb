//! Prints the entries of a write-ahead log as `etcd-dump-logs` does (`tools/etcd-dump-logs/main.go`), with the
//! request's ID, by which you can find a write again. Protobuf messages are printed in their text format, on one
//! line.

use crate::{
    base::{encoding::message, quote::go},
    etcd::{
        raft::{Entry, EntryType},
        server::{ClusterRequest, EntryData, InternalRaftRequest, api::codec::RequestHeader},
        wal::{Decoded, RecordView, inspect},
    },
    sim::Machine,
};

/// Returns all entries in a member's log on disk, in the order of the file. Entries that were replaced later are
/// included.
pub fn dump(machine: &Machine) -> String {
    let segments = machine.disk.paths("").filter(|path| path.ends_with(".wal"));
    list(segments.flat_map(|path| inspect(&machine.disk.read(path))))
}

/// Returns the entries among these records, below the column headings.
pub fn list(records: impl IntoIterator<Item = RecordView>) -> String {
    let head = format!("{:>4}\t{:>10}\ttype\tdata\n", "term", "index");
    let entries = records.into_iter().filter_map(|record| match record.decoded {
        Ok(Decoded::Entry(entry)) => Some(line(&entry) + "\n"),
        _ => None,
    });
    head + &entries.collect::<String>()
}

/// Returns the line of one entry, without a line end.
pub(crate) fn line(entry: &Entry) -> String {
    let head = format!("{:>4}\t{:>10}", entry.term, entry.index);
    match EntryData::decode(entry) {
        Ok(EntryData::Empty) => head + "\tnorm\t",
        Ok(EntryData::Request(request)) => head + "\tnorm\t" + &internal(&request),
        Ok(EntryData::Cluster(request)) => head + "\tnorm\t" + &of_cluster(&request),
        Ok(EntryData::ConfChange(change)) => {
            format!(
                "{head}\tconf\tmethod=ConfChange{:?} id={:x}",
                change.change_type, change.node_id
            )
        }
        // the tool only tries the older form, and prints nothing for the newer one
        Ok(EntryData::ConfChangeV2(_)) => head,
        Err(_) if entry.entry_type == EntryType::Normal => head + "\tnorm\t???",
        Err(_) => head + "\tconf\t???",
    }
}

fn of_cluster(request: &ClusterRequest) -> String {
    if let Some((_, name, set)) = request.as_v3() {
        return format!("header:<ID:{} > {name}:<{}> ", request.id, message::text(&*set));
    }
    let (method, path, value) = request.as_v2();
    format!("method={method} path={} val={}", excerpt(&path, 64, 64), excerpt(&value, 128, 0))
}

/// Quotes a text. If it's long, the middle is left out.
fn excerpt(text: &str, first: usize, last: usize) -> String {
    let bytes = text.as_bytes();
    match first + last > bytes.len() {
        true => go(bytes),
        false => format!("{}...{}", go(&bytes[..first]), go(&bytes[bytes.len() - last..])),
    }
}

fn internal(request: &InternalRaftRequest) -> String {
    let header = message::text(&RequestHeader::new(request.id, &request.sender));
    let (_, name) = request.request.field().unwrap_or_default();
    format!("header:<{header}> {name}:<{}> ", message::text(request.request.message()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Bytes;
    use crate::etcd::server::{PutRequest, RangeRequest, Request};

    fn request_line(request: Request) -> String {
        let data = InternalRaftRequest { id: 7, sender: Default::default(), request }
            .encode()
            .expect("it travels");
        line(&Entry { term: 2, index: 9, entry_type: EntryType::Normal, data })
    }

    #[test]
    fn a_line_is_what_the_tool_prints() {
        let key: Bytes = "a\n\"\u{e9}".into();
        let put = PutRequest { key: key.clone(), value: "1".into(), ..PutRequest::default() };
        let text = r#"put:<key:"a\n\"\303\251" value:"1" > "#;
        assert_eq!(
            request_line(Request::Put(put)),
            format!("   2\t         9\tnorm\theader:<ID:7 > {text}")
        );
        let get = RangeRequest { key, sort_order: 2, sort_target: 9, ..RangeRequest::default() };
        let got = request_line(Request::Range(get));
        assert!(got.ends_with("sort_order:DESCEND sort_target:9 > "), "{got}");
        let empty = Entry { term: 2, index: 4, ..Entry::default() };
        assert_eq!(line(&empty), "   2\t         4\tnorm\t");
        let odd = Entry { data: "\x22\0".into(), ..empty };
        assert_eq!(line(&odd), "   2\t         4\tnorm\t???");
    }
}
