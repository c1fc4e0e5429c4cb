//! `etcd …` starts a member. The command's name and addresses say which one, and from then on they
//! all stand for that member.

use super::server_flags::{CLUSTER, DATA_DIR, FORCE, FlagError, NAME, PEER_URLS, ServerFlags};
use super::{Shell, Status, etcd::quote, folders, io::Io};
use crate::address::{self, named_member};

/// The flags with a member's own addresses.
const ADDRESSES: [&str; 4] =
    [PEER_URLS, "listen-peer-urls", "advertise-client-urls", "listen-client-urls"];

/// The name of a machine's member, and its addresses with the one for peers first.
struct Identity<'a> {
    name: Option<&'a str>,
    urls: Vec<&'a str>,
}

/// Returns the names and addresses in `--initial-cluster`. A name may have several addresses.
fn initial_cluster(flags: &ServerFlags) -> Vec<Identity<'_>> {
    let mut members: Vec<Identity<'_>> = Vec::new();
    let pairs = flags.get(CLUSTER).unwrap_or_default().split(',');
    for (name, url) in pairs.filter_map(|pair| pair.split_once('=')) {
        match members.iter_mut().find(|member| member.name == Some(name)) {
            Some(member) => member.urls.push(url),
            None => members.push(Identity { name: Some(name), urls: vec![url] }),
        }
    }
    members
}

impl<'a> Identity<'a> {
    /// Returns the identity of the member that these flags start.
    fn of(flags: &'a ServerFlags) -> Identity<'a> {
        let name = flags.get(NAME);
        let listed = initial_cluster(flags).into_iter().filter(|member| member.name == name);
        let own = ADDRESSES.iter().filter_map(|flag| flags.get(flag)).flat_map(|it| it.split(','));
        Identity { name, urls: listed.flat_map(|member| member.urls).chain(own).collect() }
    }

    /// Returns the hosts that aren't local, each with its address.
    fn hosts(&self) -> impl Iterator<Item = (&'a str, &'a str)> {
        self.urls.iter().filter_map(|url| {
            let foreign = address::foreign(url).filter(|it| it.member.is_none())?;
            Some((foreign.host, *url))
        })
    }
}

/// Returns true for a flag that chooses the member or its disk. The lab gets all others.
fn is_about_identity(flag: &str) -> bool {
    [NAME, DATA_DIR, FORCE].contains(&flag)
        || ADDRESSES.contains(&flag)
        || flag.starts_with(CLUSTER)
}

impl Shell {
    pub(super) async fn server(&self, args: &[&str], io: &Io) -> Status {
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

        let (member, flags) = match self.read_start(args) {
            Ok(start) => start,
            Err(FlagError { printed, code }) => {
                return self.write(&io.stderr, &printed).map(|_| code);
            }
        };
        for note in &flags.notes {
            self.note(note.clone())?;
        }
        self.bind_all(member, &flags)?;
        self.start_member(member, &flags, io).await
    }

    fn read_start(&self, args: &[&str]) -> Result<(usize, ServerFlags), FlagError> {
        let mut flags = self.server_flags(args)?;
        let member = self.member_to_start(&flags);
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
        let (lab, hosts) = (self.lab.borrow(), &self.session.borrow().hosts);
        let of_host = |host: &str| hosts.get(host).or(named_member(host));
        let mut known: Vec<usize> =
            identity.urls.iter().filter_map(|it| address::local_member(it)).collect();
        if let Some(name) = identity.name {
            known.extend((1..).zip(&lab.names).filter(|(_, its)| *its == name).map(|(n, _)| n));
            known.extend(of_host(name));
        }
        known.extend(identity.hosts().filter_map(|(host, _)| of_host(host)));

        // a successor often has the name or the address of the member that it replaces
        known.into_iter().min_by_key(|member| (!self.is_awaited(*member), self.is_removed(*member)))
    }

    fn member_to_start(&self, flags: &ServerFlags) -> usize {
        let identity = Identity::of(flags);
        let awaited = self.lab.borrow().awaited.first().copied();
        if let Some(known) = self.known_member(&identity) {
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
        let host = identity.name.or(identity.hosts().next().map(|(host, _)| host));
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

    /// Binds the names and addresses in a command: the member's own, and those of its peers.
    fn bind_all(&self, member: usize, flags: &ServerFlags) -> Status {
        self.bind(member, &Identity::of(flags))?;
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
            identity.name.into_iter().chain(identity.hosts().map(|(host, _)| host)).collect();
        for host in &hosts {
            let before = self.session.borrow().hosts.get(host);
            if before != Some(member) && named_member(host).is_none() {
                self.note(text!("{} stands for n{} here", host, member))?;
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
        let mut words = if was_running { Vec::new() } else { self.lasting_flags(member, flags) };
        // without a log, etcd ignores this flag
        if flags.is_forced() && !is_new {
            words.push(format!("--{FORCE}"));
        }
        if let Some(dir) = dir {
            let is_taken_as_own = is_own || is_new || flags.joins();
            if is_restored || !is_taken_as_own {
                words.push(format!("--{DATA_DIR}={}", quote(dir, "")));
            }
            if !is_restored && (is_taken_as_own || was_running) {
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

    /// Returns the flags that the member keeps for later starts, as `restart` takes them.
    fn lasting_flags(&self, member: usize, flags: &ServerFlags) -> Vec<String> {
        let mut words = Vec::from_iter(self.name_flag(member, flags.get(NAME)));
        let mut names = Vec::new();
        for (name, value) in flags.iter().filter(|(name, _)| !is_about_identity(name)) {
            let value = value.map(|value| format!("={}", quote(value, "")));
            words.push(format!("--{name}{}", value.unwrap_or_default()));
            names.push(name.to_string());
        }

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
