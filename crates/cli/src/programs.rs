//! Collects the output of the shell lines that real clients run in the simulation with `SLOTLAB`. A client gets its
//! reply when the program ends or prompts for input.

use slotlab_client_tools::cli::Note;
use slotlab_engine::sim::{ClientId, Entry, EntryKind, EntrySource, World};
use std::collections::BTreeMap;

/// The most output of one line that is kept for its reply.
const MAX_OUTPUT_BYTES: usize = 64 << 20;

/// A real client that waits for a program's output.
#[derive(Debug)]
struct Waiter {
    from: ClientId,
    program: ClientId,
    /// Whether the reply has no newline at its end.
    trims_newline: bool,
}

/// The output of running programs, and the clients that wait for it.
#[derive(Debug, Default)]
pub(crate) struct Programs {
    /// Whether a program is being started. Its id is not known yet, so all output is collected.
    is_starting: bool,
    /// The output of each program so far, and whether it has ended.
    outputs: BTreeMap<ClientId, (Vec<u8>, bool)>,
    waiting: Vec<Waiter>,
    /// The program whose prompt was most recently sent to a client.
    pub(crate) prompting_program: Option<ClientId>,
}

impl Programs {
    /// Call this just before starting a program.
    pub(crate) fn before_start(&mut self) {
        self.is_starting = true;
    }

    /// Call this after starting a program, to register that `from` waits for it. `program` is `None` if none was
    /// started.
    pub(crate) fn after_start(
        &mut self,
        from: ClientId,
        program: Option<ClientId>,
        trims_newline: bool,
    ) {
        self.is_starting = false;
        self.waiting.extend(program.map(|program| Waiter { from, program, trims_newline }));
        let waiting = &self.waiting;
        self.outputs.retain(|id, _| waiting.iter().any(|waiter| waiter.program == *id));
        if let Some(program) = program {
            self.outputs.entry(program).or_default();
        }
    }

    /// Whether `client` waits for a program.
    pub(crate) fn has_pending_reply(&self, client: ClientId) -> bool {
        self.waiting.iter().any(|waiter| waiter.from == client)
    }

    /// Collects a log entry if it is the output or the end of an awaited program.
    pub(crate) fn collect_output(&mut self, entry: &Entry) {
        let EntrySource::Client(program) = entry.source else { return };
        if !self.is_starting && !self.outputs.contains_key(&program) {
            return;
        }
        let (text, ended) = self.outputs.entry(program).or_default();
        match &entry.kind {
            EntryKind::Output(output) if text.len() < MAX_OUTPUT_BYTES => {
                text.extend(output.with_notes(Note::english_line));
            }
            EntryKind::Ended(_) => *ended = true,
            _ => {}
        }
    }

    /// Removes and returns the replies that are ready, each with the client that waits for it.
    pub(crate) fn take_replies(&mut self, world: &World) -> Vec<(ClientId, Vec<u8>)> {
        let mut replies = Vec::new();
        self.waiting.retain(|&Waiter { from, program, trims_newline }| {
            let ended = self.outputs.get(&program).is_none_or(|(_, ended)| *ended);
            let prompt = world.clients().find(|view| view.id == program).and_then(|view| view.prompt);
            if !ended && prompt.is_none() {
                return true;
            }
            let mut text = self.outputs.remove(&program).unwrap_or_default().0;
            if MAX_OUTPUT_BYTES <= text.len() {
                text.extend(b"\nslotlab: the rest of the output is beyond the limit of 64 MB\n");
            }
            if let Some(prompt) = prompt {
                text.extend(format!("{prompt}\nslotlab: the command is waiting. Go on with SLOTLAB answer <text>\n").bytes());
                self.prompting_program = Some(program);
            }
            text.pop_if(|last| trims_newline && *last == b'\n');
            replies.push((from, text));
            false
        });
        replies
    }
}
