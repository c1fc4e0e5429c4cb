//! Completes the last word of a command line.

use super::{
    Clause, Goal, MemberAction, Who, clause, help,
    syntax::{
        parse::{CONF_CHANGE, RUN, WAL},
        scenario,
        token::pieces,
    },
    verbs,
};
use crate::{
    base::{MachineId, NodeId, Release, quote::lossy},
    etcd::etcdctl::{Flag, Takes, commands, parse::call},
    sim::{ClientId, LoadKind},
};

/// The names in the current world.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Names {
    pub members: Vec<MachineId>,
    /// The IDs of the cluster's members.
    pub ids: Vec<NodeId>,
    pub clients: Vec<ClientId>,
    /// The release of etcdctl.
    pub etcdctl: &'static Release,
}

impl Names {
    pub(super) fn members(&self) -> Vec<String> {
        self.members.iter().map(MachineId::to_string).collect()
    }

    pub(super) fn clients(&self) -> Vec<String> {
        self.clients.iter().map(|id| format!("c{id}")).collect()
    }
}

/// The words that can replace the one that you've begun to type.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Completion {
    /// Where the word begins, in bytes. A candidate replaces everything from here on.
    pub start: usize,
    pub candidates: Vec<String>,
}

/// Candidates for the last word of `line`, which ends at the cursor.
pub fn complete(line: &str, names: &Names) -> Completion {
    let last = match pieces(line).pop() {
        Some(Err(_)) => return Completion::default(),
        Some(Ok(piece)) => Some(piece),
        None => None,
    };
    let behind = &line[last.as_ref().map_or(0, |piece| piece.span.end)..];
    if behind.rsplit('\n').next().is_some_and(|behind| behind.contains('#')) {
        return Completion::default();
    }
    let over = behind.contains([';', '\n']);
    let words = last.filter(|_| !over).map(|piece| piece.tokens).unwrap_or_default();
    let open = words.last().is_some_and(|word| word.span.end == line.len());
    let start = if open { words[words.len() - 1].span.start } else { line.len() };
    let begun = &line[start..];
    let mut before: Vec<String> = words.iter().map(|word| lossy(&word.bytes)).collect();
    if open {
        before.pop();
    }
    if before.first().is_some_and(|word| word == "etcdctl" || word.ends_with(':')) {
        let verbs = before.len() == 1;
        before.remove(0);
        if verbs {
            return pick(start, begun, call::verbs(names.etcdctl).map(str::to_string));
        }
    }
    let Some(verb) = before.first().cloned() else {
        let is_there =
            |e: &&help::Entry| commands::spec(e.name).is_none_or(|spec| spec.is_in(names.etcdctl));
        let all = help::listed().filter(is_there).map(|e| e.name.to_string());
        return pick(start, begun, all.chain(["etcdctl".to_string()]));
    };
    let flags = flags(names.etcdctl, &verb, &before);
    let waiting = before.last().and_then(|word| named(&flags, word)).filter(|_| before.len() > 1);
    if let Some(flag) = waiting.filter(|flag| flag.takes != Takes::Bool) {
        return pick(start, begun, values(flag, names));
    }
    match begun.split_once('=') {
        Some((name, value)) if name.starts_with('-') => {
            let values = named(&flags, name).map(|flag| values(flag, names)).unwrap_or_default();
            let from = value.rfind(',').map_or(0, |comma| comma + 1);
            pick(start + name.len() + 1 + from, &value[from..], values)
        }
        _ if begun.starts_with('-') => pick(start, begun, flags.iter().map(spelled)),
        _ if takes_paths(names.etcdctl, &before) => pick(start, begun, paths(begun, names)),
        _ => pick(start, begun, positional(&verb, &before, names)),
    }
}

fn takes_paths(release: &Release, before: &[String]) -> bool {
    let readers = ["etcdutl snapshot status", "etcdutl hashkv"];
    ["ls", "du", "cd"].contains(&before[0].as_str()) || readers.contains(&command(release, before))
}

/// Returns the paths that every data directory has, up to the end of the name that you've begun.
fn paths(begun: &str, names: &Names) -> Vec<String> {
    let inside = ["", "member/", "member/snap/", "member/snap/db", "member/wal/"];
    let all = names.members.iter().flat_map(|id| inside.map(|path| format!("{id}.etcd/{path}")));
    let depth = begun.matches('/').count();
    all.filter(|path| path.trim_end_matches('/').matches('/').count() == depth).collect()
}

fn pick(start: usize, begun: &str, among: impl IntoIterator<Item = String>) -> Completion {
    let candidates = among.into_iter().filter(|word| word.starts_with(begun) && word != begun);
    Completion { start, candidates: candidates.collect() }
}

