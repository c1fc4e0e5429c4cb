//! Turns the words of `put`, `get` and `del` into a request, after `etcdctl/ctlv3/command/{put,get,del}_command.go`.

use super::exit::{EXIT_BAD_ARGS, EXIT_BAD_FEATURE};
use super::flags::{ArgError, ORDERS, TARGETS, Words};
use super::go_int::go_int;
use super::near::did_you_mean;
use crate::base::{Bytes, quote};
use crate::server::{DeleteRangeRequest, PutRequest, RangeRequest};

/// Parses `put`. If the value isn't among the words, it's taken from `input`.
pub(super) fn put(words: &Words, input: Option<&[u8]>) -> Result<PutRequest, ArgError> {
    let ignore_value = words.on("ignore-value");
    let key = words.words.first().map(|(_, key)| key.as_slice());
    let value = words.words.get(1).map(|(_, value)| value.as_slice());
    let value = value.or(input.filter(|input| !input.is_empty() && !ignore_value));
    let (key, value) = match (key, value) {
        (Some(_), Some(_)) if ignore_value => {
            let message = "put command needs only 1 argument when 'ignore-value' is set";
            return Err(ArgError::new(words.words[1].0, EXIT_BAD_ARGS, message));
        }
        (Some(key), Some(value)) => (key, value),
        (Some(key), None) if ignore_value => (key, &[][..]),
        _ => {
            let message = "put command needs 1 argument and input from stdin or 2 arguments";
            let error = ArgError::new(words.len, EXIT_BAD_ARGS, message);
            let typed = key.map(quote::lossy).unwrap_or_default();
            let is_plain = |text: &str| {
                let plain = |sign: char| sign.is_ascii_alphanumeric() || "-_/.:".contains(sign);
                !text.is_empty() && text.chars().all(plain)
            };
            return Err(error.remedy(match typed.split_once('=') {
                Some((key, value)) if is_plain(key) && is_plain(value) => {
                    did_you_mean(&format!("put {key} {value}"))
                }
                _ => text!("write put KEY VALUE, or put KEY <<< VALUE"),
            }));
        }
    };
    let lease = match words.text("lease") {
        None => 0,
        Some((text, at)) => go_int(text.as_bytes(), 16).map_err(|why| {
            let message = format!("bad lease ID ({why}), expecting ID in Hex");
            ArgError::new(at, EXIT_BAD_ARGS, message)
        })?,
    };
    Ok(PutRequest {
        key: key.into(),
        value: value.into(),
        lease,
        prev_kv: words.on("prev-kv"),
        ignore_value,
        ignore_lease: words.on("ignore-lease"),
    })
}

pub(super) fn get(words: &Words) -> Result<RangeRequest, ArgError> {
    if words.words.is_empty() {
        let message = "get command needs one argument as key and an optional argument as range_end";
        return Err(without_key(words, message));
    }
    let (keys_only, count_only) = (words.on("keys-only"), words.on("count-only"));
    if keys_only && count_only {
        return Err(both(words, "keys-only", "count-only"));
    }
    let serializable = match words.text("consistency") {
        Some((text, at)) if text != "l" && text != "s" => {
            let message = format!("unknown consistency flag {}", quote::go(text.as_bytes()));
            let error = ArgError::new(at, EXIT_BAD_FEATURE, message);
            return Err(error.remedy(text!("write l for linearizable or s for serializable")));
        }
        Some((text, _)) => text == "s",
        None => false,
    };
    let (key, range_end) = range(words)?;
    let (sort_target, sort_order) = sort(words)?;
    let positive = |name| words.int(name).unwrap_or(0).max(0);
    Ok(RangeRequest {
        key,
        range_end,
        limit: words.int("limit").unwrap_or(0),
        revision: positive("rev"),
        sort_order,
        sort_target,
        serializable,
        keys_only,
        count_only,
        ..RangeRequest::default()
    })
}

