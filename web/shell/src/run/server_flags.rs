//! The flags of `etcd`, from its command line and its `ETCD_…` variables. After
//! `etcdmain/config.go` and `pkg/flags/flag.go`.
//!
//! Two mistakes that stop a real etcd only get a note here, because runbooks are full of them and
//! it's clear what they mean: a variable that repeats its flag, and the lines of `member add`
//! without `export`.

use super::Shell;
use crate::Text;
use std::collections::BTreeMap;

pub const NAME: &str = "name";
pub const DATA_DIR: &str = "data-dir";
pub const FORCE: &str = "force-new-cluster";
pub const STATE: &str = "initial-cluster-state";
pub const CLUSTER: &str = "initial-cluster";
pub const PEER_URLS: &str = "initial-advertise-peer-urls";
const CONFIG_FILE: &str = "config-file";

/// These count even if their variable isn't exported.
const OF_NEW_MEMBER: [&str; 5] = [NAME, CLUSTER, PEER_URLS, STATE, DATA_DIR];

const TRUE: [&str; 6] = ["1", "t", "T", "true", "TRUE", "True"];
const FALSE: [&str; 6] = ["0", "f", "F", "false", "FALSE", "False"];

/// The flags of one start, by their names without dashes.
#[derive(Default)]
pub struct ServerFlags {
    all: BTreeMap<String, Flag>,
    /// Where a real etcd would have done something else.
    pub notes: Vec<Text>,
}

struct Flag {
    /// A switch needs none.
    value: Option<String>,
    is_variable: bool,
}

/// How etcd ends if it doesn't accept its flags.
pub struct FlagError {
    pub printed: String,
    pub code: u8,
}

impl FlagError {
    fn of_command_line(message: String) -> FlagError {
        FlagError { printed: message + "\n", code: 2 }
    }

    /// Returns a line of etcd's log with one field, without the time and the place in the source.
    fn logged(level: &str, message: &str, (field, value): (&str, &str)) -> FlagError {
        let printed =
            format!("{{\"level\":\"{level}\",\"msg\":\"{message}\",\"{field}\":{value:?}}}\n");
        FlagError { printed, code: 1 }
    }

    fn unverified(error: &str) -> FlagError {
        FlagError::logged("warn", "failed to verify flags", ("error", error))
    }
}

fn variable_of(flag: &str) -> String {
    format!("ETCD_{}", flag.to_ascii_uppercase().replace('-', "_"))
}

fn flag_of(variable: &str) -> Option<String> {
    let flag = variable.strip_prefix("ETCD_")?.to_ascii_lowercase().replace('_', "-");
    // etcd ignores `ETCD_VERSION`, which many scripts set for the download
    (variable_of(&flag) == variable && flag != "version").then_some(flag)
}

impl ServerFlags {
    /// Reads a command line as Go does, where one dash is as good as two.
    fn parse(args: &[&str]) -> Result<ServerFlags, FlagError> {
        let is_flag = |word: &str| word.starts_with('-') && word.parse::<i64>().is_err();
        let (mut flags, mut words) = (ServerFlags::default(), args.iter().copied().peekable());
        while let Some(word) = words.next() {
            if !is_flag(word) {
                return Err(FlagError::unverified(&format!("{word:?} is not a valid flag")));
            }
            let word = word.trim_start_matches('-');
            let (name, value) = match word.split_once('=') {
                Some((name, value)) => (name, Some(value)),
                None => (word, words.next_if(|next| word != FORCE && !is_flag(next))),
            };
            if value.is_none() && OF_NEW_MEMBER.contains(&name) {
                return Err(FlagError::of_command_line(format!("flag needs an argument: -{name}")));
            }
            flags
                .all
                .insert(name.into(), Flag { value: value.map(String::from), is_variable: false });
        }
        Ok(flags)
    }

