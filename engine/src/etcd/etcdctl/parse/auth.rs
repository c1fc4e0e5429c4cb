//! Parses `--user` and the commands about users and roles, and prints their answers, after
//! `etcdctl/ctlv3/command/{auth,user,role}_command.go`. Passwords come from flags or from standard input. The page's
//! terminal shows etcdctl's prompts, and puts the answers there.

use super::{
    flags::{ArgError, ErrorStyle, Words},
    kv::{FROM_KEY, prefix_end},
};
use crate::{
    base::{
        Bytes, Release,
        quote::{go, lossy},
    },
    etcd::server::*,
};

/// How a client shows who it is.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Credentials {
    /// The client logs in before its first request, and again whenever its token is refused.
    Password(AuthenticateRequest),
    /// The client already has a token.
    Token(Token),
}

/// Reads `--user` and `--password`. Like clientv3, a client without a password doesn't log in.
pub(crate) fn credentials(words: &Words, input: Option<&[u8]>) -> Option<Credentials> {
    if let Some((token, _)) = words.filled("auth-jwt-token") {
        return Some(Credentials::Token(Token::new(&token)));
    }
    let (user, _) = words.filled("user")?;
    let (name, password) = match (words.filled("password"), user.split_once(':')) {
        (Some((password, _)), _) => (user, password),
        (None, Some((name, password))) => (name.into(), password.into()),
        // that's how a terminal passes on an empty answer to the prompt
        (None, None) if words.value("password").is_some() => return None,
        (None, None) => (user, first_word(input?)),
    };
    let is_whole = !name.is_empty() && !password.is_empty();
    is_whole.then(|| {
        Credentials::Password(AuthenticateRequest { name, password, ..Default::default() })
    })
}

fn first_word(input: &[u8]) -> String {
    let input = lossy(input);
    input.lines().next().and_then(|line| line.split_whitespace().next()).unwrap_or("").into()
}

/// Returns the first line if the second one repeats it, as at etcdctl's two prompts.
fn confirmed_line(input: &[u8]) -> Option<String> {
    let input = lossy(input);
    let mut lines = input.lines();
    let first = lines.next()?;
    (lines.next() == Some(first)).then(|| first.into())
}

/// Reads the password that etcdctl would ask for. Only one from the prompts can have spaces.
fn read_password(words: &Words, input: Option<&[u8]>) -> Result<String, ArgError> {
    let has_prompts = words.switch("interactive") != Some(false);
    match input {
        Some(input) if has_prompts && let Some(line) = confirmed_line(input) => Ok(line),
        Some(input) => Ok(first_word(input)),
        None if !has_prompts => Ok(String::new()),
        None => Err(words
            .bad_args(text!("the password is missing"))
            .remedy(text!("add it at the end of the line, as in <<<secret"))
            .styled(ErrorStyle::ByTheLab)),
    }
}

/// Returns the request of a command that needs more than its words in order, or `None` for any other command.
pub(crate) fn request(
    command: &str,
    words: &Words,
    input: Option<&[u8]>,
) -> Result<Option<Request>, ArgError> {
    let bad = |message: &str| words.bad_args(message);
    let args: Vec<&[u8]> = words.words.iter().map(|(_, word)| &word[..]).collect();
    Ok(Some(match (command, &args[..]) {
        ("user add", [name]) => Request::AuthUserAdd(new_user(lossy(name), words, input)?),
        ("user passwd", [name]) => {
            let (name, password) = (lossy(name), read_password(words, input)?);
            Request::AuthUserChangePassword(AuthUserChangePasswordRequest {
                name,
                password,
                ..Default::default()
            })
        }
        ("user grant-role" | "user revoke-role", [_, _]) => return Ok(None),
        ("user grant-role", _) => {
            return Err(bad("user grant command requires user name and role name as its argument"));
        }
        ("user revoke-role", _) => {
            return Err(bad("user revoke-role requires user name and role name as its argument"));
        }
        ("role grant-permission", [name, kind, key, end @ ..]) => {
            let perm_type =
                PERMISSIONS.iter().position(|known| known.as_bytes().eq_ignore_ascii_case(kind));
            let unknown = || {
                bad(&format!("invalid permission type: {}", lossy(kind)))
                    .remedy(text!("write one of {}", PERMISSIONS.join(", ")))
            };
            let perm_type = perm_type.ok_or_else(unknown)? as i32;
            let (key, range_end) = range(words, key, end.first()).map_err(bad)?;
            let perm = Some(Permission { perm_type, key, range_end });
            Request::AuthRoleGrantPermission(AuthRoleGrantPermissionRequest {
                name: lossy(name),
                perm,
            })
        }
        ("role grant-permission", _) => {
            return Err(bad(
                "role grant command requires role name, permission type, and key [endkey] as its argument",
            ));
        }
        ("role revoke-permission", [role, key, end @ ..]) => {
            let (key, range_end) = range(words, key, end.first()).map_err(bad)?;
            Request::AuthRoleRevokePermission(AuthRoleRevokePermissionRequest {
                role: lossy(role),
                key,
                range_end,
            })
        }
        ("role revoke-permission", _) => {
            return Err(bad(
                "role revoke-permission command requires role name and key [endkey] as its argument",
            ));
        }
        _ => return Ok(None),
    }))
}

/// Reads a new user, whose password is in a flag, behind a colon in the name, or in the input.
fn new_user(
    name: String,
    words: &Words,
    input: Option<&[u8]>,
) -> Result<AuthUserAddRequest, ArgError> {
    let no_password = words.on("no-password");
    let (name, password) = match (words.filled("new-user-password"), name.split_once(':')) {
        _ if no_password => (name, String::new()),
        (Some((password, _)), _) => (name, password),
        (None, Some(("", _))) => {
            return Err(words.bad_args("empty user name is not allowed"));
        }
        (None, Some((name, password))) => (name.into(), password.into()),
        (None, None) => (name, read_password(words, input)?),
    };
    let options = Some(UserAddOptions { no_password });
    Ok(AuthUserAddRequest { name, password, options, ..Default::default() })
}

