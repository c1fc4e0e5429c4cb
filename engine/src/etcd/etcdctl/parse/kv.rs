//! Turns the words of `put`, `get` and `del` into a request, after `etcdctl/ctlv3/command/{put,get,del}_command.go`.

use super::{
    call::Call,
    flags::{ArgError, ORDERS, TARGETS, Words},
    go_int::go_int,
    near::did_you_mean,
};
use crate::{
    base::{Bytes, Time, quote},
    etcd::{
        etcdctl::exit::{EXIT_BAD_ARGS, EXIT_BAD_FEATURE},
        server::{DeleteRangeRequest, PutRequest, RangeRequest},
    },
};

/// Parses `put`. If the value isn't among the words, it's taken from `input`.
pub(crate) fn put(words: &Words, input: Option<&[u8]>) -> Result<PutRequest, ArgError> {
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
            let error = words.bad_args(message);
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

pub(crate) fn get(words: &Words) -> Result<RangeRequest, ArgError> {
    if words.words.is_empty() {
        let message = "get command needs one argument as key and an optional argument as range_end";
        return Err(without_key(words, message));
    }
    let (keys_only, count_only) = (words.on("keys-only"), words.on("count-only"));
    if keys_only && count_only {
        return Err(both(words, "keys-only", "count-only"));
    }
    let serializable = is_serializable(words, None)?;
    let (key, range_end) = range(words)?;
    let (sort_target, sort_order) = sort(words)?;
    let positive = |name| words.int(name).unwrap_or(0).max(0);
    let (min_create_revision, max_create_revision) = bounds(words, "create", "Create")?;
    let (min_mod_revision, max_mod_revision) = bounds(words, "mod", "Mod")?;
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
        min_create_revision,
        max_create_revision,
        min_mod_revision,
        max_mod_revision,
        stream: words.on("stream"),
    })
}

/// Reads `--consistency`. `blamed` is the value that an error names, if that isn't the wrong one.
pub(super) fn is_serializable(words: &Words, blamed: Option<&str>) -> Result<bool, ArgError> {
    match words.text("consistency") {
        Some((text, at)) if text != "l" && text != "s" => {
            let message = format!(
                "unknown consistency flag {}",
                quote::go(blamed.unwrap_or(&text).as_bytes())
            );
            let error = ArgError::new(at, EXIT_BAD_FEATURE, message);
            Err(error.remedy(text!("write l for linearizable or s for serializable")))
        }
        given => Ok(given.is_some_and(|(text, _)| text == "s")),
    }
}

/// Reads a pair of flags such as `--min-mod-rev` and `--max-mod-rev`. An error has the names of etcdctl's variables.
fn bounds(words: &Words, kind: &str, variable: &str) -> Result<(i64, i64), ArgError> {
    let flags = ["min", "max"].map(|end| format!("{end}-{kind}-rev"));
    let [min, max] = flags.each_ref().map(|flag| words.int(flag).unwrap_or(0).max(0));
    match words.value(&flags[1]) {
        Some((_, at)) if max > 0 && min > max => {
            let message = format!("getMin{variable}Rev(={min}) > getMax{variable}Rev(={max})");
            Err(ArgError::new(at, EXIT_BAD_FEATURE, message))
        }
        _ => Ok((min, max)),
    }
}

/// Returns the two keys of a `del` that has an end key but no `--range`.
pub(super) fn unconfirmed_range(words: &Words) -> Option<[Bytes; 2]> {
    let [(_, key), (_, end)] = &words.words[..] else { return None };
    (!words.on("range")).then(|| [key, end].map(|word| word.as_slice().into()))
}

pub(crate) fn del(words: &Words) -> Result<DeleteRangeRequest, ArgError> {
    if words.words.is_empty() || words.words.len() > 2 {
        let message = "del command needs one argument as key and an optional argument as range_end";
        let at = words.words.get(2).map_or(words.len, |(at, _)| *at);
        return Err(ArgError::new(at, EXIT_BAD_ARGS, message));
    }
    let (key, range_end) = range(words)?;
    Ok(DeleteRangeRequest { key, range_end, prev_kv: words.on("prev-kv") })
}

impl Call {
    /// Returns what etcdctl writes to standard error before it deletes ranges without `--range`.
    pub(crate) fn warnings(&self) -> String {
        let warning = |[key, end]: &[Bytes; 2]| {
            match self.show.release.waits_before_delete() {
            true => format!(
                "Warning: Keys between {} and {} will be deleted. Please interrupt the command within next 2 seconds to \
                 cancel. You can provide `--range` flag to avoid the delay.\n",
                quote::go(key), quote::go(end)
            ),
            false => "In etcd v3.6, the operation will be suspended for a few seconds to provide the user time to verify \
                      range.\n".into(),
        }
        };
        self.warns.iter().map(warning).collect()
    }

    /// Returns how long etcdctl waits after these warnings.
    pub(crate) fn pause(&self) -> Time {
        let waits = if self.show.release.waits_before_delete() { self.warns.len() } else { 0 };
        Time::from_ms(2000 * waits as u64)
    }
}

/// Returns a linearizable read of one key.
pub(crate) fn one(key: impl Into<Bytes>) -> RangeRequest {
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
        None => words.bad_args(message),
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
pub(crate) const FROM_KEY: [u8; 1] = [0];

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
