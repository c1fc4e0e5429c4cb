//! Finds out what the words of a command line ask for, as cobra does before it runs a command (`Command.ExecuteC`).

use super::{
    call::{Call, Invocation},
    flags::{ArgError, ErrorStyle, Words, next_word},
    line::Typed,
};
use crate::{
    base::{Release, V3_5_16, quote::lossy},
    etcd::etcdctl::{
        commands::{
            COMMANDS, CommandKind, Spec,
            changes::{moved_to_etcdutl, only_later},
            find,
        },
        exit::EXIT_ERROR,
        print::printed::{Printed, Stream},
    },
};

impl Call {
    /// Parses the words after `etcdctl`: a command, and flags before or after it. For etcdutl, the first word is `etcdutl`.
    /// `input` is the standard input.
    ///
    /// # Errors
    /// The first mistake that the program would report, or a command that isn't available here.
    pub fn read(
        release: &'static Release,
        args: &[Vec<u8>],
        input: Option<&[u8]>,
    ) -> Result<Invocation, ArgError> {
        let (spec, named_at) = find(release, args);
        if spec.kind == CommandKind::Later {
            return Err(absent(release, spec, named_at.last().copied().unwrap_or(0)));
        }
        if spec.is_program() {
            no_command(release, spec, args, named_at.len())?;
        }
        let mut words = Words::parse(args, &spec.all_flags(release)).map_err(|error| {
            of_other_release(release, spec, args, error).with_usage(release, spec)
        })?;
        let is_argument = |(at, _): &(usize, Vec<u8>)| !named_at.contains(at);
        let before = |dashes: usize| words.words[..dashes].iter().filter(|word| is_argument(word));
        words.dashes = words.dashes.map(|dashes| before(dashes).count());
        words.words.retain(is_argument);
        let name = spec.name.split_whitespace().map(String::from);
        if spec.kind == CommandKind::Group || words.on("help") {
            return Ok(Invocation::Usage(name.collect()));
        }
        match spec.word() {
            "help" => {
                let program = name.take(usize::from(spec.is_etcdutl()));
                Ok(Invocation::Usage(
                    program.chain(words.words.iter().map(|(_, word)| lossy(word))).collect(),
                ))
            }
            "version" | "options" => Ok(Invocation::About(spec.name)),
            _ => {
                // the name is written out, because a later version may have more commands that begin the same way
                let rest = args.iter().enumerate().filter(|(at, _)| !named_at.contains(at));
                let all = name.map(Vec::from).chain(rest.map(|(_, word)| word.clone()));
                let typed = Typed {
                    words: all.collect(),
                    input: input.unwrap_or_default().into(),
                    release,
                };
                let call = Call::from_words(release, spec.name, &words, input)?;
                Ok(Invocation::Call(Box::new(Call { typed, ..call })))
            }
        }
    }

    /// Parses words as [`Call::read`] does for the default release, but accepts only a call.
    ///
    /// # Errors
    /// Those of [`Call::read`], and an error for words that etcdctl answers by itself, such as `version`.
    pub fn parse(args: &[Vec<u8>]) -> Result<Call, ArgError> {
        Call::parse_for(&V3_5_16, args, None)
    }

    /// Does the same for any release.
    pub(crate) fn parse_for(
        release: &'static Release,
        args: &[Vec<u8>],
        input: Option<&[u8]>,
    ) -> Result<Call, ArgError> {
        match Call::read(release, args, input)? {
            Invocation::Call(call) => Ok(*call),
            Invocation::Usage(_) | Invocation::About(_) => {
                Err(ArgError::new(0, 0, "etcdctl answers this by itself")
                    .styled(ErrorStyle::ByTheLab))
            }
        }
    }

    /// Returns the call as a release of etcdctl runs it. The lines of a link are parsed before their world exists, so words that
    /// another release has read are read again.
    ///
    /// # Errors
    /// What the release prints if it refuses the words.
    pub fn for_release(&self, release: &'static Release) -> Result<Call, Printed> {
        let Typed { words, input, .. } = &self.typed;
        let mut call = self.clone();
        // `curl` and the lab's own programs are the same everywhere
        if self.typed.release != release && !find(self.typed.release, words).0.is_program() {
            let input = (!input.is_empty()).then_some(&**input);
            call = Call::parse_for(release, words, input).map_err(|error| {
                let parts = vec![(Stream::Err, format!("Error: {}\n", error.message).into())];
                Printed { parts, code: error.code.max(EXIT_ERROR) }
            })?;
            call.settings.clone_from(&self.settings);
            if let Some(machine) = self.typed_at {
                call.typed_at(machine);
            }
        }
        call.show.release = release;
        Ok(call)
    }
}

/// Fails if there is an unknown word in the command's place, from index `from` on. cobra reports this before it looks at flags.
fn no_command(
    release: &Release,
    program: &Spec,
    args: &[Vec<u8>],
    from: usize,
) -> Result<(), ArgError> {
    let at = next_word(args, from, &program.all_flags(release));
    let dashes = args.iter().position(|word| word == b"--").unwrap_or(args.len());
    match args.get(at).filter(|_| at < dashes) {
        Some(word) => Err(ArgError::unknown_command(release, program, at, word)),
        None => Ok(()),
    }
}

/// Returns the error for a command that etcdctl has but this client doesn't.
fn absent(release: &Release, spec: &Spec, at: usize) -> ArgError {
    let message = text!("{} isn't available here yet", spec.name);
    let is_here =
        |spec: &&Spec| spec.kind == CommandKind::Here && spec.name != "help" && spec.is_in(release);
    let here: Vec<&str> = COMMANDS.iter().filter(is_here).map(|spec| spec.name).collect();
    let remedy = text!("the etcdctl commands so far are {}", here.join(", "));
    ArgError::new(at, EXIT_ERROR, message).remedy(remedy).styled(ErrorStyle::ByTheLab)
}

/// Adds a hint to the error for an unknown flag if a later release has that flag, or if it belongs to etcdutl by now.
fn of_other_release(release: &Release, spec: &Spec, args: &[Vec<u8>], error: ArgError) -> ArgError {
    let Some(word) = args.get(error.at).filter(|_| error.is_unknown_flag) else { return error };
    let name = lossy(word[2..].split(|byte| *byte == b'=').next().unwrap_or_default());
    let has_it =
        |other: &Release| find(other, args).0.all_flags(other).iter().any(|flag| flag.name == name);
    let moved = || moved_to_etcdutl(release, spec.name).filter(|_| has_it(&V3_5_16));
    match only_later(release, has_it).or_else(moved) {
        Some(remedy) => error.remedy(remedy),
        None => error,
    }
}
