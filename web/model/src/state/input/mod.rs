//! What the visitor types, clicks and drags, and the keys of a remote.

mod command;
mod gesture;
pub(super) mod remote;

use super::stage::Stage;

/// Carries out the visitor's commands and gestures. It can only change the stage.
pub struct Input<'a> {
    stage: &'a mut Stage,
}

impl Input<'_> {
    pub fn new(stage: &mut Stage) -> Input<'_> {
        Input { stage }
    }
}
