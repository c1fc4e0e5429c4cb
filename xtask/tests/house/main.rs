//! The house rules, checked on the syntax of the sources: which folder imports which, how long a file and a function may be, that
//! every file has a description, that no table of decisions has a catch-all arm, and that every file of tests is declared.

mod catch_alls;
mod docs;
mod imports;
mod lengths;
mod programs;
mod source;
