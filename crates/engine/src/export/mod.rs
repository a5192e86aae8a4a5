//! Exports a lab as a folder that works without the simulator.
//!
//! It contains the project's files, `lab.sh`, which replays the run's actions on real containers (`script`), the log for
//! other programs (`log`), and a README. [`zip()`] packs them. Pictures and the transcript ([`TRANSCRIPT`]) are not
//! made here: only the page has pictures, and the transcript needs to know who typed what.

mod addresses;
mod compose_file;
mod log;
mod node_ids;
mod script;
mod steps;
mod typed;

pub use log::cell;
pub use slotlab_common::model::files::zip;

use crate::sim::{Entry, World};
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::{Lang, text, word};

/// The file name of the run's transcript.
pub const TRANSCRIPT: &str = "transcript.md";

/// Returns the paths and contents of the exported files. `files` are the project's. If there are none, a Compose file
/// that starts the same servers is generated.
pub fn folder(
    files: &Files,
    world: &World,
    entries: &[Entry],
    lang: Lang,
) -> Vec<(String, String)> {
    let mut files = files.clone();
    if files.is_empty() {
        files.insert("docker-compose.yml", compose_file::compose(world.spec()));
    }
    files.insert("log.json", log::json(world, entries));
    files.insert("log.csv", log::csv(world, entries));
    if files.get("README.md").is_none() {
        let compose =
            files.compose_file().map_or("docker-compose.yml", |(name, _)| name).to_owned();
        files.insert("README.md", readme(world, &compose, lang));
    }
    let paths: Vec<&str> =
        files.iter().map(|(path, _)| path).chain(["lab.sh", TRANSCRIPT]).collect();
    let script = script::text(world, entries, &paths, lang);
    files.insert("lab.sh", script);
    files.iter().map(|(path, text)| (path.to_owned(), text.to_owned())).collect()
}

fn readme(world: &World, compose: &str, lang: Lang) -> String {
    let servers = world.spec().servers().count();
    let localized = |id: &str| word(lang, id);
    let title = text(lang, "export-title", &[("count", servers.into())]);
    format!(
        "# {title}\n\n{}\n\n```console\n$ sh lab.sh\n```\n\n| | |\n|---|---|\n\
         | `{compose}` | {} |\n| `lab.sh` | {} |\n| `{TRANSCRIPT}` | {} |\n| `log.json`, `log.csv` | {} |\n",
        localized("export-says"),
        localized("export-compose"),
        localized("export-script"),
        localized("export-transcript"),
        localized("export-log")
    )
}
