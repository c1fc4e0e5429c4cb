//! Which containers, pods and services are etcd. A runbook names other programs too, and stopping one of those mustn't stop a
//! member.

use super::Shell;
use crate::{Text, address::named_member};

/// The words that may follow `etcd` in the name of a member's container or service. Any other word is another program's, as in
/// `etcd-demo-web-1`, where the project is named after etcd.
const ROLES: &str = "cluster control controlplane cp events gcr host infra instance learner main \
    master member node peer plane server service";

/// Programs that run beside etcd and are named after it, as in `backup-etcd` and `etcd-operator`.
const COMPANIONS: &str = "backup browser client defrag druid exporter guard keeper manager \
    operator proxy restore ui workbench";

/// Returns the words of a name in lowercase, without their numbers.
fn words(name: &str) -> Vec<String> {
    let words = name.split(|c: char| !c.is_ascii_alphabetic()).filter(|word| !word.is_empty());
    words.map(str::to_ascii_lowercase).collect()
}

fn is_among(list: &str, word: &str) -> bool {
    list.split(' ').any(|it| it == word)
}

/// Returns true if a container, a service or a manifest with this name runs etcd.
pub(super) fn is_etcd(name: &str) -> bool {
    // a single letter is a label, as in `etcd-a` and `etcd-v3.5`
    let is_role = |word: &str| word.len() <= 1 || is_among(ROLES, word);
    let words = words(name).join(" ");
    words.rsplit_once("etcd").is_some_and(|(_, rest)| rest.split(' ').all(is_role))
        && !is_companion(name)
}

fn is_companion(name: &str) -> bool {
    words(name).iter().any(|word| is_among(COMPANIONS, word))
}

/// The rest of a static pod's name is that of its node, which may be anything.
fn is_etcd_pod(name: &str) -> bool {
    let words = words(name.rsplit('/').next().unwrap_or(name));
    words.first().is_some_and(|first| first == "etcd") && !is_companion(name)
}

/// Returns true if a path is etcd's manifest, or a pattern that matches it.
pub(super) fn is_etcd_manifest(path: &str) -> bool {
    let file = path.rsplit('/').next().unwrap_or(path);
    match file.split_once('*').zip(file.rsplit_once('*')) {
        Some(((start, _), (_, end))) => {
            "etcd.yaml".starts_with(start) && "etcd.yaml".ends_with(end)
        }
        None => is_etcd(file.split('.').next().unwrap_or(file)),
    }
}

impl Shell {
    /// Returns the member that runs in a container or a pod of `program`.
    pub(super) fn member_in(&self, program: &str, name: &str) -> Result<usize, Text> {
        let is_labs_own = named_member(name).is_some_and(|member| name == format!("n{member}"));
        let is_member = is_labs_own
            || self.session.borrow().hosts.is_bound(name)
            || is_etcd(name)
            || ["kubectl", "oc"].contains(&program) && is_etcd_pod(name);
        if is_member {
            return Ok(self.member_of(name));
        }

        let named = self.lab.borrow().names.iter().position(|it| it == name);
        named.map(|at| at + 1).ok_or_else(|| {
            text!(
                "{} doesn't look like etcd, so {} did nothing. If it's a member, write that member's name, such as n2",
                name,
                program
            )
        })
    }

    /// Does the same for several. One that isn't etcd refuses the whole command.
    pub(super) fn members_in(&self, program: &str, names: &[&str]) -> Result<Vec<usize>, Text> {
        names.iter().map(|name| self.member_in(program, name)).collect()
    }
}
