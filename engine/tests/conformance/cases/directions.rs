//! The format of a case's file: typed lines with their results, and directions between them.
//!
//! | direction | what it does |
//! | --- | --- |
//! | `# members: 3`, `# leader: n1` | the cluster at the start, which has one member by default |
//! | `# version: 3.7.4` | the release of the members and of etcdctl. Such a case runs in the page's shell, and others in bash |
//! | `# server flag --NAME=VALUE` | a flag of every member |
//! | `# endpoints: …` | the endpoints of the following lines that name none |
//! | `# after: FILE` | continues in the cluster of another case |
//! | `# ports: 24864=23793 …` | recorded ports, and those of our members; see [`Head::ports`] |
//! | `# name: f2 = n2` | a name in the recording, and the name here |
//! | `# page: crash n2 ;; run 3s` | commands whose answers aren't compared, in the shell if they need it |
//! | `# other page: …` | the same in the other one of two clusters, in which the case then continues |
//! | `# 2.5 s later` | time passes |
//! | `# background: COMMAND` | starts a command that keeps running; `$ COMMAND &` further down has its output so far |
//! | `# ended: c3 'a\nb\n'` | interrupts this client's command, which had printed this |
//! | `# look: COMMAND ~ PATTERN` | a panel's text matches; `!~`: doesn't match |
//! | `# open: FILE`, `# begin: FILE` | opens files beside the case, or starts a member from them |
//! | `# files: NAME` | a started member has this file in its log's folder |
//! | `# not here` | the next command isn't compared |

/// A part of a case's file.
#[derive(Debug)]
pub enum Part {
    /// The name of a direction, and the text after it.
    Direction(&'static str, String),
    Typed(Typed),
}

/// A typed line and its result.
#[derive(Clone, Default, Debug)]
pub struct Typed {
    pub line: String,
    pub exit: i32,
    pub stdout: String,
    pub stderr: String,
}

/// Directions that run at their place in the file.
const ACTS: [&str; 9] =
    ["endpoints", "page", "other page", "background", "ended", "look", "open", "begin", "files"];

/// The directions at the top of a file, which apply to the whole case.
#[derive(Default)]
pub struct Head {
    pub members: Option<String>,
    pub leader: Option<String>,
    pub flags: Option<String>,
    pub version: Option<String>,
    pub after: Option<String>,
    /// Names in the recording, with the names that replace them here.
    pub names: Vec<(String, String)>,
}

impl Head {
    pub fn of(text: &str) -> Head {
        let all = |name: &str| {
            let sign = format!("# {name}: ");
            let lines = text.lines().filter_map(move |line| line.strip_prefix(&sign));
            lines.map(str::to_string).collect::<Vec<String>>()
        };
        let one = |name: &str| all(name).pop();
        let mut names = match one("ports") {
            Some(ports) => pairs(ports.split(' '), "="),
            None => Head::ports(text),
        };
        let port = |(theirs, ours): &mut (String, String)| {
            *theirs = format!(":{theirs}");
            *ours = format!(":{ours}");
        };
        names.iter_mut().for_each(port);
        names.extend(pairs(all("name").iter().map(String::as_str), " = "));
        let [members, leader, version, after] = ["members", "leader", "version", "after"].map(one);
        let flags = text.lines().find_map(|line| line.strip_prefix("# server flag "));
        let flags = flags.and_then(|flags| flags.split(';').next()).map(str::to_string);
        Head { members, leader, flags, version, after, names }
    }

    /// Finds the recorded ports of the members. The recorder gave them the lowest ports in the text, one for clients and one for
    /// peers each.
    fn ports(text: &str) -> Vec<(String, String)> {
        let port = |part: &str| {
            let end = part.find(|c: char| !c.is_ascii_digit()).unwrap_or(part.len());
            part[..end].parse::<u32>().ok().filter(|port| *port > 20_000)
        };
        // a client's log also has its own port
        let text = text.replace("LocalAddr: '127.0.0.1:", "");
        let Some(first) = text.split("127.0.0.1:").skip(1).filter_map(port).min() else {
            return Vec::new();
        };
        let member = |n: u32| [(first + 2 * n, 23_791 + n), (first + 2 * n + 1, 23_801 + n)];
        (0..9).flat_map(member).map(|(a, b)| (a.to_string(), b.to_string())).collect()
    }
}

fn pairs<'a>(all: impl Iterator<Item = &'a str>, sign: &str) -> Vec<(String, String)> {
    let pair = |text: &str| text.split_once(sign).map(|(a, b)| (a.to_string(), b.to_string()));
    all.filter_map(pair).collect()
}

