//! The section "Traffic".

use super::{button, counted};
use crate::app::keys::{KeysPanel, actions, edit};
use crate::app::run::Run;
use crate::protocol::internal::button::Button;
use crate::protocol::internal::keys::{KeysMessage, TrafficMode, TrafficView};
use crate::say::{Lang, text, word};

const MODES: [(TrafficMode, &str); 3] = [
    (TrafficMode::Off, "traffic-mode-off"),
    (TrafficMode::Even, "traffic-mode-even"),
    (TrafficMode::Hot, "traffic-mode-hot"),
];

pub(super) fn draw(lang: Lang, panel: &KeysPanel, run: &Run) -> TrafficView {
    let (current, hot_key) = match actions::traffic(run).map(|it| it.hot_key.as_ref()) {
        None => (TrafficMode::Off, None),
        Some(None) => (TrafficMode::Even, None),
        Some(key) => (TrafficMode::Hot, key),
    };
    let choose = |mode: TrafficMode, label: String| match panel.traffic(run, mode) {
        None if mode == TrafficMode::Hot => {
            Button { label, reason: word(lang, "traffic-needs-key"), ..Button::default() }
        }
        traffic => {
            let commands = actions::traffic_commands(lang, run, traffic.as_ref());
            button(label, KeysMessage::Traffic(mode), commands)
        }
    };
    let other_key = hot_key.and_then(|hot| panel.hot_key(run).filter(|key| key != hot));
    TrafficView {
        modes: MODES
            .map(|(mode, id)| Button { is_on: mode == current, ..choose(mode, word(lang, id)) })
            .into(),
        make_hot: other_key.map(|key| {
            let label = text(lang, "traffic-make-hot", &[("key", edit::field_text(&key).into())]);
            choose(TrafficMode::Hot, label)
        }),
        reads_from_replicas: panel.reads_from_replicas(run),
        note: note(lang, run),
    }
}

fn note(lang: Lang, run: &Run) -> String {
    let Some(counts) = actions::request_counts(run) else { return String::new() };
    let sentences = [
        (0 < counts.total()).then(|| counted(lang, "traffic-note-window", counts.total())),
        (0 < counts.failed()).then(|| counted(lang, "traffic-note-failed", counts.failed())),
        Some(word(lang, "traffic-note-speed")),
    ];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}
