//! Turns the words of `member …`, `move-leader` and `downgrade …` into a request, after
//! `etcdctl/ctlv3/command/{member,move_leader,downgrade}_command.go` and `clientv3/cluster.go`.
//!
//! These commands name a member by its ID. If you write the name of its machine instead, you get etcdctl's error, and
//! the lab tells you the ID.

use super::{
    flags::{ArgError, Words},
    value::{hex_id, node},
};
use crate::{
    base::{NodeId, Text, quote::lossy, url::addresses},
    etcd::{
        etcdctl::exit::{EXIT_BAD_ARGS, EXIT_ERROR},
        server::{
            DowngradeRequest, MemberAddRequest, MemberUpdateRequest, machine_of_peer_url, peer_url,
        },
    },
};

/// Parses `member add NAME`. Returns the request and the name.
pub(crate) fn add(words: &Words) -> Result<(MemberAddRequest, String), ArgError> {
    let name = match words.words.as_slice() {
        [] => {
            let error = words.bad_args("member name not provided");
            return Err(error.remedy(text!("write member add n4")));
        }
        [(_, name)] => lossy(name),
        [_, (at, _), ..] => {
            let hints = words.words.iter().map(|(_, word)| lossy(word));
            let hints = hints.filter(|word| word.to_ascii_lowercase().starts_with("http"));
            let hints = hints.map(|word| format!(", did you mean --peer-urls={word}"));
            let message = format!("too many arguments{}", hints.collect::<String>());
            return Err(ArgError::new(*at, EXIT_BAD_ARGS, message));
        }
    };
    let advice = listens(&name).map(|url| text!("write --peer-urls={}", url));
    let peer_urls = peer_urls(words, advice)?;
    Ok((MemberAddRequest { peer_urls, is_learner: words.on("learner") }, name))
}

/// Parses `member update ID`.
pub(crate) fn update(words: &Words) -> Result<MemberUpdateRequest, ArgError> {
    Ok(MemberUpdateRequest { id: id(words)?, peer_urls: peer_urls(words, None)? })
}

/// Parses `downgrade validate VERSION` or `downgrade enable VERSION`.
pub(crate) fn downgrade(words: &Words, action: i32) -> Result<DowngradeRequest, ArgError> {
    let (at, message) = match words.words.as_slice() {
        [] => (words.len, "TARGET_VERSION not provided"),
        [(at, version)] if version.is_empty() => (*at, "target version not provided"),
        [(_, version)] => return Ok(DowngradeRequest { action, version: lossy(version) }),
        [_, (at, _), ..] => (*at, "too many arguments"),
    };
    let remedy = text!("write the version before the cluster's, such as 3.6");
    Err(ArgError::new(at, EXIT_BAD_ARGS, message).remedy(remedy))
}

/// Parses `--peer-urls`. `advice` says what to write if the flag is missing.
fn peer_urls(words: &Words, advice: Option<Text>) -> Result<Vec<String>, ArgError> {
    let Some((text, at)) = words.filled("peer-urls") else {
        let error = words.bad_args("member peer urls not provided");
        let example = text!("write --peer-urls={} for n4", "http://127.0.0.1:23804");
        return Err(error.remedy(advice.unwrap_or(example)));
    };
    let urls: Vec<String> = text.split(',').map(str::to_string).collect();
    addresses(&urls).map_err(|message| {
        ArgError::new(at, EXIT_ERROR, message).remedy(text!("n4 listens on http://127.0.0.1:23804"))
    })?;
    Ok(urls)
}

/// Returns the peer URL of the member with this name, if the name is like those of the members here.
fn listens(name: &str) -> Option<String> {
    node(name).ok().map(peer_url).filter(|url| machine_of_peer_url(url).is_some())
}

/// Returns the name that a new member gets if none was given.
pub(super) fn name_of(add: &MemberAddRequest) -> String {
    let machine = add.peer_urls.iter().find_map(|url| machine_of_peer_url(url));
    machine.map_or("new".into(), |machine| machine.to_string())
}

/// Parses the only argument of `member remove`, `member promote` and `member update`, an ID.
pub(crate) fn id(words: &Words) -> Result<NodeId, ArgError> {
    let explain = |wrong| format!("bad member ID arg ({wrong}), expecting ID in Hex");
    only_id(words, "member ID is not provided", explain)
}

/// Parses the ID after `move-leader`.
pub(crate) fn target(words: &Words) -> Result<NodeId, ArgError> {
    only_id(words, "move-leader command needs 1 argument", |wrong| wrong)
}

/// Parses an ID that has to be the only argument. `explain` turns Go's error into the command's.
fn only_id(
    words: &Words,
    missing: &str,
    explain: fn(String) -> String,
) -> Result<NodeId, ArgError> {
    let remedy = || text!("write one ID, as member list shows it");
    let bad = |at, message| ArgError::new(at, EXIT_BAD_ARGS, message).remedy(remedy());
    match words.words.as_slice() {
        [(at, word)] => hex_id(&lossy(word)).map_err(|wrong| bad(*at, explain(wrong))),
        other => Err(bad(other.get(1).map_or(words.len, |(at, _)| *at), missing.into())),
    }
}
