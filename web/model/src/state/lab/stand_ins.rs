//! Keeps passwords out of whatever is stored or shared. Each distinct one becomes a numbered stand-in, so a replay has the same
//! logins and the same refusals. The running cluster keeps the real ones.
//!
//! The places of a password in a line are those that `engine/src/etcd/etcdctl/parse/auth.rs` reads. Passwords that a lesson or a
//! real program's message has stay as they are, because the text or the message would no longer fit.

use account::survey::{all_acts, foremost};
use engine::{
    base::{encoding::json::Json, hash::bcrypt},
    etcd::{etcdctl::Credentials, server::Request},
    lab::script::{
        share::{SharedTree, open},
        syntax::{
            parse::parse_for_any,
            print,
            quoted::quote,
            token::{Token, pieces},
        },
    },
    sim::{Action, timeline::Timeline},
};
use std::collections::BTreeMap;

const PREFIX: &str = "password-";
/// bcrypt ignores the bytes after these, so passwords that only differ there are the same.
const COMPARED_BYTES: usize = 72;
/// Checking a password takes milliseconds, and a stranger's run may have thousands.
const LOGINS_MAX: usize = 12;

/// The stand-ins for one run and its terminals.
#[derive(Default)]
pub struct StandIns {
    /// What is written for each password. That's `None` for one that stays.
    written: BTreeMap<Vec<u8>, Option<String>>,
    /// The number of the last stand-in that was given out.
    count: usize,
    /// The run as it was last written. What that gives away needn't be hidden in an output.
    run: String,
}

impl StandIns {
    /// Numbers the passwords of a run. Those in the `public` commands stay.
    pub fn new(timeline: &Timeline, public: &[&str]) -> StandIns {
        let mut stand_ins = StandIns::default();
        for command in public {
            replace_passwords(command, &mut |password| {
                stand_ins.written.insert(compared(password), None)?
            });
        }

        let used = || all_acts(timeline).flat_map(|act| passwords(&act.action));
        let relayed = all_acts(timeline).filter(|act| act.action.relayed().is_some());
        // a run that was stored before has stand-ins already, and their numbers are taken
        let earlier = used().filter(|password| is_stand_in(password.as_bytes()));
        for password in relayed.flat_map(|act| passwords(&act.action)).chain(earlier) {
            stand_ins.written.insert(compared(password.as_bytes()), None);
        }
        for password in used() {
            stand_ins.stand_in(password.as_bytes());
        }
        stand_ins
    }

    fn stand_in(&mut self, password: &[u8]) -> Option<String> {
        if password.is_empty() || is_stand_in(password) {
            return None;
        }
        if let Some(known) = self.written.get(&compared(password)) {
            return known.clone();
        }

        let numbered = |number: usize| format!("{PREFIX}{number}");
        self.count = (self.count + 1..)
            .find(|number| !self.written.contains_key(numbered(*number).as_bytes()))?;
        self.written.insert(compared(password), Some(numbered(self.count)));
        Some(numbered(self.count))
    }

    /// Returns the run's share text, unless it began with the visitor's own files or is too long.
    pub fn write(&mut self, timeline: &Timeline) -> Option<String> {
        let text = open::write(timeline)?;
        if self.count == 0 {
            return Some(text);
        }

        let mut tree = SharedTree::from_text(&text).ok()?;
        for act in tree.branches.iter_mut().flat_map(|branch| &mut branch.actions) {
            if act.action.relayed().is_none() && passwords(&act.action).next().is_some() {
                let line = self.hide_in_command(&print::action(&act.action));
                act.action = parse_for_any(&line).ok()??.actions().pop()?;
            }
        }
        self.run = tree.to_text();
        Some(self.run.clone())
    }

    /// Replaces the passwords in a command as the page prints it.
    pub fn hide_in_command(&mut self, line: &str) -> String {
        replace_passwords(line, &mut |password| self.stand_in(password))
    }

    /// Does the same for a typed text, which may be mistyped, unfinished or for the shell.
    pub fn hide_in_typed(&mut self, text: &str) -> String {
        let text = replace_passwords(text, &mut |password| {
            let is_variable =
                password.starts_with(b"$") && !self.written.contains_key(&compared(password));
            if is_variable { None } else { self.stand_in(password) }
        });
        self.hide_in_output(&text)
    }