fn flags(release: &Release, verb: &str, before: &[String]) -> Vec<Flag> {
    match verb {
        "cluster" => scenario::FLAGS.to_vec(),
        "journal" | "logs" => super::commands::logs::FLAGS.to_vec(),
        "ls" | "du" | "cd" => Vec::new(),
        "wal" => WAL.to_vec(),
        "propose-conf-change" => CONF_CHANGE.to_vec(),
        "load" => super::commands::load::LOAD.to_vec(),
        "work" => super::commands::work::WORK.to_vec(),
        "register" => super::commands::work::REGISTER.to_vec(),
        "wipe" => super::member_action::WIPE.to_vec(),
        "restart" => super::syntax::restart::flags(),
        "odds" | "decided" | "soak" | "compare" => super::syntax::what_if::flags(verb).to_vec(),
        "run" if before.get(1).is_some_and(|word| word == "until") => RUN.to_vec(),
        _ => call::flags(release, command(release, before)),
    }
}

/// Returns the name of the command of etcdctl or etcdutl that the words begin with.
fn command(release: &Release, words: &[String]) -> &'static str {
    let words: Vec<Vec<u8>> = words.iter().map(|word| word.clone().into_bytes()).collect();
    commands::find(release, &words).0.name
}

fn named<'a>(flags: &'a [Flag], word: &str) -> Option<&'a Flag> {
    flags.iter().find(|flag| {
        word.strip_prefix("--") == Some(flag.name)
            || flag.short.is_some_and(|letter| word == format!("-{letter}"))
    })
}

fn spelled(flag: &Flag) -> String {
    let sign = if flag.takes == Takes::Bool { "" } else { "=" };
    format!("--{}{sign}", flag.name)
}

fn values(flag: &Flag, names: &Names) -> Vec<String> {
    match flag.takes {
        Takes::Bool => vec!["true".into(), "false".into()],
        Takes::OneOf(words) => words.iter().map(|word| word.to_string()).collect(),
        Takes::Text if flag.name == "endpoints" => names.members(),
        Takes::Text | Takes::Number | Takes::Count | Takes::Span => Vec::new(),
    }
}

fn ids(names: &Names) -> Vec<String> {
    names.ids.iter().map(|id| format!("{id:x}")).collect()
}

fn why(before: &[String], names: &Names) -> Vec<String> {
    match before {
        [_] => {
            let questions = ["no-leader", "entry", "read", "txn"].map(String::from);
            questions.into_iter().chain(names.members()).collect()
        }
        [_, entry, _] if entry == "entry" => names.members(),
        [_, read] if read == "read" => names.clients(),
        [_, member] if !["entry", "no-leader", "txn"].contains(&member.as_str()) => {
            vec!["not-leader".into()]
        }
        _ => Vec::new(),
    }
}

