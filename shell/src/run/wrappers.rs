//! Programs that run a command somewhere else, and programs that look after a machine. Here they only choose a member.

use super::{Scope, Shell, Status, io::Io};
use crate::wanted;

/// The flags of kubectl, docker and their like that take the next word as their value.
const CONTAINER_FLAGS: &str = "-n --namespace -c --container --context --kubeconfig -e --env -u --user \
    -w --workdir -r --runtime-endpoint -f --file -H --host";

/// The folder from which the kubelet runs static pods.
const MANIFESTS: &str = "/etc/kubernetes/manifests";

const SHELLS: [&str; 2] = ["sh", "bash"];

/// Skips the flags at the start. `valued` lists the ones that take the next word.
fn after_flags<'a, 'b>(mut args: &'a [&'b str], valued: &str) -> &'a [&'b str] {
    while let Some(flag) = args.first().filter(|word| word.starts_with('-')) {
        let count = 1 + usize::from(valued.split(' ').any(|known| known == *flag));
        args = args.get(count..).unwrap_or_default();
    }
    args
}

/// Returns the values of a flag, written `--flag value` or `--flag=value`.
pub fn values<'a>(args: &[&'a str], flag: &str) -> Vec<&'a str> {
    let value = |(at, word): (usize, &&'a str)| match word.strip_prefix(flag)? {
        "" => args.get(at + 1).copied(),
        rest => rest.strip_prefix('='),
    };
    args.iter().enumerate().filter_map(value).collect()
}

impl Shell {
    pub(super) async fn wrapper(&self, name: &str, args: &[&str], io: &Io) -> Status {
        match name {
            "sudo" | "env" => self.subshell(self.with_settings(name, args, io)).await,
            "sh" | "bash" | "source" | "." => self.inner_shell(name, args, io).await,
            "kubectl" | "oc" | "docker" | "podman" | "nerdctl" | "crictl" => {
                self.container(name, args, io).await
            }
            "ssh" => {
                let Some((host, command)) = after_flags(args, "-i -p -l -o -J -F").split_first()
                else {
                    return Err(text!("write {} and the name of a member, such as n2", name).into());
                };
                let (host, command) = (host.rsplit('@').next().unwrap_or(host), command.join(" "));
                let words = ["sh", "-c", &command];
                self.on_host(host, &[], &words[..if command.is_empty() { 1 } else { 3 }], io).await
            }
            "systemctl" | "service" => self.service(name, args, io).await,
            "journalctl" => self.ask(format!("journal n{}", self.machine()), io).await,
            "etcd" => self.server(args, io).await,
            "mkdir" | "mv" | "cp" | "rm" | "chown" | "chmod" | "cd" | "touch" | "ls" => {
                self.files(name, args, io).await
            }
            _ => self.lab_command(name, args, io).await,
        }
    }

    /// Returns the member on whose machine the terminal is. Your own machine forwards to n1.
    pub(super) fn machine(&self) -> usize {
        self.session.borrow().scope.machine.unwrap_or(1)
    }

    /// `sudo` and `env`. Like the real one, `sudo` drops the variables unless you write `-E`.
    async fn with_settings(&self, name: &str, args: &[&str], io: &Io) -> Status {
        if name == "sudo" && !args.contains(&"-E") {
            self.session.borrow_mut().scope.variables.clear();
        }
        let args = after_flags(args, "-u -g");
        let count = args.iter().take_while(|word| wanted::assignment(word).is_some()).count();
        self.export(&args[..count])?;
        match args[count..] {
            [] | ["su", ..] => {
                self.note(text!("you can already do everything here, so {} changed nothing", name))
            }
            _ => self.call(&args[count..], io).await,
        }
    }

    async fn inner_shell(&self, name: &str, args: &[&str], io: &Io) -> Status {
        let rest = after_flags(args, "-o");
        let is_text = args[..args.len() - rest.len()].iter().any(|flag| flag.ends_with('c'));
        let script = match rest.first() {
            Some(text) if is_text => text.to_string(),
            file => self.read_file(file.unwrap_or(&"-"), None, io)?,
        };
        if !SHELLS.contains(&name) {
            return self.script(&script, io).await;
        }
        self.subshell(async {
            self.session.borrow_mut().scope.variables.retain(|_, it| it.is_exported);
            for (at, value) in rest.iter().skip(usize::from(is_text)).enumerate() {
                self.set(&at.to_string(), value, false);
            }
            self.script(&script, io).await
        })
        .await
    }

    async fn container(&self, name: &str, args: &[&str], io: &Io) -> Status {
        let rest = after_flags(args, CONTAINER_FLAGS);
        let rest = rest.strip_prefix(&["compose"]).unwrap_or(rest);
        let (verb, rest) = rest.split_first().unwrap_or((&"", &[]));
        match (*verb, after_flags(rest, CONTAINER_FLAGS)) {
            ("exec" | "rsh", [host, command @ ..]) => {
                let command = after_flags(command, CONTAINER_FLAGS);
                let flags = &args[..args.len() - command.len()];
                let settings = [values(flags, "-e"), values(flags, "--env")].concat();
                self.on_host(host, &settings, command, io).await
            }
            ("logs", [host, ..]) => self.ask(format!("journal n{}", self.member_of(host)), io).await,
            ("stop" | "start" | "restart", [host, ..]) => self.control(verb, self.member_of(host), io).await,
            _ => Err(text!(
                "{} only has exec and logs here: type status to see the members, then {} exec n1 etcdctl …",
                name,
                name
            )
            .into()),
        }
    }

