//! Chooses the form of a Korean particle, which depends on the last sound of the word before it.
//!
//! `{ JOSA($peer, "이", "가") }` writes `7001이` and `7002가`. Fluent has no such function of its own.
//!
//! A Hangul syllable's offset from `가`, modulo 28, is its final consonant: 0 is none, and 8 is ㄹ (rieul).

use fluent_bundle::{FluentArgs, FluentValue};

/// JOSA(word, form after a consonant, form after a vowel): the word with the right form.
pub(super) fn josa<'a>(positional: &[FluentValue<'a>], _: &FluentArgs<'_>) -> FluentValue<'a> {
    let [word, after_consonant, after_vowel] = positional else { return FluentValue::Error };
    let (word, after_consonant, after_vowel) =
        (value_text(word), value_text(after_consonant), value_text(after_vowel));
    // `으로`, unlike the others, is `로` after ㄹ too.
    let form = match last_sound(&word) {
        Sound::Vowel => &after_vowel,
        Sound::Rieul if after_consonant.starts_with("으로") => &after_vowel,
        Sound::Rieul | Sound::Consonant => &after_consonant,
    };
    FluentValue::from(format!("{word}{form}"))
}

fn value_text(value: &FluentValue<'_>) -> String {
    match value {
        FluentValue::String(text) => text.to_string(),
        FluentValue::Number(number) => number.as_string().into_owned(),
        _ => String::new(),
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Sound {
    Vowel,
    Rieul,
    Consonant,
}

/// How the last letter or digit of `word` ends when it is read aloud in Korean.
fn last_sound(word: &str) -> Sound {
    let Some(last) = word.chars().rev().find(|c| c.is_alphanumeric()) else { return Sound::Vowel };
    match last {
        '가'..='힣' => match (last as u32 - '가' as u32) % 28 {
            0 => Sound::Vowel,
            8 => Sound::Rieul,
            _ => Sound::Consonant,
        },
        '1' | '7' | '8' | 'l' | 'L' | 'r' | 'R' => Sound::Rieul,
        '0' | '3' | '6' | 'm' | 'M' | 'n' | 'N' => Sound::Consonant,
        _ => Sound::Vowel,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_particle_follows_the_last_sound_of_a_port() {
        let write = |word: &'static str, forms: [&'static str; 2]| {
            let [closed, open] = forms;
            let args = [word.into(), closed.into(), open.into()];
            value_text(&josa(&args, &FluentArgs::new()))
        };
        let subjects = ["7001", "7002", "7003", "7004", "7005", "7006"];
        let written = subjects.map(|port| write(port, ["이", "가"]));
        assert_eq!(written, ["7001이", "7002가", "7003이", "7004가", "7005가", "7006이"]);
        assert_eq!(write("7001", ["으로", "로"]), "7001로");
        assert_eq!(write("7006", ["으로", "로"]), "7006으로");
        assert_eq!(write("슬롯", ["을", "를"]), "슬롯을");
    }
}
