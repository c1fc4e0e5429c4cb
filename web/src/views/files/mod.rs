//! The files that the page opens: saved runs, lessons, logs, and the files of an etcd, either a real one or a member of this
//! cluster.

mod incident;
mod incident_journal;
mod incident_lanes;
mod sample;
mod verdict;
mod view;

use crate::{
    browser::files::{
        archive::{Named, pack},
        text,
    },
    views::learn::Table,
};
use engine::{
    base::MachineId,
    etcd::data_dir::{Comparison, Files, Report, Start, gather},
    lab::{
        incident::{Incident, is_log, with_bad_bytes},
        script::commands::{
            report::{print_among, print_comparison},
            state_output::data_dir,
        },
    },
    sim::World,
};
use model::{
    state::{
        files::{FileHome, FilesMsg, IncidentState, Progress},
        ui::notice::Refusal,
    },
    text::Words,
};
use std::rc::Rc;
pub use view::{files, found};

/// The files that were opened last.
#[derive(Clone, PartialEq, Debug)]
pub enum Opened {
    /// Large files are still being read.
    Reading(Progress),
    /// The data directories that were found, and the paths of files that aren't etcd's.
    Found {
        /// Saved runs and lessons, each with its name.
        texts: Vec<Named>,
        members: Rc<Vec<DataDir>>,
        /// The logs of a cluster, and the part of them that's shown.
        logs: Option<(Rc<Incident>, IncidentState)>,
        unknown: Vec<String>,
        /// The start of the first of them that's a text.
        stray: Option<String>,
        /// The names of the logs with bytes that aren't UTF-8.
        garbled: Vec<String>,
    },
    Refused(Refusal),
}

/// A data directory, or a part of one.
#[derive(Clone, PartialEq, Debug)]
pub struct DataDir {
    /// The folder that the files came in. It may be empty.
    pub name: String,
    pub files: Files,
    pub report: Report,
}

impl Opened {
    /// Sorts files by their content. Archives are already unpacked.
    pub fn from_files(words: Words, chosen: Vec<Named>) -> Opened {
        let (mut texts, mut logs, mut files) = (Vec::new(), Vec::new(), Vec::new());
        for file in chosen {
            if text::is_run_or_lesson(&file) {
                texts.push(file);
            } else if is_log(&file.1) {
                logs.push(file);
            } else {
                files.push(file);
            }
        }
        let garbled = with_bad_bytes(&logs);
        let stray = files.iter().find_map(text::start_of);
        let gathered = gather(files);
        let members = gathered.members.into_iter().map(|(name, files)| {
            let report = Report::read(&files);
            DataDir { name, files, report }
        });
        let read = || Table::get(words).map(|table| Incident::read_with(&logs, &table.known));
        let logs = match (!logs.is_empty()).then(read) {
            None => None,
            Some(None) => return Opened::Refused(Refusal::Engine(words.files.no_table.into())),
            Some(Some(Err(why))) => return Opened::Refused(Refusal::Engine(why)),
            Some(Some(Ok(incident))) => {
                let ui = IncidentState::new(&incident);
                Some((Rc::new(incident), ui))
            }
        };
        Opened::Found {
            texts,
            members: Rc::new(members.collect()),
            logs,
            unknown: gathered.unknown,
            stray,
            garbled,
        }
    }

    /// Returns the reports as a text for a file.
    pub fn text(&self) -> String {
        let Opened::Found { members, .. } = self else { return String::new() };
        let comparison = compare(members);
        let each = members.iter().enumerate().map(|(at, DataDir { name, report, .. })| {
            let text = print_among(report, differs(comparison.as_ref(), at));
            if name.is_empty() { text.to_string() } else { format!("{name}\n\n{text}") }
        });
        let comparison = comparison.as_ref().map(|it| print_comparison(it).to_string());
        comparison.into_iter().chain(each).collect::<Vec<_>>().join("\n")
    }
}

