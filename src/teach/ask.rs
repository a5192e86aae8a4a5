//! What a check asks: words of the [`TABLE`], compared and joined.
//!
//! ```text
//! serves("user:1") and master_of(5461) != "7002"
//! state == ok within 10 s
//! never CLUSTERDOWN
//! not used TAKEOVER
//! ```
//! Invariant: it is checked when the file is read, so that asking never fails.

use super::LessonFlaw;
use super::seen::Seen;
use super::table::{ANSWERS, DEEDS, ExpressionType, Predicate, TABLE};
use super::tokens::{ExpressionToken, tokens};
use crate::teach::evaluated::Evaluated;
use std::cmp::Ordering;

/// What can be asked of a run.
#[derive(Clone, PartialEq, Debug)]
pub enum Expression {
    /// A value that the file names.
    Just(Evaluated),
    /// A word of the table, with what it is about.
    Word(&'static Predicate, Vec<Evaluated>),
    /// A client was answered with this word.
    Answered(String),
    /// Somebody used this way.
    Used(String),
    /// The opposite.
    Not(Box<Expression>),
    /// Both, or one of them.
    Join(Box<Expression>, bool, Box<Expression>),
    /// Two values, and which orders of them are meant.
    Compare(Box<Expression>, &'static [Ordering], Box<Expression>),
    /// It became true before so many microseconds were over.
    Within(Box<Expression>, u64),
}

impl Expression {
    /// Reads a check that stands in this line of a file.
    pub fn read(text: &str, line: usize) -> Result<Expression, LessonFlaw> {
        let mut reader = Reader::new(text, line)?;
        let (ask, kind) = reader.any()?;
        reader.end()?;
        reader.expect(ExpressionType::Truth, kind)?;
        Ok(ask)
    }
    /// Reads a value that stands in a sentence.
    pub fn read_value(text: &str, line: usize) -> Result<Expression, LessonFlaw> {
        let mut reader = Reader::new(text, line)?;
        let (ask, _) = reader.any()?;
        reader.end()?;
        Ok(ask)
    }

    /// Whether it is known to be true. It is not if that depends on operations which the history has dropped.
    pub fn holds(&self, seen: &Seen<'_>) -> bool {
        self.value(seen) == Evaluated::Truth(true) && !self.is_unknown(seen)
    }
    /// Whether operations that the history has dropped could change the value.
    pub(crate) fn is_unknown(&self, seen: &Seen<'_>) -> bool {
        if seen.world.history().dropped() == 0 {
            return false;
        }
        let is_unproven = || self.value(seen) != Evaluated::Truth(true);
        match self {
            Expression::Just(_) | Expression::Used(_) => false,
            Expression::Word(word, _) => word.reads_history && is_unproven(),
            Expression::Answered(_) => is_unproven(),
            Expression::Not(ask) => ask.is_unknown(seen),
            Expression::Join(a, is_and, b) => {
                let decides = |it: &Expression| !it.is_unknown(seen) && it.holds(seen) != *is_and;
                (a.is_unknown(seen) || b.is_unknown(seen)) && !decides(a) && !decides(b)
            }
            // A count is a lower bound, which is enough if it already exceeds the other side.
            Expression::Compare(a, _, b) => [(a, b), (b, a)]
                .iter()
                .any(|(own, other)| own.is_unknown(seen) && own.value(seen) <= other.value(seen)),
            Expression::Within(ask, span) => {
                is_unproven() && seen.moments(*span).any(|at| ask.is_unknown(&seen.at(at)))
            }
        }
    }
    /// The first word that is not what it shall be: its name, what it is, and whether that is more time than may have
    /// passed, which no waiting wins back.
    pub fn miss(&self, seen: &Seen<'_>) -> Option<(&'static str, Evaluated, bool)> {
        match self {
            Expression::Join(a, true, b) => if a.holds(seen) { b } else { a }.miss(seen),
            Expression::Compare(a, _, b) if !self.holds(seen) => {
                let Expression::Word(word, _) = **a else { return None };
                let value = a.value(seen);
                let too_long =
                    word.past && word.gives == ExpressionType::Span && b.value(seen) < value;
                Some((word.name, value, too_long))
            }
            _ => None,
        }
    }
    /// What comes of it.
    pub fn value(&self, seen: &Seen<'_>) -> Evaluated {
        Evaluated::Truth(match self {
            Expression::Just(value) => return value.clone(),
            Expression::Word(word, args) => return (word.look)(seen, args),
            Expression::Answered(word) => seen.answered(word),
            Expression::Used(deed) => seen.used(deed),
            Expression::Not(ask) => !ask.holds(seen),
            Expression::Join(a, true, b) => a.holds(seen) && b.holds(seen),
            Expression::Join(a, false, b) => a.holds(seen) || b.holds(seen),
            Expression::Compare(a, orders, b) => {
                let order = a.value(seen).partial_cmp(&b.value(seen));
                order.is_some_and(|order| orders.contains(&order))
            }
            Expression::Within(ask, span) => seen.moments(*span).any(|at| ask.holds(&seen.at(at))),
        })
    }
}

/// Reads words from the left.
struct Reader {
    tokens: Vec<ExpressionToken>,
    at: usize,
    line: usize,
    /// Whether everything so far can be asked of an earlier moment.
    past: Option<&'static str>,
}

type Read = Result<(Expression, ExpressionType), LessonFlaw>;

impl Reader {
    fn new(text: &str, line: usize) -> Result<Reader, LessonFlaw> {
        Ok(Reader { tokens: tokens(text, line)?, at: 0, line, past: None })
    }
    fn flaw(&self, id: &'static str) -> LessonFlaw {
        LessonFlaw::new(self.line, id)
    }
    fn misused(&self, word: &Predicate) -> LessonFlaw {
        self.flaw("wrong-usage").with("name", word.name).with("usage", word.usage())
    }
    fn next(&mut self) -> Option<ExpressionToken> {
        self.at += 1;
        self.tokens.get(self.at - 1).cloned()
    }
    fn eat(&mut self, name: &str) -> bool {
        let there = match self.tokens.get(self.at) {
            Some(ExpressionToken::Name(own)) => own == name,
            Some(ExpressionToken::Sign(own)) => *own == name,
            _ => false,
        };
        self.at += usize::from(there);
        there
    }
    fn end(&mut self) -> Result<(), LessonFlaw> {
        match self.tokens.get(self.at) {
            None => Ok(()),
            Some(ExpressionToken::Name(name)) => {
                let joints = ["and", "or", "within"];
                Err(LessonFlaw::unknown(self.line, "wrong-joint", name, joints))
            }
            Some(_) => Err(self.flaw("wrong-more")),
        }
    }
    fn expect(&self, wanted: ExpressionType, found: ExpressionType) -> Result<(), LessonFlaw> {
        if wanted == found {
            return Ok(());
        }
        Err(self.flaw("wrong-type").with("wanted", wanted.key()).with("found", found.key()))
    }

    fn any(&mut self) -> Read {
        let (mut ask, mut kind) = self.all()?;
        while self.eat("or") {
            let (other, its) = self.all()?;
            self.expect(ExpressionType::Truth, kind)?;
            self.expect(ExpressionType::Truth, its)?;
            (ask, kind) =
                (Expression::Join(ask.into(), false, other.into()), ExpressionType::Truth);
        }
        Ok((ask, kind))
    }
    fn all(&mut self) -> Read {
        let (mut ask, mut kind) = self.one()?;
        while self.eat("and") {
            let (other, its) = self.one()?;
            self.expect(ExpressionType::Truth, kind)?;
            self.expect(ExpressionType::Truth, its)?;
            (ask, kind) = (Expression::Join(ask.into(), true, other.into()), ExpressionType::Truth);
        }
        Ok((ask, kind))
    }
    fn one(&mut self) -> Read {
        if self.eat("not") {
            let (ask, kind) = self.one()?;
            self.expect(ExpressionType::Truth, kind)?;
            return Ok((Expression::Not(ask.into()), kind));
        }
        let before = self.past.take();
        let (ask, kind) = self.compared()?;
        let now = std::mem::replace(&mut self.past, before);
        if !self.eat("within") {
            return Ok((ask, kind));
        }
        self.expect(ExpressionType::Truth, kind)?;
        if let Some(word) = now {
            return Err(self.flaw("wrong-within").with("name", word));
        }
        match self.next() {
            Some(ExpressionToken::Span(span)) => {
                Ok((Expression::Within(ask.into(), span), ExpressionType::Truth))
            }
            _ => Err(self.flaw("wrong-no-span").with("name", "within")),
        }
    }
    fn compared(&mut self) -> Read {
        use Ordering::{Equal, Greater, Less};
        const SIGNS: [(&str, &[Ordering]); 6] = [
            ("==", &[Equal]),
            ("!=", &[Less, Greater]),
            ("<=", &[Less, Equal]),
            (">=", &[Greater, Equal]),
            ("<", &[Less]),
            (">", &[Greater]),
        ];
        let (left, kind) = self.term(&[])?;
        let Some((_, orders)) = SIGNS.into_iter().find(|(sign, _)| self.eat(sign)) else {
            return Ok((left, kind));
        };
        let values = match &left {
            Expression::Word(word, _) => word.values,
            _ => &[],
        };
        let (right, its) = self.term(values)?;
        self.expect(kind, its)?;
        Ok((Expression::Compare(left.into(), orders, right.into()), ExpressionType::Truth))
    }
    /// A value; `values` are the names that may stand here without quotes.
    fn term(&mut self, values: &'static [&'static str]) -> Read {
        let just = |value, kind| Ok((Expression::Just(value), kind));
        match self.next() {
            Some(ExpressionToken::Number(number)) => {
                just(Evaluated::Number(number), ExpressionType::Number)
            }
            Some(ExpressionToken::Span(span)) => just(Evaluated::Span(span), ExpressionType::Span),
            Some(ExpressionToken::Name(name) | ExpressionToken::Text(name))
                if !values.is_empty() =>
            {
                just(self.value(name, values)?, ExpressionType::Text)
            }
            Some(ExpressionToken::Text(text)) => just(Evaluated::Text(text), ExpressionType::Text),
            Some(ExpressionToken::Sign("(")) => {
                let inner = self.any()?;
                if !self.eat(")") {
                    return Err(self.flaw("wrong-open-bracket"));
                }
                Ok(inner)
            }
            Some(ExpressionToken::Name(name)) => self.named(&name),
            Some(ExpressionToken::Sign(sign)) => Err(self.flaw("wrong-sign").with("found", sign)),
            None => Err(self.flaw("wrong-end")),
        }
    }
    /// Quotes make no other value possible: such a check would be false for ever.
    fn value(&self, name: String, values: &[&str]) -> Result<Evaluated, LessonFlaw> {
        if values.contains(&&*name) {
            return Ok(Evaluated::Text(name));
        }
        let flaw = LessonFlaw::unknown(self.line, "wrong-value", &name, values.iter().copied());
        Err(flaw.with("known", values.join(", ")))
    }
    fn named(&mut self, name: &str) -> Read {
        match name {
            "never" | "answered" => {
                let word = self.one_of("wrong-answer", &ANSWERS)?;
                let ask = Expression::Answered(word);
                let ask = if name == "never" { Expression::Not(ask.into()) } else { ask };
                return Ok((ask, ExpressionType::Truth));
            }
            "used" => {
                return Ok((
                    Expression::Used(self.one_of("wrong-way", &DEEDS)?),
                    ExpressionType::Truth,
                ));
            }
            _ => {}
        }
        let Some(word) = TABLE.iter().find(|word| word.name == name) else {
            let known = TABLE.iter().map(|word| word.name).chain(["never", "used", "answered"]);
            return Err(LessonFlaw::unknown(self.line, "wrong-check", name, known));
        };
        if !word.past {
            self.past = Some(word.name);
        }
        let mut args = Vec::new();
        if !word.args.is_empty() && !self.eat("(") {
            return Err(self.misused(word));
        }
        for (nth, kind) in word.args.iter().enumerate() {
            let comma = nth == 0 || self.eat(",");
            let found = self.next().filter(|_| comma);
            args.push(match (kind, found) {
                (
                    ExpressionType::Text | ExpressionType::Place,
                    Some(ExpressionToken::Text(text)),
                ) => Evaluated::Text(text),
                (
                    ExpressionType::Number | ExpressionType::Place,
                    Some(ExpressionToken::Number(number)),
                ) => Evaluated::Number(number),
                _ => return Err(self.misused(word)),
            });
        }
        if !word.args.is_empty() && !self.eat(")") {
            return Err(self.misused(word));
        }
        Ok((Expression::Word(word, args), word.gives))
    }
    fn one_of(
        &mut self,
        unknown: &'static str,
        known: &[&'static str],
    ) -> Result<String, LessonFlaw> {
        match self.next() {
            Some(ExpressionToken::Name(name)) if known.contains(&&*name) => Ok(name),
            Some(ExpressionToken::Name(name)) => {
                Err(LessonFlaw::unknown(self.line, unknown, &name, known.iter().copied()))
            }
            _ => Err(self.flaw("wrong-one-of").with("known", known.join(", "))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Expression;
    use crate::say::Lang;

    fn wrong(text: &str) -> String {
        Expression::read(text, 7).expect_err("it is wrong").to_string()
    }

    #[test]
    fn what_the_guide_shows_can_be_read() {
        for text in [
            r#"serves("user:1")"#,
            r#"master_of(5461) != "7002" and lost_writes == 0"#,
            "state == ok within 10 s",
            "never CLUSTERDOWN",
            "not used TAKEOVER or (promotions >= 1)",
            r#"outage("user:1") < 2.5 s"#,
        ] {
            Expression::read(text, 1).unwrap_or_else(|flaw| panic!("{text}: {flaw}"));
        }
    }

    #[test]
    fn what_is_wrong_is_said_in_the_language_of_the_page() {
        for text in ["serve(1)", "promotions", "(masters == 1", "never", "masters == 1 2", "1x"] {
            let says = Expression::read(text, 7).expect_err("it is wrong").says(Lang::Ko);
            assert!(says.starts_with('7') && !says.contains(" is "), "{says}");
        }
    }

    #[test]
    fn what_is_wrong_is_said_with_its_line_and_the_nearest_right_word() {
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
