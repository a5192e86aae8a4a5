//! Directives that run `redis-cli`.

use crate::script::directive_args::{DirectiveArgs, container};
use crate::script::{Runner, ScriptError};
use crate::sim::{Action, ClientId, EntryKind, EntrySource, Place, World};
use slotlab_common::primitives::Millis;

/// How long to wait for a job to exit, in simulated time.
const WAIT_TIMEOUT: Millis = Millis(600_000);
/// How long `type` waits for the prompt.
const PROMPT_TIMEOUT: Millis = Millis(10_000);
/// How long `as` waits for the prompt. Later output is read with the `hear` directive.
const SHORT_PROMPT_TIMEOUT: Millis = Millis(200);
/// The maximum count in an `<x:100>` placeholder.
const MAX_FILL_COUNT: usize = 1024 * 1024;

impl Runner {
    pub(super) fn cli(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let action = cli_action(self.timeline_mut()?.world(), words)?;
        self.job(action)
    }

    pub(super) fn redis_cli(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let at = self.place(words)?;
        let argv = self.rest_with_ids(words)?;
        let stdin = (!words.body.is_empty()).then(|| words.body.clone() + "\n");
        self.job(Action::RunJob { at, argv, stdin })
    }

    fn rest_with_ids(&mut self, words: &mut DirectiveArgs) -> Result<Vec<String>, ScriptError> {
        let world = self.timeline_mut()?.world();
        words.rest().iter().map(|word| with_ids(world, word)).collect()
    }

    /// Parses an optional `at <node>`. The default is the host.
    pub(super) fn place(&mut self, words: &mut DirectiveArgs) -> Result<Place, ScriptError> {
        if !words.eat("at") {
            return Ok(Place::Host);
        }
        let world = self.timeline_mut()?.world();
        Ok(Place::Container(container(world, &words.require()?)?))
    }

    /// Runs a job until it exits. Returns its output, followed by its exit code if that is not 0.
    pub(super) fn job(&mut self, action: Action) -> Result<String, ScriptError> {
        let timeline = self.timeline_mut()?;
        let log_len = timeline.log().len();
        let result = timeline.act(action).map_err(|refusal| refusal.to_string())?;
        let client = result.client.ok_or("it is not a job")?;
        let limit = timeline.now() + WAIT_TIMEOUT;
        loop {
            let ended = timeline.log()[log_len..].iter().rev().find_map(|entry| match entry.kind {
                EntryKind::Ended(code) if entry.source == EntrySource::Client(client) => Some(code),
                _ => None,
            });
            let Some(code) = ended else {
                let next = timeline.world().next_event_time().filter(|&at| at <= limit);
                let next = next.ok_or("it does not end within ten minutes")?;
                timeline.seek(next);
                continue;
            };
            let printed = self.output_since(client, log_len)?;
            return Ok(if code == 0 { printed } else { format!("{printed}(exit code {code})\n") });
        }
    }

    /// A program's output after the first `since` log entries. The escape byte is written as `\e`, so that transcripts
    /// stay plain text.
    fn output_since(&mut self, client: ClientId, since: usize) -> Result<String, ScriptError> {
        let mut text = String::new();
        for entry in &self.timeline_mut()?.log()[since..] {
            if let (EntrySource::Client(id), EntryKind::Output(output)) =
                (entry.source, &entry.kind)
                && id == client
            {
                text += &output.english_text();
            }
        }
        Ok(text.replace('\u{1b}', "\\e"))
    }

    pub(super) fn open_terminal(
        &mut self,
        words: &mut DirectiveArgs,
    ) -> Result<String, ScriptError> {
        let name = if words.eat("as") { Some(words.require()?) } else { None };
        let at = self.place(words)?;
        let argv = self.rest_with_ids(words)?;
        let timeline = self.timeline_mut()?;
        let log_len = timeline.log().len();
        let result =
            timeline.act(Action::OpenClient { at, argv }).map_err(|why| why.to_string())?;
        let client = result.client.ok_or("it is not a terminal")?;
        let printed = self.wait_for_prompt(client, log_len, PROMPT_TIMEOUT)?;
        if let Some(name) = name {
            self.mark_output_shown(name, client)?;
        }
        self.terminal = Some(client);
        Ok(printed)
    }

    pub(super) fn type_line(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let client = self.terminal.ok_or("no terminal is open; try `terminal`")?;
        self.type_into(client, &words.line)
    }

    fn type_into(&mut self, client: ClientId, line: &str) -> Result<String, ScriptError> {
        let timeline = self.timeline_mut()?;
        let log_len = timeline.log().len();
        let line = with_ids(timeline.world(), line)?;
        timeline.act(Action::Type { client, line }).map_err(|why| why.to_string())?;
        self.wait_for_prompt(client, log_len, PROMPT_TIMEOUT)
    }

