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

/// The client ports in etcd's guide to a local cluster, with their members. Its first member is at
/// 2379, which the lab forwards by itself.
const GUIDE_PORTS: [(&str, usize); 2] = [("22379", 2), ("32379", 3)];

/// An address that no member has.
pub struct Foreign<'a> {
    /// The `name=` of `--initial-cluster`.
    pub label: &'a str,
    pub host: &'a str,
    pub path: &'a str,
    /// The member that the port stands for. Without one, the host decides.
    pub member: Option<usize>,
}

/// Returns the parts of an address, if it's on another machine or has one of the guide's ports.
pub fn foreign(address: &str) -> Option<Foreign<'_>> {
    let (before, rest) = address.split_once("://").unwrap_or(("", address));
    let label = before.find('=').map_or("", |at| &before[..=at]);
    let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
    let (host, port) = authority.rsplit_once(':')?;
    let is_local =
        ["", "localhost", "0.0.0.0", "[::1]"].contains(&host) || host.starts_with("127.");
    let is_host = host.chars().all(|c| c.is_ascii_alphanumeric() || ".-_[]:".contains(c));
    if is_local {
        let (_, member) = GUIDE_PORTS.into_iter().find(|(known, _)| *known == port)?;
        return Some(Foreign { label, host, path, member: Some(member) });
    }
    (is_host && port.parse::<u16>().is_ok()).then_some(Foreign { label, host, path, member: None })
}

/// Returns the member that listens at a local address, such as `http://127.0.0.1:23804`.
pub fn local_member(address: &str) -> Option<usize> {
    if let Some(foreign) = foreign(address) {
        return foreign.member;
    }
    let port: usize = address.trim_end_matches('/').rsplit_once(':')?.1.parse().ok()?;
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
