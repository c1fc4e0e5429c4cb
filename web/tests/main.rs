//! The page's tests that need no browser. They're one program, which links only once and runs its tests in parallel.

// used by the tests of several panels
mod render;

mod chinese;
mod claims;
mod closeups;
mod incident;
mod lab;
mod lanes;
mod links;

mod panels;
mod promises;
mod requests;
mod rows;
mod rules;
mod shell;
mod state;
