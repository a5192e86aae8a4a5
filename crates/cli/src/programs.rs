//! Collects the output of the shell lines that real clients run in the simulation with `SLOTLAB`. A client gets its
//! reply when the program ends or prompts for input.

use slotlab_client_tools::cli::Note;
use slotlab_engine::sim::{ClientId, Entry, EntryKind, Who, World};
use std::collections::BTreeMap;

/// The most output of one line that is kept for its reply.
const MAX_OUTPUT_BYTES: usize = 64 << 20;

/// A real client that waits for a program's output.
#[derive(Debug)]
struct Waiter {
    from: ClientId,
    program: ClientId,
    /// Whether the reply has no newline at its end.
    trims: bool,
}

/// The output of running programs, and the clients that wait for it.
#[derive(Debug, Default)]
pub(crate) struct Programs {
    /// Whether a program is being started. Its id is not known yet, so all output is collected.
    starting: bool,
    /// The output of each program so far, and whether it has ended.
    printed: BTreeMap<ClientId, (Vec<u8>, bool)>,
    waiting: Vec<Waiter>,
    /// The program whose prompt was most recently sent to a client.
    pub(crate) asking: Option<ClientId>,
}

impl Programs {
    /// Call this just before starting a program.
    pub(crate) fn begin(&mut self) {
        self.starting = true;
    }

    /// Call this after starting a program, to register that `from` waits for it. `program` is `None` if none was
    /// started.
    pub(crate) fn began(&mut self, from: ClientId, program: Option<ClientId>, trims: bool) {
        self.starting = false;
        self.waiting.extend(program.map(|program| Waiter { from, program, trims }));
        let waiting = &self.waiting;
        self.printed.retain(|id, _| waiting.iter().any(|waiter| waiter.program == *id));
        if let Some(program) = program {
            self.printed.entry(program).or_default();
        }
    }

    /// Whether `client` waits for a program.
    pub(crate) fn owes_reply(&self, client: ClientId) -> bool {
        self.waiting.iter().any(|waiter| waiter.from == client)
    }

    /// Collects a log entry if it is the output or the end of an awaited program.
    pub(crate) fn collect_output(&mut self, entry: &Entry) {
        let Who::Client(program) = entry.source else { return };
        if !self.starting && !self.printed.contains_key(&program) {
            return;
        }
        let (text, ended) = self.printed.entry(program).or_default();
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
        self.waiting.retain(|&Waiter { from, program, trims }| {
            let ended = self.printed.get(&program).is_none_or(|(_, ended)| *ended);
            let prompt = world.clients().find(|view| view.id == program).and_then(|view| view.prompt);
            if !ended && prompt.is_none() {
                return true;
            }
            let mut text = self.printed.remove(&program).unwrap_or_default().0;
            if MAX_OUTPUT_BYTES <= text.len() {
                text.extend(b"\nslotlab: the rest of the output is beyond the limit of 64 MB\n");
            }
            if let Some(prompt) = prompt {
                text.extend(format!("{prompt}\nslotlab: the command is waiting. Go on with SLOTLAB answer <text>\n").bytes());
                self.asking = Some(program);
            }
            text.pop_if(|last| trims && *last == b'\n');
            replies.push((from, text));
            false
        });
        replies
    }
}
