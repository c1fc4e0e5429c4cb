//! Finds the words for a [`Claim`]: a title, and the sentences that explain it. Keys and commands stand between backticks.

mod outcome;

use super::Words;
use crate::{
    present::{
        deck::{Subject, Waited},
        headline::{
            Claim, CutLink, Headline, Loner, Report, SplitVote, change::ChangeKind, request::Asked,
        },
    },
    state::demo::deck::seconds,
};
use account::steps::StepKind;
use engine::{
    base::MachineId,
    sim::{MomentId, Peer, check::Property},
};
use figures::{read::entry::content::short, text::names};

/// Longer commands and errors are cut to this many characters.
const COMMAND_MAX: usize = 40;
const ERROR_MAX: usize = 90;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sentences {
    pub title: String,
    pub reason: String,
}

fn say(title: impl Into<String>, reason: impl Into<String>) -> Sentences {
    Sentences { title: title.into(), reason: reason.into() }
}

/// Returns the sentences of a step. An event keeps them when its step is over.
fn of_step([_, headline, text]: [String; 3]) -> Sentences {
    say(headline, text)
}

/// Returns a visitor's text for a place between backticks.
fn quotable(text: &str, max: usize) -> String {
    short(text, max).replace('`', "'")
}

/// Returns a command without its flags.
fn command(line: &str) -> String {
    quotable(line.split(" --").next().unwrap_or(line), COMMAND_MAX)
}

/// A claim, in one language.
struct Speaker<'a> {
    words: Words,
    claim: &'a Claim,
    /// The number of voters and their majority, as words.
    all: String,
    quorum: String,
}

impl Words {
    pub fn claim(self, claim: &Claim) -> Sentences {
        if let Some(step) = &claim.step {
            return of_step(self.of_step(step));
        }

        let text = &self.headline;
        let (all, quorum) = (text.number(claim.voters), text.number(claim.majority()));
        let speaker = Speaker { words: self, claim, all, quorum };
        match &claim.outcome {
            Some(outcome) => {
                let Sentences { title, reason } = speaker.report(&outcome.report);
                // above a newer request that is going well, an error would be taken for that one's
                let is_old_error =
                    outcome.earlier.is_some() && matches!(outcome.report, Report::Failed(_));
                let title = if is_old_error { self.outcome.earlier_title(&title) } else { title };
                let earlier =
                    outcome.earlier.as_ref().map(|line| self.outcome.earlier(&command(line)));
                let duplicated = outcome
                    .duplicates
                    .map(|(first, second)| self.outcome.duplicated(first, second));
                say(
                    title,
                    speaker.join([
                        &earlier.unwrap_or_default(),
                        &reason,
                        &duplicated.unwrap_or_default(),
                    ]),
                )
            }
            None => speaker.with_lease(speaker.headline()),
        }
    }

    /// Returns a slide's caption as plain text. That's already there while the way
    /// to it plays, so it mustn't call a write safe or a candidate the leader.
    pub fn caption(self, subject: Subject) -> String {
        let claim = match subject {
            Subject::Step(claim) => claim,
            Subject::Wait(waited) => return self.wait_caption(waited),
        };
        if let Some((key, revision)) = claim.answered_put() {
            return self.deck.put(key, revision);
        }
        if let Some(leader) = claim.elected_leader() {
            return self.deck.elected(leader);
        }
        if claim.step.as_ref().is_some_and(|it| matches!(it.kind, StepKind::LeaseExpired { .. })) {
            return self.deck.expires.into();
        }

        // keys and values are between backticks, and keep their apostrophes
        let title = self.claim(claim).title;
        let parts = title.split('`').enumerate();
        parts.map(|(at, it)| if at % 2 == 0 { it.replace('\'', "’") } else { it.into() }).collect()
    }

    fn wait_caption(self, waited: Waited) -> String {
        let span = seconds(waited.span);
        let Some(left) = waited.lease_left else { return self.deck.time_passes(&span) };
        let lease = if waited.has_several_leases { self.deck.next_lease } else { self.deck.lease };
        if left.us() == 0 {
            self.deck.lease_ran_out(&span, lease)
        } else {
            self.deck.lease_left(&span, lease, &seconds(left))
        }
    }

    /// Labels the way into the request that began at a moment. “It” is what the headline is about.
    pub fn see_inside(self, claim: &Claim, began: MomentId, member: MachineId) -> String {
        if claim.outcome.as_ref().is_some_and(|it| it.action == began) {
            self.stage.see_inside(member)
        } else {
            self.stage.see_last_inside(member)
        }
    }
}

