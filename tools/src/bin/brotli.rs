//! Compresses its input as a web server would. It's a program of its own because it has to be optimised, and every task would
//! otherwise wait for that.

use std::io::{self, Read, Write};

fn main() -> io::Result<()> {
    let mut bytes = Vec::new();
    io::stdin().read_to_end(&mut bytes)?;
    brotli::CompressorWriter::new(io::stdout(), 1 << 16, 11, 22).write_all(&bytes)
}
