//! The pictures that a link to the site shows in a chat or a feed. Those take no SVG, and a figure's
//! SVG needs the page's styles, so Chromium paints them.

use super::files;
use crate::{
    setup::browsers,
    step::{root, succeeds},
};
use anyhow::{Result, ensure};
use fs_err as fs;
use std::{path::Path, process::Command};

/// The size that most sites ask for. `web/examples/print/lesson.rs` draws in the same shape.
const WINDOW: &str = "--window-size=1200,630";

/// Replaces each page that `web/examples/print.rs` has left in the folder with its picture.
pub fn paint(folder: &Path) -> Result<()> {
    let chromium = browsers::screenshot_program()?;
    for name in files::names(folder)? {
        let page = std::path::absolute(folder.join(&name))?;
        let picture = page.with_extension("png");
        let mut command = Command::new(&chromium);
        // the pages are our own, and Chromium's sandbox doesn't start for root
        command.args(["--headless", "--no-sandbox", "--disable-gpu", "--hide-scrollbars", WINDOW]);
        command.arg(format!("--screenshot={}", picture.display())).arg(&page);
        ensure!(
            succeeds(&mut command) && picture.is_file(),
            "Chromium couldn't paint the preview {name}; set CHROME to a Chrome that runs, or leave out --site"
        );
        fs::remove_file(page)?;
    }

    // the front page and the lists have no figure
    fs::copy(root().join("docs/ring.png"), folder.join("ring.png"))?;
    Ok(())
}
