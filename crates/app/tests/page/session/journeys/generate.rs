//! Generates a random journey (a sequence of user steps) from a seed: a lab, then a few faults, each followed by other
//! steps and usually by its repair.

use super::controls::Control::*;
use super::offers;
use super::step::Step::{self, *};
use crate::tab::Tab;
use slotlab_common::model::Profile;
use slotlab_common::primitives::{Rng, Seed};
use slotlab_ui_protocol::view::bar::ControlTab;
use slotlab_ui_protocol::view::failures_panel::FaultKind;
use slotlab_ui_protocol::view::keys_panel::TrafficMode;

const LABS: [&str; 5] = ["tutorial-6", "tutorial-6", "three-hosts", "three-zones", "three-masters"];
/// One in each third of the slots.
const KEYS: [&str; 3] = ["b", "c", "a"];
/// Drawn as named dots, stacks, a spike and bars.
const PATTERNS: [&str; 5] = ["user:1..4", "user:1..60", "user:1..300", "{b}:1..30", "user:1..700"];

/// The scripts from which a figure's buttons are drawn.
const SCRIPTS: [&str; 20] = [
    "kill 7002",
    "start 7002",
    "freeze 7002",
    "crash 7001; wait 15 s",
    "cut-off 7001",
    "heal",
    "wait 3 s",
    "wait 10 s",
    "set order:pen paid",
    "set session 1 px 2000",
    "get order:pen",
    "delete-keys",
    "config-all cluster-require-full-coverage no",
    "send to 7002 cluster failover; wait 5 s",
    "add-master",
    "rebalance",
    "remove 7005",
    "move-slots 3300 to 7002 key-by-key",
    "move-next-key",
    "finish-move",
];
const LESSONS: [&str; 6] = [
    "shop-servers",
    "shop-slots",
    "shop-replicas",
    "shop-failover",
    "shop-writes",
    "challenge-half-moved",
];

/// A journey that presses the buttons on offer, in the playground, a figure or a lesson. It is played while it is
/// generated, because each press decides what is offered next.
pub(super) fn press_journey(seed: u64) -> Vec<Step> {
    let (rng, tab) = (&mut Rng::new(Seed(seed), 3), &mut Tab::new());
    let mut steps = Vec::new();
    for turn in 0..12 {
        let next = match (turn, seed % 6) {
            (0, 0) => vec![figure(rng)],
            (0, 1) => vec![Lesson(pick(rng, &LESSONS))],
            (0, 2) => vec![DoublePress(offered_label(rng, tab))],
            (0, _) => vec![Use(AddKeys("user:1..60")), Wait(500), Use(Pin("user:1"))],
            (_, 0) => vec![offered(rng, tab)],
            (_, 1) => {
                vec![pick(rng, &[Wait(3000), Undo, Reload, Now, Now, Now]), offered(rng, tab)]
            }
            _ => press_or_other(rng, tab),
        };
        for step in next {
            steps.push(step);
            step.take(tab, steps.len());
            Step::close_tools(tab);
        }
    }
    steps
}

fn figure(rng: &mut Rng) -> Step {
    let mut scripts: Vec<_> = (0..6).map(|_| pick(rng, &SCRIPTS)).collect();
    scripts.sort_unstable();
    scripts.dedup();
    let buttons: Vec<_> =
        scripts.iter().map(|it| format!("{}: {it}", it.replace([':', ';'], ""))).collect();
    Figure(format!("keys={{b}}:1..3 user:1..60&buttons={}", buttons.join(" | ")).leak())
}

/// The label of an enabled button, in any part of the page that has one.
fn offered_label(rng: &mut Rng, tab: &Tab) -> &'static str {
    let parts = offers::by_part(&tab.view());
    let Some(part) = parts.get(rng.below(parts.len().max(1) as u64) as usize) else { return "" };
    part[rng.below(part.len() as u64) as usize].label.clone().leak()
}

fn offered(rng: &mut Rng, tab: &Tab) -> Step {
    let label = offered_label(rng, tab);
    if rng.below(3) == 0 { DoublePress(label) } else { Press(label) }
}

