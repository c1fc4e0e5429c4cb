//! Variables, arguments and options, and the commands that change them: `set`, `shift`, `export`, `unset`, `alias` and `read`.

use super::{Shell, Status, Variable, etcd::quote, io::Io};
use crate::filters::{Flags, no_flag, unsupported};
use crate::{Text, wanted, work};

/// The options of `set`, each with its letter. `pipefail` has none in bash. `errtrace` only concerns traps, which are refused.
const OPTIONS: [(&str, char); 7] = [
    ("allexport", 'a'),
    ("errexit", 'e'),
    ("errtrace", 'E'),
    ("noglob", 'f'),
    ("nounset", 'u'),
    ("pipefail", PIPEFAIL),
    ("xtrace", 'x'),
];

pub const PIPEFAIL: char = '|';

fn name_of<'a>(program: &str, word: &'a str) -> Result<&'a str, Text> {
    let refused = || unsupported(program, word, &format!("{program} NAME"));
    Some(word).filter(|word| wanted::is_name(word)).ok_or_else(refused)
}

impl Shell {
    pub(super) fn get(&self, name: &str) -> Option<String> {
        let mut session = self.session.borrow_mut();
        if let Some(variable) = session.scope.variables.get(name) {
            return variable.value.as_deref().map(String::from);
        }
        Some(match name {
            "?" => session.status.to_string(),
            "#" => session.scope.arguments.len().to_string(),
            "$" => "4242".into(),
            "0" => "bash".into(),
            "RANDOM" => session.next_random().to_string(),
            "HOSTNAME" => format!("n{}", session.scope.machine.unwrap_or(1)),
            "HOME" | "PWD" => "/root".into(),
            "USER" => "root".into(),
            "UID" | "EUID" => "0".into(),
            "IFS" => " \t\n".into(),
            _ => session.scope.arguments.get(name.parse::<usize>().ok()?.checked_sub(1)?)?.clone(),
        })
    }

    pub(super) fn set(&self, name: &str, value: &str, exports: bool) {
        let exports = exports || self.has_option('a');
        let mut session = self.session.borrow_mut();
        let variable = session.scope.variables.entry(name.into()).or_default();
        let is_exported = variable.is_exported || exports;
        *variable = Variable { value: Some(value.into()), is_exported };
    }

    pub(super) fn exported(&self) -> Vec<(String, String)> {
        let session = self.session.borrow();
        let exported = session.scope.variables.iter().filter(|(_, it)| it.is_exported);
        let all =
            exported.filter_map(|(name, it)| Some((name.clone(), it.value.as_deref()?.into())));
        all.inspect(|(_, value): &(_, String)| work::add(work::ITEM + value.len() / 4)).collect()
    }

    pub(super) fn has_option(&self, letter: char) -> bool {
        self.session.borrow().scope.options.contains(letter)
    }

    /// Prints a command for `set -x`.
    pub(super) fn trace(&self, words: &[impl AsRef<str>], io: &Io) -> Status {
        if !self.has_option('x') {
            return Ok(0);
        }
        let shown = |word: &str| match wanted::assignment(word) {
            Some((name, value)) if !value.is_empty() => format!("{name}={}", quote(value, "")),
            _ if ["[[", "]]"].contains(&word) => word.into(),
            _ => quote(word, ""),
        };
        let words: Vec<String> = words.iter().map(|word| shown(word.as_ref())).collect();
        let prompt = self.get("PS4").unwrap_or("+ ".into());
        if prompt.contains(['$', '`', '\\']) {
            return Err(unsupported("PS4", &prompt, "PS4='+ '").into());
        }
        let levels = prompt.chars().take(1).collect::<String>().repeat(io.level);
        self.write(&io.stderr, &format!("{levels}{prompt}{}\n", words.join(" ")))
    }

