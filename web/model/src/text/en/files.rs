//! The files of an etcd, either the visitor's own or those of a member here.

use figures::words;

words! {
    /// The dialog that opens files and shows what they contain.
    pub struct FilesWords {
        title: "Open";
        lead: "A saved run, a lesson, the logs of your members, etcd’s data directory or a file from it, or a \
            snapshot from etcdctl snapshot save. Archives work too, and you can drop or paste files anywhere on this page. Nothing \
            leaves your browser.";
        choose: "Choose files…";
        folder: "Choose a folder…";
        sample: "Try a sample";
        begin: "Start a member from it";
        begin_hint: "You get a cluster with one member and these keys, in this browser. Look at every page and \
            record, read, write, compact, and go back in time.";
        restore: "Restore all members from:";
        restore_hint: "This wipes their disks and fills them from this snapshot. Everything written after the \
            snapshot is gone.";
        from_here: "Or look at a member’s disk:";
        take: "Download a disk:";
        take_hint: "A real etcd can start from it:";
        older: "For etcd 3.4, type:";
        save: "Save the report";
        reading: "Reading…";
        stop: "Stop";
        /// In front of the names of saved runs and lessons.
        open_text: "Open one:";
        unknown(n: usize): { 1 => "{n} other file was skipped", _ => "{n} other files were skipped" };
        refused(why: &str): "This can’t be opened: {why}";
        no_room: "there isn’t enough memory left for a member with these files. Reload the page and open them first.";
        damaged(why: &str): "The database can’t be read: {why}";

        revision: "revision";
        compacted: "compacted at";
        never: "never";
        keys: "keys";
        db_size: "database";
        db_size_hint: "The size that etcdctl endpoint status shows. The file may be longer, because etcd \
            reserves space ahead.";
        key: "key";
        begins: "prefix";
        in_use: "in use";
        consistent: "entries up to";
        consistent_hint: "The last entry of the log whose effect is in the database.";
        hash: "hash";
        hash_hint: "The hash that etcdctl endpoint hashkv shows at this revision.";
        version: "cluster version";
        compaction(rows: u64, size: &str): {
            1 => "A compaction would remove {rows} old row, {size} in all.",
            _ => "A compaction would remove {rows} old rows, {size} in all.",
        };
        defrag(size: &str): "A defragmentation would give {size} back to the file system.";
        after_both(size: &str): "After both, the file would have about {size}.";
        sum_agrees: "The hash at the end matches, so the snapshot is complete.";
        sum_differs: "The hash at the end doesn’t match, so the snapshot is damaged.";
        alarm(kind: &str, member: &str): "Alarm {kind} of member {member}.";
        prefixes: "Keys by prefix";
        no_prefix: "(no slash)";
        rows: "rows";
        rows_hint: "One for each write, until a compaction removes it.";
        size: "size";
        largest: "Largest values";
        value: "value";
        busiest: "Written most often";
        members: "Members";
        member: "member";
        name: "name";
        peers: "peer URLs";
        leases: "Leases";
        lease: "lease";
        ttl: "TTL";

        log: "Write-ahead log";
        log_of(member: &str, last: u64, commit: u64):
            "The log of member {member} ends at entry {last}. The member knows that entries up to {commit} are committed.";
        replayed(n: u64): "Committed entries that aren’t in the database yet: {n}. etcd applies them when it starts.";
        segment: "segment";
        written: "written";
        written_hint: "The rest of the file is reserved and filled with zeros.";
        records: "records";
        entries: "entries";
        damage: "damage";
        damage_at(offset: u64, why: &str): "at byte {offset}: {why}";
        starts: "etcd starts from these files.";
        repaired(dropped: u64, offset: u64): {
            1 => "etcd starts from these files. It cuts off the torn end of the log, {dropped} \
                byte from {offset} on.",
            _ => "etcd starts from these files. It cuts off the torn end of the log, {dropped} \
                bytes from {offset} on.",
        };
        refuses(why: &str): "etcd doesn’t start from these files. It says: {why}";
        refused_by_3_5(why: &str): "A later release wrote these files, so etcd 3.5 itself refuses them: {why}";
        part: "Only part of the log is here.";
        snapshots: "Snapshots";
        snapshot: "file";
        term: "term";
        index: "index";
        what_now: "What now?";
        writes: "writes";
        writes_hint: "A key’s version counts its writes, even after a compaction.";
        writers: "Latest writes in the log";
        user: "user";

        /// The visitor's own logs.
        more_findings(n: usize): { 1 => "{n} more finding", _ => "{n} more findings" };
        clocks: "Times are in UTC, by each machine’s own clock. If the clocks differ, lines of different members \
            may be in the wrong order.";
        lanes: "Each member’s role and term over time";
        zoom: "Time shown";
        around(seconds: u64): "±{seconds} s";
        whole: "all the time";
        mark: "warning or error";
        merged: "The lines of all members. Click one to see its rule";
        lines(first: usize, last: usize, all: usize): "lines {first}–{last} of {all}";
        earlier: "earlier lines";
        later_lines: "later lines";
        no_line: "No line matches.";
        no_rule: "There’s no rule for this line.";
        nothing: "There’s no saved run, no lesson, no log and no other file of etcd’s in here.";
        as_utf8: "If this is a text, save it as UTF-8 in a text editor, and open it again.";
        bad_bytes(names: &str): "Some bytes in {names} aren’t valid UTF-8, and are shown as �. The rest was read.";
        stray: "A line of etcd’s log has a time, a level and a message. This text begins with:";
        no_table: "the table of known messages couldn’t be loaded. Check your connection, and try again.";
        too_large: "it needs more than 1.5 GiB of memory. Open fewer members, or leave out their oldest files in member/wal.";
        learner: "the row says learner";
        runs_about: "Each cluster stays in this browser, with its branches, until you remove it. One with your own files or your programs’ messages stays only until you close this tab. Safari deletes everything here if you use it for seven days without a click on this site, so keep a link or a file of what matters.";
        remove_run: "Remove";
        remove_run_ask: "Remove this cluster and its branches? You can’t bring it back.";
        runbook: "This looks like a runbook. To run it, paste its text into the terminal.";
    }
}
