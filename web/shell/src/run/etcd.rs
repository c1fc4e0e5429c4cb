//! Turns `etcdctl`, `etcdutl`, `curl` and the lab's own commands into lines for the host.

use super::io::{Io, Sink};
use super::ports::local_ports;
use super::{Session, Shell, Status, too_many, wrappers::values};
use crate::address::{self, Address, CLIENT_PORTS, PEER_PORTS, member_at, named_member};
use crate::messages::{Captured, Event};
use crate::wanted::{is_program, operands};
use crate::{Text, password, syntax::own_signs};
use std::{future::poll_fn, task::Poll};

/// The most commands of the lab in one line.
const COMMANDS_MAX: usize = 2_000;

/// How many words of `kubectl exec` and its like may come before `etcdctl`.
const WRAPPER_WORDS: usize = 32;

/// Returns a word in a form that both the lab and the shell read back. `signs` need no quotes.
pub fn quote(word: &str, signs: &str) -> String {
    crate::work::add(word.len());
    let is_plain = |c: char| c.is_alphanumeric() || "_-+=/.,:@%".contains(c) || signs.contains(c);
    if !word.is_empty() && word.chars().all(is_plain) {
        return word.into();
    }
    if !word.contains(|c: char| c == '\'' || c.is_ascii_control()) {
        return format!("'{word}'");
    }
    let mut quoted = String::from("$'");
    for c in word.chars() {
        match c {
            '\n' => quoted += "\\n",
            '\'' | '\\' => quoted.extend(['\\', c]),
            _ if c.is_ascii_control() => quoted += &format!("\\x{:02x}", c as u8),
            _ => quoted.push(c),
        }
    }
    quoted + "'"
}

/// Names our command for `Start-Sleep`, which tutorials for Windows put between their steps.
fn no_powershell(name: &str, args: &[&str]) -> Text {
    let ours = match args {
        [unit, time] if unit.starts_with("-m") || unit.starts_with("-M") => format!("run {time}ms"),
        _ => format!("sleep {}", args.last().unwrap_or(&"1")),
    };
    text!("there's no program called {} here: did you mean {}?", name, ours)
}

impl Shell {
    /// Lets the host run a line, and waits for its answer.
    pub(super) async fn ask(&self, line: String, io: &Io) -> Status {
        self.used.borrow_mut().commands += 1;
        if self.used.borrow().commands > COMMANDS_MAX {
            return Err(too_many(COMMANDS_MAX).into());
        }
        let (stdout, stderr) = (io.stdout != Sink::Stdout, io.stderr != Sink::Stderr);
        self.emit(Event::Run(line, Captured { stdout, stderr }));
        self.shown.take();
        self.answer.take();
        let answer = poll_fn(|_| self.answer.take().map_or(Poll::Pending, Poll::Ready)).await;
        self.write(&io.stderr, if stderr { &answer.stderr } else { "" })?;
        self.write(&io.stdout, if stdout { &answer.stdout } else { "" })?;
        Ok(answer.code)
    }

    /// Returns true if these words begin a command whose other words are keys or members, and no files.
    pub(super) fn takes_keys(&self, words: &[String]) -> bool {
        let Some(name) = words.first().filter(|name| *name != "etcdutl") else { return false };
        let lab = self.lab.borrow();
        name.ends_with(':') && !words.get(1).is_some_and(|it| ["ls", "du"].contains(&it.as_str()))
            || name.starts_with('-')
            || lab.verbs.iter().any(|verb| verb == name)
            || lab.requests.iter().any(|verb| verb.starts_with(name))
            || words.iter().take(WRAPPER_WORDS).any(|word| word.ends_with("etcdctl"))
    }

    pub(super) async fn lab_command(&self, name: &str, args: &[&str], io: &Io) -> Status {
        let is_verb = self.lab.borrow().verbs.iter().any(|verb| verb == name);
        // etcdctl accepts the start of a command, such as `compact`
        let is_request = self.lab.borrow().requests.iter().any(|verb| verb.starts_with(name));
        let words = [&[name], args].concat();
        match name {
            "etcdctl" => self.etcdctl(None, args, io).await,
            "etcdutl" => self.etcdctl(None, &words, io).await,
            "curl" => self.curl(args, io).await,
            _ if matches!(
                words[..],
                ["json_pp"]
                    | ["python" | "python3", "-m", "json.tool"]
                    | ["python" | "python3", "-mjson.tool"]
            ) =>
            {
                self.note(text!("the lab uses {} in place of {}", "jq .", words.join(" ")))?;
                self.call(&["jq", "."], io).await
            }
            _ if name.ends_with(':') && !args.is_empty() => {
                self.etcdctl(Some(name), args, io).await
            }
            _ if is_verb => {
                let signs = own_signs(name, args.first().unwrap_or(&""));
                let words: Vec<String> = words.iter().map(|word| quote(word, signs)).collect();
                self.ask(words.join(" "), io).await
            }
            _ if is_request || name.starts_with('-') => self.etcdctl(None, &words, io).await,
            "Start-Sleep" => Err(no_powershell(name, args).into()),
            _ => Err(self.no_program(name).into()),
        }
    }

