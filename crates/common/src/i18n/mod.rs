//! Localized messages, read from the locale files.
//!
//! User-facing text is not in the code. It is in `www/locales/<language>/*.ftl` (Project Fluent), under an id, with
//! arguments. One message for each server event serves as the log line, the caption, the screen reader's text and the
//! transcript.
//!
//! Every id exists in every language and is used, and a missing id is shown as the id itself, never as an empty string
//! (`crates/app/tests/page/locales.rs`). The texts of Redis, redis-cli and Docker are part of their interfaces, so they are not
//! translated and are not here. The output is plain text, never HTML.

mod bundle;
mod clock;
mod particle;
mod server_event;
mod upload;

pub use bundle::{built_in, ids, loaded_first, set_fetcher};
pub use clock::{moment, seconds, signed_offset};
pub use server_event::{denial_reason, server_event};
pub use upload::upload_error;

use crate::primitives::{Time, summary};
use fluent_bundle::{FluentArgs, FluentValue};
use serde::{Deserialize, Serialize};

/// A language of the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Lang {
    /// English, which is also the language of transcripts.
    #[default]
    En,
    /// Korean.
    Ko,
}

impl Lang {
    /// All languages, in the order of the page's language switch.
    pub const ALL: [Lang; 2] = [Lang::En, Lang::Ko];

    /// The language tag, as used in HTML's `lang` attribute and as the name of the locale folder.
    pub const fn tag(self) -> &'static str {
        match self {
            Lang::En => "en",
            Lang::Ko => "ko",
        }
    }
    /// The language for a tag such as `ko-KR`, or English if that language is not supported.
    pub fn of_tag(tag: &str) -> Lang {
        let primary = tag.split(['-', '_']).next().unwrap_or_default();
        Lang::ALL.into_iter().find(|lang| primary == lang.tag()).unwrap_or_default()
    }
}

/// An argument of a message.
#[derive(Clone, PartialEq, Debug)]
pub enum Arg {
    /// Text that is inserted as it is, such as a name, an address or a formatted duration.
    Text(String),
    /// A count, which selects the plural form. It is written without digit grouping.
    Count(u64),
}

impl From<&str> for Arg {
    fn from(text: &str) -> Arg {
        Arg::Text(text.to_owned())
    }
}

impl From<String> for Arg {
    fn from(text: String) -> Arg {
        Arg::Text(text)
    }
}

impl From<u64> for Arg {
    fn from(count: u64) -> Arg {
        Arg::Count(count)
    }
}

impl From<usize> for Arg {
    fn from(count: usize) -> Arg {
        Arg::Count(count as u64)
    }
}

/// A piece of a failure's story, which may link to a moment of the run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct StoryPiece {
    /// The piece's text.
    pub text: String,
    /// The simulated time that the piece links to, if any.
    pub at: Option<Time>,
}

/// A one-sentence description of a Redis command. Empty if there is no such command.
pub fn command_summary(lang: Lang, command: &str) -> &'static str {
    const KOREAN: &str =
        include_str!(concat!("../../", env!("SLOTLAB_ASSETS"), "/www/locales/ko/commands.txt"));
    match lang {
        Lang::En => summary::of(command),
        Lang::Ko => summary::find(KOREAN, command).unwrap_or_default(),
    }
}

/// The localized message `id`, which takes no arguments.
pub fn word(lang: Lang, id: &str) -> String {
    text(lang, id, &[])
}

/// The localized message `id` with these arguments, or the id itself if there is no such message. `id.part` selects an
/// attribute of `id`.
pub fn text(lang: Lang, id: &str, args: &[(&str, Arg)]) -> String {
    let (name, part) = id.split_once('.').map_or((id, None), |(name, part)| (name, Some(part)));
    let Some(bundle) = bundle::bundle_for(lang, name) else { return id.to_owned() };
    let pattern = bundle.get_message(name).and_then(|message| match part {
        None => message.value(),
        Some(part) => message.get_attribute(part).map(|attribute| attribute.value()),
    });
    let Some(pattern) = pattern else { return id.to_owned() };
    let mut fluent_args = FluentArgs::with_capacity(args.len());
    for (name, arg) in args {
        fluent_args.set(*name, value(arg));
    }
    // A missing argument stays visible in the text as `{$name}`, and panics in debug builds so that tests catch it.
    let mut errors = Vec::new();
    let text = bundle.format_pattern(pattern, Some(&fluent_args), &mut errors).into_owned();
    debug_assert!(errors.is_empty(), "{id} in {lang:?}: {errors:?}");
    text
}

fn value(arg: &Arg) -> FluentValue<'_> {
    match arg {
        Arg::Text(text) => FluentValue::from(text.as_str()),
        Arg::Count(count) => FluentValue::from(*count),
    }
}
