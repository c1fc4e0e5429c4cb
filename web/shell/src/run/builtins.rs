//! Finds the program for a command, and has the ones that jump or run other commands.

use super::{Jump, Shell, Status, Undo, etcd::quote, io::Io};
use crate::filters::{self, Flags, unsupported};
use crate::{Text, wanted, work};

/// How often `watch -n` runs its command.
const WATCH_ROUNDS: usize = 3;

/// The most `sleep`s in one line.
const SLEEPS_MAX: usize = 120;

/// The most items that `xargs` takes.
const ITEMS_MAX: usize = 100_000;

/// The commands that bash runs itself. For all others, it starts a process.
pub const BUILTINS: &str = ": . [ alias break cd command continue echo eval exec exit export false printf pwd read set \
    shift source test true unset wait";

impl Shell {
    /// Runs a command whose words are expanded.
    pub(super) async fn call(&self, args: &[impl AsRef<str>], io: &Io) -> Status {
        let args: Vec<&str> = args.iter().map(AsRef::as_ref).collect();
        let Some((path, rest)) = args.split_first() else { return Ok(0) };
        let alias = self.session.borrow_mut().scope.aliases.remove(*path);
        let Some(alias) = alias else {
            let name = path.rsplit('/').next().unwrap_or(path);
            return self.deeper(Box::pin(self.program(name, rest, io))).await;
        };
        // an alias isn't expanded inside itself
        let words: Vec<String> = rest.iter().map(|word| quote(word, "")).collect();
        let text = format!("{alias} {}", words.join(" "));
        self.undoing(Undo::Alias(path.to_string(), alias), Box::pin(self.script(&text, io))).await
    }

    async fn program(&self, name: &str, args: &[&str], io: &Io) -> Status {
        let first = args.first().copied().unwrap_or_default();
        match name {
            "true" | ":" => Ok(0),
            "false" => Ok(1),
            "wait" if args.is_empty() => Ok(0),
            "break" | "continue" => match count(name, args)?.min(io.loops) {
                0 => {
                    Err(text!("{} only works in a loop, and not in a pipe or in ( )", name).into())
                }
                loops if name == "break" => Err(Jump::Break(loops)),
                loops => Err(Jump::Continue(loops)),
            },
            "exit" | "logout" => self.exit(args),
            "export" if !names_member(first) || self.get(first).is_some() => self.export(args),
            "set" if first.starts_with(['-', '+']) => self.set_command(args),
            "set" | "wait" => {
                Err(unsupported(name, &args.join(" "), "set -e, set -- a b, wait").into())
            }
            "shift" => self.shift(count(name, args)?),
            "unset" => self.unset(args),
            "alias" => self.alias(args),
            "read" => self.read(args, io).await,
            "test" | "[" => self.test(name, args),
            "printenv" => self.printenv(args, io),
            "hostname" => match args {
                [] | ["-s" | "-f"] => self.write(&io.stdout, &format!("n{}\n", self.machine())),
                ["-i" | "-I"] => self.write(&io.stdout, "127.0.0.1\n"),
                _ => Err(unsupported(name, &args.join(" "), name).into()),
            },
            "ls" => Box::pin(self.ls(args, io)).await,
            "du" => Box::pin(self.du(args, io)).await,
            "find" => Box::pin(self.find(args, io)).await,
            "stat" => Box::pin(self.stat(args, io)).await,
            "cd" => self.cd(args, io),
            "pwd" => self.write(&io.stdout, &(self.folder() + "\n")),
            "tee" => self.tee(args, io),
            "sleep" => self.sleep(total(args)?, io).await,
            "watch" if wanted::repeats(args) => self.watch(args, io).await,
            "timeout" => self.timeout(args, io).await,
            "xargs" => self.subshell(self.xargs(args, io)).await,
            "time" | "nohup" | "exec" | "command" => self.prefixed(name, args, io).await,
            "eval" => self.script(&args.join(" "), &Io { level: io.level + 1, ..io.clone() }).await,
            "cut" if !first.starts_with('-') => self.lab_command(name, args, io).await,
            "sed" if args.iter().any(|arg| arg.starts_with("-i")) => {
                self.note(text!(
                    "the lab has no configuration files, so {} changed nothing. To start etcd with other flags, type {}",
                    "sed -i",
                    self.restart_line()
                ))
            }
            _ if wanted::is_editor(name) => Err(self.no_editor(args).into()),
            _ => {
                let read = |file: &str, wanted| self.read_file(file, wanted, io);
                let Some(output) = Box::pin(filters::run(name, args, &read)).await else {
                    return Box::pin(self.wrapper(name, args, io)).await;
                };
                let output = output?;
                let splits_bytes = ["base64", "head", "tail", "cut", "dd", "tr", "jq", "printf"];
                if splits_bytes.contains(&name) && output.text.contains(char::REPLACEMENT_CHARACTER)
                {
                    self.note(text!(
                        "the shell only holds text, so bytes that aren't UTF-8 became �"
                    ))?;
                }
                self.write(&io.stdout, &output.text).map(|_| output.code)
            }
        }
    }

