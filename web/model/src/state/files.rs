//! The messages of the dialog that opens files. The application reads the files and holds their content.

use crate::state::ui::notice::Refusal;
use engine::{
    base::MachineId,
    lab::{incident::Incident, insight::journal::Level},
    sim::ClientId,
};
use std::{cell::Cell, rc::Rc};

/// What happens in the dialog that opens files.
#[derive(Clone, PartialEq, Debug)]
pub enum FilesMsg {
    /// Large files are being read.
    Reading(Progress),
    /// The visitor stopped waiting for the files.
    Stop,
    /// The visitor's own files, each with its path.
    Chosen(Vec<(String, Vec<u8>)>),
    Refused(Refusal),
    /// Open the sample files.
    Sample,
    /// Open files from the page's own cluster.
    Look(FileHome),
    /// Save these files. The files of a disk become an archive.
    Take(FileHome),
    SaveReport,
    /// Look at other lines of the opened logs.
    Logs(IncidentState),
}

/// Where files of the page's own cluster are.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum FileHome {
    /// On a member's disk.
    Disk(MachineId),
    /// Next to a client that saved a file under this name.
    Client(ClientId, String),
}

/// The progress in bytes.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Progress {
    pub read: u64,
    /// Unknown while a file is being unpacked.
    pub size: Option<u64>,
    /// Shared with the code that reads.
    pub stopped: Rc<Cell<bool>>,
}

impl Progress {
    /// Stops the reading. Nothing more is reported about these files.
    pub fn stop(&self) {
        self.stopped.set(true);
    }
}

/// The part of the logs that's shown. Lines are given by their indexes.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct IncidentState {
    /// The line in the middle of the lanes.
    pub chosen: usize,
    /// True if the chosen line shows its rule.
    pub is_explained: bool,
    /// The lanes show this many seconds before and after the chosen line, or everything.
    pub seconds: Option<u64>,
    /// The journal begins at this line, or at the first one after it that passes the filters.
    pub from: usize,
    /// The journal's filters. `None` stands for all members.
    pub member: Option<usize>,
    pub level: Level,
    pub text: String,
}

impl IncidentState {
    /// Looks at the most serious finding, or at everything if there is none.
    pub fn new(incident: &Incident) -> IncidentState {
        let first = incident.findings.first().and_then(|finding| finding.evidence.first());
        let chosen = first.copied().unwrap_or(0);
        IncidentState {
            chosen,
            from: chosen,
            seconds: first.map(|_| 10),
            ..IncidentState::default()
        }
    }
}
