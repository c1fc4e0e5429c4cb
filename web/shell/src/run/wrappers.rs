//! Programs that run a command somewhere else, and programs that look after a machine. Here they only choose a member.

use super::containers::{is_etcd, is_etcd_manifest};
use super::docker::{Container, no_containers};
use super::{Scope, Shell, Status, Undo, io::Io};
use crate::filters::{Flags, unsupported};
use crate::wanted;

/// The flags of kubectl, docker and their like. Apart from `-e`, they only say how to reach the container. The
/// digits stand for flags that have no short form.
const CONTAINER_SWITCHES: &str = "i=stdin=interactive t=tty T=no-TTY q=quiet 1=privileged";
const CONTAINER_VALUES: &str = "n=namespace c=container 2=context=kubeconfig=config e=env u=user \
    w=workdir r=runtime-endpoint f=file H=host p=project-name 3=env-file=profile";

/// The flags of `journalctl` and `kubectl logs`. The lab follows the number of lines, and names the filters that it lacks.
const LOG_SWITCHES: &str =
    "f=follow p=previous t=timestamps r=reverse b=boot x e l=full q=quiet 1=no-pager=no-color";
const LOG_VALUES: &str = "S=since=since-time U=until o=output g=grep u=unit";
const LOG_LACKS: &str = "fptrSUog";

/// The folder from which the kubelet runs static pods.
const MANIFESTS: &str = "/etc/kubernetes/manifests";

