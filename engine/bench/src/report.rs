//! Figures, and how they're printed.

use crate::host;

/// One measurement, which may print several lines.
pub struct Figure {
    pub name: &'static str,
    pub on: On,
    pub measure: fn(&mut Report),
}

/// The platforms on which a figure is measured.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(
    dead_code,
    reason = "which of them occur depends on the figures and on what this is built for"
)]
pub enum On {
    Native,
    Wasm,
    /// The names of lines end in `_native` or `_wasm`.
    Both,
    /// The native figure has the plain name. The other one ends in `_wasm`.
    MainlyNative,
    /// The figure of WebAssembly has the plain name. The other one ends in `_native`.
    MainlyWasm,
}

impl On {
    pub fn is_here(self) -> bool {
        match self {
            On::Native => !host::IS_WASM,
            On::Wasm => host::IS_WASM,
            On::Both | On::MainlyNative | On::MainlyWasm => true,
        }
    }
}

/// Prints the lines of a figure.
pub struct Report {
    suffix: &'static str,
}

impl Report {
    pub fn new(on: On) -> Report {
        let suffix = match (on, host::IS_WASM) {
            (On::Both | On::MainlyNative, true) => "_wasm",
            (On::Both | On::MainlyWasm, false) => "_native",
            _ => "",
        };
        Report { suffix }
    }

    /// Prints `name: value unit`, with as many digits as are useful.
    pub fn line(&mut self, name: &str, value: f64, unit: &str) {
        let digits = match value.abs() {
            v if v >= 100.0 => 0,
            v if v >= 10.0 => 1,
            _ => 2,
        };
        host::print(&format!("{name}{}: {value:.digits$} {unit}", self.suffix));
    }
}

/// Returns the median of several rounds, because a single disturbed round doesn't change it.
pub fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).copied().unwrap_or(f64::NAN)
}
