//! Parses a shell script into commands.
//!
//! It covers POSIX and the common parts of bash: lists, pipelines, compound commands, functions, arrays and
//! redirections. `select` and `coproc` are not supported. A script that uses them or has a syntax error is rejected as
//! a whole.

mod lex;
pub(super) mod outline;
pub(super) mod pipelines;

use super::limit::Limit;
use super::syntax::{
    AndOrList, Assign, AssignedValue, CommandKind, CommandList, Connector, Pipeline, Redirect,
    RedirectKind, ShellCommand, Word, WordPart,
};
use lex::{Lexer, ShellToken};
use std::sync::Arc;

/// A syntax error.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct SyntaxError;

type ParseResult<T> = Result<T, SyntaxError>;

/// Reads a script.
pub(super) fn parse(text: &str) -> ParseResult<CommandList> {
    parse_at(text, 0)
}

/// Reads a script whose commands keep their line numbers. The error is the line that cannot be read.
pub(super) fn parse_procedure(text: &str) -> Result<CommandList, u32> {
    let mut lexer = Lexer::new(text);
    lexer.is_procedure = true;
    parse_all(&mut lexer).ok().filter(|_| !lexer.is_unfinished).ok_or(lexer.token_line)
}

/// Fails if a script is nested too deeply to be read.
pub(super) fn check_depth(text: &str) -> Result<(), Limit> {
    let mut lexer = Lexer::new(text);
    let is_too_deep = parse_all(&mut lexer).is_err() && lex::MAX_DEPTH <= lexer.depth;
    if is_too_deep { Err(Limit::Levels(lex::MAX_DEPTH)) } else { Ok(()) }
}

/// Whether more lines could complete a script.
pub(super) fn needs_more_lines(text: &str) -> bool {
    // An error in the last word is found before these characters, and one at the end of the text after them.
    let mut lexer = Lexer::new(&format!("{text}\n\n "));
    let is_broken = Parser { lexer: &mut lexer, lookahead: None }.list(&[]).is_err();
    lexer.is_unfinished || is_broken && lexer.text.len() <= lexer.position
}

/// Parses a script that is nested `depth` levels deep in another.
pub(super) fn parse_at(text: &str, depth: u32) -> ParseResult<CommandList> {
    let mut lexer = Lexer::new(text);
    lexer.depth = depth;
    parse_all(&mut lexer)
}

fn parse_all(lexer: &mut Lexer) -> ParseResult<CommandList> {
    let mut parser = Parser { lexer, lookahead: None };
    let list = parser.list(&[])?;
    match parser.peek()? {
        ShellToken::End => Ok(list),
        _ => Err(SyntaxError),
    }
}

impl Lexer {
    /// The commands up to the `)` of a `$(`.
    pub(super) fn list_until_parenthesis(&mut self) -> ParseResult<CommandList> {
        let mut parser = Parser { lexer: self, lookahead: None };
        let list = parser.list(&[])?;
        parser.expect_operator(")")?;
        Ok(list)
    }
}

struct Parser<'a> {
    lexer: &'a mut Lexer,
    lookahead: Option<ShellToken>,
}

