//! Prompts and invisible characters in pasted text.

use shell::pasted::clean;

#[test]
fn prompts_are_removed_wherever_a_command_begins() {
    for (pasted, typed) in [
        ("# step 1\n$ put a 1", "# step 1\nput a 1"),
        ("  $ put a 1\n\n\t$ get a\n$\n", "put a 1\n\nget a\n\n"),
        ("$\u{a0}put a 1\n\u{200b}root@cp1:~# get a", "put a 1\nget a"),
        ("$ put a \\\n> 1", "put a \\\n1"),
        ("$ for i in 1\n> do\n>   echo $i\n>\n> done", "for i in 1\ndo\n  echo $i\n\ndone"),
        ("$ txn <<EOF\r\n> put a 1\r\n> EOF\r\n$ get a", "txn <<EOF\r\nput a 1\r\nEOF\r\nget a"),
        ("# it's this\n$ put a 'b\n> c'\n$ get a", "# it's this\nput a 'b\nc'\nget a"),
        ("$ cat <<< a\n$ echo $'\\''\n$ get a", "cat <<< a\necho $'\\''\nget a"),
    ] {
        assert_eq!(clean(pasted).text, typed);
    }
}

#[test]
fn values_and_redirections_are_not_prompts() {
    for text in
        ["put a 'b\n$ c'", "cat <<'END'\n$ a\n> b\nEND", "get a \\\n> file", "> file", "$a b"]
    {
        assert_eq!(clean(text).text, text);
    }
    assert_eq!(clean("$ get a \\\n  > file").text, "get a \\\n  > file");
}

#[test]
fn invisible_characters_are_removed_or_named() {
    let cleaned = clean("\u{a0}put city\u{200b} 'a\u{202f}b' 👩\u{200d}💻 # c\u{ad}");
    assert_eq!(cleaned.text, " put city 'a\u{202f}b' 👩\u{200d}💻 # c");
    assert_eq!((cleaned.removed, cleaned.kept), (vec!['\u{a0}', '\u{200b}'], vec!['\u{202f}']));
}
