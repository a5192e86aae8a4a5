//! What an `awk` program does with a text.

use super::{AwkProgram, Does, Value, When};
use crate::shell::budget::LONGEST;
use crate::shell::print::padded;
use crate::shell::regex::Regex;
use crate::words::order::Gather;
use std::collections::BTreeMap;

struct Run {
    variables: BTreeMap<String, String>,
    between: Option<Regex>,
    line: String,
    fields: Vec<String>,
    out: String,
    /// Bytes of all texts that it has made; it stops when they are too many.
    made: usize,
}

/// What stops a block.
enum Stop {
    Next,
    Exit(i32),
}

/// What a program prints about a text, and its exit code; `None` if it cannot be followed.
pub(in crate::shell) fn run<'a>(
    program: &AwkProgram,
    text: &str,
    between: Option<&str>,
    set: impl Iterator<Item = (&'a str, &'a str)>,
) -> Option<(String, i32)> {
    let between = match between {
        None | Some(" ") => None,
        // One letter means itself.
        Some(one) if one.chars().count() == 1 => {
            Some(Regex::new(&format!("[{one}]"), true, false)?)
        }
        Some(regex) => Some(Regex::new(regex, true, false)?),
    };
    let variables = set.map(|(name, value)| (name.to_owned(), value.to_owned())).gather();
    let mut run = Run {
        variables,
        between,
        line: String::new(),
        fields: Vec::new(),
        out: String::new(),
        made: 0,
    };
    let mut code = run.rules(program, |when| matches!(when, When::Begin));
    for (line, number) in text.lines().zip(1..) {
        if code.is_some() || run.is_spent() {
            break;
        }
        run.take(line);
        run.variables.insert("NR".into(), number.to_string());
        code = run.rules(program, |when| matches!(when, When::Always | When::If(_)));
    }
    let end = run.rules(program, |when| matches!(when, When::End));
    (!run.is_spent()).then_some((run.out, end.or(code).unwrap_or(0)))
}

