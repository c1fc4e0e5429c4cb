//! `etcdscope-cluster`: the engine at the speed of real time, with etcd's API on loopback, and the
//! page that follows it.
//!
//! One thread runs the world ([`live`]), and another one the sockets ([`net`]). Every message of a
//! real program becomes an action with a time, so the page can repeat the run, and its recording is
//! an ordinary saved run.
//!
//! # How a real program's request travels
//!
//! 1. `cluster/src/net/grpc.rs` takes the message as bytes, and `etcd/server/api/grpc.rs` in the
//!    engine decodes it.
//! 2. `cluster/src/live/calls.rs` makes it an action at the present time. A simulated client relays
//!    it without any retry (`etcd/clientv3/relay.rs`), and what arrives at that client goes back to
//!    the program. If the program stops reading, another action holds the stream back
//!    (`cluster/src/live/streams.rs`).
//! 3. The page asks for the new actions (`web/src/app/live.rs`), and repeats them on its own
//!    timeline (`sim/timeline/feed.rs`). The engine is deterministic, so the page sees the same
//!    moments.
//! 4. `web/model/src/present/requests/` reads the requests and their outcomes from that timeline.
//!
//! `cluster/src/net/services/` has the services Lock, Election and Health.

mod live;
mod net;
mod options;

use options::Options;
use std::process::ExitCode;

fn main() -> ExitCode {
    let options = Options::read(std::env::args_os()).unwrap_or_else(|error| error.exit());
    let Err(error) = serve(options) else { return ExitCode::SUCCESS };
    eprintln!("error: {error}");
    ExitCode::FAILURE
}

fn serve(options: Options) -> Result<(), String> {
    // the engine's messages can't move between threads
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        // it only looks up processes, one at a time
        .max_blocking_threads(1)
        .build_local(Default::default());
    let runtime = runtime.map_err(|error| format!("the program can't start: {error}"))?;
    let cluster = live::start(options.scenario.clone(), options.record)?;
    runtime.block_on(net::serve(cluster, &options))
}
