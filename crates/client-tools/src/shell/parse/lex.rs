//! Splits a shell script into words and operators.
//!
//! A character's meaning depends on its context, so the parser requests one token at a time. The body of a
//! here-document is read at its `<<` operator, and skipped when the lexer reaches its lines.

use super::SyntaxError;
use crate::shell::syntax::{CommandList, Outline, ParameterOp, Word, WordPart, unescaped};
use std::collections::BTreeMap;

/// A piece of a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum ShellToken {
    Word(Word),
    /// `;`, `&&`, `|`, a newline, ...
    Operator(&'static str),
    End,
}

/// The operators, longer ones first.
const OPERATORS: [&str; 21] = [
    ";;&", "&>>", "<<<", "<<-", "&&", "||", ";;", "&>", ">>", "<<", ">&", "<&", ">|", "|&", ";",
    "&", "|", "<", ">", "(", ")",
];

/// The deepest nesting.
pub(super) const MAX_DEPTH: u32 = 60;

/// The script's text and the current position in it.
#[derive(Debug)]
pub(super) struct Lexer {
    pub(super) text: Vec<char>,
    pub(super) position: usize,
    /// For each newline that a here-document follows, the position after that document.
    pub(super) heredoc_ends: BTreeMap<usize, usize>,
    pub(super) depth: u32,
    /// Whether a here-document lacks its last line.
    pub(super) is_unfinished: bool,
    /// The positions in `text` at which the second and later lines begin.
    line_starts: Vec<usize>,
    /// The line on which the last token began.
    pub(super) token_line: u32,
    /// Whether it reads a procedure, whose commands keep their lines.
    pub(super) is_procedure: bool,
    /// The position at which the last token began.
    pub(super) token_start: usize,
    /// What has been read so far, by positions in `text`, if that is wanted.
    pub(super) outline: Option<Outline>,
}

impl Lexer {
    pub(super) fn new(text: &str) -> Lexer {
        let (mut letters, mut line_starts) = (Vec::new(), Vec::new());
        for line in text.split_inclusive('\n') {
            letters.extend(line.strip_suffix("\\\n").unwrap_or(line).chars());
            line_starts.push(letters.len());
        }
        line_starts.pop();
        Lexer {
            text: letters,
            position: 0,
            heredoc_ends: BTreeMap::new(),
            depth: 0,
            is_unfinished: false,
            line_starts,
            token_line: 1,
            is_procedure: false,
            token_start: 0,
            outline: None,
        }
    }

    fn line(&self) -> u32 {
        self.line_starts.partition_point(|start| *start <= self.position) as u32 + 1
    }

    pub(super) fn peek(&self) -> Option<char> {
        self.text.get(self.position).copied()
    }
    fn next(&mut self) -> Option<char> {
        self.position += 1;
        self.text.get(self.position - 1).copied()
    }
    pub(super) fn starts_with(&self, prefix: &str) -> bool {
        let rest = self.text.get(self.position..).unwrap_or_default();
        prefix.chars().count() <= rest.len() && prefix.chars().zip(rest).all(|(a, b)| a == *b)
    }
    fn eat(&mut self, prefix: &str) -> bool {
        let is_next = self.starts_with(prefix);
        self.position += if is_next { prefix.chars().count() } else { 0 };
        is_next
    }
    /// Increases the nesting depth, and fails at the limit.
    pub(super) fn enter(&mut self) -> Result<(), SyntaxError> {
        self.depth += 1;
        if self.depth < MAX_DEPTH { Ok(()) } else { Err(SyntaxError) }
    }

    pub(super) fn token(&mut self) -> Result<ShellToken, SyntaxError> {
        while let Some(' ' | '\t') = self.peek() {
            self.position += 1;
        }
        let (line, start) = (self.line(), self.position);
        self.token_line = line;
        // A substitution has tokens of its own.
        self.read_token().inspect(|_| (self.token_line, self.token_start) = (line, start))
    }

