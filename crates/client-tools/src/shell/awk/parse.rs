//! Reads an `awk` program. Whatever is invalid or not simulated gives `None`.

use super::lex::{Token, tokens};
use super::syntax::{Control, Expr, Pattern, Rule, Statement};
use super::value::compile;

/// Limits the depth of the tree, because a chain of operators is as deep as it is long.
const MAX_TOKENS: usize = 1000;
const MAX_DEPTH: u32 = 60;

/// Binary operators from the loosest to the tightest; the empty one is concatenation.
const LEVELS: [&str; 11] = [
    "= += -= *= /= %= ^=",
    "?",
    "||",
    "&&",
    "in",
    "~ !~",
    "< <= == != >= >",
    "",
    "+ -",
    "* / %",
    "^",
];
const COMPARISON: usize = 6;
const CONCATENATION: usize = 7;
const POWER: usize = 10;

pub(super) fn program(text: &str) -> Option<Vec<Rule>> {
    let tokens = tokens(text, MAX_TOKENS)?;
    let mut parser = Parser { rest: &tokens, depth: 0, loops: 0, in_print: false };
    let mut rules = Vec::new();
    loop {
        parser.skip_separators();
        if parser.rest.is_empty() {
            return Some(rules);
        }
        let pattern = if parser.take("BEGIN") {
            Pattern::Begin
        } else if parser.take("END") {
            Pattern::End
        } else if parser.is_at("{") {
            Pattern::If(Expr::Number(1.0))
        } else {
            let first = parser.expr(0)?;
            if parser.take(",") {
                Pattern::Range(first, parser.expr(0)?)
            } else {
                Pattern::If(first)
            }
        };
        let action = if parser.is_at("{") {
            parser.statement()?
        } else if parser.at_end() && !matches!(pattern, Pattern::Begin | Pattern::End) {
            Statement::Print { is_formatted: false, args: Vec::new(), to_stderr: false }
        } else {
            return None;
        };
        rules.push(Rule { pattern, action });
    }
}

fn nothing() -> Statement {
    Statement::Block(Vec::new())
}

#[derive(Clone, Copy)]
struct Parser<'a> {
    rest: &'a [Token<'a>],
    depth: u32,
    loops: u32,
    /// Whether `>` redirects instead of comparing.
    in_print: bool,
}

