//! The command line of a call. A typed call keeps its words, so a link has what you wrote. A request that wasn't
//! typed, such as one in the log, is named by the command that would send it.

use super::{
    auth::PERMISSIONS,
    call::Call,
    flags::{ORDERS, TARGETS},
    kv::{FROM_KEY, prefix_end},
    member, txn,
};
use crate::{
    base::{
        Bytes, MachineId, Release,
        encoding::message::{self, Item},
    },
    etcd::{
        etcdctl::commands::spec,
        server::{AlarmMember, AlarmRequest, MemberAddRequest, MemberUpdateRequest, Request},
    },
};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// What was typed for a call. It isn't compared or hashed, because two spellings of a call do the same.
#[derive(Clone, Default, Eq, Debug)]
pub struct Typed {
    /// The command's full name, then all other words in their order. Empty if the call wasn't typed.
    pub words: Rc<[Vec<u8>]>,
    /// The standard input.
    pub input: Bytes,
    /// The release of etcdctl that has read the words.
    pub release: &'static Release,
}

impl PartialEq for Typed {
    fn eq(&self, _: &Typed) -> bool {
        true
    }
}

impl Hash for Typed {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Call {
    /// Returns the words that make this call, command first.
    pub fn words(&self) -> Vec<Vec<u8>> {
        if !self.typed.words.is_empty() {
            return self.typed.words.to_vec();
        }
        let names: Vec<String> = self.endpoints.iter().map(MachineId::to_string).collect();
        let endpoints = (!names.is_empty()).then(|| format!("--endpoints={}", names.join(",")));
        let timeout = self.timeout.map(|timeout| format!("--command-timeout={timeout}"));
        request_words(&self.request, endpoints.into_iter().chain(timeout).collect())
    }

    /// Returns the command's standard input; empty if it has none.
    pub fn input(&self) -> Bytes {
        match (&self.request, &*self.typed.words) {
            (Request::Txn(request), []) => txn::lines(request).as_str().into(),
            (Request::AuthUserChangePassword(change), []) => {
                format!("{}\n", change.password).as_str().into()
            }
            (Request::AuthUserAdd(add), [])
                if add.password.is_empty() && add.hashed_password.is_empty() =>
            {
                "\n".into()
            }
            _ => self.typed.input.clone(),
        }
    }

    /// Returns the call without `--endpoints`, for places that show the endpoint in another way.
    pub fn without_endpoints(&self) -> Call {
        let words = without_flag(&self.typed.words, "--endpoints");
        let typed = Typed { words: words.into(), ..self.typed.clone() };
        Call { endpoints: Vec::new(), named: Vec::new(), typed, ..self.clone() }
    }

