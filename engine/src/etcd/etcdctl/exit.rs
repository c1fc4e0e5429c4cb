//! etcdctl's exit codes, after `pkg/cobrautl/error.go`.

pub(crate) const EXIT_ERROR: u8 = 1;
pub(crate) const EXIT_BAD_CONNECTION: u8 = 2;
pub(crate) const EXIT_BAD_FEATURE: u8 = 4;
pub const EXIT_BAD_ARGS: u8 = 128;
/// Standard input can't be read.
pub(crate) const EXIT_INVALID_INPUT: u8 = 3;
pub(crate) const EXIT_INTERRUPTED: u8 = 5;
/// The exit code of a Go program that panics.
pub(crate) const EXIT_PANIC: u8 = 2;