impl Parser<'_> {
    fn is_at(&self, symbol: &str) -> bool {
        matches!(self.rest.first(), Some(Token::Symbol(next)) if *next == symbol)
    }
    fn take(&mut self, symbol: &str) -> bool {
        self.is_at(symbol) && self.rest.split_off_first().is_some()
    }
    fn expect(&mut self, symbol: &str) -> Option<()> {
        self.take(symbol).then_some(())
    }
    fn name(&mut self) -> Option<String> {
        let Token::Name(name) = self.rest.split_off_first()? else { return None };
        Some((*name).to_owned())
    }
    fn skip_newlines(&mut self) {
        while self.take("\n") {}
    }
    fn skip_separators(&mut self) {
        while self.take("\n") || self.take(";") {}
    }
    fn at_end(&self) -> bool {
        self.rest.is_empty() || self.is_at("\n") || self.is_at(";") || self.is_at("}")
    }
    fn descend(&mut self) -> Option<()> {
        self.depth += 1;
        (self.depth <= MAX_DEPTH).then_some(())
    }

    fn statement(&mut self) -> Option<Statement> {
        self.descend()?;
        self.skip_newlines();
        let statement = if self.take("{") {
            let mut all = Vec::new();
            self.skip_separators();
            while !self.take("}") {
                all.push(self.statement()?);
                self.skip_separators();
            }
            Statement::Block(all)
        } else if self.take("if") {
            let (condition, then) = (self.condition()?, self.statement()?);
            self.skip_newlines();
            let otherwise = if self.take("else") { self.statement()? } else { nothing() };
            Statement::If(condition, Box::new([then, otherwise]))
        } else if self.take("while") {
            let condition = self.condition()?;
            let parts = Box::new([self.loop_body()?, nothing()]);
            Statement::Loop { condition, tests_first: true, parts }
        } else if self.take("do") {
            let parts = Box::new([self.loop_body()?, nothing()]);
            self.skip_newlines();
            self.expect("while")?;
            Statement::Loop { condition: self.condition()?, tests_first: false, parts }
        } else if self.take("for") {
            self.for_loop()?
        } else {
            let statement = self.simple().filter(|_| self.at_end())?;
            self.take(";");
            statement
        };
        self.depth -= 1;
        Some(statement)
    }

    fn condition(&mut self) -> Option<Expr> {
        self.expect("(")?;
        self.expr(0).filter(|_| self.take(")"))
    }

    fn loop_body(&mut self) -> Option<Statement> {
        self.loops += 1;
        let body = self.statement();
        self.loops -= 1;
        body
    }

    fn for_loop(&mut self) -> Option<Statement> {
        self.expect("(")?;
        if let [Token::Name(variable), Token::Symbol("in"), Token::Name(array), rest @ ..] =
            self.rest
        {
            self.rest = rest;
            self.expect(")")?;
            let (variable, array) = ((*variable).to_owned(), (*array).to_owned());
            return Some(Statement::ForIn { variable, array, body: Box::new(self.loop_body()?) });
        }
        let mut part = |end| {
            self.skip_newlines();
            let part = if self.is_at(end) { Expr::Number(1.0) } else { self.expr(0)? };
            self.take(end).then_some(part)
        };
        let (start, condition, step) = (part(";")?, part(";")?, part(")")?);
        let parts = Box::new([self.loop_body()?, Statement::Expr(step)]);
        let repeated = Statement::Loop { condition, tests_first: true, parts };
        Some(Statement::Block(vec![Statement::Expr(start), repeated]))
    }

    fn simple(&mut self) -> Option<Statement> {
        let is_formatted = self.take("printf");
        Some(if is_formatted || self.take("print") {
            self.print(is_formatted)?
        } else if self.take("next") {
            Statement::Jump(Control::Next)
        } else if 0 < self.loops && self.take("break") {
            Statement::Jump(Control::Break)
        } else if 0 < self.loops && self.take("continue") {
            Statement::Jump(Control::Continue)
        } else if self.take("exit") {
            Statement::Exit(if self.at_end() { None } else { Some(self.expr(0)?) })
        } else if self.take("delete") {
            let array = self.name()?;
            Statement::Delete(array, if self.take("[") { self.enclosed("]")? } else { Vec::new() })
        } else if self.is_at(";") {
            nothing()
        } else {
            Statement::Expr(self.expr(0)?)
        })
    }

    fn print(&mut self, is_formatted: bool) -> Option<Statement> {
        let ends = |parser: &Self| parser.at_end() || parser.is_at(">");
        // Parentheses may hold all arguments, or only begin the first.
        let mut attempt = *self;
        let enclosed = attempt.take("(").then(|| attempt.enclosed(")")).flatten();
        let args = match enclosed.filter(|_| ends(&attempt)) {
            Some(args) => {
                *self = attempt;
                args
            }
            None if ends(self) => Vec::new(),
            None => self.list(true)?,
        };
        let mut to_stderr = false;
        if self.take(">") {
            let Token::Text(path) = self.rest.split_off_first()? else { return None };
            to_stderr = path == "/dev/stderr";
            (to_stderr || path == "/dev/stdout").then_some(())?;
        }
        let is_valid = !is_formatted || !args.is_empty();
        is_valid.then_some(Statement::Print { is_formatted, args, to_stderr })
    }

    fn list(&mut self, in_print: bool) -> Option<Vec<Expr>> {
        let outer = std::mem::replace(&mut self.in_print, in_print);
        let mut all = vec![self.expr(0)?];
        while self.take(",") {
            self.skip_newlines();
            all.push(self.expr(0)?);
        }
        self.in_print = outer;
        Some(all)
    }

    fn enclosed(&mut self, close: &str) -> Option<Vec<Expr>> {
        self.list(false).filter(|_| self.take(close))
    }

    /// The binary operator that comes next, and its level.
    fn operator(&self) -> Option<(&'static str, usize)> {
        match *self.rest.first()? {
            Token::Symbol(">") if self.in_print => None,
            Token::Symbol(symbol) if !["$", "(", "!", "++", "--"].contains(&symbol) => {
                let level = LEVELS.iter().position(|all| all.split(' ').any(|it| it == symbol))?;
                Some((symbol, level))
            }
            _ => Some(("", CONCATENATION)),
        }
    }

    fn expr(&mut self, min_level: usize) -> Option<Expr> {
        self.descend()?;
        let mut left = self.unary()?;
        let mut previous = None;
        while let Some((operator, level)) = self.operator() {
            // An assignment takes the operand before it, whatever that follows: `a && b = 1`.
            let assigns = level == 0 && left.is_assignable();
            if level < min_level && !assigns {
                break;
            }
            if level == 0 && !assigns || level == COMPARISON && previous == Some(level) {
                return None;
            }
            previous = Some(level);
            self.take(operator);
            if ["&&", "||", "?"].contains(&operator) {
                self.skip_newlines();
            }
            left = match operator {
                _ if assigns => Expr::Assign(operator, Box::new([left, self.expr(0)?])),
                "?" => {
                    let then = self.expr(0).filter(|_| self.take(":"))?;
                    Expr::Conditional(Box::new([left, then, self.expr(level)?]))
                }
                "in" => Expr::In(vec![left], self.name()?),
                _ => Expr::Binary(operator, Box::new([left, self.expr(POWER.min(level + 1))?])),
            };
        }
        self.depth -= 1;
        Some(left)
    }

    fn unary(&mut self) -> Option<Expr> {
        if let Some(operator) = ["!", "-", "+"].into_iter().find(|it| self.take(it)) {
            return Some(Expr::Unary(operator, Box::new(self.expr(POWER)?)));
        }
        let operand = self.primary()?;
        Some(match operand.is_assignable().then(|| self.increment()).flatten() {
            Some(amount) => Expr::Increment { target: Box::new(operand), amount, is_prefix: false },
            None => operand,
        })
    }

    fn increment(&mut self) -> Option<f64> {
        [("++", 1.0), ("--", -1.0)].into_iter().find(|(it, _)| self.take(it)).map(|(_, by)| by)
    }

    fn primary(&mut self) -> Option<Expr> {
        self.descend()?;
        let primary = match self.increment() {
            Some(amount) => {
                let target = Box::new(self.primary().filter(Expr::is_assignable)?);
                Expr::Increment { target, amount, is_prefix: true }
            }
            None => match self.rest.split_off_first()? {
                Token::Number(number) => Expr::Number(*number),
                Token::Text(text) => Expr::Text(text.clone()),
                Token::Regex(pattern) => Expr::Regex(compile(pattern)?),
                Token::Name(name) if self.take("[") => {
                    Expr::Element((*name).to_owned(), self.enclosed("]")?)
                }
                Token::Name(name) => Expr::Variable((*name).to_owned()),
                Token::Function(name) => {
                    let has_args = self.take("(") && !self.take(")");
                    Expr::Call(name, if has_args { self.enclosed(")")? } else { Vec::new() })
                }
                Token::Symbol("$") => Expr::Field(Box::new(self.primary()?)),
                Token::Symbol("(") => match self.enclosed(")")? {
                    mut one if one.len() == 1 => one.pop()?,
                    several => Expr::In(several, self.expect("in").and_then(|()| self.name())?),
                },
                Token::Symbol(_) => return None,
            },
        };
        self.depth -= 1;
        Some(primary)
    }
}