/// The types of a permission, by their numbers.
pub(super) const PERMISSIONS: [&str; 3] = ["read", "write", "readwrite"];

/// Returns the range of a permission (etcdctl `permRange`).
fn range(words: &Words, key: &[u8], end: Option<&&[u8]>) -> Result<(Bytes, Bytes), &'static str> {
    let end = end.filter(|_| !key.is_empty());
    let range_end = match (end, words.on("prefix"), words.on("from-key")) {
        (Some(_), true, _) => return Err("unexpected endkey argument with --prefix flag"),
        (Some(_), _, true) => return Err("unexpected endkey argument with --from-key flag"),
        (Some(end), ..) => Bytes::from(*end),
        (None, true, true) => return Err("--from-key and --prefix flags are mutually exclusive"),
        (None, true, _) if !key.is_empty() => prefix_end(key),
        (None, false, false) => Bytes::new(),
        (None, ..) => FROM_KEY.into(),
    };
    Ok((if key.is_empty() { FROM_KEY.into() } else { key.into() }, range_end))
}

/// `-w simple` for the service `Auth`.
pub(crate) fn simple(release: &Release, request: &Request, response: &Response) -> String {
    let lines = |names: &[String]| names.iter().map(|name| format!("{name}\n")).collect();
    match (request, response) {
        (Request::AuthEnable(_), _) => "Authentication Enabled\n".into(),
        (Request::AuthDisable(_), _) => "Authentication Disabled\n".into(),
        (_, Response::AuthStatus(it)) => {
            format!("Authentication Status: {}\nAuthRevision: {}\n", it.enabled, it.auth_revision)
        }
        (Request::AuthUserAdd(add), _) => format!("User {} created\n", add.name),
        (Request::AuthUserDelete(delete), _) => format!("User {} deleted\n", delete.name),
        (Request::AuthUserGet(get), Response::AuthUserGet(user)) => {
            let roles: String = user.roles.iter().map(|role| format!(" {role}")).collect();
            format!("User: {}\nRoles:{roles}\n", get.name)
        }
        (Request::AuthUserChangePassword(_), _) => "Password updated\n".into(),
        (Request::AuthUserGrantRole(it), _) => {
            format!("Role {} is granted to user {}\n", it.role, it.user)
        }
        (Request::AuthUserRevokeRole(it), _) => {
            format!("Role {} is revoked from user {}\n", it.role, it.name)
        }
        (_, Response::AuthUserList(list)) => lines(&list.users),
        (_, Response::AuthRoleList(list)) => lines(&list.roles),
        (Request::AuthRoleAdd(add), _) => format!("Role {} created\n", add.name),
        (Request::AuthRoleDelete(delete), _) => format!("Role {} deleted\n", delete.role),
        (Request::AuthRoleGet(get), Response::AuthRoleGet(role)) => {
            let is_all = release.prints_details() && get.role == auth::ROOT && role.perm.is_empty();
            let [read, write] = [Access::Read, Access::Write].map(|access| match is_all {
                true => "\t[, <open ended>\n".to_string(),
                false => {
                    role.perm.iter().filter(|it| it.grants(access)).map(permission_line).collect()
                }
            });
            format!("Role {}\nKV Read:\n{read}KV Write:\n{write}", get.role)
        }
        (Request::AuthRoleGrantPermission(grant), _) => format!("Role {} updated\n", grant.name),
        (Request::AuthRoleRevokePermission(it), _) => {
            // etcdctl prints the key as it was typed
            let key = if *it.key == FROM_KEY { &[][..] } else { &it.key };
            let kind = if it.range_end.is_empty() { "key" } else { "range" };
            format!(
                "Permission of {kind} {} is revoked from role {}\n",
                range_text(key, &it.range_end),
                it.role
            )
        }
        _ => String::new(),
    }
}

fn range_text(key: &[u8], end: &[u8]) -> String {
    match end {
        [] => lossy(key),
        [0] => format!("[{}, <open ended>", lossy(key)),
        end => format!("[{}, {})", lossy(key), lossy(end)),
    }
}

fn permission_line(Permission { key, range_end, .. }: &Permission) -> String {
    let prefix = (prefix_end(key) == *range_end).then(|| format!(" (prefix {})", lossy(key)));
    format!("\t{}{}\n", range_text(key, range_end), prefix.unwrap_or_default())
}

/// `-w fields` for the service `Auth`, without the header; `None` if etcdctl has no fields for this response.
pub(crate) fn fields(response: &Response) -> Option<String> {
    if let Response::AuthRoleGet(role) = response {
        let one = |it: &Permission| {
            let kind = PERMISSIONS.get(it.perm_type as usize).unwrap_or(&"").to_ascii_uppercase();
            format!(
                "\"PermType\" :  {kind}\n\"Key\" : {}\n\"RangeEnd\" : {}\n",
                go(&it.key),
                go(&it.range_end)
            )
        };
        return Some(role.perm.iter().map(one).collect());
    }
    if let Response::AuthRoleList(list) = response {
        let roles = list.roles.iter().map(|role| format!(" {}", go(role.as_bytes())));
        return Some(format!("\"Roles\" :{}\n", roles.collect::<String>()));
    }
    let has_none = matches!(
        response,
        Response::AuthUserGet(_) | Response::AuthUserList(_) | Response::AuthStatus(_)
    );
    (response.name().starts_with("Auth") && !has_none).then(String::new)
}
