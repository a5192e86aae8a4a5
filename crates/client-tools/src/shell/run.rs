//! Commands, one after the other: lists, conditions, loops, functions, pipes and where output goes.
//!
//! A pipe's commands run one after the other, and so does what is put into the background: each to its end.
//! Only servers go on while others run.

mod expand;

use super::budget::{MOST, MOST_OPEN};
use super::number;
use super::pattern::Glob;
use super::state::{ShellState, Target, Variable};
use super::syntax::{
    AndOrList, Assign, AssignedValue, CommandKind, CommandList, Connector, Pipeline, Redirect,
    RedirectKind, ShellCommand,
};
use super::tape::{ShellFlow, ShellStop, ShellTape, Syscall, SyscallResult};
use crate::shapes::start::Start;
use std::sync::Arc;

/// Functions and scripts may call each other so deep.
pub(super) const DEEPEST: u32 = 30;
/// A loop that waits for something which nobody can know is over after so many rounds.
const GUESSED: usize = 3;

/// A running script.
pub(super) struct Shell<'a> {
    pub(super) state: ShellState,
    pub(super) tape: &'a mut ShellTape,
    pub(super) start: &'a Start,
    /// Whether answers are guesses: then a loop that waits for one ends in time.
    pub(super) guesses: bool,
    /// How deep it is: see [`Shell::deeper`].
    pub(super) open: u32,
}

