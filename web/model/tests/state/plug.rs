//! The plug is the terminal's default endpoint.

use crate::support::tab::Tab;
use engine::{base::MachineId, lab::script::share::open, sim::Action};
use model::state::msg::{GestureMsg, Msg};

impl Tab {
    fn plug_into(&mut self, member: Option<u64>) {
        let composer = self.state.stage.lab.composer.at_member(member.map(MachineId));
        self.send(Msg::Gesture(GestureMsg::Adjust(composer)));
    }

    /// Returns the endpoints of each request, as a link to the run has them.
    fn endpoints(&self) -> String {
        let timeline = self.state.stage.lab.timeline();
        let linked = open::read(&open::write(timeline).expect("a text")).expect("it opens");
        assert_eq!(linked.digest(), timeline.digest());

        let endpoints = linked.acts().iter().filter_map(|act| match &act.action {
            Action::Call { call, .. } => Some(&call.endpoints),
            Action::Request { endpoints, .. } => Some(endpoints),
            _ => None,
        });
        let names = endpoints.map(|all| all.first().map_or("any".into(), MachineId::to_string));
        names.collect::<Vec<_>>().join(" ")
    }
}

fn plugged_into_n2() -> Tab {
    let mut tab = Tab::led();
    tab.plug_into(Some(2));
    tab
}

#[test]
fn every_typed_request_goes_to_the_plug_unless_it_names_an_endpoint() {
    for (line, expected) in [
        ("put a 2; run 200ms", "n2"),
        ("put a 2; get a", "n2 n2"),
        ("watch a", "n2"),
        ("watch a -- echo changed", "n2"),
        ("c2: lock job", "n2"),
        ("get a | cat", "n2"),
        ("put c 1 && get c", "n2 n2"),
        ("put b \"$(date)\"", "n2"),
        ("for i in 1 2; do put k$i $i; done", "n2 n2"),
        ("put -- -k 1 # a comment", "n2"),
        ("txn <<EOF\n\nput a 1\n\n\nEOF", "n2"),
        ("only-if mod a = 0 then put a 1", "n2"),
        ("request c2 put a 1", "n2"),
        ("endpoint status", "n2"),
        ("snapshot save s.db; etcdutl snapshot status s.db", "n2 any"),
        ("put a 1 --endpoints=n3; get a", "n3 n2"),
        ("ETCDCTL_ENDPOINTS=n3 get a", "n3"),
        ("export ETCDCTL_ENDPOINTS=n3; get a; unset ETCDCTL_ENDPOINTS; get a", "n3 n2"),
        ("n3: etcdctl get a", "n3"),
        ("cluster 1; put a 1", "any"),
    ] {
        let mut tab = plugged_into_n2();
        tab.type_line(line);
        tab.wait(10_000.0);
        assert_eq!(tab.endpoints(), expected, "{line}: {:?}", tab.terminal());
    }
}

#[test]
fn a_waiting_line_keeps_its_endpoint_and_the_plug_survives_a_reload() {
    let mut tab = plugged_into_n2();
    tab.send(Msg::Pause);
    tab.type_line("put a 1; put a 2");
    tab.plug_into(Some(3));
    tab.reload();
    tab.type_line("get a");
    tab.plug_into(None);
    tab.type_line("get a; run 1s");
    assert_eq!(tab.endpoints(), "n2 n2 n3 any");
}

#[test]
fn a_script_ignores_the_plug_and_an_open_member_only_takes_single_requests() {
    let mut tab = plugged_into_n2();
    tab.script("put a 1; get a | cat");
    assert_eq!(tab.endpoints(), "any any");

    let mut tab = Tab::led();
    tab.click_member(3);
    for line in ["put a 1", "put a 2; run 1s", "endpoint status", "watch a"] {
        tab.type_line(line);
        tab.wait(5000.0);
    }
    assert_eq!(tab.endpoints(), "n3 any any any");
}

#[test]
fn a_program_without_endpoints_says_that_it_ignores_the_plug() {
    for line in ["load 5/s put --for=1s", "c2: work job", "c2: program cache a"] {
        let mut tab = plugged_into_n2();
        tab.type_line(line);
        assert!(tab.terminal().concat().contains("ignores the plug"), "{:?}", tab.terminal());
    }
}
