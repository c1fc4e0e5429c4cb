//! Replaces a member's process, as an operator does in an upgrade: a clean stop, then a start with another release or other flags.

use super::flags;
use crate::{
    base::{DiskOp, MachineId, Release, Time},
    etcd::server::{EtcdServer, Fatal, Input, ServerConfig},
    sim::{Action, Due, Event, Machine, World, trace},
};

/// Changes to the way a machine starts etcd.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Replacement {
    /// The release from now on; `None` keeps it.
    pub release: Option<&'static Release>,
    /// Flags to add, as `name=value` or `name`. Each replaces the flag of the same name.
    pub flags: Vec<String>,
    /// The names of flags to leave out.
    pub without: Vec<String>,
    /// `--force-new-cluster`, for this start. The member keeps everything that it knows to be committed, and is the only member
    /// from then on.
    pub force_new_cluster: bool,
    /// `--data-dir`: a directory that `snapshot restore` has written, which replaces the member's own.
    pub data_dir: Option<String>,
}

impl Replacement {
    /// Changes only the release.
    pub fn to(release: &'static Release) -> Replacement {
        Replacement { release: Some(release), ..Replacement::default() }
    }

    /// Starts from a restored directory, and changes nothing else.
    pub fn from_directory(dir: String) -> Replacement {
        Replacement { data_dir: Some(dir), ..Replacement::default() }
    }

    /// Returns true if the release or the flags change, for later starts too.
    pub fn changes_setup(&self) -> bool {
        self.release.is_some() || !self.flags.is_empty() || !self.without.is_empty()
    }

    fn flags_after(&self, before: &[String]) -> Vec<String> {
        let name = |flag: &String| flags::split(flag).0.to_string();
        let gone: Vec<String> = self.flags.iter().chain(&self.without).map(name).collect();
        let kept = before.iter().filter(|flag| !gone.contains(&name(flag)));
        kept.chain(&self.flags).cloned().collect()
    }
}

impl World {
    /// Returns how the process on a machine would start after a replacement, from what's on its disk now.
    ///
    /// # Errors
    /// The reason why the process would end.
    pub fn try_replacement(&self, machine: &Machine, how: &Replacement) -> Result<(), Fatal> {
        let release = how.release.unwrap_or(machine.release());
        let mut config = ServerConfig { release, ..machine.config.clone() };
        flags::configure(&mut config, &self.scenario, &how.flags_after(&machine.flags))
            .map_err(|why| why.by(release))?;
        if machine.has_log() {
            EtcdServer::try_start(&config, &machine.data_dir())?;
        }
        Ok(())
    }

    /// Leaves `--data-dir` out of a start if it names the directory that the member already has.
    pub(crate) fn without_own_directory(&self, mut action: Action) -> Action {
        if let Action::Restart { member, how } = &mut action {
            how.data_dir.take_if(|dir| self.is_own_directory(*member, dir));
        }
        action
    }

    /// Adds a machine for a new member. Unless it's given a release, it gets the oldest one that a member runs.
    fn add_machine(&mut self, id: MachineId, release: Option<&'static Release>) {
        debug_assert_eq!(id, self.next_machine());
        let oldest = self.serving_machines().map(Machine::release).min();
        let release = release.or(oldest).unwrap_or(self.scenario.release);
        self.machines.push(Machine::new(id, &self.scenario, release, true));
    }

    /// Starts a process with these changes. If one is running, it's stopped first.
    pub(crate) fn begin_replacement(&mut self, member: MachineId, how: Replacement) {
        if self.machine(member).is_none() {
            self.add_machine(member, how.release);
        }
        if let Some(dir) = &how.data_dir {
            self.take_directory(member, dir);
        }
        let (machine, is_forced) = (self.machine_mut(member), how.force_new_cluster);
        // a plain start between a stop and its replacement mustn't undo that replacement
        if how.changes_setup() {
            machine.replacement = Some(how);
        }
        if machine.is_up() {
            self.input(member, Input::Terminate)
        } else if is_forced {
            self.start_alone(member)
        } else {
            self.start_process(member)
        }
    }

    /// Ends a process that has stopped. It has synced all its files, so nothing is lost.
    pub(crate) fn exit_for_replacement(&mut self, member: MachineId) {
        let machine = self.machine_mut(member);
        let paths: Vec<String> = machine.disk.paths("").map(str::to_string).collect();
        paths.into_iter().for_each(|path| machine.disk.apply(&DiskOp::Sync { path }));
        if machine.replacement.is_some() {
            let due = Due::Boot { member, incarnation: machine.incarnation };
            self.queue.push(self.now + START_TIME, self.moment, due);
        }
        self.remove_process(member, trace::Machine::Exited);
        self.listen_to_streams();
        self.update_peers();
    }

    /// Starts the process that replaces a stopped one, unless another has been started meanwhile.
    pub(crate) fn start_replacement(
        &mut self,
        member: MachineId,
        incarnation: u32,
    ) -> Option<Event> {
        self.machine(member).filter(|machine| machine.incarnation == incarnation)?;
        self.start_process(member);
        self.listen_to_streams();
        self.update_peers();
        self.process_held_messages(crate::sim::Peer::Member(member));
        Some(Event::Boot { member })
    }

    /// Takes over the changes that are waiting for this start, and reads the flags.
    pub(crate) fn configure_process(&mut self, member: MachineId) -> Result<(), Fatal> {
        let machine = &mut self.machines[member.place()];
        if let Some(how) = machine.replacement.take() {
            machine.flags = how.flags_after(&machine.flags);
            if let Some(release) = how.release.filter(|release| *release != machine.release()) {
                machine.config.release = release;
                machine.releases.push((self.moment, release));
            }
        }
        if machine.past_flags.last().map_or(&[][..], |(_, flags)| flags) != machine.flags {
            machine.past_flags.push((self.moment, machine.flags.clone()));
        }
        let release = machine.release();
        flags::configure(&mut machine.config, &self.scenario, &machine.flags)
            .map_err(|why| why.by(release))
    }
}

/// The time between the end of one process and the start of the next.
const START_TIME: Time = Time::from_ms(50);
