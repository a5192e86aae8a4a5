//! Looks up a request's command or subcommand in the command table.
//!
//! Every request and every replicated command is looked up, so the entries are sorted by name at compile time. A
//! duplicate name is a compile error. In Redis: `lookupCommand` (server.c).

use super::versions;
use super::{COMMANDS, Command};
use bytes::Bytes;
use slotlab_common::model::Profile;
use slotlab_common::primitives::Argv;
use slotlab_keyspace::CommandError;
use slotlab_keyspace::arguments::{lower, text};

const ROWS: usize = {
    let (mut rows, mut family) = (0, 0);
    while family < COMMANDS.len() {
        rows += COMMANDS[family].len();
        family += 1;
    }
    rows
};

static BY_NAME: [&Command; ROWS] = {
    let mut sorted = [&COMMANDS[0][0]; ROWS];
    let (mut len, mut families) = (0, COMMANDS);
    while let [family, later @ ..] = families {
        let mut rows = *family;
        while let [row, rest @ ..] = rows {
            let mut at = len;
            while 0 < at && const_less_than(row.name, sorted[at - 1].name) {
                sorted[at] = sorted[at - 1];
                at -= 1;
            }
            sorted[at] = row;
            (len, rows) = (len + 1, rest);
        }
        families = later;
    }
    sorted
};

/// Compares strings like `<`, which is not available in constant evaluation. Panics on equal names.
const fn const_less_than(one: &str, other: &str) -> bool {
    let (mut one, mut other) = (one.as_bytes(), other.as_bytes());
    while let ([a, after_a @ ..], [b, after_b @ ..]) = (one, other) {
        if *a != *b {
            return *a < *b;
        }
        (one, other) = (after_a, after_b);
    }
    assert!(one.len() != other.len(), "two commands have one name");
    one.is_empty()
}

/// Looks up a top-level command in [`COMMANDS`] by name, ignoring ASCII case.
pub fn find(name: &[u8]) -> Option<&'static Command> {
    let letters = || name.iter().map(u8::to_ascii_lowercase);
    let at = BY_NAME.binary_search_by(|row| row.name.bytes().cmp(letters())).ok()?;
    Some(BY_NAME[at])
}

/// The row of a command or subcommand in a version.
pub(super) fn look_up(profile: Profile, argv: &[Bytes]) -> Result<&'static Command, CommandError> {
    if let Some(row) = profile.has_catalog().then(|| versions::find(profile, argv)).flatten() {
        return Ok(row);
    }
    let Some(command) = find(&argv[0]) else { return Err(unknown(argv)) };
    if command.subcommands.is_empty() || argv.len() < 2 {
        return Ok(command);
    }
    let sub = lower(&argv[1]);
    command.subcommands.iter().find(|row| row.short_name() == sub).ok_or_else(|| {
        CommandError::UnknownSubcommand { sub: truncate_name(&argv[1]), container: command.name }
    })
}

/// Names in errors are cut at 128 bytes.
fn truncate_name(word: &[u8]) -> String {
    text(&word[..word.len().min(128)])
}

fn unknown(argv: &[Bytes]) -> CommandError {
    let mut args = String::new();
    for arg in &argv[1..] {
        let room = 128usize.saturating_sub(args.len());
        if room == 0 {
            break;
        }
        args += &format!("'{}' ", text(&arg[..arg.len().min(room)]));
    }
    let name = truncate_name(&argv[0]);
    CommandError::text(format!("ERR unknown command '{name}', with args beginning with: {args}"))
}

/// The row of a command in the first version that has it.
pub(crate) fn command_of(argv: &Argv) -> Option<&'static Command> {
    Profile::ALL.iter().find_map(|profile| look_up(*profile, argv).ok())
}

/// The key arguments of a command. Empty if no simulated server version knows the command.
///
/// # Panics
///
/// If `argv` is empty.
pub fn keys_of(argv: &Argv) -> Vec<Bytes> {
    let Some(command) = command_of(argv) else { return Vec::new() };
    let positions = command.keys.indices(argv);
    positions.into_iter().filter_map(|at| argv.get(at).cloned()).collect()
}

#[cfg(test)]
mod tests {
    use super::{COMMANDS, find};

    #[test]
    fn every_row_is_found_in_any_case_of_letters() {
        for row in COMMANDS.iter().copied().flatten() {
            let found = find(row.name.to_uppercase().as_bytes());
            assert_eq!(found.map(|found| found.name), Some(row.name));
        }
        assert!(find(b"ge").is_none() && find(b"").is_none());
    }
}
