//! `cargo xtask sources`: looks up every function that the page cites in the source of every release, and writes the files and
//! lines into `web/model/src/explain/places.txt`. `web/model/src/explain/rule.rs` reads that table and describes its format.
//!
//! The sources come as Go modules, so this needs Go, but nothing is built.
//!
//! Run it after every change to `sources.txt`, `steps.txt` or `moved.txt`, which are beside the
//! table. CI only checks that the table has every citation.

use crate::step::root;
use anyhow::{Context, Result, anyhow, bail};
use fs_err as fs;
use std::{mem::replace, path::PathBuf, process::Command};

/// The releases that the engine knows, in the order of `Release::ALL`.
const VERSIONS: [&str; 4] = ["3.5.16", "3.5.36", "3.6.17", "3.7.4"];

/// The folders of etcd's repository that are cited, each with its module below `go.etcd.io/etcd`.
const MODULES: [(&str, &str); 6] = [
    ("server/", "server/v3"),
    ("client/v3/", "client/v3"),
    ("client/pkg/", "client/pkg/v3"),
    ("pkg/", "pkg/v3"),
    ("etcdctl/", "etcdctl/v3"),
    ("etcdutl/", "etcdutl/v3"),
];

/// The words that begin a citation, each with what the page shows for it. The page lists sources in this order.
const WORKS: [(&str, &str); 5] = [
    ("etcd", "etcd"),
    ("raft", "etcd-io/raft"),
    ("bbolt", "etcd-io/bbolt"),
    ("paper", "Raft paper"),
    ("thesis", "Raft thesis"),
];

/// The source of one release.
struct Tree {
    /// For the beginning of a citation, such as `etcd server/`: the folder with these files.
    folders: Vec<(String, PathBuf)>,
    /// Where etcd, raft and bbolt are below `github.com/etcd-io/`.
    addresses: [String; 3],
}

/// A function or a section, and what cites it.
struct Row<'a> {
    /// Such as `raft raft.go stepLeader` or `paper 5.2`.
    place: String,
    names: Vec<&'a str>,
    /// The line in each release where these names lead here.
    lines: [Option<usize>; VERSIONS.len()],
}

pub fn check() -> Result<()> {
    let folder = root().join("web/model/src/explain");
    let read = |name| fs::read_to_string(folder.join(name));
    let (rules, steps, moved) = (read("sources.txt")?, read("steps.txt")?, read("moved.txt")?);
    let trees = VERSIONS.into_iter().map(Tree::download).collect::<Result<Vec<_>>>()?;
    let (mut rows, mut faults) = (Vec::new(), Vec::new());
    let cited = pairs(&rules).map(|it| (it, false)).chain(pairs(&steps).map(|it| (it, true)));
    let mut count = 0;
    for ((name, cite), is_step) in cited {
        count += 1;
        match look_up(name, cite, &moved, &trees, &mut rows) {
            Err(fault) => faults.push(format!("{name} = {cite}: {fault}")),
            Ok(missing) if missing.is_empty() => {}
            Ok(missing) if is_step => {
                faults.push(format!("{name} = {cite}: a step needs it in {}", missing.join(", ")));
            }
            Ok(missing) => println!("not in {}: {name} = {cite}", missing.join(", ")),
        }
    }
    if !faults.is_empty() {
        let list = faults.join("\n");
        bail!("correct these citations, or add their places to moved.txt:\n{list}");
    }
    println!("{count} citations are checked in {}", VERSIONS.join(", "));
    fs::write(folder.join("places.txt"), table(rows, &trees))?;
    Ok(())
}

/// Reads lines such as `a = b | c` as the pairs (a, b) and (a, c).
fn pairs(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let lines = text.lines().filter(|line| !line.starts_with('#'));
    let lines = lines.filter_map(|line| line.split_once(" = "));
    lines.flat_map(|(name, all)| all.split(" | ").map(move |one| (name, one)))
}

/// Returns the cited place, and then the others where a release may have it.
fn places(cite: &str, moved: &str) -> Vec<String> {
    let others = pairs(moved).filter_map(|(from, to)| {
        let rest = cite.strip_prefix(from)?;
        (rest.is_empty() || from.ends_with('/')).then(|| format!("{to}{rest}"))
    });
    [cite.to_string()].into_iter().chain(others).collect()
}

