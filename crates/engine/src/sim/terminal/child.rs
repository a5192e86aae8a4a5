//! The program that a script has started, and the output that it captures for that script.

use slotlab_client_tools::cli::{Note, Output, OutputStream};
use slotlab_client_tools::shell::SyscallResult;
use slotlab_common::model::action::Place;
use slotlab_common::primitives::Time;

/// The maximum output of one program that a pipe captures. The shell's text limit rejects more.
const MAX_CAPTURED_BYTES: usize = 4 << 20;

/// The program that a script waits for.
#[derive(Clone, Debug, Default)]
pub(super) struct Child {
    /// Whether its output and its errors are shown; otherwise they are captured.
    pub(super) shown: [bool; 2],
    pub(super) captured: [Vec<u8>; 2],
    /// The notes among its captured errors, as in [`Output::notes`].
    pub(super) notes: Vec<(usize, Note)>,
    pub(super) since: Time,
    /// Whether only its success matters.
    pub(super) is_probe: bool,
    /// The container that exits with it, and whether that container is then removed.
    pub(super) ends_container: Option<(Place, bool)>,
}

impl Child {
    /// Keeps output that is not shown, up to the limit.
    pub(super) fn capture(&mut self, output: Output) {
        let [out, err] = &mut self.captured;
        match output.stream {
            OutputStream::Stdout if out.len() < MAX_CAPTURED_BYTES => {
                out.extend(output.with_notes(Note::plain_line));
            }
            OutputStream::Stderr if err.len() < MAX_CAPTURED_BYTES => {
                self.notes
                    .extend(output.notes.into_iter().map(|(at, note)| (err.len() + at, note)));
                err.extend_from_slice(&output.bytes);
            }
            OutputStream::Stdout | OutputStream::Stderr => {}
        }
    }

    /// Its result for the script, once it has exited with `code`.
    pub(super) fn into_result(self, code: i32) -> SyscallResult {
        if self.is_probe {
            return SyscallResult::Done(code == 0);
        }
        let [out, err] = self.captured;
        let err = Output { notes: self.notes, ..Output::new(OutputStream::Stderr, err.into()) };
        SyscallResult::Ended {
            code,
            stdout: String::from_utf8_lossy(&out).into(),
            stderr: err.parts(),
        }
    }
}
