//! Runs every parser of untrusted input: one function for each kind of file and text. Each takes any bytes and returns the error
//! if they're refused.

use super::corpus::Whole;
use crate::support::started;
use engine::{
    base::{Time, encoding::base64},
    etcd::{
        data_dir::{Database, Files, Report, Start},
        snap, wal,
    },
    lab::{
        incident::{Incident, is_log},
        script::{self, Command, commands::report, share::open::Opening},
    },
    sim::{Scenario, World},
};

/// Replaces one file of a member, then makes a report on its disk and starts a process from it.
fn member(whole: &Whole, bytes: &[u8]) -> Report {
    let mut files: Files = (*whole.files).clone();
    files.insert(whole.path.clone(), bytes.to_vec());
    let report = Report::read(&files);
    assert!(!report::print(&report).is_empty());
    // other tests compare the error with that of a real etcd
    let _ = started::start(&files);
    report
}

/// Reads a segment of the log.
///
/// # Errors
/// The damage and its place.
pub fn wal(whole: &Whole, bytes: &[u8]) -> Result<(), String> {
    for view in wal::inspect(bytes) {
        let covered: u64 = view.fields.iter().map(|field| field.len).sum();
        assert_eq!(covered, view.len, "the record at {}", view.offset);
    }
    let report = member(whole, bytes);
    let log = report.log.expect("there is a segment");
    match (log.segments.into_iter().find_map(|segment| segment.damage), report.start) {
        (Some((offset, error)), _) => Err(format!("byte {offset}: {error}")),
        (None, Some(Start::Refused(error))) => Err(error.to_string()),
        (None, _) => Ok(()),
    }
}

/// Reads a `.snap` file.
///
/// # Errors
/// The damage and its place.
pub fn snapshot(whole: &Whole, bytes: &[u8]) -> Result<(), String> {
    let name = whole.path.strip_prefix(snap::DIR);
    let report = member(whole, bytes);
    let line = report.snapshots.into_iter().find(|line| Some(&*line.name) == name);
    line.expect("it is listed").at.map(|_| ()).map_err(|error| error.to_string())
}

/// Reads a database.
///
/// # Errors
/// The damage and its place.
pub fn database(whole: &Whole, bytes: &[u8]) -> Result<(), String> {
    drop(member(whole, bytes));
    Database::read(bytes).map(|_| ()).map_err(|error| error.to_string())
}

/// Runs lines of the command language, typed or from a file.
///
/// # Errors
/// The first mistake and its place in the line.
pub fn scenario(_: &Whole, bytes: &[u8]) -> Result<(), String> {
    let text = String::from_utf8_lossy(bytes);
    let (mut world, _) = World::new(&Scenario::new(3, 1), false);
    let mut first = Ok(());
    for line in script::commands(&text) {
        let command = match line.and_then(script::syntax::parse::parse_for_any) {
            Ok(command) => command,
            Err(mistake) => {
                assert!(mistake.line.get(mistake.span.clone()).is_some(), "{mistake:?}");
                first = first.and(Err(format!("byte {}: {mistake}", mistake.span.start)));
                continue;
            }
        };
        match command {
            Some(Command::Cluster(scenario)) => (world, _) = World::new(&scenario, true),
            command => {
                for action in command.into_iter().flat_map(|command| command.actions()) {
                    // an action that makes no sense at this moment is refused
                    let _ = world.act(world.now(), action);
                }
            }
        }
        (0..MOMENTS).for_each(|_| drop(world.advance(Time(u64::MAX / 4))));
    }
    first
}

/// Opens a share text and replays it for a while.
///
/// # Errors
/// The mistake and its line.
pub fn shared(_: &Whole, bytes: &[u8]) -> Result<(), String> {
    let text = String::from_utf8_lossy(bytes);
    let mut opening = Opening::parse(&text).map_err(|error| error.to_string())?;
    opening.replay(MOMENTS).map_err(|error| error.to_string())?;
    opening.finish();
    Ok(())
}

/// Opens a share text from an address.
///
/// # Errors
/// The mistake and its byte in the address, or an error of [`shared`].
pub fn link(whole: &Whole, bytes: &[u8]) -> Result<(), String> {
    let text = String::from_utf8_lossy(bytes);
    let decoded = base64::URL.decode(&text).map_err(|at| format!("byte {at} is none of a link"))?;
    shared(whole, &decoded)
}

/// Reads the log of a cluster.
///
/// # Errors
/// That no line can be read.
pub fn log(_: &Whole, bytes: &[u8]) -> Result<(), String> {
    let incident = Incident::read(&[("etcd.log".into(), bytes.to_vec())]);
    assert!(incident.is_ok() || !is_log(bytes));
    let incident = incident.map_err(|error| error.to_string())?;
    let mut evidence = incident.findings.iter().flat_map(|finding| &finding.evidence);
    assert!(evidence.all(|at| !incident.lines[*at].timestamp().is_empty()));
    assert!(incident.lines.iter().all(|line| line.member < incident.members.len()));
    Ok(())
}

/// Returns true if an error names a place: a byte, a line, a page, a row, an entry, or the length of a file that ends too early.
pub fn names_a_place(error: &str) -> bool {
    PLACES.iter().any(|place| error.starts_with(place))
}

/// The beginnings of errors that name a place.
const PLACES: [&str; 11] = [
    "byte ",
    "line ",
    "page ",
    "row ",
    "entry ",
    "failed to Unmarshal lease proto item; lease ID=",
    "file ends after ",
    "file size ",
    // errors about the whole log: each record is valid, but they don't fit together
    "cannot use none as id",
    "failed to read WAL, cannot be repaired: wal: conflicting metadata found",
    "failed to read WAL, cannot be repaired: wal: slice bounds out of range",
];
/// The number of moments to play, which is enough for the direct effects of an action.
const MOMENTS: u32 = 60;

/// Reads a lesson.
///
/// # Errors
/// The first mistake, with its line.
pub fn lesson(_: &Whole, bytes: &[u8]) -> Result<(), String> {
    let text = String::from_utf8_lossy(bytes);
    let lesson =
        engine::lab::lesson::read::read("lesson", &text).map_err(|mistake| mistake.to_string())?;
    assert!(!lesson.steps.is_empty(), "a lesson has a step");
    Ok(())
}
