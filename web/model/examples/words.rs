//! Prints every word of the page in English, in the format of the other languages' files
//! (see `web/model/src/text/translation.rs`).

fn main() {
    print!("{}", model::text::template());
}
