//! Decides whether a command needs the shell. The page asks this without loading the interpreter.

use crate::address;

/// Keywords, and programs that the shell runs or has a sentence for. The lab has no command with such a name.
const NAMES: &str = "! [ [[ { awk base64 bash case cat cd chmod chown cp crictl date dd docker du echo \
    egrep env etcd false fgrep for function grep head hostname if journalctl jq kubectl ls mkdir \
    mv nerdctl oc paste podman printenv printf pwd sed seq service sh sleep sort source ssh sudo \
    systemctl tail tee test time timeout touch tr true uniq until wait wc while xargs alias \
    docker-compose goreman Start-Sleep";

/// Programs for which the shell says that there's no editor.
const EDITORS: &str = "vi vim nvim nano pico emacs gedit sudoedit";
/// The same, but without a file these are ordinary words.
const EDITORS_OF_FILES: &str = "code ed edit view";

/// After `watch`, these words are programs if an argument follows. As keys, they would hardly begin a range.
const WATCHED: &str = "kubectl oc docker docker-compose podman nerdctl crictl ctr kubeadm helm \
    systemctl journalctl etcdutl curl ssh sudo ps netstat";
/// The same, but the argument has to be a flag or a path, because `watch cat dog` is a range.
const WATCHED_WITH_PATH: &str = "cat date df du free grep head ls ss stat tail wc";

/// How the flags of `etcdctl watch` begin, apart from those in [`VALUED`].
const WATCH_FLAGS: &str = "--prefix --rev --prev-kv --progress-notify --interactive -i --hex --help \
    --debug --insecure- --keepalive- --discovery- --max-re --auth-jwt-token";

/// The flags that can come before the value of a `put` and take the next word.
const VALUED: &str = "--endpoints --cacert --cert --key --user --password -w --write-out --lease \
    --command-timeout --dial-timeout";

fn is_among(list: &str, word: &str) -> bool {
    list.split(' ').any(|it| it == word)
}

/// Returns true for the name of a program that only the shell knows.
pub fn is_program(name: &str) -> bool {
    is_among(NAMES, name) || is_among(EDITORS, name)
}

/// Returns true for the name of an editor.
#[cfg(feature = "interpreter")]
pub(crate) fn is_editor(name: &str) -> bool {
    is_among(EDITORS, name) || is_among(EDITORS_OF_FILES, name)
}

/// Returns true if a line begins like a command for the shell. A word with a `/` may also be a key.
pub(crate) fn begins_with_program(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().take(2).collect();
    let Some(name) = words.first() else { return false };
    name.starts_with('$')
        || ["curl", "read"].contains(name)
        || is_wanted(&words, true) && (!name.contains('/') || is_program_path(name))
}

fn is_program_path(word: &str) -> bool {
    word.starts_with("./") || word.contains("bin/")
}

/// Returns a line without the prompt that was copied with it, such as `sh-4.4# ` or `[root@cp1 ~]# `.
pub fn without_prompt(line: &str) -> &str {
    if let Some(rest) = line.strip_prefix("➜ ") {
        return after_arrow(rest);
    }

    let first = line.split('\n').next().unwrap_or_default();
    let signs = ["$ ", "# ", "% ", "❯ "].into_iter();
    let Some((end, sign)) = signs.filter_map(|sign| Some((first.find(sign)?, sign))).min() else {
        return line;
    };
    let (prompt, rest) = (&line[..end], &line[end + sign.len()..]);
    let is_word = |word: &str| !word.contains(['=', '"', '\'']);
    let is_prompt = match prompt.split(' ').collect::<Vec<_>>()[..] {
        // curl's progress meter begins with `% Total`
        [""] => sign != "# " && !rest.starts_with("Total "),
        _ if prompt.starts_with('[') => prompt.ends_with(']') && prompt.contains('@'),
        [word] => is_word(word) && (word.contains('@') || word.contains("sh-")),
        [path, ""] => is_folder(path),
        [user, _folder, ""] => sign == "% " && is_word(user) && user.contains('@'),
        _ => false,
    };
    if is_prompt { rest } else { line }
}

/// Skips what Oh My Zsh prints after its arrow, as in `➜  etcd git:(main) ✗ `.
fn after_arrow(rest: &str) -> &str {
    let Some(folder) = rest.strip_prefix(' ') else { return rest };
    let after_word =
        |text| str::trim_start_matches(text, |c: char| !c.is_whitespace()).trim_start_matches(' ');
    let mut rest = after_word(folder);
    while rest.starts_with("git:(") || rest.starts_with('✗') {
        rest = after_word(rest);
    }
    rest
}

