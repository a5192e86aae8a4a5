//! From words and operators to commands.
//!
//! What POSIX and the usual parts of bash have: lists, pipelines, compound commands, functions, arrays,
//! redirections. Absent: `select`, `coproc`, process substitution. A script with one of them, or one that is
//! broken, is an error as a whole, as it is for a real shell.

mod lex;

use super::syntax::{
    Assign, Command, Item, Kind, List, Part, Pipeline, Redirect, Then, Value, What, Word,
};
use lex::{Lexer, Token};
use std::sync::Arc;

/// A script that cannot be read.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Broken;

type Read<T> = Result<T, Broken>;

/// Reads a script.
pub(super) fn parse(text: &str) -> Read<List> {
    parse_at(text, 0)
}

/// Reads a script that stands so deep in another one.
pub(super) fn parse_at(text: &str, depth: u32) -> Read<List> {
    let mut lexer = Lexer::new(text);
    lexer.depth = depth;
    let mut parser = Parser { lexer: &mut lexer, ahead: None };
    let list = parser.list(&[])?;
    match parser.peek()? {
        Token::End => Ok(list),
        _ => Err(Broken),
    }
}

impl Lexer {
    /// The commands up to the `)` of a `$(`.
    pub(super) fn list_until_parenthesis(&mut self) -> Read<List> {
        let mut parser = Parser { lexer: self, ahead: None };
        let list = parser.list(&[])?;
        parser.sign(")")?;
        Ok(list)
    }
}

struct Parser<'a> {
    lexer: &'a mut Lexer,
    ahead: Option<Token>,
}

