//! The local ports that a tutorial chooses. Each stands for one of the lab's own ports.

use crate::address::{Address, CLIENT_PORTS, guide_member, member_at};
use std::collections::BTreeMap;

/// etcd's default ports.
const DEFAULT_CLIENT_PORT: u16 = 2379;
pub const DEFAULT_PEER_PORT: u16 = 2380;

/// Returns the ports of those addresses that are on this machine.
pub fn local_ports<'a>(addresses: impl IntoIterator<Item = &'a str>) -> impl Iterator<Item = u16> {
    addresses.into_iter().filter_map(Address::parse).filter(Address::is_local).map(|it| it.port)
}

#[derive(Default)]
pub struct Ports {
    /// The lab's port for each of the tutorial's.
    bound: BTreeMap<u16, usize>,
    /// True once the cluster was started from a file, whose ports the shell never sees.
    pub are_in_file: bool,
    /// True once a request has named 2379, so that no other port is guessed to be n1's.
    is_default_used: bool,
}

impl Ports {
    /// Returns true if the tutorial has started its cluster at ports of its own.
    pub fn are_chosen(&self) -> bool {
        self.are_in_file || !self.bound.is_empty()
    }

    /// Returns the lab's port that stands in for another local one.
    pub fn get(&self, port: u16) -> Option<usize> {
        self.bound.get(&port).copied().or(guide_member(port).map(|member| CLIENT_PORTS + member))
    }

    /// Lets a port stand for one of the lab's. Returns true if it hasn't done so before.
    pub fn bind(&mut self, port: u16, lab_port: usize) -> bool {
        // the lab answers at these itself, and 2379 is each machine's own member
        let is_labs_own = port == DEFAULT_CLIENT_PORT || member_at(port.into()).is_some();
        !is_labs_own && self.bound.insert(port, lab_port) != Some(lab_port)
    }

    /// Gives a client's port from an unseen file the member that it has in the guides, or else the
    /// first one without a port.
    pub fn guess(&mut self, port: u16, members: usize) {
        self.is_default_used |= port == DEFAULT_CLIENT_PORT;
        let is_for_peers = port % 10_000 == DEFAULT_PEER_PORT;
        if !self.are_in_file || is_for_peers || self.bound.contains_key(&port) {
            return;
        }

        let is_free = |member: &usize| {
            let has_port = self.bound.values().any(|it| *it == CLIENT_PORTS + member);
            *member <= members && !has_port && !(*member == 1 && self.is_default_used)
        };
        if let Some(member) = guide_member(port).into_iter().chain(1..=members).find(is_free) {
            self.bind(port, CLIENT_PORTS + member);
        }
    }
}
