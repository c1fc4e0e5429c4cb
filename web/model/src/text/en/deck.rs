//! A demo: its editor, and the window with the notes.

use engine::base::MachineId;
use figures::words;

words! {
    /// Making and presenting a demo.
    pub struct DeckWords {
        make: "Make a demo";
        place(count: usize): "Your demo · slides: {count}";
        close: "Back to your run";
        new_title: "My demo";
        title: "Title of the demo";
        ticks: "Each checked step is a slide. Click one to reword it, and Enter goes on to the next. After the last, a command, a fault or a wait such as “run 5s” adds one. In class, click a member for a “what if”. Esc leads back here. Share has the link, the PDF and the GIF.";
        empty: "This demo is empty. Click its title to rename it. Run a command or choose a fault, and it becomes the first slide.";
        attach: "To attach a key to the lease, type a put with --lease= and press Tab for the ID. Then “run 5s” shows the lease running down.";
        renew: "“run 5s” shows the lease running down. To renew it, type “lease keep-alive --once” and a space, and press Tab for the ID.";
        steps(count: usize): { 1 => "{count} step", _ => "{count} steps" };
        caption: "Caption";
        notes: "Notes";
        notes_hint: "Notes: what you’ll say (Shift+Enter for a new line)";
        view: "View";
        member: "Member";
        same_view: "Use this view for all";
        play: "Play this step";
        present: "Present";
        edit: "Edit";
        edit_demo: "Edit the demo";
        embed_playing: "Copy embed code that plays by itself";
        save: "Save as a lesson file";
        shared: "Link copied. It has the whole demo, with your notes and the steps that you left out.";
        has_files: "This run began with your own files, and a demo can’t hold those. Play it again in a new cluster.";
        too_long: "That’s more than a lesson can hold: 200 steps, 200,000 moments and 256 KB of text. Use a shorter run, or less text.";
        not_kept: "This browser doesn’t keep your edits. Save the demo as a lesson file before you leave.";
        kept(title: &str): "Your edited demo “{title}” is still here.";
        kept_version: "You have another version of this demo, with other edits.";
        earlier(title: &str): "Demo “{title}”";
        remove_ask: "Remove this version of the demo, with its edits? You can’t bring it back.";
        caption_too_long(most: usize): "A slide has room for {most} characters. Shorten this text, or move some of it to the notes.";
        cut(line: usize): "This demo is cut off at line {line}, so slides may be missing. Get the whole file again. If you shortened it yourself, add “demo step: end” as its last line.";
        guessed(line: usize, command: &str): "Line {line} has curly quotes or long dashes, and was read as: {command}. If that’s wrong, correct the line in a text editor.";
        not_editable(line: usize): "This demo plays, but you can’t edit it here, because line {line} isn’t part of a plain slide. Use a text editor, or undo that change.";
        no_notes: "This step has no notes.";
        right_answer: "The right answer";
        coming: "Next step";
        last: "This is the last step.";
        put(key: &str, revision: i64): "A put of {key} becomes revision {revision}.";
        elected(leader: MachineId): "{leader} wins the election.";
        expires: "A lease expires.";
        time_passes(span: &str): "The cluster runs for {span} s.";
        lease: "the lease";
        next_lease: "the next lease to expire";
        lease_left(span: &str, lease: &str, left: &str): "After {span} s, {lease} has {left} s left.";
        lease_ran_out(span: &str, lease: &str): "After {span} s, {lease} has no time left.";
    }
}
