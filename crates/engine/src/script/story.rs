//! The `service` and `story` directives: show which slots clients can use, and summarize each failure.

use crate::diagnosis::{Diagnosis, Waiting, Wording};
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use crate::script::words::Words;
use crate::script::{Runner, ScriptError};
use crate::sim::World;
use crate::sim::service::{Silence, SlotAnswer, SlotSpan};
use crate::story::tell::{Audience, Teller};
use crate::story::{Stories, Story, StoryOutcome, present};

impl Runner {
    pub(super) fn story(&mut self, words: &mut Words) -> Result<String, ScriptError> {
        let lang = if words.eat("in") { Lang::of_tag(&words.need()?) } else { Lang::En };
        let chapters = words.eat("chapters");
        words.done()?;
        let history = self.history()?;
        let mut stories = Stories::default();
        stories.read(history.world(), history.log(), history.services());
        Ok(told(history.world(), &stories, lang, chapters))
    }
}

/// Formats a summary paragraph for each failure so far, preceded by one line per chapter if `chapters` is set. Ends
/// with a diagnosis of any current problem.
pub fn told(world: &World, stories: &Stories, lang: Lang, chapters: bool) -> String {
    let name = |ix: ContainerIx| world.name(ix).to_owned();
    let teller = Teller { lang, zero: world.spec().start, now: world.now(), name: &name };
    let mut said = String::new();
    for story in stories.all() {
        if chapters {
            said += &lines(&teller, story);
        }
        said.extend(teller.summary_for(Audience::Script, story).into_iter().map(|it| it.text));
        said.push('\n');
    }
    let diagnosis = Diagnosis::of(world);
    // While a failover is proceeding normally, its summary is enough and no diagnosis is added.
    let is_told = diagnosis.waiting == Waiting::Yes && stories.all().any(is_in_progress);
    if present::has_failure(stories, &diagnosis, world.now()) && !is_told {
        let causes = Wording { lang, name: &name }.lines(&diagnosis);
        let status = present::still_down(&teller, stories, world);
        said.extend(status.into_iter().chain(causes).map(|line| line + "\n"));
    }
    said
}

fn is_in_progress(story: &Story) -> bool {
    story.outcome == StoryOutcome::Open && story.outage.is_some_and(|it| it.to.is_none())
}

fn lines(teller: &Teller<'_>, story: &Story) -> String {
    let line = |at: Time, text: String| {
        let micros = at.micros_since(teller.zero);
        format!("{:>4}.{:06} {text}\n", micros / 1_000_000, micros % 1_000_000)
    };
    let told = |chapter| teller.chapter_for(Audience::Script, story, chapter).line;
    story.chapters.iter().map(|chapter| line(chapter.at, told(chapter))).collect()
}

pub(super) fn service(world: &World, words: &mut Words) -> Result<String, ScriptError> {
    words.done()?;
    let service = world.service();
    let mut said: String = service.spans.iter().map(|span| of_span(world, span)).collect();
    if !service.cut_off.is_empty() {
        let names: Vec<&str> = service.cut_off.iter().map(|ix| world.name(*ix)).collect();
        said += &format!("cut off: {}\n", names.join(" "));
    }
    Ok(said)
}

fn of_span(world: &World, span: &SlotSpan) -> String {
    let answer = match span.answer {
        SlotAnswer::Served => "served",
        SlotAnswer::Unowned => "nobody owns them",
        SlotAnswer::Refused(text) => text,
        SlotAnswer::Silent(why) => match why {
            Silence::Gone => "silent: its process is gone",
            Silence::Loading => "silent: it reads its files",
            Silence::Paused => "silent: it is frozen",
            Silence::Busy => "silent: it is busy with one command",
            Silence::Cut => "silent: a rule cuts the way",
            Silence::NoPort => "silent: its published ports are gone",
            Silence::Held => "silent: it lets clients wait",
        },
    };
    let owner = span.owner.map_or("-", |ix| world.name(ix));
    format!("{}-{} {owner} {answer}\n", span.first, span.last)
}