fn press_or_other(rng: &mut Rng, tab: &Tab) -> Vec<Step> {
    match rng.below(24) {
        _ if tab.view().node_menu.is_some() => vec![offered(rng, tab)],
        0..=10 => vec![offered(rng, tab)],
        11..=13 => {
            vec![OpenTab(pick(rng, &[ControlTab::Nodes, ControlTab::Keys, ControlTab::Failures]))]
        }
        14 => change_nodes(rng),
        15 | 16 => vec![panel_fault(rng).0],
        17 => vec![Use(Inject(FaultKind::CutOff, pick(rng, &[1, 2])))],
        18 => vec![write(rng)],
        19 | 20 => vec![Wait(100 * rng.below(100))],
        21 => vec![pick(rng, &[Undo, Redo, Rewind(2000), Create("2"), Create("4")])],
        _ => vec![pick(rng, &[Reload, Share])],
    }
}

pub(super) fn journey(seed: u64) -> Vec<Step> {
    let rng = &mut Rng::new(Seed(seed), 0);
    let mut steps = vec![Lab(pick(rng, &LABS))];
    if rng.below(3) == 0 {
        steps.push(version(rng));
    }
    steps.extend([KeepWriting(rng.below(4) != 0), write(rng), Wait(100 * rng.below(30))]);
    for _ in 0..3 {
        let (fault, repair) = fault(rng);
        steps.extend([fault, write(rng), other(rng)]);
        steps.push(pick(rng, &[Summary, Summary, Wait(10_000), Next]));
        steps.extend([other(rng), other(rng)]);
        if rng.below(4) != 0 {
            steps.extend([repair, Wait(100 * rng.below(100)), other(rng)]);
        }
    }
    steps
}

/// A journey that fills a cluster, and then changes its keys and nodes between faults.
pub(super) fn data_journey(seed: u64) -> Vec<Step> {
    let rng = &mut Rng::new(Seed(seed), 1);
    let mut steps = vec![Lab(pick(rng, &LABS))];
    if rng.below(3) == 0 {
        steps.push(version(rng));
    }
    steps.extend([Use(AddKeys("{b}:1..3")), Wait(500), Use(AddKeys(pick(rng, &PATTERNS)))]);
    for _ in 0..2 {
        steps.extend([change_keys(rng), Wait(100 * rng.below(30))]);
        steps.extend(change_nodes(rng));
        let (fault, repair) = if rng.below(2) == 0 { fault(rng) } else { panel_fault(rng) };
        steps.extend([fault, change_keys(rng), Wait(100 * rng.below(120)), other(rng)]);
        steps.extend([change_keys(rng), repair, Wait(100 * rng.below(100)), other(rng)]);
        steps.push(Use(pick(rng, &[FinishMove, StopMoving])));
    }
    steps
}

/// A journey that removes running and failed nodes, and injects a fault while slots move.
pub(super) fn removal_journey(seed: u64) -> Vec<Step> {
    let rng = &mut Rng::new(Seed(seed), 2);
    let mut steps =
        vec![Lab(pick(rng, &LABS[..4])), version(rng), Use(AddKeys("user:1..60")), Wait(7000)];
    let node = 1 + rng.below(6) as usize;
    steps.push(pick(rng, &[KillProcess(node), Pause(node), Isolate(node), LoseDisk(node), Now]));
    steps.extend([
        Wait(12_000),
        Use(Drain(node)),
        Wait(3000),
        other(rng),
        Use(AddReplica),
        Wait(4000),
    ]);
    steps.extend(pick(rng, &[[Use(AddMaster), Use(Rebalance)], [Use(Drain(2)), Use(Drain(4))]]));
    let (fault, repair) = panel_fault(rng);
    steps.extend([UntilSlotsMove, fault, Wait(12_000), other(rng), repair, Wait(5000)]);
    steps.extend([Use(StopMoving), Use(Drain(5)), Wait(1000), Rewind(rng.below(30_000) as i64)]);
    steps
}

