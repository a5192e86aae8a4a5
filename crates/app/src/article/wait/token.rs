//! Tokenises an article's comment about waiting into durations and the kinds of words that `words.txt` lists.

use std::sync::LazyLock;

static WORDS: LazyLock<Vec<(&str, Token)>> = LazyLock::new(|| {
    let rows = include_str!("words.txt").lines().filter_map(|line| line.split_once(": "));
    rows.flat_map(|(kind, words)| words.split(", ").map(|word| (word, Token::named(kind))))
        .collect()
});

#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Token {
    /// A verb that tells the reader to wait.
    Wait,
    /// A verb that means waiting only beside a duration, unlike in "pause the master for 5 seconds".
    Pause,
    /// The verb of "count to 30", which is a noun in "set the count to 30".
    Count,
    /// A verb that may also describe a setting, as in "give the key 5 seconds".
    Give,
    /// A word that makes the next duration a time that has passed.
    After,
    /// A word that makes the previous duration a time that has passed.
    Later,
    /// Like `Later`, in languages that also use the word for "expires after 5 seconds".
    AfterSuffix,
    /// A word that makes the next duration a time that has not passed.
    Before,
    /// A word that says that no time passes.
    Now,
    /// A word that says that no time passes after some event.
    RightAfter,
    /// An event that the cluster takes time to reach.
    Recovery,
    /// A verb for stopping a server.
    Stop,
    /// A verb for starting a server.
    Start,
    /// A word that refers to running the command.
    Check,
    /// A word that adds a wait to the previous one.
    More,
    /// A word that shows a duration to be something other than the reader's wait.
    Description,
    /// A word that makes the duration beside it a lower bound.
    AtLeast,
    /// A word that says how long something may take.
    Estimate,
    /// A word that puts a condition on the end of a wait.
    Until,
    /// The `t` of `t+30s`.
    Clock,
    /// The name of a timeout.
    Timeout,
    /// A word that changes nothing.
    Filler,
    /// "A" or "an", which is 1 before a unit.
    Article,
    /// Half a unit more.
    Half,
    /// A number in digits.
    Number(f64),
    /// A number in letters.
    Numeral(f64),
    /// A unit of time, with its length in milliseconds.
    Unit(f64),
    /// An amount, and the length of its unit in milliseconds.
    Duration(f64, f64),
    /// The end of a clause.
    Break,
    Other,
}

impl Token {
    fn named(kind: &str) -> Token {
        let (name, value) = kind.split_once(' ').unwrap_or((kind, "0"));
        let value = value.parse().expect("the table has a number");
        match name {
            "wait" => Token::Wait,
            "pause" => Token::Pause,
            "count" => Token::Count,
            "after" => Token::After,
            "later" => Token::Later,
            "give" => Token::Give,
            "after-suffix" => Token::AfterSuffix,
            "before" => Token::Before,
            "right-after" => Token::RightAfter,
            "recovery" => Token::Recovery,
            "stop" => Token::Stop,
            "start" => Token::Start,
            "now" => Token::Now,
            "check" => Token::Check,
            "more" => Token::More,
            "description" => Token::Description,
            "at-least" => Token::AtLeast,
            "estimate" => Token::Estimate,
            "until" => Token::Until,
            "clock" => Token::Clock,
            "timeout" => Token::Timeout,
            "minutes" => Token::Duration(value, 60_000.0),
            "filler" => Token::Filler,
            "article" => Token::Article,
            "half" => Token::Half,
            "numeral" => Token::Numeral(value),
            "unit" => Token::Unit(value),
            "other" => Token::Other,
            _ => unreachable!("the table has an unknown kind of word"),
        }
    }
}