impl Run {
    fn is_spent(&self) -> bool {
        LONGEST < self.made + self.out.len()
    }
    fn take(&mut self, line: &str) {
        self.fields = match &self.between {
            None => line.split_whitespace().map(str::to_owned).collect(),
            Some(regex) => {
                regex.replace(line, "\u{0}", true).0.split('\0').map(str::to_owned).collect()
            }
        };
        self.line = line.to_owned();
        self.variables.insert("NF".into(), self.fields.len().to_string());
    }
    fn rules(&mut self, program: &AwkProgram, when: impl Fn(&When) -> bool) -> Option<i32> {
        for (rule, does) in program.0.iter().filter(|(rule, _)| when(rule)) {
            if let When::If(test) = rule
                && !self.holds(test)
            {
                continue;
            }
            match self.all(does) {
                Some(Stop::Next) => return None,
                Some(Stop::Exit(code)) => return Some(code),
                None => {}
            }
        }
        None
    }
    fn all(&mut self, all: &[Does]) -> Option<Stop> {
        for does in all {
            match does {
                Does::Print(values) => {
                    let between = self.variables.get("OFS").map_or(" ", String::as_str).to_owned();
                    let end = self.variables.get("ORS").map_or("\n", String::as_str).to_owned();
                    let said: Vec<String> = values.iter().map(|value| self.value(value)).collect();
                    self.made = self
                        .made
                        .saturating_add(between.len().saturating_mul(said.len()))
                        .min(LONGEST + 1);
                    if self.is_spent() {
                        return Some(Stop::Next);
                    }
                    let said =
                        if values.is_empty() { self.line.clone() } else { said.join(&between) };
                    self.out += &(said + &end);
                }
                Does::Printf(values) => {
                    let said: Vec<String> = values.iter().map(|value| self.value(value)).collect();
                    self.out += &formatted(&said);
                }
                Does::Value(value) => _ = self.value(value),
                Does::If(test, yes, no) => {
                    let body = if self.holds(test) { yes } else { no };
                    if let Some(stop) = self.all(body) {
                        return Some(stop);
                    }
                }
                Does::Next => return Some(Stop::Next),
                Does::Exit(code) => {
                    let code = code.as_ref().map(|code| self.value(code));
                    return Some(Stop::Exit(code.and_then(|code| code.parse().ok()).unwrap_or(0)));
                }
            }
        }
        None
    }
    fn holds(&mut self, value: &Value) -> bool {
        let text = self.value(value);
        match text.trim().parse::<f64>() {
            Ok(number) => number != 0.0,
            Err(_) => !text.is_empty(),
        }
    }
    fn value(&mut self, value: &Value) -> String {
        if self.is_spent() {
            return String::new();
        }
        let text = self.work_out(value);
        self.made += text.len();
        text
    }
    fn work_out(&mut self, value: &Value) -> String {
        match value {
            Value::Fixed(text) => text.clone(),
            Value::Like(regex) => truth(regex.is_in(&self.line)),
            Value::Variable(name) => self.variables.get(name).cloned().unwrap_or_default(),
            Value::Field(number) => match self.value(number).parse::<usize>() {
                Ok(0) => self.line.clone(),
                Ok(nth) => self.fields.get(nth - 1).cloned().unwrap_or_default(),
                Err(_) => String::new(),
            },
            Value::Not(value) => truth(!self.holds(value)),
            Value::If(test, yes, no) => {
                let chosen = if self.holds(test) { yes } else { no };
                self.value(chosen)
            }
            Value::Set(name, value) => {
                let text = self.value(value);
                self.variables.insert(name.clone(), text.clone());
                text
            }
            Value::Two(sign, left, right) => self.two(sign, left, right),
            Value::Call(name, args) => self.call(name, args),
        }
    }
    fn two(&mut self, sign: &str, left: &Value, right: &Value) -> String {
        match sign {
            "&&" => return truth(self.holds(left) && self.holds(right)),
            "||" => return truth(self.holds(left) || self.holds(right)),
            _ => {}
        }
        let a = self.value(left);
        if let ("~" | "!~", Value::Like(regex)) = (sign, right) {
            return truth(regex.is_in(&a) == (sign == "~"));
        }
        let b = self.value(right);
        let number = |text: &str| text.trim().parse::<f64>();
        let (x, y) = (number(&a), number(&b));
        let order = match (&x, &y) {
            (Ok(x), Ok(y)) => x.partial_cmp(y),
            _ => Some(a.cmp(&b)),
        };
        let (x, y) = (x.unwrap_or(0.0), y.unwrap_or(0.0));
        match sign {
            "" => a + &b,
            "~" | "!~" => {
                truth(Regex::new(&b, true, false).is_some_and(|r| r.is_in(&a)) == (sign == "~"))
            }
            "==" => truth(order.is_some_and(std::cmp::Ordering::is_eq)),
            "!=" => truth(order.is_some_and(std::cmp::Ordering::is_ne)),
            "<" => truth(order.is_some_and(std::cmp::Ordering::is_lt)),
            "<=" => truth(order.is_some_and(std::cmp::Ordering::is_le)),
            ">=" => truth(order.is_some_and(std::cmp::Ordering::is_ge)),
            ">" => truth(order.is_some_and(std::cmp::Ordering::is_gt)),
            "+" => (x + y).to_string(),
            "-" => (x - y).to_string(),
            "*" => (x * y).to_string(),
            "/" => (x / y).to_string(),
            _ => (x % y).to_string(),
        }
    }
    fn call(&mut self, name: &str, args: &[Value]) -> String {
        if let ("sub" | "gsub", [wanted, to]) = (name, args) {
            let to = self.value(to);
            let regex = match wanted {
                Value::Like(regex) => Some(regex.clone()),
                other => Regex::new(&self.value(other), true, false),
            };
            let Some(regex) = regex else { return truth(false) };
            let (line, hit) = regex.replace(&self.line, &to, name == "gsub");
            self.made += line.len();
            self.take(&line);
            return truth(hit);
        }
        let said: Vec<String> = args.iter().map(|arg| self.value(arg)).collect();
        let arg = |nth: usize| said.get(nth).map_or("", String::as_str);
        match name {
            "length" => {
                if args.is_empty() { &self.line } else { arg(0) }.chars().count().to_string()
            }
            "toupper" => arg(0).to_uppercase(),
            "tolower" => arg(0).to_lowercase(),
            "int" => (arg(0).parse::<f64>().unwrap_or(0.0) as i64).to_string(),
            "index" => arg(0).find(arg(1)).map_or(0, |at| at + 1).to_string(),
            "substr" => {
                let from = arg(1).parse::<usize>().unwrap_or(1).max(1) - 1;
                let most = said.get(2).and_then(|text| text.parse().ok()).unwrap_or(usize::MAX);
                arg(0).chars().skip(from).take(most).collect()
            }
            _ => String::new(),
        }
    }
}

fn truth(is: bool) -> String {
    if is { "1" } else { "0" }.into()
}

/// `printf`, whose format is used once.
fn formatted(words: &[String]) -> String {
    let Some((format, mut words)) = words.split_first() else { return String::new() };
    let mut out = String::new();
    let mut rest = format.as_str();
    while let Some((before, after)) = rest.split_once('%')
        && out.len() <= LONGEST
    {
        out += before;
        let Some(len) = after.find(|letter: char| letter.is_ascii_alphabetic() || letter == '%')
        else {
            return out;
        };
        let (flags, letter) = (&after[..len], &after[len..=len]);
        rest = &after[len + 1..];
        if letter == "%" {
            out.push('%');
            continue;
        }
        out += &padded(flags, letter, words.first().map_or("", String::as_str));
        words = words.get(1..).unwrap_or_default();
    }
    out + rest
}
