//! A temporary folder.

use std::{
    env, fs,
    ops::Deref,
    path::{Path, PathBuf},
    process,
    sync::atomic::{AtomicU32, Ordering},
};

/// A folder that no other test uses. Dropping it deletes it with everything in it.
pub struct Scratch(PathBuf);

impl Scratch {
    pub fn create() -> Scratch {
        static NEXT: AtomicU32 = AtomicU32::new(0);
        let number = NEXT.fetch_add(1, Ordering::Relaxed);
        let folder = env::temp_dir().join(format!("etcdscope-{}-{number}", process::id()));
        fs::create_dir_all(&folder).unwrap_or_else(|e| panic!("{}: {e}", folder.display()));
        Scratch(folder)
    }
}

impl Deref for Scratch {
    type Target = Path;

    fn deref(&self) -> &Path {
        &self.0
    }
}

impl Drop for Scratch {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dropping_a_folder_deletes_only_its_own_files() -> std::io::Result<()> {
        let (first, second) = (Scratch::create(), Scratch::create());
        let path = first.to_path_buf();
        fs::write(path.join("profile"), "")?;
        drop(first);
        assert_eq!((path.exists(), second.exists()), (false, true));
        Ok(())
    }
}