    fn exit(&self, args: &[&str]) -> Status {
        let mut session = self.session.borrow_mut();
        let code = match args {
            [] => Some(session.status),
            [code] => code.parse::<i64>().ok().map(|code| code as u8),
            _ => None,
        };
        let code =
            code.ok_or_else(|| self.refuse_rest(unsupported("exit", &args.join(" "), "exit 1")))?;
        session.scope = session.outer.pop().ok_or(Jump::Exit(code))?;
        Ok(code)
    }

    /// Runs the command after `time`, `nohup`, `exec` or `command`.
    async fn prefixed(&self, name: &str, args: &[&str], io: &Io) -> Status {
        let words = Flags::leading(name, args, "", "")?.words;
        if words.is_empty() {
            return Err(self.refuse_rest(text!("write a command after {}", name)));
        }
        let code = self.call(&words, io).await?;
        if name == "time" {
            self.note(text!("the shell has no clock, so time measured nothing"))?;
        }
        if name == "exec" { self.exit(&[&code.to_string()]) } else { Ok(code) }
    }

    pub(super) fn printenv(&self, args: &[&str], io: &Io) -> Status {
        let (names, all) = (Flags::parse("printenv", args, "", "")?.words, self.exported());
        let value = |name: &&str| Some(all.iter().find(|(its, _)| its == name)?.1.clone() + "\n");
        let lines: Vec<String> = match names.is_empty() {
            true => all.iter().map(|(name, value)| format!("{name}={value}\n")).collect(),
            false => names.iter().filter_map(value).collect(),
        };
        self.write(&io.stdout, &lines.concat()).map(|_| u8::from(lines.len() < names.len()))
    }

    /// Names the flags that the lab can't follow.
    pub(super) fn left_out(&self, program: &str, flags: &Flags, letters: &str) -> Status {
        let given = letters.chars().filter(|letter| flags.has(*letter));
        let names: Vec<String> = given.map(|letter| flags.written(letter)).collect();
        if names.is_empty() {
            return Ok(0);
        }
        self.note(text!("{} ran without {}, which the lab doesn't have", program, names.join(", ")))
    }

    fn tee(&self, args: &[&str], io: &Io) -> Status {
        let (flags, text) = (Flags::parse("tee", args, "a", "")?, io.read());
        for file in &flags.words {
            self.write(&self.open(file, flags.has('a'), io), &text)?;
        }
        self.write(&io.stdout, &text)
    }

    async fn sleep(&self, ms: u64, io: &Io) -> Status {
        self.used.borrow_mut().sleeps += 1;
        if self.used.borrow().sleeps > SLEEPS_MAX {
            let text = text!(
                "the shell stopped this line after it slept {} times: use fewer rounds",
                SLEEPS_MAX
            );
            return Err(text.into());
        }
        self.ask(format!("run {}", duration(ms)), io).await
    }

    async fn watch(&self, args: &[&str], io: &Io) -> Status {
        let flags = Flags::leading("watch", args, "d t", "n=interval")?;
        let (interval, mut code) = (total(&[flags.value('n').unwrap_or("2")])?, 0);
        let apart = duration(interval);
        self.left_out("watch", &flags, "d")?;
        for round in 0..WATCH_ROUNDS {
            if round > 0 {
                self.sleep(interval, io).await?;
            }
            code = self.subshell(self.child(&flags.words.join(" "), io)).await?;
        }
        self.note(text!(
            "watch ran the command {} times, {} apart, and then stopped",
            WATCH_ROUNDS,
            apart
        ))?;
        Ok(code)
    }

    /// Requests end by themselves, so `timeout` only has to end commands that keep running.
    async fn timeout(&self, args: &[&str], io: &Io) -> Status {
        let flags = Flags::leading("timeout", args, "", "s=signal k=kill-after")?;
        let [time, command @ ..] = &flags.words[..] else {
            return self.sleep(total(&[])?, io).await;
        };
        let time = Some(total(&[time])?).filter(|ms| *ms > 0);
        self.left_out("timeout", &flags, "sk")?;
        match (command, time) {
            ([], _) => return Err(text!("write a command after {}", "timeout").into()),
            (["sleep", times @ ..], Some(time)) if total(times)? > time => {
                return self.sleep(time, io).await.map(|_| 124);
            }
            _ => {}
        }
        let commands = self.used.borrow().commands;
        let code = self.subshell(self.call(command, io)).await?;
        let Some(time) = time else { return Ok(code) };
        // `lock` only keeps running if no command follows the lock's name
        let from_lock = command.iter().skip_while(|word| **word != "lock");
        let keeps_running = from_lock.filter(|word| !word.starts_with('-')).count() == 2
            || command.iter().any(|word| ["watch", "keep-alive", "elect"].contains(word));
        let is_refused = code != 0 && command.iter().any(|word| ["curl", "etcdutl"].contains(word));
        if !keeps_running && !is_refused && self.used.borrow().commands > commands {
            self.note(text!("timeout only ends commands that keep running here: for a request, use --command-timeout"))?;
        }
        if code != 0 || !keeps_running {
            return Ok(code);
        }
        self.sleep(time, io).await?;
        // the server may have ended a watch in the meantime
        if !self.lab.borrow().is_idle {
            self.ask("cancel c1".into(), io).await?;
        }
        Ok(124)
    }

