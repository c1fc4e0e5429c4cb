//! The shell's own sentences. As in the engine, the phrase and its values stay apart, so that the page can translate them.

use std::fmt;

/// A phrase with a value for each of its `{}`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Text {
    pub phrase: String,
    pub values: Vec<String>,
}

/// Makes a [`Text`]. A test asks for the phrase in `web/model/src/text/zh/phrases.txt`.
#[cfg(feature = "interpreter")]
macro_rules! text {
    ($phrase:literal $(, $value:expr)* $(,)?) => {
        $crate::Text { phrase: $phrase.into(), values: vec![$($value.to_string()),*] }
    };
}

impl Text {
    /// Returns true for the refusal of `kubectl`, after which the page offers its lessons.
    pub fn misses_kubernetes(&self) -> bool {
        self.phrase.starts_with("there's no Kubernetes here")
    }
}

impl fmt::Display for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut values = self.values.iter().map(String::as_str);
        let mut pieces = self.phrase.split("{}");
        pieces.try_for_each(|piece| write!(f, "{piece}{}", values.next().unwrap_or_default()))
    }
}
