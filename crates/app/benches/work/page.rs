//! Benchmarks of the web page: building the view after an hour of use, and opening pasted `CLUSTER NODES` output.

use super::best;
use crate::{memory_mib, seconds};
use slotlab_app::labs::editor::Editor;
use slotlab_app::{Session, view};
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::paste::PasteMessage;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PlaybackMessage, ProjectMessage};
use slotlab_ui_protocol::page::{ConsoleTab, Page};
use std::hint::black_box;

/// A tutorial session after one simulated hour, with a command every second and a killed server every ten minutes.
fn an_hour() -> Session {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    let run = session.run.as_ref().expect("the tutorial boots");
    let (start, first) = (run.start(), run.servers()[0]);
    for second in 1..=3600 {
        session.update(PlaybackMessage::Seek(start.plus_micros(second * 1_000_000)));
        session.update(ConsoleMessage::Input(format!("set key:{} {second}", second % 100)));
        session.update(ConsoleMessage::Submit);
        match second % 600 {
            300 => session.update(Message::Act(Action::KillProcess(first))),
            400 => session.update(Message::Act(Action::Start(first))),
            _ => {}
        }
    }
    session
}

pub(crate) fn refresh() -> String {
    const REFRESHES: u32 = 20;
    let mut session = an_hour();
    let entries = session.run.as_ref().map_or(0, |run| run.log().len());
    let tabs = [ConsoleTab::Cli, ConsoleTab::Log, ConsoleTab::Compose].map(|tab| {
        session.update(ConsoleMessage::ShowTab(tab));
        let took = best(5, || {
            for _ in 0..REFRESHES {
                black_box(view::of(black_box(&session)));
            }
        });
        took * 1e3 / f64::from(REFRESHES)
    });
    let [cli, log, compose] = tabs;
    format!(
        "{cli:.2} ms with redis-cli open, {log:.2} ms with the log, {compose:.2} ms with docker compose \
         ({entries} entries)"
    )
}

/// `CLUSTER NODES` output for `count` nodes: half are masters, each with one replica.
fn nodes(count: usize) -> String {
    let masters = count / 2;
    let share = |nth: usize| 16384 * nth / masters;
    let line = |nth: usize| {
        let role = if nth < masters {
            format!("master - 0 0 {} connected {}-{}", nth + 1, share(nth), share(nth + 1) - 1)
        } else {
            format!("slave {:040x} 0 0 0 connected", nth - masters + 1)
        };
        let (id, net, host) = (nth + 1, nth / 200, nth % 200 + 5);
        format!("{id:040x} 10.1.{net}.{host}:6379@16379 {role}\n")
    };
    (0..count).map(line).collect()
}

/// Measures parsing and opening a pasted cluster of `count` nodes, then its simulation speed and the cost of a refresh.
pub(crate) fn pasted(count: usize) -> String {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    let began = seconds();
    session.update(ProjectMessage::PasteDialog(PasteMessage::Text(nodes(count))));
    let read = seconds() - began;
    session.update(ProjectMessage::PasteDialog(PasteMessage::Open));
    while session.is_opening() {
        session.update(Message::Frame { elapsed: 16_000 });
    }
    let opened = seconds() - began;
    session.update(PlaybackMessage::SeekBy(5_000_000));
    let speed = 5.0 / (seconds() - began - opened);
    let memory = memory_mib().unwrap_or_default();
    let refresh = best(12, || {
        black_box(view::of(black_box(&session)));
    });
    format!(
        "read in {read:.2} s, {opened:.1} s until it is there, then {speed:.1} simulated seconds a second, {memory:.0} MiB, \
         a refresh of the page in {:.1} ms",
        refresh * 1e3
    )
}
