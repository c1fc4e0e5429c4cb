//! Links to a moment. The share text is in the address's fragment, behind `#`, so no server ever sees it. It's compressed with a
//! dictionary of words that are common in such texts. The text itself has a version and a checksum.

use super::{lesson_file::is_demo, repair};
use crate::state::{
    lab::{memory, stand_ins::StandIns},
    ui::notice::{Noticed, Torn},
};
use engine::{
    base::encoding::base64,
    lab::{
        lesson,
        script::share::{BYTES_MAX, from_text, is_one, open},
    },
    sim::timeline::Timeline,
};
use lz4_flex::block::{compress_with_dict, decompress_into_with_dict};

/// Returns the address's fragment for a share text, without `#`.
pub fn to_fragment(text: &str) -> String {
    let packed = compress_with_dict(text.as_bytes(), KNOWN.as_bytes());
    match text.len() <= PACKED_MAX && packed.len() < text.len() {
        true => format!("{PACKED}{}", base64::URL.encode(&packed)),
        false => format!("{PLAIN}{}", base64::URL.encode(text.as_bytes())),
    }
}

/// Returns the share text of a fragment, or `None` if the fragment is something else.
///
/// # Errors
/// The link was changed to capitals, or part of it is missing.
pub fn from_fragment(fragment: &str) -> Option<Result<String, Torn>> {
    let fragment = repair::clean(fragment);
    let part = |key: &str| fragment.split('&').find_map(|part| part.strip_prefix(key));
    let is_capital = |key: &str| part(&key.to_ascii_uppercase()).is_some();
    let (code, is_packed) = match (part(PACKED), part(PLAIN)) {
        (Some(code), _) => (code, true),
        (None, Some(code)) => (code, false),
        (None, None) if is_capital(PACKED) || is_capital(PLAIN) => {
            return Some(Err(Torn::Capitals));
        }
        (None, None) => return None,
    };
    // people copy the punctuation after a link along with it, and chats add the `_` that marks italics
    let end = code.find(|sign: char| !sign.is_ascii_alphanumeric() && !"-_".contains(sign));
    let code = &code[..end.unwrap_or(code.len())];
    let text = |code: &str| {
        let bytes = base64::URL.decode(code).ok()?;
        if is_packed { unpack(&bytes, PACKED_MAX) } else { String::from_utf8(bytes).ok() }
    };
    let whole = [code, code.trim_end_matches('_')].into_iter().filter_map(text);
    let found = whole.clone().find(|text| from_text(text).is_ok()).or_else(|| whole.clone().next());
    Some(found.ok_or(Torn::Cut))
}

/// Returns the run or lesson in a pasted text. The text may also be a link to a run.
pub fn pasted(text: &str) -> Option<String> {
    let text = text.trim();
    let is_link = text.starts_with("http") || text.starts_with('#');
    match text.split_once('#').filter(|_| is_link) {
        Some((_, fragment)) => from_fragment(fragment)?.ok(),
        None => (is_one(text) || lesson::is_one(text) || is_demo(text)).then(|| text.to_string()),
    }
}

/// Compresses a text of any length for the browser's storage, which is small.
pub fn pack_to_keep(text: &str) -> String {
    let packed = compress_with_dict(text.as_bytes(), KNOWN.as_bytes());
    format!("{} {}", text.len(), base64::URL.encode(&packed))
}

/// Unpacks a text from [`pack_to_keep`].
pub fn unpack_kept(kept: &str) -> Option<String> {
    let (length, code) = kept.split_once(' ')?;
    let length = length.parse::<usize>().ok().filter(|length| *length <= BYTES_MAX)?;
    unpack(&base64::URL.decode(code).ok()?, length)
}

/// Decompresses a text. Returns `None` if it's damaged or longer than `most`.
fn unpack(packed: &[u8], most: usize) -> Option<String> {
    let mut text = vec![0; most];
    let length = decompress_into_with_dict(packed, &mut text, KNOWN.as_bytes()).ok()?;
    text.truncate(length);
    String::from_utf8(text).ok()
}

const PLAIN: &str = open::LINK_KEY;
const PACKED: &str = "z=";
/// The longest text that becomes a link. Browsers accept addresses of about two megabytes.
const LINK_MAX: usize = 1 << 20;
/// Longer texts aren't compressed, and links that unpack to more are refused: a tiny link could hold a huge text.
const PACKED_MAX: usize = 64 << 10;
/// The dictionary. Every link was compressed with exactly these words, so they must never change. A new dictionary needs a new
/// key in the address.
const KNOWN: &str = " --endpoints=n1 --consistency=s --prefix --rev= --lease= --ttl= --command-timeout=\
 --write-out=json --pre-vote=false --check-quorum=false --persist-before-answer=false --vote-lease=false\
 --commit-current-term=false --fsync= --latency= --snapshot-count= lease grant lock watch txn del get\
 compaction member add n4 --peer-urls=http://127.0.0.1:23804 --learner member remove move-leader\
 defrag start n4 pause n1 resume n1 cancel c1 1 clock n1 fsync n1 isolate n1 cut n1 n2 mend n1 n2\
 rule check-quorum off rule persist-before-answer off reads lease loss 10% restart n1 restart n2 restart n3\
 crash n1 crash n2 crash n3 crash n4 crash n5 heal partition n1 n2 | n3 n4 n5 request c2\
 put greeting hello put color blue put color red put a 1\netcdscope 3\ncluster 3 --seed=\ncluster 5 --seed=\n@\
\nseek  of \nend 1 ";

