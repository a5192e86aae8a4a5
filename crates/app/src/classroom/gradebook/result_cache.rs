//! Keeps the open gradebook's replayed results in the browser, so that a reload replays nothing.
//!
//! Invariants: a result is used only by the build that computed it, for the same texts of the hand-in and the exercise,
//! which are all that a replay reads. Assignments and overrides apply afterwards. The cache is not a record, so no backup
//! holds it and no import writes it.

use super::Grader;
use crate::classroom::grading_job::{GradingResult, InputHash};
use crate::classroom::handler::ClassroomHandler;
use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use sha1::{Digest, Sha1};
use slotlab_ui_protocol::effect::{BrowserState, Effect};
use slotlab_ui_protocol::storage::{CACHE_KEY, checksum};
use slotlab_ui_protocol::{pack, try_unpack};
use std::collections::BTreeMap;

/// A fifth of what browsers allow. The results that do not fit are replayed.
const MAX_BYTES: usize = 1_000_000;

/// The stored form is a line with a checksum, and then a line for each result, in Base64 of the format between workers.
#[derive(Debug, Default)]
pub(super) struct ResultCache {
    /// See [`BrowserState::build`]. Without it nothing is read or written.
    build: Option<u64>,
    /// The stored text, until a result is first asked for.
    unread: Option<String>,
    /// The stored results that have not been asked for, by their job's key.
    results: BTreeMap<u64, GradingResult>,
    /// The checksum of the text that this tab read or wrote last.
    stored: Option<u64>,
    /// Whether the grader's results may have changed since then.
    pub(super) is_stale: bool,
}

pub(super) fn input_hash(exercise: &str, hand_in: &str) -> InputHash {
    let length = (exercise.len() as u64).to_le_bytes();
    Sha1::new().chain_update(length).chain_update(exercise).chain_update(hand_in).finalize().into()
}

/// The first line of the stored text. It fits neither damaged lines nor another build.
fn header(build: u64, lines: &str) -> String {
    format!("{build:x} {:x}", checksum(lines))
}

impl ResultCache {
    /// Takes the result of the job `key`, if it was computed from these texts.
    pub(super) fn take(
        &mut self,
        key: u64,
        exercise: &str,
        hand_in: &str,
    ) -> Option<GradingResult> {
        if let (Some(build), Some(text)) = (self.build, self.unread.take()) {
            self.read(build, &text);
        }
        self.results.remove(&key).filter(|it| it.input_hash == input_hash(exercise, hand_in))
    }

    #[inline(never)]
    fn read(&mut self, build: u64, text: &str) {
        let intact = text.split_once('\n').filter(|(first, lines)| *first == header(build, lines));
        for line in intact.map_or("", |(_, lines)| lines).lines() {
            let result = BASE64.decode(line).ok().and_then(|it| try_unpack::<GradingResult>(&it));
            self.results.extend(result.map(|it| (it.number, it)));
        }
    }
}

impl Grader {
    /// An empty gradebook with the results that the browser has kept.
    pub(crate) fn with_cache(browser: &BrowserState) -> Grader {
        let unread = browser.local_storage.get(CACHE_KEY).cloned();
        let stored = unread.as_deref().map(checksum);
        let cache = ResultCache { build: browser.build, unread, stored, ..ResultCache::default() };
        Grader { cache, ..Grader::default() }
    }

    /// The effect that stores the present results, unless they are stored.
    #[inline(never)]
    fn cache_effect(&mut self) -> Option<Effect> {
        self.cache.is_stale = false;
        let (build, mut lines) = (self.cache.build?, String::new());
        // A refusal may be a worker's crash, which must not last.
        for result in self.grades.values().filter(|it| it.result.is_ok()) {
            let line = BASE64.encode(pack(result));
            if MAX_BYTES <= lines.len() + line.len() {
                break;
            }
            lines.extend([&line, "\n"]);
        }
        let text = (!lines.is_empty()).then(|| format!("{}\n{lines}", header(build, &lines)));
        let (key, sum) = (CACHE_KEY.to_owned(), text.as_deref().map(checksum));
        (std::mem::replace(&mut self.cache.stored, sum) != sum).then_some(match text {
            Some(value) => Effect::SetPreference { key, value },
            None => Effect::RemovePreference(key),
        })
    }
}

impl ClassroomHandler<'_> {
    /// Runs after every message. It waits for the lessons, because results for them would be dropped until then.
    pub(crate) fn save_results(&mut self) {
        if self.classroom.grader.cache.is_stale
            && self.lessons.loaded_library.is_some()
            && !self.classroom.is_busy()
            && !self.classroom.has_unsaved_change()
        {
            self.cx.effects.0.extend(self.classroom.grader.cache_effect());
        }
    }

    /// Removes the stored results, which hold the students' names and work.
    pub(crate) fn delete_results(&mut self) {
        self.classroom.grader.cache.stored = None;
        self.cx.effects.push(Effect::RemovePreference(CACHE_KEY.into()));
    }
}
