//! The same scenario gives the same bytes: here as WebAssembly, in `digests.rs` natively.
#![cfg(target_arch = "wasm32")]

mod scenarios;

use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

#[wasm_bindgen_test]
fn five_scenarios_end_with_their_recorded_digests() {
    assert_eq!(scenarios::differences(), []);
}
