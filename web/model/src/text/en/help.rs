//! The help.

use figures::words;

words! {
    /// The help.
    pub struct HelpWords {
        offline: "Download the whole page as one file that works offline";
        /// For visitors who report a bug.
        version(version: &str): "This is etcdscope {version}. Please mention the version if you report a bug.";
        keys_title: "Keys";
        keys: [
            ("Space", "play or pause"),
            ("←", "one step back"),
            ("→", "one step forward"),
            ("Shift+← →", "one moment back or forward"),
            ("PgUp PgDn", "back and on: an example’s steps, a question’s result, the slides"),
            ("Shift+N", "in presentation mode: open the notes in a second window"),
            ("Home", "on a slide or in a challenge: start this step again"),
            ("/", "go to the prompt. So does any lowercase letter"),
            ("Shift+T", "open or close the terminal"),
            ("Shift+L", "the lanes, or back to the ring"),
            ("Shift+I", "open your member, or go back to the cluster"),
            ("Shift+S", "the rows, or back to the ring"),
            ("1–9", "open n1 to n9"),
            ("?", "this help"),
            ("Esc", "close what you opened last, or go up a level"),
            ("← → + −", "in the lanes: go from message to message, zoom"),
        ];
        lead: "Click a member for its menu, double-click to look inside, or drag it away. Draw a line across the \
            ring to cut the network. Click a message or a link to see what you can do with it. Every action is also a \
            command, and you’ll see it in the terminal.";
        which_title: "Which etcd this is";
        which: [
            "It’s etcd, rebuilt in Rust to run in a browser tab: 3.5.16, 3.5.36, 3.6.17 or 3.7.4. The page starts with \
             3.7.4, and typing cluster keeps the open release unless you add --version. A release knows only its own \
             flags. The Journal’s plain text has the format of 3.6’s --log-format=console.",
            "Raft decides and logs like etcd-io/raft 3.7 in its own test transcripts. The Raft library in 3.5 \
             counts a member’s own vote and entries at once, before they’re on its disk. So it logs its own \
             vote first and no tally of one.",
        ];
        simple_title: "What’s simpler here than in production";
        simple: [
            "Your terminal is on your own machine. There, etcdctl uses all members, as if ETCDCTL_ENDPOINTS \
             listed them, and 127.0.0.1:2379 is forwarded to n1. To type on the machine of n2, where both mean \
             n2, start with its name: n2: etcdctl defrag",
            "A member takes a snapshot every 10 000 entries, like 3.6. In 3.5.16 it’s every 100 000 (cluster 3 \
             --snapshot-count=100000).",
            "Nothing is encrypted. A certificate is only valid or not, and the cert command changes that.",
            "The network is like one between three distant cities (14–22 ms one way). An fsync takes 6–10 ms, \
             and computing takes no time. In etcd, a watcher that’s catching up delays writes.",
            "Members are named after their machines: n1, n2, … etcdctl needs their IDs. Open a member, and the \
             menu of members above the headline lists them.",
            "A process that starts waits for its whole election timeout. etcd shortens the first one once it \
             has found its peers (--initial-election-tick-advance).",
            "A segment of the write-ahead log is 64 KB instead of 64 MB, so you can see one fill up (for the \
             original size: cluster 3 --segment-size-bytes=64000000). Old segments are deleted with the next \
             snapshot, not every 30 s.",
            "Reads and applies continue while a batch is being written to the database. In etcd they wait, so a \
             slow disk slows down reads too.",
            "Cuts, loss and reordering affect single packets. With TCP, a link that’s cut one way soon fails \
             both ways. Lost data is sent again, or the connection ends. Within a connection, nothing arrives \
             out of order.",
            "A snapshot has its own connection, which carries 1 MB a second, so you can see it on its way.",
            "A crash closes the member’s connections at once, as kill -9 does, and its disk loses what wasn’t \
             synced, as in a power cut. A machine without power would be silent, which takes longer to notice. \
             To see that, use pause.",
        ];
        licenses: "Save the licences of this page and its libraries";
    }
}
