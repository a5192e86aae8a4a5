//! Looks up Slotlab's own one-line summary of each Redis command.
//!
//! The summaries in Redis's documentation belong to others, so they are not copied. These are shown while a command is
//! typed, and in the replies of `HELP` and `COMMAND DOCS`. Every command has one (`commands::facts`).

/// The English summaries, one `name: sentence` per line. Other languages have a file of the same form.
const ENGLISH: &str =
    include_str!(concat!("../../", env!("SLOTLAB_ASSETS"), "/www/locales/en/commands.txt"));

/// The English sentence about a command: `cluster setslot`, `CLUSTER SETSLOT` or `cluster|setslot`.
pub fn of(name: &str) -> &'static str {
    find(ENGLISH, name).unwrap_or_default()
}

/// Finds a command's summary in the text of a summaries file.
pub fn find(file: &'static str, name: &str) -> Option<&'static str> {
    let sentence = |wanted: &str| {
        file.lines()
            .filter_map(|line| line.split_once(": "))
            .find(|(listed, _)| names_match(listed, wanted))
    };
    // Every command with subcommands has a `HELP` subcommand, and they all share one summary.
    let help = || name.to_ascii_lowercase().ends_with("help").then(|| sentence("help")).flatten();
    sentence(name).or_else(help).map(|(_, summary)| summary)
}

/// Whether 7.0.15 has a command of this name in lower case: `get`, `config` or `config|get`.
pub(crate) fn is_command(name: &str) -> bool {
    match name.strip_suffix("|help") {
        Some(container) => has_subcommands(container),
        None => !name.contains(' ') && !name.ends_with("help") && !of(name).is_empty(),
    }
}

/// Whether a command is a container of subcommands.
pub(crate) fn has_subcommands(name: &str) -> bool {
    let mut names = ENGLISH.lines().filter_map(|line| line.split_once(": ")?.0.split_once(' '));
    names.any(|(container, _)| container == name)
}

fn names_match(listed: &str, wanted: &str) -> bool {
    let normalize = |byte: u8| if byte == b'|' { b' ' } else { byte.to_ascii_lowercase() };
    listed.len() == wanted.len() && listed.bytes().eq(wanted.bytes().map(normalize))
}

#[cfg(test)]
mod tests {
    use super::of;

    #[test]
    fn a_command_is_found_however_it_is_written() {
        let does = "Set a slot's migration state or owner";
        assert_eq!(["cluster setslot", "CLUSTER SETSLOT", "cluster|setslot"].map(of), [does; 3]);
        assert_eq!(of("acl|help"), of("help"));
        assert_eq!(of("nosuch"), "");
    }
}
