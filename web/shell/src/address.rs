//! Finds the addresses of other clusters in a command, and decides which member stands in for each host.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::Ipv4Addr,
};

/// The flags of etcdctl whose values are addresses.
pub const FLAGS: [&str; 4] =
    ["--endpoints", "--peer-urls", "--initial-advertise-peer-urls", "--initial-cluster"];

/// Member N listens on these ports plus N.
pub const CLIENT_PORTS: usize = 23_790;
pub const PEER_PORTS: usize = 23_800;

/// The client ports that guides to a local cluster use, with their members. 2379 isn't among them,
/// because the lab forwards it by itself.
const GUIDE_PORTS: [(u16, usize); 3] = [(12379, 1), (22379, 2), (32379, 3)];

/// The parts of an address, such as `db-1=http://10.0.0.1:2380/`.
pub struct Address<'a> {
    /// The `name=` of `--initial-cluster`.
    pub label: &'a str,
    pub host: &'a str,
    pub port: u16,
    pub path: &'a str,
}

impl Address<'_> {
    pub fn parse(address: &str) -> Option<Address<'_>> {
        let (before, rest) = address.split_once("://").unwrap_or(("", address));
        let label = before.find('=').map_or("", |at| &before[..=at]);
        let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        let (host, port) = authority.rsplit_once(':')?;
        let is_host = host.chars().all(|c| c.is_ascii_alphanumeric() || ".-_[]:".contains(c));
        is_host.then_some(Address { label, host, port: port.parse().ok()?, path })
    }

    pub fn is_local(&self) -> bool {
        ["", "localhost", "0.0.0.0", "[::]", "[::1]"].contains(&self.host)
            || self.host.starts_with("127.")
    }
}

/// Returns true if a member stands in for this address, even in a terminal that hasn't started one.
pub fn is_foreign(address: &str) -> bool {
    Address::parse(address).is_some_and(|it| !it.is_local() || guide_member(it.port).is_some())
}

/// Returns the member that has this port in guides to a local cluster.
pub fn guide_member(port: u16) -> Option<usize> {
    GUIDE_PORTS.into_iter().find(|(known, _)| *known == port).map(|(_, member)| member)
}

/// Returns the member that listens at one of the lab's own ports, such as 23804.
pub fn member_at(port: usize) -> Option<usize> {
    let member = port.checked_sub(if port > PEER_PORTS { PEER_PORTS } else { CLIENT_PORTS })?;
    (1..100).contains(&member).then_some(member)
}

/// Removes the brackets around IPv4 hosts in a list of addresses, as in `https://[127.0.0.1]:2379`.
pub fn without_brackets(list: &str) -> String {
    let bare = |address: &str| {
        let (before, rest) = address.split_once('[')?;
        let (host, after) = rest.split_once("]:")?;
        let is_host = before.is_empty() || before.ends_with("://");
        (is_host && host.parse::<Ipv4Addr>().is_ok()).then(|| format!("{before}{host}:{after}"))
    };
    list.split(',').map(|one| bare(one).unwrap_or(one.into())).collect::<Vec<_>>().join(",")
}

/// Returns the number of the member whose name is a part of `name`, as in `etcd-n2`.
pub fn named_member(name: &str) -> Option<usize> {
    let mut parts = name.split(|c: char| !c.is_ascii_alphanumeric());
    parts.find_map(|part| part.strip_prefix('n')?.parse().ok().filter(|n| (1..100).contains(n)))
}

fn is_ip(host: &str) -> bool {
    host.starts_with(|c: char| c.is_ascii_digit())
}

/// The member that stands in for each host, pod or container.
#[derive(Default)]
pub struct Hosts {
    members: BTreeMap<String, usize>,
    /// The names that `etcd` or `member add` gave to members. The others were only guessed.
    bound: BTreeSet<String>,
}

impl Hosts {
    /// Returns the member that a host already has.
    pub fn get(&self, host: &str) -> Option<usize> {
        self.members.get(host).copied()
    }

    /// Returns true if a member was started or added under this name.
    pub fn is_bound(&self, host: &str) -> bool {
        self.bound.contains(host)
    }

    /// Returns true if a member was started or added under any name.
    pub fn has_name(&self, member: usize) -> bool {
        self.bound.iter().any(|host| self.get(host) == Some(member))
    }

    /// Makes the names and addresses of one machine stand for one member.
    pub fn bind(&mut self, hosts: &[&str], member: usize) {
        // an address that was only guessed to be this member's now needs another one
        if hosts.iter().any(|host| is_ip(host)) {
            self.members.retain(|host, of| *of != member || !is_ip(host));
        }
        self.bound.extend(hosts.iter().map(|host| host.to_string()));
        // the lab's own names always mean their machines
        let others = hosts.iter().filter(|host| named_member(host).is_none_or(|it| it == member));
        self.members.extend(others.map(|host| (host.to_string(), member)));
    }

    /// Returns the member for a host. A new host gets the member with its number, or else the first one that is free.
    pub fn member(&mut self, host: &str, members: usize) -> usize {
        if let Some(member) = self.members.get(host) {
            return *member;
        }
        // a member can have an IP address and a name, so the two kinds don't compete
        let rivals = || self.members.iter().filter(|(other, _)| is_ip(other) == is_ip(host));
        let is_free = |n: &usize| (1..=members).contains(n) && rivals().all(|(_, of)| of != n);
        let name = if is_ip(host) { host } else { host.split('.').next().unwrap_or(host) };
        let digit = name.chars().last().and_then(|c| c.to_digit(10)).map(|n| n as usize);
        let member = named_member(host).or(digit.filter(is_free));
        let member = member.or((1..=members).find(is_free));
        let member = member.unwrap_or(rivals().count() % members.max(1) + 1);
        self.members.insert(host.into(), member);
        member
    }
}
