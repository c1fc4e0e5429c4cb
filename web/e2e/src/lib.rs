//! The tools of the tests in `tests/`, which run the whole page in real browsers.
//!
//! [`Site`] serves `dist/` on this machine as a strict web server would. [`Browser`] is a new tab
//! of a Chromium, driven through its WebDriver, that records every request and every message in the
//! console. `tests/whole/engines.rs` starts Firefox and WebKitGTK instead.
//!
//! `cargo xtask test page` builds `dist/` and runs these tests. They're marked `#[ignore]` because
//! a plain `cargo test` can't know whether the build is there and up to date.
//!
//! # Adding a browser test
//!
//! A check of state or wording needs no browser: use `Tab` in `web/model/tests/support/tab.rs`.
//!
//! - Begin with `Site::start()` and `Browser::start()`. `git grep 'pub async fn' web/e2e/src` lists
//!   what a browser can do.
//! - `press`, `click` and `run` return when the page has drawn its state, and `act` does that for
//!   your own script.
//! - For the clock or a download, wait with `until` for a state that lasts. Never wait for a time
//!   or a number of frames. If you need a leader, type `run until leader`.
//! - Name the page's phrases, as in `EN.page.help`, instead of repeating them: see [`words`].
//! - Call `fast_forward` unless the test is about the speed of playback.
//! - Without `--full`, CI only runs the tests in `web/e2e/tests/core.txt`.
//!
//! `SHOTS=1 cargo xtask test page` saves screenshots in `target/shots/`: the page in three sizes,
//! light and dark, and every screen that `web/e2e/tests/whole/screens.rs` looks at.

pub mod browser;
pub mod changed;
pub mod course;
pub mod display;
pub mod driver;
pub mod engine;
pub mod export;
pub mod first_screen;
pub mod hand;
pub mod keys;
pub mod lab;
pub mod level;
mod pool;
pub mod scratch;
pub mod sight;
pub mod site;
pub mod story;
pub mod visitor;
pub mod words;
pub mod work;

pub use browser::{Browser, Scheme, Viewport};
pub use engine::Engine;
pub use site::Site;

use std::path::{Path, PathBuf};

/// The folder of the workspace.
pub fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Returns the folder of the release build. Panics with a remedy if there is none.
pub fn dist() -> PathBuf {
    let dist = root().join("dist");
    assert!(
        dist.join("etcdscope.html").is_file(),
        "dist/ holds no release build; `cargo xtask test` makes it first (or: `cargo xtask dist`)"
    );
    dist.canonicalize().expect("dist/ was there a moment ago")
}

/// Returns the address of the single file on this disk.
pub fn single_file() -> String {
    url::Url::from_file_path(dist().join("etcdscope.html")).expect("the path is absolute").into()
}
