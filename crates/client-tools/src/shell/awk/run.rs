//! Runs an `awk` program: records, statements, variables and operators.

use super::lex::{is_reserved, unescape};
use super::syntax::{Control, Expr, Pattern, Rule, Statement};
use super::value::{Value, WORK_PER_ITEM, split};
use crate::shell::budget::check_bytes;
use crate::shell::parse::is_name;
use crate::shell::regex::WORK_PER_STEP;
use crate::shell::text::tool::{Tool, ToolError, ToolResult, WORK_PER_BYTE, require, supported};
use slotlab_common::primitives::order::{Arrange, Gather};
use std::collections::BTreeMap;

/// The work of one statement or operator.
const WORK_PER_NODE: usize = 16;

type Table = BTreeMap<String, Value>;

/// An assignable location, with its subscripts evaluated.
pub(super) enum Place<'a> {
    Variable(&'a str),
    Element(&'a str, String),
    Field(usize),
}

pub(super) struct Interpreter<'a, 'b> {
    pub(super) tool: &'a mut Tool<'b>,
    is_one_line: bool,
    variables: Table,
    pub(super) arrays: BTreeMap<String, Table>,
    /// `$0`, `$1`, ...
    fields: Vec<Value>,
}

impl<'a, 'b> Interpreter<'a, 'b> {
    pub(super) fn new(tool: &'a mut Tool<'b>, is_one_line: bool) -> Self {
        let texts = [("FS", " "), ("OFS", " "), ("RS", "\n"), ("ORS", "\n"), ("SUBSEP", "\x1c")];
        let texts = texts.into_iter().map(|(name, text)| (name, Value::Text(text.into())));
        let counts = ["NR", "FNR", "RSTART", "RLENGTH"].map(|name| (name, Value::Number(0.0)));
        let variables = texts.chain(counts).map(|(name, value)| (name.to_owned(), value)).gather();
        let environment = tool.state.environment().into_iter();
        let environment = environment.map(|(name, text)| (name, Value::Input(text))).gather();
        let arrays = [("ENVIRON".to_owned(), environment)].into_iter().gather();
        Interpreter { tool, is_one_line, variables, arrays, fields: vec![Value::Unset] }
    }

    /// `-v name=value`
    pub(super) fn assign_argument(&mut self, name: &str, value: &str) -> ToolResult {
        require(is_name(name) && !is_reserved(name))?;
        self.set(Place::Variable(name), Value::Input(supported(unescape(value))?))
    }

    pub(super) fn run(&mut self, rules: &[Rule], operands: &[&str]) -> ToolResult {
        let has_only_begin = rules.iter().all(|rule| matches!(rule.pattern, Pattern::Begin));
        if self.run_special(rules, true)? && !has_only_begin {
            self.run_files(rules, operands)?;
        }
        self.run_special(rules, false).map(drop)
    }

    /// Runs the BEGIN or the END rules; false after `exit`.
    fn run_special(&mut self, rules: &[Rule], is_begin: bool) -> ToolResult<bool> {
        for rule in rules {
            if let (Pattern::Begin, true) | (Pattern::End, false) = (&rule.pattern, is_begin) {
                match self.execute(&rule.action)? {
                    Control::Exit => return Ok(false),
                    control => require(control == Control::Normal)?,
                }
            }
        }
        Ok(true)
    }

    fn run_files<'o>(&mut self, rules: &[Rule], operands: &[&'o str]) -> ToolResult {
        let assignment = |word: &'o str| word.split_once('=').filter(|(name, _)| is_name(name));
        let stdin = operands.iter().all(|word| assignment(word).is_some()).then_some(&"-");
        let mut in_range = vec![false; rules.len()];
        for path in operands.iter().chain(stdin) {
            if let Some((name, value)) = assignment(path) {
                self.assign_argument(name, value)?;
                continue;
            }
            let Some(text) = self.tool.open(path)? else {
                let message =
                    format!("cannot open file `{path}' for reading: No such file or directory");
                return Err(self.tool.fail(2, &format!("fatal: {message}")));
            };
            self.set(Place::Variable("FILENAME"), Value::Text((*path).to_owned()))?;
            self.set(Place::Variable("FNR"), Value::Number(0.0))?;
            let mut rest = &*text;
            while !rest.is_empty() {
                self.tool.charge(2 * WORK_PER_STEP)?;
                // A longer separator is a regular expression, and an empty one means paragraphs.
                let separator = self.variable("RS").text();
                let is_literal = !separator.contains(|c| "\\^$.[]|()*+?{}".contains(c));
                require(separator.len() == 1 || is_literal && !separator.is_empty())?;
                let (record, after) = rest.split_once(&separator).unwrap_or((rest, ""));
                rest = after;
                if self.run_record(rules, record, &mut in_range)? == Control::Exit {
                    return Ok(());
                }
            }
        }
        Ok(())
    }

    fn run_record(
        &mut self,
        rules: &[Rule],
        text: &str,
        in_range: &mut [bool],
    ) -> ToolResult<Control> {
        for name in ["NR", "FNR"] {
            self.set(Place::Variable(name), Value::Number(self.variable(name).number() + 1.0))?;
        }
        self.set(Place::Field(0), Value::Input(text.to_owned()))?;
        for (rule, in_range) in rules.iter().zip(in_range) {
            let applies = match &rule.pattern {
                Pattern::Begin | Pattern::End => false,
                Pattern::If(condition) => self.eval_condition(condition)?,
                Pattern::Range(first, last) => {
                    let applies = *in_range || self.eval_condition(first)?;
                    *in_range = applies && !self.eval_condition(last)?;
                    applies
                }
            };
            let control = if applies { self.execute(&rule.action)? } else { Control::Normal };
            if control != Control::Normal {
                return Ok(control);
            }
        }
        Ok(Control::Normal)
    }

    fn execute(&mut self, statement: &Statement) -> ToolResult<Control> {
        self.tool.charge(WORK_PER_NODE)?;
        match statement {
            Statement::Expr(expr) => _ = self.eval(expr)?,
            Statement::Print { is_formatted, args, to_stderr } => {
                let text = match args[..] {
                    _ if *is_formatted => self.format(args)?,
                    [] => self.get(&Place::Field(0))?.text() + &self.variable("ORS").text(),
                    _ => self.join(args, "OFS")? + &self.variable("ORS").text(),
                };
                self.tool.print_to(*to_stderr, &text)?;
            }
            Statement::Block(statements) => {
                for statement in statements {
                    let control = self.execute(statement)?;
                    if control != Control::Normal {
                        return Ok(control);
                    }
                }
            }
            Statement::If(condition, branches) => {
                let branch = usize::from(!self.eval_condition(condition)?);
                return self.execute(&branches[branch]);
            }
            Statement::Loop { condition, tests_first, parts } => {
                let mut skips_test = !tests_first;
                while std::mem::take(&mut skips_test) || self.eval_condition(condition)? {
                    if let Some(control) = self.iterate(&parts[0])? {
                        return Ok(control);
                    }
                    self.execute(&parts[1])?;
                }
            }
            Statement::ForIn { variable, array, body } => {
                return self.for_in(variable, array, body);
            }
            Statement::Delete(array, subscripts) if subscripts.is_empty() => {
                self.array(array)?.clear()
            }
            Statement::Delete(array, subscripts) => {
                let key = self.join(subscripts, "SUBSEP")?;
                self.array(array)?.remove(&key);
            }
            Statement::Exit(status) => {
                if let Some(status) = status {
                    self.tool.status = self.eval(status)?.number() as i32 & 0xff;
                }
                return Ok(Control::Exit);
            }
            Statement::Jump(control) => return Ok(*control),
        }
        Ok(Control::Normal)
    }

    /// Runs a loop's body. Returns how the loop ends, if the body ends it.
    fn iterate(&mut self, body: &Statement) -> ToolResult<Option<Control>> {
        Ok(match self.execute(body)? {
            Control::Normal | Control::Continue => None,
            Control::Break => Some(Control::Normal),
            control @ (Control::Next | Control::Exit) => Some(control),
        })
    }

    fn for_in(&mut self, variable: &str, array: &str, body: &Statement) -> ToolResult<Control> {
        let mut keys: Vec<String> = self.array(array)?.keys().cloned().collect();
        self.tool.charge(keys.iter().map(|key| key.len() + WORK_PER_ITEM).sum())?;
        keys.arrange_by(|key| key.parse().unwrap_or(u64::MAX));
        for key in keys {
            self.set(Place::Variable(variable), Value::Text(key))?;
            if let Some(control) = self.iterate(body)? {
                return Ok(control);
            }
        }
        Ok(Control::Normal)
    }

    fn eval_condition(&mut self, condition: &Expr) -> ToolResult<bool> {
        Ok(self.eval(condition)?.is_true())
    }

    /// The values, with that of the variable `separator` between them.
    fn join(&mut self, exprs: &[Expr], separator: &str) -> ToolResult<String> {
        let values = exprs.iter().map(|expr| self.eval(expr)).collect::<ToolResult<_>>()?;
        self.join_values(values, separator)
    }

    fn join_values(&mut self, values: Vec<Value>, separator: &str) -> ToolResult<String> {
        let (mut out, separator) = (String::new(), self.variable(separator).text());
        for (at, value) in values.into_iter().enumerate() {
            out.extend([if at == 0 { "" } else { &separator }, &value.text()]);
            check_bytes(out.len())?;
        }
        self.tool.charge(out.len() + separator.len())?;
        Ok(out)
    }

    pub(super) fn eval(&mut self, expr: &Expr) -> ToolResult<Value> {
        let value = match expr {
            Expr::Number(number) => Value::Number(*number),
            Expr::Text(text) => Value::Text(text.clone()),
            Expr::Regex(regex) => {
                regex.matches(&self.fields[0].clone().text(), &mut self.tool.work_left)?.into()
            }
            Expr::Variable(_) | Expr::Element(..) | Expr::Field(_) => {
                let place = self.place(expr)?;
                self.get(&place)?
            }
            Expr::In(subscripts, array) => {
                let key = self.join(subscripts, "SUBSEP")?;
                self.array(array)?.contains_key(&key).into()
            }
            Expr::Unary("!", operand) => (!self.eval_condition(operand)?).into(),
            Expr::Unary("-", operand) => Value::Number(-self.eval(operand)?.number()),
            Expr::Unary(_, operand) => Value::Number(self.eval(operand)?.number()),
            Expr::Binary(operator, sides) => self.binary(operator, sides)?,
            Expr::Conditional(parts) => {
                let branch = if self.eval_condition(&parts[0])? { 1 } else { 2 };
                self.eval(&parts[branch])?
            }
            Expr::Assign(operator, sides) => self.assign(operator, sides)?,
            Expr::Increment { target, amount, is_prefix } => {
                let place = self.place(target)?;
                let before = self.get(&place)?.number();
                self.set(place, Value::Number(before + amount))?;
                Value::Number(if *is_prefix { before + amount } else { before })
            }
            Expr::Call(name, args) => self.call(name, args)?,
        };
        self.tool.charge(WORK_PER_NODE + value.bytes())?;
        check_bytes(value.bytes())?;
        require(!matches!(value, Value::Number(number) if !number.is_finite()))?;
        Ok(value)
    }

    fn assign(&mut self, operator: &str, [target, source]: &[Expr; 2]) -> ToolResult<Value> {
        let mut value = self.eval(source)?;
        let place = self.place(target)?;
        if operator != "=" {
            let before = self.get(&place)?.number();
            value = self.arithmetic(operator, before, value.number())?;
        }
        self.set(place, value.clone())?;
        Ok(value)
    }

    fn binary(&mut self, operator: &str, [left, right]: &[Expr; 2]) -> ToolResult<Value> {
        let left = self.eval(left)?;
        let holds = match operator {
            "&&" => left.is_true() && self.eval_condition(right)?,
            "||" => left.is_true() || self.eval_condition(right)?,
            "~" | "!~" => {
                self.regex(right)?.matches(&left.text(), &mut self.tool.work_left)?
                    == (operator == "~")
            }
            "" => return Ok(Value::Text(left.text() + &self.eval(right)?.text())),
            "+" | "-" | "*" | "/" | "%" | "^" => {
                let right = self.eval(right)?;
                return self.arithmetic(operator, left.number(), right.number());
            }
            "!=" => left.compare(self.eval(right)?).is_ne(),
            // `<=` holds for "less" and for "equal", and so on.
            _ => operator
                .contains(["<", "=", ">"][(left.compare(self.eval(right)?) as i8 + 1) as usize]),
        };
        Ok(holds.into())
    }

    fn arithmetic(&mut self, operator: &str, a: f64, b: f64) -> ToolResult<Value> {
        Ok(Value::Number(match operator.trim_end_matches('=') {
            "/" | "%" if b == 0.0 => return Err(self.division_by_zero(operator)),
            "+" => a + b,
            "-" => a - b,
            "*" => a * b,
            "/" => a / b,
            "%" => a % b,
            _ => {
                // Only multiplication gives the same result on every platform.
                require(b.fract() == 0.0 && b.abs() <= 1024.0)?;
                self.tool.charge(b.abs() as usize)?;
                let power = (0..b.abs() as u32).fold(1.0, |power, _| power * a);
                if b < 0.0 { 1.0 / power } else { power }
            }
        }))
    }

    fn division_by_zero(&mut self, operator: &str) -> ToolError {
        if !self.is_one_line {
            return ToolError::NotSimulated;
        }
        let (file, line) = (self.variable("FILENAME").text(), self.variable("FNR").text());
        let at = if line == "0" { String::new() } else { format!("(FILENAME={file} FNR={line}) ") };
        let detail = if operator == "/" { String::new() } else { format!(" in `{operator}'") };
        self.tool.fail(2, &format!("cmd. line:1: {at}fatal: division by zero attempted{detail}"))
    }

    pub(super) fn place<'e>(&mut self, target: &'e Expr) -> ToolResult<Place<'e>> {
        match target {
            Expr::Variable(name) => Ok(Place::Variable(name)),
            Expr::Element(array, subscripts) => {
                Ok(Place::Element(array, self.join(subscripts, "SUBSEP")?))
            }
            Expr::Field(index) => {
                let index = self.eval(index)?.number();
                require(0.0 <= index).map(|()| Place::Field(index as usize))
            }
            _ => Err(ToolError::NotSimulated),
        }
    }

    pub(super) fn variable(&self, name: &str) -> Value {
        self.variables.get(name).cloned().unwrap_or_default()
    }

    pub(super) fn array(&mut self, name: &str) -> ToolResult<&mut Table> {
        require(!self.variables.contains_key(name))?;
        Ok(self.arrays.entry(name.to_owned()).or_default())
    }

    pub(super) fn get(&mut self, place: &Place) -> ToolResult<Value> {
        Ok(match place {
            Place::Variable("NF") => (self.fields.len() - 1).into(),
            Place::Variable(name) => {
                require(!self.arrays.contains_key(*name))?;
                self.variable(name)
            }
            Place::Element(array, key) => match self.array(array)?.get(key) {
                Some(value) => value.clone(),
                // Reading an element creates it.
                None => self
                    .set(Place::Element(array, key.clone()), Value::Unset)
                    .map(|()| Value::Unset)?,
            },
            Place::Field(index) => {
                self.fields.get(*index).cloned().unwrap_or(Value::Input(String::new()))
            }
        })
    }

    pub(super) fn set(&mut self, place: Place, value: Value) -> ToolResult {
        let bytes = value.bytes();
        let (key_bytes, before) = match place {
            Place::Field(0) => {
                let separator = self.variable("FS").text();
                self.tool.charge(bytes + separator.len())?;
                self.fields = split(self.tool, &value.clone().text(), &separator)?;
                self.fields.insert(0, Value::Input(value.text()));
                return Ok(());
            }
            Place::Field(index) => {
                self.resize_record(index.max(self.fields.len() - 1))?;
                self.fields[index] = value;
                return self.rebuild_record();
            }
            Place::Variable("NF") => {
                require(0.0 <= value.number())?;
                self.resize_record(value.number() as usize)?;
                return self.rebuild_record();
            }
            Place::Variable(name) => {
                require(!self.arrays.contains_key(name))?;
                (name.len(), self.variables.insert(name.to_owned(), value))
            }
            Place::Element(array, key) => (key.len(), self.array(array)?.insert(key, value)),
        };
        // Growth in memory counts as work.
        let grown = match before {
            Some(before) => bytes.saturating_sub(before.bytes()),
            None => bytes + key_bytes + WORK_PER_ITEM,
        };
        self.tool.charge(grown * WORK_PER_BYTE)
    }

    fn resize_record(&mut self, count: usize) -> ToolResult {
        self.tool.charge(count.saturating_mul(WORK_PER_ITEM))?;
        self.fields.resize(count + 1, Value::Input(String::new()));
        Ok(())
    }

    fn rebuild_record(&mut self) -> ToolResult {
        self.fields[0] = Value::Input(self.join_values(self.fields[1..].to_vec(), "OFS")?);
        Ok(())
    }
}
