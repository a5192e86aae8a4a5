//! Builds the Node panel: one server's actual state, its view of the cluster, its keys and its log.

use super::keys;
use super::node_menu::describe_node;
use crate::Session;
use crate::simulation::narration::view::log_sentence;
use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use crate::simulation::run::view::server_state::{Member, Members, ProcessState};
use slotlab_common::i18n::{Arg, Lang, seconds, text, word};
use slotlab_common::model::message::Flags;
use slotlab_common::primitives::SlotSet;
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::page::InspectorTab;
use slotlab_ui_protocol::view::disc::Disc;
use slotlab_ui_protocol::view::inspector::{BeliefRow, Inspector, ServerChoice, TabView};
use slotlab_ui_protocol::view::rich;
use slotlab_ui_protocol::view::rich::Rich;

/// Lists the servers to choose from. Empty unless the panel is open and no server is selected.
pub fn entries(session: &Session, members: &Members, discs: &[Disc]) -> Vec<ServerChoice> {
    if !session.page.open.node || session.controls.selected.is_some() {
        return Vec::new();
    }
    let entry = |member: &Member| ServerChoice {
        node: member.ix,
        name: member.name.clone(),
        description: describe_node(session.page.lang, members, member, false),
        disc: discs.iter().find(|disc| disc.ix == member.ix).cloned(),
    };
    members.0.iter().map(entry).collect()
}

/// The inspector of a session, without the actions that the node's menu has; None if nothing is selected.
pub(crate) fn draw(session: &Session, members: &Members, discs: &[Disc]) -> Option<Inspector> {
    let run = session.run.as_ref()?;
    let member = members.get(session.controls.selected?)?;
    let lang = session.page.lang;
    let disc = discs.iter().find(|disc| disc.ix == member.ix).cloned();
    Some(Inspector {
        name: member.name.clone(),
        title: title(run, member),
        subtitle: subtitle(lang, members, member),
        disc,
        perspective_note: viewpoint_caption(lang, run, member),
        values: values(lang, run, members, member),
        tab: session.page.inspector,
        key_count: key_count(run, member),
        body: body(session, run, members, member),
    })
}

fn title(run: &Run, member: &Member) -> String {
    let node = run.world().node(member.ix);
    match node.and_then(|node| node.cluster().me().ip()) {
        Some(ip) => format!("{ip}:{}", member.port),
        None => member.name.clone(),
    }
}

fn subtitle(lang: Lang, members: &Members, member: &Member) -> String {
    let master_name = members.master_of(member).map(|index| members.0[index].name.clone());
    let args = [
        ("container", Arg::from(member.container.as_str())),
        ("of", master_name.clone().unwrap_or_default().into()),
    ];
    text(lang, if master_name.is_some() { "inspector-replica" } else { "inspector-master" }, &args)
}

/// The caption that says whose view is shown. It points out when the server is cut off, since its view may be stale.
fn viewpoint_caption(lang: Lang, run: &Run, member: &Member) -> String {
    let id = match run.world().availability().cut_off.contains(&member.ix) {
        _ if !member.is_responsive() => return String::new(),
        true => "inspector-sees-alone",
        false => "inspector-sees",
    };
    text(lang, id, &[("who", member.name.as_str().into())])
}

fn values(lang: Lang, run: &Run, members: &Members, member: &Member) -> Vec<(Rich, String)> {
    let dash = || "–".to_owned();
    let name = |id: &str| rich::text(lang, id, &[]);
    let node = run.world().node(member.ix);
    let role = match (member.candidate, members.current_entry(member)) {
        (Some(_), _) => word(lang, "candidate"),
        (None, Some(entry)) if entry.flags.has(Flags::REPLICA) => word(lang, "role-replica"),
        (None, Some(_)) => word(lang, "role-master"),
        (None, None) => dash(),
    };
    let state = match member.state {
        // A server that is not running has no cluster state.
        ProcessState::Off | ProcessState::Loading => dash(),
        ProcessState::Paused => word(lang, "tag-paused"),
        ProcessState::Up => match member.cluster_ok {
            Some(true) => "ok".into(),
            Some(false) => "fail".into(),
            None => dash(),
        },
    };
    let number = |value: Option<u64>| value.map_or_else(dash, |n| n.to_string());
    vec![
        (name("value-role"), role),
        (name("value-state"), state),
        (name("value-link"), replication_status(lang, run, member).unwrap_or_else(dash)),
        (name("value-current-epoch"), number(node.map(|n| n.cluster().current_epoch().0))),
        (
            name("value-config-epoch"),
            number(members.current_entry(member).map(|l| l.config_epoch.0)),
        ),
        (name("value-offset"), number(node.map(|n| n.replication().offset()))),
    ]
}

