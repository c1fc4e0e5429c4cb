//! Checks which folder imports which.
//!
//! ```text
//! lesson → script → insight → timeline → check → sim → { client, server } → { lease, mvcc, snap, wal, raft }
//!                                                lease, mvcc → backend → bolt → base
//!                                                wal, snap → raft::{message, codec} → base
//!                                    data_dir → lease, mvcc, backend, bolt, wal, snap; raft's and the server's entries; a trial start
//! ```

use crate::source::{Facts, Source, attributes, is_test, sources};
use proc_macro2::{TokenStream, TokenTree};
use std::collections::BTreeSet;
use syn::{Item, UseTree, visit::Visit};

/// The engine's folders, each with the folders that it may import. A new folder needs a line here.
const IMPORTS: &[(&str, &[&str])] = &[
    ("base", &[]),
    ("raft", &["base"]),
    ("history", &["base"]),
    ("bolt", &["base"]),
    ("backend", &["base", "bolt"]),
    ("wal", &["base", "raft::message", "raft::codec"]),
    ("snap", &["base", "raft::message", "raft::codec"]),
    ("mvcc", &["base", "backend"]),
    ("lease", &["base", "backend"]),
    (
        "data_dir",
        &[
            "base",
            "wal",
            "snap",
            "backend",
            "bolt",
            "mvcc",
            "lease",
            "raft::message",
            "raft::ConfChangeType",
            "server::AuthStore",
            "server::ClusterVersion",
            "server::EntryData",
            "server::newest_snapshot",
            "server::Request",
            "server::RequestOp",
            "server::ClusterChange",
            "server::ClusterRequest",
            "server::Fatal",
            "server::Refusal",
            "server::try_files",
            "server::v2_store_with_version",
        ],
    ),
    ("server", &["base", "raft", "wal", "snap", "backend", "mvcc", "lease"]),
    ("client", &["server", BELOW_SERVER]),
    ("sim", &["client", "server", BELOW_SERVER]),
    ("check", &["sim", "client", "server", BELOW_SERVER]),
    ("timeline", &["history", "check", "sim", "client", "server", BELOW_SERVER]),
    ("insight", &["timeline", "check", "sim", "client", "server", BELOW_SERVER]),
    (
        "script",
        &[
            "data_dir",
            "history",
            "insight",
            "timeline",
            "check",
            "sim",
            "client",
            "server",
            BELOW_SERVER,
        ],
    ),
    ("incident", &["base", "insight"]),
    ("lesson", &["script", "insight", "timeline", "sim", "client", BELOW_SERVER]),
];

/// Stands for everything that the server may import.
const BELOW_SERVER: &str = "what the server imports";

/// Folders of the page, with the names that they must not use.
const PAGE: &[(&str, &[&str])] =
    &[("ui", &["engine"]), ("present", &PRESENT), ("explain", &EXPLAIN)];
/// `present` produces values, and the panels put them into words.
const PRESENT: [&str; 3] = ["yew", "web_sys", "crate::text"];
/// A rule is the same in every language and on every panel.
const EXPLAIN: [&str; 4] = ["yew", "web_sys", "crate::present", "crate::text"];

fn may_import(folder: &str, path: &str) -> Option<bool> {
    let allowed =
        |folder: &str| IMPORTS.iter().find(|(name, _)| *name == folder).map(|(_, may)| *may);
    let first = path.split("::").next().unwrap_or_default();
    let names = |may: &[&str]| first == folder || may.contains(&first) || may.contains(&path);
    let may = allowed(folder)?;
    let below = may.contains(&BELOW_SERVER).then(|| allowed("server")).flatten();
    Some(names(may) || below.is_some_and(names))
}

/// Collects every path of a file, cut to its first three segments: `use crate::{a::{b, c}, d}` gives `crate::a::b`, `crate::a::c`
/// and `crate::d`. Test code is skipped.
pub struct Paths {
    /// The number of modules between the root and here, so that `super` can be resolved.
    depth: usize,
    found: BTreeSet<String>,
}

impl Paths {
    pub fn of(source: &Source, syntax: &syn::File) -> BTreeSet<String> {
        let mut paths = Paths { depth: source.depth(), found: BTreeSet::new() };
        paths.visit_file(syntax);
        paths.found
    }

    fn add(&mut self, segments: &[String]) {
        let supers = segments.iter().take_while(|s| *s == "super").count();
        let climbs = supers > 0 && supers == self.depth;
        let root = if climbs { &["crate".to_string()][..] } else { &[] };
        let path: Vec<&String> =
            root.iter().chain(&segments[if climbs { supers } else { 0 }..]).collect();
        if path.len() > 1 {
            let first: Vec<&str> = path.iter().take(3).map(|s| s.as_str()).collect();
            self.found.insert(first.join("::"));
        }
    }

