//! The clients of the cluster, in English.

use crate::{
    present::tools::clients::{Hinder, Work},
    text::Span,
    words,
};
use engine::{base::MachineId, sim::ClientId};

words! {
    /// The Clients panel.
    pub struct ClientsWords {
        idle: "no command is running";
        paused: "paused, and doesn’t know it";
        slower(by: Span): "{by} slower each way";
        cut: "cut off from all members";
        hinder(Hinder): {
            Pause => "Pause",
            Resume => "Resume",
            Slow => "Slow down",
            Quick => "Normal speed",
            Cut => "Cut off",
            Mend => "Reconnect"
        };
        cancel: "Ctrl+C";
        sent(sent: u64, all: u64): "{sent} of {all} sent";
        asks(member: MachineId): "waiting for {member}";
        give: "Add a client that";
        work(Work): { Writes => "writes", Reads => "reads", Watch => "watches", Lock => "takes a lock", Service => "registers a service" };
        holds(waiting: usize, client: &str, name: &str): {
            0 => "{client} holds the lock “{name}”",
            1 => "{client} holds the lock “{name}”, and {waiting} client is next in line",
            _ => "{client} holds the lock “{name}”, and {waiting} clients are in line",
        };
        elected(waiting: usize, client: &str, name: &str): {
            0 => "{client} has won the election “{name}”",
            1 => "{client} has won the election “{name}”, and {waiting} client is next in line",
            _ => "{client} has won the election “{name}”, and {waiting} clients are in line",
        };
        is_paused(client: ClientId): "c{client} is paused, and doesn’t know it";
        nobody_waits: "no client is waiting for an answer";
        waits(client: ClientId, member: MachineId): "c{client} is waiting for {member}";
        connects(client: ClientId): "c{client} is waiting for a connection";
        kinds: ["Lock", "Election"];
        first: ["holds it", "has won"];
        behind(client: &str): "after {client}";
        order(member: MachineId): "by create revision, on {member}";
        /// The verdicts of History.
        ordered: "one order explains all that the clients saw: it’s linearizable";
        partly_ordered(ordered: usize, all: usize): "{ordered} of {all} keys are linearizable, and the others are too much to check here";
        no_order(key: &str): "not linearizable: no order explains what the clients saw of {key}";
        no_keys: "no client has used a key yet";
        from_files: "there’s no verdict, because this cluster began with your files";
    }
}
