//! The moves that the page offers for a cluster, as lines of commands.

use account::{
    cluster::{frame, frame::Frame, sides},
    survey::foremost,
};
use engine::{
    base::MachineId,
    etcd::server::EtcdServer,
    sim::{Peer, timeline::Timeline},
};
use figures::{gesture::Verb, options::Selection};
use model::{
    state::lab::composer::{Composer, LeaseRequest},
    text::Words,
};
use web::views::pictures::menus::actions::offer;

/// How many of the newest revisions are chosen in the composer.
const REVISIONS: i64 = 3;

/// Returns the moves in groups of one kind. `writes` are those that the task asks for.
pub fn on_offer(run: &Timeline, writes: &[(String, String)]) -> Vec<Vec<String>> {
    let frame = frame(run);
    let members = Vec::from_iter(frame.members.iter().map(|member| member.id));
    let menu = |selection| {
        let actions = offer(Words::EN, &frame, selection).into_iter().flat_map(|it| it.actions);
        actions.map(|action| action.line)
    };
    let pairs = members.iter().flat_map(|one| {
        let later = members.iter().filter(move |other| *other > one);
        later.map(move |other| (*one, *other))
    });
    let links =
        pairs.clone().map(|(one, other)| Selection::Link(Peer::Member(one), Peer::Member(other)));

    let of_members = Vec::from_iter(members.iter().flat_map(|id| menu(Selection::Member(*id))));
    let network = links.flat_map(menu).chain(partitions(&frame, pairs));
    let mut groups = vec![of_members, network.collect()];

    for composers in requests(run, writes) {
        let endpoints = || [None].into_iter().chain(members.iter().copied().map(Some));
        let at_each =
            composers.iter().flat_map(|it| endpoints().map(|member| it.at_member(member)));
        groups.push(at_each.map(|composer| composer.command(run)).collect());
    }
    for group in &mut groups {
        group.sort();
        group.dedup();
    }
    groups.retain(|group| !group.is_empty());
    groups
}

/// Returns the drags that cut two members off from the others.
fn partitions(frame: &Frame, pairs: impl Iterator<Item = (MachineId, MachineId)>) -> Vec<String> {
    let cuts = pairs.filter_map(|(one, other)| frame.sides.cut(&[one, other]));
    cuts.map(|commands| sides::line(&commands)).collect()
}

/// Returns what the composer can send: writes, reads, and all the rest.
fn requests(run: &Timeline, writes: &[(String, String)]) -> [Vec<Composer>; 3] {
    let pet = Composer { key: Some("pet".into()), ..Composer::default() };
    let other_key = Composer { key: Some(pet.new_key(run)), ..Composer::default() };
    let server = foremost(run.world());
    let newest = server.map_or(1, |server| server.store().revision());
    let revisions = || (newest - REVISIONS + 1).max(1)..=newest;

    let mut changes = vec![pet.with_verb(Verb::Put), pet.with_verb(Verb::Delete)];
    changes.push(other_key.with_verb(Verb::Put));
    changes.extend(writes.iter().map(|(key, value)| Composer {
        key: Some(key.as_str().into()),
        value: Some(value.as_str().into()),
        ..pet.with_verb(Verb::Put)
    }));

    let get = pet.with_verb(Verb::Get);
    let mut reads = vec![Composer { is_serializable: true, ..get.clone() }, get];
    reads.extend([pet.with_verb(Verb::Watch), pet.at_revision(Verb::Get, newest)]);
    reads.extend(revisions().map(|revision| pet.at_revision(Verb::Watch, revision)));

    let mut rest = vec![pet.with_verb(Verb::Txn), pet.with_verb(Verb::Lease)];
    rest.extend(revisions().map(|revision| pet.at_revision(Verb::Compact, revision)));
    for lease in server.map(EtcdServer::lessor).into_iter().flat_map(|it| it.leases()) {
        rest.extend(LeaseRequest::ALL.map(|lease_request| Composer {
            lease: Some(lease.id),
            lease_request,
            ..pet.with_verb(Verb::Lease)
        }));
    }
    [changes, reads, rest]
}
