//! Fills in member IDs in lines that were written before the members existed, as in stories and tests.

use crate::{base::MachineId, sim::World};

/// Replaces `<n4>` in a line with the ID of the member at n4, in hexadecimal.
pub fn with_ids(world: &World, line: &str) -> String {
    MachineId::first(World::MACHINES_MAX).fold(line.to_string(), |line, machine| {
        let placeholder = format!("<{machine}>");
        match line.contains(&placeholder) {
            true => line.replace(&placeholder, &format!("{:x}", world.id_at(machine))),
            false => line,
        }
    })
}
