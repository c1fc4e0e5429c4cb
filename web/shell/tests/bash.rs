//! Runs the lines of `like_bash.txt` here and in the real bash with GNU's tools. Output and exit code must be the same.

use crate::run;

/// Runs a text as a script of bash, in an empty folder. Returns its output and its exit code.
#[cfg(target_os = "linux")]
pub fn real(text: &str) -> (String, u8) {
    use std::{env, fs, path::Path, process, thread};
    let name = format!("bash-{}-{:?}", process::id(), thread::current().id());
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::create_dir_all(&folder).expect("the folder can be made");
    fs::write(folder.join(".script"), text).expect("the script can be written");
    let mut bash = process::Command::new("bash");
    bash.arg(".script")
        .current_dir(&folder)
        .env_clear()
        .envs(env::var_os("PATH").map(|it| ("PATH", it)));
    let ran = bash.envs([("LC_ALL", "C.UTF-8"), ("HOME", "/root")]).output().expect("bash starts");
    fs::remove_dir_all(folder).expect("the folder can be removed");
    (String::from_utf8_lossy(&ran.stdout).into(), ran.status.code().expect("bash exits") as u8)
}

#[test]
#[cfg(target_os = "linux")]
#[ignore = "needs bash and GNU's tools: cargo xtask test"]
fn lines_print_what_bash_prints() {
    let mut different = Vec::new();
    for line in include_str!("like_bash.txt").lines().map(|line| line.replace('⏎', "\n")) {
        let (real, ours) = (real(&line), run(&line));
        if (&ours.stdout, ours.code) != (&real.0, real.1) || !ours.refusals.is_empty() {
            different.push(format!("{line}\n  bash: {real:?}\n  ours: {ours:?}"));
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
        (r#"-r '["a\tb\\", null, 1] | @tsv'"#, "a\\tb\\\\\t\t1\n"),
        (r#"-r '["a\"b", "", null, true] | @csv'"#, "\"a\"\"b\",\"\",,true\n"),
        (
            "-c '[[1, 2], [3]] | .[0][1] *= 4 | del(.[1]) | [.[][]], flatten, [paths]'",
            "[1,8]\n[1,8]\n[[0],[0,0],[0,1]]\n",
        ),
        (
            "-c '{a: 7} | with_entries(.value -= 2) | [.a / 2, .a % 3, \"x\" * 2, ([3, 1] | sort_by(.))]'",
            "[2.5,2,\"xx\",[1,3]]\n",
        ),
        ("'{n: length}'", "{\n  \"n\": 1\n}\n"),
    ] {
        let ran = run(&format!("echo '{json}' | jq {filter}"));
        assert_eq!(ran.stdout, expected, "{filter}: {ran:?}");
    }
}
