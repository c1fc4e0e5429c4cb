//! `etcd …` starts a member. The command's name and addresses say which one, and from then on they
//! all stand for that member.

use super::docker::Container;
use super::ports::{DEFAULT_PEER_PORT, local_ports};
use super::server_flags::{CLUSTER, DATA_DIR, FORCE, FlagError, NAME, PEER_URLS, ServerFlags};
use super::{Shell, Status, etcd::quote, folders, io::Io};
use crate::address::{Address, CLIENT_PORTS, PEER_PORTS, member_at, named_member};

/// The flags with a member's own addresses.
const PEER_ADDRESSES: [&str; 2] = [PEER_URLS, "listen-peer-urls"];
const CLIENT_ADDRESSES: [&str; 2] = ["advertise-client-urls", "listen-client-urls"];

/// The names and addresses of a machine's member.
#[derive(Default)]
struct Identity<'a> {
    name: Option<&'a str>,
    container: Option<&'a Container<'a>>,
    peer_urls: Vec<&'a str>,
    client_urls: Vec<&'a str>,
}

/// Returns the names and addresses in `--initial-cluster`. A name may have several addresses.
fn initial_cluster(flags: &ServerFlags) -> Vec<Identity<'_>> {
    let mut members: Vec<Identity<'_>> = Vec::new();
    let pairs = flags.get(CLUSTER).unwrap_or_default().split(',');
    for (name, url) in pairs.filter_map(|pair| pair.split_once('=')) {
        match members.iter_mut().find(|member| member.name == Some(name)) {
            Some(member) => member.peer_urls.push(url),
            None => members.push(Identity {
                name: Some(name),
                peer_urls: vec![url],
                ..Identity::default()
            }),
        }
    }
    members
}

impl<'a> Identity<'a> {
    /// Returns the identity of the member that these flags start.
    fn of(flags: &'a ServerFlags, container: &'a Container<'a>) -> Identity<'a> {
        let name = flags.get(NAME);
        let listed = initial_cluster(flags).into_iter().filter(|member| member.name == name);
        let urls = |of: [&'static str; 2]| {
            of.into_iter().filter_map(|flag| flags.get(flag)).flat_map(|list| list.split(','))
        };
        Identity {
            name,
            container: Some(container),
            peer_urls: listed.flat_map(|it| it.peer_urls).chain(urls(PEER_ADDRESSES)).collect(),
            client_urls: urls(CLIENT_ADDRESSES).collect(),
        }
    }

    /// Returns the member's name, and that of its container.
    fn names(&self) -> impl Iterator<Item = &'a str> {
        self.name.into_iter().chain(self.container.and_then(|container| container.name))
    }

    /// Returns the addresses, with those for peers first.
    fn urls(&self) -> impl Iterator<Item = &'a str> {
        self.peer_urls.iter().chain(&self.client_urls).copied()
    }

    /// Returns the hosts that aren't local, each with its address.
    fn hosts(&self) -> impl Iterator<Item = (&'a str, &'a str)> {
        self.urls().filter_map(|url| {
            let address = Address::parse(url).filter(|it| !it.is_local())?;
            Some((address.host, url))
        })
    }

    /// Returns the local ports, each with the base of the lab's ports for its purpose.
    fn ports(&self) -> Vec<(u16, usize)> {
        let of_peers = local_ports(self.peer_urls.iter().copied()).map(|it| (it, PEER_PORTS));
        let of_clients = local_ports(self.client_urls.iter().copied()).map(|it| (it, CLIENT_PORTS));
        let mut ports: Vec<(u16, usize)> = of_peers.chain(of_clients).collect();

        for &(outside, inside) in self.container.iter().flat_map(|it| &it.published) {
            let is_for_peers = inside == DEFAULT_PEER_PORT || ports.contains(&(inside, PEER_PORTS));
            ports.push((outside, if is_for_peers { PEER_PORTS } else { CLIENT_PORTS }));
        }
        ports
    }
}

