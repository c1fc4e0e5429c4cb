//! Reads the lines of a transaction, after `etcdctl/ctlv3/command/txn_command.go` and `util.go`. There are three
//! parts, each followed by an empty line: the comparisons, the requests to run if they hold, and the requests to run
//! otherwise.
//!
//! Each line is one request. Words are separated by blanks, and double quotes work as in Go. Of a word in single
//! quotes, only the first bytes are kept: as many as the line has words, minus two. That's a bug of 3.5.16.

use super::{
    flags::{ArgError, Words},
    go_int::parse_int,
    kv,
    line::request_words,
};
use crate::{
    base::{
        Bytes, Release,
        quote::{go, lossy, unquote},
    },
    etcd::{
        etcdctl::{
            commands::{cobra::usage_in_txn, spec},
            exit::EXIT_INVALID_INPUT,
        },
        server::{
            Compare, Operand, RangeRequest, Request, RequestOp, TxnRequest,
            apply::txn::{SIGNS, TARGETS},
        },
    },
};

/// Reads a transaction from etcdctl's standard input. Also returns the ranges for [`crate::etcd::etcdctl::Call::warns`].
pub(crate) fn parse(
    release: &Release,
    input: &[u8],
    at: usize,
) -> Result<(TxnRequest, Vec<[Bytes; 2]>), ArgError> {
    let mut warns = Vec::new();
    let mut rest = input;
    let mut txn = TxnRequest::default();
    while let Some(line) = next_line(&mut rest, at)? {
        txn.compare.push(compare(release, &line, at)?);
    }
    for operations in [&mut txn.success, &mut txn.failure] {
        while let Some(line) = next_line(&mut rest, at)? {
            operations.push(operation(release, &line, at, &mut warns)?);
        }
    }
    Ok((txn, warns))
}

/// Takes the next line of the current part from `rest`; `None` at the end of the part.
fn next_line(rest: &mut &[u8], at: usize) -> Result<Option<String>, ArgError> {
    let Some(end) = rest.iter().position(|byte| *byte == b'\n') else {
        let remedy = text!(
            "a transaction has three parts, each followed by an empty line: comparisons, then, else. For \
            example txn <<<$'mod(\"a\") = \"2\"\\n\\nput a 2\\n\\nget a\\n'"
        );
        return Err(invalid(at, "EOF".into()).remedy(remedy));
    };
    let line = lossy(&rest[..end]).trim().to_string();
    *rest = &rest[end + 1..];
    Ok((!line.is_empty()).then_some(line))
}

fn invalid(at: usize, message: String) -> ArgError {
    ArgError::new(at, EXIT_INVALID_INPUT, message)
}

/// `mod("a") = "3"`
fn compare(release: &Release, line: &str, at: usize) -> Result<Compare, ArgError> {
    let Some((target, rest)) = line.split_once('(') else {
        let error = invalid(at, format!("malformed comparison: {line}"));
        return Err(error.remedy(text!("write the comparisons first, then an empty line")));
    };
    let (key, sign, value) = scan(rest);
    let (Some(key), Some(sign), Some(value)) = (&key, &sign, &value) else {
        let part = |part: &Option<Vec<u8>>| go(part.as_deref().unwrap_or_default());
        let sign = sign.clone().unwrap_or_default();
        let got = format!("got {target}({}) {sign} {}", part(&key), part(&value));
        let message = format!("malformed comparison: {line}; {got}");
        return Err(
            invalid(at, message).remedy(text!("write a comparison such as mod(\"key\") = \"3\""))
        );
    };
    let number = || {
        parse_int(&lossy(value), if target == "lease" { 16 } else { 10 })
            .map_err(|_| invalid(at, format!("invalid txn compare request: {line}")))
    };
    let (known, operand) = match target {
        "ver" | "version" => ("version", Operand::Version(number()?)),
        "c" | "create" => ("create", Operand::CreateRevision(number()?)),
        "m" | "mod" => ("mod", Operand::ModRevision(number()?)),
        "val" | "value" => ("value", Operand::Value(value.as_slice().into())),
        "lease" if release.compares_leases() => ("lease", Operand::Lease(number()?)),
        "lease" => {
            let error = ArgError::panic(at, "panic: bad value");
            return Err(error.remedy(text!(
                "etcdctl {} can't compare leases: it crashes",
                release.cluster_version.to_string()
            )));
        }
        _ => {
            let message = format!("malformed comparison: {line} (unknown target {target})");
            return Err(invalid(at, message).remedy(text!("write one of {}", TARGETS.join(", "))));
        }
    };
    let Some(result) = SIGNS.iter().position(|known| known == sign) else {
        return Err(ArgError::panic(at, "panic: Unknown result op")
            .remedy(text!("write one of {}", SIGNS.join(", "))));
    };
    let target = TARGETS.iter().position(|target| *target == known).unwrap_or(0);
    Ok(Compare {
        result: result as i32,
        target: target as i32,
        key: key.as_slice().into(),
        range_end: Bytes::new(),
        operand: Some(operand),
    })
}