/// A replica's link to its master, or how many replicas a master has.
fn replication_status(lang: Lang, run: &Run, member: &Member) -> Option<String> {
    let replication = run.world().node(member.ix)?.replication();
    Some(match replication.master() {
        Some(_) if replication.link_is_up() => word(lang, "link-up"),
        Some(_) => word(lang, "link-down"),
        None => {
            text(lang, "link-replicas", &[("count", u64::from(replication.good_replicas()).into())])
        }
    })
}

fn key_count(run: &Run, member: &Member) -> String {
    run.world().node(member.ix).map(|node| node.keyspace().len().to_string()).unwrap_or_default()
}

/// The maximum number of log lines in the panel. The rest is available through a command.
const MAX_LINES: usize = 200;

fn body(session: &Session, run: &Run, members: &Members, member: &Member) -> TabView {
    let lang = session.page.lang;
    match session.page.inspector {
        InspectorTab::Nodes if member.own_entry.is_none() => {
            TabView::Empty(text(lang, "nodes-none", &[("who", member.name.as_str().into())]))
        }
        InspectorTab::Nodes => {
            TabView::Nodes { rows: rows(members, member), text: cluster_nodes_reply(run, member) }
        }
        InspectorTab::Keys => match keys::draw(session, run, members, member) {
            Some(keys) => TabView::Keys(Box::new(keys)),
            None => {
                TabView::Empty(text(lang, "nodes-none", &[("who", member.name.as_str().into())]))
            }
        },
        InspectorTab::Log => log(lang, run, member),
    }
}

fn log(lang: Lang, run: &Run, member: &Member) -> TabView {
    let log = run.log();
    let node_indexes = until(run.index().of(member.ix), log.len()).iter().rev();
    let mut lines: Vec<(String, String)> = node_indexes
        .map(|&log_index| &log[log_index])
        .filter_map(|e| Some((seconds(run.zero(), e.at), log_sentence::of(lang, run, e)?)))
        .take(MAX_LINES)
        .collect();
    lines.reverse();
    let logged = until(run.index().logged(member.ix), log.len());
    let last = &logged[logged.len().saturating_sub(MAX_LINES / 2)..];
    let format_line = |&log_index: &usize| {
        log[log_index].logged().map(|line| line.format(log[log_index].at) + "\n")
    };
    if lines.is_empty() {
        TabView::Empty(word(lang, "log-none"))
    } else {
        TabView::Log { lines, text: last.iter().filter_map(format_line).collect() }
    }
}

/// The server's reply to `CLUSTER NODES`.
fn cluster_nodes_reply(run: &Run, member: &Member) -> String {
    run.world()
        .node(member.ix)
        .map(|node| node.cluster().topology().to_string())
        .unwrap_or_default()
}

/// The number of slot ranges listed per node before the list is abbreviated. A few migrations create many ranges.
const MAX_RANGES: usize = 4;

fn rows(members: &Members, member: &Member) -> Vec<BeliefRow> {
    let mut rows: Vec<BeliefRow> = member
        .entries()
        .iter()
        .map(|entry| BeliefRow {
            name: members.name(entry.id),
            flags: entry.flags.to_string().split(',').map(str::to_owned).collect(),
            master: entry.master.map_or_else(|| "–".into(), |master| members.name(master)),
            epoch: entry.config_epoch.to_string(),
            slots: ranges(&entry.slots),
            class: match entry.flags {
                flags if flags.has(Flags::MYSELF) => "me",
                flags if flags.has(Flags::FAIL) => "fail",
                flags if flags.has(Flags::PFAIL) => "pfail",
                _ => "",
            },
        })
        .collect();
    rows.arrange(|a, b| a.name.cmp(&b.name));
    rows
}

fn ranges(slots: &SlotSet) -> Vec<String> {
    let all = slots.ranges();
    let shown_count = if all.len() <= MAX_RANGES + 1 { all.len() } else { MAX_RANGES };
    let mut ranges: Vec<String> = all[..shown_count]
        .iter()
        .map(
            |(first, last)| {
                if first == last { first.to_string() } else { format!("{first}-{last}") }
            },
        )
        .collect();
    if shown_count < all.len() {
        ranges.push(format!("+{}", all.len() - shown_count));
    }
    if ranges.is_empty() { vec!["–".into()] } else { ranges }
}
