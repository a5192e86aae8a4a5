//! Sentences about presets and their options.

use super::notes::notes;
use crate::client::config::ClientConfig;
use crate::client::option::{ClientOption, OptionKind, OptionValue};
use crate::client::presets::{Library, Preset};
use slotlab_common::i18n::{Lang, text, word};

/// A short label that says what an option controls.
pub fn option_help(lang: Lang, option: &ClientOption) -> String {
    let id = match option.kind {
        OptionKind::CommandTimeout => "client-help-command-timeout",
        OptionKind::QueueTimeout => "client-help-queue-timeout",
        OptionKind::RejectInFlight => "client-help-reject-in-flight",
        OptionKind::SocketTimeout => "client-help-socket-timeout",
        OptionKind::ConnectTimeout => "client-help-connect-timeout",
        OptionKind::RefreshPeriod => "client-help-refresh-period",
        OptionKind::MaxMapAge => "client-help-max-map-age",
        OptionKind::AdaptiveRefresh => "client-help-adaptive-refresh",
        OptionKind::RefreshAfterReconnecting => "client-help-refresh-after-reconnecting",
        OptionKind::MaxRedirects => "client-help-max-redirects",
        OptionKind::MaxRetries => "client-help-max-retries",
        OptionKind::MaxAttempts => "client-help-max-attempts",
        OptionKind::RetryDeadline => "client-help-retry-deadline",
        OptionKind::RetryDelay => "client-help-retry-delay",
        OptionKind::DisableReplay => "client-help-disable-replay",
        OptionKind::DisableOfflineQueue => "client-help-disable-offline-queue",
        OptionKind::RejectWhileDisconnected => "client-help-reject-while-disconnected",
    };
    word(lang, id)
}

/// How a library version reacts to a failed master by default, and which options change that.
#[inline(never)]
pub fn describe(lang: Lang, preset: &Preset) -> String {
    let default = |kind| preset.options.iter().find(|it| it.kind == kind).map(|it| it.default);
    let is_on = |kind| default(kind).is_some_and(|value| value != OptionValue::Off);
    let id = match preset.library {
        Library::Slotlab => "client-about-default",
        Library::Standalone => "client-about-standalone",
        Library::Lettuce if is_on(OptionKind::AdaptiveRefresh) => "client-about-lettuce-adaptive",
        Library::Lettuce => "client-about-lettuce",
        Library::Jedis => "client-about-jedis",
        Library::RedisPy if is_on(OptionKind::SocketTimeout) => "client-about-redis-py-timeout",
        Library::RedisPy => "client-about-redis-py",
        Library::Ioredis => "client-about-ioredis",
        Library::NodeRedis if is_on(OptionKind::RefreshAfterReconnecting) => {
            "client-about-node-redis-refresh"
        }
        Library::NodeRedis => "client-about-node-redis",
        Library::GoRedis => "client-about-go-redis",
    };
    let mut args = vec![("client", preset.title().into())];
    if let Some(OptionValue::Duration(age)) = default(OptionKind::MaxMapAge) {
        args.push(("seconds", (age.0 / 1000).into()));
    }
    text(lang, id, &args)
}

/// Says that the client is a model, and what was compared with the real library.
pub fn evidence(lang: Lang, config: &ClientConfig) -> String {
    let preset = config.preset();
    let Some(version) = preset.measured_version else { return word(lang, "client-evidence-none") };
    let args = [("client", preset.title().into()), ("version", version.into())];
    let mut sentences = vec![text(lang, "client-evidence", &args)];
    sentences.extend(notes(lang, config));
    sentences.push(word(lang, "client-evidence-limits"));
    sentences.join(" ")
}
