//! `ls`, `du`, `find` and `stat`, as GNU's print into a pipe. Files have no times here.

use super::folders::{HOME, Node, Path, Tree, join};
use super::{Jump, Shell, Status, io::Io};
use crate::filters::{Flags, pattern::Pattern, unsupported};
use crate::work;
use std::{cmp::Reverse, collections::BTreeSet};

const LS_SWITCHES: &str = "1 l a=all A=almost-all h=human-readable R=recursive d=directory \
    r=reverse S s=size F=classify p k t";
const DU_SWITCHES: &str =
    "s=summarize h=human-readable a=all c=total b=bytes k m x 1=apparent-size";

/// The size of a WAL segment of a real etcd.
const REAL_SEGMENT: u64 = 64_000_000;

/// A file or a folder, with the name under which it's printed.
struct Entry {
    name: String,
    path: Path,
    node: Node,
}

/// Writes a size as `-h` does: rounded up, and with one decimal below 10.
fn human(bytes: u64) -> String {
    let units = [('K', 1 << 10), ('M', 1 << 20), ('G', 1 << 30)];
    let fitting = units.into_iter().find(|(_, unit)| bytes.div_ceil(*unit) < 1024);
    let Some((letter, unit)) = fitting.filter(|_| bytes >= 1024) else { return bytes.to_string() };
    match (bytes * 10).div_ceil(unit) {
        tenths @ ..100 => format!("{}.{}{letter}", tenths / 10, tenths % 10),
        _ => format!("{}{letter}", bytes.div_ceil(unit)),
    }
}

fn size(bytes: u64, unit: u64, flags: &Flags) -> String {
    if flags.has('h') { human(bytes) } else { bytes.div_ceil(unit).to_string() }
}

fn sort(entries: &mut [Entry], flags: &Flags) {
    let by_size = flags.has('S');
    entries.sort_by_cached_key(|it| (Reverse(by_size.then_some(it.node.len)), it.name.clone()));
    if flags.has('r') {
        entries.reverse();
    }
}

/// Returns what `ls` shows of a folder.
fn contents(tree: &Tree, folder: &Entry, flags: &Flags) -> Vec<Entry> {
    let names = tree.children(&folder.path).filter_map(|(path, _)| path.last().cloned());
    let names = names.filter(|name| !name.starts_with('.') || flags.has('a') || flags.has('A'));
    let dots = [".", ".."].map(String::from).into_iter().filter(|_| flags.has('a'));
    let entry = |name: String| {
        let (path, node) = tree.get(&format!("{}/{name}", folder.name))?;
        Some(Entry { name, path, node })
    };
    let mut entries: Vec<Entry> = dots.chain(names).filter_map(entry).collect();
    sort(&mut entries, flags);
    entries
}

/// Returns one line of `ls` for each entry.
fn rows(tree: &Tree, entries: &[Entry], flags: &Flags) -> String {
    let column = |cell: &dyn Fn(&Entry) -> String| {
        let cells: Vec<String> = entries.iter().map(cell).collect();
        let width = cells.iter().map(String::len).max().unwrap_or(0);
        cells.iter().map(|cell| format!("{cell:>width$}")).collect::<Vec<_>>()
    };
    let blocks = column(&|it| size(it.node.allocated, 1024, flags));
    let lengths = column(&|it| size(it.node.len, 1, flags));
    let links = column(&|it| {
        let folders = tree.children(&it.path).filter(|(_, node)| node.is_folder).count();
        (1 + usize::from(it.node.is_folder) + folders).to_string()
    });
    let mut text = String::new();
    for (at, Entry { name, node, .. }) in entries.iter().enumerate() {
        if flags.has('s') {
            text += &format!("{} ", blocks[at]);
        }
        if flags.has('l') {
            let owner = if node.is_folder { "drwx" } else { "-rw-" };
            let others = if node.is_private { "------" } else { "r--r--" };
            text +=
                &format!("{owner}{others} {} root root {} Jan  1 00:00 ", links[at], lengths[at]);
        }
        text += name;
        text += if node.is_folder && (flags.has('F') || flags.has('p')) { "/\n" } else { "\n" };
    }
    text
}