    /// Returns the member for a host, a pod or a container. A container called `etcd` is on the terminal's own machine.
    pub(super) fn member_of(&self, host: &str) -> usize {
        if ["etcd", "localhost", "127.0.0.1"].contains(&host) {
            return self.machine();
        }
        let is_new = !self.session.borrow().hosts.has(host);
        let member = self.session.borrow_mut().hosts.member(host, self.lab.borrow().running.len());
        if is_new && crate::address::named_member(host).is_none() {
            let _ = self.note(text!("{} stands for n{} here", host, member));
        }
        member
    }

    /// Runs a command on a member's machine. Without a command, the terminal stays there until `exit`.
    async fn on_host(&self, host: &str, settings: &[&str], command: &[&str], io: &Io) -> Status {
        let member = self.member_of(host);
        let enter = || {
            let pair = |word: &&str| match word.split_once('=') {
                Some((name, value)) => (name.to_string(), value.to_string()),
                None => (word.to_string(), self.get(word).unwrap_or_default()),
            };
            let settings: Vec<_> = settings.iter().map(pair).collect();
            let scope = Scope { machine: Some(member), ..Scope::default() };
            let outer = std::mem::replace(&mut self.session.borrow_mut().scope, scope);
            settings.iter().for_each(|(name, value)| self.set(name, value, true));
            outer
        };
        let is_shell = |path: &&str| SHELLS.contains(&path.rsplit('/').next().unwrap_or(path));
        if command.len() <= 1 && command.iter().all(is_shell) && io.stdin.is_none() {
            let outer = enter();
            self.session.borrow_mut().outer.push(outer);
            return self
                .note(text!("this terminal is on the machine of n{} until you type exit", member));
        }
        self.subshell(async {
            enter();
            self.call(command, io).await
        })
        .await
    }

    async fn service(&self, name: &str, args: &[&str], io: &Io) -> Status {
        let mut words: Vec<&str> =
            args.iter().copied().filter(|word| !word.starts_with('-')).collect();
        if name == "service" {
            words.reverse();
        }
        let member = self.machine();
        let is_etcd = words.iter().any(|word| word.starts_with("etcd"));
        match words.first().copied().filter(|_| is_etcd) {
            Some(verb @ ("stop" | "start" | "restart")) => self.control(verb, member, io).await,
            Some("status" | "is-active") if self.is_running(member) => {
                self.write(&io.stdout, "active\n")
            }
            Some("status" | "is-active") => self.write(&io.stdout, "inactive\n").map(|_| 3),
            _ => self.note(text!(
                "the lab only stops, starts and restarts etcd, so {} changed nothing",
                name
            )),
        }
    }

    pub(super) fn is_running(&self, member: usize) -> bool {
        self.lab.borrow().running.get(member - 1) == Some(&true)
    }

    /// Stops, starts or restarts a member.
    async fn control(&self, verb: &str, member: usize, io: &Io) -> Status {
        let mut code = 0;
        if verb != "start" && self.is_running(member) {
            code = self.ask(format!("crash n{member}"), io).await?;
        }
        if verb != "stop" && !self.is_running(member) {
            code = self.ask(format!("start n{member}"), io).await?;
        }
        self.note(match self.is_running(member) {
            true => text!("etcd is running on n{} now", member),
            false => text!("etcd isn't running on n{} now", member),
        })?;
        Ok(code)
    }

    async fn files(&self, name: &str, args: &[&str], io: &Io) -> Status {
        let paths = after_flags(args, "");
        let is_known = |path: &str| self.session.borrow().files.contains_key(path);
        let is_manifest = |path: &str| path.contains("etcd") || path.contains('*');
        match (name, paths) {
            ("rm", [path]) if is_known(path) => drop(self.session.borrow_mut().files.remove(*path)),
            ("mv" | "cp", [from, to]) if is_known(from) => {
                let text = self.read_file(from, None, io)?;
                self.session.borrow_mut().files.retain(|path, _| name == "cp" || path != from);
                self.write(&self.open(to, false, io), &text)?;
            }
            ("mv", [from, _]) if from.starts_with(MANIFESTS) && is_manifest(from) => {
                return self.control("stop", self.machine(), io).await;
            }
            ("mv", [from, to]) if to.starts_with(MANIFESTS) && is_manifest(from) => {
                return self.control("start", self.machine(), io).await;
            }
            ("rm" | "mv", [path, ..]) if path.starts_with("/var/lib/etcd") => {
                let member = self.machine();
                return self.note(text!(
                    "{} changed nothing: to empty the data directory, type wipe n{}",
                    name,
                    member
                ));
            }
            _ => {
                return self
                    .note(text!("the lab has no folders and needs none, so {} did nothing", name));
            }
        }
        Ok(0)
    }
}
