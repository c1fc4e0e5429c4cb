//! The judge of histories: against trying every order, on files, and on the lab's own clients.

use engine::{
    base::{Bytes, Rng},
    lab::script::run_line,
    sim::{
        Nemesis, Scenario,
        history::{Kind, Operation, Value, Verdict, by_key, judge, read},
        timeline::Timeline,
    },
};

const STEPS: u64 = 1_000_000;

/// Returns the value after an operation, or `None` if the operation can't happen at this value.
fn apply(kind: &Kind, value: &Value) -> Option<Value> {
    match kind {
        Kind::Read(seen) => (seen == value).then(|| value.clone()),
        Kind::Write(to) => Some(to.clone()),
        Kind::Expiry => Some(None),
        Kind::Swap { from, to } => (from == value).then(|| to.clone()),
        Kind::FailedSwap { from } => (from != value).then(|| value.clone()),
    }
}

/// The definition itself, without any shortcut.
fn has_an_order(left: &[Operation], value: &Value) -> bool {
    let may_be_first = |at: usize| {
        let mut rest = left.to_vec();
        let first = rest.remove(at);
        rest.iter().all(|it| it.end.is_none_or(|end| end >= first.begin))
            && apply(&first.kind, value).is_some_and(|next| has_an_order(&rest, &next))
    };
    left.iter().all(|it| it.end.is_none()) || (0..left.len()).any(may_be_first)
}

fn random_history(rng: &mut Rng) -> Vec<Operation> {
    let operation = |client| {
        let [from, to] =
            [(); 2].map(|()| [None, Some("1"), Some("2")][rng.below(3) as usize].map(Bytes::from));
        let kind = match rng.below(8) {
            0..=2 => Kind::Read(from),
            3..=5 => Kind::Write(to),
            6 => Kind::Swap { from, to },
            _ => Kind::FailedSwap { from },
        };
        let begin = rng.below(16);
        Operation {
            client,
            key: Bytes::new(),
            kind,
            begin,
            end: (!rng.chance(250)).then(|| begin + rng.below(6)),
        }
    };
    (0..7).map(operation).collect()
}

#[test]
fn verdicts_agree_with_trying_every_order() {
    let (mut rng, mut counts) = (Rng::stream(1, "histories", 0), [0, 0]);
    for _ in 0..5_000 {
        let history = random_history(&mut rng);
        let verdict = judge(&history, STEPS);
        assert_eq!(
            matches!(verdict, Verdict::Linearizable(_)),
            has_an_order(&history, &None),
            "{history:#?}"
        );
        match verdict {
            Verdict::Linearizable(order) => {
                let end =
                    order.iter().try_fold(None, |value, at| apply(&history[*at].kind, &value));
                let is_late = |(place, at): (usize, &usize)| {
                    order[..place].iter().any(|before| {
                        history[*at].end.is_some_and(|end| end < history[*before].begin)
                    })
                };
                assert!(
                    end.is_some() && !order.iter().enumerate().any(is_late),
                    "{order:?} {history:#?}"
                );
                assert!(
                    (0..history.len()).all(|at| history[at].end.is_none() || order.contains(&at))
                );
                counts[0] += 1;
            }
            Verdict::NotLinearizable(part) => {
                assert!(!has_an_order(&part, &None), "{part:#?}");
                counts[1] += 1;
            }
            Verdict::Unknown => panic!("seven operations are few"),
        }
    }
    assert!(counts.iter().all(|count| *count > 1_000), "{counts:?}");
}

#[test]
fn three_forms_of_one_history_get_the_same_verdict() {
    let forms = |seen: u8| {
        [
            format!(
                r#"{{"client":1,"op":"put","key":"a","value":1,"call":0,"return":null}}
                {{"client":2,"op":"cas","key":"a","value":[1,2],"call":1,"return":2}}
                {{"client":2,"op":"get","key":"a","value":{seen},"call":3,"return":4}}"#
            ),
            format!(
                r#"{{"process":1,"type":"invoke","f":"write","value":1}}
                {{"process":"nemesis","type":"info","f":"start"}}
                {{"process":2,"type":"invoke","f":"cas","value":[1,2]}}
                {{"process":2,"type":"ok","f":"cas","value":[1,2]}}
                {{"process":2,"type":"invoke","f":"read"}}
                {{"process":2,"type":"ok","f":"read","value":{seen}}}"#
            ),
            [
                "1 :invoke :write 1",
                "1 :info :write :timed-out",
                "2 :invoke :cas [1 2]",
                "2 :ok :cas [1 2]",
                "2 :invoke :read nil",
                &format!("2 :ok :read {seen}"),
            ]
            .map(|event| format!("INFO  jepsen.util - {event}\r\n"))
            .concat(),
        ]
    };
    for (seen, expected) in [(2, true), (1, false)] {
        for text in forms(seen) {
            let keys = by_key(&read::history(&text).unwrap_or_else(|why| panic!("{why}")));
            assert_eq!(
                matches!(judge(&keys[0], STEPS), Verdict::Linearizable(_)),
                expected,
                "{text}"
            );
        }
    }
    for (text, error) in [
        ("", "no operation"),
        ("\nhello", "line 2: this is neither"),
        (r#"{"client":1,"op":"get"}"#, "call is missing"),
    ] {
        assert!(read::history(text).unwrap_err().to_string().contains(error), "{text}");
    }
}

#[test]
fn a_stale_read_is_explained_by_two_writes_and_itself() {
    let mut timeline = Timeline::new(Scenario::new(3, 7));
    run_line(
        &mut timeline,
        "run until leader; put a 0; get a; put a 1; put b 1; get a; run 1s; isolate n3; put a 2 --endpoints=n1; get a --endpoints=n1",
    );
    assert_eq!(run_line(&mut timeline, "history").text, "linearizable; operations: 7, keys: 2");
    run_line(&mut timeline, "get a --endpoints=n3 --consistency=s; put a 3 --endpoints=n1");
    let printed = run_line(&mut timeline, "history").to_string();
    let operations: Vec<&str> = printed
        .lines()
        .skip(2)
        .filter_map(|row| row.split("  ").filter(|cell| !cell.is_empty()).nth(1))
        .collect();
    assert_eq!(operations, ["put 1", "put 2", "get → 1"], "{printed}");
}

#[test]
fn the_clients_of_a_faulty_cluster_see_a_linearizable_history() {
    let mut count = 0;
    for seed in 0..20 {
        let mut timeline = Timeline::new(Scenario {
            release: engine::base::Release::PREFERRED,
            ..Scenario::new(3, seed)
        });
        let mut nemesis = Nemesis::new(seed);
        for _ in 0..120 {
            let action = nemesis.next(timeline.world());
            if !matches!(action.request(), Some(engine::etcd::server::Request::Range(read)) if read.serializable)
            {
                let _ = timeline.act(action);
            }
            timeline.advance(timeline.now() + nemesis.pause());
        }
        count += timeline.operation_counts().0;
        let printed = run_line(&mut timeline, "history").to_string();
        assert!(printed.starts_with("linearizable"), "seed {seed}: {printed}");
    }
    assert!(count > 500, "{count}");
}
