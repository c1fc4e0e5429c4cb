//! Writes the service worker: `static/scripts/offline.js`, after the list of the files that it keeps.

use super::{
    files::{self, File},
    single, site,
};
use crate::step::root;
use anyhow::Result;
use base64::{Engine, prelude::BASE64_STANDARD};
use fs_err as fs;
use serde_json::json;
use sha2::{Digest, Sha256};
use std::path::Path;

/// Returns the deployment's ID, which changes with any of its files.
pub fn write(folder: &Path, on_demand: &[File]) -> Result<String> {
    let mut kept = Vec::new();
    for name in files::names(folder)? {
        if ["index.html", single::NAME, site::SITEMAP].contains(&name.as_str()) {
            continue;
        }
        let bytes = fs::read(folder.join(&name))?;
        // trunk's files have their hash in their name
        let has_fixed_name = on_demand.iter().any(|file| file.name == name);
        let address = if has_fixed_name { format!("{name}?{}", files::sum(&bytes)) } else { name };
        let integrity = format!("sha256-{}", BASE64_STANDARD.encode(Sha256::digest(bytes)));
        kept.push(json!({ "address": address, "integrity": integrity }));
    }
    let script = fs::read_to_string(root().join("static/scripts/offline.js"))?;
    let index = fs::read_to_string(folder.join("index.html"))?;
    let id = files::sum(json!([index, script, kept]).to_string().as_bytes());
    let deployment = json!({ "id": id, "files": kept });
    fs::write(folder.join("offline.js"), format!("const DEPLOYMENT = {deployment};\n{script}"))?;
    Ok(id)
}
