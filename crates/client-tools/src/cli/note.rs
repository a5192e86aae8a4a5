//! The lines that the simulator itself shows in a terminal.
//!
//! A note travels as a value beside a program's text, and whoever shows it puts it into the user's language.
//! Invariant: no text ever becomes a note.

/// A line from the simulator itself.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Note {
    /// A command or a feature that is not simulated.
    NotSimulated(String),
    /// A localized message.
    Message {
        /// The message's id.
        id: String,
        /// Its arguments, by name.
        args: Vec<(&'static str, String)>,
    },
}

impl Note {
    /// The note with this message.
    pub fn new(id: &str, args: &[(&'static str, &str)]) -> Note {
        let args = args.iter().map(|(name, value)| (*name, value.replace(['\t', '\r', '\n'], " ")));
        Note::Message { id: id.to_owned(), args: args.collect() }
    }

    /// The note that says that something is not simulated.
    pub fn not_simulated(what: &str) -> Note {
        Note::NotSimulated(what.replace(['\r', '\n'], " "))
    }

    /// The note's line where only text can go, such as a file. It uses no locale, whose wording would then decide runs.
    pub fn plain_line(&self) -> String {
        match self {
            Note::NotSimulated(what) => format!("slotlab: {what}: not simulated\n"),
            Note::Message { .. } => {
                "slotlab: to see this note, run the command without 2> or &>\n".to_owned()
            }
        }
    }
}
