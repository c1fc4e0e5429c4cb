//! The members in the format of etcd 2's store, as JSON. Every `.snap` file has contained this since etcd 2
//! (`api/v2store/store.go`, `Save`; `api/membership/storev2.go`), and a real etcd up to 3.5 reads its members from here. The
//! store is a tree of paths, and only `/0/members`, `/0/removed_members`, `/0/version` and the root of keys, `/1`, have any
//! content. Left out: statistics, and the namespace of etcd 2's own keys.

use super::{member::Member, version::ClusterVersion};
use crate::base::{
    Json, NodeId,
    encoding::json::{Object, quote},
};

/// Returns the JSON of the whole store. `index` is the number of changes that the store has seen.
pub(crate) fn save<'a>(
    members: impl Iterator<Item = &'a Member>,
    removed: &[NodeId],
    version: Option<ClusterVersion>,
    index: u64,
) -> String {
    let dir = |path: &str, children: &[Node]| node(path, None, children, index);
    let leaf = |path: &str, value: &str| node(path, Some(value), &[], index);
    let members = members.map(|member| {
        let path = format!("/0/members/{:x}", member.id);
        let own = leaf(&format!("{path}/attributes"), &member.attributes_json());
        let raft = leaf(&format!("{path}/raftAttributes"), &member.raft_attributes_json());
        dir(&path, &[own, raft])
    });
    let removed = removed.iter().map(|id| leaf(&format!("/0/removed_members/{id:x}"), ""));
    let (members, removed): (Vec<_>, Vec<_>) = (members.collect(), removed.collect());
    let mut cluster = vec![dir("/0/members", &members), dir("/0/removed_members", &removed)];
    cluster.extend(version.map(|version| leaf("/0/version", &version.semver())));
    let (_, root) = dir("/", &[dir("/0", &cluster), dir("/1", &[])]);
    let mut store = Object::default();
    store.raw("Root", &root);
    store.raw("CurrentIndex", &index.to_string());
    store.raw("CurrentVersion", "2");
    store.finish()
}

/// The content of such a JSON text.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Loaded {
    pub members: Vec<Member>,
    /// The IDs of the removed members.
    pub removed: Vec<NodeId>,
    pub version: Option<ClusterVersion>,
}

/// Reads such a JSON text. Returns `None` if it's something else.
pub(crate) fn load(text: &[u8]) -> Option<Loaded> {
    let json = Json::parse(text).ok()?;
    let cluster = child(json.get("Root")?, "0")?;
    let members = by_id(child(cluster, "members")).map(|(id, node)| {
        let leaf = |name| Json::parse(child(node, name)?.get("Value")?.text()?.as_bytes()).ok();
        let part = |name| leaf(name).map(|json| Member::from_value(&json).0).unwrap_or_default();
        let (Member { peer_urls, is_learner, .. }, own) =
            (part("raftAttributes"), part("attributes"));
        Member { id, peer_urls, is_learner, ..own }
    });
    let removed = by_id(child(cluster, "removed_members")).map(|(id, _)| id);
    let version = child(cluster, "version");
    let version = version.and_then(|node| ClusterVersion::from_semver(node.get("Value")?.text()?));
    Some(Loaded { members: members.collect(), removed: removed.collect(), version })
}

fn child<'a>(node: &'a Json, name: &str) -> Option<&'a Json> {
    node.get("Children")?.get(name)
}

fn children(node: &Json) -> impl Iterator<Item = (&String, &Json)> {
    pick!(node.get("Children"), Some(Json::Object(all)) => all).into_iter().flatten()
}

/// Returns the children whose names are member IDs.
fn by_id(node: Option<&Json>) -> impl Iterator<Item = (NodeId, &Json)> {
    let all = node.into_iter().flat_map(children);
    all.filter_map(|(name, node)| Some((NodeId::from_str_radix(name, 16).ok()?, node)))
}

/// Returns true if the store has keys or users of etcd 2, and not only members (`IsMetaStoreOnly`).
pub(crate) fn has_keys(text: &[u8]) -> bool {
    let has_content = |(name, node): (&String, &Json)| match name.as_str() {
        "0" => false,
        // the folders for users and roles stay after the last one is deleted
        "2" => children(node).any(|(_, folder)| children(folder).next().is_some()),
        _ => children(node).next().is_some(),
    };
    Json::parse(text)
        .is_ok_and(|it| it.get("Root").is_some_and(|root| children(root).any(has_content)))
}

