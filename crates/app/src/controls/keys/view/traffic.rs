//! Builds the Keys panel's Traffic menu: the traffic modes and the client options.

use super::{button, counted};
use crate::Session;
use crate::controls::keys::actions;
use crate::simulation::application::has_periodic_refresh;
use crate::simulation::current_client::streams::Shares;
use crate::simulation::requests::text::argument;
use crate::simulation::run::Run;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::messages::application::ApplicationMessage;
use slotlab_ui_protocol::messages::{Message, OperationMessage};
use slotlab_ui_protocol::view::bar::Section;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::keys_panel::{KeysMessage, TrafficMode, TrafficView};

const MODES: [(TrafficMode, &str); 3] = [
    (TrafficMode::Off, "traffic-mode-off"),
    (TrafficMode::Even, "traffic-mode-even"),
    (TrafficMode::Hot, "traffic-mode-hot"),
];

pub(super) fn draw(session: &Session, run: &Run) -> TrafficView {
    let (lang, panel, sections) = (session.page.lang, &session.controls.keys, session.sections());
    let (pinned, is_writing) = (session.controls.pins.selected(), session.is_writing());
    let is_wait_on = session.controls.pins.waits_for_replica;
    let has_switch = sections.has(Section::TopologyRefresh) && session.lessons.active.is_some();
    let refresh_setting = has_switch.then(|| has_periodic_refresh(run)).flatten();
    let (current, hot_key, label) = match actions::traffic(run).map(|it| it.hot_key.as_ref()) {
        None if refresh_setting == Some(true) => (TrafficMode::Off, None, "traffic-is-refreshing"),
        None if is_wait_on && !is_writing => (TrafficMode::Off, None, "traffic-is-waiting"),
        None if is_writing => (TrafficMode::Off, None, "traffic-is-writing"),
        None => (TrafficMode::Off, None, "traffic-is-off"),
        Some(None) => (TrafficMode::Even, None, "traffic-is-even"),
        Some(key) => (TrafficMode::Hot, key, "traffic-is-hot"),
    };
    let has_keys = 0 < run.key_census().total().existing();
    let mode_button = |mode: TrafficMode, label: String| {
        let traffic = panel.traffic(run, mode, pinned).filter(|_| has_keys);
        if traffic.is_none() && mode != TrafficMode::Off {
            return Button { label, reason: word(lang, "traffic-needs-key"), ..Button::default() };
        }
        let commands = actions::traffic_commands(lang, run, traffic.as_ref());
        button(label, KeysMessage::Traffic(mode), commands)
    };
    let other_key = hot_key.and_then(|hot| panel.hot_key(run, pinned).filter(|key| key != hot));
    let item =
        |id, is_on, message: Message| Button { is_on, ..Button::new(word(lang, id), message) };
    let (has_modes, from_replicas) =
        (sections.has(Section::Traffic), panel.reads_from_replicas(run));
    let modes = MODES.into_iter().filter(|_| has_modes);
    TrafficView {
        label: word(lang, label),
        modes: modes
            .map(|(mode, id)| Button {
                is_on: mode == current,
                ..mode_button(mode, word(lang, id))
            })
            .collect(),
        make_hot: other_key.filter(|_| has_modes).map(|key| {
            let label = text(lang, "traffic-make-hot", &[("key", argument(&key).into())]);
            mode_button(TrafficMode::Hot, label)
        }),
        replica_reads: sections.has(Section::ReplicaReads).then(|| {
            let toggle = Message::Keys(KeysMessage::ReplicaReads(!from_replicas));
            item("traffic-replica-reads", from_replicas, toggle)
        }),
        keep_writing: sections.has(Section::KeepWriting).then(|| {
            let toggle = Message::Operation(OperationMessage::Application(!is_writing));
            item("lab-writes", is_writing, toggle)
        }),
        wait: (sections.has(Section::Wait) && pinned.is_some()).then(|| {
            item("traffic-wait", is_wait_on, Message::Keys(KeysMessage::Wait(!is_wait_on)))
        }),
        topology_refresh: refresh_setting.map(|is_on| {
            item("traffic-refresh", is_on, Message::Keys(KeysMessage::TopologyRefresh(!is_on)))
        }),
        client_settings: sections.has(Section::Links).then(|| {
            item("more-client", false, Message::Application(ApplicationMessage::Show(true)))
        }),
    }
}

pub(crate) fn traffic_note(lang: Lang, run: &Run) -> String {
    let Some(counts) = Shares::of(run.world()) else { return String::new() };
    let sentences = [
        (0 < counts.total()).then(|| counted(lang, "traffic-note-window", counts.total())),
        (0 < counts.failures()).then(|| counted(lang, "traffic-note-failed", counts.failures())),
        Some(word(lang, "traffic-note-speed")),
    ];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}
