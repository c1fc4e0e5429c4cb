//! The pets' faces. Each is an image of its own, so it looks the same in the page, on paper and in an export.

/// One symbol in each line.
const SYMBOLS: &str = include_str!("pets.svg");

/// Returns a pet's face as a `data:` URL.
pub fn url(pet: &str) -> Option<String> {
    let start = format!("<symbol id='{pet}'");
    let drawing =
        SYMBOLS.lines().find_map(|it| it.strip_prefix(&start)?.strip_suffix("</symbol>"))?;
    let svg = format!("<svg xmlns='http://www.w3.org/2000/svg'{drawing}</svg>");
    Some(format!("data:image/svg+xml,{}", svg.replace('#', "%23")))
}

#[cfg(test)]
mod tests {
    use super::{SYMBOLS, url};
    use figures::read::entry::label::PETS;

    #[test]
    fn every_pet_has_a_face_and_every_face_a_pet() {
        assert!(PETS.iter().all(|pet| url(pet).is_some_and(|it| !it.contains('#'))));
        assert_eq!(SYMBOLS.matches("<symbol").count(), PETS.len());
    }
}
