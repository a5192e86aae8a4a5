//! Programs that run in containers for somebody outside, who is answered when they have ended.

use slotlab::sim::{ClientId, Entry, What, Who};
use std::collections::BTreeMap;

/// What they have printed so far.
#[derive(Debug, Default)]
pub(crate) struct Programs {
    /// One is being started: whatever prints now may be it.
    starting: bool,
    /// Text, and whether the program has ended.
    printed: BTreeMap<ClientId, (Vec<u8>, bool)>,
    /// Who waits for which.
    waiting: Vec<(ClientId, ClientId)>,
}

impl Programs {
    /// One is about to start.
    pub(crate) fn begin(&mut self) {
        self.starting = true;
    }

    /// It has started, unless there is none, and `from` waits for it.
    pub(crate) fn began(&mut self, from: ClientId, program: Option<ClientId>) {
        self.starting = false;
        self.waiting.extend(program.map(|program| (from, program)));
        let waiting = &self.waiting;
        self.printed.retain(|id, _| waiting.iter().any(|(_, program)| program == id));
        if let Some(program) = program {
            self.printed.entry(program).or_default();
        }
    }

    /// Takes what is meant for somebody.
    pub(crate) fn hear(&mut self, entry: &Entry) {
        let Who::Client(program) = entry.who else { return };
        if !self.starting && !self.printed.contains_key(&program) {
            return;
        }
        let (text, ended) = self.printed.entry(program).or_default();
        match &entry.what {
            What::Output(output) => text.extend_from_slice(&output.bytes),
            What::Ended(_) => *ended = true,
            _ => {}
        }
    }

    /// Those that have ended: who waited, and what was printed.
    pub(crate) fn take_ended(&mut self) -> Vec<(ClientId, Vec<u8>)> {
        let mut told = Vec::new();
        let printed = &mut self.printed;
        self.waiting.retain(|(from, program)| {
            let ended = printed.get(program).is_none_or(|(_, ended)| *ended);
            if ended {
                told.push((*from, printed.remove(program).unwrap_or_default().0));
            }
            !ended
        });
        told
    }
}
