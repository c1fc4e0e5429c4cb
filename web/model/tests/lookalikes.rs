//! Text gets the same checks on every way in. Each kind of character is tried on each way: it's
//! either read as the character that it looks like, or refused with its name.

use crate::support::tab::Tab;
use engine::{
    base::MachineId,
    lab::{
        incident::{Incident, is_log},
        lesson::{Lesson, Step, read::read},
        script::{Command, help, parse, run_line, share},
    },
    sim::{Scenario, timeline::Timeline},
};
use model::state::{
    address::{lesson_file::LessonFile, link::share_text},
    lab::terminal::scrollback::FIRST,
    msg::Msg,
};

/// Commands that would do harm if their lookalike were text, and what the error calls it.
const REFUSED: [(&str, &str); 16] = [
    ("del pet –prev-kv", "long dash"),
    ("del pet —prev-kv", "long dash"),
    ("del pet ——prev-kv", "long dash"),
    ("del pet –-prev-kv", "long dash"),
    ("del pet ‑‑prev-kv", "long dash"),
    ("del pet −−prev-kv", "long dash"),
    ("del pet －－prev-kv", "long dash"),
    ("del 宠物 –prev-kv", "long dash"),
    ("put pet cat；run 200ms", "full-width ；"),
    ("put pet cat；", "full-width ；"),
    ("put pet 猫；get pet", "full-width ；"),
    ("put pet 猫；heal", "full-width ；"),
    ("del pet ｜ wc", "full-width ｜"),
    ("put pet cat＆＆get pet", "full-width ＆"),
    ("put pet cat --endpoints=n1，n2", "full-width ，"),
    ("put pet ＂big cat＂", "full-width ＂"),
];

/// Commands with characters that can't be seen. Each one means `del pet --prefix`.
const INVISIBLE: [&str; 7] = [
    "del\u{a0}pet\u{a0}--prefix",
    "del pet\u{a0}--prefix",
    "del pet\u{3000}--prefix",
    "del pet\u{2003}--prefix",
    "del pet\u{202f} \u{200b} --prefix",
    "del pe\u{ad}t \u{200b}--prefix",
    "del \u{200e}pet\u{200e} --prefix",
];

/// Values as they're written, which only look like mistakes.
const VALUES: [&str; 12] = [
    "你好，世界！",
    "床前明月光；疑是地上霜。",
    "你好；world",
    "时间：12：30",
    "首页｜关于",
    "他说——你好",
    "hello，world",
    "−5",
    "👩\u{200d}💻",
    "\"cat；run 200ms\"",
    "\"–prev-kv\"",
    "\"--a＝b ｜ c\"",
];

/// Texts for a terminal, with `CMD` in place of a command.
const TYPED: [&str; 13] = [
    "CMD",
    "etcdctl CMD",
    "export ETCDCTL_API=3\netcdctl CMD",
    "set -e\nCMD",
    "$ export ETCDCTL_API=3\n$ etcdctl CMD\nOK",
    "true && etcdctl CMD",
    "true | true; { etcdctl CMD\n} | cat",
    "for i in 1\ndo\n  etcdctl CMD\ndone",
    "out=$(etcdctl CMD)",
    "echo \"$(etcdctl CMD)\"",
    "echo `etcdctl CMD`",
    "kubectl exec etcd-n1 -- sh -c 'ETCDCTL_API=3 etcdctl CMD'",
    "alias e=etcdctl\ne CMD",
];

/// A transaction has words and flags, but no `;`.
const TXN: &str = "txn\n\nCMD\n\n\n";

fn after_paste(text: &str) -> Tab {
    let mut tab = Tab::led();
    tab.send(Msg::Type(FIRST, text.into()));
    tab.wait(1000.0);
    tab.script("run 1s; run 1s");
    tab
}

/// Pastes a text, and returns the actions that it has led to and what the terminal shows.
fn paste(text: &str) -> (Vec<String>, String) {
    let tab = after_paste(text);
    let run = share_text(tab.state.stage.lab.timeline()).expect("a text");
    let lines = run.lines().filter(|line| line.starts_with('@'));
    // a transaction is recorded with its spaces
    let actions = lines.map(|line| Vec::from_iter(line.split_whitespace().skip(2)).join(" "));
    (actions.collect(), tab.terminal().join("\n"))
}

fn quoted(value: &str) -> String {
    format!("\"{}\"", value.trim_matches('"'))
}

#[track_caller]
fn assert_none_wrong(wrong: Vec<String>) {
    assert!(wrong.is_empty(), "{} wrong:\n{}", wrong.len(), wrong.join("\n"));
}

