//! The step after `snapshot restore`: the commands that start a cluster from the new directory.
//!
//! A restored directory belongs to a new cluster, whose members are those of `--initial-cluster`. By default, that's only one.

use account::survey::recent_acts;
use engine::{
    base::{MachineId, quote::lossy},
    etcd::{
        etcdctl::{Call, FileTask, Invocation, RestoreTask},
        server::{Request, api::address::machine_of_peer_url},
        wal,
    },
    lab::script::Command,
    sim::{Action, ClientId, Replacement, World, timeline::Timeline},
};

/// How to start from a restored backup.
#[derive(Clone, PartialEq, Debug)]
pub struct StartFromBackup {
    /// The machines that run the new cluster.
    pub members: Vec<MachineId>,
    /// True if other machines are running, and will stay down.
    pub stops_others: bool,
    pub commands: Vec<Command>,
}

/// Returns how to start from the last restore, unless the visitor has done so or has moved on. If any machine will do, it's
/// `preferred`.
pub fn start_from_backup(
    timeline: &Timeline,
    preferred: Option<MachineId>,
) -> Option<StartFromBackup> {
    let world = timeline.world();
    let restores = unused_restores(timeline);
    let last = restores.first()?;
    let cluster = last.initial_cluster();

    // each member needs a directory of its own, from the same backup and with the same flags
    let mut commands = Vec::new();
    let mut dirs = Vec::new();
    for (name, urls) in &cluster {
        let own = restores.iter().find(|it| it.name() == *name && it.is_same_cluster(last));
        if let Some(own) = own {
            dirs.push(own.task.data_dir());
        } else {
            let dir = unused_dir(world, name);
            commands.push(last.for_member(world, name, urls, &dir)?);
            dirs.push(dir);
        }
    }
    let members = place(world, &cluster, &dirs, last.call.typed_at.or(preferred))?;

    // a member that keeps running would still serve the old data
    let running: Vec<MachineId> =
        world.machines().filter(|it| it.is_up()).map(|it| it.id).collect();
    commands.extend(running.iter().map(|&member| Command::Act(Action::Crash { member })));
    for (&member, dir) in members.iter().zip(dirs) {
        commands.push(Command::Act(if owner(world, &dir).is_some() {
            Action::restart(member)
        } else {
            Action::Restart { member, how: Replacement::from_directory(dir) }
        }));
    }

    let stops_others = running.iter().any(|it| !members.contains(it));
    Some(StartFromBackup { members, stops_others, commands })
}

/// A `snapshot restore` that has succeeded.
struct Restore<'a> {
    client: ClientId,
    call: &'a Call,
    task: &'a RestoreTask,
}

/// A member of `--initial-cluster`: its name and its peer URLs.
type Peer = (String, Vec<String>);

/// Returns the restores that a member could start from, the newest first. A later write or start from a backup ends the search.
fn unused_restores(timeline: &Timeline) -> Vec<Restore<'_>> {
    let world = timeline.world();
    let has_moved_on = |action: &Action| {
        let is_write = match action.request() {
            Some(Request::Txn(txn)) => !txn.is_read_only(),
            request => matches!(request, Some(Request::Put(_) | Request::DeleteRange(_))),
        };
        is_write || matches!(action, Action::Restart { how, .. } if how.data_dir.is_some())
    };

    let acts = recent_acts(timeline).take_while(|act| !has_moved_on(&act.action));
    let restores = acts.filter_map(|act| {
        let Action::Call { call, .. } = &act.action else { return None };
        let Some(FileTask::Restore(task)) = &call.file else { return None };
        let (client, command) = timeline.moment(act.moment)?.event.request()?;
        let has_succeeded = match world.client(client)?.printed(command) {
            Some(printed) => printed.code == 0,
            // a client only keeps its last outputs, but no other command writes a directory among its files
            None => owner(world, &task.data_dir()).is_none(),
        };
        has_succeeded.then_some(Restore { client, call, task })
    });
    restores.filter(|it| it.is_ready(world)).collect()
}

