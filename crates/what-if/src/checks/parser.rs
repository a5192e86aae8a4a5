//! Parses a check and verifies its types, so that evaluating it never fails.

use super::arithmetic::{self, ABS, TO_NUMBER};
use super::error::LessonError;
use super::key_pattern::key_set;
use super::replies::ANSWERS;
use super::table::{ACTION_NAMES, CheckFunction, ExpressionType, TABLE};
use super::tokens::{ExpressionToken, tokens};
use crate::checks::check_value::CheckValue;
use crate::checks::expression::Expression;
use std::cmp::Ordering;

/// Function names that authors try for giving each student a different value. They get a specific error.
const RANDOM_FUNCTION_NAMES: [&str; 5] = ["name", "student", "random", "rand", "pick"];

impl Expression {
    /// Parses a check, which must be a Boolean expression. `line` is its line in the file, for errors.
    pub fn read(text: &str, line: usize) -> Result<Expression, LessonError> {
        let mut parser = Parser::new(text, line)?;
        let (expression, kind) = parser.parse_or()?;
        parser.expect_end()?;
        parser.expect(ExpressionType::Bool, kind)?;
        Ok(expression)
    }
    /// Parses an expression of any type, such as a value in a sentence.
    pub fn read_value(text: &str, line: usize) -> Result<Expression, LessonError> {
        let mut parser = Parser::new(text, line)?;
        let (expression, _) = parser.parse_or()?;
        parser.expect_end()?;
        Ok(expression)
    }
}

/// A recursive-descent parser over the tokens of a check.
struct Parser {
    tokens: Vec<ExpressionToken>,
    position: usize,
    line: usize,
    /// A function seen so far that cannot be evaluated at an earlier moment, and so cannot be used with `within`.
    present_only_function: Option<&'static str>,
}

type TypedExpression = (Expression, ExpressionType);
type ParseResult = Result<TypedExpression, LessonError>;

/// Redis stores numbers as strings, so a key's value may stand where a number is wanted.
fn coerce(found: TypedExpression, wanted: ExpressionType) -> TypedExpression {
    let is_stored = matches!(found.0, Expression::Call(function, _) if function.name == "value");
    if is_stored && wanted == ExpressionType::Number {
        (Expression::Call(TO_NUMBER, vec![found.0]), wanted)
    } else {
        found
    }
}

impl Parser {
    fn new(text: &str, line: usize) -> Result<Parser, LessonError> {
        Ok(Parser { tokens: tokens(text, line)?, position: 0, line, present_only_function: None })
    }
    fn error(&self, id: &'static str) -> LessonError {
        LessonError::new(self.line, id)
    }
    fn usage_error(&self, function: &CheckFunction) -> LessonError {
        self.error("wrong-usage").with("name", function.name).with("usage", function.usage())
    }
    fn next(&mut self) -> Option<ExpressionToken> {
        self.position += 1;
        self.tokens.get(self.position - 1).cloned()
    }
    /// Consumes the next token if it is this name or symbol, and returns whether it did.
    fn eat(&mut self, name: &str) -> bool {
        let is_next = match self.tokens.get(self.position) {
            Some(ExpressionToken::Name(token)) => token == name,
            Some(ExpressionToken::Symbol(token)) => *token == name,
            _ => false,
        };
        self.position += usize::from(is_next);
        is_next
    }
    fn expect_end(&mut self) -> Result<(), LessonError> {
        match self.tokens.get(self.position) {
            None => Ok(()),
            Some(ExpressionToken::Name(name)) => {
                let connectives = ["and", "or", "within"];
                Err(LessonError::unknown(self.line, "wrong-joint", name, connectives))
            }
            Some(_) => Err(self.error("wrong-more")),
        }
    }
    fn expect(&self, wanted: ExpressionType, found: ExpressionType) -> Result<(), LessonError> {
        if wanted == found {
            return Ok(());
        }
        Err(self.error("wrong-type").with("wanted", wanted.key()).with("found", found.key()))
    }

