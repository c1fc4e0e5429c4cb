//! A member as the cluster and its clients know it, after `etcdserver/api/membership/member.go` and `etcdserverpb.Member`. Also
//! the JSON that etcd stores with the change that adds a member.

use crate::base::stable_sort::Order;
use crate::{
    base::{
        Bytes, EPOCH, Json, JsonError, MachineId, NodeId, Time,
        encoding::{
            json::{Object, quote_all},
            message::messages,
        },
        hash::sha1,
    },
    etcd::{
        raft::{ConfChange, ConfChangeType},
        server::{client_url, machine_of_peer_url, peer_url},
    },
};

messages! {
    /// One member of the cluster.
    pub struct Member {
        1 "ID" id: NodeId,
        /// Empty until the member's process has started and published its name.
        2 name: String,
        /// The addresses where the other members reach it.
        3 "peerURLs" peer_urls: Vec<String>,
        /// The addresses where clients reach it. Empty until its process has started.
        4 "clientURLs" client_urls: Vec<String>,
        /// True for a learner, which receives the log but doesn't vote or count towards the quorum.
        5 "isLearner" is_learner: bool,
    }
}

impl Member {
    /// Returns a configuration change that describes this member.
    pub(crate) fn conf_change(&self, change_type: ConfChangeType) -> ConfChange {
        let context = Bytes::from(self.change_json().as_str());
        ConfChange { id: 0, change_type, node_id: self.id, context }
    }

    /// Creates a member of a new cluster. It counts as started.
    pub fn initial(machine: MachineId) -> Member {
        let member = Member::founding(&machine.to_string(), vec![peer_url(machine)], TOKEN);
        Member { client_urls: vec![client_url(machine)], ..member }
    }

    /// Creates a member that `--initial-cluster` names, in a cluster with this `--initial-cluster-token`.
    pub fn founding(name: &str, peer_urls: Vec<String>, token: &str) -> Member {
        let id = id_of(&peer_urls, token, None);
        Member { id, name: name.into(), peer_urls, ..Member::default() }
    }

    /// Creates a member that is being added and hasn't published its name yet (etcd `NewMember`). Its ID depends on the current
    /// second, so the same addresses give a different member later.
    pub(crate) fn added(peer_urls: Vec<String>, is_learner: bool, now: Time) -> Member {
        let second = EPOCH + now.us() / 1_000_000;
        let id = id_of(&peer_urls, "", Some(second));
        Member { id, peer_urls, is_learner, ..Member::default() }
    }

    /// Returns the machine that these addresses belong to, if one of them is in the simulation's range.
    pub fn machine(&self) -> Option<MachineId> {
        self.peer_urls.iter().find_map(|url| machine_of_peer_url(url))
    }

    /// Returns true if the member's process has started at least once (etcd `IsStarted`).
    pub fn is_started(&self) -> bool {
        !self.name.is_empty()
    }

    /// Returns the whole member as JSON (`membership.Member`), as stored in the bucket `members`.
    pub(crate) fn to_json(&self) -> String {
        let mut object = Object::default();
        object.raw("id", &self.id.to_string());
        self.raft_fields(&mut object);
        own_fields(&mut object, &self.name, &self.client_urls);
        object.finish()
    }

    /// Returns the JSON for the change that adds the member. It has no client addresses, because the member publishes them itself
    /// later.
    pub(crate) fn change_json(&self) -> String {
        Member { client_urls: Vec::new(), ..self.clone() }.to_json()
    }

    /// Returns the attributes that only a configuration change can set (`membership.RaftAttributes`).
    pub(super) fn raft_attributes_json(&self) -> String {
        let mut object = Object::default();
        self.raft_fields(&mut object);
        object.finish()
    }

    /// Returns the attributes that the member publishes itself (`membership.Attributes`).
    pub(super) fn attributes_json(&self) -> String {
        attributes_json(&self.name, &self.client_urls)
    }

    fn raft_fields(&self, object: &mut Object) {
        object.raw("peerURLs", &quote_all(&self.peer_urls));
        object.flag("isLearner", self.is_learner);
    }

    /// Reads the JSON of a change that adds a member or promotes a learner (etcd `ConfigChangeContext`). Returns true for a
    /// promotion.
    ///
    /// # Errors
    /// [`JsonError`] if the text isn't JSON. Missing fields get their default values.
    pub(crate) fn from_json(text: &[u8]) -> Result<(Member, bool), JsonError> {
        Ok(Member::from_value(&Json::parse(text)?))
    }

    pub(super) fn from_value(json: &Json) -> (Member, bool) {
        let texts = |name| {
            let list = json.get(name).and_then(Json::list).unwrap_or_default();
            list.iter().filter_map(|url| url.text().map(str::to_string)).collect()
        };
        let is = |name| json.get(name) == Some(&Json::Bool(true));
        let member = Member {
            id: json.get("id").and_then(Json::number).unwrap_or_default(),
            name: json.get("name").and_then(Json::text).unwrap_or_default().to_string(),
            peer_urls: texts("peerURLs"),
            client_urls: texts("clientURLs"),
            is_learner: is("isLearner"),
        };
        (member, is("isPromote"))
    }

