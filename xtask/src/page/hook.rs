//! `cargo xtask hook`: completes what trunk has built, before trunk moves it to `dist/`.

use super::{Build, files, offline, paper, policy, single, site, style};
use crate::setup::wasm_opt;
use anyhow::{Context, Result};
use clap::ValueEnum;
use fs_err as fs;
use std::{
    env,
    path::{Path, PathBuf},
};

/// The variable in which a task names its [`Build`]. A plain call of trunk doesn't set it.
pub const BUILD: &str = "ETCDSCOPE_BUILD_KIND";

pub fn run() -> Result<()> {
    let folder =
        PathBuf::from(env::var_os("TRUNK_STAGING_DIR").context("only trunk calls `hook`")?);
    let is_release = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    let build = choose_build(env::var(BUILD).ok().as_deref(), is_release);
    let site = site::from_environment()?.filter(|_| build.has_handouts());

    paper::write_guide(&folder.join("lessons"), site.as_deref())?;
    if build.has_handouts() {
        paper::write_handouts(&folder.join("lessons"), site.as_deref())?;
    }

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

    if build.has_handouts() {
        // without this, as in the single file, the page prints lessons itself instead of linking to them
        add_meta(&folder, "handouts", "lessons/")?;
        add_meta(&folder, "articles", &paper::saved_articles(&folder.join("lessons"))?.join(" "))?;
    }
    if let Some(site) = site {
        add_to_head(&folder, &site::preview(&site, ""))?;
    }
    add_meta(&folder, "program-bytes", &fs::metadata(program)?.len().to_string())?;
    for file in &files {
        add_meta(&folder, &format!("sum-{}", file.name), &files::sum(&file.bytes))?;
    }
    if build.has_service_worker() {
        add_meta(&folder, "deployment", &offline::write(&folder, &files)?)?;
    }
    Ok(())
}

/// Returns what trunk is building. `--release` can also follow a task: `cargo xtask serve --release`.
fn choose_build(of_task: Option<&str>, is_release: bool) -> Build {
    match of_task.and_then(|name| Build::from_str(name, true).ok()) {
        Some(Build::Published) => Build::Published,
        _ if is_release => Build::Release,
        build => build.unwrap_or(Build::Debug),
    }
}

fn add_meta(folder: &Path, name: &str, content: &str) -> Result<()> {
    add_to_head(folder, &format!("<meta name=\"{name}\" content=\"{content}\">\n"))
}

fn add_to_head(folder: &Path, tags: &str) -> Result<()> {
    change_index(folder, |html| {
        let (head, rest) = html.split_once("</head>")?;
        Some(format!("{head}{tags}</head>{rest}"))
    })
}

fn change_index(folder: &Path, change: impl Fn(&str) -> Option<String>) -> Result<()> {
    let index = folder.join("index.html");
    let html = change(&fs::read_to_string(&index)?).context("index.html has no head")?;
    Ok(fs::write(index, html)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_build_follows_from_the_task_and_from_trunks_flag() {
        assert_eq!(choose_build(None, false), Build::Debug);
        assert_eq!(choose_build(None, true), Build::Release);
        assert_eq!(choose_build(Some("Local"), false), Build::Local);
        assert_eq!(choose_build(Some("Debug"), true), Build::Release);
        assert_eq!(choose_build(Some("Published"), true), Build::Published);
    }
}
