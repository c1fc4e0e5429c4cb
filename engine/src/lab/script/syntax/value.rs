//! Values that only the lab's own commands take. Each error is a message and a remedy.

use crate::{
    base::{MachineId, Time, quote::go},
    etcd::{
        etcdctl::{
            Wrong, did_you_mean, nearest, node,
            parse::value::{numbered, scaled, span},
        },
        raft::{ConfChangeTransition, ConfChangeType},
    },
    sim::{CLOCK_RATES, ClientId, DiskFile, Failpoint, Peer, Rule},
};

/// `c1`
pub(crate) fn client(text: &str) -> Result<ClientId, Wrong> {
    numbered(text, 'c').ok_or_else(|| {
        let message = text!("there's no client called {}", go(text.as_bytes()));
        (message, text!("clients are c1, c2, …"))
    })
}

/// `n1` or `c1`
pub(crate) fn peer(text: &str) -> Result<Peer, Wrong> {
    match numbered(text, 'c') {
        Some(id) => Ok(Peer::Client(id)),
        None => node(text).map(Peer::Member),
    }
}

/// Parses a share, such as `10%` or `2.5%`, into thousandths.
pub(crate) fn per_mille(text: &str) -> Result<u32, Wrong> {
    let number = text.strip_suffix('%').or((text == "0").then_some(text));
    number.and_then(|n| scaled(n, 10)).filter(|n| *n <= 1000).map(|n| n as u32).ok_or_else(|| {
        let quoted = go(text.as_bytes());
        (text!("{} isn't a percentage", quoted), text!("write 0% to 100%, such as 10% or 2.5%"))
    })
}

/// Parses the speed of a clock, such as `90%` or `102.5%`, into thousandths.
pub(crate) fn rate(text: &str) -> Result<u32, Wrong> {
    let rate = text.strip_suffix('%').and_then(|n| u32::try_from(scaled(n, 10)?).ok());
    let rate = if text == "0" { Some(0) } else { rate };
    rate.filter(|rate| *rate == 0 || CLOCK_RATES.contains(rate)).ok_or_else(|| {
        let remedy =
            text!("write 50% to 200% of the normal speed, such as 90%, or 0 to stop the clock");
        (text!("a clock can't run at {}", go(text.as_bytes())), remedy)
    })
}

/// `vote-lease`
pub(crate) fn rule(text: &str) -> Result<Rule, Wrong> {
    Rule::named(text).ok_or_else(|| {
        let names = Rule::ALL.map(Rule::name);
        let remedy = nearest(text, names)
            .map_or_else(|| text!("the rules are {}", names.join(", ")), did_you_mean);
        (text!("there's no rule called {}", go(text.as_bytes())), remedy)
    })
}

/// `walBeforeSync`, or `off`
pub(crate) fn failpoint(text: &str) -> Result<Option<Failpoint>, Wrong> {
    if text == "off" {
        return Ok(None);
    }
    Failpoint::named(text).map(Some).ok_or_else(|| {
        let names = Failpoint::NAMED.map(|(name, _)| name);
        let remedy = nearest(text, names)
            .map_or_else(|| text!("write off, or one of {}", names.join(", ")), did_you_mean);
        (text!("there's no failpoint called {}", go(text.as_bytes())), remedy)
    })
}

/// `full`, `free`
pub(crate) fn is_full(text: &str) -> Result<bool, Wrong> {
    match text {
        "full" => Ok(true),
        "free" => Ok(false),
        _ => Err((text!("a disk can't be {}", go(text.as_bytes())), text!("write full or free"))),
    }
}

/// `wal`, `snap`, `db`
pub(crate) fn disk_file(text: &str) -> Result<DiskFile, Wrong> {
    lookup(&DiskFile::NAMED, text).ok_or_else(|| {
        let message = text!("a member has no file called {}", go(text.as_bytes()));
        (message, text!("write wal, snap or db"))
    })
}

/// Parses the member that `why` asks about. Any other word isn't a question, so it's an error.
pub(crate) fn asked_member(text: &str) -> Result<MachineId, Wrong> {
    node(text).map_err(|_| {
        let message = text!("`why` can't answer {}", go(text.as_bytes()));
        (message, text!("try why no-leader, why n1 not-leader, why entry 5 or why read"))
    })
}

