//! The lab's files as a tree of folders, and `cd`. A folder exists as long as there's a file in it.

use super::{Shell, Status, io::Io, too_many};
use crate::filters::pattern::Pattern;
use crate::{Text, work};
use std::collections::BTreeMap;

/// The folder in which a terminal starts, and in which the members' data directories are.
pub const HOME: &str = "/root";

/// Another name for the data directory on the terminal's machine.
pub const DATA_DIR: &str = "/var/lib/etcd";

/// The most files and folders in a tree or in the matches of a pattern.
const NODES_MAX: usize = 5_000;

/// A file with a longer path isn't listed.
pub const PATH_MAX: usize = 255;

/// The size of a folder, and the unit in which files take up space.
const BLOCK: u64 = 4096;

/// The names from the root to a file.
pub type Path = Vec<String>;

#[derive(Clone, Copy)]
pub struct Node {
    pub is_folder: bool,
    /// True if only the owner may read it.
    pub is_private: bool,
    pub len: u64,
    pub allocated: u64,
}

const FOLDER: Node = Node { is_folder: true, is_private: true, len: BLOCK, allocated: BLOCK };

impl Node {
    fn file(len: usize, allocated: usize, is_private: bool) -> Node {
        let allocated = (allocated as u64).next_multiple_of(BLOCK);
        Node { is_folder: false, is_private, len: len as u64, allocated }
    }
}

pub struct Tree {
    /// In this order, each folder comes right before its contents.
    nodes: BTreeMap<Path, Node>,
    /// The current folder.
    folder: String,
}

fn resolve(folder: &str, typed: &str) -> Path {
    let start = if typed.starts_with('/') { "" } else { folder };
    let mut path = Path::new();
    for name in start.split('/').chain(typed.split('/')) {
        match name {
            "" | "." => {}
            ".." => _ = path.pop(),
            _ => path.push(name.into()),
        }
    }
    path
}

/// Appends names to a path as it was typed.
pub fn join(typed: &str, names: &[String]) -> String {
    let needs_slash = !names.is_empty() && !typed.is_empty() && !typed.ends_with('/');
    [typed, if needs_slash { "/" } else { "" }, &names.join("/")].concat()
}

impl Tree {
    fn insert(&mut self, name: &str, node: Node) {
        if name.len() > PATH_MAX {
            return;
        }
        let path = resolve(HOME, name);
        work::add(work::ITEM * path.len());
        for depth in 0..path.len() {
            self.nodes.insert(path[..depth].to_vec(), FOLDER);
        }
        self.nodes.entry(path).or_insert(node);
    }

    /// Looks up a typed path.
    pub fn get(&self, typed: &str) -> Option<(Path, Node)> {
        let path =
            (1..=2 * PATH_MAX).contains(&typed.len()).then(|| resolve(&self.folder, typed))?;
        let node = *self.nodes.get(&path)?;
        (node.is_folder || !typed.ends_with('/')).then_some((path, node))
    }

    /// Returns a file or a folder, and then everything below it.
    pub fn walk<'a>(&'a self, top: &'a Path) -> impl Iterator<Item = (&'a Path, Node)> {
        let below = self.nodes.range(top.clone()..).take_while(|(path, _)| path.starts_with(top));
        below.map(|(path, node)| (path, *node)).inspect(|_| work::add(work::ITEM))
    }

    pub fn children<'a>(&'a self, folder: &'a Path) -> impl Iterator<Item = (&'a Path, Node)> {
        self.walk(folder).filter(|(path, _)| path.len() == folder.len() + 1)
    }

    /// Returns the paths that a pattern matches. `typed` is the same pattern without its escapes.
    pub async fn glob(&self, pattern: &str, typed: &str) -> Result<Vec<String>, Text> {
        let mut found = vec![String::new()];
        for (pattern, typed) in pattern.split('/').zip(typed.split_inclusive('/')) {
            let mut longer = Vec::new();
            let slash = if typed.ends_with('/') { "/" } else { "" };
            // a quoted slash leaves its backslash behind
            let wild = Pattern::glob("^", pattern.trim_end_matches('\\'), ".*", "$").ok();
            for start in found {
                let Some((folder, _)) = self.get(&format!("{start}./")) else { continue };
                let Some(wild) = wild.as_ref().filter(|_| typed.contains(['*', '?', '['])) else {
                    longer.push(start + typed);
                    continue;
                };
                for name in self.children(&folder).filter_map(|(path, _)| path.last()) {
                    if name.starts_with('.') == typed.starts_with('.') && wild.matches(name).await?
                    {
                        longer.push(format!("{start}{name}{slash}"));
                    }
                }
                if longer.len() > NODES_MAX {
                    return Err(too_many(NODES_MAX));
                }
            }
            found = longer;
        }
        found.retain(|path| self.get(path).is_some());
        Ok(found)
    }
}