#[test]
fn a_terminal_refuses_lookalikes_with_and_without_its_shell() {
    let mut wrong = Vec::new();
    for (command, name) in REFUSED {
        for text in TYPED.map(|way| way.replace("CMD", command)) {
            let (actions, shown) = paste(&text);
            if !actions.is_empty() || !shown.contains(name) {
                wrong.push(format!("{text:?}: {actions:?} {shown:?}"));
            }
        }

        let mut tab = Tab::led();
        for script in [command.to_string(), format!("export A=1; {command}")] {
            if !tab.script(&script).contains(name) || tab.state.stage.lab.has_actions() {
                wrong.push(format!("the script {script:?}"));
            }
        }
    }
    assert_none_wrong(wrong);
}

#[test]
fn a_terminal_reads_through_invisible_characters() {
    let mut wrong = Vec::new();
    for way in TYPED.into_iter().chain([TXN]) {
        let (expected, shown) = paste(&way.replace("CMD", "del pet --prefix"));
        assert_eq!(expected.len(), 1, "{way}: {shown}");
        for text in INVISIBLE.map(|command| way.replace("CMD", command)) {
            let (actions, _) = paste(&text);
            if actions != expected {
                wrong.push(format!("{text:?}: {actions:?}"));
            }
        }
    }
    assert_none_wrong(wrong);
}

#[test]
fn a_terminal_takes_chinese_and_quoted_values_as_they_are() {
    let mut wrong = Vec::new();
    for value in VALUES {
        for way in TYPED.into_iter().chain([TXN]) {
            let text = way.replace("CMD", &format!("put -- 键，一 {value}"));
            let stored = after_paste(&text).script("get 键，一 --print-value-only");
            if stored != value.trim_matches('"') {
                wrong.push(format!("{text:?}: {stored:?}"));
            }
        }
    }
    assert_none_wrong(wrong);
}

#[test]
fn a_flag_is_checked_in_a_variable_an_alias_and_a_transaction() {
    for (text, name) in [
        ("FLAGS=\"-w json –prev-kv\"\netcdctl del pet $FLAGS", "long dash"),
        ("alias e=etcdctl; FLAG=–prev-kv\ne del pet $FLAG", "long dash"),
        ("alias d='etcdctl del –prev-kv'\nd pet", "long dash"),
        ("echo pet | xargs etcdctl del –prev-kv", "long dash"),
        ("export ETCDCTL_ENDPOINTS=n1，n2; put a 1", "full-width ，"),
        ("txn\n\ndel pet –prev-kv\n\n\n", "long dash"),
        ("txn <<END\n\ndel pet –prev-kv\n\n\nEND", "long dash"),
        ("printf '\\ndel pet –prev-kv\\n\\n\\n' | etcdctl txn", "long dash"),
    ] {
        let (actions, shown) = paste(text);
        assert!(actions.is_empty() && shown.contains(name), "{text}: {actions:?} {shown}");
    }
    assert_eq!(paste("VALUE=–prev-kv\nput pet \"$VALUE\"").0, ["put pet \"–prev-kv\""]);
}

#[test]
fn a_saved_transaction_with_a_long_dash_still_opens() {
    assert!(open_run(r"txn <<<$'\ndel pet –prev-kv\n\n'").is_ok());
}

#[test]
fn a_runbook_stops_at_its_long_dash() {
    let (actions, shown) = paste(include_str!("runbooks/runbook-long-dash.sh"));
    assert!(actions.len() == 2 && shown.contains("long dash"), "{actions:?} {shown}");
}

#[test]
fn every_command_of_one_word_is_noticed_after_chinese_text() {
    let names = help::entries().map(|entry| entry.name);
    let is_whole = |name: &&str| match parse(name) {
        Ok(Some(command)) => !name.contains(' ') && !matches!(command, Command::Usage(_)),
        Ok(None) | Err(_) => false,
    };
    let missed =
        names.filter(is_whole).filter(|name| parse(&format!("put pet 猫；{name}")).is_ok());
    assert_none_wrong(missed.map(String::from).collect());
}

/// The lines of a lesson that hold commands.
const LESSON_LINES: [&str; 6] = [
    "lab: CMD",
    "lab: @900 2000000 CMD",
    "demo: A picture :: cluster 3; CMD",
    "predict: What now?\nthen: CMD",
    "goal: Do it.\nsolution: CMD",
    "goal: Do it.\nwrong: CMD",
];

/// The lines that hold clauses.
const CLAUSE_LINES: [&str; 5] = [
    "expect: CLAUSE",
    "picture until: CLAUSE",
    "predict: What now?\n+ CLAUSE :: This. :: Right.",
    "goal: Do it.\n- CLAUSE :: done",
    "goal: Do it.\n- whole :: done\ntick if: CLAUSE",
];

