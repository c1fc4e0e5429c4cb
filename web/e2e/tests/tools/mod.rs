//! The tools around the stage: the terminal, lanes, files, logs and experiments.

mod files;
mod journal;
mod lanes;
mod opened;
mod own_logs;
mod runbooks;
mod terminal;
mod upgrade;
mod what_if;
