//! The scale of a replay's scrubber. Its phases are evenly spaced, because an election is too short to hit otherwise.

use crate::simulation::narration::chapter_symbols::{self};
use crate::simulation::run::Run;
use slotlab_common::primitives::Time;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::story::Fault;
use slotlab_ui_protocol::view::phase::StoryPhase;
use std::ops::Range;

/// The number of positions from one phase to the next.
const STEPS: u32 = 10;
/// With more phases, the least important ones are left out.
const MAX_PHASES: usize = 5;

#[derive(Debug)]
pub(crate) struct Scrubber {
    /// The first moment, the beginning of each phase, and the last moment.
    stops: Vec<Time>,
    pub(crate) phases: Vec<StoryPhase>,
}

impl Scrubber {
    pub(crate) fn new(run: &Run, span: Range<Time>) -> Scrubber {
        let mut phase_starts: Vec<(Time, StoryPhase)> = Vec::new();
        // A master that others cannot reach repeats the phases of the failure that cut them off.
        for story in run.stories().all().filter(|it| it.fault != Fault::Unreachable) {
            let first = phase_starts.len();
            for chapter in &story.chapters {
                let phase = chapter_symbols::of(chapter.kind, story.fault);
                // The end of the scrubber stands for service that is restored.
                let is_new = phase != StoryPhase::Served
                    && phase_starts[first..].iter().all(|it| it.1 != phase);
                if is_new && span.start < chapter.at && chapter.at <= span.end {
                    phase_starts.push((chapter.at, phase));
                }
            }
        }
        phase_starts.arrange_by(|(at, phase)| (phase.rank(), *at));
        phase_starts.truncate(MAX_PHASES);
        phase_starts.arrange_by(|it| *it);
        let (moments, phases): (Vec<_>, _) = phase_starts.into_iter().unzip();
        Scrubber { stops: [&[span.start], &moments[..], &[span.end]].concat(), phases }
    }

    /// The last position.
    pub(crate) fn length(&self) -> u32 {
        (self.stops.len() as u32 - 1) * STEPS
    }

    pub(crate) fn moment(&self, position: u32) -> Time {
        let stop = |index: u32| self.stops[(index as usize).min(self.stops.len() - 1)];
        let (from, to) = (stop(position / STEPS), stop(position / STEPS + 1));
        from.plus_micros(to.micros_since(from) * u64::from(position % STEPS) / u64::from(STEPS))
    }

    /// The last position that is not after `now`. Of several positions with the same moment, it prefers a phase's.
    pub(crate) fn position(&self, now: Time) -> u32 {
        let positions = || (0..=self.length()).rev();
        let phase = positions().step_by(STEPS as usize).find(|it| self.moment(*it) == now);
        phase.or_else(|| positions().find(|it| self.moment(*it) <= now)).unwrap_or(0)
    }
}
