//! Formats failure stories as localized text: the title, and the names, durations and times that summaries and chapters
//! use.
//!
//! A text consists of pieces, so that each number can link to its point in time. It includes only what is known at the
//! time to which the story was truncated. Layout is left to `view`.

use super::{ChapterKind, Fault, Story, StoryOutcome, count_slots};
pub use slotlab_common::i18n::StoryPiece;
use slotlab_common::i18n::{self, Arg, Lang, text};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Millis, Slot, Time};

/// Formats stories in one language, with the caller's server names and time origin.
#[derive(Clone, Copy)]
pub struct Narrator<'a> {
    /// The language.
    pub lang: Lang,
    /// The time that is shown as 0.
    pub zero: Time,
    /// The current time, up to which ongoing outages are measured.
    pub now: Time,
    /// Returns the display name of a server.
    pub name: &'a dyn Fn(ContainerIx) -> String,
}

/// Where a story is shown. Each names a fault by its own command: Freeze on the page, `pause` in a script.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Audience {
    Page,
    Script,
}

/// Private-use characters that mark the start of each link in a formatted message. `LINK_END` ends it.
const LINK_STARTS: [char; 3] = ['\u{e000}', '\u{e001}', '\u{e002}'];
const LINK_END: char = '\u{e003}';

impl Narrator<'_> {
    /// The story's title, such as `7004 replaced 7001`.
    pub fn title(&self, story: &Story) -> String {
        let id = match (&story.outcome, story.fault) {
            (StoryOutcome::TookOver { .. }, _) => "story-title-took-over",
            (StoryOutcome::Recovered { .. }, _) => "story-title-came-back",
            (StoryOutcome::Stuck { .. }, Fault::Died | Fault::Stopped | Fault::Paused) => {
                "story-title-stuck"
            }
            (_, Fault::Died) => "story-title-died",
            (_, Fault::Stopped) => "story-title-stopped",
            (_, Fault::Paused) => "story-title-paused",
            (_, Fault::CutOff) => "story-title-cut-off",
            (_, Fault::Unreachable) => "story-title-unreached",
            (_, Fault::Unresponsive) if story.was_only_slow() => "story-title-late",
            (_, Fault::Unresponsive) => "story-title-unheard",
            (_, Fault::ManualFailover) => "story-title-handover",
        };
        self.text(id, &self.common_args(story))
    }

    /// The message arguments that most sentences of a story use.
    pub fn common_args(&self, story: &Story) -> Vec<(&'static str, Arg)> {
        let failed_name = (self.name)(story.node);
        let by =
            match (&story.outcome, story.first_chapter(|kind| kind == ChapterKind::ManualFailover))
            {
                (StoryOutcome::TookOver { by, .. }, _) => (self.name)(*by),
                (_, Some(request)) => (self.name)(request.node),
                _ => String::new(),
            };
        let mut failed = [&[story.node][..], &story.also_failed].concat();
        failed.arrange(Ord::cmp);
        let masters = u64::from(story.masters);
        let agreers = match &story.agreeing_masters[..] {
            [] => self.text("story-masters", &[("count", (masters / 2 + 1).into())]),
            agreed => self.masters(agreed),
        };
        let first_suspecter =
            story.first_chapter(|kind| kind == ChapterKind::Suspected).map(|chapter| chapter.node);
        vec![
            ("first", first_suspecter.map(|ix| (self.name)(ix)).unwrap_or_default().into()),
            ("agreers", agreers.into()),
            ("voters", self.masters(&story.voters()).into()),
            ("who", failed_name.as_str().into()),
            ("of", failed_name.into()),
            ("all", self.names(&failed).into()),
            ("fell", failed.len().into()),
            ("by", by.into()),
            ("slots", self.slots(&story.slots).into()),
            ("masters", masters.into()),
            ("needed", (masters / 2 + 1).into()),
            ("timeout", self.exact_duration(story.node_timeout).into()),
            ("election", election_delay(story).into()),
        ]
    }

    /// Names a few masters, such as `7002 and 7003`, or gives their count if there are many.
    pub fn masters(&self, all: &[ContainerIx]) -> String {
        match all.len() {
            ..=MAX_NAMES => self.names(all),
            count => self.text("story-masters", &[("count", count.into())]),
        }
    }

    /// Lists all the names, such as `host-1a and host-1b`.
    pub fn names(&self, all: &[ContainerIx]) -> String {
        let [first @ .., last] = all else { return String::new() };
        let last = (self.name)(*last);
        if first.is_empty() {
            return last;
        }
        let first: Vec<String> = first.iter().map(|ix| (self.name)(*ix)).collect();
        let args = [
            ("count", all.len().into()),
            ("first", first.join(", ").into()),
            ("last", last.into()),
        ];
        self.text("story-and", &args)
    }

    /// Formats slot ranges, such as `slots 0–5460`.
    pub fn slots(&self, all: &[(Slot, Slot)]) -> String {
        let args = [("count", Arg::from(count_slots(all))), ("list", ranges(all).into())];
        let is_short = all.len() <= MAX_RANGES;
        self.text(if is_short { "story-slots" } else { "story-many-slots" }, &args)
    }

    /// Formats a duration given in microseconds, such as `8.1 s` or `12 ms`.
    pub fn duration(&self, micros: u64) -> String {
        let (id, number) = match micros {
            100_000.. => ("story-seconds", format!("{:.1}", micros as f64 / 1e6)),
            10_000.. => ("story-milliseconds", format!("{:.0}", micros as f64 / 1e3)),
            _ => ("story-milliseconds", format!("{:.1}", micros as f64 / 1e3)),
        };
        self.text(id, &[("n", number.into())])
    }

    /// Formats a configured duration without rounding, such as `5 s`, `1.5 s` or `500 ms`.
    pub fn exact_duration(&self, span: Millis) -> String {
        let (id, number) = match span.0 {
            1_000.. => ("story-seconds", format!("{}", span.0 as f64 / 1e3)),
            millis => ("story-milliseconds", millis.to_string()),
        };
        self.text(id, &[("n", number.into())])
    }

    /// Formats a point in time relative to `zero`, such as `8.012 s`.
    pub fn moment(&self, at: Time) -> String {
        i18n::moment(self.lang, self.zero, at)
    }

    pub(super) fn text(&self, id: &str, args: &[(&str, Arg)]) -> String {
        text(self.lang, id, args)
    }

    /// Appends a formatted message to `pieces`. The arguments named in `links` become links to points in time.
    pub(super) fn append_message(
        &self,
        pieces: &mut Vec<StoryPiece>,
        id: &str,
        args: &[(&'static str, Arg)],
        links: &[(&str, Option<Time>)],
    ) {
        let mark_link = |(name, part): &(&'static str, Arg)| {
            let link = links.iter().position(|(link, at)| link == name && at.is_some());
            match (part, link) {
                (Arg::Text(text), Some(link)) => {
                    (*name, Arg::Text(format!("{}{text}{LINK_END}", LINK_STARTS[link])))
                }
                _ => (*name, part.clone()),
            }
        };
        let args: Vec<(&str, Arg)> = args.iter().map(mark_link).collect();
        let mut message = self.text(id, &args);
        if !pieces.is_empty() {
            message.insert(0, ' ');
        }
        for part in message.split_inclusive(LINK_END) {
            let (before, link) = match part.find(LINK_STARTS) {
                Some(at) => part.split_at(at),
                None => (part, ""),
            };
            if !before.is_empty() {
                pieces.push(StoryPiece { text: before.to_owned(), at: None });
            }
            let mut letters = link.chars();
            if let Some(link_ix) =
                letters.next().and_then(|c| LINK_STARTS.iter().position(|m| *m == c))
            {
                let text = letters.as_str().trim_end_matches(LINK_END).to_owned();
                pieces.push(StoryPiece { text, at: links[link_ix].1 });
            }
        }
    }
}

/// How long the elected replica waited before it asked for votes, as a selector of its message.
fn election_delay(story: &Story) -> &'static str {
    let scheduled = story.winning_election().and_then(|election| {
        election.election_delay.filter(|scheduled| !scheduled.was_skipped(election.at))
    });
    match scheduled
        .filter(|scheduled| !story.is_forced_at(scheduled.since))
        .map(|scheduled| scheduled.delay)
    {
        None | Some(0) => "immediate",
        Some(500..=1000) => "usual",
        Some(_) => "other",
    }
}

/// More masters than this are given as a count instead of by name.
const MAX_NAMES: usize = 3;
/// More slot ranges than this are given as a count of slots instead of a list.
pub(super) const MAX_RANGES: usize = 3;

pub(super) fn ranges(all: &[(Slot, Slot)]) -> String {
    let range = |(first, last): &(Slot, Slot)| {
        if first == last { first.to_string() } else { format!("{first}–{last}") }
    };
    let all: Vec<String> = all.iter().map(range).collect();
    all.join(", ")
}
