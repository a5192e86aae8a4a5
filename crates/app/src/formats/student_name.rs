//! The form of a student's name from which values are drawn. Changing it would change the tasks of earlier hand-ins.

/// Unicode's canonical decompositions of lower-case letters in the Basic Multilingual Plane. The first line has their
/// combining marks; each other line has a base letter and the letters composed from it. A normalization crate would add
/// about 100 KB to the page's first download.
const BASE_LETTERS: &str = include_str!("base_letters.txt");

/// A name in lower case, with single spaces, without accents and with Hangul as jamo. NFC and NFD give the same.
pub(crate) fn canonical_name(name: &str) -> String {
    let (marks, letters) = BASE_LETTERS.split_once('\n').unwrap_or_default();
    let mut canonical = String::new();
    for letter in name.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase().chars() {
        if letter.is_ascii() {
            canonical.push(letter);
        } else if let Some(jamo) = jamo(letter) {
            canonical.extend(jamo);
        } else if !marks.contains(letter) {
            let line = letters.lines().find(|line| line.contains(letter));
            canonical.push(line.and_then(|line| line.chars().next()).unwrap_or(letter));
        }
    }
    canonical
}

/// The letters of a Hangul syllable, which Unicode orders by 19 initials, 21 vowels and 28 finals.
fn jamo(syllable: char) -> Option<impl Iterator<Item = char>> {
    let index = u32::from(syllable).checked_sub(0xAC00).filter(|it| *it < 19 * 21 * 28)?;
    let (initial, vowel, last) = (index / (21 * 28), index / 28 % 21, index % 28);
    let last = (last != 0).then_some(0x11A7 + last);
    Some([0x1100 + initial, 0x1161 + vowel].into_iter().chain(last).filter_map(char::from_u32))
}