    fn parse_or(&mut self) -> ParseResult {
        let (mut expression, mut kind) = self.parse_and()?;
        while self.eat("or") {
            let (other, other_kind) = self.parse_and()?;
            self.expect(ExpressionType::Bool, kind)?;
            self.expect(ExpressionType::Bool, other_kind)?;
            (expression, kind) =
                (Expression::Logical(expression.into(), false, other.into()), ExpressionType::Bool);
        }
        Ok((expression, kind))
    }
    fn parse_and(&mut self) -> ParseResult {
        let (mut expression, mut kind) = self.parse_unary()?;
        while self.eat("and") {
            let (other, other_kind) = self.parse_unary()?;
            self.expect(ExpressionType::Bool, kind)?;
            self.expect(ExpressionType::Bool, other_kind)?;
            (expression, kind) =
                (Expression::Logical(expression.into(), true, other.into()), ExpressionType::Bool);
        }
        Ok((expression, kind))
    }
    fn parse_unary(&mut self) -> ParseResult {
        if self.eat("not") {
            let (expression, kind) = self.parse_unary()?;
            self.expect(ExpressionType::Bool, kind)?;
            return Ok((Expression::Not(expression.into()), kind));
        }
        let outer_function = self.present_only_function.take();
        let (expression, kind) = self.parse_comparison()?;
        let inner_function = std::mem::replace(&mut self.present_only_function, outer_function);
        if !self.eat("within") {
            // An operand in parentheses belongs to the comparison around it.
            if kind != ExpressionType::Bool {
                self.present_only_function = outer_function.or(inner_function);
            }
            return Ok((expression, kind));
        }
        self.expect(ExpressionType::Bool, kind)?;
        if let Some(name) = inner_function {
            return Err(self.error("wrong-within").with("name", name));
        }
        match self.next() {
            Some(ExpressionToken::Duration(span)) => {
                Ok((Expression::Within(expression.into(), span), ExpressionType::Bool))
            }
            _ => Err(self.error("wrong-no-span").with("name", "within")),
        }
    }
    fn parse_comparison(&mut self) -> ParseResult {
        use Ordering::{Equal, Greater, Less};
        const SIGNS: [(&str, &[Ordering]); 6] = [
            ("==", &[Equal]),
            ("!=", &[Less, Greater]),
            ("<=", &[Less, Equal]),
            (">=", &[Greater, Equal]),
            ("<", &[Less]),
            (">", &[Greater]),
        ];
        let (left, kind) = self.sum()?;
        let Some((_, orderings)) = SIGNS.into_iter().find(|(sign, _)| self.eat(sign)) else {
            return Ok((left, kind));
        };
        let values = match &left {
            Expression::Call(function, _) => function.values,
            _ => &[],
        };
        let is_call = self.tokens.get(self.position + 1) == Some(&ExpressionToken::Symbol("("));
        let right = if values.is_empty() || is_call { self.sum()? } else { self.term(values)? };
        let (right, other_kind) = coerce(right, kind);
        let (left, kind) = coerce((left, kind), other_kind);
        self.expect(kind, other_kind)?;
        Ok((Expression::Compare(left.into(), orderings, right.into()), ExpressionType::Bool))
    }
    fn sum(&mut self) -> ParseResult {
        self.chain(&["+", "-"], |it| it.chain(&["*", "/", "%"], |it| it.term(&[])))
    }
    /// Operands joined by operators of one precedence, from left to right.
    fn chain(
        &mut self,
        signs: &[&'static str],
        operand: fn(&mut Parser) -> ParseResult,
    ) -> ParseResult {
        let mut left = operand(self)?;
        while let Some(sign) = signs.iter().find(|sign| self.eat(sign)) {
            let right = operand(self)?;
            left = self.calculate(left, sign, right)?;
        }
        Ok(left)
    }
    fn calculate(
        &self,
        left: TypedExpression,
        sign: &'static str,
        right: TypedExpression,
    ) -> ParseResult {
        let [left, right] = [left, right].map(|it| coerce(it, ExpressionType::Number));
        let operator = arithmetic::operator(sign, [left.1, right.1])
            .ok_or_else(|| self.error("wrong-operands").with("sign", sign))?;
        Ok((Expression::Call(operator, vec![left.0, right.0]), operator.result_type))
    }
    /// Parses an operand. `values` are the names that may appear here without quotes.
    fn term(&mut self, values: &'static [&'static str]) -> ParseResult {
        let literal = |value, kind| Ok((Expression::Literal(value), kind));
        match self.next() {
            Some(ExpressionToken::Number(number)) => {
                literal(CheckValue::Number(number), ExpressionType::Number)
            }
            Some(ExpressionToken::Duration(span)) => {
                literal(CheckValue::Duration(span), ExpressionType::Duration)
            }
            Some(ExpressionToken::Name(name) | ExpressionToken::Text(name))
                if !values.is_empty() =>
            {
                literal(self.value(name, values)?, ExpressionType::Text)
            }
            Some(ExpressionToken::Text(text)) => {
                literal(CheckValue::Text(text), ExpressionType::Text)
            }
            Some(ExpressionToken::Symbol("(")) => {
                let inner = self.parse_or()?;
                if !self.eat(")") {
                    return Err(self.error("wrong-open-bracket"));
                }
                Ok(inner)
            }
            Some(ExpressionToken::Symbol("-")) => {
                let zero = (Expression::Literal(CheckValue::Number(0)), ExpressionType::Number);
                let operand = self.term(&[])?;
                self.calculate(zero, "-", operand)
            }
            Some(ExpressionToken::Name(name)) => self.named(&name),
            Some(ExpressionToken::Symbol(sign)) => {
                Err(self.error("wrong-sign").with("found", sign))
            }
            None => Err(self.error("wrong-end")),
        }
    }
    /// Accepts only one of `values`, even in quotes: a comparison with any other would always be false.
    fn value(&self, name: String, values: &[&str]) -> Result<CheckValue, LessonError> {
        if values.contains(&&*name) {
            return Ok(CheckValue::Text(name));
        }
        let error = LessonError::unknown(self.line, "wrong-value", &name, values.iter().copied());
        Err(error.with("known", values.join(", ")))
    }
    fn named(&mut self, name: &str) -> ParseResult {
        match name {
            "never" | "answered" => {
                let word = self.one_of("wrong-answer", &ANSWERS)?;
                let expression = Expression::Answered(word);
                let expression =
                    if name == "never" { Expression::Not(expression.into()) } else { expression };
                return Ok((expression, ExpressionType::Bool));
            }
            "used" => {
                return Ok((
                    Expression::Used(self.one_of("wrong-way", &ACTION_NAMES)?),
                    ExpressionType::Bool,
                ));
            }
            _ if RANDOM_FUNCTION_NAMES.contains(&name) => {
                return Err(self.error("wrong-not-drawn").with("found", name));
            }
            _ => {}
        }
        let Some(word) = TABLE.iter().chain([ABS]).find(|word| word.name == name) else {
            let known = TABLE.iter().map(|word| word.name).chain(["never", "used", "answered"]);
            return Err(LessonError::unknown(self.line, "wrong-check", name, known));
        };
        if !word.supports_past {
            self.present_only_function = Some(word.name);
        }
        let mut args = Vec::new();
        if !word.args.is_empty() && !self.eat("(") {
            return Err(self.usage_error(word));
        }
        for (nth, kind) in word.args.iter().enumerate() {
            let is_separated = nth == 0 || self.eat(",");
            args.push(
                self.argument(*kind)?
                    .filter(|_| is_separated)
                    .ok_or_else(|| self.usage_error(word))?,
            );
        }
        if !word.args.is_empty() && !self.eat(")") {
            return Err(self.usage_error(word));
        }
        for argument in args.iter().filter(|_| word.takes_patterns) {
            if let Expression::Literal(CheckValue::Text(pattern)) = argument {
                key_set(self.line, pattern)?;
            }
        }
        Ok((Expression::Call(word, args), word.result_type))
    }
    /// Parses an argument. `None` if it is missing or has the wrong type.
    fn argument(&mut self, wanted: ExpressionType) -> Result<Option<Expression>, LessonError> {
        use ExpressionType::{KeyOrSlot, Number, Text};
        if matches!(self.tokens.get(self.position), None | Some(ExpressionToken::Symbol(")" | ",")))
        {
            return Ok(None);
        }
        let (argument, found) = coerce(self.sum()?, wanted);
        Ok((found == wanted || matches!((wanted, found), (KeyOrSlot, Text | Number)))
            .then_some(argument))
    }
    fn one_of(
        &mut self,
        unknown: &'static str,
        known: &[&'static str],
    ) -> Result<String, LessonError> {
        match self.next() {
            Some(ExpressionToken::Name(name)) if known.contains(&&*name) => Ok(name),
            Some(ExpressionToken::Name(name)) => {
                Err(LessonError::unknown(self.line, unknown, &name, known.iter().copied()))
            }
            _ => Err(self.error("wrong-one-of").with("known", known.join(", "))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Expression;
    use slotlab_common::i18n::Lang;

    fn wrong(text: &str) -> String {
        Expression::read(text, 7).expect_err("it is wrong").to_string()
    }

    #[test]
    fn the_examples_of_the_guide_parse() {
        for text in [
            r#"serves("user:1")"#,
            r#"master_of(5461) != "7002" and lost_writes == 0"#,
            "state == ok within 10 s",
            "never CLUSTERDOWN",
            "not used TAKEOVER or (promotions >= 1)",
            r#"outage("user:1") < 2.5 s"#,
        ] {
            Expression::read(text, 1).unwrap_or_else(|error| panic!("{text}: {error}"));
        }
    }

    #[test]
    fn what_is_wrong_is_said_in_the_language_of_the_page() {
        for text in ["serve(1)", "promotions", "(masters == 1", "never", "masters == 1 2", "1x"] {
            let description =
                Expression::read(text, 7).expect_err("it is wrong").description(Lang::Ko);
            assert!(description.starts_with('7') && !description.contains(" is "), "{description}");
        }
    }

    #[test]
    fn an_error_names_its_line_and_the_nearest_word() {
        assert_eq!(
            wrong(r#"serve("user:1")"#),
            "line 7: there is no check \"serve\"; did you mean serves?"
        );
        assert!(wrong("state == okay").ends_with("; did you mean ok?"));
        assert!(wrong("state == \"healthy\"").contains("no value \"healthy\", only: ok, "));
        assert_eq!(
            wrong("never CLUSTER_DOWN"),
            "line 7: there is no answer \"CLUSTER_DOWN\"; did you mean CLUSTERDOWN?"
        );
        assert_eq!(wrong("masters = 1"), "line 7: unexpected =; did you mean ==?");
        assert_eq!(wrong("promotions"), "line 7: yes or no is expected here, not a number");
        assert_eq!(wrong("promotions == 2 s"), "line 7: a number is expected here, not a duration");
        assert_eq!(
            wrong("has(\"7001\", \"a\") within 3 s"),
            "line 7: has applies only to the present and cannot take within"
        );
        assert_eq!(wrong("serves()"), "line 7: usage of serves: serves(\"key\" or slot)");
    }
}
