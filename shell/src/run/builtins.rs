//! Finds the program for a command, and has the ones that change the shell's own state or run other commands.

use super::{Jump, Shell, Status, etcd::quote, io::Io};
use crate::filters::{self, Flags};
use crate::{Text, wanted};

/// How often `watch -n` runs its command.
const WATCH_ROUNDS: usize = 3;

/// The most `sleep`s in one line. Each makes the lab simulate the time at once.
const SLEEPS_MAX: usize = 120;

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
        let status = Box::pin(self.script(&format!("{alias} {}", words.join(" ")), io)).await;
        self.session.borrow_mut().scope.aliases.insert(path.to_string(), alias);
        status
    }

    async fn program(&self, name: &str, args: &[&str], io: &Io) -> Status {
        let first = args.first().copied().unwrap_or_default();
        match name {
            "true" | ":" | "wait" => Ok(0),
            "false" => Ok(1),
            "break" => Err(Jump::Break),
            "continue" => Err(Jump::Continue),
            "exit" | "logout" => self.exit(first),
            "export" if wanted::exports(first) || self.get(first).is_some() => self.export(args),
            "unset" | "set" | "alias" => self.configure(name, args),
            "read" => self.read(args, io),
            "test" | "[" | "[[" => {
                let args = &args[..args.len().saturating_sub(usize::from(name != "test"))];
                Ok(u8::from(!self.holds(args, name == "[[")?))
            }
            "printenv" if !args.is_empty() => match self.get(first) {
                Some(value) => self.write(&io.stdout, &(value + "\n")),
                None => Ok(1),
            },
            "env" | "printenv" if args.is_empty() => {
                let lines = self.exported().into_iter().map(|(name, it)| format!("{name}={it}\n"));
                self.write(&io.stdout, &lines.collect::<String>())
            }
            "hostname" => self.write(&io.stdout, &format!("n{}\n", self.machine())),
            "tee" => self.tee(args, io),
            "sleep" => self.sleep(first, io).await,
            "watch" if wanted::repeats(first) => self.watch(args, io).await,
            "timeout" => self.timeout(args, io).await,
            "xargs" => self.xargs(args, io).await,
            "time" | "nohup" | "exec" | "command" => self.call(args, io).await,
            "eval" => self.script(&args.join(" "), io).await,
            "cut" if !first.starts_with('-') => self.lab_command(name, args, io).await,
            "sed" if args.iter().any(|arg| arg.starts_with("-i")) => {
                self.note(text!("the lab has no configuration files, so sed -i changed nothing"))
            }
            _ => {
                let read = |file: &str, wanted| self.read_file(file, wanted, io);
                let Some(output) = filters::run(name, args, &read) else {
                    return Box::pin(self.wrapper(name, args, io)).await;
                };
                let output = output?;
                self.write(&io.stdout, &output.text).map(|_| output.code)
            }
        }
    }

    fn exit(&self, code: &str) -> Status {
        let mut session = self.session.borrow_mut();
        let Some(outer) = session.outer.pop() else {
            return Err(Jump::Exit(code.parse().unwrap_or(session.status)));
        };
        session.scope = outer;
        Ok(0)
    }

    pub(super) fn export(&self, args: &[&str]) -> Status {
        for arg in args {
            match wanted::assignment(arg) {
                Some((name, value)) => self.set(name, value, true),
                None => self.set(arg, &self.get(arg).unwrap_or_default(), true),
            }
        }
        Ok(0)
    }

    /// `unset`, `alias` and `set`. Of the options of `set`, only `-e` does something.
    fn configure(&self, verb: &str, args: &[&str]) -> Status {
        let scope = &mut self.session.borrow_mut().scope;
        for arg in args {
            match (verb, arg.split_once('=')) {
                ("unset", _) => drop(scope.variables.remove(*arg)),
                ("alias", Some((name, text))) => {
                    drop(scope.aliases.insert(name.into(), text.into()))
                }
                ("set", _) if arg.starts_with(['-', '+']) && arg.contains('e') => {
                    scope.stops_at_failure = arg.starts_with('-');
                }
                _ => {}
            }
        }
        Ok(0)
    }

    fn read(&self, args: &[&str], io: &Io) -> Status {
        let names = Flags::parse("read", args, "r", "")?.words;
        let Some(stdin) = &io.stdin else { return Ok(1) };
        let end = stdin.borrow().find('\n');
        let length = end.map_or(stdin.borrow().len(), |end| end + 1);
        let line: String = stdin.borrow_mut().drain(..length).collect();
        let separators = self.get("IFS").unwrap_or(" \t".into());
        let is_blank = |c: char| c == '\n' || (c.is_whitespace() && separators.contains(c));
        let mut rest = line.trim_matches(is_blank);
        for (at, name) in names.iter().enumerate() {
            let split =
                rest.split_once(|c| separators.contains(c)).filter(|_| at + 1 < names.len());
            let (value, after) = split.unwrap_or((rest, ""));
            self.set(name, value, false);
            rest = after.trim_start_matches(is_blank);
        }
        Ok(u8::from(end.is_none()))
    }

    fn tee(&self, args: &[&str], io: &Io) -> Status {
        let (flags, text) = (Flags::parse("tee", args, "a", "")?, io.read());
        for file in &flags.words {
            self.write(&self.open(file, flags.has('a'), io), &text)?;
        }
        self.write(&io.stdout, &text)
    }

    async fn sleep(&self, time: &str, io: &Io) -> Status {
        self.used.borrow_mut().sleeps += 1;
        if self.used.borrow().sleeps > SLEEPS_MAX {
            let text = text!(
                "the shell stopped this line after it slept {} times: use fewer rounds",
                SLEEPS_MAX
            );
            return Err(text.into());
        }
        self.ask(format!("run {}", duration(time)?), io).await
    }

    async fn watch(&self, args: &[&str], io: &Io) -> Status {
        let flags = Flags::leading("watch", args, "d t", "n=interval")?;
        let (interval, mut code) = (flags.value('n').unwrap_or("2"), 0);
        let apart = duration(interval)?;
        for round in 0..WATCH_ROUNDS {
            if round > 0 {
                self.sleep(interval, io).await?;
            }
            code = self.subshell(self.script(&flags.words.join(" "), io)).await?;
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
        let words = Flags::leading("timeout", args, "", "s=signal k")?.words;
        let (time, command) = words.split_first().unwrap_or((&"", &[]));
        duration(time)?;
        let code = self.call(command, io).await?;
        // `lock` only keeps running if no command follows the lock's name
        let from_lock = command.iter().skip_while(|word| **word != "lock");
        let keeps_running = from_lock.filter(|word| !word.starts_with('-')).count() == 2
            || command.iter().any(|word| ["watch", "keep-alive", "elect"].contains(word));
        if code != 0 || !keeps_running {
            return Ok(code);
        }
        self.sleep(time, io).await?;
        self.ask("cancel c1".into(), io).await.map(|_| 124)
    }

    async fn xargs(&self, args: &[&str], io: &Io) -> Status {
        let flags = Flags::leading("xargs", args, "r=no-run-if-empty", "n L I P")?;
        let command = if flags.words.is_empty() { &["echo"] } else { &flags.words[..] };
        let (input, inner) = (io.read(), Io { stdin: None, ..io.clone() });
        let items: Vec<&str> = match flags.has('I') || flags.has('L') {
            true => input.lines().map(str::trim).filter(|line| !line.is_empty()).collect(),
            false => input.split_whitespace().collect(),
        };
        let most = flags.number('n')?.or(flags.number('L')?).unwrap_or(usize::MAX);
        let mut code = 0;
        for items in items.chunks(if flags.has('I') { 1 } else { most.max(1) }) {
            let words: Vec<String> = match flags.value('I').filter(|mark| !mark.is_empty()) {
                Some(mark) => command.iter().map(|word| word.replace(mark, items[0])).collect(),
                None => {
                    let items = items.iter().flat_map(|item| item.split_whitespace());
                    let items = items.map(|item| item.trim_matches(['"', '\'']));
                    command.iter().copied().chain(items).map(String::from).collect()
                }
            };
            if self.call(&words, &inner).await? != 0 {
                code = 123;
            }
        }
        Ok(code)
    }
}

/// Turns a time of `sleep` into one of the lab.
fn duration(time: &str) -> Result<String, Text> {
    let units = [('s', 1e3), ('m', 6e4), ('h', 3.6e6)];
    let split = units.iter().find_map(|(unit, ms)| Some((time.strip_suffix(*unit)?, *ms)));
    let (number, unit) = split.unwrap_or((time, 1e3));
    let number = number.parse::<f64>().ok().filter(|number| (0.0..1e9).contains(number));
    let number = number.ok_or_else(|| text!("write a time in seconds, such as 5 or 0.5"))?;
    let ms = (number * unit).round() as u64;
    Ok(if ms.is_multiple_of(1000) { format!("{}s", ms / 1000) } else { format!("{ms}ms") })
}
