//! The steps of a run: `truth` checks them against the engine, and `pace` plays them.

mod pace;
mod truth;