fn positional(verb: &str, before: &[String], names: &Names) -> Vec<String> {
    let place = before.len();
    let clients = names.clients().into_iter();
    let clause = |from: usize| {
        let words: Vec<&str> = before[from..].iter().map(String::as_str).collect();
        clause::next(&words, names.members())
    };
    match verb {
        "partition" => {
            let free = names.members().into_iter().filter(|name| !before.contains(name));
            let bar = (place > 1 && before[place - 1] != "|").then(|| "|".to_string());
            free.chain(bar).collect()
        }
        "cut" | "mend" | "hold" | "release" => match (place, before.last().map(String::as_str)) {
            (1, _) | (3, Some("->" | "<->")) => {
                names.members().into_iter().chain(clients).collect()
            }
            (2, _) => [vec!["->".into()], names.members(), clients.collect()].concat(),
            _ => Vec::new(),
        },
        "isolate" | "shutdown" | "crash" | "wipe" | "pause" | "resume" | "restart" | "fsync"
        | "campaign" | "log" | "journal" | "logs" | "export" | "metrics" | "wal"
            if place == 1 =>
        {
            let who = Who::NAMED.iter().filter(|_| MemberAction::named(verb).is_some());
            let clients = clients.filter(|_| ["pause", "resume", "isolate"].contains(&verb));
            let who = who.map(|(name, _)| name.to_string());
            names.members().into_iter().chain(who).chain(clients).collect()
        }
        "why" => why(before, names),
        "program" => clause::programs(&before[1..]),
        "expect" | "breakpoint" => clause(1),
        "odds" | "decided" => {
            clause(before.iter().position(|word| Clause::begins(word)).unwrap_or(place))
        }
        "path" if place == 1 => clients.chain(["events".into(), "lease".into()]).collect(),
        "load" if place == 2 => LoadKind::NAMED.map(|(name, _)| name.to_string()).to_vec(),
        "run" if place == 1 => vec!["until".into()],
        "run" if place == 2 && before[1] == "until" => {
            let decisions = super::clause::goal::decisions().into_iter();
            let named = Goal::NAMED.iter().map(|(name, _)| name.to_string());
            named.chain(clause(2)).chain(decisions).collect()
        }
        "run" if place > 2 && before[1] == "until" && Clause::begins(&before[2]) => clause(2),
        "run" if place == 3 && before[1] == "until" => names.members(),
        "pause" if place > 1 && before[1] == "when" => clause(2),
        "move-leader" if place == 1 => ids(names),
        _ if command(names.etcdctl, before) == before.join(" ")
            && let words @ [_, ..] = &call::subcommands(names.etcdctl, &before.join(" "))[..] =>
        {
            words.iter().map(|word| word.to_string()).collect()
        }
        "member" if place == 2 => match before[1].as_str() {
            "add" => {
                let last = names.members.iter().max().copied().unwrap_or_default();
                vec![last.next().to_string()]
            }
            "promote" | "remove" | "update" => ids(names),
            _ => Vec::new(),
        },
        "help" if place == 1 => help::listed().map(|e| e.name.to_string()).collect(),
        _ => verbs::offer(verb, place, names),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names() -> Names {
        Names {
            members: [1, 2, 3].map(MachineId).to_vec(),
            ids: vec![0xa1, 0xb2],
            clients: vec![1],
            etcdctl: &crate::base::V3_5_16,
        }
    }

    #[test]
    fn completion_offers_what_may_follow() {
        let names = names();
        let cases = [
            ("pa", vec!["pause", "partition", "path"]),
            ("ls -l ", vec!["n1.etcd/", "n2.etcd/", "n3.etcd/"]),
            ("du n2.etcd/member/", vec!["n2.etcd/member/snap/", "n2.etcd/member/wal/"]),
            ("etcdutl snapshot status n1.etcd/member/snap/", vec!["n1.etcd/member/snap/db"]),
            ("clock ", vec!["n1", "n2", "n3"]),
            ("crash ", vec!["n1", "n2", "n3", "leader", "all"]),
            ("get a --co", vec!["--count-only", "--consistency=", "--command-timeout="]),
            ("get a --consistency=", vec!["l", "s"]),
            ("get a -w ", vec!["simple", "json", "fields", "table", "protobuf"]),
            ("get a --endpoints=n1,", vec!["n1", "n2", "n3"]),
            ("etcdctl g", vec!["get"]),
            (
                "mem",
                vec![
                    "member list",
                    "member add",
                    "member update",
                    "member promote",
                    "member remove",
                ],
            ),
            ("member ", vec!["add", "list", "promote", "remove", "update"]),
            ("member add ", vec!["n4"]),
            ("c1: member remove ", vec!["a1", "b2"]),
            ("move-leader b", vec!["b2"]),
            ("endpoint status --c", vec!["--cluster", "--command-timeout="]),
            ("partition n1 ", vec!["n2", "n3", "|"]),
            ("cut n1 ", vec!["->", "n1", "n2", "n3", "c1"]),
            ("run until became-l", vec!["became-leader"]),
            ("put \"a", vec![]),
            ("put a # ", vec![]),
            ("why ", vec!["no-leader", "entry", "read", "txn", "n1", "n2", "n3"]),
            ("why n", vec!["no-leader", "n1", "n2", "n3"]),
            ("why n1 ", vec!["not-leader"]),
            ("why entry ", vec![]),
            ("why entry 5 ", vec!["n1", "n2", "n3"]),
            ("why read ", vec!["c1"]),
            ("why no-leader ", vec![]),
            ("why txn ", vec![]),
            ("path ", vec!["c1", "events", "lease"]),
            ("expect le", vec!["leader", "leaders"]),
            ("expect leader ", vec!["n1", "n2", "n3"]),
            ("expect key a ", vec!["=", "gone"]),
            ("expect commit >= 7 o", vec!["on"]),
            ("expect commit >= 7 on n1 ", vec!["n1", "n2", "n3"]),
            ("expect role n1 le", vec!["leader"]),
            ("pause when le", vec!["leader", "leaders"]),
            ("pause n1 le", vec![]),
        ];
        for (line, candidates) in cases {
            assert_eq!(complete(line, &names).candidates, candidates, "{line}");
        }
        let found = complete("get a --endpoints=n1,", &names);
        assert_eq!(found.start, "get a --endpoints=n1,".len());
        let newer = Names { etcdctl: &crate::base::V3_7_4, ..names.clone() };
        for (line, old, new) in [
            ("downgrade ", vec![], vec!["cancel", "enable", "validate"]),
            ("get a --st", vec![], vec!["--stream"]),
            ("snapshot ", vec!["restore", "save", "status"], vec!["save"]),
            ("etcdutl migrate --f", vec![], vec!["--force"]),
        ] {
            assert_eq!(complete(line, &names).candidates, old, "{line}");
            assert_eq!(complete(line, &newer).candidates, new, "{line}");
        }
    }
}
