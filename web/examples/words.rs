//! Prints every word of the page in English, in the format of the other languages' files (see `web/src/text/other.rs`).

fn main() {
    print!("{}", web::text::other::written(web::text::Words::EN));
}