/// Tells the folder in `/usr/bin # ls` from the program in `/usr/bin/etcd # start it`.
fn is_folder(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path);
    let mut programs = NAMES.split(' ').chain(["etcdctl", "etcdutl"]);
    path.starts_with(['/', '~']) && !name.ends_with(".sh") && !programs.any(|it| it == name)
}

/// Returns the words of etcdctl that are neither flags nor their values.
pub(crate) fn operands<'a>(args: &[&'a str]) -> Vec<&'a str> {
    let pairs = args.iter().zip([&""].into_iter().chain(args));
    let is_operand = |(word, before): &(&&str, &&str)| {
        **before == "--" || !(word.starts_with('-') || VALUED.split(' ').any(|it| it == **before))
    };
    pairs.filter(is_operand).map(|(word, _)| *word).collect()
}

/// Returns the name and the value if a word sets a variable.
pub fn assignment(word: &str) -> Option<(&str, &str)> {
    word.split_once('=').filter(|(name, _)| is_name(name))
}

pub(crate) fn is_name(name: &str) -> bool {
    name.starts_with(|c: char| !c.is_ascii_digit())
        && name.chars().all(|c| c == '_' || c.is_ascii_alphanumeric())
}

/// Returns true if the words after `watch` are meant for the program that repeats a command, and not for etcdctl.
pub(crate) fn repeats(args: &[&str]) -> bool {
    // the whole command may be in quotes
    let mut words = args.iter().flat_map(|arg| arg.split_whitespace());
    let Some(first) = words.next() else { return false };
    let name = match first.rsplit_once('/') {
        Some((_, name)) if is_program_path(first) => name,
        _ => first,
    };
    let is_own_flag = ["-n", "-d", "-t", "--interval"].iter().any(|it| first.starts_with(it));
    if is_own_flag || name == "etcdctl" {
        return true;
    }

    let is_etcdctl_flag = |word: &str| {
        word == "--"
            || VALUED.split(' ').chain(WATCH_FLAGS.split(' ')).any(|it| word.starts_with(it))
    };
    let Some(second) = words.next().filter(|word| !is_etcdctl_flag(word)) else { return false };
    is_among(WATCHED, name)
        || is_among(WATCHED_WITH_PATH, name) && second.starts_with(['-', '/', '.', '+'])
        || assignment(first).is_some_and(|(name, _)| name.starts_with("ETCDCTL_"))
}

/// Returns true if the words after `export` are variables, and not a member.
pub(crate) fn exports(first: &str) -> bool {
    assignment(first).is_some() || (is_name(first) && first.contains(char::is_uppercase))
}

/// Returns the member of a word such as `n2:`, which says on whose machine a command is typed.
pub(crate) fn machine_label(word: &str) -> Option<usize> {
    word.strip_prefix('n')?.strip_suffix(':')?.parse().ok()
}

/// Returns true if the lab refused `marked` because it's a shell's syntax.
pub fn is_syntax(marked: &str) -> bool {
    marked.starts_with(['|', '&', '<', '>', '(', '$', '`', '~']) || marked.contains('{')
}

/// Returns true if a command of plain words needs the shell. `has_shell` says that the terminal has used its shell before.
pub fn is_wanted(words: &[&str], has_shell: bool) -> bool {
    let settings = words.iter().take_while(|word| assignment(word).is_some()).count();
    let Some((name, rest)) = words[settings..].split_first() else { return settings > 0 };
    let first = rest.first().copied().unwrap_or_default();
    let is_file = first.trim_end_matches('.').contains(['/', '.']);
    let is_meant = match *name {
        "watch" => repeats(rest),
        "export" => exports(first),
        "set" => first.starts_with(['-', '+']),
        "rm" => first.starts_with('-') || first.contains(".etcd/") || has_shell,
        "find" | "stat" => first.starts_with('-') || first.contains(['/', '.']),
        "less" | "more" => is_file,
        _ if is_among(EDITORS_OF_FILES, name) => is_file,
        "etcdutl" => rest.iter().any(|word| word.contains(['*', '?'])),
        _ if machine_label(name).is_some() => ["ls", "du"].contains(&first),
        "unset" => has_shell || exports(first),
        "exit" | "logout" => has_shell,
        _ => name.contains('/') || is_program(name),
    };
    let has_foreign = |list: &str| list.split(',').any(address::is_foreign);
    let is_foreign = |(word, before): (&&str, &&str)| match word.split_once('=') {
        _ if *name == "curl" || address::FLAGS.contains(before) => has_foreign(word),
        Some(("ETCDCTL_ENDPOINTS", list)) => has_foreign(list),
        Some((flag, list)) => address::FLAGS.contains(&flag) && has_foreign(list),
        None => false,
    };
    is_meant || words.iter().zip([&""].into_iter().chain(words)).any(is_foreign)
}
