//! Reading names, patterns and pasted lists.

use slotlab_client_tools::key_set::{KeySet, KeySetError, KeySetErrorKind as Kind};

fn keys(text: &str) -> String {
    let keys: Vec<_> = KeySet::parse(text).expect(text).iter().collect();
    String::from_utf8_lossy(&keys.join(&b'|')).into()
}

#[test]
fn names_patterns_and_lists_give_their_keys_also_after_being_displayed() {
    for (text, expected) in [
        ("user:1..3", "user:1|user:2|user:3"),
        ("{shop}:9..10, cart:{1..2}", "{shop}:9|{shop}:10|cart:{1}|cart:{2}"),
        ("u:099..100:name", "u:099:name|u:100:name"),
        (r#"a a "b c", '1..2' it's "x\"y""#, "a|b c|1..2|it's|x\"y"),
        ("\u{feff}a b \r\n\r\n../c\rn:1..2\n", "a b|../c|n:1|n:2"),
        ("127.0.0.1:7001> keys *\n1) \"caf\\xc3\\xa9\"\n2) \"v1..2\"", "café|v1..2"),
        (r#"1) "a" 2) "b""#, "a|b"),
        ("u:3 u:1..4 u:2..5 u:5", "u:3|u:1|u:2|u:4|u:5"),
        ("1) \"a\"\n(0.52s)", "a"),
        ("1) \"17\"\n2)  1) \"a\"\n    2) \"b\"\n1) \"0\"\n2) (empty array)", "a|b"),
    ] {
        assert_eq!(keys(text), expected);
        assert_eq!(keys(&KeySet::parse(text).expect(text).to_string()), expected);
    }
}

#[test]
fn what_is_left_out_is_counted() {
    let set = KeySet::parse("$ redis-cli --scan\na:1..250000\na:1..250000").expect("it fits");
    assert_eq!((set.count(), set.duplicates(), set.skipped_lines()), (250_000, 250_000, 1));
}

#[test]
fn an_error_has_its_place_and_cause() {
    for (text, line, column, kind) in [
        (" \n", 1, 1, Kind::Empty),
        ("é \"open", 1, 3, Kind::UnbalancedQuote),
        ("a\r\n\r\n  user:1..", 3, 3, Kind::IncompleteRange),
        ("user:a..z", 1, 1, Kind::IncompleteRange),
        ("user:3..1", 1, 1, Kind::ReversedRange),
        ("a:1..2:1..2", 1, 1, Kind::SeveralRanges),
        ("a:1..99999999999999999999", 1, 1, Kind::NumberTooLarge),
        ("a 0..18446744073709551615", 1, 3, Kind::TooManyKeys),
        ("a:1..250000 b", 1, 13, Kind::TooManyKeys),
        (&"x".repeat(1025), 1, 1, Kind::NameTooLong),
        (&("0".repeat(70_000) + "..1"), 1, 1, Kind::NameTooLong),
        (&("x".repeat(1000) + "1..100000"), 1, 1, Kind::TooManyBytes),
    ] {
        assert_eq!(KeySet::parse(text), Err(KeySetError { line, column, kind }), "{text}");
    }
}