    /// Replaces the known passwords wherever they stand as a word, as in `echo $PASSWORD`.
    pub fn hide_in_output(&self, text: &str) -> String {
        let mut text = text.to_string();
        for (password, stand_in) in &self.written {
            let (Ok(password), Some(stand_in)) = (str::from_utf8(password), stand_in) else {
                continue;
            };
            // root's password is often "root", and the user's name has to stay
            let found = Vec::from_iter(places_of_word(&text, password));
            if !found.is_empty() && places_of_word(&self.run, password).next().is_none() {
                for at in found.into_iter().rev() {
                    text.replace_range(at..at + password.len(), stand_in);
                }
            }
        }
        text
    }
}

/// Returns the users of a run who log in with a stand-in, each with theirs.
pub fn logins(timeline: &Timeline) -> Vec<(String, String)> {
    let changes = timeline.acts().iter().rev().filter_map(|act| new_password(&act.action));
    let changes = changes.filter(|(_, password)| is_stand_in(password.as_bytes()));
    let server = foremost(timeline.world());

    let mut logins: Vec<(String, String)> = Vec::new();
    for (name, password) in changes.take(LOGINS_MAX) {
        // the cluster may have refused the change, as it does for a user who exists
        let user = server.and_then(|server| server.auth_store().user(name));
        let is_valid = user.is_none_or(|user| bcrypt::matches(&user.password, password.as_bytes()));
        if is_valid && logins.iter().all(|(known, _)| known != name) {
            logins.insert(0, (name.into(), password.into()));
        }
    }
    logins
}

fn is_stand_in(password: &[u8]) -> bool {
    let number = password.strip_prefix(PREFIX.as_bytes());
    number.is_some_and(|it| (1..=4).contains(&it.len()) && it.iter().all(u8::is_ascii_digit))
}

fn compared(password: &[u8]) -> Vec<u8> {
    password[..password.len().min(COMPARED_BYTES)].to_vec()
}

fn places_of_word<'a>(text: &'a str, word: &'a str) -> impl Iterator<Item = usize> {
    let is_in_word = |sign: char| sign.is_ascii_alphanumeric() || sign == '-';
    text.match_indices(word).map(|(at, _)| at).filter(move |at| {
        !text[..*at].ends_with(is_in_word) && !text[at + word.len()..].starts_with(is_in_word)
    })
}

/// Returns the user and the password that an action sets.
#[expect(clippy::wildcard_enum_match_arm, reason = "no other request sets a password")]
fn new_password(action: &Action) -> Option<(&str, &str)> {
    match action.request()? {
        Request::AuthUserAdd(add) => Some((&add.name, &add.password)),
        Request::AuthUserChangePassword(change) => Some((&change.name, &change.password)),
        _ => None,
    }
}

/// Returns the passwords that the parser has found in an action.
fn passwords(action: &Action) -> impl Iterator<Item = &str> {
    let mut found = [new_password(action).map(|(_, password)| password), None];
    if let Action::Call { call, .. } = action
        && let Some(Credentials::Password(login)) = &call.credentials
    {
        found[1] = Some(&login.password);
    } else if let Some(Request::Authenticate(login)) = action.request() {
        found[1] = Some(&login.password);
    }
    found.into_iter().flatten().filter(|password| !password.is_empty())
}

/// Returns a password's stand-in, or `None` if it stays.
type Replace<'a> = &'a mut dyn FnMut(&[u8]) -> Option<String>;

/// Replaces the passwords in a text of commands, and leaves the rest as it was written.
fn replace_passwords(text: &str, replace: Replace) -> String {
    if !["user", "USER", "password", "PASSWORD"].iter().any(|word| text.contains(word)) {
        return text.into();
    }

    let (mut out, mut copied) = (String::new(), 0);
    for piece in pieces(text).into_iter().flatten() {
        for (at, token) in piece.tokens.iter().enumerate() {
            // the lines of a here-document aren't in its span
            let is_document = token.is_input && !text[token.span.clone()].starts_with("<<<");
            if !is_document && let Some(word) = replaced(&piece.tokens, at, replace) {
                out += &text[copied..token.span.start];
                out += if token.is_input { "<<<" } else { "" };
                out += &quote(word.strip_suffix(b"\n").unwrap_or(&word));
                copied = token.span.end;
            }
        }
    }
    out + &text[copied..]
}

