//! The frame of the page: header, messages, dialogs, panes.

use crate::state::ui::Theme;
use engine::{
    base::MachineId,
    sim::{MomentId, check::Property},
};
use figures::words;

words! {
    /// Header, messages, dialogs, panes.
    pub struct PageWords {
        name: "etcdscope";
        /// While there's no leader: runs the clock until there is one.
        to_now: "back to now";
        tagline: "an etcd cluster behind glass";
        skip: "Skip to the terminal";
        members(n: usize): { 1 => "{n} member", _ => "{n} members" };
        cluster: "Cluster";
        rehearse_setups: ["Rehearse an upgrade", "Rehearse one with kubeadm"];
        add_member: "Add a member";
        add_learner: "Add a learner";
        start_member(member: MachineId): "Start {member}";
        faults: "Faults";
        fault_partition: "Cut the network in two";
        fault_isolate: "Cut off the leader";
        fault_isolate_follower: "Cut off a follower";
        fault_one_way: "Cut a link in one direction";
        fault_crash_follower: "Crash a follower";
        fault_pause: "Freeze the leader";
        fault_crash: "Crash the leader";
        fault_slow: "Slow down a link";
        fault_fast: "Make all links fast again";
        fault_loss: "Make all links lossy";
        fault_no_loss: "Stop losing messages";
        fault_power_off: "Cut the power everywhere";
        fault_power_on: "Bring the power back";
        fault_restart: "Restart what’s down";
        fault_heal: "Reconnect the network";
        checks_hold(n: usize): { 1 => "{n} safety rule holds", _ => "{n} safety rules hold" };
        checks_title: "Checked at every moment";
        checks_about: "After every step of the cluster, each rule is checked against all members. If one is \
            broken, the clock stops and you see the proof here.";
        checks_proof(moment: MomentId): "why, at moment {moment}";
        /// The name of a checked property, and what it promises.
        property(Property): {
            ElectionSafety => ("election safety", "A term has at most one leader."),
            LeaderAppendOnly => (
                "leader append-only",
                "A leader only adds to its log. It never changes or drops an entry."
            ),
            LogMatching => ("log matching", "If two logs have an entry in common, they’re identical up to that entry."),
            LeaderCompleteness => (
                "leader completeness",
                "A leader has every entry that was committed in an earlier term."
            ),
            StateMachineSafety => (
                "state machine safety",
                "At each index, all members apply the same entry, with the same result."
            ),
            AcknowledgedMeansDurable => (
                "acknowledged means durable",
                "Once a client has its OK, every majority includes a disk that has the write."
            ),
            StaleRead => (
                "linearizable reads",
                "A linearizable read includes everything that any client had seen before the read started."
            ),
            CarriedOutOnce => (
                "carried out at most once",
                "A write becomes at most one entry, and an entry makes at most one revision."
            ),
            Watch => (
                "watches hear everything",
                "From its start revision on, a watch gets every change once and in order. All changes of a \
                 revision arrive together."
            ),
            Lease => (
                "leases keep their time",
                "By the leader’s clock, a lease doesn’t end early, and it ends soon after its time is up."
            ),
            LockedWork => (
                "work under a lock is kept",
                "A client that works under a lock never overwrites what another client wrote in the meantime."
            ),
            LeaderDisturbed => (
                "undisturbed leadership",
                "A healthy leader isn’t deposed by a member the cluster can do without."
            ),
            LeaderOfNobody => (
                "leadership of a quorum",
                "A leader hears from a quorum, or it steps down within two election timeouts."
            ),
        };
        share: "Share";
        copy_link: "Copy a link";
        shared_here: "Link copied. It only works on this computer, because it points to a file here. To share \
            it, use Share → Save as a file and send that file.";
        copied: "Copied to the clipboard.";
        copy_failed: "Your browser didn’t allow copying. Select the lines yourself, or save them as a file.";
        began: "n1 has started from these files. They stay in this browser, and the originals don’t change.";
        has_files: "This run began with files that can’t be part of a link or a saved run. To keep the result, \
            download n1’s disk: More → Open…";
        present: "Presentation mode";
        qr: "QR code";
        qr_about: "Scan this with a phone to open the page at this point. Every phone gets its own cluster.";
        qr_none: "This run is too long for a QR code. Open a lesson, or start again with fewer commands.";
        embed: "Copy embed code";
        untrue(wrong: &str): "This lesson says something that isn’t true: {wrong}";
        no_words: "Some texts didn’t load. Your network may be slow or down. Try again later.";
        /// `kind` is a file type.
        save_picture(kind: &str): "Save the picture as {kind}";
        by_hand: "Your browser doesn’t allow copying here. Copy this link yourself:";
        nearly_too_long: "This run will soon be too long to save. Save it as a file now and continue in a new cluster.";
        no_link: "This run is too long for a link. Save it as a file and send that.";
        kept: "Your previous cluster is still here.";
        kept_work: "Your work on this step was replaced, but it isn’t lost.";
        bring_back: "Bring it back";
        record_full: "The recording is full, so the clock has stopped. Go back to an earlier moment and act \
            there, or start a new cluster.";
        to_start: "To the start";
        begin_anew: "New cluster";
        live(endpoints: &str): "Live. Your programs can connect to {endpoints}.";
        live_behind: "You’re looking at the recording. The live cluster keeps running, and your commands go to it.";
        live_now: "Back to now";
        live_left: "This isn’t the live cluster. What you do here doesn’t reach your programs.";
        live_join: "Show the live cluster";
        live_leave: "Try things on a copy";
        live_leave_hint: "Makes a copy of the recording, so you can go back and change what happens.";
        live_full: "The recording has reached its limit and ends here. The cluster keeps serving your programs.";
        live_gone: "The live cluster no longer answers. Start its program again.";
        live_reset: "The live cluster has started a new run.";
        live_old_run: "The live cluster has started a new run. You’re looking at the recording of the old one.";
        live_new_run: "Show the new run";
        live_recorded: "This run was recorded with real programs.";
        live_requests(n: usize, count: &str): { 1 => "Show {n} request", _ => "Show {count} requests" };
        stop_opening: "Stop here";
        /// A run that the visitor pasted.
        the_run: "the run";
        /// Above the runs that can be restored.
        earlier: "Your earlier clusters";
        earlier_run(actions: usize, when: &str): {
            1 => "{when}, {actions} command",
            _ => "{when}, {actions} commands",
        };
        /// In place of the date, which an earlier release hasn't stored.
        undated: "An earlier visit";
        earlier_work(lesson: &str, step: usize, run: &str): "Step {step} of “{lesson}” · {run}";
        earlier_answer(lesson: &str, step: usize, run: &str): "Step {step} of “{lesson}”, solved · {run}";
        save: "Save as a file";
        open: "Open…";
        more: "More";
        menus: "Menu";
        themes: "Light or dark";
        theme(Theme): { System => "As the system", Light => "Light", Dark => "Dark" };
        help: "Keys and help";
        signs: "What the symbols mean";
        disks: "Disks and power…";
        close: "Close";
        dismiss: "Dismiss";
        tools: "Tools";
        for_operators: "For operators";
        /// Links are more often damaged on their way than wrong from the start.
        link_torn(error: &str):
            "Part of this link is missing. Copy the whole link again. Your cluster hasn’t changed. The error: {error}";
        link_cut: "The end of this link is missing. Copy the whole link again.";
        link_capitals: "This link was changed to capital letters, so it doesn’t work any more. Copy the original.";
        link_no_lesson: "This address doesn’t contain the lesson. Open the lesson’s file, or the link that its author made with Share.";
        link_unknown_lesson: "This link names a lesson that doesn’t exist. Copy the whole link again, or choose a lesson.";
        link_garbled: "This link names a step or an example that doesn’t exist. Copy the whole link again.";
        link_bad_lesson(error: &str): "The lesson in this link can’t be opened, so ask its author for a new link. The mistake: {error}";
        work_is_back: "You’ve worked on this task before, so your work is back.";
        link_unknown: "This link doesn’t lead anywhere, because the part after # isn’t known.";
        /// A run that was recorded with an earlier version has a different result now.
        drifted(name: &str): "Opened {name}. It was recorded with an earlier version, so some things happen \
            differently now.";
        corrected_program: "Its election or lock program has been corrected, and now tries again after a fault.";
        other_leader(then: &str, now: &str): "Leader then: {then}. Leader now: {now}.";
        other_members(then: u64, now: u64): {
            1 => "There was {then} member. Now there are {now}.",
            _ => "There were {then} members. Now there are {now}.",
        };
        other_data: "Some keys or values are different.";
        left_out(commands: &str): "These commands don’t work any more and were left out: {commands}.";
        nobody: "none";
        loaded(name: &str): "Opened {name}.";
        opening(name: &str, done: u32, all: u32): "Opening {name}: moment {done} of {all}…";
        the_link: "the link";
        panic_title: "Something broke, and it’s our fault";
        panic_lead: "The page stopped at this error. Nothing was sent anywhere.";
        panic_scenario:
            "This text restores what you were doing. Keep it, or add it to a bug report:";
        panic_copy: "Copy";
        panic_reload: "Reload";
        /// After `shared`, while two runs are side by side.
        shared_alone: "It opens without the run beside yours. Use compare again there.";
        shared_secrets: "This link has everything that your programs sent, including any passwords and tokens.";
        saved_secrets: "This file has what your programs sent, including any passwords and tokens.";
        shared_section: "Link copied. It opens this section, without your work.";
        secrets_not_kept: "This run has what your programs sent, so the browser doesn’t keep it. To keep it yourself, save it as a file.";
        stand_ins(logins: &str): "Passwords aren’t stored or shared, so this run has stand-ins. Log in with {logins}.";
        not_kept: "Your browser has no room left for this run, so you’d lose it with this tab. Save it as a file, or remove earlier clusters.";
        no_storage: "Your browser doesn’t let this page store anything, so you’d lose this run with this tab. Save it as a file.";
        outdated(then: &str): "There’s a new version of this page, and some parts won’t load until you reload. {then}";
        /// If all runs are stored, and if one isn't.
        after_reload: ["You can bring your cluster back afterwards.", "Your browser doesn’t keep all your work, so save it first."];
        all_runs: "All earlier clusters…";
        the_last_run: "your cluster";
        load_failed(name: &str, error: &str): "Couldn’t open {name}, and your cluster hasn’t changed. The error: {error}";
        shared: "Link copied. It contains the whole run, with its branches. Nothing leaves your browser.";
        too_long: "This run is too long to save, so you’d lose it with this tab. You can still download a member’s disk: More → Open…";
        terminal: "Terminal";
        pane_height: "Height of the terminal";
    }
}
