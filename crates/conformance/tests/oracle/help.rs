//! `HELP` of Redis 7.4 and 8.8, which are not under the BSD licence.
//!
//! Slotlab has its own sentence for each description that neither Redis 7.0 nor Valkey prints. All other lines are
//! compared exactly.

use crate::Case;
use slotlab_common::model::Profile;
use std::fs;
use std::path::Path;

/// The recorded sentence and ours. Their lengths are equal, so that byte counters in `INFO` are unaffected.
const REWORDED: [(&str, &str); 2] = [
    ("Kill connections by client id.", "Close the client with this ID."),
    ("Start, monitor and cancel slot migration.", "Import slots, or show or abort the tasks."),
];

/// A recorded reply with our sentences in place of the recorded ones.
pub(crate) fn reworded(reply: &str) -> String {
    REWORDED.iter().fold(reply.to_owned(), |reply, (theirs, ours)| reply.replace(theirs, ours))
}

/// Checks that each line in a version's help files is syntax, BSD-licensed or ours.
pub(crate) fn check_sources(profile: Profile) -> Option<Case> {
    let text = match profile {
        Profile::Redis74 => help_files("redis-7.4"),
        Profile::Redis88 => help_files("redis-8.8"),
        _ => return None,
    };
    let bsd = help_files(".") + &help_files("valkey-9.1");
    let allowed: Vec<&str> = bsd.lines().map(str::trim).chain(REWORDED.map(|it| it.1)).collect();
    let copied = text.lines().map(str::trim).find(|it| is_prose(it) && !allowed.contains(it));
    Some(Case::new("help-sources", copied.map_or(Ok(()), |it| Err(format!("reword {it:?}")))))
}

/// Syntax has lowercase letters only inside `<placeholders>`.
fn is_prose(line: &str) -> bool {
    line.split(['<', '>']).step_by(2).any(|outside| outside.contains(char::is_lowercase))
}

fn help_files(folder: &str) -> String {
    let help = Path::new("crates/engine/src/node/commands/help");
    let entries = fs::read_dir(help.join(folder)).expect("the help folder exists");
    let files = entries.flatten().map(|entry| entry.path()).filter(|path| path.is_file());
    files.map(|path| fs::read_to_string(path).expect("help is text")).collect()
}