/// Opens a lesson as the page opens its file. Returns what it means, or its mistake.
fn open_lesson(head: &str, lines: &str) -> Result<String, String> {
    let text = format!("---\ntitle: A\nminutes: 1\n{head}\n---\n## A\n{lines}\n");
    let file = LessonFile::from_text(&text);
    let lesson = read("own", &file.text).map_err(|it| it.to_string())?;
    let step = &lesson.steps[0];
    let clauses = (
        &step.expect,
        step.predict.as_ref().map(|it| &it.choices),
        step.goal.as_ref().map(|it| (&it.marks, &it.conditions)),
    );
    // their commands are compared as they're parsed
    let sides =
        step.side_figures.iter().map(|it| (it.start, Step { lab: Vec::new(), ..it.step.clone() }));
    let figures = (&step.figure, &step.result, Vec::from_iter(sides));
    let head = Lesson { steps: Vec::new(), ..lesson.clone() };
    Ok(format!("{head:?} {:?} {clauses:?} {figures:?}", commands(&lesson)))
}

fn commands(lesson: &Lesson) -> Vec<String> {
    let step = &lesson.steps[0];
    let demo = step.side_figures.iter().flat_map(|side| &side.step.lab);
    let wrong = step.goal.iter().flat_map(|goal| goal.wrong.iter().flatten());
    let lines = step.whole().chain(demo).chain(wrong);
    let lines = lines.map(|line| line.trim_start_matches("@900 2000000 "));
    lines.map(|line| parse(line).expect(line).expect(line).to_string()).collect()
}

/// A demo's slide, as the editor writes it.
const SLIDE: &str = "lab: @900 2000000 CMD\nshow: ring\npicture play: all";

/// Returns the meaning of a saved run that was written by hand, and so has no checksum.
fn open_run(command: &str) -> Result<String, String> {
    let text = format!("etcdscope 4\ncluster 3\n@1 0 {command}\nseek 1\nend 1\n");
    share::from_text(&text).map(|run| format!("{run:?}")).map_err(|it| it.to_string())
}

/// Opens a command in each kind of file and line.
fn in_files(command: &str) -> Vec<(&'static str, Result<String, String>)> {
    let ways = LESSON_LINES.into_iter().chain([SLIDE]);
    let lessons = ways.map(|way| (way, open_lesson("cluster: 3", &way.replace("CMD", command))));
    lessons.chain([("a saved run", open_run(command))]).collect()
}

#[test]
fn a_file_repairs_a_long_dash_or_names_the_lookalike() {
    let mut wrong = Vec::new();
    for (command, name) in REFUSED {
        let flag = command.rsplit_once(' ').filter(|_| name == "long dash");
        let repaired = flag.map(|(start, _)| in_files(&format!("{start} --prev-kv")));
        for (at, (way, opened)) in in_files(command).into_iter().enumerate() {
            let is_right = match &opened {
                Ok(_) => repaired.as_ref().is_some_and(|all| all[at].1 == opened),
                Err(mistake) => mistake.contains(name),
            };
            if !is_right {
                wrong.push(format!("{command} in {way:?}: {:?}", opened.err()));
            }
        }
    }
    assert_none_wrong(wrong);
}

#[test]
fn a_file_is_read_through_invisible_characters_and_keeps_its_values() {
    let invisible = INVISIBLE.map(|command| (command.to_string(), "del pet --prefix".to_string()));
    let values = VALUES.map(|it| (format!("put -- 键 {it}"), format!("put -- 键 {}", quoted(it))));
    let curly = [("put pet “big cat”".to_string(), "put pet \"big cat\"".to_string())];

    let mut wrong = Vec::new();
    for (command, meant) in invisible.into_iter().chain(values).chain(curly) {
        for ((way, opened), (_, expected)) in in_files(&command).into_iter().zip(in_files(&meant)) {
            // a saved run without a checksum can't tell whether curly quotes are meant
            let is_ambiguous = way == "a saved run" && command.contains('“');
            if expected.is_err() || opened != expected && !is_ambiguous {
                wrong.push(format!("{command:?} in {way:?}: {:?}", opened.err()));
            }
        }
    }
    assert_none_wrong(wrong);
}