/// Returns true for a flag that chooses the member or its disk. The lab gets all others.
fn is_about_identity(flag: &str) -> bool {
    [NAME, DATA_DIR, FORCE].contains(&flag)
        || PEER_ADDRESSES.contains(&flag)
        || CLIENT_ADDRESSES.contains(&flag)
        || flag.starts_with(CLUSTER)
}

/// Returns the other flags as `restart` takes them, each with its name.
fn settings(flags: &ServerFlags) -> impl Iterator<Item = (String, String)> {
    flags.iter().filter(|(name, _)| !is_about_identity(name)).map(|(name, value)| {
        let value = value.map(|value| format!("={}", quote(value, "")));
        (name.to_string(), format!("--{name}{}", value.unwrap_or_default()))
    })
}

impl Shell {
    pub(super) async fn server(&self, args: &[&str], container: &Container<'_>, io: &Io) -> Status {
        let asks_for = |flag| {
            args.iter().any(|arg| arg.starts_with('-') && arg.trim_start_matches('-') == flag)
        };
        if asks_for("version") {
            let version = of_machine(&self.lab.borrow().versions, self.machine());
            return self.write(&io.stdout, &format!("etcd Version: {version}\n"));
        }
        if asks_for("help") || asks_for("h") {
            let known = of_machine(&self.lab.borrow().server_flags, self.machine());
            let mut lines: Vec<String> = known.split(' ').map(|it| format!("  --{it}\n")).collect();
            lines.sort_unstable();
            return self
                .write(&io.stdout, &format!("Usage:\n\n  etcd [flags]\n\n{}", lines.concat()));
        }

        let (member, flags) = match self.read_start(args, container) {
            Ok(start) => start,
            Err(FlagError { printed, code }) => {
                return self.write(&io.stderr, &printed).map(|_| code);
            }
        };
        for note in &flags.notes {
            self.note(note.clone())?;
        }
        self.bind(member, &Identity::of(&flags, container))?;
        self.bind_peers(member, &flags)?;
        self.start_member(member, &flags, io).await
    }

    fn read_start(
        &self,
        args: &[&str],
        container: &Container<'_>,
    ) -> Result<(usize, ServerFlags), FlagError> {
        let mut flags = self.server_flags(args)?;
        let member = self.member_to_start(&flags, &Identity::of(&flags, container));
        flags.check_names(&of_machine(&self.lab.borrow().server_flags, member))?;
        Ok((member, flags))
    }

    fn is_awaited(&self, member: usize) -> bool {
        self.lab.borrow().awaited.contains(&member)
    }

    pub(super) fn is_removed(&self, member: usize) -> bool {
        self.lab.borrow().removed.contains(&member)
    }

    /// Returns the member that a name or one of its addresses already stands for.
    fn known_member(&self, identity: &Identity<'_>) -> Option<usize> {
        let (lab, session) = (self.lab.borrow(), self.session.borrow());
        let of_host = |host: &str| session.hosts.get(host).or(named_member(host));
        let mut known: Vec<usize> =
            local_ports(identity.urls()).filter_map(|port| member_at(port.into())).collect();
        for name in identity.names() {
            known.extend((1..).zip(&lab.names).filter(|(_, its)| *its == name).map(|(n, _)| n));
            known.extend(of_host(name));
        }
        known.extend(identity.hosts().filter_map(|(host, _)| of_host(host)));

        // Members on different machines use the same ports, and tutorials number theirs in
        // different ways. So a port only decides if nothing speaks against it.
        if known.is_empty() && !self.is_elsewhere(identity) {
            let is_named = identity.names().next().is_some();
            let ports = identity.ports().into_iter();
            let members = ports.filter_map(|(port, _)| member_at(session.ports.get(port)?));
            known.extend(members.filter(|member| {
                let is_another = is_named && session.hosts.has_name(*member);
                !is_another && (*member <= lab.running.len() || self.is_awaited(*member))
            }));
        }

        // a successor often has the name or the address of the member that it replaces
        known.into_iter().min_by_key(|member| (!self.is_awaited(*member), self.is_removed(*member)))
    }

