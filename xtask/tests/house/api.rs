//! Checks that released fields and signatures keep their types, which cargo-semver-checks doesn't compare.

use std::{collections::BTreeSet, env};

/// Returns a line for each public item, from the file of rustdoc that a variable names.
fn items(variable: &str) -> BTreeSet<String> {
    let file = env::var_os(variable).expect("`cargo xtask api` names the file");
    let api = public_api::Builder::from_rustdoc_json(file)
        .omit_blanket_impls(true)
        .omit_auto_trait_impls(true)
        .build();
    let lines =
        api.expect("public-api knows this rustdoc").into_items().map(|item| item.to_string());
    // no program can see how methods are grouped, a private field, or how `derive` names a hasher
    lines
        .filter(|line| !line.starts_with("impl") || line.contains(" for "))
        .map(|line| line.replace("(_)", "").replace("__H", "H"))
        .collect()
}

#[test]
#[ignore = "needs the released sources: cargo xtask api"]
fn released_items_keep_their_types() {
    let released = items("API_RELEASED");
    let today = items("API_TODAY");
    assert!(released.contains("pub engine::sim::Scenario::seed: u64"), "fields aren't listed");
    let changed: Vec<_> = released.difference(&today).collect();
    assert!(changed.is_empty(), "changed or gone: {changed:#?}");
}
