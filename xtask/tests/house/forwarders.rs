//! Checks that nothing in the workspace uses the engine's old paths and names, which are only there for other people's programs.
//!
//! The compiler warns about a deprecated item, so that warning must stay on. It doesn't warn about a path that only passes
//! through a forwarder, so the paths are compared here.

use crate::source::{ALL, Facts, Source, root, sources};
use proc_macro2::{TokenStream, TokenTree};
use std::{collections::BTreeSet, fs};
use syn::{Attribute, Item, Meta, UseTree, spanned::Spanned, visit::Visit};

const RELEASED: &str = "engine/src/released.rs";

/// Collects the lines of attributes that turn the warning off.
#[derive(Default)]
pub struct Allowances {
    lines: Vec<usize>,
}

impl Allowances {
    pub fn of(syntax: &syn::File) -> Vec<usize> {
        let mut allowances = Allowances::default();
        allowances.visit_file(syntax);
        allowances.lines
    }
}

impl Visit<'_> for Allowances {
    fn visit_attribute(&mut self, attribute: &Attribute) {
        let Meta::List(list) = &attribute.meta else { return };
        let mut words = identifiers(list.tokens.clone());
        words.extend(list.path.get_ident().map(ToString::to_string));
        let has = |wanted: [&str; 2]| words.iter().any(|word| wanted.contains(&word.as_str()));
        if has(["allow", "expect"]) && has(["deprecated", "warnings"]) {
            self.lines.push(attribute.span().start().line);
        }
    }
}

fn identifiers(tokens: TokenStream) -> Vec<String> {
    let inside = |token| match token {
        TokenTree::Ident(name) => vec![name.to_string()],
        TokenTree::Group(group) => identifiers(group.stream()),
        TokenTree::Punct(_) | TokenTree::Literal(_) => vec![],
    };
    tokens.into_iter().flat_map(inside).collect()
}

/// Returns the old paths: `raft` for a module in `forward!`, and `sim::packet` for a name that `below_sim` exports.
fn old_paths(released: &str) -> BTreeSet<String> {
    let mut paths = BTreeSet::new();
    for item in syn::parse_file(released).expect("it is Rust").items {
        if let Item::Macro(call) = &item
            && call.mac.path.is_ident("forward")
        {
            let tokens: Vec<String> =
                call.mac.tokens.clone().into_iter().map(|token| token.to_string()).collect();
            paths.extend(tokens.windows(2).filter(|it| it[0] == "mod").map(|it| it[1].clone()));
        } else if let Item::Mod(module) = &item
            && let Some(parent) = module.ident.to_string().strip_prefix("below_")
        {
            for item in module.content.iter().flat_map(|(_, items)| items) {
                let Item::Use(export) = item else { continue };
                paths.extend(names(&export.tree).iter().map(|name| format!("{parent}::{name}")));
            }
        }
    }
    paths
}

/// Returns the names that a `use` declares.
fn names(tree: &UseTree) -> Vec<String> {
    match tree {
        UseTree::Path(path) => names(&path.tree),
        UseTree::Name(name) => vec![name.ident.to_string()],
        UseTree::Rename(name) => vec![name.rename.to_string()],
        UseTree::Group(group) => group.items.iter().flat_map(names).collect(),
        UseTree::Glob(_) => vec![],
    }
}

/// Returns the paths of a file that begin with an old one.
fn old_paths_in<'a>(facts: &'a Facts, old: &BTreeSet<String>) -> Vec<&'a str> {
    let engine = if facts.source.name.starts_with("engine/src/") { "crate::" } else { "engine::" };
    let is_old = |path: &&str| {
        let below_root = path.strip_prefix(engine);
        let mut segments = below_root.unwrap_or(path).split("::");
        let (first, second) = (segments.next().unwrap_or(""), segments.next().unwrap_or(""));
        // without a root, `raft::Message` may be today's module after a `use`, but `sim::packet` is old in any case
        (below_root.is_some() && old.contains(first)) || old.contains(&format!("{first}::{second}"))
    };
    facts.paths.union(&facts.test_paths).map(String::as_str).filter(is_old).collect()
}

#[test]
fn nothing_uses_an_old_path_of_the_engine() {
    let old = old_paths(&sources(RELEASED)[0].source.text);
    for known in ["raft", "base::json", "sim::packet"] {
        assert!(old.contains(known), "{known} wasn't found in {RELEASED}: {old:?}");
    }
    let mut wrong = vec![];
    for facts in ALL.iter().filter(|facts| facts.source.name != RELEASED) {
        for path in old_paths_in(facts, &old) {
            wrong.push(format!("{}: {path} is an old path, see {RELEASED}", facts.source.name));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn nothing_turns_off_the_warning_about_deprecated_items() {
    let mut wrong = vec![];
    let mut manifests = BTreeSet::from(["Cargo.toml".to_string(), ".cargo/config.toml".into()]);
    for Facts { source, allowances, .. } in ALL.iter() {
        manifests.extend(
            source.name.split_once("/src/").map(|(krate, _)| format!("{krate}/Cargo.toml")),
        );
        if source.name != RELEASED {
            wrong.extend(allowances.iter().map(|line| format!("{}:{line}", source.name)));
        }
    }
    wrong.extend(manifests.into_iter().filter(|name| {
        let text = fs::read_to_string(root().join(name)).expect("a manifest is text");
        text.lines().any(|line| !line.starts_with('#') && line.contains("deprecated"))
    }));
    assert!(wrong.is_empty(), "`deprecated` is allowed in:\n{}", wrong.join("\n"));
}

#[test]
fn planted_old_paths_and_allowances_are_found() {
    let old = old_paths(
        "forward! { mod raft { pub use crate::etcd::raft::*; } }
         mod below_sim { pub use crate::sim::network::{packet, error as loss}; }",
    );
    let text = "use engine::{etcd::raft, raft::Old, sim::{self, network::packet}};
        fn f(_: raft::New, _: crate::raft::Own, _: sim::loss::Old) {}
        #[cfg(test)] mod tests { use engine::sim::packet::Old; }
        #[allow(unused, deprecated)] fn g() {}
        #[cfg_attr(test, expect(deprecated))] fn h() {}
        #[allow(unused, reason = \"deprecated\")] #[deprecated(note = \"allow\")] fn i() {}";
    let facts = Facts::of(Source { name: "web/src/a.rs".into(), text: text.into() });
    let found = ["engine::raft::Old", "engine::sim::packet::Old", "sim::loss::Old"];
    assert_eq!(old_paths_in(&facts, &old), found);
    assert_eq!(facts.allowances, [4, 5]);
}