    /// Returns the JSON for a change of several members at once.
    pub(crate) fn list_json(members: &[Member]) -> String {
        let all: Vec<String> = members.iter().map(Member::change_json).collect();
        format!("{{\"members\":[{}]}}", all.join(","))
    }

    /// Reads such a JSON list. Returns no members if the text is something else.
    pub(super) fn list_from_json(text: &[u8]) -> Vec<Member> {
        let json = Json::parse(text).ok();
        let list = json.as_ref().and_then(|json| json.get("members")?.list()).unwrap_or_default();
        list.iter().map(|member| Member::from_value(member).0).collect()
    }
}

/// Returns the JSON of `membership.Attributes`, without empty fields.
pub(super) fn attributes_json(name: &str, client_urls: &[String]) -> String {
    let mut object = Object::default();
    own_fields(&mut object, name, client_urls);
    object.finish()
}

fn own_fields(object: &mut Object, name: &str, client_urls: &[String]) {
    object.text("name", name);
    object.texts("clientURLs", client_urls);
}

/// Returns the JSON for the change that promotes a learner to a voter.
pub(super) fn promotion_json(id: NodeId) -> String {
    let mut object = Object::default();
    object.number("id", id);
    object.raw("peerURLs", "null");
    object.flag("isPromote", true);
    object.finish()
}

/// Calculates a member's ID (etcd `computeMemberId`). It's the beginning of a hash of the sorted addresses and, in a new cluster,
/// the cluster's token. For a member that is added later, the hash includes the current second instead.
fn id_of(peer_urls: &[String], token: &str, second: Option<u64>) -> NodeId {
    let mut urls = peer_urls.to_vec();
    urls.order();
    let second = second.map(|second| second.to_string()).unwrap_or_default();
    sha1::first_u64(format!("{}{token}{second}", urls.concat()).as_bytes())
}

/// Calculates a cluster's ID (etcd `genID`): the beginning of a hash of its initial members' IDs.
pub fn cluster_id(members: &[Member]) -> u64 {
    let mut ids: Vec<NodeId> = members.iter().map(|member| member.id).collect();
    ids.order();
    let bytes: Vec<u8> = ids.into_iter().flat_map(NodeId::to_be_bytes).collect();
    sha1::first_u64(&bytes)
}

/// The default of etcd's `--initial-cluster-token`.
const TOKEN: &str = "etcd-cluster";

#[cfg(test)]
mod tests {
    use super::*;

    /// The IDs that a real 3.5.16 gave to three members at these addresses and to their cluster.
    #[test]
    fn ids_match_those_of_a_real_etcd() {
        let members: Vec<Member> = MachineId::first(3).map(Member::initial).collect();
        let ids: Vec<NodeId> = members.iter().map(|member| member.id).collect();
        assert_eq!(ids, [0xbdae_9bbc_11dd_390d, 0x0294_3212_f5e2_cf73, 0x3760_a4ec_3b84_f7fa]);
        assert_eq!(cluster_id(&members), 0xf017_8196_6419_1323);
    }

    #[test]
    fn a_member_added_a_second_later_gets_another_id() {
        let urls = vec![peer_url(MachineId(2))];
        let at = |us| Member::added(urls.clone(), false, Time(us)).id;
        assert_eq!(at(0), at(999_999));
        assert_ne!(at(0), at(1_000_000));
        assert_ne!(at(0), Member::initial(MachineId(2)).id);
        let both = [peer_url(MachineId(2)), peer_url(MachineId(1))];
        let [one, other] = [[0, 1], [1, 0]].map(|order| {
            Member::added(order.map(|at| both[at].clone()).to_vec(), false, Time(0)).id
        });
        assert_eq!(one, other, "their order does not matter");
    }

    #[test]
    fn a_member_has_the_same_json_as_in_etcd() {
        let initial = Member::initial(MachineId(3));
        let text =
            r#"{"id":3990370604368066554,"peerURLs":["http://127.0.0.1:23803"],"name":"n3"}"#;
        assert_eq!(initial.change_json(), text);
        let whole = r#""name":"n3","clientURLs":["http://127.0.0.1:23793"]}"#;
        assert!(initial.to_json().ends_with(whole), "{}", initial.to_json());
        let learner =
            Member { id: 6, ..Member::added(vec![peer_url(MachineId(6))], true, Time(0)) };
        let text = r#"{"id":6,"peerURLs":["http://127.0.0.1:23806"],"isLearner":true}"#;
        assert_eq!((learner.to_json(), learner.change_json()), (text.into(), text.into()));
        assert_eq!(Member::from_json(text.as_bytes()), Ok((learner, false)));
        let promoted = Member { id: 6, ..Member::default() };
        assert_eq!(Member::from_json(promotion_json(6).as_bytes()), Ok((promoted, true)));
    }
}