/// Returns the text with another cluster version in it, or `None` if it has no version or already has this one. Everything else
/// stays the same, even parts that are unknown here. This works because Go writes a node's path before its value, and escapes
/// every quote inside a text.
pub(crate) fn with_version(
    text: &str,
    change: impl FnOnce(ClusterVersion) -> ClusterVersion,
) -> Option<String> {
    let node = text.find("\"Path\":\"/0/version\",")?;
    let start = node + text[node..].find(VALUE)? + VALUE.len();
    let end = start + text[start..].find('"')?;
    let old = ClusterVersion::from_semver(&text[start..end])?;
    let new = change(old);
    (new != old).then(|| [&text[..start], &new.semver(), &text[end..]].concat())
}

const VALUE: &str = "\"Value\":\"";

/// The last part of a node's path, and the node's JSON.
type Node = (String, String);

/// Returns one node of the tree, with either a value or children.
fn node(path: &str, value: Option<&str>, children: &[Node], index: u64) -> Node {
    let mut object = Object::default();
    object.raw("Path", &quote(path));
    object.raw("CreatedIndex", &index.to_string());
    object.raw("ModifiedIndex", &index.to_string());
    object.raw("ExpireTime", "\"0001-01-01T00:00:00Z\"");
    object.raw("Value", &quote(value.unwrap_or_default()));
    let mut under = Object::default();
    children.iter().for_each(|(name, json)| under.raw(name, json));
    object.raw("Children", &value.map_or_else(|| under.finish(), |_| "null".into()));
    (path.rsplit('/').next().unwrap_or_default().into(), object.finish())
}

#[cfg(test)]
mod tests {
    use super::{ClusterVersion, Loaded, Member, load, save, with_version};
    use crate::base::V3_5_16;
    use serde_json::Value;

    #[test]
    fn members_are_saved_at_the_paths_that_etcd_reads() {
        let member = Member {
            id: 26,
            peer_urls: vec!["http://10.0.0.1:2380".into()],
            name: "a \"b\"\n".into(),
            is_learner: true,
            client_urls: Vec::new(),
        };
        let version = Some(V3_5_16.cluster_version);
        let text = save([&member].into_iter(), &[9], version, 7);
        let loaded = Loaded { members: vec![member], removed: vec![9], version };
        assert_eq!(load(text.as_bytes()), Some(loaded));
        assert_eq!(load(b"{}"), None);
        let least = with_version(&text, |_| ClusterVersion::LEAST).expect("it has a version");
        let loaded = load(least.as_bytes()).expect("a whole text");
        assert_eq!((loaded.version, loaded.members.len()), (Some(ClusterVersion::LEAST), 1));
        assert_eq!(with_version(&text, |version| version), None, "it is that already");
        assert_eq!(
            with_version(&least.replace("/0/version", "/0/other"), |_| V3_5_16.cluster_version),
            None
        );
        let json: Value = serde_json::from_str(&text).expect("it is JSON");
        assert_eq!(json["CurrentIndex"], 7);
        assert_eq!(json["Root"]["Children"]["0"]["Children"]["version"]["Value"], "3.5.0");
        let cluster = &json["Root"]["Children"]["0"]["Children"];
        let of_member = &cluster["members"]["Children"]["1a"];
        assert_eq!(of_member["Path"], "/0/members/1a");
        let inner = |name: &str| -> Value {
            let value = of_member["Children"][name]["Value"].as_str().expect("a leaf");
            serde_json::from_str(value).expect("JSON within JSON")
        };
        assert_eq!(inner("attributes")["name"], "a \"b\"\n");
        assert_eq!(inner("raftAttributes")["peerURLs"][0], "http://10.0.0.1:2380");
        assert_eq!(inner("raftAttributes")["isLearner"], true);
        assert!(cluster["removed_members"]["Children"]["9"].is_object());
        assert!(json["Root"]["Children"]["1"]["Children"].is_object());
    }
}
