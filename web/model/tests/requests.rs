//! The list of real programs' requests.

use crate::support::cluster::{led, run};
use account::answer::{Answer, ReadResult, Success};
use engine::{
    base::Time,
    lab::insight::story::Story,
    sim::{Scenario, timeline::Timeline},
};
use model::present::requests::{Fold, Item, Outcome, PAGE_ROWS, Page, Requests, Row};

/// `put a 1`, `get a`, `get a --rev=1000000`, `watch a` and `watch b`.
const PUT: &str = "n1 Put CgFhEgEx";
const GET: &str = "n2 Range CgFh";
const GET_FUTURE: &str = "n1 Range CgFhIMCEPQ==";
const WATCH_A: &str = "n1 Watch CgMKAWE=";
const WATCH_B: &str = "n1 Watch CgMKAWI=";

struct Recording {
    timeline: Timeline,
    requests: Requests,
}

impl Recording {
    fn new() -> Recording {
        let (mut timeline, _) = led(Scenario::new(3, 7));
        run(&mut timeline, "run 1s");
        Recording { timeline, requests: Requests::default() }
    }

    fn run(&mut self, lines: &str) {
        run(&mut self.timeline, &lines.replace("; ", "\n"));
    }

    fn send(&mut self, times: usize, client: u32, message: &str) {
        (0..times).for_each(|_| self.run(&format!("grpc c{client} {message}; run 120ms")));
    }

    fn list(&mut self, page: Option<Page>) -> (Vec<Row>, Vec<Fold>) {
        let mut frames = (0..100).map(|_| self.requests.list(&self.timeline, page));
        let mut rows = Vec::new();
        let mut folds = Vec::new();
        for item in frames.find(|list| list.is_complete).expect("each frame reads more").items {
            match item {
                Item::Row(row) => rows.push(row),
                Item::Fold(fold) => folds.push(fold),
            }
        }
        (rows, folds)
    }

    fn outcomes(&mut self) -> Vec<Outcome> {
        self.list(None).0.into_iter().map(|row| row.outcome).collect()
    }
}

fn written(revision: i64) -> Outcome {
    Outcome::Answered(Answer::Ok(Success::Written { revision }))
}

fn events(count: usize, is_over: bool) -> Outcome {
    Outcome::Events { count, is_over }
}

#[test]
fn a_small_program_has_all_its_answers_also_after_a_reload() {
    let mut it = Recording::new();
    for message in [GET].into_iter().chain([PUT; 60]).chain([GET, GET_FUTURE]) {
        it.send(1, 2, message);
        it.list(None);
    }
    let followed = it.list(None);
    it.requests = Requests::default();
    assert_eq!(it.list(None), followed);
    let error = "etcdserver: mvcc: required revision is a future revision";
    let found = |result, first| Outcome::Answered(Answer::Found { result, first, is_old: false });
    let mut expected = vec![found(ReadResult::Keys(0), None)];
    expected.extend((2..62).map(written));
    expected.extend([
        found(ReadResult::Value("1".into()), Some(("a".into(), "1".into()))),
        Outcome::Failed(error.into()),
    ]);
    assert_eq!(it.outcomes(), expected);
    let put = &followed.0[1];
    assert_eq!((put.client, &*put.command, put.member.0), (2, "put a 1", 1));
}

#[test]
fn outcomes_follow_the_playhead_and_a_changed_past() {
    let mut it = Recording::new();
    it.send(3, 2, PUT);
    let second = it.list(None).0[1].began;
    it.timeline.seek(second);
    assert_eq!(it.outcomes(), [written(2), Outcome::Waiting, Outcome::Later]);
    assert_eq!(it.list(None).0[1].took, None);
    it.run("run 1ms; cancel c2 2; run 2s");
    assert_eq!(it.outcomes(), [written(2), Outcome::Canceled]);
    assert_eq!(it.list(None).0[1].took, Some(Time::from_ms(1)));
}

