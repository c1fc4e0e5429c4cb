//! One click that gets past a safeguard or a wait. Each is a few ordinary commands, which the terminal shows.

use crate::state::lab::{
    Lab,
    clock::wait::Wait,
    composer::{Composer, command_line, word},
    terminal::scrollback::FIRST,
};
use account::survey::{is_majority, is_running_voter, leader, needs_login, recent_acts};
use engine::{
    base::{MachineId, Time},
    etcd::{
        mvcc::watcher::Watched,
        server::{EtcdServer, WatchLimits, membership::HEALTH_INTERVAL},
    },
    lab::script::Command,
    sim::{ClientId, Machine, Peer, World},
};
use figures::gesture::Verb;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Shortcut {
    /// Waits until the members have been connected for long enough, and repeats the change of members.
    SkipHealthInterval,
    CampaignWithoutLease(MachineId),
    CampaignAfterHeartbeat(MachineId),
    CampaignInFigure7(MachineId),
    /// Skips the time until a member asks for votes again after a split vote.
    NextElection,
    /// Skips the time until a follower that's cut off asks for votes.
    NextTimeout(MachineId),
    /// Crashes the member that counts the leases.
    CrashLeader,
    /// Reads linearizably at a member that hears nothing from the leader, and reconnects it just in time.
    ReadBehind(MachineId),
    /// Starts the clock, which was stopped where a read or a watcher is behind.
    CatchUp,
    StopReading(ClientId),
    /// Writes until a client's watcher at a member is a victim.
    FillBuffer(ClientId, MachineId),
    ReadAgain(ClientId),
    /// Writes until a member begins its next segment.
    FillSegment(MachineId),
    /// Writes until a member takes a snapshot.
    TakeSnapshot(MachineId),
}

impl Shortcut {
    /// Returns true if its commands would do what it promises.
    pub fn is_possible(self, lab: &Lab) -> bool {
        let world = lab.timeline.world();
        let is_paused = |client| world.client(client).is_some_and(|it| it.is_paused());
        let can_write_at = |member| {
            leader(world).is_some() && !needs_login(world) && is_running_voter(world, member)
        };
        let is_fitting = match self {
            Shortcut::SkipHealthInterval => true,
            Shortcut::CampaignAfterHeartbeat(member) | Shortcut::NextTimeout(member) => {
                is_running_voter(world, member)
            }
            Shortcut::NextElection => Wait::of(&lab.timeline) == Some(Wait::Election),
            Shortcut::CrashLeader => leader(world).is_some_and(|leader| {
                is_majority(world, leader.id, |it| it.id != leader.id && it.is_up())
            }),
            Shortcut::CampaignWithoutLease(member) => {
                world.rules().vote_lease && is_running_voter(world, member)
            }
            Shortcut::ReadBehind(member) => can_write_at(member) && can_ask_leader(world, member),
            Shortcut::CampaignInFigure7(_) => lab.figure_7().is_some(),
            Shortcut::CatchUp => !lab.clock.playback.playing,
            Shortcut::StopReading(client) => !is_paused(client),
            Shortcut::FillBuffer(_, member) | Shortcut::TakeSnapshot(member) => {
                can_write_at(member)
            }
            Shortcut::ReadAgain(client) => is_paused(client),
            Shortcut::FillSegment(member) => {
                can_write_at(member)
                    && room_in_segment(world, member).is_some_and(|it| it <= FILLED_MAX)
            }
        };
        // a live cluster's clock is the real one
        is_fitting && !lab.is_live() && !lab.timeline.in_the_past()
    }
}

impl Lab {
    pub fn take_shortcut(&mut self, shortcut: Shortcut) {
        self.play();
        match shortcut {
            Shortcut::SkipHealthInterval => {
                let request =
                    recent_acts(&self.timeline).find(|act| act.action.request().is_some());
                let Some(again) = request.map(|act| Command::from(&act.action)) else { return };
                self.run(Command::Run(HEALTH_INTERVAL));
                self.run(again);
            }
            Shortcut::CampaignWithoutLease(member) => {
                self.run_to_end("rule vote-lease off");
                self.campaign_after_heartbeat(member);
            }
            Shortcut::CampaignAfterHeartbeat(member) => self.campaign_after_heartbeat(member),
            Shortcut::CampaignInFigure7(member) => self.campaign_in_figure_7(member),
            Shortcut::ReadBehind(member) => self.read_behind(member),
            Shortcut::NextElection => self.skip_wait(Wait::Election),
            Shortcut::NextTimeout(member) => {
                _ = self.run_to_end(&format!("run until election-started {member} --limit=1m"));
            }
            Shortcut::CrashLeader => _ = self.run_to_end("crash leader"),
            Shortcut::CatchUp => {}
            Shortcut::StopReading(client) => _ = self.run_to_end(&format!("pause c{client}")),
            Shortcut::FillBuffer(client, member) => self.fill_buffer(client, member),
            Shortcut::ReadAgain(client) => _ = self.run_to_end(&format!("resume c{client}")),
            Shortcut::FillSegment(member) => self.fill_segment(member),
            Shortcut::TakeSnapshot(member) => self.take_snapshot(member),
        }
    }