const SHELLS: [&str; 2] = ["sh", "bash"];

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
            "kubectl" | "oc" | "docker" | "docker-compose" | "podman" | "nerdctl" | "crictl" => {
                self.container(name, args, io).await
            }
            "ssh" => {
                let flags = Flags::leading(name, args, "t T q n A C x 4 6", "i p l o J F")?;
                let io = &Io { stdin: io.stdin.clone().filter(|_| !flags.has('n')), ..io.clone() };
                let Some((host, command)) = flags.words.split_first() else {
                    return Err(text!("write {} and the name of a member, such as n2", name).into());
                };
                let (host, command) = (host.rsplit('@').next().unwrap_or(host), command.join(" "));
                let words = ["sh", "-c", &command];
                let words = &words[..if command.is_empty() { 1 } else { 3 }];
                self.on_machine(self.member_of(host), &[], words, io).await
            }
            "systemctl" | "service" => self.service(name, args, io).await,
            "goreman" => self.goreman(args, io).await,
            "journalctl" => {
                let switches = LOG_SWITCHES.replace("p=previous t=timestamps", "");
                let flags = Flags::parse(
                    name,
                    args,
                    &switches,
                    &format!("{LOG_VALUES} n=lines p=priority"),
                )?;
                if let Some(unit) =
                    flags.values('u').iter().chain(&flags.words).find(|it| !is_etcd(it))
                {
                    return Err(unsupported(name, unit, "journalctl -u etcd").into());
                }
                self.journal(name, self.machine(), &flags, flags.value('n'), io).await
            }
            "etcd" => Box::pin(self.server(args, &Container::default(), io)).await,
            "mkdir" | "mv" | "cp" | "rm" | "chown" | "chmod" | "touch" => {
                self.files(name, args, io).await
            }
            _ if wanted::machine_label(name).is_some() && matches!(args, ["ls" | "du", ..]) => {
                self.on_machine(self.member_of(name.trim_end_matches(':')), &[], args, io).await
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
        let flags = match name {
            "sudo" => Flags::leading(name, args, "E=preserve-env H n i s", "u=user g=group")?,
            _ => Flags::leading(name, args, "i=ignore-environment", "u=unset")?,
        };
        if if name == "sudo" { !flags.has('E') } else { flags.has('i') } {
            self.session.borrow_mut().scope.variables.clear();
        }
        if name == "env" {
            self.unset(&flags.values('u'))?;
        }
        let args = &flags.words;
        let count = args.iter().take_while(|word| wanted::assignment(word).is_some()).count();
        self.export(&args[..count])?;
        match args[count..] {
            [] if name == "env" => self.printenv(&[], io),
            [] | ["su"] | ["su", "-"] | ["su", "root"] | ["su", "-", "root"] => {
                self.note(text!("you can already do everything here, so {} changed nothing", name))
            }
            _ => self.call(&args[count..], &io.apart()).await,
        }
    }

    async fn inner_shell(&self, name: &str, args: &[&str], io: &Io) -> Status {
        if SHELLS.contains(&name) {
            return self.subshell(self.new_shell(name, args, io)).await;
        }
        let [file, arguments @ ..] = args else {
            return Err(unsupported(name, "-", "source FILE").into());
        };
        let script = self.read_file(file, None, io)?;
        if arguments.is_empty() {
            return self.script(&script, io).await;
        }
        let old = self.session.borrow().scope.arguments.clone();
        self.set_arguments(arguments);
        self.undoing(Undo::Arguments(old), Box::pin(self.script(&script, io))).await
    }

    /// Forgets what a new shell doesn't inherit, and returns the streams for that shell.
    fn forget(&self, io: &Io) -> Io {
        let mut session = self.session.borrow_mut();
        let Scope { mut variables, machine, .. } = std::mem::take(&mut session.scope);
        variables.retain(|name, it| it.is_exported && name != "IFS");
        (session.scope, session.status) = (Scope { variables, machine, ..Scope::default() }, 0);
        Io { is_tested: false, level: 0, ..io.apart() }
    }

    /// Runs a text as `sh -c` does. Call it in a subshell.
    pub(super) async fn child(&self, text: &str, io: &Io) -> Status {
        self.script(text, &self.forget(io)).await
    }

    async fn new_shell(&self, name: &str, args: &[&str], io: &Io) -> Status {
        let io = &self.forget(io);
        // `-l` and `-i` read profiles, and the lab has none
        let (given, rest) = self.options(name, args, "csli")?;
        let rest = rest.strip_prefix(&["--"]).unwrap_or(rest);
        let (script, own, arguments) = match rest {
            [] if given.contains('c') => return Err(text!("write a command after {}", "-c").into()),
            [text] if given.contains('c') => (text.to_string(), name, &[][..]),
            [text, own, arguments @ ..] if given.contains('c') => {
                (text.to_string(), *own, arguments)
            }
            [file, arguments @ ..] if !given.contains('s') => {
                (self.read_file(file, None, io)?, *file, arguments)
            }
            arguments => (io.read(), name, arguments),
        };
        self.session.borrow_mut().scope.options.extend(given.contains('c').then_some('c'));
        self.set("0", own, false);
        self.set_arguments(arguments);
        self.script(&script, io).await
    }

    async fn journal(
        &self,
        name: &str,
        member: usize,
        flags: &Flags<'_>,
        last: Option<&str>,
        io: &Io,
    ) -> Status {
        self.left_out(name, flags, LOG_LACKS)?;
        let last = last.map(|last| {
            format!(" --last={}", super::etcd::quote(if last == "-1" { "all" } else { last }, ""))
        });
        self.ask(format!("journal n{member}{}", last.unwrap_or_default()), io).await
    }

    async fn container(&self, name: &str, args: &[&str], io: &Io) -> Status {
        // flags can come before the verb, before the container's name, and after it
        let mut settings = Vec::new();
        let mut after_flags = |args| {
            let flags = Flags::leading(name, args, CONTAINER_SWITCHES, CONTAINER_VALUES)?;
            settings.extend(flags.values('e'));
            Ok::<_, crate::Text>(&args[args.len() - flags.words.len()..])
        };
        let mut rest = after_flags(args)?;
        let is_compose = name == "docker-compose" || rest.first() == Some(&"compose");
        if let ["compose" | "container", after @ ..] = rest {
            rest = after_flags(after)?;
        }
        let (verb, rest) = rest.split_first().unwrap_or((&"", &[]));
        let rest = if ["exec", "rsh"].contains(verb) { after_flags(rest)? } else { rest };
        match (*verb, rest) {
            ("exec" | "rsh", [host, command @ ..]) => {
                let command = after_flags(command)?;
                let is_client =
                    command.iter().any(|word| word.contains("etcdctl") || word.contains("etcdutl"));
                match self.member_in(name, host) {
                    // etcdctl can run anywhere, and a container's ID doesn't say what's inside
                    Err(_) if is_client => self.in_container(None, &settings, command, io).await,
                    member => self.on_machine(member?, &settings, command, io).await,
                }
            }
            ("logs", [_, ..]) => {
                let valued =
                    format!("{LOG_VALUES} n=namespace c=container 2=context=kubeconfig 3=tail");
                let flags = Flags::parse(name, rest, LOG_SWITCHES, &valued)?;
                let [host] = flags.words[..] else {
                    return Err(
                        text!("write {} and the name of a member, such as n2", "logs").into()
                    );
                };
                let short = flags.value('n').filter(|_| !["kubectl", "oc"].contains(&name));
                self.journal(
                    name,
                    self.member_in(name, host)?,
                    &flags,
                    flags.value('3').or(short),
                    io,
                )
                .await
            }
            _ if ["kubectl", "oc"].contains(&name) => Err(text!(
                "there's no Kubernetes here, only etcd's members: {} exec n1 etcdctl … reaches one",
                name
            )
            .into()),
            ("up" | "start", _) if is_compose => Box::pin(self.compose_up(name, rest, io)).await,
            ("down", _) if is_compose => Box::pin(self.compose_down(name, rest, io)).await,
            ("run", _) if !is_compose => Box::pin(self.run_image(name, rest, io)).await,
            ("stop" | "start" | "restart" | "kill" | "pause" | "unpause", _)
                if is_compose || !rest.is_empty() =>
            {
                self.control_containers(name, is_compose, verb, rest, io).await
            }
            // tutorials put these in front of the start, often with `&&`
            ("pull" | "rmi", _) | ("network" | "volume", ["create", ..]) => self.note(text!(
                "the lab needs no images, networks or volumes, so {} did nothing",
                name
            )),
            ("network", _) => self.network(name, rest, io).await,
            _ => Err(no_containers(name).into()),
        }
    }

    /// Returns the member for a host, a pod or a container. A container called `etcd` is on the terminal's own machine.
    pub(super) fn member_of(&self, host: &str) -> usize {
        if ["etcd", "localhost", "127.0.0.1"].contains(&host) {
            return self.machine();
        }
        let is_new = self.session.borrow().hosts.get(host).is_none();
        let member = self.session.borrow_mut().hosts.member(host, self.lab.borrow().running.len());
        if is_new && crate::address::named_member(host).is_none() {
            let _ = self.note(text!("{} stands for n{} here", host, member));
        }
        member
    }

    /// Runs a command on a member's machine. Without a command, the terminal stays there until `exit`.
    async fn on_machine(
        &self,
        member: usize,
        settings: &[&str],
        command: &[&str],
        io: &Io,
    ) -> Status {
        let is_shell = |path: &&str| SHELLS.contains(&path.rsplit('/').next().unwrap_or(path));
        if command.len() <= 1 && command.iter().all(is_shell) && io.stdin.is_none() {
            let outer = self.enter(Some(member), settings);
            self.session.borrow_mut().outer.push(outer);
            return self
                .note(text!("this terminal is on the machine of n{} until you type exit", member));
        }
        self.in_container(Some(member), settings, command, io).await
    }

    /// Runs a command with no variables but `settings`, on a member's machine or your own.
    async fn in_container(
        &self,
        machine: Option<usize>,
        settings: &[&str],
        command: &[&str],
        io: &Io,
    ) -> Status {
        self.subshell(async {
            self.enter(machine, settings);
            self.call(command, &io.apart()).await
        })
        .await
    }

    /// Begins a new scope, and returns the old one.
    pub(super) fn enter(&self, machine: Option<usize>, settings: &[&str]) -> Scope {
        let pair = |word: &&str| match word.split_once('=') {
            Some((name, value)) => (name.to_string(), value.to_string()),
            None => (word.to_string(), self.get(word).unwrap_or_default()),
        };
        let settings: Vec<_> = settings.iter().map(pair).collect();
        let scope = Scope { machine, ..Scope::default() };
        let outer = std::mem::replace(&mut self.session.borrow_mut().scope, scope);
        settings.iter().for_each(|(name, value)| self.set(name, value, true));
        outer
    }

    async fn files(&self, name: &str, args: &[&str], io: &Io) -> Status {
        let paths: Vec<&str> = args.iter().copied().filter(|it| !it.starts_with('-')).collect();
        let is_known = |path: &str| self.session.borrow().files.contains_key(path);
        if ["rm", "mv", "cp"].contains(&name) && paths.iter().any(|path| is_known(path)) {
            // files have neither owners nor folders, so these flags change nothing
            Flags::parse(name, args, "f=force r=R=recursive p a", "")?;
        }
        match (name, &paths[..]) {
            ("rm", _) if paths.iter().any(|path| is_known(path)) => {
                self.session.borrow_mut().files.retain(|path, _| !paths.contains(&path.as_str()));
            }
            ("mv" | "cp", [from, to]) if is_known(from) => {
                let text = self.read_file(from, None, io)?;
                self.session.borrow_mut().files.retain(|path, _| name == "cp" || path != from);
                self.write(&self.open(to, false, io), &text)?;
            }
            ("mv", [from, _]) if from.starts_with(MANIFESTS) && is_etcd_manifest(from) => {
                return self.control("stop", self.machine(), io).await;
            }
            ("mv", [_, to])
                if to.starts_with(MANIFESTS) && paths.iter().any(|it| is_etcd_manifest(it)) =>
            {
                return self.control("start", self.machine(), io).await;
            }
            ("rm" | "mv", [path, ..]) if let Some(member) = self.owner(path) => {
                // A removed member's data would only keep its successor from starting. Any other
                // disk stays, because the terminal may be on another machine than you think.
                let is_whole =
                    ["etcd", "/member"].iter().any(|it| path.trim_end_matches('/').ends_with(it));
                if is_whole && self.is_removed(member) && !self.is_running(member) {
                    return self.ask(format!("wipe n{member}"), io).await;
                }
                return self.note(text!(
                    "{} changed nothing: to empty the data directory, type wipe n{}",
                    name,
                    member
                ));
            }
            ("cp", [path, ..]) if let Some(member) = self.owner(path) => {
                return self.note(text!(
                    "cp copied nothing: for a copy of the data, use snapshot save or export n{}",
                    member
                ));
            }
            _ => {
                return self.note(text!(
                    "the lab looks after its own files and folders, so {} did nothing",
                    name
                ));
            }
        }
        Ok(0)
    }
}