impl Shell {
    /// Looks up paths, or else the current folder. A missing one is reported after `complaint`.
    async fn entries(
        &self,
        tree: &Tree,
        paths: &[&str],
        complaint: &str,
        io: &Io,
    ) -> Result<Vec<Entry>, Jump> {
        let mut entries = Vec::new();
        for name in if paths.is_empty() { &["."] } else { paths } {
            work::spend(work::ITEM * 8).await;
            match tree.get(name) {
                Some((path, node)) => entries.push(Entry { name: name.to_string(), path, node }),
                None => {
                    self.write(
                        &io.stderr,
                        &format!("{complaint} '{name}': No such file or directory\n"),
                    )?;
                }
            }
        }
        Ok(entries)
    }

    /// Keeps you from taking the size of the lab's segments for etcd's.
    fn note_segment(&self, path: &Path, node: Node) -> Status {
        if node.len >= REAL_SEGMENT || !path.last().is_some_and(|name| name.ends_with(".wal")) {
            return Ok(0);
        }
        self.note(text!(
            "WAL segments are small here, so that you can fill one: a real one is 64 MB"
        ))
    }

    pub(super) async fn ls(&self, args: &[&str], io: &Io) -> Status {
        let is_plain = |arg: &&str| !["--color", "--color=auto", "--color=never"].contains(arg);
        let args: Vec<&str> = args.iter().copied().filter(is_plain).collect();
        let flags = Flags::parse("ls", &args, LS_SWITCHES, "")?;
        let tree = self.tree()?;
        let mut given = self.entries(&tree, &flags.words, "ls: cannot access", io).await?;
        let has_missing = given.len() < flags.words.len().max(1);
        let has_sizes = flags.has('l') || flags.has('s');
        sort(&mut given, &flags);
        let (mut folders, mut listed): (Vec<_>, Vec<_>) =
            given.into_iter().partition(|it| it.node.is_folder && !flags.has('d'));
        self.write(&io.stdout, &rows(&tree, &listed, &flags))?;
        let mut gap = if listed.is_empty() { "" } else { "\n" };
        folders.reverse();
        while let Some(folder) = folders.pop() {
            work::spend(work::ITEM).await;
            if flags.words.len() > 1 || flags.has('R') {
                self.write(&io.stdout, &format!("{gap}{}:\n", folder.name))?;
            }
            gap = "\n";
            let entries = contents(&tree, &folder, &flags);
            if has_sizes {
                let total = entries.iter().map(|it| it.node.allocated).sum();
                self.write(&io.stdout, &format!("total {}\n", size(total, 1024, &flags)))?;
            }
            self.write(&io.stdout, &rows(&tree, &entries, &flags))?;
            for entry in entries.into_iter().rev() {
                if flags.has('R') && entry.node.is_folder && entry.path.len() > folder.path.len() {
                    folders.push(Entry { name: join(&folder.name, &[entry.name]), ..entry });
                } else if has_sizes {
                    listed.push(entry);
                }
            }
        }
        for entry in listed.iter().filter(|_| has_sizes) {
            self.note_segment(&entry.path, entry.node)?;
        }
        self.left_out("ls", &flags, "t")?;
        // etcdctl of version 2 listed keys with `ls`
        let is_at_home = self.folder() == HOME;
        if has_missing || args == ["/"] || args.is_empty() && is_at_home {
            self.note(text!(
                "ls lists files, as in ls -R n1.etcd. For keys, type get --prefix \"\" --keys-only"
            ))?;
        }
        Ok(if has_missing { 2 } else { 0 })
    }

