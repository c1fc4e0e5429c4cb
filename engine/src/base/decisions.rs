//! Enums of decisions, and the names of decisions. `run until` waits for such a name, and the page
//! files its rules under them.
//!
//! `decisions!` wraps the declaration of an enum without changing it. It adds the names of the
//! variants, so there's no list of them to maintain.
//!
//! Decisions are nested by the part that made them and by their subject: `What::Server` holds a
//! `server::Trace::Raft`, which holds a `raft::trace::Election`. They go into a
//! [`Sink`](super::Sink), which only creates them if they're wanted. They aren't part of the state.
//!
//! # Adding a decision
//!
//! Add a variant and its sentence to the enum of its subject, such as that in `etcd/raft/trace.rs`
//! or one in `etcd/server/trace/`. The compiler then asks for its compared values in
//! `web/model/src/explain/`. Write its rule in `web/model/src/text/en/rules.txt`. Cite etcd's
//! function in `web/model/src/explain/sources.txt`, and run `cargo xtask sources`.

/// Declares an enum of decisions, in one of two forms.
///
/// The decisions of one subject can be any enum. The macro adds `variant`, which returns the name of a variant, and `VARIANTS`,
/// the names of all of them.
///
/// ```text
/// decisions! { pub enum Election { Started { id: NodeId }, VoteCast(Ballot) } }
/// ```
///
/// If each variant ends with `= …`, that's its sentence, which can use the fields by their names. Write it with `text!`, so that
/// the page can translate it. A line of etcd's log stays in English, so write that with `format!`.
///
/// ```text
/// decisions! { pub enum Read { Held { index: u64 } = text!("the read waits for {}", index) } }
/// ```
///
/// Several subjects in one enum are marked by `of`. The names and sentences are those of the subjects, and each subject has a
/// `From`.
///
/// ```text
/// decisions! { pub enum Trace of { Election(Election), Read(Read) } }
/// ```
macro_rules! decisions {
    (
        $(#[$attribute:meta])*
        $visible:vis enum $name:ident {
            $(
                $(#[$of_variant:meta])*
                $variant:ident $({ $( $(#[$of_field:meta])* $field:ident: $type:ty ),* $(,)? })?
                    = $said:expr
            ),* $(,)?
        }
    ) => {
        $crate::base::decisions::decisions! {
            $(#[$attribute])*
            $visible enum $name {
                $(
                    $(#[$of_variant])*
                    $variant $({ $( $(#[$of_field])* $field: $type ),* })?
                ),*
            }
        }

        impl $crate::base::ToText for $name {
            #[allow(unused_variables, reason = "a sentence need not have all values in it")]
            fn to_text(&self) -> $crate::base::Text {
                match self {
                    $( $name::$variant $({ $($field),* })? => $said.into() ),*
                }
            }
        }
        display_in_english!($name);
    };
    (
        $(#[$attribute:meta])*
        $visible:vis enum $name:ident {
            $(
                $(#[$of_variant:meta])*
                $variant:ident $({ $($fields:tt)* })? $(( $($values:tt)* ))?
            ),* $(,)?
        }
    ) => {
        $(#[$attribute])*
        $visible enum $name {
            $( $(#[$of_variant])* $variant $({ $($fields)* })? $(( $($values)* ))? ),*
        }

        impl $name {
            /// The names of all variants.
            pub const VARIANTS: &'static [&'static str] = &[$(stringify!($variant)),*];

            /// The name of this variant.
            pub fn variant(&self) -> &'static str {
                match self {
                    $( $name::$variant { .. } => stringify!($variant) ),*
                }
            }
        }
    };
    (
        $(#[$attribute:meta])*
        $visible:vis enum $name:ident of {
            $( $(#[$of_variant:meta])* $variant:ident($inside:ty) ),* $(,)?
        }
    ) => {
        $(#[$attribute])*
        $visible enum $name {
            $( $(#[$of_variant])* $variant($inside) ),*
        }

        impl $name {
            /// The names of all decisions of all subjects.
            pub const VARIANTS: &'static [&'static str] =
                &$crate::base::decisions::joined::<{ 0 $(+ <$inside>::VARIANTS.len())* }>(
                    &[$(<$inside>::VARIANTS),*],
                );

            /// The name of the decision within.
            pub fn variant(&self) -> &'static str {
                match self {
                    $( $name::$variant(inside) => inside.variant() ),*
                }
            }
        }

        impl $crate::base::ToText for $name {
            fn to_text(&self) -> $crate::base::Text {
                match self {
                    $( $name::$variant(inside) => $crate::base::ToText::to_text(inside) ),*
                }
            }
        }
        display_in_english!($name);

        $(
            impl From<$inside> for $name {
                fn from(inside: $inside) -> $name {
                    $name::$variant(inside)
                }
            }
        )*
    };
}

pub(crate) use decisions;

/// Joins lists at compile time. `N` is their total length.
pub(crate) const fn joined<const N: usize>(lists: &[&[&'static str]]) -> [&'static str; N] {
    let mut all = [""; N];
    let (mut list, mut at) = (0, 0);
    while list < lists.len() {
        let mut i = 0;
        while i < lists[list].len() {
            all[at] = lists[list][i];
            at += 1;
            i += 1;
        }
        list += 1;
    }
    all
}

/// Returns the public name of a variant: `became-leader` for `BecameLeader`.
pub(crate) fn kebab(variant: &str) -> impl Iterator<Item = char> {
    variant.chars().enumerate().flat_map(|(i, c)| {
        let dash = (i > 0 && c.is_ascii_uppercase()).then_some('-');
        dash.into_iter().chain([c.to_ascii_lowercase()])
    })
}

#[cfg(test)]
mod tests {
    use super::kebab;

    decisions! {
        /// The docs and derives are kept.
        #[derive(Clone, PartialEq, Debug)]
        enum Small {
            /// One with fields.
            Named { to: u8, of: Vec<(u8, bool)> },
            Valued(u8, Option<u8>),
            Bare,
        }
    }

    decisions! {
        #[derive(PartialEq, Debug)]
        enum Other { SteppedDown { term: u8 } = text!("stepped down in term {}", term) }
    }

    decisions! {
        #[derive(PartialEq, Debug)]
        enum Third { Wrote = "wrote" }
    }

    decisions! {
        #[derive(PartialEq, Debug)]
        enum Both of { Other(Other), Third(Third) }
    }

    #[test]
    fn a_variant_of_any_shape_has_its_name() {
        assert_eq!(Small::VARIANTS, ["Named", "Valued", "Bare"]);
        let all =
            [Small::Named { to: 1, of: vec![(2, true)] }, Small::Valued(3, None), Small::Bare];
        assert_eq!(all.clone().map(|small| small.variant()), ["Named", "Valued", "Bare"]);
    }

    #[test]
    fn subjects_in_one_keep_their_names_and_sentences() {
        assert_eq!(Both::VARIANTS, ["SteppedDown", "Wrote"]);
        assert_eq!(Both::from(Third::Wrote).variant(), "Wrote");
        assert_eq!(
            Both::from(Other::SteppedDown { term: 2 }).to_string(),
            "stepped down in term 2"
        );
    }

    #[test]
    fn a_public_name_is_in_kebab_case() {
        let name = |variant| kebab(variant).collect::<String>();
        assert_eq!(name("BecameLeader"), "became-leader");
        assert_eq!(name("ConfChangeV2Proposed"), "conf-change-v2-proposed");
        assert_eq!(name("Cut"), "cut");
    }
}