    /// A heartbeat would end the pre-vote, so this starts it where the next one is furthest away.
    fn campaign_after_heartbeat(&mut self, member: MachineId) {
        let world = self.timeline.world();
        if let Some(leader) = leader(world) {
            let (_, slowest) = world.network().latency_between(leader.id, member);
            let arrival = (leader.next_tick + slowest).since(self.timeline.now());
            self.run(Command::Run(Time::from_ms(arrival.us().div_ceil(1000))));
        }
        self.run_to_end(&format!("campaign {member}"));
    }

    fn read_behind(&mut self, member: MachineId) {
        let Some(leader) = leader(self.timeline.world()).map(|it| it.id) else { return };
        self.composer = Composer {
            is_serializable: false,
            ..self.composer.with_verb(Verb::Get).at_member(Some(member))
        };
        self.type_line(FIRST, &self.composer.command(&self.timeline));

        // the read index needs three trips from here, and the missing entries need more
        self.run_to_end(&format!("run until read-requested {leader} --limit=1s"));
        self.run_to_end(&format!("mend {leader} -> {member}"));
        self.run_to_end(&format!("run until read-index-known {member} --limit=1s"));
        self.stop_here();
    }

    fn fill_buffer(&mut self, client: ClientId, member: MachineId) {
        let watches = server(self.timeline.world(), member).map(EtcdServer::watches);
        let Some((_, watcher)) = watches.and_then(|it| it.newest_of(Peer::Client(client))) else {
            return;
        };
        let (Watched::Key(key) | Watched::Range(key, _)) = &watcher.watched;
        let key =
            if matches!(**key, [] | [0]) { self.composer.key(&self.timeline) } else { key.clone() };

        // the connection holds so many bytes, and the buffer so many responses
        let flags = format!(" --endpoints={member}");
        let put = |value: &str| command_line("request c1 put", &[word(&key), value.into()], &flags);
        let WatchLimits { window_bytes, buffer_responses } = self.timeline.scenario().watch_limits;
        let large = put(&format!("$(printf %0{window_bytes}d 0)"));
        let each = (buffer_responses as u64).div_ceil(FILLING_ROUNDS);
        let round =
            format!("for j in {{1..{each}}}; do {}; done; sleep {ROUND_SECONDS}", put("$i.$j"));
        let line = format!(
            "{large}; for i in {{1..{FILLING_ROUNDS}}}; do {round}; done; sleep {PAUSE_SECONDS}; {}",
            put("last")
        );
        self.type_line(FIRST, &line);
    }

    fn fill_segment(&mut self, member: MachineId) {
        let Some(room) = room_in_segment(self.timeline.world(), member) else { return };
        let (size, ms) = (room.div_ceil(FILLING_ROUNDS), FILLING_ROUNDS * WRITE_MS);
        let rate = 1000 / WRITE_MS;
        self.type_line(FIRST, &format!("load {rate}/s put --keys=1 --size={size} --for={ms}ms"));
    }

    /// A member only snapshots after so many entries, so this first restarts it with a small number.
    fn take_snapshot(&mut self, member: MachineId) {
        let count = self.timeline.world().machine(member).map(Machine::snapshot_count);
        if count > Some(SNAPSHOT_COUNT) {
            let flags = format!("--snapshot-count={SNAPSHOT_COUNT} --max-wals={MAX_WALS}");
            self.run_to_end(&format!("shutdown {member}"));
            self.run_to_end(&format!("run until role {member} down --limit=10s"));
            self.run_to_end(&format!("restart {member} {flags}"));
            self.run_to_end("run until leader");
        }
        let ms = (SNAPSHOT_COUNT + 1) * WRITE_MS;
        let rate = 1000 / WRITE_MS;
        self.type_line(FIRST, &format!("load {rate}/s put --keys=1 --size=3 --for={ms}ms"));
    }
}

fn server(world: &World, member: MachineId) -> Option<&EtcdServer> {
    world.machine(member)?.server.as_ref()
}

/// Returns true if a member still follows the leader, and only the link from there is cut.
fn can_ask_leader(world: &World, member: MachineId) -> bool {
    let Some((leader, follower)) = leader(world).zip(server(world, member)) else { return false };
    let (there, here) = (Peer::Member(leader.id), Peer::Member(member));
    let network = world.network();
    follower.leader() == Some(leader.member())
        && network.is_cut(there, here)
        && !network.is_cut(here, there)
}

/// Returns the bytes that a member can write before it begins the next segment.
fn room_in_segment(world: &World, member: MachineId) -> Option<u64> {
    let wal = server(world, member)?.wal();
    Some(wal.segment_bytes().saturating_sub(wal.tail_len()))
}

/// A buffer or a segment fills in a few rounds, which you can follow.
const FILLING_ROUNDS: u64 = 4;
const ROUND_SECONDS: &str = "0.05";
/// The full buffer is seen for this long, before one more put finds no room in it.
const PAUSE_SECONDS: &str = "0.1";
/// More bytes than this would slow the page down.
const FILLED_MAX: u64 = 1_000_000;
/// The time between two writes of a load.
const WRITE_MS: u64 = 20;
/// With these settings, a few clicks take a segment from its cut to its purge.
const SNAPSHOT_COUNT: u64 = 10;
const MAX_WALS: u64 = 3;
