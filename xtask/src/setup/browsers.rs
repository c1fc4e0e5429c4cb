//! The browsers of the tests, which come from the system, and their WebDrivers.

use super::{apt, published};
use crate::step::succeeds;
use anyhow::{Context, Result, bail, ensure};
use std::{
    env,
    ffi::OsString,
    path::{Path, PathBuf},
    process::Command,
};

/// The version of geckodriver, which drives Firefox.
const GECKODRIVER: &str = "0.37.1";

/// Installs a browser and its WebDriver, unless CHROMEDRIVER names a WebDriver or one is on PATH.
pub fn chromium() -> Result<()> {
    let driver = env::var_os("CHROMEDRIVER").unwrap_or("chromedriver".into());
    let has = || succeeds(Command::new(&driver).arg("--version"));
    if !has() && env::var_os("CHROMEDRIVER").is_none() {
        apt::install(
            "Chromium and its WebDriver",
            &["chromium", "chromium-driver", "chromium-headless-shell"],
        )?;
    }
    if has() {
        // macOS and Windows come with a Chinese font
        return if cfg!(target_os = "linux") { typefaces() } else { Ok(()) };
    }
    bail!(
        "the browser tests need Chrome or Chromium, and a chromedriver of the same version: put chromedriver on PATH, \
        or set CHROMEDRIVER=/path/to/chromedriver"
    )
}

/// Returns Debian's headless Chromium if it's installed, because the tests take half the time in it. Otherwise they run in the
/// browser that the WebDriver finds, or in the one that CHROME names.
pub fn headless_shell() -> Option<&'static str> {
    let shell = "/usr/lib/chromium/chromium-headless-shell";
    let is_chosen = ["CHROME", "CHROMEDRIVER"].iter().any(|name| env::var_os(name).is_some());
    (!is_chosen && Path::new(shell).is_file()).then_some(shell)
}

/// Returns a Chrome or Chromium that takes screenshots from its command line. It installs one if there's none.
pub fn screenshot_program() -> Result<OsString> {
    let find = || {
        let usual = headless_shell().into_iter().chain(["chromium", "google-chrome"]);
        let mut programs = env::var_os("CHROME").into_iter().chain(usual.map(OsString::from));
        programs.find(|program| succeeds(Command::new(program).arg("--version")))
    };
    if find().is_none() {
        apt::install("Chromium", &["chromium-headless-shell"])?;
    }
    if cfg!(target_os = "linux") {
        typefaces()?;
    }
    find().context("the previews need Chrome or Chromium: set CHROME=/path/to/chrome")
}

/// Installs the typefaces in which the tests check that each text fits.
fn typefaces() -> Result<()> {
    let wanted = [
        (":lang=zh", "fonts-noto-cjk"),
        ("Inter", "fonts-inter"),
        ("DejaVu Sans", "fonts-dejavu-core"),
    ];
    for (pattern, package) in wanted {
        let is_there = || {
            let found = Command::new("fc-list").args([pattern, "file"]).output();
            found.is_ok_and(|found| !found.stdout.is_empty())
        };
        if !is_there() {
            apt::install("a typeface", &[package, "fontconfig"])?;
        }
        if !is_there() {
            bail!("`fc-list '{pattern}'` finds no typeface; on Debian, it's in {package}");
        }
    }
    Ok(())
}

/// Installs librsvg's program, which draws a saved picture without a browser.
pub fn librsvg() -> Result<()> {
    if succeeds(Command::new("rsvg-convert").arg("--version")) {
        return Ok(());
    }
    apt::install("rsvg-convert", &["librsvg2-bin"])
}

/// Installs Firefox, and returns the geckodriver to call.
pub fn firefox() -> Result<PathBuf> {
    if let Some(named) = env::var_os("GECKODRIVER") {
        return Ok(named.into());
    }
    let usual_places = ["/Applications/Firefox.app", r"C:\Program Files\Mozilla Firefox"];
    let is_there = usual_places.iter().any(|place| Path::new(place).exists());
    if !is_there && !succeeds(Command::new("firefox").arg("--version")) {
        apt::install("Firefox", &["firefox-esr"])?;
    }
    published("geckodriver", GECKODRIVER, &[])
}

/// Installs WebKitGTK, and a display for it.
pub fn webkit() -> Result<()> {
    ensure!(cfg!(target_os = "linux"), "that needs Linux");
    let driver = env::var_os("WEBKITWEBDRIVER").unwrap_or("WebKitWebDriver".into());
    let has = || {
        succeeds(Command::new(&driver).arg("--help")) && succeeds(Command::new("Xvfb").arg("-help"))
    };
    if !has() {
        apt::install("WebKitGTK's WebDriver and Xvfb", &["webkit2gtk-driver", "xvfb"])?;
    }
    ensure!(has(), "put Xvfb and WebKitWebDriver on PATH, or set WEBKITWEBDRIVER");
    Ok(())
}
