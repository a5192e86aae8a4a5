//! The tokens of an `awk` program.

use crate::shell::regex::escape;
use crate::shell::text::format::number_prefix;

#[derive(Clone, PartialEq)]
pub(super) enum Token<'a> {
    Number(f64),
    Text(String),
    Regex(&'a str),
    Name(&'a str),
    Function(&'static str),
    /// An operator, a keyword or a newline.
    Symbol(&'static str),
}

/// The operators, separated by spaces. Each comes before those that are a prefix of it.
const OPERATORS: &str = "&& || == != <= >= !~ ++ -- += -= *= /= %= ^= { } ( ) [ ] ; , $ = < > ~ ! \
    + - * / % ^ ? : \n";
const KEYWORDS: &str = "BEGIN END print printf if else while do for in break continue next exit \
    delete";
const FUNCTIONS: &str = "length substr index split sub gsub match sprintf tolower toupper int sqrt \
    fflush";
/// Names that mean something in GNU awk and are not simulated.
const RESERVED: &str = "function func return getline nextfile switch case default BEGINFILE \
    ENDFILE ARGC ARGV ARGIND CONVFMT OFMT ERRNO FIELDWIDTHS FPAT IGNORECASE PROCINFO RT SYMTAB \
    FUNCTAB PREC ROUNDMODE BINMODE LINT TEXTDOMAIN system close rand srand exp log sin cos atan2 \
    gensub patsplit strtonum asort asorti systime strftime mktime and or xor compl lshift rshift \
    isarray typeof";

pub(super) fn is_reserved(name: &str) -> bool {
    RESERVED.split(' ').any(|it| it == name)
}

pub(super) fn tokens(mut rest: &str, max: usize) -> Option<Vec<Token<'_>>> {
    let mut tokens = Vec::new();
    while let Some(letter) = rest.chars().next() {
        // After a value a slash divides; anywhere else a regular expression begins.
        let divides = tokens.last().is_some_and(|last| match last {
            Token::Symbol(symbol) => [")", "]", "++", "--"].contains(symbol),
            _ => true,
        });
        let (token, len) = match letter {
            ' ' | '\t' | '\r' => (None, 1),
            '\\' if rest.starts_with("\\\n") => (None, 2),
            '#' => (None, rest.find('\n').unwrap_or(rest.len())),
            '"' => {
                let len = literal_len(rest)?;
                (Some(Token::Text(unescape(&rest[1..len - 1])?)), len)
            }
            '/' if !divides => {
                let len = literal_len(rest)?;
                (Some(Token::Regex(&rest[1..len - 1])), len)
            }
            '0'..='9' | '.' => {
                let (number, after) = number_prefix(rest)?;
                let next = rest[1..].chars().next().filter(|_| letter == '0');
                // Octal and hexadecimal constants differ between awks.
                if next.is_some_and(|next| next.is_ascii_digit() || "xX".contains(next)) {
                    return None;
                }
                (Some(Token::Number(number)), rest.len() - after.len())
            }
            'a'..='z' | 'A'..='Z' | '_' => word(rest).map(|(token, len)| (Some(token), len))?,
            _ => {
                let operator = OPERATORS.split(' ').find(|it| rest.starts_with(it))?;
                (Some(Token::Symbol(operator)), operator.len())
            }
        };
        tokens.extend(token);
        rest = (tokens.len() <= max).then_some(&rest[len..])?;
    }
    Some(tokens)
}

/// The keyword, function or name at the start of the text, and its length in bytes.
fn word(text: &str) -> Option<(Token<'_>, usize)> {
    let len = text.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(text.len());
    let (name, after) = text.split_at(len);
    let find_in = |list: &'static str| list.split(' ').find(|it| *it == name);
    let token = find_in(KEYWORDS).map(Token::Symbol).or(find_in(FUNCTIONS).map(Token::Function));
    let is_variable = !is_reserved(name) && !after.starts_with('(');
    Some((token.or(is_variable.then_some(Token::Name(name)))?, len))
}

/// The length of a string or a regular expression, with its delimiters.
fn literal_len(text: &str) -> Option<usize> {
    let bytes = text.as_bytes();
    let (mut at, mut bracket_at) = (1, None);
    loop {
        match (*bytes.get(at)?, bracket_at) {
            (b'\n', _) => return None,
            (b'\\', _) => at += 1,
            (b'[', None) if bytes[0] == b'/' => bracket_at = Some(at + 1),
            (b']', Some(start)) if !matches!(&bytes[start..at], b"" | b"^") => bracket_at = None,
            (byte, None) if byte == bytes[0] => return Some(at + 1),
            _ => {}
        }
        at += 1;
    }
}

/// Resolves the backslashes of a string. GNU awk drops one that means nothing.
pub(super) fn unescape(text: &str) -> Option<String> {
    let (mut out, mut letters) = (String::new(), text.chars());
    while let Some(letter) = letters.next() {
        out.push(match (letter, escape(letters.as_str(), true)) {
            ('\\', Some((letter, len))) => {
                letters.nth(len - 1);
                letter
            }
            ('\\', None) => match letters.next().unwrap_or('\\') {
                'b' => '\x08',
                'x' | '0'..='7' | '\n' => return None,
                other => other,
            },
            _ => letter,
        });
    }
    Some(out)
}
