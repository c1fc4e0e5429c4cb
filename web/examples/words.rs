//! Prints every word of the page in English, in the format of the other languages' files (see `web/src/text/other.rs`).

fn main() {
    print!("{}", web::text::translation::template());
}
