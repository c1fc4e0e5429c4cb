//! The house rules, checked on the syntax of the sources: which folder imports which, how large a function, a file and a
//! folder may be, that every file has a description, that no table of decisions has a catch-all arm, that nothing uses the engine's
//! old paths, and that every file of tests is declared.

mod api;
mod catch_alls;
mod docs;
mod forwarders;
mod imports;
mod lengths;
mod programs;
mod sizes;
mod source;
