//! Whether a script tried to change a server's data files, which the simulated shell cannot see.

/// Whether a script tried to remove or move an RDB or AOF file, which the shell does not see.
pub fn skipped_data_removal(run: &crate::shell::ScriptRun) -> bool {
    run.observation().skipped_data_removal
}

/// The line number and text of the first glob pattern that might have removed or moved such a file on a real machine.
pub fn data_pattern(run: &crate::shell::ScriptRun) -> Option<(u32, String)> {
    run.observation().data_pattern.clone()
}
