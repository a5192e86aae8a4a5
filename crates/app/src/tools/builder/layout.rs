//! Describes a cluster to build: the numbers of masters, replicas, hosts and zones, and the host of each node. Also
//! validates the layout and converts it to and from address options.

use slotlab_common::model::Profile;
use slotlab_ui_protocol::messages::builder::LayoutField;
use slotlab_what_if::design::Role;
use slotlab_what_if::hosts::zone_name;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

pub(crate) const MAX_NODES: usize = 100;
pub(super) const MIN_MASTERS: usize = 3;
const MAX_HOSTS: usize = 20;
const FIRST_PORT: usize = 7001;

/// The fields with their names in the page's address, in the order in which they limit each other.
pub(crate) const FIELDS: [(LayoutField, &str); 5] = [
    (LayoutField::Masters, "masters"),
    (LayoutField::Replicas, "replicas"),
    (LayoutField::Hosts, "hosts"),
    (LayoutField::Zones, "zones"),
    (LayoutField::Timeout, "timeout"),
];

/// A cluster to build. Node `n` listens on port 7001 + `n` and runs on host `n % hosts`, unless it was moved.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ClusterLayout {
    pub(crate) masters: usize,
    /// The number of replicas per master.
    pub(crate) replicas: usize,
    pub(crate) hosts: usize,
    pub(crate) zones: usize,
    pub(crate) timeout_ms: usize,
    pub(crate) server: Profile,
    /// The host of each node that was moved.
    moved: BTreeMap<usize, usize>,
    /// The role of each node that was added or given another master; None for one that was removed.
    pub(crate) roles: BTreeMap<usize, Option<Role>>,
}

/// Why a value for the layout was rejected.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum LayoutError {
    TooFewMasters,
    /// The layout would have this many nodes, which is over the limit.
    TooManyNodes(usize),
    /// The field's value is not an integer in this range.
    OutOfRange(LayoutField, RangeInclusive<usize>),
    /// An entry of `moved` in the address names no node or host.
    UnknownMove(String),
    /// An entry of `roles` in the address names no node or master.
    UnknownRole(String),
    /// `server` in the address names no version.
    UnknownServer(String),
}

impl Default for ClusterLayout {
    fn default() -> ClusterLayout {
        ClusterLayout {
            masters: 3,
            replicas: 1,
            hosts: 3,
            zones: 1,
            timeout_ms: 5000,
            server: Profile::default(),
            moved: BTreeMap::new(),
            roles: BTreeMap::new(),
        }
    }
}

pub(crate) fn port(node: usize) -> u16 {
    (FIRST_PORT + node) as u16
}

/// An entry of `roles`: a port, a colon, and `master`, `none` or the port of its master.
fn read_role(entry: &str) -> Option<(usize, Option<Role>)> {
    let (node, role) = entry.trim().split_once(':')?;
    let node = node.parse::<usize>().ok()?.checked_sub(FIRST_PORT).filter(|it| *it < MAX_NODES)?;
    let role = match role {
        "none" => None,
        "master" => Some(Role::Master),
        master => Some(Role::Replica(Some(master.parse().ok()?))),
    };
    Some((node, role))
}

fn write_role((node, role): (&usize, &Option<Role>)) -> String {
    match role {
        Some(Role::Master) => format!("{}:master", port(*node)),
        Some(Role::Replica(Some(master))) => format!("{}:{master}", port(*node)),
        Some(Role::Replica(None)) | None => format!("{}:none", port(*node)),
    }
}

impl ClusterLayout {
    /// The number of nodes before any edit.
    pub(super) fn planned_nodes(&self) -> usize {
        self.masters * (1 + self.replicas)
    }
    pub(super) fn has_node(&self, node: usize) -> bool {
        self.roles.get(&node).map_or(node < self.planned_nodes(), Option::is_some)
    }
    pub(crate) fn nodes(&self) -> usize {
        (0..MAX_NODES).filter(|node| self.has_node(*node)).count()
    }
    /// The host of a node before any move, which determined its role.
    pub(crate) fn first_host(&self, node: usize) -> usize {
        node % self.hosts
    }
    pub(crate) fn host_of(&self, node: usize) -> usize {
        self.moved.get(&node).copied().unwrap_or(self.first_host(node))
    }
    /// The name of a host's zone; empty if there is only one zone.
    pub(crate) fn zone_of(&self, host: usize) -> String {
        if 1 < self.zones { zone_name(host % self.zones) } else { String::new() }
    }
    pub(crate) fn is_edited(&self) -> bool {
        !self.moved.is_empty() || !self.roles.is_empty()
    }
    pub(super) fn unedited(&self) -> ClusterLayout {
        ClusterLayout { moved: BTreeMap::new(), roles: BTreeMap::new(), ..*self }
    }
    /// Moves a node to a host. Returns false if there is no such node or host.
    pub(super) fn move_node(&mut self, node: usize, host: usize) -> bool {
        let exists = self.has_node(node) && host < self.hosts;
        if exists && host == self.first_host(node) {
            self.moved.remove(&node);
        } else if exists {
            self.moved.insert(node, host);
        }
        exists
    }