/// Returns the word at this index of a command with its stand-in, if it has a password.
fn replaced(command: &[Token], at: usize, replace: Replace) -> Option<Vec<u8>> {
    let word = &command[at].bytes[..];
    let position = |word: &str| command.iter().position(|token| token.bytes == word.as_bytes());
    let value_of = |flag| (0..command.len()).find_map(|at| flag_value(command, at, flag));
    let is_given = |flag| value_of(flag).is_some_and(|value| !value.is_empty());
    let verb = position("user").filter(|user| position("put").is_none_or(|put| *user < put));
    let is_after =
        |name| verb.zip(position(name)).is_some_and(|(user, name)| user < name && name < at);

    let is_auth = |token: &Token| token.bytes.windows(6).any(|part| part == b"/auth/");
    if position("curl").is_some() && command.iter().any(is_auth) {
        return replaced_in_json(word, replace);
    }
    if command[at].is_input {
        let asks_for_login = value_of("user").is_some_and(|user| !user.contains(&b':'))
            && value_of("password").is_none()
            && position("txn").is_none();
        let is_read = asks_for_login || is_after("add") || is_after("passwd");
        return if is_read { replaced_in_input(word, replace) } else { None };
    }

    let is_flag = ["user", "password", "new-user-password"].map(|it| flag_value(command, at, it));
    let password = match is_flag {
        // with a password of its own, a colon belongs to the name
        [Some(_), ..] if is_given("password") => return None,
        [Some(user), ..] => after_colon(user)?,
        [_, Some(password), _] | [_, _, Some(password)] => password,
        _ if is_given("new-user-password") || position("--no-password").is_some() => return None,
        _ if is_after("add") && is_operand(command, at) => after_colon(word)?,
        _ => return None,
    };
    Some([&word[..word.len() - password.len()], replace(password)?.as_bytes()].concat())
}

/// Returns the value of a flag, if the word at this index has it. A variable of etcdctl counts too.
fn flag_value<'a>(command: &'a [Token], at: usize, flag: &str) -> Option<&'a [u8]> {
    let (before, word) = (&command[..at], &command[at].bytes);
    if command[at].is_input || before.iter().any(|token| token.bytes == b"--") {
        return None;
    }
    if before.last().is_some_and(|token| token.bytes == format!("--{flag}").as_bytes()) {
        return Some(word);
    }

    let variable = format!("ETCDCTL_{}=", flag.replace('-', "_").to_uppercase());
    word.strip_prefix(format!("--{flag}=").as_bytes()).or(word.strip_prefix(variable.as_bytes()))
}

/// Returns false for a flag and for its value, such as an endpoint with its port.
fn is_operand(command: &[Token], at: usize) -> bool {
    let is_after_dashes = command[..at].iter().any(|token| token.bytes == b"--");
    let is_address = command[at - 1].bytes == b"--endpoints";
    is_after_dashes || !command[at].bytes.starts_with(b"-") && !is_address
}

fn after_colon(word: &[u8]) -> Option<&[u8]> {
    Some(&word[word.iter().position(|byte| *byte == b':')? + 1..])
}

/// Replaces the answers to etcdctl's prompts. Only one that's confirmed can have spaces.
fn replaced_in_input(input: &[u8], replace: Replace) -> Option<Vec<u8>> {
    let input = String::from_utf8_lossy(input);
    let lines = Vec::from_iter(input.lines());
    let is_confirmed = lines.len() > 1 && lines[0] == lines[1];

    let first = *lines.first()?;
    let password = if is_confirmed { first } else { first.split_whitespace().next()? };
    let stand_in = replace(password.as_bytes())?;
    Some(if is_confirmed { format!("{stand_in}\n{stand_in}") } else { stand_in }.into())
}

/// Replaces the field `password` in the body of a request to the gateway.
fn replaced_in_json(body: &[u8], replace: Replace) -> Option<Vec<u8>> {
    let body = str::from_utf8(body).ok()?;
    let is_name = |(_, rest): &(usize, &str)| rest.trim_start().starts_with(':');
    let names = body.match_indices("\"password\"").map(|(at, name)| at + name.len());
    let (after_name, rest) = names.map(|at| (at, &body[at..])).find(is_name)?;
    let start = after_name + rest.find('"')?;

    // a quote may be escaped, so the string ends at the first one that completes it
    let mut ends = body[start..].match_indices('"').skip(1).map(|(at, _)| start + at + 1);
    let (end, string) =
        ends.find_map(|end| Some((end, Json::parse(&body.as_bytes()[start..end]).ok()?)))?;
    let stand_in = replace(string.text()?.as_bytes())?;
    Some(format!("{}\"{stand_in}\"{}", &body[..start], &body[end..]).into())
}
