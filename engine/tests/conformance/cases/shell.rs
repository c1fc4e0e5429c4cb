//! The parts of bash and `timeout` that cases need around a command.

use super::directions::Typed;
use engine::{etcd::etcdctl::Printed, sim::World};

/// The exit code of a process that a signal has ended.
pub const INTERRUPTED: i32 = -2;

/// Turns `.4` into `0.4`.
pub fn seconds(time: &str) -> String {
    if time.starts_with('.') { format!("0{time}") } else { time.to_string() }
}

/// Returns true if a line is only an etcdctl command, with at most settings before it and a here-document after it. Our terminal
/// reads such a line as bash does. All other lines need a shell.
pub fn is_plain(line: &str) -> bool {
    let is_setting = |word: &&str| word.starts_with("ETCDCTL_") && !word.starts_with("ETCDCTL_API");
    let mut words = line.split(' ').filter(|word| !is_setting(word));
    // `lock` may start a program
    if words.next() != Some("etcdctl") || words.next() == Some("lock") {
        return false;
    }
    let first = if line.contains("<<'") { line.lines().next().unwrap_or_default() } else { line };
    let (mut quote, mut was) = (None, ' ');
    for (at, c) in first.char_indices() {
        match quote {
            Some(_) if was == '\\' => was = ' ',
            Some('"') if first[at..].starts_with("$(") => return false,
            Some(end) => {
                if c == end {
                    quote = None;
                }
                was = c;
            }
            None if c == '\'' || c == '"' => quote = Some(c),
            None if "|;&>$`".contains(c) && !first[at..].starts_with("$'") => return false,
            None if first[at..].starts_with("</") => return false,
            None => {}
        }
    }
    true
}

/// Quotes a word for bash.
pub fn quoted(word: &[u8]) -> String {
    let byte = |byte: &u8| match byte {
        b'\'' | b'\\' => format!("\\{}", char::from(*byte)),
        0x20..0x7f => char::from(*byte).to_string(),
        _ => format!("\\x{byte:02x}"),
    };
    format!("$'{}'", word.iter().map(byte).collect::<String>())
}

pub fn typed(line: &str, exit: i32, printed: &Printed) -> Typed {
    Typed { line: line.into(), exit, stdout: printed.stdout(), stderr: printed.stderr() }
}

/// Splits `{ echo progress; sleep .4; etcdctl put z 1; } | timeout -s INT 6 etcdctl watch -i` into the steps and the command.
pub fn steps(line: &str) -> Option<(Vec<String>, &str)> {
    let (group, command) = line.strip_prefix("{ ")?.split_once("; } | ")?;
    let steps = group.split("; ").map(str::to_string).collect();
    let command = command.strip_prefix("timeout -s INT ").and_then(|rest| rest.split_once(' '));
    Some((steps, command?.1))
}

/// Replaces the IDs of leases with `LEASE`.
pub fn leases_masked(text: &str) -> String {
    let is_edge = |c: char| !c.is_ascii_hexdigit();
    let mask = |part: &str| {
        let word = part.trim_end_matches(is_edge);
        if word.len() >= 14 { part.replace(word, "LEASE") } else { part.to_string() }
    };
    text.split_inclusive(is_edge).map(mask).collect()
}

/// Expands `<100000 x>` into that many copies of the text.
pub fn long(line: &str) -> String {
    let mut parts = line.split('<');
    let first = parts.next().unwrap_or_default().to_string();
    parts.fold(first, |line, part| {
        let times = part.split_once('>').and_then(|(what, behind)| {
            let (count, text) = what.split_once(' ')?;
            Some(text.repeat(count.parse().ok()?) + behind)
        });
        line + &times.unwrap_or(format!("<{part}"))
    })
}

/// Replaces `<lease>` with the first lease, and `<revision>` with the store's revision.
pub fn of_store(world: &World, line: &str) -> String {
    let Some(server) = world.machines().find_map(|machine| machine.server.as_ref()) else {
        return line.to_string();
    };
    let lease = server.lessor().leases().first().map_or(0, |lease| lease.id);
    let revision = server.store().revision().to_string();
    line.replace("<lease>", &format!("{lease:x}")).replace("<revision>", &revision)
}

/// Replaces the lease in `e/<lease of p1>`, the key that the candidate with this proposal has printed. `<lease of c3>` names the
/// client instead.
pub fn lease_of(world: &World, line: &str) -> String {
    let Some((before, rest)) = line.split_once("<lease of ") else { return line.to_string() };
    let Some((name, behind)) = rest.split_once('>') else { return line.to_string() };
    let commands =
        world.clients().flat_map(|client| client.commands().map(move |c| (client.id, c.1)));
    let printed =
        commands.filter_map(|(client, running)| Some((client, running.printed()?.stdout())));
    let lease = printed.filter_map(|(client, text)| {
        let (key, value) = text.split_once('\n')?;
        (value.trim_end() == name || format!("c{client}") == name)
            .then(|| key.rsplit('/').next().map(str::to_string))?
    });
    format!("{before}{}{behind}", lease.last().unwrap_or_default())
}
