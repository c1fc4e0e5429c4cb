//! *Learn*, and the words around an example. The topics' own words are in `static/lessons/en/course.md`.

use figures::words;

words! {
    /// The place to learn, and its examples.
    pub struct LearnWords {
        name: "Learn";
        play: "Play";
        motto: "Learn how etcd works.";
        about: "Every picture is a running cluster. You can stop it, and break it.";
        search: "Ask anything, or paste an error";
        start_here(minutes: u64): "Start here · {minutes} minutes";
        up_next(minutes: u64): "Up next · {minutes} minutes";
        stopped_at(step: usize, all: usize): "You stopped at step {step} of {all}";
        start: "Start";
        go_on: "Continue";
        all_read: "You’ve read every lesson.";
        first_lesson: "Start the first lesson";
        continue_lesson: "Continue your lesson";
        two_minutes: "etcd in two minutes";
        all_topics: "All topics";
        all_challenges: "All challenges";
        glossary: "Glossary";
        messages: "Error messages";
        teachers: "For teachers";
        main_lesson(minutes: u64): "The main lesson · {minutes} minutes";
        example: "Example";
        watch: "Watch it";
        examples: "Examples";
        examples_about: "Watch for a minute, then take over.";
        challenges: "Challenges";
        challenges_about: "Make it happen yourself.";
        more_lessons: "More lessons";
        more_lessons_about: "Go deeper.";
        more(count: usize): "{count} more";
        minutes(minutes: u64): "{minutes} min";
        at_step(step: usize): "step {step}";
        read: "read";
        challenges_lead: "Each is one question. You need no lesson first.";
        glossary_lead: "etcd’s words, each with a cluster that shows it.";
        messages_lead: "What an error means, and what to check first.";
        open_files: "Open your own logs or data directory…";
        teachers_lead: "Present our lecture, or turn a run of your own into slides.";
        lecture: "Give the lecture";
        lecture_about: "Ninety minutes of live slides, with questions for the class.";
        lecture_notes: "Notes for the lecture";
        lecture_notes_about: "Every slide with what to say, for printing.";
        demo_about: "Each of your commands becomes a slide for a class.";
        handbook: "The teachers’ handbook";
        handbook_about: "Homework, slides, and how to write a lesson.";
        on_paper: "All lessons for printing";
        on_paper_about: "With pictures and answers.";
        forget: "Forget my progress and answers";
        forgotten: "Your progress and answers are forgotten. You can undo that until you close this tab.";
        undo_forget: "Bring them back";
        close_example: "Close the example";
        next_example(name: &str): "Next: {name}";
        watch_again: "Watch it again";
        command: "Command";
        prepare: "Put it at the prompt";
        moves(moves: usize): { 1 => "{moves} move", _ => "{moves} moves" };
        /// The words in the topics' signs.
        sign_majority: "a majority ✓";
        sign_read_index: "read index?";
        sign_wait: "wait for 16";
        sign_database: "Database";
        sign_new: "new";
        sign_runs: "runs";
        route: "Inside a member";
        route_door: "Then: Inside a member";
        route_lead: "Seven lessons that follow the first one. They open one member, and take its parts in turn: the ways of a put and a get, the key index, the database, the WAL, the watchers and Raft’s loop.";
    }
}
