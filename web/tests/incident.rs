//! The view of the visitor's own logs, as HTML.

use crate::{
    render::{has, preview, render},
    support::{
        cluster::{led, run},
        words::EN,
    },
};
use engine::{
    base::MachineId,
    lab::{incident::kind::rules, script::run_line},
    sim::Scenario,
};
use model::{explain::rule::Rule, state::files::IncidentState, text::Words};
use std::rc::Rc;
use web::views::files::{Opened, found};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
struct Props {
    opened: Rc<Opened>,
}

#[component]
fn Files(props: &Props) -> Html {
    html! { <div class="files">{ found(Words::EN, &props.opened, &Callback::noop()) }</div> }
}

fn html(opened: &Opened) -> String {
    render::<Files>(Props { opened: Rc::new(opened.clone()) })
}

/// Opens the logs of a cluster whose leader was killed, and with `has_disks` its data directories instead.
fn killed(has_disks: bool) -> (Opened, MachineId) {
    let (mut timeline, leader) = led(Scenario::new(3, 7));
    run(&mut timeline, &format!("run 3s\ncrash {leader}\nrun 5s"));
    let mut files = Vec::new();
    for id in MachineId::first(3) {
        if has_disks {
            let disk = timeline.world().machine(id).expect("a machine").data_dir();
            files.extend(disk.into_iter().map(|(path, bytes)| (format!("{id}/{path}"), bytes)));
        } else {
            let log = run_line(&mut timeline, &format!("journal {id} --json --last=all")).text;
            files.push((format!("{id}.log"), log.as_bytes().to_vec()));
        }
    }
    (Opened::from_files(Words::EN, files), leader)
}

fn ui(opened: &mut Opened) -> &mut IncidentState {
    let Opened::Found { logs: Some((_, ui)), .. } = opened else { panic!("no logs") };
    ui
}

#[test]
fn every_rule_of_a_log_line_exists() {
    let missing = rules().filter(|name| Words::EN.rule(Rule::Of(name)).title.is_empty());
    assert_eq!(missing.collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn logs_show_the_cause_then_the_lanes_then_the_journal() {
    let (opened, leader) = killed(false);
    let html = html(&opened);
    preview("own-logs", &html);
    let cause = format!("The process of {leader} ended");
    let parts = [&cause, "unexpected EOF", "band leader t2", "clocks differ", "journal-tools"];
    has(&html, &parts);
    assert!(parts.map(|part| html.find(part)).is_sorted());
    has(&html, &["band crashed", "band leader t3", "class=\"warning-dot\""]);
}

#[test]
fn the_journal_is_filtered_and_a_line_shows_its_rule() {
    let (mut opened, _) = killed(false);
    let rule = Words::EN.rule(Rule::Of("PeerInactive")).rule;
    assert!(!html(&opened).contains(rule));
    ui(&mut opened).is_explained = true;
    has(&html(&opened), &[rule]);
    (ui(&mut opened).text, ui(&mut opened).from) = ("BECAME LEADER".into(), 0);
    let filtered = html(&opened);
    let (_, journal) = filtered.split_once("class=\"merged\"").expect("a journal");
    assert_eq!(journal.matches("<li>").count(), 2);
    ui(&mut opened).text = "no such words".into();
    has(&html(&opened), &[EN.files.no_line]);
}

#[test]
fn several_data_directories_begin_with_the_one_to_restore_from() {
    let (opened, leader) = killed(true);
    let html = html(&opened);
    preview("data-directories", &html);
    let parts = ["Restore from n", EN.files.starts, EN.files.what_now, "Authentication is off"];
    has(&html, &parts);
    assert!(parts.map(|part| html.find(part)).is_sorted());
    assert!(
        opened.text().starts_with("Restore from n")
            && !html.contains(&format!("Restore from {leader}"))
    );
}

#[test]
fn a_log_only_loses_its_bad_bytes_and_says_so() {
    let line =
        r#"{"level":"warn","ts":"2026-01-01T00:00:00.000Z","caller":"a.go:1","msg":"/宠物/"}"#;
    let clean = format!("{line}\n").into_bytes();
    for (bytes, says_so) in [(clean.clone(), false), ([&clean[..], b"it\x92s\n"].concat(), true)] {
        let page = html(&Opened::from_files(Words::EN, vec![("n1.log".into(), bytes)]));
        assert!(page.contains("/宠物/"));
        assert_eq!(page.contains(&Words::EN.files.bad_bytes("n1.log")), says_so);
    }
}
