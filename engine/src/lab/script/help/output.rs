//! Answers that need no member: etcdctl's usage and version, and the lab's own help.

use crate::{
    base::Release,
    etcd::etcdctl::{
        Printed, Stream,
        commands::{CommandKind, ETCDCTL, changes::moved_to_etcdutl, find, spec, usage},
    },
    lab::script::{Output, help},
};

/// `help`, `help put`: for etcdctl's commands, its own usage comes first.
pub(crate) fn help(release: &Release, name: Option<&str>) -> Output {
    let (theirs, ours) = match name {
        None => (Some(usage::usage(release, &ETCDCTL)), help::overview()),
        Some(name) => {
            let theirs = spec(name)
                .filter(|spec| spec.is_in(release))
                .map(|spec| usage::usage(release, spec));
            (theirs, help::entry(name).map(help::details).unwrap_or_default())
        }
    };
    let Some(theirs) = theirs else { return Output::ok(ours) };
    let mut printed = Printed::default();
    printed.put(Stream::Out, theirs);
    printed.put(Stream::Lab, ours);
    Output::from_printed(printed)
}

/// `etcdctl help member add`
pub(crate) fn usage(release: &Release, words: &[String]) -> Output {
    let bytes: Vec<Vec<u8>> = words.iter().map(|word| word.clone().into_bytes()).collect();
    let (spec, named) = find(release, &bytes);
    let mut printed = Printed::default();
    if spec.kind == CommandKind::Later {
        return Output::failed(text!("{} isn't available here yet", spec.name));
    }
    if !spec.is_program() || words.len() == named.len() {
        printed.put(Stream::Out, usage::usage(release, spec));
        if let Some(note) = moved_to_etcdutl(release, spec.name) {
            printed.put(Stream::Lab, note + "\n");
        }
    } else {
        let (stream, usage) = usage::usage_of_nothing(release, spec);
        let topics: Vec<String> =
            words[named.len()..].iter().map(|word| format!("`{word}`")).collect();
        printed.put(Stream::Err, format!("Unknown help topic [{}]\n", topics.join(" ")));
        printed.parts.insert(usize::from(stream == Stream::Err), (stream, usage.into()));
    }
    Output::from_printed(printed)
}

/// `version`, `options`
pub(crate) fn about(release: &Release, command: &str) -> Output {
    let mut printed = Printed::default();
    printed.put(Stream::Out, usage::about(release, command));
    Output::from_printed(printed)
}

#[cfg(test)]
mod tests {
    use crate::lab::script::{Command, parse};

    fn ok(line: &str) -> Command {
        parse(line).unwrap_or_else(|e| panic!("{e}")).unwrap_or_else(|| panic!("{line} is empty"))
    }

    #[test]
    fn help_shows_the_lab_and_etcdctl_help_shows_etcdctl() {
        let usage =
            |words: &[&str]| Command::Usage(words.iter().map(ToString::to_string).collect());
        assert_eq!(ok("help put"), Command::Help(Some("put".into())));
        assert_eq!(ok("help member add"), Command::Help(Some("member add".into())));
        assert_eq!(ok("help etcdctl put"), usage(&["put"]));
        for line in ["etcdctl", "--help", "-h", "etcdctl help", "-w json", "etcdctl -- get a"] {
            assert_eq!(ok(line), usage(&[]), "{line}");
        }
        for line in ["member", "member frob", "mem -h", "endpoint", "member help"] {
            assert!(matches!(ok(line), Command::Usage(words) if words.len() == 1), "{line}");
        }
        assert_eq!(ok("put a --help -w json"), usage(&["put"]));
        assert_eq!(ok("help me"), usage(&["me"]));
        assert_eq!(
            (ok("version x"), ok("ver")),
            (Command::About("version"), Command::About("version"))
        );
    }

    #[test]
    fn a_unique_prefix_names_a_command() {
        for (begun, whole) in [
            ("p a 1", "put a 1"),
            ("ge a", "get a"),
            ("me li -w json", "member list -w json"),
            ("--endpoints n1 endp st", "endpoint status --endpoints=n1"),
            ("endpoint --cluster healt", "endpoint health --cluster"),
        ] {
            assert_eq!(ok(begun), ok(whole), "{begun}");
        }
        assert!(
            parse("m li").is_err() && parse("e st").is_err(),
            "more than one command begins so"
        );
    }
}
