//! What a member and etcdctl do: requests, files and timers, in each release.

mod corruption;
mod data_dir;
mod data_dir_answers;
mod deletions;
mod etcdctl_releases;
mod fixes;
mod found_disks;
mod later_releases;
mod limits;
mod ranges;
mod reads;
mod room;
mod sessions;
mod snapshot_files;
mod snapshots;
mod timers;
mod transport_lines;
mod victims;
