//! What `why` prints: the answers of [`crate::lab::insight`] in sentences.

use crate::{
    base::{MachineId, NOWHERE, Text, ToText, name_list},
    etcd::server::Request,
    lab::{
        insight::{
            self, Answer, Fact, Question,
            txn::TxnBranch,
            why::{
                lately,
                leader::{Standing, standing},
                voters::counted,
                waiting::{self, Wait},
            },
        },
        script::{Why, syntax::print},
    },
    sim::{ActionError, ClientId, Moment, World, timeline::Timeline},
};

/// Returns the answer to a question, or an error if the question makes no sense.
pub(crate) fn why(timeline: &Timeline, question: &Why) -> Result<Text, Text> {
    let world = timeline.world();
    match question {
        Why::Pending => Ok(pending(timeline)),
        Why::NoLeader => Ok(no_leader(world)),
        Why::NotLeader(member) => not_leader(world, *member),
        Why::Entry { index, leader } => entry(world, *index, *leader),
        Why::Read(client) => read(world, *client),
        Why::Txn => Ok(txn(timeline)),
    }
}

/// Returns the answers to all questions that the page suggests, everything else that is pending, and what has just been refused.
fn pending(timeline: &Timeline) -> Text {
    let world = timeline.world();
    let questions = insight::questions(world);
    let mut blocks: Vec<Text> = questions.iter().map(|it| answered(world, it)).collect();
    let clusters = world.running_clusters();
    if clusters.len() > 1 {
        let names = clusters.iter().map(|cluster| {
            cluster.iter().map(MachineId::to_string).collect::<Vec<_>>().join(", ").into()
        });
        blocks
            .insert(0, block(text!("These are separate clusters:"), names.collect::<Vec<Text>>()));
    }
    let waits: Vec<Text> = waiting::all(world).iter().map(wait).collect();
    if !waits.is_empty() {
        blocks.push(block(text!("Pending:"), waits));
    }
    if blocks.is_empty() {
        blocks.push(text!("Nothing is pending: there's a leader, and no request is waiting."));
    }

    let cuts = cut_links(world);
    if !cuts.is_empty() {
        blocks.push(text!("These links are cut: {}", cuts.join(", ")));
    }
    let decisions = lately::decisions(timeline);
    if !decisions.is_empty() {
        blocks.insert(0, block(text!("Since your last command:"), decisions));
    }
    Text::join(blocks, "\n")
}

/// Returns the cut links, as `cut` names them.
fn cut_links(world: &World) -> Vec<String> {
    let network = world.network();
    let names = network.cuts().filter_map(|(from, to)| match network.is_cut(to, from) {
        true => (from < to).then(|| format!("{from} {to}")),
        false => Some(format!("{from} -> {to}")),
    });
    names.collect()
}

fn no_leader(world: &World) -> Text {
    let leads = |id: &MachineId| {
        pick!(standing(world, *id),
        Standing::Leads { term, lonely: None } => text!("{} leads in term {}.", id, term))
    };
    let leader = world.machines().find_map(|machine| leads(&machine.id));
    leader.unwrap_or_else(|| Text::join(sentences(&insight::why::leader::no_leader(world)), "\n"))
}

fn not_leader(world: &World, member: MachineId) -> Result<Text, Text> {
    Ok(match standing(world, member) {
        Standing::Unknown => return Err(no_member(world, member)),
        Standing::Removed => text!("{} was removed from the cluster.", member),
        Standing::Down => text!("{} isn't running.", member),
        Standing::Leads { term, lonely } => {
            let leads = text!("{} leads in term {}.", member, term);
            let lonely = lonely.map(|fact| fact.to_text());
            Text::join([leads].into_iter().chain(lonely).collect(), "\n")
        }
        Standing::Learner => text!("{} is a learner: it has no vote and can't lead.", member),
        Standing::Outside => {
            text!(
                "{} isn't in any configuration that it knows, so no member would vote for it.",
                member
            )
        }
        Standing::Follows { leader, term } => {
            text!("{} follows {}, the leader of term {}.", member, leader, term)
        }
        Standing::Waits { leader: None, term, answer } => {
            let knows = text!("{} doesn't know a leader in term {}.", member, term);
            block(knows, sentences(&answer))
        }
        Standing::Waits { leader: Some(leader), term, answer } => {
            let follows =
                text!("{} still follows {} as the leader of term {}.", member, leader, term);
            block(follows, sentences(&answer))
        }
    })
}

