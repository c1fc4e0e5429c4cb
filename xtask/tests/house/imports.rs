//! Checks which part imports which. A part is a folder with a line in [`IMPORTS`], without the folders below it that have their own.
//!
//! ```text
//! lab    lesson → script → insight
//! sim    timeline → check → sim
//! etcd   clientv3 → { etcdctl, transport } → server → { lease, mvcc, snap, wal, raft }
//!        lease, mvcc → backend → bolt;  wal, snap → raft::message
//!        data_dir → lease, mvcc, backend, bolt, wal, snap; raft's and the server's entries; a trial start
//! base
//! ```

use crate::source::{Facts, Source, attributes, is_test, sources};
use proc_macro2::{TokenStream, TokenTree};
use std::collections::BTreeSet;
use syn::{Item, UseTree, visit::Visit};

/// The engine's parts, each with the parts and items that it may import. A new folder needs a line here.
const IMPORTS: &[(&str, &[&str])] = &[
    ("base", &[]),
    ("etcd::raft", &["base"]),
    ("sim::history", &["base"]),
    ("etcd::bolt", &["base"]),
    ("etcd::backend", &["base", "etcd::bolt"]),
    ("etcd::wal", &["base", "etcd::raft::message"]),
    ("etcd::snap", &["base", "etcd::raft::message"]),
    ("etcd::mvcc", &["base", "etcd::backend"]),
    ("etcd::lease", &["base", "etcd::backend"]),
    (
        "etcd::data_dir",
        &[
            "base",
            "etcd::wal",
            "etcd::snap",
            "etcd::backend",
            "etcd::bolt",
            "etcd::mvcc",
            "etcd::lease",
            "etcd::raft::message",
            "etcd::raft::ConfChangeType",
            "etcd::server::AuthStore",
            "etcd::server::ClusterVersion",
            "etcd::server::EntryData",
            "etcd::server::newest_snapshot",
            "etcd::server::Request",
            "etcd::server::RequestOp",
            "etcd::server::ClusterChange",
            "etcd::server::ClusterRequest",
            "etcd::server::Fatal",
            "etcd::server::Refusal",
            "etcd::server::try_files",
            "etcd::server::v2_store_with_version",
        ],
    ),
    (
        "etcd::server",
        &[
            "base",
            "etcd::raft",
            "etcd::wal",
            "etcd::snap",
            "etcd::backend",
            "etcd::mvcc",
            "etcd::lease",
        ],
    ),
    ("etcd::etcdctl", &["etcd::server", BELOW_SERVER]),
    ("etcd::transport", &["etcd::etcdctl::Via", "etcd::server", BELOW_SERVER]),
    ("etcd::clientv3", &["etcd::etcdctl", "etcd::transport", "etcd::server", BELOW_SERVER]),
    ("sim", &["etcd::clientv3", "etcd::transport", "etcd::etcdctl", "etcd::server", BELOW_SERVER]),
    ("sim::check", &["sim", "etcd::etcdctl", "etcd::server", BELOW_SERVER]),
    (
        "sim::timeline",
        &["sim::history", "sim::check", "sim", "etcd::etcdctl", "etcd::server", BELOW_SERVER],
    ),
    (
        "lab::insight",
        &["sim::timeline", "sim::check", "sim", "etcd::etcdctl", "etcd::server", BELOW_SERVER],
    ),
    (
        "lab::script",
        &[
            "etcd::data_dir",
            "etcd::clientv3",
            "sim::history",
            "lab::insight",
            "sim::timeline",
            "sim::check",
            "sim",
            "etcd::etcdctl",
            "etcd::server",
            BELOW_SERVER,
        ],
    ),
    ("lab::incident", &["base", "lab::insight", "etcd::etcdctl"]),
    (
        "lab::lesson",
        &["lab::script", "lab::insight", "sim::timeline", "sim", "etcd::etcdctl", BELOW_SERVER],
    ),
];

/// Stands for everything that the server may import.
const BELOW_SERVER: &str = "what the server imports";

/// The page's folders from the bottom up. Each may only import earlier ones. A folder without a line is a part of its parent.
const PAGE_LAYERS: &[&str] = &[
    "stable_sort",
    "state::ui",
    "state::lab",
    "state::story",
    "state::demo",
    "state::lesson",
    "state::guide",
    "state::address",
    "state::storage",
    "state::learn",
    "state::article",
    "state::files",
    "state::msg",
    "state::stage",
    "state::input",
    "state::persistence",
    "state::navigator",
    "state::editor",
    "state::reader",
    "state::router",
    "state",
    "explain",
    "present",
    "text",
    "browser",
    "ui",
    "views::pictures::content",
    "views::pictures::details",
    "views::pictures::player",
    "views::pictures::spotlight",
    "views::pictures::pace",
    "views::pictures::menus",
    "views::pictures::legend",
    "views::pictures::inside",
    "views::pictures::lanes",
    "views::pictures::programs",
    "views::pictures::modules",
    "views::pictures::stage",
    "views::timeline",
    "views::terminal",
    "views::tools",
    "views::figure",
    "views::story",
    "views::lesson",
    "views::learn",
    "views::files",
    "views::export",
    "views::page",
    "app",
    "bin",
];

