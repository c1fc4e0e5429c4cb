//! What *Forget my progress* has removed. It stays with the tab until that's closed.

use super::{progress::Progress, work::Work};
use serde::{Deserialize, Serialize};

/// The progress and the work that the reader has had forgotten.
#[derive(Default, Serialize, Deserialize)]
pub struct Forgotten {
    pub progress: Progress,
    /// Each with the name under which it was stored, oldest first.
    pub work: Vec<(String, Work)>,
}
