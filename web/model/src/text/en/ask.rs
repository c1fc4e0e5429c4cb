//! Why something hasn't happened yet, in English.

use figures::words;

words! {
    /// The questions that can be asked, and the possible reasons.
    pub struct AskWords {
        title: "Why not yet?";
        nothing: "Nothing is overdue. There’s a leader, every entry is committed and no read is waiting.";
        pending(n: usize): {
            1 => "{n} other thing is in progress",
            _ => "{n} other things are in progress",
        };
    }
}
