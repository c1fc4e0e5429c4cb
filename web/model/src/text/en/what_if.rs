//! The Odds and History panels, the comparison of two runs, and breakpoints.

use figures::{text::Span, words};

words! {
    /// What else could have happened.
    pub struct WhatIfWords {
        no_study: "no odds yet: pick a question";
        idea: "The same start can end differently. Each question replays your cluster many times, with other timers and latencies.";
        running(percent: u64): "trying other seeds: {percent}%";
        share(percent: u64): "{percent}% of the runs end that way";
        median(time: Span): "half of the runs take at most {time}";
        never: "it didn’t happen in any run";
        decided(at: Span, before: u64, after: u64): "at {at}, the odds jump from {before}% to {after}%";
        certain(percent: u64): "the odds stay at {percent}% the whole time";
        failures(failed: usize, runs: u64): "{failed} of {runs} random runs broke a rule";
        outcome: "Or name an outcome, such as “leader n2” or “key pet = cat”";
        ask_decided: "When was it decided?";
        ask_odds: "How likely is it in 10 s?";
        more: "Ask a question";
        examples: ["How long is there no leader after a crash?", "How long does a put take?", "What if one setting were different?", "What’s the smallest failure without a rule?"];
        cancel: "Cancel";
        that_way: "that way";
        other_way: "another way";
        between(from: &str, to: &str): "{from} to {to}";
        not_in_time: "not in time";
        bars_open: "Each bar counts runs with other timers and latencies. Click it to open one of them as a branch.";
        smallest(members: u64, actions: usize, time: Span): "The smallest one takes {time} in a cluster of {members}. Actions needed: {actions}.";
        open_smallest: "Open it, or copy this link";
        curve: "The odds from each moment on";
        columns: ["moment", "time", "odds"];
        stretched: "stretched near the jump";
        your_command: "It was this command:";
        show_jump: "Compare with the other ending";
        end_comparison: "End the comparison";
        alike(until: Span): "No difference up to {until}. Anything later may still happen in both runs.";
        first_difference(at: Span): "First difference, at {at}";
        only_in: ["It only happens in your run.", "It only happens in the other run."];
        no_operations: "This tool shows whether one order explains everything that clients saw. It needs a cluster that began empty, and some requests:";
        key: "Key";
        linearizable: "Linearizable";
        not_linearizable: "Not linearizable";
        too_many: "Too many operations overlap to tell";
        in_order: "A bar runs from a request to its answer, and a dashed one got no answer. If each operation happens at its dot, every answer is right.";
        no_order: "No order explains these answers, and none of the operations can be left out. A serializable read is allowed to do this.";
        earlier(count: usize): "Earlier operations: {count}";
        left_out: "The comparisons and reads inside a transaction aren’t checked.";
        stop_again: "stop here next time";
        stop_at_line: "stop at such a line";
    }
}
