//! Translates log lines, which the code writes as Redis 7.0.15 does, to the wording and levels of the simulated server
//! version.

use super::{Level, Line, LogWriter, ServerLog};
use slotlab_common::model::Profile;
use slotlab_common::model::profile::Section;
use std::fmt;

impl ServerLog {
    /// The version of the server that writes.
    pub fn profile(&self) -> Profile {
        self.filter.profile
    }

    /// Writes a line without translating it, for lines that Redis 7.0.15 does not have.
    pub fn write_verbatim(&mut self, level: Level, text: impl fmt::Display) {
        if self.is_enabled(level) {
            self.lines.push(Line { level, writer: self.filter.writer, text: text.to_string() });
        }
    }

    /// Writes a Redis 7.0.15 line as the version's text catalog translates it, which may be as several lines.
    #[cold]
    pub(super) fn write_translated(&mut self, line: Line) {
        let profile = self.filter.profile;
        let find = |section| profile.translate(section, &line.text);
        let for_channel = self.filter.rdb_channel.then(|| find(Section::RdbChannelLog)).flatten();
        let texts = for_channel.or_else(|| find(Section::Log));
        let writer = if line.writer == LogWriter::Early && profile.rules().starts_as_master {
            LogWriter::Master
        } else {
            line.writer
        };
        for text in texts.unwrap_or_else(|| vec![line.text.clone()]) {
            let (level, text) = match text.split_at_checked(2) {
                Some(("* ", rest)) => (Level::Notice, rest),
                Some(("# ", rest)) => (Level::Warning, rest),
                _ => (line.level, text.as_str()),
            };
            if self.is_enabled(level) {
                self.lines.push(Line { level, writer, text: translate_words(profile, text) });
            }
        }
    }
}

/// Applies the `LogTerms` section of the version's text catalog to a line.
fn translate_words(profile: Profile, text: &str) -> String {
    profile.translate(Section::LogTerms, text).map_or_else(|| text.to_owned(), |new| new.concat())
}

#[cfg(test)]
mod tests {
    use super::{Profile, translate_words};

    #[test]
    fn names_and_quoted_replies_keep_their_words() {
        let translate = |text| translate_words(Profile::Valkey91, text);
        let file = "Creating AOF base file my master file.1.base.rdb on server start";
        assert_eq!(translate(file), file);
        assert_eq!(
            translate("Unable to AUTH to MASTER: -ERR no Redis master"),
            "Unable to AUTH to PRIMARY: -ERR no Redis master"
        );
    }
}
