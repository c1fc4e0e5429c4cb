//! The three browser engines, with the name and the settings of each one's driver.

use serde_json::json;
use std::{env, ffi::OsString, process::Command};
use thirtyfour::{ChromeCapabilities, error::WebDriverResult, prelude::*};

/// A browser engine.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Engine {
    /// The engine in which every test runs.
    Chromium,
    Firefox,
    /// Safari's engine, here in the small browser that comes with WebKitGTK.
    WebKit,
}

impl Engine {
    /// Returns the driver that a variable names, or the one on PATH.
    pub fn driver(self) -> OsString {
        let (variable, name) = match self {
            Engine::Chromium => ("CHROMEDRIVER", "chromedriver"),
            Engine::Firefox => ("GECKODRIVER", "geckodriver"),
            Engine::WebKit => ("WEBKITWEBDRIVER", "WebKitWebDriver"),
        };
        env::var_os(variable).unwrap_or(name.into())
    }

    /// Returns the settings of a session. The browser runs without a visible window.
    pub fn capabilities(self) -> WebDriverResult<Capabilities> {
        match self {
            Engine::Chromium => Ok(chromium()?.into()),
            Engine::Firefox => {
                let mut firefox = DesiredCapabilities::firefox();
                firefox.set_headless()?;
                Ok(firefox.into())
            }
            Engine::WebKit => Ok(Capabilities::new()),
        }
    }
}

fn chromium() -> WebDriverResult<ChromeCapabilities> {
    let mut capabilities = DesiredCapabilities::chrome();
    for flag in FLAGS {
        capabilities.add_arg(flag)?;
    }
    // Chromium's sandbox doesn't start for root, as in a container
    if Command::new("id").arg("-u").output().is_ok_and(|user| user.stdout == b"0\n") {
        capabilities.add_arg("--no-sandbox")?;
    }
    if let Some(chrome) = env::var_os("CHROME") {
        capabilities.set_binary(&chrome.to_string_lossy())?;
    }
    // records the console and all requests from the start
    capabilities.set("goog:loggingPrefs", json!({ "browser": "ALL", "performance": "ALL" }))?;
    Ok(capabilities)
}

/// Flags for a browser without a window that connects to no server of its own.
const FLAGS: &[&str] = &[
    "--headless=new",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-dev-shm-usage",
    "--hide-scrollbars",
    // The browser ends when this pipe to its driver closes. The driver only kills what it started, which may be a script.
    "--remote-debugging-pipe",
    // Chromium ignores changes of the address after 200 in ten seconds, and a fast machine visits the lessons' steps faster than that
    "--disable-ipc-flooding-protection",
];
