//! Builds and recognizes the actions that run shell lines or copy files in the simulation. They are `bash -c` commands,
//! so [`Action`] needs no variants for them.

use super::action::{Action, Place};

/// Writes files: its arguments are paths and texts, in turn.
const WRITE_FILES: &str =
    r#"while [ $# -gt 0 ]; do mkdir -p "${1%/*}"; printf %s "$2" > "$1"; shift 2; done"#;
/// Removes the files that its arguments name.
const REMOVE_FILES: &str = r#"rm -f -- "$@""#;

fn bash(script: &str, args: impl IntoIterator<Item = String>) -> Vec<String> {
    ["bash", "-c", script].map(str::to_owned).into_iter().chain(args).collect()
}

impl Action {
    /// An action that runs a shell command line at `at`, on a terminal.
    pub fn script(at: Place, line: &str) -> Action {
        Action::OpenClient { at, argv: bash(line, []) }
    }

    /// Like [`Action::script`], but without a terminal. Its input stays open for [`Action::Type`].
    pub fn script_job(at: Place, line: &str) -> Action {
        Action::RunJob { at, argv: bash(line, []), stdin: None }
    }

    /// The command line of an action made by [`Action::script`] or [`Action::script_job`].
    pub fn as_script(&self) -> Option<&str> {
        match self.bash_args()? {
            [line] => Some(line),
            _ => None,
        }
    }

    /// Copies files to the simulated host, by absolute path. A file without a text is removed.
    #[doc(hidden)]
    pub fn copy_files(files: Vec<(String, Option<String>)>) -> Vec<Action> {
        let (mut written, mut removed) = (Vec::new(), Vec::new());
        for (path, text) in files {
            match text {
                Some(text) => written.extend([path, text]),
                None => removed.push(path),
            }
        }
        let scripts = [(REMOVE_FILES, removed), (WRITE_FILES, written)]
            .into_iter()
            .filter(|(_, args)| !args.is_empty());
        let job = |(script, args): (&str, Vec<String>)| {
            let argv = bash(script, ["files".to_owned()].into_iter().chain(args));
            Action::RunJob { at: Place::Host, argv, stdin: None }
        };
        scripts.map(job).collect()
    }

    /// The files, if the action is one of [`Action::copy_files`].
    #[doc(hidden)]
    pub fn as_copied_files(&self) -> Option<Vec<(&str, Option<&str>)>> {
        match self.bash_args()? {
            [script, _, args @ ..] if script == WRITE_FILES => Some(
                args.as_chunks::<2>()
                    .0
                    .iter()
                    .map(|pair| (pair[0].as_str(), Some(pair[1].as_str())))
                    .collect(),
            ),
            [script, _, args @ ..] if script == REMOVE_FILES => {
                Some(args.iter().map(|path| (path.as_str(), None)).collect())
            }
            _ => None,
        }
    }

    /// Whether it needs the terminal's shell, which recordings have from version 2 on.
    #[doc(hidden)]
    pub fn uses_terminal_shell(&self) -> bool {
        self.bash_args().is_some()
    }

    fn bash_args(&self) -> Option<&[String]> {
        let (Action::OpenClient { argv, .. } | Action::RunJob { argv, .. }) = self else {
            return None;
        };
        match argv.as_slice() {
            [shell, flag, rest @ ..] if shell == "bash" && flag == "-c" => Some(rest),
            _ => None,
        }
    }
}
