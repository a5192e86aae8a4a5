//! Formats virtual times for display, with a fixed number of decimals so that the text does not jump.
//!
//! Times count from the run's zero ([`Run::zero`](crate::simulation::run::Run::zero)), and earlier ones are
//! negative.

use slotlab_common::primitives::Time;

use slotlab_common::i18n::{Lang, seconds, signed_offset, text};

/// Seconds with a tenth of a millisecond: `16.7840`.
pub fn precise_seconds(zero: Time, at: Time) -> String {
    let (sign, micros) = signed_offset(zero, at);
    format!("{sign}{}.{:04}", micros / 1_000_000, micros / 100 % 10_000)
}

/// Formats a row of times, each with its unit. Times within the same millisecond get one more digit, to show which came
/// first.
pub fn row(lang: Lang, zero: Time, times: &[Time]) -> Vec<String> {
    let format_time = |&at: &Time| {
        let has_twin =
            times.iter().any(|&other| other != at && seconds(zero, other) == seconds(zero, at));
        let n = if has_twin { precise_seconds(zero, at) } else { seconds(zero, at) };
        text(lang, "story-seconds", &[("n", n.into())])
    };
    times.iter().map(format_time).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn moments_of_one_millisecond_can_be_told_apart() {
        let (zero, at) = (Time::from_unix_s(100), Time::from_unix_s(113).plus_micros(950_400));
        let all = [Time::from_unix_s(110), at, at.plus_micros(200), at.plus_micros(43_000)];
        assert_eq!(row(Lang::En, zero, &all), ["10.000 s", "13.9504 s", "13.9506 s", "13.993 s"]);
        assert_eq!(row(Lang::En, zero, &[at, all[2], all[2]])[2], "13.9506 s");
        assert_eq!(row(Lang::En, zero, &[at, at]), ["13.950 s", "13.950 s"]);
    }

    #[test]
    fn times_before_the_cluster_formed_are_negative() {
        let zero = Time::from_unix_s(100);
        assert_eq!(seconds(zero, Time::from_unix_s(161)), "61.000");
        assert_eq!(seconds(zero, Time::from_unix_s(97)), "−3.000");
    }
}
