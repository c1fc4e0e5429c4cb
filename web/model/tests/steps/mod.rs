//! The steps of a run: `truth` checks them against the engine, `pace` plays them, and `turns` looks
//! at their deciding moments.

mod pace;
mod truth;
mod turns;
