//! The checks that compare the members' keys.

use engine::{
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};

fn output(lines: &str) -> String {
    run_line(&mut Timeline::new(Scenario::default()), lines).to_string()
}

#[test]
fn the_periodic_check_notices_a_follower_that_is_ahead() {
    // only n1 runs the transaction's read, so only n1 refuses its put
    let printed = output(
        "cluster 3 --seed=7 --experimental-corrupt-check-time=2s; run until leader; run 1s; expect leader n1\n\
         txn --endpoints=n1 <<<$'\\nput a 1\\nget b --rev=100\\n\\n'\n\
         run 3s; run 3s; alarm list; journal n1 --level=warn",
    );
    assert!(
        printed.contains("alarm:CORRUPT") && printed.contains("revision from follower"),
        "{printed}"
    );
}

#[test]
fn since_3_6_the_alarm_names_the_member_that_differs() {
    let alarms = |flags: &str| {
        output(&format!(
            "cluster 3 --seed=7 {flags}; run until leader; run 1s; put a 1; put b 1; run 1s; crash n2; corrupt n2; restart n2; \
             run 1s; compact 3; run 3s; run 3s; run 3s; alarm list"
        ))
    };
    let n2 = format!("memberID:{} alarm:CORRUPT", 0x2943212f5e2cf73_u64);
    for check in [
        "--experimental-corrupt-check-time=2s",
        "--experimental-compact-hash-check-enabled --experimental-compact-hash-check-time=2s",
    ] {
        let (old, new) = (alarms(check), alarms(&format!("{check} --version=3.6")));
        assert!(old.contains("alarm:CORRUPT") && !old.contains(&n2), "{old}");
        assert!(new.contains(&n2), "{new}");
    }
}
