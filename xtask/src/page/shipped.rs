//! Removes from the shipped program what only developers need.

use crate::{setup::tool, step::Outcome};
use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
};

/// Rewrites program and glue as visitors get them: repacked, and without the paths of libraries' sources on this machine, which
/// are private.
pub fn slim(program: &Path, glue: &Path) -> Outcome {
    let failed = |e| format!("{}: {e}", program.display());
    let repacked = Command::new(tool("repack")?).arg(program).output().map_err(failed)?;
    if !repacked.status.success() {
        let why = String::from_utf8_lossy(&repacked.stderr);
        return Err(format!("the program can't be repacked: {why}"));
    }
    let mut bytes = fs::read(program).map_err(failed)?;
    for folder in libraries() {
        hide(&mut bytes, folder.as_os_str().as_encoded_bytes());
    }
    fs::write(program, bytes).map_err(failed)?;
    let failed = |e| format!("{}: {e}", glue.display());
    let imports = String::from_utf8_lossy(&repacked.stdout);
    let text = slim_glue(&fs::read_to_string(glue).map_err(failed)?, &imports)?;
    fs::write(glue, text).map_err(failed)
}

/// Removes indentation and comments, and gives the imports their new names. `imports` has the old ones, a line for each.
fn slim_glue(glue: &str, imports: &str) -> Outcome<String> {
    let lines =
        glue.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with("//"));
    let mut glue = lines.collect::<Vec<_>>().join("\n");
    for (number, name) in imports.lines().enumerate() {
        let key = format!("\n{name}:");
        if !glue.contains(&key) {
            return Err(format!("the glue doesn't define the import {name}"));
        }
        glue = glue.replace(&key, &format!("\nf{number}:"));
    }
    Ok(glue)
}

/// Returns the folders in which cargo keeps the sources of libraries.
fn libraries() -> Vec<PathBuf> {
    let home = env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| Some(env::home_dir()?.join(".cargo")));
    let folders = home.and_then(|home| fs::read_dir(home.join("registry/src")).ok());
    folders.into_iter().flatten().flatten().map(|entry| entry.path()).collect()
}

/// Replaces a folder by another path of the same length, so that no byte moves.
fn hide(program: &mut [u8], folder: &[u8]) {
    let (mut at, len) = (0, folder.len());
    while !folder.is_empty() && at + len <= program.len() {
        if &program[at..at + len] == folder {
            program[at..at + len].fill(b'/');
            let name = &LIBRARIES[..LIBRARIES.len().min(len)];
            program[at..at + name.len()].copy_from_slice(name);
            at += len;
        } else {
            at += 1;
        }
    }
}

const LIBRARIES: &[u8] = b"libraries";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn imports_have_the_same_names_in_program_and_glue() {
        let imports = "__wbg_now_aa\n__wbg_now_bb\n";
        let glue = "{\n  __wbg_now_bb: 1,\n  // why\n  __wbg_now_aa: __wbg_ptr }";
        assert_eq!(slim_glue(glue, imports).unwrap(), "{\nf1: 1,\nf0: __wbg_ptr }");
        assert!(slim_glue("{}", imports).is_err());
    }

    #[test]
    fn a_folder_is_hidden_where_it_stands() {
        let mut text = *b"at /home/me/.cargo/src/yew/lib.rs and /home/me/notes";
        hide(&mut text, b"/home/me/.cargo/src");
        assert_eq!(
            &text,
            b"at libraries///////////yew/lib.rs and /home/me/notes".first_chunk().unwrap()
        );
    }
}
