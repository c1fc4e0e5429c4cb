//! The watchers' close-up: the store, and below it a line for each watcher, from its flag through
//! its buffer to its client. The next layer shows how a key finds its watchers.
//!
//! ```text
//!  ╭ n1’s store ─────────────────── inside n1 ╮
//!  │ pet ( cat  dog  fox  owl  bee >   buffer │       has got
//!  │                  │      (synced)──[ · · ]┼─(c2)  cat dog fox owl bee
//!  │           (victim owl)────────────[fox dog]─cat─(c3)
//! ```

mod lanes;
mod lookup;

use super::{CloseUp, CloseUpBuilder, PartSource};
use crate::{
    read::{Rows, disks::Disks, inside::watchers::Group},
    text::names,
};
use engine::{etcd::server::EtcdServer, lab::lesson::CloseUpLayer, sim::Machine};

pub(super) fn draw(source: &PartSource, server: &EtcdServer, disks: &mut Disks) -> (Rows, CloseUp) {
    let (rows, close_up) = if source.choice.layer == CloseUpLayer::Lookup {
        lookup::draw(source, server, disks)
    } else {
        lanes::draw(source, disks)
    };
    let (answer, more) = answer(source, server);
    (rows, CloseUp { answer, more, ..close_up })
}

fn links(out: &mut CloseUpBuilder, open: CloseUpLayer) {
    let text = &out.words.closeup;
    out.links(
        open,
        &[(CloseUpLayer::First, text.sent_to_whom), (CloseUpLayer::Lookup, text.lookup)],
    );
}

/// Names the watchers that are furthest behind.
fn answer(source: &PartSource, server: &EtcdServer) -> (String, String) {
    let (text, all) = (&source.words.closeup, server.watches().watchable());
    let (group, answer) = match (all.victims().len(), all.unsynced().len(), all.synced().len()) {
        (count @ 1.., ..) => (Group::Victim, text.victims(count)),
        (_, count @ 1.., _) => (Group::Unsynced, text.unsynced(count)),
        (.., count @ 1..) => (Group::Synced, text.synced(count)),
        _ => {
            let has_some = |machine: &&Machine| {
                machine
                    .server
                    .as_ref()
                    .is_some_and(|it| it.watches().watchable().watchers().next().is_some())
            };
            let others =
                Vec::from_iter(source.timeline.world().machines().filter(has_some).map(|it| it.id));
            let more = if others.is_empty() {
                text.watcher_home.into()
            } else {
                text.watched_at(&names(source.words, &others))
            };
            return (text.no_watchers(source.machine.id), more);
        }
    };
    (answer, text.group_hint(group).into())
}
