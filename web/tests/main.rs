//! The page's tests that need no browser. They're one program, which links only once and runs its tests in parallel.

// used by the tests of several panels
mod render;

mod chinese;
mod claims;
mod claims_oracle;
mod incident;
mod lab;
mod lanes;
mod links;
mod member;
mod panels;
mod panels_alerts;
mod panels_clients;
mod panels_journal;
mod panels_live;
mod panels_logs;
mod panels_pages;
mod panels_raft;
mod panels_users;
mod panels_wal;
mod panels_watch;
mod rules;
mod shell;
