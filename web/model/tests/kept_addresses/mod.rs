//! People link to the steps of lessons, so an address has to keep its subject. This folder
//! has a list for each release, which never changes, and `today.tsv` says where all of those
//! addresses lead now. `UPDATE=1` rewrites that file, so a move is seen in its diff.

use crate::support::tab::{LESSONS, Tab, lesson};
use engine::lab::lesson::course::{CHALLENGES, COURSE, EARLIER_TASKS};
use std::{collections::BTreeMap, env, fs};

const FOLDER: &str = "tests/kept_addresses";
const TODAY: &str = "today.tsv";

/// Returns each released address, such as `05-compacted.4`, with its subject in each release.
fn released() -> BTreeMap<(String, usize), BTreeMap<String, String>> {
    let mut addresses: BTreeMap<_, BTreeMap<_, _>> = BTreeMap::new();
    for file in fs::read_dir(FOLDER).expect("the lists").map(|file| file.expect("a list").path()) {
        if file.ends_with(TODAY) || file.extension().is_none_or(|it| it != "tsv") {
            continue;
        }

        let release = file.file_stem().expect("a name").display().to_string();
        for line in fs::read_to_string(&file).expect("a text").lines() {
            let (address, subject) = line.split_once('\t').expect("two columns");
            let (name, number) = address.split_once('.').expect("a step");
            let step = (name.to_string(), number.parse().expect("a number"));
            addresses.entry(step).or_default().insert(release.clone(), subject.to_string());
        }
    }
    addresses
}

/// Returns the title that the open step has on the screen.
fn subject(tab: &Tab) -> String {
    match tab.session().challenge {
        Some(challenge) => lesson(CHALLENGES).steps[challenge].title.clone(),
        None => tab.session().step().title.clone(),
    }
}

#[test]
fn every_released_address_leads_where_the_list_says() {
    let mut today = String::from("address\topens\tsubject\tin releases with another subject\n");
    for ((name, number), subjects) in released() {
        let tab = Tab::open(&format!("lesson={name}.{number}"));
        let subject = subject(&tab);
        today += &format!("{name}.{number}\t{}\t{subject}", tab.session().address());
        for (release, old) in subjects.iter().filter(|(_, old)| **old != subject) {
            today += &format!("\t{release}: {old}");
        }
        today.push('\n');
    }

    let path = format!("{FOLDER}/{TODAY}");
    if env::var_os("UPDATE").is_some() {
        fs::write(&path, &today).expect("the list can be written");
    }
    let listed = fs::read_to_string(&path).expect("the list");
    let changed =
        Vec::from_iter(today.lines().filter(|line| !listed.lines().any(|it| it == *line)));
    assert!(today == listed, "if these moves are meant, run this with UPDATE=1: {changed:#?}");
}

/// Prints the list of this version: `cargo test --test model new_addresses -- --ignored --nocapture`.
#[test]
#[ignore = "makes a new list for kept_addresses/"]
fn new_addresses_are_printed_for_the_kept_folder() {
    let lessons = LESSONS.with(|course| course.lessons.clone());
    for lesson in lessons.iter().filter(|it| ![COURSE, EARLIER_TASKS].contains(&&*it.name)) {
        for (step, number) in lesson.steps.iter().zip(1..) {
            println!("{}.{number}\t{}", lesson.name, step.title);
            for address in &step.old_addresses {
                println!("{address}\t{}", step.title);
            }
        }
    }
}