/// Adds a citation to the rows. Returns the releases that don't have it.
fn look_up<'a>(
    name: &'a str,
    cite: &str,
    moved: &str,
    trees: &[Tree],
    rows: &mut Vec<Row<'a>>,
) -> Result<Vec<&'static str>> {
    let mut missing = VERSIONS.to_vec();
    for place in places(cite, moved) {
        let mut lines = [None; VERSIONS.len()];
        for ((line, tree), version) in lines.iter_mut().zip(trees).zip(VERSIONS) {
            if missing.contains(&version) {
                *line = tree.line(&place).map_err(|fault| anyhow!("in {version}, {fault}"))?;
                missing.retain(|other| *other != version || line.is_none());
            }
        }
        if lines.iter().all(Option::is_none) {
            if place == cite {
                bail!("it's in no release");
            }
            continue;
        }
        match rows.iter_mut().find(|row| row.place == place && row.lines == lines) {
            Some(row) => row.names.push(name),
            None => rows.push(Row { place, names: vec![name], lines }),
        }
    }
    Ok(missing)
}

/// Splits a place into its work, file and function. A section has no file.
fn split(place: &str) -> (&str, &str, &str) {
    let (work, rest) = place.split_once(' ').unwrap_or((place, ""));
    let (file, symbol) = rest.split_once(' ').unwrap_or(("", rest));
    (work, file, symbol)
}

impl Tree {
    /// Downloads a release, with the raft and the bbolt that its server's `go.mod` names.
    fn download(version: &str) -> Result<Tree> {
        eprintln!("==> download etcd {version}");
        let mut folders = Vec::new();
        for (folder, name) in MODULES {
            let module = module(&format!("go.etcd.io/etcd/{name}@v{version}"))?;
            folders.push((format!("etcd {folder}"), module));
        }
        let needs = fs::read_to_string(folders[0].1.join("go.mod"))?;
        let tag = |name: &str| {
            let mut rests = needs.lines().filter_map(|line| line.trim().strip_prefix(name));
            rests.find_map(|rest| rest.split_whitespace().next().filter(|it| it.starts_with('v')))
        };
        let etcd = format!("etcd/blob/v{version}");
        // until 3.5, raft was a folder of etcd
        let (raft_module, raft) = match tag("go.etcd.io/raft/v3 ") {
            Some(tag) => (format!("go.etcd.io/raft/v3@{tag}"), format!("raft/blob/{tag}")),
            None => (format!("go.etcd.io/etcd/raft/v3@v{version}"), format!("{etcd}/raft")),
        };
        let bbolt =
            tag("go.etcd.io/bbolt ").with_context(|| format!("etcd {version} names no bbolt"))?;
        folders.push(("raft ".into(), module(&raft_module)?));
        folders.push(("bbolt ".into(), module(&format!("go.etcd.io/bbolt@{bbolt}"))?));
        Ok(Tree { folders, addresses: [etcd, raft, format!("bbolt/blob/{bbolt}")] })
    }

    /// Returns the line of a place, if this release has it. A section is in every release, at line 0.
    fn line(&self, place: &str) -> Result<Option<usize>> {
        let (work, file, symbol) = split(place);
        if matches!(work, "paper" | "thesis") {
            return Ok(Some(0));
        }
        let file = format!("{work} {file}");
        let mut folders = self.folders.iter();
        let path = folders.find_map(|(start, folder)| Some(folder.join(file.strip_prefix(start)?)));
        let path = path.context("it's in none of the modules that xtask/src/sources.rs lists")?;
        fs::read_to_string(path).map_or(Ok(None), |source| find(&source, symbol))
    }
}

/// Downloads a module into Go's cache, unless it's there. Returns its folder.
fn module(name: &str) -> Result<PathBuf> {
    let mut go = Command::new("go");
    let printed = go.args(["mod", "download", "-json", name]).current_dir(root()).output();
    let printed = printed
        .map_err(|e| anyhow!("this task needs Go on PATH ({e}): https://go.dev/doc/install"))?;
    let said = String::from_utf8_lossy(&[printed.stdout, printed.stderr].concat()).into_owned();
    let folder = said.lines().find_map(|line| line.trim().strip_prefix("\"Dir\": \""));
    let folder = folder.with_context(|| format!("Go couldn't download {name}:\n{said}"))?;
    Ok(folder.trim_end_matches(['"', ',']).replace("\\\\", "\\").into())
}

/// Returns what a line of Go declares: `Config`, `newRaft` or `raft.Step`.
fn declared(line: &str) -> Option<String> {
    let rest = line.strip_prefix("func ").or(line.strip_prefix("type "))?;
    let Some((receiver, rest)) = rest.strip_prefix('(').and_then(|rest| rest.split_once(')'))
    else {
        return words(rest).next().map(String::from);
    };
    Some(format!("{}.{}", words(receiver).last()?, words(rest).next()?))
}