fn change_keys(rng: &mut Rng) -> Step {
    let modes = [TrafficMode::Off, TrafficMode::Even, TrafficMode::Hot];
    match rng.below(12) {
        0 => Use(AddKeys(pick(rng, &PATTERNS))),
        1 | 2 => Use(Delete(pick(rng, &["user:1", "user:3", "{b}:1"]))),
        3 | 4 => Use(Expire(150 + 100 * rng.below(80))),
        5 | 6 => Use(Traffic(pick(rng, &modes), rng.below(2) == 0)),
        7 | 8 => Use(Pin(pick(rng, &["user:1", "user:2", "user:3", "{b}:1"]))),
        9 | 10 => Use(WritePinned),
        _ => write(rng),
    }
}

fn change_nodes(rng: &mut Rng) -> Vec<Step> {
    let wait = Wait(100 * rng.below(20));
    match rng.below(7) {
        0 | 1 => vec![Use(AddMaster), Wait(5000), Use(Rebalance), wait],
        2 => vec![Use(AddReplica), wait],
        3 => vec![Use(Drain(pick(rng, &[2, 3, 5]))), wait],
        4 => vec![Use(MoveReplica(pick(rng, &[4, 5, 6]), pick(rng, &[1, 2, 3]))), wait],
        _ => vec![Use(OpenSlot(pick(rng, &[2, 3]))), Wait(500), Use(MoveNextKey), wait],
    }
}

fn panel_fault(rng: &mut Rng) -> (Step, Step) {
    use slotlab_ui_protocol::view::failures_panel::FaultKind::{
        CutOff, Freeze, Kill, LoseHost, WipeDisk,
    };
    let node = pick(rng, &[1, 1, 2, 3, 4]);
    match rng.below(6) {
        0 => (Use(Inject(Freeze, node)), Resume(node)),
        1 => (Use(Inject(CutOff, node)), Heal),
        _ => (Use(Inject(pick(rng, &[Kill, LoseHost, WipeDisk]), node)), Start(node)),
    }
}

fn pick<T: Copy>(rng: &mut Rng, choices: &[T]) -> T {
    choices[rng.below(choices.len() as u64) as usize]
}

fn version(rng: &mut Rng) -> Step {
    Version(pick(rng, Profile::ALL).name())
}

fn write(rng: &mut Rng) -> Step {
    let key = pick(rng, &KEYS);
    pick(rng, &[Set(key), Push(key)])
}

/// A fault and its repair.
fn fault(rng: &mut Rng) -> (Step, Step) {
    let node = pick(rng, &[1, 1, 1, 2, 3, 3, 4, 5, 6]);
    match rng.below(12) {
        0 => (KillProcess(node), Start(node)),
        1..=3 => {
            let faults = [KillContainer, Crash, Terminate, Stop, Restart, LosePower, LoseDisk];
            (pick(rng, &faults)(node), Start(node))
        }
        4 => (pick(rng, &[Pause, Pause, ClockJump])(node), Resume(node)),
        5 => (Failover(node + 3, pick(rng, &["", "force", "takeover"])), Now),
        6 => (pick(rng, &[DropOutgoing, DropIncoming, Slow, Lossy])(node), Heal),
        7 | 8 => (pick(rng, &[Partition(node), Isolate(node), PartitionTwo(node, node + 1)]), Heal),
        _ => (PartitionWithClient(node), Heal),
    }
}

fn other(rng: &mut Rng) -> Step {
    match rng.below(24) {
        0..=2 => write(rng),
        3..=6 => Wait(100 * rng.below(60)),
        7..=9 => Next,
        10 | 11 => Rewind(rng.below(8000) as i64),
        12..=15 => pick(rng, &[Back, Now, Undo, Undo, Redo]),
        16..=18 => WhatIf,
        19 => pick(rng, &[HashTopic, BuildTopic, FailoverTopic]),
        20 => ClientBehind(rng.below(2) == 0),
        21 => KeepWriting(rng.below(2) == 0),
        22 => fault(rng).0,
        _ if rng.below(2) == 0 => version(rng),
        _ => Lab(pick(rng, &LABS)),
    }
}