/// Returns a whole run, with its branches, as a text that can be opened again. Its passwords become stand-ins.
///
/// # Errors
/// The run began with the visitor's own files, or it's too long for a text or for the page's memory.
pub fn share_text(timeline: &Timeline) -> Result<String, Noticed> {
    write(timeline, &mut StandIns::new(timeline, &[]))
}

/// Does the same with these stand-ins.
///
/// # Errors
/// As for [`share_text`].
pub fn write(timeline: &Timeline, stand_ins: &mut StandIns) -> Result<String, Noticed> {
    if !memory::can_write_down(timeline) {
        return Err(Noticed::TooLong);
    }
    if timeline.has_files() {
        return Err(Noticed::HasFiles);
    }
    stand_ins.write(timeline).filter(|text| text.len() <= BYTES_MAX).ok_or(Noticed::TooLong)
}

/// Returns a run as an address's fragment. The passwords in the `public` commands stay.
///
/// # Errors
/// As for [`share_text`], or the text is too long for an address.
pub fn of_run(timeline: &Timeline, public: &[&str]) -> Result<String, Noticed> {
    let text = write(timeline, &mut StandIns::new(timeline, public))?;
    if text.len() <= LINK_MAX { Ok(to_fragment(&text)) } else { Err(Noticed::NoLink) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::lab::Lab;

    #[test]
    fn a_text_survives_packing_and_unpacking() {
        let long = "put a 1\n".repeat(PACKED_MAX);
        for text in ["", "a", "ab", "abc", "etcdscope 3\ncluster 5\nseek 3\n", "键 = 值", &long] {
            let fragment = to_fragment(text);
            assert!(fragment.bytes().all(|b| b.is_ascii_alphanumeric() || b"=-_".contains(&b)));
            assert_eq!(from_fragment(&fragment), Some(Ok(text.to_string())));
            assert_eq!(unpack_kept(&pack_to_keep(text)).as_deref(), Some(text));
        }
    }

    #[test]
    fn a_run_that_is_too_long_for_a_link_can_be_saved() {
        let mut lab = Lab::new(engine::sim::Scenario::new(1, 7));
        assert!(of_run(lab.timeline(), &[]).is_ok());
        let put = format!("put a {}", "x".repeat(LINK_MAX));
        assert!(lab.run_to_end(&format!("run until leader; {put}")).ok);
        assert_eq!(of_run(lab.timeline(), &[]), Err(Noticed::NoLink));
        assert!(
            share_text(lab.timeline())
                .is_ok_and(|text| engine::lab::script::share::open::read(&text).is_ok())
        );
    }

    #[test]
    fn a_link_that_a_chat_mangled_still_opens() {
        let run = "etcdscope 3\ncluster 3\nseek 0\nend 0\n";
        for link in [to_fragment(run), format!("{PLAIN}{}", base64::URL.encode(run.as_bytes()))] {
            let half = link.len() / 2;
            for torn in [
                format!("{link}."),
                format!("{link})."),
                format!("{link}!"),
                format!("{link}_"),
                format!("{link}&utm=1"),
                link.replace('=', "%3d"),
                link.replace('=', "%253D"),
                format!("#/{link}"),
                format!("{}%0A%3E%20{}", &link[..half], &link[half..]),
            ] {
                let text = from_fragment(&torn).expect("it is a run").expect("it is whole");
                assert_eq!(from_text(&text), from_text(run), "{torn}");
            }
            let capitals = link.to_ascii_uppercase();
            assert_eq!(from_fragment(&capitals), Some(Err(Torn::Capitals)));
        }
    }

    /// People don't type or scan longer links than this.
    #[test]
    fn a_short_run_is_a_short_link() {
        let run = "etcdscope 3\ncluster 5 --seed=4821\n@131 1632876 put color blue\n@290 2532876 crash n1\n\
            seek 320 of 400\nend 2 5d41402a\n";
        let (packed, plain) = (to_fragment(run).len(), base64::URL.encode(run.as_bytes()).len());
        assert!(packed * 4 < plain * 3, "{packed} of {plain}");
    }

    #[test]
    fn a_link_that_unpacks_to_a_huge_text_is_refused() {
        let mountain = compress_with_dict(&vec![b'a'; PACKED_MAX + 1], KNOWN.as_bytes());
        let link = format!("{PACKED}{}", base64::URL.encode(&mountain));
        assert!(matches!(from_fragment(&link), Some(Err(_))));
    }

    #[test]
    fn other_fragments_are_ignored_and_a_damaged_link_is_an_error() {
        assert_eq!(from_fragment("#terminal"), None);
        assert_eq!(from_fragment(""), None);
        assert_eq!(from_fragment("#z=ab*D"), Some(Err(Torn::Cut)));
        assert_eq!(from_fragment("s=_____w"), Some(Err(Torn::Cut)));
    }
}