/// Returns the typed lines and their output, without comments. Two files with the same session are the same case.
pub fn session(text: &str) -> impl Iterator<Item = &str> {
    text.lines().filter(|line| !line.starts_with("# ") || outcome(line).is_some())
}

/// Returns true if a file has anything to play.
pub fn plays(text: &str) -> bool {
    parts(text).iter().any(|part| match part {
        Part::Typed(_) => true,
        Part::Direction(name, _) => *name == "look",
    })
}

/// Returns the text of `# exit 1` or `# interrupted after 60 s: …`. These comments are part of a command's result.
fn outcome(line: &str) -> Option<&str> {
    let words = line.strip_prefix("# ")?;
    ["exit ", "interrupted after "].iter().any(|sign| words.starts_with(sign)).then_some(words)
}

/// Returns the parts of a file, without comments.
pub fn parts(text: &str) -> Vec<Part> {
    let mut parts: Vec<Part> = Vec::new();
    for line in text.lines() {
        if let Some(line) = line.strip_prefix("$ ") {
            parts.push(Part::Typed(Typed { line: line.to_string(), ..Typed::default() }));
        } else if let (Some(Part::Typed(typed)), Some(words)) = (parts.last_mut(), outcome(line)) {
            typed.ended(words);
        } else if let Some(words) = line.strip_prefix("# ") {
            parts.extend(direction(words));
        } else if let Some(Part::Typed(typed)) = last_typed(&mut parts) {
            typed.take(line);
        }
    }
    parts
}

/// Returns the last typed line, because directions may appear between a command and the rest of its output.
fn last_typed(parts: &mut [Part]) -> Option<&mut Part> {
    parts.iter_mut().rev().find(|part| matches!(part, Part::Typed(_)))
}

fn direction(words: &str) -> Option<Part> {
    if words.starts_with("not here") {
        return Some(Part::Direction("not here", String::new()));
    }
    if let Some((time, _)) = words.split_once(" s later")
        && time.parse::<f64>().is_ok()
    {
        return Some(Part::Direction("later", time.to_string()));
    }
    let (name, rest) = words.split_once(": ")?;
    let name = ACTS.iter().find(|act| **act == name)?;
    Some(Part::Direction(name, rest.to_string()))
}

impl Typed {
    /// Sets the exit code from `exit 1`, or from `interrupted after 60 s: …`, which counts as ended by `timeout`.
    fn ended(&mut self, words: &str) {
        match words.strip_prefix("exit ") {
            Some(code) => self.exit = code.trim().parse().unwrap_or(-1),
            None => {
                let seconds = words.split(' ').nth(2).unwrap_or_default();
                self.line = format!("timeout -s INT {seconds} {}", self.line);
                self.exit = 124;
            }
        }
    }

    fn take(&mut self, line: &str) {
        if let Some(more) = line.strip_prefix("> ") {
            self.line += &format!("\n{more}");
        } else if let Some(said) = line.strip_prefix("! ") {
            self.stderr += &repeated(&self.stderr, said).unwrap_or_else(|| format!("{said}\n"));
        } else if line == "!" {
            self.stderr.push('\n');
        } else {
            self.stdout += &format!("{line}\n");
        }
    }
}

/// Returns the lines that the recorder left out, for `(7 more such lines, "attempt" counting up)`.
fn repeated(before: &str, said: &str) -> Option<String> {
    let count: u32 =
        said.strip_prefix('(')?.split_once(" more such lines, \"attempt\"")?.0.parse().ok()?;
    let (head, rest) = before.lines().last()?.split_once("\"attempt\":")?;
    let (attempt, rest) = rest.split_once(',')?;
    let attempt: u32 = attempt.parse().ok()?;
    let line = |n| format!("{head}\"attempt\":{},{rest}\n", attempt + n);
    Some((1..=count).map(line).collect())
}
