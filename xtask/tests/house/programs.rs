//! Each crate has one test program, and a file of tests that isn't declared as one of its modules would never run.

use crate::source::sources;
use std::collections::BTreeMap;

/// The names of files that are test programs themselves.
const PROGRAMS: [&str; 2] = ["main", "wasm"];

#[test]
fn every_file_of_tests_is_declared() {
    let mut wrong = vec![];
    for (krate, more_than) in [
        ("engine", 10),
        ("web/shell", 2),
        ("web/model", 10),
        ("web", 10),
        ("web/e2e", 10),
        ("xtask", 2),
    ] {
        let files: BTreeMap<&str, &str> = sources(&format!("{krate}/tests/"))
            .iter()
            .map(|facts| (facts.source.name.as_str(), facts.source.text.as_str()))
            .collect();
        for file in files.keys() {
            let module = file.trim_end_matches(".rs").trim_end_matches("/mod");
            let (folder, name) = module.rsplit_once('/').expect("it is below tests/");
            let parents = ["/main.rs", "/mod.rs", ".rs"].map(|end| format!("{folder}{end}"));
            let parents = parents.iter().filter_map(|parent| files.get(parent.as_str()));
            let mut lines = parents.flat_map(|text| text.lines());
            let declaration = format!("mod {name};");
            let is_declared = lines.any(|line| line.trim_start_matches("pub ") == declaration);
            if !is_declared && !PROGRAMS.contains(&name) {
                wrong.push(format!("{file}: `{declaration}` is missing in {folder}"));
            }
        }
        assert!(files.len() > more_than, "{krate}: {:?}", files.keys());
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
