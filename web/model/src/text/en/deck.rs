//! A demo: its editor, and the window with the notes.

use crate::words;
use engine::base::MachineId;

words! {
    /// Making and presenting a demo.
    pub struct DeckWords {
        make: "Make a demo";
        place(count: usize): "Your demo · slides: {count}";
        close: "Back to your run. To edit again, make a demo of the same run, or open the saved file.";
        new_title: "My demo";
        title: "Title of the demo";
        ticks: "Each ticked step is a slide. Click one to reword it. For a “what if” in class, click a member or press /.";
        steps(count: usize): "{count} steps";
        caption: "Caption";
        notes: "Notes";
        notes_hint: "Notes: what you’ll say";
        view: "View";
        member: "Member";
        same_view: "Use this view for all";
        play: "Play this step";
        present: "Present";
        edit: "Edit";
        share: "Share or save";
        link: "Copy a link";
        embed_playing: "Copy embed code that plays by itself";
        save: "Save as a lesson file";
        shared: "Link copied. It has the whole demo, with your notes and the steps that you left out.";
        has_files: "This run began with your own files, and a demo can’t hold those. Play it again in a new cluster.";
        too_long: "That’s more than a lesson can hold: 200 steps, 200,000 moments and 256 KB of text. Use a shorter run, or less text.";
        not_kept: "This browser doesn’t keep your edits. Save the demo as a lesson file before you leave.";
        no_notes: "This step has no notes.";
        right_answer: "The right answer";
        coming: "Next step";
        last: "This is the last step.";
        put(key: &str, revision: i64): "A put of {key} becomes revision {revision}.";
        elected(leader: MachineId): "{leader} wins the election.";
    }
}