fn page_layer_of(path: &str) -> Option<usize> {
    PAGE_LAYERS.iter().position(|layer| is_within(path, layer))
}

/// Returns the paths that a file of the page imports from later layers.
fn upward_imports(facts: &Facts) -> Vec<&str> {
    let name = &facts.source.name;
    let module = facts.source.module().join("::");
    let own = page_layer_of(&module).unwrap_or_else(|| panic!("{name} isn't in any layer"));
    // `use crate::views;` would hide where its later paths lead
    below(facts, "crate")
        .filter(|path| {
            ["views", "views::pictures"].contains(path) || page_layer_of(path) > Some(own)
        })
        .collect()
}

fn is_within(path: &str, module: &str) -> bool {
    path.strip_prefix(module).is_some_and(|rest| rest.is_empty() || rest.starts_with("::"))
}

fn part_of(path: &str) -> Option<&'static str> {
    let parts = IMPORTS.iter().map(|(part, _)| *part);
    parts.filter(|part| is_within(path, part)).max_by_key(|part| part.len())
}

fn may_import(part: &str, path: &str) -> bool {
    let row = IMPORTS.iter().find(|(name, _)| *name == part);
    let is_named = |name: &&str| match *name {
        BELOW_SERVER => part_of(path) != Some("etcd::server") && may_import("etcd::server", path),
        name if part_of(name) == Some(name) => part_of(path) == Some(name),
        item => is_within(path, item),
    };
    is_named(&part) || row.is_some_and(|(_, may)| may.iter().any(is_named))
}

/// Collects every path of a file, with `super` resolved: `use crate::{a::{b, c}, d}` gives `crate::a::b`, `crate::a::c`
/// and `crate::d`. Test code is skipped.
pub struct Paths {
    /// The modules from the root to here.
    module: Vec<String>,
    found: BTreeSet<String>,
}

impl Paths {
    pub fn of(source: &Source, syntax: &syn::File) -> BTreeSet<String> {
        let mut paths = Paths { module: source.module(), found: BTreeSet::new() };
        paths.visit_file(syntax);
        paths.found
    }

