//! At every step of every request in random runs, the figure agrees with the decisions that the
//! engine has recorded, and it's legible on a laptop and on a phone.

#![expect(clippy::wildcard_enum_match_arm, reason = "it follows one request, and ignores the rest")]

use super::{APPLIERS, MODULES, chips, lit};
use crate::{
    checks::{commands::random_fault_or_line, legible::faults},
    drawing,
};
use account::survey::has_story;
use engine::{
    base::{Index, MachineId, Rng},
    etcd::{
        mvcc,
        raft::{self, trace::Proposal},
        server::{
            self, Gate, Request,
            api::codec::written_id,
            trace::{Alarm, Apply, Fsync, Propose, Read},
        },
        wal,
    },
    lab::{
        insight::story::{Kind, Story},
        lesson::View,
        script::{Command, syntax::parse::parse_for_any},
    },
    sim::{Event, MomentId, PacketKind, Peer, What, timeline::Timeline},
};
use figures::{
    layouts::modules,
    options::{Opened, Options},
    read::modules::{Leg, Module},
    scene::{Hue, Scene, Theme},
};
use model::{state::lab::Lab, text::Words};
use std::collections::{BTreeMap, BTreeSet};

/// An article on a laptop, on a tablet and on two phones, and a slide.
const WIDTHS: [i32; 6] = [780, 700, 600, 358, 328, 1100];

fn draw(words: Words, timeline: &Timeline, story: &Story, done: usize, width: i32) -> Scene {
    let theme = Theme::estimated();
    let opened = Opened { member: story.member, story: Some((story, done)) };
    let options =
        Options { opened: Some(opened), followed: Some(story.id), ..drawing::options(words) };
    let height = if width > 780 { 560 } else { modules::height(&theme, width) };
    drawing::of_timeline(timeline, &drawing::figure(View::Modules, &[]), (width, height), &options)
        .scene
}

/// What a member's own decisions say of one request.
#[derive(Default)]
struct Record {
    /// The moment at which the request first came to each module.
    reached: BTreeMap<Module, MomentId>,
    request_id: Option<u64>,
    refused_by: Option<Gate>,
}

impl Record {
    /// Reads the moments from the request's arrival up to the playhead.
    fn new(timeline: &Timeline, story: &Story, request: &Request) -> Record {
        let (mut record, member) = (Record::default(), story.member);
        let (client, _) = timeline.moments()[story.id as usize].event.request().expect("a request");
        let arrival = story.steps[0].moment;
        let has_arrived = matches!(timeline.moments()[arrival as usize].event,
            Event::Deliver { from, to, kind: PacketKind::Request, .. }
                if (from, to) == (Peer::Client(client), Peer::Member(member)));
        if !has_arrived {
            return record;
        }

        record.reach(&[Module::Api], arrival);
        for moment in arrival..=timeline.cursor() {
            let traces = timeline.moments()[moment as usize].traces.iter();
            let own = traces.filter(|it| it.member == member).filter_map(|it| match &it.what {
                What::Server(what) => Some(what),
                _ => None,
            });
            let own = Vec::from_iter(own);
            let is_over_quota = |it: &&server::Trace| {
                matches!(it, server::Trace::Alarm(Alarm::QuotaRefuses { .. }))
            };
            if moment == arrival && !own.iter().any(is_over_quota) {
                record.reach(&[Module::Server], moment);
            }
            match request {
                Request::Range(range) => record.read(&own, moment, range.serializable),
                Request::Txn(txn) if txn.is_read_only() => record.read(&own, moment, false),
                _ => record.write(timeline, member, &own, moment),
            }
        }
        record
    }

    fn reach(&mut self, modules: &[Module], moment: MomentId) {
        for module in modules {
            self.reached.entry(*module).or_insert(moment);
        }
    }

    fn read(&mut self, decisions: &[&server::Trace], moment: MomentId, is_serializable: bool) {
        use Module::*;
        if is_serializable {
            return self.reach(&[Store, Database], moment);
        }
        for decision in decisions {
            match decision {
                server::Trace::Read(Read::ReadIndexAsked { .. }) => {
                    self.reach(&[Raft, RaftNode, Transport], moment);
                }
                server::Trace::Read(Read::ReadServed { linearizable: true, .. })
                    if self.reached.contains_key(&Raft) =>
                {
                    self.reach(&[Store, Database], moment);
                }
                _ => {}
            }
        }
    }

