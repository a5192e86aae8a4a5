//! Normalises the stream entry IDs that `XADD *` generates from the clock.
//!
//! These IDs differ between the real and the simulated cluster, but are generated in the same order. Each is therefore
//! replaced by its sequence number wherever it appears.

use super::value::Value;
use slotlab_common::primitives::Argv;

/// The generated IDs in order, each as a pair of the real and the simulated one.
#[derive(Clone, Default, Debug)]
pub(crate) struct GeneratedIds {
    made: Vec<[Vec<u8>; 2]>,
}

impl GeneratedIds {
    /// Records newly generated IDs, and replaces all known ones in both replies by their sequence numbers.
    pub(crate) fn settle(
        &mut self,
        argv: &Argv,
        queue: &[Argv],
        real: &mut Value,
        ours: &mut Value,
    ) {
        let several = real.parts().len() == queue.len() && ours.parts().len() == queue.len();
        if argv.name() == "exec" && several {
            for (queued, (one, other)) in queue.iter().zip(real.parts().iter().zip(ours.parts())) {
                self.note(queued, one, other);
            }
        } else {
            self.note(argv, real, ours);
        }
        if !self.made.is_empty() {
            self.number(real, 0);
            self.number(ours, 1);
        }
    }

    fn note(&mut self, argv: &Argv, real: &Value, ours: &Value) {
        let makes = argv.name() == "xadd" && argv.iter().any(|word| word == "*");
        if let (true, Some(real), Some(ours)) = (makes, id(real), id(ours)) {
            self.made.push([real.to_vec(), ours.to_vec()]);
        }
    }

    fn number(&self, value: &mut Value, side: usize) {
        if let Some(id) = id(value) {
            let place = self.made.iter().rposition(|made| made[side] == id);
            if let (Some(place), Value::Text(_, text)) = (place, &mut *value) {
                *text = format!("the moment {place}").into_bytes();
            }
        }
        value.parts_mut().iter_mut().for_each(|part| self.number(part, side));
    }
}

/// The value's text, if it is a clock-based ID such as `1700000000000-0`.
fn id(value: &Value) -> Option<&[u8]> {
    const DIGITS: usize = 13;
    let Value::Text(_, text) = value else { return None };
    let (ms, rest) = text.split_at_checked(DIGITS)?;
    let digits = |text: &[u8]| text.iter().all(u8::is_ascii_digit);
    let number = rest.strip_prefix(b"-")?;
    (digits(ms) && digits(number)).then_some(text)
}
