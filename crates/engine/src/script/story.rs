//! The `service` and `story` directives: show which slots clients can use, and summarize each failure.

use crate::diagnosis::{Diagnosis, DiagnosisFormatter, SelfRecovery};
use crate::script::directive_args::DirectiveArgs;
use crate::script::{Runner, ScriptError};
use crate::sim::World;
use crate::sim::availability::{NoReplyReason, SlotSpan, SlotStatus};
use crate::story::narrator::{Audience, Narrator};
use crate::story::{Stories, Story, StoryOutcome, present};
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;

impl Runner {
    pub(super) fn story(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let lang = if words.eat("in") { Lang::of_tag(&words.require()?) } else { Lang::En };
        let chapters = words.eat("chapters");
        words.expect_end()?;
        let timeline = self.timeline_mut()?;
        let mut stories = Stories::default();
        stories.read(timeline.world(), timeline.log(), timeline.availability());
        Ok(summaries(timeline.world(), &stories, lang, chapters))
    }
}

/// Formats a summary paragraph for each failure so far, preceded by one line per chapter if `chapters` is set. Ends
/// with a diagnosis of any current problem.
pub fn summaries(world: &World, stories: &Stories, lang: Lang, chapters: bool) -> String {
    let name = |ix: ContainerIx| world.name(ix).to_owned();
    let narrator = Narrator { lang, zero: world.spec().start, now: world.now(), name: &name };
    let mut out = String::new();
    for story in stories.all() {
        if chapters {
            out += &lines(&narrator, story);
        }
        out.extend(narrator.summary_for(Audience::Script, story).into_iter().map(|it| it.text));
        out.push('\n');
    }
    let diagnosis = Diagnosis::of(world);
    // While a failover is proceeding normally, its summary is enough and no diagnosis is added.
    let is_failing_over =
        diagnosis.self_recovery == SelfRecovery::Yes && stories.all().any(is_in_progress);
    if present::has_failure(stories, &diagnosis, world.now()) && !is_failing_over {
        let causes = DiagnosisFormatter { lang, name: &name }.lines(&diagnosis);
        let status = present::ongoing_outage_text(&narrator, stories, world);
        out.extend(status.into_iter().chain(causes).map(|line| line + "\n"));
    }
    out
}

fn is_in_progress(story: &Story) -> bool {
    story.outcome == StoryOutcome::Open && story.outage.is_some_and(|it| it.to.is_none())
}

/// One line per chapter of `story`, each prefixed with the seconds since the start.
fn lines(narrator: &Narrator<'_>, story: &Story) -> String {
    let line = |at: Time, text: String| {
        let micros = at.micros_since(narrator.zero);
        format!("{:>4}.{:06} {text}\n", micros / 1_000_000, micros % 1_000_000)
    };
    let summary_of = |chapter| narrator.chapter_for(Audience::Script, story, chapter).summary;
    story.chapters.iter().map(|chapter| line(chapter.at, summary_of(chapter))).collect()
}

pub(super) fn service(world: &World, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
    words.expect_end()?;
    let service = world.availability();
    let mut out: String = service.spans.iter().map(|span| span_line(world, span)).collect();
    if !service.cut_off.is_empty() {
        let names: Vec<&str> = service.cut_off.iter().map(|ix| world.name(*ix)).collect();
        out += &format!("cut off: {}\n", names.join(" "));
    }
    Ok(out)
}

fn span_line(world: &World, span: &SlotSpan) -> String {
    let answer = match span.status {
        SlotStatus::Served => "served",
        SlotStatus::Unowned => "nobody owns them",
        SlotStatus::Refused(text) => text,
        SlotStatus::Silent(why) => match why {
            NoReplyReason::NotRunning => "silent: its process is gone",
            NoReplyReason::Loading => "silent: it reads its files",
            NoReplyReason::Paused => "silent: it is frozen",
            NoReplyReason::Busy => "silent: it is busy with one command",
            NoReplyReason::Partitioned => "silent: a rule cuts the way",
            NoReplyReason::Unroutable => "silent: its published ports are gone",
            NoReplyReason::Held => "silent: it lets clients wait",
        },
    };
    let owner = span.owner.map_or("-", |ix| world.name(ix));
    format!("{}-{} {owner} {answer}\n", span.first, span.last)
}