/// Reads a quoted text, a bracket, a word and another quoted text, as Go's `Sscanf` does with `%q) %s %q`. Returns
/// the parts up to the first one that doesn't fit.
fn scan(text: &str) -> (Option<Vec<u8>>, Option<String>, Option<Vec<u8>>) {
    let Some((key, rest)) = quoted(text.trim_start()) else { return (None, None, None) };
    let Some(rest) = rest.strip_prefix(')') else { return (Some(key), None, None) };
    let has_space = rest.starts_with(char::is_whitespace);
    let rest = rest.trim_start();
    let end = rest.find(char::is_whitespace).unwrap_or(rest.len());
    let (sign, rest) = rest.split_at(end);
    let value = quoted(rest.trim_start()).map(|(value, _)| value);
    // Go always stops if no space follows the bracket, but saved runs may have `mod("a")= "2"`
    if sign.is_empty() || !has_space && value.is_none() {
        return (Some(key), None, None);
    }
    (Some(key), Some(sign.into()), value)
}

/// Reads a text in double quotes or backquotes. Returns the text and the rest of the line.
fn quoted(text: &str) -> Option<(Vec<u8>, &str)> {
    if let Some(raw) = text.strip_prefix('`') {
        let (inside, rest) = raw.split_once('`')?;
        return Some((inside.into(), rest));
    }
    let end = closing(text)?;
    Some((unquote(&text.as_bytes()[..end])?, &text[end..]))
}

/// If `text` starts with a double quote, returns the index after the closing one.
fn closing(text: &str) -> Option<usize> {
    let bytes = text.as_bytes();
    if bytes.first() != Some(&b'"') {
        return None;
    }
    let mut at = 1;
    while let Some(byte) = bytes.get(at) {
        match byte {
            b'"' => return Some(at + 1),
            b'\\' => at += 2,
            _ => at += 1,
        }
    }
    None
}

/// `put a 1`, `get a --prefix`, `del a`
fn operation(
    release: &Release,
    line: &str,
    at: usize,
    warns: &mut Vec<[Bytes; 2]>,
) -> Result<RequestOp, ArgError> {
    let args = argify(release, line, at)?;
    if args.len() < 2 {
        return Err(invalid(at, format!("invalid txn compare request: {line}")));
    }
    let wrong = || invalid(at, format!("invalid txn request: {line}"));
    let verb = lossy(&args[0]);
    let Some(spec) = spec(&verb).filter(|_| ["put", "get", "del"].contains(&verb.as_str())) else {
        return Err(wrong().remedy(text!("a transaction can put, get and del")));
    };
    let words = Words::parse(&args[1..], &spec.own_flags(release))
        .map_err(|error| wrong().remedy(error.message).before(usage_in_txn(release, spec)))?;
    let here = |error: ArgError| ArgError { at, ..error };
    Ok(match verb.as_str() {
        "put" => RequestOp::Put(kv::put(&words, None).map_err(here)?),
        "get" => RequestOp::Range(RangeRequest { stream: false, ..kv::get(&words).map_err(here)? }),
        _ => {
            warns.extend(kv::unconfirmed_range(&words));
            RequestOp::DeleteRange(kv::del(&words).map_err(here)?)
        }
    })
}