/// Compares the members if there are several.
fn compare(members: &[DataDir]) -> Option<Comparison> {
    // files that came without a folder have no name
    let name = |name| Some(name).filter(|name: &&str| !name.is_empty()).unwrap_or(".");
    Comparison::new(&members.iter().map(|it| (name(&it.name), &it.report)).collect::<Vec<_>>())
}

/// Returns true if the data of the member at this index isn't that of the others.
fn differs(comparison: Option<&Comparison>, at: usize) -> bool {
    comparison.is_some_and(|it| it.rows[at].differs)
}

/// Handles a message and returns the files that are open afterwards.
pub fn change(
    words: Words,
    msg: FilesMsg,
    world: &World,
    open: Option<Rc<Opened>>,
) -> Option<Rc<Opened>> {
    match msg {
        FilesMsg::Reading(progress) => Some(Rc::new(Opened::Reading(progress))),
        FilesMsg::Stop => {
            if let Some(Opened::Reading(progress)) = open.as_deref() {
                progress.stop();
            }
            None
        }
        FilesMsg::Chosen(files) => Some(Rc::new(Opened::from_files(words, files))),
        FilesMsg::Refused(why) => Some(Rc::new(Opened::Refused(why))),
        FilesMsg::Sample => Some(Rc::new(Opened::from_files(words, sample::sample()))),
        FilesMsg::Look(place) => {
            let files = match &place {
                FileHome::Disk(member) => data_files(world, *member),
                FileHome::Client(..) => from_here(world, &place).into_iter().collect(),
            };
            Some(Rc::new(Opened::from_files(words, files)))
        }
        FilesMsg::Take(place) => {
            save(from_here(world, &place));
            open
        }
        FilesMsg::Logs(next) => {
            let mut open = open?;
            if let Opened::Found { logs: Some((_, ui)), .. } = Rc::make_mut(&mut open) {
                *ui = next;
            }
            Some(open)
        }
        FilesMsg::SaveReport => {
            let text = open.as_ref().map(|open| open.text()).unwrap_or_default();
            let _ = crate::browser::dom::save("etcd-report.txt", &text, "text/plain");
            open
        }
    }
}

/// Returns a member's data directory as an archive, or a client's file, with its name.
fn from_here(world: &World, place: &FileHome) -> Option<Named> {
    match place {
        FileHome::Disk(member) => disk(world, *member, false),
        FileHome::Client(client, name) => {
            Some((name.clone(), world.client(*client)?.files.get(name)?.to_vec()))
        }
    }
}

/// Saves a file on the visitor's device.
pub fn save(file: Option<Named>) {
    if let Some((name, bytes)) = file {
        let _ = crate::browser::dom::save_bytes(&name, &bytes, "application/octet-stream");
    }
}

/// Returns the files of a member's data directory, each with its path.
fn data_files(world: &World, member: MachineId) -> Vec<Named> {
    let files = world.machine(member).and_then(|machine| data_dir(machine, false).ok());
    let named = |(path, bytes)| (format!("{member}.etcd/{path}"), bytes);
    files.unwrap_or_default().into_iter().map(named).collect()
}

/// Returns a member's data directory as an archive, with its name. `older` makes it fit etcd 3.4.
pub fn disk(world: &World, member: MachineId, older: bool) -> Option<Named> {
    let files = data_dir(world.machine(member)?, older).ok()?;
    let archive = pack(&format!("{member}.etcd"), &files).ok()?;
    Some((format!("{member}.etcd.tar"), archive))
}

impl DataDir {
    /// Returns true if a real etcd could start from these files. A database alone has to be restored first.
    pub fn can_begin(&self) -> bool {
        let has_database = matches!(self.report.database, Some(Ok(_)));
        match &self.report.start {
            None => self.report.log.is_none() && has_database,
            Some(start) => !matches!(start, Start::Refused(_)),
        }
    }
}