    fn read_token(&mut self) -> Result<ShellToken, SyntaxError> {
        match self.peek() {
            None => return Ok(ShellToken::End),
            Some('#') => {
                let (start, mut has_ended) = (self.position, false);
                while !has_ended && self.peek().is_some_and(|letter| letter != '\n') {
                    self.position += 1;
                    // A backslash does not continue a comment.
                    has_ended = self.line() != self.token_line;
                }
                self.outline.iter_mut().for_each(|it| it.comments.push(start..self.position));
                return if has_ended { Ok(ShellToken::Operator("\n")) } else { self.token() };
            }
            Some('\n') => {
                self.position =
                    self.heredoc_ends.get(&self.position).copied().unwrap_or(self.position + 1);
                return Ok(ShellToken::Operator("\n"));
            }
            Some(_) => {}
        }
        let part = if self.starts_with("<") { WordPart::OutputFile } else { WordPart::InputFile };
        if self.eat("<(") || self.eat(">(") {
            self.enter()?;
            let list = self.list_until_parenthesis()?;
            self.depth -= 1;
            return Ok(ShellToken::Word(Word(vec![part(list)])));
        }
        if let Some(sign) = OPERATORS.iter().find(|sign| self.starts_with(sign)) {
            self.position += sign.len();
            return Ok(ShellToken::Operator(sign));
        }
        Ok(ShellToken::Word(self.word(&|letter| " \t\n;&|<>()".contains(letter))?))
    }

    /// Reads a word up to the first unquoted character for which `ends` is true.
    pub(super) fn word(&mut self, ends: &dyn Fn(char) -> bool) -> Result<Word, SyntaxError> {
        let mut word = Word::default();
        while let Some(letter) = self.peek().filter(|letter| !ends(*letter)) {
            self.position += 1;
            match letter {
                '\\' => word.add(self.next().unwrap_or('\\'), true),
                '\'' => self.single_quoted(&mut word)?,
                '"' => {
                    word.add_text("", true);
                    self.double_quoted(&mut word, &|letter| letter == '"')?;
                    self.position += 1;
                }
                '$' if self.eat("'") => self.ansi_c_quoted(&mut word)?,
                '$' | '`' => self.expansion(letter, &mut word, false)?,
                _ => word.add(letter, false),
            }
        }
        Ok(word)
    }

    fn single_quoted(&mut self, word: &mut Word) -> Result<(), SyntaxError> {
        word.add_text("", true);
        loop {
            match self.next().ok_or(SyntaxError)? {
                '\'' => return Ok(()),
                letter => word.add(letter, true),
            }
        }
    }

    /// `$'a\n'`
    fn ansi_c_quoted(&mut self, word: &mut Word) -> Result<(), SyntaxError> {
        word.add_text("", true);
        loop {
            match self.next().ok_or(SyntaxError)? {
                '\'' => return Ok(()),
                '\\' => word.add(unescaped(self.next().ok_or(SyntaxError)?), true),
                letter => word.add(letter, true),
            }
        }
    }

    /// Reads the contents of double quotes, up to a character for which `ends` is true.
    fn double_quoted(
        &mut self,
        word: &mut Word,
        ends: &dyn Fn(char) -> bool,
    ) -> Result<(), SyntaxError> {
        loop {
            match self.peek() {
                None => return Err(SyntaxError),
                Some(letter) if ends(letter) => return Ok(()),
                Some(letter) => self.double_quoted_char(letter, word)?,
            }
        }
    }

    fn double_quoted_char(&mut self, letter: char, word: &mut Word) -> Result<(), SyntaxError> {
        self.position += 1;
        match letter {
            '\\' => match self.peek() {
                Some(next @ ('"' | '\\' | '$' | '`')) => {
                    self.position += 1;
                    word.add(next, true);
                }
                _ => word.add('\\', true),
            },
            '$' | '`' => self.expansion(letter, word, true)?,
            _ => word.add(letter, true),
        }
        Ok(())
    }