/// `not-leader`
pub(crate) fn not_leader(text: &str) -> Result<(), Wrong> {
    (text == "not-leader").then_some(()).ok_or_else(|| {
        let message = text!("you can't ask {} about a member", go(text.as_bytes()));
        (message, text!("write not-leader"))
    })
}

/// `v4`, `l5`, `r2`: the member becomes a voter, becomes a learner, or leaves.
pub(crate) fn change(text: &str) -> Result<(ConfChangeType, MachineId), Wrong> {
    let kinds = [
        ('v', ConfChangeType::AddNode),
        ('l', ConfChangeType::AddLearnerNode),
        ('r', ConfChangeType::RemoveNode),
    ];
    let found = kinds.into_iter().find_map(|(sign, kind)| Some((kind, numbered(text, sign)?)));
    found.filter(|(_, id)| *id < 1000).map(|(kind, id)| (kind, MachineId(id))).ok_or_else(|| {
        let message = text!("{} isn't a configuration change", go(text.as_bytes()));
        (message, text!("write v4 for a voter, l5 for a learner, r2 for a removal"))
    })
}

/// The values of `--transition`.
pub(crate) const TRANSITIONS: [&str; 3] = ["auto", "implicit", "explicit"];

/// `auto`, `implicit`, `explicit`
pub(crate) fn transition(text: &str) -> Result<ConfChangeTransition, Wrong> {
    match text {
        "auto" => Ok(ConfChangeTransition::Auto),
        "implicit" => Ok(ConfChangeTransition::JointImplicit),
        "explicit" => Ok(ConfChangeTransition::JointExplicit),
        _ => {
            let message = text!("{} isn't a transition", go(text.as_bytes()));
            Err((message, text!("write one of {}", TRANSITIONS.join(", "))))
        }
    }
}

/// `on` or `off`
pub(crate) fn on_off(text: &str) -> Result<bool, Wrong> {
    match text {
        "on" => Ok(true),
        "off" => Ok(false),
        _ => {
            Err((text!("{} is neither on nor off", go(text.as_bytes())), text!("write on or off")))
        }
    }
}

/// A whole number.
pub(crate) fn number(text: &str) -> Result<u64, Wrong> {
    text.parse().map_err(|_| {
        let quoted = go(text.as_bytes());
        (text!("{} isn't a whole number", quoted), text!("write a whole number such as 7"))
    })
}

/// Parses a duration of at most [`LONGEST`].
pub(crate) fn bounded(text: &str) -> Result<Time, Wrong> {
    let time = span(text)?;
    if time <= LONGEST {
        return Ok(time);
    }
    Err((text!("{} is longer than 1h", text), text!("write at most 1h, then repeat the command")))
}

/// The longest duration that a command takes, so that no command runs forever.
pub(crate) const LONGEST: Time = Time::from_ms(3_600_000);

/// Returns the value that has this name in a list.
pub(crate) fn lookup<T: Copy>(all: &[(&str, T)], name: &str) -> Option<T> {
    all.iter().find(|(known, _)| *known == name).map(|(_, value)| *value)
}

/// Returns the name that a value has in a list.
pub(crate) fn name_of<T: PartialEq>(all: &[(&'static str, T)], value: &T) -> &'static str {
    all.iter().find(|(_, known)| known == value).map_or("", |(name, _)| name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentages_and_peers_are_parsed() {
        assert_eq!(peer("c2"), Ok(Peer::Client(2)));
        assert_eq!(peer("n2"), Ok(Peer::Member(MachineId(2))));
        assert_eq!(per_mille("2.5%"), Ok(25));
        assert!(per_mille("101%").is_err() && per_mille("10").is_err());
        assert!(per_mille("0.01%").is_err());
        assert_eq!((rate("90%"), rate("200%")), (Ok(900), Ok(2000)));
        assert!(rate("49.9%").is_err() && rate("201%").is_err() && rate("1").is_err());
    }

    #[test]
    fn a_huge_clock_rate_is_refused() {
        // in 32 bits, these would be 0% and 100%
        assert_eq!(["429496729.6%", "429496829.6%"].map(|text| rate(text).ok()), [None, None]);
    }
}