impl Parser<'_> {
    fn next(&mut self) -> ParseResult<ShellToken> {
        match self.lookahead.take() {
            Some(token) => Ok(token),
            None => self.lexer.token(),
        }
    }
    fn peek(&mut self) -> ParseResult<&ShellToken> {
        let token = self.next()?;
        Ok(self.lookahead.insert(token))
    }
    fn eat_operator(&mut self, operator: &str) -> ParseResult<bool> {
        let is_next = matches!(self.peek()?, ShellToken::Operator(next) if *next == operator);
        if is_next {
            self.lookahead = None;
        }
        Ok(is_next)
    }
    fn expect_operator(&mut self, operator: &str) -> ParseResult<()> {
        if self.eat_operator(operator)? { Ok(()) } else { Err(SyntaxError) }
    }
    fn skip_newlines(&mut self) -> ParseResult<()> {
        while self.eat_operator("\n")? {}
        Ok(())
    }
    /// Consumes the next word if it is this keyword, and returns whether it was.
    fn eat_keyword(&mut self, word: &str) -> ParseResult<bool> {
        let is_next =
            matches!(self.peek()?, ShellToken::Word(next) if next.literal() == Some(word));
        if is_next {
            self.lookahead = None;
        }
        Ok(is_next)
    }
    fn expect(&mut self, word: &str) -> ParseResult<()> {
        if self.eat_keyword(word)? { Ok(()) } else { Err(SyntaxError) }
    }

    /// Parses commands up to one of the keywords in `ends`, which is not consumed, or up to a closing operator.
    fn list(&mut self, ends: &[&str]) -> ParseResult<CommandList> {
        self.lexer.enter()?;
        let mut items = Vec::new();
        loop {
            while self.eat_operator("\n")? || self.eat_operator(";")? {}
            match self.peek()? {
                ShellToken::End | ShellToken::Operator(")" | ";;" | ";;&") => break,
                ShellToken::Word(word)
                    if word.literal().is_some_and(|word| ends.contains(&word)) =>
                {
                    break;
                }
                ShellToken::Word(_) | ShellToken::Operator(_) => items.push(self.item()?),
            }
        }
        self.lexer.depth -= 1;
        Ok(items.into())
    }

    fn item(&mut self) -> ParseResult<AndOrList> {
        let first = self.pipeline()?;
        let mut rest = Vec::new();
        loop {
            let connector = if self.eat_operator("&&")? {
                Connector::IfTrue
            } else if self.eat_operator("||")? {
                Connector::IfFalse
            } else {
                break;
            };
            self.skip_newlines()?;
            rest.push((connector, self.pipeline()?));
        }
        let background = self.eat_operator("&")?;
        let is_terminated = match self.peek()? {
            ShellToken::End | ShellToken::Operator("\n" | ";" | ")" | ";;" | ";;&") => true,
            _ => background,
        };
        if is_terminated { Ok(AndOrList { first, rest, background }) } else { Err(SyntaxError) }
    }

    fn pipeline(&mut self) -> ParseResult<Pipeline> {
        let negated = self.eat_keyword("!")?;
        let mut commands = vec![self.command()?];
        while self.eat_operator("|")? || self.eat_operator("|&")? {
            self.skip_newlines()?;
            commands.push(self.command()?);
        }
        Ok(Pipeline { negated, commands })
    }

    fn command(&mut self) -> ParseResult<ShellCommand> {
        self.lexer.enter()?;
        self.peek()?;
        let line = if self.lexer.is_procedure { self.lexer.token_line } else { 0 };
        let command_kind = match self.compound()? {
            Some(command_kind) => command_kind,
            None => return self.simple(line),
        };
        self.lexer.depth -= 1;
        let mut redirects = Vec::new();
        while let Some(redirect) = self.redirect()? {
            redirects.push(redirect);
        }
        Ok(ShellCommand { kind: command_kind, redirects, line })
    }

    fn compound(&mut self) -> ParseResult<Option<CommandKind>> {
        if self.eat_operator("(")? {
            if self.lexer.peek() == Some('(') {
                self.lexer.position += 1;
                return Ok(Some(CommandKind::Arithmetic(self.lexer.arithmetic()?)));
            }
            let list = self.list(&[])?;
            self.expect_operator(")")?;
            return Ok(Some(CommandKind::Subshell(list)));
        }
        let ShellToken::Word(word) = self.peek()? else { return Ok(None) };
        let word = word.literal().unwrap_or_default().to_owned();
        let command_kind = match word.as_str() {
            "{" => self.group()?,
            "if" => self.condition()?,
            "while" | "until" => {
                self.lookahead = None;
                let test = self.list(&["do"])?;
                CommandKind::Loop { until: word == "until", test, body: self.body()? }
            }
            "for" => self.for_loop()?,
            "case" => self.case()?,
            "[[" => self.test()?,
            "then" | "elif" | "else" | "fi" | "do" | "done" | "esac" | "}"
                if self.lexer.is_procedure =>
            {
                return Err(SyntaxError);
            }
            "function" => {
                self.lookahead = None;
                let ShellToken::Word(name) = self.next()? else { return Err(SyntaxError) };
                let name = name.literal().ok_or(SyntaxError)?.to_owned();
                if self.eat_operator("(")? {
                    self.expect_operator(")")?;
                }
                self.function(name)?
            }
            _ => return Ok(None),
        };
        Ok(Some(command_kind))
    }

    fn group(&mut self) -> ParseResult<CommandKind> {
        self.lookahead = None;
        let list = self.list(&["}"])?;
        self.expect("}")?;
        Ok(CommandKind::Group(list))
    }

    fn condition(&mut self) -> ParseResult<CommandKind> {
        let (mut branches, mut otherwise) = (Vec::new(), None);
        while self.eat_keyword("if")? || self.eat_keyword("elif")? {
            let test = self.list(&["then"])?;
            self.expect("then")?;
            branches.push((test, self.list(&["elif", "else", "fi"])?));
        }
        if self.eat_keyword("else")? {
            otherwise = Some(self.list(&["fi"])?);
        }
        self.expect("fi")?;
        Ok(CommandKind::If { branches, otherwise })
    }

    /// `do ... done`
    fn body(&mut self) -> ParseResult<CommandList> {
        while self.eat_operator("\n")? || self.eat_operator(";")? {}
        self.expect("do")?;
        let body = self.list(&["done"])?;
        self.expect("done")?;
        Ok(body)
    }

    fn for_loop(&mut self) -> ParseResult<CommandKind> {
        self.lookahead = None;
        if self.eat_operator("(")? {
            self.lexer.position += 1;
            let mut part = || {
                let part = self.lexer.word(&|letter| letter == ';');
                self.lexer.position += 1;
                part
            };
            let parts = [part()?, part()?, self.lexer.arithmetic()?];
            return Ok(CommandKind::ArithmeticFor { parts, body: self.body()? });
        }
        let ShellToken::Word(name) = self.next()? else { return Err(SyntaxError) };
        let name = name.literal().ok_or(SyntaxError)?.to_owned();
        self.skip_newlines()?;
        let mut words = None;
        if self.eat_keyword("in")? {
            let words = words.insert(Vec::new());
            while let ShellToken::Word(_) = self.peek()? {
                if let ShellToken::Word(word) = self.next()? {
                    words.push(word);
                }
            }
        }
        Ok(CommandKind::For { name, words, body: self.body()? })
    }

    fn case(&mut self) -> ParseResult<CommandKind> {
        self.lookahead = None;
        let ShellToken::Word(word) = self.next()? else { return Err(SyntaxError) };
        self.skip_newlines()?;
        self.expect("in")?;
        let mut arms = Vec::new();
        loop {
            self.skip_newlines()?;
            if self.eat_keyword("esac")? {
                return Ok(CommandKind::Case { word, arms });
            }
            self.eat_operator("(")?;
            let mut patterns = Vec::new();
            loop {
                let ShellToken::Word(pattern) = self.next()? else { return Err(SyntaxError) };
                patterns.push(pattern);
                if !self.eat_operator("|")? {
                    break;
                }
            }
            self.expect_operator(")")?;
            arms.push((patterns, self.list(&["esac"])?));
            let _last =
                self.eat_operator(";;")? || !self.lexer.is_procedure && self.eat_operator(";;&")?;
        }
    }

    /// Parses `[[ ... ]]`. The pattern after `=~` is one word, even if it contains operators.
    fn test(&mut self) -> ParseResult<CommandKind> {
        self.lookahead = None;
        let mut words = Vec::new();
        loop {
            match self.next()? {
                ShellToken::End => return Err(SyntaxError),
                ShellToken::Operator("\n") => {}
                ShellToken::Operator(operator) => words.push(Word::plain(operator)),
                ShellToken::Word(word) if word.literal() == Some("]]") => {
                    return Ok(CommandKind::Test(words));
                }
                ShellToken::Word(word) => {
                    let matches = word.literal() == Some("=~");
                    words.push(word);
                    if matches {
                        while self.lexer.peek() == Some(' ') {
                            self.lexer.position += 1;
                        }
                        words.push(self.lexer.word(&char::is_whitespace)?);
                    }
                }
            }
        }
    }

    fn function(&mut self, name: String) -> ParseResult<CommandKind> {
        self.skip_newlines()?;
        Ok(CommandKind::Function { name, body: Arc::new(self.command()?) })
    }

    fn simple(&mut self, line: u32) -> ParseResult<ShellCommand> {
        let (mut assigns, mut words, mut redirects) = (Vec::new(), Vec::new(), Vec::new());
        let mut word_spans = Vec::new();
        loop {
            if let Some(redirect) = self.redirect()? {
                redirects.push(redirect);
                continue;
            }
            let ShellToken::Word(_) = self.peek()? else { break };
            let ShellToken::Word(word) = self.next()? else { break };
            word_spans.extend(
                self.lexer.outline.as_ref().map(|_| self.lexer.token_start..self.lexer.position),
            );
            if words.is_empty()
                && let Some(assign) = self.assign(&word)?
            {
                assigns.push(assign);
                continue;
            }
            let declares = matches!(
                words.first().and_then(Word::literal),
                Some("declare" | "local" | "export" | "readonly" | "typeset")
            );
            if declares
                && self.lexer.peek() == Some('(')
                && self.lookahead.is_none()
                && let Some(assign) = self.assign(&word)?
            {
                assigns.push(assign);
                continue;
            }
            let is_first = words.is_empty() && assigns.is_empty();
            words.push(word);
            if is_first && self.eat_operator("(")? {
                self.expect_operator(")")?;
                let name = words.remove(0).literal().ok_or(SyntaxError)?.to_owned();
                let command_kind = self.function(name)?;
                self.lexer.depth -= 1;
                return Ok(ShellCommand { kind: command_kind, redirects, line });
            }
        }
        if assigns.is_empty() && words.is_empty() && redirects.is_empty() {
            return Err(SyntaxError);
        }
        self.lexer.depth -= 1;
        if let Some(outline) = &mut self.lexer.outline {
            outline.commands.push(word_spans);
        }
        Ok(ShellCommand { kind: CommandKind::Simple { assigns, words }, redirects, line })
    }

    /// `name=value`, if the word is that.
    fn assign(&mut self, word: &Word) -> ParseResult<Option<Assign>> {
        let Some(WordPart::Text { text, quoted: false }) = word.0.first() else { return Ok(None) };
        let Some((name, value)) = text.split_once('=') else { return Ok(element_assignment(word)) };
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
            self.lexer.position += 1;
            let mut elements = Vec::new();
            loop {
                match self.next()? {
                    ShellToken::Word(word) => elements.push(word),
                    ShellToken::Operator("\n") => {}
                    ShellToken::Operator(")") => break,
                    ShellToken::Operator(_) | ShellToken::End => return Err(SyntaxError),
                }
            }
            return Ok(Some(Assign { name, index, append, value: AssignedValue::Array(elements) }));
        }
        let first = WordPart::Text { text: value.to_owned(), quoted: false };
        let parts = std::iter::once(first).chain(word.0[1..].iter().cloned()).collect();
        Ok(Some(Assign { name, index, append, value: AssignedValue::Scalar(Word(parts)) }))
    }

    fn redirect(&mut self) -> ParseResult<Option<Redirect>> {
        let mut stream = None;
        if let ShellToken::Word(word) = self.peek()?
            && let Some(number) = word.literal().and_then(|text| text.parse::<u8>().ok())
            && matches!(self.lexer.peek(), Some('<' | '>'))
        {
            stream = Some(number);
            self.lookahead = None;
        }
        let ShellToken::Operator(operator) = *self.peek()? else { return Ok(None) };
        let default_stream = u8::from(!operator.starts_with('<'));
        if !operator.contains(['<', '>']) {
            return Ok(None);
        }
        self.lookahead = None;
        let kind = match operator {
            "<<" | "<<-" => {
                RedirectKind::HereDocument(self.lexer.here_document(operator == "<<-")?)
            }
            _ => {
                let ShellToken::Word(mut word) = self.next()? else { return Err(SyntaxError) };
                let is_stream = word.literal().is_none_or(|text| {
                    text == "-" || text.bytes().all(|digit| digit.is_ascii_digit())
                });
                match operator {
                    "<" => RedirectKind::Input(word),
                    "<<<" => {
                        word.0.push(WordPart::Text { text: "\n".into(), quoted: true });
                        RedirectKind::HereDocument(word)
                    }
                    ">&" | "<&" if is_stream => RedirectKind::Duplicate(word),
                    _ => {
                        let both_streams = operator.starts_with('&') || operator == ">&";
                        RedirectKind::Output {
                            word,
                            append: operator.ends_with(">>"),
                            both_streams,
                        }
                    }
                }
            }
        };
        Ok(Some(Redirect { stream: stream.unwrap_or(default_stream), kind }))
    }
}

/// `name[$index]=value`, if the word is that.
fn element_assignment(word: &Word) -> Option<Assign> {
    let split = |at: usize, operator: &str| match word.0.get(at)? {
        WordPart::Text { text, quoted: false } => text.split_once(operator),
        _ => None,
    };
    let (name, first) = split(0, "[").filter(|(name, _)| is_name(name))?;
    let (at, (last, value)) = (1..word.0.len()).find_map(|at| Some((at, split(at, "]=")?)))?;
    let index = Word([&Word::plain(first).0, &word.0[1..at], &Word::plain(last).0].concat());
    let value = AssignedValue::Scalar(Word([&Word::plain(value).0, &word.0[at + 1..]].concat()));
    Some(Assign { name: name.to_owned(), index: Some(index), append: false, value })
}

/// Whether a text may be a variable's name.
pub(super) fn is_name(text: &str) -> bool {
    let first = text.chars().next();
    first.is_some_and(|letter| letter.is_ascii_alphabetic() || letter == '_')
        && text.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_')
}
