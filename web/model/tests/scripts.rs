//! Commands as `window.lab` runs them: answers, going back, broken rules, and studies.

use crate::support::{root, tab::Tab};
use engine::lab::script::{Command, WhatIf, parse, study::Study};
use model::present::tools::odds::{Finding, OddsView};
use std::fs;

#[test]
fn put_and_get_print_what_etcdctl_prints() {
    let mut tab = Tab::led();
    for (line, printed) in
        [("put a 1", "OK"), ("get a", "a\n1"), ("etcdctl del a", "1"), ("get a", "")]
    {
        let output = tab.state.input().run_script(line);
        assert_eq!((output.ok, output.to_string().trim_end()), (true, printed), "{line}");
    }

    let mistake = tab.state.input().run_script("pot a 1");
    assert!(!mistake.ok && mistake.to_string().contains("put"), "{mistake}");
}

#[test]
fn going_back_and_forth_gives_the_same_digest() {
    let mut tab = Tab::led();
    tab.script("put a 1; run 2s");
    let place = |tab: &Tab| {
        (tab.state.stage.lab.timeline().cursor(), tab.state.stage.lab.timeline().digest())
    };
    let (moment, digest) = place(&tab);

    tab.state.stage.lab.seek(10);
    assert!(place(&tab).0 == 10 && place(&tab).1 != digest);
    tab.state.stage.lab.seek(moment);
    assert_eq!(place(&tab), (moment, digest));
}

/// Returns the lines of a golden file that are typed. The output between `----` and an empty line is skipped.
fn commands(golden: &str) -> Vec<&str> {
    let (mut found, mut lines) = (Vec::new(), golden.lines());
    while let Some(line) = lines.next() {
        if line != "----" {
            found.extend(Some(line).filter(|line| !line.is_empty() && !line.starts_with('#')));
        } else if lines.next() == Some("----") {
            lines.by_ref().find(|line| *line == "----");
        } else {
            lines.by_ref().find(|line| line.is_empty());
        }
    }
    found
}

#[test]
fn every_rule_that_is_off_breaks_its_promise_with_the_engines_proof() {
    let mut tab = Tab::led();
    let mut count = 0;
    for entry in fs::read_dir(root().join("engine/tests/goldens")).unwrap().flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        if !name.starts_with("without_") {
            continue;
        }

        let golden = fs::read_to_string(entry.path()).unwrap();
        for line in commands(&golden) {
            tab.script(line);
        }
        let timeline = tab.state.stage.lab.timeline();
        let violation = timeline.violations().first().expect(&name);
        assert!(violation.moment <= timeline.cursor(), "{name}");
        assert!(golden.contains(&violation.proof.to_string()), "{name}: {}", violation.proof);
        count += 1;
    }
    assert!(count >= 6, "a golden file for each of the six rules, and there are {count}");
}

#[test]
fn the_odds_of_four_stories_jump_at_the_expected_moment() {
    let (write, red) = ("request c2 put color red", "key color = red");
    let cut_off = format!("{write} --endpoints=n1; run 25ms; isolate n1; run 4s; heal; run 2s");
    let lossy = format!("loss 50%; {write} --endpoints=n2; run 70ms; heal; run 2s");
    for (members, story, outcome, end, turn) in [
        (3, cut_off, red, 0, "isolate n1"),
        (3, "crash n1; run 4s".into(), "leader n3", 100, "n2: "),
        (1, format!("{write}; run 18ms; crash n1; restart n1; run 3s"), red, 100, "n1: "),
        (3, lossy, red, 100, "n1: "),
    ] {
        let mut tab = Tab::open("");
        tab.script(&format!("cluster {members} --seed=7 --client-latency=10ms..10ms"));
        tab.script(&format!("run until leader; run 1s; {story}"));
        let timeline = tab.state.stage.lab.timeline();

        let line = format!("decided {outcome}");
        let Ok(Some(Command::WhatIf(WhatIf::Study(question)))) = parse(&line) else {
            panic!("{line} is no study")
        };
        let mut study = Study::new(timeline, question).unwrap();
        study.finish();
        let finding = OddsView::new(timeline, Some(&study)).study.unwrap().finding;
        let Finding::Curve { points, .. } = finding else { panic!("{story}: {finding:?}") };

        let curve = Vec::from_iter(points.iter().map(|(.., percent)| *percent));
        let jumps = curve.windows(2).filter(|pair| pair[0].abs_diff(pair[1]) > 10).count();
        assert!(jumps == 1 && curve.last() == Some(&end), "{story}: {curve:?}");
        let report = study.report(timeline).to_string();
        assert!(report.contains(turn), "{story}: {report}");
    }
}