    fn add(&mut self, segments: &[String]) {
        let supers = segments.iter().take_while(|s| *s == "super").count();
        let mut path = vec![];
        if supers > 0 {
            path.push("crate".to_string());
            path.extend_from_slice(&self.module[..self.module.len().saturating_sub(supers)]);
        }
        path.extend_from_slice(&segments[supers..]);
        if path.len() > 1 {
            self.found.insert(path.join("::"));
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
        let depth = self.module.len();
        if let Item::Mod(module) = item {
            self.module.push(module.ident.to_string());
        }
        syn::visit::visit_item(self, item);
        self.module.truncate(depth);
    }

    fn visit_item_use(&mut self, item: &'a syn::ItemUse) {
        self.tree(&[], &item.tree);
    }

    // `pub(super)` imports nothing
    fn visit_visibility(&mut self, _: &'a syn::Visibility) {}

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
        let module = facts.source.module().join("::");
        let has_no_code = ["", "etcd", "lab"].contains(&module.as_str());
        if has_no_code || name.ends_with("/tests.rs") || name.contains("/tests/") {
            continue;
        }
        let part =
            part_of(&module).unwrap_or_else(|| panic!("{name} isn't in the table of imports"));
        for path in below(facts, "crate") {
            if !may_import(part, path) {
                wrong.push(format!("{name}: {part} must not import crate::{path}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn imports_of_the_page_go_one_way() {
    let mut wrong = vec![];
    for facts in ["web/model/src/", "web/src/"].into_iter().flat_map(sources) {
        let name = facts.source.name.as_str();
        let has_no_code = name.ends_with("/lib.rs")
            || ["web/src/views/mod.rs", "web/src/views/pictures/mod.rs"].contains(&name);
        if !has_no_code {
            wrong.extend(
                upward_imports(facts)
                    .iter()
                    .map(|path| format!("{name} must not import crate::{path}")),
            );
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn an_import_from_a_later_layer_of_the_page_is_found() {
    let text =
        "use crate::{state::{State, ui::UiState}, text::Words}; use super::{Lab, super::guide};";
    let facts =
        Facts::of(Source { name: "web/model/src/state/lab/start.rs".into(), text: text.into() });
    assert_eq!(upward_imports(&facts), ["state::State", "state::guide", "text::Words"]);
}

#[test]
fn views_do_not_know_who_is_in_charge() {
    for facts in sources("web/src/") {
        let Source { name, text } = &facts.source;
        let has_import = facts.paths.iter().any(|path| path.contains("state::guide"));
        let reads_field = text.split(".guide").skip(1).any(|rest| !rest.starts_with(['_', 'd']));
        assert!(!has_import && !reads_field, "{name} must ask `Stage::mode`, and not the guide");
    }
}

/// The views of lessons, challenges, demos and slides. Play gets decisions from `PageMode`.
const SESSION_READERS: [&str; 3] =
    ["web/src/views/lesson/", "web/src/views/export/", "web/src/app/notes.rs"];

#[test]
fn only_the_views_of_lessons_and_slides_read_a_lessons_session() {
    // a view could also get one without naming its type
    let ways = ["LessonSession", "lesson_session(", "file_session(", "source.lesson"];
    for facts in sources("web/src/") {
        let Source { name, text } = &facts.source;
        let is_allowed = SESSION_READERS.iter().any(|allowed| name.starts_with(allowed));
        let way = ways.iter().find(|way| text.contains(**way));
        assert!(is_allowed || way.is_none(), "{name} has {way:?}: add a decision to `PageMode`");
    }
}

/// The files of the page that may look into a trace. Pictures and headlines read steps and state, so
/// each fact is worked out once. This list only shrinks.
const TRACE_READERS: [&str; 7] = [
    // the rule behind each decision, for the Why panel
    "explain/mod.rs",
    "explain/raft.rs",
    "explain/server/mod.rs",
    "explain/storage.rs",
    "explain/world.rs",
    "present/tools/why.rs",
    // a recording has no bodies, so only its receiver's decisions tell what a message said
    "web/figures/src/read/lanes/message.rs",
];

#[test]
fn only_a_few_files_of_the_page_look_into_a_trace() {
    let mut readers = Vec::new();
    for Facts { source: Source { name, text }, .. } in
        ["web/src/", "web/model/src/", "web/figures/src/"].into_iter().flat_map(sources)
    {
        // without one of these names, code can neither get a trace nor take it apart
        let product = text.lines().take_while(|line| *line != "#[cfg(test)]");
        let code = product.filter(|line| !line.trim_start().starts_with("//"));
        let outside_strings = code.flat_map(|line| line.split('"').step_by(2));
        let mut names = outside_strings
            .flat_map(|it| it.split(|sign: char| !sign.is_alphanumeric() && sign != '_'));
        if !name.contains("/text/en/")
            && names.any(|it| ["Trace", "trace", "traces", "What"].contains(&it))
        {
            readers.push(name.trim_start_matches("web/model/src/"));
        }
    }

    readers.retain(|name| !TRACE_READERS.contains(name));
    assert!(readers.is_empty(), "{readers:?} must read steps, or ask `account::decisions`");
}

#[test]
fn widgets_do_not_import_the_engine() {
    for facts in sources("web/src/ui/") {
        let paths: Vec<&str> = below(facts, "engine").collect();
        assert!(paths.is_empty(), "{} imports {paths:?}", facts.source.name);
    }
}

#[test]
fn the_reader_of_paths_sees_what_it_must() {
    let text = "use crate::{base::{self, Bytes, Index}, raft::message::Entry as E, bolt::*};\n\
        // crate::sim\nfn f() { let s = \"crate::server\"; crate::wal::open(r#\"crate::mvcc \"#);\n\
        println!(\"{}\", crate::snap::name(super::super::lease::X, super::near::Y)); }\n\
        #[cfg(test)] mod tests { use crate::script::Command; }\n\
        mod inner { use super::super::super::check; use super::super::side; }\n";
    let facts =
        Facts::of(Source { name: "engine/src/etcd/raft/log/mod.rs".into(), text: text.into() });
    let expected = [
        "base",
        "base::Bytes",
        "base::Index",
        "bolt::*",
        "etcd::check",
        "etcd::lease::X",
        "etcd::raft::near::Y",
        "etcd::raft::side",
        "raft::message::Entry",
        "snap::name",
        "wal::open",
    ];
    assert_eq!(below(&facts, "crate").collect::<Vec<_>>(), expected);

    assert!(may_import("etcd::wal", "etcd::raft::message::Entry"));
    assert!(!may_import("etcd::wal", "etcd::raft::log"));
    assert!(may_import("sim::timeline", "etcd::mvcc::Store"));
    assert!(!may_import("sim::timeline", "lab::insight::path"));
    assert!(!may_import("sim", "sim::check::Checks"));
    assert!(may_import("lab::script", "lab::insight::path"));
    assert!(!may_import("lab::lesson", "etcd::server::Request"));
    assert!(may_import("etcd::bolt", "etcd::bolt::page"));
    assert_eq!(part_of("etcd::cellar"), None);
}