impl Shell {
    /// Returns the current folder.
    pub(super) fn folder(&self) -> String {
        self.session.borrow().scope.folder.clone().unwrap_or(HOME.into())
    }

    /// Returns the files of the members, and those that etcdctl and etcdutl have written.
    pub(super) fn lab_tree(&self) -> Tree {
        let mut tree = Tree { nodes: BTreeMap::new(), folder: self.folder() };
        tree.insert(HOME, FOLDER);
        let files = &self.lab.borrow().files;
        let own = format!("n{}.etcd/", self.machine());
        let is_restored =
            files.iter().any(|it| it.path.starts_with(&format!("{DATA_DIR}/member/")));
        for file in files {
            let node = Node::file(file.len, file.allocated, !file.path.ends_with(".snap"));
            tree.insert(&file.path, node);
            if let Some(inside) = file.path.strip_prefix(&own).filter(|_| !is_restored) {
                tree.insert(&format!("{DATA_DIR}/{inside}"), node);
            }
        }
        tree
    }

    /// Returns the lab's files and the shell's own.
    pub(super) fn tree(&self) -> Result<Tree, Text> {
        let mut tree = self.lab_tree();
        for (name, text) in &self.session.borrow().files {
            let len = text.borrow().len();
            tree.insert(name, Node::file(len, len, false));
            if tree.nodes.len() > NODES_MAX {
                return Err(too_many(NODES_MAX));
            }
        }
        Ok(tree)
    }

    /// Returns the member in whose data directory a path is.
    pub(super) fn owner(&self, typed: &str) -> Option<usize> {
        if typed.starts_with(DATA_DIR) {
            return Some(self.machine());
        }
        let path = join("/", &self.lab_tree().get(typed)?.0);
        if path.starts_with(DATA_DIR) {
            return Some(self.machine());
        }
        path.strip_prefix(HOME)?.strip_prefix("/n")?.split_once(".etcd")?.0.parse().ok()
    }

    /// Makes the path in a word of etcdutl absolute after a `cd`, because the lab has no current folder.
    pub(super) fn absolute(&self, word: &str) -> String {
        let typed = word.strip_prefix("--data-dir=").unwrap_or(word);
        let flag = &word[..word.len() - typed.len()];
        let found = (self.folder() != HOME).then(|| self.lab_tree().get(typed)).flatten();
        found.map_or(word.into(), |(path, _)| format!("{flag}{}", join("/", &path)))
    }

    /// Runbooks change into folders that the lab doesn't have, so that's no error.
    pub(super) fn cd(&self, args: &[&str], io: &Io) -> Status {
        let goes_back = args == ["-"];
        let typed =
            if goes_back { self.get("OLDPWD") } else { args.last().map(|it| it.to_string()) };
        let typed = typed.as_deref().unwrap_or(HOME);
        let Some((path, _)) = self.lab_tree().get(typed).filter(|(_, node)| node.is_folder) else {
            return self.note(text!("the lab has no folder {}, so cd did nothing", typed));
        };
        let folder = join("/", &path);
        self.set("OLDPWD", &self.folder(), false);
        self.set("PWD", &folder, false);
        self.session.borrow_mut().scope.folder = Some(folder.clone());
        if goes_back { self.write(&io.stdout, &(folder + "\n")) } else { Ok(0) }
    }
}