fn words(code: &str) -> impl Iterator<Item = &str> {
    code.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|word| !word.is_empty())
}

/// Returns the line of `name`, `Type.name` or `name, word` in a file of Go, counted from 1.
fn find(source: &str, symbol: &str) -> Result<Option<usize>> {
    let (name, word) = symbol.split_once(", ").map_or((symbol, None), |(a, b)| (a, Some(b)));
    let all = source.lines().enumerate().filter_map(|(at, line)| Some((at, declared(line)?)));
    let mut alike: Vec<_> =
        all.filter(|(_, full)| full == name || full.ends_with(&format!(".{name}"))).collect();
    if alike.iter().any(|(_, full)| full == name) {
        alike.retain(|(_, full)| full == name);
    }
    let start = match &alike[..] {
        [] => return Ok(None),
        [(start, _)] => *start,
        [(_, one), (_, other), ..] => bail!("it could be {one} or {other}"),
    };
    let Some(word) = word else { return Ok(Some(start + 1)) };
    let body = source.lines().enumerate().skip(start + 1);
    let mut body = body.take_while(|(_, line)| *line != "}" && declared(line).is_none());
    let has_word = |line: &str| words(line.split("//").next().unwrap_or(line)).any(|w| w == word);
    Ok(body.find(|(_, line)| has_word(line)).map(|(at, _)| at + 1))
}

fn table(mut rows: Vec<Row>, trees: &[Tree]) -> String {
    // in the order of their lines, the distances between functions are small, and often the same in all releases
    rows.sort_by_key(|row| {
        let (work, file, symbol) = split(&row.place);
        let work = WORKS.iter().position(|(word, _)| *word == work);
        (work, file.to_string(), row.lines.into_iter().flatten().next(), symbol.to_string())
    });
    let mut text = String::from("# cargo xtask sources\n");
    let (mut last_work, mut last_file, mut above) = ("", "", [0; VERSIONS.len()]);
    for row in &rows {
        let (work, file, symbol) = split(&row.place);
        if let Some(at) = WORKS.iter().position(|(word, _)| *word == work && work != last_work) {
            let addresses: Vec<_> =
                trees.iter().filter_map(|tree| tree.addresses.get(at).cloned()).collect();
            text += &format!("@{};{}\n", WORKS[at].1, addresses.join(" "));
        }
        if (work, file) != (last_work, last_file) {
            text += &format!("/{file}\n");
            (last_work, last_file, above) = (work, file, [0; VERSIONS.len()]);
        }
        text += &format!("{symbol};{};{}\n", row.names.join(" "), distances(row, &mut above));
    }
    text
}

/// Writes a row's lines as distances from the lines `above`, and moves those on.
fn distances(row: &Row, above: &mut [usize]) -> String {
    let mut left = 0;
    let cells = row.lines.iter().zip(above).map(|(line, above)| {
        let Some(line) = *line else { return "-".into() };
        let distance = line as isize - replace(above, line) as isize;
        if replace(&mut left, distance) == distance { String::new() } else { distance.to_string() }
    });
    cells.collect::<Vec<_>>().join(",").trim_end_matches(',').into()
}

#[cfg(test)]
mod tests {
    use super::*;

    const GO: &str = "\
type Config struct {
\t// PreVote is a switch
\tPreVote bool
}
func (r *raft) Step(m Message) {
\tcase pb.MsgPropResp:
\tcase pb.MsgProp:
}
func (*fake) Step() {}
func stop() {}
func (r *raft) stop() { MsgBeat }
";

    #[test]
    fn a_symbol_is_found_at_its_line() {
        let lines =
            [("Config, PreVote", 3), ("raft.Step, MsgProp", 7), ("fake.Step", 9), ("stop", 10)];
        for (symbol, line) in lines {
            assert_eq!(find(GO, symbol).unwrap(), Some(line), "{symbol}");
        }
        for absent in ["Ste", "raft.Step, MsgBeat", "fake.Step, MsgBeat"] {
            assert_eq!(find(GO, absent).unwrap(), None, "{absent}");
        }
        assert_eq!(find(GO, "Step").unwrap_err().to_string(), "it could be raft.Step or fake.Step");
    }

    #[test]
    fn only_a_folder_moves_what_begins_like_it() {
        let moved = "etcd a/ = etcd b/\netcd a/x.go put = etcd y.go Put";
        assert_eq!(
            places("etcd a/x.go putAll", moved),
            ["etcd a/x.go putAll", "etcd b/x.go putAll"]
        );
        assert_eq!(places("etcd a/x.go put", moved)[2], "etcd y.go Put");
    }
}
