//! A member's disk as an archive, for scripts.

use engine::{lab::script::commands::state_output::data_dir, sim::World};

/// Returns the data directory of the member with this name, such as `n1`, as a tar archive with the folder `n1.etcd`.
pub fn archive(world: &World, name: &str) -> Result<Vec<u8>, String> {
    let machine = world.machines().find(|machine| machine.id.to_string() == name);
    let machine = machine.ok_or("there's no such member; write a name such as /disk/n1")?;
    let mut archive = tar::Builder::new(Vec::new());
    for (path, bytes) in data_dir(machine, false).map_err(|why| why.to_string())? {
        let mut header = tar::Header::new_ustar();
        header.set_mode(0o600);
        header.set_size(bytes.len() as u64);
        let added = archive.append_data(&mut header, format!("{name}.etcd/{path}"), &bytes[..]);
        added.map_err(|error| error.to_string())?;
    }
    archive.into_inner().map_err(|error| error.to_string())
}
