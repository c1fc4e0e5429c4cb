//! The steps of a run: `truth` checks them against the engine, `pace` plays them, `turns` looks
//! at their deciding moments, and `elections` at members that campaign at the same time.

mod elections;
mod pace;
mod truth;
mod turns;
