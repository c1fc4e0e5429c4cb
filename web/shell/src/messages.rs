//! The messages between the shell and its host, and their form as bytes. In the page, the two are separate WebAssembly modules.

use crate::Text;

/// What the host asks of the shell.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Request {
    /// The host's number for a text that runs.
    pub job: usize,
    pub lab: Lab,
    pub step: Step,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Step {
    /// Starts to run a text. If `is_new`, the terminal first forgets its variables, files and machine.
    Start { terminal: usize, is_new: bool, text: String },
    /// Continues after [`Event::Run`], or after a slice of work.
    Resume(Answer),
    /// Ends the text where it is, as Ctrl+C does.
    Stop,
}

/// What the shell has to know about the lab.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Lab {
    /// For each machine, from n1 on: true if etcd is running on it.
    pub running: Vec<bool>,
    /// The numbers of the members whose process is paused.
    pub paused: Vec<usize>,
    /// The numbers of the members whose links to all others are cut.
    pub isolated: Vec<usize>,
    /// The numbers of the machines at which a member was added, and hasn't started yet.
    pub awaited: Vec<usize>,
    /// The numbers of the machines whose last member was removed from the cluster.
    pub removed: Vec<usize>,
    /// For each machine, from n1 on: the `--name` of its etcd.
    pub names: Vec<String>,
    /// For each machine, from n1 on: the flags that its release has, with spaces between them.
    pub server_flags: Vec<String>,
    /// True if the terminal's client has no command running.
    pub is_idle: bool,
    /// The first words of the lab's own commands.
    pub verbs: Vec<String>,
    /// The first words of etcdctl's commands.
    pub requests: Vec<String>,
    /// For each machine, from n1 on: the release of its etcd.
    pub versions: Vec<String>,
    /// The files of the members, and those that etcdctl and etcdutl have written.
    pub files: Vec<File>,
}

/// A file of the lab. The shell can list it, but can't read it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct File {
    pub path: String,
    pub len: usize,
    /// The bytes that take up space on the disk.
    pub allocated: usize,
}

/// The result of a command of the lab.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Answer {
    pub stdout: String,
    pub stderr: String,
    pub code: u8,
}

/// The streams that go into a pipe, a file or a variable. The host shows the others itself.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Captured {
    pub stdout: bool,
    pub stderr: bool,
}

/// What the shell reports. The last event of a reply is `Run` or `Done`, unless the shell has only given way after a slice of work.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Event {
    /// The next line of the text begins.
    Line(String),
    Stdout(String),
    Stderr(String),
    /// Says what the lab did instead of something that it doesn't have.
    Note(Text),
    /// Says why the shell refused something.
    Refused(Text),
    /// Asks the host to run a command of the lab.
    Run(String, Captured),
    /// The text is over, with this exit code.
    Done(u8),
}

/// A value that can be sent as bytes.
pub trait Wire: Sized {
    fn write(&self, out: &mut Vec<u8>);
    fn read(bytes: &mut &[u8]) -> Option<Self>;

    fn to_bytes(&self) -> Vec<u8> {
        let mut out = Vec::new();
        self.write(&mut out);
        out
    }
}

impl Wire for u8 {
    fn write(&self, out: &mut Vec<u8>) {
        out.push(*self);
    }
    fn read(bytes: &mut &[u8]) -> Option<u8> {
        bytes.split_off_first().copied()
    }
}

impl Wire for bool {
    fn write(&self, out: &mut Vec<u8>) {
        out.push(u8::from(*self));
    }
    fn read(bytes: &mut &[u8]) -> Option<bool> {
        Some(u8::read(bytes)? != 0)
    }
}

impl Wire for usize {
    fn write(&self, out: &mut Vec<u8>) {
        out.extend((*self as u32).to_le_bytes());
    }
    fn read(bytes: &mut &[u8]) -> Option<usize> {
        Some(u32::from_le_bytes(bytes.split_off(..4)?.try_into().ok()?) as usize)
    }
}

impl Wire for String {
    fn write(&self, out: &mut Vec<u8>) {
        self.len().write(out);
        out.extend(self.as_bytes());
    }
    fn read(bytes: &mut &[u8]) -> Option<String> {
        let length = usize::read(bytes)?;
        String::from_utf8(bytes.split_off(..length)?.to_vec()).ok()
    }
}

impl<T: Wire> Wire for Vec<T> {
    fn write(&self, out: &mut Vec<u8>) {
        self.len().write(out);
        self.iter().for_each(|item| item.write(out));
    }
    fn read(bytes: &mut &[u8]) -> Option<Vec<T>> {
        (0..usize::read(bytes)?).map(|_| T::read(bytes)).collect()
    }
}

/// Sends the fields of a struct in order.
macro_rules! structs {
    ($($name:ident { $($field:ident),* })*) => { $(
        impl Wire for $name {
            fn write(&self, out: &mut Vec<u8>) {
                $(self.$field.write(out);)*
            }
            fn read(bytes: &mut &[u8]) -> Option<$name> {
                Some($name { $($field: Wire::read(bytes)?),* })
            }
        }
    )* };
}

/// Sends the number of a variant, then its fields.
macro_rules! variants {
    ($name:ident: $($tag:literal $variant:ident $shape:tt [$($field:ident),*])*) => {
        impl Wire for $name {
            fn write(&self, out: &mut Vec<u8>) {
                match self {
                    $($name::$variant $shape => {
                        out.push($tag);
                        $($field.write(out);)*
                    })*
                }
            }
            fn read(bytes: &mut &[u8]) -> Option<$name> {
                match u8::read(bytes)? {
                    $($tag => {
                        $(let $field = Wire::read(bytes)?;)*
                        Some($name::$variant $shape)
                    })*
                    _ => None,
                }
            }
        }
    };
}

structs! {
    Request { job, lab, step }
    Lab {
        running, paused, isolated, awaited, removed, names, server_flags, is_idle, verbs, requests,
        versions, files
    }
    File { path, len, allocated }
    Answer { stdout, stderr, code }
    Captured { stdout, stderr }
    Text { phrase, values }
}

variants! { Step:
    0 Start { terminal, is_new, text } [terminal, is_new, text]
    1 Resume(answer) [answer]
    2 Stop {} []
}

variants! { Event:
    0 Line(line) [line]
    1 Stdout(text) [text]
    2 Stderr(text) [text]
    3 Note(text) [text]
    4 Refused(text) [text]
    5 Run(line, captured) [line, captured]
    6 Done(code) [code]
}