    async fn xargs(&self, args: &[&str], io: &Io) -> Status {
        let flags = Flags::leading("xargs", args, "r=no-run-if-empty", "n L I P")?;
        let command = if flags.words.is_empty() { &["echo"] } else { &flags.words[..] };
        let (input, inner) = (io.read(), Io { stdin: None, ..io.apart() });
        let (mark, per_call) = (flags.value('I'), flags.number('n')?.or(flags.number('L')?));
        if "nLI".chars().filter(|it| flags.has(*it)).count() > 1 && per_call != Some(1)
            || per_call == Some(0)
            || mark == Some("")
        {
            return Err(unsupported("xargs", &args.join(" "), "xargs -n 1, xargs -I{}").into());
        }
        // one call after the other is an order that `-P` allows
        flags.number('P')?;
        let (mut groups, mut continues) = (Vec::<Vec<String>>::new(), false);
        for line in input.lines() {
            work::at_once(work::ITEM + line.len() * 8).await?;
            let items = items(line, mark.is_none())?;
            match flags.has('L') || mark.is_some() {
                true if items.is_empty() => continue,
                true if continues => {
                    groups.last_mut().into_iter().for_each(|last| last.extend_from_slice(&items))
                }
                true => groups.push(items),
                false => groups.extend(items.into_iter().map(|item| vec![item])),
            }
            // for `-L`, a blank at the end joins a line with the next
            continues = mark.is_none() && line.ends_with([' ', '\t']);
            if groups.len() > ITEMS_MAX {
                return Err(super::too_many(ITEMS_MAX).into());
            }
        }
        if groups.is_empty() && !flags.has('r') && mark.is_none() {
            groups.push(Vec::new());
        }
        let mut code = 0;
        for groups in groups.chunks(per_call.unwrap_or(if mark.is_some() { 1 } else { usize::MAX }))
        {
            let words: Vec<String> = match mark {
                Some(mark) => {
                    command.iter().map(|word| word.replace(mark, &groups[0][0])).collect()
                }
                None => command.iter().map(|it| it.to_string()).chain(groups.concat()).collect(),
            };
            match self.call(&words, &inner).await? {
                0 => {}
                255 => return Ok(124),
                _ => code = 123,
            }
        }
        Ok(code)
    }
}

/// Returns true if the word after `export` is meant for the lab's command of that name.
fn names_member(word: &str) -> bool {
    let is_numbered = word.strip_prefix('n').is_some_and(|number| number.parse::<u32>().is_ok());
    let is_variable = wanted::is_name(word.split('=').next().unwrap_or(word));
    !is_variable || is_numbered || word == "leader"
}

/// Splits a line of `xargs` into its items, without their quotes and backslashes.
fn items(line: &str, splits: bool) -> Result<Vec<String>, Text> {
    let (mut items, mut item, mut quote) = (Vec::new(), None::<String>, None);
    let mut signs = line.trim_start_matches([' ', '\t']).chars();
    while let Some(sign) = signs.next() {
        match (quote, sign) {
            (Some(open), _) if sign == open => quote = None,
            (None, '\'' | '"') => (quote, item) = (Some(sign), item.or(Some(String::new()))),
            (None, ' ' | '\t') if splits => items.extend(item.take()),
            (None, '\\') => item.get_or_insert_default().extend(signs.next()),
            _ => item.get_or_insert_default().push(sign),
        }
    }
    items.extend(item);
    quote.map_or(Ok(items), |open| Err(crate::syntax::missing(&open.to_string())))
}

/// Returns the number after `break`, `continue` or `shift`.
fn count(name: &str, args: &[&str]) -> Result<usize, Text> {
    let count = if args.is_empty() { Ok(1) } else { args.join(" ").parse() };
    count.map_err(|_| unsupported(name, &args.join(" "), &format!("{name} 2")))
}

/// Adds up the times of `sleep`, in milliseconds.
fn total(times: &[&str]) -> Result<u64, Text> {
    let milliseconds = |time: &&str| {
        let units = [('s', 1e3), ('m', 6e4), ('h', 3.6e6)];
        let split = units.iter().find_map(|(unit, ms)| Some((time.strip_suffix(*unit)?, *ms)));
        let (number, unit) = split.unwrap_or((time, 1e3));
        let number = number.parse::<f64>().ok().filter(|number| (0.0..1e6).contains(number))?;
        Some((number * unit).round() as u64)
    };
    let sum = times.iter().map(milliseconds).sum::<Option<u64>>().filter(|_| !times.is_empty());
    sum.ok_or_else(|| text!("write a time in seconds, such as 5 or 0.5"))
}

/// Writes a time as the lab does.
fn duration(ms: u64) -> String {
    if ms.is_multiple_of(1000) { format!("{}s", ms / 1000) } else { format!("{ms}ms") }
}
