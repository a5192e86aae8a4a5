//! The user actions that make up a test journey, and how each is performed on the page.

use super::controls::{Control, Node, server};
use super::offers;
use crate::session::article::figures;
use crate::tab::Tab;
use crate::view;
use slotlab_common::model::action::ClockChange;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::application::{ApplicationMessage, ReplayMessage};
use slotlab_ui_protocol::messages::builder::{BuildMessage, LayoutField};
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::partition::{CutDirection, PartitionEffect, PartitionMessage};
use slotlab_ui_protocol::messages::speed::{PlaybackSpeed, REAL_TIME};
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, OperationMessage, PlaybackMessage, ProjectMessage, UndoMessage,
};
use slotlab_ui_protocol::page::{NarrationPace, Topic};
use slotlab_ui_protocol::view::bar::{BarMessage, ControlTab};
use slotlab_ui_protocol::view::card::CardKind;

const FRAME_MS: u64 = 100;
/// Next gives up after this many frames, because a healthy cluster has no next chapter.
const MAX_FRAMES: usize = 100;

/// Any step can be taken at any time; the session refuses those that make no sense.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Step {
    Lab(&'static str),
    Version(&'static str),
    /// Presses the button of the tour's current step.
    Tour,
    KeepWriting(bool),
    /// Chooses a client library, and closes its panel.
    Client(&'static str),
    /// Replays the last failure with this change, and shows the replay.
    Replay(&'static str),
    /// Types `set` for a new key with this hash tag.
    Set(&'static str),
    /// Types `rpush` with a new value for this list.
    Push(&'static str),
    /// Types a line into the console.
    Type(&'static str),
    /// Uses a control, and plays one frame.
    Use(Control),
    /// Opens a figure with these options.
    Figure(&'static str),
    Lesson(&'static str),
    OpenTab(ControlTab),
    /// Presses the button with this label, if it is enabled, and plays for a second.
    Press(&'static str),
    /// The same, with a second press after one frame.
    DoublePress(&'static str),
    /// Types this number of masters into the builder, and presses Create.
    Create(&'static str),
    Reload,
    /// Someone else opens the link of the Share dialog.
    Share,

    KillProcess(Node),
    KillContainer(Node),
    Crash(Node),
    Terminate(Node),
    Stop(Node),
    Restart(Node),
    Pause(Node),
    LosePower(Node),
    LoseDisk(Node),
    ClockJump(Node),
    /// `CLUSTER FAILOVER` with this option.
    Failover(Node, &'static str),
    Isolate(Node),
    Partition(Node),
    PartitionTwo(Node, Node),
    PartitionWithClient(Node),
    DropOutgoing(Node),
    DropIncoming(Node),
    Slow(Node),
    Lossy(Node),
    ClientBehind(bool),
    Start(Node),
    Resume(Node),
    Heal,

    /// Plays for this many milliseconds.
    Wait(u64),
    /// Plays until a slot changes its owner.
    UntilSlotsMove,
    /// The narration's Next button.
    Next,
    /// Next until the summary is shown, with a check after each.
    Summary,
    /// The timeline's button for the previous chapter.
    Back,
    /// Goes back this many milliseconds.
    Rewind(i64),
    Now,
    Undo,
    Redo,
    HashTopic,
    BuildTopic,
    FailoverTopic,
    /// Opens the topic and runs the first cases of its report.
    WhatIf,
}

impl Step {
    /// `serial` differs for each step of a journey, so that no write overwrites another.
    pub(super) fn take(self, tab: &mut Tab, serial: usize) {
        for msg in self.messages(tab, serial) {
            tab.send(msg);
            tab.browser.settle(&mut tab.session);
        }
        match self {
            Step::Replay(_) => tab.finish_replay(),
            Step::Tour => press_tour_button(tab),
            Step::Use(control) => {
                control.take(tab);
                play(tab, FRAME_MS);
            }
            Step::Figure(options) => tab.session = figures::open(options),
            Step::OpenTab(it) => tab.send(Message::Bar(BarMessage::Open(it))),
            Step::Press(label) => press(tab, label, 1),
            Step::DoublePress(label) => press(tab, label, 2),
            Step::UntilSlotsMove => play_until_slots_move(tab),
            Step::Wait(ms) => play(tab, ms),
            Step::Set(_) | Step::Push(_) => play(tab, FRAME_MS),
            Step::Next | Step::Summary => play_chapter(tab),
            Step::WhatIf => (0..2).for_each(|_| tab.send(Message::Frame { elapsed: 0 })),
            _ => {}
        }
    }

    pub(super) fn presses(self, label: &str) -> bool {
        matches!(self, Step::Press(it) | Step::DoublePress(it) if it == label)
    }

    /// Returns to the cluster. The builder stops time, and What if would run a case in every frame.
    pub(super) fn close_tools(tab: &mut Tab) {
        let view = tab.view();
        if view.builder.is_some() || view.what_if.is_some() {
            tab.send(Message::Topic(Topic::Failover));
        }
    }

    #[expect(clippy::too_many_lines, reason = "a table: one line for each step")]
    fn messages(self, tab: &Tab, serial: usize) -> Vec<Message> {
        let act =
            |action: fn(ContainerIx) -> Action, at| vec![Message::Act(action(server(tab, at)))];
        let way = |node, way| {
            partition(tab, &[node], Message::Partition(PartitionMessage::Direction(way)))
        };
        let harm = |node, harm| {
            partition(tab, &[node], Message::Partition(PartitionMessage::Effect(harm)))
        };
        let jump = |node| Action::Clock { node, change: ClockChange::Jump(20_000) };
        match self {
            Step::Lab(name) => vec![Message::Project(ProjectMessage::OpenLab(name.into()))],
            Step::Version(name) => {
                vec![Message::Project(ProjectMessage::SetServerVersion(name.into()))]
            }
            Step::Lesson(id) => vec![Message::Lessons(LessonsMessage::Enter(id.into()))],
            Step::Create(masters) => {
                [BuildMessage::Set(LayoutField::Masters, masters.into()), BuildMessage::Create]
                    .map(Message::Build)
                    .into()
            }
            Step::Tour | Step::Figure(_) | Step::OpenTab(_) | Step::Press(_) => Vec::new(),
            Step::DoublePress(_) | Step::Reload | Step::Share => Vec::new(),
            Step::KeepWriting(is_on) => {
                vec![Message::Operation(OperationMessage::Application(is_on))]
            }
            Step::Client(name) => {
                vec![
                    ApplicationMessage::Start(name.into()).into(),
                    ApplicationMessage::Show(false).into(),
                ]
            }
            Step::Replay(change) => {
                vec![
                    ReplayMessage::Change(change.into()).into(),
                    ReplayMessage::ShowOnStage(true).into(),
                ]
            }
            Step::Set(tag) => {
                vec![Message::Console(ConsoleMessage::RunLine(format!("set {{{tag}}}{serial} 99")))]
            }
            Step::Push(list) => {
                vec![Message::Console(ConsoleMessage::RunLine(format!("rpush {list} {serial}")))]
            }
            Step::Type(line) => vec![Message::Console(ConsoleMessage::RunLine(line.into()))],
            Step::KillProcess(node) => act(Action::KillProcess, node),
            Step::KillContainer(node) => act(Action::Kill, node),
            Step::Crash(node) => act(Action::Crash, node),
            Step::Terminate(node) => act(Action::Terminate, node),
            Step::Stop(node) => act(Action::Stop, node),
            Step::Restart(node) => act(Action::Restart, node),
            Step::Pause(node) => act(Action::Pause, node),
            Step::LosePower(node) => act(|ix| Action::LosePower(vec![ix]), node),
            Step::LoseDisk(node) => {
                vec![Message::Operation(OperationMessage::LoseDisk(server(tab, node)))]
            }
            Step::ClockJump(node) => act(jump, node),
            Step::Failover(node, option) => vec![failover(server(tab, node), option)],
            Step::Isolate(node) => {
                vec![Message::Operation(OperationMessage::Isolate(server(tab, node)))]
            }
            Step::Partition(node) => {
                partition(tab, &[node], Message::Operation(OperationMessage::ClientBehind(false)))
            }
            Step::PartitionTwo(a, b) => {
                partition(tab, &[a, b], Message::Operation(OperationMessage::ClientBehind(false)))
            }
            Step::PartitionWithClient(node) => {
                partition(tab, &[node], Message::Operation(OperationMessage::ClientBehind(true)))
            }
            Step::DropOutgoing(node) => way(node, CutDirection::Out),
            Step::DropIncoming(node) => way(node, CutDirection::In),
            Step::Slow(node) => harm(node, PartitionEffect::Delay),
            Step::Lossy(node) => harm(node, PartitionEffect::PacketLoss),
            Step::ClientBehind(is_behind) => {
                vec![Message::Operation(OperationMessage::ClientBehind(is_behind))]
            }
            Step::Start(node) => act(Action::Start, node),
            Step::Resume(node) => act(Action::Resume, node),
            Step::Heal => vec![Message::Partition(PartitionMessage::Heal)],
            Step::Wait(_) | Step::UntilSlotsMove | Step::Use(_) => Vec::new(),
            Step::Next | Step::Summary => {
                vec![
                    Message::Playback(PlaybackMessage::SetSpeed(PlaybackSpeed::Auto)),
                    Message::Playback(PlaybackMessage::Pace(NarrationPace::Step)),
                    Message::Playback(PlaybackMessage::Continue),
                ]
            }
            Step::Back => vec![Message::Playback(PlaybackMessage::Back)],
            Step::Rewind(ms) => vec![Message::Playback(PlaybackMessage::SeekBy(-1000 * ms))],
            Step::Now => vec![Message::Playback(PlaybackMessage::Now)],
            Step::Undo => vec![Message::Undo(UndoMessage::Undo)],
            Step::Redo => vec![Message::Undo(UndoMessage::Redo)],
            Step::HashTopic => vec![Message::Topic(Topic::Hash)],
            Step::BuildTopic => vec![Message::Topic(Topic::Build)],
            Step::FailoverTopic => vec![Message::Topic(Topic::Failover)],
            Step::WhatIf => {
                vec![Message::Topic(Topic::WhatIf), Message::WhatIf(WhatIfMessage::Run)]
            }
        }
    }
}

fn press(tab: &mut Tab, label: &str, times: usize) {
    let offered = offers::find(&tab.view(), label);
    // The page sends a second press before the view that answers the first has arrived.
    for message in std::iter::repeat_n(offered, times).flatten() {
        tab.send(message);
        tab.browser.settle(&mut tab.session);
        tab.send(Message::Frame { elapsed: FRAME_MS * 1000 / 2 });
    }
    slotlab_app::session::figure::skip_to_end(&mut tab.session);
    (0..10).for_each(|_| tab.send(Message::Frame { elapsed: FRAME_MS * 1000 }));
    tab.browser.settle(&mut tab.session);
}

fn press_tour_button(tab: &mut Tab) {
    let card = view::tour(&tab.session).filter(|it| it.kind == CardKind::TourStep);
    let main = card.and_then(|it| it.actions.into_iter().find(|it| it.style.is_main()));
    main.and_then(|it| it.button.message).into_iter().for_each(|it| tab.send(it));
}

fn failover(node: ContainerIx, option: &str) -> Message {
    let argv = format!("cluster failover {option}").split_whitespace().map(str::to_owned).collect();
    Message::Act(Action::Command { node, argv })
}

fn partition(tab: &Tab, nodes: &[Node], option: Message) -> Vec<Message> {
    let around =
        PartitionMessage::MarkEnclosed(nodes.iter().map(|node| server(tab, *node)).collect());
    let [draw, around, cut] =
        [PartitionMessage::Draw, around, PartitionMessage::Apply].map(Message::Partition);
    vec![draw, around, option, cut]
}

fn play(tab: &mut Tab, ms: u64) {
    tab.send(PlaybackMessage::SetSpeed(PlaybackSpeed::Fixed(REAL_TIME)));
    if !tab.session.playback.playing {
        tab.send(PlaybackMessage::TogglePlay);
    }
    (0..ms / FRAME_MS).for_each(|_| tab.send(Message::Frame { elapsed: FRAME_MS * 1000 }));
}

fn play_until_slots_move(tab: &mut Tab) {
    let before = tab.world().availability().spans;
    for _ in 0..MAX_FRAMES {
        play(tab, FRAME_MS);
        if tab.world().availability().spans != before {
            return;
        }
    }
}

fn play_chapter(tab: &mut Tab) {
    let before = tab.session.side_card();
    for _ in 0..MAX_FRAMES {
        tab.send(Message::Frame { elapsed: FRAME_MS * 1000 });
        if !tab.session.playback.playing || tab.session.side_card() != before {
            return;
        }
    }
}
