//! The verdicts on what the clients saw.

use figures::words;

words! {
    /// The History panel.
    pub struct HistoryWords {
        ordered: "one order explains all that the clients saw: it’s linearizable";
        partly_ordered(ordered: usize, all: usize): "{ordered} of {all} keys are linearizable, and the others are too much to check here";
        no_order(key: &str): "not linearizable: no order explains what the clients saw of {key}";
        no_keys: "no client has used a key yet";
        from_files: "there’s no verdict, because this cluster began with your files";
    }
}