    /// Returns true if a member may have a machine of its own, whose ports aren't yours.
    fn is_elsewhere(&self, identity: &Identity<'_>) -> bool {
        self.session.borrow().scope.machine.is_some() || identity.hosts().next().is_some()
    }

    fn member_to_start(&self, flags: &ServerFlags, identity: &Identity<'_>) -> usize {
        let awaited = self.lab.borrow().awaited.first().copied();
        if let Some(known) = self.known_member(identity) {
            let is_replaced = flags.joins() && self.is_removed(known) && !self.is_awaited(known);
            return if is_replaced { awaited.unwrap_or(known) } else { known };
        }

        let machine = self.session.borrow().scope.machine;
        if let Some(machine) = machine
            && !self.is_running(machine)
            && !self.is_removed(machine)
        {
            return machine;
        }

        // `member add` may have been typed elsewhere, and etcd doesn't keep the name in it
        let host = identity.names().next().or(identity.hosts().next().map(|(host, _)| host));
        if let Some(awaited) = awaited {
            let may_be_meant = match host {
                Some(_) => !self.session.borrow().added_names.contains_key(&awaited),
                None => self.is_running(self.machine()),
            };
            if flags.joins() || may_be_meant {
                return awaited;
            }
        }
        host.map_or(self.machine(), |host| self.member_of(host))
    }

    /// Binds the names and addresses of the other members in `--initial-cluster`.
    fn bind_peers(&self, member: usize, flags: &ServerFlags) -> Status {
        for peer in initial_cluster(flags) {
            let Some(name) = peer.name.filter(|name| Some(*name) != flags.get(NAME)) else {
                continue;
            };
            let other = self.known_member(&peer).unwrap_or_else(|| self.member_of(name));
            if other != member && !self.is_removed(other) {
                self.bind(other, &peer)?;
            }
        }
        Ok(0)
    }

    fn bind(&self, member: usize, identity: &Identity<'_>) -> Status {
        let hosts: Vec<&str> =
            identity.names().chain(identity.hosts().map(|(host, _)| host)).collect();
        for host in &hosts {
            let before = self.session.borrow().hosts.get(host);
            if before != Some(member) && named_member(host).is_none() {
                self.note(text!("{} stands for n{} here", host, member))?;
            }
        }

        for (port, base) in identity.ports() {
            if port == DEFAULT_PEER_PORT && self.is_elsewhere(identity) {
                continue;
            }
            let is_new = self.session.borrow_mut().ports.bind(port, base + member);
            if is_new && base == CLIENT_PORTS {
                self.note(text!("{} stands for n{} here", format!("localhost:{port}"), member))?;
            }
        }

        let mut session = self.session.borrow_mut();
        session.hosts.bind(&hosts, member);
        if let Some((_, url)) = identity.hosts().next() {
            session.peer_urls.entry(member).or_insert_with(|| url.into());
        }
        Ok(0)
    }

