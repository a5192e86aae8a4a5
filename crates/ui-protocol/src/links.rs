//! Recognises the links that the page can open, and the options that stand beside them in a fragment.

use super::view::challenges::CHALLENGE;
use crate::messages::feedback::FEEDBACK;
use crate::messages::lessons::{ASSIGNMENT, EXERCISE, HAND_IN};
use slotlab_common::model::history::URL_PREFIX;

/// The prefixes that mark each kind of link.
pub const LINK_PREFIXES: [&str; 6] =
    [URL_PREFIX, EXERCISE, ASSIGNMENT, HAND_IN, FEEDBACK, CHALLENGE];

/// Whether a text contains such a link.
pub fn has_link(text: &str) -> bool {
    LINK_PREFIXES.iter().any(|prefix| text.contains(prefix))
}

/// Begins a fragment that holds options that are private or too long for the query. A link may follow them after `&`.
const OPTIONS_PREFIX: &str = "#?";
/// Servers refuse a request line of about 8,000 bytes. `embed/embed.js` has the same two limits.
const MAX_QUERY_BYTES: usize = 2_000;
/// In a query over that limit, a longer value moves to the fragment.
const MAX_VALUE_BYTES: usize = 40;
/// The options with the names of the user's keys, which no server may see.
const PRIVATE_OPTIONS: [&str; 3] = ["pin", "key", "keys"];

/// The options in a fragment, still percent-encoded, and the rest of it from `#` on.
pub fn split_fragment(fragment: &str) -> (&str, String) {
    let Some(options) = fragment.strip_prefix(OPTIONS_PREFIX) else {
        return ("", fragment.to_owned());
    };
    let mut starts = options.match_indices('&').map(|(at, _)| at);
    match starts.find(|at| LINK_PREFIXES.iter().any(|it| options[at + 1..].starts_with(&it[1..]))) {
        Some(at) => (&options[..at], format!("#{}", &options[at + 1..])),
        None => (options, String::new()),
    }
}

/// The `name=value` pairs of an address, still percent-encoded, with the values that its fragment holds.
pub fn options<'a>(query: &'a str, fragment: &'a str) -> Vec<&'a str> {
    let pairs = |text: &'a str| text.split('&').filter(|it| !it.is_empty());
    let name = |pair: &'a str| pair.split('=').next();
    let mut moved: Vec<&str> = pairs(split_fragment(fragment).0).collect();
    let mut query_pairs = Vec::new();
    for pair in pairs(query.trim_start_matches('?')) {
        let moved_ix =
            moved.iter().position(|it| name(it) == name(pair)).filter(|_| pair.ends_with('='));
        query_pairs.push(moved_ix.map_or(pair, |at| moved.remove(at)));
    }
    [query_pairs, moved].concat()
}

/// The URL with key names, and the long values of a long query, in its fragment. The options' names stay, for the scripts
/// that start the page.
pub fn with_short_query(url: &str) -> String {
    let (before, link) = url.split_once('#').unwrap_or((url, ""));
    let Some((page, query)) = before.split_once('?') else { return url.to_owned() };
    let is_long = |value: &str| MAX_QUERY_BYTES < query.len() && MAX_VALUE_BYTES < value.len();
    let (mut in_query, mut in_fragment) = (Vec::new(), Vec::new());
    for pair in query.split('&') {
        match pair.split_once('=') {
            // `www/poster.js` reads the sketch from the query.
            Some((name, value))
                if is_long(value) && name != "sketch"
                    || PRIVATE_OPTIONS.contains(&name) && !value.is_empty() =>
            {
                in_query.push(&pair[..=name.len()]);
                in_fragment.push(pair);
            }
            _ => in_query.push(pair),
        }
    }
    if in_fragment.is_empty() {
        return url.to_owned();
    }
    in_fragment.extend((!link.is_empty()).then_some(link));
    format!("{page}?{}{OPTIONS_PREFIX}{}", in_query.join("&"), in_fragment.join("&"))
}