/// The tokens of a comment, without fillers.
pub(super) fn read(comment: &str) -> Vec<Token> {
    let text = comment.split_whitespace().collect::<Vec<_>>().join(" ");
    let (mut tokens, mut at) = (Vec::new(), 0);
    while let Some((length, token)) = first(&text[at..]) {
        let is_within_word = text[..at].ends_with(char::is_alphabetic);
        match (token, tokens.last()) {
            (_, Some(Token::Number(_) | Token::Duration(..))) if text[at..].starts_with('+') => {
                tokens.push(Token::AtLeast)
            }
            (Token::Filler, _) => {}
            (Token::Count, None | Some(Token::Break)) => tokens.push(Token::Wait),
            (Token::Count, _) => tokens.push(Token::Other),
            (Token::Number(divisor), Some(&Token::Number(amount)))
                if text[..at].ends_with('/') && amount < divisor =>
            {
                tokens.pop();
                tokens.push(Token::Number(amount / divisor));
            }
            // Korean numerals are also particles, and syllables of other words.
            (Token::Numeral(_), last)
                if is_within_word && !matches!(last, Some(Token::Numeral(_))) => {}
            // Only within a word is "five ten" fifty. Otherwise it is a range.
            (Token::Numeral(10.0), Some(&Token::Numeral(tens))) if is_within_word => {
                tokens.pop();
                tokens.push(Token::Numeral(tens * 10.0));
            }
            // `1M` is a million, and `k8s` a name.
            (Token::Unit(_), _) if &text[at..at + length] == "M" => tokens.push(Token::Other),
            (Token::Number(_), Some(Token::Other))
                if text[..at].ends_with(|it: char| it.is_ascii_alphabetic()) => {}
            _ => tokens.push(token),
        }
        while combine(&mut tokens) {}
        at += length;
    }
    tokens
}

/// The length and the kind of the word with which a text begins.
fn first(text: &str) -> Option<(usize, Token)> {
    let letter = text.chars().next()?;
    let leading_run =
        |is_part: fn(char) -> bool| &text[..text.find(|it| !is_part(it)).unwrap_or(text.len())];
    if letter.is_ascii_digit() {
        let digits =
            leading_run(|it| it.is_ascii_digit() || ".,".contains(it)).trim_end_matches(['.', ',']);
        let has_groups = digits.split(',').skip(1).all(|it| it.len() == 3);
        let number = digits.replace(',', if has_groups { "" } else { "." }).parse();
        return Some((digits.len(), number.map_or(Token::Other, Token::Number)));
    }
    if !letter.is_alphabetic() {
        let token =
            if ".,;:()!?，。（）".contains(letter) { Token::Break } else { Token::Filler };
        return Some((letter.len_utf8(), token));
    }
    let known_words = WORDS.iter().filter(|(word, _)| {
        text.split_at_checked(word.len()).is_some_and(|(start, rest)| {
            start.eq_ignore_ascii_case(word)
                && !(word.is_ascii() && rest.starts_with(|it: char| it.is_ascii_alphabetic()))
        })
    });
    let unknown =
        (leading_run(|it| it.is_ascii_alphabetic()).len().max(letter.len_utf8()), Token::Other);
    Some(
        known_words
            .map(|(word, token)| (word.len(), *token))
            .max_by_key(|it| it.0)
            .unwrap_or(unknown),
    )
}

/// Joins the last tokens if they are parts of one number or duration. A range becomes its upper end.
fn combine(tokens: &mut Vec<Token>) -> bool {
    use Token::{Article, AtLeast, Duration, Half, More, Number, Numeral, Other, Unit};
    let (replaced_count, replacement) = match tokens[..] {
        [.., Numeral(tens), Numeral(ones)] if 10.0 <= tens && ones < 10.0 => {
            (2, vec![Numeral(tens + ones)])
        }
        [.., Number(amount) | Numeral(amount), Half] => (2, vec![Number(amount + 0.5)]),
        [.., Number(amount) | Numeral(amount), Unit(unit)] => (2, vec![Duration(amount, unit)]),
        [.., Number(amount) | Numeral(amount), word @ (More | AtLeast), Unit(unit)] => {
            (3, vec![word, Duration(amount, unit)])
        }
        // "A second" is a figure of speech, or a second node.
        [.., Article, Unit(1000.0), Token::Later] => (3, vec![Duration(1.0, 1000.0), Token::Later]),
        [.., Article, Unit(unit)] if 1000.0 < unit => (2, vec![Duration(1.0, unit)]),
        [.., before, More, Unit(unit)] if before != Other => (1, vec![Duration(1.0, unit)]),
        [.., Duration(amount, unit), Half] => (2, vec![Duration(amount + 0.5, unit)]),
        [.., Duration(whole, large), Duration(rest, unit)] if unit < large => {
            (2, vec![Duration(whole * large / unit + rest, unit)])
        }
        [.., Article | Number(_) | Numeral(_) | Duration(..), last @ Duration(..)] => {
            (2, vec![last])
        }
        _ => return false,
    };
    tokens.splice(tokens.len() - replaced_count.., replacement);
    true
}