    /// Returns the call for the screen. Its line has no password that may have been typed at a prompt, so it asks again.
    pub fn without_passwords(&self) -> Call {
        let mut call = self.clone();
        if let Request::AuthUserAdd(add) = &mut call.request {
            add.password.clear();
        }
        if matches!(call.request, Request::AuthUserAdd(_) | Request::AuthUserChangePassword(_)) {
            // a call without words would take its input from the request
            call.typed = Typed { words: call.words().into(), input: Bytes::new(), ..call.typed };
        }
        call.typed.words = without_flag(&call.typed.words, "--password").into();
        call
    }
}

/// Returns the words without a flag and its value.
fn without_flag(words: &[Vec<u8>], flag: &str) -> Vec<Vec<u8>> {
    let (mut words, mut kept) = (words.iter(), Vec::new());
    while let Some(word) = words.next() {
        match word.strip_prefix(flag.as_bytes()) {
            Some([]) => _ = words.next(),
            Some([b'=', ..]) => {}
            _ if word == b"--" => kept.extend([word].into_iter().chain(&mut words).cloned()),
            _ => kept.push(word.clone()),
        }
    }
    kept
}

/// Returns the command that sends a request, or the closest one that etcdctl has, with `global` flags at its end.
pub(super) fn request_words(request: &Request, global: Vec<String>) -> Vec<Vec<u8>> {
    let (arguments, range_flag) = arguments(request);
    let known = spec(request.command()).map_or(&[][..], |spec| spec.flags);
    let own = known.iter().filter_map(|flag| match flag_value(request, flag.name)?.as_str() {
        "true" => Some(format!("--{}", flag.name)),
        value => Some(format!("--{}={value}", flag.name)),
    });
    let flags = range_flag.map(String::from).into_iter().chain(own).chain(global);
    let flags = flags.map(String::into_bytes).collect();
    let command: Vec<Vec<u8>> = request.command().split(' ').map(Vec::from).collect();
    // an argument that looks like a flag has to come after `--`
    match arguments.iter().any(|word| word.len() > 1 && word[0] == b'-') {
        true => [command, flags, vec![b"--".to_vec()], arguments].concat(),
        false => [command, arguments, flags].concat(),
    }
}

/// Returns the arguments of a request's command, and the flag that stands for the end of its range.
#[expect(clippy::wildcard_enum_match_arm, reason = "other arguments follow from the message")]
fn arguments(request: &Request) -> (Vec<Vec<u8>>, Option<&'static str>) {
    let argument = match request {
        Request::Range(get) => return range(&get.key, &get.range_end),
        Request::DeleteRange(del) => return range(&del.key, &del.range_end),
        Request::Put(put) if put.ignore_value => return (vec![put.key.to_vec()], None),
        Request::Put(put) => return (vec![put.key.to_vec(), put.value.to_vec()], None),
        Request::Compact(compaction) => compaction.revision.to_string(),
        Request::LeaseGrant(grant) => grant.ttl.to_string(),
        Request::LeaseRevoke(revoke) => signed_hex(revoke.id),
        Request::LeaseTimeToLive(lease) => signed_hex(lease.id),
        Request::MemberAdd(add) => member::name_of(add),
        Request::MemberRemove(remove) => format!("{:x}", remove.id),
        Request::MemberUpdate(update) => format!("{:x}", update.id),
        Request::MemberPromote(promote) => format!("{:x}", promote.id),
        Request::MoveLeader(transfer) => format!("{:x}", transfer.target_id),
        Request::AuthUserAdd(add) if add.password.is_empty() => add.name.clone(),
        Request::AuthUserAdd(add) => format!("{}:{}", add.name, add.password),
        Request::AuthUserChangePassword(change) => change.name.clone(),
        Request::Downgrade(downgrade) if !downgrade.version.is_empty() => downgrade.version.clone(),
        Request::Authenticate(login) => login.name.clone(),
        Request::AuthRoleGrantPermission(grant) => {
            let perm = grant.perm.clone().unwrap_or_default();
            let kind = PERMISSIONS.get(perm.perm_type as usize).unwrap_or(&"read");
            let (keys, flag) = range(&perm.key, &perm.range_end);
            return ([vec![grant.name.clone().into(), Vec::from(*kind)], keys].concat(), flag);
        }
        Request::AuthRoleRevokePermission(revoke) => {
            let (keys, flag) = range(&revoke.key, &revoke.range_end);
            return ([vec![revoke.role.clone().into()], keys].concat(), flag);
        }
        Request::Alarm(AlarmRequest { action: 1.., member_id, alarm }) => {
            let alarm = AlarmMember { member_id: *member_id, alarm: *alarm };
            alarm.alarm_type().map_or("NONE", |alarm| alarm.name()).into()
        }
        _ => return (message::texts(request.message()), None),
    };
    (vec![argument.into_bytes()], None)
}

fn range(key: &Bytes, end: &Bytes) -> (Vec<Vec<u8>>, Option<&'static str>) {
    match (&**key, &**end) {
        (_, []) => (vec![key.to_vec()], None),
        _ if **key == FROM_KEY && **end == FROM_KEY => (vec![Vec::new()], Some("--prefix")),
        ([_, ..], _) if *end == prefix_end(key) => (vec![key.to_vec()], Some("--prefix")),
        ([_, ..], _) if **end == FROM_KEY => (vec![key.to_vec()], Some("--from-key")),
        _ => (vec![key.to_vec(), end.to_vec()], None),
    }
}

/// Returns the value of a flag in a request; `None` for the default. Most flags set the field of the same name.
fn flag_value(request: &Request, flag: &str) -> Option<String> {
    let word = |among: &[&str], at: i32| Some(among.get(usize::try_from(at).ok()?)?.to_string());
    match (request, flag) {
        (Request::Put(put), "lease") => (put.lease != 0).then(|| signed_hex(put.lease)),
        (Request::Range(get), "sort-by") if get.sort_target != 0 => word(TARGETS, get.sort_target),
        (Request::Range(get), "order") => word(ORDERS, get.sort_order.saturating_sub(1)),
        (Request::Range(get), "consistency") => get.serializable.then(|| "s".into()),
        (Request::Range(get), "stream") => get.stream.then(|| "true".into()),
        (Request::MemberList(list), "consistency") => (!list.linearizable).then(|| "s".into()),
        (Request::MemberAdd(add), "learner") => add.is_learner.then(|| "true".into()),
        (
            Request::MemberAdd(MemberAddRequest { peer_urls, .. })
            | Request::MemberUpdate(MemberUpdateRequest { peer_urls, .. }),
            "peer-urls",
        ) => (!peer_urls.is_empty()).then(|| peer_urls.join(",")),
        (Request::AuthUserAdd(add), "no-password") => {
            add.options.as_ref()?.no_password.then(|| "true".into())
        }
        (_, "rev") => field_value(request, "revision"),
        _ if flag.ends_with("-rev") => field_value(request, &(flag.replace('-', "_") + "ision")),
        _ => field_value(request, &flag.replace('-', "_")),
    }
}

/// Returns a number or a boolean of a request, unless it's zero or false.
fn field_value(request: &Request, name: &str) -> Option<String> {
    let mut value = None;
    request.message().each_field(&mut |field| {
        field.value.each(&mut |item| match (field.name == name, item) {
            (true, Item::Signed(number)) => value = Some(number.to_string()),
            (true, Item::Flag(on)) => value = Some(on.to_string()),
            _ => {}
        });
    });
    value
}

/// Writes a lease ID as `strconv.ParseInt` reads it: with a minus sign if it's negative.
fn signed_hex(id: i64) -> String {
    format!("{}{:x}", if id < 0 { "-" } else { "" }, id.unsigned_abs())
}
