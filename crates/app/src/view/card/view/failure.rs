//! The cards of a failure: its chapters, its outcome, a partition and lost writes.

use super::results::headline;
use super::sentences::{join, split_off};
use super::source::{Draft, Source, button_of};
use crate::numbers::{count_args, with_separators};
use crate::simulation::application::view::panel::replay_button;
use crate::simulation::client_side;
use crate::simulation::narration::lost_writes::LostWrites;
use crate::simulation::narration::view::narrator::with_narrator;
use crate::simulation::narration::view::{chapter_text, lost_writes};
use crate::view::card::subject::{Status, known_story};
use crate::view::playground::next_message;
use slotlab_common::i18n::{text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::ContainerState;
use slotlab_engine::sim::history::{ClientKind, Outcome};
use slotlab_engine::story::narrator::Narrator;
use slotlab_engine::story::{ChapterKind, Fault, Metric, Story, StoryOutcome};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::partition::PartitionMessage;
use slotlab_ui_protocol::view::bar::{ControlTab, Section};
use slotlab_ui_protocol::view::card::{ActionStyle, Block, CardKind};
use slotlab_ui_protocol::view::rich::{self, Rich, RichPiece};

/// The card of one chapter of the failure story at `index`.
pub(super) fn chapter(
    source: &Source<'_>,
    index: usize,
    chapter_index: usize,
    status: Status,
) -> Option<Draft> {
    let mut story = known_story(source.run, index)?;
    if story.chapters.get(chapter_index)?.kind == ChapterKind::Unresponsive {
        story.fault = present_fault(source, &story);
    }
    let chapter = story.chapters.get(chapter_index)?;
    let mut draft = with_narrator(source.session, source.run, |narrator| {
        let narration = narrator.chapter(&story, chapter);
        let mut draft = Draft::new(
            CardKind::Chapter,
            narration.title,
            Rich::of_narration(source.lang, &narration.description),
        );
        let voters = chapter_text::voters_in(narrator, &story, chapter.kind);
        draft.card.block = (!voters.is_empty()).then_some(Block::Voters(voters));
        draft
    });
    if status != Status::Ended && story.fault != Fault::Unreachable {
        draft.add(source.button("pace-next", next_message(source.session)), ActionStyle::Main);
    } else if story.outcome != StoryOutcome::NoSlots {
        add_replay(source, &mut draft);
    }
    if chapter.kind == ChapterKind::Unresponsive {
        describe_unaware_master(source, &story, &mut draft);
    }
    if chapter.kind == ChapterKind::MarkedFail && !story.slots.is_empty() {
        explain_full_coverage(source, &story, &mut draft);
    }
    describe_restart(source, &story, chapter.kind, &mut draft);
    describe_total_outage(source, &story, &mut draft);
    draft.story = Some(index);
    add_partition_controls(source, &mut draft);
    Some(draft)
}

/// Says why the healthy masters stop serving, in place of the details of the agreement.
fn explain_full_coverage(source: &Source<'_>, story: &Story, draft: &mut Draft) {
    let world = source.run.world();
    let others = world.availability().owners().into_iter().filter(|it| *it != story.node);
    if others.filter_map(|it| world.node(it)).any(|it| it.config().require_full_coverage) {
        draft.paragraphs.push(split_off(&mut draft.card.text, 1));
        let args = [("of", source.run.name_of(story.node).into())];
        draft.card.text.0.push(RichPiece::Text(" ".into()));
        draft.card.text.0.extend(rich::text(source.lang, "card-full-coverage", &args).0);
    }
}

/// The node's current fault. An unreachable node can also be frozen or killed later, which starts no new story.
fn present_fault(source: &Source<'_>, story: &Story) -> Fault {
    match (story.fault, source.run.world().state(story.node)) {
        (Fault::Died | Fault::Stopped | Fault::ManualFailover, _) => story.fault,
        (_, ContainerState::Paused) => Fault::Paused,
        (_, ContainerState::Exited(0)) => Fault::Stopped,
        (_, ContainerState::Exited(_)) => Fault::Died,
        _ => story.fault,
    }
}

/// Describes a node whose process has restarted but does not serve yet. Without its files it is a new node, and the old
/// one stays missing.
fn describe_restart(source: &Source<'_>, story: &Story, kind: ChapterKind, draft: &mut Draft) {
    let (world, is_first) = (source.run.world(), kind == ChapterKind::Unresponsive);
    let is_awaited = is_first || matches!(kind, ChapterKind::Suspected | ChapterKind::MarkedFail);
    let id = match world.node(story.node).map(|it| it.cluster()) {
        _ if !matches!(story.fault, Fault::Died | Fault::Stopped) => return,
        None if is_awaited && world.state(story.node) == ContainerState::Starting => {
            "card-starting"
        }
        Some(it) if is_first && it.known_count() == 1 && it.me().slots().is_empty() => {
            "card-restarted-empty"
        }
        Some(_) if is_first => "card-restarted",
        _ => return,
    };
    let args = [("of", source.run.name_of(story.node).into())];
    draft.card.title = text(source.lang, id, &args);
    draft.card.text = rich::text(source.lang, &format!("{id}.says"), &args);
}

/// Describes a master that is cut off from its replicas together with the client. It accepts writes until its node
/// timeout ends.
fn describe_unaware_master(source: &Source<'_>, story: &Story, draft: &mut Draft) {
    let (run, lang) = (source.run, source.lang);
    let Some(split) = client_side::partition(run).filter(|it| it.cut_off == [story.node]) else {
        return;
    };
    let (Some(master), Some(replica)) = (run.world().node(story.node), run.replica_of(story.node))
    else {
        return;
    };
    let accepts_writes = master.cluster().state_ok() && master.config().min_replicas_to_write == 0;
    if story.fault != Fault::CutOff || story.slots.is_empty() || !accepts_writes {
        return;
    }
    let recent =
        run.world().history().operations().rev().take_while(|it| story.began <= it.started_at);
    let confirmed: Vec<_> = recent
        .filter(|it| it.node() == Some(story.node) && it.outcome == Outcome::Acknowledged)
        .filter(|it| 0 < it.times_applied())
        .collect();
    let user_write = confirmed.iter().find(|it| it.kind != ClientKind::Application);
    let is_behind = client_side::is_behind_partition(run, &split, source.session.foreground());
    let id = match user_write {
        Some(_) => "card-still-writes.written",
        None if is_behind && confirmed.is_empty() && source.session.embed.figure.is_none() => {
            "card-still-writes.says"
        }
        None => "card-still-writes.others",
    };
    let args = [
        ("of", run.name_of(story.node).into()),
        ("replica", run.name_of(replica).into()),
        ("write", user_write.map(|it| lost_writes::command(it)).unwrap_or_default().into()),
    ];
    draft.card.title = text(lang, "card-still-writes", &args);
    draft.paragraphs.push(std::mem::replace(&mut draft.card.text, rich::text(lang, id, &args)));
}

pub(super) fn outcome(source: &Source<'_>, index: usize) -> Option<Draft> {
    let story = known_story(source.run, index)?;
    let mut draft = with_narrator(source.session, source.run, |narrator| match story.outcome {
        StoryOutcome::TookOver { by, .. } => took_over(source, narrator, &story, by),
        _ => {
            let returned = narrator.return_sentence(&story).into_iter().map(|it| it.text).collect();
            let description = join([narrator.stuck_sentence(&story), returned]);
            Draft::new(
                CardKind::Summary,
                narrator.title(&story),
                Rich::of_narration(source.lang, &description),
            )
        }
    });
    describe_total_outage(source, &story, &mut draft);
    // In a lesson, finding the remedy may be the task.
    let offers_help = source.session.screen().follows_run;
    if let Some(help) =
        chapter_text::help_button(source.session, source.run, &story).filter(|_| offers_help)
    {
        draft.add(help, ActionStyle::Plain);
    }
    add_replay(source, &mut draft);
    draft.story = Some(index);
    add_partition_controls(source, &mut draft);
    Some(draft)
}

/// Describes servers that all stopped at once and are back. None was left to notice, so no single node's story fits.
fn describe_total_outage(source: &Source<'_>, story: &Story, draft: &mut Draft) {
    let (run, world) = (source.run, source.run.world());
    let stopped_together = |node: &ContainerIx| {
        run.stories().all().any(|it| {
            it.node == *node
                && it.began == story.began
                && matches!(it.fault, Fault::Died | Fault::Stopped)
        })
    };
    let servers = run.shown_servers();
    let is_total = 1 < servers.len() && servers.iter().all(stopped_together);
    if is_total
        && servers.iter().all(|it| world.node(*it).is_some())
        && !matches!(story.outcome, StoryOutcome::TookOver { .. })
    {
        draft.card.title = text(source.lang, "card-all-back", &[("count", servers.len().into())]);
        let [lead, _] = headline(source);
        let has_loss = 0 < run.key_census().total().lost;
        draft.card.text = Rich::of(&join(
            [word(source.lang, "card-all-back.says")].into_iter().chain(has_loss.then_some(lead)),
        ));
    }
}

/// The summary of a completed failover, with the duration of each phase.
fn took_over(
    source: &Source<'_>,
    narrator: &Narrator<'_>,
    story: &Story,
    successor: ContainerIx,
) -> Draft {
    let (run, lang) = (source.run, source.lang);
    let mut args = narrator.common_args(story);
    let duration = story.settled_at().unwrap_or(narrator.now).micros_since(story.began);
    args.push(("span", narrator.duration(duration).into()));
    let census = run.key_census();
    let ranges = story.slots.iter().map(|(first, last)| census.range(*first, *last));
    let [served, unavailable, lost] = ranges
        .fold([0; 3], |sum, it| [sum[0] + it.served, sum[1] + it.unavailable, sum[2] + it.lost]);
    let keys = match (served, unavailable + lost) {
        (0, 0) => text(lang, "card-slots-served", &args),
        (_, 0) => text(lang, "card-keys-served", &count_args(served)),
        _ => {
            let counts = [("served", served), ("unavailable", unavailable), ("lost", lost)];
            text(
                lang,
                "card-keys-counted",
                &counts.map(|(name, it)| (name, with_separators(it as usize).into())),
            )
        }
    };
    let lacks_replica = run.replica_of(successor).is_none() && story.fault != Fault::ManualFailover;
    let description =
        join([keys].into_iter().chain(lacks_replica.then(|| word(lang, "card-no-replica"))));
    let mut draft = Draft::new(
        CardKind::Summary,
        text(lang, "card-replaced", &args),
        Rich::of_narration(lang, &description),
    );
    let (mut timings, mut elapsed) = (Vec::<(String, String)>::new(), 0);
    for metric_value in story.measurements(narrator.now) {
        let id = match metric_value.metric {
            Metric::DetectionTime if 0 < metric_value.value => "card-time-noticed",
            Metric::AgreementTime => "card-agreed",
            Metric::ElectionTime if story.voters().is_empty() => "card-took-over",
            Metric::ElectionTime => "card-time-voted",
            _ => continue,
        };
        let sign = if timings.is_empty() { "" } else { "+" };
        // Each phase ends at a rounded moment, so that the phases add up to the rounded total.
        let rounded = |micros: u64| (micros + 50_000) / 100_000 * 100_000;
        let span = rounded(elapsed + metric_value.value) - rounded(elapsed);
        elapsed += metric_value.value;
        let span =
            narrator.duration(if metric_value.value < 100_000 { metric_value.value } else { span });
        timings.push((text(lang, id, &args), format!("{sign}{span}")));
    }
    draft.card.block = Some(Block::Timings(timings));
    draft
}

pub(super) fn lost_writes(source: &Source<'_>) -> Option<Draft> {
    /// The card names the first writes, and Details more of them.
    const MAX_NAMED: usize = 2;
    let (run, lang, lost) = (source.run, source.lang, LostWrites::recent(source.run)?);
    let args = lost_writes::args(run, &lost, MAX_NAMED);
    let id = if lost.is_takeover { "card-write-lost.takeover" } else { "card-write-lost.other" };
    let mut description = rich::text(lang, id, &args);
    let is_replica = run.world().node(lost.last.node).is_some_and(|it| it.cluster().is_replica());
    if lost.is_takeover && is_replica && !lost.is_still_stored {
        description
            .0
            .push(RichPiece::Text(format!(" {}", text(lang, "card-write-lost.dropped", &args))));
    }
    let mut draft =
        Draft::new(CardKind::LostWrites, text(lang, "card-write-lost", &args), description);
    if MAX_NAMED < lost.writes.len() {
        draft.paragraphs.extend(source.view.hints.lost_writes.clone());
    }
    let is_cause = |it: &Story| it.node == lost.last.node && it.began <= lost.last.at;
    draft.story =
        run.stories().all().enumerate().filter(|(_, it)| is_cause(it)).map(|it| it.0).next_back();
    if draft.story.is_some() {
        add_replay(source, &mut draft);
    }
    add_partition_controls(source, &mut draft);
    Some(draft)
}

#[inline(never)]
pub(super) fn partition(source: &Source<'_>) -> Option<Draft> {
    let note = source.view.partition.as_ref()?;
    let mut draft = Draft::new(
        CardKind::Partition,
        note.title.clone(),
        Rich::of_narration(source.lang, &note.text),
    );
    add_partition_controls(source, &mut draft);
    Some(draft)
}

pub(super) fn add_replay(source: &Source<'_>, draft: &mut Draft) {
    let is_offered = source.session.screen().offers(ControlTab::Keys, Section::Links);
    if let Some(choice) = replay_button(source.session).filter(|_| is_offered) {
        draft.add(button_of(&choice), ActionStyle::Plain);
    }
}

/// Adds the partition's controls. While the network is split, the choice of the client's side replaces votes and
/// timings.
pub(super) fn add_partition_controls(source: &Source<'_>, draft: &mut Draft) {
    let hints = &source.view.hints;
    if !hints.sides.is_empty() {
        draft.card.block = Some(Block::ClientSide);
    }
    if !source.session.screen().follows_run {
        return;
    }
    if let Some(write) = &hints.write {
        draft.add(button_of(write), ActionStyle::Plain);
    }
    // The Failures tab has Restore all for this.
    if source.view.partition.is_some() && !source.session.has_tab(ControlTab::Failures) {
        draft.add(
            source.button("line-heal", Message::Partition(PartitionMessage::Heal)),
            ActionStyle::Plain,
        );
    }
}
