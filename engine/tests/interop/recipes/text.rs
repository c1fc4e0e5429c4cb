//! Finds a recipe in the lessons or in a report, and the commands in it.

use engine::{
    base::MachineId,
    etcd::data_dir::{Files, Report},
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};
use std::fs;

/// A paragraph with advice.
pub struct Recipe {
    /// Where it's written, for the message of a failure.
    pub place: String,
    pub english: String,
    pub chinese: String,
}

impl Recipe {
    /// Returns the only line of a lesson that has these words. Its translation has the same number, and the same commands.
    pub fn in_lesson(name: &str, words: &str) -> Recipe {
        let [english, chinese] = ["en", "zh"].map(|language| {
            fs::read_to_string(format!("../static/lessons/{language}/{name}.md")).expect(name)
        });
        let lines = english.lines().zip(chinese.lines());
        let found: Vec<_> = lines.filter(|(line, _)| line.contains(words)).collect();
        let [(english, chinese)] = found[..] else { panic!("{name} has {found:?} for {words}") };
        Recipe::new(format!("{name}: {words}"), english, chinese)
    }

    /// Returns a report's advice. `start` is how its phrase begins, up to the first value.
    pub fn in_report(files: &Files, start: &str) -> Recipe {
        let phrases = fs::read_to_string("../web/model/src/text/zh/phrases.txt").expect("phrases");
        let mut lines = phrases.lines().skip_while(|line| !line.starts_with(start));
        let [phrase, chinese] = [(); 2].map(|()| lines.next().expect(start));
        let advice = Report::read(files).advice().to_string();
        assert!(advice.starts_with(start), "{advice}");
        Recipe { english: advice, ..Recipe::new(format!("report: {start}"), phrase, chinese) }
    }

    fn new(place: String, english: &str, chinese: &str) -> Recipe {
        let [in_english, in_chinese] = [english, chinese].map(|text| {
            let mut found = codes(text);
            found.sort_unstable();
            found
        });
        assert_eq!(in_english, in_chinese, "{place}");
        Recipe { place, english: english.into(), chinese: chinese.into() }
    }

    /// Returns the commands that begin with one of these words, in their order and without `etcdctl`.
    pub fn commands(&self, verbs: &[&str]) -> Vec<&str> {
        let all = codes(&self.english).into_iter().map(|it| it.trim_start_matches("etcdctl "));
        all.filter(|code| verbs.contains(&code.split(' ').next().unwrap_or(code))).collect()
    }

    /// Returns the names of all flags, whether they stand alone or in a command.
    pub fn flags(&self) -> Vec<&str> {
        let words = codes(&self.english).into_iter().flat_map(|code| code.split([' ', '=']));
        words.filter(|word| word.starts_with("--")).collect()
    }
}

/// Returns what stands between backticks, or in the quotes that a lesson puts around a command with a placeholder.
fn codes(text: &str) -> Vec<&str> {
    text.split(['`', '“', '”']).skip(1).step_by(2).filter(|code| code.is_ascii()).collect()
}

/// Runs lines in the simulator, where all of them have to work.
pub fn simulate(lines: &str) -> Timeline {
    let mut timeline = Timeline::new(Scenario::default());
    let output = run_line(&mut timeline, lines);
    assert!(output.ok && !output.text.contains("Error"), "{lines}: {}", output.text);
    timeline
}

/// Returns the files of the simulated n1.
pub fn files_of(timeline: &Timeline) -> Files {
    timeline.world().machine(MachineId(1)).expect("a machine").data_dir()
}
