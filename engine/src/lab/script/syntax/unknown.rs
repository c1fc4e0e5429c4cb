//! The error for a line whose first word is no command, with what was probably meant.

use super::parse::Args;
use crate::{
    base::{Text, quote::go},
    etcd::etcdctl::{
        ArgError,
        commands::{ETCDCTL, is_command},
        did_you_mean, nearest,
    },
    lab::script::{ParseError, help},
};

/// Commands that `help` has no entries for.
const UNLISTED: [&str; 4] = ["etcdctl", "kill", "stop", "logs"];

/// Programs of a Unix machine that the lab doesn't have, by what they're for.
const OF_DISKS: &str = "df dmesg fdisk fio iostat iotop lsblk mount ncdu sync tree umount";
const OF_PROCESSES: &str =
    "free htop killall lscpu lsof pgrep pidof pkill ps reboot strace top ulimit uptime vmstat";
const OF_NETWORKS: &str =
    "dig ifconfig ip iptables nc netstat nft nslookup ping ss tc tcpdump telnet traceroute ufw";
const OTHERS: &str = "apt apt-get brew crontab ctr diff dnf file git go gunzip gzip helm id k3s \
    kubeadm ln make man md5sum nproc openssl python python3 rsync scp sha256sum su sysctl tar uname \
    unzip wget whereis which whoami yum";

/// The exit code of a shell that doesn't find a program.
const EXIT_NOT_FOUND: u8 = 127;

impl Args<'_> {
    /// Returns the error for the word that was just read. Unless that's another program, this is
    /// etcdctl's error, because you can leave out `etcdctl` before its commands.
    pub(super) fn unknown(&self, name: &str) -> ParseError {
        let (span, lower) = (self.tokens[self.at - 1].span.clone(), name.to_ascii_lowercase());
        let meant = self.meant(name);
        if meant.is_none()
            && let Some(remedy) = self.other_program(&lower)
        {
            let message = format!("unknown command {}", go(name.as_bytes()));
            return ParseError::new(self.line, span, message, remedy).code(EXIT_NOT_FOUND);
        }

        // a phone's keyboard begins a line with a capital letter
        let names = help::entries().map(|entry| entry.name).chain(UNLISTED);
        let near = || nearest(&lower, names).map(str::to_string);
        let remedy = match (lower.as_str(), meant.or_else(near)) {
            ("undo" | "back", _) => text!("go back in time with seek, and continue from there"),
            ("exit" | "quit" | "logout", _) => {
                text!("there's nothing to leave, because this isn't a shell")
            }
            (_, Some(near)) => did_you_mean(&near),
            (_, None) => text!("help lists all commands"),
        };
        let error = ArgError::unknown_command(self.release, &ETCDCTL, 0, name.as_bytes());
        let mistake = ParseError::new(self.line, span, error.message.clone(), remedy);
        mistake.written(error.code, error.written())
    }

    /// Returns what to use in place of a program that has nothing to do with etcdctl.
    fn other_program(&self, name: &str) -> Option<Text> {
        let is_among = |list: &str| list.split(' ').any(|it| it == name);
        Some(if is_among("du etcd ls") {
            text!("{} needs the shell, so it only works in the page's terminal", name)
        } else if is_among(OF_DISKS) {
            text!("the lab has no {}: du -h n1.etcd shows how much space a member uses", name)
        } else if is_among(OF_PROCESSES) {
            text!("the lab has no {}: status shows which members are running", name)
        } else if is_among(OF_NETWORKS) {
            text!(
                "the lab has no {}: endpoint health tries each member, and cut breaks a link",
                name
            )
        } else if is_among(OTHERS) {
            text!("the lab has no {}: help lists all commands", name)
        } else {
            return None;
        })
    }

    /// Returns the whole command that you need if `name` is a command of other stores, or if you
    /// type a lesson's `size = 7`.
    fn meant(&self, name: &str) -> Option<String> {
        let rest: Vec<&str> =
            self.tokens[self.at..].iter().map(|token| &self.line[token.span.clone()]).collect();
        if let ["=", value, ..] = rest[..] {
            return Some(format!("put {name} {value}"));
        }
        let lower = name.to_ascii_lowercase();
        let verb = match lower.as_str() {
            "set" | "write" | "insert" | "update" | "store" => "put",
            "read" | "fetch" | "select" | "show" => "get",
            "delete" | "remove" | "rm" | "unset" => "del",
            "ls" | "list" | "keys" if rest.is_empty() => "get --prefix \"\" --keys-only",
            verb if verb != name && is_command(verb) => verb,
            _ => return None,
        };
        Some([&[verb], &rest[..]].concat().join(" "))
    }
}
