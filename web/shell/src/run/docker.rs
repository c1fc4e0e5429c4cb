//! The commands with which a tutorial starts its containers: `docker run` and `docker compose`. The
//! lab has no images and reads no compose file, so they act on the members that it already has.

use super::{Shell, Status, containers::is_etcd, io::Io};
use crate::{Text, filters::Flags};

/// The flags of `docker run`. Only the name, the ports, the variables and the program matter here.
const RUN_SWITCHES: &str = "d=detach i=interactive t=tty 1=rm=init=privileged";
const RUN_VALUES: &str = "p=publish e=env 2=name 3=entrypoint v=volume h=hostname u=user \
    w=workdir l=label 4=mount=network=net=ip=add-host=restart=platform=pull";

/// The flags of `up` and `down` that change nothing without images and a foreground.
const UP_SWITCHES: &str = "d=detach 1=build=no-build=no-deps=no-recreate=remove-orphans=wait";
const DOWN_SWITCHES: &str = "v=volumes 1=remove-orphans";

/// What `docker run` adds to the flags of `etcd`.
#[derive(Default)]
pub struct Container<'a> {
    pub name: Option<&'a str>,
    /// Each port on your machine, with the one that it leads to inside.
    pub published: Vec<(u16, u16)>,
}

/// Reads a value of `-p`, such as `127.0.0.1:12379:2379/tcp`.
fn published(value: &str) -> Option<(u16, u16)> {
    let mut parts = value.trim_end_matches("/tcp").rsplit(':');
    let inside = parts.next()?.parse().ok()?;
    Some((parts.next()?.parse().ok()?, inside))
}

fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// Returns the refusal of a command that would need a real container.
pub fn no_containers(program: &str) -> Text {
    text!(
        "{} can only reach the members that the lab already has: type status to see the members, then {} exec n1 etcdctl …",
        program,
        program
    )
}

impl Shell {
    /// `docker run` with an image of etcd does what `etcd` does.
    pub(super) async fn run_image(&self, program: &str, args: &[&str], io: &Io) -> Status {
        let flags = Flags::leading(program, args, RUN_SWITCHES, RUN_VALUES)?;
        let (image, command) = flags.words.split_first().unwrap_or((&"", &[]));
        let command = [flags.value('3').as_slice(), command].concat();
        let args = match command.split_first() {
            Some((path, args)) if file_name(path) == "etcd" => args,
            _ => &command,
        };
        let is_server = args.first().is_none_or(|first| first.starts_with('-'));
        if !is_server || !file_name(image).split([':', '@']).next().is_some_and(is_etcd) {
            return Err(no_containers(program).into());
        }

        let container = Container {
            // every machine may have a container of this name
            name: flags.value('2').filter(|name| *name != "etcd"),
            published: flags.values('p').into_iter().filter_map(published).collect(),
        };
        let machine = self.session.borrow().scope.machine;
        self.subshell(async {
            self.enter(machine, &flags.values('e'));
            self.server(args, &container, &io.apart()).await
        })
        .await
    }

    pub(super) async fn compose_up(&self, program: &str, args: &[&str], io: &Io) -> Status {
        let flags = Flags::parse(program, args, UP_SWITCHES, "2=pull=wait-timeout")?;
        let members = self.members_in(program, &flags.words)?;
        self.session.borrow_mut().ports.are_in_file = true;
        if members.is_empty() {
            return self.start_cluster(io).await;
        }
        self.control_each("start", members, io).await
    }

    pub(super) async fn compose_down(&self, program: &str, args: &[&str], io: &Io) -> Status {
        let flags = Flags::parse(program, args, DOWN_SWITCHES, "t=timeout 2=rmi")?;
        let named = self.members_in(program, &flags.words)?;
        let members = if named.is_empty() { self.cluster_members() } else { named };
        let code = self.control_each("stop", members, io).await?;
        self.note(text!("the members keep their data here. For an empty cluster, type cluster 3"))?;
        Ok(code)
    }
}