    /// Applies the options at the start of `set` or `bash`. `own` lists further letters that the program takes. Returns those
    /// of them that were given, and the words after the options.
    pub(super) fn options<'a, 'b>(
        &self,
        program: &str,
        mut args: &'a [&'b str],
        own: &str,
    ) -> Result<(String, &'a [&'b str]), Text> {
        let (mut options, mut given) = (self.session.borrow().scope.options.clone(), String::new());
        while let Some(flag) = args.first().filter(|it| it.starts_with(['-', '+']) && it.len() > 1)
        {
            if *flag == "--" {
                break;
            }
            args = &args[1..];
            for letter in flag.chars().skip(1) {
                if own.contains(letter) {
                    given.push(letter);
                    continue;
                }
                let name = if letter == 'o' { args.split_off_first().copied() } else { None };
                let is_meant = |(long, short): &&(&str, char)| match name {
                    Some(name) => name == *long,
                    None => letter == *short && letter != PIPEFAIL,
                };
                let shown = if letter == '-' { flag.to_string() } else { letter.to_string() };
                let refused = || no_flag(program, name.unwrap_or(&shown));
                let (_, option) = OPTIONS.iter().find(is_meant).ok_or_else(refused)?;
                options.retain(|it| it != *option);
                options.extend(flag.starts_with('-').then_some(option));
            }
        }
        self.session.borrow_mut().scope.options = options;
        Ok((given, args))
    }

    pub(super) fn set_arguments(&self, words: &[&str]) {
        self.session.borrow_mut().scope.arguments = words.iter().map(|it| it.to_string()).collect();
    }

    /// `set`. The lines after a refused one would run without their guards, so a refusal ends the text.
    pub(super) fn set_command(&self, args: &[&str]) -> Status {
        match self.options("set", args, "") {
            Ok((_, [])) => {}
            Ok((_, ["-", ..])) => return Err(self.refuse_rest(no_flag("set", "-"))),
            Ok((_, ["--", words @ ..] | words)) => self.set_arguments(words),
            Err(why) => return Err(self.refuse_rest(why)),
        }
        Ok(0)
    }

    pub(super) fn shift(&self, count: usize) -> Status {
        let arguments = &mut self.session.borrow_mut().scope.arguments;
        let rest = arguments.get(count..).map(Into::into);
        Ok(rest.map(|rest| *arguments = rest).map_or(1, |()| 0))
    }

    pub(super) fn export(&self, args: &[&str]) -> Status {
        for arg in args {
            let name = name_of("export", arg.split('=').next().unwrap_or(arg))?;
            match wanted::assignment(arg).map(|(_, it)| it.to_string()).or_else(|| self.get(name)) {
                Some(value) => self.set(name, &value, true),
                None => {
                    let variable = Variable { value: None, is_exported: true };
                    self.session.borrow_mut().scope.variables.insert(name.into(), variable);
                }
            }
        }
        Ok(0)
    }

    pub(super) fn unset(&self, args: &[&str]) -> Status {
        for name in Flags::leading("unset", args, "v", "")?.words {
            let name = name_of("unset", name)?;
            self.session.borrow_mut().scope.variables.remove(name);
            // otherwise the shell's own value would show, such as that of `$HOME`
            if self.get(name).is_some() {
                self.session.borrow_mut().scope.variables.insert(name.into(), Variable::default());
            }
        }
        Ok(0)
    }

    pub(super) fn alias(&self, args: &[&str]) -> Status {
        for arg in if args.is_empty() { &["-p"] } else { args } {
            let refused = || unsupported("alias", arg, "alias e=etcdctl");
            let (name, text) = arg.split_once('=').ok_or_else(refused)?;
            self.session.borrow_mut().scope.aliases.insert(name.into(), text.into());
        }
        Ok(0)
    }

    pub(super) async fn read(&self, args: &[&str], io: &Io) -> Status {
        let flags = Flags::leading("read", args, "r", "")?;
        let Some(stdin) = &io.stdin else {
            return Err(
                text!("read can't ask you here: set the variable with NAME=… instead").into()
            );
        };
        // each sign, and whether a backslash protects it
        let (mut line, mut is_ended) = (Vec::new(), false);
        let input = stdin.take();
        let mut signs = input.chars();
        while let Some(sign) = signs.next().filter(|_| line.len() * 8 <= work::AT_ONCE) {
            match sign {
                '\n' => is_ended = true,
                '\\' if !flags.has('r') => {
                    line.extend(signs.next().filter(|it| *it != '\n').map(|it| (it, true)));
                }
                '\0' => {}
                _ => line.push((sign, false)),
            }
            if is_ended {
                break;
            }
        }
        stdin.replace(signs.as_str().into());
        work::at_once(line.len() * 8).await?;
        work::spend(input.len() / 16).await;
        let text = |signs: &[(char, bool)]| signs.iter().map(|(it, _)| it).collect::<String>();
        if flags.words.is_empty() {
            self.set("REPLY", &text(&line), false);
        }
        let separators = self.separators();
        let mut rest = trimmed(&line, &separators);
        for (at, name) in flags.words.iter().enumerate() {
            let (value, after) = first_field(rest, &separators);
            let takes_all = at + 1 == flags.words.len() && !after.is_empty();
            self.set(name_of("read", name)?, &text(if takes_all { rest } else { value }), false);
            rest = after;
        }
        Ok(u8::from(!is_ended))
    }
}

type Signs<'a> = &'a [(char, bool)];

/// Removes the blanks that are separators from both ends.
fn trimmed<'a>(signs: Signs<'a>, separators: &str) -> Signs<'a> {
    let is_kept = |(sign, is_protected): &(char, bool)| {
        *is_protected || !" \t\n".contains(*sign) || !separators.contains(*sign)
    };
    let end = signs.iter().rposition(is_kept).map_or(0, |last| last + 1);
    &signs[signs.iter().position(is_kept).unwrap_or(0)..end]
}

/// Returns the first field, and what follows its separator.
fn first_field<'a>(signs: Signs<'a>, separators: &str) -> (Signs<'a>, Signs<'a>) {
    let splits = |(sign, is_protected): &(char, bool)| !is_protected && separators.contains(*sign);
    let (field, rest) = signs.split_at(signs.iter().position(splits).unwrap_or(signs.len()));
    match trimmed(rest, separators) {
        [first, rest @ ..] if splits(first) => (field, trimmed(rest, separators)),
        rest => (field, rest),
    }
}
