//! The page's tests that need no browser. They're one program, which links only once and runs its tests in parallel.

// used by the tests of several panels
mod render;

mod chinese;
mod claims;
mod claims_oracle;
mod closeups;
mod closeups_answers;
mod closeups_raft;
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
mod panels_users;
mod rules;
mod shell;
