//! Base64 after RFC 4648, with the standard letters, which Go's JSON uses for bytes, and with the letters for URLs.

use base64::{
    Engine,
    alphabet::{self, Alphabet},
    engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig},
};

/// The letters of an encoding, and whether its last group is padded.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Code {
    letters: &'static Alphabet,
    pads: bool,
}

/// The standard encoding, as in JSON.
pub const STANDARD: Code = Code { letters: &alphabet::STANDARD, pads: true };
/// The encoding for URLs. None of its letters has a special meaning there.
pub const URL: Code = Code { letters: &alphabet::URL_SAFE, pads: false };
/// The encoding of bcrypt's hashes.
pub(crate) const BCRYPT: Code = Code { letters: &alphabet::BCRYPT, pads: false };

impl Code {
    /// Encodes bytes as text.
    pub fn encode(self, bytes: &[u8]) -> String {
        self.engine().encode(bytes)
    }

    /// Decodes text into bytes. A text that was cut gives the bytes that are whole.
    ///
    /// # Errors
    /// Returns the position, from 1, of the first character that isn't a letter of the encoding. Padding isn't accepted either.
    pub fn decode(self, text: &str) -> Result<Vec<u8>, usize> {
        let is_letter = |sign: &u8| self.letters.as_str().as_bytes().contains(sign);
        // a single letter at the end is less than a byte
        let (whole, rest) = text.as_bytes().split_at(text.len() - usize::from(text.len() % 4 == 1));
        let bytes = self.engine().decode(whole).ok().filter(|_| rest.iter().all(is_letter));
        bytes.ok_or_else(|| text.bytes().take_while(is_letter).count() + 1)
    }

    fn engine(self) -> GeneralPurpose {
        let config = GeneralPurposeConfig::new()
            .with_encode_padding(self.pads)
            .with_decode_padding_mode(DecodePaddingMode::RequireNone)
            .with_decode_allow_trailing_bits(true);
        GeneralPurpose::new(self.letters, config)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn standard_base64_pads() {
        let cases =
            [("", ""), ("f", "Zg=="), ("fo", "Zm8="), ("foo", "Zm9v"), ("foob", "Zm9vYg==")];
        for (plain, coded) in cases {
            assert_eq!(STANDARD.encode(plain.as_bytes()), coded);
            assert_eq!(URL.encode(plain.as_bytes()), coded.trim_end_matches('='));
        }
        assert_eq!(STANDARD.encode(&[0xff, 0xfe, 0xfd, 0x00]), "//79AA==");
        assert_eq!(URL.encode(&[0xff, 0xfe, 0xfd, 0x00]), "__79AA");
    }

    #[test]
    fn what_is_no_letter_has_a_place() {
        assert_eq!(URL.decode("ab%3D"), Err(3));
        assert_eq!(URL.decode("Zg=="), Err(3));
        assert_eq!(STANDARD.decode("_"), Err(1));
    }

    #[test]
    fn a_cut_text_gives_its_whole_bytes() {
        for length in 0..=8 {
            assert_eq!(URL.decode(&"Zm9vYmFy"[..length]), Ok(b"foobar"[..length * 3 / 4].to_vec()));
        }
    }

    proptest! {
        #[test]
        fn bytes_come_back(bytes in proptest::collection::vec(any::<u8>(), 0..40)) {
            prop_assert_eq!(URL.decode(&URL.encode(&bytes)), Ok(bytes));
        }
    }
}