    /// Returns the value of a flag. That of a switch is `true`.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.all.get(name).map(|flag| flag.value.as_deref().unwrap_or("true"))
    }

    /// Returns each flag's name, and its value if it was given one.
    pub fn iter(&self) -> impl Iterator<Item = (&str, Option<&str>)> {
        self.all.iter().map(|(name, flag)| (name.as_str(), flag.value.as_deref()))
    }

    pub fn is_forced(&self) -> bool {
        self.get(FORCE).is_some_and(|value| TRUE.contains(&value))
    }

    /// Returns true with `--initial-cluster-state=existing`.
    pub fn joins(&self) -> bool {
        self.get(STATE) == Some("existing")
    }

    fn add_variable(&mut self, name: String, value: String) -> Result<(), FlagError> {
        let variable = variable_of(&name);
        match self.get(&name) {
            None if value.is_empty() => {}
            None => _ = self.all.insert(name, Flag { value: Some(value), is_variable: true }),
            Some(given) if given == value => self.notes.push(text!(
                "a real etcd wouldn't start, because {} and --{} are a conflicting environment \
                 variable and flag, even with the same value. Use only one of them",
                variable,
                name
            )),
            Some(_) => {
                let message = "conflicting environment variable is shadowed by corresponding \
                    command-line flag (either unset environment variable or disable flag))";
                return Err(FlagError::logged(
                    "fatal",
                    message,
                    ("environment-variable", &variable),
                ));
            }
        }
        Ok(())
    }

    /// Checks the values that the shell reads itself. The lab checks all others.
    fn check_values(&self) -> Result<(), FlagError> {
        let switch = [TRUE, FALSE].concat();
        let checks = [
            (FORCE, &switch[..], "parse error"),
            (STATE, &["new", "existing"][..], "invalid value"),
        ];
        for (name, allowed, why) in checks {
            let Some(value) = self.get(name).filter(|it| !allowed.contains(it)) else { continue };
            return Err(if self.all[name].is_variable {
                FlagError::unverified(&format!(
                    "invalid value {value:?} for {}: {why}",
                    variable_of(name)
                ))
            } else if name == FORCE {
                FlagError::of_command_line(format!(
                    "invalid boolean value {value:?} for -{name}: {why}"
                ))
            } else {
                FlagError::of_command_line(format!(
                    "invalid value {value:?} for flag -{name}: {why}"
                ))
            });
        }
        Ok(())
    }

    /// Compares the flags with those of a release. An unknown variable is only worth a warning.
    pub fn check_names(&mut self, known: &str) -> Result<(), FlagError> {
        let is_unknown = |name: &String, _: &mut Flag| known.split(' ').all(|it| it != name);
        for (name, flag) in self.all.extract_if(.., is_unknown) {
            if !flag.is_variable {
                let message = format!("flag provided but not defined: -{name}");
                return Err(FlagError::of_command_line(message));
            }
            self.notes
                .push(text!("etcd ignores {}, because it has no such flag", variable_of(&name)));
        }
        Ok(())
    }
}

impl Shell {
    /// Returns the flags that `etcd` gets from its arguments and from this terminal's variables.
    pub(super) fn server_flags(&self, args: &[&str]) -> Result<ServerFlags, FlagError> {
        let (mut flags, exported) = (ServerFlags::parse(args)?, self.exported());
        let has_file =
            |(name, value): &(String, String)| name == "ETCD_CONFIG_FILE" && !value.is_empty();
        if flags.get(CONFIG_FILE).is_some() || exported.iter().any(has_file) {
            let note = text!(
                "with a configuration file, etcd ignores its flags and variables. The lab has no \
                 such files, so the member keeps its settings"
            );
            return Ok(ServerFlags { notes: vec![note], ..ServerFlags::default() });
        }

        for (variable, value) in exported {
            if let Some(name) = flag_of(&variable) {
                flags.add_variable(name, value)?;
            }
        }

        let mut unexported = Vec::new();
        for name in OF_NEW_MEMBER {
            let value = self.get(&variable_of(name)).filter(|value| !value.is_empty());
            if let (None, Some(value)) = (flags.get(name), value) {
                flags.add_variable(name.into(), value)?;
                unexported.push(variable_of(name));
            }
        }
        if !unexported.is_empty() {
            let names = unexported.join(" ");
            flags
                .notes
                .push(text!("a real etcd only sees exported variables: type export {}", names));
        }
        flags.check_values().map(|()| flags)
    }
}
