//! The same scenario gives the same bytes: here natively, in `wasm.rs` as WebAssembly. If the engine's behaviour has changed,
//! find out why. Then `UPDATE=1` updates the list.

use std::path::Path;

#[test]
fn five_scenarios_end_with_their_recorded_digests() {
    let differences = crate::scenarios::differences();
    if std::env::var_os("UPDATE").is_some() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/scenarios");
        for (name, ours, _) in &differences {
            let file = folder.join(name).with_extension("digest");
            std::fs::write(file, format!("{ours}\n")).expect("the folder can be written to");
        }
        return;
    }
    assert!(differences.is_empty(), "name, fingerprint, fingerprint in the list: {differences:?}");
}
