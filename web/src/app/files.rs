//! Starts a member from the visitor's files, or from a file that `snapshot save` wrote, in its own cluster. Every panel can then
//! show the files, and the visitor can try things out.

use super::App;
use crate::views::files::{self, DataDir, Opened};
use account::{Part, survey::is_removed};
use engine::{
    base::MachineId,
    etcd::{
        data_dir::Files,
        etcdctl::Call,
        server::{self, ClusterState, Member, Restore, peer_url},
        snap,
    },
    lab::script::{
        Command,
        member_action::{MemberAction, Who},
    },
    sim::{ClientId, Disk, FoundDisk, Scenario, timeline::Timeline},
};
use model::state::{
    State,
    files::FilesMsg,
    lab::{Lab, memory, terminal::scrollback::FIRST},
    msg::Msg,
    ui::{
        Dialog, Viewpoint,
        level::Level,
        notice::{Noticed, Refusal},
    },
};
use std::rc::Rc;

impl App {
    pub(super) fn change_files(&mut self, msg: FilesMsg, state: &mut State) {
        state.stage.ui.dialog = Some(Dialog::Files);
        self.files =
            files::change(self.words, msg, state.stage.lab.timeline().world(), self.files.take());
    }

    /// Starts a member from the files at this index of the open list. It replaces the visitor's cluster.
    pub(super) fn begin(&mut self, at: usize, state: &mut State) {
        let Some(Opened::Found { members, .. }) = self.files.as_deref() else { return };
        let Some(found) = members.get(at).filter(|found| found.can_begin()) else { return };
        let database = found.files.get(snap::DB).map_or(0, Vec::len);
        if !memory::can_start(database as u64) {
            self.files = Some(Rc::new(Opened::Refused(Refusal::NoRoom)));
            return;
        }
        let timeline = cluster_of(found);
        // the files would take up memory twice
        self.files = None;
        state.navigator().take_run(timeline, None);
        state.stage.lab.play();
        state.stage.ui.dialog = None;
        state
            .stage
            .ui
            .choose(Viewpoint { level: Level::Part(Part::KeyIndex), member: Some(MachineId(1)) });
        state.stage.ui.inform(Noticed::Began);
    }
}

/// Returns the message that restores all members from a snapshot that a client has saved. The terminal shows the commands.
pub(super) fn restore(client: ClientId, path: &str, lab: &Lab) -> Msg {
    let world = lab.timeline().world();
    let members = Vec::from_iter(world.serving().filter(|id| !is_removed(world, *id)));
    Msg::RunLine(FIRST, restore_all(client, path, &members))
}

/// Creates a cluster with one member, which has these files on its disk.
fn cluster_of(found: &DataDir) -> Timeline {
    let restored = found.report.log.is_none().then(|| restored(&found.files));
    let files = restored.as_ref().unwrap_or(&found.files);
    let known = match &found.report.database {
        Some(Ok(database)) => database.members.len(),
        _ => 0,
    };
    let alone = restored.is_none() && known != 1;
    let scenario = Scenario { release: found.report.release, ..Scenario::new(1, 1) };
    Timeline::from_disks(scenario, &[FoundDisk { files, alone }])
}

/// Creates a data directory from a database.
fn restored(files: &Files) -> Files {
    let name = MachineId(1);
    let member = Member::founding(&name.to_string(), vec![peer_url(name)], TOKEN);
    let segment_bytes = Scenario::default().segment_bytes;
    let how = Restore {
        me: member.id,
        members: vec![member],
        skip_hash_check: true,
        segment_bytes,
        bump_revision: 0,
    };
    let mut disk = Disk::default();
    for db in files.values() {
        // the database was read for the report, so it can be restored
        server::restore(db, &how).unwrap_or_default().ops.iter().for_each(|op| disk.apply(op));
    }
    disk.read_all("member/")
}

/// Returns the commands that restore all members from a client's file: they wipe the disks, restore each from the file and start
/// the members.
fn restore_all(client: ClientId, path: &str, members: &[MachineId]) -> String {
    let url = |member: &MachineId| format!("{member}={}", peer_url(*member));
    let cluster = members.iter().map(url).collect::<Vec<_>>().join(",");
    let action = |action| Command::Member { action, who: Who::All };
    let restore = members.iter().filter_map(|member| {
        let url = peer_url(*member);
        let flags = format!(
            "--name={member} --initial-cluster={cluster} --initial-advertise-peer-urls={url}"
        );
        let mut words: Vec<Vec<u8>> =
            format!("etcdutl snapshot restore {flags}").split(' ').map(Vec::from).collect();
        match path.starts_with('-') {
            true => words.extend([b"--".to_vec(), path.into()]),
            false => words.insert(3, path.into()),
        }
        Some(Command::Call { client, call: Box::new(Call::parse(&words).ok()?) })
    });
    let before = [action(MemberAction::Crash), action(MemberAction::Wipe(ClusterState::Existing))];
    let commands = before.into_iter().chain(restore).chain([action(MemberAction::Restart)]);
    commands.map(|command| command.to_string()).collect::<Vec<_>>().join("; ")
}

const TOKEN: &str = "etcd-cluster";

#[cfg(test)]
mod tests {
    use super::*;
    use engine::{base::NONE, lab::script::run_line};

    #[test]
    fn all_members_are_restored_from_one_file() {
        let mut timeline = Timeline::new(Scenario::new(3, 2));
        let mut run = |line: &str| run_line(&mut timeline, line);
        let before =
            "run until leader; run 2s; put a 1; snapshot save 'my x.db' --endpoints=n1; put a 2";
        assert!(run(before).ok);
        let members: Vec<MachineId> = MachineId::first(3).collect();
        let output = run(&restore_all(1, "my x.db", &members));
        // that the second write is lost with the disks is said too
        assert_eq!(output.text.matches("restored snapshot").count(), 3, "{output}");
        assert!(run("run until leader; run 2s").ok);
        assert_eq!(run("get a").text.trim_end(), "a\n1");
        assert_ne!(timeline.world().member_at(MachineId(1)), NONE);
    }

    #[test]
    fn a_restore_brings_back_a_member_that_was_removed_after_the_backup() {
        let mut timeline = Timeline::new(Scenario::new(3, 2));
        run_line(&mut timeline, "run until leader; run 6s; snapshot save a.db --endpoints=n1");
        let removal = format!("member remove {:x}", timeline.world().member_at(MachineId(3)));
        assert!(run_line(&mut timeline, &format!("{removal}; run 3s; crash all; wipe n3")).ok);

        let members: Vec<MachineId> = MachineId::first(3).collect();
        run_line(&mut timeline, &restore_all(1, "a.db", &members));
        assert!(timeline.world().machines().all(|machine| machine.is_up()));
    }
}