    fn write(
        &mut self,
        timeline: &Timeline,
        member: MachineId,
        decisions: &[&server::Trace],
        moment: MomentId,
    ) {
        use Module::*;
        let is_arrival = self.reached.get(&Server) == Some(&moment);
        let mut is_applying = false;
        for decision in decisions {
            let is_proposed = self.reached.contains_key(&Raft);
            match **decision {
                server::Trace::Propose(Propose::ProposalWaits { request_id }) if is_arrival => {
                    self.request_id.get_or_insert(request_id);
                }
                server::Trace::Propose(Propose::Proposed { request_id, .. })
                    if self.request_id.map_or(is_arrival, |own| own == request_id) =>
                {
                    self.request_id = Some(request_id);
                    self.reach(&[Raft], moment);
                }
                server::Trace::Raft(raft::Trace::Proposal(Proposal::ProposalForwarded {
                    ..
                })) if is_proposed => {
                    self.reach(&[RaftNode, Transport], moment);
                }
                server::Trace::Wal(wal::Trace::Saved { first, last, entries, .. })
                    if is_proposed && entries > 0 && !self.reached.contains_key(&Wal) =>
                {
                    let ids = request_ids(timeline, member, moment, first..=last);
                    if self.request_id.is_some_and(|own| ids.contains(&own)) {
                        self.reach(&[RaftNode, Wal], moment);
                    }
                }
                server::Trace::Apply(Apply::Applied { request_id, gates, .. }) => {
                    is_applying = Some(request_id) == self.request_id;
                    if is_applying {
                        self.refused_by = gates.closed;
                        self.reach(&[Appliers], moment);
                    }
                }
                server::Trace::Mvcc(
                    mvcc::Trace::KeyPut { .. } | mvcc::Trace::Tombstoned { .. },
                ) if is_applying => {
                    self.reach(&[Store, Database], moment);
                }
                // a lease has a row in the database, but isn't a key
                server::Trace::Lease(_) if is_applying => self.reach(&[Database], moment),
                _ => {}
            }
        }

        // a leader sends the entry as it writes it, unless no peer is ready for it then
        let Some(&saved) = self.reached.get(&Wal) else { return };
        let sends =
            |it: &&server::Trace| matches!(it, server::Trace::Fsync(Fsync::SentBeforeFsync { .. }));
        let hears = matches!(timeline.moments()[moment as usize].event,
            Event::Deliver { to, kind: PacketKind::Raft(_), .. } if to == Peer::Member(member));
        if hears || saved == moment && decisions.iter().any(sends) {
            self.reach(&[Transport], moment);
        }
    }
}

fn request_ids(
    timeline: &Timeline,
    member: MachineId,
    moment: MomentId,
    indexes: impl Iterator<Item = Index>,
) -> Vec<u64> {
    let world = timeline.world_at(moment);
    let Some(server) = world.machine(member).and_then(|it| it.server.as_ref()) else {
        return Vec::new();
    };
    let entries = indexes.filter_map(|index| server.raft().raft.raft_log.entry(index).ok());
    entries.filter_map(written_id).collect()
}

/// Returns what's false in a scene. `order` has the modules in the order in which they were first lit.
fn lies(scene: &Scene, record: &Record, order: &[Module], is_whole_moment: bool) -> Vec<String> {
    let (lit, mut lies) = (lit(scene), Vec::new());
    let unreached = lit.iter().filter(|it| !record.reached.contains_key(it));
    lies.extend(unreached.map(|it| format!("{it:?} is lit, but hasn't had the request")));
    if !order.iter().filter_map(|it| record.reached.get(it)).is_sorted() {
        lies.push(format!("it wasn't in the order {order:?}"));
    }

    let is_applied = record.reached.contains_key(&Module::Appliers);
    if is_whole_moment && is_applied && !lit.contains(&Module::Appliers) {
        lies.push("it's applied, but the appliers aren't lit".into());
    }
    let refuser = record.refused_by.filter(|_| lit.contains(&Module::Appliers));
    let refuser = Vec::from_iter(refuser.map(|gate| format!("{gate:?}").to_lowercase()));
    if chips(scene, &APPLIERS, Hue::Alarm) != refuser {
        lies.push(format!("it was refused by {refuser:?}"));
    }
    let reaches_backend =
        lit.contains(&Module::Appliers) && record.refused_by.is_none_or(|it| it == Gate::Quota);
    if chips(scene, &APPLIERS, Hue::You).contains(&"backend") != reaches_backend {
        lies.push(format!("whether it has reached the backend is {reaches_backend}"));
    }
    lies
}

