//! What the browser keeps for the visitor. People rely on it, so every later release has to read these names.
//!
//! | name | shelf | what |
//! | --- | --- | --- |
//! | `etcdscope-run-ID`, `etcdscope-run` | lasting | a run: [`runs`] |
//! | `etcdscope-work-LESSON.STEP` | lasting | the work on a lesson's step: [`work`] |
//! | `etcdscope-demo-ID` | lasting | a version of an edited demo: [`demos`] |
//! | `etcdscope-lessons`, `etcdscope-lesson-place`, `etcdscope-solved` | lasting | what was read and solved: [`progress`] |
//! | `etcdscope-panes`, `etcdscope-theme`, `etcdscope-language` | lasting | settings |
//! | `etcdscope-visit-ID` | tab | what a reload returns to: [`visit`] |
//! | `etcdscope-line` | tab | the line of an article that a reload returns to |
//! | `etcdscope-own-run` | tab | the run to offer first |
//! | `etcdscope-own-lesson` | tab | the teacher's lesson that an earlier release had open |

mod choices;
pub mod demos;
pub mod device;
pub(super) mod examples;
pub mod forgotten;
pub mod progress;
pub mod runs;
pub mod visit;
pub mod work;

/// The name under which the open panes are stored.
pub const PANES: &str = "etcdscope-panes";
