//! The words around a lesson. The lesson itself is in its own file, one per language.

use engine::base::MachineId;
use figures::words;

words! {
    /// The frame of a step, and the results of the search.
    pub struct LessonWords {
        loading: "Loading the lessons…";
        lost: "The lessons didn’t load. Your network may be slow or down.";
        again: "Try again";
        place(step: usize, all: usize): "{step} of {all}";
        minutes(minutes: u64): { 1 => "{minutes} minute", _ => "{minutes} minutes" };
        present: "Present";
        /// Below and above an article's figure.
        play: "Play";
        pause: "Pause";
        steps_of_run: "The steps of this run";
        reset: "Reset";
        to_play: "Play with it";
        figure_link: "Copy its link";
        figure_link_hint: "A link to this figure, with what you did in it.";
        own_command: "Type a command";
        /// On the text that would give a question's answer away.
        veiled: "Guess first, or show the answer";
        show_answer: "Show the answer";
        own_cluster: "Try it in a cluster of your own";
        back: "Back";
        next: "Next";
        finish: "Finish";
        leave: "Leave the lesson";
        to_step: "Start this step again";
        step(number: usize, title: &str): "{number}: {title}";
        /// In a presentation and in a frame, on the button that shows the step’s paragraphs.
        text: "Text";
        see: "See what happens";
        skip: "Skip";
        /// In an exercise, before the reader does anything.
        stopped: "The clock is stopped. It starts when you act.";
        held(leader: MachineId): "{leader} still thinks it leads. The clock waits for your next move, or for Play.";
        next_lesson: "Next lesson";
        learned: "What you’ve learned";
        time_axis: "What happened when";
        runs(version: &str): "This lesson runs etcd {version}.";
        log_of(member: &str): "{member} logs";
        /// Next to the answer that the reader chose.
        guess: "your guess";
        so: "what happened";
        /// For screen readers.
        result(answer: &str): "What happened: {answer}";
        goal: "Make it happen";
        done(reached: usize, all: usize): "{reached} of {all}";
        /// On a task that can't be solved in this run any more.
        write_lost(key: &str, value: &str): "The write {key} = {value} is lost for good. Undo your moves, or start again.";
        out_of_reach: "The crossed part can’t come true in this run any more. Undo your moves, or start again.";
        hint: "Hint";
        solution: "Show me";
        /// On a task that was done with “Show me”, also in the link to it.
        was_shown: "Solved with “Show me”";
        run: "Run this";
        /// The title of the box for operators, and its parts.
        real_life: "When this goes wrong in real life";
        symptom: "You see";
        first_command: "Start with";
        fix: "Fix";
        read_on: "etcd’s documentation";
        /// For steps that aren't questions: a message, a term.
        done_here: "Done";
        lesson: "Lesson";
        found(n: usize): { 1 => "{n} answer", _ => "{n} answers" };
        elsewhere: "Not what you were looking for? Look in";
        documentation: "etcd’s documentation";
        on_paper: "Print version";
        show_term: "Show me in a cluster";
        close_term: "Close this explanation";
        /// A link to what the reader did.
        answer: "Copy my answer";
        answer_hint: "A link to this run. It shows what you did, and that you reached the goal.";
        unknown: "I don’t know this one. Try the end of the message, which usually has the cause.";
        no_answer: "I don’t know. Try other words, or name the part of etcd that you mean.";
        as_log: "Read it as a log";
        causes: "Likely causes";
        to_lesson: "Open the lesson";
        next_challenge: "Next challenge";
        solved: "solved";
        won(moves: usize): { 1 => "Solved, in {moves} move.", _ => "Solved, in {moves} moves." };
        par(moves: usize): "Our solution takes {moves}.";
        best(moves: usize): "Your best is {moves}.";
        replay: "Watch it again";
        to_lesson_of_task: "The lesson behind it";
        earlier_task: "This run began in an earlier version of the task. Start the step again for today’s.";
    }
}
