//! The docs name only what exists: paths, links, tasks, and the page's buttons and menus. The
//! paths in the headers of modules are checked too.

use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
    sync::LazyLock,
};

/// Folders that git ignores, and git's own.
const IGNORED: [&str; 5] = [".git", ".tools", "dist", "node_modules", "target"];

/// Endings that make a word in backticks a file of the repository, even without a folder.
const ENDINGS: [&str; 10] =
    [".css", ".go", ".js", ".lock", ".md", ".py", ".rs", ".toml", ".txt", ".yml"];

/// Beginnings of words that look like paths of the repository, but aren't.
const ELSEWHERE: &[&str] = &[
    // what a build or a tool writes
    ".tools/",
    "dist/",
    "target/",
    "licenses.txt",
    "lessons/saved/",
    "lessons/en/07-taken-back.html",
    "lessons/zh/07-taken-back.html",
    // what etcd writes
    "member/snap/db",
    // what a teacher saves
    "exam.md",
    "lesson.md",
    // keys of the course's programs
    "bank-",
    "boss-",
    "config/",
    "jobs-",
    "lock-",
    // a media type and a command
    "application/wasm",
    "./etcdctl",
];

/// Beginnings of the Go packages that headers name as their models.
const GO_PACKAGES: &[&str] = &[
    "client/",
    "contrib/",
    "encoding/json",
    "etcdctl/ctlv3",
    "etcdserver/",
    "google/",
    "lease/leasehttp",
    "net/url",
    "olekukonko/",
    "pkg/",
    "server/",
    "spf13/",
    "tools/benchmark",
];

/// Every file and folder of the repository, each as `/engine/src/lib.rs` or `/engine/src`.
static TREE: LazyLock<BTreeSet<String>> = LazyLock::new(|| {
    let (mut tree, mut folders) = (BTreeSet::new(), vec![String::new()]);
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(on_disk(&folder)).expect(&folder).flatten() {
            let name = entry.file_name().to_string_lossy().into_owned();
            if IGNORED.contains(&name.as_str()) {
                continue;
            }
            let path = format!("{folder}/{name}");
            folders.extend(entry.path().is_dir().then(|| path.clone()));
            tree.insert(path);
        }
    }
    tree
});

fn on_disk(path: &str) -> PathBuf {
    PathBuf::from(format!("{}/..{path}", env!("CARGO_MANIFEST_DIR")))
}

fn read(path: &str) -> String {
    fs::read_to_string(on_disk(path)).expect(path)
}

/// Returns every Markdown file except the lessons, which have tests of their own.
fn docs() -> impl Iterator<Item = &'static String> {
    let is_lesson = |path: &str| path.contains("lessons/") || path.ends_with("/template.md");
    TREE.iter().filter(move |path| path.ends_with(".md") && !is_lesson(path))
}

/// Fails with everything that `missing` finds. It gets the path and the text of each doc.
fn assert_nothing_missing(remedy: &str, missing: impl Fn(&str, &str) -> Vec<String>) {
    assert!(docs().any(|path| path == "/README.md"), "the docs weren't found");
    let mut report = String::new();
    for path in docs() {
        for name in missing(path, &read(path)) {
            report += &format!("{}: {name}\n", &path[1..]);
        }
    }
    assert!(report.is_empty(), "\n{report}{remedy}");
}

/// Returns a doc without its blocks of code.
fn prose(text: &str) -> String {
    text.split("\n```").step_by(2).collect()
}

/// Splits a doc into the words in backticks, and the text around them.
fn code_and_text(text: &str) -> (Vec<String>, String) {
    let (mut code, mut around) = (Vec::new(), String::new());
    let prose = prose(text);
    let mut rest = prose.as_str();
    while let Some(start) = rest.find('`') {
        around += &rest[..start];
        // code that contains a backtick is enclosed in two
        let mark = if rest[start..].starts_with("``") { "``" } else { "`" };
        let inside = &rest[start + mark.len()..];
        let (word, after) = inside.split_once(mark).unwrap_or((inside, ""));
        code.push(word.to_string());
        rest = after;
    }
    (code, around + rest)
}

