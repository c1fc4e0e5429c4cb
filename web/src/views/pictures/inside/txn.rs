//! The newest transactions as tables: what each compared, and its two branches.

use super::Tables;
use crate::views::pictures::details::{Detail, cells};
use engine::etcd::mvcc::Store;
use figures::{
    layouts::closeup::{finding, txn_answer},
    read::closeup::txn::Txn,
};

impl Tables<'_> {
    pub(super) fn of_txns(&self, store: &Store) -> Vec<Detail> {
        let (words, text) = (self.words.pictures(), &self.words.closeup);
        let mut details = vec![Detail::Line(text.txn_more.into())];
        for txn in Txn::read(self.timeline, self.steps, self.machine, self.choice) {
            let compares = txn.request.compare.iter().enumerate().map(|(at, compare)| {
                cells![
                    text.only_if,
                    compare,
                    txn.found(at, store).map(|it| finding(words, compare, &it)).unwrap_or_default()
                ]
            });
            let branches = [(text.then, true), (text.otherwise, false)].into_iter().flat_map(
                |(name, is_then)| {
                    txn.branch(is_then).into_iter().map(move |it| cells![name, it.line(), ""])
                },
            );
            details.extend([
                Detail::Title(txn.index.map_or(text.no_entry.into(), |index| text.entry(index))),
                Detail::Line(txn_answer(words, &txn).into()),
                Detail::Table(
                    vec![text.txn_part, self.words.raft.content, text.found],
                    compares.chain(branches).collect(),
                ),
            ]);
        }
        details
    }
}
