//! What each running program believes, and whether that's true.

use super::ProgramId;
use account::survey::shown_member;
use engine::{
    base::{Bytes, Text},
    etcd::{
        etcdctl::{
            example::{Example, Side},
            program::{Candidacy, CandidacyStage, Claim, Program},
        },
        mvcc::Store,
    },
    lab::insight::programs,
    sim::World,
    text,
};

#[derive(Clone, PartialEq, Debug)]
pub struct Belief {
    pub program: ProgramId,
    /// `None` for `lock`, `elect` and `work`.
    pub example: Option<Example>,
    pub sentence: Text,
    pub is_wrong: bool,

    /// A piece of the line of Go that it's at.
    pub code: &'static str,
    /// The key that has its lease.
    pub own_key: Option<Bytes>,
    /// For a worker: the key that it writes, and what it has read there.
    pub work: Option<Claim>,
}

impl Belief {
    /// Returns the beliefs of all programs, by client.
    pub fn all(world: &World) -> Vec<Belief> {
        let store = shown_member(world).map(|(_, server)| server.store());
        // these come in the order of the loop below
        let mut examples = programs::all(world).into_iter();
        let mut beliefs = Vec::new();
        for client in world.clients() {
            for (command, running) in client.commands() {
                let Some(program) = running.program() else { continue };
                let id = ProgramId { client: client.id, command: Some(command) };
                if let Some(candidacy) = program.candidacy() {
                    beliefs.push(Belief::of_candidate(id, program, candidacy, store));
                } else if let Some(state) = program.example()
                    && let Some(seen) = examples.next()
                {
                    beliefs.push(Belief {
                        program: id,
                        example: Some(seen.example),
                        sentence: seen.believes,
                        is_wrong: seen.fails,

                        code: seen.line.code(),
                        own_key: (state.lease != 0).then(|| state.own_key()),
                        work: None,
                    });
                }
            }
        }
        beliefs
    }

    fn of_candidate(
        id: ProgramId,
        program: &Program,
        Candidacy { prefix, key, is_election, stage, .. }: Candidacy,
        store: Option<&Store>,
    ) -> Belief {
        let is_holding = stage == CandidacyStage::Holding;
        let sentence = if is_holding && is_election {
            text!("I'm the leader.")
        } else if is_holding {
            text!("I have the lock.")
        } else if stage == CandidacyStage::Waiting {
            text!("I'm waiting for my turn.")
        } else {
            text!("My turn is over.")
        };
        Belief {
            program: id,
            example: None,
            sentence,
            is_wrong: is_holding && store.is_some_and(|it| oldest_key(it, &prefix) != Some(&key)),

            code: "",
            own_key: Some(key),
            work: program.claim(),
        }
    }

    /// Returns the example if this is one of its two versions. Discovery's caller isn't.
    pub fn version(&self) -> Option<Example> {
        self.example.filter(|example| example.side != Side::Caller)
    }
}

/// Returns true if a program that believes this isn't doing its work.
pub fn is_passive(sentence: &Text) -> bool {
    let passive = [
        text!("I'm waiting for my turn."),
        text!("My turn is over."),
        text!("I've stopped."),
        text!("I have to register."),
    ];
    passive.contains(sentence)
}

/// Returns the key that holds a lock or has won an election. As in etcd, any key with the prefix
/// counts, also one that you've put there yourself.
pub fn oldest_key<'a>(store: &'a Store, prefix: &[u8]) -> Option<&'a Bytes> {
    let keys =
        store.key_indices().filter(|(key, index)| key.starts_with(prefix) && index.is_live());
    let created = keys.filter_map(|(key, index)| Some((index.get(store.revision())?.created, key)));
    created.min_by_key(|(created, _)| created.main).map(|(_, key)| key)
}
