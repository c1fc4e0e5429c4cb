//! Programs that stop, start and disconnect members: `systemctl`, `docker` and `goreman`. To stop a
//! process, they send SIGTERM or SIGINT, so a leader hands over first.

use super::{Shell, Status, containers, io::Io};
use crate::filters::{Flags, unsupported};

/// How many seconds a process gets to end before it's killed, as in Docker and goreman.
const GRACE_SECONDS: usize = 10;

impl Shell {
    pub(super) async fn service(&self, name: &str, args: &[&str], io: &Io) -> Status {
        let flags = Flags::parse(name, args, "q=quiet l=full 1=no-pager=now=no-block", "")?;
        let (mut words, silent) = (flags.words.clone(), super::io::Sink::Null);
        let stdout = if flags.has('q') { &silent } else { &io.stdout };
        if name == "service" {
            words.reverse();
        }
        let member = self.machine();
        let is_etcd = words.iter().any(|word| containers::is_etcd(word));
        let changes_config = match words[..] {
            ["restart", unit] => unit.starts_with("kubelet"),
            ["edit", _] => is_etcd,
            _ => words == ["daemon-reload"],
        };
        match words.first().copied().filter(|_| is_etcd) {
            Some(verb @ ("stop" | "start" | "restart")) => self.control(verb, member, io).await,
            Some("status" | "is-active") if self.is_running(member) => {
                self.write(stdout, "active\n")
            }
            Some("status" | "is-active") => self.write(stdout, "inactive\n").map(|_| 3),
            _ if changes_config => {
                self.note(text!(
                    "the lab has no configuration files, so {} changed nothing. To start etcd with other flags, type {}",
                    name,
                    self.restart_line()
                ))
            }
            _ => self.note(text!(
                "the lab only stops, starts and restarts etcd, so {} changed nothing",
                name
            )),
        }
    }

    pub(super) fn is_running(&self, member: usize) -> bool {
        self.lab.borrow().running.get(member - 1) == Some(&true)
    }

    /// `docker stop` and its like, for each container that is named. Without names, compose means all.
    pub(super) async fn control_containers(
        &self,
        name: &str,
        is_compose: bool,
        verb: &str,
        args: &[&str],
        io: &Io,
    ) -> Status {
        let valued = if verb == "kill" { "s=signal" } else { "t=time=timeout" };
        let flags = Flags::parse(name, args, "", valued)?;
        let verb = match flags.value('s').map(|signal| signal.trim_start_matches("SIG")) {
            None | Some("KILL" | "9") => verb,
            Some("TERM" | "15" | "INT" | "2") => "stop",
            Some("STOP") => "pause",
            Some("CONT") => "unpause",
            Some(other) => return Err(unsupported(name, other, "docker kill -s TERM n2").into()),
        };
        let has_no_grace = ["stop", "restart"].contains(&verb) && flags.value('t') == Some("0");

        let mut members = self.members_in(name, &flags.words)?;
        if is_compose && members.is_empty() {
            members = self.cluster_members();
            let is_paused = |member: &usize| self.lab.borrow().paused.contains(member);
            members.retain(|member| match verb {
                "kill" => self.is_running(*member),
                "pause" => self.is_running(*member) && !is_paused(member),
                "unpause" => is_paused(member),
                _ => true,
            });
        }

        let mut code = 0;
        for member in members {
            if has_no_grace && self.is_running(member) {
                self.ask(format!("crash n{member}"), io).await?;
            }
            code = code.max(match verb {
                "kill" => self.ask(format!("crash n{member}"), io).await?,
                "pause" => self.ask(format!("pause n{member}"), io).await?,
                "unpause" => self.ask(format!("resume n{member}"), io).await?,
                _ => self.control(verb, member, io).await?,
            });
        }
        Ok(code)
    }

