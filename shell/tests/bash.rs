//! Runs the lines of `like_bash.txt` here and in the real bash with GNU's tools. Output and exit code must be the same.

use crate::run;

#[test]
#[cfg(target_os = "linux")]
fn lines_print_what_bash_prints() {
    let mut different = Vec::new();
    for line in include_str!("like_bash.txt").lines().map(|line| line.replace('⏎', "\n")) {
        let mut bash = std::process::Command::new("bash");
        let real = bash.args(["-c", &line]).env("LC_ALL", "C").output().expect("bash starts");
        let (stdout, ours) = (String::from_utf8_lossy(&real.stdout), run(&line));
        if ours.stdout != stdout || Some(ours.code.into()) != real.status.code() {
            different
                .push(format!("{line}\n  bash: {stdout:?}, {}\n  ours: {ours:?}", real.status));
        }
    }
    assert!(different.is_empty(), "{}", different.join("\n"));
}

#[test]
fn jq_reads_what_etcdctl_prints() {
    let json = r#"[{"Endpoint":"a:1","Status":{"leader":18446744073709551557,"key":"Y29sb3I="}}]"#;
    for (filter, expected) in [
        (".[0].Endpoint", "\"a:1\"\n"),
        ("-r '.[] | .Status.leader'", "18446744073709551557\n"),
        ("-r '.[].Status.key | @base64d'", "color\n"),
        ("-c 'map(select(.Endpoint | test(\"^a\")) | keys)'", "[[\"Endpoint\",\"Status\"]]\n"),
        ("-r --arg x b '.[] | [(.Endpoint | sub(\"a\"; $x)), 1] | @tsv'", "b:1\t1\n"),
        ("'{n: length}'", "{\n  \"n\": 1\n}\n"),
    ] {
        let ran = run(&format!("echo '{json}' | jq {filter}"));
        assert_eq!(ran.stdout, expected, "{filter}: {ran:?}");
    }
}
