//! Parses the lines of a lesson that name a client library. They are stored as [`LessonLine::Directive`].

use slotlab_client_tools::client::ClientConfig;
use slotlab_engine::script::parse_application;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_what_if::checks::LessonError;

/// A line that names a client library and its options.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum ClientLine {
    /// `application ...` starts an application in place of the running one.
    Application(ClientConfig),
    /// `settings ...` shows the configuration as code to copy.
    Settings(ClientConfig),
    /// `playground ...` leaves the lesson and starts this client in the learner's own lab.
    Playground(ClientConfig),
}

fn names_client(word: &str) -> bool {
    matches!(word, "client" | "option") || ClientConfig::parse(word).is_ok()
}

impl ClientLine {
    /// Returns `None` for any other line.
    #[inline(never)]
    pub(super) fn parse(line: usize, text: &str) -> Result<Option<ClientLine>, LessonError> {
        let (name, args) = text.split_once(' ').unwrap_or((text, ""));
        let config =
            || ClientConfig::parse(args).map_err(|error| LessonError::of_client(line, error));
        let invalid =
            |reason: String| LessonError::new(line, "wrong-application").with("why", reason);
        Ok(Some(match name {
            "application" => match parse_application(args) {
                Ok(spec) => ClientLine::Application(ClientConfig::of(&spec)),
                Err(reason) if args.split_whitespace().any(names_client) => {
                    return Err(invalid(reason));
                }
                // Exercises that were handed out may have any text after the word.
                Err(_) => return Ok(None),
            },
            "settings" => ClientLine::Settings(config()?),
            "playground" => ClientLine::Playground(config()?),
            _ => return Ok(None),
        }))
    }

    pub(crate) fn of(line: &LessonLine) -> Option<ClientLine> {
        let LessonLine::Directive(text) = line else { return None };
        ClientLine::parse(0, text).ok()?
    }
}
