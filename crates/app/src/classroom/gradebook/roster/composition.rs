//! Unicode composition (NFC) of Hangul and of Latin letters, which macOS may write decomposed.
//!
//! A library's tables for all scripts would add about 100 KB to the page's first download.

/// A combining mark, the letters that it combines with, and the results.
const ACCENTS: &[(char, &str, &str)] = &[
    ('\u{300}', "AEIOUaeiouÂâĂăÊêÔôƠơƯưYy", "ÀÈÌÒÙàèìòùẦầẰằỀềỒồỜờỪừỲỳ"),
    ('\u{301}', "AEIOUYaeiouyCcLlNnRrSsZzÂâĂăÊêÔôƠơƯư", "ÁÉÍÓÚÝáéíóúýĆćĹĺŃńŔŕŚśŹźẤấẮắẾếỐốỚớỨứ"),
    ('\u{302}', "AEIOUaeiouCcGgHhJjSsWwYyẠạẸẹỌọ", "ÂÊÎÔÛâêîôûĈĉĜĝĤĥĴĵŜŝŴŵŶŷẬậỆệỘộ"),
    ('\u{303}', "ANOanoIiUuÂâĂăEeÊêÔôƠơƯưYy", "ÃÑÕãñõĨĩŨũẪẫẴẵẼẽỄễỖỗỠỡỮữỸỹ"),
    ('\u{304}', "AaEeIiOoUu", "ĀāĒēĪīŌōŪū"),
    ('\u{306}', "AaEeGgIiOoUuẠạ", "ĂăĔĕĞğĬĭŎŏŬŭẶặ"),
    ('\u{307}', "CcEeGgIZz", "ĊċĖėĠġİŻż"),
    ('\u{308}', "AEIOUaeiouyY", "ÄËÏÖÜäëïöüÿŸ"),
    ('\u{309}', "AaÂâĂăEeÊêIiOoÔôƠơUuƯưYy", "ẢảẨẩẲẳẺẻỂểỈỉỎỏỔổỞởỦủỬửỶỷ"),
    ('\u{30a}', "AaUu", "ÅåŮů"),
    ('\u{30b}', "OoUu", "ŐőŰű"),
    ('\u{30c}', "CcDdEeLlNnRrSsTtZz", "ČčĎďĚěĽľŇňŘřŠšŤťŽž"),
    ('\u{31b}', "OoUu", "ƠơƯư"),
    ('\u{323}', "AaEeIiOoƠơUuƯưYy", "ẠạẸẹỊịỌọỢợỤụỰựỴỵ"),
    ('\u{326}', "SsTt", "ȘșȚț"),
    ('\u{327}', "CcGgKkLlNnRrSsTt", "ÇçĢģĶķĻļŅņŖŗŞşŢţ"),
    ('\u{328}', "AaEeIiUu", "ĄąĘęĮįŲų"),
];

/// The text composed, and with full-width letters and digits as ASCII.
pub(crate) fn composed(text: &str) -> String {
    let mut result = String::with_capacity(text.len());
    for next in text.chars().map(half_width) {
        let last = result.chars().next_back().filter(|_| !next.is_ascii());
        let joined = last.and_then(|last| syllable(last, next).or_else(|| accented(last, next)));
        if joined.is_some() {
            result.pop();
        }
        result.push(joined.unwrap_or(next));
    }
    result
}

/// A lowercase letter without its accents or stroke; None for a combining accent.
pub(super) fn base_letter(letter: char) -> Option<char> {
    match letter {
        'ø' => Some('o'),
        'ł' => Some('l'),
        'đ' => Some('d'),
        '\u{300}'..='\u{36f}' => None,
        'à'..='ỹ' => {
            let mut pairs = ACCENTS.iter().flat_map(|it| it.1.chars().zip(it.2.chars()));
            pairs.find(|it| it.1 == letter).map_or(Some(letter), |(base, _)| base_letter(base))
        }
        _ => Some(letter),
    }
}

fn half_width(letter: char) -> char {
    match u32::from(letter) {
        code @ 0xff01..=0xff5e => char::from((code - 0xfee0) as u8),
        _ => letter,
    }
}

/// Composes two Hangul letters. Syllables are ordered by initial consonant, then by 21 vowels, then by 28 endings.
fn syllable(first: char, second: char) -> Option<char> {
    char::from_u32(match (u32::from(first), u32::from(second)) {
        (initial @ 0x1100..=0x1112, vowel @ 0x1161..=0x1175) => {
            0xac00 + ((initial - 0x1100) * 21 + vowel - 0x1161) * 28
        }
        (open @ 0xac00..=0xd7a3, ending @ 0x11a8..=0x11c2) if (open - 0xac00) % 28 == 0 => {
            open + ending - 0x11a7
        }
        _ => return None,
    })
}

fn accented(letter: char, mark: char) -> Option<char> {
    let (_, letters, results) = ACCENTS.iter().find(|it| it.0 == mark)?;
    results.chars().nth(letters.chars().position(|it| it == letter)?)
}
