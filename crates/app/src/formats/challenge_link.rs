//! The link that shares a challenge with a score to beat: `#challenge=1.` and JSON, packed and size-limited like a
//! student's submission. Field and variant names are part of the format.

use super::HandIn;
use super::hand_in::{HandInError, unpack_json};
use serde::{Deserialize, Serialize};
use slotlab_engine::timeline::link::pack_version;
use slotlab_ui_protocol::view::challenges::CHALLENGE;

const VERSION: u32 = 1;

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct ChallengeLink {
    pub(crate) challenge: ChallengeSource,
    /// The score that the sender claims. Only a replay of `solution` proves it.
    pub(crate) score: Option<u64>,
    pub(crate) solution: Option<HandIn>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) enum ChallengeSource {
    /// The name of a built-in challenge.
    Name(String),
    /// The file text of a teacher's own challenge.
    File(String),
}

impl ChallengeLink {
    /// The link's URL fragment, including the `#`.
    pub(crate) fn to_text(&self) -> String {
        let json = serde_json::to_string(self).unwrap_or_default();
        format!("{CHALLENGE}{}", pack_version(VERSION, &json))
    }

    /// Reads the first such link in a text.
    pub(crate) fn read(text: &str) -> Result<ChallengeLink, HandInError> {
        let (_, json) = unpack_json(text, CHALLENGE, VERSION)?;
        let link: ChallengeLink =
            serde_json::from_slice(&json).map_err(|_| HandInError::Damaged)?;
        Ok(ChallengeLink { solution: link.solution.map(HandIn::checked).transpose()?, ..link })
    }
}
