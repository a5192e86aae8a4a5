//! What an incident shows in place of the picture: the application's error rate, and buttons for the usual commands.
//!
//! Invariant: apart from the application's writes and the task's rules, nothing here depends on the state of the cluster.

use super::steps;
use crate::simulation::run::Run;
use crate::{Session, links};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::{Place, World};
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PageMessage, ShareMessage};
use slotlab_ui_protocol::page::{ConsoleTab, Panel};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::incident::IncidentView;
use slotlab_what_if::checks::application::calls_until;

/// The number of writes that the error rate covers, and the number that are drawn.
const RATE_WRITES: usize = 12;
const DRAWN_WRITES: usize = 36;
const WAIT_SECONDS: u64 = 10;

pub(crate) fn draw(session: &Session) -> Option<IncidentView> {
    Some(of_run(session, session.run.as_ref().filter(|_| session.lessons.hides_cause())?))
}

/// The percentage of the latest writes that failed, leaving out those before the first failure. `None` without writes.
pub(super) fn error_percent(world: &World, now: Time) -> Option<usize> {
    let onset = calls_until(world, now).find(|it| it.has_failed).map(|it| it.started_at);
    let latest =
        calls_until(world, now).rev().take(RATE_WRITES).filter(|it| onset <= Some(it.started_at));
    let (failed, count) =
        latest.fold((0, 0), |sum, it| (sum.0 + usize::from(it.has_failed), sum.1 + 1));
    (100 * failed + count / 2).checked_div(count)
}

/// `03:12:05`, in UTC as in the servers' logs.
pub(super) fn time_of_day(at: Time) -> String {
    let seconds = at.unix_s();
    format!("{:02}:{:02}:{:02}", seconds / 3600 % 24, seconds / 60 % 60, seconds % 60)
}

#[inline(never)]
fn of_run(session: &Session, run: &Run) -> IncidentView {
    let (lang, world) = (session.page.lang, run.world());
    let percent = error_percent(world, world.now());
    let latest = calls_until(world, world.now()).rev().take(DRAWN_WRITES);
    let mut failures: Vec<_> = latest.map(|it| it.has_failed).collect();
    failures.reverse();
    let wait = LessonsMessage::RunLine(LessonLine::Wait(WAIT_SECONDS * 1_000_000));
    IncidentView {
        error_rate: match percent {
            Some(percent) => text(lang, "incident-error-rate", &[("percent", percent.into())]),
            None => word(lang, "incident-no-writes"),
        },
        is_failing: percent != Some(0),
        failures,
        clock: time_of_day(world.now()),
        wait: Button::new(
            text(lang, "incident-wait", &[("seconds", WAIT_SECONDS.into())]),
            Message::Lessons(wait),
        ),
        link: link_button(session),
        tabs: tabs(lang, session.page.open.console, task_label(session, percent == Some(0))),
        node_label: word(lang, "incident-node"),
        commands: run.servers().iter().map(|ix| commands(run, *ix)).collect(),
    }
}

/// Copies the link to the open incident, if it has one.
pub(super) fn link_button(session: &Session) -> Option<Button> {
    let link = links::prefix(&session.page) + &steps::address(session)?;
    Some(Button::new(word(session.page.lang, "incident-copy-link"), ShareMessage::Copy(link)))
}

/// The label of the task's tab, which is all that a narrow window shows of the task beside the console.
fn task_label(session: &Session, has_recovered: bool) -> &'static str {
    let state = session.lesson_state();
    if session.page.open.console && state.checks().is_some_and(|(_, rules)| rules.contains(&false))
    {
        "incident-task-broken"
    } else if !has_recovered {
        "incident-task-tab"
    } else if state.questions().first().is_none_or(|it| it.is_right) {
        "incident-task-left"
    } else {
        "incident-task-cause"
    }
}

fn tabs(lang: Lang, shows_console: bool, task: &'static str) -> [Button; 2] {
    let tab = |id, is_on, message: Message| {
        let message = if is_on { PageMessage::Dismiss.into() } else { message };
        Button { is_on, ..Button::new(word(lang, id), message) }
    };
    [
        tab(task, !shows_console, PageMessage::TogglePanel(Panel::Console).into()),
        tab("console", shows_console, ConsoleMessage::ShowTab(ConsoleTab::Cli).into()),
    ]
}

/// A node's address and its buttons. Those that only read run their command, and the others type it.
fn commands(run: &Run, ix: ContainerIx) -> (String, Vec<Button>) {
    let (address, name) = (run.world().entry_address(Place::Host, ix), run.container_name(ix));
    let cli = format!("redis-cli -h {} -p {}", address.ip(), address.port());
    let reads = [
        ("docker ps", "docker ps -a --format '{{.Names}} {{.Status}}'".into()),
        ("cluster nodes", format!("{cli} cluster nodes")),
        ("cluster info", format!("{cli} cluster info")),
        ("--cluster check", format!("redis-cli --cluster check {address}")),
        ("docker logs", format!("docker logs --tail 15 {name}")),
        ("ping", format!("{cli} ping")),
        ("info memory", format!("{cli} info memory | grep -E '^(used_memory|maxmemory)_human'")),
        ("--bigkeys", format!("{cli} --bigkeys")),
        ("--hotkeys", format!("{cli} --hotkeys")),
    ];
    let changes = [
        ("redis-cli…", format!("{cli} ")),
        ("docker start…", format!("docker start {name}")),
        ("docker compose start…", "docker compose start ".into()),
        ("docker unpause…", format!("docker unpause {name}")),
        ("cluster failover…", format!("{cli} cluster failover ")),
        ("--cluster fix…", format!("redis-cli --cluster fix {address}")),
        ("config set…", format!("{cli} config set ")),
        ("iptables -F…", "iptables -F".into()),
    ];
    let reads = reads.map(|(label, line)| Button::new(label.into(), ConsoleMessage::RunLine(line)));
    let changes =
        changes.map(|(label, line)| Button::new(label.into(), ConsoleMessage::Input(line)));
    (address.to_string(), reads.into_iter().chain(changes).collect())
}