/// The link in an address, from `#` on, as it was before a mail or chat program encoded it or moved it into the query.
/// What only resembles a link is returned too, so that opening it reports an error.
pub fn link_in(query: &str, fragment: &str) -> Option<String> {
    let fragment = with_plain_separators(&split_fragment(fragment).1);
    let query = with_plain_separators(query).replace(['?', '&'], "#");
    let in_query = |prefix: &&str| {
        let start = query.find(prefix)?;
        let link = query[start + 1..].split('#').next()?;
        has_payload(link).then(|| format!("#{link}"))
    };
    let bare = fragment.trim_start_matches(['#', '!', '/']);
    let starts_with_kind =
        |prefix: &&str| bare.to_ascii_lowercase().starts_with(prefix.trim_matches(['#', '=']));
    if LINK_PREFIXES.iter().any(starts_with_kind) || has_payload(bare) {
        return Some(format!("#{bare}"));
    }
    LINK_PREFIXES.iter().find_map(in_query)
}

/// Whether a text has a version and compressed data, which begins with zlib's header.
fn has_payload(text: &str) -> bool {
    text.match_indices(".e").any(|(at, _)| {
        let data = text[at + 1..]
            .bytes()
            .take_while(|it| it.is_ascii_alphanumeric() || b"-_".contains(it));
        text[..at].ends_with(|it: char| it.is_ascii_digit()) && 16 <= data.count()
    })
}

/// Decodes the characters of a link that an encoder may have escaped, once or twice.
pub fn with_plain_separators(text: &str) -> String {
    const ESCAPES: [(&str, &str); 6] =
        [("%25", "%"), ("%23", "#"), ("%3D", "="), ("%2E", "."), ("%2D", "-"), ("%5F", "_")];
    ESCAPES.iter().fold(text.to_owned(), |text, (escape, plain)| {
        text.replace(escape, plain).replace(&escape.to_ascii_lowercase(), plain)
    })
}

#[cfg(test)]
mod tests {
    use super::{link_in, options, with_short_query};

    const DATA: &str = "1.eJzFVc1u2zAMfhVBay9D-_";

    #[test]
    fn a_link_is_found_however_it_was_encoded() {
        for (query, fragment) in [
            ("", format!("#run={DATA}")),
            ("", format!("#run%3D{DATA}")),
            ("", format!("#run%253d{}", DATA.replace('.', "%2E"))),
            ("", format!("#!/run={DATA}")),
            ("?key=", format!("#?key=a&run={DATA}")),
            (&format!("?pin=a%23run%3D{DATA}"), String::new()),
            (&format!("?run={DATA}&utm_source=mail"), String::new()),
        ] {
            assert_eq!(
                link_in(query, &fragment),
                Some(format!("#run={DATA}")),
                "{query}{fragment}"
            );
        }
    }

    #[test]
    fn text_that_resembles_a_link_is_not_ignored() {
        for fragment in
            [format!("#rn={DATA}"), format!("#Run={DATA}"), format!("#{DATA}"), "#run".into()]
        {
            assert_eq!(link_in("", &fragment), Some(fragment));
        }
        for (query, fragment) in
            [("", "#_=_"), ("?runs=5&run=1", "#stage"), ("?key=", "#?key=1.eeeeeeeeeeeeeeeeeeee")]
        {
            assert_eq!(link_in(query, fragment), None, "{query}{fragment}");
        }
    }

    #[test]
    fn long_values_move_to_the_fragment_and_read_back_in_order() {
        let script = format!("script={}", "%ED%95%9C".repeat(1000));
        let url = with_short_query(&format!("/lab/?embed&{script}&key=&lang=ko#run={DATA}"));
        let (query, fragment) = url.split_at(url.find('#').expect("a fragment"));
        assert_eq!(query, "/lab/?embed&script=&key=&lang=ko");
        assert_eq!(options(&query[5..], fragment), ["embed", &script, "key=", "lang=ko"]);
        assert_eq!(link_in(query, fragment), Some(format!("#run={DATA}")));
        assert_eq!(with_short_query("?script=a#run=1"), "?script=a#run=1");
    }
}