fn entry(world: &World, index: u64, of: Option<MachineId>) -> Result<Text, Text> {
    let id = match of {
        Some(id) if world.machine(id).is_none() => return Err(no_member(world, id)),
        Some(id) => id,
        // if two members believe that they're the leader, the one with the later term is right
        None => world
            .leader()
            .ok_or(text!("there's no leader, so nothing gets committed: see `why no-leader`"))?,
    };
    let found = world.server_at(id).ok_or(text!("{} isn't running", id))?;
    let log = &found.raft().raft.raft_log;
    if index == 0 || index > log.last_index() {
        return Err(text!("the log of {} ends at {}: see `log {}`", id, log.last_index(), id));
    }
    if index <= log.committed {
        return Ok(text!(
            "Entry {} is committed: {} has committed everything up to {}.",
            index,
            id,
            log.committed
        ));
    }
    if !found.is_leader() {
        return Ok(match found.leader().map(|leader| world.name(leader)) {
            Some(leader) => text!(
                "{} has entry {}, but isn't the leader: it commits the entry after its leader, {}, does.",
                id,
                index,
                leader
            ),
            None => text!(
                "{} has entry {}, but isn't the leader: it commits the entry after its leader does.",
                id,
                index
            ),
        });
    }
    let question = Question::Entry { leader: id, index };
    Ok(Text::join(sentences(&insight::answer(world, &question)), "\n"))
}

fn read(world: &World, client: ClientId) -> Result<Text, Text> {
    let questions = insight::questions(world);
    let of = |it: &&Question| matches!(it, Question::Read { client: of, .. } if *of == client);
    let blocks: Vec<Text> = questions.iter().filter(of).map(|it| answered(world, it)).collect();
    Ok(if blocks.is_empty() {
        text!("c{} has no read that's waiting.", client)
    } else {
        Text::join(blocks, "\n")
    })
}

/// Returns what became of the last transaction.
fn txn(timeline: &Timeline) -> Text {
    let branches = || branches(&timeline.moments()[..=timeline.cursor() as usize]);
    match insight::txn::refusal(timeline) {
        None => branches(),
        Some(error) if insight::txn::is_about_branch(error) => {
            let refused = text!(
                "But one request in that branch was refused: {}. A transaction runs as a whole or \
                 not at all, so nothing was written.",
                error.to_string()
            );
            branches() + "\n" + refused
        }
        Some(error) => text!(
            "It was refused before it compared anything: {}. So nothing was written.",
            error.to_string()
        ),
    }
}

/// Returns which branch the last transaction took, and the branches of the transactions nested in it.
fn branches(moments: &[Moment]) -> Text {
    let ways = insight::txn::last(moments).into_iter().map(|way| match way {
        TxnBranch::Else { compare, found } => {
            let why = Fact::CompareFailed { compare, found };
            text!("{} So it took the \"else\" branch.", why)
        }
        TxnBranch::Then { compares: 0 } => {
            text!("It compares nothing, so it took the \"then\" branch.")
        }
        TxnBranch::Then { .. } => {
            text!("All its comparisons are true, so it took the \"then\" branch.")
        }
    });
    let ways: Vec<Text> = ways.collect();
    if ways.is_empty() { text!("No transaction has run yet.") } else { Text::join(ways, "\n") }
}