    pub(super) async fn du(&self, args: &[&str], io: &Io) -> Status {
        let flags = Flags::parse("du", args, DU_SWITCHES, "d=max-depth")?;
        let deepest = if flags.has('s') { 0 } else { flags.number('d')?.unwrap_or(usize::MAX) };
        let units = [('m', 1 << 20), ('k', 1 << 10), ('b', 1)];
        let unit = units.iter().find(|(letter, _)| flags.has(*letter)).map_or(1 << 10, |it| it.1);
        let is_apparent = flags.has('b') || flags.has('1');
        let bytes = |node: Node| if is_apparent { node.len } else { node.allocated };
        let print = |bytes, name: &str| {
            self.write(&io.stdout, &format!("{}\t{name}\n", size(bytes, unit, &flags)))
        };
        let tree = self.tree()?;
        let given = self.entries(&tree, &flags.words, "du: cannot access", io).await?;
        // a file below two of the arguments only counts for the first
        let mut seen = BTreeSet::new();
        let mut counted = Vec::new();
        for top in &given {
            work::spend(work::ITEM).await;
            let new: Vec<_> = tree.walk(&top.path).filter(|(path, _)| seen.insert(*path)).collect();
            for (at, (path, node)) in new.iter().enumerate().rev() {
                let inside = &path[top.path.len()..];
                if inside.is_empty()
                    || inside.len() <= deepest && (node.is_folder || flags.has('a'))
                {
                    let below = new[at..].iter().take_while(|(other, _)| other.starts_with(path));
                    print(below.map(|(_, node)| bytes(*node)).sum(), &join(&top.name, inside))?;
                }
            }
            counted.extend(new);
        }
        if flags.has('c') {
            print(counted.iter().map(|(_, node)| bytes(*node)).sum(), "total")?;
        }
        for (path, node) in counted {
            self.note_segment(path, node)?;
        }
        Ok(u8::from(given.len() < flags.words.len().max(1)))
    }

    pub(super) async fn find(&self, args: &[&str], io: &Io) -> Status {
        let refused = || unsupported("find", &args.join(" "), "find n1.etcd -type f -name '*.wal'");
        let (paths, tests) =
            args.split_at(args.iter().take_while(|it| !it.starts_with('-')).count());
        let mut wants_folders = None;
        let mut pattern = None;
        let mut shallowest = 0;
        let mut deepest = usize::MAX;
        for test in tests.chunks(2) {
            match *test {
                ["-type", kind @ ("f" | "d")] if wants_folders.is_none() => {
                    wants_folders = Some(kind == "d")
                }
                ["-name", glob] if pattern.is_none() => {
                    pattern = Some(Pattern::glob("^", glob, ".*", "$")?)
                }
                ["-mindepth", depth] => shallowest = depth.parse().map_err(|_| refused())?,
                ["-maxdepth", depth] => deepest = depth.parse().map_err(|_| refused())?,
                ["-print"] => {}
                _ => return Err(refused().into()),
            }
        }
        let tree = self.tree()?;
        let given = self.entries(&tree, paths, "find:", io).await?;
        for top in &given {
            for (path, node) in tree.walk(&top.path) {
                work::spend(work::ITEM).await;
                let inside = &path[top.path.len()..];
                let is_named = match &pattern {
                    Some(pattern) => {
                        pattern.matches(path.last().map_or("/", String::as_str)).await?
                    }
                    None => true,
                };
                let is_kind = wants_folders.is_none_or(|it| it == node.is_folder);
                if is_named && is_kind && (shallowest..=deepest).contains(&inside.len()) {
                    self.write(&io.stdout, &(join(&top.name, inside) + "\n"))?;
                }
            }
        }
        Ok(u8::from(given.len() < paths.len().max(1)))
    }

    pub(super) async fn stat(&self, args: &[&str], io: &Io) -> Status {
        let flags = Flags::parse("stat", args, "", "c=format")?;
        let is_known = |format: &&str| {
            format
                .split('%')
                .skip(1)
                .enumerate()
                .all(|(at, it)| at < 2 && it.starts_with(['s', 'n']))
        };
        let format = flags.value('c').filter(is_known).filter(|_| !flags.words.is_empty());
        let format =
            format.ok_or_else(|| unsupported("stat", &args.join(" "), "stat -c '%s %n' FILE"))?;
        let given = self.entries(&self.tree()?, &flags.words, "stat: cannot statx", io).await?;
        for Entry { name, path, node } in &given {
            let line = format.replace("%s", &node.len.to_string()).replace("%n", name);
            self.write(&io.stdout, &(line + "\n"))?;
            self.note_segment(path, *node)?;
        }
        Ok(u8::from(given.len() < flags.words.len()))
    }
}
