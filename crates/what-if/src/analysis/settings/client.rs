//! The client library of an analysis and its options, as settings that can be assumed and varied.

use crate::analysis::{Cluster, Error};
use slotlab_client_tools::client::{ClientConfig, ClientError, ClientOption, Library, Preset};
use slotlab_common::i18n::{Lang, word};

/// The name of the setting that chooses a client library and its version.
pub const CLIENT: &str = "client";
/// The name of the setting that sets one option of that library, as `NAME=VALUE`.
pub const CLIENT_OPTION: &str = "client-option";
/// The setting `client.NAME` is the library's option `NAME`.
const OPTION_PREFIX: &str = "client.";

impl From<ClientError> for Error {
    fn from(error: ClientError) -> Error {
        Error::Client(Lang::ALL.map(|lang| error.message(lang)).into())
    }
}

fn no_client() -> Error {
    Error::Client(Lang::ALL.map(|lang| word(lang, "what-if-option-without-client")).into())
}

/// The setting that stands for an option.
pub fn option_setting(option: &ClientOption) -> String {
    [OPTION_PREFIX, option.name].concat()
}

pub(in crate::analysis) fn is_client_setting(name: &str) -> bool {
    name == CLIENT || name == CLIENT_OPTION || name.starts_with(OPTION_PREFIX)
}

/// The versions of real libraries that support clusters.
pub(in crate::analysis) fn cluster_clients() -> impl Iterator<Item = &'static str> {
    let all = Preset::ALL.iter();
    all.filter(|it| !matches!(it.library, Library::Slotlab | Library::Standalone))
        .map(|it| it.name())
}

impl Cluster {
    /// Assumes a setting for which [`is_client_setting`] holds.
    pub(super) fn assume_client(&mut self, name: &str, value: &str) -> Result<(), Error> {
        if name == CLIENT {
            return self.choose_client(value);
        }
        let assignment = name.strip_prefix(OPTION_PREFIX).map(|option| (option, value));
        let missing = || ClientError::MissingValue { name: value.into() };
        let (option, value) = assignment.or(value.split_once('=')).ok_or_else(missing)?;
        if let Some(client) = &mut self.client {
            client.set(option, value)?;
        }
        self.client_options.push((option.into(), value.into()));
        Ok(())
    }

    /// Chooses the client library named in `text`. It gets the previously assumed options that it supports, unless
    /// `text` sets them itself.
    fn choose_client(&mut self, text: &str) -> Result<(), Error> {
        let mut client = ClientConfig::parse(text)?;
        let assignments = text.split_whitespace().filter_map(|word| word.split_once('='));
        let explicit: Vec<_> =
            assignments.flat_map(|(name, _)| client.preset().option(name)).collect();
        for (name, value) in &self.client_options {
            if client.preset().option(name).is_ok_and(|it| !explicit.contains(&it)) {
                client.set(name, value)?;
            }
        }
        self.client = Some(client);
        Ok(())
    }

    /// Refuses an assumed option that none of these clients has.
    pub(in crate::analysis) fn check_client_options(
        &self,
        clients: &[&ClientConfig],
    ) -> Result<(), Error> {
        for (name, _) in &self.client_options {
            let lookups = clients.iter().map(|client| client.preset().option(name));
            lookups.reduce(Result::or).ok_or_else(no_client)??;
        }
        Ok(())
    }

    /// The option of the client that `client.NAME` or `NAME` means.
    pub(in crate::analysis) fn client_option(
        &self,
        setting: &str,
    ) -> Result<&'static ClientOption, Error> {
        let preset = self.client.as_ref().ok_or_else(no_client)?.preset();
        Ok(preset.option(setting.strip_prefix(OPTION_PREFIX).unwrap_or(setting))?)
    }

    /// The present value of a setting for which [`is_client_setting`] holds.
    pub(super) fn client_setting(&self, name: &str) -> Option<String> {
        let client = self.client.as_ref()?;
        Some(match name {
            CLIENT => client.to_string(),
            _ => client.value(self.client_option(name).ok()?).to_string(),
        })
    }
}
