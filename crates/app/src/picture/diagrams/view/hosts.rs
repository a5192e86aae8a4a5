//! Draws the Hosts view of the open run, with its controls for powering hosts and moving nodes.

use super::canvas::NodeMark;
use super::grid::{Grid, GridHost, GridNode, Link};
use super::live::LiveCluster;
use crate::picture::stage::view::data::wording;
use crate::simulation::run::view::blocked_links::BlockedLinks;
use crate::simulation::run::view::slot_owners::OwnedSlots;
use crate::tools::what_if::view::Preview;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::messages::builder::HostMessage;
use slotlab_ui_protocol::messages::{Message, SelectionMessage};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::diagram::Diagram;
use slotlab_what_if::hosts::{Host, zone_name};

/// Draws the view. If `assumed` is given, those hosts are shown instead of the lab's own and cannot be edited.
pub(super) fn draw(
    cluster: &LiveCluster<'_>,
    is_editable: bool,
    assumed: Option<Vec<Host>>,
    preview: Option<Preview>,
) -> Diagram {
    let (has_lab_hosts, is_editable) = (assumed.is_none(), is_editable && assumed.is_none());
    let (lang, hosts) = (cluster.frame.lang, assumed.unwrap_or_else(|| cluster.run.hosts()));
    let mut grid = grid(cluster, &hosts, is_editable);
    preview.iter().for_each(|preview| mark_failed(cluster, &mut grid, preview));
    let args = [("nodes", cluster.len().into()), ("hosts", hosts.len().into())];
    let hint = if is_editable && 1 < hosts.len() && !grid.is_aggregated() {
        "hosts-hint-drag"
    } else {
        "hosts-hint"
    };
    let mut diagram = Diagram {
        title: text(lang, "build-size", &args),
        status: word(lang, hint),
        ..grid.draw(cluster.frame)
    };
    if let Some(census) = &cluster.keys {
        diagram.title += &format!(" · {}", wording::all_states(lang, census.total()));
        diagram.tables.extend(cluster.key_table());
    }
    if let Some(preview) = preview {
        (diagram.title, diagram.status) = (preview.title, preview.status);
    }
    if grid.is_aggregated() || cluster.frame.is_text {
        diagram.menus.push(node_menu(lang, &grid));
    }
    if let Some(node) = cluster.selected.filter(|_| has_lab_hosts) {
        let host = grid.nodes[node].host;
        let is_on = hosts[host].servers.iter().any(|ix| cluster.run.world().is_up(*ix));
        let id = if is_on { "hosts-power-off" } else { "hosts-power-on" };
        let label = text(lang, id, &[("host", hosts[host].name.as_str().into())]);
        diagram.buttons.push(Button::new(label, Message::Host(HostMessage::Power(host, !is_on))));
        diagram.status.clone_from(&grid.nodes[node].mark.aria_label);
        if is_editable {
            let mut menu = host_menu(lang, &grid, node);
            menu.1.push(choice(
                word(lang, "hosts-new"),
                HostMessage::Move(node, hosts.len()),
                false,
            ));
            diagram.menus.extend([menu, zone_menu(lang, &hosts, host)]);
        }
    }
    diagram
}

/// Marks the nodes of a previewed failure as stopped, paused or cut off.
fn mark_failed(cluster: &LiveCluster<'_>, grid: &mut Grid, preview: &Preview) {
    let failed: Vec<usize> = preview.nodes.iter().filter_map(|ix| cluster.index(*ix)).collect();
    let (state, note) = preview.mark;
    for (index, node) in grid.nodes.iter_mut().enumerate() {
        if failed.contains(&index) {
            (node.mark.state, node.mark.note) = (state, word(cluster.frame.lang, note));
            node.mark.aria_label += &format!(", {}", node.mark.note);
        }
        if let Some((master, link)) = &mut node.link
            && failed.contains(master) != failed.contains(&index)
        {
            *link = Link::Broken;
        }
    }
    for (index, host) in grid.hosts.iter_mut().enumerate() {
        host.is_down |= preview.marks_hosts
            && grid
                .nodes
                .iter()
                .enumerate()
                .all(|(node, it)| it.host != index || failed.contains(&node));
    }
}

fn choice(label: String, msg: HostMessage, on: bool) -> Button {
    Button { is_on: on, ..Button::new(label, Message::Host(msg)) }
}

/// Builds a menu for selecting a node, for views in which nodes cannot be clicked.
pub(crate) fn node_menu(lang: Lang, grid: &Grid) -> (String, Vec<Button>) {
    let entry = |mark: &NodeMark| {
        // A list is also browsed with the arrow keys, which must not open each node's card.
        let msg = if let Message::Selection(SelectionMessage::Pick(ix)) = mark.msg {
            Message::Selection(SelectionMessage::Select(ix))
        } else {
            mark.msg.clone()
        };
        Button { is_on: mark.is_selected, ..Button::new(mark.name.clone(), msg) }
    };
    (word(lang, "column-node"), grid.nodes.iter().map(|node| entry(&node.mark)).collect())
}

