//! Formats client names, downtimes and flagged writes, so that all parts of the page use the same wording.

use crate::simulation::run::incident::Downtime;
use slotlab_client_tools::client::config::requested_name;
use slotlab_client_tools::client::{ClientConfig, Library, OptionValue, Preset};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::story::narrator::Narrator;
use slotlab_ui_protocol::view::writes::WriteFlag;

fn narrator(lang: Lang) -> Narrator<'static> {
    Narrator { lang, zero: Time(0), now: Time(0), name: &|_| String::new() }
}

/// A measured time: `6.7 s`.
pub(crate) fn measured_time(lang: Lang, micros: u64) -> String {
    if micros == 0 { whole_seconds(lang, 0) } else { narrator(lang).duration(micros) }
}

/// A configured time: `5 s`, `500 ms`.
pub(crate) fn configured_time(lang: Lang, time: Millis) -> String {
    narrator(lang).exact_duration(time)
}

pub(crate) fn whole_seconds(lang: Lang, micros: u64) -> String {
    text(lang, "story-seconds", &[("n", (micros / 1_000_000).to_string().into())])
}

pub(crate) fn downtime(lang: Lang, downtime: Downtime) -> String {
    match downtime {
        Downtime::Ended(micros) => measured_time(lang, micros),
        Downtime::Ongoing(micros) => {
            text(lang, "application-over", &[("span", whole_seconds(lang, micros).into())])
        }
        Downtime::Unknown => word(lang, "application-unknown"),
    }
}

pub(crate) fn library(lang: Lang, preset: &Preset) -> String {
    match preset.library {
        Library::Slotlab => word(lang, "application-built-in"),
        Library::Standalone => word(lang, "application-standalone"),
        _ => preset.title().to_owned(),
    }
}

/// Formats a client with its changed options, such as `Lettuce 6.8, RedisURI.timeout 1 s`.
pub(crate) fn client(lang: Lang, config: &ClientConfig) -> String {
    let mut title = library(lang, config.preset());
    if let Some(name) = requested_name(config) {
        title =
            text(lang, "client-in-place-of", &[("client", title.into()), ("name", name.into())]);
    }
    [vec![title], changed_options(lang, config)].concat().join(", ")
}

pub(crate) fn changed_options(lang: Lang, config: &ClientConfig) -> Vec<String> {
    let changed = config.changed().into_iter();
    changed.map(|(option, it)| format!("{} {}", option.name, value(lang, it))).collect()
}

pub(crate) fn value(lang: Lang, value: OptionValue) -> String {
    match value {
        OptionValue::Off => word(lang, "application-off"),
        OptionValue::On => word(lang, "application-on"),
        OptionValue::Duration(time) => configured_time(lang, time),
        _ => value.to_string(),
    }
}

/// Formats the message `id`, which has a variant for each write flag.
pub(crate) fn flag(lang: Lang, id: &str, (flag, count): (WriteFlag, usize)) -> String {
    let variant = match flag {
        WriteFlag::AppliedTwice => "twice",
        WriteFlag::FailedButApplied => "applied",
        _ => "waiting",
    };
    text(lang, id, &[("flag", variant.into()), ("count", count.into())])
}
