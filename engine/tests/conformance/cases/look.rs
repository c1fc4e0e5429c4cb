//! Reports on opened files, in the page's words as far as cases look for them.

use engine::etcd::data_dir::{Files, Report, Start, gather};
use flate2::read::GzDecoder;
use std::{fs, io::Read, path::Path};

/// Returns the files of the only member in an archive, or a single database.
pub fn files(path: &Path) -> Result<Files, String> {
    let packed = fs::read(path).map_err(|error| format!("{}: {error}", path.display()))?;
    let mut bytes = Vec::new();
    let unpacked = GzDecoder::new(&packed[..]).read_to_end(&mut bytes);
    unpacked.map_err(|error| format!("{}: {error}", path.display()))?;
    let found = match engine::etcd::bolt::is_database(&bytes) {
        true => Files::from([("db".to_string(), bytes)]),
        false => crate::fixtures::untar(&bytes),
    };
    gather(found).members.pop_first().map(|(_, files)| files).ok_or("no files of etcd".into())
}

/// Returns the facts of a report, one on each line.
pub fn report(files: &Files) -> String {
    let report = Report::read(files);
    let database = match &report.database {
        None => String::new(),
        Some(Err(why)) => format!("The database cannot be read: {why}\n"),
        Some(Ok(of)) => format!(
            "revision {}\nkeys {}\nhash {}\nmembers {}\nleases {}\n",
            of.revision,
            of.keys,
            of.hash,
            of.members.len(),
            of.leases.len()
        ),
    };
    let start = match &report.start {
        None => String::new(),
        Some(Start::Whole | Start::Repaired { .. }) => "etcd starts from these files\n".into(),
        Some(Start::Refused(why)) => format!("etcd doesn't start from these files: {why}\n"),
    };
    database + &start
}