    fn tree(&mut self, before: &[String], tree: &UseTree) {
        let with = |name: String| [before, &[name]].concat();
        match tree {
            UseTree::Path(path) => self.tree(&with(path.ident.to_string()), &path.tree),
            UseTree::Name(name) if name.ident == "self" => self.add(before),
            UseTree::Name(name) => self.add(&with(name.ident.to_string())),
            UseTree::Rename(name) => self.add(&with(name.ident.to_string())),
            UseTree::Glob(_) => self.add(&with("*".into())),
            UseTree::Group(group) => group.items.iter().for_each(|item| self.tree(before, item)),
        }
    }

    /// Finds paths in the arguments of a macro, which are only tokens.
    fn tokens(&mut self, tokens: TokenStream) {
        let mut path: Vec<String> = vec![];
        let mut colons = 0;
        for token in tokens {
            match token {
                TokenTree::Ident(name) => {
                    if colons != 2 {
                        self.add(&path);
                        path.clear();
                    }
                    path.push(name.to_string());
                    colons = 0;
                }
                TokenTree::Punct(mark) if mark.as_char() == ':' => colons += 1,
                other => {
                    self.add(&path);
                    path.clear();
                    colons = 0;
                    if let TokenTree::Group(group) = other {
                        self.tokens(group.stream());
                    }
                }
            }
        }
        self.add(&path);
    }
}

impl<'a> Visit<'a> for Paths {
    fn visit_item(&mut self, item: &'a Item) {
        if is_test(attributes(item)) {
            return;
        }
        let inline = matches!(item, Item::Mod(module) if module.content.is_some());
        self.depth += usize::from(inline);
        syn::visit::visit_item(self, item);
        self.depth -= usize::from(inline);
    }

    fn visit_item_use(&mut self, item: &'a syn::ItemUse) {
        self.tree(&[], &item.tree);
    }

    fn visit_path(&mut self, path: &'a syn::Path) {
        let segments: Vec<String> = path.segments.iter().map(|s| s.ident.to_string()).collect();
        self.add(&segments);
        syn::visit::visit_path(self, path);
    }

    fn visit_macro(&mut self, call: &'a syn::Macro) {
        self.tokens(call.tokens.clone());
        syn::visit::visit_macro(self, call);
    }
}

/// Returns the paths that a file uses below a root, which is `crate` or another crate.
fn below<'a>(facts: &'a Facts, root: &'a str) -> impl Iterator<Item = &'a str> {
    facts.paths.iter().filter_map(move |path| path.strip_prefix(root)?.strip_prefix("::"))
}

#[test]
fn imports_of_the_engine_go_one_way() {
    let mut wrong = vec![];
    for facts in sources("engine/src/") {
        let name = &facts.source.name;
        let folder = facts.source.folder().expect("below src");
        if folder == "lib" || name.ends_with("/tests.rs") {
            continue;
        }
        for path in below(facts, "crate") {
            match may_import(folder, path) {
                Some(true) => {}
                Some(false) => {
                    wrong.push(format!("{name}: {folder} must not import crate::{path}"))
                }
                None => wrong.push(format!("{name}: '{folder}' is not in the table of imports")),
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_engine_knows_neither_page_nor_browser() {
    for facts in sources("engine/src/") {
        for stranger in ["yew", "web_sys", "js_sys", "wasm_bindgen", "web"] {
            let paths: Vec<&str> = below(facts, stranger).collect();
            assert!(paths.is_empty(), "{} imports {stranger}: {paths:?}", facts.source.name);
        }
    }
}

#[test]
fn each_part_of_the_page_keeps_to_its_side() {
    let mut wrong = vec![];
    for facts in sources("web/src/") {
        for (folder, strangers) in PAGE {
            if facts.source.folder() != Some(folder) {
                continue;
            }
            for stranger in *strangers {
                if below(facts, stranger).next().is_some() {
                    wrong.push(format!(
                        "{}: {folder} must not import {stranger}",
                        facts.source.name
                    ));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_reader_of_paths_sees_what_it_must() {
    let text = "use crate::{base::{self, Bytes, Index}, raft::message::Entry as E, bolt::*};\n\
        // crate::sim\nfn f() { let s = \"crate::server\"; crate::wal::open(r#\"crate::mvcc \"#);\n\
        println!(\"{}\", crate::snap::name(super::super::lease::X, super::near::Y)); }\n\
        #[cfg(test)] mod tests { use crate::script::Command; }\n\
        mod inner { use super::super::super::check; use super::super::side; }\n";
    let facts = Facts::of(Source { name: "engine/src/raft/log.rs".into(), text: text.into() });
    let expected = [
        "base",
        "base::Bytes",
        "base::Index",
        "bolt::*",
        "check",
        "lease::X",
        "raft::message",
        "snap::name",
        "wal::open",
    ];
    assert_eq!(below(&facts, "crate").collect::<Vec<_>>(), expected);

    assert_eq!(may_import("wal", "raft::message"), Some(true));
    assert_eq!(may_import("wal", "raft::log"), Some(false));
    assert_eq!(may_import("timeline", "mvcc::Store"), Some(true));
    assert_eq!(may_import("timeline", "insight::path"), Some(false));
    assert_eq!(may_import("script", "insight::path"), Some(true));
    assert_eq!(may_import("bolt", "bolt::page"), Some(true));
    assert_eq!(may_import("cellar", "base"), None);
}
