//! Passes a typed line or Ctrl-C to a running shell script.

use crate::sim::World;
use crate::sim::entry::{Log, Trace};
use crate::sim::ids::{ClientId, EntryId};
use slotlab_client_tools::cli::{Output, OutputStream};
use slotlab_client_tools::shell::SyscallResult;

impl World {
    /// Passes a typed line to the script or to the program that it is running. If neither reads it, it is discarded.
    pub(in crate::sim) fn type_to_script(
        &mut self,
        client: ClientId,
        line: &str,
        entry: EntryId,
        log: &mut dyn Log,
    ) {
        let reader = self.clients.innermost(client);
        match self.job_mut(reader) {
            Some(job) if job.prompt().is_some() => {
                job.run.extend_budget();
                self.advance(
                    reader,
                    Some(SyscallResult::success(&format!("{line}\n"))),
                    &mut Trace::after(entry, log),
                );
            }
            Some(_) => {}
            None => self.type_line(reader, line, entry, log),
        }
    }

    /// Handles Ctrl-C: exits the script with code 130.
    pub(in crate::sim) fn interrupt_script(
        &mut self,
        client: ClientId,
        entry: EntryId,
        log: &mut dyn Log,
    ) {
        let trace = &mut Trace::after(entry, log);
        self.report_output(client, Output::new(OutputStream::Stdout, "^C\n".into()), trace);
        self.exit_script(client, 130, trace);
    }
}
