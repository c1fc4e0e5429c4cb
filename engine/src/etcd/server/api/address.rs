//! The addresses where members listen. Each machine has fixed addresses, so the machine also follows from the address. All
//! addresses are on loopback, so that a real etcd can continue with the exported disks of all members on one machine.

use crate::base::MachineId;

/// Returns the address where other members reach this one. It must also be the value of `--listen-peer-urls`.
pub fn peer_url(machine: MachineId) -> String {
    format!("http://127.0.0.1:{}", machine.0.saturating_add(PEER_PORT_BASE))
}

/// Returns the address where clients reach a member. For n1, the port is 23791.
pub fn client_url(machine: MachineId) -> String {
    format!("http://127.0.0.1:{}", machine.0.saturating_add(CLIENT_PORT_BASE))
}

/// Returns the machine whose members listen at this peer address, or `None` if it's outside the simulation.
pub fn machine_of_peer_url(url: &str) -> Option<MachineId> {
    let after =
        |host: &str| url.trim().strip_prefix("http://")?.strip_prefix(host)?.strip_prefix(':');
    let port = ["127.0.0.1", "localhost"].into_iter().find_map(after)?.trim_end_matches('/');
    let plain = port.bytes().all(|byte| byte.is_ascii_digit()) && !port.starts_with('0');
    let port = port.parse::<u64>().ok().filter(|_| plain)?;
    let number = port.checked_sub(PEER_PORT_BASE).filter(|n| (1..=NUMBER_MAX).contains(n))?;
    Some(MachineId(number))
}

/// Etcd's default port is 2380, which only leaves room for one member.
const PEER_PORT_BASE: u64 = 23800;
/// Etcd's default port is 2379.
pub(crate) const CLIENT_PORT_BASE: u64 = 23790;
/// The highest machine number. There are enough ports for more, but a round limit is easier to remember.
pub(crate) const NUMBER_MAX: u64 = 999;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_names_its_machine() {
        let machine = MachineId(6);
        assert_eq!(machine_of_peer_url(&peer_url(machine)), Some(machine));
        assert_eq!(machine_of_peer_url("http://localhost:23806"), Some(machine));
        for text in [
            "http://127.0.0.1:23800",
            "http://10.0.0.1:23806",
            "x",
            "",
            &peer_url(MachineId(u64::MAX)),
        ] {
            assert_eq!(machine_of_peer_url(text), None);
        }
    }
}
