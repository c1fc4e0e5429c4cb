//! If all members share a slow disk, writes are slow, but no leader is deposed, whenever the writes arrive. A real etcd 3.5.16
//! behaved in the same way with an fdatasync that took 1.5 s longer (`cargo xtask drills`).

use crate::support::lab::Lab;
use engine::{
    base::{MachineId, Time},
    etcd::server::EtcdServer,
    sim::{Action, Scenario},
};

/// The number of different start times. They differ by less than a tick, and by more.
const BEGINNINGS: u64 = 20;

#[test]
fn five_concurrent_writers_on_slow_disks_cause_no_election() {
    for seed in 1..=sweep::size(1, 4) {
        for beginning in 0..BEGINNINGS {
            let mut scenario = Scenario::new(3, seed);
            let quick = (Time(100), Time(200));
            (scenario.timings.latency, scenario.timings.client_latency) = (quick, quick);
            let mut lab = Lab::led(&scenario);
            lab.run(5_000 + 53 * beginning);
            let (leader, term) = (lab.leader(), term(&lab));
            let slow = Time::from_ms(1_500);
            for member in MachineId::first(3) {
                lab.act(Action::Fsync { member, min: slow, max: slow });
            }
            for client in 1..=5 {
                lab.put(client, leader, "a", &client.to_string());
            }
            lab.run(12_000);
            assert_eq!(self::term(&lab), term, "seed {seed}, beginning {beginning}");
            (1..=5).for_each(|client| assert!(lab.outcome(client).is_ok(), "c{client}"));
        }
    }
}

fn term(lab: &Lab) -> u64 {
    let servers = lab.world.machines().filter_map(|machine| machine.server.as_ref());
    servers.map(EtcdServer::term).max().expect("all run")
}
