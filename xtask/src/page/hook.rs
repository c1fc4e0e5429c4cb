//! `cargo xtask hook`: completes what trunk has built, before trunk moves it to `dist/`.

use super::{Build, files, offline, policy, single, style};
use crate::{
    setup::wasm_opt,
    step::{self, example},
};
use anyhow::{Context, Result};
use fs_err as fs;
use std::{
    env,
    path::{Path, PathBuf},
};

/// This variable is set for [`Build::Published`].
pub const PUBLISH: &str = "ETCDSCOPE_PUBLISH";

pub fn run() -> Result<()> {
    let folder =
        PathBuf::from(env::var_os("TRUNK_STAGING_DIR").context("only trunk calls `hook`")?);
    let build = match env::var("TRUNK_PROFILE").as_deref() {
        Ok("release") if env::var_os(PUBLISH).is_some() => Build::Published,
        Ok("release") => Build::Local,
        _ => Build::Debug,
    };
    step::run("draw the lessons for paper", example("print")?.arg(folder.join("lessons")))?;
    let files = files::write(&folder, build)?;
    let program = folder.join(single::find(&folder, |name| name.ends_with("_bg.wasm"))?);
    if build == Build::Published {
        wasm_opt::shrink(&program)?;
    }
    // trunk reloads a debug build with an inline script, which the policy would forbid
    if build != Build::Debug {
        style::join(&folder)?;
        single::write(&folder, &files)?;
        change_index(&folder, |html| policy::insert(html, &policy::served()))?;
    }
    add_meta(&folder, "program-bytes", &fs::metadata(program)?.len().to_string())?;
    for file in &files {
        add_meta(&folder, &format!("sum-{}", file.name), &files::sum(&file.bytes))?;
    }
    if build == Build::Published {
        add_meta(&folder, "deployment", &offline::write(&folder, &files)?)?;
    }
    Ok(())
}

fn add_meta(folder: &Path, name: &str, content: &str) -> Result<()> {
    change_index(folder, |html| {
        let (head, rest) = html.split_once("</head>")?;
        Some(format!("{head}<meta name=\"{name}\" content=\"{content}\">\n</head>{rest}"))
    })
}

fn change_index(folder: &Path, change: impl Fn(&str) -> Option<String>) -> Result<()> {
    let index = folder.join("index.html");
    let html = change(&fs::read_to_string(&index)?).context("index.html has no head")?;
    Ok(fs::write(index, html)?)
}
