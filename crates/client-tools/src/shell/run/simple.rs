//! Simple commands: assignments, and calls of programs and functions.

use super::Shell;
use crate::shell::budget::{COPIED_BYTES_PER_STEP, check_bytes, check_words};
use crate::shell::replay_log::{ShellFlow, ShellStop};
use crate::shell::syntax::{Assign, AssignedValue, ShellCommand, Word, WordPart};
use std::sync::Arc;

/// The commands whose arguments are assignments.
const DECLARATIONS: [&str; 5] = ["export", "local", "declare", "readonly", "typeset"];

impl Shell<'_> {
    /// The words of a command. An assignment after `local` and the like is not split.
    fn arguments(&mut self, words: &[Word]) -> ShellFlow<Vec<String>> {
        if !words.first().and_then(Word::literal).is_some_and(|name| DECLARATIONS.contains(&name)) {
            return self.words(words);
        }
        let mut argv = Vec::new();
        for word in words {
            match word.0.first() {
                Some(WordPart::Text { text, quoted: false }) if text.contains('=') => {
                    let text = self.expand_to_string(word)?;
                    self.charge_steps(1 + text.len() / 64)?;
                    argv.push(text);
                }
                _ => argv.extend(self.words(std::slice::from_ref(word))?),
            }
        }
        Ok(argv)
    }

    pub(super) fn simple(&mut self, assigns: &[Assign], words: &[Word]) -> ShellFlow<()> {
        let status = self.state.status;
        let argv = self.arguments(words)?;
        let names = || assigns.iter().map(|assign| &assign.name);
        if let [name, words @ ..] = &argv[..]
            && ["local", "declare", "typeset"].contains(&name.as_str())
            && self.state.first_local.is_some()
            && !words.iter().any(|word| word.starts_with('-') && word.contains('g'))
        {
            self.make_local(words.iter().chain(names()));
        }
        if argv.first().is_none_or(|name| DECLARATIONS.contains(&name.as_str())) {
            let reads_status = |assign: &Assign| matches!(&assign.value, AssignedValue::Scalar(word) if word.has_status());
            self.state.status = if assigns.iter().any(reads_status) { status } else { 0 };
            for assign in assigns {
                self.assign(assign)?;
            }
            if assigns.iter().any(reads_status) {
                self.state.status = 0;
            }
            return if argv.is_empty() { Ok(()) } else { self.call(&argv) };
        }
        let before =
            names().map(|name| (name.clone(), self.state.variables.get(name).cloned())).collect();
        for assign in assigns {
            self.assign(assign)?;
            self.state.export(&assign.name);
        }
        let result = self.call(&argv);
        self.state.restore_variables(before);
        result
    }

    fn assign(&mut self, assign: &Assign) -> ShellFlow<()> {
        let Assign { name, index, append, value } = assign;
        let word = match value {
            AssignedValue::Scalar(word) => word,
            AssignedValue::Array(words) => {
                let words = self.words(words)?;
                let values = self.values_mut(name);
                if !append {
                    values.clear();
                }
                values.extend(words);
                return Ok(());
            }
        };
        let count = self.state.variables.get(name).map_or(0, |it| it.values.len());
        let at = index.as_ref().map_or(Ok(0), |index| self.number(index))?;
        let Ok(at) = u64::try_from(if at < 0 { at + count as i64 } else { at }) else {
            self.print_error(&format!("bash: {name}[{at}]: bad array subscript\n"))?;
            return Err(ShellStop::Exit(1));
        };
        check_words(at + 1)?;
        let (at, text) = (at as usize, self.expand_to_string(word)?);
        if name == "SECONDS" {
            self.state.set_seconds(text.parse().unwrap_or(0));
        }
        if count < at {
            // Arrays have no gaps here.
            self.note_unsupported(&format!("{name}[{at}]="));
            self.charge_steps(at - count)?;
        }
        let values = self.values_mut(name);
        values.resize(values.len().max(at + 1), String::new());
        let before = values[at].len();
        if *append {
            values[at] += &text
        } else {
            values[at] = text
        }
        let after = values[at].len();
        check_bytes(after)?;
        self.charge_steps(after.saturating_sub(before) / 64 + after / COPIED_BYTES_PER_STEP)
    }

    /// The values of a variable that is being assigned.
    fn values_mut(&mut self, name: &str) -> &mut Vec<String> {
        let variable = Arc::make_mut(&mut self.state.variables).entry(name.to_owned()).or_default();
        variable.exported |= self.state.options.allexport;
        Arc::make_mut(&mut variable.values)
    }

    /// Calls a function.
    pub(in crate::shell) fn function(
        &mut self,
        body: &ShellCommand,
        argv: &[String],
    ) -> ShellFlow<()> {
        self.check_call_depth()?;
        let script_name = self.state.args.first().cloned().unwrap_or_default();
        let args = std::iter::once(script_name).chain(argv.iter().skip(1).cloned()).collect();
        let outer_args = std::mem::replace(&mut self.state.args, Arc::new(args));
        self.state.call_depth += 1;
        let shadowed_start = self.state.shadowed.len();
        let first_local = self.state.first_local.replace(shadowed_start);
        let (position, trap) = (self.state.position, self.suspend_error_trap());
        if body.line != 0 {
            self.state.position.caller.get_or_insert(position.line);
        }
        let result = self.command(body);
        self.state.call_depth -= 1;
        let outer_variables =
            self.state.shadowed.split_off(shadowed_start.min(self.state.shadowed.len()));
        self.state.restore_variables(outer_variables);
        (self.state.args, self.state.first_local) = (outer_args, first_local);
        self.state.options.error_trap = self.state.options.error_trap.take().or(trap);
        match result {
            Err(ShellStop::Return(code)) => self.state.status = code,
            other => other?,
        }
        self.state.position = position;
        Ok(())
    }
}