/// Plays a run in which some clusters have users, and some are short of space.
fn random_run(seed: u64, rng: &mut Rng) -> Timeline {
    let members = [3, 3, 5, 1, 3, 9, 2][seed as usize % 7];
    let (has_users, is_small) = (seed % 3 == 1, seed % 3 == 2);
    let release = ["3.7", "3.5"][seed as usize % 2];
    let quota = if is_small { "--quota-backend-bytes=100000" } else { "" };
    let line = format!("cluster {members} --seed={seed} --version={release} {quota}");
    let Ok(Some(Command::Cluster(scenario))) = parse_for_any(&line) else { panic!("{line}") };
    let mut lab = Lab::paused(Timeline::new(scenario));
    lab.run_to_end("run until leader; run 1s; put pet cat");
    if has_users {
        lab.run_to_end("user add root:secret; user add guest:secret; auth enable");
    }

    for round in 0..30 {
        if is_small && round == 12 {
            // the file is small again, but its alarm is still on
            lab.run_to_end("del load/ --prefix; run 300ms");
            let stores = lab.timeline().world().machines().filter_map(|it| it.server.as_ref());
            let revision = stores.map(|it| it.store().revision()).max().unwrap_or(1);
            lab.run_to_end(&format!("compact {revision} --physical"));
            lab.run_to_end("run 500ms; defrag --cluster");
        }
        let user =
            if has_users { ["--user=root:secret", "--user=guest:secret"][round % 2] } else { "" };
        let flags = format!("--endpoints=n{} {user}", 1 + rng.below(members));
        let big = "x".repeat(9000);
        lab.run_to_end(&match rng.below(8) {
            _ if is_small && round < 12 => {
                format!(
                    "request c2 put load/{round} {big} {flags}; request c1 put load/a {big} {flags}"
                )
            }
            0 | 1 => format!("request c1 put pet dog {flags}"),
            2 => format!("request c1 get pet {flags}"),
            3 => format!("request c2 get pet --consistency=s {flags}"),
            _ => random_fault_or_line(rng, members),
        });
        lab.run_to_end(&format!("run {}ms", 1 + rng.below(700)));
    }
    lab.timeline().clone()
}

#[test]
fn the_modules_are_true_and_legible_in_random_runs() {
    let (mut found, mut seen) = (BTreeSet::new(), BTreeSet::new());
    for seed in 0..sweep::size(9, 42) {
        let mut rng = Rng::stream(seed, "modules", 0);
        let mut timeline = random_run(seed, &mut rng);
        let acts = timeline.acts().iter().filter(|act| act.action.request().is_some_and(has_story));
        let stories = Vec::from_iter(acts.filter_map(|act| Story::at(&timeline, act.moment)));

        for story in &stories {
            let Some(request) = &story.focus.request else { continue };
            let mut order = Vec::new();
            for (step, done) in story.steps.iter().zip(1..) {
                timeline.seek(step.moment);
                let words = if rng.chance(500) { Words::EN } else { Words::chinese() };
                let width = WIDTHS[rng.below(WIDTHS.len() as u64) as usize];
                let scene = draw(words, &timeline, story, done, width);
                let lit = lit(&scene);
                order.extend(Vec::from_iter(lit.iter().filter(|it| !order.contains(*it))));

                // the engine doesn't follow a request to the store once its client has given up
                let is_whole = story.steps.get(done).is_none_or(|next| next.moment > step.moment)
                    && story.steps[..done - 1].iter().all(|it| it.kind != Kind::GaveUp);
                let record = Record::new(&timeline, story, request);
                let place =
                    format!("seed {seed}, request {}, {:?}, {width} px", story.id, step.kind);
                let flaws = [lies(&scene, &record, &order, is_whole), faults(&scene)].concat();
                found.extend(flaws.first().map(|flaw| format!("{flaw} ({place})")));
                seen.extend(
                    Leg::all(&timeline, story, done).pop().map(|it| format!("{:?}", it.hop)),
                );
            }
            seen.extend(order.iter().map(|it| format!("{it:?}")));
        }
    }

    assert!(found.is_empty(), "{}: {:#?}", found.len(), Vec::from_iter(found.iter().take(40)));
    let hops = "Forwarded Replicated Acknowledged CommittedAlone Learned OverQuota Capped Forbidden \
                Full AsksLeader AsksPeers Failed";
    let hops = hops.split_whitespace().map(|hop| format!("Some({hop})"));
    let missing = hops.chain(MODULES.map(|it| format!("{it:?}"))).filter(|it| !seen.contains(it));
    assert_eq!(Vec::from_iter(missing), [""; 0], "no run drew these");
}
