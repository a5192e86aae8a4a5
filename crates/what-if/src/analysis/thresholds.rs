//! The user's limits on downtime and lost writes, above which an analysis fails.

use super::settings::{parse_micros, parse_number};
use super::{Error, Tally};
use slotlab_common::primitives::Millis;

/// Limits for each run of an analysis. By default there are none.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Thresholds {
    /// The longest downtime, of the cluster and of the chosen client library.
    pub max_downtime: Option<Millis>,
    /// The most acknowledged writes that may be lost. An unknown number exceeds it.
    pub max_lost_writes: Option<u32>,
}

impl Thresholds {
    /// Parses a duration (`8000`, `8s`) and a count. An empty text sets no limit.
    ///
    /// # Errors
    /// If a text is not such a number.
    pub fn parse(max_downtime: &str, max_lost_writes: &str) -> Result<Thresholds, Error> {
        let [downtime, lost] = [max_downtime, max_lost_writes]
            .map(|text| Some(text.trim()).filter(|it| !it.is_empty()));
        let downtime =
            downtime.map(|it| parse_micros("max-downtime", it, 0..=86_400_000)).transpose()?;
        let lost =
            lost.map(|it| parse_number("max-lost-writes", it, 0..=u32::MAX.into())).transpose()?;
        Ok(Thresholds {
            max_downtime: downtime.map(|micros| Millis(micros / 1000)),
            max_lost_writes: lost.map(|count| count as u32),
        })
    }

    pub(super) fn exceeds_downtime(self, tally: &Tally) -> bool {
        self.max_downtime.is_some_and(|limit| {
            tally.can_stay_down() || tally.downtime().is_some_and(|[.., max]| limit < max)
        })
    }

    pub(super) fn exceeds_client_downtime(self, tally: &Tally) -> bool {
        self.max_downtime.is_some_and(|limit| {
            tally.has_stuck_client() || tally.client_downtime().is_some_and(|[.., max]| limit < max)
        })
    }

    pub(super) fn exceeds_lost_writes(self, tally: &Tally) -> bool {
        self.max_lost_writes.is_some_and(|limit| {
            tally.has_unknown_loss
                || tally.can_lose_data()
                || tally.lost_writes().is_some_and(|(_, max)| limit < max)
        })
    }

    /// Whether the runs break the limit on downtime, on client downtime or on lost writes.
    pub fn is_exceeded(self, tally: &Tally) -> bool {
        self.exceeds_downtime(tally)
            || self.exceeds_client_downtime(tally)
            || self.exceeds_lost_writes(tally)
    }
}