impl Restore<'_> {
    /// Returns false if a member already runs from the directory, or if `--wal-dir` has put the log where no member looks.
    fn is_ready(&self, world: &World) -> bool {
        let dir = self.task.data_dir();
        match owner(world, &dir).and_then(|id| world.machine(id)) {
            Some(machine) => machine.has_log() && !machine.is_up(),
            None => has_files(world, &format!("{dir}/{}", wal::DIR)),
        }
    }

    /// Returns the value of a flag if it was given.
    fn flag(&self, name: &str) -> Option<String> {
        take_flag(&mut self.call.words(), name)
    }

    fn name(&self) -> String {
        self.flag("name").unwrap_or_else(|| DEFAULT_NAME.into())
    }

    fn initial_cluster(&self) -> Vec<Peer> {
        let Some(list) = self.flag("initial-cluster") else {
            return vec![(self.name(), Vec::new())];
        };

        let mut peers: Vec<Peer> = Vec::new();
        for (name, url) in list.split(',').filter_map(|it| it.split_once('=')) {
            match peers.iter_mut().find(|peer| peer.0 == name) {
                Some((_, urls)) => urls.push(url.into()),
                None => peers.push((name.into(), vec![url.into()])),
            }
        }
        peers
    }

    fn is_same_cluster(&self, other: &Restore) -> bool {
        let shared = ["initial-cluster", "initial-cluster-token", "bump-revision"];
        self.task.path == other.task.path
            && shared.into_iter().all(|name| self.flag(name) == other.flag(name))
    }

    /// Returns the same command for another member.
    fn for_member(&self, world: &World, name: &str, urls: &[String], dir: &str) -> Option<Command> {
        let mut words = self.call.words();
        take_flag(&mut words, "wal-dir");
        let urls = urls.join(",");
        let own = [("name", name), ("initial-advertise-peer-urls", &urls), ("data-dir", dir)];
        for (flag, value) in own {
            take_flag(&mut words, flag);
            words.push(format!("--{flag}={value}").into_bytes());
        }

        let Ok(Invocation::Call(call)) = Call::read(world.etcdctl_release(), &words, None) else {
            return None;
        };
        Some(Command::Call { client: self.client, call })
    }
}

/// Removes a flag from a command's words, and returns its last value.
fn take_flag(words: &mut Vec<Vec<u8>>, name: &str) -> Option<String> {
    let (alone, joined) = (format!("--{name}"), format!("--{name}="));
    let mut value = None;
    let mut all = std::mem::take(words).into_iter();
    while let Some(word) = all.next() {
        if word == alone.as_bytes() {
            value = all.next().map(|it| lossy(&it));
        } else if let Some(rest) = word.strip_prefix(joined.as_bytes()) {
            value = Some(lossy(rest));
        } else {
            words.push(word);
        }
    }
    value
}

/// Gives each member the machine that its directory, its address or its name points to, or else a free one. Returns `None` if
/// there are too few machines.
fn place(
    world: &World,
    cluster: &[Peer],
    dirs: &[String],
    preferred: Option<MachineId>,
) -> Option<Vec<MachineId>> {
    let mut placed: Vec<Option<MachineId>> = dirs.iter().map(|dir| owner(world, dir)).collect();
    for (at, (name, urls)) in cluster.iter().enumerate() {
        let by_url = urls.iter().find_map(|url| machine_of_peer_url(url));
        let by_name = world.machine_ids().find(|id| id.to_string() == *name);
        let is_free = |id: &MachineId| world.machine(*id).is_some() && !placed.contains(&Some(*id));
        placed[at] = placed[at].or(by_url.into_iter().chain(by_name).find(is_free));
    }

    for at in 0..placed.len() {
        let mut any = preferred.into_iter().chain(world.serving());
        placed[at] = placed[at].or(any.find(|id| !placed.contains(&Some(*id))));
    }
    placed.into_iter().collect()
}

/// Returns the machine whose own data directory this is, as in `n1.etcd`.
fn owner(world: &World, dir: &str) -> Option<MachineId> {
    world.machine_ids().find(|id| dir == format!("{id}.etcd"))
}

fn has_files(world: &World, prefix: &str) -> bool {
    world.clients().any(|client| client.files.keys().any(|path| path.starts_with(prefix)))
}

/// Returns a name for a member's directory. A restore refuses one that isn't empty.
fn unused_dir(world: &World, name: &str) -> String {
    let mut dir = format!("{name}.restored");
    while has_files(world, &format!("{dir}/")) {
        dir += ".new";
    }
    dir
}

/// The default of `--name`.
const DEFAULT_NAME: &str = "default";
