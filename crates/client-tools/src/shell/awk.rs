//! `awk`, as far as one-liners go: patterns, fields, `print`, `printf`, sums and comparisons.
//!
//! Absent: loops, arrays, functions of one's own. A program that has them is not known here.

mod run;

use super::regex::Regex;
pub(super) use run::run;

#[derive(Clone, PartialEq, Debug)]
enum Token {
    Number(String),
    Text(String),
    Like(String),
    Name(String),
    Sign(&'static str),
}

const SIGNS: [&str; 33] = [
    "&&", "||", "==", "!=", "<=", ">=", "!~", "++", "--", "+=", "-=", "{", "}", "(", ")", ";", ",",
    "$", "=", "<", ">", "~", "!", "+", "-", "*", "/", "%", "\n", "?", ":", "[", "]",
];

#[derive(Clone, Debug)]
enum Value {
    Fixed(String),
    Like(Regex),
    Variable(String),
    Field(Box<Value>),
    Two(&'static str, Box<Value>, Box<Value>),
    Not(Box<Value>),
    If(Box<Value>, Box<Value>, Box<Value>),
    Call(String, Vec<Value>),
    Set(String, Box<Value>),
}

#[derive(Clone, Debug)]
enum Does {
    Print(Vec<Value>),
    Printf(Vec<Value>),
    Value(Value),
    If(Value, Vec<Does>, Vec<Does>),
    Next,
    Exit(Option<Value>),
}

#[derive(Clone, Debug)]
enum When {
    Begin,
    End,
    Always,
    If(Value),
}

/// A chain of operators is as deep as it is long.
const MOST_TOKENS: usize = 1000;

/// A program: what to do, and when.
#[derive(Clone, Debug)]
pub(super) struct AwkProgram(Vec<(When, Vec<Does>)>);

impl AwkProgram {
    /// Whether it has nothing but BEGIN.
    pub(super) fn reads_nothing(&self) -> bool {
        self.0.iter().all(|(when, _)| matches!(when, When::Begin))
    }
}

/// Reads a program; `None` if it has something that is not known here.
pub(super) fn read(text: &str) -> Option<AwkProgram> {
    let tokens = tokens(text).filter(|tokens| tokens.len() <= MOST_TOKENS)?;
    let mut reader = Reader { tokens, at: 0, depth: 0, compares: false };
    let mut rules = Vec::new();
    loop {
        while reader.takes("\n") || reader.takes(";") {}
        if reader.at == reader.tokens.len() {
            return Some(AwkProgram(rules));
        }
        let when = if reader.name("BEGIN") {
            When::Begin
        } else if reader.name("END") {
            When::End
        } else if reader.tokens.get(reader.at) == Some(&Token::Sign("{")) {
            When::Always
        } else {
            When::If(reader.test()?)
        };
        let does = if reader.takes("{") { reader.block()? } else { vec![Does::Print(Vec::new())] };
        rules.push((when, does));
    }
}

fn tokens(text: &str) -> Option<Vec<Token>> {
    let letters: Vec<char> = text.chars().collect();
    let (mut tokens, mut at) = (Vec::new(), 0);
    while let Some(&letter) = letters.get(at) {
        let run = |fits: &dyn Fn(char) -> bool| {
            letters[at..].iter().take_while(|c| fits(**c)).collect::<String>()
        };
        // After a value a slash divides; anywhere else an expression begins.
        let divides = matches!(
            tokens.last(),
            Some(Token::Number(_) | Token::Name(_) | Token::Text(_) | Token::Sign(")" | "]"))
        );
        if letter == '#' {
            at += run(&|c| c != '\n').chars().count();
        } else if letter == '"' || letter == '/' && !divides {
            let (mut text, mut end) = (String::new(), at + 1);
            while *letters.get(end)? != letter {
                if letters[end] == '\\' {
                    end += 1;
                    let next = *letters.get(end)?;
                    match letter {
                        '"' => text.push(super::syntax::unescaped(next)),
                        _ if next == '/' => text.push('/'),
                        _ => text.extend(['\\', next]),
                    }
                } else {
                    text.push(letters[end]);
                }
                end += 1;
            }
            tokens.push(if letter == '"' { Token::Text(text) } else { Token::Like(text) });
            at = end + 1;
        } else if letter.is_ascii_digit() || letter == '.' {
            let number = run(&|c| c.is_ascii_digit() || c == '.');
            at += number.len();
            tokens.push(Token::Number(number));
        } else if letter.is_ascii_alphabetic() || letter == '_' {
            let name = run(&|c| c.is_ascii_alphanumeric() || c == '_');
            at += name.len();
            tokens.push(Token::Name(name));
        } else if letter == ' ' || letter == '\t' || letter == '\r' {
            at += 1;
        } else {
            let rest: String = letters[at..].iter().take(2).collect();
            let sign = SIGNS.iter().find(|sign| rest.starts_with(**sign))?;
            at += sign.len();
            tokens.push(Token::Sign(sign));
        }
    }
    Some(tokens)
}

struct Reader {
    tokens: Vec<Token>,
    at: usize,
    depth: u32,
    /// Whether `>` compares: behind `print` it would lead into a file.
    compares: bool,
}

/// Operators from the loosest to the tightest; what stands side by side is joined between `+` and `<`.
const LEVELS: [&[&str]; 6] =
    [&["||"], &["&&"], &["~", "!~"], &["==", "!=", "<=", ">=", "<"], &["+", "-"], &["*", "/", "%"]];

impl Reader {
    fn takes(&mut self, sign: &str) -> bool {
        let there = matches!(self.tokens.get(self.at), Some(Token::Sign(next)) if *next == sign);
        self.at += usize::from(there);
        there
    }
    fn name(&mut self, name: &str) -> bool {
        let there = matches!(self.tokens.get(self.at), Some(Token::Name(next)) if next == name);
        self.at += usize::from(there);
        there
    }
    fn block(&mut self) -> Option<Vec<Does>> {
        let mut all = Vec::new();
        loop {
            while self.takes("\n") || self.takes(";") {}
            if self.takes("}") {
                return Some(all);
            }
            all.push(self.statement()?);
        }
    }
    fn body(&mut self) -> Option<Vec<Does>> {
        while self.takes("\n") {}
        if self.takes("{") { self.block() } else { Some(vec![self.statement()?]) }
    }
    fn ends(&self) -> bool {
        matches!(self.tokens.get(self.at), None | Some(Token::Sign("\n" | ";" | "}" | ">" | ")")))
    }
    fn statement(&mut self) -> Option<Does> {
        self.depth += 1;
        if 40 < self.depth {
            return None;
        }
        let does = if self.name("print") {
            Does::Print(self.values()?)
        } else if self.name("printf") {
            Does::Printf(self.values()?)
        } else if self.name("next") {
            Does::Next
        } else if self.name("exit") {
            Does::Exit(if self.ends() { None } else { Some(self.value()?) })
        } else if self.name("if") {
            if !self.takes("(") {
                return None;
            }
            let test = self.test()?;
            if !self.takes(")") {
                return None;
            }
            let yes = self.body()?;
            let before = self.at;
            while self.takes("\n") || self.takes(";") {}
            let no = if self.name("else") {
                self.body()?
            } else {
                self.at = before;
                Vec::new()
            };
            Does::If(test, yes, no)
        } else {
            Does::Value(self.value()?)
        };
        self.depth -= 1;
        Some(does)
    }
    /// What `print` is given, perhaps in parentheses.
    fn values(&mut self) -> Option<Vec<Value>> {
        let mut all = Vec::new();
        if self.ends() {
            return Some(all);
        }
        let before = self.at;
        if self.takes("(") {
            loop {
                all.push(self.value()?);
                if !self.takes(",") {
                    break;
                }
            }
            if self.takes(")") && self.ends() {
                return Some(all);
            }
            self.at = before;
            all.clear();
        }
        loop {
            all.push(self.value()?);
            if !self.takes(",") {
                // Output into files and pipes is not known.
                return matches!(
                    self.tokens.get(self.at),
                    None | Some(Token::Sign("\n" | ";" | "}"))
                )
                .then_some(all);
            }
        }
    }
    fn test(&mut self) -> Option<Value> {
        let before = std::mem::replace(&mut self.compares, true);
        let value = self.value();
        self.compares = before;
        value
    }
    fn value(&mut self) -> Option<Value> {
        self.depth += 1;
        if 40 < self.depth {
            return None;
        }
        let value = self.level(0)?;
        let value = match value {
            Value::Variable(name) if self.takes("=") => Value::Set(name, Box::new(self.value()?)),
            Value::Variable(name) if self.takes("+=") => {
                let sum = Value::Two(
                    "+",
                    Box::new(Value::Variable(name.clone())),
                    Box::new(self.value()?),
                );
                Value::Set(name, Box::new(sum))
            }
            Value::Variable(name) if self.takes("++") => {
                let one = Value::Fixed("1".into());
                Value::Set(
                    name.clone(),
                    Box::new(Value::Two("+", Box::new(Value::Variable(name)), Box::new(one))),
                )
            }
            test if self.takes("?") => {
                let yes = self.value()?;
                if !self.takes(":") {
                    return None;
                }
                Value::If(Box::new(test), Box::new(yes), Box::new(self.value()?))
            }
            value => value,
        };
        self.depth -= 1;
        Some(value)
    }
    fn level(&mut self, level: usize) -> Option<Value> {
        if level == 4 {
            return self.joined();
        }
        let Some(signs) = LEVELS.get(level) else { return self.unary() };
        let mut left = self.level(level + 1)?;
        loop {
            let greater = level == 3 && self.compares && self.takes(">");
            let sign =
                if greater { Some(&">") } else { signs.iter().find(|sign| self.takes(sign)) };
            let Some(sign) = sign else { return Some(left) };
            left = Value::Two(sign, Box::new(left), Box::new(self.level(level + 1)?));
        }
    }
    fn joined(&mut self) -> Option<Value> {
        let mut left = self.sum()?;
        while matches!(
            self.tokens.get(self.at),
            Some(Token::Number(_) | Token::Text(_) | Token::Name(_) | Token::Sign("$" | "("))
        ) {
            left = Value::Two("", Box::new(left), Box::new(self.sum()?));
        }
        Some(left)
    }
    fn sum(&mut self) -> Option<Value> {
        let mut left = self.level(5)?;
        while let Some(sign) = LEVELS[4].iter().find(|sign| self.takes(sign)) {
            left = Value::Two(sign, Box::new(left), Box::new(self.level(5)?));
        }
        Some(left)
    }
    fn unary(&mut self) -> Option<Value> {
        self.depth += 1;
        if 80 < self.depth {
            return None;
        }
        let value = if self.takes("!") {
            Value::Not(Box::new(self.unary()?))
        } else if self.takes("-") {
            Value::Two("-", Box::new(Value::Fixed("0".into())), Box::new(self.unary()?))
        } else if self.takes("$") {
            Value::Field(Box::new(self.unary()?))
        } else if self.takes("(") {
            let value = self.test()?;
            if !self.takes(")") {
                return None;
            }
            value
        } else {
            let token = self.tokens.get(self.at)?.clone();
            self.at += 1;
            match token {
                Token::Number(text) | Token::Text(text) => Value::Fixed(text),
                Token::Like(text) => Value::Like(Regex::new(&text, true, false)?),
                Token::Name(name) if self.takes("(") => {
                    let mut args = Vec::new();
                    while !self.takes(")") {
                        args.push(self.value()?);
                        self.takes(",");
                    }
                    let known =
                        ["length", "substr", "index", "toupper", "tolower", "int", "gsub", "sub"];
                    if !known.contains(&name.as_str()) {
                        return None;
                    }
                    Value::Call(name, args)
                }
                Token::Name(name) => Value::Variable(name),
                Token::Sign(_) => return None,
            }
        };
        self.depth -= 1;
        Some(value)
    }
}
