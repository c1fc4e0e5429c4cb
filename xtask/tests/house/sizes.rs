//! Checks the size of types and folders. A type with hundreds of methods hides several concepts, and nobody finds a file in a
//! long list.

use crate::source::{ALL, Facts, Source, attributes, is_test};
use std::collections::BTreeMap;
use syn::{ImplItem, Item, ItemImpl, Type, visit::Visit};

const TYPE_METHODS: usize = 100;
/// Twenty Rust files and a `mod.rs`.
const FOLDER_FILES: usize = 21;

/// Folders that are flat lists of files of one kind, each with its own limit.
const FLAT_LISTS: [(&str, usize); 1] = [
    // a file for each group of words, named like its translation
    ("web/src/text/en", 40),
];

/// Counts the functions in the inherent `impl` blocks of each type. Test code is skipped.
#[derive(Default)]
pub struct Methods {
    counts: BTreeMap<String, usize>,
}

impl Methods {
    pub fn of(syntax: &syn::File) -> BTreeMap<String, usize> {
        let mut methods = Methods::default();
        methods.visit_file(syntax);
        methods.counts
    }
}

impl<'a> Visit<'a> for Methods {
    fn visit_item(&mut self, item: &'a Item) {
        if !is_test(attributes(item)) {
            syn::visit::visit_item(self, item);
        }
    }

    fn visit_item_impl(&mut self, block: &'a ItemImpl) {
        if let (None, Type::Path(owner)) = (&block.trait_, &*block.self_ty)
            && let Some(name) = owner.path.segments.last()
        {
            let is_method =
                |item: &&ImplItem| matches!(item, ImplItem::Fn(it) if !is_test(&it.attrs));
            *self.counts.entry(name.ident.to_string()).or_default() +=
                block.items.iter().filter(is_method).count();
        }
    }
}

/// Returns the types with too many methods. Syntax doesn't resolve names, so a crate's types of the same name count as one.
fn large_types<'a>(all: impl IntoIterator<Item = &'a Facts>) -> Vec<String> {
    let mut counts: BTreeMap<(&str, &str), usize> = BTreeMap::new();
    for Facts { source, methods, .. } in all {
        let Some((krate, _)) = source.name.split_once("/src/") else { continue };
        if source.name.contains("/tests/") || source.name.ends_with("tests.rs") {
            continue;
        }
        for (name, count) in methods {
            *counts.entry((krate, name)).or_default() += count;
        }
    }
    counts.retain(|_, count| *count > TYPE_METHODS);
    let describe = |((krate, name), count)| {
        format!("{krate}: {name} has {count} methods, {TYPE_METHODS} at most")
    };
    counts.into_iter().map(describe).collect()
}

/// Returns the folders with too many of these files.
fn large_folders<'a>(files: impl IntoIterator<Item = &'a str>) -> Vec<String> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for (folder, _) in files.into_iter().filter_map(|file| file.rsplit_once('/')) {
        *counts.entry(folder).or_default() += 1;
    }
    let describe = |(folder, count)| {
        let own = FLAT_LISTS.iter().find(|(name, _)| *name == folder);
        let limit = own.map_or(FOLDER_FILES, |(_, limit)| *limit);
        (count > limit).then(|| format!("{folder}: {count} files, {limit} at most"))
    };
    counts.into_iter().filter_map(describe).collect()
}

#[test]
fn no_type_has_too_many_methods() {
    let wrong = large_types(ALL.iter());
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn no_folder_has_too_many_files() {
    let wrong = large_folders(ALL.iter().map(|facts| facts.source.name.as_str()));
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn methods_are_summed_over_files_without_traits_and_tests() {
    let file = |name: &str, text: &str| Facts::of(Source { name: name.into(), text: text.into() });
    let full = format!("impl<T> A<T> {{ {} }}", "fn f(&self) {}".repeat(TYPE_METHODS));
    let one = "impl super::A<u8> { fn g(&self) {} }";
    let mut all = vec![
        file("engine/src/a.rs", &full),
        file("engine/src/b.rs", "impl B for A { fn g() {} } impl A { #[cfg(test)] fn g() {} }"),
        file("engine/src/c.rs", &format!("#[cfg(test)] mod tests {{ {one} }}")),
        file("engine/src/a/tests.rs", one),
        file("web/src/a.rs", one),
    ];
    assert_eq!(large_types(&all), [""; 0]);
    all.push(file("engine/src/d.rs", one));
    assert_eq!(large_types(&all), ["engine: A has 101 methods, 100 at most"]);
}

#[test]
fn a_folder_is_counted_without_its_subfolders() {
    let mut files = vec!["a/b.rs"; FOLDER_FILES];
    files.push("a/c/d.rs");
    assert_eq!(large_folders(files.clone()), [""; 0]);
    files.push("a/e.rs");
    assert_eq!(large_folders(files), ["a: 22 files, 21 at most"]);
}