/// Returns the error for a machine that doesn't exist.
pub(crate) fn no_member(world: &World, member: MachineId) -> Text {
    ActionError::NoSuchMember { member, have: world.members() }.to_text()
}

/// Returns a question with its answer below.
fn answered(world: &World, open: &Question) -> Text {
    block(question(open), sentences(&insight::answer(world, open)))
}

/// Returns a sentence with the lines that belong to it, indented, below.
fn block(head: Text, lines: Vec<Text>) -> Text {
    Text::join([vec![head], lines].concat(), "\n  ")
}

/// Returns a question as a sentence.
pub fn question(question: &Question) -> Text {
    match question {
        Question::Leader => text!("Why is there no leader?"),
        Question::Quorum { leader } => text!("Why can't {}, the leader, commit anything?", leader),
        Question::Follows { member } => text!("Why doesn't {} follow a leader?", member),
        Question::Entry { leader, index } => {
            text!("Why is entry {} of {} not committed?", index, leader)
        }
        Question::Watch { client, keys, .. } => {
            text!("Why doesn't the watch of {} by c{} get any events?", keys, client)
        }
        Question::Txn { .. } => text!("Why did the last transaction take its \"else\" branch?"),
        Question::Lease(id) => text!("Why is lease {} still there?", format!("{id:016x}")),
        Question::Read { client, request, .. } => {
            text!("Why is c{} still waiting for {}?", client, line(request))
        }
    }
}

/// Returns a line with the members that are available, then a line for each reason.
fn sentences(answer: &Answer) -> Vec<Text> {
    let tally = (!answer.tally.is_empty()).then(|| tally(answer));
    let facts = answer.facts.iter().map(Fact::to_text);
    tally.into_iter().chain(facts).collect()
}

fn tally(answer: &Answer) -> Text {
    let there = answer.tally.iter().filter(|(_, there)| *there).map(|(id, _)| *id);
    let there = name_list(&there.collect::<Vec<_>>());
    text!("{}: {}", needed(answer), if there.is_empty() { text!("none") } else { there.into() })
}

/// Returns how many members are available, and how many are needed.
pub fn needed(answer: &Answer) -> Text {
    match answer.halves.as_slice() {
        [half] if answer.of_running => {
            text!(
                "{} of {} {1:is|are} running, {} needed to elect a leader",
                half.have,
                half.of,
                half.needed()
            )
        }
        [half] => text!("{} of {}, {} needed", half.have, half.of, half.needed()),
        halves => text!("{}, a majority of each needed", counted(halves)),
    }
}

/// Describes what a client or a member is waiting for.
pub fn wait(wait: &Wait) -> Text {
    match wait {
        Wait::Client { client, request, member, down, left_ms } => {
            let whom = match (*member, down) {
                (NOWHERE, _) => text!("a connection"),
                (member, true) => text!("{}, which isn't running", member),
                (member, false) => member.to_text(),
            };
            let line = line(request);
            text!("c{} is waiting for {}: {}; it gives up in {} ms.", client, whom, line, left_ms)
        }
        Wait::Parked { member, writes } => {
            text!(
                "{} doesn't know a leader to send proposals to; requests waiting for one: {}.",
                member,
                writes
            )
        }
        Wait::Fsync { member, to: 0, .. } => {
            text!("{} is writing, and its fsync hasn't returned yet.", member)
        }
        Wait::Fsync { member, from, to } => {
            text!(
                "{} is writing entries {} to {}, and its fsync hasn't returned yet.",
                member,
                from,
                to
            )
        }
        Wait::Apply { member, applied, commit } => {
            text!("{} has applied up to {} and knows of commits up to {}.", member, applied, commit)
        }
        Wait::Down { member } => text!("{} isn't running.", member),
    }
}

/// Returns a request as the command that makes it.
pub(crate) fn line(request: &Request) -> String {
    format!("`{}`", print::request(request))
}