impl Parser<'_> {
    fn next(&mut self) -> Read<Token> {
        match self.ahead.take() {
            Some(token) => Ok(token),
            None => self.lexer.token(),
        }
    }
    fn peek(&mut self) -> Read<&Token> {
        let token = self.next()?;
        Ok(self.ahead.insert(token))
    }
    fn takes(&mut self, sign: &str) -> Read<bool> {
        let there = matches!(self.peek()?, Token::Sign(next) if *next == sign);
        if there {
            self.ahead = None;
        }
        Ok(there)
    }
    fn sign(&mut self, sign: &str) -> Read<()> {
        if self.takes(sign)? { Ok(()) } else { Err(Broken) }
    }
    fn newlines(&mut self) -> Read<()> {
        while self.takes("\n")? {}
        Ok(())
    }
    /// Whether the next word is this keyword; it is taken.
    fn keyword(&mut self, word: &str) -> Read<bool> {
        let there = matches!(self.peek()?, Token::Word(next) if next.letters() == Some(word));
        if there {
            self.ahead = None;
        }
        Ok(there)
    }
    fn expect(&mut self, word: &str) -> Read<()> {
        if self.keyword(word)? { Ok(()) } else { Err(Broken) }
    }

    /// Commands up to one of these keywords, which stays; or up to a sign that no command begins with.
    fn list(&mut self, ends: &[&str]) -> Read<List> {
        self.lexer.enter()?;
        let mut items = Vec::new();
        loop {
            while self.takes("\n")? || self.takes(";")? {}
            match self.peek()? {
                Token::End | Token::Sign(")" | ";;" | ";;&") => break,
                Token::Word(word) if word.letters().is_some_and(|word| ends.contains(&word)) => {
                    break;
                }
                Token::Word(_) | Token::Sign(_) => items.push(self.item()?),
            }
        }
        self.lexer.depth -= 1;
        Ok(items.into())
    }

    fn item(&mut self) -> Read<Item> {
        let first = self.pipeline()?;
        let mut rest = Vec::new();
        loop {
            let then = if self.takes("&&")? {
                Then::IfTrue
            } else if self.takes("||")? {
                Then::IfFalse
            } else {
                break;
            };
            self.newlines()?;
            rest.push((then, self.pipeline()?));
        }
        let background = self.takes("&")?;
        let ended = match self.peek()? {
            Token::End | Token::Sign("\n" | ";" | ")" | ";;" | ";;&") => true,
            _ => background,
        };
        if ended { Ok(Item { first, rest, background }) } else { Err(Broken) }
    }

    fn pipeline(&mut self) -> Read<Pipeline> {
        let negated = self.keyword("!")?;
        let mut commands = vec![self.command()?];
        while self.takes("|")? || self.takes("|&")? {
            self.newlines()?;
            commands.push(self.command()?);
        }
        Ok(Pipeline { negated, commands })
    }

    fn command(&mut self) -> Read<Command> {
        self.lexer.enter()?;
        let what = match self.compound()? {
            Some(what) => what,
            None => return self.simple(),
        };
        self.lexer.depth -= 1;
        let mut redirects = Vec::new();
        while let Some(redirect) = self.redirect()? {
            redirects.push(redirect);
        }
        Ok(Command { what, redirects })
    }

    fn compound(&mut self) -> Read<Option<What>> {
        if self.takes("(")? {
            if self.lexer.peek() == Some('(') {
                self.lexer.at += 1;
                return Ok(Some(What::Number(self.lexer.arithmetic()?)));
            }
            let list = self.list(&[])?;
            self.sign(")")?;
            return Ok(Some(What::Subshell(list)));
        }
        let Token::Word(word) = self.peek()? else { return Ok(None) };
        let word = word.letters().unwrap_or_default().to_owned();
        let what = match word.as_str() {
            "{" => self.group()?,
            "if" => self.condition()?,
            "while" | "until" => {
                self.ahead = None;
                let test = self.list(&["do"])?;
                What::Loop { until: word == "until", test, body: self.body()? }
            }
            "for" => self.for_loop()?,
            "case" => self.case()?,
            "[[" => self.test()?,
            "function" => {
                self.ahead = None;
                let Token::Word(name) = self.next()? else { return Err(Broken) };
                let name = name.letters().ok_or(Broken)?.to_owned();
                if self.takes("(")? {
                    self.sign(")")?;
                }
                self.function(name)?
            }
            _ => return Ok(None),
        };
        Ok(Some(what))
    }

    fn group(&mut self) -> Read<What> {
        self.ahead = None;
        let list = self.list(&["}"])?;
        self.expect("}")?;
        Ok(What::Group(list))
    }

    fn condition(&mut self) -> Read<What> {
        let (mut branches, mut otherwise) = (Vec::new(), None);
        while self.keyword("if")? || self.keyword("elif")? {
            let test = self.list(&["then"])?;
            self.expect("then")?;
            branches.push((test, self.list(&["elif", "else", "fi"])?));
        }
        if self.keyword("else")? {
            otherwise = Some(self.list(&["fi"])?);
        }
        self.expect("fi")?;
        Ok(What::If { branches, otherwise })
    }

    /// `do ... done`
    fn body(&mut self) -> Read<List> {
        while self.takes("\n")? || self.takes(";")? {}
        self.expect("do")?;
        let body = self.list(&["done"])?;
        self.expect("done")?;
        Ok(body)
    }

    fn for_loop(&mut self) -> Read<What> {
        self.ahead = None;
        if self.takes("(")? {
            self.lexer.at += 1;
            let mut part = || {
                let part = self.lexer.word(&|letter| letter == ';');
                self.lexer.at += 1;
                part
            };
            let parts = [part()?, part()?, self.lexer.arithmetic()?];
            return Ok(What::Count { parts, body: self.body()? });
        }
        let Token::Word(name) = self.next()? else { return Err(Broken) };
        let name = name.letters().ok_or(Broken)?.to_owned();
        self.newlines()?;
        let mut words = None;
        if self.keyword("in")? {
            let words = words.insert(Vec::new());
            while let Token::Word(_) = self.peek()? {
                if let Token::Word(word) = self.next()? {
                    words.push(word);
                }
            }
        }
        Ok(What::For { name, words, body: self.body()? })
    }

    fn case(&mut self) -> Read<What> {
        self.ahead = None;
        let Token::Word(word) = self.next()? else { return Err(Broken) };
        self.newlines()?;
        self.expect("in")?;
        let mut arms = Vec::new();
        loop {
            self.newlines()?;
            if self.keyword("esac")? {
                return Ok(What::Case { word, arms });
            }
            self.takes("(")?;
            let mut patterns = Vec::new();
            loop {
                let Token::Word(pattern) = self.next()? else { return Err(Broken) };
                patterns.push(pattern);
                if !self.takes("|")? {
                    break;
                }
            }
            self.sign(")")?;
            arms.push((patterns, self.list(&["esac"])?));
            let _last = self.takes(";;")? || self.takes(";;&")?;
        }
    }

    /// `[[ ... ]]`: what follows `=~` is one word, whatever signs are in it.
    fn test(&mut self) -> Read<What> {
        self.ahead = None;
        let mut words = Vec::new();
        loop {
            match self.next()? {
                Token::End => return Err(Broken),
                Token::Sign("\n") => {}
                Token::Sign(sign) => words.push(Word::plain(sign)),
                Token::Word(word) if word.letters() == Some("]]") => return Ok(What::Test(words)),
                Token::Word(word) => {
                    let matches = word.letters() == Some("=~");
                    words.push(word);
                    if matches {
                        while self.lexer.peek() == Some(' ') {
                            self.lexer.at += 1;
                        }
                        words.push(self.lexer.word(&char::is_whitespace)?);
                    }
                }
            }
        }
    }

    fn function(&mut self, name: String) -> Read<What> {
        self.newlines()?;
        Ok(What::Function { name, body: Arc::new(self.command()?) })
    }

    fn simple(&mut self) -> Read<Command> {
        let (mut assigns, mut words, mut redirects) = (Vec::new(), Vec::new(), Vec::new());
        loop {
            if let Some(redirect) = self.redirect()? {
                redirects.push(redirect);
                continue;
            }
            let Token::Word(_) = self.peek()? else { break };
            let Token::Word(word) = self.next()? else { break };
            if words.is_empty()
                && let Some(assign) = self.assign(&word)?
            {
                assigns.push(assign);
                continue;
            }
            let declares = matches!(
                words.first().and_then(Word::letters),
                Some("declare" | "local" | "export" | "readonly" | "typeset")
            );
            if declares
                && self.lexer.peek() == Some('(')
                && self.ahead.is_none()
                && let Some(assign) = self.assign(&word)?
            {
                assigns.push(assign);
                continue;
            }
            let is_first = words.is_empty() && assigns.is_empty();
            words.push(word);
            if is_first && self.takes("(")? {
                self.sign(")")?;
                let name = words.remove(0).letters().ok_or(Broken)?.to_owned();
                let what = self.function(name)?;
                self.lexer.depth -= 1;
                return Ok(Command { what, redirects });
            }
        }
        if assigns.is_empty() && words.is_empty() && redirects.is_empty() {
            return Err(Broken);
        }
        self.lexer.depth -= 1;
        Ok(Command { what: What::Simple { assigns, words }, redirects })
    }

    /// `name=value`, if the word is that.
    fn assign(&mut self, word: &Word) -> Read<Option<Assign>> {
        let Some(Part::Text { text, quoted: false }) = word.0.first() else { return Ok(None) };
        let Some((name, value)) = text.split_once('=') else { return Ok(None) };
        let append = name.ends_with('+');
        let name = name.trim_end_matches('+');
        let (name, index) = match name.strip_suffix(']').and_then(|name| name.split_once('[')) {
            Some((name, index)) => (name, Some(Word::plain(index))),
            None => (name, None),
        };
        if !is_name(name) {
            return Ok(None);
        }
        let name = name.to_owned();
        if value.is_empty() && word.0.len() == 1 && self.lexer.peek() == Some('(') {
            self.lexer.at += 1;
            let mut many = Vec::new();
            loop {
                match self.next()? {
                    Token::Word(word) => many.push(word),
                    Token::Sign("\n") => {}
                    Token::Sign(")") => break,
                    Token::Sign(_) | Token::End => return Err(Broken),
                }
            }
            return Ok(Some(Assign { name, index, append, value: Value::Many(many) }));
        }
        let first = Part::Text { text: value.to_owned(), quoted: false };
        let parts = std::iter::once(first).chain(word.0[1..].iter().cloned()).collect();
        Ok(Some(Assign { name, index, append, value: Value::One(Word(parts)) }))
    }

    fn redirect(&mut self) -> Read<Option<Redirect>> {
        let mut stream = None;
        if let Token::Word(word) = self.peek()?
            && let Some(number) = word.letters().and_then(|text| text.parse::<u8>().ok())
            && matches!(self.lexer.peek(), Some('<' | '>'))
        {
            stream = Some(number);
            self.ahead = None;
        }
        let Token::Sign(sign) = *self.peek()? else { return Ok(None) };
        let default = u8::from(!sign.starts_with('<'));
        if !sign.contains(['<', '>']) {
            return Ok(None);
        }
        self.ahead = None;
        let kind = match sign {
            "<<" | "<<-" => Kind::Text(self.lexer.here(sign == "<<-")?),
            _ => {
                let Token::Word(mut word) = self.next()? else { return Err(Broken) };
                let is_stream = word.letters().is_none_or(|text| {
                    text == "-" || text.bytes().all(|digit| digit.is_ascii_digit())
                });
                match sign {
                    "<" => Kind::From(word),
                    "<<<" => {
                        word.0.push(Part::Text { text: "\n".into(), quoted: true });
                        Kind::Text(word)
                    }
                    ">&" | "<&" if is_stream => Kind::Like(word),
                    _ => {
                        let both = sign.starts_with('&') || sign == ">&";
                        Kind::To { word, append: sign.ends_with(">>"), both }
                    }
                }
            }
        };
        Ok(Some(Redirect { stream: stream.unwrap_or(default), kind }))
    }
}

/// Whether a text may be a variable's name.
pub(super) fn is_name(text: &str) -> bool {
    let first = text.chars().next();
    first.is_some_and(|letter| letter.is_ascii_alphabetic() || letter == '_')
        && text.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_')
}
