//! The terminal. The output of etcdctl is the same in every language.

use engine::{base::MachineId, sim::MomentId};
use figures::words;

words! {
    /// The terminal.
    pub struct TerminalWords {
        name: "Terminal";
        card: "Your client";
        all: "Terminals";
        /// The name of a second, third or fourth terminal.
        numbered(number: u32): "Terminal {number}";
        open: "Open another terminal";
        close: "Close this terminal and end what’s running in it";
        beside: "Here’s another terminal. A command that keeps running in one doesn’t block the others.";
        log: "Commands and answers";
        input: "Command";
        placeholder: "etcdctl command, or help";
        /// In a slide's line, until there's a command.
        on_slide: "Type a command, or point here.";
        run: "Run";
        candidates: "Completions";
        welcome:
            "etcd stores keys and values on several machines, so you don’t lose them when a machine fails. \
             This is where you talk to the cluster. Type a command, or try one of these:";
        /// Next to a command that a click stands for.
        echo: "(run for you)";
        seek(moment: MomentId): "go to moment {moment}";
        /// Next to a request. It leads to the request's steps.
        path: "See it inside";
        path_hint: "Follow it step by step";
        /// Next to a request that failed.
        became: "What became of it?";
        /// What dim lines and struck-through lines mean.
        later: "after the moment you’re looking at";
        /// Above a command that is shown after a newer one.
        answered_late: "Sent earlier, and answered since:";
        dropped: "This didn’t happen, because you went back and did something else.";
        waiting(member: MachineId): "waiting for {member}";
        waiting_paused(member: MachineId): "waiting for {member}, but the clock is paused";
        /// Below a load: how many requests were sent, and how many there will be.
        loading(sent: u64, all: u64): "{sent} of {all} requests sent";
        /// Below a command that doesn't end by itself, such as a watch.
        keeps_running: "still running; you can type other commands";
        /// Below a lock or an election: once it's won, and while the client is waiting for it.
        kubernetes_lessons: ["How does Kubernetes use etcd? kubectl apply and conflicts", "etcd is down. What still works?"];
        has_turn: "has it until you end this; you can type other commands";
        waits_for_turn: "waiting for its turn";
        /// Below a transaction that waits for the lines of one of its parts.
        reads_compares: "Type comparisons such as value(\"a\") = \"1\", then an empty line.";
        reads_success: "Type the requests to run if all comparisons hold, then an empty line.";
        reads_failure: "Type the requests to run otherwise. An empty line sends the transaction.";
        /// Below etcdctl's prompt for a password, and the name of the field meanwhile.
        reads_password: "Type the password, then press Enter.";
        password: "Password";
        /// Below answers that need more room than the card has.
        see_all: "See it all in the terminal";
        /// In front of the commands that were typed after this one.
        then: "next:";
        end: "end it";
        connecting: "waiting for a connection";
        connecting_paused: "waiting for a connection, but the clock is paused";
        /// When the client times out, in virtual time.
        gives_up(left: &str): "gives up in {left}";
        /// When the client times out, in virtual and in real time.
        gives_up_at(left: &str, room: &str): "gives up in {left} ({room} at this speed)";
        whole_room: "Give the terminal the whole page";
        less_room: "Put the terminal back below the picture";
        to_the_answer: "run to the answer";
        stale(member: MachineId, revision: i64, newest: i64): "{member} answered from its own store, at revision {revision}. The newest revision is {newest}.";
        cancel: "cancel";
        /// Unfolds the lines that etcdctl's client logs for every failed attempt.
        client_log: "the client’s log";
        /// Unfolds the usage that follows an error.
        usage: "how to use this command";
        /// Unfolds the options that every command has.
        flags: "options that every command has";
        /// Unfold etcdctl's own help, and what it prints after the first line of an error.
        manual: "etcdctl’s own manual";
        rest: "the rest of the error";
        /// Opens the lesson or the entry that answers a question.
        show_me: "show me";
        no_answer: "I don’t know. Try other words, or type help for the list of commands.";
        did_you_mean: "Did you mean";
        ignored(words: &str): "“{words}” was ignored. Put a value with spaces in quotes.";
        curly_quotes: "Curly quotes are part of the value. Use straight ones: \"…\"";
        no_key: "No key was found.";
        no_alarm: "There are no alarms.";
        see_jobs: "It’s running in the background. Type jobs to see how it’s doing.";
        /// The list of real programs' requests.
        programs: "Your programs";
        requests(n: usize, count: &str): { 1 => "{n} request", _ => "{count} requests" };
        no_requests: "Connect a program, and its requests appear here.";
        request_path: "path";
        /// The outcome of a request.
        unsent: "not sent yet";
        unanswered: "waiting";
        canceled: "cancelled";
        keys(n: i64): { 1 => "{n} key", _ => "{n} keys" };
        watching(n: usize): { 1 => "{n} event so far", _ => "{n} events so far" };
        watched(n: usize): { 1 => "{n} event · ended", _ => "{n} events · ended" };
        /// These unfold a flood, and turn its pages.
        more_requests(count: &str): "{count} more";
        failed_requests(count: &str): "{count} failed";
        earlier_requests: "Earlier requests";
        later_requests: "Later requests";
        earlier_events: "earlier events";
    }
}
