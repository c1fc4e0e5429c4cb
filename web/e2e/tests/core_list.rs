//! Checks `core.txt`. The test runner would accept a name that no test has, and run nothing for it.

use std::{env, process::Command};

#[test]
fn each_line_of_the_core_names_one_test() -> std::io::Result<()> {
    let listing = Command::new(env::current_exe()?).args(["--list", "--ignored"]).output()?;
    let listing = String::from_utf8_lossy(&listing.stdout);
    let tests = Vec::from_iter(listing.lines().filter_map(|line| line.strip_suffix(": test")));

    let lines = include_str!("core.txt").lines();
    let names = Vec::from_iter(lines.filter(|line| !line.is_empty() && !line.starts_with('#')));
    for name in &names {
        let chosen = Vec::from_iter(tests.iter().filter(|test| test.contains(name)));
        assert_eq!(chosen, [name], "correct this line of web/e2e/tests/core.txt");
    }

    // a new file of tests gets a place in the core, or a reason why it has none
    for (file, _) in tests.iter().filter_map(|test| test.rsplit_once("::")) {
        let is_named = include_str!("core.txt").contains(&format!("{file}::"));
        assert!(is_named, "web/e2e/tests/core.txt says nothing about {file}::");
    }
    Ok(())
}
