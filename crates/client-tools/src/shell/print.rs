//! `echo` and `printf`.

use super::budget::{check_bytes, checked_width};
use super::syntax::unescaped;
use crate::shell::replay_log::ShellFlow;

/// The output of `echo`. In `sh` it always interprets backslash escapes, and in bash only with `-e`.
pub(super) fn echo(mut words: &[String], is_bash: bool) -> String {
    let (mut newline, mut escapes) = (true, !is_bash);
    while let [first, rest @ ..] = words {
        let flags = first.strip_prefix('-').filter(|flags| !flags.is_empty());
        match flags {
            Some(flags) if flags.chars().all(|flag| "neE".contains(flag)) => {
                newline &= !flags.contains('n');
                escapes |= flags.contains('e');
            }
            _ => break,
        }
        words = rest;
    }
    let text = words.join(" ");
    let text = if escapes { escaped(&text) } else { text };
    if newline { text + "\n" } else { text }
}

/// Replaces backslash escapes with the characters that they stand for.
fn escaped(text: &str) -> String {
    let mut out = String::new();
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        match (letter, letters.peek().copied()) {
            ('\\', Some('c')) => break,
            ('\\', Some('x')) => out += &hex_bytes(&mut letters),
            ('\\', Some('0'..='7')) => {
                let mut code = 0;
                for _ in 0..4 {
                    let Some(digit) = letters.next_if(|digit| digit.is_digit(8)) else { break };
                    code = code * 8 + digit.to_digit(8).unwrap_or(0);
                }
                out.extend(char::from_u32(code));
            }
            ('\\', Some(next @ ('n' | 't' | 'r' | 'e' | '\\' | '"' | 'a' | 'b' | 'f' | 'v'))) => {
                letters.next();
                out.push(unescaped(next));
            }
            _ => out.push(letter),
        }
    }
    out
}

/// The text of a run of `\xHH`. The first backslash has been taken.
fn hex_bytes(letters: &mut std::iter::Peekable<std::str::Chars<'_>>) -> String {
    let mut bytes = Vec::new();
    loop {
        letters.next();
        let digits: String =
            (0..2).map_while(|_| letters.next_if(char::is_ascii_hexdigit)).collect();
        match u8::from_str_radix(&digits, 16) {
            Ok(byte) => bytes.push(byte),
            Err(_) => bytes.extend(b"\\x"),
        }
        if !letters.clone().take(2).eq(['\\', 'x']) {
            return String::from_utf8_lossy(&bytes).into_owned();
        }
        letters.next();
    }
}

/// The output of `printf`, which repeats the format until all arguments are used.
pub(super) fn printf(words: &[String]) -> ShellFlow<String> {
    let words = words.strip_prefix(&["--".to_owned()]).unwrap_or(words);
    let Some((format, mut words)) = words.split_first() else { return Ok(String::new()) };
    let mut out = String::new();
    loop {
        let left = words.len();
        out += &format_once(format, &mut words)?;
        check_bytes(out.len())?;
        if words.is_empty() || words.len() == left {
            return Ok(out);
        }
    }
}

fn format_once(format: &str, words: &mut &[String]) -> ShellFlow<String> {
    let mut out = String::new();
    let format = escaped(format);
    let mut rest = format.as_str();
    while let Some((before, after)) = rest.split_once('%') {
        out += before;
        let len = after.find(|letter: char| letter.is_ascii_alphabetic() || letter == '%');
        let Some(len) = len else { return Ok(out) };
        let (flags, letter) = (&after[..len], &after[len..=len]);
        rest = &after[len + 1..];
        if letter == "%" {
            out.push('%');
            continue;
        }
        let word = words.first().cloned().unwrap_or_default();
        *words = words.get(1..).unwrap_or_default();
        out += &padded(flags, letter, &word)?;
        check_bytes(out.len())?;
    }
    Ok(out + rest)
}

/// Formats one conversion, such as `%-10s`, `%02d` or `%.2f`.
fn padded(flags: &str, letter: &str, word: &str) -> ShellFlow<String> {
    let (width, precision) = flags.split_once('.').unwrap_or((flags, ""));
    let precision: Option<usize> = precision.parse().ok();
    let number = || word.trim().parse::<f64>().unwrap_or(0.0);
    let integer = || word.trim().parse().unwrap_or_else(|_| number() as i64);
    let text = match letter {
        "d" | "i" | "u" => format!("{}", integer()),
        "x" => format!("{:x}", integer()),
        "X" => format!("{:X}", integer()),
        "o" => format!("{:o}", integer()),
        "f" | "g" | "e" => format!("{:.*}", checked_width(precision.unwrap_or(6))?, number()),
        "c" => word.chars().take(1).collect(),
        "b" => escaped(word),
        "q" => format!("'{word}'"),
        _ => word.chars().take(precision.unwrap_or(usize::MAX)).collect(),
    };
    let aligns_left = width.contains('-');
    let pads_with_zeros =
        width.trim_start_matches(['-', '+', ' ']).starts_with('0') && letter != "s";
    let width = checked_width(width.trim_start_matches(['-', '+', ' ', '0']).parse().unwrap_or(0))?;
    Ok(match (aligns_left, pads_with_zeros) {
        (true, _) => format!("{text:width$}"),
        (_, true) => format!("{text:0>width$}"),
        _ => format!("{text:>width$}"),
    })
}
