//! Units and the shared byte string.

use crate::base::SmallMap;
use std::{
    borrow::Borrow,
    cmp::Ordering,
    fmt,
    ops::{Add, Deref, Sub},
    rc::Rc,
};

/// A member's raft ID, as in messages, logs and etcdctl. Zero ([`NONE`]) means no member, as in etcd.
pub type NodeId = u64;
/// A machine has a process and a disk, and is one end of a link. Machines are numbered from 1, and `n2` is the name of the
/// second. The member that runs on a machine has an ID of its own: see [`NodeId`].
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct MachineId(pub u64);

impl MachineId {
    /// Returns the first `count` machines.
    pub fn first(count: u64) -> impl Iterator<Item = MachineId> + Clone {
        (1..=count).map(MachineId)
    }

    /// Returns the machine's index in a list of all machines.
    pub const fn place(self) -> usize {
        self.0 as usize - 1
    }

    /// Returns the next machine in a ring of `count` machines.
    pub const fn next_of(self, count: u64) -> MachineId {
        MachineId(self.0 % count + 1)
    }

    /// Returns the machine with the next number.
    pub(crate) const fn next(self) -> MachineId {
        MachineId(self.0 + 1)
    }
}

impl fmt::Display for MachineId {
    /// `n2`
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&format!("n{}", self.0))
    }
}

/// The number of a client, from 1. Client 1 is the terminal.
pub type ClientId = u64;
/// The number of a request, from 1. Each client counts its own requests, and so does each member that passes requests on.
pub type RequestId = u64;
/// A raft term.
pub type Term = u64;
/// A position in the raft log. The first entry has index 1.
pub type Index = u64;

/// A member as an observer names it: by its machine, or by its ID if it has no machine here. Names are sorted in the same way.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Name {
    pub machine: Option<MachineId>,
    pub id: NodeId,
}

impl fmt::Display for Name {
    /// `n2`, or `8e9e05c52164694d`
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.machine {
            Some(machine) => machine.fmt(f),
            None => write!(f, "{:x}", self.id),
        }
    }
}

/// Formats names as `n1, n2`.
pub(crate) fn name_list(names: &[Name]) -> String {
    names.iter().map(Name::to_string).collect::<Vec<_>>().join(", ")
}

/// The members that have, or had, a machine.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Names(SmallMap<NodeId, MachineId>);

impl Names {
    /// Returns the name of a member.
    pub fn name(&self, id: NodeId) -> Name {
        Name { id, machine: self.0.get(&id).copied() }
    }
}

impl FromIterator<(NodeId, MachineId)> for Names {
    fn from_iter<I: IntoIterator<Item = (NodeId, MachineId)>>(all: I) -> Names {
        Names(all.into_iter().collect())
    }
}

/// One end of a link: the machine of a member, or a client. Both can send messages to a member.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Peer {
    /// A member's machine.
    Member(MachineId),
    /// A client.
    Client(ClientId),
}

impl fmt::Display for Peer {
    /// `n1`, `c1`
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Peer::Member(id) => id.fmt(f),
            Peer::Client(id) => write!(f, "c{id}"),
        }
    }
}

/// Not a machine, but the world around all machines.
pub const NOWHERE: MachineId = MachineId(0);

/// The start of the world in seconds since 1970: 2025-01-01.
pub(crate) const EPOCH: u64 = 1_735_689_600;

/// No member: no leader is known, or no vote was given (etcd `raft.None`).
pub const NONE: NodeId = 0;

/// A point in virtual time, or a duration, in microseconds.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Time(pub u64);

impl Time {
    /// Returns a duration of `ms` milliseconds.
    pub const fn from_ms(ms: u64) -> Time {
        Time(ms * 1000)
    }

    /// Returns the microseconds.
    pub const fn us(self) -> u64 {
        self.0
    }