    pub(crate) fn get(&self, field: LayoutField) -> usize {
        match field {
            LayoutField::Masters => self.masters,
            LayoutField::Replicas => self.replicas,
            LayoutField::Hosts => self.hosts,
            LayoutField::Zones => self.zones,
            _ => self.timeout_ms,
        }
    }

    fn range(&self, field: LayoutField) -> RangeInclusive<usize> {
        match field {
            LayoutField::Masters => MIN_MASTERS..=MAX_NODES,
            LayoutField::Replicas => 0..=MAX_NODES / MIN_MASTERS - 1,
            LayoutField::Hosts => 1..=MAX_HOSTS.min(self.planned_nodes()),
            LayoutField::Zones => 1..=self.hosts,
            _ => 100..=600_000,
        }
    }

    /// A copy with one field changed. Hosts and zones shrink to fit, and changing the number of nodes or hosts discards
    /// the edits.
    pub(super) fn with(
        &self,
        field: LayoutField,
        text: &str,
    ) -> Result<ClusterLayout, LayoutError> {
        let range = self.range(field);
        let value = match text.trim().parse::<usize>() {
            Ok(value) if range.contains(&value) => value,
            Ok(..MIN_MASTERS) if field == LayoutField::Masters => {
                return Err(LayoutError::TooFewMasters);
            }
            _ => return Err(LayoutError::OutOfRange(field, range)),
        };
        let mut next = self.clone();
        *match field {
            LayoutField::Masters => &mut next.masters,
            LayoutField::Replicas => &mut next.replicas,
            LayoutField::Hosts => &mut next.hosts,
            LayoutField::Zones => &mut next.zones,
            _ => &mut next.timeout_ms,
        } = value;
        if MAX_NODES < next.planned_nodes() {
            return Err(LayoutError::TooManyNodes(next.planned_nodes()));
        }
        next.hosts = next.hosts.min(next.planned_nodes());
        next.zones = next.zones.min(next.hosts);
        if !next.assigns_like(self) {
            next = next.unedited();
        }
        Ok(next)
    }

    /// Whether `--cluster create` assigns the same roles and slots in both layouts.
    pub(super) fn assigns_like(&self, other: &ClusterLayout) -> bool {
        (self.masters, self.replicas, self.hosts) == (other.masters, other.replicas, other.hosts)
    }

    /// The layout as address options. `moved` lists `port:host`, with hosts numbered from 1.
    pub(crate) fn to_pairs(&self) -> Vec<(&'static str, String)> {
        let is_written = |(field, _): &(LayoutField, &str)| {
            let is_optional = matches!(field, LayoutField::Zones | LayoutField::Timeout);
            !is_optional || self.get(*field) != ClusterLayout::default().get(*field)
        };
        let written = FIELDS.into_iter().filter(is_written);
        let mut pairs: Vec<_> =
            written.map(|(field, name)| (name, self.get(field).to_string())).collect();
        pairs.extend(
            (self.server != Profile::default()).then(|| ("server", self.server.name().to_owned())),
        );
        let moves = self.moved.iter().map(|(node, host)| format!("{}:{}", port(*node), host + 1));
        let edits: [(_, Vec<_>); 2] =
            [("moved", moves.collect()), ("roles", self.roles.iter().map(write_role).collect())];
        pairs.extend(
            edits.iter().filter(|it| !it.1.is_empty()).map(|(name, list)| (*name, list.join(","))),
        );
        pairs
    }

    /// Reads what [`ClusterLayout::to_pairs`] writes. An invalid value keeps its default, and the first is reported.
    pub(super) fn from_pairs(pairs: &[(String, String)]) -> (ClusterLayout, Option<LayoutError>) {
        let value =
            |name: &str| pairs.iter().find(|(key, _)| key == name).map(|(_, it)| it.as_str());
        // Start without replicas, so that up to 100 masters are accepted before `replicas` is read.
        let mut layout = ClusterLayout { replicas: 0, ..ClusterLayout::default() };
        let mut error = None;
        for (field, name) in FIELDS {
            let default = ClusterLayout::default().get(field).to_string();
            match layout.with(field, value(name).unwrap_or(&default)) {
                Ok(next) => layout = next,
                Err(why) => error = error.or(Some(why)),
            }
        }
        match value("server").map(|name| name.parse().map_err(|_| name)) {
            Some(Ok(server)) => layout.server = server,
            Some(Err(name)) => error = error.or(Some(LayoutError::UnknownServer(name.into()))),
            None => {}
        }
        for entry in value("roles").into_iter().flat_map(|list| list.split(',')) {
            match read_role(entry) {
                Some((node, role)) => _ = layout.roles.insert(node, role),
                None => {
                    error =
                        error.or(Some(LayoutError::UnknownRole(entry.chars().take(40).collect())))
                }
            }
        }
        for entry in value("moved").into_iter().flat_map(|list| list.split(',')) {
            let index =
                |text: &str, first: usize| text.trim().parse::<usize>().ok()?.checked_sub(first);
            let parts = entry.split_once(':');
            let found = parts.and_then(|(node, host)| index(node, FIRST_PORT).zip(index(host, 1)));
            if !found.is_some_and(|(node, host)| layout.move_node(node, host)) {
                error = error.or(Some(LayoutError::UnknownMove(entry.chars().take(40).collect())));
            }
        }
        (layout, error)
    }
}
