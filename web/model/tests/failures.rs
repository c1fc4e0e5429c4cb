//! What you get at the prompt after the classic failures.

use engine::{base::MachineId, etcd::server::EtcdServer};
use model::state::lab::{Lab, newest};

/// Returns a lab whose cluster has a leader.
fn led(members: u64, seed: u64) -> Lab {
    let mut lab = Lab::new(newest(5, 1));
    run(&mut lab, &format!("cluster {members} --seed {seed}; run until leader"));
    lab
}

/// Returns the output of a line, which must succeed and break no rule.
#[track_caller]
fn run(lab: &mut Lab, line: &str) -> String {
    let output = lab.run_to_end(line);
    assert!(output.ok && lab.timeline().violations().is_empty(), "{line}: {output}");
    output.to_string().trim_end().to_string()
}

fn leader(lab: &Lab) -> MachineId {
    lab.timeline().world().leader().expect("a leader")
}

fn server(lab: &Lab, id: MachineId) -> &EtcdServer {
    let machine = lab.timeline().world().machine(id).expect("a member");
    machine.server.as_ref().expect("it runs")
}

#[test]
fn a_write_whose_leader_died_fails_and_is_not_applied() {
    let mut lab = led(3, 7);
    run(&mut lab, "run 1s");
    // asks the member that will be elected, because only the new leader gives this answer
    let next = MachineId((leader(&lab).0 + 1) % 3 + 1);
    run(&mut lab, "crash leader");

    let put = lab.run_to_end(&format!("put a 1 --endpoints={next} --command-timeout=10s"));
    assert!(!put.ok && put.to_string().contains("due to previous leader failure"), "{put}");
    assert_eq!(run(&mut lab, &format!("get a --endpoints={next}")), "");
}

#[test]
fn a_leader_that_is_cut_off_steps_down_and_another_is_elected() {
    let mut lab = led(5, 22);
    run(&mut lab, "put a 1");
    let old = leader(&lab);
    run(&mut lab, "isolate leader; run 4s");

    let new = leader(&lab);
    assert!(!server(&lab, old).is_leader());
    assert!(server(&lab, new).term() > server(&lab, old).term());
    assert_eq!(run(&mut lab, &format!("put a 2 --endpoints={new}")), "OK");

    run(&mut lab, "heal; run 3s");
    for id in MachineId::first(5) {
        assert_eq!(run(&mut lab, &format!("get a --consistency=s --endpoints={id}")), "a\n2");
    }
}

#[test]
fn crashed_members_come_back_from_their_wal() {
    let mut lab = led(3, 23);
    run(&mut lab, "put a kept; run 1s; crash n1; crash n2; crash n3");
    assert!(lab.timeline().world().machines().all(|machine| machine.server.is_none()));

    run(&mut lab, "restart n1; restart n2; restart n3; run 4s");
    assert_eq!(run(&mut lab, "get a"), "a\nkept");
}
