//! The timeline's marks for added keys, changes of the traffic, moved replicas, and the commands of an incident.

use crate::Session;
use crate::numbers::count_args;
use crate::simulation::explanation::typed_line;
use slotlab_common::i18n::{Lang, seconds, text, word};
use slotlab_common::model::ServerEvent;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::sim::{Action, Entry, EntryKind};
use slotlab_ui_protocol::view::action_marks::ActionMark;
use slotlab_ui_protocol::view::timeline::TimelineView;
use slotlab_ui_protocol::view::width::{Typeface, width};

/// The least distance between two marks, and between a label and a number of the axis, in pixels.
const MIN_DISTANCE: f64 = 24.0;

/// Builds the visible marks, and removes the axis labels from `timeline` that their labels would cover.
pub(crate) fn draw(session: &Session, timeline: &mut TimelineView) -> Vec<ActionMark> {
    let Some(run) = &session.run else { return Vec::new() };
    let lang = session.page.lang;
    let log = if session.is_watching_prediction() { run.log() } else { run.timeline().whole_log() };
    let mut log_indexes = [run.index().key_workloads(), run.index().replica_moves()].concat();
    let incident = session.lessons.active.as_ref().filter(|at| at.debrief.is_some());
    if let Some(begin) = incident.and_then(|at| at.part_start()) {
        log_indexes =
            run.index().typed().iter().copied().filter(|it| begin.log_len <= *it).collect();
    }
    log_indexes.arrange(Ord::cmp);
    let entries = log_indexes.into_iter().filter_map(|log_index| log.get(log_index));
    let (mut marks, mut free_from) = (Vec::<ActionMark>::new(), 0.0);
    let mut traffic_mark: Option<usize> = None;
    for entry in entries {
        if !timeline.shows(entry.at) {
            continue;
        }
        let Some(mut label) = label(lang, entry) else { continue };
        let (at, x) = (entry.at, timeline.x(entry.at));
        let args = [("name", label.as_str().into()), ("at", seconds(run.zero(), at).into())];
        let text = text(lang, "chapter-go", &args);
        let is_traffic = matches!(entry.action(), Some(Action::SetTraffic { .. }));
        // Only the latest traffic setting is labelled, since there may be no room to label the change that ended an
        // earlier one.
        if let Some(earlier) = traffic_mark.take_if(|_| is_traffic) {
            marks[earlier].label.clear();
        }
        let chapters = timeline.marks.iter_mut().map(|it| (it.x, &mut it.text));
        let mut others = chapters.chain(marks.last_mut().map(|it| (it.x, &mut it.text)));
        if let Some((_, other)) = others.find(|(other, _)| (other - x).abs() < MIN_DISTANCE) {
            *other = format!("{other}. {text}");
            continue;
        }
        let end = x + width(&label, Typeface::Small);
        if free_from <= x && end <= timeline.width {
            let covered = x - MIN_DISTANCE..end + MIN_DISTANCE;
            timeline.ticks.retain(|(tick, _)| !covered.contains(tick));
            free_from = end + MIN_DISTANCE / 2.0;
        } else {
            label.clear();
        }
        traffic_mark = is_traffic.then_some(marks.len()).or(traffic_mark);
        marks.push(ActionMark { x, at, label, text });
    }
    marks
}

fn label(lang: Lang, entry: &Entry) -> Option<String> {
    match &entry.kind {
        EntryKind::KeysAdded { written, .. } => {
            Some(text(lang, "mark-keys-added", &count_args(*written)))
        }
        EntryKind::Action(Action::SetTraffic { spec, .. }) => {
            let id = match &spec.traffic {
                Some(traffic) if traffic.hot_key.is_some() => "mark-hot-key",
                Some(_) => "mark-even-traffic",
                None => "mark-traffic-off",
            };
            Some(word(lang, id))
        }
        EntryKind::Server(ServerEvent::BecameReplica { .. }) => {
            Some(word(lang, "mark-replica-moved"))
        }
        _ => typed_line(entry).map(short_command),
    }
}

/// The first words of a command, without the program and the server's address.
fn short_command(line: &str) -> String {
    let words: Vec<&str> = line.split_whitespace().collect();
    let command = match &words[..] {
        ["redis-cli", "-h", _, "-p", _, command @ ..] | ["redis-cli", command @ ..]
            if !command.is_empty() =>
        {
            command
        }
        command => command,
    };
    command[..command.len().min(2)].join(" ")
}
