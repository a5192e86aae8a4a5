//! The help texts of `cargo xtask` and its commands.

use std::ffi::OsString;

/// A command's help: its line in the command list, and the details that `--help` adds.
struct Usage {
    name: &'static str,
    arguments: &'static str,
    summary: &'static str,
    details: &'static str,
}

const COMMANDS: [Usage; 8] = [
    Usage {
        name: "serve",
        arguments: "[--port 8080]",
        summary: "Build the page, serve it, rebuild and reload on every change",
        details: "  --port <port>  Listen on 127.0.0.1:<port> (default 8080)",
    },
    Usage {
        name: "build",
        arguments: "[--home <url>]",
        summary: "Build the release page in dist/: static files for any web server and any path",
        details: "  --home <url>  The page's public URL, for link previews in chats and embeds in editors\n                \
                  (default: the environment variable SLOTLAB_HOME)",
    },
    Usage {
        name: "trace",
        arguments: "",
        summary: "Refresh the list of the engine's functions that may be downloaded later",
        details: "It plays first visits in Chrome, Chromium or Edge, and writes the functions that they do not call\n\
                  into xtask/late-functions.txt. Run it when a download budget fails, and commit the result.",
    },
    Usage {
        name: "test",
        arguments: "[<option>]..",
        summary: "Run the transcripts, the recordings and the quick session tests",
        details: "  --all            Run every test and lint, as CI=true does. --published is an alias.\n  \
                  --exhaustive     Also run more seeds, every configuration and the newer servers\n  \
                  --only <part>..  Run only these parts, with their slow tests\n\n\
                  The parts are fmt clippy doc engine transcripts oracle compile native live serve cli\n\
                  versions page wasm eslint tsc browser.\n\n\
                  The last line is `N passed, N failed`, and the exit code is 0 if nothing failed.\n\
                  A test that lacks a program is skipped; with CI=true it fails.",
    },
    Usage {
        name: "measure",
        arguments: "[<folder>].. [<option>]",
        summary: "Measure a built page's load time on a slow phone and its runtime cost",
        details: "  <folder>..    Outputs of `build` to compare (default dist/)\n  \
                  --diagnosis   Only the card \"Why is it down?\" and the test of a design\n  \
                  --entrances   Only the bytes and seconds until each entrance is usable\n  \
                  --grading     Only grading 300 students, with and without a design challenge\n  \
                  --incidents   Only the time to open an incident\n  \
                  --idle        Only the main thread's work while nothing happens\n  \
                  --keys        Only adding keys, and frames and memory with them\n  \
                  --requests    Only the view Requests\n  \
                  --scale       Only each feature at its usual size and at ten times that\n  \
                  --lighthouse  Also report Lighthouse scores; npx downloads it",
    },
    Usage {
        name: "pictures",
        arguments: "[<name>]..",
        summary: "Regenerate the images in docs/images/ from the page in dist/",
        details: "  <name>..  Only these files, such as hosts.png (default: all)",
    },
    Usage {
        name: "notices",
        arguments: "",
        summary: "Regenerate the licence notices in LICENSES.txt",
        details: "Run it after changing a dependency or THIRD-PARTY.md, and commit the result.",
    },
    Usage {
        name: "fidelity",
        arguments: "[<seeds>]",
        summary: "Compare our timelines and packets with those of a real cluster",
        details: "  <seeds>  Runs per scenario (default 200)\n\n\
                  The reports are written to docs/fidelity/.",
    },
];

/// The help text that lists all commands.
pub(crate) fn all() -> String {
    let mut text = String::from("Usage: cargo xtask <command>\n");
    for Usage { name, arguments, summary, .. } in &COMMANDS {
        let call = format!("{name} {arguments}");
        text += &format!("\n  {call:24}{summary}");
    }
    text + "\n\ncargo xtask <command> --help shows details."
}

/// The help text of one command, if its arguments include `--help` or `-h`.
pub(crate) fn command_help(command: &str, arguments: &[OsString]) -> Option<String> {
    let asks = |word: &OsString| word == "--help" || word == "-h";
    let usage = COMMANDS.iter().find(|usage| usage.name == command)?;
    let Usage { name, arguments: words, summary, details } = usage;
    let call = format!("cargo xtask {name} {words}");
    let text = || format!("Usage: {}\n\n{summary}\n\n{details}", call.trim_end());
    arguments.iter().any(asks).then(text)
}

#[cfg(test)]
mod tests {
    use super::{all, command_help};

    #[test]
    fn every_command_explains_itself() {
        for name in ["serve", "build", "trace", "test", "measure", "pictures", "fidelity"] {
            let said = command_help(name, &["--help".into()]).expect("a text");
            assert!(said.starts_with(&format!("Usage: cargo xtask {name}")), "{said}");
            assert!(all().contains(&format!("\n  {name} ")), "{name}");
        }
        let help = command_help("test", &["--help".into()]).expect("a text").replace('\n', " ");
        assert!(help.contains(&crate::test::names().join(" ")), "{help}");
        assert_eq!(command_help("serve", &["--port".into()]), None);
    }
}