pub(super) fn del(words: &Words) -> Result<DeleteRangeRequest, ArgError> {
    if words.words.is_empty() || words.words.len() > 2 {
        let message = "del command needs one argument as key and an optional argument as range_end";
        let at = words.words.get(2).map_or(words.len, |(at, _)| *at);
        return Err(ArgError::new(at, EXIT_BAD_ARGS, message));
    }
    let (key, range_end) = range(words)?;
    Ok(DeleteRangeRequest { key, range_end, prev_kv: words.on("prev-kv") })
}

/// Returns a linearizable read of one key.
pub(super) fn one(key: impl Into<Bytes>) -> RangeRequest {
    RangeRequest { key: key.into(), ..RangeRequest::default() }
}

/// Returns the range that the words ask for, together with `--prefix` or `--from-key`.
fn range(words: &Words) -> Result<(Bytes, Bytes), ArgError> {
    let (prefix, from_key) = (words.on("prefix"), words.on("from-key"));
    if prefix && from_key {
        return Err(both(words, "prefix", "from-key"));
    }
    let key = Bytes::from(words.words[0].1.as_slice());
    match words.words.get(1) {
        Some((at, _)) if prefix || from_key => {
            let message = "too many arguments, only accept one argument when `--prefix` or \
                           `--from-key` is set";
            Err(ArgError::new(*at, EXIT_BAD_ARGS, message))
        }
        Some((_, end)) => Ok((key, end.as_slice().into())),
        None if (prefix || from_key) && key.is_empty() => Ok((FROM_KEY.into(), FROM_KEY.into())),
        None if prefix => Ok((key.clone(), prefix_end(&key))),
        None if from_key => Ok((key, FROM_KEY.into())),
        None => Ok((key, Bytes::new())),
    }
}

/// Returns the error for a missing key. `--prefix` alone means every key, but the empty key still has to be written.
pub(super) fn without_key(words: &Words, message: &str) -> ArgError {
    let all = |flag: &&str| words.on(flag);
    let flag = ["prefix", "from-key"].into_iter().find(all);
    match flag.and_then(|flag| Some((flag, words.value(flag)?.1))) {
        Some((flag, at)) => ArgError::new(at, EXIT_BAD_ARGS, message)
            .remedy(did_you_mean(&format!("--{flag} \"\""))),
        None => ArgError::new(words.len, EXIT_BAD_ARGS, message),
    }
}

fn both(words: &Words, one: &str, other: &str) -> ArgError {
    let at = words.value(one).max(words.value(other)).map_or(words.len, |(_, at)| at);
    let message = format!("`--{one}` and `--{other}` cannot be set at the same time, choose one");
    ArgError::new(at, EXIT_BAD_ARGS, message)
}

fn sort(words: &Words) -> Result<(i32, i32), ArgError> {
    let place = |flag: &str, among: &[&str], what: &str| -> Result<Option<i32>, ArgError> {
        let Some((text, at)) = words.filled(flag) else { return Ok(None) };
        match among.iter().position(|name| *name == text.to_ascii_lowercase()) {
            Some(i) => Ok(Some(i as i32)),
            None => Err(ArgError::new(at, EXIT_BAD_FEATURE, format!("bad sort {what} {text}"))
                .remedy(text!("write one of {}", among.join(", ")))),
        }
    };
    let order = place("order", ORDERS, "order")?.map_or(0, |i| i + 1);
    let target = place("sort-by", TARGETS, "target")?.unwrap_or(0);
    // clientv3 WithSort drops "ascending by key", because the server returns keys in that order anyway, and faster
    Ok((target, if target == 0 && order == 1 { 0 } else { order }))
}

/// The key that means "from the first key", and the range end that means "to the last key".
pub(super) const FROM_KEY: [u8; 1] = [0];

/// Returns the end of the range of all keys that begin with `prefix` (clientv3 `GetPrefixRangeEnd`).
pub fn prefix_end(prefix: &[u8]) -> Bytes {
    match prefix.iter().rposition(|&byte| byte != 0xff) {
        Some(last) => {
            let mut end = prefix[..=last].to_vec();
            end[last] += 1;
            end.into()
        }
        // only 0xff bytes: no end comes after all these keys, so the range goes to the last key
        None => FROM_KEY.into(),
    }
}