    fn no_program(&self, name: &str) -> Text {
        // a phone's keyboard begins a line with a capital letter
        let (lower, lab) = (name.to_ascii_lowercase(), self.lab.borrow());
        let is_known = lower == "etcdctl"
            || is_program(&lower)
            || lab.verbs.iter().chain(&lab.requests).any(|verb| *verb == lower);
        if lower != name && is_known {
            text!("there's no program called {} here: did you mean {}?", name, lower)
        } else {
            text!("there's no program called {} here: type help to see the commands", name)
        }
    }

    /// `place` is a client or a machine that was typed before the command, such as `c2:`. For etcdutl, the first argument is
    /// `etcdutl`, and it reads no variables.
    async fn etcdctl(&self, place: Option<&str>, args: &[&str], io: &Io) -> Status {
        let operands = operands(args);
        let mut line = Vec::new();
        let is_etcdutl = args.first() == Some(&"etcdutl");
        for (name, value) in
            self.exported().iter().filter(|(name, _)| name.starts_with("ETCDCTL_") && !is_etcdutl)
        {
            let is_address = name == "ETCDCTL_ENDPOINTS";
            let value =
                if is_address { self.mapped_flag("--endpoints", value) } else { value.clone() };
            line.push(format!("{name}={}", quote(&value, "")));
        }
        let machine = self.session.borrow().scope.machine.map(|member| format!("n{member}: "));
        let program = machine.unwrap_or_default() + if is_etcdutl { "" } else { "etcdctl" };
        let first = place.map_or(program.trim_end().into(), |place| quote(place, ""));
        line.extend(Some(first).filter(|first| !first.is_empty()));
        if let ["member", "add", name, ..] = operands[..] {
            self.add_host(name, &values(args, "--peer-urls").join(","));
        }
        for (word, before) in args.iter().zip([&""].into_iter().chain(args)) {
            let word = match word.split_once('=') {
                _ if address::FLAGS.contains(before) => self.mapped_flag(before, word),
                Some((flag, list)) if address::FLAGS.contains(&flag) => {
                    format!("{flag}={}", self.mapped_flag(flag, list))
                }
                _ if is_etcdutl || operands.first() == Some(&"snapshot") => self.absolute(word),
                _ => word.to_string(),
            };
            line.push(quote(&word, ""));
        }
        // other commands leave the input alone, because it may belong to a `while read` around them
        let is_put = matches!(operands[..], ["put", _]);
        let asks = matches!(operands[..], ["txn", ..] | ["user", "add" | "passwd", ..]);
        if io.stdin.is_some() && (is_put || asks || args.contains(&"-i")) {
            let input = io.read();
            let needs_dashes = input.starts_with('-') && !args.contains(&"--");
            line.push(match input.strip_suffix('\n') {
                None if is_put && needs_dashes => format!("-- {}", quote(&input, "")),
                None if is_put => quote(&input, ""),
                text => format!("<<< {}", quote(text.unwrap_or(&input), "")),
            });
        } else if io.stdin.is_some()
            && password::asks_to_log_in(&line.iter().map(String::as_str).collect::<Vec<_>>())
        {
            line.push(format!("<<< {}", quote(io.read_line().trim_end_matches('\n'), "")));
        }
        let status = self.ask(line.join(" "), io).await;
        if let (["member", "list"], Sink::Buffer(output)) = (&operands[..], &io.stdout) {
            // a member that hasn't started has no name, so runbooks search for the address that they gave it
            for (member, url) in &self.session.borrow().peer_urls {
                let ours = format!("http://127.0.0.1:{}", PEER_PORTS + member);
                output.replace_with(|text| text.replace(&ours, url));
            }
        }
        status
    }

