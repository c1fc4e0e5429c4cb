//! `restart` with flags: `restart n1 --version=3.6`, `--max-learners=2`, `--without=enable-v2`, `--force-new-cluster`.

use super::{
    parse::{Args, MEMBER},
    quoted::quote,
    scenario::{VERSIONS, release},
};
use crate::{
    base::{MachineId, quote::lossy},
    etcd::etcdctl::{ArgError, Flag, Takes, Words, flag, node},
    lab::script::{Command, MemberAction, ParseError, member_action},
    sim::{Action, Replacement, process::flags},
};

const FORCE_NEW_CLUSTER: &str = "force-new-cluster";
const DATA_DIR: &str = "data-dir";

/// The flags that the lab reads itself. All others go to etcd.
const OWN: &[Flag] = &[
    flag("version", Takes::OneOf(&VERSIONS)),
    flag("without", Takes::Text),
    flag(FORCE_NEW_CLUSTER, Takes::Bool),
    flag(DATA_DIR, Takes::Text),
];

/// Returns the flags that completion offers.
pub(crate) fn flags() -> Vec<Flag> {
    [OWN, &[flag("max-learners", Takes::Text), flag("snapshot-count", Takes::Text)]].concat()
}

impl Args<'_> {
    /// Returns true if a flag follows.
    pub(super) fn has_flag(&self) -> bool {
        self.rest().iter().any(|word| word.starts_with(b"--"))
    }

    pub(super) fn restart_with_flags(&mut self) -> Result<Command, ParseError> {
        let mut how = Replacement::default();
        let (mut own, mut places) = (Vec::new(), Vec::new());
        for (at, word) in self.rest().into_iter().enumerate() {
            let is_etcds = |flag: &&str| {
                !flag.is_empty() && OWN.iter().all(|own| own.name != flags::split(flag).0)
            };
            match lossy(&word).strip_prefix("--").filter(is_etcds) {
                Some(flag) => how.flags.push(flag.into()),
                None => {
                    own.push(word);
                    places.push(at);
                }
            }
        }
        let place = |at: usize| places.get(at).copied().unwrap_or(self.rest().len());
        let words = Words::parse(&own, OWN)
            .map_err(|error| self.arg_error(ArgError { at: place(error.at), ..error }))?;
        let (at, member) = match words.words.as_slice() {
            [] => return Err(self.missing(MEMBER)),
            [(at, member)] => (place(*at), lossy(member)),
            [_, (at, _), ..] => return Err(self.too_many(self.at + place(*at))),
        };
        if let Some((text, at)) = words.text("version") {
            how.release = Some(release(&text).map_err(|wrong| self.wrong_at(place(at), wrong))?);
        }
        let without = words.text("without").map(|(names, _)| names).unwrap_or_default();
        let names = without.split(',').map(|name| name.trim_start_matches('-'));
        how.without = names.filter(|name| !name.is_empty()).map(String::from).collect();
        how.force_new_cluster = words.on(FORCE_NEW_CLUSTER);
        how.data_dir = words.text(DATA_DIR).map(|(dir, _)| dir);

        if how == Replacement::default() {
            return member_action::command(MemberAction::Restart, &member)
                .map_err(|wrong| self.wrong_at(at, wrong));
        }
        let member = node(&member).map_err(|wrong| self.wrong_at(at, wrong))?;
        Ok(Command::Act(Action::Restart { member, how }))
    }
}

/// Returns the line of a restart.
pub(crate) fn line(member: MachineId, how: &Replacement) -> String {
    let version = how.release.map(|release| format!("version={release}"));
    let without = (!how.without.is_empty()).then(|| format!("without={}", how.without.join(",")));
    let forced = how.force_new_cluster.then(|| FORCE_NEW_CLUSTER.to_string());
    let dir = how.data_dir.as_ref().map(|dir| format!("{DATA_DIR}={dir}"));
    let flags = version.iter().chain(&how.flags).chain(&forced).chain(&dir).chain(&without);
    flags.fold(format!("restart {member}"), |line, flag| {
        line + " " + &quote(format!("--{flag}").as_bytes())
    })
}
