//! The lessons on Kubernetes send the transactions that a real API server sent. `kubernetes.txt` is
//! our recording of one.

use super::lessons::lessons;
use engine::{
    base::quote::lossy,
    etcd::server::{Operand, Request, RequestOp, TxnRequest},
    lab::{
        lesson::Step,
        script::{self, Command},
    },
};
use std::collections::BTreeSet;

const FILES: [&str; 4] = ["31-kubectl-apply", "32-etcd-is-down", "a-pod", "no-majority"];
const POD: &str = "/registry/pods/default/web";
/// `Compare::result` and `Compare::target`.
const EQUAL: i32 = 0;
const MOD: i32 = 2;

/// Returns a recorded line without its revision, unless that's 0, and without the size of its value.
fn recorded_form(line: &str) -> String {
    let words = line.split(' ').filter(|word| !word.starts_with("value_size:"));
    let words = words.map(|word| {
        let is_later = word.starts_with("mod_revision:") && word != "mod_revision:0>";
        if is_later { "mod_revision:N>" } else { word }
    });
    Vec::from_iter(words).join(" ")
}

/// Prints a transaction in the same form. The lessons' second Pod is treated like the first.
fn form(txn: &TxnRequest) -> String {
    let key = |key: &[u8]| format!("key:{:?}", lossy(key).replace("default/db", "default/web"));
    let [compare] = &txn.compare[..] else { panic!("one comparison: {txn:?}") };
    assert_eq!((compare.result, compare.target, compare.range_end.len()), (EQUAL, MOD, 0));
    let Some(Operand::ModRevision(revision)) = compare.operand else { panic!("{compare:?}") };

    let operation = |operation: &RequestOp| {
        if let RequestOp::Put(put) = operation {
            assert_eq!(put.key, compare.key);
            format!("request_put:<{} >", key(&put.key))
        } else if let RequestOp::Range(range) = operation {
            assert_eq!((&range.key, range.range_end.len()), (&compare.key, 0));
            format!("request_range:{{{}}}", key(&range.key))
        } else {
            panic!("{operation:?}")
        }
    };
    format!(
        "Txn compare:<target:MOD {} mod_revision:{}> success:<{}> failure:<{}>",
        key(&compare.key),
        if revision == 0 { "0" } else { "N" },
        String::from_iter(txn.success.iter().map(operation)),
        String::from_iter(txn.failure.iter().map(operation)),
    )
}

/// Returns the transactions of a step's commands, its question and its solution.
fn transactions(step: &Step) -> Vec<TxnRequest> {
    let then = step.predict.iter().flat_map(|question| &question.then);
    let solution = step.goal.iter().flat_map(|goal| &goal.solution);
    let requests = step.lab.iter().chain(then).chain(solution).filter_map(|line| {
        let command = script::parse(line).expect("a lesson's line parses")?;
        if let Command::Call { call, .. } = &command {
            Some(call.request.clone())
        } else if let Command::Act(action) = &command {
            action.request().cloned()
        } else {
            None
        }
    });
    requests.filter_map(|it| if let Request::Txn(txn) = it { Some(txn) } else { None }).collect()
}

#[test]
fn each_transaction_of_the_lessons_is_one_that_an_api_server_sent() {
    let lines = include_str!("kubernetes.txt").lines().map(str::trim);
    let lines = lines.filter(|line| line.starts_with("Txn ") && line.contains(POD));
    let recorded = BTreeSet::from_iter(lines.map(recorded_form));

    let mut sent = Vec::new();
    for (_, lesson) in lessons().iter().filter(|((_, name), _)| FILES.contains(&name.as_str())) {
        sent.extend(lesson.steps.iter().flat_map(transactions).map(|txn| form(&txn)));
    }
    for form in &sent {
        assert!(recorded.contains(form), "{form} isn't among {recorded:#?}");
    }
    // both languages, and both a create and an update
    assert_eq!((sent.len(), BTreeSet::from_iter(&sent).len()), (2 * 22, 2));
}