impl Speaker<'_> {
    /// Joins sentences, and leaves out the empty ones.
    fn join<const N: usize>(&self, sentences: [&str; N]) -> String {
        let sentences = sentences.into_iter().filter(|it| !it.is_empty()).map(String::from);
        sentences
            .reduce(|first, second| self.words.headline.then(&first, &second))
            .unwrap_or_default()
    }

    /// Names the two majorities of a joint configuration.
    fn joint(&self) -> Option<String> {
        let (old, new) = self.claim.joint.as_ref()?;
        Some(
            self.words
                .headline
                .joint_more(&names(self.words.pictures(), old), &names(self.words.pictures(), new)),
        )
    }

    /// Says which majority a request needs.
    fn majority(&self, asked: Asked) -> String {
        let asked =
            if asked == Asked::Write && !self.claim.needs_disks { Asked::Other } else { asked };
        self.joint().unwrap_or_else(|| self.words.outcome.majority(asked, &self.quorum, &self.all))
    }

    /// Says which majority a candidate needs.
    fn votes(&self) -> String {
        if self.claim.only_voter.is_some() {
            return self.words.headline.alone_more.into();
        }
        self.joint().unwrap_or_else(|| self.words.headline.asks_more(&self.quorum, &self.all))
    }

    /// Adds that no member counts the leases, if that's so.
    fn with_lease(&self, Sentences { title, reason }: Sentences) -> Sentences {
        let lease = self.claim.uncounted_lease.map_or("", |_| self.words.headline.uncounted_lease);
        say(title, self.join([&reason, lease]))
    }

    #[expect(clippy::too_many_lines, reason = "one table is easier to read than two halves")]
    fn headline(&self) -> Sentences {
        let Speaker { words, claim, ref all, ref quorum } = *self;
        let (text, steps) = (&words.headline, &words.steps);
        let first_all = text.first_number(claim.voters);
        match claim.headline {
            Headline::Past { later } => say(text.past, text.past_more(later)),
            Headline::Violated(property) => {
                let (name, means) = words.page.property(property);
                of_step(steps.violated(name, means))
            }
            Headline::Deposed { leader, by, term } => {
                say(text.deposed(leader), text.deposed_more(by, term))
            }
            Headline::Full { moments } => say(text.full, text.full_more(moments)),
            Headline::Clusters { ref clusters, broken } => self.clusters(clusters, broken),

            Headline::Elected { .. } if claim.voters <= 1 => say(text.alone, text.alone_more),
            Headline::Elected { leader, is_first: true } => say(
                text.first_leader(&first_all),
                self.join([&text.first_leader_more(leader), &self.majority(Asked::Write)]),
            ),
            Headline::Elected { leader, .. } => of_step(steps.elected(leader)),
            Headline::HandedOver { from, leader } => {
                say(text.handed_over(from, leader), text.handed_over_more(leader))
            }
            Headline::Happened(ref step) => of_step(words.of_step(step)),
            Headline::Dropped { member, command: ref line, is_earlier: true } => {
                say(text.dropped_earlier, text.dropped_earlier_more(&command(line), member))
            }
            Headline::Dropped { member, command: ref line, is_earlier: false } => {
                say(text.dropped_yours, text.dropped_yours_more(&command(line), member))
            }
            Headline::Died { member, error: Some(ref error), is_forced_learner: true } => {
                let error = quotable(error, ERROR_MAX);
                say(text.died(member), words.change.reason(ChangeKind::LearnerNotStarted, &error))
            }
            Headline::Died { member, error: Some(ref error), .. } => {
                say(text.died(member), text.died_more(&quotable(error, ERROR_MAX)))
            }
            Headline::Died { member, error: None, .. } => say(text.died(member), text.power_failed),
            Headline::Left { member } => say(text.left(member), text.left_more),
            Headline::LeaseRestarted { leader, has_checkpoint, .. } => say(
                of_step(steps.leases_restarted(leader)).title,
                if has_checkpoint { text.lease_checkpoint_more } else { text.lease_restarted_more },
            ),
            Headline::TooFew { running: 0 } => say(text.none_runs, text.none_runs_more),
            Headline::TooFew { running: 1 } => say(text.one_runs(all), text.too_few_more(quorum)),
            Headline::TooFew { running } => {
                say(text.too_few(&text.number(running), all), text.too_few_more(quorum))
            }
            Headline::NoMajority => say(text.no_majority, text.no_majority_more(quorum, all)),
            Headline::AsksForVotes { member } if claim.only_voter == Some(member) => {
                say(text.elects_itself(member), self.votes())
            }
            Headline::AsksForVotes { member } => say(text.asks(member), self.votes()),
            Headline::SplitVote(ref split) => self.split_vote(split),
            Headline::NoLeader { is_first: true } if claim.voters > 1 => {
                say(text.no_leader_yet(&first_all), text.no_leader_yet_more)
            }
            Headline::NoLeader { .. } => say(text.no_leader, text.no_leader_more),
            Headline::Stranded { leader, is_paused } => say(
                if is_paused { text.paused(leader) } else { text.stranded(leader) },
                text.stranded_more,
            ),
            Headline::Alarm(alarm) => say(text.alarm(alarm).0, text.alarm(alarm).1),

            Headline::Joint => say(text.joint, self.joint().unwrap_or_default()),
            Headline::TwoLeaders { leader, term, old } => {
                say(text.two_leaders, text.two_leaders_more(leader, term, old))
            }
            Headline::Split { sides, ref most, ref rest, has_leader, loner } => {
                let (most, rest) = (names(words.pictures(), most), names(words.pictures(), rest));
                let reason = if has_leader {
                    text.split_led(&most, &rest)
                } else {
                    text.split_leaderless(&most, &rest)
                };
                say(
                    if sides == 2 { text.cut_in_two } else { text.split },
                    self.join([&reason, &self.loner(loner)]),
                )
            }
            Headline::Cut(link) => self.cut_link(link),
            Headline::Watcher(watcher) => self.watcher(watcher),
            Headline::Down { ref members, are_paused, running } => {
                let title = self.absent(members, are_paused);
                say(title, text.down_more(&text.first_number(running), all))
            }
            Headline::Awaited { member } => say(text.awaited(member), text.awaited_more),
            Headline::Leads { leader } if claim.only_voter == Some(leader) => {
                say(text.leads(leader), text.alone_more)
            }
            Headline::Leads { leader } => say(text.leads(leader), text.leads_more),
        }
    }

    /// Returns an empty text if there are no such members.
    fn absent(&self, members: &[MachineId], are_paused: bool) -> String {
        let (text, names) = (&self.words.headline, names(self.words.pictures(), members));
        match (members.len(), are_paused) {
            (0, _) => String::new(),
            (1, false) => text.one_down(&names),
            (1, true) => text.one_paused(&names),
            (_, false) => text.many_down(&names),
            (_, true) => text.many_paused(&names),
        }
    }

    /// Says where the votes have gone. Candidates with equally many share a sentence.
    fn split_vote(&self, split: &SplitVote) -> Sentences {
        let text = &self.words.headline;
        let mut tally = String::new();
        for tied in split.votes.chunk_by(|(_, one), (_, next)| one == next) {
            let candidates = Vec::from_iter(tied.iter().map(|(candidate, _)| *candidate));
            let (names, count) = (names(self.words.pictures(), &candidates), tied[0].1);
            let sentence = if candidates.len() == 1 {
                text.has_votes(count, &names)
            } else {
                text.have_votes(count, &names)
            };
            tally = self.join([&tally, &sentence]);
        }

        let (down, paused) = (self.absent(&split.down, false), self.absent(&split.paused, true));
        let result = text.split_vote_more(self.claim.majority(), split.term);
        say(text.split_vote, self.join([&tally, &down, &paused, &result]))
    }

    fn loner(&self, loner: Option<Loner>) -> String {
        match loner {
            Some(Loner::PreVotes { term }) => self.words.headline.asks_in_vain(term),
            Some(Loner::Campaigns { term }) => self.words.headline.campaigns_in_vain(term),
            Some(Loner::Waits) | None => String::new(),
        }
    }

    fn clusters(&self, clusters: &[Vec<MachineId>], broken: Option<Property>) -> Sentences {
        let (words, text) = (self.words, &self.words.headline);
        let mut list = text.first_cluster(&names(words.pictures(), &clusters[0]));
        list.extend(
            clusters[1..]
                .iter()
                .map(|members| text.next_cluster(&names(words.pictures(), members))),
        );

        let reason = match broken {
            Some(rule) => text.clusters_broken(&list, words.page.property(rule).0),
            None => text.clusters_more(&list),
        };
        say(text.clusters(&text.number(clusters.len())), reason)
    }

    fn cut_link(&self, link: CutLink) -> Sentences {
        let CutLink { from, to, is_both_ways, is_held, isolated, is_pre_vote_ignored, leader } =
            link;
        let text = &self.words.headline;
        if let Some(client) = isolated {
            let title =
                self.words.change.title(ChangeKind::ClientIsolated, &client.to_string(), "");
            return say(title, text.client_link);
        }

        let kind = if is_held {
            ChangeKind::Held
        } else if is_both_ways {
            ChangeKind::Cut
        } else {
            ChangeKind::CutOneWay
        };
        let reason = match (from, to) {
            (Peer::Member(from), Peer::Member(to)) if from == leader && is_pre_vote_ignored => {
                text.ignored_behind_link(to, leader)
            }
            (Peer::Member(from), Peer::Member(to)) if from == leader => {
                text.unheard_leader(to, leader)
            }
            (Peer::Member(from), Peer::Member(to)) if to == leader => {
                text.unheard_follower(from, leader)
            }
            (Peer::Member(_), Peer::Member(_)) => text.between_followers(leader),
            (Peer::Client(_), Peer::Member(_) | Peer::Client(_))
            | (Peer::Member(_), Peer::Client(_)) => text.client_link.into(),
        };
        say(self.words.change.title(kind, &from.to_string(), &to.to_string()), reason)
    }
}
