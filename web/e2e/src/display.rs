//! An X server without a screen, for browsers that have no headless mode.

use std::{
    io::{BufRead, BufReader},
    process::{Child, Command, Stdio},
};

/// A running Xvfb. Dropping it ends the process.
pub struct Display {
    server: Child,
    /// The display's name for the DISPLAY variable.
    pub name: String,
}

impl Display {
    /// Starts an Xvfb with the first free display number.
    pub fn start() -> Display {
        let mut server = Command::new("Xvfb")
            .args(["-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "2000x1200x24"])
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .unwrap_or_else(|e| panic!("Xvfb: {e}; `cargo xtask setup` installs it"));
        let mut number = String::new();
        let said =
            BufReader::new(server.stdout.take().expect("stdout is a pipe")).read_line(&mut number);
        let display = Display { server, name: format!(":{}", number.trim()) };
        assert!(said.is_ok_and(|length| length > 1), "Xvfb ended and named no display");
        display
    }
}

impl Drop for Display {
    /// Asks the server to end. If it were killed, its lock and its socket would stay behind.
    fn drop(&mut self) {
        let asked = Command::new("sh").args(["-c", &format!("kill {}", self.server.id())]).status();
        if !asked.is_ok_and(|status| status.success()) {
            let _ = self.server.kill();
        }
        let _ = self.server.wait();
    }
}
