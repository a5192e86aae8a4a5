//! The `date` command, which prints the simulated time in UTC, as in a container.
//!
//! It follows GNU coreutils 9.1, which Redis's images have. Setting the clock, time zones, and dates in words other
//! than `now` are not simulated, and are treated like an unknown program.

use super::run::Shell;
use super::tools::split;
use crate::shell::replay_log::{ShellFlow, Syscall, SyscallResult};
use slotlab_common::primitives::Time;
use std::fmt::Write;
use time::OffsetDateTime;

const MONTHS: [&str; 12] = [
    "January",
    "February",
    "March",
    "April",
    "May",
    "June",
    "July",
    "August",
    "September",
    "October",
    "November",
    "December",
];
const DAYS: [&str; 7] =
    ["Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"];
/// The default output format.
const DEFAULT_FORMAT: &str = "%a %b %e %H:%M:%S UTC %Y";

impl Shell<'_> {
    /// The current simulated time.
    pub(super) fn now(&mut self) -> ShellFlow<Time> {
        match self.syscall(Syscall::Now)? {
            SyscallResult::Time(now) => Ok(now),
            _ => Ok(Time::default()),
        }
    }

    /// Runs `date` and returns its exit code; `None` for an unsupported option.
    pub(super) fn date(&mut self, words: &[String]) -> ShellFlow<Option<i32>> {
        let now = self.now()?;
        // `-Iseconds`: the only short option whose value may be missing.
        let to_long_form = |word: &String| match word.strip_prefix("-I") {
            Some("") => "--iso-8601".to_owned(),
            Some(precision) => format!("--iso-8601={precision}"),
            None => word.clone(),
        };
        let words: Vec<String> = words.iter().map(to_long_form).collect();
        let (options, operands) = split(&words, "dsr");
        let (mut at, mut format) = (now, operands.iter().find_map(|word| word.strip_prefix('+')));
        for (option, value) in options {
            match (option, value) {
                ('u', _) | ('-', "utc" | "universal") | ('d', "now") => {}
                ('d', moment) => match moment.strip_prefix('@').map(str::parse::<u64>) {
                    Some(Ok(seconds)) => at = Time(seconds.saturating_mul(1_000_000)),
                    _ => return Ok(None),
                },
                ('R', _) | ('-', "rfc-email") => format = Some("%a, %d %b %Y %H:%M:%S %z"),
                ('-', "iso-8601" | "iso-8601=date") => format = Some("%F"),
                ('-', "iso-8601=seconds") => format = Some("%FT%T+00:00"),
                _ => return Ok(None),
            }
        }
        self.print_stdout(&(strftime(at, format.unwrap_or(DEFAULT_FORMAT)) + "\n"))?;
        Ok(Some(0))
    }
}

/// Formats a time as `strftime` does. Unknown conversions are left unchanged.
fn strftime(at: Time, format: &str) -> String {
    let seconds = (at.0 / 1_000_000) as i64;
    let utc = OffsetDateTime::from_unix_timestamp(seconds).unwrap_or(OffsetDateTime::UNIX_EPOCH);
    let (year, month, day) = (utc.year(), u8::from(utc.month()), utc.day());
    let (hour, minute, second) = (utc.hour(), utc.minute(), utc.second());
    let month_name = MONTHS[usize::from(month) - 1];
    let weekday = utc.weekday().number_days_from_sunday();
    let day_name = DAYS[usize::from(weekday)];
    let am_pm = if hour < 12 { "AM" } else { "PM" };
    let hour12 = (hour + 11) % 12 + 1;
    let mut text = String::new();
    let mut letters = format.chars();
    while let Some(letter) = letters.next() {
        if letter != '%' {
            text.push(letter);
            continue;
        }
        let _infallible = match letters.next() {
            Some('Y') => write!(text, "{year}"),
            Some('y') => write!(text, "{:02}", year % 100),
            Some('m') => write!(text, "{month:02}"),
            Some('d') => write!(text, "{day:02}"),
            Some('e') => write!(text, "{day:2}"),
            Some('j') => write!(text, "{:03}", utc.ordinal()),
            Some('H') => write!(text, "{hour:02}"),
            Some('I') => write!(text, "{hour12:02}"),
            Some('p') => write!(text, "{am_pm}"),
            Some('M') => write!(text, "{minute:02}"),
            Some('S') => write!(text, "{second:02}"),
            Some('s') => write!(text, "{seconds}"),
            Some('N') => write!(text, "{:09}", at.0 % 1_000_000 * 1000),
            Some('a') => write!(text, "{}", &day_name[..3]),
            Some('A') => write!(text, "{day_name}"),
            Some('b' | 'h') => write!(text, "{}", &month_name[..3]),
            Some('B') => write!(text, "{month_name}"),
            Some('u') => write!(text, "{}", if weekday == 0 { 7 } else { weekday }),
            Some('w') => write!(text, "{weekday}"),
            Some('F') => write!(text, "{}", strftime(at, "%Y-%m-%d")),
            Some('T') => write!(text, "{}", strftime(at, "%H:%M:%S")),
            Some('R') => write!(text, "{}", strftime(at, "%H:%M")),
            Some('D') => write!(text, "{}", strftime(at, "%m/%d/%y")),
            Some('c') => write!(text, "{}", strftime(at, "%a %b %e %H:%M:%S %Y")),
            Some('Z') => write!(text, "UTC"),
            Some('z') => write!(text, "+0000"),
            Some('n') => writeln!(text),
            Some('t') => write!(text, "\t"),
            Some('%') | None => write!(text, "%"),
            Some(other) => write!(text, "%{other}"),
        };
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The expected values are the output of `date -u -d @1726896968 +...`.
    #[test]
    fn a_moment_is_written_as_date_writes_it() {
        let at = Time(1_726_896_968_123_456);
        for (format, wanted) in [
            (DEFAULT_FORMAT, "Sat Sep 21 05:36:08 UTC 2024"),
            ("%F %T.%N", "2024-09-21 05:36:08.123456000"),
            ("%s %j %u %w %I%p %y %D %R", "1726896968 265 6 6 05AM 24 09/21/24 05:36"),
            ("%A, %e %B%%%n%Z%z", "Saturday, 21 September%\nUTC+0000"),
        ] {
            assert_eq!(strftime(at, format), wanted, "{format}");
        }
        assert_eq!(strftime(Time(0), DEFAULT_FORMAT), "Thu Jan  1 00:00:00 UTC 1970");
    }
}