    /// Parses a here-document's body like a double-quoted string in which quotes are literal.
    fn heredoc_body(text: &str) -> Result<Word, SyntaxError> {
        let mut inner = Lexer::new(text);
        let mut word = Word::default();
        word.add_text("", true);
        while let Some(letter) = inner.peek() {
            inner.double_quoted_char(letter, &mut word)?;
        }
        Ok(word)
    }

    /// Reads the expansion after a `$` or an opening backtick.
    fn expansion(
        &mut self,
        opener: char,
        word: &mut Word,
        quoted: bool,
    ) -> Result<(), SyntaxError> {
        self.enter()?;
        let part = if opener == '`' {
            WordPart::CommandSubstitution { list: self.backticks()?, quoted }
        } else if self.eat("((") {
            WordPart::Arithmetic { word: self.arithmetic()?, quoted }
        } else if self.eat("(") {
            WordPart::CommandSubstitution { list: self.list_until_parenthesis()?, quoted }
        } else if self.eat("{") {
            self.braced(quoted)?
        } else {
            let name = self.name();
            if name.is_empty() {
                self.depth -= 1;
                word.add('$', true);
                return Ok(());
            }
            WordPart::Variable { name, index: None, op: ParameterOp::Plain, quoted }
        };
        self.depth -= 1;
        word.0.push(part);
        Ok(())
    }

    fn backticks(&mut self) -> Result<CommandList, SyntaxError> {
        let mut inside = String::new();
        loop {
            match self.next().ok_or(SyntaxError)? {
                '`' => break,
                '\\' if self.peek().is_some_and(|next| "`\\$".contains(next)) => {
                    inside.extend(self.next());
                }
                letter => inside.push(letter),
            }
        }
        super::parse_at(&inside, self.depth)
    }

    /// Up to `))`, with parentheses inside.
    pub(super) fn arithmetic(&mut self) -> Result<Word, SyntaxError> {
        let mut word = Word::default();
        let mut open_parens = 0;
        loop {
            if open_parens == 0 && self.eat("))") {
                return Ok(word);
            }
            let letter = self.peek().ok_or(SyntaxError)?;
            open_parens += i32::from(letter == '(') - i32::from(letter == ')');
            match letter {
                '"' | '\'' => self.position += 1,
                _ => self.double_quoted_char(letter, &mut word)?,
            }
        }
    }

    /// The name of a variable: letters and digits, or one special character, such as `?` or `1`.
    fn name(&mut self) -> String {
        let mut name = String::new();
        match self.peek() {
            Some(sign) if "?#@*$!-0123456789".contains(sign) => {
                self.position += 1;
                name.push(sign);
            }
            _ => {
                while let Some(letter) =
                    self.peek().filter(|c| c.is_ascii_alphanumeric() || *c == '_')
                {
                    self.position += 1;
                    name.push(letter);
                }
            }
        }
        name
    }

    /// `${...}`
    fn braced(&mut self, quoted: bool) -> Result<WordPart, SyntaxError> {
        let length = self.starts_with("#") && !self.starts_with("#}") && self.eat("#");
        let indirect = self.starts_with("!") && !self.starts_with("!}") && self.eat("!");
        let mut name = self.name();
        while let Some(digit) = self.peek().filter(|c| c.is_ascii_digit()) {
            self.position += 1;
            name.push(digit);
        }
        let index = if self.eat("[") {
            let index = self.word(&|letter| letter == ']')?;
            self.position += 1;
            Some(index)
        } else {
            None
        };
        let op = match (length, indirect) {
            (true, _) => ParameterOp::Length,
            (_, true) => ParameterOp::Indirect,
            _ => self.operator(quoted)?,
        };
        if name.is_empty() || !self.eat("}") {
            return Err(SyntaxError);
        }
        Ok(WordPart::Variable { name, index, op, quoted })
    }

    /// Reads a word inside `${...}`. It is quoted if the expansion is.
    fn braced_word(
        &mut self,
        quoted: bool,
        ends: &dyn Fn(char) -> bool,
    ) -> Result<Word, SyntaxError> {
        let mut word = Word::default();
        if !quoted {
            return self.word(ends);
        }
        while let Some(letter) = self.peek().filter(|letter| !ends(*letter)) {
            match letter {
                '"' => self.position += 1,
                _ => self.double_quoted_char(letter, &mut word)?,
            }
        }
        Ok(word)
    }