    /// Returns the duration from `earlier` to `self`, or zero if `earlier` is later.
    pub const fn since(self, earlier: Time) -> Time {
        Time(self.0.saturating_sub(earlier.0))
    }
}

impl Add for Time {
    type Output = Time;
    fn add(self, span: Time) -> Time {
        Time(self.0.saturating_add(span.0))
    }
}

impl Sub for Time {
    type Output = Time;
    fn sub(self, other: Time) -> Time {
        self.since(other)
    }
}

impl fmt::Display for Time {
    /// `1234.567ms`, without trailing zeros.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (ms, us) = (self.0 / 1000, self.0 % 1000);
        if us == 0 {
            write!(f, "{ms}ms")
        } else {
            write!(f, "{ms}.{}ms", format!("{us:03}").trim_end_matches('0'))
        }
    }
}

/// An immutable byte string that clones share.
///
/// The data of an entry goes from the proposal through the log, the messages and the WAL of every member. One allocation is
/// enough for all of them.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub struct Bytes(Option<Rc<[u8]>>);

impl Bytes {
    /// Returns the empty string without an allocation.
    pub const fn new() -> Bytes {
        Bytes(None)
    }
}

/// The order of slices. Keys share long prefixes, and WebAssembly's `memcmp` would walk through them byte by byte.
impl Ord for Bytes {
    #[inline]
    fn cmp(&self, other: &Bytes) -> Ordering {
        let (mut ours, mut theirs) = (&**self, &**other);
        while let (Some(a), Some(b)) = (ours.split_first_chunk(), theirs.split_first_chunk()) {
            let (x, y) = (u64::from_le_bytes(*a.0), u64::from_le_bytes(*b.0));
            if x != y {
                let first = 0xff << ((x ^ y).trailing_zeros() / 8 * 8);
                return (x & first).cmp(&(y & first));
            }
            (ours, theirs) = (a.1, b.1);
        }
        ours.cmp(theirs)
    }
}

impl PartialOrd for Bytes {
    fn partial_cmp(&self, other: &Bytes) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Deref for Bytes {
    type Target = [u8];
    fn deref(&self) -> &[u8] {
        self.0.as_deref().unwrap_or(&[])
    }
}

impl AsRef<[u8]> for Bytes {
    fn as_ref(&self) -> &[u8] {
        self
    }
}

impl Borrow<[u8]> for Bytes {
    fn borrow(&self) -> &[u8] {
        self
    }
}

impl From<&[u8]> for Bytes {
    fn from(bytes: &[u8]) -> Bytes {
        Bytes((!bytes.is_empty()).then(|| Rc::from(bytes)))
    }
}

impl From<Vec<u8>> for Bytes {
    fn from(bytes: Vec<u8>) -> Bytes {
        Bytes::from(bytes.as_slice())
    }
}

impl From<&str> for Bytes {
    fn from(text: &str) -> Bytes {
        Bytes::from(text.as_bytes())
    }
}

impl<const N: usize> From<[u8; N]> for Bytes {
    fn from(bytes: [u8; N]) -> Bytes {
        Bytes::from(bytes.as_slice())
    }
}

impl fmt::Debug for Bytes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "\"{}\"", self.escape_ascii())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bytes_are_ordered_like_slices() {
        let with = |len, at, byte: u8| {
            (0..len)
                .map(|i| {
                    if i < at {
                        7
                    } else if i == at {
                        byte
                    } else {
                        !byte
                    }
                })
                .collect()
        };
        let places = (0..19).flat_map(|len| (0..=len).map(move |at| (len, at)));
        let all: Vec<Vec<u8>> =
            places.flat_map(|(len, at)| [0, 0x81].map(|byte| with(len, at, byte))).collect();
        for (a, b) in all.iter().flat_map(|a| all.iter().map(move |b| (a, b))) {
            assert_eq!(Bytes::from(&a[..]).cmp(&b[..].into()), a.cmp(b), "{a:?} {b:?}");
        }
    }
}