impl Shell<'_> {
    pub(super) fn ask(&mut self, ask: Syscall) -> ShellFlow<SyscallResult> {
        self.tape.ask(ask)
    }
    /// Counts what is done.
    pub(super) fn spend(&mut self, steps: usize) -> ShellFlow<()> {
        self.state.steps += steps as u64;
        if self.state.steps < MOST { Ok(()) } else { Err(ShellStop::Spent) }
    }
    /// Works with a pattern, and pays for it.
    pub(super) fn matching<T>(
        &mut self,
        pattern: &str,
        work: impl FnOnce(&mut Self, &Glob) -> ShellFlow<T>,
    ) -> ShellFlow<T> {
        let glob = Glob::new(pattern);
        let done = work(self, &glob)?;
        self.spend(glob.bill()).map(|()| done)
    }
    /// Does something that may come to itself again.
    pub(super) fn deeper<T>(
        &mut self,
        run: impl FnOnce(&mut Self) -> ShellFlow<T>,
    ) -> ShellFlow<T> {
        if MOST_OPEN <= self.open {
            return Err(ShellStop::Spent);
        }
        self.open += 1;
        let result = run(self);
        self.open -= 1;
        result
    }

    pub(super) fn list(&mut self, list: &CommandList) -> ShellFlow<()> {
        let (mut place, from) = self.tape.enter(&mut self.state);
        for (at, item) in list.iter().enumerate().skip(from) {
            self.item(item)?;
            self.tape.mark(&mut place, at + 1, &self.state);
        }
        Ok(())
    }

    fn item(&mut self, item: &AndOrList) -> ShellFlow<()> {
        if !item.background {
            return self.chain(item);
        }
        self.apart(|shell| {
            shell.state.background = true;
            shell.chain(item)
        })?;
        self.state.status = 0;
        Ok(())
    }

    fn chain(&mut self, item: &AndOrList) -> ShellFlow<()> {
        let pipelines = std::iter::once(&item.first).chain(item.rest.iter().map(|(_, next)| next));
        let thens = std::iter::once(None).chain(item.rest.iter().map(|(then, _)| Some(*then)));
        let last = item.rest.len();
        for (at, (then, pipeline)) in thens.zip(pipelines).enumerate() {
            let runs = match then {
                None => true,
                Some(Connector::IfTrue) => self.state.status == 0,
                Some(Connector::IfFalse) => self.state.status != 0,
            };
            if !runs {
                continue;
            }
            let tested = std::mem::replace(&mut self.state.tested, true);
            self.state.tested = tested || at != last || pipeline.negated;
            let result = self.pipeline(pipeline);
            let looked_at = std::mem::replace(&mut self.state.tested, tested);
            result?;
            if self.state.stops_at_errors && !looked_at && self.state.status != 0 {
                return Err(ShellStop::Exit(self.state.status));
            }
        }
        Ok(())
    }

    fn pipeline(&mut self, pipeline: &Pipeline) -> ShellFlow<()> {
        let Some((last, before)) = pipeline.commands.split_last() else { return Ok(()) };
        let input = self.state.input.clone();
        for command in before {
            let text = self.catch(|shell| shell.apart(|shell| shell.command(command)))?;
            self.state.input = text.into();
        }
        match before {
            [] => self.command(last)?,
            _ => {
                self.apart(|shell| shell.command(last))?;
                self.state.input = input;
            }
        }
        if pipeline.negated {
            self.state.status = i32::from(self.state.status == 0);
        }
        Ok(())
    }

    /// Runs something in a shell of its own: what it sets is gone afterwards, what it writes is not.
    pub(super) fn apart(&mut self, run: impl FnOnce(&mut Self) -> ShellFlow<()>) -> ShellFlow<()> {
        let before = self.state.clone();
        let result = run(self);
        let state = &mut self.state;
        state.variables = before.variables;
        state.functions = before.functions;
        state.args = before.args;
        state.folder = before.folder;
        state.background = before.background;
        state.stops_at_errors = before.stops_at_errors;
        state.tested = before.tested;
        state.bash = before.bash;
        match result {
            Err(ShellStop::Exit(code) | ShellStop::Return(code)) => state.status = code,
            Err(ShellStop::Break(_) | ShellStop::Continue(_)) => {}
            other => return other,
        }
        Ok(())
    }

    /// What something prints.
    pub(super) fn catch(
        &mut self,
        run: impl FnOnce(&mut Self) -> ShellFlow<()>,
    ) -> ShellFlow<String> {
        let place = Target::Caught(self.state.caught.len());
        let before = std::mem::replace(&mut self.state.out, place);
        self.state.caught.push(String::new());
        run(self)?;
        self.state.out = before;
        Ok(self.state.caught.pop().unwrap_or_default())
    }

    /// Prints to standard output.
    pub(super) fn out(&mut self, text: &str) -> ShellFlow<()> {
        let target = self.state.out.clone();
        self.write(&target, text)
    }
    /// Prints to standard error.
    pub(super) fn err(&mut self, text: &str) -> ShellFlow<()> {
        let target = self.state.err.clone();
        self.write(&target, text)
    }
    fn write(&mut self, target: &Target, text: &str) -> ShellFlow<()> {
        if text.is_empty() {
            return Ok(());
        }
        self.spend(text.len() / 64)?;
        match target {
            Target::Nowhere => {}
            Target::Shown { error } => {
                self.state.shown += 1;
                self.tape.show(self.state.shown, *error, text.to_owned());
            }
            Target::Caught(place) => {
                if let Some(caught) = self.state.caught.get_mut(*place) {
                    caught.push_str(text);
                }
            }
            Target::File(path) => {
                // What is there is copied.
                let there = self.state.files.get(path).map_or(0, |text| text.len());
                self.spend(there / 256)?;
                self.state.write(path, text, true);
            }
        }
        Ok(())
    }

    /// Runs something with its streams redirected.
    fn redirected(
        &mut self,
        redirects: &[Redirect],
        run: impl FnOnce(&mut Self) -> ShellFlow<()>,
    ) -> ShellFlow<()> {
        if redirects.is_empty() {
            return run(self);
        }
        let before = (self.state.out.clone(), self.state.err.clone(), self.state.input.clone());
        let result = if self.redirect(redirects)? { run(self) } else { Ok(()) };
        (self.state.out, self.state.err, self.state.input) = before;
        result
    }

    /// Turns streams elsewhere; false if a file cannot be read.
    fn redirect(&mut self, redirects: &[Redirect]) -> ShellFlow<bool> {
        for Redirect { stream, kind } in redirects {
            match kind {
                RedirectKind::Text(word) => self.state.input = self.one(word)?.into(),
                RedirectKind::From(word) => {
                    let path = self.one(word)?;
                    let Some(text) = self.state.read(&path) else {
                        self.err(&format!("sh: {path}: No such file or directory\n"))?;
                        self.state.status = 1;
                        return Ok(false);
                    };
                    self.state.input = text;
                }
                RedirectKind::Like(word) => {
                    let like = match self.one(word)?.as_str() {
                        "1" => self.state.out.clone(),
                        "2" => self.state.err.clone(),
                        _ => Target::Nowhere,
                    };
                    *self.stream(*stream) = like;
                }
                RedirectKind::To { word, append, both } => {
                    let path = self.one(word)?;
                    if let Some((host, port)) =
                        path.strip_prefix("/dev/tcp/").and_then(|at| at.split_once('/'))
                    {
                        // How bash looks whether somebody listens.
                        if !self.is_open(host, port.parse().unwrap_or(0))? {
                            self.state.status = 1;
                            return Ok(false);
                        }
                        continue;
                    }
                    let target = match path.as_str() {
                        "/dev/null" => Target::Nowhere,
                        "/dev/stdout" | "/proc/1/fd/1" | "/dev/tty" => {
                            Target::Shown { error: false }
                        }
                        "/dev/stderr" | "/proc/1/fd/2" => Target::Shown { error: true },
                        _ => {
                            self.state.write(&path, "", *append);
                            Target::File(self.state.whole(&path))
                        }
                    };
                    *self.stream(*stream) = target.clone();
                    if *both {
                        self.state.err = target;
                    }
                }
            }
        }
        Ok(true)
    }

    fn stream(&mut self, number: u8) -> &mut Target {
        if number == 2 { &mut self.state.err } else { &mut self.state.out }
    }

    pub(super) fn command(&mut self, command: &ShellCommand) -> ShellFlow<()> {
        self.spend(1)?;
        if let CommandKind::Simple { words, .. } = &command.what
            && let [only] = words.as_slice()
            && only.letters() == Some("exec")
        {
            // From here on, for all that follows.
            return self.redirect(&command.redirects).map(|_| ());
        }
        self.deeper(|shell| shell.redirected(&command.redirects, |shell| shell.what(&command.what)))
    }

    fn what(&mut self, what: &CommandKind) -> ShellFlow<()> {
        match what {
            CommandKind::Simple { assigns, words } => return self.simple(assigns, words),
            CommandKind::Group(list) => return self.list(list),
            CommandKind::Subshell(list) => return self.apart(|shell| shell.list(list)),
            CommandKind::If { branches, otherwise } => {
                for (test, body) in branches {
                    if self.holds(test)? {
                        return self.list(body);
                    }
                }
                self.state.status = 0;
                return otherwise.as_ref().map_or(Ok(()), |body| self.list(body));
            }
            CommandKind::Loop { until, test, body } => return self.wait(*until, test, body),
            CommandKind::For { name, words, body } => {
                let values = match words {
                    Some(words) => self.words(words)?,
                    None => self.state.args.get(1..).unwrap_or_default().to_vec(),
                };
                self.state.status = 0;
                self.repeat(|shell, round| {
                    let Some(value) = values.get(round) else { return Ok(false) };
                    shell.state.set(name, value.clone());
                    shell.list(body).map(|()| true)
                })?;
            }
            CommandKind::Count { parts: [first, test, step], body } => {
                self.number(first)?;
                self.repeat(|shell, round| {
                    if round != 0 {
                        shell.number(step)?;
                    }
                    if shell.one(test)?.trim().is_empty() || shell.number(test)? != 0 {
                        return shell.list(body).map(|()| true);
                    }
                    Ok(false)
                })?;
            }
            CommandKind::Case { word, arms } => {
                let text = self.one(word)?;
                self.state.status = 0;
                for (patterns, body) in arms {
                    for wanted in patterns {
                        let wanted = self.pattern(wanted)?;
                        if self.matching(&wanted, |_, glob| Ok(glob.matches(&text)))? {
                            return self.list(body);
                        }
                    }
                }
            }
            CommandKind::Function { name, body } => {
                Arc::make_mut(&mut self.state.functions).insert(name.clone(), body.clone());
                self.state.status = 0;
            }
            CommandKind::Test(words) => self.state.status = i32::from(!self.test_words(words)?),
            CommandKind::Number(word) => self.state.status = i32::from(self.number(word)? == 0),
        }
        Ok(())
    }

    pub(super) fn number(&mut self, word: &super::syntax::Word) -> ShellFlow<i64> {
        let text = self.one(word)?;
        match number::value(&mut self.state, &text) {
            Some(value) => Ok(value),
            None => {
                self.err(&format!("sh: {text}: arithmetic syntax error\n"))?;
                Err(ShellStop::Exit(2))
            }
        }
    }

    /// Whether a list ends well; nothing in it ends the script.
    fn holds(&mut self, list: &CommandList) -> ShellFlow<bool> {
        let before = std::mem::replace(&mut self.state.tested, true);
        let result = self.list(list);
        self.state.tested = before;
        result.map(|()| self.state.status == 0)
    }

    /// `while` and `until`.
    fn wait(&mut self, until: bool, test: &CommandList, body: &CommandList) -> ShellFlow<()> {
        let always = !until && is_true(test);
        let mut status = 0;
        self.repeat(|shell, round| {
            let heard = shell.tape.played;
            let holds = shell.holds(test)? != until;
            let asked = heard != shell.tape.played;
            if shell.guesses && GUESSED <= round && holds && (asked || always) {
                // Only a break ends it, and none came; or what it waits for comes some day.
                return if always { shell.ask(Syscall::Forever).map(|_| false) } else { Ok(false) };
            }
            if holds {
                shell.list(body)?;
                status = shell.state.status;
            }
            Ok(holds)
        })?;
        self.state.status = status;
        Ok(())
    }

    /// Does something again and again until it says that it is over.
    fn repeat(
        &mut self,
        mut round: impl FnMut(&mut Self, usize) -> ShellFlow<bool>,
    ) -> ShellFlow<()> {
        let (mut place, from) = self.tape.enter(&mut self.state);
        for at in from.. {
            self.spend(1)?;
            match round(self, at) {
                Ok(true) | Err(ShellStop::Continue(0 | 1)) => {}
                Ok(false) | Err(ShellStop::Break(0 | 1)) => break,
                Err(ShellStop::Continue(levels)) => return Err(ShellStop::Continue(levels - 1)),
                Err(ShellStop::Break(levels)) => return Err(ShellStop::Break(levels - 1)),
                Err(other) => return Err(other),
            }
            self.tape.mark(&mut place, at + 1, &self.state);
        }
        Ok(())
    }

    fn simple(&mut self, assigns: &[Assign], words: &[super::syntax::Word]) -> ShellFlow<()> {
        let argv = self.words(words)?;
        let declares = ["export", "local", "declare", "readonly", "typeset"];
        if argv.first().is_none_or(|name| declares.contains(&name.as_str())) {
            self.state.status = 0;
            for assign in assigns {
                self.assign(assign)?;
            }
            return if argv.is_empty() { Ok(()) } else { self.call(&argv) };
        }
        let before = (!assigns.is_empty()).then(|| self.state.variables.clone());
        for assign in assigns {
            self.assign(assign)?;
            self.state.export(&assign.name);
        }
        let result = self.call(&argv);
        if let Some(before) = before {
            self.state.variables = before;
        }
        result
    }

    fn assign(&mut self, assign: &Assign) -> ShellFlow<()> {
        let Assign { name, index, append, value } = assign;
        let mut variable: Variable = self.state.variables.get(name).cloned().unwrap_or_default();
        match (value, index) {
            (AssignedValue::Many(words), _) => {
                let words = self.words(words)?;
                if !append {
                    variable.values.clear();
                }
                variable.values.extend(words);
            }
            (AssignedValue::One(word), index) => {
                let at = match index {
                    Some(index) => usize::try_from(self.number(index)?).unwrap_or(0).min(10_000),
                    None => 0,
                };
                let text = self.one(word)?;
                if variable.values.len() <= at {
                    variable.values.resize(at + 1, String::new());
                }
                let old = &mut variable.values[at];
                if *append {
                    old.push_str(&text)
                } else {
                    *old = text
                }
                let len = old.len();
                self.spend(len / 64)?;
            }
        }
        Arc::make_mut(&mut self.state.variables).insert(name.clone(), variable);
        Ok(())
    }

    /// Calls a function.
    pub(super) fn function(&mut self, body: &ShellCommand, argv: &[String]) -> ShellFlow<()> {
        if DEEPEST < self.state.calls {
            return Err(ShellStop::Spent);
        }
        let zero = self.state.args.first().cloned().unwrap_or_default();
        let args = std::iter::once(zero).chain(argv.iter().skip(1).cloned()).collect();
        let before = std::mem::replace(&mut self.state.args, Arc::new(args));
        self.state.calls += 1;
        let result = self.command(body);
        self.state.calls -= 1;
        self.state.args = before;
        match result {
            Err(ShellStop::Return(code)) => self.state.status = code,
            other => return other,
        }
        Ok(())
    }
}

/// Whether a test is `true`, `:` or `[ 1 ]`.
fn is_true(test: &CommandList) -> bool {
    let [AndOrList { first: Pipeline { negated: false, commands }, rest, .. }] = &**test else {
        return false;
    };
    let [ShellCommand { what: CommandKind::Simple { words, .. }, .. }] = commands.as_slice() else {
        return false;
    };
    let words: Option<Vec<&str>> = words.iter().map(expand::letters).collect();
    rest.is_empty()
        && words.is_some_and(|words| matches!(words.as_slice(), ["true" | ":"] | ["[", _, "]"]))
}
