//! A share text restores the same world, and an invalid one does no harm.

use engine::{
    base::Time,
    lab::script::{
        run_line,
        share::{
            RunSummary, from_text,
            open::{Drift, Opening, read, write},
        },
    },
    sim::{Nemesis, Scenario, timeline::Timeline},
};

/// Runs a world with every kind of action.
fn eventful(seed: u64, until: Time) -> Timeline {
    let mut timeline = Timeline::new(Scenario::new(5, seed));
    let mut nemesis = Nemesis::new(seed);
    while timeline.now() < until {
        let pause = nemesis.pause();
        assert!(pause > Time(0), "time stands still at {}", timeline.now());
        timeline.advance(timeline.now() + pause);
        let action = nemesis.next(timeline.world());
        let _ = timeline.act(action);
    }
    timeline
}

fn text_of(timeline: &Timeline) -> String {
    write(timeline).expect("it began without files")
}

#[test]
fn a_shared_world_comes_back_at_the_same_moment() {
    for seed in 1..6 {
        let mut timeline = eventful(seed, Time::from_ms(10_000));
        let half = timeline.head() / 2;
        for at in [timeline.head(), half, 0] {
            timeline.seek(at);
            let text = text_of(&timeline);
            let copy = read(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
            assert_eq!((copy.cursor(), copy.head()), (timeline.cursor(), timeline.head()));
            assert_eq!(copy.digest(), timeline.digest(), "seed {seed}, moment {at}");
            assert_eq!(copy.acts(), timeline.acts());
            assert_eq!(copy.moments(), timeline.moments());
            assert_eq!(text_of(&copy), text);
        }
    }
}

#[test]
fn a_share_text_includes_typed_commands() {
    let mut timeline = Timeline::new(Scenario::default());
    for line in [
        "cluster 3 --seed=5 --pre-vote=false",
        "run until leader",
        r#"put "a b" $'\x00\xff#' --endpoints=n2 --command-timeout=2s"#,
        "c2: get a --prefix",
        "cut c1 -> n1",
        "loss 2.5%",
        "loss n1 n3 40%",
        "duplicate 5%",
        "reorder 10%",
        "clock n2 90%",
        "run 1s",
    ] {
        assert!(run_line(&mut timeline, line).ok, "{line}");
    }
    let text = text_of(&timeline);
    assert!(text.contains(r#"put "a b" $'\x00\xff#' --endpoints=n2 --command-timeout=2s"#));
    assert_eq!(read(&text).map(|copy| copy.digest()), Ok(timeline.digest()));
}

#[test]
fn a_shared_run_is_replayed_in_slices() {
    let timeline = eventful(7, Time::from_ms(10_000));
    let mut opening = Opening::parse(&text_of(&timeline)).expect("it was just written");
    let mut rounds = 0;
    while !opening.replay(100).expect("it fits") {
        rounds += 1;
        assert!(rounds <= timeline.head() / 100 + 1, "there is no more to open");
        assert_eq!(opening.progress(), (rounds * 100, timeline.head()));
    }
    assert!(rounds > 3);
    assert_eq!(opening.finish().0.digest(), timeline.digest());
}

/// Opens a share text in a changed scenario, as a later version of the engine might, for example with slower disks.
fn opened(text: &str, change: impl Fn(&mut Scenario)) -> (Timeline, Drift) {
    let mut shared = from_text(text).expect("it is whole");
    change(&mut shared.scenario);
    let mut opening = Opening::new(shared);
    while !opening.replay(1000).unwrap_or_else(|error| panic!("{error}\n{text}")) {}
    opening.finish()
}

#[test]
fn a_shared_run_still_opens_after_a_change_of_the_engine() {
    let mut timeline = Timeline::new(Scenario::new(5, 7));
    let lines =
        "run until leader; put a 1; run 1s; put b 2; crash n2; run 2s; del a; put c 3; run 1s";
    lines.split("; ").for_each(|line| assert!(run_line(&mut timeline, line).ok, "{line}"));
    let (text, then) = (text_of(&timeline), RunSummary::new(timeline.world()));
    let format_3 = {
        let lines =
            text.lines().filter(|line| !line.starts_with("seen ") && !line.starts_with("end "));
        let place = format!("seek {}", timeline.head());
        let lines = lines.map(|line| match line {
            line if line.starts_with("seek ") => place.as_str(),
            line => line,
        });
        let lines: Vec<&str> = lines.collect();
        format!(
            "{}\nend {}\n",
            lines.join("\n").replace("etcdscope 5", "etcdscope 3"),
            timeline.acts().len()
        )
    };
    assert_eq!(opened(&text, |_| {}).1, Drift::default());
    for text in [&text, &format_3] {
        for slower in [1, 3, 9] {
            let (now, drift) = opened(text, |it| {
                it.timings.fsync = (it.timings.fsync.0, it.timings.fsync.1 + Time::from_ms(slower))
            });
            assert!(drift.is_elsewhere && drift.skipped.is_empty(), "{drift:?}");
            let seen = RunSummary::new(now.world());
            assert_eq!((seen.members, seen.data), (then.members, then.data), "{slower} ms, {text}");
            assert!(
                now.now().since(timeline.now()).max(timeline.now().since(now.now()))
                    < Time::from_ms(150)
            );
        }
    }
}

#[test]
fn actions_that_do_not_fit_are_named_and_left_out() {
    let cases = [
        ("@1 0 crash n9", &["crash n9: there's no member n9"][..]),
        ("@1 0 crash n1\n@2 0 crash n1", &["crash n1: n1 is already down"]),
        ("@1 0 drop 77\n@2 0 crash n1", &["drop 77: packet 77 isn't in flight"]),
    ];
    for (actions, skipped) in cases {
        let count = actions.lines().count();
        let text = format!("etcdscope 3\ncluster 3\n{actions}\nseek 9\nend {count}\n");
        let (timeline, drift) = opened(&text, |_| {});
        assert_eq!(drift.skipped.len(), skipped.len(), "{drift:?}");
        let is_said = drift.skipped.iter().zip(skipped).all(|(line, said)| line.starts_with(said));
        assert!(is_said, "{drift:?}");
        assert_eq!(timeline.acts().len(), count - skipped.len());
    }
    // a run that is a thousand times longer than it claims is refused at once
    let text = "etcdscope 3\ncluster 3\n@1 9999999999 heal\nseek 9\nend 1\n";
    let error = read(text).expect_err("it is far away");
    assert!(
        error.to_string().starts_with("line 3: the cluster was in another state at that time"),
        "{error}"
    );
}

#[test]
fn a_hostile_text_is_refused_before_it_is_replayed() {
    let far =
        format!("etcdscope 3\ncluster 9\nseek {}\nend 0", engine::sim::timeline::MOMENTS_MAX + 1);
    assert!(read(&far).is_err());
    let late = format!("etcdscope 3\ncluster 1\n@1 {} heal\nseek 1\nend 1", u64::MAX);
    assert!(read(&late).is_err());
}

#[test]
fn a_second_action_at_time_zero_loses_no_moment() {
    let mut timeline = Timeline::new(Scenario::new(5, 1));
    for line in ["load 20/s put --for=1s", "crash n1", "run 2s"] {
        assert!(run_line(&mut timeline, line).ok, "{line}");
    }
    // the page crashed on this text, too
    let saved = "etcdscope 4\ncluster 5 --version=3.7\n@1 0 load 20/s put --for=1s\n@2 0 crash n1\nseek 2 0\nseen 5 - 00000000\nend 2 8d80b98c";
    let (mut opened, drift) = opened(saved, |_| {});
    assert_eq!(drift, Drift::default());
    opened.advance(Time::from_ms(2_000));
    for timeline in [timeline, opened] {
        assert!(timeline.moments().iter().zip(0..).all(|(moment, id)| moment.cause <= id));
        assert_eq!(read(&text_of(&timeline)).expect("it's whole").digest(), timeline.digest());
    }
}
