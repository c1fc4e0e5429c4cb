//! English, with one group of words per file. English declares the words that every other language must have.

mod alerts;
mod answers;
mod ask;
mod clients;
mod disks;
mod files;
mod headline;
mod help;
mod inspect;
mod journal;
mod lanes;
mod lesson;
mod logs;
mod metrics;
mod news;
mod operands;
mod page;
mod pages;
mod path;
mod print;
mod raft;
mod safety;
mod signs;
mod stage;
mod storage;
mod terminal;
mod time;
mod tour;
mod users;
mod versions;
mod wal;
mod watch;
mod what_if;
mod why;

crate::groups! {
    /// Words, grouped by the part of the page that uses them. Other languages have the groups in the same order.
    pub struct Groups {
        page: page::PageWords,
        help: help::HelpWords,
        headline: headline::HeadlineWords,
        news: news::NewsWords,
        signs: signs::SignsWords,
        stage: stage::StageWords,
        time: time::TimeWords,
        lanes: lanes::LanesWords,
        terminal: terminal::TerminalWords,
        inspect: inspect::InspectWords,
        answers: answers::AnswersWords,
        tour: tour::TourWords,
        lesson: lesson::LessonWords,
        print: print::PrintWords,
        disks: disks::DisksWords,
        files: files::FilesWords,
        raft: raft::RaftWords,
        logs: logs::LogsWords,
        wal: wal::WalWords,
        pages: pages::PagesWords,
        journal: journal::JournalWords,
        storage: storage::StorageWords,
        watch: watch::WatchWords,
        leases: watch::LeasesWords,
        clients: clients::ClientsWords,
        metrics: metrics::MetricsWords,
        alerts: alerts::AlertsWords,
        users: users::UsersWords,
        versions: versions::VersionsWords,
        what_if: what_if::WhatIfWords,
        safety: safety::SafetyWords,
        path: path::PathWords,
        ask: ask::AskWords,
        why: why::WhyWords,
        events: why::EventWords,
        operands: operands::OperandWords,
    }
}
