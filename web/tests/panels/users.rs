//! The Users panel on a real cluster. `PANELS_PREVIEW` works as in `mod.rs`.

use crate::{
    render::{has, inspector, preview},
    support::{
        cluster::{led, run_to_end},
        words::EN,
    },
};
use engine::{
    base::MachineId,
    sim::{Scenario, timeline::Timeline},
};
use model::{
    present::tools::users::UsersView,
    state::ui::{
        level::{Tab, Tool},
        options::Options,
    },
};
use std::rc::Rc;
use web::views::tools::Panel;

fn panel(timeline: &mut Timeline, member: MachineId) -> (UsersView, String) {
    run_to_end(timeline, "run 200ms");
    let server = timeline.world().machine(member).and_then(|machine| machine.server.as_ref());
    let view = UsersView::new(server.expect("it runs"), &Options::default());
    let panel = Panel::Users(Rc::new(view.clone()));
    (view, inspector(Tab::Tool(Tool::Users), panel, Options::default()))
}

#[test]
fn the_suggested_commands_turn_authentication_on() {
    let (mut timeline, leader) = led(Scenario::new(3, 7));
    let (_, html) = panel(&mut timeline, leader);
    preview("users-empty", &html);
    for line in html.split("<code translate=\"no\">").skip(1) {
        run_to_end(&mut timeline, line.split('<').next().unwrap_or_default());
    }
    let (view, html) = panel(&mut timeline, leader);
    assert!(view.is_enabled && !html.contains("auth enable"), "{html}");
    has(&html, &["alice", "/app/…", EN.users.read_write]);
}

#[test]
fn ranges_and_keys_are_in_the_order_of_storage() {
    let (mut timeline, leader) = led(Scenario::new(3, 7));
    run_to_end(
        &mut timeline,
        "put /app/a 1; put b 1; put z 1; user add alice:a; user add bob:b; role add one; role add two; \
         role grant-permission one readwrite /app/ --prefix; role grant-permission one read a c; \
         role grant-permission two write /app/a; role grant-permission two read x --from-key; \
         user grant-role alice one; user grant-role bob two",
    );
    let (view, html) = panel(&mut timeline, leader);
    let (both, read, write, no) = ((true, true), (true, false), (false, true), (false, false));
    let rows: Vec<_> =
        view.rows.iter().map(|row| (&*row.keys, row.access[0], row.access[1])).collect();
    let expected = [
        ("/app/…", both, no),
        ("/app/a", both, write),
        ("[a, c)", read, no),
        ("b", read, no),
        ("[x, …)", no, read),
        ("z", no, read),
    ];
    assert_eq!(rows, expected);
    has(&html, &[EN.users.not_enforced]);
    preview("users", &html);
}