/// Builds the menu that moves a node to another host.
pub(crate) fn host_menu(lang: Lang, grid: &Grid, node: usize) -> (String, Vec<Button>) {
    let entry = |(index, host): (usize, &GridHost)| {
        choice(host.name.clone(), HostMessage::Move(node, index), index == grid.nodes[node].host)
    };
    (word(lang, "hosts-move"), grid.hosts.iter().enumerate().map(entry).collect())
}

fn zone_menu(lang: Lang, hosts: &[Host], host: usize) -> (String, Vec<Button>) {
    let mut zones: Vec<String> = hosts.iter().map(|host| host.zone.clone()).collect();
    let unused = (0..).map(zone_name).find(|name| !zones.contains(name));
    zones.extend(unused.into_iter().chain([String::new()]));
    zones.arrange(Ord::cmp);
    zones.dedup();
    let entry = |zone: String| {
        let label = if zone.is_empty() { word(lang, "hosts-no-zone") } else { zone.clone() };
        let is_current = zone == hosts[host].zone;
        choice(label, HostMessage::Zone(host, zone), is_current)
    };
    (word(lang, "hosts-zone"), zones.into_iter().map(entry).collect())
}

pub(super) fn grid(cluster: &LiveCluster<'_>, hosts: &[Host], is_editable: bool) -> Grid {
    let world = cluster.run.world();
    let mut shards = cluster.shards.clone();
    shards.arrange_by(|shard| (shard.is_none(), *shard));
    shards.dedup();
    let column = |host: &Host| {
        let mut addresses =
            host.servers.iter().filter_map(|ix| world.node(*ix)?.cluster().me().ip());
        let address = addresses.next().filter(|first| addresses.all(|other| other == *first));
        GridHost {
            name: host.name.clone(),
            address: address.map(|ip| ip.to_string()).unwrap_or_default(),
            zone: host.zone.clone(),
            is_down: host.servers.iter().all(|ix| !world.is_up(*ix)),
            is_highlighted: false,
        }
    };
    let blocked_links = BlockedLinks::of(cluster.run);
    let node = |index: usize| {
        let member = &cluster.members.0[index];
        let link = |master: usize| {
            let is_up = member.is_link_up
                && !blocked_links.stops_replication(cluster.members, index, master);
            (master, if is_up { Link::Replicating } else { Link::Broken })
        };
        let (mut mark, link) = (cluster.mark(index), cluster.members.master_of(member).map(link));
        if member.is_responsive() && matches!(link, Some((_, Link::Broken))) {
            mark.aria_label += &format!(", {}", word(cluster.frame.lang, "replica-alone-says"));
        }
        add_key_count(cluster, index, &mut mark);
        GridNode {
            mark,
            host: hosts.iter().position(|host| host.servers.contains(&member.ix)).unwrap_or(0),
            row: shards.iter().position(|shard| *shard == cluster.shards[index]).unwrap_or(0),
            detail: slots_of(cluster, index),
            link,
        }
    };
    Grid {
        hosts: hosts.iter().map(column).collect(),
        nodes: (0..cluster.len()).map(node).collect(),
        is_editable,
        has_role_rows: false,
    }
}

fn add_key_count(cluster: &LiveCluster<'_>, node: usize, mark: &mut NodeMark) {
    let keys = cluster.keys.as_ref().map(|census| census.node(cluster.members.0[node].ix));
    let Some(keys) = keys.and_then(|it| wording::node_keys(cluster.frame.lang, it)) else { return };
    mark.aria_label += &format!(", {keys}");
    if mark.note.is_empty() {
        mark.note = keys;
    } else if !cluster.frame.is_narrow() {
        mark.note += &format!(" · {keys}");
    }
}

/// The label for a master's slots: its range or its number of ranges, or a warning if some of its keys are not served.
fn slots_of(cluster: &LiveCluster<'_>, node: usize) -> String {
    let lang = cluster.frame.lang;
    let spans: Vec<&OwnedSlots> =
        cluster.spans.iter().filter(|it| it.owner == Some(node)).collect();
    let keys = spans.iter().filter_map(|span| cluster.keys_in(span)).sum();
    wording::problems(lang, keys).pop().unwrap_or_else(|| match spans[..] {
        [] if cluster.mark(node).role == "master" => word(lang, "hosts-no-slots"),
        [] => String::new(),
        [only] => format!("{}–{}", only.first, only.last),
        _ => text(lang, "hosts-ranges", &[("count", spans.len().into())]),
    })
}
