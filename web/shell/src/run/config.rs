//! Answers the lines that would read or change etcd's configuration. The lab has no manifest and no unit file: a member gets
//! its flags from `restart`.

use super::{Shell, etcd::quote};
use crate::{Text, address::named_member};

/// The database inside a data directory.
const DATABASE: &str = "/member/snap/db";

/// Returns true for the path of etcd's manifest, unit file or configuration file.
pub(super) fn is_config(path: &str) -> bool {
    let is_text = [".yaml", ".yml", ".conf", ".service", ".env", "/default/etcd"];
    path.contains("etcd") && is_text.iter().any(|end| path.ends_with(end))
}

impl Shell {
    pub(super) fn no_editor(&self, args: &[&str]) -> Text {
        if args.iter().any(|path| is_config(path)) {
            text!(
                "there's no editor here, and no configuration file. To start etcd with other flags, type {}",
                self.restart_line()
            )
        } else {
            text!("there's no editor here: to write a file, paste its text after cat > FILE <<EOF")
        }
    }

    /// Returns the line that replaces an edit of the configuration. After a restore, that's a start from the new directory.
    pub(super) fn restart_line(&self) -> String {
        let (member, restored) = (self.machine(), self.restored_directories());
        let (directory, stopped) = match &restored[..] {
            [] => return format!("restart n{member} --FLAG=VALUE"),
            // clients would still get the old data from any member that keeps running
            [only] => (Some(only), 1..=self.lab.borrow().running.len()),
            several => {
                (several.iter().find(|it| named_member(it) == Some(member)), member..=member)
            }
        };

        let running = stopped.filter(|it| self.is_running(*it));
        let stops: Vec<String> = running.map(|it| format!("shutdown n{it}; ")).collect();
        let directory = directory.map_or("DIR".into(), |it| quote(it, ""));
        format!("{}restart n{member} --data-dir={directory}", stops.concat())
    }

    /// Returns the data directories that aren't a member's own.
    fn restored_directories(&self) -> Vec<String> {
        let lab = self.lab.borrow();
        let is_own =
            |directory: &str| (1..=lab.running.len()).any(|it| directory == format!("n{it}.etcd"));
        let all = lab.files.iter().filter_map(|file| file.path.strip_suffix(DATABASE));
        all.filter(|directory| !is_own(directory)).map(String::from).collect()
    }
}
