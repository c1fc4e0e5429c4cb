//! Puts the single file that `ETCDSCOPE_PAGE` names into the program. Without the variable, the program has an empty one.

use std::{env, error::Error, fs, path::Path};

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-env-changed=ETCDSCOPE_PAGE");
    let mut page = Vec::new();
    if let Ok(path) = env::var("ETCDSCOPE_PAGE") {
        println!("cargo::rerun-if-changed={path}");
        page = fs::read(&path).map_err(|error| {
            format!("ETCDSCOPE_PAGE must be the full path of etcdscope.html: {error}")
        })?;
    }
    Ok(fs::write(Path::new(&env::var("OUT_DIR")?).join("page.html"), page)?)
}