    /// `docker network disconnect` and `connect`. Any name means the network between the members.
    pub(super) async fn network(&self, name: &str, args: &[&str], io: &Io) -> Status {
        let flags = Flags::parse(name, args, "f=force", "1=ip=alias")?;
        let [verb @ ("connect" | "disconnect"), _, host] = flags.words[..] else {
            let what = format!("network {}", args.join(" "));
            return Err(unsupported(name, &what, "docker network disconnect NETWORK n2").into());
        };
        let member = self.member_in(name, host)?;
        // `heal` may have reconnected some in the meantime
        let is_still_off =
            |other: &usize| *other != member && self.lab.borrow().isolated.contains(other);
        self.session.borrow_mut().disconnected.retain(is_still_off);

        if verb == "disconnect" {
            let code = self.ask(format!("isolate n{member}"), io).await?;
            if code == 0 {
                self.session.borrow_mut().disconnected.push(member);
                self.note(text!("this only cuts the links between n{} and the other members, and none to a client", member))?;
            }
            return Ok(code);
        }

        let (members, mut code) = (self.lab.borrow().running.len(), 0);
        let disconnected = self.session.borrow().disconnected.clone();
        for other in (1..=members).filter(|it| *it != member && !disconnected.contains(it)) {
            code = code.max(self.ask(format!("mend n{member} n{other}"), io).await?);
        }
        Ok(code)
    }

    /// Runs the members of etcd's guide to a local cluster.
    pub(super) async fn goreman(&self, args: &[&str], io: &Io) -> Status {
        let flags = Flags::leading("goreman", args, "", "f")?;
        match &flags.words[..] {
            ["start"] => {
                self.session.borrow_mut().ports.are_in_file = true;
                self.start_cluster(io).await
            }
            [verb @ "start", names @ ..]
            | ["run", verb @ ("stop" | "start" | "restart"), names @ ..]
                if !names.is_empty() =>
            {
                self.control_each(verb, self.members_in("goreman", names)?, io).await
            }
            _ => Err(unsupported("goreman", &args.join(" "), "goreman run stop etcd2").into()),
        }
    }

    /// Returns the machines whose member is still part of the cluster.
    pub(super) fn cluster_members(&self) -> Vec<usize> {
        (1..=self.lab.borrow().running.len()).filter(|member| !self.is_removed(*member)).collect()
    }

    /// Starts the members that are down.
    pub(super) async fn start_cluster(&self, io: &Io) -> Status {
        let mut down = self.cluster_members();
        down.retain(|member| !self.is_running(*member));
        if down.is_empty() {
            return self
                .note(text!("the cluster is already running: type status to see its members"));
        }
        self.control_each("start", down, io).await
    }

    pub(super) async fn control_each(&self, verb: &str, members: Vec<usize>, io: &Io) -> Status {
        let mut code = 0;
        for member in members {
            code = code.max(self.control(verb, member, io).await?);
        }
        Ok(code)
    }

    /// Stops, starts or restarts a member.
    pub(super) async fn control(&self, verb: &str, member: usize, io: &Io) -> Status {
        if verb == "start" && self.is_running(member) {
            return self.note(text!("etcd is already running on n{}", member));
        }

        let mut code = 0;
        if self.is_running(member) {
            code = self.shut_down(member, io).await?;
        }
        if verb != "stop" && !self.is_running(member) {
            let name = self.name_flag(member, None).map(|flag| format!(" {flag}"));
            code = self.ask(format!("start n{member}{}", name.unwrap_or_default()), io).await?;
        }
        self.note(if self.is_running(member) {
            text!("etcd is running on n{} now", member)
        } else {
            text!("etcd isn't running on n{} now", member)
        })?;
        Ok(code)
    }

    async fn shut_down(&self, member: usize, io: &Io) -> Status {
        // a paused process can't handle the signal
        if self.lab.borrow().paused.contains(&member) {
            self.ask(format!("resume n{member}"), io).await?;
        }
        let code = self.ask(format!("shutdown n{member}"), io).await?;

        // in a live cluster, the command returns before the process has ended
        let mut seconds = 0;
        while code == 0 && self.is_running(member) {
            if seconds == GRACE_SECONDS {
                return self.ask(format!("crash n{member}"), io).await;
            }
            self.ask("run 1s".into(), io).await?;
            seconds += 1;
        }
        Ok(code)
    }
}