/// Splits a line into words (etcdctl `argify`).
pub(crate) fn argify(release: &Release, line: &str, at: usize) -> Result<Vec<Vec<u8>>, ArgError> {
    let mut found: Vec<&str> = Vec::new();
    let mut rest = line;
    while let Some(first) = rest.chars().next() {
        let end = match first {
            '"' => closing(rest),
            '\'' => rest[1..].find('\'').map(|end| end + 2),
            _ if first.is_whitespace() => None,
            _ => Some(rest.find(char::is_whitespace).unwrap_or(rest.len())),
        };
        found.extend(end.map(|end| &rest[..end]));
        // skip whitespace, and quotes that aren't closed
        rest = &rest[end.unwrap_or(first.len_utf8())..];
    }
    let count = found.len();
    let word = |word: &&str| match word.as_bytes() {
        [b'\'', inside @ .., _] if !release.cuts_quoted_words() => Ok(inside.to_vec()),
        [b'\'', ..] => {
            let length = word.len();
            let slice = word.as_bytes().get(1..count - 1).map(<[u8]>::to_vec);
            slice.ok_or_else(|| {
                let bounds = match count - 1 {
                    0 => "[1:0]".to_string(),
                    end => format!("[:{end}] with length {length}"),
                };
                let message = format!("panic: runtime error: slice bounds out of range {bounds}");
                ArgError::panic(at, message).remedy(text!("use double quotes in a transaction"))
            })
        }
        [b'"', ..] => {
            unquote(word.as_bytes()).ok_or_else(|| invalid(at, "invalid syntax".to_string()))
        }
        plain => Ok(plain.to_vec()),
    };
    found.iter().map(word).collect()
}

/// Writes a transaction as lines that [`parse`] can read. Leaves out operations that etcdctl can't ask for.
pub(crate) fn lines(txn: &TxnRequest) -> String {
    let compares = txn.compare.iter().map(|compare| format!("{compare}\n"));
    let mut out: String = compares.collect();
    for ops in [&txn.success, &txn.failure] {
        out.push('\n');
        for op in ops {
            let request = match op {
                RequestOp::Put(put) => Request::Put(put.clone()),
                RequestOp::Range(range) => Request::Range(range.clone()),
                RequestOp::DeleteRange(delete) => Request::DeleteRange(delete.clone()),
                RequestOp::Txn(_) | RequestOp::Nothing => continue,
            };
            let words: Vec<String> =
                request_words(&request, Vec::new()).iter().map(|w| word(w)).collect();
            out += &format!("{}\n", words.join(" "));
        }
    }
    out.push('\n');
    out
}

fn word(word: &[u8]) -> String {
    let plain = |byte: &u8| byte.is_ascii_alphanumeric() || b"-_=+/.,:@%^".contains(byte);
    if !word.is_empty() && word.iter().all(plain) { lossy(word) } else { go(word) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{V3_5_16, V3_5_36};

    #[test]
    fn a_transaction_comes_back_from_its_lines() {
        let text = "mod(\"a\") = \"3\"\nvalue(\"b c\") != \"x\\n\"\n\nput a \"b c\" --lease=7\nget a --prefix\n\ndel a\n\n";
        let (txn, _) =
            parse(&V3_5_16, text.as_bytes(), 0).unwrap_or_else(|error| panic!("{}", error.message));
        assert_eq!((txn.compare.len(), txn.success.len(), txn.failure.len()), (2, 2, 1));
        assert_eq!(lines(&txn), text);
    }

    #[test]
    fn words_in_single_quotes_are_cut_as_in_etcdctl() {
        let words =
            argify(&V3_5_16, "put \"other key\" 'single \"quoted\" \\n'", 0).expect("it is read");
        assert_eq!(words, [&b"put"[..], b"other key", b"s"]);
        assert_eq!(argify(&V3_5_36, "'a b'", 0).expect("it is read"), [b"a b"]);
        assert_eq!(
            argify(&V3_5_16, "line two\"", 0).expect("it is read"),
            [&b"line"[..], b"two\""]
        );
    }
}
