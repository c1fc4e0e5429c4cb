//! A WebDriver process on a port of its own.

use crate::{display::Display, engine::Engine, scratch::Scratch};
use std::{
    io::{BufRead, BufReader, Read, Write},
    net::{TcpListener, TcpStream},
    process::{Child, Command, Stdio},
    thread,
    time::{Duration, Instant},
};

/// A running driver. Dropping it ends the process.
pub struct Driver {
    process: Child,
    port: u16,
    /// The driver's address.
    pub url: String,
    /// The display of a browser that has no headless mode. It ends after the driver.
    _display: Option<Display>,
    /// Holds the browser's profile, because the driver is killed before it can delete that.
    _scratch: Scratch,
}

/// The number of attempts to start a driver.
const TRIES: usize = 5;

impl Driver {
    /// Starts the driver of an engine. The driver takes a free IPv4 port, and exits if another process has the same port on IPv6.
    /// In that case it's started again.
    pub fn start(engine: Engine) -> Driver {
        let tries = (0..TRIES).map(|_| Driver::try_start(engine));
        let mut last = String::new();
        for started in tries {
            match started {
                Ok(driver) => return driver,
                Err(why) => last = why,
            }
        }
        panic!("{last}, {TRIES} times")
    }

    fn try_start(engine: Engine) -> Result<Driver, String> {
        let program = engine.driver();
        let mut command = Command::new(&program);
        let scratch = Scratch::create();
        command.env("TMPDIR", &*scratch);
        let display = (engine == Engine::WebKit).then(Display::start);
        if let Some(display) = &display {
            command.env("DISPLAY", &display.name).env("GDK_BACKEND", "x11");
        }
        // the other drivers choose a port and print it
        let given = if engine == Engine::WebKit { free_port() } else { 0 };
        command.arg(format!("--port={given}"));
        if engine == Engine::Firefox {
            command.arg("--websocket-port=0");
        }
        let mut process = command
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .unwrap_or_else(|e| {
                panic!("{program:?}: {e}; `cargo xtask test` installs what is missing and finds it")
            });
        let mut output = BufReader::new(process.stdout.take().expect("stdout is a pipe"));
        let port = match given {
            0 => port(&mut output),
            given => answers(given, &mut process).then_some(given),
        };
        // keeps reading the output, because the driver would block on a full pipe
        thread::spawn(move || std::io::copy(&mut output, &mut std::io::sink()));
        let Some(port) = port else {
            let _ = process.kill();
            let status = process.wait();
            return Err(format!("{program:?} named no port and ended with {status:?}"));
        };
        let url = format!("http://127.0.0.1:{port}");
        Ok(Driver { process, port, url, _display: display, _scratch: scratch })
    }

    /// Sends a command without a runtime, so it also works while a test ends or panics. Returns
    /// false if it has failed.
    pub fn send(&self, method: &str, path: &str, body: &str) -> bool {
        let request = format!(
            "{method} {path} HTTP/1.1\r\nHost: 127.0.0.1:{}\r\nConnection: close\r\n\
             Content-Length: {}\r\n\r\n{body}",
            self.port,
            body.len()
        );
        let mut status = [0; "HTTP/1.1 200".len()];
        let answer = TcpStream::connect(("127.0.0.1", self.port)).and_then(|mut stream| {
            stream.set_read_timeout(Some(Duration::from_secs(10)))?;
            stream.write_all(request.as_bytes())?;
            // the driver answers when it's done, and keeps the connection open
            stream.read_exact(&mut status)
        });
        answer.is_ok() && status.ends_with(b" 200")
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// Reads the port from `ChromeDriver was started successfully on port 12345.` or `Listening on 127.0.0.1:12345`.
fn port(output: &mut impl Read) -> Option<u16> {
    for line in BufReader::with_capacity(1, output).lines().map_while(Result::ok) {
        for before in ["started successfully on port ", "Listening on 127.0.0.1:"] {
            if let Some((_, rest)) = line.split_once(before) {
                return rest.trim_end_matches('.').trim().parse().ok();
            }
        }
    }
    None
}

/// Returns a port that is free at this moment.
fn free_port() -> u16 {
    let listener = TcpListener::bind(("127.0.0.1", 0)).expect("a free port");
    listener.local_addr().expect("a bound listener has an address").port()
}

/// Waits until a process that prints nothing accepts connections. Returns false if the process ends or if that takes too long.
fn answers(port: u16, process: &mut Child) -> bool {
    let start = Instant::now();
    while start.elapsed() < Duration::from_secs(20) {
        if !matches!(process.try_wait(), Ok(None)) {
            return false;
        }
        if TcpStream::connect(("127.0.0.1", port)).is_ok() {
            return true;
        }
        thread::sleep(Duration::from_millis(20));
    }
    false
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_port_is_read_from_what_the_drivers_say() {
        let text =
            "Starting ChromeDriver 156\nChromeDriver was started successfully on port 41817.\n";
        assert_eq!(port(&mut text.as_bytes()), Some(41817));
        let text = "1797936364636\tgeckodriver\tINFO\tListening on 127.0.0.1:38415\n";
        assert_eq!(port(&mut text.as_bytes()), Some(38415));
        assert_eq!(port(&mut "nothing\n".as_bytes()), None);
    }
}
