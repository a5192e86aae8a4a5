//! Parser for the subset of Lua that is simulated.
//!
//! Statements: `local name = value`, a call, `if` with `elseif` and `else`, and `return`. Values: integers, strings,
//! `nil`, `true`, `false`, `KEYS[i]`, `ARGV[i]`, locals, returned lists, `redis.call` and `redis.pcall`, combined by
//! `==`, `~=`, `not`, `and` and `or`. A script outside this subset may still be valid Lua, so the parser never reports
//! a syntax error.

use bytes::Bytes;

/// Bounds the recursion of the parser and of the evaluation.
const MAX_DEPTH: usize = 40;
/// Lua's own limit.
const MAX_LOCALS: usize = 200;
const KEYWORDS: &str = "and break do else elseif end false for function if in local nil not or repeat \
    return then true until while";

/// A Lua statement.
#[derive(Debug)]
pub(super) enum Statement {
    Local(Expression),
    Call(Expression),
    If { condition: Expression, then: Vec<Statement>, otherwise: Vec<Statement> },
    Return(Expression),
}

/// A Lua expression.
#[derive(Debug)]
pub(super) enum Expression {
    Nil,
    Bool(bool),
    Integer(i64),
    Text(Bytes),
    /// `KEYS[i]`, counted from 1.
    Key(usize),
    /// `ARGV[i]`, counted from 1.
    Argument(usize),
    /// A local variable, identified by its position among the locals in scope.
    Local(usize),
    List(Vec<Expression>),
    Call {
        words: Vec<Expression>,
        protected: bool,
        line: usize,
    },
    Not(Box<Expression>),
    Binary(Operator, Box<[Expression; 2]>),
}

/// A binary operator.
#[derive(Clone, Copy, Debug)]
pub(super) enum Operator {
    Or,
    And,
    Equal,
    NotEqual,
}

/// Parses a script. `None` if it uses anything outside the supported subset.
pub(super) fn parse(source: &[u8]) -> Option<Vec<Statement>> {
    let mut parser =
        Parser { rest: source, line: 1, locals: Vec::new(), depth: 0, in_return: false };
    let block = parser.block()?;
    parser.skip_space();
    parser.rest.is_empty().then_some(block)
}

struct Parser<'a> {
    rest: &'a [u8],
    line: usize,
    locals: Vec<&'a [u8]>,
    depth: usize,
    /// Whether a `return` statement is being parsed. Lists are allowed only there, because nested lists in locals could
    /// double in size with every line.
    in_return: bool,
}

impl<'a> Parser<'a> {
    fn block(&mut self) -> Option<Vec<Statement>> {
        let (mut block, outer_locals) = (Vec::new(), self.locals.len());
        // Nothing may follow `return` in its block.
        while !self.is_at_end_of_block() && !matches!(block.last(), Some(Statement::Return(_))) {
            block.push(self.statement()?);
            self.eat(";");
        }
        self.locals.truncate(outer_locals);
        Some(block)
    }

    fn is_at_end_of_block(&mut self) -> bool {
        matches!(self.peek_name(), b"end" | b"else" | b"elseif") || self.rest.is_empty()
    }

    fn statement(&mut self) -> Option<Statement> {
        self.in_return = self.eat("return");
        if self.in_return {
            let is_bare = self.is_at_end_of_block() || self.rest.starts_with(b";");
            return Some(Statement::Return(if is_bare { Expression::Nil } else { self.value()? }));
        }
        if self.eat("if") {
            return self.nested(Parser::conditional);
        }
        if !self.eat("local") {
            return self.call().map(Statement::Call);
        }
        let name = self.peek_name();
        let mut reserved = KEYWORDS.split(' ').chain(["redis", "KEYS", "ARGV"]);
        let is_valid = !name.first()?.is_ascii_digit() && !reserved.any(|it| it.as_bytes() == name);
        (is_valid && self.locals.len() < MAX_LOCALS).then_some(())?;
        self.rest = &self.rest[name.len()..];
        self.expect("=")?;
        let value = self.value()?;
        self.locals.push(name);
        Some(Statement::Local(value))
    }

    /// Parses the rest of an `if` or `elseif`, up to and including `end`.
    fn conditional(&mut self) -> Option<Statement> {
        let condition = self.value()?;
        self.expect("then")?;
        let then = self.block()?;
        if self.eat("elseif") {
            let otherwise = vec![self.nested(Parser::conditional)?];
            return Some(Statement::If { condition, then, otherwise });
        }
        let otherwise = if self.eat("else") { self.block()? } else { Vec::new() };
        self.expect("end")?;
        Some(Statement::If { condition, then, otherwise })
    }

    fn value(&mut self) -> Option<Expression> {
        let left = self.nested(Parser::conjunction)?;
        if self.eat("or") { self.binary(Operator::Or, left, Parser::value) } else { Some(left) }
    }