    async fn start_member(&self, member: usize, flags: &ServerFlags, io: &Io) -> Status {
        let is_new = member > self.lab.borrow().running.len() || self.is_awaited(member);
        let dir = flags.get(DATA_DIR).map(|dir| dir.trim_end_matches('/'));
        let disk = format!("n{member}.etcd");
        let is_restored = dir.is_some_and(|dir| dir != disk && self.has_data(dir));
        let is_own = dir.is_none_or(|dir| self.is_own_directory(member, dir, flags.get(NAME)));

        // a successor with a directory of its own doesn't find the removed member's data
        if is_new && !is_own && !is_restored && self.has_data(&disk) && self.is_removed(member) {
            self.ask(format!("wipe n{member}"), io).await?;
        }

        // with other flags, the lab would restart a running member, and a real etcd wouldn't
        let was_running = self.is_running(member);
        if was_running && !is_restored && !flags.is_forced() {
            self.session.borrow_mut().data_dirs.extend(dir.map(|dir| (member, dir.into())));
            return self.already_running(member, flags);
        }
        let mut words = if was_running { Vec::new() } else { self.lasting_flags(member, flags) };
        // without a log, etcd ignores this flag
        if flags.is_forced() && !is_new {
            words.push(format!("--{FORCE}"));
        }
        if let Some(dir) = dir {
            let is_taken_as_own = is_own || is_new || flags.joins();
            if is_restored || !is_taken_as_own {
                words.push(format!("--{DATA_DIR}={}", quote(dir, "")));
            } else {
                self.session.borrow_mut().data_dirs.insert(member, dir.into());
            }
        }

        let verb = if words.is_empty() || is_new { "start" } else { "restart" };
        words.insert(0, format!("{verb} n{member}"));
        let code = self.ask(words.join(" "), io).await?;
        if code == 0 && self.is_running(member) {
            self.note(text!(
                "etcd runs in the background on n{}, at the lab's own addresses",
                member
            ))?;
        }
        Ok(code)
    }

    /// A tutorial begins with this command, so it succeeds.
    fn already_running(&self, member: usize, flags: &ServerFlags) -> Status {
        let words: Vec<String> = settings(flags).map(|(_, word)| word).collect();
        self.note(if words.is_empty() {
            text!("etcd is already running on n{}", member)
        } else {
            text!(
                "etcd is already running on n{}, and keeps its flags. To give it yours, type {}",
                member,
                format!("restart n{member} {}", words.join(" "))
            )
        })
    }

    /// Returns the flags that the member keeps for later starts, as `restart` takes them.
    fn lasting_flags(&self, member: usize, flags: &ServerFlags) -> Vec<String> {
        let (names, mut words): (Vec<String>, Vec<String>) = settings(flags).unzip();
        words.splice(..0, self.name_flag(member, flags.get(NAME)));

        // a new command line doesn't inherit the flags of the last one
        let before = self.session.borrow_mut().given_flags.insert(member, names.clone());
        let gone: Vec<String> =
            before.into_iter().flatten().filter(|it| !names.contains(it)).collect();
        if !gone.is_empty() {
            words.push(format!("--without={}", gone.join(",")));
        }
        words
    }

    /// Returns `--name=…` if a member starts under another name than its machine has. Without a
    /// name, a new member gets the one from `member add`.
    pub(super) fn name_flag(&self, member: usize, name: Option<&str>) -> Option<String> {
        let added = self.session.borrow().added_names.get(&member).cloned();
        let name = match name {
            Some(name) => name.to_string(),
            None if self.is_awaited(member) => added?,
            None => return None,
        };
        let present = self.lab.borrow().names.get(member - 1).cloned();
        (name != present.unwrap_or(format!("n{member}")))
            .then(|| format!("--{NAME}={}", quote(&name, "")))
    }

    /// Returns true if the lab has a data directory at this path.
    fn has_data(&self, dir: &str) -> bool {
        let inside = format!("{}/member/", dir.trim_start_matches("./"));
        let files = &self.lab.borrow().files;
        files.iter().any(|file| file.path.trim_start_matches("./").starts_with(&inside))
    }

    fn is_own_directory(&self, member: usize, dir: &str, name: Option<&str>) -> bool {
        let default = dir.trim_start_matches("./").strip_suffix(".etcd");
        dir == folders::DATA_DIR
            || default.is_some_and(|it| Some(it) == name || it == format!("n{member}"))
            || self.session.borrow().data_dirs.get(&member).is_some_and(|known| known == dir)
    }
}

/// Returns a machine's item in a list, or the first one for a machine that doesn't exist yet.
fn of_machine(list: &[String], member: usize) -> String {
    list.get(member.saturating_sub(1)).or(list.first()).cloned().unwrap_or_default()
}