    async fn curl(&self, args: &[&str], io: &Io) -> Status {
        let machine = self.session.borrow().scope.machine;
        let mut line = vec!["curl".to_string()];
        for (word, before) in args.iter().zip([&""].into_iter().chain(args)) {
            let mut word = word.to_string();
            if let Some(file) = word.strip_prefix('@').filter(|_| before.starts_with('-')) {
                word = self.read_file(file, None, io)?;
            } else if !["-d", "--data", "-H", "-u"].contains(before) {
                word = self.mapped(&word, CLIENT_PORTS);
                let own =
                    ["127.0.0.1:2379/", "localhost:2379/", "127.0.0.1:2381/", "localhost:2381/"];
                let path = own.iter().find_map(|own| Some(word.split_once(own)?.1));
                if let Some((member, path)) = machine.zip(path) {
                    word = format!("http://127.0.0.1:{}/{path}", CLIENT_PORTS + member);
                }
            }
            line.push(quote(&word, ""));
        }
        self.ask(line.join(" "), io).await
    }

    /// Gives the host of a new member a machine: the one that its name says, or one that isn't used yet.
    fn add_host(&self, name: &str, urls: &str) {
        let bare = address::without_brackets(urls);
        let Session { hosts, ports, peer_urls, added_names, .. } = &mut *self.session.borrow_mut();
        if let Some(member) = local_ports(bare.split(',')).find_map(|port| member_at(port.into())) {
            hosts.bind(&[name], member);
            added_names.insert(member, name.into());
            return;
        }

        // outside a tutorial with its own ports, an unknown one is a mistake that etcd has to show
        let is_meant = |address: &Address| !address.is_local() || ports.are_chosen();
        let Some(address) = bare.split(',').filter_map(Address::parse).find(is_meant) else {
            return;
        };
        let known = match address.is_local() {
            true => ports.get(address.port).and_then(member_at),
            false => hosts.get(address.host),
        };
        let is_taken = known.is_some_and(|member| self.is_running(member));
        if is_taken && address.is_local() {
            return;
        }

        let unused = self.lab.borrow().running.len() + 1;
        let vacant = if is_taken { None } else { known };
        let member = named_member(name).or(named_member(address.host)).or(vacant).unwrap_or(unused);
        if address.is_local() {
            ports.bind(address.port, PEER_PORTS + member);
            hosts.bind(&[name], member);
        } else {
            hosts.bind(&[name, address.host], member);
        }
        added_names.insert(member, name.into());
        peer_urls.insert(member, urls.into());
    }

    /// Maps the value of one of [`address::FLAGS`].
    fn mapped_flag(&self, flag: &str, list: &str) -> String {
        if flag != "--endpoints" {
            return self.mapped(list, PEER_PORTS);
        }
        // curl gets no such guess, because its port may be another program's
        for port in local_ports(list.split(',')) {
            self.session.borrow_mut().ports.guess(port, self.lab.borrow().running.len());
        }
        self.mapped(list, CLIENT_PORTS)
    }

    /// Returns the lab's port that stands in for an address. Another machine gets one from `base` on.
    fn lab_port(&self, address: &Address, base: usize) -> Option<usize> {
        let mut session = self.session.borrow_mut();
        if address.is_local() {
            return session.ports.get(address.port);
        }
        Some(base + session.hosts.member(address.host, self.lab.borrow().running.len()))
    }

    /// Replaces the foreign addresses in a list with those of members, and says so.
    fn mapped(&self, list: &str, base: usize) -> String {
        let (mut all, mut old, mut new) = (Vec::new(), Vec::new(), Vec::new());
        let bare = address::without_brackets(list);
        // without a scheme, etcdctl doesn't read the address as a URL
        if bare != list && list.contains("://") {
            let _ = self.note(text!(
                "the lab leaves out the brackets in {}. They're meant for IPv6, and a real etcdctl 3.7.4 can't connect with them",
                list
            ));
        }
        for one in bare.split(',') {
            let mapped = Address::parse(one).and_then(|it| Some((self.lab_port(&it, base)?, it)));
            let Some((port, Address { label, path, .. })) = mapped else {
                all.push(one.to_string());
                continue;
            };
            all.push(format!("{label}http://127.0.0.1:{port}{path}"));
            old.push(&one[label.len()..one.len() - path.len()]);
            new.extend(member_at(port).map(|member| format!("n{member}")));
        }
        if !old.is_empty() {
            let _ =
                self.note(text!("the lab uses {} in place of {}", new.join(", "), old.join(", ")));
        }
        all.join(",")
    }
}