/// Returns each text between `open` and the next `close`.
fn enclosed<'a>(text: &'a str, open: &str, close: &str) -> Vec<&'a str> {
    text.split(open).skip(1).filter_map(|rest| Some(rest.split_once(close)?.0)).collect()
}

/// Returns the paths in backticks that the repository doesn't have. A path may leave out its first folders.
fn missing_paths(text: &str) -> Vec<String> {
    let is_path = |word: &str| {
        word.chars().all(|sign| sign.is_ascii_alphanumeric() || "/._-".contains(sign))
            && !word.starts_with('/')
            && (word.contains('/') || ENDINGS.iter().any(|ending| word.ends_with(ending)))
            && !ELSEWHERE.iter().any(|start| word.starts_with(start))
    };
    let exists = |word: &str| {
        let end = format!("/{}", word.trim_end_matches('/'));
        TREE.iter().any(|path| path.ends_with(&end))
    };
    let (code, _) = code_and_text(text);
    code.into_iter().filter(|word| is_path(word) && !exists(word)).collect()
}

/// Returns the `//!` comment at the top of a Rust file, as Markdown.
fn header(source: &str) -> String {
    let lines = source.lines().map_while(|line| line.strip_prefix("//!"));
    lines.map(|line| format!("{}\n", line.trim_start())).collect()
}

/// Returns the missing paths in a module's header, which may also name files and packages of etcd.
fn missing_header_paths(source: &str) -> Vec<String> {
    let is_of_etcd = |path: &str| {
        // our own folders end with a slash, and our files have an ending
        let may_be_package = !path.ends_with('/') && !path.contains('.');
        path.ends_with(".go")
            || path.ends_with(".proto")
            || may_be_package && GO_PACKAGES.iter().any(|start| path.starts_with(start))
    };
    missing_paths(&header(source)).into_iter().filter(|path| !is_of_etcd(path)).collect()
}

/// Returns the links of the doc at `path` whose file or heading doesn't exist.
fn broken_links(path: &str, text: &str) -> Vec<String> {
    let leads_somewhere = |link: &str| {
        let (file, heading) = link.split_once('#').unwrap_or((link, ""));
        let own = on_disk(path);
        let target = if file.is_empty() { own } else { own.with_file_name(file) };
        target.exists() && (heading.is_empty() || has_heading(&target, heading))
    };
    let (_, text) = code_and_text(text);
    let links = enclosed(&text, "](", ")").into_iter().filter(|link| !link.contains("://"));
    links.filter(|link| !leads_somewhere(link)).map(String::from).collect()
}

/// Returns true if a file has a heading for which GitHub makes this anchor.
fn has_heading(file: &Path, anchor: &str) -> bool {
    let text = prose(&fs::read_to_string(file).unwrap_or_default());
    text.lines().filter(|line| line.starts_with('#')).any(|line| {
        let mut words = line.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
        words.retain(|sign| sign.is_alphanumeric() || "-_".contains(sign));
        words == anchor
    })
}

/// Returns the buttons and menus that a doc names. Most docs put them in italics. The pages for teachers quote them, and quote
/// other things too, so a quotation only counts after a word for clicking, or if it contains an arrow.
fn named_labels(text: &str) -> Vec<String> {
    let text = code_and_text(text).1.replace("**", "").replace('\n', " ");
    let mut named: Vec<&str> = text.split('*').skip(1).step_by(2).collect();
    for start in ["click “", "clicks “", "button “", "buttons “", "点“"] {
        named.extend(enclosed(&text, start, "”"));
    }
    named.extend(enclosed(&text, "“", "”").into_iter().filter(|quoted| quoted.contains('→')));
    named.iter().flat_map(|way| way.split('→')).map(|label| label.trim().to_string()).collect()
}