#[test]
fn a_lessons_clauses_names_and_head_get_the_same_checks() {
    for way in CLAUSE_LINES {
        let open = |clause| open_lesson("cluster: 3", &way.replace("CLAUSE", clause));
        let expected = open("key pet = 猫，狗");
        assert!(expected.is_ok(), "{way}: {expected:?}");
        assert_eq!(open("key\u{2003}pet\u{a0}=\u{3000}\u{200e}猫，狗"), expected, "{way}");
        assert!(open("key pet = cat；whole").is_err_and(|it| it.contains("full-width")), "{way}");
    }

    for line in ["picture until：whole", "tick if：never crashed", "story step：committed"] {
        let opened = open_lesson("cluster: 3", line);
        assert!(opened.is_err_and(|it| it.contains("this looks like")), "{line}");
    }

    let expected = open_lesson("cluster: 3 --seed=7\nkind: example", "");
    for head in ["cluster: 3\u{a0}–seed=7\nkind: example", "cluster：3 --seed=7\nkind：example"]
    {
        assert_eq!(open_lesson(head, ""), expected, "{head}");
    }
    assert!(open_lesson("cluster: 3 --seed＝7", "").is_err_and(|it| it.contains("full-width")));
}

/// Returns the logs of a cluster that has lost its leader, in each of etcd's forms.
fn logs() -> Vec<String> {
    let mut timeline = Timeline::new(Scenario::new(3, 7));
    for line in ["run until leader", "run 3s", "crash leader", "run 8s"] {
        run_line(&mut timeline, line);
    }
    let mut journal = |flag: &str| -> String {
        let of_member = |id| run_line(&mut timeline, &format!("journal {id} {flag} --last=all"));
        MachineId::first(3).map(of_member).map(|it| format!("{}\n", it.text)).collect()
    };
    let (console, json) = (journal(""), journal("--json"));

    let each_line = |wrap: fn(&str) -> String| json.lines().map(|it| wrap(it) + "\n").collect();
    let syslog = each_line(|line| format!("Jan  1 00:00:00 host etcd[812]: {line}"));
    let docker = each_line(|line| serde_json::json!({ "log": line }).to_string());
    let old = "2020-01-01 10:00:00.000000 W | wal: sync duration of 2.5s, expected less than 1s\n\
        raft2020/01/01 10:00:01 INFO: raft.node: 8e9e05c52164694d lost leader 91bc3c398fb3c146 at term 2\n";
    vec![console, json, syslog, docker, old.into()]
}

/// Turns straight quotes into curly ones, as a blog does.
fn curled(text: &str) -> String {
    let before = std::iter::once(' ').chain(text.chars());
    let curl = |(sign, before): (char, char)| match (sign, before) {
        ('"', ' ' | '{' | '[') => '“',
        ('"', '0'..='9') => '″',
        ('"', _) => '”',
        _ => sign,
    };
    text.chars().zip(before).map(curl).collect()
}

#[test]
fn a_log_means_the_same_with_any_lookalike() {
    type Damage = fn(&str) -> String;
    let damages: [(&str, Damage); 8] = [
        ("no-break spaces", |log| log.replace(' ', "\u{a0}")),
        ("tabs as no-break spaces", |log| log.replace('\t', "\u{a0}\u{a0} ")),
        ("ideographic spaces", |log| log.replace(' ', "\u{3000}")),
        ("zero-width characters", |log| log.replace("lea", "le\u{ad}a").replace(' ', " \u{200b}")),
        ("long dashes", |log| log.replace("--", "–")),
        ("non-breaking hyphens", |log| log.replace('-', "‑")),
        ("full-width punctuation", |log| log.replace(':', "：").replace(',', "，")),
        ("curly quotes", curled),
    ];
    let meaning = |log: &str| {
        let incident = Incident::read(&[("etcd.log".into(), log.into())]).ok()?;
        let kinds = Vec::from_iter(incident.lines.iter().map(|line| (line.at, line.kind)));
        Some((is_log(log.as_bytes()), incident.headline().to_string(), incident.members, kinds))
    };

    let mut wrong = Vec::new();
    for (form, log) in logs().iter().enumerate() {
        let expected = meaning(log);
        assert!(expected.is_some(), "form {form}");
        for (name, damage) in damages {
            let read = meaning(&damage(log));
            if read != expected {
                wrong.push(format!("form {form} with {name}: {:?}", read.map(|it| it.1)));
            }
        }
    }
    assert_none_wrong(wrong);
}

#[test]
fn a_log_keeps_the_punctuation_of_chinese_keys() {
    let key = "key:名字：张三，“李四”——王五";
    let log = format!(
        r#"{{"level":"warn","ts":"2025-01-01T00:00:00.000Z","caller":"etcdserver/util.go:170","msg":"apply request took too long","took":"2s","request":"{key}"}}"#
    );
    let incident = Incident::read(&[("etcd.log".into(), log.into())]).expect("a log");
    assert!(format!("{:?}", incident.lines).contains(key), "{:?}", incident.lines);
}
