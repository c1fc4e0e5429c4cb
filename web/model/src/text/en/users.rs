//! The Users panel, in English.

use figures::words;

words! {
    /// The Users panel.
    pub struct UsersWords {
        empty: "There are no users yet. These commands give alice the keys under /app/ and turn authentication on:";
        not_enforced: "Permissions don’t count until authentication is on. Here are all the steps:";
        title: "Access to keys";
        keys: "keys";
        roles: "roles";
        read_write: "read, write";
        read: "read";
        write: "write";
        denied: "no";
        hidden(users: usize, ranges: usize): "Users not shown: {users}. Ranges not shown: {ranges}.";
        legend: "Bold rows are what roles grant, and the others are stored keys. A request for a range is refused unless \
            the user may access all of it. To send a request as a user, add --user=NAME:PASSWORD.";
        window(from: usize, to: usize, total: usize): "keys {from}–{to} of {total}";
        auth_off: "authentication is off, so any client may do anything";
        auth_on: "authentication is on, so only users with a role can use keys";
    }
}
