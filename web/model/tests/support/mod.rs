//! What the tests of `model` and of `web` share.

pub mod cluster;
pub mod random_run;
pub mod tab;
pub mod words;

use std::path::Path;

/// Returns the folder of the workspace, from either crate.
pub fn root() -> &'static Path {
    let mut folders = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors();
    folders.find(|folder| folder.join("Cargo.lock").is_file()).expect("a workspace")
}