    fn conjunction(&mut self) -> Option<Expression> {
        let mut left = self.operand()?;
        if self.eat("==") {
            left = self.binary(Operator::Equal, left, Parser::operand)?;
        } else if self.eat("~=") {
            left = self.binary(Operator::NotEqual, left, Parser::operand)?;
        }
        if self.eat("and") {
            self.binary(Operator::And, left, Parser::conjunction)
        } else {
            Some(left)
        }
    }

    fn binary(
        &mut self,
        operator: Operator,
        left: Expression,
        parse_right: fn(&mut Self) -> Option<Expression>,
    ) -> Option<Expression> {
        Some(Expression::Binary(operator, Box::new([left, self.nested(parse_right)?])))
    }

    fn operand(&mut self) -> Option<Expression> {
        let name = self.peek_name();
        if let Some(position) = self.locals.iter().rposition(|local| *local == name) {
            self.rest = &self.rest[name.len()..];
            return Some(Expression::Local(position));
        }
        Some(match *self.rest.first()? {
            quote @ (b'\'' | b'"') => Expression::Text(self.string(quote)?),
            b'0'..=b'9' => Expression::Integer(self.integer()?),
            _ if self.eat("-") => Expression::Integer(-self.integer()?),
            _ if self.eat("nil") => Expression::Nil,
            _ if self.eat("true") => Expression::Bool(true),
            _ if self.eat("false") => Expression::Bool(false),
            _ if self.eat("not") => Expression::Not(Box::new(self.nested(Parser::operand)?)),
            _ if self.eat("KEYS") => Expression::Key(self.index()?),
            _ if self.eat("ARGV") => Expression::Argument(self.index()?),
            _ if self.in_return && self.eat("{") => Expression::List(self.values("}")?),
            _ if self.eat("(") => {
                let inner = self.value()?;
                self.expect(")")?;
                inner
            }
            _ => self.call()?,
        })
    }

    fn call(&mut self) -> Option<Expression> {
        self.expect("redis")?;
        self.expect(".")?;
        let protected = self.eat("pcall");
        (protected || self.eat("call")).then_some(())?;
        self.expect("(")?;
        let line = self.line;
        Some(Expression::Call { words: self.values(")")?, protected, line })
    }

    /// Parses comma-separated values, up to and including `close`.
    fn values(&mut self, close: &str) -> Option<Vec<Expression>> {
        let mut values = Vec::new();
        while !self.eat(close) {
            (values.is_empty() || self.eat(",")).then_some(())?;
            values.push(self.value()?);
        }
        Some(values)
    }

    fn index(&mut self) -> Option<usize> {
        self.expect("[")?;
        let index = self.integer()?;
        self.expect("]")?;
        usize::try_from(index).ok()
    }

    fn integer(&mut self) -> Option<i64> {
        let digits = self.peek_name();
        self.rest = &self.rest[digits.len()..];
        std::str::from_utf8(digits).ok()?.parse().ok()
    }

    fn string(&mut self, quote: u8) -> Option<Bytes> {
        let (mut text, mut bytes) = (Vec::new(), self.rest[1..].iter());
        loop {
            text.push(match *bytes.next()? {
                byte if byte == quote => break,
                b'\n' => return None,
                b'\\' => match *bytes.next()? {
                    b'n' => b'\n',
                    b'r' => b'\r',
                    b't' => b'\t',
                    byte @ (b'\\' | b'\'' | b'"') => byte,
                    _ => return None,
                },
                byte => byte,
            });
        }
        self.rest = bytes.as_slice();
        Some(text.into())
    }

    /// Runs a parsing step one level deeper. `None` beyond `MAX_DEPTH`.
    fn nested<T>(&mut self, read: fn(&mut Self) -> Option<T>) -> Option<T> {
        self.depth += 1;
        let found = if self.depth <= MAX_DEPTH { read(self) } else { None };
        self.depth -= 1;
        found
    }

    fn expect(&mut self, token: &str) -> Option<()> {
        self.eat(token).then_some(())
    }

    /// Consumes `token` if it comes next, and returns whether it did.
    fn eat(&mut self, token: &str) -> bool {
        let (name, token) = (self.peek_name(), token.as_bytes());
        let is_next = name == token || name.is_empty() && self.rest.starts_with(token);
        if is_next {
            self.rest = &self.rest[token.len()..];
        }
        is_next
    }

    /// The name, keyword or number that comes next; empty before anything else.
    fn peek_name(&mut self) -> &'a [u8] {
        self.skip_space();
        let letters = self.rest.iter().take_while(|it| it.is_ascii_alphanumeric() || **it == b'_');
        &self.rest[..letters.count()]
    }

    /// Skips whitespace and line comments. A block comment is not skipped, so it makes the parse fail.
    fn skip_space(&mut self) {
        loop {
            let length = match self.rest {
                [b'-', b'-', b'[', b'[' | b'=', ..] => return,
                [b'-', b'-', ..] => self.rest.iter().take_while(|it| **it != b'\n').count(),
                [byte, ..] if byte.is_ascii_whitespace() => 1,
                _ => return,
            };
            self.line += usize::from(self.rest[0] == b'\n');
            self.rest = &self.rest[length..];
        }
    }
}