#[test]
fn a_flood_folds_and_hides_neither_its_own_requests_nor_those_of_others() {
    let mut it = Recording::new();
    it.send(3, 2, GET_FUTURE);
    for _ in 0..30 {
        it.send(1, 3, GET);
        it.send(10, 2, PUT);
    }
    // the next program gets the same number
    it.run("run 1s");
    it.send(40, 2, GET);
    assert!(!it.requests.list(&it.timeline, None).is_complete, "one frame only does a part");
    let (rows, folds) = it.list(None);
    assert_eq!(rows.iter().filter(|row| &*row.command == "get a").count(), 70);
    assert!(rows.is_sorted_by_key(|row| row.began));
    let [fold] = &folds[..] else { panic!("{folds:?}") };
    assert_eq!((fold.count, fold.failed, rows.len()), (298, 3, 75));
    let mut page = |is_failed_only, skipped| {
        it.list(Some(Page { fold: fold.began, is_failed_only, skipped })).1.remove(0).rows
    };
    let all: Vec<Row> =
        (0..fold.count).step_by(PAGE_ROWS).flat_map(|skipped| page(false, skipped)).collect();
    assert_eq!(page(true, 0), all[..3]);
    assert!(all.into_iter().skip(3).map(|row| row.outcome).eq((2..297).map(written)));
}

#[test]
fn each_watch_of_a_stream_counts_its_own_events() {
    let mut it = Recording::new();
    it.send(1, 2, WATCH_A);
    it.send(1, 2, &format!("{WATCH_B} --stream=1"));
    it.run("put a 1; run 1s");
    let earlier = it.timeline.cursor();
    it.run("put a 2; put b 1; run 1s");
    // an empty message is no request
    it.send(2, 2, "n1 Watch --stream=1");
    assert_eq!(it.outcomes(), [events(2, false), events(1, false)]);
    let path = it.list(None).0[1].path;
    assert!(Story::at(&it.timeline, path).is_some());

    // the program cancels the second watch, and asks for progress
    it.send(1, 2, "n1 Watch EgIIAQ== --stream=1");
    it.send(1, 2, "n1 Watch GgA= --stream=1");
    it.run("crash n1; run 1s");
    assert!(matches!(it.outcomes()[0], Outcome::Failed(_)));
    assert_eq!(it.outcomes()[1..], [events(1, true), Outcome::Done, Outcome::Done]);
    it.timeline.seek(earlier);
    assert_eq!(it.outcomes()[..2], [events(1, false), events(0, false)]);
}

#[test]
fn a_watch_of_compacted_revisions_fails() {
    let mut it = Recording::new();
    it.run("put a 1; put a 2; compact 3; run 1s; grpc c2 n1 Watch CgUKAWEYAQ==; run 1s");
    let error = "etcdserver: mvcc: required revision has been compacted";
    assert_eq!(it.outcomes(), [Outcome::Failed(error.into())]);
    assert_eq!(&*it.list(None).0[0].command, "watch a --rev=1");
}

#[test]
fn each_renewal_keeps_its_answer_when_the_stream_breaks() {
    let mut it = Recording::new();
    // lease 7 is granted and renewed, and lease 8 doesn't exist
    it.send(1, 2, "n1 LeaseGrant CDwQBw==");
    it.send(1, 2, "n1 LeaseKeepAlive CAc=");
    it.send(1, 2, "n1 LeaseKeepAlive CAg= --stream=2");
    it.run("crash n1; run 1s");
    let lease = |id, ttl| Outcome::Answered(Answer::Ok(Success::Lease { id, ttl }));
    assert_eq!(it.outcomes(), [lease(7, 60), lease(7, 60), lease(8, 0)]);
}

#[test]
fn short_times_have_decimals() {
    let shown = [0, 84, 1_450, 12_900].map(|us| figures::text::latency(Time(us)));
    assert_eq!(shown, ["0 ms", "0.08 ms", "1.4 ms", "12 ms"]);
}