/// Returns the page's texts in a language. A text with a colon or a placeholder is cut there, as the docs cut it.
fn page_labels(language: &str) -> BTreeSet<String> {
    let folders = ["model", "figures"].map(|it| format!("/web/{it}/src/text/{language}/"));
    let mut labels = BTreeSet::new();
    for path in TREE
        .iter()
        .filter(|path| folders.iter().any(|it| path.starts_with(it)) && on_disk(path).is_file())
    {
        for line in read(path).lines() {
            let texts: Vec<&str> = if path.ends_with(".rs") {
                line.split('"').skip(1).step_by(2).collect()
            } else {
                line.split(" = ").skip(1).collect()
            };
            let starts = texts.iter().filter_map(|text| text.split([':', '：', '{']).next());
            labels.extend(starts.map(|label| label.trim().to_string()));
        }
    }
    labels
}

#[test]
fn every_path_in_the_docs_exists() {
    let remedy =
        "Correct these paths. If one isn't meant to be in the repository, add it to ELSEWHERE.";
    assert_nothing_missing(remedy, |_, text| missing_paths(text));
}

#[test]
fn every_path_in_the_header_of_a_module_exists() {
    let is_module = |path: &&String| path.contains("/src/") && path.ends_with(".rs");
    let modules = Vec::from_iter(TREE.iter().filter(is_module));
    assert!(modules.iter().any(|path| *path == "/engine/src/lib.rs"), "no module was found");

    let mut report = String::new();
    for path in modules {
        for name in missing_header_paths(&read(path)) {
            report += &format!("{}: {name}\n", &path[1..]);
        }
    }
    assert!(report.is_empty(), "\n{report}Correct these paths, or add a package to GO_PACKAGES.");
}

#[test]
fn every_link_in_the_docs_leads_to_a_file_and_a_heading() {
    assert_nothing_missing("Correct these links.", broken_links);
}

#[test]
fn every_button_and_menu_in_the_docs_is_on_the_page() {
    let (english, chinese) = (page_labels("en"), page_labels("zh"));
    let remedy =
        "Write these labels as web/model/src/text does. For emphasis, use bold, not italics.";
    assert_nothing_missing(remedy, |path, text| {
        let labels = if path.ends_with("/zh.md") { &chinese } else { &english };
        named_labels(text).into_iter().filter(|label| !labels.contains(label)).collect()
    });
}

#[test]
fn every_task_in_the_docs_exists() {
    let main = read("/xtask/src/main.rs").to_lowercase();
    let arms = main.split("task::").skip(1);
    let known: Vec<&str> = arms.filter_map(|arm| arm.split([' ', '(']).next()).collect();
    assert_nothing_missing("`cargo xtask` lists the tasks.", |_, text| {
        let uses = text.split("cargo xtask ").skip(1);
        let tasks = uses.filter_map(|rest| rest.split(|sign: char| !sign.is_alphabetic()).next());
        let is_known = |task: &&str| task.is_empty() || known.contains(task);
        tasks.filter(|task| !is_known(task)).map(String::from).collect()
    });
}

#[test]
fn wrong_paths_links_and_labels_are_found() {
    let text = "`raft/mod.rs`, `` `*` ``, `raft/gone.rs`, `aft/` and `put a/b 1`.\n```\n`in/a/block`\n```\n\
        [a](README.md#run-it), [b](README.md#gone), [c](gone.md) and [d](https://etcd.io).\n\
        **Bold**, *More →\nOpen…*, “More → Gone” and “a quotation”.";
    assert_eq!(missing_paths(text), ["raft/gone.rs", "aft/"]);
    assert_eq!(broken_links("/README.md", text), ["README.md#gone", "gone.md"]);
    assert_eq!(named_labels(text), ["More", "Open…", "More", "Gone"]);
    let labels = page_labels("en");
    assert!(labels.contains("Open…") && !labels.contains("Gone"));
}

#[test]
fn a_wrong_path_in_a_header_is_found() {
    let source = "//! After `server/lease` and `mvcc/gone.go`.\n//!\n//! ```\n//! `in/a/block`\n\
        //! ```\n//! See `raft/mod.rs`, `server/gone.rs` and `server/gone/`.\n\n/// `no/header`\n";
    assert_eq!(missing_header_paths(source), ["server/gone.rs", "server/gone/"]);
}
