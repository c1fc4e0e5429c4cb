//! The sources of the workspace, with everything that the rules need to know about each.

use crate::{catch_alls::CatchAlls, imports::Paths};
use proc_macro2::{LineColumn, TokenStream};
use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
    sync::LazyLock,
    thread,
};
use syn::{Attribute, Expr, ItemMod, Macro, Token, parse::Parser, punctuated::Punctuated};

pub struct Source {
    /// The path from the root of the workspace, with `/` on every system.
    pub name: String,
    pub text: String,
}

/// A source and the facts from its syntax. Reading the syntax is slow, so it's done once for all rules.
pub struct Facts {
    pub source: Source,
    pub paths: BTreeSet<String>,
    /// Lines with a catch-all arm for an enum.
    pub catch_alls: Vec<usize>,
}

impl Facts {
    pub fn of(source: Source) -> Facts {
        let syntax = syn::parse_file(&source.text).unwrap_or_else(|e| {
            let LineColumn { line, column } = e.span().start();
            panic!("{}:{line}:{column}: {e}", source.name)
        });
        Facts { paths: Paths::of(&source, &syntax), catch_alls: CatchAlls::of(&syntax), source }
    }
}

/// Every source of the workspace.
pub static ALL: LazyLock<Vec<Facts>> = LazyLock::new(|| {
    let folders = ["engine", "web", "cluster", "xtask"];
    let mut sources: Vec<Source> = folders.iter().flat_map(|folder| read(folder)).collect();
    let second = sources.split_off(sources.len() / 2);
    let facts = |sources: Vec<Source>| sources.into_iter().map(Facts::of).collect::<Vec<_>>();
    let other = thread::spawn(move || facts(second));
    let mut all = facts(sources);
    all.extend(other.join().expect("every source is Rust"));
    all
});

/// Returns the sources whose names begin with `start`.
pub fn sources(start: &str) -> Vec<&'static Facts> {
    let found: Vec<&Facts> = ALL.iter().filter(|f| f.source.name.starts_with(start)).collect();
    assert!(!found.is_empty(), "no source in {start}");
    found
}

impl Source {
    /// Returns the modules from the crate's root to this file: `raft` for `raft/mod.rs`, `raft` and `log` for `raft/log.rs`.
    pub fn module(&self) -> Vec<String> {
        let parts = self.modules().trim_end_matches(".rs").split('/');
        parts.filter(|part| !["lib", "main", "mod"].contains(part)).map(String::from).collect()
    }

    fn modules(&self) -> &str {
        self.name.split_once("/src/").map_or("", |(_, inner)| inner)
    }
}

pub fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

fn read(folder: &str) -> Vec<Source> {
    let mut found = vec![];
    let mut open = vec![root().join(folder)];
    while let Some(dir) = open.pop() {
        for entry in fs::read_dir(&dir).into_iter().flatten().flatten() {
            let path = entry.path();
            if path.is_dir() {
                if !["target", "node_modules"].iter().any(|skip| path.ends_with(skip)) {
                    open.push(path);
                }
            } else if path.extension().is_some_and(|e| e == "rs") {
                let text = fs::read_to_string(&path).expect("a source file is text");
                let name = path.strip_prefix(root()).expect("below the root");
                let name = name.to_string_lossy().replace('\\', "/");
                found.push(Source { name, text });
            }
        }
    }
    found.sort_by(|a, b| a.name.cmp(&b.name));
    found
}

/// Returns true for test code, which may import anything.
pub fn is_test(attributes: &[Attribute]) -> bool {
    attributes.iter().any(|a| {
        a.path().is_ident("cfg")
            && a.parse_args::<syn::Path>().is_ok_and(|condition| condition.is_ident("test"))
    })
}

/// Returns the attributes of an item, if this kind of item can have any.
pub fn attributes(item: &syn::Item) -> &[Attribute] {
    match item {
        syn::Item::Fn(i) => &i.attrs,
        syn::Item::Impl(i) => &i.attrs,
        syn::Item::Mod(ItemMod { attrs, .. }) => attrs,
        syn::Item::Use(i) => &i.attrs,
        syn::Item::Const(i) => &i.attrs,
        syn::Item::Static(i) => &i.attrs,
        syn::Item::Struct(i) => &i.attrs,
        syn::Item::Enum(i) => &i.attrs,
        _ => &[],
    }
}

/// Returns the arguments of a macro, if they're a list of expressions (`format!`, `vec!`, `assert!`).
pub fn arguments(call: &Macro) -> Vec<Expr> {
    let list = Punctuated::<Expr, Token![,]>::parse_terminated;
    let tokens: TokenStream = call.tokens.clone();
    list.parse2(tokens).map(|list| list.into_iter().collect()).unwrap_or_default()
}