    pub(super) fn type_as(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let name = words.require()?;
        let (client, log_len) = self.named_terminal(&name)?;
        let timeline = self.timeline_mut()?;
        let typed = words.line.trim_start()[name.len()..].trim_start();
        let line = with_ids(timeline.world(), typed)?;
        timeline.act(Action::Type { client, line }).map_err(|why| why.to_string())?;
        let printed = self.wait_for_prompt(client, log_len, SHORT_PROMPT_TIMEOUT)?;
        self.mark_output_shown(name, client)?;
        Ok(printed)
    }

    pub(super) fn hear(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let mut names = vec![words.require()?];
        names.extend(words.rest());
        let several = names.len() > 1;
        let mut out = String::new();
        for name in names {
            let (client, log_len) = self.named_terminal(&name)?;
            let printed = self.output_since(client, log_len)?;
            self.mark_output_shown(name.clone(), client)?;
            let lines = if printed.is_empty() { "(nothing)\n".into() } else { printed };
            for line in lines.lines() {
                out += &if several { format!("{name}: {line}\n") } else { format!("{line}\n") };
            }
        }
        Ok(out)
    }

    fn mark_output_shown(&mut self, name: String, client: ClientId) -> Result<(), ScriptError> {
        let log_len = self.timeline_mut()?.log().len();
        self.terminals.insert(name, (client, log_len));
        Ok(())
    }

    /// The terminal's client, and the log length at which its output was last shown.
    fn named_terminal(&self, name: &str) -> Result<(ClientId, usize), ScriptError> {
        let known = self.terminals.get(name).copied();
        known.ok_or_else(|| format!("no terminal is called {name:?}; try `terminal as {name}`"))
    }

    /// Advances time until the prompt appears. Returns the output after `log_len` entries, then the prompt.
    fn wait_for_prompt(
        &mut self,
        client: ClientId,
        log_len: usize,
        timeout: Millis,
    ) -> Result<String, ScriptError> {
        let timeline = self.timeline_mut()?;
        let limit = timeline.now() + timeout;
        let prompt = loop {
            match timeline.world().clients().find(|view| view.id == client) {
                None => break "(closed)".into(),
                Some(view) => {
                    if let Some(prompt) = view.prompt {
                        break prompt.to_owned();
                    }
                    if view.is_listening {
                        break "(listening)".into();
                    }
                }
            }
            match timeline.world().next_event_time().filter(|&at| at <= limit) {
                Some(next) => timeline.seek(next),
                None => break "(waiting)".into(),
            }
        };
        let printed = self.output_since(client, log_len)?;
        Ok(format!("{printed}{}\n", prompt.trim_end()))
    }
}

/// Like `cli`, but does not wait for the command to finish.
pub(super) fn begin(world: &World, words: &mut DirectiveArgs) -> Result<Vec<Action>, ScriptError> {
    cli_action(world, words).map(|action| vec![action])
}

fn cli_action(world: &World, words: &mut DirectiveArgs) -> Result<Action, ScriptError> {
    let ix = words.container(world)?;
    let entry_node = world.local_address(ix);
    let mut argv =
        vec!["-h".into(), entry_node.ip().to_string(), "-p".into(), entry_node.port().to_string()];
    for word in words.rest() {
        argv.push(with_ids(world, &word)?);
    }
    Ok(Action::RunJob { at: Place::Container(ix), argv, stdin: None })
}

/// Replaces each `<id:7002>` in `word` with that node's ID, and each `<x:100>` with that many `x` characters.
fn with_ids(world: &World, word: &str) -> Result<String, ScriptError> {
    let with_ids = replace_placeholders(word, "<id:", |name| {
        let ix = container(world, name)?;
        let id = world.node_id(ix).ok_or_else(|| format!("{name} has no id yet"))?;
        Ok(id.to_string())
    })?;
    replace_placeholders(&with_ids, "<x:", |count| {
        let count = count.parse().ok().filter(|&count| count <= MAX_FILL_COUNT);
        Ok("x".repeat(count.ok_or_else(|| format!("<x: takes up to {MAX_FILL_COUNT}"))?))
    })
}

/// Replaces each placeholder that starts with `prefix` and ends with `>` with the result of `replace` on its content.
fn replace_placeholders(
    word: &str,
    prefix: &str,
    replace: impl Fn(&str) -> Result<String, ScriptError>,
) -> Result<String, ScriptError> {
    let mut out = String::new();
    let mut rest = word;
    while let Some((before, after)) = rest.split_once(prefix) {
        let (content, remainder) =
            after.split_once('>').ok_or_else(|| format!("{prefix} without its >"))?;
        out += before;
        out += &replace(content)?;
        rest = remainder;
    }
    Ok(out + rest)
}