    fn operator(&mut self, quoted: bool) -> Result<ParameterOp, SyntaxError> {
        let closes = |letter| letter == '}';
        let empty_is_unset =
            [":-", ":=", ":?", ":+"].iter().any(|operator| self.starts_with(operator));
        self.position += usize::from(empty_is_unset);
        let Some(operator) = self.peek() else { return Err(SyntaxError) };
        self.position += usize::from(operator != '}');
        Ok(match operator {
            '}' => ParameterOp::Plain,
            '-' | '=' | '?' | '+' => ParameterOp::Fallback {
                operator,
                empty_is_unset,
                word: self.braced_word(quoted, &closes)?,
            },
            '#' | '%' => {
                let is_longest = self.eat(&operator.to_string());
                ParameterOp::Trim {
                    is_suffix: operator == '%',
                    is_longest,
                    pattern: self.word(&closes)?,
                }
            }
            '/' => {
                let all = self.eat("/");
                let from = self.word(&|letter| letter == '/' || letter == '}')?;
                let to = if self.eat("/") { self.word(&closes)? } else { Word::default() };
                ParameterOp::Replace { all, from, to }
            }
            ':' => {
                let from = self.word(&|letter| letter == ':' || letter == '}')?;
                let length = if self.eat(":") { Some(self.word(&closes)?) } else { None };
                ParameterOp::Slice { from, length }
            }
            '^' | ',' => {
                ParameterOp::Case { upper: operator == '^', all: self.eat(&operator.to_string()) }
            }
            _ => return Err(SyntaxError),
        })
    }

    /// Reads the body of the here-document whose delimiter comes next. `indented` strips leading tabs, as `<<-` does.
    pub(super) fn here_document(&mut self, indented: bool) -> Result<Word, SyntaxError> {
        let ShellToken::Word(delimiter) = self.token()? else { return Err(SyntaxError) };
        let is_literal =
            delimiter.0.iter().any(|part| matches!(part, WordPart::Text { quoted: true, .. }));
        let delimiter: String = delimiter
            .0
            .iter()
            .map(|part| match part {
                WordPart::Text { text, .. } => text.as_str(),
                _ => "",
            })
            .collect();
        let Some(newline_at) = (self.position..self.text.len()).find(|&at| self.text[at] == '\n')
        else {
            self.is_unfinished = true;
            return Ok(Word::default());
        };
        let mut is_closed = false;
        let mut at = self.heredoc_ends.get(&newline_at).copied().unwrap_or(newline_at + 1);
        let mut body = String::new();
        while at < self.text.len() {
            let line_end = (at..self.text.len()).find(|&at| self.text[at] == '\n');
            let line_end = line_end.unwrap_or(self.text.len());
            let text: String = self.text[at..line_end].iter().collect();
            let text = if indented { text.trim_start_matches('\t') } else { &text };
            at = line_end + 1;
            is_closed = text == delimiter;
            if is_closed {
                break;
            }
            body += text;
            body.push('\n');
        }
        self.is_unfinished |= !is_closed;
        self.heredoc_ends.insert(newline_at, at.min(self.text.len()));
        if is_literal {
            Ok(Word(vec![WordPart::Text { text: body, quoted: true }]))
        } else {
            Lexer::heredoc_body(&body)
        }
    }
}

impl Word {
    fn add(&mut self, letter: char, is_quoted: bool) {
        match self.0.last_mut() {
            Some(WordPart::Text { text, quoted }) if *quoted == is_quoted => text.push(letter),
            _ => self.0.push(WordPart::Text { text: letter.into(), quoted: is_quoted }),
        }
    }
    fn add_text(&mut self, text: &str, quoted: bool) {
        self.0.push(WordPart::Text { text: text.into(), quoted });
    }
}
